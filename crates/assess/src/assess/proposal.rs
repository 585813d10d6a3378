//! Chooses the proposed placement of a plan that has no current one.

use crate::cluster::{Cluster, Placement, Planned};
use crate::placement::Answer;
use crate::scheduler::search::Search;
use crate::scheduler::{RestartCheck, Simulator, even_spread};
use crate::settings::Effort;
use crate::survival::{self, PlacementState, Verdict};

/// Replaces the solver's answer with a placement that passes, and returns its restart check. If
/// none is found, the even spread takes precedence wherever it has the capacity.
///
/// A plan with current hosts is checked on those, and keeps the solver's answer.
pub(super) fn prefer_passing(
    simulator: &Simulator,
    cluster: &Cluster,
    answer: Answer,
    effort: Effort,
) -> (Answer, Option<RestartCheck>) {
    let solved = match &answer {
        _ if cluster.units.iter().any(|unit| unit.current_host().is_some()) => {
            return (answer, None);
        }
        Answer::Impossible(_) => return (answer, None),
        Answer::Undecided => None,
        Answer::Placed(planned) => Some(&planned.placement),
    };
    let survives = |placement: &Placement| {
        survival::survives(&PlacementState::new(cluster, placement), cluster.failures, effort)
            == Verdict::Survives
    };
    let (placement, restart) = match Search::new(simulator, cluster, effort).place(solved, None) {
        Some(found) => (Some(found.placement), Some(found.restart)),
        None => (even_spread(cluster).filter(survives), None),
    };
    match placement.filter(|placement| Some(placement) != solved) {
        Some(placement) => {
            (Answer::Placed(Planned { placement, spares: Vec::new(), by_theorem: false }), restart)
        }
        None => (answer, restart),
    }
}
