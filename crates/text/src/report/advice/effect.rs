//! Compares live migration times before and after a change of settings.

use headroom_migration::precopy::outcome;
use headroom_migration::ranges::{self, MigrationRanges, Range};
use headroom_migration::{Environment, VmInputs, migration_times};
use headroom_model::base::Status;
use headroom_model::base::words::counted;
use headroom_model::model::{Plan, VmGroup};
use headroom_model::units::excerpt;

use super::super::blocks::{Block, Cell, Row, Table, TextSection};
use super::super::migration::impact::GPU_DOWNTIME_LABEL;
use super::super::migration::{outcome as ending, slowest, with_range};
use super::migrations::{headline, tone};
use crate::report::migration::rounded::time;

/// Describes the effect on the plan's slowest VM and on the slowest of `selected_groups`, a sorted
/// list of VM group indices. Both plans must have the same groups.
pub fn effect(before: &Plan, after: &Plan, selected_groups: &[usize]) -> TextSection {
    let environments = [Environment::from_plan(before), Environment::from_plan(after)];
    let slowest_first = slowest(&migration_times(after));
    let live = slowest_first.iter().filter_map(|index| after.vms.get(*index));
    let live = live.filter_map(|group| {
        environments[1].for_vm(after, group).live(&VmInputs::from_group(group, after.platform))
    });
    let headline = headline(&environments[1], live);
    let slowest_overall = slowest_first.first();
    let slowest_selected =
        slowest_first.iter().find(|index| selected_groups.binary_search(index).is_ok());
    let mut rows = Vec::new();
    for index in slowest_overall
        .into_iter()
        .chain(slowest_selected.filter(|index| Some(*index) != slowest_overall))
    {
        let old_and_new = [before, after].map(|plan| plan.vms.get(*index));
        if let [Some(old), Some(new)] = old_and_new {
            rows.push(row(excerpt(&old.name), &environments[0].for_vm(before, old), old));
            rows.push(row(
                "with these settings".to_owned(),
                &environments[1].for_vm(after, new),
                new,
            ));
        }
    }
    if rows.is_empty() {
        return TextSection::new("The plan has no VMs.".to_owned(), []);
    }
    let table = Table::new(
        match selected_groups.len() {
            0 | 1 => "Slowest VM and selected VM".to_owned(),
            count => format!(
                "Slowest VM, and slowest of the {} selected",
                counted(count as u64, "group", "groups")
            ),
        },
        ["VM (migrating alone)", "Live migration", "Total time", "Downtime"],
        rows,
    );
    let times_sentence = slowest_overall.and_then(|index| {
        let [old, new] = [before, after].map(|plan| plan.vms.get(*index));
        let old = ranges::live(&environments[0].for_vm(before, old?), old?);
        Some(describe_times(new?, old, ranges::live(&environments[1].for_vm(after, new?), new?)?))
    });
    TextSection {
        headline: [Some(headline), times_sentence]
            .into_iter()
            .flatten()
            .collect::<Vec<_>>()
            .join(" "),
        blocks: vec![Block::Table(table)],
    }
}

/// States the times of the slowest VM, and the previous times where they differ.
fn describe_times(
    group: &VmGroup,
    before: Option<MigrationRanges>,
    after: MigrationRanges,
) -> String {
    let previous_time = |metric: fn(&MigrationRanges) -> &Range| match before.as_ref().map(metric) {
        Some(old) if time(old.likely) != time(metric(&after).likely) => {
            format!(" instead of {}", time(old.likely))
        }
        _ => String::new(),
    };
    let (total, downtime) =
        (previous_time(|ranges| &ranges.total), previous_time(|ranges| &ranges.downtime));
    if group.has_virtual_gpu() {
        let name = excerpt(&group.name);
        return format!("The slowest, {name}, takes {}{total}.", with_range(&after.total));
    }
    format!(
        "The slowest, {}, takes {}{total}, with {} of downtime{downtime}.",
        excerpt(&group.name),
        with_range(&after.total),
        with_range(&after.downtime),
    )
}

fn row(name: String, environment: &Environment, group: &VmGroup) -> Row {
    let migration = environment.live(&VmInputs::from_group(group, environment.platform.id));
    let outcome_cell = match migration.map(|live| outcome(&live)) {
        None => Cell::with_status("not possible", Status::Unknown),
        Some(outcome) => Cell::with_status(ending(&outcome), tone(&outcome)),
    };
    let ranges = ranges::live(environment, group);
    let format_range = |range: Option<&ranges::Range>| range.map_or("–".to_owned(), with_range);
    Row::from(vec![
        Cell::from(name),
        outcome_cell,
        Cell::from(format_range(ranges.as_ref().map(|ranges| &ranges.total))),
        match ranges {
            Some(_) if group.has_virtual_gpu() => Cell::from(GPU_DOWNTIME_LABEL),
            _ => Cell::from(format_range(ranges.as_ref().map(|ranges| &ranges.downtime))),
        },
    ])
}
