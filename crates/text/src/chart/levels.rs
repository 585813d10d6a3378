//! Chart of survived failures: one bar for each number of failures.

use headroom_assess::assess::CapacityOnly;
use headroom_solver::survival::Health;
use headroom_solver::survival::{Level, Verdict};
use serde::{Deserialize, Serialize};

use super::AXIS_LENGTH;
use super::drawing::{BAR_HEIGHT, Row, Tone, scale_to_axis};

/// The bar for one number of failures. From the left, it shows the shares of survived, undecided
/// and failed scenarios.
pub fn level(by_capacity: CapacityOnly, level: &Level) -> Row {
    let (survived, undecided, failed) = widths(by_capacity, level);
    let mut row = empty(level.failures);
    row.marks.clear();
    row.bar(Tone::Good, 0.0, survived, String::new());
    row.bar(Tone::Open, survived, undecided, String::new());
    row.bar(Tone::Bad, survived + undecided, failed, String::new());
    row
}

/// A placeholder bar for a number of failures that has not been evaluated yet.
pub fn empty(failures: u32) -> Row {
    let mut row = Row::new(format!("{failures} failed"), "", BAR_HEIGHT);
    row.bar(Tone::Empty, 0.0, AXIS_LENGTH, String::new());
    row
}

/// The widths of the (survived, undecided, failed) segments.
fn widths(by_capacity: CapacityOnly, level: &Level) -> (f64, f64, f64) {
    match by_capacity.assessment.ground.after(level.failures).overall() {
        // Capacity does not help without quorum or storage.
        Health::Lost => return (0.0, 0.0, AXIS_LENGTH),
        Health::IfElsewhere if by_capacity.capacity_verdict(level) != Verdict::Fails => {
            return (0.0, AXIS_LENGTH, 0.0);
        }
        _ => {}
    }
    // Even the smallest part stays visible.
    let width = |sets: u64| match sets {
        0 => 0.0,
        sets => scale_to_axis(sets as f64, level.sets as f64).clamp(12.0, AXIS_LENGTH),
    };
    let failed = width(level.failed);
    let undecided = width(level.sets - level.failed - level.survived).min(AXIS_LENGTH - failed);
    match level.survived {
        0 => (0.0, undecided, failed),
        _ => (AXIS_LENGTH - undecided - failed, undecided, failed),
    }
}

/// How many of the scenarios with a given number of failures are survived.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum Survived {
    /// Every scenario is proved to be survived.
    All,
    /// At least one scenario is proved to fail.
    Some,
    /// Every scenario is proved to fail.
    None,
    /// Not proved either way.
    Unknown,
}

impl Survived {
    /// Classifies a level by capacity, quorum and storage.
    pub(crate) fn from_level(by_capacity: CapacityOnly, level: &Level) -> Survived {
        let quorum = &by_capacity.assessment.ground.quorum;
        match by_capacity.verdict(level) {
            Verdict::Survives => Survived::All,
            Verdict::Undecided => Survived::Unknown,
            Verdict::Fails if level.failed == level.sets || level.sets == 1 => Survived::None,
            Verdict::Fails if quorum.is_lost_in_every_case(level.failures) => Survived::None,
            // Quorum or storage is unavailable even before any failure.
            Verdict::Fails if by_capacity.assessment.ground.after(0).overall() == Health::Lost => {
                Survived::None
            }
            Verdict::Fails => Survived::Some,
        }
    }

    /// The state as a name for styles: `all`, `some`, `none`, `unknown`.
    pub fn key(self) -> &'static str {
        match self {
            Survived::All => "all",
            Survived::Some => "some",
            Survived::None => "none",
            Survived::Unknown => "unknown",
        }
    }

    /// The label shown to the user.
    pub fn label(self) -> &'static str {
        match self {
            Survived::All => "all survive",
            Survived::Some => "some fail",
            Survived::None => "all fail",
            Survived::Unknown => "undecided",
        }
    }
}
