//! View data for the overview's picture of one failure.

use headroom::CheckState;
use headroom::base::Status;
use headroom::base::words::{counted, verb, vms};
use headroom::cluster::{Dimension, FailureOrder, HostIndex};
use headroom::model::CheckKind;
use headroom::report::failure::failure;
use headroom::report::levels::sentence;
use headroom::report::predicted::predicted;
use headroom::survival::{FailureOutcome, Health, Verdict};
use headroom::units::count;
use serde::{Deserialize, Serialize};

use super::failure::{Simulation, numbers};
use super::hosts::{fullest_host, host_reserve};
use super::load::{LoadChart, Loads};
use super::scenarios::Scenarios;

/// Up to this many hosts, the picture shows all of them.
const MAX_HOSTS: usize = 12;
/// The number of hosts that the picture shows of a larger cluster.
const RELEVANT_HOSTS: usize = 8;

/// One failure, drawn to scale.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct WorstFailure {
    /// The numbers of the failed hosts, from 1. Empty: the picture shows the cluster as it is.
    pub failed: Vec<u32>,
    pub title: String,
    /// What happens to the VMs.
    pub outcome: String,
    pub is_beyond_target: bool,
    pub chart: LoadChart,
    /// Why usable and installed memory differ.
    pub reserve: String,
    /// What the chart cannot show.
    pub remarks: Vec<Remark>,
    /// The failures to choose from.
    pub scenarios: Scenarios,
    /// Whether the picture without any failure is the default.
    pub starts_without_failure: bool,
}

/// A note below the chart.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Remark {
    pub lead: String,
    pub text: String,
    /// The failure whose full view explains it, if any.
    pub failed: Vec<u32>,
}

impl Remark {
    fn new(lead: impl Into<String>, text: String) -> Remark {
        Remark {
            lead: lead.into(),
            text,
            failed: Vec::new(),
        }
    }
}

impl WorstFailure {
    /// The picture of the chosen hosts' failure. Without a choice it is the worst failure, or the
    /// cluster as it is if that is the problem or if nothing has to be survived.
    pub fn new(simulation: &Simulation, chosen: &[u32]) -> WorstFailure {
        let cluster = simulation.cluster();
        let can_fail_over = cluster.hosts.len() > 1 && !cluster.vms.is_empty();
        let scenarios = if can_fail_over {
            Scenarios::new(simulation)
        } else {
            Scenarios::default()
        };
        let starts_without_failure =
            scenarios.is_beyond_target || simulation.existing_problem().is_some();
        let worst = scenarios.list.first().filter(|_| !starts_without_failure);
        let worst = worst.map_or_else(Vec::new, |worst| simulation.hosts(&worst.hosts));
        let chosen = simulation.hosts(chosen);
        let failed = if chosen.is_empty() { &worst } else { &chosen };
        let mut picture = WorstFailure {
            failed: numbers(failed),
            title: "Memory before any failure".to_owned(),
            outcome: String::new(),
            is_beyond_target: simulation.is_beyond_target(failed),
            chart: LoadChart::default(),
            reserve: host_reserve(simulation.plan, cluster),
            remarks: Vec::new(),
            scenarios,
            starts_without_failure,
        };
        let loads = if failed.is_empty() {
            let loads = Loads::before(cluster, simulation.placement);
            picture.outcome = existing_problem(simulation)
                .unwrap_or_else(|| fullest_host(simulation.plan, cluster, &loads));
            loads
        } else {
            picture.title = format!("What happens if {}", simulation.clause(failed));
            picture.explain(simulation, failed, *failed == worst)
        };
        picture.chart = loads.chart(simulation.plan, loads.scale());
        if picture.chart.bars.len() > MAX_HOSTS {
            picture.chart.keep_most_relevant(RELEVANT_HOSTS);
        }
        picture.outcome = simulation.shorten(&picture.outcome);
        for remark in &mut picture.remarks {
            remark.text = simulation.shorten(&remark.text);
        }
        picture
    }

    /// Writes the outcome and the remarks, and returns the loads to draw.
    fn explain<'a>(
        &mut self,
        simulation: &Simulation<'a>,
        failed: &[HostIndex],
        is_worst: bool,
    ) -> Loads<'a> {
        let outcome = simulation.outcome(failed);
        let text = failure(simulation.cluster(), simulation.placement, &outcome);
        if outcome.stops() {
            let finding = simulation.fit(outcome.standing, outcome.verdict, 0);
            self.outcome = format!("{}, which stops the VMs on every host.", finding.text);
            let kind = if outcome.standing.votes == Health::Lost {
                CheckKind::Quorum
            } else {
                CheckKind::Storage
            };
            let check = simulation
                .summary
                .checks
                .iter()
                .find(|check| check.kind == kind);
            let check =
                check.filter(|check| check.state == CheckState::Fail && !self.is_beyond_target);
            let why = check
                .map(|check| check.detail.clone())
                .filter(|detail| !detail.is_empty());
            let why = why.or(text.why).unwrap_or(text.sentence);
            self.remarks
                .push(Remark::new("More memory would not help.", why));
            return simulation.loads_without_restarts(&outcome);
        }
        if simulation.is_ha_off() {
            let lost = simulation.lost_vms(failed).len() as u64;
            self.outcome = format!(
                "{} {} down, because HA is not in effect.",
                vms(lost),
                verb(lost, "stay")
            );
            let fit = match outcome.verdict {
                _ if !simulation.cluster().must_restart_any() => {
                    "Mark the VMs that must restart as highly available."
                }
                Verdict::Survives => {
                    "With HA enabled, the other hosts would have enough capacity for this failure."
                }
                Verdict::Fails => "Even with HA enabled, some VMs could not restart.",
                Verdict::Undecided => "Even with HA enabled, some VMs may not fit.",
            };
            self.remarks.push(Remark::new(
                "HA does not protect these VMs.",
                fit.to_owned(),
            ));
            return simulation.loads_without_restarts(&outcome);
        }
        let loads = simulation.fitting_loads(&outcome);
        let scheduler = self.scheduler_remark(simulation, &outcome);
        let is_certain = scheduler
            .as_ref()
            .is_none_or(|remark| remark.failed != self.failed);
        let mut sentences = vec![restarts(simulation, &outcome, is_certain)];
        sentences.extend(
            [shed(&outcome), text.room_made, text.not_restarted]
                .into_iter()
                .flatten(),
        );
        if simulation.cluster().failure_order == FailureOrder::OneAfterAnother
            && simulation.units(failed).len() > 1
        {
            sentences.push("The chart shows a simultaneous failure.".to_owned());
        }
        let all_recover = self
            .scenarios
            .list
            .iter()
            .all(|one| one.finding().tone == Status::Ok);
        if is_worst && all_recover {
            sentences.push("This is the tightest failure.".to_owned());
        }
        self.outcome = sentences.join(" ");
        let lacks_memory = loads
            .shortage()
            .is_some_and(|lack| lack.dimension == Dimension::Memory);
        let cause = match (outcome.verdict, text.why) {
            (Verdict::Undecided, _) => Some(Remark::new("The search is undecided.", text.sentence)),
            (Verdict::Fails, Some(why)) if !lacks_memory => {
                Some(Remark::new("Free memory is not the only limit.", why))
            }
            (Verdict::Fails, _) => None,
            (Verdict::Survives, _) => other_cause(simulation, &outcome, is_worst && is_certain),
        };
        self.remarks.extend(cause.into_iter().chain(scheduler));
        loads
    }

    /// A failure whose VMs fit but which the scheduler gets wrong, preferably the one that is shown.
    fn scheduler_remark(&self, simulation: &Simulation, shown: &FailureOutcome) -> Option<Remark> {
        let explain = |failed: &[HostIndex], lead: String| {
            let prediction = simulation.prediction(failed);
            let text =
                predicted(simulation.answers, &prediction).filter(|_| !prediction.succeeds())?;
            Some(Remark {
                lead,
                text: text.sentence,
                failed: numbers(failed),
            })
        };
        let lead = "The VMs fit, but the scheduler may not find this arrangement.";
        let own =
            (shown.verdict == Verdict::Survives).then(|| explain(&shown.failed, lead.to_owned()));
        own.flatten().or_else(|| {
            let mut others = self
                .scenarios
                .list
                .iter()
                .filter(|other| other.hosts != self.failed);
            let other = others
                .find(|other| other.fit.tone == Status::Ok && other.scheduler.tone != Status::Ok)?;
            let lead = format!(
                "{} is also at risk, although its VMs would fit.",
                other.names.join(" + ")
            );
            explain(&simulation.hosts(&other.hosts), lead)
        })
    }
}

fn existing_problem(simulation: &Simulation) -> Option<String> {
    simulation.existing_problem()?;
    Some(sentence(simulation.answers, simulation.levels.first()?))
}

/// Why a failure whose VMs fit is still a problem. The worst failure also names any failed check.
fn other_cause(
    simulation: &Simulation,
    outcome: &FailureOutcome,
    is_worst: bool,
) -> Option<Remark> {
    if let Some(problem) = existing_problem(simulation) {
        return Some(Remark::new(
            "There is a problem before any failure.",
            problem,
        ));
    }
    let is_uncertain = outcome.standing.footing() == Health::IfElsewhere;
    let check = simulation
        .summary
        .checks
        .iter()
        .find(|check| match check.state {
            CheckState::Fail => is_worst,
            CheckState::Unconfirmed => {
                is_uncertain && matches!(check.kind, CheckKind::Quorum | CheckKind::Storage)
            }
            _ => false,
        })?;
    Some(Remark::new("Memory is not the problem.", check.reason()))
}

/// "19 of its 20 VMs restart."
fn restarts(simulation: &Simulation, outcome: &FailureOutcome, is_certain: bool) -> String {
    let lost = simulation.lost_vms(&outcome.failed).len() as u64;
    let restarted = outcome.restarted().count() as u64;
    let (its, capital) = match simulation.units(&outcome.failed).len() {
        1 => ("its", "Its"),
        _ => ("their", "Their"),
    };
    let action = if is_certain {
        verb(restarted.max(1), "restart")
    } else {
        "would fit".to_owned()
    };
    match (restarted, lost) {
        (_, 0) => "No running VM is affected.".to_owned(),
        (0, 1) => format!("{capital} only VM does not restart."),
        (1, 1) => format!("{capital} only VM {action}."),
        (2, 2) => format!("Both of {its} VMs {action}."),
        (0, _) => format!("None of {its} {} {action}.", vms(lost)),
        _ if restarted == lost => format!("All {} of {its} VMs {action}.", count(lost)),
        _ => format!("{} of {its} {} {action}.", count(restarted), vms(lost)),
    }
}

fn shed(outcome: &FailureOutcome) -> Option<String> {
    let number = outcome.shed_vms().all().count() as u64;
    let down = counted(number, "lower-priority VM is", "lower-priority VMs are");
    (number > 0).then(|| format!("{down} down, as the policy permits."))
}

#[cfg(test)]
mod tests;
