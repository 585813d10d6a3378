//! Builds modified plans with more hosts, more VMs or another placement.
//!
//! Hosts and VMs come in *groups* of `count` identical *members*. A VM group's `current_hosts` has
//! one name per member, or one for all, and `""` means unknown. Its `copies_on` lists the hosts
//! with replicas of its disks.
//!
//! Invariant: new hosts are appended to the plan, which is how `split_added` finds them.

use headroom_assess::assess::Assessment;
use headroom_model::edit::BuiltStorage;
use headroom_model::edit::copies::copy_host;
use headroom_model::edit::{admit_hosts, move_to};
use headroom_model::model::{
    Disk, FailureUnit, HostGroup, HostState, NEW_HOST_PREFIX, PlacementRule, Plan, RuleKind,
    VmGroup, member_name,
};
use headroom_model::settings::EffectivePolicy;
use headroom_model::units::DiskSpace;
use headroom_solver::cluster::HostIndex;

use super::site_needs::SiteNeeds;
use headroom_solver::cluster::{Cluster, MIN_DRIVES, Placement};

/// The plan with `count` more hosts like `template`. They are added to the owners of a VM only if
/// its rule merely avoids other hosts.
///
/// If hosts fail independently, each new host joins the location with the least memory, in the site
/// that lacks the most if VMs stay in theirs. It gets a
/// fault domain of its own if an anti-affinity rule separates VMs by fault domain. If fault domains
/// or sites fail, each new host forms its own. Use [`with_hosts_in`] to add hosts to existing ones.
pub fn with_hosts(plan: &Plan, template: &HostGroup, count: u32) -> Plan {
    let hosts_fail_alone = EffectivePolicy::from_plan(plan).failure_unit.value == FailureUnit::Host;
    let mut locations = if hosts_fail_alone { host_locations(plan) } else { Vec::new() };
    if locations.is_empty() {
        locations.push(HostLocation::default());
    }
    let needs = SiteNeeds::new(plan);
    for _ in 0..count {
        let added =
            Vec::from_iter(locations.iter().map(|location| (&location.site, location.added)));
        let site = needs.shortest(&added, template.memory);
        let candidates =
            locations.iter_mut().filter(|location| site.is_none() || location.site == site);
        if let Some(smallest) = candidates.min_by_key(|location| location.memory) {
            // Count at least 1 KiB, so that hosts without memory still break ties between locations.
            smallest.memory = smallest.memory.saturating_add(template.memory.kib().max(1));
            smallest.added += 1;
        }
    }
    let vm_needs_domains = |vm: &VmGroup| {
        vm.anti_affinity.is_some() && vm.anti_affinity_by == FailureUnit::FaultDomain
    };
    let rule_needs_domains = |rule: &PlacementRule| {
        rule.kind == RuleKind::AntiAffinity && rule.by == FailureUnit::FaultDomain
    };
    let needs_domains =
        plan.vms.iter().any(vm_needs_domains) || plan.rules.iter().any(rule_needs_domains);
    let (storage, first) = (BuiltStorage::new(plan), plan.hosts.len());
    let mut plan = plan.clone();
    for location in locations.into_iter().filter(|location| location.added > 0) {
        plan.hosts.push(HostGroup {
            count: location.added,
            // A host without a fault domain forms one of its own.
            fault_domain: location.fault_domain.filter(|_| !needs_domains),
            site: location.site,
            ..copy_host(template, &fresh_host_name(&plan, NEW_HOST_PREFIX))
        });
    }
    storage.restore(&mut plan);
    admit_hosts(&mut plan, first..usize::MAX);
    plan
}

/// The plan without its hosts, services and additional pools, and without references to them. Only
/// affinity and anti-affinity by host remain, because they apply on any hardware. Host-bound VMs
/// still do not restart elsewhere.
pub fn without_hosts(plan: &Plan) -> Plan {
    let mut plan = Plan { hosts: Vec::new(), services: Vec::new(), ..plan.clone() };
    plan.policy.failure_unit = None;
    plan.policy.witness_place = None;
    plan.storage.place = None;
    (plan.storage.space, plan.storage.space_hosts) = (None, None);
    plan.policy.two_node = None;
    // New hosts are all in one place, so affinity by site or fault domain always holds.
    let is_location_affinity =
        |rule: &mut PlacementRule| rule.kind == RuleKind::Affinity && rule.by != FailureUnit::Host;
    for rule in plan.rules.extract_if(.., is_location_affinity) {
        for vm in &mut plan.vms {
            vm.rules.retain(|name| *name != rule.name);
        }
    }
    for rule in &mut plan.rules {
        rule.by = FailureUnit::Host;
    }
    let first_pool_disks: Vec<Vec<Disk>> =
        plan.vms.iter().map(|vm| in_first_pool(&plan, vm)).collect();
    plan.pools.clear();
    for (vm, disks) in plan.vms.iter_mut().zip(first_pool_disks) {
        vm.highly_available &= !vm.is_bound();
        *vm = VmGroup {
            current_hosts: Vec::new(),
            possible_owners: Vec::new(),
            preferred_owners: Vec::new(),
            copies_on: Vec::new(),
            storage_hosts: Vec::new(),
            limited_by: Default::default(),
            owner_priorities: Vec::new(),
            labels: Vec::new(),
            local_disks: vm.has_only_local_disks(),
            disks,
            host_bound: vm.is_bound(),
            anti_affinity_by: FailureUnit::Host,
            affinity_by: FailureUnit::Host,
            ..vm.clone()
        };
    }
    plan
}

/// The disks of a VM that are in the first pool.
fn in_first_pool(plan: &Plan, vm: &VmGroup) -> Vec<Disk> {
    let disks = vm.disks.iter();
    let first = disks.filter(|disk| plan.pool_index(&disk.pool) == Some(0));
    first.cloned().collect()
}

/// A combination of site and fault domain that contains hosts.
#[derive(Default)]
struct HostLocation {
    site: Option<String>,
    fault_domain: Option<String>,
    /// The total memory of its hosts, in KiB.
    memory: u64,
    /// The number of new hosts that it receives.
    added: u32,
}

/// The locations of the hosts in service, in plan order.
fn host_locations(plan: &Plan) -> Vec<HostLocation> {
    let mut locations: Vec<HostLocation> = Vec::new();
    let groups = plan.hosts.iter();
    for group in groups.filter(|group| is_in_service(group)) {
        let memory = group.memory.times(group.count.into()).kib();
        let mut existing = locations.iter_mut();
        match existing.find(|location| {
            location.site == group.site && location.fault_domain == group.fault_domain
        }) {
            Some(location) => location.memory = location.memory.saturating_add(memory),
            None => locations.push(HostLocation {
                site: group.site.clone(),
                fault_domain: group.fault_domain.clone(),
                memory,
                added: 0,
            }),
        }
    }
    locations
}

/// The plan with additional hosts like `template`. `domains` gives their number for each fault
/// domain, or for each site if that is the `unit`.
pub fn with_hosts_in(
    plan: &Plan,
    template: &HostGroup,
    unit: FailureUnit,
    domains: &[(String, u32)],
) -> Plan {
    let is_site = unit == FailureUnit::Site;
    let (storage, first) = (BuiltStorage::new(plan), plan.hosts.len());
    let mut plan = plan.clone();
    for (domain, count) in domains.iter().filter(|(_, count)| *count > 0) {
        let mut groups = plan.hosts.iter();
        let domain_member = groups.find(|group| group.fault_domain.as_ref() == Some(domain));
        let site = if is_site {
            Some(domain.clone())
        } else {
            domain_member.and_then(|group| group.site.clone())
        };
        let name =
            fresh_host_name(&plan, &format!("{NEW_HOST_PREFIX}-{}", domain.replace(' ', "-")));
        plan.hosts.push(HostGroup {
            count: *count,
            fault_domain: (!is_site).then(|| domain.clone()),
            site,
            ..copy_host(template, &name)
        });
    }
    storage.restore(&mut plan);
    admit_hosts(&mut plan, first..usize::MAX);
    plan
}

/// The plan with this number of failures to tolerate.
pub fn tolerating(plan: &Plan, failures: u32) -> Plan {
    let mut plan = plan.clone();
    plan.policy.tolerate = Some(failures);
    plan
}

/// Converts a placement to the `current_hosts` list of each VM group.
pub(crate) fn host_names_by_group(
    plan: &Plan,
    cluster: &Cluster,
    placement: &Placement,
) -> Vec<Vec<String>> {
    let hosts = cluster.host_indices();
    let names: Vec<String> = hosts.map(|host| cluster.host_name(host)).collect();
    let mut by_group: Vec<Vec<String>> = vec![Vec::new(); plan.vms.len()];
    for vm in &cluster.vms {
        let host = match vm.unit {
            Some(unit) => placement.host_of(unit).map(|host| names[host].as_str()),
            // VMs that take no part in the calculation stay where they are.
            None => plan.vms[vm.group].current_host(vm.member),
        };
        by_group[vm.group].push(host.unwrap_or_default().to_owned());
    }
    by_group.into_iter().map(compact_host_names).collect()
}

/// The plan with `placement` as its current placement.
pub fn placed(plan: &Plan, cluster: &Cluster, placement: &Placement) -> Plan {
    let mut moved = plan.clone();
    for (group, hosts) in moved.vms.iter_mut().zip(host_names_by_group(plan, cluster, placement)) {
        move_to(group, &hosts);
    }
    moved
}

/// Shortens a `current_hosts` list to one name if all are equal, or to none if all are empty.
fn compact_host_names(mut names: Vec<String>) -> Vec<String> {
    if names.windows(2).all(|pair| pair[0] == pair[1]) {
        names.truncate(1);
    }
    if names.iter().all(String::is_empty) {
        names.clear();
    }
    names
}

/// Whether a host has the name that advice gives to new ones. An existing host may have it too.
pub fn is_new(host: &HostGroup) -> bool {
    host.name.starts_with(NEW_HOST_PREFIX)
}

/// How many of the plan's last `added` hosts are in each site, if there are several.
pub fn sites_of_last(plan: &Plan, added: u64) -> Vec<(String, u32)> {
    count_by_site(plan, split_added(plan, added).1.iter())
}

/// The existing host groups, and those of the `added` hosts, which follow them.
pub(super) fn split_added(plan: &Plan, added: u64) -> (&[HostGroup], &[HostGroup]) {
    let (mut first, mut counted) = (plan.hosts.len(), 0);
    while first > 0 && counted < added {
        first -= 1;
        counted += u64::from(plan.hosts[first].count);
    }
    plan.hosts.split_at(first)
}

/// How many of these hosts are in each site. Empty if the plan has fewer than two sites.
fn count_by_site<'a>(
    plan: &Plan,
    hosts: impl Iterator<Item = &'a HostGroup>,
) -> Vec<(String, u32)> {
    let mut sites: Vec<(String, u32)> = Vec::new();
    if plan.sites().len() < 2 {
        return sites;
    }
    for host in hosts {
        let Some(site) = &host.site else { continue };
        match sites.iter_mut().find(|(name, _)| name == site) {
            Some((_, count)) => *count += host.count,
            None => sites.push((site.clone(), host.count)),
        }
    }
    sites
}

/// `name` if no host starts with it, and otherwise `name` with a number above those in use.
fn fresh_host_name(plan: &Plan, name: &str) -> String {
    if !plan.hosts.iter().any(|group| group.name.starts_with(name)) {
        return name.to_owned();
    }
    let separator = if name.ends_with(|last: char| last.is_ascii_digit()) { "-" } else { "" };
    let stem = format!("{name}{separator}");
    let last_number = |group: &HostGroup| {
        let last = member_name(&group.name, group.count, group.count.saturating_sub(1));
        last.strip_prefix(&stem)?.parse::<u64>().ok()
    };
    let highest = plan.hosts.iter().filter_map(last_number).max().unwrap_or(1);
    format!("{stem}{}", highest.saturating_add(1))
}

/// The number of drives per host that is assumed if a plan has only their total space.
pub(super) fn assumed_drives(plan: &Plan) -> Option<u32> {
    let storage = &plan.storage;
    let has_no_drives = storage.drives.is_none()
        && storage.drive_size.is_none()
        && plan.hosts.iter().all(|host| host.drives.unwrap_or(0) == 0 && host.drive_size.is_none());
    (storage.raw.is_some() && has_no_drives).then_some(MIN_DRIVES)
}

/// The raw space that `added` assumed drives have given each host of `enlarged`. `None` if the
/// plan has a number of drives.
pub fn added_raw_space(enlarged: &Plan, added: u32) -> Option<DiskSpace> {
    let (total, drives) = enlarged.storage.raw.zip(assumed_drives(enlarged))?;
    Some(total.mul_div(added.into(), drives.saturating_add(added).into()))
}

/// Adds drives of the existing size to each host that has drives for this pool. Pool 0 is
/// `plan.storage`, and the entries of `plan.pools` follow.
pub(super) fn add_drives(plan: &mut Plan, pool: usize, added: u32) {
    let add = |drives: &mut Option<u32>| {
        if let Some(drives) = drives.as_mut().filter(|drives| **drives > 0) {
            *drives = drives.saturating_add(added);
        }
    };
    if let Some(index) = pool.checked_sub(1) {
        if let Some(extra_pool) = plan.pools.get_mut(index) {
            add(&mut extra_pool.drives);
        }
        return;
    }
    let drives = plan.storage.drives.filter(|drives| *drives > 0).or(assumed_drives(plan));
    let storage = &mut plan.storage;
    // A specified raw capacity grows in proportion to the number of drives.
    if let (Some(raw), Some(drives)) = (storage.raw, drives) {
        storage.raw = Some(raw.mul_div((drives.saturating_add(added)).into(), drives.into()));
    }
    add(&mut storage.drives);
    plan.hosts.iter_mut().for_each(|host| add(&mut host.drives));
}

/// Whether the group has a host in service.
pub(crate) fn is_in_service(group: &HostGroup) -> bool {
    group.state == HostState::InService && group.count > 0
}

/// The group without its name, count, location and price, so that hosts of one class compare equal.
pub(super) fn class_of(group: &HostGroup) -> HostGroup {
    HostGroup {
        count: 1,
        state: group.state,
        fault_domain: None,
        site: None,
        price: None,
        ..copy_host(group, "")
    }
}

/// The hosts in service that run VMs before a change, and none after it.
pub fn emptied_hosts(before: &Assessment, after: &Assessment) -> Vec<HostIndex> {
    let is_used =
        |assessment: &Assessment, host| assessment.assumed_placement().0.contains(&Some(host));
    after
        .cluster
        .hosts_in_service()
        .filter(|host| is_used(before, *host) && !is_used(after, *host))
        .collect()
}
