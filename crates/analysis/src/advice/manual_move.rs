//! Edits a plan to move or pin one unit, which is a set of VMs that must be placed together.

use crate::advice::change::placed;
use crate::assess::Answers;
use crate::base::sorting::sort_by;
use crate::cluster::{HostIndex, Placement, UnitIndex};
use crate::edit::move_member;
use crate::edit::names::split_member;
use crate::model::Plan;

/// Returns the plan with `unit` on host `to`, and every other VM on its host in `placement`.
pub fn plan_after_move(
    plan: &Plan,
    answers: &Answers,
    placement: &Placement,
    unit: UnitIndex,
    to: HostIndex,
) -> Plan {
    let mut changed = placed(plan, &answers.cluster, placement);
    let (from, to) = (
        answers.assumed_placement().host_of(unit),
        answers.cluster.host_name(to),
    );
    let from = from.map(|from| vec![answers.cluster.host_name(from)]);
    // Go in descending order, because splitting a group shifts the indices after it.
    for vm in answers.cluster.unit(unit).vms.iter().rev() {
        let vm = &answers.cluster.vms[*vm];
        // The members of a group share one list of replicas.
        let (position, member) = if plan.vms[vm.group].copies_on.is_empty() {
            (vm.group, vm.member)
        } else {
            (split_member(&mut changed, vm.group, vm.member), 0)
        };
        let group = &mut changed.vms[position];
        move_member(group, member, &to);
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
        let index = split_member(plan, group, member);
        plan.vms[index].possible_owners = if should_pin {
            only_target.clone()
        } else {
            Vec::new()
        };
    }
    should_pin
}

#[cfg(test)]
mod tests {
    use super::split_member;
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
        assert_eq!(split_member(&mut plan, 0, 1), 1);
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
        assert_eq!(split_member(&mut plan, 0, 2), 2);
        assert_eq!(split_member(&mut plan, 0, 1), 1);
        let members = plan
            .vms
            .iter()
            .flat_map(|group| plan.services[0].members(group));
        assert_eq!(members.count(), 4);
    }
}
