//! The rows of the restart table: where each VM restarts after each failure.

use super::words;
use crate::assess::{Answers, FailureResult, Failures};
use crate::base::sorting::sort_by_key;
use crate::cluster::{FailureUnit, HostIndex, Placement, VmIndex};
use crate::settings::Effort;
use crate::survival::{Verdict, VmOutcome};

/// The outcome for one VM in one failure scenario.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct RestartRow {
    /// What fails: a host, or a fault domain.
    pub lost: String,
    /// The VM.
    pub vm: String,
    /// The host on which it ran.
    pub ran_on: String,
    /// The host on which it runs then; empty: none.
    pub runs_on: String,
    /// What happens to it: restarts, moves, stays down, …
    pub what: &'static str,
}

/// The affected VMs for each host in service, and for each fault domain if those fail. VMs are in priority order.
pub fn table(answers: &Answers, placement: &Placement, effort: Effort) -> Vec<RestartRow> {
    let losses = answers.cluster.losses();
    let evaluate = Failures::new(answers, &answers.levels, placement).evaluator(effort);
    let rows = losses.flat_map(|lost| after(answers, placement, &lost, evaluate(&lost)));
    rows.collect()
}

fn after(
    answers: &Answers,
    placement: &Placement,
    lost: &FailureUnit,
    result: FailureResult,
) -> Vec<RestartRow> {
    let cluster = &answers.cluster;
    let name = |host: Option<HostIndex>| host.map_or_else(String::new, |h| cluster.host_label(h));
    let lost = match lost.name {
        None => name(lost.hosts.first().copied()),
        Some(_) => words::hosts(cluster, &lost.hosts),
    };
    let mut fates = result.expected.fates;
    sort_by_key(&mut fates, |(vm, _)| cluster.vms[*vm].priority);
    let row = |(vm, fate): (VmIndex, VmOutcome)| {
        let home = cluster.vms[vm]
            .unit
            .and_then(|unit| placement.host_of(unit));
        let (what, runs_on) = match (fate, result.verdict) {
            (VmOutcome::FindsNoRoom, Verdict::Undecided)
                if result.follows_scheduler || result.best_case.verdict == Verdict::Fails =>
            {
                ("may stay down", None)
            }
            _ => in_words(fate),
        };
        RestartRow {
            lost: lost.clone(),
            vm: cluster.vm_name(vm),
            ran_on: name(home),
            runs_on: name(runs_on),
            what,
        }
    };
    fates.into_iter().map(row).collect()
}

/// The outcome for a VM, and its new host. The phrases are documented CSV values and must not change.
pub fn in_words(fate: VmOutcome) -> (&'static str, Option<HostIndex>) {
    match fate {
        VmOutcome::Restarts(host) => ("restarts", Some(host)),
        VmOutcome::HasRoom(host) => ("is stopped, and has room to be started there", Some(host)),
        VmOutcome::Moves(host) => ("moves to make room", Some(host)),
        VmOutcome::StaysDown => ("stays down, as the policy permits", None),
        VmOutcome::ShutDown => ("is shut down to make room, as the policy permits", None),
        VmOutcome::FindsNoRoom => ("finds no room", None),
        VmOutcome::NotRestarted => ("is not restarted", None),
        VmOutcome::Stops => ("is down: the cluster stops", None),
    }
}
