//! Derives the expected outcome for each VM from the best restart plan and the scheduler's
//! prediction.
//!
//! Invariant: if the scheduler's decisions replace the best plan, that plan's moves and shutdowns
//! on surviving hosts are dropped. Only those that the scheduler makes remain.

use headroom_model::base::sorting::sort_by_key;
use headroom_model::units::Memory;
use headroom_solver::cluster::Vm;
use headroom_solver::cluster::{Dimension, FreeCapacity, HostIndex, VmIndex};
use headroom_solver::packing::bounds::Shortage;
use headroom_solver::survival::{FailureOutcome, Verdict, VmOutcome};

use super::Failures;
use crate::scheduler::{Prediction, PredictionKind};

/// A VM with its new host, or with `None` if it does not run.
type Decision = (VmIndex, Option<HostIndex>);

/// Corrects a prediction that counts all memory, for VMs that all start because their requests fit.
pub(super) fn start_by_requests(prediction: &mut Prediction, expected: &FailureOutcome) {
    let restarts = expected.fates.iter().filter_map(|(vm, outcome)| match outcome {
        VmOutcome::Restarts(host) | VmOutcome::HasRoom(host) => Some((*vm, Some(*host))),
        _ => None,
    });
    prediction.restarts = restarts.collect();
    (prediction.kind, prediction.shortfall) = (PredictionKind::Example, None);
    prediction.stranded.clear();
}

impl Failures<'_> {
    /// Whether the scheduler can change the result of a failure with insufficient capacity.
    pub(in crate::assess) fn scheduler_matters(&self) -> bool {
        let simulator = &self.assessment.simulator;
        simulator.admits_below_demand()
            || !simulator.checks_capacity()
            || simulator.effective.is_stated
            || simulator.request_share.is_some()
    }

    /// Whether the platform starts every VM in spite of a shortage.
    pub(in crate::assess) fn overcommits(
        &self,
        prediction: &Prediction,
        shortage: Option<Shortage>,
    ) -> bool {
        let starts_all = prediction.stranded.is_empty()
            && (self.assessment.simulator.admits_below_demand()
                || !prediction.overcommitted.is_empty());
        shortage.is_some_and(|shortage| shortage.dimension == Dimension::Memory)
            && (starts_all || self.requests_fit(&prediction.failed))
    }

    /// Whether every VM finds a host if only the memory that it requests counts. Like kube-scheduler,
    /// this takes the host with the most free memory.
    fn requests_fit(&self, failed: &[HostIndex]) -> bool {
        let Some(share) = self.assessment.simulator.request_share else { return false };
        let cluster = self.cluster();
        let mut free =
            FreeCapacity::empty(cluster, cluster.exclusion_is_hard).after_failure_of(failed);
        let request = |unit| {
            let mut claim = cluster.kind_of(unit).running.clone();
            let memory = Memory::from_kib(claim.demand[Dimension::Memory] as u64);
            claim.demand[Dimension::Memory] = memory.share(share).kib() as i64;
            claim
        };
        let mut restarting = Vec::new();
        for unit in cluster.unit_indices() {
            match self.placement.host_of(unit) {
                Some(host) if !failed.contains(&host) => free.put(&request(unit), host, 1),
                _ if cluster.unit(unit).vms.iter().any(|vm| cluster.vms[*vm].restarts) => {
                    restarting.push(request(unit))
                }
                _ => {}
            }
        }
        restarting.iter().all(|claim| {
            let has_capacity = |host: &HostIndex| {
                let mut dimensions = Dimension::ALL.into_iter();
                free.is_legal(claim, *host)
                    && dimensions.all(|each| claim.demand[each] <= free.on_host(*host)[each])
            };
            let hosts = free.open_hosts().filter(has_capacity);
            let host = hosts.min_by_key(|host| -free.on_host(*host)[Dimension::Memory]);
            host.map(|host| free.put(claim, host, 1)).is_some()
        })
    }

    /// Returns the scheduler's outcome and whether it overcommits memory, or `None` if the best
    /// case applies.
    pub(super) fn scheduler_outcome(
        &self,
        best_case: &FailureOutcome,
        prediction: &Prediction,
    ) -> Option<(FailureOutcome, bool)> {
        let shortage = best_case.lack.as_ref().and_then(|deficiency| deficiency.shortage);
        let starts_all_anyway =
            best_case.verdict == Verdict::Fails && self.overcommits(prediction, shortage);
        if starts_all_anyway && prediction.kind != PredictionKind::Simulated {
            let decisions = self.spread_excess(best_case, prediction);
            return Some((self.with_decisions(best_case, &decisions), true));
        }
        if best_case.verdict == Verdict::Fails
            && let Some(preemption) = self.preemption(&best_case.failed)
        {
            let stops = preemption.stopped.into_iter().map(|unit| (unit, None));
            let units = preemption.restarts.into_iter().chain(stops);
            let decisions = units.flat_map(|(unit, host)| {
                self.cluster().unit(unit).vms.iter().map(move |vm| (*vm, host))
            });
            return Some((self.with_decisions(best_case, &decisions.collect::<Vec<_>>()), false));
        }
        if !starts_all_anyway && !self.replaces_best_case(best_case, prediction) {
            return None;
        }

        let decisions = [&prediction.restarts[..], &prediction.displaced].concat();
        Some((self.with_decisions(best_case, &decisions), !prediction.overcommitted.is_empty()))
    }

    /// Whether the prediction describes the failure better than the best restart plan does.
    fn replaces_best_case(&self, best_case: &FailureOutcome, prediction: &Prediction) -> bool {
        let is_certain_failure = !prediction.succeeds() && self.is_certain(prediction);

        // Some VM stays down in any case. The prediction matters if it determines which one.
        if best_case.verdict == Verdict::Fails {
            let names_the_vms = is_certain_failure && !prediction.stranded.is_empty();
            return names_the_vms || self.assessment.simulator.may_move_running_vms();
        }

        // The policy permits moves and shutdowns that the scheduler may not make by itself.
        if !best_case.moves.is_empty() || !best_case.shed.is_empty() {
            return is_certain_failure;
        }

        // A successful example of an unknown scheduler is no more likely than the best plan.
        prediction.kind == PredictionKind::Simulated || !prediction.succeeds()
    }

    /// The outcome if HA does nothing.
    pub(super) fn without_restarts(&self, best_case: &FailureOutcome) -> FailureOutcome {
        let vms = self.vms_on(&best_case.failed).into_iter();
        self.with_outcomes(best_case, vms.map(|vm| (vm, VmOutcome::NotRestarted)).collect())
    }

    /// Adds each VM that does not fit to the permitted host with the most free memory. The prediction counts only
    /// reservations, so it may stack VMs on one host for no real reason.
    fn spread_excess(&self, best_case: &FailureOutcome, prediction: &Prediction) -> Vec<Decision> {
        let cluster = self.cluster();
        let mut new_placement = self.placement.clone();
        for (unit, host) in &best_case.restarts {
            new_placement.0[*unit] = Some(*host);
        }
        let mut free = FreeCapacity::empty(cluster, cluster.exclusion_is_hard)
            .after_failure_of(&best_case.failed);
        for unit in cluster.unit_indices() {
            if let Some(host) =
                new_placement.host_of(unit).filter(|host| !best_case.failed.contains(host))
            {
                free.put(&cluster.kind_of(unit).running, host, 1);
            }
        }
        for unit in &best_case.left_over {
            let claim = &cluster.kind_of(*unit).restart;
            let permitted = free.open_hosts().filter(|host| free.is_legal(claim, *host));
            let Some(host) = permitted.min_by_key(|host| -free.on_host(*host)[Dimension::Memory])
            else {
                return prediction.restarts.clone();
            };
            free.put(claim, host, 1);
            new_placement.0[*unit] = Some(host);
        }
        let decision =
            |vm: VmIndex| (vm, cluster.vms[vm].unit.and_then(|unit| new_placement.host_of(unit)));
        best_case.vms(VmOutcome::FindsNoRoom).map(decision).collect()
    }

    /// Overrides the best case for the VMs of the failed hosts. Other VMs change only by these decisions.
    fn with_decisions(&self, best_case: &FailureOutcome, decisions: &[Decision]) -> FailureOutcome {
        let vms = &self.cluster().vms;
        let mut outcomes = vec![None; vms.len()];
        for (vm, outcome) in &best_case.fates {
            outcomes[*vm] = self.is_on(*vm, &best_case.failed).then_some(*outcome);
        }
        for (vm, host) in decisions {
            let has_lost_host = self.is_on(*vm, &best_case.failed);
            outcomes[*vm] = match host {
                Some(host) => Some(placed_outcome(&vms[*vm], *host, has_lost_host)),
                None => unplaced_outcome(&vms[*vm], has_lost_host),
            };
        }
        let indexed = (0..).map(VmIndex).zip(outcomes);
        self.with_outcomes(
            best_case,
            indexed.filter_map(|(vm, outcome)| Some((vm, outcome?))).collect(),
        )
    }

    /// Copies `best_case` with these VM outcomes, and derives the verdict and the per-unit lists
    /// from them.
    fn with_outcomes(
        &self,
        best_case: &FailureOutcome,
        mut outcomes: Vec<(VmIndex, VmOutcome)>,
    ) -> FailureOutcome {
        let vms = &self.cluster().vms;
        sort_by_key(&mut outcomes, |(vm, _)| (vms[*vm].unit, *vm));
        let (mut restarts, mut moves, mut shed, mut unplaced) = (vec![], vec![], vec![], vec![]);
        for (vm, outcome) in &outcomes {
            let Some(unit) = vms[*vm].unit else { continue };
            match *outcome {
                VmOutcome::Restarts(host) | VmOutcome::HasRoom(host) => restarts.push((unit, host)),
                VmOutcome::Moves(host) => moves.push((unit, host)),
                VmOutcome::StaysDown | VmOutcome::ShutDown => shed.push(*vm),
                VmOutcome::FindsNoRoom => unplaced.push(unit),
                VmOutcome::NotRestarted | VmOutcome::Stops => {}
            }
        }
        restarts.dedup_by_key(|(unit, _)| *unit);
        moves.dedup_by_key(|(unit, _)| *unit);
        unplaced.dedup();
        sort_by_key(&mut shed, |vm| *vm);
        FailureOutcome {
            verdict: if unplaced.is_empty() { Verdict::Survives } else { Verdict::Fails },
            fates: outcomes,
            restarts,
            moves,
            shed,
            left_over: unplaced,
            lack: None,
            reason: None,
            ..best_case.clone()
        }
    }
}

/// The outcome for a VM to which the scheduler assigns a host.
fn placed_outcome(vm: &Vm, host: HostIndex, has_lost_host: bool) -> VmOutcome {
    if !has_lost_host {
        VmOutcome::Moves(host)
    } else if vm.is_stopped {
        VmOutcome::HasRoom(host)
    } else {
        VmOutcome::Restarts(host)
    }
}

/// The outcome for a VM that gets no host. `None` if it is unprotected and was not running.
fn unplaced_outcome(vm: &Vm, has_lost_host: bool) -> Option<VmOutcome> {
    if vm.restarts {
        Some(VmOutcome::FindsNoRoom)
    } else if vm.is_stopped {
        None
    } else if !has_lost_host {
        Some(VmOutcome::ShutDown)
    } else if vm.restarts_if_room {
        Some(VmOutcome::StaysDown)
    } else {
        Some(VmOutcome::NotRestarted)
    }
}
