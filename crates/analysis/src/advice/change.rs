//! Builds modified plans with more hosts, more VMs or another placement.

use std::collections::BTreeSet;

use crate::cluster::{Cluster, Placement};
use crate::model::{
    Disk, FailureUnit, HostGroup, HostState, PlacementRule, Plan, ProbeVm, RuleKind, VmGroup,
};
use crate::settings::PolicyInForce;
use crate::units::DiskSpace;

/// The plan with `count` more hosts like those of a group; none is among the possible owners of a VM that is
/// restricted to some hosts.
///
/// Where hosts fail by themselves, each stands where least memory is, but in a rack of its own if VMs are kept
/// apart by racks. Where fault domains or sites fail, each is
/// one of its own: [`with_hosts_in`] puts them into those that there are.
pub fn with_hosts(plan: &Plan, like: &HostGroup, count: u32) -> Plan {
    let is_single = PolicyInForce::of(plan).failure_unit.value == FailureUnit::Host;
    let mut places = if is_single {
        places_of_hosts(plan)
    } else {
        Vec::new()
    };
    if places.is_empty() {
        places.push(Standing::default());
    }
    for _ in 0..count {
        if let Some(least) = places.iter_mut().min_by_key(|place| place.memory) {
            least.memory = least.memory.saturating_add(like.memory.kib().max(1));
            least.new += 1;
        }
    }
    let by_rack = |vm: &VmGroup| {
        vm.anti_affinity.is_some() && vm.anti_affinity_by == FailureUnit::FaultDomain
    };
    let is_by_rack = |rule: &PlacementRule| {
        rule.kind == RuleKind::AntiAffinity && rule.by == FailureUnit::FaultDomain
    };
    let needs_racks = plan.vms.iter().any(by_rack) || plan.rules.iter().any(is_by_rack);
    let mut plan = plan.clone();
    for place in places.into_iter().filter(|place| place.new > 0) {
        plan.hosts.push(HostGroup {
            name: fresh_host_name(&plan, "new-host"),
            count: place.new,
            fault_domain: place.fault_domain.filter(|_| !needs_racks),
            site: place.site,
            ..like.clone()
        });
    }
    plan
}

/// The VMs of a plan without its hosts and further pools, and without the references to them: only that VMs must not share a host,
/// or must share one, holds wherever they run. VMs that are bound to a host do not restart on another.
pub fn vms_alone(plan: &Plan) -> Plan {
    let mut plan = Plan {
        hosts: Vec::new(),
        services: Vec::new(),
        ..plan.clone()
    };
    plan.policy.failure_unit = None;
    plan.policy.witness_place = None;
    plan.storage.place = None;
    plan.policy.two_node = None;
    // New hosts are all in one place, so affinity by site or fault domain always holds.
    let by_place =
        |rule: &mut PlacementRule| rule.kind == RuleKind::Affinity && rule.by != FailureUnit::Host;
    for rule in plan.rules.extract_if(.., by_place) {
        for vm in &mut plan.vms {
            vm.rules.retain(|name| *name != rule.name);
        }
    }
    for rule in &mut plan.rules {
        rule.by = FailureUnit::Host;
    }
    let in_first: Vec<Vec<Disk>> = plan.vms.iter().map(|vm| in_first_pool(&plan, vm)).collect();
    plan.pools.clear();
    for (vm, disks) in plan.vms.iter_mut().zip(in_first) {
        vm.highly_available &= !vm.is_bound();
        *vm = VmGroup {
            current_hosts: Vec::new(),
            possible_owners: Vec::new(),
            preferred_owners: Vec::new(),
            copies_on: Vec::new(),
            storage_hosts: Vec::new(),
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
    let first = disks.filter(|disk| plan.pool_of(&disk.pool) == Some(0));
    first.cloned().collect()
}

/// Where hosts stand.
#[derive(Default)]
struct Standing {
    site: Option<String>,
    fault_domain: Option<String>,
    /// Memory of the hosts there, in KiB.
    memory: u64,
    /// Hosts that are new there.
    new: u32,
}

/// Where the hosts in service stand, in the order of the plan.
fn places_of_hosts(plan: &Plan) -> Vec<Standing> {
    let mut places: Vec<Standing> = Vec::new();
    let groups = plan.hosts.iter();
    for group in groups.filter(|group| group.state == HostState::InService && group.count > 0) {
        let memory = group.memory.times(group.count.into()).kib();
        let mut known = places.iter_mut();
        match known.find(|one| one.site == group.site && one.fault_domain == group.fault_domain) {
            Some(place) => place.memory = place.memory.saturating_add(memory),
            None => places.push(Standing {
                site: group.site.clone(),
                fault_domain: group.fault_domain.clone(),
                memory,
                new: 0,
            }),
        }
    }
    places
}

/// The plan with further hosts like those of a group, a number of them in each fault domain or
/// site, whichever the unit is.
pub fn with_hosts_in(
    plan: &Plan,
    like: &HostGroup,
    unit: FailureUnit,
    domains: &[(String, u32)],
) -> Plan {
    let is_site = unit == FailureUnit::Site;
    let mut plan = plan.clone();
    for (domain, count) in domains.iter().filter(|(_, count)| *count > 0) {
        let mut groups = plan.hosts.iter();
        let beside = groups.find(|group| group.fault_domain.as_ref() == Some(domain));
        let site = if is_site {
            Some(domain.clone())
        } else {
            beside.and_then(|group| group.site.clone())
        };
        plan.hosts.push(HostGroup {
            name: fresh_host_name(&plan, &format!("new-host-{}", domain.replace(' ', "-"))),
            count: *count,
            fault_domain: (!is_site).then(|| domain.clone()),
            site,
            ..like.clone()
        });
    }
    plan
}

/// The plan with `count` further VMs of a size, under no rule.
///
/// Each writes as much to its disks as the others do on the average.
pub fn with_vms(plan: &Plan, size: ProbeVm, count: u32) -> Plan {
    let mut plan = plan.clone();
    if count > 0 {
        plan.pin_cpu_load();
        let disks = mean_disks(&plan);
        plan.vms.reserve_exact(1);
        plan.vms.push(VmGroup {
            count,
            disks,
            ..VmGroup::new("further", size.memory, size.vcpus)
        });
    }
    plan
}

/// What the disks of a VM hold in each pool, on the average of those that specify it.
fn mean_disks(plan: &Plan) -> Vec<Disk> {
    let mut pools = vec![DiskSpace::default(); 1 + plan.pools.len()];
    let mut vms = 0;
    for vm in &plan.vms {
        let alone = vm.disk_used.or(vm.disk).map(|size| (Some(0), size));
        let listed = vm.disks.iter();
        let listed = listed.map(|disk| (plan.pool_of(&disk.pool), disk.used.unwrap_or(disk.size)));
        let disks: Vec<_> = alone.into_iter().chain(listed).collect();
        if !disks.is_empty() {
            vms += u64::from(vm.count);
        }
        for (pool, size) in disks {
            if let Some(sum) = pool.and_then(|pool| pools.get_mut(pool)) {
                *sum = sum.plus(size.times(vm.count.into()));
            }
        }
    }
    let others = plan.pools.iter().map(|pool| pool.name.clone());
    let names = std::iter::once(String::new()).chain(others);
    let mean = names.zip(pools).map(|(pool, sum)| {
        let size = sum.part(1, vms.max(1));
        Disk {
            pool,
            size,
            used: Some(size),
        }
    });
    mean.filter(|disk| disk.size > DiskSpace::default())
        .collect()
}

/// The plan with this number of failures to tolerate.
pub fn tolerating(plan: &Plan, failures: u32) -> Plan {
    let mut plan = plan.clone();
    plan.policy.tolerate = Some(failures);
    plan
}

/// On which host each VM lives in a placement: a list for each group of VMs, as plans have it.
pub fn places(plan: &Plan, cluster: &Cluster, placement: &Placement) -> Vec<Vec<String>> {
    let hosts = cluster.host_indices();
    let names: Vec<String> = hosts.map(|host| cluster.host_name(host)).collect();
    let mut lists: Vec<Vec<String>> = vec![Vec::new(); plan.vms.len()];
    for vm in &cluster.vms {
        let host = match vm.unit {
            Some(unit) => placement.host_of(unit).map(|host| names[host].as_str()),
            // VMs that take no part in the calculation stay where they are.
            None => plan.vms[vm.group].current_host(vm.member),
        };
        lists[vm.group].push(host.unwrap_or_default().to_owned());
    }
    lists.into_iter().map(shortened).collect()
}

/// The plan in which the VMs run where a placement has them.
pub fn placed(plan: &Plan, cluster: &Cluster, placement: &Placement) -> Plan {
    let mut moved = plan.clone();
    for (group, hosts) in moved.vms.iter_mut().zip(places(plan, cluster, placement)) {
        move_to(group, &hosts);
    }
    moved
}

/// VMs of a group run on these hosts from now on. Where a copy of their disks was, the disks are then, and
/// the copy is where they were; a group of which that cannot be expressed in one list keeps its list.
pub(crate) fn move_to(group: &mut VmGroup, hosts: &[String]) {
    let before = group.clone();
    group.current_hosts = hosts.to_vec();
    if before.copies_on.is_empty() {
        return;
    }
    // Each VM has its disks on the same hosts as before.
    let disks = |group: &VmGroup, member: u32| -> BTreeSet<String> {
        let now = group.current_host(member).map(str::to_owned);
        group.copies_on.iter().cloned().chain(now).collect()
    };
    let copies = (0..group.count).flat_map(|member| {
        let now = group.current_host(member);
        let mut disks = disks(&before, member);
        disks.retain(|host| Some(host.as_str()) != now);
        disks
    });
    let copies: BTreeSet<String> = copies.collect();
    let after = VmGroup {
        copies_on: copies.into_iter().collect(),
        ..group.clone()
    };
    // An empty list would mean that every host reaches the disks.
    let is_told = !after.copies_on.is_empty();
    if is_told && (0..group.count).all(|member| disks(&after, member) == disks(&before, member)) {
        *group = after;
    }
}

/// One name where all are the same, none where nothing is known.
fn shortened(mut list: Vec<String>) -> Vec<String> {
    if list.windows(2).all(|pair| pair[0] == pair[1]) {
        list.truncate(1);
    }
    if list.iter().all(String::is_empty) {
        list.clear();
    }
    list
}

/// Whether a host has the name that advice gives to new ones. An existing host may have it too.
pub fn is_new(host: &HostGroup) -> bool {
    host.name.starts_with("new-host")
}

/// How many hosts for which [`is_new`] holds are in each site, if there are several.
pub fn sites_of_new(plan: &Plan) -> Vec<(String, u32)> {
    count_by_site(plan, plan.hosts.iter().filter(|host| is_new(host)))
}

/// How many of the plan's last `added` hosts are in each site, if there are several.
#[doc(hidden)]
pub fn sites_of_last(plan: &Plan, added: u64) -> Vec<(String, u32)> {
    count_by_site(plan, split_added(plan, added).1.iter())
}

/// The existing host groups, and those of the `added` hosts, which follow them.
pub(super) fn split_added(plan: &Plan, added: u64) -> (&[HostGroup], &[HostGroup]) {
    let (mut first, mut seen) = (plan.hosts.len(), 0);
    while first > 0 && seen < added {
        first -= 1;
        seen += u64::from(plan.hosts[first].count);
    }
    plan.hosts.split_at(first)
}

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
        match sites.iter_mut().find(|(known, _)| known == site) {
            Some((_, count)) => *count += host.count,
            None => sites.push((site.clone(), host.count)),
        }
    }
    sites
}

/// A name for new hosts: no host has a name that begins like it.
fn fresh_host_name(plan: &Plan, name: &str) -> String {
    let mut name = name.to_owned();
    while plan.hosts.iter().any(|group| group.name.starts_with(&name)) {
        name.push('-');
    }
    name
}

/// Puts more drives for a pool, the first one being 0, into each host that has some, as large as those.
pub(super) fn add_drives(plan: &mut Plan, pool: usize, more: u32) {
    let add = |drives: &mut Option<u32>| {
        if let Some(drives) = drives.as_mut().filter(|drives| **drives > 0) {
            *drives = drives.saturating_add(more);
        }
    };
    if let Some(at) = pool.checked_sub(1) {
        let pool = plan.pools.get_mut(at);
        return pool.into_iter().for_each(|pool| add(&mut pool.drives));
    }
    let storage = &mut plan.storage;
    if let (Some(raw), Some(drives)) = (storage.raw, storage.drives.filter(|drives| *drives > 0)) {
        storage.raw = Some(raw.part((drives.saturating_add(more)).into(), drives.into()));
    }
    add(&mut storage.drives);
    plan.hosts.iter_mut().for_each(|host| add(&mut host.drives));
}
