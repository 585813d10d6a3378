//! View data for the overview's picture of one failure.

use headroom::assess::checks::words::failed_clause;
use headroom::assess::{FailureResult, Failures};
use headroom::base::Status;
use headroom::base::words::{counted, verb, vms};
use headroom::cluster::{Dimension, FailureOrder, HostIndex};
use headroom::model::CheckKind;
use headroom::report::failure::failure;
use headroom::report::predicted::predicted;
use headroom::survival::{FailureOutcome, Health, Verdict};
use headroom::units::count;
use headroom::{CheckState, Plan};
use serde::{Deserialize, Serialize};

use super::failure::{Finding, evaluate, existing_problem, expected_loads, hosts, numbers};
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
    pub fn new(plan: &Plan, failures: &Failures, chosen: &[u32]) -> WorstFailure {
        let cluster = failures.cluster();
        let can_fail_over = cluster.hosts.len() > 1 && !cluster.vms.is_empty();
        let scenarios = if can_fail_over {
            Scenarios::new(failures)
        } else {
            Scenarios::default()
        };
        let starts_without_failure =
            scenarios.is_beyond_target || existing_problem(failures).is_some();
        let worst = scenarios.list.first().filter(|_| !starts_without_failure);
        let worst = worst.map_or_else(Vec::new, |worst| hosts(cluster, &worst.hosts));
        let chosen = hosts(cluster, chosen);
        let failed = if chosen.is_empty() { &worst } else { &chosen };
        let mut picture = WorstFailure {
            failed: numbers(failed),
            title: "Memory before any failure".to_owned(),
            outcome: String::new(),
            is_beyond_target: failures.is_beyond_target(failed),
            chart: LoadChart::default(),
            reserve: host_reserve(plan, cluster),
            remarks: Vec::new(),
            scenarios,
            starts_without_failure,
        };
        let loads = if failed.is_empty() {
            let loads = Loads::now(cluster, failures.placement);
            picture.outcome =
                existing_problem(failures).unwrap_or_else(|| fullest_host(cluster, &loads));
            loads
        } else {
            picture.title = format!("What happens if {}", failed_clause(cluster, failed));
            picture.explain(failures, failed, *failed == worst)
        };
        picture.chart = loads.chart(loads.scale());
        if picture.chart.bars.len() > MAX_HOSTS {
            picture.chart.keep_most_relevant(RELEVANT_HOSTS);
        }
        picture
    }

    /// Writes the outcome and the remarks, and returns the loads to draw.
    fn explain<'a>(
        &mut self,
        failures: &Failures<'a>,
        failed: &[HostIndex],
        is_worst: bool,
    ) -> Loads<'a> {
        let result = evaluate(failures, failed);
        let (outcome, loads) = (&result.expected, expected_loads(failures, &result));
        let text = failure(failures.cluster(), failures.placement, outcome);
        if outcome.stops() {
            let finding = Finding::fit(failures, outcome);
            self.outcome = format!("{}, which stops the VMs on every host.", finding.text);
            let kind = if outcome.standing.votes == Health::Lost {
                CheckKind::Quorum
            } else {
                CheckKind::Storage
            };
            let summary = failures.answers.summary_in(failures.levels);
            let check = summary.check(kind).filter(|check| {
                check.state == CheckState::Fail
                    && !self.is_beyond_target
                    && !check.detail.is_empty()
            });
            let why = check.map(|check| check.detail.clone()).or(text.why);
            self.remarks.push(Remark::new(
                "More memory would not help.",
                why.unwrap_or(text.sentence),
            ));
            return loads;
        }
        if result.blocker.is_some() {
            let down = counted(result.down.len() as u64, "VM stays", "VMs stay");
            self.outcome = format!("{down} down, because HA is not in effect.");
            let fit = match result.best_case.verdict {
                _ if !failures.cluster().must_restart_any() => {
                    "Mark the VMs that must restart as highly available."
                }
                Verdict::Survives => {
                    "With HA enabled, the other hosts would have enough capacity for this failure."
                }
                Verdict::Fails => "Even with HA enabled, some VMs would not fit.",
                Verdict::Undecided => "Even with HA enabled, some VMs may not fit.",
            };
            self.remarks.push(Remark::new(
                "HA does not protect these VMs.",
                fit.to_owned(),
            ));
            return loads;
        }
        let mut sentences = vec![restarts(failures, outcome)];
        let caveat = match (result.verdict, result.is_overcommitted) {
            (Verdict::Fails, true) => Some("Memory is overcommitted."),
            (Verdict::Undecided, _) if result.follows_scheduler => {
                Some("This outcome is possible, not certain.")
            }
            _ => None,
        };
        sentences.extend(
            [
                caveat.map(str::to_owned),
                shed(outcome),
                text.room_made,
                text.not_restarted,
            ]
            .into_iter()
            .flatten(),
        );
        if failures.cluster().failure_order == FailureOrder::OneAfterAnother
            && failures.units(failed).len() > 1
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
        let scheduler = self.scheduler_remark(failures, &result);
        let is_certain = result.predicted.iter().all(|one| one.succeeds());
        let cause = match (result.best_case.verdict, text.why) {
            (Verdict::Undecided, _) => Some(Remark::new("The search is undecided.", text.sentence)),
            (Verdict::Fails, Some(why)) if !lacks_memory => {
                Some(Remark::new("Free memory is not the only limit.", why))
            }
            (Verdict::Fails, _) => None,
            (Verdict::Survives, _) => other_cause(failures, outcome, is_worst && is_certain),
        };
        self.remarks.extend(cause.into_iter().chain(scheduler));
        loads
    }

    /// A failure whose VMs fit but which the scheduler gets wrong, preferably the one that is shown.
    fn scheduler_remark(&self, failures: &Failures, shown: &FailureResult) -> Option<Remark> {
        let explain = |result: &FailureResult, lead: String| {
            let prediction = result.predicted.as_ref().filter(|one| !one.succeeds())?;
            Some(Remark {
                lead,
                text: predicted(failures.answers, prediction)?.sentence,
                failed: numbers(&prediction.failed),
            })
        };
        let lead = "The VMs would fit in another arrangement.";
        let own =
            (shown.best_case.verdict == Verdict::Survives).then(|| explain(shown, lead.to_owned()));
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
            let hosts = hosts(failures.cluster(), &other.hosts);
            explain(&evaluate(failures, &hosts), lead)
        })
    }
}

/// Why a failure whose VMs fit is still a problem. The worst failure also names any failed check.
fn other_cause(failures: &Failures, outcome: &FailureOutcome, is_worst: bool) -> Option<Remark> {
    if let Some(problem) = existing_problem(failures) {
        return Some(Remark::new(
            "There is a problem before any failure.",
            problem,
        ));
    }
    let is_uncertain = outcome.standing.footing() == Health::IfElsewhere;
    let summary = failures.answers.summary_in(failures.levels);
    let check = summary.checks.iter().find(|check| match check.state {
        CheckState::Fail => is_worst,
        CheckState::Unconfirmed => {
            is_uncertain && matches!(check.kind, CheckKind::Quorum | CheckKind::Storage)
        }
        _ => false,
    })?;
    Some(Remark::new("Memory is not the problem.", check.reason()))
}

/// "19 of its 20 VMs restart."
fn restarts(failures: &Failures, outcome: &FailureOutcome) -> String {
    let lost = failures.vms_on(&outcome.failed).len() as u64;
    let restarted = outcome.restarted().count() as u64;
    let (its, capital) = match failures.units(&outcome.failed).len() {
        1 => ("its", "Its"),
        _ => ("their", "Their"),
    };
    let action = verb(restarted.max(1), "restart");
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
