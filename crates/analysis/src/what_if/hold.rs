//! Makes the moves of a recovery last, although the moved VMs prefer their nodes.

use headroom_assess::assess::Assessment;
use headroom_model::edit::names::split_member;
use headroom_model::model::Plan;
use headroom_solver::cluster::{HostIndex, VmIndex};

use super::WhatIf;
use crate::advice::moves::Moves;
use crate::advice::reversal::displaced_again;

/// The plan of `result` with a ban for each moved VM that Pacemaker would move back, and those VMs
/// with the nodes that they are banned from. `None` if every VM stays.
pub(super) fn ban_returns(
    start: &Assessment,
    moves: &Moves,
    result: &WhatIf,
) -> Option<(Plan, Vec<(VmIndex, HostIndex)>)> {
    let cluster = &start.cluster;
    let mut held = Vec::new();
    for vm in displaced_again(cluster, &moves.steps, &result.after) {
        held.push((vm, cluster.vms[vm].home?));
    }
    headroom_model::base::sorting::sort_by_key(&mut held, |(vm, _)| *vm);
    let mut plan = result.plan.clone();
    let all_hosts: Vec<String> = result
        .after
        .cluster
        .host_indices()
        .map(|host| result.after.cluster.host_name(host))
        .collect();
    // Go in descending order, because splitting a group shifts the indices after it.
    for (vm, home) in held.iter().rev() {
        let (vm, home) = (&result.after.cluster.vms[*vm], cluster.host_name(*home));
        let position = split_member(&mut plan, vm.group, vm.member);
        let group = &mut plan.vms[position];
        if group.possible_owners.is_empty() {
            group.possible_owners.clone_from(&all_hosts);
        }
        group.possible_owners.retain(|host| *host != home);
        group.preferred_owners.retain(|host| *host != home);
        group.owner_priorities.clear();
    }
    (!held.is_empty()).then_some((plan, held))
}
