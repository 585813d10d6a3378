//! The proposed placement as a checked change. Text, scripts, the CSV and the web app all show it.

use headroom_assess::assess::Basis;
use headroom_assess::assess::failure_count::FailureCount;
use headroom_assess::migration::timeout;
use headroom_assess::scheduler::search::Search;
use headroom_model::base::problem::Problem;
use headroom_solver::cluster::{Placement, UnitIndex, VmIndex};
use headroom_solver::placement::Answer;
use serde::{Deserialize, Serialize};

use super::Analysis;
use crate::advice::change::placed;
use crate::advice::fixes::Action;
use crate::advice::fixes::no_fix::not_applied;
use crate::advice::moves::{MoveMethod, Moves, move_times, moves_towards};
use crate::advice::recommendation::record::moves_to;
use crate::advice::recommendation::{Advised, Baseline, Rejection, Route};
use crate::advice::relocation::{NoRelocation, existing_part, is_stable, provisional_hosts};
use crate::advice::transition;

/// How often the list of balancing moves is checked, each time with half as many.
const MAX_BALANCING_ATTEMPTS: usize = 4;

/// The purpose of a change of placement.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum PlacementGoal {
    /// Pass every check with few moves.
    Fewest,
    /// The same, but if that takes no move, even out the load by live migration.
    Rebalance,
}

/// Why no change of placement is proposed.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Unchanged {
    /// The checks that depend on the placement pass, and no move was found that repairs a soft rule.
    NotNeeded,
    /// No placement has the capacity.
    Impossible,
    /// The search found no better placement that moves can reach.
    NotFound,
    /// The best placement that was found would do harm.
    Rejected(Rejection),
    /// The moves belong to a fix, and are safe only together with its other steps.
    NeedsFix,
    /// The moves could not be applied to the plan.
    Invalid(Box<Problem>),
}

impl Analysis<'_> {
    /// Where the VMs should run. `None` if the plan has errors.
    pub(super) fn placement_change(
        &self,
        goal: PlacementGoal,
    ) -> Option<Result<&Advised, &Unchanged>> {
        let baseline = Baseline::new(self.plan(), self.assessment()?, self.effort);
        let fewest = self
            .cached("fewest_moves", &self.results.fewest_moves, || self.required_change(baseline));
        if goal == PlacementGoal::Fewest || !matches!(fewest, Err(Unchanged::NotNeeded)) {
            return Some(fewest.as_ref());
        }
        Some(
            self.cached("rebalance", &self.results.rebalance, || {
                rebalance(self, baseline).ok_or(Unchanged::NotNeeded)
            })
            .as_ref(),
        )
    }

    /// The moves of the fix if it has any, so that every output lists the same.
    fn required_change(&self, baseline: Baseline) -> Result<Advised, Unchanged> {
        if baseline.assessment.summary().concerns().next().is_some()
            && let Some(fix) = self.recovery().moving_action()
        {
            return moves_of_fix(baseline, fix);
        }
        let Baseline { plan, assessment, effort } = baseline;
        match (assessment.basis, &assessment.best_placement.planned) {
            (Basis::Planned, Answer::Placed(planned)) => {
                return advise(baseline, &planned.placement, None);
            }
            (Basis::Planned, Answer::Impossible(_)) => return Err(Unchanged::Impossible),
            (Basis::Planned, Answer::Undecided) => return Err(Unchanged::NotFound),
            (Basis::Given, _) if assessment.placement_passes() => {
                let repair = || {
                    self.results.shared.relocation(plan, assessment.cluster.failures, effort).ok()
                };
                let found = assessment.breaks_soft_rule_now().then(repair).flatten();
                let change =
                    found.and_then(|found| advise(baseline, &found.placement, found.moves).ok());
                return change.ok_or(Unchanged::NotNeeded);
            }
            _ => {}
        }
        let search = |failures| self.results.shared.relocation(plan, failures, effort);
        let found = match assessment.best_placement.planned {
            Answer::Impossible(_) if assessment.cluster.apart.is_empty() => {
                Err(NoRelocation::Impossible)
            }
            _ => search(assessment.cluster.failures),
        };
        let must_move = assessment.is_placement_known()
            && (assessment.basis != Basis::Given
                || assessment.cluster.breaks_rules()
                || !assessment.runs_without_failure());
        // A VM on an unavailable, forbidden or overloaded host must leave, whatever fails later.
        match found.or_else(|cause| must_move.then(|| search(0).ok()).flatten().ok_or(cause)) {
            Ok(found) => advise(baseline, &found.placement, found.moves),
            Err(NoRelocation::Impossible) => Err(Unchanged::Impossible),
            Err(_) => Err(Unchanged::NotFound),
        }
    }
}

/// The moves of a fix, checked without its other steps.
fn moves_of_fix(baseline: Baseline, fix: &Action) -> Result<Advised, Unchanged> {
    let (cluster, after) = (&baseline.assessment.cluster, &fix.then.assessment);
    let placement = existing_part(cluster, &after.cluster, &after.placement);
    if !is_permitted(baseline, &placement) {
        return Err(Unchanged::NeedsFix);
    }
    let mut placements = fix.placements();
    let moves = match (placements.next(), placements.next()) {
        (Some(moved), None) if Placement::given(&moved.cluster) == Placement::given(cluster) => {
            moved.moves.clone()
        }
        _ => None,
    };
    match advise(baseline, &placement, moves) {
        Err(Unchanged::Rejected(_)) => Err(Unchanged::NeedsFix),
        change => change,
    }
}

/// Whether each VM that moves may already leave its host, and run on the new one.
fn is_permitted(baseline: Baseline, placement: &Placement) -> bool {
    let cluster = &baseline.assessment.cluster;
    let is_bound = |vm: &VmIndex| baseline.plan.vms[cluster.vms[*vm].group].is_bound();
    cluster.unit_indices().all(|index| {
        let unit = cluster.unit(index);
        let Some(host) = placement.host_of(index).filter(|host| unit.current_host() != Some(*host))
        else {
            return true;
        };
        cluster.host(host).in_service
            && cluster.is_allowed(&cluster.kind_of(index).running, host)
            && (unit.current_host().is_none() || !unit.vms.iter().any(is_bound))
    })
}

/// Evens out the load, as far as that makes no answer worse.
fn rebalance(analysis: &Analysis, baseline: Baseline) -> Option<Advised> {
    let Baseline { plan, assessment, effort } = baseline;
    let (cluster, times) =
        (&assessment.cluster, move_times(&assessment.cluster, &assessment.migration));
    let overruns = timeout::overruns(plan, &assessment.migration);
    let moves_live = |unit: UnitIndex| {
        let mut groups = cluster.unit(unit).vms.iter().map(|vm| cluster.vms[*vm].group);
        times[unit].way == MoveMethod::Live
            && groups.all(|group| overruns.iter().all(|overrun| overrun.group != group))
    };
    let stays = |placement: &Placement| is_stable(&assessment.simulator, cluster, placement);
    let moves = Search::new(&assessment.simulator, cluster, effort)
        .requiring(&stays)
        .rebalance(&moves_live);
    // The first moves even out the most, so fewer of them may do no harm where all do.
    let mut count = moves.len();
    for _ in 0..MAX_BALANCING_ATTEMPTS {
        let mut placement = assessment.placement.clone();
        for (unit, host) in moves.get(..count).filter(|moves| !moves.is_empty())? {
            placement.0[*unit] = Some(*host);
        }
        let route = moves_towards(cluster, &placement, &assessment.migration);
        if let Ok(change) = advise(baseline, &placement, route)
            && change.route().is_some()
            && keeps_answers(analysis, &change)
        {
            return Some(change);
        }
        count /= 2;
    }
    None
}

/// Whether the status, the headroom and the count of failures are at least as good after a change.
fn keeps_answers(analysis: &Analysis, change: &Advised) -> bool {
    let (plan, after) = (change.plan(), change.assessment());
    let keeps_headroom = || {
        let headroom = analysis.overview().and_then(|overview| overview.headroom());
        let vms = headroom.map_or(0, |headroom| headroom.vms);
        vms == 0 || after.additions_up_to(plan, vms) == vms
    };
    change.after().status >= change.before().status
        && keeps_headroom()
        && FailureCount::new(plan, after).count()
            >= analysis
                .assessment()
                .and_then(|assessment| analysis.count_failures(assessment).count())
}

fn advise(
    baseline: Baseline,
    placement: &Placement,
    moves: Option<Moves>,
) -> Result<Advised, Unchanged> {
    let Baseline { plan, assessment, .. } = baseline;
    let cluster = &assessment.cluster;
    let checked = baseline
        .check(moves_to(plan, cluster, placement))
        .map_err(|error| Unchanged::Invalid(Box::new(not_applied(&error))))?;
    let route = match moves {
        Some(moves) => Some(Route::new(plan.clone(), assessment.clone(), moves)),
        None if assessment.basis == Basis::Planned => None,
        // A VM without a known host counts as being on its proposed one.
        None => transition::route(
            placed(plan, cluster, &provisional_hosts(cluster, placement)),
            checked.plan(),
        ),
    };
    checked.with_route(route).advise().map_err(Unchanged::Rejected)
}
