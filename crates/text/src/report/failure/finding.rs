//! Short labels for the result of one failure.

use headroom_assess::assess::{FailureResult, Failures};
use headroom_model::base::Status;
use headroom_model::base::words::{counted, vms};
use headroom_solver::cluster::Cluster;
use headroom_solver::survival::{Cause, FailureOutcome, Health, Verdict, VmOutcome};
use serde::{Deserialize, Serialize};

use crate::report::failure::tone;
use crate::report::levels::already_failing;

/// A short label for the result of one failure, as opposed to the status of the whole plan.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Finding {
    /// The color of the label.
    pub tone: Status,
    /// The label.
    pub text: String,
}

impl Finding {
    fn new(tone: Status, text: impl Into<String>) -> Finding {
        let text = text.into();
        Finding { tone, text }
    }

    /// "All VMs fit" or "All VMs restart".
    pub fn success(cluster: &Cluster, verb: &str) -> Finding {
        let quantifier = if cluster.sheds() { "Required" } else { "All" };
        Finding::new(Status::Ok, format!("{quantifier} VMs {verb}"))
    }

    /// Labels the best possible outcome, considering capacity, quorum and storage.
    pub fn for_best_case(failures: &Failures, outcome: &FailureOutcome) -> Finding {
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
    pub fn for_scheduler(cluster: &Cluster, result: &FailureResult) -> Finding {
        let is_certain = result.verdict == Verdict::Fails;
        let text = match result.down.len() as u64 {
            _ if result.blocker.is_some() => "No VM restarts",
            0 if result.is_overcommitted && result.best_case.verdict == Verdict::Fails => {
                return Finding::new(Status::Tight, "All start, overcommitted");
            }
            0 if result.is_overcommitted && is_certain => "Overcommits a host",
            0 if result.is_overcommitted => "May overcommit a host",
            0 if result.predicted.iter().any(|prediction| !prediction.succeeds()) => {
                "May need manual steps"
            }
            0 => return Finding::success(cluster, "restart"),
            down if is_certain => &counted(down, "VM stays down", "VMs stay down"),
            down => &format!("{} may stay down", vms(down)),
        };
        Finding::new(tone(result), text)
    }
}

/// Describes an overloaded host or an unplaced VM that exists before any failure.
pub fn existing_problem(failures: &Failures) -> Option<String> {
    already_failing(failures.assessment, failures.levels.first()?)
}
