//! Edits a plan to move or pin one unit, which is a set of VMs that must be placed together.

use super::recommendation::names::split_vm_group;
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
/// All VMs keep their names, IDs and services.
fn split_off_member(plan: &mut Plan, group: usize, member: u32) -> usize {
    let original = plan.vms[group].clone();
    if original.count <= 1 {
        // An earlier call may have split the member's group into single VMs.
        return group + member as usize;
    }
    // A service that names the first VM of a subgroup would refer to the whole subgroup.
    if plan
        .services
        .iter()
        .any(|service| !service.members(&original).is_empty())
    {
        split_vm_group(plan, group);
        return group + member as usize;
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
        ids: original
            .ids
            .iter()
            .take(to as usize)
            .skip(from as usize)
            .cloned()
            .collect(),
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

#[cfg(test)]
mod tests {
    use super::split_off_member;
    use crate::model::{Plan, PlatformId, Service, VmGroup};
    use crate::units::Memory;

    fn four_vms() -> Plan {
        let mut plan = Plan::empty("", PlatformId::Proxmox);
        plan.vms.push(VmGroup {
            count: 4,
            ids: ["101", "102", "103", "104"].map(str::to_owned).to_vec(),
            ..VmGroup::new("app1", Memory::from_gib(4), 2)
        });
        plan
    }

    #[test]
    fn each_vm_keeps_its_id() {
        let mut plan = four_vms();
        assert_eq!(split_off_member(&mut plan, 0, 1), 1);
        let ids: Vec<String> = plan.vms.iter().map(|group| group.ids.join(" ")).collect();
        assert_eq!(ids, ["101", "102", "103 104"]);
    }

    #[test]
    fn a_service_keeps_all_its_vms() {
        let mut plan = four_vms();
        plan.services.push(Service {
            vms: vec!["app1".to_owned()],
            ..Service::default()
        });
        assert_eq!(split_off_member(&mut plan, 0, 2), 2);
        assert_eq!(split_off_member(&mut plan, 0, 1), 1);
        let members = plan
            .vms
            .iter()
            .flat_map(|group| plan.services[0].members(group));
        assert_eq!(members.count(), 4);
    }
}
