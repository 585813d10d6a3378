//! Parses the unit of a data rate as bits or bytes.
//!
//! `B` is a byte and `b` a bit if the rest of the unit has the correct case. `mb/s` is ambiguous, so a field in bits
//! reads it as bits, and a field in bytes rejects it. An amount such as `GB` is not a rate.

/// The parsed unit of a data rate. Each number is the multiplier of the unit's prefix, such as 10^9
/// for `G`.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum RateUnit {
    /// The text has no unit.
    Missing,
    /// A prefix alone: `G`.
    Prefix(u64),
    /// Unambiguously bits: `Gbit/s`, `Gbps`, `GbE`.
    Bits(u64),
    /// Unambiguously bytes: `MB/s`.
    Bytes(u64),
    /// Bits, provided that the lowercase `b` is intentional: `mb/s`, `Gb`.
    ProbablyBits(u64),
    /// An amount of bytes, not a speed: `GB`.
    Amount(u64),
    /// Either bits or bytes: `GBPS`.
    Ambiguous,
    /// Not a unit of a data rate.
    Unknown,
}

/// Parses a unit that contains no whitespace.
pub(super) fn parse_rate_unit(unit: &str) -> RateUnit {
    let lower = unit.to_ascii_lowercase();
    match lower.as_str() {
        "" => return RateUnit::Missing,
        "gbe" | "ge" | "gige" => return RateUnit::Bits(1_000_000_000),
        "mbe" => return RateUnit::Bits(1_000_000),
        "tbe" => return RateUnit::Bits(1_000_000_000_000),
        _ => {}
    }
    let (data_unit, is_per_second) = strip_per_second(unit, &lower);
    let (factor, base_unit) = split_prefix(data_unit);
    let has_lowercase_prefix = data_unit.starts_with(['k', 'm', 'g', 't']);
    match (base_unit, is_per_second) {
        ("", _) if factor > 1 => RateUnit::Prefix(factor),
        ("b", true) if !has_lowercase_prefix => RateUnit::Bits(factor),
        ("b", _) => RateUnit::ProbablyBits(factor),
        ("B", true) if unit.ends_with("PS") => RateUnit::Ambiguous,
        ("B", true) => RateUnit::Bytes(factor),
        ("B", false) => RateUnit::Amount(factor),
        _ => match (base_unit.to_ascii_lowercase().as_str(), is_per_second) {
            ("bit" | "bits", _) => RateUnit::Bits(factor),
            ("byte" | "bytes", true) => RateUnit::Bytes(factor),
            ("byte" | "bytes", false) => RateUnit::Amount(factor),
            _ => RateUnit::Unknown,
        },
    }
}

/// Removes a suffix such as `/s`. Returns the rest, and whether there was such a suffix. `lower` is
/// `unit` in lowercase.
fn strip_per_second<'a>(unit: &'a str, lower: &str) -> (&'a str, bool) {
    const ENDINGS: [&str; 5] = ["/second", "persecond", "/sec", "/s", "ps"];
    let ending = ENDINGS.iter().find(|ending| lower.ends_with(*ending));
    match ending {
        Some(ending) => (&unit[..unit.len() - ending.len()], true),
        None => (unit, false),
    }
}

/// Splits off a decimal or binary prefix. Returns its multiplier (1 if there is none) and the rest
/// of the unit.
fn split_prefix(unit: &str) -> (u64, &str) {
    const PREFIXES: [(&str, char, u32); 4] =
        [("kilo", 'k', 1), ("mega", 'm', 2), ("giga", 'g', 3), ("tera", 't', 4)];
    let lower = unit.to_ascii_lowercase();
    for (name, letter, power) in PREFIXES {
        if lower.starts_with(name) {
            return (1000u64.pow(power), &unit[name.len()..]);
        }
        if lower.starts_with(letter) {
            let rest = &unit[1..];
            return match rest.strip_prefix(['i', 'I']) {
                Some(rest) => (1024u64.pow(power), rest),
                None => (1000u64.pow(power), rest),
            };
        }
    }
    (1, unit)
}

/// The alternatives to suggest for an ambiguous unit, such as `Gbit/s or GB/s`.
pub(super) fn suggested_units(unit: &str) -> String {
    let prefix = match unit.chars().next().map(|c| c.to_ascii_uppercase()) {
        Some('K') => "k",
        Some('M') => "M",
        Some('G') => "G",
        Some('T') => "T",
        _ => "",
    };
    format!("{prefix}bit/s or {prefix}B/s")
}
