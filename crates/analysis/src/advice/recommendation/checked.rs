//! A change together with the verdicts before and after it.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Deref;

use headroom_assess::assess::Assessment;
use headroom_assess::assess::checks::Summary;
use headroom_assess::scheduler::even_spread;
use headroom_model::base::problem::Problem;
use headroom_model::base::sorting::inserted;
use headroom_model::model::Plan;
use headroom_model::settings::Effort;
use headroom_solver::audit::{self, Violation};
use headroom_solver::cluster::{Cluster, Placement, VmIndex};

use super::acceptance::{Rejection, rejection};
use super::assessed::{Assessed, assess_current};
use super::change::Change;
use crate::advice::moves::Moves;
use crate::advice::moves::passages::Passages;
use crate::advice::relocation::existing_part;

/// An assessed plan, against which changes are checked.
#[derive(Clone, Copy)]
pub(crate) struct Baseline<'a> {
    pub(crate) plan: &'a Plan,
    pub(crate) assessment: &'a Assessment,
    pub(crate) effort: Effort,
}

impl<'a> Baseline<'a> {
    pub(crate) fn new(plan: &'a Plan, assessment: &'a Assessment, effort: Effort) -> Baseline<'a> {
        Baseline { plan, assessment, effort }
    }

    /// Applies exactly these changes, and runs all checks. Fails if a change is invalid, or if the
    /// changed plan has errors.
    pub(crate) fn check(&self, changes: Vec<Change>) -> Result<Checked, Problem> {
        Ok(self.compare(Assessed::new(self.plan, &changes, self.effort)?, changes))
    }

    /// Checks a plan that the user asked for, with the verdict's own budget.
    pub(crate) fn check_plan(&self, plan: &Plan) -> Result<Checked, Problem> {
        let after = Assessed::with(&|plan| assess_current(plan, self.effort), plan, &[])?;
        Ok(self.compare(after, Vec::new()))
    }

    fn compare(&self, after: Assessed, changes: Vec<Change>) -> Checked {
        Checked {
            before: self.assessment.summary(),
            rejection: self.rejection(&changes, &after.plan, &after.assessment),
            changes,
            after,
            route: None,
        }
    }

    /// Applies the rule of [`Checked::advise`] to changes that were checked in several parts.
    pub(crate) fn rejection(
        &self,
        changes: &[Change],
        plan: &Plan,
        after: &Assessment,
    ) -> Option<Rejection> {
        rejection(self.assessment, changes, plan, after)
    }
}

/// The moves of a change in their order, and the cluster in which they start.
#[derive(Debug, Clone)]
pub struct Route {
    /// The plan before the first move.
    pub plan: Plan,
    /// Its assessment, whose cluster the moves refer to.
    pub assessment: Assessment,
    /// The moves.
    pub moves: Moves,
    /// The method of each moved VM.
    pub passages: Passages,
}

impl Route {
    /// What is wrong with the placement after all moves, if some of them have no order.
    pub fn final_violations(&self) -> Vec<Violation> {
        if self.moves.stuck.is_empty() {
            return Vec::new();
        }
        let mut placement = Placement::given(&self.assessment.cluster);
        for step in self.moves.steps.iter().chain(&self.moves.stuck) {
            placement.0[step.unit] = Some(step.to);
        }
        audit::placement(&self.assessment.cluster, &placement)
    }

    /// A route whose moves are made one at a time.
    pub(crate) fn new(plan: Plan, assessment: Assessment, moves: Moves) -> Route {
        Route { passages: Passages::new(&plan, &assessment, &moves, &[]), plan, assessment, moves }
    }

    /// Whether each moved VM ends on the host that it has in `after`. The clusters may differ, so
    /// VMs and hosts are compared by name.
    fn ends_in(&self, after: &Assessment) -> bool {
        let (mut placed, mut hosts) = (BTreeSet::new(), BTreeSet::new());
        for (index, vm) in (0..).zip(&after.cluster.vms) {
            if let Some(host) = vm.unit.and_then(|unit| after.placement.host_of(unit)) {
                let name = after.cluster.vm_name(VmIndex(index));
                hosts.insert((name.clone(), after.cluster.host_name(host)));
                placed.insert(name);
            }
        }
        let cluster = &self.assessment.cluster;
        let moves = self.moves.steps.iter().chain(&self.moves.stuck);
        let last_targets: BTreeMap<_, _> = inserted(moves.map(|step| (step.unit, step.to)));
        for (unit, host) in last_targets {
            for vm in &cluster.units[unit].vms {
                let name = cluster.vm_name(*vm);
                if placed.contains(&name) && !hosts.contains(&(name, cluster.host_name(host))) {
                    return false;
                }
            }
        }
        true
    }
}

/// A change whose [`Assessed`] result has been compared with the plan before it. It may lower the status.
#[derive(Debug, Clone)]
pub struct Checked {
    before: Summary,
    changes: Vec<Change>,
    after: Assessed,
    rejection: Option<Rejection>,
    route: Option<Box<Route>>,
}

impl Checked {
    /// The verdict before the change.
    pub fn before(&self) -> &Summary {
        &self.before
    }

    /// The verdict after the change.
    pub fn after(&self) -> &Summary {
        &self.after.summary
    }

    /// The changes, in their order.
    pub fn changes(&self) -> &[Change] {
        &self.changes
    }

    /// The changed plan.
    pub fn plan(&self) -> &Plan {
        &self.after.plan
    }

    /// The assessment of the changed plan.
    pub fn assessment(&self) -> &Assessment {
        &self.after.assessment
    }

    /// The result without the comparison.
    pub(crate) fn into_result(self) -> Assessed {
        self.after
    }

    /// The resulting placement, for the units of the cluster before the change.
    pub fn placement_in(&self, before: &Cluster) -> Placement {
        existing_part(before, &self.assessment().cluster, &self.assessment().placement)
    }

    /// Whether the resulting placement is the even spread.
    pub fn is_even_spread(&self) -> bool {
        even_spread(&self.assessment().cluster).as_ref() == Some(&self.assessment().placement)
    }

    /// The moves that carry out the change, if any.
    pub fn route(&self) -> Option<&Route> {
        self.route.as_deref()
    }

    /// Adds the moves. A route that ends elsewhere than the checked placement blocks the change.
    pub(crate) fn with_route(self, route: Option<Route>) -> Checked {
        let route =
            route.filter(|route| !route.moves.steps.is_empty() || !route.moves.stuck.is_empty());
        if route.as_ref().is_some_and(|route| !route.ends_in(self.assessment())) {
            debug_assert!(false, "the moves do not lead to the checked placement");
            return Checked { rejection: Some(Rejection::BlockedMoves), route: None, ..self };
        }
        Checked { route: route.map(Box::new), ..self }
    }

    /// Why [`Checked::advise`] would fail.
    pub fn rejection(&self) -> Option<Rejection> {
        let is_blocked = self.route().is_some_and(|route| !route.moves.stuck.is_empty());
        self.rejection.clone().or(is_blocked.then_some(Rejection::BlockedMoves))
    }

    /// Accepts the change as advice.
    ///
    /// # Errors
    ///
    /// Fails unless no check gets worse, the disks fit, each move fits, and the cluster manager interrupts no VM.
    pub fn advise(self) -> Result<Advised, Rejection> {
        self.rejection().map_or(Ok(Advised(self)), Err)
    }
}

/// A change that Headroom may recommend.
#[derive(Debug, Clone)]
pub struct Advised(Checked);

impl Deref for Advised {
    type Target = Checked;

    fn deref(&self) -> &Checked {
        &self.0
    }
}
