//! The JSON form of the moves that make a cluster safe.

use headroom_analysis::advice::moves::{Advice, Move, MoveMethod, Moves as Found, Proof};
use headroom_analysis::analysis::overview::{Overview, ProposedMove};
use headroom_solver::cluster::Cluster;
use serde::Serialize;

use super::number::Number;
use super::reason::Impossible;

/// The moves that make the cluster safe.
#[derive(Debug, Clone, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
pub struct Moves {
    /// `none`, `found`, `impossible`, `undecided` or `unknownHosts`. With `impossible`, any steps listed give every
    /// VM a host. `none` means that no move is needed, and `unknownHosts` that the current placement is incomplete.
    pub verdict: &'static str,
    /// The moves, each of which fits when its turn comes. A VM may move twice.
    pub steps: Vec<Step>,
    /// Moves that no order was found for.
    pub without_order: Vec<Step>,
    /// A proved lower bound on the number of moves.
    pub moves_at_least: u32,
    /// The proof of `movesAtLeast`.
    pub proof: Option<MovesProof>,
    /// All migrations one after another.
    pub total_seconds: Number,
    /// The longest downtime of any VM. `None` if it depends on the memory of a GPU.
    pub longest_downtime_seconds: Option<Number>,
    /// The failure that no placement survives.
    pub refutation: Option<Impossible>,
}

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

/// Why fewer moves are not enough.
#[derive(Debug, Clone, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(tag = "kind", rename_all = "camelCase")]
pub enum MovesProof {
    /// A VM stays down after a failure, or a rule is broken.
    NotSafe,
    /// VMs must leave hosts that are overloaded or not allowed.
    Mending,
    /// VMs must move to free capacity for this one.
    Room { vm: String, places: u32 },
    /// Every way was tried.
    Tried { placements: Number },
}

impl Moves {
    pub(super) fn new(cluster: &Cluster, advice: &Advice) -> Moves {
        let empty = Moves {
            verdict: "none",
            steps: Vec::new(),
            without_order: Vec::new(),
            moves_at_least: 0,
            proof: None,
            total_seconds: Number::count(0),
            longest_downtime_seconds: Some(Number::count(0)),
            refutation: None,
        };
        match advice.clone() {
            Advice::Safe => empty,
            Advice::NotKnown { .. } => Moves { verdict: "unknownHosts", ..empty },
            Advice::Impossible(refutation) => Moves {
                verdict: "impossible",
                refutation: Some(Impossible::new(cluster, &refutation)),
                ..empty
            },
            Advice::NotFound { at_least, proof } => Moves {
                verdict: "undecided",
                moves_at_least: at_least,
                proof: MovesProof::new(cluster, proof),
                ..empty
            },
            Advice::Moves(moves) => Moves::solution(cluster, &moves),
        }
    }

    fn solution(cluster: &Cluster, solution: &Found) -> Moves {
        let convert_steps =
            |moves: &[Move]| moves.iter().map(|step| Step::new(cluster, step)).collect();
        Moves {
            verdict: match solution.refuted {
                None => "found",
                Some(_) => "impossible",
            },
            steps: convert_steps(&solution.steps),
            without_order: convert_steps(&solution.stuck),
            moves_at_least: solution.at_least,
            proof: MovesProof::new(cluster, solution.proof),
            total_seconds: Number::seconds(solution.total),
            longest_downtime_seconds: solution.longest_downtime().map(Number::seconds),
            refutation: solution
                .refuted
                .as_ref()
                .map(|refutation| Impossible::new(cluster, refutation)),
        }
    }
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

impl MovesProof {
    fn new(cluster: &Cluster, proof: Proof) -> Option<MovesProof> {
        match proof {
            Proof::Nothing => None,
            Proof::NotSafe => Some(MovesProof::NotSafe),
            Proof::Mending => Some(MovesProof::Mending),
            Proof::Room { unit, places } => {
                Some(MovesProof::Room { vm: cluster.unit_name(unit), places })
            }
            Proof::Tried { placements } => {
                Some(MovesProof::Tried { placements: Number::count(placements) })
            }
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
