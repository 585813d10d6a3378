//! Brackets the threshold of a monotone test by doubling and bisection.
//!
//! The test has one result below the threshold and the opposite result above it, but may be
//! undecided nearby. Doubling finds the order of magnitude at a cost proportional to the result,
//! and bisection finds the position.
//!
//! Invariant: each end of the bracket has its own proof, so the interval is valid whatever path the
//! search took.

use headroom_solver::bisect::last_passing;

use super::Trial;

/// One end of a [`Bracket`].
#[derive(Debug, Clone, PartialEq)]
pub struct BracketEnd {
    /// The tested value, such as a number of hosts or months.
    pub number: u32,
    /// The trial that proves the result for this value.
    pub tried: Trial,
}

/// An interval around a threshold, whose ends have opposite, proved results.
#[derive(Debug, Clone, PartialEq, Default)]
pub struct Bracket {
    /// The smallest number in the search range.
    pub first: u32,
    /// The largest number proved to be below the threshold, if any.
    pub below: Option<BracketEnd>,
    /// The smallest number proved to be above the threshold, if any.
    pub above: Option<BracketEnd>,
}

impl Bracket {
    /// Whether the upper end is known, and no smaller number is undecided.
    pub fn is_exact(&self) -> bool {
        let above = self.above.as_ref().map(|end| end.number);
        above == Some(self.first_possible())
    }

    /// The smallest number that may be above the threshold.
    pub fn first_possible(&self) -> u32 {
        let below = self.below.as_ref();
        below.map_or(self.first, |end| end.number.saturating_add(1))
    }
}

/// The side of the threshold on which a tested number lies.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Side {
    /// Proved to be below the threshold.
    Below,
    /// Proved to be above the threshold.
    Above,
    /// Neither is proved.
    Undecided,
}

/// The maximum number of undecided values that are retested with full effort.
const MAX_REFINEMENTS: u32 = 6;

/// Brackets the threshold within `first..=last`.
///
/// `test` receives a number and whether to use full effort. A result of `None` counts as undecided.
/// If the quick tests find no upper end, `hint` is tested with full effort.
pub(super) fn bisect(
    first: u32,
    last: u32,
    hint: Option<u32>,
    test: impl FnMut(u32, bool) -> Option<(Side, Trial)>,
) -> Bracket {
    bisect_from(first, first, last, hint, test)
}

/// Like [`bisect`], but doubles from `start`, an estimate just below the result.
pub(super) fn bisect_from(
    start: u32,
    first: u32,
    last: u32,
    hint: Option<u32>,
    test: impl FnMut(u32, bool) -> Option<(Side, Trial)>,
) -> Bracket {
    let mut search =
        Bisection { last: i64::from(last), bracket: Bracket { first, ..Bracket::default() }, test };
    if first <= last {
        search.find_upper_end(start.max(first));
        if search.bracket.above.is_none()
            && let Some(hint) = hint
        {
            search.probe(hint.into(), true);
        }
        search.narrow();
        search.refine();
    }
    search.bracket
}

struct Bisection<Test> {
    last: i64,
    bracket: Bracket,
    test: Test,
}

impl<Test: FnMut(u32, bool) -> Option<(Side, Trial)>> Bisection<Test> {
    /// The lower end, or `first - 1` if there is none yet.
    fn low(&self) -> i64 {
        i64::from(self.bracket.first_possible()) - 1
    }

    /// The upper end, or `last + 1` if there is none yet.
    fn high(&self) -> i64 {
        let above = self.bracket.above.as_ref();
        above.map_or(self.last + 1, |end| i64::from(end.number))
    }

    /// Tests a number, and records the result if it narrows the bracket.
    fn probe(&mut self, number: i64, full_effort: bool) -> Side {
        let Ok(number) = u32::try_from(number) else {
            return Side::Undecided;
        };
        let Some((side, trial)) = (self.test)(number, full_effort) else {
            return Side::Undecided;
        };
        let end = BracketEnd { number, tried: trial };
        match side {
            Side::Below if self.low() < i64::from(number) => self.bracket.below = Some(end),
            Side::Above if self.high() > i64::from(number) => self.bracket.above = Some(end),
            _ => {}
        }
        side
    }

    /// Doubles the distance from `start` until a number is above the threshold or the range ends.
    fn find_upper_end(&mut self, start: u32) {
        let mut step = 0;
        loop {
            let number = (i64::from(start) + step).min(self.last);
            if self.probe(number, false) == Side::Above || number == self.last {
                return;
            }
            step = (2 * step).max(1);
        }
    }

    /// Bisects with quick tests. At the first undecided number, it continues separately on each
    /// side of that number.
    fn narrow(&mut self) {
        let mut undecided = None;
        while undecided.is_none() && self.high() - self.low() > 1 {
            let middle = self.low() + (self.high() - self.low()) / 2;
            if self.probe(middle, false) == Side::Undecided {
                undecided = Some(middle);
            }
        }
        let Some(undecided) = undecided else {
            return;
        };
        self.probe_between(self.low(), undecided, |side| side == Side::Below);
        self.probe_between(undecided, self.high(), |side| side != Side::Above);
    }

    /// Bisects with quick tests between two numbers, for the last one whose side `is_low`.
    fn probe_between(&mut self, low: i64, high: i64, is_low: fn(Side) -> bool) {
        // The ends cross if a number below the undecided one has turned out to be above the threshold.
        last_passing(0, (high - low).max(0) as usize, |offset| {
            is_low(self.probe(low + offset as i64, false))
        });
    }

    /// Bisects the remaining gap with full effort, provided that it has an upper end.
    fn refine(&mut self) {
        if self.bracket.above.is_none() {
            return;
        }
        let mut last_undecided = self.low();
        for _ in 0..MAX_REFINEMENTS {
            let (low, high) = (self.low().max(last_undecided), self.high());
            if high - low <= 1 {
                return;
            }
            let middle = low + (high - low) / 2;
            if self.probe(middle, true) == Side::Undecided {
                last_undecided = middle;
            }
        }
    }
}
