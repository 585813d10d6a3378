//! Finds the hosts and VMs that have changed clusters, and moves them with their settings.
//!
//! A row is *missing* if the input does not list it in its cluster, and *arriving* if its cluster's
//! plan lacks it. A missing and an arriving row are the same if they share a key that no other has.
//! Names recur in unrelated clusters, so a name is enough only if the input shows that the row has
//! left its cluster, or if most of that cluster has arrived elsewhere.

use super::changes::{self, Change, ChangeKind, Subject};
use super::matching::{MIN_UNIQUE_ID_LENGTH, Pairs, unpaired};
use super::rules;
use super::stated::Stated;
use crate::base::{Interner, Lookup};
use crate::edit::{references, remove_host};
use crate::model::{
    CheckKind, FailureUnit, HostGroup, PlacementRule, Plan, RuleKind, VmGroup, short_name,
};
use crate::units::excerpt;

/// An earlier plan, with single hosts and VMs.
pub(super) struct Source {
    pub(super) plan: Plan,
    /// The position of the input that updates it.
    pub(super) input: Option<usize>,
    /// Whether it takes no part in transfers.
    pub(super) is_fixed: bool,
}

/// A cluster of the input, with single hosts and VMs.
pub(super) struct Destination<'a> {
    pub(super) input: Plan,
    pub(super) stated: &'a Stated,
    /// The position of the plan that it updates.
    pub(super) source: Option<usize>,
    /// Whether it takes no part in transfers.
    pub(super) is_fixed: bool,
}

/// A host or VM, by the positions of its cluster and its row.
#[derive(Clone, Copy)]
struct Row {
    cluster: usize,
    row: usize,
}

#[derive(Clone, Copy)]
struct Transfer {
    from: Row,
    to: Row,
}

/// The hosts or the VMs that have no pair within their cluster.
#[derive(Default)]
struct Candidates {
    missing: Vec<Row>,
    arriving: Vec<Row>,
}

impl Candidates {
    /// Removes and returns the rows that share a key, if exactly one on each side has it.
    fn take_pairs(
        &mut self,
        missing_key: impl Fn(Row) -> Option<String>,
        arriving_key: impl Fn(Row) -> Option<String>,
    ) -> Vec<Transfer> {
        let mut by_key: Lookup<String, [Vec<Row>; 2]> = Lookup::default();
        let missing =
            std::mem::take(&mut self.missing).into_iter().map(|row| (0, missing_key(row), row));
        let arriving =
            std::mem::take(&mut self.arriving).into_iter().map(|row| (1, arriving_key(row), row));
        for (side, key, row) in missing.chain(arriving) {
            by_key.entry(key.unwrap_or_default()).or_default()[side].push(row);
        }
        let mut transfers = Vec::new();
        for (key, [missing, arriving]) in by_key {
            if let (false, [from], [to]) = (key.is_empty(), &missing[..], &arriving[..]) {
                transfers.push(Transfer { from: *from, to: *to });
            } else {
                self.missing.extend(missing);
                self.arriving.extend(arriving);
            }
        }
        transfers
    }
}

/// All hosts and VMs that have changed clusters.
pub(super) struct Transfers<'a> {
    sources: &'a [Source],
    destinations: &'a [Destination<'a>],
    hosts: Vec<Transfer>,
    vms: Vec<Transfer>,
}

impl<'a> Transfers<'a> {
    pub(super) fn find(sources: &'a [Source], destinations: &'a [Destination]) -> Transfers<'a> {
        let [mut hosts, mut vms] = candidates(sources, destinations);
        let old_host = |at: Row| &sources[at.cluster].plan.hosts[at.row];
        let new_host = |at: Row| &destinations[at.cluster].input.hosts[at.row];
        let old_vm = |at: Row| &sources[at.cluster].plan.vms[at.row];
        let new_vm = |at: Row| &destinations[at.cluster].input.vms[at.row];
        let mut hosts = hosts.take_pairs(
            |at| Some(short_name(&old_host(at).name)),
            |at| Some(short_name(&new_host(at).name)),
        );
        let by_id = vms.take_pairs(|at| fleet_id(old_vm(at)), |at| fleet_id(new_vm(at)));
        let mut by_name = vms.take_pairs(
            |at| Some(old_vm(at).name.to_lowercase()),
            |at| Some(new_vm(at).name.to_lowercase()),
        );
        by_name.retain(|vm| uuid(old_vm(vm.from)).is_none() || uuid(new_vm(vm.to)).is_none());

        for (position, source) in sources.iter().enumerate() {
            let count = |transfers: &[Transfer]| leaving(transfers, position).count();
            let (hosts_left, vms_left) = match source.input.map(|input| destinations[input].stated)
            {
                Some(stated) if stated.is_incomplete => (false, false),
                Some(stated) => (stated.has_hosts, stated.has_vms),
                None => {
                    let has_moved = 2 * count(&hosts) > source.plan.hosts.len()
                        && 2 * (count(&by_id) + count(&by_name)) >= source.plan.vms.len();
                    (has_moved, has_moved)
                }
            };
            hosts.retain(|host| hosts_left || host.from.cluster != position);
            by_name.retain(|vm| vms_left || vm.from.cluster != position);
        }
        Transfers { sources, destinations, hosts, vms: [by_id, by_name].concat() }
    }

    /// Whether a cluster of the input takes over hosts or VMs.
    pub(super) fn has_arrivals(&self, input: usize) -> bool {
        self.hosts.iter().chain(&self.vms).any(|transfer| transfer.to.cluster == input)
    }

    /// If all hosts of a plan have left, the cluster of the input that has the first.
    pub(super) fn merged_into(&self, source: usize) -> Option<usize> {
        let hosts = self.sources[source].plan.hosts.iter().filter(|host| host.count > 0);
        let first = leaving(&self.hosts, source).next()?;
        (leaving(&self.hosts, source).count() == hosts.count()).then_some(first.to.cluster)
    }

    /// A plan without the hosts and VMs that have left it, and these changes.
    pub(super) fn without_departures(&self, source: usize) -> (Plan, Vec<Change>) {
        let earlier = &self.sources[source].plan;
        let (mut plan, mut changes) = (earlier.clone(), Vec::new());
        let mut record = |subject, name: &String, to: Row| {
            let detail = format!("to {}", self.destination_name(to.cluster));
            changes.push(change(ChangeKind::Left, subject, name, detail));
        };
        let mut departed = Interner::default();
        for Transfer { from, to } in leaving(&self.vms, source) {
            let name = &earlier.vms[from.row].name;
            references::forget_vm(&mut plan, name);
            record(Subject::Vm, name, *to);
            departed.insert(name);
        }
        plan.vms.retain(|vm| !departed.contains(&vm.name));
        for Transfer { from, to } in leaving(&self.hosts, source) {
            let name = &earlier.hosts[from.row].name;
            remove_host(&mut plan, name);
            record(Subject::Host, name, *to);
        }
        let mut services = earlier.services.iter();
        plan.services.retain(|_| {
            services
                .next()
                .is_none_or(|service| self.common_destination(source, &service.vms).is_none())
        });
        (plan, changes)
    }

    /// Adds the hosts and VMs that a cluster of the input has taken over, and returns these changes.
    pub(super) fn with_arrivals(&self, mut plan: Plan, input: usize) -> (Plan, Vec<Change>) {
        let (destination, mut changes) = (&self.destinations[input], Vec::new());
        let arrives = |transfer: &&Transfer| transfer.to.cluster == input;
        let origin = |earlier: &Plan| format!("from {}", excerpt(&earlier.name));
        for Transfer { from, .. } in self.hosts.iter().filter(arrives) {
            let earlier = &self.sources[from.cluster].plan;
            let host = &earlier.hosts[from.row];
            // A monitor belongs to the storage of its former cluster.
            plan.hosts.push(HostGroup { ceph_monitor: None, ..host.clone() });
            changes.push(change(ChangeKind::Joined, Subject::Host, &host.name, origin(earlier)));
        }
        let mut hosts: Interner<String> = plan.hosts.iter().map(|host| host.name.clone()).collect();
        hosts.extend(destination.input.hosts.iter().map(|host| host.name.clone()));
        for Transfer { from, to } in self.vms.iter().filter(arrives) {
            let (earlier, later) =
                (&self.sources[from.cluster].plan, &destination.input.vms[to.row]);
            let old = VmGroup {
                current_hosts: later.current_hosts.clone(),
                ..earlier.vms[from.row].clone()
            };
            let mut vm = adapted(&old, &plan, &hosts);
            changes.extend(changes::of_vm(&old, &vm, destination.stated));
            changes.push(change(ChangeKind::Joined, Subject::Vm, &vm.name, origin(earlier)));
            carry_rules(&mut vm, earlier, &mut plan, destination.stated);
            for service in earlier.services.iter().filter(|service| service.vms.contains(&vm.name))
            {
                if self.common_destination(from.cluster, &service.vms).is_none() {
                    let detail = format!("No longer in the service {}", excerpt(&service.name));
                    changes.push(change(ChangeKind::Overwritten, Subject::Vm, &vm.name, detail));
                } else if !plan.services.iter().any(|other| other.vms == service.vms) {
                    plan.services.push(service.clone());
                }
            }
            plan.vms.push(vm);
        }
        (plan, changes)
    }

    /// The cluster of the input that has taken over all these VMs of a plan.
    fn common_destination(&self, source: usize, names: &[String]) -> Option<usize> {
        let vms = &self.sources[source].plan.vms;
        let mut moved =
            leaving(&self.vms, source).filter(|vm| names.contains(&vms[vm.from.row].name));
        let first = moved.next()?.to.cluster;
        (1 + moved.filter(|vm| vm.to.cluster == first).count() == names.len()).then_some(first)
    }

    fn destination_name(&self, input: usize) -> String {
        let destination = &self.destinations[input];
        let plan =
            destination.source.map_or(&destination.input, |source| &self.sources[source].plan);
        excerpt(&plan.name)
    }
}

/// The settings of a cluster without its hosts and VMs, to which others can be transferred.
pub(super) fn without_rows(input: &Plan) -> Plan {
    Plan { hosts: Vec::new(), vms: Vec::new(), rules: Vec::new(), ..input.clone() }
}

fn leaving(transfers: &[Transfer], source: usize) -> impl Iterator<Item = &Transfer> {
    transfers.iter().filter(move |transfer| transfer.from.cluster == source)
}

fn change(kind: ChangeKind, subject: Subject, name: &str, detail: String) -> Change {
    Change { kind, subject, names: vec![name.to_owned()], detail }
}

/// The hosts and the VMs that have no pair within their cluster.
fn candidates(sources: &[Source], destinations: &[Destination]) -> [Candidates; 2] {
    let (mut hosts, mut vms) = (Candidates::default(), Candidates::default());
    let mut add_missing = |cluster: usize, pairs: &Pairs| {
        let plan = &sources[cluster].plan;
        let rows = unpaired(&pairs.hosts, plan.hosts.len()).into_iter();
        hosts
            .missing
            .extend(rows.filter(|row| plan.hosts[*row].count == 1).map(|row| Row { cluster, row }));
        let rows = unpaired(&pairs.vms, plan.vms.len()).into_iter();
        vms.missing
            .extend(rows.filter(|row| plan.vms[*row].count == 1).map(|row| Row { cluster, row }));
    };
    for (cluster, source) in sources.iter().enumerate() {
        if source.input.is_none() && !source.is_fixed {
            add_missing(cluster, &Pairs { hosts: Vec::new(), vms: Vec::new() });
        }
    }
    for (cluster, destination) in destinations.iter().enumerate().filter(|(_, to)| !to.is_fixed) {
        let input = &destination.input;
        let pairs = match destination.source {
            Some(source) => Pairs::new(&sources[source].plan, input),
            None => {
                Pairs { hosts: vec![None; input.hosts.len()], vms: vec![None; input.vms.len()] }
            }
        };
        if let Some(source) = destination.source {
            add_missing(source, &pairs);
        }
        let arriving = |pairs: Vec<Option<usize>>| {
            let rows = pairs.into_iter().enumerate().filter(|(_, pair)| pair.is_none());
            rows.map(move |(row, _)| Row { cluster, row })
        };
        if destination.stated.has_hosts {
            hosts.arriving.extend(arriving(pairs.hosts));
        }
        vms.arriving.extend(arriving(pairs.vms));
    }
    [hosts, vms]
}

fn uuid(vm: &VmGroup) -> Option<&str> {
    vm.id(0).filter(|id| id.len() >= MIN_UNIQUE_ID_LENGTH)
}

/// A key that identifies a VM in any cluster. Each vCenter has its own IDs, so these need the name too.
fn fleet_id(vm: &VmGroup) -> Option<String> {
    let vcenter_id = vm.id(0).filter(|id| id.starts_with("vm-"));
    uuid(vm).map(str::to_owned).or(vcenter_id.map(|id| format!("{id} {}", vm.name)))
}

/// A VM without its references to hosts and pools that its new cluster lacks.
fn adapted(old: &VmGroup, plan: &Plan, hosts: &Interner<String>) -> VmGroup {
    let mut vm = old.clone();
    if vm.storage_hosts.iter().any(|host| !hosts.contains(host)) {
        vm.remove_access_limits();
    }
    let mut owners = old.preferred_owners.iter();
    vm.owner_priorities.retain(|_| owners.next().is_some_and(|host| hosts.contains(host)));
    for names in [&mut vm.possible_owners, &mut vm.preferred_owners, &mut vm.copies_on] {
        names.retain(|host| hosts.contains(host));
    }
    // Without its replicas, a VM has its disks only on its own host.
    vm.local_disks |= vm.copies_on.is_empty() && !old.copies_on.is_empty();
    for disk in vm.disks.iter_mut().filter(|disk| plan.pool_index(&disk.pool).is_none()) {
        disk.pool.clear();
    }
    vm
}

/// Gives a VM's rules the meaning in `to` that they had in `from`. Rules of the same name and kind
/// become one, because their members may arrive on different days.
fn carry_rules(vm: &mut VmGroup, from: &Plan, to: &mut Plan, stated: &Stated) {
    // An imported rule belongs to its cluster. The input lists those of the new one.
    let is_replaced = |name: &String| {
        stated.checks.contains(&CheckKind::Rules) && rules::imported(from).any(|rule| rule == name)
    };
    let mut carried: Vec<PlacementRule> =
        from.rules.iter().filter(|rule| vm.rules.contains(&rule.name)).cloned().collect();
    vm.rules.clear();
    for kind in [RuleKind::Affinity, RuleKind::AntiAffinity] {
        let has_same_default = is_hard_by_default(from, kind) == is_hard_by_default(to, kind);
        let (group, by) = vm.group_fields(kind);
        let needs_rule = |name: &mut String| {
            is_replaced(name) || !has_same_default || to.rules.iter().any(|rule| rule.name == *name)
        };
        if let Some(name) = group.take_if(needs_rule) {
            let by = std::mem::replace(by, FailureUnit::Host);
            carried.push(PlacementRule { name, kind, hard: None, by });
        }
    }
    for mut rule in carried.into_iter().filter(|rule| !is_replaced(&rule.name)) {
        rule.hard.get_or_insert(is_hard_by_default(from, rule.kind));
        let has_group =
            |other: &mut VmGroup| other.group_fields(rule.kind).0.as_ref() == Some(&rule.name);
        if let Some(member) = to.vms.iter_mut().position(has_group) {
            rules::convert_to_named_rule(to, member, rule.kind);
        }
        if to
            .rules
            .iter()
            .any(|other| other.name == rule.name && (other.kind, other.by) != (rule.kind, rule.by))
        {
            rule.name = format!("{} ({})", rule.name, from.name);
        }
        vm.rules.push(rule.name.clone());
        match to.rules.iter_mut().find(|other| other.name == rule.name) {
            Some(other) if rule.hard == Some(true) => other.hard = rule.hard,
            Some(_) => {}
            None => to.rules.push(rule),
        }
    }
}

fn is_hard_by_default(plan: &Plan, kind: RuleKind) -> bool {
    let default = plan.platform_facts().anti_affinity_is_hard.value;
    kind.is_hard_by_default(plan.policy.anti_affinity_is_hard.unwrap_or(default))
}
