//! Gives the VMs of a plan a start order, through their names and rows.

use headroom_model::model::{Plan, VmGroup};

use crate::oracle::Random;

/// The plan with a row for each VM, sorted and named by a key of each VM's index.
pub fn in_order<K: Ord>(plan: &Plan, mut key: impl FnMut(usize) -> K) -> Plan {
    let members =
        plan.vms.iter().flat_map(|group| (0..group.count).map(move |member| (group, member)));
    let mut members: Vec<_> = members.enumerate().collect();
    members.sort_by_cached_key(|(index, _)| key(*index));
    let vms = members.into_iter().enumerate().map(|(turn, (_, (group, member)))| VmGroup {
        name: format!("vm{turn:05}"),
        count: 1,
        current_hosts: Vec::from_iter(group.current_host(member).map(str::to_owned)),
        ..group.clone()
    });
    Plan { vms: vms.collect(), ..plan.clone() }
}

/// The same in a random order.
pub fn shuffled(plan: &Plan, random: &mut Random) -> Plan {
    in_order(plan, |_| random.below(u64::MAX))
}

/// The plan with Proxmox VE IDs in the order of its rows.
pub fn with_ids(mut plan: Plan) -> Plan {
    let mut ids = (10_000..).map(|number| format!("vm:{number}"));
    for vm in &mut plan.vms {
        vm.ids = ids.by_ref().take(vm.count as usize).collect();
    }
    plan
}
