//! The labels and host loads with which the views show the result of a failure.

use headroom::assess::{FailureResult, Failures};
use headroom::base::Status;
use headroom::base::words::{counted, vms};
use headroom::cluster::{Cluster, Dimension, HostIndex};
use headroom::report::levels::{before_any_failure, sentence};
use headroom::settings::Effort;
use headroom::survival::{Cause, FailureOutcome, Health, Verdict, VmOutcome};
use headroom_text::report::failure::tone;
use serde::{Deserialize, Serialize};

use super::load::{Changes, Loads};

/// The result of one failure in a few words. It is never the status of a plan.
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
        let which = if cluster.sheds() { "Required" } else { "All" };
        Finding::new(Status::Ok, format!("{which} VMs {verb}"))
    }

    /// The result for capacity, quorum and storage.
    pub(super) fn fit(failures: &Failures, outcome: &FailureOutcome) -> Finding {
        let resource = match outcome.standing.cause() {
            Some(Cause::Data) => "Storage",
            _ => "Quorum",
        };
        let (down, does) = match outcome.vms(VmOutcome::FindsNoRoom).count() as u64 {
            0 => ("Some VMs".to_owned(), "do"),
            1 => (vms(1), "does"),
            down => (vms(down), "do"),
        };
        match (outcome.standing.footing(), outcome.verdict) {
            (Health::Lost, _) => Finding::new(Status::Broken, format!("{resource} may be lost")),
            (_, Verdict::Fails) => Finding::new(Status::Broken, format!("{down} {does} not fit")),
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

    /// What the platform does.
    pub(super) fn scheduled(cluster: &Cluster, result: &FailureResult) -> Finding {
        let is_certain = result.verdict == Verdict::Fails;
        let text = match result.down.len() as u64 {
            _ if result.blocker.is_some() => "No VM restarts",
            0 if result.is_overcommitted && result.best_case.verdict == Verdict::Fails => {
                return Finding::new(Status::Tight, "All start, overcommitted");
            }
            0 if result.is_overcommitted && is_certain => "Overcommits a host",
            0 if result.is_overcommitted => "May overcommit a host",
            0 if result.predicted.iter().any(|one| !one.succeeds()) => "May need manual steps",
            0 => return Finding::success(cluster, "restart"),
            down if is_certain => &counted(down, "VM stays down", "VMs stay down"),
            down => &format!("{} may stay down", vms(down)),
        };
        Finding::new(tone(result), text)
    }
}

/// Evaluates a failure. A short search that decides nothing is followed by a longer one.
pub(super) fn evaluate(failures: &Failures, hosts: &[HostIndex]) -> FailureResult {
    let result = failures.of_hosts(hosts, Effort::INTERACTIVE);
    match result.best_case.verdict {
        Verdict::Undecided => failures.of_hosts(hosts, Effort::QUICK),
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
    let mut changes = changes(failures, &result.expected);
    if !changes.stops {
        changes.down.clone_from(&result.down);
    }
    Loads::after(failures.cluster(), failures.placement, changes)
}

/// What an outcome changes in the placement.
pub(super) fn changes(failures: &Failures, outcome: &FailureOutcome) -> Changes {
    let (cluster, failed) = (failures.cluster(), outcome.failed.clone());
    if outcome.stops() {
        return Changes {
            down: failures.vms_on(&failed),
            failed,
            stops: true,
            ..Changes::default()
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
    // The VM that the verdict names is the one to draw.
    let named = failures
        .named_by_capacity()
        .filter(|named| numbers(&named.hosts) == numbers(&failed));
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
    Changes {
        failed,
        stops: false,
        moves: moves.collect(),
        down: outcome.vms(VmOutcome::FindsNoRoom).collect(),
        misfit,
        ..Changes::default()
    }
}

/// The hosts in service among these numbers, which start at 1.
pub(super) fn hosts(cluster: &Cluster, numbers: &[u32]) -> Vec<HostIndex> {
    let hosts = cluster.hosts_in_service();
    hosts
        .filter(|host| numbers.contains(&(host.0 + 1)))
        .collect()
}

/// The numbers of hosts in addresses, which start at 1.
pub(super) fn numbers(hosts: &[HostIndex]) -> Vec<u32> {
    let mut numbers: Vec<u32> = hosts.iter().map(|host| host.0 + 1).collect();
    headroom::base::sorting::sort_by_key(&mut numbers, |number| *number);
    numbers
}
