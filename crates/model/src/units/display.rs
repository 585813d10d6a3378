//! Formats numbers, memory, durations and quoted input for display.

use std::time::Duration;

use thousands::Separable;

use super::Memory;

/// Formats a number for display, without trailing zeros. Below 1000 it has at most three
/// significant digits, and above that it has thousands separators.
pub fn significant(value: f64) -> String {
    if !value.is_finite() {
        return "–".to_owned();
    }
    let magnitude = value.abs();
    let decimals = match magnitude {
        m if m >= 99.95 => 0,
        m if m >= 9.995 => 1,
        m if m >= 0.9995 => 2,
        _ => 3,
    };
    fixed(value, decimals).separate_with_commas()
}

/// Formats a number with at most `decimals` decimals (up to 6), without trailing zeros. Halves
/// round up in magnitude, and the scaled value saturates at 10^18.
///
/// This uses integer arithmetic because `{:.1}` rounds half to even, which turns 0.25 into 0.2
/// instead of 0.3.
pub fn fixed(value: f64, decimals: usize) -> String {
    const POWERS: [u64; 7] = [1, 10, 100, 1_000, 10_000, 100_000, 1_000_000];
    let power = POWERS[decimals.min(6)];
    let scaled = (value.abs() * power as f64 + 0.5).floor().min(1e18) as u64;
    let (integer, fraction) = (scaled / power, scaled % power);
    let mut text = integer.to_string();
    if value < 0.0 && scaled > 0 {
        text.insert(0, '-');
    }
    if fraction > 0 {
        // The leading 1 keeps the zeros after the point.
        let digits = (power + fraction).to_string();
        text.push('.');
        text.push_str(digits[1..].trim_end_matches('0'));
    }
    text
}

/// Formats an integer with thousands separators: `8,000`.
pub fn count(value: u64) -> String {
    value.separate_with_commas()
}

/// Formats memory for tables, in GiB with up to three decimals (about one MiB).
pub fn exact_memory(memory: Memory) -> String {
    format!("{} GiB", exact_gib(memory))
}

/// The number of [`exact_memory`], without its unit.
pub fn exact_gib(memory: Memory) -> String {
    let thousandths = (memory.gib() * 1000.0 + 0.5).floor() as u64;
    let (integer, fraction) = (thousandths / 1000, thousandths % 1000);
    match fraction {
        0 => count(integer),
        fraction => {
            let digits = format!("{fraction:03}");
            format!("{}.{}", count(integer), digits.trim_end_matches('0'))
        }
    }
}

/// Formats memory as the nearest whole number of GiB: `1,536 GiB`.
pub fn whole_gib(memory: Memory) -> String {
    const GIB: u64 = 1 << 20;
    format!("{} GiB", count(memory.kib().saturating_add(GIB / 2) / GIB))
}

/// Formats a setting that is entered in hours: `26,280 h`.
pub fn whole_hours(hours: u32) -> String {
    format!("{} h", count(hours.into()))
}

/// Formats a duration: `85 ms`, `4.2 s`, `1 min 12 s`, `4 min`, `2 h 05 min`, `3 d 4 h`.
///
/// ```
/// use headroom_model::units::duration;
/// use std::time::Duration;
///
/// assert_eq!(duration(Duration::from_secs(72)), "1 min 12 s");
/// ```
pub fn duration(time: Duration) -> String {
    let seconds = time.as_secs_f64();
    let rounded = (seconds + 0.5).floor().min(u64::MAX as f64) as u64;
    match seconds {
        s if s < 0.000_5 => "0 ms".to_owned(),
        s if s < 0.999_5 => format!("{} ms", significant((s * 1000.0).round())),
        s if s < 59.5 => format!("{} s", significant(s)),
        _ if rounded < 3600 && rounded.is_multiple_of(60) => format!("{} min", rounded / 60),
        _ if rounded < 3600 => format!("{} min {:02} s", rounded / 60, rounded % 60),
        _ if rounded < 86_400 && rounded % 3600 < 60 => format!("{} h", rounded / 3600),
        _ if rounded < 86_400 => format!("{} h {:02} min", rounded / 3600, rounded % 3600 / 60),
        _ if rounded % 86_400 < 3600 => format!("{} d", count(rounded / 86_400)),
        _ => format!("{} d {} h", count(rounded / 86_400), rounded % 86_400 / 3600),
    }
}

/// Trims user text and truncates it to 40 characters and an ellipsis, for quoting in a message.
pub fn excerpt(text: &str) -> String {
    const MAX_CHARS: usize = 40;
    let text = text.trim();
    if text.chars().count() <= MAX_CHARS {
        text.to_owned()
    } else {
        text.chars().take(MAX_CHARS).chain(['…']).collect()
    }
}
