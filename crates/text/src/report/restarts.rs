//! The rows of the restart table: where each VM restarts after each failure.

use headroom_analysis::analysis::overview::Overview;
use headroom_assess::assess::{Assessment, FailureResult};
use headroom_model::base::sorting::sort_by_key;
use headroom_solver::cluster::{FailureUnit, HostIndex, Placement, VmIndex};
use headroom_solver::survival::{Verdict, VmOutcome};

use super::words;

/// The outcome for one VM in one failure scenario.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct RestartRow {
    /// The host or fault domain that fails.
    pub lost: String,
    /// The VM.
    pub vm: String,
    /// The VM's host before the failure.
    pub ran_on: String,
    /// The VM's host after the failure, or empty if it has none.
    pub runs_on: String,
    /// The outcome, such as "restarts" or "is not restarted".
    pub what: &'static str,
}

/// The affected VMs for each host in service, and for each fault domain if those fail. VMs are in priority order.
pub fn table(overview: Overview) -> Vec<RestartRow> {
    let assessment = overview.assessment();
    let rows = overview.single_failures().flat_map(|(failed, result)| {
        scenario_rows(assessment, assessment.assumed_placement(), &failed, result)
    });
    rows.collect()
}

/// A row for each VM that one failure affects.
fn scenario_rows(
    assessment: &Assessment,
    placement: &Placement,
    failed: &FailureUnit,
    result: FailureResult,
) -> Vec<RestartRow> {
    let cluster = &assessment.cluster;
    let name =
        |host: Option<HostIndex>| host.map_or_else(String::new, |host| cluster.host_label(host));
    let failed_name = match failed.name {
        None => name(failed.hosts.first().copied()),
        Some(_) => words::hosts(cluster, &failed.hosts),
    };
    let mut outcomes = result.expected.fates;
    sort_by_key(&mut outcomes, |(vm, _)| cluster.vms[*vm].priority);
    let row = |(vm, outcome): (VmIndex, VmOutcome)| {
        let original_host = cluster.vms[vm].unit.and_then(|unit| placement.host_of(unit));
        let (description, runs_on) = match (outcome, result.verdict) {
            (VmOutcome::FindsNoRoom, Verdict::Undecided)
                if result.follows_scheduler || result.best_case.verdict == Verdict::Fails =>
            {
                ("may stay down", None)
            }
            _ => describe_outcome(outcome),
        };
        RestartRow {
            lost: failed_name.clone(),
            vm: cluster.vm_name(vm),
            ran_on: name(original_host),
            runs_on: name(runs_on),
            what: description,
        }
    };
    outcomes.into_iter().map(row).collect()
}

/// The outcome for a VM, and its new host. The phrases are documented CSV values and must not change.
pub fn describe_outcome(outcome: VmOutcome) -> (&'static str, Option<HostIndex>) {
    match outcome {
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
