//! Best, likely and worst values of uncertain inputs, at fixed percentages.
//!
//! The product samples the distributions in `settings::priors` instead, so its ranges differ from these.

#![deprecated = "use `headroom::settings::ranges`"]

use std::time::Duration;

pub use crate::settings::ranges::Unsure;

use headroom_model::settings::Setting;
use headroom_model::settings::priors::INPUT_COUNT;
use headroom_model::units::{ByteRate, Percent, seconds};

aliases! { Range = settings::ranges::Range; }

/// The best, likely or worst value of an input.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum End {
    Best,
    Likely,
    Worst,
}

/// One [`End`] for each input.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Case([End; INPUT_COUNT]);

impl Case {
    /// Uses the same end of the range for every input.
    pub fn all(end: End) -> Case {
        Case([end; INPUT_COUNT])
    }

    /// Uses `end` for one input, and the likely value for all others.
    pub fn only(input: Unsure, end: End) -> Case {
        let mut case = Case::all(End::Likely);
        case.0[input as usize] = end;
        case
    }

    /// The end of the range that this case uses for `input`.
    pub fn end(self, input: Unsure) -> End {
        self.0[input as usize]
    }
}

impl End {
    /// The scale factor, in percent of the likely value, for an amount where higher is worse. A
    /// value that the user entered has a narrower range than a default.
    pub fn amount(self, is_entered: bool) -> u64 {
        match (self, is_entered) {
            (End::Likely, _) => 100,
            (End::Best, true) => 80,
            (End::Best, false) => 50,
            (End::Worst, true) => 125,
            (End::Worst, false) => 200,
        }
    }

    /// The scale factor for memory in use, in percent of the likely value.
    pub fn memory(self, is_entered: bool) -> u64 {
        match (self, is_entered) {
            (End::Likely, _) | (End::Worst, false) => 100,
            (End::Best, true) => 90,
            (End::Best, false) => 60,
            (End::Worst, true) => 110,
        }
    }

    /// The scale factor for the available share of link or storage throughput.
    pub fn share(self, is_entered: bool) -> Percent {
        Percent::new(match (self, is_entered) {
            (End::Best | End::Likely, _) => 100,
            (End::Worst, true) => 90,
            (End::Worst, false) => 80,
        })
    }

    /// Swaps best and worst, for an input where higher is better.
    pub fn opposite(self) -> End {
        match self {
            End::Best => End::Worst,
            End::Likely => End::Likely,
            End::Worst => End::Best,
        }
    }

    /// Scales a number where higher is worse, rounding up.
    pub fn number(self, setting: Setting<u32>) -> u32 {
        let percent = self.amount(!setting.is_default());
        let scaled = (u64::from(setting.value) * percent).div_ceil(100);
        u32::try_from(scaled).unwrap_or(u32::MAX)
    }

    /// Scales a shared throughput, rounding up.
    pub fn throughput(self, setting: Setting<ByteRate>) -> ByteRate {
        let share = self.share(!setting.is_default());
        if share == Percent::HUNDRED {
            return setting.value;
        }
        let bytes = setting.value.bytes_per_second() as f64 * share.factor();
        ByteRate::from_bytes_per_second(bytes.ceil() as u64)
    }
}

/// The range around a likely duration, where longer is worse.
pub fn amount(time: Duration, is_entered: bool) -> Range {
    let time_at = |end: End| scaled(time, end.amount(is_entered));
    Range::around(time, time_at(End::Best), Some(time_at(End::Worst)))
}

pub(super) fn scaled(time: Duration, percent: u64) -> Duration {
    match percent {
        100 => time,
        percent => seconds(time.as_secs_f64() * percent as f64 / 100.0),
    }
}
