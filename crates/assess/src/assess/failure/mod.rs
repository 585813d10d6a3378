//! Evaluates a failure in three steps: conditions that block all restarts, the best restart plan,
//! and the predicted behavior of the platform's scheduler.
//!
//! Outages, yearly downtime, charts, exports and the web app all use [`Failures::evaluate`].
//!
//! Invariant: a failure counts as survived only if the best restart plan survives it, and the
//! scheduler is not predicted to fail.

mod expected;
mod preemption;
mod ranking;

pub use ranking::{FailureRank, RankedFailure};

use headroom_model::settings::Effort;
use headroom_solver::cluster::{Cluster, FailureUnit, HostIndex, Placement, VmIndex};
use headroom_solver::survival::{
    Cause, ClusterHealth, FailingSet, FailureOutcome, Level, PlacementState, Verdict, VmOutcome,
};

use super::Assessment;
use crate::scheduler::{Prediction, PredictionKind, RestartCheck, RestartState};

/// Why no VM restarts, whatever the capacity.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum RestartBlocker {
    /// HA is disabled, or protects no VM.
    HaOff,
    /// The import found a fault in HA, such as missing fencing, so no restart can be relied on.
    HaFault,
    /// The cluster loses quorum and stops.
    QuorumLost,
    /// The cluster loses its storage and stops.
    StorageLost,
}

/// The result of one failure.
#[derive(Debug, Clone, PartialEq)]
pub struct FailureResult {
    /// Whether the cluster recovers. It is undecided if that depends on the restart order, for example.
    pub verdict: Verdict,
    /// Why no VM restarts.
    pub blocker: Option<RestartBlocker>,
    /// The best restart plan, which assumes that HA is on and follows it.
    pub best_case: FailureOutcome,
    /// The decisions of the platform's scheduler. `None` if there is a blocker.
    pub predicted: Option<Prediction>,
    /// The expected outcome for each VM. It equals `best_case` if neither a blocker nor the
    /// prediction changes it.
    pub expected: FailureOutcome,
    /// Whether `expected` is the scheduler's result.
    pub follows_scheduler: bool,
    /// The VMs that should run afterward and do not.
    pub down: Vec<VmIndex>,
    /// Whether VMs start on hosts that lack the memory for them.
    pub is_overcommitted: bool,
    /// The severity relative to other failures. The greatest is the worst.
    pub rank: FailureRank,
}

/// Evaluates and ranks the failures of one placement.
#[derive(Debug, Clone, Copy)]
pub struct Failures<'a> {
    /// The results for the plan.
    pub assessment: &'a Assessment,
    /// Where the VMs run before the failure.
    pub placement: &'a Placement,
    /// The capacity results for this placement. Empty if the verdict describes another placement.
    pub levels: &'a [Level],
    /// The verdict's restart check.
    pub restart: &'a RestartCheck,
}

impl Assessment {
    /// The failures of [`Assessment::assumed_placement`], which the verdict describes.
    pub fn failures(&self) -> Failures<'_> {
        self.failures_of(self.assumed_placement())
    }

    /// The failures of [`Assessment::placement`], for results that are shown together with it.
    pub fn tested_failures(&self) -> Failures<'_> {
        self.failures_of(&self.placement)
    }

    /// The failures of any placement of the same VMs.
    pub fn failures_of<'a>(&'a self, placement: &'a Placement) -> Failures<'a> {
        Failures::new(self, &self.levels, placement)
    }

    /// Evaluates the simultaneous failure of these hosts.
    pub fn failure(&self, hosts: &[HostIndex], effort: Effort) -> FailureResult {
        self.failures().evaluate_hosts(hosts, effort)
    }
}

impl<'a> Failures<'a> {
    /// Creates an evaluator for any placement. `levels` must be those of the tested placement.
    fn new(assessment: &'a Assessment, levels: &'a [Level], placement: &'a Placement) -> Self {
        let (levels, restart) = match assessment.spread_results() {
            _ if *placement == assessment.placement => (levels, &assessment.restart),
            Some((levels, restart)) if placement == assessment.assumed_placement() => {
                (&levels[..], restart)
            }
            _ => (&[][..], &assessment.restart),
        };
        Failures { assessment, placement, levels, restart }
    }

    /// The cluster.
    pub fn cluster(&self) -> &'a Cluster {
        &self.assessment.cluster
    }

    /// Evaluates the failure of these hosts. A fault domain or site fails as a whole if all its
    /// hosts do.
    pub fn evaluate_hosts(&self, hosts: &[HostIndex], effort: Effort) -> FailureResult {
        let health = self.health(hosts);
        let mut best_case =
            FailureOutcome::simulate(self.cluster(), self.placement, hosts, health, effort);
        if let [unit] = self.units(hosts)[..]
            && is_same_host_set(&unit.hosts, hosts)
        {
            best_case.domain.clone_from(&unit.name);
        }
        self.evaluate(best_case)
    }

    /// Evaluates the failure of one host, fault domain or site.
    pub fn evaluate_unit(&self, unit: &FailureUnit, effort: Effort) -> FailureResult {
        self.evaluator(effort)(unit)
    }

    /// [`Failures::evaluate_unit`] for many failures. The placement is prepared only once.
    pub fn evaluator(self, effort: Effort) -> impl Fn(&FailureUnit) -> FailureResult + 'a {
        let (state, predict) =
            (PlacementState::new(self.cluster(), self.placement), self.predictor());
        move |unit| {
            let best_case =
                self.assessment.fail_unit_in_state(&state, self.placement, unit, effort);
            self.evaluate_with(best_case, &predict)
        }
    }

    /// Applies quorum, storage, HA and the scheduler to the best case of a failure.
    pub fn evaluate(&self, best_case: FailureOutcome) -> FailureResult {
        self.evaluate_with(best_case, &self.predictor())
    }

    /// Like [`Failures::evaluate`], with a predictor that can be reused across failures.
    pub(super) fn evaluate_with(
        &self,
        mut best_case: FailureOutcome,
        predict: &dyn Fn(&[HostIndex]) -> Prediction,
    ) -> FailureResult {
        // The capacity check may have decided this failure with a longer search.
        if let Some(reported) =
            self.capacity_finding().filter(|set| is_same_host_set(&set.hosts, &best_case.failed))
            && reported.reason.is_some()
            && best_case.verdict == Verdict::Undecided
        {
            (best_case.verdict, best_case.reason) = (Verdict::Fails, reported.reason.clone());
        }
        let blocker = match best_case.standing.cause().filter(|_| best_case.stops()) {
            Some(Cause::Votes) => Some(RestartBlocker::QuorumLost),
            Some(Cause::Data) => Some(RestartBlocker::StorageLost),
            None => self.ha_blocker(),
        };
        let mut predicted = blocker.is_none().then(|| predict(&best_case.failed));
        let scheduled = predicted
            .as_ref()
            .and_then(|prediction| self.scheduler_outcome(&best_case, prediction));
        let follows_scheduler = scheduled.is_some();
        let (expected, is_overcommitted) = match scheduled {
            Some(scheduled) => scheduled,
            None if blocker.is_some() && !best_case.stops() => {
                (self.without_restarts(&best_case), false)
            }
            None => (best_case.clone(), false),
        };
        let should_run =
            |vm: &VmIndex| blocker.is_some() || self.assessment.findings.ha.stuck.contains(vm);
        let mut down: Vec<VmIndex> =
            expected.vms(VmOutcome::NotRestarted).filter(should_run).collect();
        let verdict = if down.is_empty() && !best_case.stops() {
            self.recovery_verdict(&best_case, predicted.as_ref())
        } else {
            Verdict::Fails
        };
        down.extend(expected.vms(VmOutcome::FindsNoRoom).chain(expected.vms(VmOutcome::Stops)));
        let starts_by_requests =
            is_overcommitted && self.assessment.simulator.request_share.is_some();
        if let Some(prediction) = predicted.as_mut().filter(|_| starts_by_requests) {
            expected::start_by_requests(prediction, &expected);
        }
        let mut result = FailureResult {
            verdict,
            blocker,
            best_case,
            predicted,
            expected,
            follows_scheduler,
            down,
            is_overcommitted,
            rank: FailureRank::default(),
        };
        result.rank = self.rank(&result);
        result
    }

    /// Combines the best case with the scheduler's prediction, for a cluster that keeps running.
    fn recovery_verdict(
        &self,
        best_case: &FailureOutcome,
        predicted: Option<&Prediction>,
    ) -> Verdict {
        let may_fit = best_case.verdict != Verdict::Fails;
        // The cluster may run in a better placement than the assumed even spread.
        let is_even_spread =
            !self.levels.is_empty() && *self.placement != self.assessment.placement;
        let failed_prediction = predicted.filter(|prediction| !prediction.succeeds());
        match failed_prediction {
            None if may_fit => best_case.overall(),
            _ if is_even_spread && !self.is_beyond_target(&best_case.failed) => Verdict::Undecided,
            Some(prediction) if may_fit && !self.is_certain(prediction) => Verdict::Undecided,
            _ => Verdict::Fails,
        }
    }

    /// Why HA restarts nothing after any failure.
    pub fn ha_blocker(&self) -> Option<RestartBlocker> {
        self.assessment.findings.ha.blocker
    }

    /// The hosts, fault domains or sites that a failure affects.
    pub fn units(&self, hosts: &[HostIndex]) -> Vec<&'a FailureUnit> {
        let units = self.cluster().failure_units.iter();
        units.filter(|unit| unit.hosts.iter().any(|host| hosts.contains(host))).collect()
    }

    /// Whether these hosts span more failure units than the plan must tolerate.
    pub fn is_beyond_target(&self, hosts: &[HostIndex]) -> bool {
        self.units(hosts).len() > self.assessment.target() as usize
    }

    /// The running VMs of these hosts.
    pub fn vms_on(&self, hosts: &[HostIndex]) -> Vec<VmIndex> {
        let vms = (0..).map(VmIndex).zip(&self.cluster().vms);
        let running = vms.filter(|(vm, details)| !details.is_stopped && self.is_on(*vm, hosts));
        running.map(|(vm, _)| vm).collect()
    }

    /// The failure that the capacity check reports. It has no hosts if capacity is short before any
    /// failure.
    pub fn capacity_finding(&self) -> Option<&'a FailingSet> {
        self.assessment.capacity_in(self.levels).1?.worst.as_ref()
    }

    /// The failure that the restart check reports, if that check describes this placement.
    fn restart_finding(&self) -> Option<&'a Prediction> {
        self.restart.finding.as_ref().filter(|_| !self.levels.is_empty())
    }

    fn is_on(&self, vm: VmIndex, hosts: &[HostIndex]) -> bool {
        let host = self.cluster().vms[vm].unit.and_then(|unit| self.placement.host_of(unit));
        host.is_some_and(|host| hosts.contains(&host))
    }

    /// The state of quorum and storage. A fault domain fails as a whole if all its hosts do.
    pub fn health(&self, hosts: &[HostIndex]) -> ClusterHealth {
        let mut domains = self.units(hosts);
        domains.retain(|unit| {
            unit.name.is_some() && unit.hosts.iter().all(|host| hosts.contains(host))
        });
        self.assessment.health_after(hosts, &domains)
    }

    /// Returns a function that predicts the scheduler's decisions for a set of failed hosts. The
    /// restart check's finding takes precedence, because that check also tries other
    /// interpretations of the plan.
    pub(super) fn predictor(self) -> impl Fn(&[HostIndex]) -> Prediction + 'a {
        let predict = self.assessment.simulator.predictor(self.cluster(), self.placement);
        move |hosts| match self.restart_finding() {
            Some(finding)
                if self.restart.earlier.is_empty() && is_same_host_set(&finding.failed, hosts) =>
            {
                finding.clone()
            }
            _ => predict(hosts),
        }
    }

    /// Whether a prediction is for a scheduler that the plan specifies, and depends on nothing unknown.
    pub(super) fn is_certain(&self, prediction: &Prediction) -> bool {
        self.assessment.simulator.effective.is_stated
            && prediction.kind == PredictionKind::Simulated
            && !prediction.depends_on_order
            && self.restart.state != RestartState::Unconfirmed
    }
}

/// Whether two lists contain the same hosts, in any order.
fn is_same_host_set(a: &[HostIndex], b: &[HostIndex]) -> bool {
    a.len() == b.len() && a.iter().all(|host| b.contains(host))
}
