//! The tables that explain one design.

use headroom_analysis::sizing::{Design, Line, Need, Parameter};
use headroom_model::units::{Memory, count, significant};

use crate::report::blocks::Table;

/// The cell of an amount that is zero or does not apply.
pub(super) const NONE: &str = "–";

/// The hosts that each constraint needs, and why.
pub fn needs_table(design: &Design) -> Table {
    let row = |need: &Need| {
        vec![need.constraint.label().to_owned(), count(need.hosts), need.reason.clone()]
    };
    let basis = if design.clusters.len() > 1 { "Basis, in the largest cluster" } else { "Basis" };
    Table::new(
        "Hosts that each resource needs, including spares",
        ["Resource", "Hosts", basis],
        design.needs.iter().map(row),
    )
}

/// The installed capacity and its uses, with each overhead on its own line.
pub fn breakdown_table(design: &Design) -> Table {
    let cell = |amount: u64, text: String| if amount == 0 { NONE.to_owned() } else { text };
    let row = |line: &Line| {
        vec![
            line.item.label().to_owned(),
            cell(line.memory.kib(), gibibytes(line.memory)),
            cell(line.vcpus, count(line.vcpus)),
            cell(line.cpu_load.mhz(), line.cpu_load.to_string()),
            cell(
                line.storage.bytes(),
                format!("{} TB", significant(line.storage.bytes() as f64 / 1e12)),
            ),
        ]
    };
    let headers = ["Item", "Memory", "vCPUs", "CPU load", "Raw storage"];
    without_empty_columns(Table::new(
        "Where the capacity goes",
        headers,
        design.breakdown.iter().map(row),
    ))
}

/// Always formats in GiB, so that a reader can add up the column.
fn gibibytes(memory: Memory) -> String {
    format!("{} GiB", significant(memory.gib()))
}

/// The given settings, with their values and sources.
pub fn parameters_table<'a>(parameters: impl IntoIterator<Item = &'a Parameter>) -> Table {
    let row = |parameter: &Parameter| {
        vec![parameter.label.to_owned(), parameter.value.clone(), parameter.source.clone()]
    };
    Table::new("Settings", ["Setting", "Value", "Source"], parameters.into_iter().map(row))
}

/// Removes the columns in which every cell is [`NONE`].
pub(super) fn without_empty_columns(mut table: Table) -> Table {
    for column in (0..table.heads.len()).rev() {
        if table.rows.iter().all(|row| row.cells[column].text == NONE) {
            table.heads.remove(column);
            for row in &mut table.rows {
                row.cells.remove(column);
            }
        }
    }
    table
}
