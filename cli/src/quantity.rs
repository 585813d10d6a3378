//! Parsers for arguments with units. They reject zero, negative values and numbers without a unit.

use std::time::Duration;

use headroom_model::units::{
    BitRate, Megahertz, Memory, parse_cpu_load, parse_duration, parse_links, parse_memory,
};

/// Parses the memory of a VM, such as `64G`, `64 GB` or `64GiB`, which all mean 64 GiB.
pub fn memory(text: &str) -> Result<Memory, String> {
    check_memory_unit(text)?;
    positive(parse_memory(text, Memory::ZERO).map_err(|error| error.to_string())?)
}

/// Rejects an amount of memory without a unit.
pub fn check_memory_unit(text: &str) -> Result<(), String> {
    check_sign_and_unit(text, ["GiB", "MiB"])
}

/// Parses the CPU load of a cluster, such as `280GHz`.
pub fn cpu_load(text: &str) -> Result<Megahertz, String> {
    check_sign_and_unit(text, ["GHz", "MHz"])?;
    positive(parse_cpu_load(text).map_err(|error| error.to_string())?)
}

/// Parses links such as `2.5`, `10GbE` or `2x25G`, with their number if it is given.
pub fn links(text: &str) -> Result<(Option<u32>, BitRate), String> {
    if text.trim().starts_with(['-', '−']) {
        return Err(NOT_POSITIVE.to_owned());
    }
    let (count, speed) = parse_links(text).map_err(|error| error.to_string())?;
    Ok((count, positive(speed)?))
}

/// Parses a duration such as `500ms`, `1.5 s`, `10min` or `1h 30m`.
pub fn duration(text: &str) -> Result<Duration, String> {
    check_sign_and_unit(text, ["s", "ms"])?;
    positive(parse_duration(text)?)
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

/// Rejects a negative value, and a bare number.
fn check_sign_and_unit(text: &str, units: [&str; 2]) -> Result<(), String> {
    let text = text.trim();
    if text.starts_with(['-', '−']) || !text.is_empty() && is_made_of(text, "0.,") {
        return Err(NOT_POSITIVE.to_owned());
    }
    check_unit(text, units)
}

/// Rejects a bare number other than zero, which could be in either of the two units.
pub fn check_unit(text: &str, [unit, other_unit]: [&str; 2]) -> Result<(), String> {
    let text = text.trim();
    if unit.ends_with('B') {
        check_not_bytes(text)?;
    }
    if is_made_of(text, "0123456789.,") && !is_made_of(text, "0.,") {
        return Err(format!("The unit is missing. Enter {text}{unit} or {text}{other_unit}."));
    }
    Ok(())
}

fn is_made_of(text: &str, characters: &str) -> bool {
    text.chars().all(|c| characters.contains(c))
}

/// Reads a number of hosts, which may be 0.
pub fn hosts(text: &str) -> Result<u32, &'static str> {
    text.parse().map_err(|_| "Enter a number of hosts, such as 1.")
}
