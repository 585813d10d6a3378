//! Decides the status and the placement of a plan, and computes nothing beyond its target.
//!
//! Each search starts with a short effort, and gets the full one only if that leaves the status
//! undecided. Every output and every trial of a search uses this rule, so they agree on the status.

use super::checks::SummaryStatus;
use headroom_model::base::problem::Problem;
use headroom_model::model::Plan;
use headroom_model::settings::Effort;
use headroom_solver::audit;
use headroom_solver::cluster::{Cluster, Planned};
use headroom_solver::packing::budget;
use headroom_solver::placement::{self, Answer};
use headroom_solver::survival::{self, Level, PlacementState, Verdict};
use headroom_solver::validate;

use super::checks::Check;
use super::proposal::prefer_passing;
use super::{
    Assessment, Basis, blocking_rules, questioned_hosts, restarts, soft_affinity, tested_placement,
};
use crate::migration::timeout;
use crate::scheduler::{CheckedPlacement, Simulator};

/// Decides the status of a plan, within the limits of `effort`.
///
/// # Errors
///
/// Returns all problems, errors first, if the plan has errors or no host is in service.
pub fn assess(plan: &Plan, effort: Effort) -> Result<Assessment, Vec<Problem>> {
    assess_knowing(plan, effort, &[])
}

/// Like [`assess`], but reuses restart checks of the same cluster, scheduler and target.
pub fn assess_knowing(
    plan: &Plan,
    effort: Effort,
    checked: &[CheckedPlacement],
) -> Result<Assessment, Vec<Problem>> {
    Decision::new(plan, effort, None, checked).run()
}

/// Like [`assess_knowing`], with a level for this number of failures only.
pub fn assess_target(
    plan: &Plan,
    failures: u32,
    effort: Effort,
    checked: &[CheckedPlacement],
) -> Result<Assessment, Vec<Problem>> {
    Decision::new(plan, effort, Some(failures), checked).run()
}

/// Like [`assess_target`] for no failure, for an intermediate plan whose verdict is not needed. It
/// does not test whether one more VM fits, or which VMs would find no host after a failure.
pub fn assess_intermediate(plan: &Plan, effort: Effort) -> Result<Assessment, Vec<Problem>> {
    Decision { is_intermediate: true, ..Decision::new(plan, effort, Some(0), &[]) }.run()
}

impl Assessment {
    /// Tests whether a check depends on the hosts that may not belong to the cluster. If none does, a
    /// job can accept them, and those that only differ from the others are no concern.
    pub(super) fn test_without_questioned_hosts(&mut self, plan: &Plan, effort: Effort) {
        let without = questioned_hosts::remove(plan).and_then(|plan| assess(&plan, effort).ok());
        let Some(without) = without.map(|assessment| assessment.summary()) else { return };
        let own = self.summary();
        let is_shared = |check: &Check| !own.state(check.kind).is_acceptable();
        let is_same = |check: &Check| own.state(check.kind) == check.state;
        if own.status == SummaryStatus::NotSafe || without.concerns().all(is_same) {
            self.findings.dismiss_differing_hosts();
        }
        let is_known =
            |check: &Check| !check.is_serious && check.can_be_accepted() && is_shared(check);
        if without.concerns().all(is_known) {
            self.findings.excuse_questioned_hosts();
        }
    }
}

/// The inputs and the side results of one assessment.
struct Decision<'a> {
    plan: &'a Plan,
    short_effort: Effort,
    full_effort: Effort,
    /// The only level to compute, if not all up to the target.
    only_level: Option<u32>,
    is_intermediate: bool,
    checked: Vec<CheckedPlacement>,
    problems: Vec<Problem>,
}

impl<'a> Decision<'a> {
    fn new(
        plan: &'a Plan,
        effort: Effort,
        only_level: Option<u32>,
        checked: &[CheckedPlacement],
    ) -> Decision<'a> {
        Decision {
            plan,
            short_effort: effort.to_decide(plan),
            full_effort: effort,
            only_level,
            is_intermediate: false,
            checked: checked.to_vec(),
            problems: Vec::new(),
        }
    }

    fn run(mut self) -> Result<Assessment, Vec<Problem>> {
        let validated = validate::check(self.plan);
        self.problems = validated.problems;
        let limit = budget::verdict_limit(self.full_effort);
        let Some(cluster) = validated.cluster else {
            return Err(self.problems);
        };
        let assessment = budget::within(limit, || self.assessment(cluster));
        Ok(Assessment { warnings: self.problems, ..assessment })
    }

    fn assessment(&mut self, cluster: Cluster) -> Assessment {
        let (plan, simulator) = (self.plan, Simulator::new(self.plan, &cluster));
        let mut assessment = self.test_capacity(simulator, cluster, self.short_effort);
        let is_provisional = assessment.best_placement.planned == Answer::Undecided
            && assessment.basis != Basis::Given;
        let is_undecided = is_provisional || assessment.capacity().0 == Verdict::Undecided;
        if is_undecided && self.short_effort != self.full_effort {
            assessment =
                self.test_capacity(assessment.simulator, assessment.cluster, self.full_effort);
        }
        let (cluster, effort) = (&assessment.cluster, self.short_effort);
        assessment.best_placement.bound = placement::capacity_bound(
            cluster,
            cluster.failures,
            &assessment.best_placement.planned,
            effort,
        );
        assessment.derive_results(plan, &self.checked, effort);
        if !self.is_intermediate {
            assessment.check_one_more(plan, effort);
        }
        assessment.migration = restarts::downtimes(plan, &assessment, !self.is_intermediate);
        assessment.test_without_questioned_hosts(plan, self.full_effort);
        self.problems.extend(timeout::warnings(plan, &assessment.migration));
        assessment
    }

    /// Plans a placement, selects the one to test, and computes its levels.
    fn test_capacity(
        &mut self,
        simulator: Simulator,
        cluster: Cluster,
        effort: Effort,
    ) -> Assessment {
        let (planned, violation) = placement::plan_checked(&cluster, cluster.failures, effort);
        self.problems.extend(violation.map(|violation| audit::withheld("A placement", &violation)));
        let planned =
            soft_affinity::improve_placement(self.plan, &cluster, planned, self.full_effort);
        let is_last_attempt = effort == self.full_effort;
        let planned = prefer_passing(
            &simulator,
            &cluster,
            planned,
            &mut self.checked,
            effort,
            is_last_attempt,
        );

        let mut tested = tested_placement(&cluster, &planned);
        let violation = tested.audit_violation.take();
        self.problems.extend(
            violation.map(|violation| audit::withheld("A completed placement", &violation)),
        );
        let mut assessment =
            Assessment::untested(self.plan, simulator, cluster, tested, self.problems.clone());
        assessment.best_placement.planned = planned;

        let state = assessment.placement_state();
        let mut levels = self.levels(&state, effort);
        // The next attempt may choose another placement, unless the plan specifies it.
        let is_final = assessment.basis == Basis::Given
            || assessment.best_placement.planned != Answer::Undecided;
        if is_final && !is_last_attempt && needs_more_effort(&levels) {
            levels = self.levels(&state, self.full_effort);
        }
        let may_adopt = assessment.basis == Basis::Given || is_last_attempt;
        let adopts = may_adopt
            && assessment.best_placement.planned == Answer::Undecided
            && meets_target(&state, &levels);
        drop(state);
        if adopts {
            // The search found no placement, but the tested one meets the target.
            let placement = assessment.placement.clone();
            assessment.best_placement.planned =
                Answer::Placed(Planned { placement, spares: Vec::new(), by_theorem: false });
        }
        assessment.levels = levels;
        assessment
    }

    fn levels(&self, state: &PlacementState, effort: Effort) -> Vec<Level> {
        if let Some(failures) = self.only_level {
            let units = state.cluster.failure_units.len() as u32;
            return vec![survival::level(state, failures.min(units), effort)];
        }
        let mut levels = Vec::new();
        survival::extend_levels(state, &mut levels, state.cluster.failures, effort);
        levels
    }
}

/// Whether a longer search could decide a level, or find restarts that keep the soft rules.
fn needs_more_effort(levels: &[Level]) -> bool {
    let has_failed = levels.iter().any(|level| level.verdict == Verdict::Fails);
    let is_open =
        |level: &Level| level.verdict == Verdict::Undecided || level.breaks_soft_exclusion;
    !has_failed && levels.iter().any(is_open)
}

/// Whether the tested placement survives the failures to tolerate, and obeys every rule.
fn meets_target(state: &PlacementState, levels: &[Level]) -> bool {
    let failures = state.cluster.failures;
    let survives = |level: &Level| level.failures == failures && level.verdict == Verdict::Survives;
    levels.iter().any(survives) && state.is_legal()
}

impl Assessment {
    /// Derives the checks from the placement and its levels.
    fn derive_results(&mut self, plan: &Plan, checked: &[CheckedPlacement], effort: Effort) {
        let (cluster, placement, levels) = (&self.cluster, &self.placement, &self.levels);
        self.blame_for_loss = blocking_rules::for_restart(plan, cluster, placement, levels, effort);
        self.findings.access_gaps =
            blocking_rules::access_gaps(plan, cluster, placement, levels, effort);
        if self.blame_for_loss.rules.is_empty()
            && self.findings.access_gaps.is_empty()
            && let Some(conflict) =
                blocking_rules::hidden_conflict(plan, cluster, placement, levels, effort)
        {
            self.findings.conflict = Some((conflict.failed, conflict.rules));
            self.findings.access_gaps = conflict.gaps;
        }
        self.best_placement.blocking_rules =
            blocking_rules::for_placement(plan, &self.best_placement.planned, effort);
        self.evaluate_checks(plan, checked, effort);
    }
}
