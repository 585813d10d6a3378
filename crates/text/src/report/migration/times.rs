//! The table of migration times and downtimes for each VM group, slowest first.

use std::time::Duration;

use headroom_migration::ranges::{Downtime, Range, RangeSampler};
use headroom_migration::{Outcome, VmInputs, VmTimes};
use headroom_model::base::Status;
use headroom_model::base::words::list;
use headroom_model::model::{Plan, VmGroup};
use headroom_model::units::count;

use super::impact::GPU_DOWNTIME_LABEL;
use super::rounded::time;
use super::{outcome, slowest, time_cell};
use crate::report::blocks::{Cell, Row, Table};
use crate::report::words::exact_memory;

const HEADERS: [&str; 8] = [
    "VMs",
    "Count",
    "Memory sent",
    "Quick downtime",
    "Live downtime",
    "Live total",
    "Live migration",
    "Host failure downtime",
];

/// Tabulates the times and their ranges in at most `max_rows` rows. Adjacent VM groups with
/// identical values share a row.
pub fn times_with_ranges(plan: &Plan, times: &[VmTimes], max_rows: usize) -> Table {
    const MAX_NAMES: usize = 3;
    let mut sampler = RangeSampler::from_plan(plan);
    let group_row = |(group, vm, times): (usize, &VmGroup, &VmTimes)| {
        let row = Row {
            explained: format!("vm {group}"),
            ..Row::from(with_ranges(cells(plan, vm, times), vm, &sampler.downtime(vm), times))
        };
        (row, vec![vm.name.clone()], u64::from(vm.count))
    };
    // Each row, with the names of its groups and their total number of VMs.
    let mut rows: Vec<(Row, Vec<String>, u64)> = Vec::new();
    for (row, names, vm_count) in groups_slowest_first(plan, times).map(group_row) {
        // Rows are compared without their first two cells, the name and the count.
        let value_cells = |row: &Row| row.cells.iter().skip(2).cloned().collect::<Vec<Cell>>();
        let is_full = rows.len() == max_rows;
        match rows.last_mut() {
            Some((last_row, last_names, last_count))
                if value_cells(last_row) == value_cells(&row) =>
            {
                last_names.extend(names);
                *last_count += vm_count;
            }
            _ if is_full => break,
            _ => rows.push((row, names, vm_count)),
        }
    }
    let rows = rows.into_iter().map(|(mut row, names, vm_count)| {
        let label_cells = [list(names, MAX_NAMES), count(vm_count)].map(Cell::from);
        row.cells.splice(..2, label_cells);
        row
    });
    Table::new("Times for one VM migrating or restarting alone", HEADERS, rows)
}

/// The longest time of any VM for one method. `None` if the method applies to no VM.
pub(super) fn longest_time(
    times: &[VmTimes],
    time_of: impl Fn(&VmTimes) -> Option<Duration>,
) -> Option<Duration> {
    times.iter().filter_map(time_of).max()
}

/// Every VM group with its index in the plan and its times, slowest first.
pub(super) fn groups_slowest_first<'a>(
    plan: &'a Plan,
    times: &'a [VmTimes],
) -> impl Iterator<Item = (usize, &'a VmGroup, &'a VmTimes)> {
    let order = slowest(times).into_iter();
    order.filter_map(|group| Some((group, plan.vms.get(group)?, times.get(group)?)))
}

/// A cell for each of the [`HEADERS`].
fn cells(plan: &Plan, vm: &VmGroup, times: &VmTimes) -> Vec<Cell> {
    let optional_cell = |value: Option<Duration>| Cell::from(value.map_or("–".to_owned(), time));
    let live = times.live.and_then(|live| live.times());
    vec![
        Cell::from(vm.name.as_str()),
        Cell::from(count(vm.count.into())),
        Cell::from(exact_memory(VmInputs::from_group(vm, plan.platform).in_use)),
        match &times.quick {
            Ok(quick) => Cell::from(time(quick.downtime())),
            Err(_) => Cell::from("not possible"),
        },
        match live {
            Some(_) if vm.has_virtual_gpu() => Cell::from(GPU_DOWNTIME_LABEL),
            _ => optional_cell(live.map(|times| times.downtime)),
        },
        optional_cell(live.map(|times| times.total)),
        match &times.live {
            None => Cell::from("not possible"),
            Some(live @ Outcome::Converged(_)) => Cell::from(outcome(live)),
            Some(live @ Outcome::DoesNotConverge(_)) => {
                Cell::with_status(outcome(live), Status::Broken)
            }
            Some(live) => Cell::with_status(outcome(live), Status::Tight),
        },
        match &times.unplanned {
            Ok(outage) => Cell::from(time(outage.total())),
            Err(reason) => Cell::from(reason.label()),
        },
    ]
}

/// Replaces the point estimates in `cells` with the likely times and their ranges.
fn with_ranges(
    mut cells: Vec<Cell>,
    vm: &VmGroup,
    ranges: &Downtime,
    times: &VmTimes,
) -> Vec<Cell> {
    let mut set_cell = |header: &str, range: Option<&Range>, breakdown: &str| {
        let column = HEADERS.iter().position(|candidate| *candidate == header);
        let cell = column.and_then(|column| cells.get_mut(column));
        if let (Some(cell), Some(range)) = (cell, range) {
            let rounded = time_cell(range);
            cell.text = rounded.text;
            let separator =
                if rounded.between.is_empty() || breakdown.is_empty() { "" } else { "; " };
            cell.between = rounded.between + separator + breakdown;
        }
    };
    set_cell("Quick downtime", ranges.quick.as_ref().filter(|_| times.quick.is_ok()), "");
    let live = ranges.live.as_ref();
    set_cell("Live total", live.map(|live| &live.total), "");
    set_cell(
        "Live downtime",
        live.filter(|_| !vm.has_virtual_gpu()).map(|live| &live.downtime),
        "",
    );
    if let Ok(outage) = &times.unplanned {
        let breakdown = format!(
            "detection {} + start {} + boot {}",
            time(outage.detection),
            time(outage.start_up),
            time(outage.boot)
        );
        set_cell("Host failure downtime", Some(&ranges.outage), &breakdown);
    }
    cells
}
