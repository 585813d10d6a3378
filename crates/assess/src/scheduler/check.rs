//! The restart check: runs the scheduler on every failure that the plan must tolerate.
//!
//! Failures are enumerated by size. Bounds and symmetry come first, and only the failures that they
//! leave open are simulated.
//!
//! Invariant: the check passes only if every failure is covered by a proof or a simulation.

use std::cell::LazyCell;

use headroom_solver::cluster::{AfterFailure, Cluster, FailureOrder, HostIndex, Placement};
use headroom_solver::survival::Sets;
use headroom_solver::survival::slack::max_failed_hosts;

use super::budget::Budget;
use super::engine::{Bounds, Engine, Judgment};
use super::guarantee;
use super::layout::Layout;
use super::prediction::Prediction;
use super::simulator::Simulator;

/// After the first unsuccessful recovery, the check looks for a worse one only up to this many
/// steps.
const MAX_STEPS_FOR_WORST: u64 = 100_000;

/// Whether the platform's scheduler restarts every VM.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum RestartState {
    /// It does, within the plan's memory limit.
    Pass,
    /// The scheduler that the plan specifies leaves a VM down or overcommits a host.
    Fail,
    /// An assumed scheduler fails, or the result depends on something that is not known.
    Unconfirmed,
}

/// The basis of a [`RestartCheck`], ordered from the best case to the worst.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Evidence {
    /// No VM has to restart, or no failure has to be tolerated.
    NothingToRestart,
    /// Every order and every choice of hosts succeeds.
    Guarantee,
    /// The simulation of every failure succeeds, or a bound proves that it would.
    Simulation,
    /// The simulation succeeds, but the platform may decide otherwise.
    NotModeled,
    /// The step budget did not cover every failure.
    OverBudget,
    /// A recovery may fail in some start orders, or under some interpretations of the plan.
    PossibleFailure,
    /// A simulated recovery fails.
    SimulatedFailure,
}

/// The result of the restart check.
#[derive(Debug, Clone)]
pub struct RestartCheck {
    /// The state of the check.
    pub state: RestartState,
    /// The basis of that state.
    pub evidence: Evidence,
    /// The worst unsuccessful recovery that was found.
    pub finding: Option<Prediction>,
    /// The hosts that failed before those of `finding`, if failures follow one another.
    pub earlier: Vec<HostIndex>,
    /// The number of failures that passed, and the budget afterward. It is not part of the result.
    passed: Option<(usize, Budget)>,
}

impl PartialEq for RestartCheck {
    fn eq(&self, other: &RestartCheck) -> bool {
        (self.state, self.evidence, &self.finding, &self.earlier)
            == (other.state, other.evidence, &other.finding, &other.earlier)
    }
}

impl Eq for RestartCheck {}

/// A placement whose restart check has run, so that it need not run again.
#[derive(Debug, Clone)]
pub struct CheckedPlacement {
    pub(crate) placement: Placement,
    pub(crate) restart: RestartCheck,
}

impl CheckedPlacement {
    /// The result for a placement, if it is among these.
    pub(crate) fn find(
        checked: &[CheckedPlacement],
        placement: &Placement,
    ) -> Option<RestartCheck> {
        let found = checked.iter().find(|checked| checked.placement == *placement)?;
        Some(found.restart.clone())
    }
}

impl RestartCheck {
    /// The result for a placement that is known to pass.
    pub(crate) const PASSED: RestartCheck = RestartCheck {
        state: RestartState::Pass,
        evidence: Evidence::Simulation,
        finding: None,
        earlier: Vec::new(),
        passed: None,
    };

    /// The result before any failure is simulated.
    pub(crate) const PENDING: RestartCheck = RestartCheck {
        state: RestartState::Unconfirmed,
        evidence: Evidence::OverBudget,
        finding: None,
        earlier: Vec::new(),
        passed: None,
    };
}

impl Engine<'_> {
    /// Whether the check passes by the bounds alone.
    pub(super) fn clears_target(&self) -> bool {
        let cluster = self.layout.cluster;
        let failures = cluster.target() as usize;
        let bounds = self.bounds(max_failed_hosts(cluster, failures));
        let is_simulated_in_sequence = cluster.failure_order == FailureOrder::OneAfterAnother
            && failures > 1
            && !self.is_unknown_scheduler();
        if is_simulated_in_sequence {
            bounds.guarantee_all(&cluster.failure_units, failures)
        } else {
            bounds.clear_all(&cluster.failure_units, failures)
        }
    }

    /// [`Simulator::check`] on a given budget, up to the first unsuccessful recovery.
    pub(super) fn try_placement(&self, budget: &mut Budget) -> RestartCheck {
        let (cluster, mut run) = (self.layout.cluster, CheckRun::new(budget, 0));
        if cluster.target() > 0 && cluster.must_restart_any() {
            run.check_all_failures(self, cluster.target() as usize);
        }
        run.finish(self.layout.simulator, cluster)
    }
}

impl Simulator {
    /// Where the platform puts each VM when these hosts fail simultaneously. If the simulation
    /// exceeds its budget, the result is an example outcome. VMs without an ID start by name.
    pub fn predict(
        &self,
        cluster: &Cluster,
        placement: &Placement,
        failed: &[HostIndex],
    ) -> Prediction {
        let engine = Engine::new(Layout::new(self, cluster, placement));
        let predicted = engine.predict(failed, &mut Budget::new(self.has_long_budget));
        predicted.unwrap_or_else(|| guarantee::example(&engine.layout, failed))
    }

    /// [`Simulator::predict`] for many failures of one placement, each in its worst start order.
    pub(crate) fn predictor<'a>(
        &'a self,
        cluster: &'a Cluster,
        placement: &'a Placement,
    ) -> impl Fn(&[HostIndex]) -> Prediction + 'a {
        let engine = LazyCell::new(move || Engine::new(Layout::new(self, cluster, placement)));
        move |failed| {
            let predicted = engine.predict_worst(failed, &mut Budget::new(self.has_long_budget));
            predicted.unwrap_or_else(|| guarantee::example(&engine.layout, failed))
        }
    }

    /// The changes that the platform makes to this placement with all hosts up. `None` if the plan
    /// does not determine them.
    pub fn immediate_effect(&self, cluster: &Cluster, placement: &Placement) -> Option<Prediction> {
        self.pacemaker.as_ref()?;
        let engine = Engine::new(Layout::new(self, cluster, placement));
        let effect = engine.predict(&[], &mut Budget::new(self.has_long_budget))?;
        (effect.is_exact || !effect.displaced.is_empty()).then_some(effect)
    }

    /// Whether the recovery from this failure depends on the platform's version, and that version
    /// is unknown.
    pub(crate) fn depends_on_version(
        &self,
        cluster: &Cluster,
        placement: &Placement,
        failed: &[HostIndex],
    ) -> bool {
        let succeeds = |counts_unmanaged: bool| {
            let mut simulator = self.clone();
            simulator.counts_unmanaged = Some(counts_unmanaged);
            simulator.predict(cluster, placement, failed).succeeds()
        };
        self.counts_unmanaged.is_none() && succeeds(true) != succeeds(false)
    }

    /// Checks every failure that the plan must tolerate.
    pub fn check(&self, cluster: &Cluster, placement: &Placement) -> RestartCheck {
        let budget = &mut Budget::new(self.has_long_budget);
        self.check_within(cluster, placement, cluster.failures, MAX_STEPS_FOR_WORST, budget)
    }

    /// Like [`Simulator::check`], but it ends at the first unsuccessful recovery. It passes in the same cases.
    pub(crate) fn check_until_failure(
        &self,
        cluster: &Cluster,
        placement: &Placement,
    ) -> RestartCheck {
        let budget = &mut Budget::new(self.has_long_budget);
        self.check_within(cluster, placement, cluster.failures, 0, budget)
    }

    /// The check that the headroom runs for a placement with this many new VMs.
    pub(crate) fn check_additions(
        &self,
        cluster: &Cluster,
        placement: &Placement,
        count: usize,
    ) -> RestartCheck {
        let budget = &mut Budget::for_additions(count, self.has_long_budget);
        self.check_within(cluster, placement, cluster.failures, 0, budget)
    }

    /// Checks every failure of up to this many hosts, fault domains or sites, and stops at the
    /// first unsuccessful recovery.
    pub fn check_up_to(
        &self,
        cluster: &Cluster,
        placement: &Placement,
        max_failures: u32,
    ) -> RestartCheck {
        Budget::for_trial(self.has_long_budget, |budget| {
            self.check_within(cluster, placement, max_failures, 0, budget)
        })
    }

    /// Whether [`Simulator::check`] passes. This is faster if it does not.
    pub fn passes(&self, cluster: &Cluster, placement: &Placement) -> bool {
        self.check_up_to(cluster, placement, cluster.failures).state == RestartState::Pass
    }

    /// Whether the policy lets VMs be shut down, but the platform does not do that by itself.
    pub(crate) fn needs_manual_shutdowns(&self, cluster: &Cluster) -> bool {
        !self.preempts() && cluster.vms.iter().any(|vm| vm.sheddable && vm.unit.is_some())
    }

    /// Runs the check on a given budget. After a finding, it looks for a worse one until
    /// `steps_for_worst` steps are used.
    fn check_within(
        &self,
        cluster: &Cluster,
        placement: &Placement,
        failures: u32,
        steps_for_worst: u64,
        budget: &mut Budget,
    ) -> RestartCheck {
        let failures = cluster.failure_units.len().min(failures as usize);
        let mut run = CheckRun::new(budget, steps_for_worst);
        if failures > 0 && cluster.must_restart_any() {
            run.check_all_failures(&Engine::new(Layout::new(self, cluster, placement)), failures);
        }
        run.finish(self, cluster)
    }
}

/// The restart check of one placement for 1, 2, 3 … failures. Each number continues from the one
/// before, and has the result of [`Simulator::check`] with that number as the target.
pub(crate) struct AscendingCheck<'a> {
    engine: Engine<'a>,
    budget: Budget,
    /// The results so far, from no failure on.
    results: Vec<RestartCheck>,
}

impl<'a> AscendingCheck<'a> {
    pub(crate) fn new(
        simulator: &'a Simulator,
        cluster: &'a Cluster,
        placement: Placement,
    ) -> Self {
        let mut budget = Budget::new(simulator.has_long_budget);
        let results = vec![CheckRun::new(&mut budget, 0).finish(simulator, cluster)];
        AscendingCheck {
            engine: Engine::new(Layout::owning(simulator, cluster, placement)),
            budget,
            results,
        }
    }

    /// Continues after a check of the same placement, if that passed. It stands for all smaller numbers too.
    pub(crate) fn skip_to(&mut self, check: &RestartCheck) {
        if let Some((failures, budget)) = &check.passed {
            (self.results, self.budget) = (vec![check.clone(); failures + 1], budget.clone());
        }
    }

    /// The result for this number of failures.
    pub(crate) fn up_to(&mut self, failures: u32) -> RestartCheck {
        let failures = self.engine.layout.cluster.failure_units.len().min(failures as usize);
        while self.results.len() <= failures {
            let (result, budget) = self.check_next(None);
            self.results.push(result);
            self.budget = budget;
        }
        self.results[failures].clone()
    }

    /// Like [`AscendingCheck::up_to`], but the last number may take only `steps`, which it reduces.
    /// Returns `None` if they are not enough.
    pub(crate) fn briefly_up_to(&mut self, failures: u32, steps: &mut u64) -> Option<RestartCheck> {
        self.up_to(failures - 1);
        if self.results.len() == failures as usize {
            let (result, budget) = self.check_next(Some(*steps));
            *steps = steps.saturating_sub(budget.used - self.budget.used);
            if result.evidence == Evidence::OverBudget {
                return None;
            }
            self.results.push(result);
            self.budget = budget;
        }
        Some(self.up_to(failures))
    }

    fn check_next(&self, max_steps: Option<u64>) -> (RestartCheck, Budget) {
        let (layout, size) = (&self.engine.layout, self.results.len());
        let (previous, mut budget) = (&self.results[size - 1], self.budget.continued(max_steps));
        let mut run = CheckRun::new(&mut budget, MAX_STEPS_FOR_WORST);
        run.needs_finding = max_steps.is_none();
        if !layout.cluster.must_restart_any() {
            return (run.finish(layout.simulator, layout.cluster), budget);
        }
        if run.budget.is_spent() {
            // Only the last number of a check may use the extension.
            run.evidence = Evidence::OverBudget;
        } else if previous.finding.is_some() {
            return (previous.clone(), budget);
        } else {
            run.evidence = previous.evidence.max(Evidence::Guarantee);
            run.check_size(&self.engine, size, true);
        }
        (run.finish(layout.simulator, layout.cluster), budget)
    }
}

/// The progress of one check.
struct CheckRun<'a> {
    budget: &'a mut Budget,
    steps_for_worst: u64,
    /// Whether to look for an unsuccessful recovery among more failures than the budget can confirm.
    needs_finding: bool,
    /// The number of failure units that was checked last.
    size: usize,
    evidence: Evidence,
    finding: Option<Prediction>,
    earlier: Vec<HostIndex>,
}

impl CheckRun<'_> {
    fn new(budget: &mut Budget, steps_for_worst: u64) -> CheckRun<'_> {
        CheckRun {
            budget,
            steps_for_worst,
            needs_finding: true,
            size: 0,
            evidence: Evidence::NothingToRestart,
            finding: None,
            earlier: Vec::new(),
        }
    }

    fn finish(self, simulator: &Simulator, cluster: &Cluster) -> RestartCheck {
        // Moves or shutdowns after a failure, which the plan permits, may free capacity that no scheduler finds.
        let is_final = || {
            cluster.after_failure == AfterFailure::RestartOnly
                && !simulator.needs_manual_shutdowns(cluster)
        };
        let state = match self.evidence {
            Evidence::NothingToRestart | Evidence::Guarantee | Evidence::Simulation => {
                RestartState::Pass
            }
            Evidence::SimulatedFailure if simulator.effective.is_stated && is_final() => {
                RestartState::Fail
            }
            _ => RestartState::Unconfirmed,
        };
        RestartCheck {
            state,
            evidence: self.evidence,
            finding: self.finding,
            earlier: self.earlier,
            passed: (state == RestartState::Pass).then(|| (self.size, self.budget.clone())),
        }
    }

    /// A scheduler that survives a failure may fail on a smaller one, so every size is checked.
    fn check_all_failures(&mut self, engine: &Engine, failures: usize) {
        self.evidence = Evidence::Guarantee;
        for size in 1..=failures {
            self.check_size(engine, size, size == failures);
            if self.finding.is_some() || self.budget.is_spent() {
                break;
            }
        }
    }

    /// Checks the failures of exactly `size` failure units. If `is_last`, no larger failures follow,
    /// so the budget may be extended to finish.
    fn check_size(&mut self, engine: &Engine, size: usize, is_last: bool) {
        self.size = size;
        let (cluster, is_unknown_scheduler) =
            (engine.layout.cluster, engine.is_unknown_scheduler());
        let bounds = engine.bounds(max_failed_hosts(cluster, size));
        if bounds.guarantee_all(&cluster.failure_units, size) {
            return;
        }
        if !is_unknown_scheduler {
            self.evidence = self.evidence.max(Evidence::Simulation);
        }
        let is_sequence = cluster.failure_order == FailureOrder::OneAfterAnother && size > 1;
        if is_sequence && !is_unknown_scheduler {
            self.check_sequences(engine, &engine.layout.placement, &[], size);
            self.check_orders_of_sequences(engine, size);
        } else if !bounds.clear_all(&cluster.failure_units, size) {
            self.check_sets(engine, &bounds, size, is_sequence, is_last);
        }
    }

    /// Judges every failure of `size` failure units.
    fn check_sets(
        &mut self,
        engine: &Engine,
        bounds: &Bounds,
        size: usize,
        is_sequence: bool,
        is_last: bool,
    ) {
        let (layout, is_unknown_scheduler) = (&engine.layout, engine.is_unknown_scheduler());
        let mut symmetry = engine.symmetry(max_failed_hosts(layout.cluster, size));
        let sets = Sets::new(&layout.cluster.failure_units, size);
        let (total, used_before) = (sets.total(), self.budget.used);
        let min_steps = total.saturating_mul(layout.cluster.hosts.len() as u64);
        if !self.needs_finding && !self.budget.can_cover(min_steps) {
            self.record(Judgment::OverBudget, &[]);
            return;
        }
        for (failed, checked_count) in sets.zip(1_u64..) {
            // For an unknown scheduler, symmetry replaces only the guarantee. The bound must still
            // cover Pacemaker's simulations.
            let is_cleared = symmetry.as_ref().is_some_and(|symmetry| symmetry.clears(&failed))
                && (!is_unknown_scheduler || bounds.clear_simulations(&failed));
            let judgment = if is_cleared {
                Judgment::proved(self.budget, layout.cluster.hosts.len())
            } else {
                engine.judge_with(bounds, &failed, is_sequence, self.budget)
            };
            if let (false, Judgment::Succeeds, Some(symmetry)) =
                (is_cleared, &judgment, &mut symmetry)
            {
                symmetry.add_success(&failed);
            }
            self.record_settled(engine, judgment, &[]);
            if self.is_done(engine) {
                return;
            }
            if is_last && self.evidence <= Evidence::Simulation {
                let average = (self.budget.used - used_before) / checked_count;
                let expected = average.saturating_mul(total - checked_count);
                self.budget.extend_for(expected);
                if !self.needs_finding
                    && self.budget.has_estimate(used_before)
                    && !self.budget.can_cover(expected / 2)
                {
                    return self.record(Judgment::OverBudget, &[]);
                }
            }
        }
    }

    /// Simulates every sequence of `length` further failures after those of `earlier`.
    fn check_sequences(
        &mut self,
        engine: &Engine,
        original: &Placement,
        earlier: &[HostIndex],
        length: usize,
    ) {
        let cluster = engine.layout.cluster;
        let bounds =
            (length == 1).then(|| engine.bounds(earlier.len() + max_failed_hosts(cluster, 1)));
        for unit in &cluster.failure_units {
            if unit.hosts.iter().any(|host| earlier.contains(host)) {
                continue;
            }
            let failed = [earlier, &unit.hosts].concat();
            if let Some(bounds) = &bounds {
                let judgment = engine.judge_with(bounds, &failed, false, self.budget);
                self.record_settled(engine, judgment, earlier);
            } else if let Some(prediction) = engine.predict(&failed, self.budget)
                && self.budget.spend(4 * cluster.vms.len()).is_some()
            {
                let after = prediction.placement(&engine.layout);
                let next = Engine::new(engine.layout.after_failure(after, original));
                self.check_sequences(&next, original, &failed, length - 1);
            } else {
                self.record(Judgment::OverBudget, earlier);
            }
            if self.is_done(engine) {
                return;
            }
        }
    }

    /// A sequence is simulated with one start order for its earlier failures. The bound for all its
    /// hosts together covers the other orders.
    fn check_orders_of_sequences(&mut self, engine: &Engine, size: usize) {
        if !engine.layout.simulator.takes_worst_order() {
            return;
        }
        for failed in Sets::new(&engine.layout.cluster.failure_units, size) {
            if self.evidence >= Evidence::OverBudget {
                return;
            }
            if let Some(judgment) = engine.judge_worst_order(&failed, true, self.budget) {
                self.record(judgment, &[]);
            }
        }
    }

    /// Records a judgment. A check that reports its finding first tests whether it is certain.
    fn record_settled(&mut self, engine: &Engine, mut judgment: Judgment, earlier: &[HostIndex]) {
        if self.steps_for_worst > 0 {
            judgment = engine.settle_order(judgment, self.budget);
        }
        self.record(judgment, earlier);
    }

    /// Keeps a judgment if it is the worst so far.
    fn record(&mut self, judgment: Judgment, earlier: &[HostIndex]) {
        let (evidence, prediction) = match judgment {
            Judgment::Succeeds => return,
            Judgment::NotModeled => (Evidence::NotModeled, None),
            Judgment::OverBudget => (Evidence::OverBudget, None),
            Judgment::Unproved => (Evidence::PossibleFailure, None),
            Judgment::MayFail(prediction) => (Evidence::PossibleFailure, Some(*prediction)),
            Judgment::Fails(prediction) => (Evidence::SimulatedFailure, Some(*prediction)),
        };
        let severity = |finding: &Option<Prediction>| finding.as_ref().map(Prediction::severity);
        if (evidence, severity(&prediction)) > (self.evidence, severity(&self.finding)) {
            (self.evidence, self.finding) = (evidence, prediction);
            self.earlier = earlier.to_vec();
        }
    }

    /// A possible failure ends the check only if no certain one can follow, or none is wanted.
    fn is_done(&self, engine: &Engine) -> bool {
        let simulator = engine.layout.simulator;
        let stays_uncertain = engine.is_unknown_scheduler()
            || simulator.assumes_start_order()
                && !(simulator.effective.is_stated && self.needs_finding);
        let is_settled = match self.evidence {
            Evidence::SimulatedFailure => true,
            Evidence::PossibleFailure => stays_uncertain || self.steps_for_worst == 0,
            _ => false,
        };
        self.budget.is_spent() || (is_settled && self.budget.used > self.steps_for_worst)
    }
}
