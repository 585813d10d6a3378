//! Infers the unit of memory and disk values that have none.
//!
//! The median decides, because a table may include a 64 MiB router or a 1 TiB VM.

use headroom_model::base::code;
use headroom_model::base::sorting::sort_by;
use headroom_model::base::words::counted;
use headroom_model::units::{self, Megahertz, Memory, Plausible};

use crate::headers::columns::Column;
use crate::problems::Problems;
use crate::values::marks::SizeParser;

/// The smallest plausible memory of a VM.
const MIN_VM_MIB: f64 = 128.0;

/// The median VM is assumed to have at least 512 MiB, and less than 512 GiB.
const MIN_VM_MEDIAN_MIB: f64 = 512.0;

/// The median host is assumed to have at least 2 GiB, and less than 2 TiB.
const MIN_HOST_MEDIAN_MIB: f64 = 2048.0;

/// No host is assumed to reach 64 TiB.
const MAX_HOST_MIB: f64 = 64.0 * 1024.0 * 1024.0;
/// A median of this or more is in bytes, because in MiB it would be 16 TiB.
const MIN_MEDIAN_BYTES: f64 = 16_777_216.0;

/// The unit of memory or disk values: the header's unit, else the tool's default, if it is plausible.
/// Otherwise it is inferred from the values, with a warning.
///
/// Units are lowercase, and `b` means bytes. An empty unit means none. Only a tool's export has a
/// `default_unit`.
pub(crate) fn infer_unit(
    column: Column,
    header_unit: &str,
    default_unit: &str,
    are_hosts: bool,
    amounts: &[f64],
    problems: &mut Problems,
) -> String {
    let is_wrong = |unit: &str| {
        column.is_size() && !unit.is_empty() && is_implausible(unit, are_hosts, amounts)
    };
    // A single value may be an outlier, so it does not override the header.
    let may_override = !column.is_disk() && amounts.len() > 1;
    let is_overridden = may_override && is_wrong(header_unit);
    if !header_unit.is_empty() && !is_overridden {
        return header_unit.to_owned();
    }
    let is_tool_export = !default_unit.is_empty();
    // Tools that count memory in MiB may count disks in GB.
    let default_applies =
        is_tool_export && header_unit.is_empty() && !(column.is_disk() && default_unit != "b");
    if default_applies && !is_wrong(default_unit) {
        return default_unit.to_owned();
    }
    let Some(median_amount) = median(amounts) else {
        return String::new();
    };
    let unit = if column.is_disk() {
        guess_disk_unit(median_amount)
    } else {
        guess_memory_unit(median_amount, are_hosts)
    };
    if !(column.is_disk() && is_tool_export) {
        warn_about_assumed_unit(column, header_unit, amounts.len(), unit, problems);
        if column.is_size() && !column.is_disk() {
            warn_about_mixed_units(unit, amounts, problems);
        }
    }
    match unit {
        "bytes" => "b".to_owned(),
        unit => unit.to_lowercase(),
    }
}

fn warn_about_assumed_unit(
    column: Column,
    header_unit: &str,
    count: usize,
    unit: &str,
    problems: &mut Problems,
) {
    let (subject, example_header) =
        if column.is_disk() { ("disks", "Disk (GiB)") } else { ("memory", "Memory (GiB)") };
    let cause = match header_unit {
        "" => {
            format!("A column of {subject} has no unit, so its {count} values were read as {unit}.")
        }
        header_unit => format!(
            "The header of a column of {subject} specifies {}, which is implausible. Its {count} \
             values were read as {unit}.",
            header_unit.to_uppercase()
        ),
    };
    let action = format!("Add the unit to the header, as in “{example_header}”.");
    problems.warn_input(code::ASSUMED_UNIT, cause, &action);
}

/// Warns about values in a MiB column that are so small that they may be in a larger unit.
fn warn_about_mixed_units(unit: &str, amounts: &[f64], problems: &mut Problems) {
    // Among values in the thousands, 128, 192 and 256 are more likely GB of large VMs than MB of
    // tiny ones.
    const OUTLIER_FACTOR: f64 = 16.0;
    let median_amount = median(amounts).unwrap_or_default();
    let threshold = (median_amount / OUTLIER_FACTOR).clamp(MIN_VM_MIB, MIN_VM_MEDIAN_MIB);
    // A value below 128 MiB is always an outlier. If the median exceeds 2 GiB, so is any value up
    // to 1/16 of the median, but none above 512 MiB.
    let outliers = amounts.iter().filter(|&&amount| {
        amount > 0.0 && (amount < MIN_VM_MIB || amount <= threshold && threshold > MIN_VM_MIB)
    });
    let outlier_count = outliers.count() as u64;
    if unit == "MiB" && outlier_count > 0 {
        problems.warn_input(
            code::UNREADABLE_CELL,
            format!(
                "{} much smaller than the others and may be in a different unit.",
                counted(
                    outlier_count,
                    "memory value without a unit is",
                    "memory values without a unit are"
                )
            ),
            "Add the unit to these cells, as in 64 GiB.",
        );
    }
}

/// The upper median, or `None` if there are no values.
fn median(amounts: &[f64]) -> Option<f64> {
    let mut amounts = amounts.to_vec();
    sort_by(&mut amounts, f64::total_cmp);
    amounts.get(amounts.len() / 2).copied()
}

/// The unit in which `median` is a typical memory size for a host or a VM.
fn guess_memory_unit(median: f64, is_host: bool) -> &'static str {
    let min_mib = if is_host { MIN_HOST_MEDIAN_MIB } else { MIN_VM_MEDIAN_MIB };
    match median {
        median if median >= MIN_MEDIAN_BYTES => "bytes",
        median if median >= min_mib => "MiB",
        _ => "GiB",
    }
}

/// The unit in which `median` is a typical disk size for a VM.
fn guess_disk_unit(median: f64) -> &'static str {
    /// This value means 8 GiB if it is in MiB, but 8 TiB if it is in GiB.
    const MIN_MEDIAN_MIB: f64 = 8192.0;
    match median {
        // The threshold means 256 MiB if it is in bytes, but 256 TiB if it is in MiB.
        median if median >= MIN_MEDIAN_BYTES * 16.0 => "bytes",
        median if median >= MIN_MEDIAN_MIB => "MiB",
        _ => "GiB",
    }
}

/// Whether the values are implausible in `unit`, because more than half would be too small for a
/// host or VM, or all would be too large for any host.
fn is_implausible(unit: &str, are_hosts: bool, amounts: &[f64]) -> bool {
    // `ko`, `mo` and `to` are French. Any unit that is not listed counts as GiB.
    let mib_per_unit = match unit {
        "b" => 1.0 / 1_048_576.0,
        "kib" | "kb" | "ko" => 1.0 / 1024.0,
        "mib" | "mb" | "mo" => 1.0,
        "tib" | "tb" | "to" => 1_048_576.0,
        _ => 1024.0,
    };
    let min_mib = if are_hosts { MIN_HOST_MEDIAN_MIB } else { MIN_VM_MIB };
    let too_small = amounts.iter().filter(|&&amount| amount * mib_per_unit < min_mib);
    let all_too_large = amounts.iter().all(|&amount| amount * mib_per_unit >= MAX_HOST_MIB);
    !amounts.is_empty() && (2 * too_small.count() > amounts.len() || all_too_large)
}

/// Whether a cell is only a memory unit, such as `GB`.
pub(crate) fn is_unit(cell: &str) -> bool {
    !cell.starts_with(|c: char| c.is_ascii_digit()) && read_memory(&format!("1 {cell}")).is_ok()
}

/// Whether a cell is a frequency, such as `67.2 GHz` but not `32 CPUs @ 2294MHz`.
pub(crate) fn is_clock(cell: &str) -> bool {
    cell.to_lowercase().ends_with("hz") && !cell.contains('@')
}

/// The parser for the sizes in a column.
pub(crate) fn size_parser(column: Column, are_hosts: bool, is_total: bool) -> SizeParser {
    fn read(text: &str, plausible: Plausible) -> Result<Memory, String> {
        units::parse_memory_within(text, Memory::from_gib(1), plausible)
            .map_err(|error| error.to_string())
    }
    match column {
        _ if is_total || column.is_disk() => |text| read(text, Plausible::TOTAL_MEMORY),
        Column::Memory | Column::UsableMemory if are_hosts => {
            |text| read(text, Plausible::HOST_MEMORY)
        }
        _ => read_memory,
    }
}

/// Parses the clock of a host's core, or of all its cores. A number that is too small for MHz is in GHz.
pub(crate) fn read_clock(text: &str) -> Result<Megahertz, String> {
    const MIN_MHZ: u64 = 500;
    match read_megahertz(text)? {
        clock if clock.mhz() >= MIN_MHZ => Ok(clock),
        _ => read_megahertz(&format!("{}GHz", text.trim_end_matches(char::is_alphabetic))),
    }
}

/// Parses a memory size. The default unit is GiB.
pub(crate) fn read_memory(text: &str) -> Result<Memory, String> {
    units::parse_memory(text, Memory::from_gib(1)).map_err(|error| error.to_string())
}

/// Parses a clock frequency with its unit.
pub(crate) fn read_megahertz(text: &str) -> Result<Megahertz, String> {
    units::parse_megahertz(text).map_err(|error| error.to_string())
}
