//! Formats estimated times with two significant digits, and their ranges with a label.

use std::time::Duration;

use headroom_model::settings::ranges::Range;
use headroom_model::units::{count, fixed};

use crate::report::blocks::Cell;

/// A time such as `85 ms`, `4.2 s` or `12 min`.
pub fn time(time: Duration) -> String {
    let (number, unit) = value_and_unit(time);
    format!("{number} {unit}")
}

/// A time with its range, such as `53 s (range 38–76 s)`.
pub(in crate::report) fn with_range(range: &Range) -> String {
    cell(range).full_text()
}

/// A table cell with a time and, unless both ends round to the same value, its range.
pub(in crate::report) fn cell(range: &Range) -> Cell {
    let between = range_ends(range).map(|ends| format!("range {ends}")).unwrap_or_default();
    Cell { between, ..Cell::from(time(range.likely)) }
}

/// The ends of a range, such as `38–76 s`. `None` if they round to the same value.
pub fn range_ends(range: &Range) -> Option<String> {
    let (low, unit) = value_and_unit(range.low);
    Some(match range.high.map(value_and_unit) {
        None => format!("{low} {unit} or more"),
        Some((high, high_unit)) if high_unit != unit => {
            format!("{low} {unit}–{high} {high_unit}")
        }
        Some((high, _)) if high != low => format!("{low}–{high} {unit}"),
        Some(_) => return None,
    })
}

/// Picks a unit for the time, and returns the rounded number with that unit.
fn value_and_unit(time: Duration) -> (String, &'static str) {
    let (value, unit) = match time.as_secs_f64() {
        seconds if seconds < 0.995 => (seconds * 1000.0, "ms"),
        seconds if seconds < 99.5 => (seconds, "s"),
        seconds if seconds < 99.5 * 60.0 => (seconds / 60.0, "min"),
        seconds if seconds < 99.5 * 3600.0 => (seconds / 3600.0, "h"),
        seconds => (seconds / 86_400.0, "days"),
    };
    (two_digits(value), unit)
}

/// Rounds to two significant digits, with at most one decimal place.
fn two_digits(value: f64) -> String {
    if value < 9.95 {
        return fixed(value, 1);
    }
    let mut step = 1.0;
    while value / step >= 99.5 {
        step *= 10.0;
    }
    count(((value / step).round() * step) as u64)
}
