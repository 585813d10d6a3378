//! Parsers for arguments with units. They reject zero, negative values and numbers without a unit.

use std::time::Duration;

use headroom_model::units::{
    BitRate, ByteRate, DiskSpace, Mark, Megahertz, Memory, Plausible, parse_byte_rate,
    parse_cpu_load, parse_disk_space, parse_links, parse_megahertz, parse_memory_within,
    read_decimal, seconds,
};

/// Parses the memory of a VM, such as `64G`, `64 GB` or `64GiB`, which all mean 64 GiB.
pub fn memory(text: &str) -> Result<Memory, String> {
    memory_within(text, Plausible::VM_MEMORY)
}

/// Like [`memory`], for a host or a total.
pub fn memory_within(text: &str, plausible: Plausible) -> Result<Memory, String> {
    check_memory_unit(text)?;
    positive(parse_memory_within(text, Memory::ZERO, plausible).map_err(|error| error.to_string())?)
}

/// Rejects an amount of memory without a unit.
pub fn check_memory_unit(text: &str) -> Result<(), String> {
    check_not_bytes(text)?;
    check_sign_and_unit(text, ["GiB", "MiB"])
}

/// Parses disk space such as `500GB` (10^9 bytes each) or `2 TiB`.
pub fn disk_space(text: &str) -> Result<DiskSpace, String> {
    check_not_bytes(text)?;
    check_sign_and_unit(text, ["GB", "TB"])?;
    let space = parse_disk_space(text, DiskSpace::default()).map_err(|error| error.to_string())?;
    positive(space)
}

/// Parses the CPU load of a cluster, such as `280GHz`.
pub fn cpu_load(text: &str) -> Result<Megahertz, String> {
    check_sign_and_unit(text, ["GHz", "MHz"])?;
    positive(parse_cpu_load(text).map_err(|error| error.to_string())?)
}

/// Parses a clock speed, such as `2.8GHz`.
pub fn frequency(text: &str) -> Result<Megahertz, String> {
    check_sign_and_unit(text, ["GHz", "MHz"])?;
    positive(parse_megahertz(text).map_err(|error| error.to_string())?)
}

/// Parses links such as `2.5`, `10GbE` or `2x25G`, with their number if it is given.
pub fn links(text: &str) -> Result<(Option<u32>, BitRate), String> {
    if text.trim().starts_with(['-', '−']) {
        return Err(NOT_POSITIVE.to_owned());
    }
    let (count, speed) = parse_links(text).map_err(|error| error.to_string())?;
    Ok((count, positive(speed)?))
}

/// Parses a throughput such as `200MB/s` or `1.6 Gbit/s`.
pub fn throughput(text: &str) -> Result<ByteRate, String> {
    check_sign_and_unit(text, ["MB/s", "Mbit/s"])?;
    positive(parse_byte_rate(text).map_err(|error| error.to_string())?)
}

/// Parses a duration such as `500ms`, `1.5 s`, `10min` or `1h 30m`.
pub fn duration(text: &str) -> Result<Duration, String> {
    check_sign_and_unit(text, ["s", "ms"])?;
    let invalid = || "Enter a duration such as 500ms, 30s, 10min or 2h.".to_owned();
    let (mut rest, mut total) = (text.trim(), 0.0);
    while !rest.is_empty() {
        let (number, tail) = rest.split_at(rest.find(char::is_alphabetic).ok_or_else(invalid)?);
        let end = tail.find(|c: char| !c.is_alphabetic());
        let (unit, tail) = tail.split_at(end.unwrap_or(tail.len()));
        let unit_seconds = match unit.to_lowercase().as_str() {
            "ms" | "msec" | "millisecond" | "milliseconds" => 0.001,
            "s" | "sec" | "secs" | "second" | "seconds" => 1.0,
            "m" | "min" | "mins" | "minute" | "minutes" => 60.0,
            "h" | "hr" | "hour" | "hours" => 3600.0,
            _ => return Err(invalid()),
        };
        // Nobody gives a time in thousandths of a millisecond, or in thousands of a larger unit.
        let mark = if unit_seconds < 1.0 { Mark::Thousands } else { Mark::Decimal };
        total +=
            unit_seconds * read_decimal(&mark.apply(number.trim())).ok_or_else(invalid)?.to_f64();
        rest = tail;
    }
    positive(seconds(total))
}

/// Parses a positive integer.
pub fn count(text: &str) -> Result<u32, String> {
    let number = text.trim().parse().ok().filter(|number| *number > 0);
    number.ok_or_else(|| "Enter a whole number greater than zero.".to_owned())
}

const NOT_POSITIVE: &str = "The value must be greater than zero.";

fn positive<T: Default + PartialEq>(value: T) -> Result<T, String> {
    if value == T::default() {
        return Err(NOT_POSITIVE.to_owned());
    }
    Ok(value)
}

/// Rejects a size that Windows PowerShell has evaluated. It passes `512GB,32` as `549755813888,32`.
fn check_not_bytes(text: &str) -> Result<(), String> {
    const MIN_BYTES: f64 = 1e8;
    match text.trim().replace(',', ".").parse::<f64>() {
        Ok(number) if number.is_finite() && number >= MIN_BYTES => Err(
            "The unit is missing. PowerShell turns MB, GB and TB in a list into bytes, so put the \
             list in quotes, as in \"512GB,32\"."
                .to_owned(),
        ),
        _ => Ok(()),
    }
}

/// Rejects a negative value, and a bare number, which could be in either of the two units.
fn check_sign_and_unit(text: &str, [unit, other_unit]: [&str; 2]) -> Result<(), String> {
    let text = text.trim();
    let is_bare = !text.is_empty() && text.chars().all(|c| c.is_ascii_digit() || ".,".contains(c));
    if text.starts_with(['-', '−']) || (is_bare && text.chars().all(|c| "0.,".contains(c))) {
        return Err(NOT_POSITIVE.to_owned());
    }
    if is_bare {
        return Err(format!("The unit is missing. Enter {text}{unit} or {text}{other_unit}."));
    }
    Ok(())
}

/// Reads a number of hosts, which may be 0.
pub fn hosts(text: &str) -> Result<u32, &'static str> {
    text.parse().map_err(|_| "Enter a number of hosts, such as 1.")
}
