//! Evaluates one failure twice: what would fit, and what the platform's scheduler would do.

use headroom::assess::Answers;
use headroom::assess::checks::words::{failed_clause, memory_up};
use headroom::base::Status;
use headroom::base::sorting::sort_by_key;
use headroom::base::words::{counted, vms};
use headroom::cluster::{Cluster, Dimension, FailureUnit, HostIndex, Placement, VmIndex};
use headroom::model::{CheckKind, Plan};
use headroom::report::levels::before_any_failure;
use headroom::report::predicted::predicted;
use headroom::report::words::memory;
use headroom::scheduler::{Prediction, RestartState};
use headroom::settings::Effort;
use headroom::survival::{
    Cause, ClusterHealth, FailingSet, FailureOutcome, Health, Level, Verdict, VmOutcome,
};
use headroom::{CheckState, Summary};
use serde::{Deserialize, Serialize};

use super::load::{Changes, Loads};
use crate::kit::names::without_domain;

/// The result of one failure in a few words. It is never the status of a plan.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Finding {
    pub tone: Status,
    pub text: String,
}

impl Finding {
    pub(super) fn new(tone: Status, text: impl Into<String>) -> Finding {
        let text = text.into();
        Finding { tone, text }
    }
}

/// A placement in which hosts are failed.
pub struct Simulation<'a> {
    pub plan: &'a Plan,
    pub answers: &'a Answers,
    pub placement: &'a Placement,
    /// The results of the verdict. They are empty unless the verdict is about this placement.
    pub levels: &'a [Level],
    pub summary: Summary,
}

impl<'a> Simulation<'a> {
    /// Prepares failures in a placement. `levels` belong to the tested placement.
    pub fn new(
        plan: &'a Plan,
        answers: &'a Answers,
        levels: &'a [Level],
        placement: &'a Placement,
    ) -> Self {
        Simulation {
            plan,
            answers,
            placement,
            levels: if *placement == answers.placement {
                levels
            } else {
                &[]
            },
            summary: answers.summary_in(levels),
        }
    }

    pub(super) fn cluster(&self) -> &'a Cluster {
        &self.answers.cluster
    }

    /// The hosts in service among these numbers, which start at 1.
    pub fn hosts(&self, numbers: &[u32]) -> Vec<HostIndex> {
        let hosts = self.cluster().hosts_in_service();
        hosts
            .filter(|host| numbers.contains(&(host.0 + 1)))
            .collect()
    }

    /// A text without the domain that all hosts share.
    pub(super) fn shorten(&self, text: &str) -> String {
        without_domain(self.plan, text)
    }

    /// A failure as a clause, such as "h1 and h2 fail".
    pub(super) fn clause(&self, failed: &[HostIndex]) -> String {
        self.shorten(&failed_clause(self.cluster(), failed))
    }

    /// The hosts, fault domains or sites that a failure affects.
    pub(super) fn units(&self, failed: &[HostIndex]) -> Vec<&'a FailureUnit> {
        let units = self.cluster().failure_units.iter();
        units
            .filter(|unit| unit.hosts.iter().any(|host| failed.contains(host)))
            .collect()
    }

    /// Whether the plan does not have to survive a failure.
    pub(super) fn is_beyond_target(&self, failed: &[HostIndex]) -> bool {
        self.units(failed).len() > self.answers.target() as usize
    }

    /// Whether HA restarts no VM at all.
    pub(super) fn is_ha_off(&self) -> bool {
        let mut checks = self.summary.checks.iter();
        self.plan.policy.ha_enabled == Some(false)
            || checks.any(|check| check.kind == CheckKind::Ha && check.state == CheckState::Fail)
    }

    /// An overloaded host or an unplaced VM that exists before any failure.
    pub(super) fn existing_problem(&self) -> Option<&'a FailingSet> {
        before_any_failure(self.levels.first()?)
    }

    /// The failure that the capacity check names.
    pub(super) fn named_failure(&self) -> Option<&'a FailingSet> {
        let worst = self.answers.capacity_in(self.levels).1?.worst.as_ref();
        worst.filter(|worst| !worst.hosts.is_empty())
    }

    /// The state of quorum and storage. A whole fault domain also takes its witness and its hosts in
    /// maintenance with it.
    pub(super) fn health(&self, failed: &[HostIndex]) -> ClusterHealth {
        let is_whole = |unit: &&FailureUnit| {
            unit.name.is_some() && unit.hosts.iter().all(|host| failed.contains(host))
        };
        let domains: Vec<_> = self.units(failed).into_iter().filter(is_whole).collect();
        if let ([host], []) = (failed, domains.as_slice()) {
            return self.answers.ground.may_die(*host);
        }
        let members = domains
            .iter()
            .flat_map(|unit| self.cluster().failing_with(unit));
        let mut all: Vec<HostIndex> = members.chain(failed.iter().copied()).collect();
        sort_by_key(&mut all, |host| *host);
        all.dedup();
        self.answers.ground.may_fail(&[], &all)
    }

    /// The best restart plan. A short search that decides nothing is followed by a longer one.
    pub(super) fn outcome(&self, failed: &[HostIndex]) -> FailureOutcome {
        let health = self.health(failed);
        let search =
            |effort| FailureOutcome::of(self.cluster(), self.placement, failed, health, effort);
        let mut outcome = search(Effort::INTERACTIVE);
        if outcome.verdict == Verdict::Undecided {
            outcome = search(Effort::QUICK);
        }
        if let [unit] = self.units(failed)[..]
            && unit.hosts == failed
        {
            outcome.domain = unit.name.clone();
        }
        outcome
    }

    /// What the scheduler does. The restart check's own finding takes precedence, because that check
    /// also tries other readings of the plan.
    pub(super) fn prediction(&self, failed: &[HostIndex]) -> Prediction {
        let (restart, simulator) = (&self.answers.restart, &self.answers.simulator);
        let applies = !self.levels.is_empty() && restart.earlier.is_empty();
        let found = restart
            .finding
            .as_ref()
            .filter(|found| applies && is_same(&found.failed, failed));
        found
            .cloned()
            .unwrap_or_else(|| simulator.predict(self.cluster(), self.placement, failed))
    }

    /// The result for capacity, quorum and storage, where `down` VMs find no host.
    pub(super) fn fit(&self, health: ClusterHealth, verdict: Verdict, down: u64) -> Finding {
        let resource = match health.cause() {
            Some(Cause::Data) => "Storage",
            _ => "Quorum",
        };
        let does = if down == 1 { "does" } else { "do" };
        let down = if down == 0 {
            "Some VMs".to_owned()
        } else {
            vms(down)
        };
        match (health.footing(), verdict) {
            (Health::Lost, _) => Finding::new(Status::Broken, format!("{resource} may be lost")),
            (_, Verdict::Fails) => Finding::new(Status::Broken, format!("{down} {does} not fit")),
            _ if self.existing_problem().is_some() => {
                Finding::new(Status::Broken, "Over capacity already")
            }
            (_, Verdict::Undecided) => Finding::new(Status::Unknown, format!("{down} may not fit")),
            (Health::IfElsewhere, _) => {
                Finding::new(Status::Unknown, format!("{resource} is uncertain"))
            }
            _ if self.cluster().sheds() => Finding::new(Status::Ok, "Required VMs fit"),
            _ => Finding::new(Status::Ok, "All VMs fit"),
        }
    }

    /// The scheduler's result. Without a prediction, it is known to restart every VM.
    pub(super) fn scheduled(
        &self,
        health: ClusterHealth,
        fit: Verdict,
        prediction: Option<&Prediction>,
    ) -> Finding {
        if self.is_ha_off() || health.footing() == Health::Lost {
            return Finding::new(Status::Broken, "No VM restarts");
        }
        let Some(prediction) = prediction.filter(|prediction| !prediction.succeeds()) else {
            return if fit == Verdict::Fails && self.answers.simulator.admits_by_reservation {
                Finding::new(Status::Tight, "All start, overcommitted")
            } else if self.cluster().sheds() {
                Finding::new(Status::Ok, "Required VMs restart")
            } else {
                Finding::new(Status::Ok, "All VMs restart")
            };
        };
        let is_certain = self.answers.restart.state != RestartState::Unconfirmed
            && predicted(self.answers, prediction)
                .is_some_and(|text| text.status == Status::Broken);
        let (tone, text) = match (prediction.stranded.len() as u64, is_certain) {
            (0, true) => (Status::Broken, "Overcommits a host".to_owned()),
            (0, false) => (Status::Unknown, "May overcommit a host".to_owned()),
            (down, true) => (
                Status::Broken,
                counted(down, "VM stays down", "VMs stay down"),
            ),
            // Some VMs certainly stay down, but their number depends on the order.
            (_, false)
                if fit == Verdict::Fails && !self.answers.simulator.admits_by_reservation =>
            {
                (Status::Broken, "Some VMs stay down".to_owned())
            }
            (down, false) => (Status::Unknown, format!("{} may stay down", vms(down))),
        };
        Finding::new(tone, text)
    }

    /// The loads after the best restart plan.
    pub(super) fn fitting_loads(&self, outcome: &FailureOutcome) -> Loads<'a> {
        let cluster = self.cluster();
        if outcome.stops() {
            return self.loads_without_restarts(outcome);
        }
        let moves = outcome.fates.iter().filter_map(|(vm, fate)| match fate {
            VmOutcome::Restarts(host) | VmOutcome::HasRoom(host) | VmOutcome::Moves(host) => {
                Some((*vm, Some(*host)))
            }
            VmOutcome::ShutDown => Some((*vm, None)),
            _ => None,
        });
        // The VM that the verdict names is the one to draw.
        let named = self
            .named_failure()
            .filter(|named| is_same(&named.hosts, &outcome.failed));
        let named = named.and_then(|named| named.left_over.first().copied());
        let kind = named.map(|unit| cluster.unit(unit).kind);
        let kind = kind.or(outcome.lack.as_ref().map(|lack| lack.kind));
        let misfit = outcome.left_over.iter().copied().min_by_key(|unit| {
            let memory = cluster.kind_of(*unit).restart.demand[Dimension::Memory];
            (
                Some(*unit) != named,
                Some(cluster.unit(*unit).kind) != kind,
                -memory,
            )
        });
        let changes = Changes {
            failed: outcome.failed.clone(),
            stops: false,
            moves: moves.collect(),
            down: outcome.vms(VmOutcome::FindsNoRoom).collect(),
            misfit,
        };
        Loads::after(cluster, self.placement, changes)
    }

    /// The loads after the scheduler's restarts.
    pub(super) fn scheduled_loads(&self, prediction: &Prediction) -> Loads<'a> {
        let cluster = self.cluster();
        // A shortfall of reservations cannot be drawn on a scale of configured memory.
        let first = prediction.stranded.first();
        let first = first.filter(|_| !self.answers.simulator.admits_by_reservation);
        let changes = Changes {
            failed: prediction.failed.clone(),
            stops: false,
            moves: [&prediction.restarts[..], &prediction.displaced].concat(),
            down: prediction.stranded.clone(),
            misfit: first.and_then(|vm| cluster.vms[*vm].unit),
        };
        Loads::after(cluster, self.placement, changes)
    }

    /// The loads if nothing restarts.
    pub(super) fn loads_without_restarts(&self, outcome: &FailureOutcome) -> Loads<'a> {
        let changes = Changes {
            failed: outcome.failed.clone(),
            stops: outcome.stops(),
            down: self.lost_vms(&outcome.failed),
            ..Changes::default()
        };
        Loads::after(self.cluster(), self.placement, changes)
    }

    /// The VMs that run on these hosts.
    pub(super) fn lost_vms(&self, failed: &[HostIndex]) -> Vec<VmIndex> {
        let all = (0..).map(VmIndex).zip(&self.cluster().vms);
        let lost = all.filter(|(_, vm)| {
            let host = vm.unit.and_then(|unit| self.placement.host_of(unit));
            !vm.is_stopped && host.is_some_and(|host| failed.contains(&host))
        });
        lost.map(|(index, _)| index).collect()
    }
}

/// A sentence in which this missing amount of memory is rounded up to whole GiB.
pub fn round_up(sentence: &str, kib: i64) -> String {
    sentence.replace(&memory(kib), &memory_up(kib))
}

/// Whether two lists contain the same hosts, in any order.
pub(super) fn is_same(one: &[HostIndex], other: &[HostIndex]) -> bool {
    one.len() == other.len() && one.iter().all(|host| other.contains(host))
}

/// The numbers of hosts in addresses, which start at 1.
pub(super) fn numbers(hosts: &[HostIndex]) -> Vec<u32> {
    let mut numbers: Vec<u32> = hosts.iter().map(|host| host.0 + 1).collect();
    sort_by_key(&mut numbers, |number| *number);
    numbers
}
