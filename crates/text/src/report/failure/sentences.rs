//! Sentences that explain the restarts and the host load after one failure.

use headroom_analysis::capacity::load::Loads;
use headroom_assess::assess::Failures;
use headroom_model::base::words::{counted, verb, vms};
use headroom_model::units::count;
use headroom_solver::cluster::Cluster;
use headroom_solver::survival::FailureOutcome;

/// Returns a sentence such as "The fullest host is h3, at 79%."
pub fn fullest_host_sentence(cluster: &Cluster, loads: &Loads) -> String {
    let Some(host) = loads.fullest_host() else {
        return "No host runs any VM.".to_owned();
    };
    let name = cluster.host_label(host);
    format!("The fullest host is {name}, at {}%.", loads.memory_percent(host))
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
