//! Describes the capacity forecast for a growing cluster.
//!
//! The forecast has two proved bounds. `months.below` is the last month known to fit, and
//! `months.above` the first known not to. Any months between them are undecided.

use headroom_analysis::advice::growth::GrowthAlternatives;
use headroom_analysis::advice::{BracketEnd, Growth};
use headroom_model::base::sorting::sort_by_key;
use headroom_model::base::words::{capitalized, counted, vms};
use headroom_model::settings::choices::Choice;
use headroom_model::units::count;
use headroom_solver::placement::Answer;
use headroom_solver::survival::{Health, QuorumAndStorage};

use super::super::FailureModel;
use super::super::blocks::{Block, Table, TextSection};
use super::super::caveats::{limit_clause, location_requirement};
use super::super::headroom::tolerance_condition;
use super::super::words;
use super::hosts::why_too_few;
use super::outcome::status_after_change;
use crate::chart::Drawing;
use crate::chart::runway::{MonthCapacity, runway};
use crate::report::advice::method_note;

/// Describes how long capacity lasts, optionally also for other targets and with one more host.
pub fn growth(
    failure_model: FailureModel,
    growth: &Growth,
    alternatives: Option<&GrowthAlternatives>,
) -> TextSection {
    let months = &growth.months;
    let with_extra_host =
        alternatives.and_then(|alternatives| Some(&alternatives.one_more.as_ref()?.1));
    let chart_block =
        runway(growth, with_extra_host, |month, capacity| month_tooltip(growth, month, capacity));
    let chart_block = chart_block.map(|drawing| {
        Block::Picture(Drawing {
            title: format!("Free capacity {}", tolerance_condition(failure_model, growth.failures)),
            ..drawing
        })
    });
    let mut rows = Vec::new();
    let last_fitting = months.below.iter().map(|bound| (bound, true));
    for (bound, fits) in last_fitting.chain(months.above.iter().map(|bound| (bound, false))) {
        let result = if fits {
            "All VMs fit.".to_owned()
        } else if let Some(reason) = quorum_or_storage_reason(bound) {
            format!("The cluster does not survive these failures, because {reason}.")
        } else {
            format!("Not all VMs fit. {}", why_too_few(Some(bound)))
        };
        rows.push(vec![month_label(bound.number), count(growth.vms_in(bound.number)), result]);
    }
    let caption = format!(
        "Growth of {} a month, {}",
        growth.per_month,
        tolerance_condition(failure_model, growth.failures)
    );
    let table = Table::new(caption, ["Month", "VMs", "Result"], rows);
    let note = "New VMs are assumed to have the same mix of sizes and the same host restrictions as the existing \
     VMs, but no affinity or anti-affinity rules. Existing VMs may have to move. \
     Only whole VMs are added, so the memory of a small cluster grows later than its percentage suggests.";
    let scenarios = alternatives
        .map(|alternatives| Block::Table(scenario_table(failure_model, growth, alternatives)));
    let mut rest = vec![Block::Table(table)];
    rest.extend(scenarios);
    rest.extend(growth.verified.iter().map(|(month, outcome)| {
        Block::Note(format!(
            "Month {month} was assessed with all checks. {}",
            status_after_change(&outcome.summary)
        ))
    }));
    rest.push(method_note(note));
    TextSection {
        headline: headline(failure_model, growth),
        blocks: chart_block.into_iter().chain(rest).collect(),
    }
}

/// Tabulates how long capacity lasts for each number of failures, and with one more host.
fn scenario_table(
    failure_model: FailureModel,
    target: &Growth,
    alternatives: &GrowthAlternatives,
) -> Table {
    let mut forecasts: Vec<&Growth> = alternatives.failures.iter().chain([target]).collect();
    sort_by_key(&mut forecasts, |growth| growth.failures);
    let row = |condition: String, growth: &Growth| {
        let last_month = growth.months.below.as_ref().map(|bound| bound.number);
        let full_month = growth.months.above.as_ref().map(|bound| month_label(bound.number));
        let duration = match last_month {
            Some(0) => "less than 1 month".to_owned(),
            Some(months) => counted(months.into(), "month", "months"),
            None => "not proved".to_owned(),
        };
        let duration = match (&growth.months.below, &growth.months.above) {
            (_, Some(first_full)) if first_full.number == 0 => {
                match quorum_or_storage_reason(first_full) {
                    Some(reason) => format!("already unsafe: {reason}"),
                    None => "already full".to_owned(),
                }
            }
            (Some(last), _) => format!("{duration}{}", location_condition(last)),
            (None, _) => duration,
        };
        vec![condition, duration, full_month.unwrap_or_else(|| "unknown".to_owned())]
    };
    let mut rows: Vec<Vec<String>> = forecasts
        .into_iter()
        .map(|growth| {
            row(capitalized(&tolerance_condition(failure_model, growth.failures)), growth)
        })
        .collect();
    if let Some((template, growth)) = &alternatives.one_more {
        let size = words::exact_memory(template.memory);
        let scenario = tolerance_condition(failure_model, growth.failures);
        rows.push(row(format!("With 1 more host of {size}, {scenario}"), growth));
    }
    Table::new("Forecast by scenario", ["Scenario", "Capacity lasts", "Full in month"], rows)
}

/// The reason why a month fails on quorum or storage. `None` if both survive, or if capacity is
/// also insufficient.
fn quorum_or_storage_reason(bound: &BracketEnd) -> Option<String> {
    let trial = &bound.tried;
    let (quorum_and_storage, failures) =
        (QuorumAndStorage::from_cluster(&trial.cluster), trial.cluster.failures);
    let is_full =
        matches!(trial.answer, Answer::Impossible(_)) || !trial.disks_fit_without_failures();
    let is_lost = quorum_and_storage.after(failures).overall() == Health::Lost;
    limit_clause(&quorum_and_storage, failures).filter(|_| is_lost && !is_full)
}

/// A trailing `, if …` clause if the result depends on an unspecified witness or storage location,
/// or else empty.
fn location_condition(bound: &BracketEnd) -> String {
    let (quorum_and_storage, failures) =
        (QuorumAndStorage::from_cluster(&bound.tried.cluster), bound.tried.cluster.failures);
    let health = quorum_and_storage.after(failures);
    match health.overall() {
        Health::IfElsewhere => {
            format!(", if {}", location_requirement(&quorum_and_storage, health, failures))
        }
        Health::Kept | Health::Lost => String::new(),
    }
}

/// The tooltip for one month of the chart.
fn month_tooltip(growth: &Growth, number: u32, capacity: MonthCapacity) -> String {
    let when = match number {
        0 => "Now, with".to_owned(),
        month => format!("In month {}, with", count(month.into())),
    };
    let vm_count = vms(growth.vms_in(number));
    match capacity {
        MonthCapacity::Left(0) => format!("{when} {vm_count}, all VMs fit."),
        MonthCapacity::Left(headroom) => {
            format!("{when} {vm_count}, at least {} more would fit.", count(headroom))
        }
        MonthCapacity::Undecided => {
            format!("{when} {vm_count}, the search could not decide whether all VMs fit.")
        }
        MonthCapacity::Beyond(_) => format!("{when} {vm_count}, capacity is insufficient."),
    }
}

fn month_label(number: u32) -> String {
    match number {
        0 => "now".to_owned(),
        month => count(month.into()),
    }
}

/// States how long capacity lasts, and whether another check stops passing earlier.
pub(super) fn headline(failure_model: FailureModel, growth: &Growth) -> String {
    let capacity = capacity_sentence(failure_model, growth);
    let Some(check) = &growth.limiting_check else {
        let Some((reason, month)) = growth.rejection.as_ref().zip(growth.end()) else {
            return capacity;
        };
        let reason = crate::report::proposal::rejection(reason);
        return format!(
            "With no other change, growth must stop in month {month}. {reason} {capacity}"
        );
    };
    let (name, finding) = (check.kind.word().phrase, &check.finding);
    match &growth.verified {
        Some((month, _)) => format!(
            "With no other change, the {name} check stops passing in month {}. {finding} {capacity}",
            month + 1
        ),
        None => format!("The {name} check does not pass now. {finding} {capacity}"),
    }
}

/// States how long capacity lasts, from the last month proved to fit and the first proved not to.
fn capacity_sentence(failure_model: FailureModel, growth: &Growth) -> String {
    let condition = tolerance_condition(failure_model, growth.failures);
    let ends_earlier = growth.limiting_check.is_some() || growth.rejection.is_some();
    let best_case = if ends_earlier { " and in the best case" } else { "" };
    let rate = format!("At {} growth a month{best_case},", growth.per_month);
    let vms_at = |bound: &BracketEnd| vms(growth.vms_in(bound.number));
    match (&growth.months.below, &growth.months.above) {
        (_, Some(first_full))
            if first_full.number == 0 && first_full.tried.lacks_only_disk_space() =>
        {
            format!("The disks of the existing VMs already do not fit {condition}.")
        }
        (_, Some(first_full)) if first_full.number == 0 => {
            match quorum_or_storage_reason(first_full) {
                Some(reason) => {
                    format!("The existing VMs are not protected {condition}, because {reason}.")
                }
                None => format!("The existing VMs already do not fit {condition}."),
            }
        }
        (None, Some(first_full)) => format!(
            "{rate} the cluster is full by month {} ({}). The search could not decide whether all VMs fit \
             before then {condition}.",
            first_full.number,
            vms_at(first_full),
        ),
        (None, None) => format!("The search could not decide whether all VMs fit {condition}."),
        (Some(last), None) => format!(
            "{rate} capacity lasts at least {} ({}) {condition}.",
            counted(last.number.into(), "month", "months"),
            vms_at(last),
        ),
        (Some(last), Some(first_full)) => format!(
            "{rate} capacity lasts {} ({}) {condition}. The cluster is full in month {} ({}).{}",
            counted(last.number.into(), "month", "months"),
            vms_at(last),
            first_full.number,
            vms_at(first_full),
            undecided_months(last.number, first_full.number),
        ),
    }
}

/// Names the undecided months between the last that fits and the first that does not.
fn undecided_months(last: u32, first_full: u32) -> String {
    match first_full - last {
        1 => String::new(),
        2 => format!(" Month {} is undecided.", last + 1),
        _ => format!(" Months {} to {} are undecided.", last + 1, first_full - 1),
    }
}
