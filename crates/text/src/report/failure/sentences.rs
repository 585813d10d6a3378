//! Sentences that explain the restarts and the host load after one failure.

use crate::assess::{FailureResult, Failures};
use crate::base::words::{counted, verb, vms};
use crate::capacity::load::Loads;
use crate::cluster::Cluster;
use crate::report::failure::describe;
use crate::report::predicted::{self, BY_RESERVATION};
use crate::scheduler::{Evidence, PredictionKind};
use crate::survival::FailureOutcome;
use crate::units::count;

const ANY_ORDER: &str =
    "The VMs restart in any order. The chart shows one possible choice of hosts.";

/// Returns a sentence such as "The fullest host is h3, at 79%."
pub fn fullest_host_sentence(cluster: &Cluster, loads: &Loads) -> String {
    let Some(host) = loads.fullest_host() else {
        return "No host runs any VM.".to_owned();
    };
    let name = cluster.host_label(host);
    format!("The fullest host is {name}, at {}%.", loads.memory_percent(host))
}

/// Explains the scheduler's predicted behavior, and how the chart relates to it.
pub fn scheduler_detail(failures: &Failures, result: &FailureResult) -> String {
    let answers = failures.answers;
    let Some(prediction) = &result.predicted else {
        return describe(failures, result).sentence;
    };
    let Some(text) = predicted::predicted(answers, prediction) else {
        return "The scheduler has no VM to restart.".to_owned();
    };
    let is_guaranteed = failures.restart.evidence == Evidence::Guarantee
        && prediction.kind == PredictionKind::Example
        && !failures.levels.is_empty()
        && !failures.is_beyond_target(&prediction.failed);
    match (is_guaranteed, answers.simulator.admits_by_reservation) {
        (true, true) => format!("{ANY_ORDER} {BY_RESERVATION}"),
        (true, false) => ANY_ORDER.to_owned(),
        _ if result.follows_scheduler => text.sentence,
        _ => format!("{} The chart shows the best case.", text.sentence),
    }
}

/// Returns a sentence such as "19 of its 20 VMs restart."
pub fn restarts_sentence(failures: &Failures, outcome: &FailureOutcome) -> String {
    let affected = failures.vms_on(&outcome.failed).len() as u64;
    let restarted = outcome.restarted().count() as u64;
    let (pronoun, capitalized_pronoun) = match failures.units(&outcome.failed).len() {
        1 => ("its", "Its"),
        _ => ("their", "Their"),
    };
    let action = verb(restarted.max(1), "restart");
    match (restarted, affected) {
        (_, 0) => "No running VM is affected.".to_owned(),
        (0, 1) => format!("{capitalized_pronoun} only VM does not restart."),
        (1, 1) => format!("{capitalized_pronoun} only VM {action}."),
        (2, 2) => format!("Both of {pronoun} VMs {action}."),
        (0, _) => format!("None of {pronoun} {} {action}.", vms(affected)),
        _ if restarted == affected => format!("All {} of {pronoun} VMs {action}.", count(affected)),
        _ => format!("{} of {pronoun} {} {action}.", count(restarted), vms(affected)),
    }
}

/// States how many VMs the policy leaves down, if any.
pub fn shed_sentence(outcome: &FailureOutcome) -> Option<String> {
    let number = outcome.shed_vms().all().count() as u64;
    let down = counted(number, "lower-priority VM is", "lower-priority VMs are");
    (number > 0).then(|| format!("{down} down, as the policy permits."))
}
