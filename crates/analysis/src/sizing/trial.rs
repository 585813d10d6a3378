//! Runs all checks on one host count, with the VMs spread evenly.
//!
//! If the even spread does not pass, the placement search looks for another. With margins, it does so only
//! for large VMs.
//!
//! Invariant: a trial passes only if no check fails or is unconfirmed, and the data protection is
//! complete. A scheduler that the plan specifies is changed only if it ignores memory.

use headroom_assess::assess::Assessment;
use headroom_assess::assess::addition::with_probes;
use headroom_assess::assess::checks::{Check, CheckState};
use headroom_assess::scheduler::search::Search;
use headroom_assess::scheduler::{CheckedPlacement, Evidence};
use headroom_model::base::problem::Problem;
use headroom_model::model::{CheckKind, Plan, Priority, Scheduler};
use headroom_model::settings::Effort;
use headroom_model::settings::choices::Choice;
use headroom_solver::packing::budget;
use headroom_solver::placement::{self, Answer};
use headroom_solver::survival::Verdict;

use super::large_vms;
use super::limit::{Limit, Resource};
use super::storage::is_complete;
use super::template::Goal;
use crate::advice::change::placed;
use crate::advice::fixes::restart::SIZE_AWARE;
use crate::advice::recommendation::Assessed;

/// The result of a trial, from best to worst.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum TrialOutcome {
    Passes,
    /// No check failed, but one ran out of steps or cannot predict the platform.
    Undecided,
    Fails,
}

/// Whether the plan specifies a scheduler that sizing does not replace to save hosts.
pub(super) fn keeps_scheduler(plan: &Plan) -> bool {
    plan.policy.scheduler.is_some_and(|mode| !mode.counts_vms())
}

/// A scheduler, and a placement that was checked with it.
type Known = (Option<Scheduler>, CheckedPlacement);

/// One assessed host count.
pub(super) struct Trial {
    pub checked: Assessed,
    pub outcome: TrialOutcome,
    /// Whether it passes because its large VMs have a priority or a placement.
    pub has_large_vm_rule: bool,
    /// A storage deficiency that fails the trial even if the storage check passes.
    storage_fault: Option<String>,
}

impl Trial {
    /// Assesses a host count.
    pub fn new(plan: &Plan, hosts: u32, goal: &Goal, effort: Effort) -> Result<Trial, Problem> {
        let mut plan = plan.clone();
        super::rooms::set_host_count(&mut plan, hosts);
        plan.vms.iter_mut().for_each(|vm| vm.current_hosts.clear());
        let even = Trial::with_best_scheduler(plan.clone(), goal, effort, None)?;
        let trial = even.with_large_vm_rule(&plan, goal, effort)?;
        if goal.has_margin || trial.has_large_vm_rule {
            return Ok(trial);
        }
        trial.with_placement(&plan, goal, effort)
    }

    /// The plan of given hosts with the rule for its large VMs, if it needs one and then passes.
    pub fn for_large_vms(
        plan: &Plan,
        goal: &Goal,
        effort: Effort,
    ) -> Result<Option<Trial>, Problem> {
        let even = Trial::assess(plan, goal, effort, None)?;
        Ok(Some(even.with_large_vm_rule(plan, goal, effort)?)
            .filter(|trial| trial.has_large_vm_rule))
    }

    fn needs_placement(&self) -> bool {
        !self.checked.assessment().placement_passes() && !self.has_too_many_scenarios()
    }

    /// Lets the large VMs restart first and keeps room for them, if the even spread passes only so.
    fn with_large_vm_rule(
        self,
        plan: &Plan,
        goal: &Goal,
        effort: Effort,
    ) -> Result<Trial, Problem> {
        let assessment = self.checked.assessment();
        let large = large_vms::groups(plan, &assessment.cluster);
        if large.is_empty() || !self.needs_placement() {
            return Ok(self);
        }
        let mut plan = plan.clone();
        for group in large.into_iter().filter(|_| assessment.simulator.gains_from_priorities()) {
            plan.vms[group].priority = Priority::High;
        }
        let passing = |plan: Plan| {
            let even = Trial::with_best_scheduler(plan.clone(), goal, effort, None)?;
            let trial = even.with_placement(&plan, goal, effort)?;
            Ok::<_, Problem>(trial.checked.assessment().placement_passes().then_some(trial))
        };
        // The search ends at the first placement that passes, so it gets one more VM for which to leave room.
        let mut found = None;
        if let Some(Trial { checked, .. }) = passing(with_probes(&plan, 1))? {
            let Assessment { cluster, placement, .. } = checked.assessment();
            let mut roomy = placed(checked.plan(), cluster, placement);
            roomy.vms.pop();
            found = passing(roomy)?;
        }
        if found.is_none() {
            found = passing(plan)?;
        }
        Ok(found.map_or(self, |found| Trial { has_large_vm_rule: true, ..found }))
    }

    /// The result of the placement search, if the even spread does not pass and that is no worse.
    fn with_placement(self, plan: &Plan, goal: &Goal, effort: Effort) -> Result<Trial, Problem> {
        if !self.needs_placement() {
            return Ok(self);
        }
        let (even, assessment) = (&self, self.checked.assessment());
        let cluster = &assessment.cluster;
        let Answer::Placed(planned) =
            budget::trial(|| placement::plan(cluster, cluster.failures, effort))
        else {
            return Ok(self);
        };
        let found = Search::new(&assessment.simulator, cluster, effort.to_decide(plan))
            .place(Some(&planned.placement), None);
        // The search has checked its placement, with the scheduler of the even spread.
        let known =
            found.as_ref().map(|found| (even.checked.plan().policy.scheduler, found.checked()));
        let placement = found.map_or(planned.placement, |found| found.placement);
        let searched = Trial::with_best_scheduler(
            placed(plan, cluster, &placement),
            goal,
            effort,
            known.as_ref(),
        )?;
        Ok(if searched.outcome <= even.outcome { searched } else { self })
    }

    /// Assesses the plan. If only the restart check does not pass, also tries the size-aware
    /// scheduler modes.
    fn with_best_scheduler(
        mut plan: Plan,
        goal: &Goal,
        effort: Effort,
        known: Option<&Known>,
    ) -> Result<Trial, Problem> {
        let mut best = Trial::assess(&plan, goal, effort, known)?;
        let is_restart_only =
            best.checked.summary().concerns().all(|check| check.kind == CheckKind::Restart);
        if !is_restart_only || best.storage_fault.is_some() || keeps_scheduler(&plan) {
            return Ok(best);
        }
        let available = plan.schedulers();
        for mode in SIZE_AWARE.into_iter().filter(|mode| available.contains(mode)) {
            if best.outcome == TrialOutcome::Passes {
                break;
            }
            plan.policy.scheduler = Some(mode);
            let candidate = Trial::assess(&plan, goal, effort, known)?;
            if candidate.outcome <= best.outcome {
                best = candidate;
            }
            if best.has_too_many_scenarios() {
                break;
            }
        }
        Ok(best)
    }

    fn assess(
        plan: &Plan,
        goal: &Goal,
        effort: Effort,
        known: Option<&Known>,
    ) -> Result<Trial, Problem> {
        let known = known.filter(|(scheduler, _)| *scheduler == plan.policy.scheduler);
        let checked = Assessed::quick_knowing(plan, effort, known.map(|(_, checked)| checked))?;
        let assessment = checked.assessment();
        let is_undecided = |check: &Check| {
            check.state == CheckState::Unconfirmed
                && match check.kind {
                    CheckKind::Capacity => assessment.capacity().0 == Verdict::Undecided,
                    CheckKind::Restart => matches!(
                        assessment.restart.evidence,
                        Evidence::OverBudget | Evidence::NotModeled
                    ),
                    _ => false,
                }
        };
        let storage_fault =
            assessment.ground.data.iter().flat_map(|data| &data.pools).find_map(|pool| {
                let protection =
                    plan.storage.protection.unwrap_or(pool.storage.protection).word().phrase;
                if !is_complete(plan, pool) {
                    return Some(format!(
                        "Data protection with {protection} is not possible on that many hosts."
                    ));
                }
                let with_lost_drive = pool.usable_with_a_lost_drive().filter(|_| goal.has_margin);
                if assessment.target() > 0
                    && with_lost_drive.is_some_and(|usable| usable < pool.storage.used)
                {
                    return Some("Ceph would have no space to rebuild a failed drive.".to_owned());
                }
                (goal.has_margin && !pool.data_fits(assessment.target()))
                    .then(|| format!("The drives would be too full to rebuild {protection}."))
            });
        let outcome = if storage_fault.is_some() || !checked.summary().concerns().all(is_undecided)
        {
            TrialOutcome::Fails
        } else if checked.summary().concerns().next().is_some() {
            TrialOutcome::Undecided
        } else {
            TrialOutcome::Passes
        };
        Ok(Trial { checked, outcome, has_large_vm_rule: false, storage_fault })
    }

    /// Whether a simulation could not cover every failure. More hosts only add failures to simulate.
    pub(crate) fn has_too_many_scenarios(&self) -> bool {
        self.checked.assessment().restart.evidence == Evidence::OverBudget
            && self.checked.plan().schedulers() != [Scheduler::Any]
    }

    /// Why the trial does not pass.
    pub fn limit(&self) -> Limit {
        let mut limit = Limit::new(self.checked.plan(), self.checked.assessment());
        if let Some(fault) = &self.storage_fault {
            (limit.resource, limit.reason, limit.is_proved) =
                (Resource::Storage, fault.clone(), true);
        }
        limit.is_undecided = self.outcome == TrialOutcome::Undecided && !limit.is_proved;
        limit
    }
}
