//! Parses quantities, with or without a unit.

use std::fmt;
use std::time::Duration;

use super::mark::{Mark, Plausible, TwoReadings};
use super::number::{Decimal, LeadingNumber, is_grouped, parse_leading_number, read_decimal};
use super::rate::{RateUnit, parse_rate_unit, suggested_units};
use super::{BitRate, ByteRate, CpuRatio, DiskSpace, Megahertz, Memory, Percent, excerpt, seconds};

/// An error from parsing a quantity, with a message for the user.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct QuantityError {
    message: String,
}

impl fmt::Display for QuantityError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.message)
    }
}

impl std::error::Error for QuantityError {}

/// Reads memory: `512`, `512G`, `1.5 TiB`, `1,5 GB`, `4096 MiB`. A bare number has `unit`.
///
/// `GB` is read as GiB, because memory modules come in powers of two regardless of their label. A number such
/// as `1.024` is rejected if a VM could have the size of either reading.
///
/// ```
/// use headroom_model::units::{Memory, parse_memory};
///
/// let gib = Memory::from_gib(1);
/// assert_eq!(parse_memory("1.5 TiB", gib), Ok(Memory::from_gib(1536)));
/// assert_eq!(parse_memory("64", gib), Ok(Memory::from_gib(64)));
/// ```
pub fn parse_memory(text: &str, unit: Memory) -> Result<Memory, QuantityError> {
    parse_memory_within(text, unit, Plausible::VM_MEMORY)
}

/// Like [`parse_memory`], for a host or a total.
pub fn parse_memory_within(
    text: &str,
    unit: Memory,
    plausible: Plausible,
) -> Result<Memory, QuantityError> {
    let (number, suffix) = split_number(text, "an amount of memory such as 512 GiB")?;
    // Kubernetes writes `Gi`, French and Russian consoles `Go` and `ГБ`.
    let (kib, divisor) =
        match suffix.to_lowercase().as_str() {
            "" => (unit.kib(), 1),
            "b" | "byte" | "bytes" => (1, 1024),
            "k" | "kb" | "kib" | "ki" | "ko" | "kio" | "кб" | "kbyte" | "kilobyte"
            | "kilobytes" => (1, 1),
            "m" | "mb" | "mib" | "mi" | "mo" | "mio" | "мб" | "mbyte" | "megabyte"
            | "megabytes" => (1 << 10, 1),
            "g" | "gb" | "gib" | "gi" | "go" | "gio" | "гб" | "gbyte" | "gigabyte"
            | "gigabytes" => (1 << 20, 1),
            "t" | "tb" | "tib" | "ti" | "to" | "tio" | "тб" | "tbyte" | "terabyte"
            | "terabytes" => (1 << 30, 1),
            "p" | "pb" | "pib" => (1 << 40, 1),
            _ => return Err(unknown_unit(text, "MiB, GiB or TiB")),
        };
    to_base_units(number, kib, divisor, plausible, text).map(Memory)
}

/// Reads disk space: `3.84 TB` (10^12 bytes), `200 GiB` (2^30 bytes). A bare number has `unit`.
pub fn parse_disk_space(text: &str, unit: DiskSpace) -> Result<DiskSpace, QuantityError> {
    let (number, suffix) = split_number(text, "disk space such as 200 GiB or 3.84 TB")?;
    let bytes = match suffix.to_ascii_lowercase().as_str() {
        "" => unit.0,
        "b" | "byte" | "bytes" => 1,
        "m" | "mb" => 1_000_000,
        "mib" => 1 << 20,
        "g" | "gb" => 1_000_000_000,
        "gib" => 1 << 30,
        "t" | "tb" => 1_000_000_000_000,
        "tib" => 1 << 40,
        "p" | "pb" => 1_000_000_000_000_000,
        "pib" => 1 << 50,
        _ => return Err(unknown_unit(text, "GB, GiB, TB or TiB")),
    };
    to_base_units(number, bytes, 1, Plausible::DISK_SPACE, text).map(DiskSpace)
}

/// Parses a number without a unit as a multiple of `unit`. Returns `None` for any other text.
pub fn bare_memory(text: &str, unit: Memory) -> Option<Memory> {
    match parse_leading_number(text) {
        LeadingNumber::Number(_, "") => parse_memory(text, unit).ok(),
        _ => None,
    }
}

/// Reads the clock of a core or the CPU of one VM: `2600`, `2.6 GHz`. A bare number is MHz, or GHz below 10.
pub fn parse_megahertz(text: &str) -> Result<Megahertz, QuantityError> {
    parse_frequency(text, Plausible::CLOCK)
}

/// Like [`parse_megahertz`], for the CPU load of a cluster.
pub fn parse_cpu_load(text: &str) -> Result<Megahertz, QuantityError> {
    parse_frequency(text, Plausible::CPU_LOAD)
}

fn parse_frequency(text: &str, plausible: Plausible) -> Result<Megahertz, QuantityError> {
    const MIN_BARE_MHZ: f64 = 10.0;
    let (number, suffix) = split_number(text, "a frequency such as 2.6 GHz")?;
    let (factor, divisor) = match suffix.to_ascii_lowercase().as_str() {
        // `2.600` is the same as GHz with decimals and as MHz with thousands.
        "" if number.to_f64() < MIN_BARE_MHZ && TwoReadings::of(text).is_none() => (1000, 1),
        "" | "mhz" | "m" => (1, 1),
        "ghz" | "g" => (1000, 1),
        "hz" => (1, 1_000_000),
        _ => return Err(unknown_unit(text, "MHz or GHz")),
    };
    to_base_units(number, factor, divisor, plausible, text).map(Megahertz)
}

/// Reads a network speed: `10`, `25 Gbit/s`, `1000 Mb/s`, `10GbE`. A bare number is Gbit/s.
///
/// Byte rates are converted, so `1.25 GB/s` is 10 Gbit/s. An ambiguous unit is rejected.
pub fn parse_bit_rate(text: &str) -> Result<BitRate, QuantityError> {
    let (number, unit) = split_number(text, "a link speed such as 10 Gbit/s")?;
    let bits = match parse_rate_unit(&unit) {
        RateUnit::Missing => 1_000_000_000,
        RateUnit::Prefix(bits) | RateUnit::Bits(bits) | RateUnit::ProbablyBits(bits) => bits,
        RateUnit::Bytes(bytes) => bytes * 8,
        RateUnit::Amount(_) | RateUnit::Ambiguous => return Err(ambiguous_rate_unit(text, &unit)),
        RateUnit::Unknown => return Err(unknown_unit(text, "Mbit/s or Gbit/s")),
    };
    to_base_units(number, bits, 1, Plausible::LINK_SPEED, text).map(BitRate)
}

/// Reads the links of a host: `2.5`, `25G` or `2x25G`. Returns their number, if it is given, and the
/// speed of one.
pub fn parse_links(text: &str) -> Result<(Option<u32>, BitRate), QuantityError> {
    /// A bare number from here on is more likely Mbit/s.
    const MIN_AMBIGUOUS: BitRate = BitRate::from_gigabits(1_000);
    let error = |message: String| Err(QuantityError { message });
    let (count, speed) = match text.split_once(['x', 'X', '×', '*']) {
        Some((count, speed)) if count.trim().parse::<u32>().is_ok() => {
            (count.trim().parse().ok(), speed.trim())
        }
        _ => (None, text.trim()),
    };
    let rate = parse_bit_rate(speed)?;
    if count == Some(0) {
        return error("The number of links must be greater than zero.".to_owned());
    }
    if rate >= MIN_AMBIGUOUS && !speed.contains(char::is_alphabetic) {
        let speed = excerpt(speed);
        return error(format!("The unit is missing. Enter {speed} Mbit/s or {speed} Gbit/s."));
    }
    Ok((count, rate))
}

/// Reads a throughput: `400`, `400 MB/s`, `2.5 GB/s`. A bare number is MB/s.
///
/// Bit rates are converted, so `400 Mbit/s` is 50 MB/s. An ambiguous unit is rejected.
pub fn parse_byte_rate(text: &str) -> Result<ByteRate, QuantityError> {
    let (number, unit) = split_number(text, "a throughput such as 400 MB/s")?;
    let (bytes, divisor) = match parse_rate_unit(&unit) {
        RateUnit::Missing => (1_000_000, 1),
        RateUnit::Prefix(bytes) | RateUnit::Bytes(bytes) | RateUnit::Amount(bytes) => (bytes, 1),
        RateUnit::Bits(bits) => (bits, 8),
        RateUnit::ProbablyBits(_) | RateUnit::Ambiguous => {
            return Err(ambiguous_rate_unit(text, &unit));
        }
        RateUnit::Unknown => return Err(unknown_unit(text, "MB/s or GB/s")),
    };
    to_base_units(number, bytes, divisor, Plausible::THROUGHPUT, text).map(ByteRate)
}

/// Reads a duration with its units: `500ms`, `1.5 s`, `10min`, `1h 30m`. The error is a message for the user.
pub fn parse_duration(text: &str) -> Result<Duration, String> {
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
    Ok(seconds(total))
}

/// Reads a share: `25`, `25 %`, `2,5%`.
pub fn parse_percent(text: &str) -> Result<Percent, QuantityError> {
    let (number, suffix) = split_number(text, "a percentage such as 25%")?;
    match suffix.as_str() {
        "" | "%" => to_base_units(number, 100, 1, Plausible::FRACTION, text).map(Percent),
        _ => Err(unknown_unit(text, "%")),
    }
}

/// Reads vCPUs for each core: `4`, `4:1`, `1.5`.
pub fn parse_cpu_ratio(text: &str) -> Result<CpuRatio, QuantityError> {
    let (number, suffix) = split_number(text, "vCPUs for each core, such as 4:1")?;
    match suffix.as_str() {
        "" | ":1" => to_base_units(number, 1000, 1, Plausible::FRACTION, text).map(CpuRatio),
        _ => Err(unknown_unit(text, "a ratio to 1")),
    }
}

/// Reads a whole number, with or without separated thousands: `8000`, `8,000`, `8 000`, `1.200`.
pub fn parse_count(text: &str) -> Result<u64, QuantityError> {
    // `4.000` is a whole number in both readings.
    let may_be_decimal = TwoReadings::of(text).is_some() && text.trim().ends_with(".000");
    let digits = match text.trim() {
        grouped if is_grouped(grouped) && !may_be_decimal => {
            grouped.chars().filter(char::is_ascii_digit).collect()
        }
        ungrouped => ungrouped.to_owned(),
    };
    let is_digits = digits.bytes().all(|byte| byte.is_ascii_digit());
    let number = digits.parse().ok().filter(|_| is_digits);
    number.ok_or_else(|| QuantityError {
        message: format!("“{}” is not a whole number: enter digits only.", excerpt(text)),
    })
}

/// Splits `text` into its number and its unit, with whitespace removed. `expected_input` completes
/// the error message.
fn split_number(text: &str, expected_input: &str) -> Result<(Decimal, String), QuantityError> {
    let cause = match parse_leading_number(text) {
        LeadingNumber::Number(number, unit) => {
            let unit = unit.chars().filter(|c| !c.is_whitespace()).collect();
            return Ok((number, unit));
        }
        LeadingNumber::MultipleNumbers => "is more than one number",
        LeadingNumber::NotANumber => "is not a number",
    };
    Err(QuantityError {
        message: format!("“{}” {cause}: enter {expected_input}.", excerpt(text))
    })
}

/// Computes `number × unit / divisor`, rounded to an integer. If the number in `text` has two readings, it
/// takes the plausible one.
fn to_base_units(
    number: Decimal,
    unit: u64,
    divisor: u64,
    plausible: Plausible,
    text: &str,
) -> Result<u64, QuantityError> {
    let amount = if TwoReadings::of(text).is_some() {
        let read = |mark: Mark| match parse_leading_number(&mark.apply(text)) {
            LeadingNumber::Number(number, _) => number.times(unit, divisor),
            _ => None,
        };
        let mark = plausible.choose(read(Mark::Decimal), read(Mark::Thousands));
        read(mark.ok_or_else(|| two_readings_error(text))?)
    } else {
        number.times(unit, divisor)
    };
    amount.ok_or_else(|| QuantityError {
        message: format!("“{}” is too large: check the unit.", excerpt(text)),
    })
}

fn two_readings_error(text: &str) -> QuantityError {
    let text = excerpt(text);
    let mark = if text.contains(',') { "comma" } else { "period" };
    QuantityError {
        message: format!(
            "The {mark} in “{text}” could separate thousands or decimals. Enter {} or {}.",
            Mark::Thousands.apply(&text),
            Mark::Decimal.apply(&text)
        ),
    }
}

fn unknown_unit(text: &str, units: &str) -> QuantityError {
    QuantityError {
        message: format!("The unit of “{}” is unknown: use {units}.", excerpt(text))
    }
}

fn ambiguous_rate_unit(text: &str, unit: &str) -> QuantityError {
    QuantityError {
        message: format!(
            "“{}” could mean bits or bytes per second. Use {}.",
            excerpt(text),
            suggested_units(unit)
        ),
    }
}
