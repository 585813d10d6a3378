//! Reports orphan rows, which belong to no table.

use headroom_model::base::code;
use headroom_model::base::problem::Place;
use headroom_model::base::sorting::sort_by_key;
use headroom_model::base::words::counted;
use headroom_model::units::excerpt;

use crate::headers::column_header::ColumnHeader;
use crate::layout::source::Source;
use crate::problems::Problems;
use crate::report::first_few;
use crate::values::ha;

/// A row that belongs to no table, with an excerpt of its text for the warning.
pub(crate) struct OrphanRow {
    pub(crate) line: usize,
    pub(crate) excerpt: String,
}

/// Warns if an orphan row reports that HA is off, as in “HA status: disabled”.
fn warn_if_ha_is_off(source: &Source, orphan_rows: &[OrphanRow], problems: &mut Problems) {
    let is_orphan = |line| orphan_rows.binary_search_by_key(&line, |orphan| orphan.line).is_ok();
    let mut lines = source.sheet.rows().filter(|row| is_orphan(row.line()));
    let ha_off_line = lines.find_map(|row| {
        let cells: Vec<&str> = row.cells().map(str::trim).filter(|cell| !cell.is_empty()).collect();
        let line = cells.join(" ");
        ha::mentions_ha_off(&line).then_some(line)
    });
    if let Some(line) = ha_off_line {
        problems.warn_input(
            code::HA_IS_OFF,
            format!(
                "A line reports that HA is off (“{}”), so no VM restarts after a host failure. \
                 Capacity is calculated as if HA were on.",
                excerpt(&line)
            ),
            "Enable HA.",
        );
    }
}

pub(crate) fn warn_about_orphan_rows(
    source: &Source,
    mut orphan_rows: Vec<OrphanRow>,
    problems: &mut Problems,
) {
    if orphan_rows.is_empty() {
        return;
    }
    sort_by_key(&mut orphan_rows, |orphan| orphan.line);
    warn_if_ha_is_off(source, &orphan_rows, problems);
    let descriptions =
        orphan_rows.iter().map(|orphan| format!("row {} ({})", orphan.line, orphan.excerpt));
    let descriptions = first_few(descriptions);
    let location = source.message_prefix();
    // Captions such as “Hosts” were understood, so the warning only informs.
    let is_caption =
        |orphan: &OrphanRow| ColumnHeader::new(&orphan.excerpt).matches("host count, vm count");
    let place = match orphan_rows.first() {
        Some(first) if !orphan_rows.iter().all(is_caption) => Place::Row(first.line),
        _ => Place::Plan,
    };
    problems.warn(
        code::LEFT_OUT_ROWS,
        place,
        format!(
            "{location}{}: {descriptions}.",
            counted(
                orphan_rows.len() as u64,
                "row is neither a host nor a VM and is ignored",
                "rows are neither hosts nor VMs and are ignored"
            )
        ),
        "Titles and notes need no action. If the rows are a separate table, give it a header.",
    );
}
