//! Finds the values in a line of a log.

use std::time::Duration;

use headroom_model::units::{Memory, seconds};

pub(super) fn text_after<'a>(line: &'a str, marker: &str) -> Option<&'a str> {
    line.split_once(marker).map(|(_, rest)| rest)
}

/// Parses the byte count that follows `marker`.
pub(super) fn bytes_after(line: &str, marker: &str) -> Option<Memory> {
    let value = text_after(line, marker)?.split([',', ')']).next()?;
    Some(Memory::from_bytes_up(value.trim().parse().ok()?))
}

/// Parses a size such as “3.700 GiB”. Programs write it with a decimal point in every locale.
pub(super) fn parse_size(text: &str) -> Option<Memory> {
    let (number, unit) = text.trim().split_once(' ')?;
    let power = ["B", "KiB", "MiB", "GiB", "TiB"].iter().position(|known| *known == unit.trim())?;
    Some(Memory::from_bytes_up(
        (number.parse::<f64>().ok()? * (1_u64 << (10 * power)) as f64) as u64,
    ))
}

pub(super) fn first_word(text: &str) -> &str {
    text.split_whitespace().next().unwrap_or_default()
}

/// Parses a leading duration such as “73 ms”, “0.6 seconds” or “30 secs”. Any unit that starts with
/// “m” means milliseconds, and any other means seconds.
pub(super) fn parse_duration(text: &str) -> Option<Duration> {
    let text = text.trim_start();
    let end = text.find(|c: char| !c.is_ascii_digit() && !matches!(c, '.' | ','));
    let (number, unit) = text.split_at(end.unwrap_or(text.len()));
    let number = number.trim_end_matches(['.', ',']).replace(',', ".").parse::<f64>().ok()?;
    let is_milliseconds = first_word(unit).to_ascii_lowercase().starts_with('m');
    Some(seconds(if is_milliseconds { number / 1e3 } else { number }))
}

pub(super) fn has_any(line: &str, markers: &[&str]) -> bool {
    markers.iter().any(|marker| line.contains(marker))
}
