//! Converts the result of a failure into labels and host loads for the views.

use headroom::assess::{FailureResult, Failures};
use headroom::base::Status;
use headroom::base::words::{counted, vms};
use headroom::cluster::{Cluster, Dimension, HostIndex};
use headroom::report::levels::{before_any_failure, sentence};
use headroom::settings::Effort;
use headroom::survival::{Cause, FailureOutcome, Health, Verdict, VmOutcome};
use headroom_text::report::failure::tone;
use serde::{Deserialize, Serialize};

use super::load::{Loads, PlacementChanges};

/// A short label for the result of one failure, as opposed to the status of the whole plan.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Finding {
    pub tone: Status,
    pub text: String,
}

impl Finding {
    fn new(tone: Status, text: impl Into<String>) -> Finding {
        let text = text.into();
        Finding { tone, text }
    }

    /// "All VMs fit" or "All VMs restart".
    pub(super) fn success(cluster: &Cluster, verb: &str) -> Finding {
        let quantifier = if cluster.sheds() { "Required" } else { "All" };
        Finding::new(Status::Ok, format!("{quantifier} VMs {verb}"))
    }

    /// Labels the best possible outcome, considering capacity, quorum and storage.
    pub(super) fn for_best_case(failures: &Failures, outcome: &FailureOutcome) -> Finding {
        let resource = match outcome.standing.cause() {
            Some(Cause::Data) => "Storage",
            _ => "Quorum",
        };
        let (down, verb) = match outcome.vms(VmOutcome::FindsNoRoom).count() as u64 {
            0 => ("Some VMs".to_owned(), "do"),
            1 => (vms(1), "does"),
            down => (vms(down), "do"),
        };
        match (outcome.standing.overall(), outcome.verdict) {
            (Health::Lost, _) => Finding::new(Status::Broken, format!("{resource} may be lost")),
            (_, Verdict::Fails) => Finding::new(Status::Broken, format!("{down} {verb} not fit")),
            _ if existing_problem(failures).is_some() => {
                Finding::new(Status::Broken, "Over capacity already")
            }
            (_, Verdict::Undecided) => Finding::new(Status::Unknown, format!("{down} may not fit")),
            (Health::IfElsewhere, _) => {
                Finding::new(Status::Unknown, format!("{resource} is uncertain"))
            }
            _ => Finding::success(failures.cluster(), "fit"),
        }
    }

    /// Labels the outcome that is expected from the platform's scheduler.
    pub(super) fn for_scheduler(cluster: &Cluster, result: &FailureResult) -> Finding {
        let is_certain = result.verdict == Verdict::Fails;
        let text = match result.down.len() as u64 {
            _ if result.blocker.is_some() => "No VM restarts",
            0 if result.is_overcommitted && result.best_case.verdict == Verdict::Fails => {
                return Finding::new(Status::Tight, "All start, overcommitted");
            }
            0 if result.is_overcommitted && is_certain => "Overcommits a host",
            0 if result.is_overcommitted => "May overcommit a host",
            0 if result
                .predicted
                .iter()
                .any(|prediction| !prediction.succeeds()) =>
            {
                "May need manual steps"
            }
            0 => return Finding::success(cluster, "restart"),
            down if is_certain => &counted(down, "VM stays down", "VMs stay down"),
            down => &format!("{} may stay down", vms(down)),
        };
        Finding::new(tone(result), text)
    }
}

/// Evaluates the failure of `hosts`, and retries with a larger budget if the first search is
/// undecided.
pub(super) fn evaluate_failure(failures: &Failures, hosts: &[HostIndex]) -> FailureResult {
    let result = failures.evaluate_hosts(hosts, Effort::INTERACTIVE);
    match result.best_case.verdict {
        Verdict::Undecided => failures.evaluate_hosts(hosts, Effort::QUICK),
        _ => result,
    }
}

/// Describes an overloaded host or an unplaced VM that exists before any failure.
pub(super) fn existing_problem(failures: &Failures) -> Option<String> {
    let level = failures.levels.first()?;
    before_any_failure(level).map(|_| sentence(failures.answers, level))
}

/// The loads after the restarts that the platform makes.
pub(super) fn expected_loads<'a>(failures: &Failures<'a>, result: &FailureResult) -> Loads<'a> {
    let mut changes = placement_changes(failures, &result.expected);
    if !changes.cluster_stops {
        changes.down.clone_from(&result.down);
    }
    Loads::with_changes(failures.cluster(), failures.placement, changes)
}

/// Converts a failure outcome into the placement changes that the load chart draws.
pub(super) fn placement_changes(failures: &Failures, outcome: &FailureOutcome) -> PlacementChanges {
    let (cluster, failed) = (failures.cluster(), outcome.failed.clone());
    if outcome.stops() {
        return PlacementChanges {
            down: failures.vms_on(&failed),
            failed,
            cluster_stops: true,
            ..PlacementChanges::default()
        };
    }
    let moves = outcome
        .fates
        .iter()
        .filter_map(|(vm, outcome)| match outcome {
            VmOutcome::Restarts(host) | VmOutcome::HasRoom(host) | VmOutcome::Moves(host) => {
                Some((*vm, Some(*host)))
            }
            VmOutcome::ShutDown | VmOutcome::FindsNoRoom => Some((*vm, None)),
            _ => None,
        });
    // Choose which unplaced unit to draw. Prefer the unit that the verdict names, then a unit of
    // the reported kind, then the largest.
    let reported_set = failures
        .capacity_finding()
        .filter(|set| host_numbers(&set.hosts) == host_numbers(&failed));
    let reported = reported_set.and_then(|reported| reported.left_over.first().copied());
    let reported_kind = reported.map(|unit| cluster.unit(unit).kind);
    let reported_kind = reported_kind.or(outcome.lack.as_ref().map(|shortfall| shortfall.kind));
    let misfit = outcome.left_over.iter().copied().min_by_key(|unit| {
        let memory = cluster.kind_of(*unit).restart.demand[Dimension::Memory];
        (
            Some(*unit) != reported,
            Some(cluster.unit(*unit).kind) != reported_kind,
            -memory,
        )
    });
    PlacementChanges {
        failed,
        cluster_stops: false,
        moves: moves.collect(),
        down: outcome.vms(VmOutcome::FindsNoRoom).collect(),
        misfit,
        ..PlacementChanges::default()
    }
}

/// Converts 1-based host numbers to indices, skipping hosts that are not in service.
pub(super) fn hosts_from_numbers(cluster: &Cluster, numbers: &[u32]) -> Vec<HostIndex> {
    let hosts = cluster.hosts_in_service();
    hosts
        .filter(|host| numbers.contains(&(host.0 + 1)))
        .collect()
}

/// Converts host indices to the sorted, 1-based numbers that URLs use.
pub(super) fn host_numbers(hosts: &[HostIndex]) -> Vec<u32> {
    let mut numbers: Vec<u32> = hosts.iter().map(|host| host.0 + 1).collect();
    headroom::base::sorting::sort_by_key(&mut numbers, |number| *number);
    numbers
}
