//! Describes the capacity forecast for a growing cluster.

use headroom_analysis::advice::{Growth, Trial};
use headroom_model::base::words::{counted, vms};
use headroom_model::settings::choices::Choice;
use headroom_model::units::count;
use headroom_solver::placement::Answer;
use headroom_solver::survival::{Health, QuorumAndStorage};

use super::super::FailureModel;
use super::super::blocks::{Block, Table, TextSection};
use super::super::caveats::limit_clause;
use super::super::headroom::tolerance_condition;
use super::super::proposal::rejection;
use super::hosts::why_too_few;
use super::method_note;
use super::outcome::status_after_change;
use crate::chart::Drawing;
use crate::chart::runway::{MonthCapacity, runway};

const METHOD: &str = "New VMs are assumed to have the same mix of sizes and the same host restrictions \
    as the existing VMs, but no affinity or anti-affinity rules. No existing VM moves, and every check \
    applies. Only whole VMs are added, so the memory of a small cluster grows later than its \
    percentage suggests.";

/// Describes how long capacity lasts, with a chart and the evidence.
pub fn growth(failure_model: FailureModel, growth: &Growth) -> TextSection {
    let condition = tolerance_condition(failure_model, growth.failures);
    let chart = runway(growth, |month, capacity| month_tooltip(growth, month, capacity))
        .map(|drawing| Drawing { title: format!("Free capacity {condition}"), ..drawing });
    let last_safe = growth.last_safe_month();
    let last_safe = last_safe.map(|(month, summary)| (month, status_after_change(summary)));
    let rows = last_safe.into_iter().chain(growth.end().map(|month| (month, end_reason(growth))));
    let rows =
        rows.map(|(month, result)| vec![month_label(month), count(growth.vms_in(month)), result]);
    let caption = format!("Growth of {} a month, {condition}", growth.per_month);
    let table = Table::new(caption, ["Month", "VMs", "Result"], rows);
    let table = (!table.rows.is_empty()).then_some(Block::Table(table));
    let blocks = chart.map(Block::Picture).into_iter().chain(table).chain([method_note(METHOD)]);
    TextSection { headline: headline(failure_model, growth), blocks: blocks.collect() }
}

/// Why the month [`Growth::end`] is ruled out.
fn end_reason(growth: &Growth) -> String {
    match (growth.full_month(), &growth.limiting_check, &growth.rejection) {
        (Some(full), ..) => match quorum_or_storage_reason(&full.tried) {
            Some(reason) => {
                format!("The cluster does not survive these failures, because {reason}.")
            }
            None => format!("Not all VMs fit. {}", why_too_few(&full.tried)),
        },
        (_, Some(check), _) => check.finding.clone(),
        (.., reason) => reason.as_ref().map(rejection).unwrap_or_default(),
    }
}

/// The reason why a month fails on quorum or storage. `None` if both survive, or if capacity is
/// also insufficient.
fn quorum_or_storage_reason(trial: &Trial) -> Option<String> {
    let (quorum_and_storage, failures) =
        (QuorumAndStorage::from_cluster(&trial.cluster), trial.cluster.failures);
    let is_full =
        matches!(trial.answer, Answer::Impossible(_)) || !trial.disks_fit_without_failures();
    let is_lost = quorum_and_storage.after(failures).overall() == Health::Lost;
    limit_clause(&quorum_and_storage, failures).filter(|_| is_lost && !is_full)
}

/// The tooltip for one month of the chart.
fn month_tooltip(growth: &Growth, number: u32, capacity: MonthCapacity) -> String {
    let when = match number {
        0 => "Now, with".to_owned(),
        month => format!("In month {}, with", count(month.into())),
    };
    let result = match capacity {
        MonthCapacity::Left(0) => "every check passes".to_owned(),
        MonthCapacity::Left(headroom) => format!("at least {} more would fit", count(headroom)),
        MonthCapacity::Undecided => "the cluster is not confirmed to be safe".to_owned(),
        MonthCapacity::Beyond(_) => "the cluster misses its target or a margin".to_owned(),
    };
    format!("{when} {}, {result}.", vms(growth.vms_in(number)))
}

fn month_label(number: u32) -> String {
    match number {
        0 => "now".to_owned(),
        month => count(month.into()),
    }
}

/// States how long capacity lasts, and what ends it.
pub(super) fn headline(failure_model: FailureModel, growth: &Growth) -> String {
    let condition = tolerance_condition(failure_model, growth.failures);
    let rate = format!("At {} growth a month", growth.per_month);
    let end = growth.end().map(|month| (month, end_clause(growth, month)));
    let Some((last, _)) = growth.last_safe_month() else {
        let now = present_obstacle(growth, &condition);
        return match end.filter(|(month, _)| *month > 0) {
            Some((_, end)) => format!("{now} {rate}, {end}"),
            None => now,
        };
    };
    let lasts = |bound: &str| {
        let (months, vms) = (counted(last.into(), "month", "months"), vms(growth.vms_in(last)));
        format!("{rate}, capacity lasts {bound}{months} ({vms}) {condition}.")
    };
    match end {
        None => lasts("at least "),
        Some((1, end)) => format!("{rate}, {end}"),
        Some((month, end)) => {
            let bound = if month > last + 1 { "at least " } else { "" };
            format!("{} With no other change, {end}", lasts(bound))
        }
    }
}

/// What happens in the month that ends the growth. It starts in lowercase, and ends with a period.
fn end_clause(growth: &Growth, month: u32) -> String {
    let when = format!("in month {month} ({})", vms(growth.vms_in(month)));
    match (&growth.limiting_check, &growth.rejection) {
        (Some(check), _) => {
            let name = check.kind.word().phrase;
            format!("the {name} check stops passing {when}. {}", check.finding)
        }
        (None, Some(reason)) => format!("growth must stop {when}. {}", rejection(reason)),
        (None, None) => format!("the cluster is full {when}."),
    }
}

/// Why not even the present month is Safe or Tight.
fn present_obstacle(growth: &Growth, condition: &str) -> String {
    if let Some(full) = growth.full_month().filter(|full| full.number == 0) {
        return match quorum_or_storage_reason(&full.tried) {
            _ if full.tried.lacks_only_disk_space() => {
                format!("The disks of the existing VMs already do not fit {condition}.")
            }
            Some(reason) => {
                format!("The existing VMs are not protected {condition}, because {reason}.")
            }
            None => format!("The existing VMs already do not fit {condition}."),
        };
    }
    match &growth.present_concern {
        Some(check) => format!(
            "Add no VMs until the {} check passes. {}",
            check.kind.word().phrase,
            check.finding
        ),
        None => format!("It is not confirmed that more VMs fit {condition}."),
    }
}
