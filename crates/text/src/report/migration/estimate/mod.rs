//! Describes a migration estimate: the answer, the times, other link speeds and the assumptions.

mod assumptions;
mod remedies;

use headroom_migration::Environment;
use headroom_migration::estimate::{Estimate, Scenario};
use headroom_migration::impact::{CONNECTION_TIMEOUT, HEARTBEAT_TIMEOUT};
use headroom_migration::ranges::{MigrationRanges, Range, UncertainInput};
use headroom_model::base::words::list;
use headroom_model::model::WorkloadProfile;
use headroom_model::settings::EffectiveNetwork;
use headroom_model::settings::choices::Choice;
use headroom_model::units::BitRate;

use super::answer::assumed_link;
use super::impact::{self, saved_move_name};
use super::memory_share::MemoryShare;
use super::rounded::{cell, time};
use super::{evidence, limit, pause};
use crate::report::blocks::{Block, Cell, Row, Table, TextSection};

pub use assumptions::{Assumption, assumptions};

/// The answer on one screen. The headline gives the required link speed if a time limit was
/// requested, and otherwise the effect of the migration.
pub fn summary(estimate: &Estimate) -> TextSection {
    answer(estimate, true)
}

fn answer(estimate: &Estimate, is_brief: bool) -> TextSection {
    let (main, plan) = (&estimate.main, estimate.request.plan());
    let mut sentences = remedies::required_links(estimate);
    sentences.truncate(1);
    // A question about the link names several speeds, so each time names its own.
    let speed = EffectiveNetwork::from_plan(&plan).link_speed.value;
    let migration = match main.required_link {
        Some(_) => format!("Live migration at {}", limit::links(&plan, speed)),
        None => "Live migration".to_owned(),
    };
    let [times, impact] = impact::describe(&plan, main, &migration, is_brief);
    if main.required_link.is_none_or(|required| required.likely != Some(speed)) {
        sentences.push(times);
    }
    if main.required_link.is_none() {
        let speedups = estimate.speedups(main);
        sentences.extend(speedups.map(|speedups| limit::limit_and_remedy(&plan, &speedups)));
    }
    sentences.extend((!impact.is_empty()).then_some(impact));
    sentences.extend(remedies::convergence_cause(estimate, main));
    let mut blocks = vec![Block::Table(method_table(estimate))];
    if main.times.live.is_some() {
        blocks.push(Block::Table(link_speed_table(main)));
    }
    blocks.extend(main_assumptions(estimate).map(Block::Note));
    TextSection { headline: sentences.join(" "), blocks }
}

/// The answer, followed by other workloads, remedies and all assumptions.
pub fn describe(estimate: &Estimate) -> TextSection {
    let TextSection { headline, mut blocks } = answer(estimate, false);
    blocks.extend(other_remedies(estimate).map(Block::Note));
    blocks.extend(pause_note(estimate).map(Block::Note));
    blocks.extend(remedies::required_links(estimate).into_iter().skip(1).map(Block::Note));
    if estimate.idle_and_busy.is_some() {
        blocks.push(Block::Table(times_table(estimate)));
    }
    for scenario in estimate.scenarios() {
        blocks.extend(remedies::convergence(estimate, scenario));
    }
    if estimate.main.times.live.is_some() {
        blocks.push(Block::Note(evidence::basis(estimate.basis)));
        blocks.push(Block::Note(next_measurement(estimate)));
        blocks.push(Block::Note(format!(
            "A guest cluster may fail over after a pause of {}, the default token timeout in \
             corosync.conf(5). Connections may drop after {}, for which Windows retransmits \
             (Microsoft TechNet, dn440540).",
            time(HEARTBEAT_TIMEOUT),
            time(CONNECTION_TIMEOUT)
        )));
    }
    blocks.push(Block::Table(assumptions::workload_table(estimate)));
    let rows = assumptions(estimate).into_iter();
    let rows = rows.map(|assumption| {
        vec![assumption.name.to_owned(), assumption.value, assumption.origin.to_owned()]
    });
    let headers = ["Input", "Value", "Origin"];
    blocks.push(Block::Table(Table::new("Other assumptions", headers, rows)));
    blocks.push(Block::Note(
        "Ranges run from the 10th to the 90th percentile of the migrations that finish.".to_owned(),
    ));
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

/// The main inputs that were entered.
fn main_inputs(estimate: &Estimate) -> String {
    let plan = estimate.request.plan();
    let network = EffectiveNetwork::from_plan(&plan);
    let links = limit::links(&plan, network.link_speed.value);
    let mut inputs = vec![format!("{} VM", estimate.request.memory)];
    inputs.extend(
        estimate.request.workload.map(|profile| format!("{} workload", profile.word().phrase)),
    );
    inputs.extend(assumed_link(&plan).is_none().then_some(links));
    inputs.extend(estimate.request.platform.map(|_| plan.platform_facts().name.to_owned()));
    inputs
        .extend(estimate.request.transport.map(|option| option.label_on(plan.platform).to_owned()));
    inputs.join(", ")
}

fn method_table(estimate: &Estimate) -> Table {
    let (main, plan) = (&estimate.main, estimate.request.plan());
    let mut rows = vec![vec![
        Cell::from("Live migration"),
        live_cell(main, main.finishing, |live| live.downtime),
        live_cell(main, main.finishing, |live| live.total),
    ]];
    if let Some(quick) = saved_move(estimate) {
        rows.push(vec![Cell::from(saved_move_name(&plan)), cell(&quick), Cell::from("")]);
    }
    rows.push(vec![Cell::from("Host failure"), failure_cell(main), Cell::from("")]);
    Table::new(main_inputs(estimate), ["Event", "Downtime", "Total time"], rows)
}

/// The time of a move by saved state, if the platform offers that or a live migration is impossible.
fn saved_move(estimate: &Estimate) -> Option<Range> {
    let is_windows = estimate.request.plan().platform.is_windows();
    estimate.main.ranges.quick.filter(|_| is_windows || estimate.main.finishing.is_none())
}

fn failure_cell(scenario: &Scenario) -> Cell {
    match scenario.times.unplanned {
        Ok(_) => cell(&scenario.ranges.outage),
        Err(_) => Cell::from("until the host is repaired"),
    }
}

/// The main inputs that were not entered, with their options.
fn main_assumptions(estimate: &Estimate) -> Option<String> {
    let (request, plan) = (&estimate.request, estimate.request.plan());
    let mut phrases = Vec::new();
    if request.platform.is_none() {
        phrases.push(format!("{} (--platform)", plan.platform_facts().name));
    }
    phrases.extend(assumed_link(&plan).map(|link| format!("{link} (--link-speed)")));
    if request.storage.is_none() && saved_move(estimate).is_some() {
        let rate = Environment::from_plan(&plan).storage.write.value;
        phrases.push(format!("storage that writes {rate} (--storage-throughput)"));
    }
    if request.memory_in_use.is_none() && estimate.main.times.live.is_some() {
        let share = MemoryShare::new(&estimate.main.vm, plan.platform).clause();
        let amount = estimate.main.inputs.in_use;
        phrases.push(format!("that {share}, which is {amount} (--in-use)"));
    }
    (!phrases.is_empty()).then(|| format!("Assumes {}.", list(phrases, usize::MAX)))
}

/// A table with a column for each scenario.
fn scenario_table(estimate: &Estimate, caption: &str, first_header: &str, rows: Vec<Row>) -> Table {
    let labels = estimate.scenarios().into_iter();
    let labels = labels.map(|scenario| label(estimate, scenario));
    Table {
        caption: caption.to_owned(),
        heads: [first_header].into_iter().chain(labels).map(Into::into).collect(),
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
        row(estimate, name, |scenario| live_cell(scenario, scenario.finishing, range))
    };
    let rows = vec![
        live("Live migration downtime", |live| live.downtime),
        live("Live migration total", |live| live.total),
        row(estimate, "Host failure downtime", failure_cell),
    ];
    scenario_table(estimate, "Times by workload", "Time", rows)
}

fn link_speed_table(scenario: &Scenario) -> Table {
    // The headline has a risk that no link removes.
    let is_avoidable = scenario.finishing.is_none()
        || scenario.links.iter().filter_map(|link| link.live).any(|live| live.total.high.is_some());
    let rows = scenario.links.iter().map(|link| {
        let [pause, total] = match link.live {
            Some(live) if live.total.high.is_none() && is_avoidable => [
                time(live.downtime.likely),
                format!("{}, but may not finish", time(live.total.likely)),
            ],
            Some(live) => [live.downtime.likely, live.total.likely].map(time),
            None => ["–", "does not converge"].map(str::to_owned),
        };
        (link.speed, [pause, total])
    });
    let rows: Vec<(BitRate, [String; 2])> = rows.collect();
    let merged = rows.chunk_by(|a, b| a.1 == b.1).map(|equal| {
        let ((slowest, [pause, total]), (fastest, _)) = (&equal[0], &equal[equal.len() - 1]);
        let speeds =
            if equal.len() == 1 { slowest.to_string() } else { format!("{slowest} to {fastest}") };
        vec![speeds, pause.clone(), total.clone()]
    });
    Table::new("By link speed", ["Link", "Downtime", "Total time"], merged)
}

fn pause_note(estimate: &Estimate) -> Option<String> {
    let finishing = estimate.main.links.iter().filter_map(|link| link.live);
    let times = Vec::from_iter(finishing.map(|live| (live.total.likely, live.downtime.likely)));
    pause::live(&estimate.request.plan(), &times)
}

/// The changes that help, other than the one in the headline.
fn other_remedies(estimate: &Estimate) -> Option<String> {
    let (speedups, plan) = (estimate.speedups(&estimate.main)?, estimate.request.plan());
    let in_headline = speedups.best().filter(|_| estimate.main.required_link.is_none());
    let others = speedups.remedies.iter().filter(|remedy| Some(**remedy) != in_headline);
    let sentences: Vec<String> =
        others.map(|remedy| limit::remedy(&plan, &speedups, remedy)).collect();
    (!sentences.is_empty()).then(|| sentences.join(" "))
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
        "The main uncertainty is the {}, so enter it ({option}). {}",
        evidence::name(narrowing.input),
        evidence::effect_and_method(tool, &narrowing)
    )
}
