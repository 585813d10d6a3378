//! Detects that QEMU's loop makes no progress, so that its simulation can stop early.
//!
//! That is the case if its state repeats, which Brent's cycle detection finds, or if pending memory
//! shrinks at a falling rate that is too low for the remaining passes.
//!
//! Invariant: a cycle is reported only if the whole `LoopState` recurs, to within a byte. The test
//! of the rate is an extrapolation from three passes, not a proof.

/// The state that determines the next passes.
#[derive(Clone, Copy)]
pub(super) struct LoopState {
    /// The bytes that are still to be sent.
    pub(super) pending: f64,
    /// The bytes that the bandwidth cap still allows.
    pub(super) quota: f64,
    pub(super) throttle_percent: u32,
    /// The ratio of delta compression.
    pub(super) delta_ratio: f64,
}

/// The history of earlier passes that is needed to detect a stall.
pub(super) struct StallDetector {
    /// The state after pass 1, 2, 4, and so on. A cycle eventually returns to it.
    checkpoint: LoopState,
    previous_pending: f64,
    /// The change in pending bytes in each of the last two passes, latest first.
    recent_changes: [f64; 2],
}

impl StallDetector {
    /// Before the first pass.
    pub(crate) const INITIAL: StallDetector = StallDetector {
        checkpoint: LoopState {
            pending: f64::INFINITY,
            quota: 0.0,
            throttle_percent: 0,
            delta_ratio: 0.0,
        },
        previous_pending: 0.0,
        recent_changes: [0.0; 2],
    };

    /// Records the state after `passes` passes. Returns whether it equals the checkpoint, to within
    /// a byte.
    #[inline(always)]
    pub(crate) fn detects_cycle(&mut self, state: LoopState, passes: u32) -> bool {
        let checkpoint = self.checkpoint;
        if passes.is_power_of_two() {
            self.checkpoint = state;
        }
        (state.pending - checkpoint.pending).abs() < 1.0
            && (state.quota - checkpoint.quota).abs() < 1.0
            && state.throttle_percent == checkpoint.throttle_percent
            && state.delta_ratio == checkpoint.delta_ratio
    }

    /// Records the pending bytes, and returns the most that they can shrink per pass from now on.
    /// That is infinite if the change per pass grew within the last three passes.
    pub(crate) fn max_shrink_per_pass(&mut self, pending: f64) -> f64 {
        let [previous, oldest] = self.recent_changes;
        let latest = (self.previous_pending - pending).abs();
        self.previous_pending = pending;
        self.recent_changes = [latest, previous];
        if latest <= previous && previous <= oldest { latest } else { f64::INFINITY }
    }
}
