//! Axis scales: the position of each value, and the tick labels.

use std::time::Duration;

use headroom_model::units::{Memory, count, duration};

use super::{AXIS_LENGTH, Tick};

/// Ticks for a memory axis that starts at zero, in at most six steps of a round number of GiB.
pub fn memory_ticks(end: Memory) -> Vec<Tick> {
    labeled_memory_ticks(end, |gib| format!("{} GiB", count(gib)))
}

/// Like [`memory_ticks`], but `label` formats each number of GiB.
pub fn labeled_memory_ticks(end: Memory, label: fn(u64) -> String) -> Vec<Tick> {
    let end_gib = end.gib();
    if end_gib <= 0.0 {
        return Vec::new();
    }
    let mut step = 1u64;
    // Steps are powers of two, like memory sizes.
    while end_gib / step as f64 > 6.0 {
        step = step.saturating_mul(2);
    }
    let mut ticks = Vec::new();
    let mut gib = 0;
    while gib as f64 <= end_gib {
        ticks.push(Tick { at: gib as f64 / end_gib * AXIS_LENGTH, label: label(gib) });
        gib += step;
    }
    ticks
}

/// Two to six ticks at round numbers, for a count axis that starts at zero.
pub fn count_ticks(end: u32) -> Vec<Tick> {
    let steps = (0..10u32).flat_map(|power| [1, 2, 5].map(|digit| digit * 10u64.pow(power)));
    let end = u64::from(end.max(1));
    let step = steps.into_iter().find(|step| end / step <= 5).unwrap_or(end);
    (0..=end / step)
        .map(|tick| Tick {
            at: (tick * step) as f64 / end as f64 * AXIS_LENGTH,
            label: count(tick * step),
        })
        .collect()
}

/// Up to seven ticks at round durations, for a time axis that starts at zero.
pub fn time_ticks(end: Duration) -> Vec<Tick> {
    const DAY: u64 = 86_400;
    // Even fractions of a minute, an hour and a day, in seconds.
    const STEPS: [u64; 17] =
        [1, 2, 5, 10, 15, 30, 60, 120, 300, 600, 900, 1800, 3600, 7200, 10_800, 21_600, 43_200];
    let seconds = end.as_secs();
    let days = seconds / (6 * DAY) + 1;
    let step = STEPS.into_iter().find(|step| seconds / step <= 6);
    let step = step.unwrap_or(days.saturating_mul(DAY));
    let tick = |index: u64| Tick {
        at: (index * step) as f64 / end.as_secs_f64().max(1e-9) * AXIS_LENGTH,
        label: match index {
            0 => "0".to_owned(),
            index => duration(Duration::from_secs(index * step)),
        },
    };
    (0..=seconds / step).map(tick).collect()
}

/// A logarithmic axis.
#[derive(Debug, Clone, Copy, PartialEq)]
pub struct Logarithmic {
    low: f64,
    high: f64,
}

impl Logarithmic {
    /// Creates an axis from `low` to `high`. Raises `low` to be positive, and `high` to at least
    /// twice `low`.
    pub fn new(low: f64, high: f64) -> Logarithmic {
        let low = low.max(1e-9);
        Logarithmic { low, high: high.max(low * 2.0) }
    }

    /// Maps a value to a position from 0 to [`AXIS_LENGTH`], clamping values outside the axis.
    pub fn position(&self, value: f64) -> f64 {
        let value = value.clamp(self.low, self.high);
        libm::log(value / self.low) / libm::log(self.high / self.low) * AXIS_LENGTH
    }

    /// Whether the value is within the axis range.
    pub fn contains(&self, value: f64) -> bool {
        (self.low..=self.high).contains(&value)
    }

    /// Ticks at round durations, for an axis in seconds.
    pub(crate) fn time_ticks(&self) -> Vec<Tick> {
        const TIMES: [f64; 11] =
            [0.001, 0.01, 0.1, 1.0, 10.0, 60.0, 600.0, 3600.0, 3.6e4, 3.6e5, 3.6e6];
        TIMES
            .into_iter()
            .filter(|time| self.contains(*time))
            .map(|time| Tick {
                at: self.position(time),
                label: duration(Duration::from_secs_f64(time)),
            })
            .collect()
    }

    /// Ticks at powers of four, for an axis in GiB.
    pub fn memory_ticks(&self) -> Vec<Tick> {
        (0..10u32)
            .map(|power| 4u64.saturating_pow(power))
            .filter(|gib| self.contains(*gib as f64))
            .map(|gib| Tick {
                at: self.position(gib as f64),
                label: Memory::from_gib(gib).to_string(),
            })
            .collect()
    }
}
