//! Finds the moves and the hardware that lead from the current plan to a proposed one.
//!
//! VMs are matched by position, so the proposed plan may split groups and append VMs.

use headroom_assess::assess::assess;
use headroom_model::edit::names::{members, single_hosts};
use headroom_model::model::{HostState, Plan};
use headroom_model::settings::Effort;
use headroom_solver::cluster::{HostIndex, Placement};

use super::fixes::{Action, Fix};
use super::recommendation::edit::EditedPlan;
use super::recommendation::{Advised, Baseline, Change, Checked, Route, assess_current};
use crate::advice::moves::moves_towards;

/// Checks the change from `current` to `proposed`, and orders its moves. Returns `None` if a plan has errors.
pub fn check_proposal(current: &Plan, proposed: &Plan) -> Option<Checked> {
    let effort = Effort::thorough(current);
    let assessment = assess_current(current, effort).ok()?;
    let checked = Baseline::new(current, &assessment, effort).check_plan(proposed).ok()?;
    Some(checked.with_route(plan_moves(current, proposed)))
}

/// A plan, and a proposed one.
#[derive(Debug, Clone, Copy)]
pub struct Transition<'a> {
    /// The plan before the change.
    pub current: &'a Plan,
    /// The plan after it.
    pub proposed: &'a Plan,
}

impl<'a> Transition<'a> {
    /// The change from `current` to `proposed`.
    pub fn new(current: &'a Plan, proposed: &'a Plan) -> Transition<'a> {
        Transition { current, proposed }
    }

    /// Orders the moves, with the host labels of the proposed plan. Each call searches again.
    pub fn route(self) -> Option<Route> {
        let labeled = Plan { host_labels: self.proposed.host_labels, ..self.current.clone() };
        plan_moves(&labeled, self.proposed)
    }
}

/// Orders the moves from `current` to `proposed`.
pub fn plan_moves(current: &Plan, proposed: &Plan) -> Option<Route> {
    route(before_moves(current, proposed), proposed)
}

/// Checks a fix of `plan`, and orders its moves. They follow the changes that precede them in the fix.
pub fn check_fix(plan: &Plan, fix: &Action, effort: Effort) -> Option<Advised> {
    let assessment = assess_current(plan, effort).ok()?;
    let checked = Baseline::new(plan, &assessment, effort).check(fix.changes()).ok()?;
    let mut earlier = fix.changes();
    earlier.truncate(earlier.iter().rposition(is_move).unwrap_or(0));
    earlier.retain(|change| !is_move(change));
    let mut route = route(EditedPlan::new(plan.clone(), &earlier).ok()?.finish(), &fix.then.plan);
    // The fix's own order may have detours that ordering the moves again does not find.
    if let (Some(route), Some(Fix::Move(moved))) =
        (&mut route, fix.fixes().rfind(|fix| fix.changes_layout()))
        && let Some(moves) = &moved.moves
        && Placement::given(&moved.cluster) == Placement::given(&route.assessment.cluster)
    {
        route.moves.clone_from(moves);
    }
    checked.with_route(route).advise().ok()
}

fn is_move(change: &Change) -> bool {
    matches!(change, Change::MoveVm { .. })
}

/// Orders the moves from `start` to the hosts of `proposed`. Returns `None` if a host is unknown.
pub(crate) fn route(start: Plan, proposed: &Plan) -> Option<Route> {
    let assessment = assess(&start, Effort::INTERACTIVE).ok()?;
    let cluster = &assessment.cluster;
    let mut target = Placement::given(cluster);
    for (vm, (group, member)) in cluster.vms.iter().zip(members(proposed)) {
        let host = group.current_host(member);
        if let Some((unit, host)) = vm.unit.zip(host.and_then(|host| start.host_index(host))) {
            target.0[unit] = Some(HostIndex(host));
        }
    }
    let moves = moves_towards(cluster, &target, &assessment.migration)?;
    Some(Route::new(start, assessment, moves))
}

/// The cluster while the VMs move. New hosts have joined it, and no host has left it yet.
fn before_moves(current: &Plan, proposed: &Plan) -> Plan {
    let mut start = current.clone();
    // The proposal may have split a group.
    start.hosts = current.hosts.iter().flat_map(single_hosts).collect();
    for group in proposed.hosts.iter().flat_map(single_hosts) {
        match start.hosts.iter_mut().find(|existing| existing.name == group.name) {
            Some(existing) if group.state == HostState::InService => *existing = group,
            Some(_) => {}
            None => start.hosts.push(group),
        }
    }
    start
}
