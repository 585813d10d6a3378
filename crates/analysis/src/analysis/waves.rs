//! Runs all checks for the waves of a rolling update, and finds the alternatives to its schedule.

use std::time::Duration;

use super::Analysis;
use super::wave_verdicts::WaveVerdicts;
use crate::advice::moves::{Advice, MoveMethod, Moves};
use crate::assess::Answers;
use crate::cluster::{HostIndex, Placement};
use crate::migration::schedule::{PatchNight, WaveConcern, WhyDown, rolling_update};
use crate::model::{CheckKind, Plan};
use crate::settings::ranges::Range;
use crate::settings::{Effort, OperationsInForce};

/// Whether a rolling update fits the plan's maintenance window.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub struct WindowFit {
    /// The length of the window.
    pub length: Duration,
    /// Whether the likely duration fits.
    pub fits: bool,
    /// Whether the upper end of its range fits too.
    pub fits_range: bool,
    /// The windows that the waves need. `None`: one wave is longer than the window.
    pub windows: Option<u32>,
}

impl WindowFit {
    pub(super) fn new(plan: &Plan, update: &PatchNight, total: &Range) -> Option<WindowFit> {
        let length = Duration::from_secs(u64::from(plan.operations.window_minutes?) * 60);
        let waves = update
            .schedule
            .lanes
            .chunk_by(|one, next| one.wave == next.wave);
        let starts: Vec<Duration> = waves
            .map(|lanes| lanes[0].start)
            .chain([update.schedule.total])
            .collect();
        let packed = starts
            .windows(2)
            .try_fold((1, Duration::ZERO), |(windows, opened), wave| {
                if wave[1].saturating_sub(opened) <= length {
                    Some((windows, opened))
                } else {
                    (wave[1].saturating_sub(wave[0]) <= length).then_some((windows + 1, wave[0]))
                }
            });
        Some(WindowFit {
            length,
            fits: update.schedule.total <= length,
            fits_range: total.high.is_some_and(|high| high <= length),
            windows: packed.map(|(windows, _)| windows),
        })
    }
}

/// The function that runs all checks for a wave.
pub(super) fn check<'a>(
    plan: &'a Plan,
    answers: &'a Answers,
    effort: Effort,
) -> impl Fn(&[HostIndex], &Placement, u32) -> Option<WaveConcern> {
    let verdicts = WaveVerdicts::new(plan, answers, effort);
    move |hosts, placement, failures| {
        let summary = match verdicts.summary(hosts, placement, failures) {
            Ok(summary) => summary,
            Err(problem) => return Some(WaveConcern::new(problem.cause, false)),
        };
        let by_placement = summary
            .concerns()
            .all(|check| check.kind == CheckKind::Restart);
        let before = answers
            .spread_concern()
            .filter(|_| failures == answers.target());
        let check = summary.concerns().next().or(before)?;
        Some(WaveConcern::new(
            check.finding.clone(),
            by_placement && before.is_none(),
        ))
    }
}

/// The schedule with waves of at most this many hosts.
pub(super) fn schedule(
    plan: &Plan,
    answers: &Answers,
    hosts: Option<u32>,
    effort: Effort,
) -> PatchNight {
    rolling_update(
        plan,
        &answers.cluster,
        &answers.placement,
        hosts,
        &check(plan, answers, effort),
        effort,
    )
}

/// Live migrations after which the update shuts down no VM for lack of capacity.
pub(super) fn preparation(analysis: &Analysis, update: &PatchNight) -> Option<Moves> {
    let lacks_capacity = |update: &PatchNight| {
        update
            .waves
            .iter()
            .flat_map(|wave| &wave.down)
            .any(|(_, why)| *why == WhyDown::NoRoom)
    };
    let Advice::Moves(moves) = lacks_capacity(update).then(|| analysis.moves())?? else {
        return None;
    };
    let moves = analysis
        .moves_for_checks()
        .map_or(moves, |(_, moves)| moves);
    let cluster = &analysis.answers()?.cluster;
    let is_live = moves.stuck.is_empty()
        && moves
            .steps
            .iter()
            .all(|step| step.time.way == MoveMethod::Live);
    let prepared = rolling_update(
        analysis.plan(),
        cluster,
        &moves.leads_to(cluster),
        OperationsInForce::of(analysis.plan()).hosts_at_once.value,
        &|_, _, _| None,
        analysis.effort(),
    );
    (is_live && !lacks_capacity(&prepared)).then(|| moves.clone())
}
