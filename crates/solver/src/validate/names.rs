//! Does every name stand for one thing, and every reference for something that is there?

use std::collections::BTreeSet;

use crate::base::Interner;
use crate::base::problem::{Place, Problem};
use crate::base::sorting::sort_by;
use crate::base::words::counted;
use crate::cluster::sizing::counts;
use crate::cluster::{Cluster, HostIndex, VmIndex};
use crate::model::{FailureUnit, HostState, Plan, member_name};
use crate::settings::PolicyInForce;
use crate::settings::choices::Choice;
use crate::units::{count, shown};

pub(super) fn check_e1006_duplicate_host(plan: &Plan, problems: &mut Vec<Problem>) {
    let mut seen: Interner<String> = Interner::default();
    for (at, group) in plan.hosts.iter().enumerate() {
        for member in 0..group.count {
            let name = member_name(&group.name, group.count, member);
            if name.trim().is_empty() {
                problems.push(Problem::error(
                    1006,
                    Place::Host(at, "hosts[].name"),
                    format!("Host group {} has no name.", at + 1),
                    "Give it a name.",
                ));
            } else if !seen.insert_full(name.clone()).1 {
                problems.push(Problem::error(
                    1006,
                    Place::Host(at, "hosts[].name"),
                    format!("Two hosts are called “{}”.", shown(&name)),
                    "Give each host a name of its own.",
                ));
                break;
            }
        }
    }
}

pub(super) fn check_e1007_duplicate_vm(plan: &Plan, problems: &mut Vec<Problem>) {
    let mut seen: Interner<String> = Interner::default();
    for (at, group) in plan.vms.iter().enumerate() {
        for member in 0..group.count {
            let name = member_name(&group.name, group.count, member);
            let (known, is_new) = seen.insert_full(name);
            if !is_new {
                let name = &seen[known];
                problems.push(Problem::warning(
                    1007,
                    Place::Vm(at, "vms[].name"),
                    format!("Two VMs are called “{}”; both count.", shown(name)),
                    "Rename one of them, so that you can tell them apart.",
                ));
                break;
            }
        }
    }
}

/// The names of all hosts, with whether they are in service.
pub(super) fn host_states(plan: &Plan) -> HostStates {
    let mut states = HostStates {
        names: Interner::default(),
        states: Vec::new(),
    };
    for group in &plan.hosts {
        for member in 0..group.count {
            let name = member_name(&group.name, group.count, member);
            if states.names.insert_full(name).1 {
                states.states.push(group.state);
            }
        }
    }
    states
}

/// The hosts by name. Of two hosts of one name, which are refused, the first counts.
pub(super) struct HostStates {
    names: Interner<String>,
    states: Vec<HostState>,
}

impl HostStates {
    /// The state of the host of this name; `None`: there is none.
    pub(super) fn get(&self, name: &str) -> Option<HostState> {
        let number = self.names.get_index_of(name)?;
        Some(self.states[number])
    }
}

pub(super) fn check_e1013_unknown_host(
    plan: &Plan,
    states: &HostStates,
    policy: &PolicyInForce,
    problems: &mut Vec<Problem>,
) {
    for (at, group) in plan.vms.iter().enumerate() {
        if !counts(policy, group) {
            continue;
        }
        let unknown = group
            .current_hosts
            .iter()
            .find(|name| !name.is_empty() && states.get(name).is_none());
        if let Some(name) = unknown {
            problems.push(Problem::warning(
                1013,
                Place::Vm(at, "vms[].currentHosts"),
                format!(
                    "“{}” runs on “{}”, which is no host of the plan; it counts as not placed.",
                    shown(&group.name),
                    shown(name)
                ),
                "Add the host, or correct the name.",
            ));
        }
    }
}

pub(super) fn check_e1014_host_list_length(plan: &Plan, problems: &mut Vec<Problem>) {
    for (at, group) in plan.vms.iter().enumerate() {
        let named = group.current_hosts.len();
        if named > 1 && named != group.count as usize {
            problems.push(Problem::error(
                1014,
                Place::Vm(at, "vms[].currentHosts"),
                format!(
                    "The group “{}” has {}, but names {}.",
                    shown(&group.name),
                    counted(u64::from(group.count), "VM", "VMs"),
                    counted(named as u64, "host", "hosts")
                ),
                "Name no host, one host for all, or one host for each VM.",
            ));
        }
    }
}

pub(super) fn check_e1015_unknown_owner(
    plan: &Plan,
    states: &HostStates,
    problems: &mut Vec<Problem>,
) {
    for (at, group) in plan.vms.iter().enumerate() {
        let owners = [
            ("vms[].possibleOwners", &group.possible_owners),
            ("vms[].preferredOwners", &group.preferred_owners),
            ("vms[].copiesOn", &group.copies_on),
        ];
        for (field, names) in owners {
            let unknown = names.iter().find(|name| states.get(name).is_none());
            if let Some(name) = unknown {
                problems.push(Problem::warning(
                    1015,
                    Place::Vm(at, field),
                    format!(
                        "“{}” may run on “{}”, which is no host of the plan; that owner is left out.",
                        shown(&group.name),
                        shown(name)
                    ),
                    "Add the host, or correct the name.",
                ));
            }
        }
    }
}

/// VMs that are on a host out of service, and may run on another one.
pub(super) fn check_e1022_maintenance(plan: &Plan, cluster: &Cluster, problems: &mut Vec<Problem>) {
    let mut said: BTreeSet<(usize, bool)> = BTreeSet::new();
    for vm in cluster.vms.iter().filter(|vm| vm.unit.is_some()) {
        let Some(host) = vm.leaves.or(vm.off) else {
            continue;
        };
        let state = plan.hosts[cluster.host(host).group].state;
        if said.insert((vm.group, vm.off.is_some())) {
            problems.push(Problem::warning(
                1022,
                Place::Vm(vm.group, "vms[].currentHosts"),
                format!(
                    "“{}” is on “{}”, which is {}: it has to {}, and counts where Headroom finds room.",
                    shown(&plan.vms[vm.group].name),
                    shown(&cluster.host_name(host)),
                    state.word().phrase,
                    match vm.off {
                        Some(_) => "restart",
                        None => "move",
                    },
                ),
                "Move the VM, or put the host into service.",
            ));
        }
    }
}

pub(super) fn check_e1023_forbidden_home(
    plan: &Plan,
    cluster: &Cluster,
    problems: &mut Vec<Problem>,
) {
    for unit in &cluster.units {
        let Some(home) = unit.home else {
            continue;
        };
        if !cluster.is_allowed(&cluster.kind(unit.kind).running, home) {
            let vm = unit.vms[0];
            let group = &plan.vms[cluster.vms[vm].group];
            let (name, host) = (shown(&cluster.vm_name(vm)), cluster.host_name(home));
            let is_owner =
                group.possible_owners.is_empty() || group.possible_owners.contains(&host);
            let host = shown(&host);
            let most = cluster.host(home).most_vcpus;
            let (field, cause, action) = match group.affinity.as_deref() {
                _ if is_owner && group.vcpus > most => (
                    "vms[].vcpus",
                    format!(
                        "“{name}” runs on “{host}” with {} vCPUs, for {} logical processors at most.",
                        count(group.vcpus.into()),
                        count(most.into())
                    ),
                    "Correct the vCPUs of the VM or the cores of the host.",
                ),
                Some(together) if is_owner && group.affinity_by != FailureUnit::Host => (
                    "vms[].affinity",
                    format!(
                        "“{name}” runs on “{host}”, although the group “{}” must share {} and others of it run in another.",
                        shown(together),
                        group.affinity_by.word().phrase
                    ),
                    "Move the VM to the others, or remove the rule.",
                ),
                _ => (
                    "vms[].possibleOwners",
                    format!("“{name}” runs on “{host}”, which is not one of its possible owners."),
                    "Move the VM, or add the host to its possible owners.",
                ),
            };
            let place = Place::Vm(cluster.vms[vm].group, field);
            problems.push(Problem::warning(1023, place, cause, action));
        }
    }
}

/// VMs that can run nowhere, since every host that their rules leave them is out of service.
pub(super) fn check_e1041_stays_down(
    plan: &Plan,
    policy: &PolicyInForce,
    cluster: &Cluster,
    problems: &mut Vec<Problem>,
) {
    for (vm, index) in cluster.vms.iter().zip(0..) {
        let group = &plan.vms[vm.group];
        if vm.unit.is_some() || !counts(policy, group) {
            continue;
        }
        let name = shown(&cluster.vm_name(VmIndex(index)));
        let (place, cause) = match vm.now().filter(|_| group.host_bound) {
            Some(host) => {
                let state = plan.hosts[cluster.host(host).group].state;
                let host = shown(&cluster.host_name(host));
                let cause = format!(
                    "“{name}” is bound to “{host}”, which is {}",
                    state.word().phrase
                );
                ("vms[].hostBound", cause)
            }
            None => {
                let owners = match (&*group.possible_owners, &*group.copies_on) {
                    ([], []) => "vms[].vcpus",
                    ([], _) => "vms[].copiesOn",
                    _ => "vms[].possibleOwners",
                };
                (
                    owners,
                    format!("Every host that may run “{name}” is out of service"),
                )
            }
        };
        problems.push(Problem::warning(
            1041,
            Place::Vm(vm.group, place),
            format!("{cause}: it stays down, and counts nowhere."),
            "Put the host into service, or let the VM run elsewhere.",
        ));
    }
}

/// Two members of a group that is to be kept apart run together now, also where the platform does nothing
/// about it.
pub(super) fn check_e1042_together(cluster: &Cluster, problems: &mut Vec<Problem>) {
    let must = if cluster.exclusion_is_hard {
        "must"
    } else {
        "should"
    };
    let mut members: Vec<(u32, HostIndex, VmIndex)> = Vec::new();
    for (vm, index) in cluster.vms.iter().zip(0..) {
        if let (Some(_), Some(home)) = (vm.unit, vm.home) {
            let groups = vm.claim.exclusions.iter();
            let place = |group: u32| cluster.place_of(group, home);
            members.extend(groups.map(|group| (*group, place(*group), VmIndex(index))));
        }
    }
    sort_by(&mut members, Ord::cmp);
    for same in members.chunk_by(|one, other| (one.0, one.1) == (other.0, other.1)) {
        if let [(group, home, first), (_, _, second), more @ ..] = same {
            let group = &cluster.exclusion_groups[*group as usize];
            let place = group.by.word().phrase;
            problems.push(Problem::warning(
                1042,
                Place::Vm(cluster.vms[*second].group, "vms[].antiAffinity"),
                format!(
                    "“{}” and “{}”{} run {} together, although the group “{}” {must} not share {place}.",
                    shown(&cluster.vm_name(*first)),
                    shown(&cluster.vm_name(*second)),
                    match more.len() as u64 {
                        0 => String::new(),
                        more => format!(" and {} more", count(more)),
                    },
                    match group.by {
                        FailureUnit::Host => format!("on “{}”", shown(&cluster.host_name(*home))),
                        _ => format!("in {place}"),
                    },
                    shown(&group.name),
                ),
                "Move one of them, or remove the rule.",
            ));
        }
    }
}
