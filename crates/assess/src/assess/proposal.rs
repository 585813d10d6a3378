//! Chooses the proposed placement of a plan that has no current one.

use headroom_model::settings::Effort;
use headroom_solver::cluster::{Cluster, Placement, Planned};
use headroom_solver::placement::Answer;
use headroom_solver::survival::{self, PlacementState, Verdict};

use crate::scheduler::search::Search;
use crate::scheduler::{CheckedPlacement, Simulator, even_spread};

/// Replaces the solver's answer with a placement that passes. If none is found, the even spread takes
/// precedence wherever it has the capacity. An undecided answer gives way to it only in the last attempt.
///
/// A plan with current hosts is checked on those, and keeps the solver's answer.
pub(super) fn prefer_passing(
    simulator: &Simulator,
    cluster: &Cluster,
    answer: Answer,
    checked: &mut Vec<CheckedPlacement>,
    effort: Effort,
    is_last_attempt: bool,
) -> Answer {
    let solved = match &answer {
        _ if cluster.units.iter().any(|unit| unit.current_host().is_some()) => return answer,
        Answer::Impossible(_) => return answer,
        Answer::Undecided => None,
        Answer::Placed(planned) => Some(&planned.placement),
    };
    // The search starts with the even spread, and the verdict needs its check in any case.
    let spread = even_spread(cluster);
    if let Some(placement) = spread.clone()
        && CheckedPlacement::find(checked, &placement).is_none()
    {
        checked.push(CheckedPlacement { restart: simulator.check(cluster, &placement), placement });
    }
    let survives = |placement: &Placement| {
        survival::survives(&PlacementState::new(cluster, placement), cluster.failures, effort)
            == Verdict::Survives
    };
    let placement =
        match Search::new(simulator, cluster, effort).knowing(checked).place(solved, None) {
            Some(found) => {
                checked.push(CheckedPlacement {
                    placement: found.placement.clone(),
                    restart: found.restart,
                });
                Some(found.placement)
            }
            None if solved.is_none() && !is_last_attempt => None,
            None => spread.filter(survives),
        };
    match placement.filter(|placement| Some(placement) != solved) {
        Some(placement) => {
            Answer::Placed(Planned { placement, spares: Vec::new(), by_theorem: false })
        }
        None => answer,
    }
}
