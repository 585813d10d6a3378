//! The answers in a few lines: for the plan as it is, and after its free fix.
//!
//! Each fact appears once. Checks that pass, step limits and ranges belong to the details.

use serde::{Deserialize, Serialize};

use super::advice::fix_summary::purchase_caution;
use super::advice::{action_notes, action_title};
use super::blocks::{Cell, Table};
use super::headroom::keeping_target;
use super::proposal::ProposalText;
use super::words::{memory, unit_name};
use super::{FailureModel, headroom_answer, migration};
use crate::advice::fixes::{Action, Fix, Step};
use crate::analysis::{Analysis, PlacementGoal};
use crate::assess::checks::{Check, CheckState, Summary, SummaryStatus, words};
use crate::assess::{Answers, Basis};
use crate::base::words::{capitalized, counted, list};
use crate::capacity::utilization::Utilization;
use crate::cluster::Cluster;
use crate::model::{CheckKind, ImportNote, Plan, Witness};
use crate::settings::EffectiveNetwork;
use crate::settings::choices::Choice;
use crate::units::count;

/// The most moves that the placement line names.
const MAX_NAMED_MOVES: usize = 4;

/// The answers of one plan.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Brief {
    /// The result in one sentence, which follows the status.
    pub headline: String,
    /// The checks that need attention, each with what the headline does not say about it.
    pub concerns: Vec<(Check, String)>,
    /// The label and the text of what to do next.
    pub next_step: Option<(String, String)>,
    /// The figures now and after the free fix.
    pub comparison: Option<Table>,
    /// The memory use after some numbers of failures, if the cluster recovers.
    pub loads: Vec<FailureLoad>,
    /// The memory that the VMs need, and what remains after the target failures.
    pub memory: String,
    /// How many hosts can fail. `None` if the headline or the comparison has that.
    pub failures: Option<String>,
    /// How many VMs can be added. `None` if the comparison has that.
    pub headroom: Option<String>,
    /// The time and the pause of the slowest migration.
    pub migration: String,
    /// The moves that the cluster needs.
    pub placement: String,
    /// What the answers assume, as a sentence. It may be empty.
    pub assumptions: String,
}

/// The memory use after the largest hosts have failed.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct FailureLoad {
    /// For example, `2 hosts fail`.
    pub failed: String,
    /// The share of the remaining memory that the VMs need.
    pub percent: u64,
    /// Whether every check passes.
    pub is_tolerated: bool,
    /// The share in words, with the reason if it is not tolerated.
    pub text: String,
    /// The memory that is needed and that remains.
    pub usage: Utilization,
    /// Their difference, such as `120 GiB free`.
    pub margin: String,
    /// Why it is not tolerated although the memory adds up, as a clause.
    pub obstacle: Option<String>,
}

impl Brief {
    /// Returns `None` if the plan has errors.
    pub fn new(analysis: &Analysis) -> Option<Brief> {
        let (plan, answers, summary) =
            (analysis.plan(), analysis.target_answers()?, analysis.summary()?);
        let (fix, after) = analysis.after_fix().unzip();
        let loads =
            if summary.status.recovers() { failure_loads(analysis, answers) } else { Vec::new() };
        let is_unanswered = summary.status <= SummaryStatus::Unconfirmed && after.is_none();
        Some(Brief {
            headline: conditional_headline(analysis).unwrap_or_else(|| summary.headline.clone()),
            concerns: concerns(analysis, answers, &summary),
            next_step: next_step(analysis, answers, &summary),
            comparison: after.zip(fix).and_then(|(after, fix)| comparison(analysis, after, fix)),
            memory: memory_sentences(answers, loads.is_empty()),
            loads,
            failures: is_unanswered.then(|| failure_sentence(analysis, answers)).flatten(),
            headroom: after.is_none().then(|| headroom_answer(analysis).text()),
            migration: migration::answer::lines(plan, &analysis.migration_answer()?).join(" "),
            placement: placement(analysis, answers),
            assumptions: assumptions(plan, answers, &summary),
        })
    }
}

/// The count of tolerated failures as a figure.
fn failure_figure(analysis: &Analysis) -> Option<String> {
    let counted = analysis.failure_count()?;
    let failures = counted.count().unwrap_or(0);
    Some(at_least(failures, counted.is_lower_bound()))
}

/// The count of tolerated failures, for a cluster that misses its target.
fn failure_sentence(analysis: &Analysis, answers: &Answers) -> Option<String> {
    let noun = FailureModel::from_cluster(&answers.cluster).noun(1);
    Some(match analysis.failure_count()?.count().unwrap_or(0) {
        0 if answers.summary().status == SummaryStatus::Unconfirmed => {
            format!("No {noun} failure is confirmed to be safe.")
        }
        0 => format!("No {noun} can safely fail."),
        failures => format!(
            "{} can fail, but the target is {}.",
            capitalized(&words::any_of(&answers.cluster, failures)),
            answers.target()
        ),
    })
}

fn at_least(number: u32, is_lower_bound: bool) -> String {
    let prefix = if is_lower_bound && number > 0 { "at least " } else { "" };
    format!("{prefix}{}", count(number.into()))
}

/// The free fix, if it only gives hosts to VMs that have none.
pub fn placement_only_fix<'a>(analysis: &'a Analysis) -> Option<&'a Action> {
    analysis.target_answers()?.spread_concern().and(analysis.second_plan())?;
    analysis
        .free_fix()
        .filter(|fix| fix.fixes.is_empty() && matches!(fix.steps[..], [Step::Move(_)]))
}

/// The second plan's headline with its condition, if only the even spread of the VMs fails.
fn conditional_headline(analysis: &Analysis) -> Option<String> {
    let after = placement_only_fix(analysis).and(analysis.second_plan())?;
    let (cluster, failures) = (&after.target_answers()?.cluster, after.failure_count()?.count()?);
    let hosts = capitalized(&words::any_of(cluster, failures));
    Some(format!("{hosts} can fail if the VMs are placed as below."))
}

fn concerns(analysis: &Analysis, answers: &Answers, summary: &Summary) -> Vec<(Check, String)> {
    let is_conditional = placement_only_fix(analysis).is_some();
    let soft_rule = summary
        .check(CheckKind::Rules)
        .filter(|_| summary.status.recovers() && answers.breaks_soft_rule());
    let is_short = Utilization::new(&answers.cluster).percent() > Some(100);
    let mut lines: Vec<(Check, String)> = Vec::new();
    for check in summary.concerns().chain(soft_rule) {
        let text = match check.finding == summary.headline && !is_conditional {
            // Without a free fix, the shortfall is the answer. The memory line has that of the total.
            true if analysis.free_fix().is_none() && !is_short => {
                check.detail.replace(answers.decisive_reserve().unwrap_or_default(), "")
            }
            true => String::new(),
            false => check.finding.clone(),
        };
        if !text.is_empty() && lines.iter().all(|(_, other)| *other != text) {
            lines.push((check.clone(), text.trim().to_owned()));
        }
    }
    lines
}

fn next_step(
    analysis: &Analysis,
    answers: &Answers,
    summary: &Summary,
) -> Option<(String, String)> {
    let step = |text: &str| Some(("Next step".to_owned(), text.to_owned()));
    if let Some((fix, _)) = analysis.after_fix() {
        let label = if action_is_question(fix) { "Next step" } else { "Free fix" };
        let caution =
            if action_notes(fix).is_empty() { "" } else { " See the advice for its side effects." };
        return Some((label.to_owned(), format!("{}.{caution}", action_title(fix))));
    }
    match summary.status {
        _ if answers.cluster.vms.is_empty() => {
            step("Add VMs to the plan, or assess an inventory that lists them.")
        }
        SummaryStatus::NotApplicable => step("Add a host so that VMs can fail over."),
        _ if !summary.state(CheckKind::Inventory).is_acceptable() => {
            step("Complete or correct the inventory, then assess it again.")
        }
        SummaryStatus::NotSafe | SummaryStatus::Unconfirmed => {
            let caution =
                purchase_caution(answers).map_or(String::new(), |caution| format!(" {caution}"));
            step(&format!(
                "No free fix was found.{caution} The advice lists what to buy or give up."
            ))
        }
        _ if has_failed_witness(analysis.plan()) => {
            step("Repair the cluster's witness, which is not online.")
        }
        _ => None,
    }
}

fn has_failed_witness(plan: &Plan) -> bool {
    plan.policy.witness == Some(Witness::None)
        && plan.import_notes.iter().any(ImportNote::is_about_failed_witness)
}

/// The good cases that the result of a fix assumes, as a clause.
pub fn fix_condition(fix: &Action) -> Option<String> {
    fix.condition().as_ref().map(super::advice::condition::clause)
}

fn comparison(now: &Analysis, after: &Analysis, fix: &Action) -> Option<Table> {
    let (headroom, answers) = (after.headroom()?, after.target_answers()?);
    let heading = match fix_condition(fix) {
        _ if placement_only_fix(now).is_some() => "Placed as below".to_owned(),
        Some(condition) if action_is_question(fix) => capitalized(&condition),
        Some(condition) => format!("After the fix, {condition}"),
        None => "After the fix".to_owned(),
    };
    let more_vms = match headroom.first_host() {
        Some(host) => format!("1, on {host}"),
        None => at_least(headroom.vms, headroom.is_over_budget),
    };
    let noun = FailureModel::from_cluster(&answers.cluster).noun(2);
    let rows = [
        vec![
            format!("{} that can fail", capitalized(noun)),
            failure_figure(now)?,
            failure_figure(after)?,
        ],
        vec![
            format!("More VMs of {}{}", headroom.size.memory, keeping_target(headroom)),
            "0".to_owned(),
            more_vms,
        ],
    ];
    let is_spread = now.target_answers()?.basis == Basis::Planned;
    Some(Table::new(
        "Now and after the free fix",
        ["", if is_spread { "Spread evenly" } else { "Now" }, &heading],
        rows,
    ))
}

/// Whether an action only supplies information.
fn action_is_question(action: &Action) -> bool {
    action.steps.is_empty() && action.fixes.iter().all(Fix::is_condition)
}

/// The load at the target, at the tolerated count, and with one failure more.
fn failure_loads(analysis: &Analysis, answers: &Answers) -> Vec<FailureLoad> {
    let (cluster, Some(counted)) = (&answers.cluster, analysis.failure_count()) else {
        return Vec::new();
    };
    let tolerated = counted.count().unwrap_or(0);
    let mut numbers = vec![answers.target(), tolerated];
    numbers.extend(counted.limit().map(|_| tolerated + 1));
    numbers.dedup();
    let load = |failures: u32| {
        let limit = counted.limit().filter(|_| failures > tolerated);
        FailureLoad::new(cluster, failures, failures <= tolerated, limit)
    };
    numbers.into_iter().filter_map(load).collect()
}

/// The loads to draw for any cluster. If it has a second plan, that decides the numbers of failures.
pub fn drawn_loads(analysis: &Analysis) -> Vec<FailureLoad> {
    let Some(answers) = analysis.target_answers() else {
        return Vec::new();
    };
    match analysis.second_plan() {
        Some(after) => failure_loads(after, answers),
        None if answers.summary().status.recovers() => failure_loads(analysis, answers),
        None => Vec::from_iter(FailureLoad::new(&answers.cluster, answers.target(), false, None)),
    }
}

impl FailureLoad {
    /// `limit` is the check that does not pass. Returns `None` if no host remains.
    fn new(
        cluster: &Cluster,
        failures: u32,
        is_tolerated: bool,
        limit: Option<&Check>,
    ) -> Option<FailureLoad> {
        let usage = Utilization::after_failures(cluster, failures);
        let (percent, free_kib) = (usage.percent()?, usage.available_kib - usage.needed_kib);
        let obstacle = limit.filter(|_| percent <= 100).map(obstacle);
        Some(FailureLoad {
            failed: words::failures_clause(cluster, failures),
            percent,
            is_tolerated,
            text: match &obstacle {
                Some(obstacle) => format!("{percent}% full, but {obstacle}"),
                None if is_tolerated => format!("{percent}% full"),
                None => format!("{percent}% full, so not safe"),
            },
            usage,
            margin: match free_kib {
                0.. => format!("{} free", memory(free_kib)),
                _ => format!("{} short", words::memory_rounded_up(-free_kib)),
            },
            obstacle,
        })
    }
}

/// Why a failure is not tolerated although the memory adds up, as a clause.
fn obstacle(check: &Check) -> String {
    let fails = check.state == CheckState::Fail;
    match (check.kind, &check.vm) {
        (_, Some(vm)) if fails => format!("no host has capacity for {}", vm.name),
        (_, Some(vm)) => format!("{} may find no host with enough memory", vm.name),
        (CheckKind::Quorum, _) if fails => "quorum is lost".to_owned(),
        (CheckKind::Storage, _) if fails => "data becomes unavailable".to_owned(),
        (CheckKind::Cpu, _) => "CPU is short".to_owned(),
        _ if fails => format!("the {} check fails", check.kind.word().phrase),
        _ => format!("the {} check is unconfirmed", check.kind.word().phrase),
    }
}

/// The memory that the VMs need, and what the target failures leave.
pub fn memory_sentences(answers: &Answers, has_percent: bool) -> String {
    let (cluster, usage) = (&answers.cluster, Utilization::new(&answers.cluster));
    let is_partial = cluster.vms.iter().any(|vm| !vm.restarts && !vm.is_stopped);
    let need = format!(
        "The {}VMs need {}.",
        if is_partial { "protected " } else { "" },
        memory(usage.needed_kib)
    );
    let (model, available) = (FailureModel::from_cluster(cluster), memory(usage.available_kib));
    let remains = match answers.target() {
        0 => format!("The hosts have {available}"),
        1 => format!("Without the largest {}, {available} remain", model.noun(1)),
        failures => format!(
            "Without the {} largest {}, {available} remain",
            count(failures.into()),
            model.noun(2)
        ),
    };
    match usage.percent() {
        _ if usage.needed_kib > usage.available_kib => {
            format!(
                "{need} {remains}, which is {} short.",
                words::memory_rounded_up(usage.needed_kib - usage.available_kib)
            )
        }
        Some(percent) if has_percent => format!("{need} {remains} ({percent}% full)."),
        _ => format!("{need} {remains}."),
    }
}

/// The moves of the free fix, or else the proposed placement.
fn placement(analysis: &Analysis, answers: &Answers) -> String {
    let Some(fix) = analysis.free_fix() else {
        let text = ProposalText::new(analysis, PlacementGoal::Fewest);
        let hint = match answers.basis {
            Basis::Planned if answers.summary().status.recovers() => {
                " To check today's placement, enter the host of each VM."
            }
            _ => "",
        };
        return text.map(|text| format!("{}.{hint}", text.title)).unwrap_or_default();
    };
    let moved = fix.steps.iter().rev().find_map(|step| match step {
        Step::Move(moved) => Some(moved),
        _ => None,
    });
    let Some(moved) = moved else {
        return match answers.basis {
            Basis::Planned => "Spread the VMs evenly.",
            _ if answers.placement_passes() => "No VM needs to move.",
            _ => "With the fix, no VM needs to move.",
        }
        .to_owned();
    };
    let Some(moves) = &moved.moves else {
        return "Run the VMs on their proposed hosts.".to_owned();
    };
    let cluster = &moved.cluster;
    match moves.steps.len() {
        // The fix names these itself.
        ..=2 => "No other VM needs to move.".to_owned(),
        3..=MAX_NAMED_MOVES => {
            let steps = moves.steps.iter().map(|step| {
                format!("{} to {}", unit_name(cluster, step.unit), cluster.host_label(step.to))
            });
            format!("In this order, move {}.", list(steps, MAX_NAMED_MOVES))
        }
        steps => {
            format!("The advice lists the {} in order.", counted(steps as u64, "move", "moves"))
        }
    }
}

/// The sizes of the VMs on each host in the placement of a fix. Hosts with the same VMs share a row.
pub fn hosts_by_size(fix: &Action) -> Vec<Vec<Cell>> {
    let (cluster, placement) = (&fix.then.answers.cluster, &fix.then.answers.placement);
    let mut sizes = vec![Vec::new(); cluster.hosts.len()];
    for vm in &cluster.vms {
        if let Some(host) = vm.unit.and_then(|unit| placement.host_of(unit)) {
            sizes[host].push(fix.plan.vms[vm.group].memory.assigned());
        }
    }
    let mut rows: Vec<(Vec<String>, String)> = Vec::new();
    for host in cluster.hosts_in_service() {
        let (label, vms) =
            (cluster.host_label(host), super::words::size_counts(sizes[host].clone(), usize::MAX));
        match rows.iter_mut().find(|(_, other)| *other == vms) {
            Some((hosts, _)) => hosts.push(label),
            None => rows.push((vec![label], vms)),
        }
    }
    let row = |(hosts, vms): (Vec<String>, String)| {
        let each = if hosts.len() > 1 { "each " } else { "" };
        vec![Cell::from(hosts.join(", ")), Cell::from(format!("{each}{vms}"))]
    };
    rows.into_iter().map(row).collect()
}

/// What the answers assume because the plan does not specify it.
pub fn assumptions(plan: &Plan, answers: &Answers, summary: &Summary) -> String {
    let is_assumed = |kind| summary.state(kind) == CheckState::Assumed;
    let storage = match (is_assumed(CheckKind::Storage), answers.checks_disk_space()) {
        (true, _) if answers.ground.data.is_some() => Some("the default data protection"),
        (true, true) => Some("shared storage"),
        (true, false) => Some("shared storage with enough space"),
        (false, false) => Some("enough disk space"),
        (false, true) => None,
    };
    let phrases = [
        storage,
        is_assumed(CheckKind::Quorum).then_some("a witness"),
        is_assumed(CheckKind::Ha).then_some("HA"),
        is_assumed(CheckKind::Rules).then_some("no placement rules"),
    ];
    let mut phrases: Vec<String> = phrases.into_iter().flatten().map(str::to_owned).collect();
    let link = EffectiveNetwork::from_plan(plan).link_speed;
    phrases.extend(link.is_default().then(|| format!("a {} link", link.value)));
    if phrases.is_empty() {
        String::new()
    } else {
        format!("Assumes {}.", list(phrases, usize::MAX))
    }
}
