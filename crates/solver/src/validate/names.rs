//! Checks that names are unique and that references to hosts resolve.
//!
//! Each check is named after its code in `docs/reference/problems.md`. `Repeats` combines all affected items
//! into one warning, and reports nothing if there are none.
//!
//! A plan lists *groups* of identical hosts or VMs, and a `Cluster` lists their members. There, a
//! VM has no `unit` if it is not counted or stays down. Its current host is in `home` (in service),
//! `leaves` (in maintenance) or `off` (offline). Empty `possible_owners` allow every host.

use std::borrow::Cow;
use std::collections::BTreeSet;

use headroom_model::base::Interner;
use headroom_model::base::code;
use headroom_model::base::problem::{Place, Problem};
use headroom_model::base::words::{counted, list};
use headroom_model::model::{HostState, Plan, member_name};
use headroom_model::settings::EffectivePolicy;
use headroom_model::settings::choices::Choice;
use headroom_model::units::{count, excerpt};

use super::repeats::Repeats;
use crate::cluster::sizing::is_counted;
use crate::cluster::{Cluster, PlanRules, VmIndex};

pub(super) fn check_e1006_duplicate_host(plan: &Plan, problems: &mut Vec<Problem>) {
    let mut seen: Interner<String> = Interner::default();
    for (group_index, group) in plan.hosts.iter().enumerate() {
        for member in 0..group.count {
            let name = member_name(&group.name, group.count, member);
            if name.trim().is_empty() {
                problems.push(Problem::error(
                    code::INVALID_HOST_NAME,
                    Place::Host(group_index, "hosts[].name"),
                    format!("Host group {} has no name.", group_index + 1),
                    "Enter a name for it.",
                ));
            } else if !seen.insert_full(name.clone()).1 {
                problems.push(Problem::error(
                    code::INVALID_HOST_NAME,
                    Place::Host(group_index, "hosts[].name"),
                    format!("Two hosts are named “{}”.", excerpt(&name)),
                    "Give each host a unique name.",
                ));
                break;
            }
        }
    }
}

pub(super) fn check_e1007_duplicate_vm(plan: &Plan, problems: &mut Vec<Problem>) {
    let mut duplicates = Repeats::default();
    let mut reported = BTreeSet::new();
    let mut seen: Interner<Cow<str>> = Interner::default();
    seen.reserve(plan.vms.len());
    for (group_index, group) in plan.vms.iter().enumerate() {
        for member in 0..group.count {
            // Borrowing the name of a single VM avoids an allocation.
            let name = match group.count {
                1 => Cow::from(&group.name),
                count => Cow::from(member_name(&group.name, count, member)),
            };
            let (name_index, is_new) = seen.insert_full(name);
            if !is_new {
                if reported.insert(name_index) {
                    let name = || format!("“{}”", excerpt(&seen[name_index]));
                    duplicates.add(Place::Vm(group_index, "vms[].name"), name);
                }
                break;
            }
        }
    }
    duplicates.report(problems, |place, names| {
        Problem::warning(
            code::DUPLICATE_VM_NAME,
            place,
            format!("Several VMs are named {names}. All of them count."),
            "Give each VM a unique name.",
        )
    });
}

/// The names of all hosts, with whether they are in service.
pub(super) fn host_states(plan: &Plan) -> HostStates {
    let mut states = HostStates { names: Interner::default(), states: Vec::new() };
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

/// The hosts by name. For a duplicate name, which is an error, the first host counts.
pub(super) struct HostStates {
    names: Interner<String>,
    states: Vec<HostState>,
}

impl HostStates {
    /// The state of the named host, or `None` if there is no such host.
    pub(super) fn get(&self, name: &str) -> Option<HostState> {
        let index = self.names.get_index_of(name)?;
        Some(self.states[index])
    }
}

pub(super) fn check_e1013_unknown_host(
    plan: &Plan,
    states: &HostStates,
    policy: &EffectivePolicy,
    problems: &mut Vec<Problem>,
) {
    let mut unplaced = Repeats::default();
    for (group_index, group) in plan.vms.iter().enumerate() {
        if !is_counted(policy, group) {
            continue;
        }
        // An empty name means that the member's host is not specified.
        let unknown =
            group.current_hosts.iter().find(|name| !name.is_empty() && states.get(name).is_none());
        if let Some(name) = unknown {
            unplaced.add(Place::Vm(group_index, "vms[].currentHosts"), || {
                format!("“{}” (on “{}”)", excerpt(&group.name), excerpt(name))
            });
        }
    }
    unplaced.report(problems, |place, vms| {
        Problem::warning(
            code::UNKNOWN_CURRENT_HOST,
            place,
            format!(
                "A VM whose current host is not in the plan counts as unplaced. This affects {vms}."
            ),
            "Add the host, or correct the name.",
        )
    });
}

pub(super) fn check_e1014_host_list_length(plan: &Plan, problems: &mut Vec<Problem>) {
    for (group_index, group) in plan.vms.iter().enumerate() {
        let listed_hosts = group.current_hosts.len();
        if listed_hosts > 1 && listed_hosts != group.count as usize {
            problems.push(Problem::error(
                code::HOST_LIST_LENGTH,
                Place::Vm(group_index, "vms[].currentHosts"),
                format!(
                    "The group “{}” has {}, but lists {}.",
                    excerpt(&group.name),
                    counted(u64::from(group.count), "VM", "VMs"),
                    counted(listed_hosts as u64, "host", "hosts")
                ),
                "List no host, one host for the whole group, or one host per VM.",
            ));
        }
    }
}

pub(super) fn check_e1015_unknown_owner(
    plan: &Plan,
    states: &HostStates,
    problems: &mut Vec<Problem>,
) {
    let mut ignored = Repeats::default();
    for (group_index, group) in plan.vms.iter().enumerate() {
        let owners = [
            ("vms[].possibleOwners", "possible owner", &group.possible_owners),
            ("vms[].preferredOwners", "preferred owner", &group.preferred_owners),
            ("vms[].copiesOn", "replica host", &group.copies_on),
            ("vms[].storageHosts", "storage host", &group.storage_hosts),
        ];
        for (field, role, names) in owners {
            let unknown = names.iter().find(|name| states.get(name).is_none());
            if let Some(name) = unknown {
                ignored.add(Place::Vm(group_index, field), || {
                    format!("“{}” ({role} “{}”)", excerpt(&group.name), excerpt(name))
                });
            }
        }
    }
    ignored.report(problems, |place, vms| {
        Problem::warning(
            code::UNKNOWN_OWNER,
            place,
            format!("A host that is not in the plan is ignored for {vms}."),
            "Add the host, or correct the name.",
        )
    });
}

/// VMs that are on a host out of service, and may run on another one.
pub(super) fn check_e1022_maintenance(plan: &Plan, cluster: &Cluster, problems: &mut Vec<Problem>) {
    let mut displaced = Repeats::default();
    for (vm, index) in cluster.vms.iter().zip(0..) {
        let Some(host) = vm.unit.and(vm.leaves.or(vm.off)) else {
            continue;
        };
        displaced.add(Place::Vm(vm.group, "vms[].currentHosts"), || {
            format!(
                "“{}” (on “{}”, which is {})",
                excerpt(&cluster.vm_name(VmIndex(index))),
                excerpt(&cluster.host_name(host)),
                plan.hosts[cluster.host(host).group].state.word().phrase,
            )
        });
    }
    displaced.report(problems, |place, vms| {
        Problem::warning(
            code::HOST_OUT_OF_SERVICE,
            place,
            format!(
                "A VM on a host that is out of service must move or restart, and counts on \
                 another host. This affects {vms}."
            ),
            "Move the VM, or return the host to service.",
        )
    });
}

/// VMs whose current host is ruled out by their vCPU count, an affinity rule or their possible
/// owners.
pub(super) fn check_e1023_host_not_allowed(
    plan: &Plan,
    rules: &PlanRules,
    cluster: &Cluster,
    problems: &mut Vec<Problem>,
) {
    let location_rules = rules.merged_location_affinity();
    let mut misplaced = Repeats::default();
    for (vm, index) in cluster.vms.iter().zip(0..) {
        let current_host = vm.unit.and_then(|unit| cluster.unit(unit).home);
        let Some(current_host) =
            current_host.filter(|current_host| !cluster.is_allowed(&vm.claim, *current_host))
        else {
            continue;
        };
        let group = &plan.vms[vm.group];
        let host = cluster.host_name(current_host);
        let is_owner = group.possible_owners.is_empty() || group.possible_owners.contains(&host);
        let processors = cluster.host(current_host).most_vcpus;
        // The allowed hosts do not record why a host is excluded. The possible owners take
        // precedence as the reason, then the vCPU count, then fault domain or site affinity.
        let (field, reason) = match location_rules[vm.group].map(|rule| &rules.all[rule]) {
            _ if is_owner && group.vcpus > processors => (
                "vms[].vcpus",
                format!(
                    "{} vCPUs on at most {} logical processors",
                    count(group.vcpus.into()),
                    count(processors.into())
                ),
            ),
            Some(rule) if is_owner => (
                rule.field(),
                format!("separated from the other VMs of affinity rule “{}”", excerpt(rule.name)),
            ),
            _ => ("vms[].possibleOwners", "not a possible owner".to_owned()),
        };
        misplaced.add(Place::Vm(vm.group, field), || {
            let name = cluster.vm_name(VmIndex(index));
            format!("“{}” (on “{}”, {reason})", excerpt(&name), excerpt(&host))
        });
    }
    misplaced.report(problems, |place, vms| {
        Problem::warning(
            code::HOST_NOT_ALLOWED,
            place,
            format!("The current host is not allowed for {vms}."),
            "Move the VM, or correct its settings.",
        )
    });
}

/// VMs whose allowed hosts are all out of service.
pub(super) fn check_e1041_stays_down(
    plan: &Plan,
    policy: &EffectivePolicy,
    cluster: &Cluster,
    problems: &mut Vec<Problem>,
) {
    let mut down = Repeats::default();
    for (vm, index) in cluster.vms.iter().zip(0..) {
        let group = &plan.vms[vm.group];
        if vm.unit.is_some() || !is_counted(policy, group) {
            continue;
        }
        let bound_to = vm.current_host().filter(|_| group.host_bound);
        // Point to the field that restricts the VM. Without a host binding, possible owners or
        // replicas, the vCPU count is assumed to be the cause.
        let field = match (bound_to, &*group.possible_owners, &*group.copies_on) {
            (Some(_), ..) => "vms[].hostBound",
            (None, [], []) => "vms[].vcpus",
            (None, [], _) => "vms[].copiesOn",
            _ => "vms[].possibleOwners",
        };
        down.add(Place::Vm(vm.group, field), || {
            let allowed = vm.claim.allowed.iter();
            let hosts = allowed.flat_map(|set| cluster.allowed_sets[*set].iter());
            let hosts = hosts.map(|host| format!("“{}”", excerpt(&cluster.host_name(host))));
            let name = cluster.vm_name(VmIndex(index));
            format!("“{}” (only on {})", excerpt(&name), list(hosts, 3))
        });
    }
    down.report(problems, |place, vms| {
        Problem::warning(
            code::NO_ALLOWED_HOST,
            place,
            format!(
                "A VM stays down if all of its allowed hosts are out of service. This affects \
                 {vms}."
            ),
            "Return a host to service, or allow the VM on another host.",
        )
    });
}
