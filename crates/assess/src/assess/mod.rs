//! Assesses a plan: validation, placement, failure analysis, headroom and checks.
//!
//! [`decide`] finds the status and the placement, and `extras` adds the results that cannot change
//! them. [`assess`] does both. All are pure functions, so the same plan and effort give the same
//! assessment everywhere.
//!
//! The *tested placement* is the one that the results describe. It is the plan's current placement
//! or, without one, the *planned placement* that the solver finds. A partial placement is completed
//! by greedy bin packing and a bounded exhaustive search. A *unit* is a set of VMs that must be
//! placed together, a *level* is the capacity result for one number of failures, and the *target*
//! is the number of failures to tolerate.
//!
//! Invariant: a computed placement that fails the independent audit is withheld and never tested.

pub mod addition;
pub mod blocking_rules;
mod by_site;
pub mod checks;
mod completion;
mod decide;
pub mod exhausted_rules;
mod extras;
mod failure;
pub mod failure_count;
pub mod memory_target;
pub mod memory_totals;
mod proposal;
mod questioned_hosts;
mod refinement;
pub mod restart_headroom;
mod restarts;
mod soft_affinity;
pub mod tolerance;
pub mod variants;

use headroom_migration::VmTimes;
use headroom_model::base::problem::Problem;
use headroom_model::base::sorting::sort_by_key;
use headroom_model::model::Plan;
use headroom_model::settings::{EffectivePolicy, Effort};
use headroom_solver::audit::{self, Violation};
use headroom_solver::cluster::{Cluster, FailureUnit, HostIndex, Placement, UnitIndex};
use headroom_solver::packing::bounds::Reason;
use headroom_solver::placement::{Answer, Headroom, Refutation};

use crate::assess::blocking_rules::BlockingRules;
use crate::assess::variants::Variant;
use crate::scheduler::{self, CheckedPlacement, Prediction, RestartCheck, Simulator};
pub use headroom_solver::survival::FailureOutcome;
use headroom_solver::survival::{
    self, ClusterHealth, Level, PlacementState, QuorumAndStorage, Verdict,
};
use headroom_solver::validate;

use completion::complete_placement;
pub use decide::{decide, decide_knowing, decide_target};
pub use failure::{FailureRank, FailureResult, Failures, RankedFailure, RestartBlocker};
pub use refinement::Refined;
pub use restart_headroom::{RestartHeadroom, RestartLimit};
pub use restarts::downtimes_ignoring_capacity;

/// All results for a plan.
#[derive(Debug, Clone, PartialEq)]
pub struct Assessment {
    /// The errors and warnings, errors first.
    pub problems: Vec<Problem>,
    /// The effective policy.
    pub policy: EffectivePolicy,
    /// The results. `None` if any problem is an error.
    pub answers: Option<Answers>,
}

/// The results for a valid plan: failure tolerance, headroom and migration times.
#[derive(Debug, Clone, PartialEq)]
pub struct Answers {
    /// The solver's integer model of the plan.
    pub cluster: Cluster,
    /// Where the tested placement comes from.
    pub basis: Basis,
    /// The placement that was tested.
    pub placement: Placement,
    /// The proof that the unplaced units cannot all be placed. `None` if all units have a host, or
    /// if there is no proof.
    pub homeless_reason: Option<Reason>,
    /// The capacity results of the tested placement, by ascending number of failures.
    pub levels: Vec<Level>,
    /// The models of quorum and storage, which must survive in addition to capacity.
    pub ground: QuorumAndStorage,
    /// The best placement for the failures to tolerate.
    pub planned: Answer,
    /// The rules without which the worst failure would be survived.
    pub blame_for_loss: BlockingRules,
    /// The rules without which some placement would survive.
    pub blame_for_placement: BlockingRules,
    /// The results under alternative ways of counting demand.
    pub variants: Vec<Variant>,
    /// The number of probe VMs that can be added while the target is met.
    pub headroom: Headroom,
    /// The migration times and downtimes for each VM group of the plan.
    pub migration: Vec<VmTimes>,
    /// Predicts the restarts of the platform's scheduler.
    pub simulator: Simulator,
    /// Whether that scheduler restarts every VM of the tested placement.
    pub restart: RestartCheck,
    /// The remaining inputs of [`Answers::summary`].
    pub findings: checks::Findings,
}

/// Where the tested placement comes from.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Basis {
    /// The plan specifies the host of every VM.
    Given,
    /// The plan specifies the hosts of some VMs, and Headroom placed this many other units.
    Completed(u32),
    /// The plan has no current placement, so Headroom placed all VMs.
    Planned,
}

/// Computes all results for a plan, within the limits of `effort`.
pub fn assess(plan: &Plan, effort: Effort) -> Assessment {
    let mut assessment = decide(plan, effort);
    assessment.add_levels(plan, effort);
    assessment.add_best_case(plan, effort);
    assessment
}

/// Assesses a plan for this number of failures only. The effort is spent on whether they are
/// survived. Other results, including headroom, are only quick estimates.
pub fn assess_failures(plan: &Plan, failures: u32, effort: Effort) -> Assessment {
    decide_for_failures(plan, failures, effort)
}

/// [`decide_target`] with quick estimates of the extras.
pub fn decide_for_failures(plan: &Plan, failures: u32, effort: Effort) -> Assessment {
    let mut assessment = decide_target(plan, failures, effort, &[]);
    if let Some(answers) = &mut assessment.answers {
        answers.variants = variants::variants(plan, answers, effort.at_most(Effort::INTERACTIVE));
    }
    assessment.add_best_case(plan, effort.at_most(Effort::INTERACTIVE));
    assessment
}

/// Runs only the checks, for the current placement or else an even spread.
///
/// It searches for no other placement and no headroom, and estimates no times. A cluster that recovers here also
/// does in [`assess`], but may be Tight there instead of Safe.
pub fn assess_checks(plan: &Plan, effort: Effort) -> Assessment {
    assess_checks_knowing(plan, effort, &[])
}

/// Like [`assess_checks`], but reuses the restart checks that have already run.
pub fn assess_checks_knowing(
    plan: &Plan,
    effort: Effort,
    checked_placements: &[CheckedPlacement],
) -> Assessment {
    let checked = validate::check(plan);
    let answers = checked.cluster.map(|cluster| {
        let is_unplaced =
            cluster.units.iter().all(|unit| unit.home.is_none() && unit.leaves.is_none());
        let tested = match is_unplaced.then(|| scheduler::even_spread(&cluster)).flatten() {
            Some(placement) => TestedPlacement {
                basis: Basis::Planned,
                placement,
                reason: None,
                audit_violation: None,
            },
            None => tested_placement(&cluster, &Answer::Undecided),
        };
        let mut answers = Answers::untested(
            plan,
            Simulator::new(plan, &cluster),
            cluster,
            tested,
            &checked.problems,
        );
        answers.run_checks(plan, checked_placements, effort);
        answers
    });
    Assessment { problems: checked.problems, policy: checked.policy, answers }
}

/// The placement to test, and how it was obtained.
pub struct TestedPlacement {
    pub(crate) basis: Basis,
    /// The host of each unit.
    pub placement: Placement,
    /// The proof that the unplaced units cannot all be placed.
    reason: Option<Reason>,
    /// The audit violation, if the completed placement had to be discarded.
    audit_violation: Option<Violation>,
}

/// Returns the plan's current placement, completed for VMs without a host. If no VM has a host, it
/// returns the planned placement where there is one.
pub fn tested_placement(cluster: &Cluster, planned: &Answer) -> TestedPlacement {
    let given = Placement::given(cluster);
    let unplaced_count = given.0.iter().filter(|home| home.is_none()).count();
    let tested = |basis: Basis, placement: Placement| TestedPlacement {
        basis,
        placement,
        reason: None,
        audit_violation: None,
    };
    if unplaced_count == 0 && !given.0.is_empty() {
        return tested(Basis::Given, given);
    }
    // VMs that must leave a host in maintenance need a new host, but their current one is known.
    let has_no_evacuees = cluster.units.iter().all(|unit| unit.leaves.is_none());
    let basis = if unplaced_count == given.0.len() && has_no_evacuees {
        Basis::Planned
    } else {
        Basis::Completed(unplaced_count as u32)
    };
    if unplaced_count == given.0.len()
        && let Answer::Placed(planned) = planned
    {
        return tested(basis, planned.placement.clone());
    }
    let (placement, reason) = complete_placement(cluster, &given);
    if let Some(violation) = audit::completed(cluster, &given, &placement).pop() {
        return TestedPlacement { audit_violation: Some(violation), ..tested(basis, given) };
    }
    let has_unplaced = placement.0.iter().any(Option::is_none);
    let no_failure_reason = match planned {
        Answer::Impossible(refutation)
            if has_unplaced && applies_without_failure(cluster, refutation) =>
        {
            Some(refutation.reason.clone())
        }
        _ => None,
    };
    TestedPlacement {
        // Prefer a human-readable proof over the result of an exhaustive search.
        reason: match reason {
            Some(Reason::Exhausted { .. }) | None => no_failure_reason.or(reason),
            Some(reason) => Some(reason),
        },
        ..tested(basis, placement)
    }
}

/// Whether a refutation proves that the VMs do not fit even if no host fails.
///
/// An exhaustive search proves that only if no VM restarts or the target is zero. Otherwise,
/// placements may fit and merely not survive a failure.
fn applies_without_failure(cluster: &Cluster, refutation: &Refutation) -> bool {
    let is_exhaustive = matches!(refutation.reason, Reason::NoPlacement { .. });
    let restarts = |unit: UnitIndex| cluster.kind_of(unit).restarts;
    let may_depend_on_failure = cluster.failures > 0 && cluster.unit_indices().any(restarts);
    refutation.failed.is_empty() && !(is_exhaustive && may_depend_on_failure)
}

impl Answers {
    /// Creates the initial results, before any search has run.
    fn untested(
        plan: &Plan,
        simulator: Simulator,
        cluster: Cluster,
        tested: TestedPlacement,
        problems: &[Problem],
    ) -> Answers {
        Answers {
            headroom: Headroom {
                at_least: 0,
                at_most: u32::MAX,
                limit: None,
                base_fits: false,
                is_by_disks: false,
                platform_limit: None,
            },
            ground: QuorumAndStorage::from_cluster(&cluster),
            basis: tested.basis,
            placement: tested.placement,
            homeless_reason: tested.reason,
            levels: Vec::new(),
            planned: Answer::Undecided,
            cluster,
            blame_for_loss: BlockingRules::default(),
            blame_for_placement: BlockingRules::default(),
            variants: Vec::new(),
            migration: Vec::new(),
            simulator,
            restart: RestartCheck::PENDING,
            findings: checks::Findings::new(plan, problems),
        }
    }

    /// Computes only the level of the target, and evaluates the checks.
    fn run_checks(&mut self, plan: &Plan, checked: &[CheckedPlacement], effort: Effort) {
        let effort = Effort { counts: false, ..effort.to_decide(plan) };
        self.levels = vec![survival::level(&self.placement_state(), self.target(), effort)];
        self.evaluate_checks_with(plan, checked, effort);
    }

    /// Updates a result of [`assess_checks`] after a change that [`Cluster::relocate`] can follow.
    pub fn relocate(&mut self, plan: &Plan, placement: &Placement, effort: Effort) {
        self.cluster.relocate(plan, placement);
        self.placement.clone_from(placement);
        self.ground = QuorumAndStorage::from_cluster(&self.cluster);
        self.findings.relocate(plan, &self.cluster);
        self.run_checks(plan, &[], effort);
    }

    /// The tested placement with its restart check.
    pub fn checked_placement(&self) -> CheckedPlacement {
        CheckedPlacement { placement: self.placement.clone(), restart: self.restart.clone() }
    }

    /// Whether the plan specifies the host of every VM.
    pub fn is_placement_known(&self) -> bool {
        self.basis != Basis::Planned
            && self.cluster.units.iter().all(|unit| unit.current_host().is_some())
    }

    /// Whether the tested placement has the capacity, restarts every VM and obeys the hard rules.
    pub fn placement_passes(&self) -> bool {
        self.capacity_in(&self.levels).0 == Verdict::Survives
            && self.restart.state == scheduler::RestartState::Pass
            && !self.cluster.breaks_rules()
    }

    /// Whether the disks of all VMs fit, including the copies rebuilt after the failures to tolerate.
    pub fn has_disk_space(&self) -> bool {
        self.cluster.disk_shortfall().is_none()
            && self
                .ground
                .data
                .as_ref()
                .is_none_or(|storage| storage.data_fits(self.cluster.failures))
    }

    /// Whether the plan specifies both the space for disks and their sizes.
    pub fn checks_disk_space(&self) -> bool {
        let mut pools = self.ground.data.iter().flat_map(|storage| &storage.pools);
        self.cluster.disk_budget.is_some()
            || pools.any(|pool| pool.storage.used.bytes() > 0 && pool.usable(0).is_some())
    }

    /// The tested placement, prepared for testing failures.
    pub fn placement_state(&self) -> PlacementState<'_> {
        let mut state = PlacementState::new(&self.cluster, &self.placement);
        state.homeless_reason = self.homeless_reason.clone();
        state
    }

    /// The largest number of failures that capacity, quorum and storage all survive, if there is
    /// one.
    pub fn tolerated(&self) -> Option<u32> {
        self.tolerated_in(&self.levels)
    }

    /// Like [`Answers::tolerated`], but for `levels`, which may come from a longer search.
    pub fn tolerated_in(&self, levels: &[Level]) -> Option<u32> {
        let survived = |level: &&Level| self.verdict(level) == Verdict::Survives;
        let survived = levels.iter().take_while(survived);
        survived.map(|level| level.failures).last()
    }

    /// The failures that another placement of the same VMs tolerates.
    pub fn tolerated_by(&self, placement: &Placement, effort: Effort) -> Option<u32> {
        let state = PlacementState::new(&self.cluster, placement);
        // Only levels that survive matter, and neither samples nor counts can show that.
        let effort = Effort { samples: false, counts: false, failures: 0, ..effort };
        self.tolerated_in(&survival::levels(&state, effort))
    }

    /// Whether capacity, quorum and storage all survive the failures of a level.
    pub fn verdict(&self, level: &Level) -> Verdict {
        let capacity = self.capacity_verdict(level);
        self.ground.after(level.failures).and(capacity)
    }

    /// Whether this number of failures is survived. Without a level for it, failure is inferred if
    /// a smaller number already fails.
    pub fn verdict_on(&self, failures: u32) -> Verdict {
        let mut levels = self.levels.iter();
        match levels.rfind(|level| level.failures <= failures) {
            Some(level) if level.failures == failures => self.verdict(level),
            Some(level) if self.verdict(level) == Verdict::Fails => Verdict::Fails,
            _ => Verdict::Undecided,
        }
    }

    /// The smallest number of failures that no placement, including the tested one, can survive.
    ///
    /// Returns `None` if there is no such proof. It also does if the current placement breaks a
    /// rule, because it may then survive where no compliant placement does.
    pub fn refuted(&self) -> Option<u32> {
        let min_failures = match &self.planned {
            Answer::Impossible(refutation) if refutation.is_without_failure() => 0,
            Answer::Impossible(_) => self.target(),
            Answer::Placed(_) | Answer::Undecided => return None,
        };
        (!self.cluster.violates_start_conditions()).then_some(min_failures)
    }

    /// The capacity verdict of a level. If no placement survives it, the tested one fails too, even
    /// if none of its failure sets was decided.
    pub fn capacity_verdict(&self, level: &Level) -> Verdict {
        let is_refuted = self.refuted().is_some_and(|min_failures| level.failures >= min_failures);
        match level.verdict {
            Verdict::Undecided if is_refuted => Verdict::Fails,
            verdict => verdict,
        }
    }

    /// The outcome when exactly these hosts fail simultaneously.
    pub fn fail(&self, failed: &[HostIndex], effort: Effort) -> FailureOutcome {
        self.fail_in(&self.placement, failed, effort)
    }

    /// The outcome when these hosts fail simultaneously with the given placement. Other hosts of
    /// their fault domains stay up, unlike in [`Answers::fail_unit_in`].
    pub fn fail_in(
        &self,
        placement: &Placement,
        failed: &[HostIndex],
        effort: Effort,
    ) -> FailureOutcome {
        let health = self.health_after(failed, &[]);
        FailureOutcome::simulate(&self.cluster, placement, failed, health, effort)
    }

    /// The state of quorum and storage after `hosts` fail, along with everything in `domains`.
    fn health_after(&self, hosts: &[HostIndex], domains: &[&FailureUnit]) -> ClusterHealth {
        if let ([host], []) = (hosts, domains) {
            return self.ground.after_host_failure(*host);
        }
        // A domain's hosts in maintenance run no VMs, but vote and may serve data.
        let members = domains.iter().flat_map(|domain| self.cluster.failing_with(domain));
        let mut failed: Vec<HostIndex> = members.chain(hosts.iter().copied()).collect();
        sort_by_key(&mut failed, |host| *host);
        failed.dedup();
        self.ground.after_failure_of(&[], &failed)
    }

    /// Predicts the scheduler's decisions after the failure in `outcome`. Returns `None` if the
    /// cluster stops.
    pub fn predict(&self, placement: &Placement, outcome: &FailureOutcome) -> Option<Prediction> {
        let (simulator, cluster) = (&self.simulator, &self.cluster);
        (!outcome.stops()).then(|| simulator.predict(cluster, placement, &outcome.failed))
    }

    /// The outcome when one failure unit fails: a host, or a fault domain with everything in it.
    pub fn fail_unit_in(
        &self,
        placement: &Placement,
        failure_unit: &FailureUnit,
        effort: Effort,
    ) -> FailureOutcome {
        self.fail_unit_in_state(
            &PlacementState::new(&self.cluster, placement),
            placement,
            failure_unit,
            effort,
        )
    }

    /// Like [`Answers::fail_unit_in`], with a `state` that was already prepared for `placement`.
    fn fail_unit_in_state(
        &self,
        state: &PlacementState,
        placement: &Placement,
        failure_unit: &FailureUnit,
        effort: Effort,
    ) -> FailureOutcome {
        let domain = failure_unit.name.is_some().then_some(failure_unit);
        let health = self.health_after(&failure_unit.hosts, domain.as_slice());
        FailureOutcome {
            domain: failure_unit.name.clone(),
            ..FailureOutcome::simulate_in(state, placement, &failure_unit.hosts, health, effort)
        }
    }
}
