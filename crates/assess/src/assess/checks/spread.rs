//! Repeats the capacity and restart checks for an even spread, if the plan has no current placement.
//!
//! The cluster may not actually use the proposed placement, so a check that passes only with that
//! placement is unconfirmed.
//!
//! Invariant: an even spread can make a check unconfirmed, but never makes one fail.

use headroom_model::model::{CheckKind, Plan};
use headroom_model::settings::Effort;
use headroom_solver::cluster::Placement;
use headroom_solver::survival::{self, Level, Verdict};

use super::{Check, CheckState, capacity, restart};
use crate::assess::{Answers, Basis};
use crate::scheduler::{CheckedPlacement, RestartCheck, RestartState, even_spread};

/// An even spread that does not pass a check.
#[derive(Debug, Clone, PartialEq)]
pub(super) struct FailedSpread {
    /// The even spread. `None` if the VMs do not fit that way.
    pub(super) placement: Option<Placement>,
    /// The unconfirmed result that replaces the passing one.
    pub(super) check: Check,
    /// The capacity and restart results of `placement`.
    pub(super) results: Option<(Vec<Level>, RestartCheck)>,
    /// See [`doubted_restart`].
    pub(super) restart: Option<Check>,
}

/// Tests an even spread. Returns `None` if it passes, or if testing it cannot change the verdict.
pub(super) fn check(
    plan: &Plan,
    answers: &Answers,
    checked: &[CheckedPlacement],
) -> Option<FailedSpread> {
    let (cluster, target) = (&answers.cluster, answers.target());
    if answers.basis != Basis::Planned || target == 0 || answers.capacity().0 == Verdict::Fails {
        return None;
    }
    let placement = even_spread(cluster);
    let mut results = None;
    let concern = match &placement {
        Some(spread) if *spread == answers.placement => return None,
        Some(spread) => {
            let (check, spread_answers) = first_concern(plan, answers, spread, checked)?;
            results = Some((spread_answers.levels, spread_answers.restart));
            check
        }
        None => Check::new(CheckKind::Capacity, CheckState::Fail, "Some VMs fit on no host."),
    };
    let check = Check::new(
        concern.kind,
        CheckState::Unconfirmed,
        format!("{} This assumes that the VMs are spread evenly.", concern.finding),
    )
    .and(
        "The proposed placement passes this check, so adopt it or enter the current host of each \
         VM.",
    );
    Some(FailedSpread {
        placement,
        results,
        restart: doubted_restart(plan, answers),
        check: Check { effect: concern.effect, vm: concern.vm, ..check },
    })
}

/// The unconfirmed result that replaces a failed restart check, if the start order is unknown.
///
/// The proposed placement is then only one of many that have the capacity. It fails in every order,
/// but the next one may not, so it must not decide the status.
fn doubted_restart(plan: &Plan, answers: &Answers) -> Option<Check> {
    if answers.restart.state != RestartState::Fail || !answers.simulator.assumes_start_order() {
        return None;
    }
    let mut doubted = answers.clone();
    doubted.restart.state = RestartState::Unconfirmed;
    Some(restart::check(plan, &doubted))
}

/// Runs the capacity and restart checks for `placement`. Returns the first that does not pass, with
/// the results for that placement.
fn first_concern(
    plan: &Plan,
    answers: &Answers,
    placement: &Placement,
    checked: &[CheckedPlacement],
) -> Option<(Check, Answers)> {
    // The effort is fixed, because longer searches for the tested placement do not repeat this one.
    let effort = Effort { counts: false, ..Effort::thorough(plan).to_decide(plan) };
    let mut spread_answers = answers.clone();
    spread_answers.placement.clone_from(placement);
    spread_answers.levels =
        vec![survival::level(&spread_answers.placement_state(), spread_answers.target(), effort)];
    spread_answers.restart = CheckedPlacement::find(checked, placement)
        .unwrap_or_else(|| answers.simulator.check(&answers.cluster, placement));
    let checks = [
        capacity::check(&spread_answers, &spread_answers.levels),
        restart::check(plan, &spread_answers),
    ];
    checks
        .into_iter()
        .find(|check| !check.state.is_acceptable())
        .map(|check| (check, spread_answers))
}
