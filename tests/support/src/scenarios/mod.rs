//! Renders an assessment as text, one fact per line.

mod operations;
mod storage;

use std::fmt::Write;

use crate::full::{FullAssessment, Outcome};
use headroom_assess::assess::Basis;
use headroom_model::base::problem::{Place, Problem, Severity};
use headroom_model::model::Plan;
use headroom_model::units::{count, duration};
use headroom_solver::cluster::{Cluster, Dimension, HostIndex};
use headroom_solver::packing::bounds::Reason;
use headroom_solver::placement::{Answer, Refutation};
use headroom_solver::survival::{FailingSet, Level, Verdict};

/// Renders the problems, followed by the results if the plan has no errors.
pub fn report(plan: &Plan, outcome: &Outcome) -> String {
    let mut lines: Vec<String> = outcome.problems.iter().map(problem).collect();
    match &outcome.assessment {
        Some(assessment) => lines.extend(answer_lines(plan, assessment)),
        None => lines.push("no answer".to_owned()),
    }
    lines.join("\n") + "\n"
}

fn problem(problem: &Problem) -> String {
    let severity = match problem.severity {
        Severity::Error => "error",
        Severity::Warning => "warning",
    };
    let place = match &problem.place {
        Place::Plan => "the plan".to_owned(),
        Place::Field(field) => (*field).to_owned(),
        Place::Host(index, field) => format!("host group {} {field}", index + 1),
        Place::Vm(index, field) => format!("VM group {} {field}", index + 1),
        Place::Pool(index, field) => format!("pool {} {field}", index + 2),
        Place::Service(index, field) => format!("service {} {field}", index + 1),
        Place::Row(row) => format!("row {row}"),
        Place::Text => "the text".to_owned(),
    };
    format!("{severity} {}: {place}", problem.code)
}

fn answer_lines(plan: &Plan, assessment: &FullAssessment) -> Vec<String> {
    let cluster = &assessment.cluster;
    let mut lines = vec![match assessment.basis {
        Basis::Given => "basis: given".to_owned(),
        Basis::Completed(units) => format!("basis: given, {units} completed"),
        Basis::Planned => "basis: planned".to_owned(),
    }];
    lines.extend(assessment.levels.iter().map(|result| level(cluster, result)));
    lines.push(format!(
        "best placement for k {}: {}",
        cluster.failures,
        best_placement(cluster, &assessment.best_placement.planned)
    ));
    let headroom = &assessment.best_placement.bound;
    lines.push(format!(
        "more VMs: at most {}{}{}",
        headroom.at_most,
        if headroom.base_fits { "" } else { ", what is there does not fit" },
        headroom
            .limit
            .as_ref()
            .map(|limit| format!("; limit: {}", refutation(cluster, limit)))
            .unwrap_or_default()
    ));
    lines.extend(storage::lines(assessment));
    lines.extend(quick_migration_lines(plan, assessment));
    lines.extend(operations::lines(plan, assessment));
    lines
}

/// Renders the result for one failure count `k`.
fn level(cluster: &Cluster, level: &Level) -> String {
    let Level { failures, sets, tested, survived, failed, .. } = level;
    let mut line = format!("k {failures}: ");
    let _ = match level.verdict {
        Verdict::Survives => write!(line, "survives {survived} of {sets}"),
        Verdict::Fails => write!(line, "fails {failed} of {sets}"),
        Verdict::Undecided => write!(line, "undecided, survives {survived} of {sets}"),
    };
    if level.verdict == Verdict::Fails && survived + failed < *tested {
        let _ = write!(line, ", {} undecided", tested - survived - failed);
    }
    if tested < sets {
        let _ = write!(line, ", {tested} tested");
    }
    if level.breaks_soft_exclusion {
        line += ", against soft anti-affinity";
    }
    if let Some(worst) = &level.worst {
        let _ = write!(line, "; worst {}", failing_set(cluster, worst));
    }
    line
}

/// Renders the failed hosts, the units that cannot restart, and the shortage.
fn failing_set(cluster: &Cluster, set: &FailingSet) -> String {
    let mut text = format!("{}: ", host_names(cluster, &set.hosts));
    match set.left_over.as_slice() {
        [] => text += "nobody left over",
        [unit] => {
            let _ = write!(text, "{} left over", cluster.unit_name(*unit));
        }
        [first, rest @ ..] => {
            let name = cluster.unit_name(*first);
            let _ = write!(text, "{name} and {} more left over", rest.len());
        }
    }
    let _ = match set.shortage {
        Some(shortage) => write!(
            text,
            ", lacks {} on {}",
            amount(shortage.dimension, shortage.missing),
            cluster.host_name(shortage.host)
        ),
        None => write!(text, ", no host may run it"),
    };
    if let Some(cause) = &set.reason {
        let _ = write!(text, " ({})", reason(cluster, cause));
    }
    text
}

fn amount(dimension: Dimension, amount: i64) -> String {
    match dimension {
        Dimension::Memory => format!("{} of memory", dimension.show(amount)),
        Dimension::Megahertz => format!("{} of CPU", dimension.show(amount)),
        Dimension::Vcpus | Dimension::Vms | Dimension::GpuParts => dimension.show(amount),
    }
}

fn host_names(cluster: &Cluster, hosts: &[HostIndex]) -> String {
    if hosts.is_empty() {
        return "before any failure".to_owned();
    }
    let names: Vec<String> = hosts.iter().map(|host| cluster.host_name(*host)).collect();
    names.join(" + ")
}

fn reason(cluster: &Cluster, reason: &Reason) -> String {
    match reason {
        Reason::FitsNowhere { shortage: None, .. } => "no host may run it".to_owned(),
        Reason::FitsNowhere { shortage: Some(shortage), .. } => format!(
            "fits nowhere: lacks {} on {}",
            amount(shortage.dimension, shortage.missing),
            cluster.host_name(shortage.host)
        ),
        Reason::Sum { dimension, needed, room: capacity, hosts } => format!(
            "{} needed, {} there{}",
            amount(*dimension, *needed),
            dimension.show(*capacity),
            hosts
                .map(|set| {
                    let hosts: Vec<HostIndex> = cluster.allowed_sets[set].iter().collect();
                    format!(" on {}", host_names(cluster, &hosts))
                })
                .unwrap_or_default()
        ),
        Reason::Exclusion { group, members, hosts } => format!(
            "{members} members of {} for {hosts} hosts",
            cluster.exclusion_groups[*group as usize].name
        ),
        Reason::NoPlacement { .. } => "every placement was tried".to_owned(),
        Reason::NoRestart { .. } => "every restart after the first failure was tried".to_owned(),
        Reason::Exhausted { .. } => "every arrangement was tried".to_owned(),
        Reason::Prices(_) => "points for each VM, more than the hosts can hold".to_owned(),
    }
}

fn refutation(cluster: &Cluster, refutation: &Refutation) -> String {
    if let Reason::NoPlacement { .. } = refutation.reason {
        return reason(cluster, &refutation.reason);
    }
    format!(
        "{}: {}",
        match refutation.failed.as_slice() {
            [] => "without a failure".to_owned(),
            failed => format!("without {}", host_names(cluster, failed)),
        },
        reason(cluster, &refutation.reason)
    )
}

fn best_placement(cluster: &Cluster, answer: &Answer) -> String {
    match answer {
        Answer::Placed(planned) if planned.spares.is_empty() => "found".to_owned(),
        Answer::Placed(planned) => {
            format!("found, {} kept empty", host_names(cluster, &planned.spares))
        }
        Answer::Impossible(cause) => format!("impossible {}", refutation(cluster, cause)),
        Answer::Undecided => "undecided".to_owned(),
    }
}

/// The quick migration downtime of each VM group, if the plan specifies the storage write rate.
fn quick_migration_lines(plan: &Plan, assessment: &FullAssessment) -> Vec<String> {
    if plan.storage.write.is_none() {
        return Vec::new();
    }
    plan.vms
        .iter()
        .zip(&assessment.migration)
        .map(|(group, times)| match &times.quick {
            Ok(quick) => format!("quick {}: {}", group.name, duration(quick.downtime())),
            Err(cause) => format!("quick {}: never. {cause}", group.name),
        })
        .collect()
}

/// A line-by-line diff. Lines only in `expected` start with `-`, and lines only in `actual` with
/// `+`.
pub fn line_diff(expected: &str, actual: &str) -> String {
    let (old, new): (Vec<&str>, Vec<&str>) = (expected.lines().collect(), actual.lines().collect());
    let mut text = String::new();
    let mut old_index = 0;
    for line in &new {
        match old[old_index..].iter().position(|other| other == line) {
            Some(skipped) => {
                for missing in &old[old_index..old_index + skipped] {
                    let _ = writeln!(text, "- {missing}");
                }
                old_index += skipped + 1;
                let _ = writeln!(text, "  {line}");
            }
            None => {
                let _ = writeln!(text, "+ {line}");
            }
        }
    }
    for missing in &old[old_index..] {
        let _ = writeln!(text, "- {missing}");
    }
    let line_count = count(new.len() as u64);
    if text.is_empty() {
        text = format!("{line_count} lines, but the line ends differ\n");
    }
    text
}
