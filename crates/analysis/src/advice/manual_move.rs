//! Edits a plan to move or pin one unit, which is a set of VMs that must be placed together.

use crate::advice::change::host_names_by_group;
use crate::assess::Answers;
use crate::base::sorting::sort_by;
use crate::cluster::{HostIndex, Placement, UnitIndex};
use crate::model::{Plan, VmGroup, member_name};

/// Returns the plan with `unit` on host `to`, and every other VM on its host in `placement`.
pub fn plan_after_move(
    plan: &Plan,
    answers: &Answers,
    placement: &Placement,
    unit: UnitIndex,
    to: HostIndex,
) -> Plan {
    let mut placement = placement.clone();
    placement.0[unit.position()] = Some(to);
    let mut changed = plan.clone();
    let hosts_by_group = host_names_by_group(plan, &answers.cluster, &placement);
    for (group, hosts) in changed.vms.iter_mut().zip(hosts_by_group) {
        group.current_hosts = hosts;
    }
    let (from, to) = (
        answers.assumed_placement().host_of(unit),
        answers.cluster.host_name(to),
    );
    let from = from.map(|from| vec![answers.cluster.host_name(from)]);
    for vm in &answers.cluster.unit(unit).vms {
        let group = &mut changed.vms[answers.cluster.vms[*vm].group];
        // A VM that was pinned to its host is pinned to the new one.
        if group.count == 1 && Some(&group.possible_owners) == from.as_ref() {
            group.possible_owners = vec![to.clone()];
        }
    }
    changed
}

/// Pins the VMs of a unit to host `to`, or unpins them if all are pinned there already. Returns
/// whether they are pinned afterward.
pub fn toggle_pin(plan: &mut Plan, answers: &Answers, unit: UnitIndex, to: HostIndex) -> bool {
    let cluster = &answers.cluster;
    let only_target = vec![cluster.host_name(to)];
    let vms = cluster.unit(unit).vms.iter().map(|vm| &cluster.vms[*vm]);
    let mut members: Vec<(usize, u32)> = vms.map(|vm| (vm.group, vm.member)).collect();
    // Go in descending order, because splitting a group shifts the indices after it.
    sort_by(&mut members, |a, b| b.cmp(a));
    let should_pin = members
        .iter()
        .any(|(group, _)| plan.vms[*group].possible_owners != only_target);
    for (group, member) in members {
        let index = split_off_member(plan, group, member);
        plan.vms[index].possible_owners = if should_pin {
            only_target.clone()
        } else {
            Vec::new()
        };
    }
    should_pin
}

/// Splits a VM group so that `member` has a group of its own, and returns the index of that group.
/// All VMs keep their names.
fn split_off_member(plan: &mut Plan, group: usize, member: u32) -> usize {
    let original = plan.vms[group].clone();
    if original.count <= 1 {
        return group;
    }
    let subgroup = |from: u32, to: u32| VmGroup {
        name: member_name(&original.name, original.count, from),
        count: to - from,
        current_hosts: match original.current_hosts.as_slice() {
            [] | [_] => original.current_hosts.clone(),
            hosts => hosts
                .iter()
                .skip(from as usize)
                .take((to - from) as usize)
                .cloned()
                .collect(),
        },
        ..original.clone()
    };
    let parts = [
        subgroup(0, member),
        subgroup(member, member + 1),
        subgroup(member + 1, original.count),
    ];
    let parts = parts.into_iter().filter(|part| part.count > 0);
    plan.vms.splice(group..=group, parts);
    group + usize::from(member > 0)
}
