//! Fits a rolling update into maintenance windows, and finds moves that avoid its shutdowns.
//!
//! The waves are divided among maintenance windows by next fit.
//!
//! Invariant: a wave is never split across windows.

use std::time::Duration;

use headroom_assess::migration::schedule::{RollingUpdate, ShutdownReason, rolling_update};
use headroom_model::model::Plan;
use headroom_model::settings::EffectiveOperations;
use headroom_model::settings::ranges::Range;

use super::Analysis;
use crate::advice::moves::{MoveMethod, Moves};

/// Whether a rolling update fits the plan's maintenance window.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct WindowFit {
    /// The length of the window.
    pub length: Duration,
    /// Whether the likely duration fits, and no wave overloads the CPUs.
    pub fits: bool,
    /// The same for the upper end of the duration's range.
    pub fits_range: bool,
    /// Whether the likely duration fits, whatever the CPU load.
    pub time_fits: bool,
    /// The same for the upper end of its range.
    pub time_fits_range: bool,
    /// The number of windows that the waves need. `None` if one wave is longer than the window.
    pub windows: Option<u32>,
}

impl WindowFit {
    pub(super) fn new(
        plan: &Plan,
        update: &RollingUpdate,
        total: &Range,
        has_cpu: bool,
    ) -> Option<WindowFit> {
        let length = Duration::from_secs(u64::from(plan.operations.window_minutes?) * 60);
        let waves = update.schedule.lanes.chunk_by(|lane, next| lane.wave == next.wave);
        let wave_boundaries: Vec<Duration> =
            waves.map(|lanes| lanes[0].start).chain([update.schedule.total]).collect();
        // Next-fit packing. A wave that overruns the current window starts a new one.
        let packed = wave_boundaries.windows(2).try_fold(
            (1, Duration::ZERO),
            |(windows, window_start), wave| {
                if wave[1].saturating_sub(window_start) <= length {
                    Some((windows, window_start))
                } else {
                    (wave[1].saturating_sub(wave[0]) <= length).then_some((windows + 1, wave[0]))
                }
            },
        );
        let time_fits = update.schedule.total <= length;
        let time_fits_range = total.high.is_some_and(|high| high <= length);
        Some(WindowFit {
            length,
            fits: time_fits && has_cpu,
            fits_range: time_fits_range && has_cpu,
            time_fits,
            time_fits_range,
            windows: packed.map(|(windows, _)| windows),
        })
    }
}

/// Live migrations after which the update shuts down no VM for lack of capacity.
pub(super) fn preparation(analysis: &Analysis, update: &RollingUpdate) -> Option<Moves> {
    let lacks_capacity = |update: &RollingUpdate| {
        update
            .waves
            .iter()
            .flat_map(|wave| &wave.down)
            .any(|(_, reason)| *reason == ShutdownReason::NoRoom)
    };
    if !lacks_capacity(update) || !analysis.assessment()?.is_placement_known() {
        return None;
    }
    let moves = &analysis.overview()?.placement().ok()?.route()?.moves;
    let cluster = &analysis.assessment()?.cluster;
    let is_live =
        moves.stuck.is_empty() && moves.steps.iter().all(|step| step.time.way == MoveMethod::Live);
    let prepared = rolling_update(
        analysis.plan(),
        cluster,
        &moves.leads_to(cluster),
        EffectiveOperations::from_plan(analysis.plan()).hosts_at_once.value,
        &|_, _, _| None,
        analysis.effort(),
    );
    (is_live && !lacks_capacity(&prepared)).then(|| moves.clone())
}
