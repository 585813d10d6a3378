//! Finds the rate of a memory copy from its progress.
//!
//! A copy skips empty pages, which takes time and sends almost nothing. Its average rate is therefore
//! too low for a guest that is mostly empty. The stretches that skip weigh little in a median by the
//! amount sent.

use std::time::Duration;

use headroom_model::base::sorting::sort_by;
use headroom_model::units::{ByteRate, Memory};

use super::time::Time;

/// Times have whole seconds, and amounts a tenth of a GiB, so a smaller stretch is too inexact.
const MIN_TIME: Duration = Duration::from_secs(4);
const MIN_SENT: Memory = Memory::from_mib(400);

/// The stretches of a copy so far.
#[derive(Default)]
pub(super) struct Progress {
    /// The start of the current stretch, and the amount sent until then.
    start: Option<(Time, Memory)>,
    /// The bytes and the bytes per second of each completed one.
    stretches: Vec<(f64, f64)>,
}

impl Progress {
    /// Records that this amount had been sent at a time.
    pub(super) fn add(&mut self, time: Time, sent: Memory) {
        let (start, before) = *self.start.get_or_insert((time, sent));
        let (length, amount) = (start.until(time).unwrap_or_default(), sent.minus(before));
        if length >= MIN_TIME && amount >= MIN_SENT {
            self.stretches.push((amount.bytes(), amount.bytes() / length.as_secs_f64()));
            self.start = Some((time, sent));
        }
    }

    /// The rate at which at least half of the memory was sent. It takes two stretches.
    pub(super) fn rate(mut self) -> Option<ByteRate> {
        sort_by(&mut self.stretches, |a, b| b.1.total_cmp(&a.1));
        let mut half = self.stretches.iter().map(|(bytes, _)| bytes).sum::<f64>() / 2.0;
        let (_, rate) = self.stretches.iter().find(|(bytes, _)| {
            half -= bytes;
            half <= 0.0
        })?;
        (self.stretches.len() > 1).then(|| ByteRate::from_bytes_per_second(*rate as u64))
    }
}
