//! Detects the Nutanix Collector sheet that repeats the VMs of another.

use crate::formats;
use crate::formats::nutanix_collector::MEMORY;
use crate::headers::header_row::HeaderRow;
use crate::layout::source::Source;

/// Whether a sheet is vmList, which repeats the VMs of vMemory without their ids and hosts.
pub(crate) fn is_summary(sheet: &Source, sources: &[Source]) -> bool {
    let is_memory_sheet = |other: &Source| {
        let header = other.sheet.rows().next().map(|row| HeaderRow::new(&row));
        let formats = header.map(|header| formats::matching_formats(&header));
        formats.into_iter().flatten().any(|format| format.name == MEMORY)
    };
    let mut siblings = sources.iter().filter(|other| other.file == sheet.file);
    sheet.sheet.name.eq_ignore_ascii_case("vmList") && siblings.any(is_memory_sheet)
}
