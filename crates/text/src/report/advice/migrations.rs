//! Describes the migration of each VM group, with time ranges and ways to make it converge.

use headroom_migration::basis::Basis;
use headroom_migration::convergence::{self, Change};
use headroom_migration::narrowing;
use headroom_migration::precopy::{self, Limit, Migration, Outcome};
use headroom_migration::stop_rules::{KNOWN_RULES, KnownRule, RuleOutcome};
use headroom_migration::{Environment, VmInputs, explain, migration_times, ranges};
use headroom_model::base::Status;
use headroom_model::base::explain::Explanation;
use headroom_model::base::words::{alternatives, counted};
use headroom_model::model::{MigrationMethod, Plan, VmGroup};
use headroom_model::units::{count, duration, excerpt};
use headroom_solver::validate::check;

use super::super::blocks::{Block, Cell, Details, Row, Table, TextSection};
use super::super::migration::{evidence, outcome as ending, slowest, with_range};
use crate::report::migration::effects;
use crate::report::migration::impact::GPU_DOWNTIME_LABEL;
use crate::report::words::named;

/// The table shows only this many of the slowest VM groups.
const MAX_GROUPS: usize = 40;

const COLUMNS: [&str; 7] = [
    "VMs",
    "Memory sent",
    "Live migration",
    "Downtime",
    "Total time",
    "Quick downtime",
    "Main uncertainty",
];

/// Describes every migration method for each VM group. `None` if the plan has errors.
pub(super) fn migrations(plan: &Plan) -> Option<TextSection> {
    check(plan).cluster?;
    let environment = Environment::from_plan(plan);
    let for_vm = |group| environment.for_vm(plan, group);
    let times = migration_times(plan);
    let slowest_first = slowest(&times);
    if slowest_first.is_empty() {
        return Some(TextSection::new("The plan has no VMs.".to_owned(), []));
    }
    let groups = slowest_first
        .iter()
        .filter_map(|group_index| Some((*group_index, plan.vms.get(*group_index)?)));
    let rows = groups.clone().take(MAX_GROUPS);
    let rows = rows.map(|(group_index, group)| row(plan, &for_vm(group), group_index, group));
    let table = Table::new("Time for one VM migrating alone, slowest first", COLUMNS, rows);
    let mut blocks = vec![Block::Table(table)];
    blocks.extend(effects::moves_warning(plan, &times).map(Block::Note));
    if slowest_first.len() > MAX_GROUPS {
        let omitted = count((slowest_first.len() - MAX_GROUPS) as u64);
        blocks.push(Block::Note(format!("{omitted} faster groups are not shown.")));
    }
    let slowest_group = groups.clone().next();
    blocks.extend(slowest_group.and_then(|(_, group)| stop_rule_comparison(&for_vm(group), group)));
    let slowest_group = groups.clone().next();
    blocks.extend(slowest_group.and_then(|(_, group)| measurement_hint(&for_vm(group), group)));
    blocks.push(Block::Note(evidence::basis(Basis::new(&environment))));
    blocks.push(Block::Note(RANGES_NOTE.to_owned()));
    let live = groups
        .filter_map(|(_, group)| for_vm(group).live(&VmInputs::from_group(group, plan.platform)));
    Some(TextSection { headline: headline(&environment, live), blocks })
}

/// Summarizes how many of the live migrations converge.
pub(super) fn headline(environment: &Environment, live: impl Iterator<Item = Migration>) -> String {
    let outcomes: Vec<Outcome> = live.map(|live| precopy::outcome(&live)).collect();
    let diverges = |outcome: &&Outcome| matches!(outcome, Outcome::DoesNotConverge(_));
    let diverging = outcomes.iter().filter(diverges).count() as u64;
    let groups = counted(outcomes.len() as u64, "group of VMs", "groups of VMs");
    match (outcomes.len(), diverging) {
        (0, _) if environment.platform.live_migration.value => {
            "No VM can migrate live. Each must be restarted on the destination host.".to_owned()
        }
        (0, _) => format!("{} has no live migration.", environment.platform.name),
        (_, 0) => format!("Live migration completes for every VM ({groups})."),
        _ => format!(
            "Live migration does not converge for {} of {groups}. The details of each list possible fixes.",
            count(diverging)
        ),
    }
}

fn row(plan: &Plan, environment: &Environment, group_index: usize, group: &VmGroup) -> Row {
    let vm = VmInputs::from_group(group, environment.platform.id);
    let live = environment.live(&vm);
    let outcome = live.map(|live| precopy::outcome(&live));
    let ranges = ranges::live(environment, group);
    let outcome_cell = match &outcome {
        None => Cell::from("not possible"),
        Some(outcome) => Cell::with_status(ending(outcome), tone(outcome)),
    };
    let main_uncertainty = ranges::most_influential_input(environment, group)
        .map_or("–", ranges::UncertainInput::phrase);
    let quick = ranges::quick(environment, group);
    let format_range = |range: Option<&ranges::Range>| range.map_or("–".to_owned(), with_range);
    Row {
        cells: vec![
            Cell::from(group.name.as_str()),
            Cell::from(format!("{} of {}", vm.in_use, vm.assigned)),
            outcome_cell,
            match &ranges {
                Some(_) if group.has_virtual_gpu() => Cell::from(GPU_DOWNTIME_LABEL),
                _ => Cell::from(format_range(ranges.as_ref().map(|ranges| &ranges.downtime))),
            },
            Cell::from(format_range(ranges.as_ref().map(|ranges| &ranges.total))),
            Cell::from(format_range(quick.as_ref())),
            Cell::from(main_uncertainty),
        ],
        details: details(plan, environment, group_index, &vm),
        ..Row::default()
    }
}

/// The remedies, derivations and pre-copy rounds for one group. `None` if it cannot migrate live.
fn details(
    plan: &Plan,
    environment: &Environment,
    group_index: usize,
    vm: &VmInputs,
) -> Option<Details> {
    let live = environment.live(vm)?;
    let mut blocks = Vec::new();
    let remedies: Vec<String> = convergence::changes(environment, vm).iter().map(remedy).collect();
    if !remedies.is_empty() {
        blocks.extend(effects::settings_warning(plan).map(|note| Block::Note(note.to_owned())));
        let remedies = alternatives(&remedies);
        blocks.push(Block::Note(format!("It converges with {remedies}.")));
    }
    for explanation in [explain::live(plan, group_index), explain::quick(plan, group_index)] {
        blocks.extend(explanation.map(derivation).into_iter().flatten());
    }
    blocks.push(Block::Table(rounds_table(&live)));
    Some(Details { summary: "Calculation and possible fixes".to_owned(), blocks })
}

/// A number with its formula, its source and its inputs.
fn derivation(explanation: Explanation) -> [Block; 2] {
    let inputs = explanation.inputs.into_iter();
    let rows = inputs.map(|input| vec![input.name, input.value, input.origin]);
    let caption = format!("{}: {}", explanation.title, explanation.formula);
    [
        Block::Note(format!(
            "{}: {}. Source: {}.",
            explanation.title, explanation.result, explanation.source
        )),
        Block::Table(Table::new(caption, ["Input", "Value", "Origin"], rows)),
    ]
}

fn rounds_table(live: &Migration) -> Table {
    const MAX_ROUNDS: usize = 12;
    let pre_copy = Migration { method: MigrationMethod::PreCopy, ..*live };
    let rounds = precopy::rounds(&pre_copy, MAX_ROUNDS);
    let rows = rounds.iter().enumerate().map(|(index, round)| {
        vec![
            count(index as u64 + 1),
            round.sent.to_string(),
            duration(round.time),
            round.left.to_string(),
        ]
    });
    Table::new("First pre-copy rounds", ["Round", "Sent", "Time", "Remaining"], rows)
}

/// Describes a change that makes the migration converge, as a noun phrase.
fn remedy(remedy: &Change) -> String {
    match remedy {
        Change::FasterLinks(speed) => format!("links of {speed}"),
        Change::LongerDowntime(limit) => format!("a downtime limit of {}", duration(*limit)),
        Change::Compression(ratio) => format!("a compression ratio of {ratio}"),
        Change::SlowerGuest(share) => format!("a dirty rate reduced to {share} of its value"),
        Change::PostCopy { downtime, at_risk } => format!(
            "post-copy ({} of downtime, at risk for {})",
            duration(*downtime),
            duration(*at_risk)
        ),
    }
}

/// Compares the group's migration under each known rule for ending pre-copy.
fn stop_rule_comparison(environment: &Environment, group: &VmGroup) -> Option<Block> {
    let live = environment.live(&VmInputs::from_group(group, environment.platform.id))?;
    let rows = KNOWN_RULES.iter().map(|rule| rule_row(rule, &live));
    let table = Table::new(
        format!(
            "{} under the stop rules of other platforms, on the same links",
            named(&group.name)
        ),
        ["Rule", "Live migration", "Total time", "Downtime", "Source"],
        rows,
    );
    let summary = "Slowest VM under other stop rules";
    Some(Block::details(summary, vec![Block::Table(table)]))
}

fn rule_row(rule: &KnownRule, live: &Migration) -> Row {
    let result = rule.evaluate(live);
    let (outcome_cell, times) = match result {
        RuleOutcome::Ends(Outcome::Forced { times, limit: Limit::Raised(limit) }) => (
            Cell::with_status(format!("converges at {}", duration(limit)), Status::Tight),
            Some(times),
        ),
        RuleOutcome::Ends(outcome) => {
            (Cell::with_status(ending(&outcome), tone(&outcome)), outcome.times())
        }
        RuleOutcome::GivenUp(_) => (Cell::with_status("aborted", Status::Broken), None),
        RuleOutcome::Never => (Cell::with_status("does not converge", Status::Broken), None),
    };
    let format_time = |time: Option<std::time::Duration>| time.map_or("–".to_owned(), duration);
    let source = if rule.verified {
        rule.source.to_owned()
    } else {
        format!("{} (not verified)", rule.source)
    };
    Row::from(vec![
        Cell::from(rule.name),
        outcome_cell,
        Cell::from(format_time(times.map(|times| times.total))),
        Cell::from(format_time(times.map(|times| times.downtime))),
        Cell::from(source),
    ])
}

pub(super) fn tone(outcome: &Outcome) -> Status {
    match outcome {
        Outcome::Converged(_) | Outcome::PostCopy { .. } => Status::Ok,
        Outcome::Slowed { .. } | Outcome::Forced { .. } => Status::Tight,
        Outcome::DoesNotConverge(_) => Status::Broken,
    }
}

/// Names the input that would narrow this group's range most, and a command that measures it.
fn measurement_hint(environment: &Environment, group: &VmGroup) -> Option<Block> {
    let narrowing = narrowing::best(environment, group)?;
    Some(Block::Note(format!(
        "To narrow the range for “{}”, enter the {}. {}",
        excerpt(&group.name),
        narrowing.input.phrase(),
        evidence::effect_and_method(environment.platform.move_tool, &narrowing)
    )))
}

const RANGES_NOTE: &str = "Ranges run from the 10th to the 90th percentile. The input ranges are listed under “Maintenance”.";
