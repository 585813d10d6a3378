//! What the platform does by itself when the hosts of a what-if fail.

use headroom_assess::assess::FailureResult;
use headroom_assess::assess::checks::Check;
use headroom_model::base::problem::Problem;
use headroom_model::edit::{move_to, set_state};
use headroom_model::model::{FailureUnit, HostState, Plan, VmGroup};
use headroom_model::settings::Effort;
use headroom_solver::cluster::{Cluster, FailureOrder, HostIndex, VmIndex};
use headroom_solver::survival::VmOutcome;

use super::assess_briefly;
use crate::advice::change::is_in_service;

/// A failure, and the VMs that the platform then starts or moves, each with its host.
pub(super) struct Restarts {
    pub failure: FailureResult,
    pub hosts: Vec<(String, String)>,
    /// The check of quorum or storage that stops the cluster.
    pub stop: Option<Check>,
}

pub(super) fn host_indices(plan: &Plan, names: &[&String]) -> Vec<HostIndex> {
    names.iter().filter_map(|name| plan.host_index(name).map(HostIndex)).collect()
}

/// Places the VMs as they run after these hosts fail in the plan's order. A sequence has the result of
/// its last failure.
pub(super) fn simulate(
    plan: &mut Plan,
    failed: &[&String],
    cluster: &Cluster,
    effort: Effort,
) -> Result<Restarts, Problem> {
    let is_sequence = cluster.failure_order == FailureOrder::OneAfterAnother
        && cluster.failure_unit == FailureUnit::Host;
    let (first, later) = failed.split_at(if is_sequence { 1 } else { failed.len() });
    let mut restarts = simulate_together(plan, first, effort)?;
    for (position, host) in later.iter().enumerate() {
        set_state(plan, &failed[..=position], HostState::Offline);
        if restarts.stop.is_some() || !plan.hosts.iter().any(is_in_service) {
            break;
        }
        let mut next = simulate_together(plan, &[host], effort)?;
        restarts.hosts.retain(|(_, target)| target != *host);
        next.hosts.splice(0..0, restarts.hosts);
        restarts = next;
    }
    Ok(restarts)
}

/// Places the VMs as the failure evaluation expects them after these hosts fail at once.
fn simulate_together(
    plan: &mut Plan,
    failed: &[&String],
    effort: Effort,
) -> Result<Restarts, Problem> {
    let assessment = assess_briefly(plan, effort)?;
    let indices = host_indices(plan, failed);
    let (cluster, failure) = (&assessment.cluster, assessment.failure(&indices, effort));
    let mut hosts = Vec::new();
    let current_hosts = |vm: &VmGroup| {
        (0..vm.count).map(|member| vm.current_host(member).unwrap_or_default().to_owned()).collect()
    };
    let mut hosts_by_group: Vec<Vec<String>> = plan.vms.iter().map(current_hosts).collect();
    for (index, host) in platform_decisions(&failure) {
        let (vm, host) = (&cluster.vms[index], host.map(|host| cluster.host_name(host)));
        // Assign a VM that the platform leaves down or stops to a failed host, so that it gets a start step.
        hosts_by_group[vm.group][vm.member as usize].clone_from(host.as_ref().unwrap_or(failed[0]));
        hosts.extend(host.map(|host| (cluster.vm_name(index), host)));
    }
    for (group, hosts) in plan.vms.iter_mut().zip(hosts_by_group) {
        move_to(group, &hosts);
    }
    let stop = assessment.checks_lost_with(&indices).into_iter().next();
    Ok(Restarts { stop: stop.filter(|_| failure.best_case.stops()), failure, hosts })
}

/// The new host of each VM that the platform restarts, moves or stops by itself.
fn platform_decisions(failure: &FailureResult) -> Vec<(VmIndex, Option<HostIndex>)> {
    let Some(prediction) = &failure.predicted else {
        return Vec::new();
    };
    let expected = &failure.expected;
    // The policy may permit moves and shutdowns that only an administrator makes.
    let needs_help =
        !expected.moves.is_empty() || expected.vms(VmOutcome::ShutDown).next().is_some();
    if needs_help {
        return [&prediction.restarts[..], &prediction.displaced].concat();
    }
    let decisions = expected.fates.iter().filter_map(|(vm, outcome)| match outcome {
        VmOutcome::Restarts(host) | VmOutcome::HasRoom(host) => Some((*vm, Some(*host))),
        VmOutcome::FindsNoRoom => Some((*vm, None)),
        _ => None,
    });
    decisions.collect()
}
