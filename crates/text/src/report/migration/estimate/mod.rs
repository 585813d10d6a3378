//! Describes a migration estimate: the answer, the times, other link speeds and the assumptions.

mod assumptions;
mod remedies;

use super::evidence;
use super::rounded::{cell, time};
use crate::migration::estimate::{Estimate, Scenario};
use crate::migration::ranges::{MigrationRanges, Range, UncertainInput};
use crate::model::WorkloadProfile;
use crate::report::blocks::{Block, Cell, Row, Table, TextSection};
use crate::settings::EffectiveNetwork;
use crate::settings::choices::Choice;

pub use assumptions::{Assumption, assumptions};

/// Describes an estimate. The headline gives the required link speed if a time limit was requested,
/// and otherwise the migration time.
pub fn describe(estimate: &Estimate) -> TextSection {
    let mut sentences = remedies::required_links(estimate);
    sentences.push(main_result(estimate));
    let headline = sentences.remove(0);
    let mut blocks: Vec<Block> = sentences.into_iter().map(Block::Note).collect();
    blocks.push(Block::Table(times_table(estimate)));
    for scenario in estimate.scenarios() {
        blocks.extend(remedies::convergence(estimate, scenario));
    }
    if estimate.main.times.live.is_some() {
        blocks.push(Block::Note(evidence::basis(estimate.basis)));
        blocks.push(Block::Note(next_measurement(estimate)));
        blocks.extend(link_speed_tables(estimate));
    }
    blocks.push(Block::Table(assumptions::workload_table(estimate)));
    let rows = assumptions(estimate).into_iter();
    let rows = rows.map(|assumption| {
        vec![
            assumption.name.to_owned(),
            assumption.value,
            assumption.origin.to_owned(),
        ]
    });
    let headers = ["Input", "Value", "Origin"];
    blocks.push(Block::Table(Table::new("Other assumptions", headers, rows)));
    blocks.push(Block::Note(ranges_note(estimate)));
    TextSection { headline, blocks }
}

/// The name of a scenario's column.
fn label(estimate: &Estimate, scenario: &Scenario) -> &'static str {
    match (scenario.vm.workload.profile, estimate.request.workload) {
        (WorkloadProfile::General, None) => "Typical",
        (WorkloadProfile::DatabaseWrite, None) => "Busy (database)",
        (profile, _) => profile.word().label,
    }
}

/// A scenario as the subject of a sentence.
fn subject(estimate: &Estimate, scenario: &Scenario) -> &'static str {
    match (scenario.vm.workload.profile, estimate.request.workload) {
        (_, Some(_)) => "this VM",
        (WorkloadProfile::Idle, None) => "an idle VM",
        (WorkloadProfile::DatabaseWrite, None) => "a busy VM",
        (_, None) => "a typical VM",
    }
}

fn main_result(estimate: &Estimate) -> String {
    let (main, plan) = (&estimate.main, estimate.request.plan());
    let network = EffectiveNetwork::from_plan(&plan);
    let kind = match estimate.request.workload {
        None => "typical ",
        Some(_) => "",
    };
    let links = match network.links.value {
        1 => network.link_speed.value.to_string(),
        links => format!("{links} × {}", network.link_speed.value),
    };
    let vm = format!("a {kind}VM with {} over {links}", estimate.request.memory);
    let platform = plan.platform_facts().name;
    let quick = main.ranges.quick.map_or(String::new(), |quick| {
        let time = time(quick.likely);
        format!(" A quick migration stops the VM for about {time}.")
    });
    match (main.times.live, main.ranges.live) {
        (_, Some(live)) => format!(
            "Live migration of {vm} takes about {}, with {} of downtime ({platform}).",
            time(live.total.likely),
            time(live.downtime.likely)
        ),
        (Some(_), None) => {
            format!("Live migration of {vm} does not converge ({platform}).{quick}")
        }
        (None, None) => format!("Live migration of {vm} is not supported ({platform}).{quick}"),
    }
}

/// A table with a column for each scenario.
fn scenario_table(estimate: &Estimate, caption: &str, first_header: &str, rows: Vec<Row>) -> Table {
    let labels = estimate.scenarios().into_iter();
    let labels = labels.map(|scenario| label(estimate, scenario));
    Table {
        caption: caption.to_owned(),
        heads: [first_header]
            .into_iter()
            .chain(labels)
            .map(Into::into)
            .collect(),
        rows,
    }
}

/// A row with `name`, followed by the `value` for each scenario.
fn row(estimate: &Estimate, name: &str, value: impl Fn(&Scenario) -> Cell) -> Row {
    let values = estimate.scenarios().into_iter().map(value);
    let cells: Vec<Cell> = [Cell::from(name)].into_iter().chain(values).collect();
    Row::from(cells)
}

fn live_cell(
    scenario: &Scenario,
    live: Option<MigrationRanges>,
    range: fn(MigrationRanges) -> Range,
) -> Cell {
    match (scenario.times.live, live) {
        (_, Some(live)) => cell(&range(live)),
        (Some(_), None) => Cell::from("does not converge"),
        (None, None) => Cell::from("not supported"),
    }
}

fn times_table(estimate: &Estimate) -> Table {
    let live = |name, range: fn(MigrationRanges) -> Range| {
        row(estimate, name, |scenario| {
            live_cell(scenario, scenario.ranges.live, range)
        })
    };
    let quick = |name| {
        row(estimate, name, |scenario| {
            let range = scenario.ranges.quick.as_ref();
            range.map_or(Cell::from("not possible"), cell)
        })
    };
    let failure = row(
        estimate,
        "Host failure downtime",
        |scenario| match scenario.times.unplanned {
            Ok(_) => cell(&scenario.ranges.outage),
            Err(_) => Cell::from("until the host is repaired"),
        },
    );
    let rows = vec![
        live("Live migration downtime", |live| live.downtime),
        live("Live migration total", |live| live.total),
        quick("Quick migration downtime"),
        quick("Quick migration total"),
        failure,
    ];
    scenario_table(estimate, "Migration and failure times", "Time", rows)
}

fn link_speed_tables(estimate: &Estimate) -> Vec<Block> {
    let speeds = || {
        estimate
            .main
            .links
            .iter()
            .map(|link| link.speed)
            .enumerate()
    };
    let table = |caption, range: fn(MigrationRanges) -> Range| {
        let rows = speeds().map(|(index, speed)| {
            row(estimate, &speed.to_string(), |scenario| {
                live_cell(
                    scenario,
                    scenario.links.get(index).and_then(|link| link.live),
                    range,
                )
            })
        });
        Block::Table(scenario_table(estimate, caption, "Link", rows.collect()))
    };
    let mut blocks = vec![
        table("Live migration total by link speed", |live| live.total),
        table("Live migration downtime by link speed", |live| {
            live.downtime
        }),
    ];
    blocks.extend(plateau_note(estimate).map(Block::Note));
    blocks
}

/// Explains why the fastest links give the same likely time.
fn plateau_note(estimate: &Estimate) -> Option<String> {
    let results = &estimate.main.links;
    let (fastest, slower) = results.split_last()?;
    let total = fastest.live?.total;
    let is_equal = |live: MigrationRanges| live.total.likely == total.likely;
    let slowest_equal = slower.iter().find(|link| link.live.is_some_and(is_equal))?;
    let cap = EffectiveNetwork::from_plan(&estimate.request.plan()).bandwidth_cap;
    let limit = match (cap.value, estimate.main.disk_copy) {
        (Some(_), _) => "the bandwidth cap limits",
        (None, Some(_)) => "its storage and connections limit",
        (None, None) => "its connections limit",
    };
    Some(format!(
        "Links above {} do not shorten the likely time of a migration, because {limit} it.",
        slowest_equal.speed
    ))
}

/// Recommends the measurement that narrows the range most, with its CLI option.
fn next_measurement(estimate: &Estimate) -> String {
    let Some(narrowing) = estimate.main.narrowing else {
        return "No further input would narrow the range of the total time noticeably.".to_owned();
    };
    let option = match narrowing.input {
        UncertainInput::Share => "--throughput",
        UncertainInput::Orchestration => "--setup",
        UncertainInput::DirtyRate => "--dirty-rate",
        UncertainInput::WorkingSet => "--working-set",
        UncertainInput::Storage => "--storage-throughput",
        _ => "--in-use",
    };
    let tool = estimate.request.plan().platform_facts().move_tool;
    format!(
        "To narrow the range most, enter the {} ({option}). {}",
        evidence::name(narrowing.input),
        evidence::effect_and_method(tool, &narrowing)
    )
}

fn ranges_note(estimate: &Estimate) -> String {
    let links = estimate
        .scenarios()
        .into_iter()
        .flat_map(|scenario| &scenario.links);
    let mut totals = links.filter_map(|link| link.live).map(|live| live.total);
    let unbounded_note = if totals.any(|total| total.high.is_none()) {
        " “Or more” means that the migration may not converge."
    } else {
        ""
    };
    format!("Ranges run from the 10th to the 90th percentile.{unbounded_note}")
}
