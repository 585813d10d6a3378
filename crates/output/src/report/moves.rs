//! The JSON form of the moves that make a cluster safe.

use headroom_analysis::advice::moves::{Move, MoveMethod};
use headroom_analysis::analysis::overview::{Overview, ProposedMove};
use headroom_solver::cluster::Cluster;
use serde::Serialize;

use super::number::Number;

/// One migration.
#[derive(Debug, Clone, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
pub struct Step {
    /// The VMs that move together.
    pub vms: Vec<String>,
    /// The source host.
    pub from: String,
    /// The target host.
    pub to: String,
    /// `live`, `quick`, `start` (its host is off), `restart` (the new host has another processor) or `unknown`.
    pub way: &'static str,
    /// How long it takes.
    pub seconds: Option<Number>,
    /// The downtime of a VM.
    pub downtime_seconds: Option<Number>,
}

impl Step {
    fn new(cluster: &Cluster, step: &Move) -> Step {
        let vms = cluster.unit(step.unit).vms.iter();
        Step {
            vms: vms.map(|vm| cluster.vm_name(*vm)).collect(),
            from: cluster.host_name(step.from),
            to: cluster.host_name(step.to),
            way: match step.time.way {
                MoveMethod::Live => "live",
                MoveMethod::Quick => "quick",
                MoveMethod::Start => "start",
                MoveMethod::Restart => "restart",
                MoveMethod::Unknown => "unknown",
            },
            seconds: step.time.total.map(Number::seconds),
            downtime_seconds: step.time.downtime.map(Number::seconds),
        }
    }
}

/// The recommended moves, and the status that they lead to.
#[derive(Debug, Clone, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct CheckedMoves {
    /// The status after the moves, as in `summary.status`.
    pub status: &'static str,
    /// The moves in order. Empty if none is needed, none helps, or the current hosts are unknown.
    pub steps: Vec<Step>,
}

impl CheckedMoves {
    pub(super) fn new(overview: Overview) -> CheckedMoves {
        let moves = overview.moves().into_iter().map(ProposedMove::step);
        let steps: Vec<Step> = moves.map(|(cluster, step)| Step::new(cluster, step)).collect();
        let status =
            if steps.is_empty() { overview.status() } else { overview.status_after_moves() };
        CheckedMoves { status: status.key(), steps }
    }
}
