//! Reads the memory that a host keeps for itself.

use headroom_model::units::{Memory, Percent, parse_percent};

use crate::cells::mapped_table::Entry;
use crate::headers::columns::Column;
use crate::layout::source::Layout;
use crate::problems::Problems;

/// The reserve of a host with `installed` memory. The columns that the user has chosen add to the detected one.
/// It is at least the memory that is not usable.
pub(crate) fn read_reserve(
    entry: &Entry<'_>,
    installed: Memory,
    problems: &mut Problems,
) -> Option<Memory> {
    let table = entry.table();
    let (chosen, detected): (Vec<usize>, Vec<usize>) =
        table.indexes_of(Column::Reserve).partition(|index| table.is_chosen(*index));
    let first = detected.into_iter().find(|index| !entry.cell(*index).is_empty());
    let read = |index| {
        share(entry, index).map(|share| installed.share_up(share)).or_else(|| entry.size_at(index))
    };
    let reserve = first.into_iter().chain(chosen).filter_map(read).reduce(Memory::plus);
    // This also reports a cell that cannot be read.
    let reserve = entry
        .text(Column::Reserve)
        .and(reserve.or_else(|| entry.optional_memory(Column::Reserve, problems)));
    let usable = entry.optional_memory(Column::UsableMemory, problems);
    reserve.max(usable.filter(|usable| *usable < installed).map(|usable| installed.minus(usable)))
}

/// The percentage in a cell. A workbook stores 25% as 0.25.
fn share(entry: &Entry<'_>, index: usize) -> Option<Percent> {
    let (table, cell) = (entry.table(), entry.cell(index));
    let header = table.header.columns().nth(index)?;
    let is_share = header.raw.contains('%') || header.has_part("percent prozent");
    let may_be_fraction = is_share || table.layout == Layout::Workbook && header.unit.is_empty();
    match entry.parse_decimal(cell) {
        Some(fraction) if may_be_fraction && fraction < 1.0 => {
            Some(Percent::from_hundredths(libm::round(fraction * 10_000.0) as u64))
        }
        _ => parse_percent(cell).ok().filter(|_| is_share || cell.ends_with('%')),
    }
}
