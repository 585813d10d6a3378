//! Answers in one line whether VMs can be added, or whether hosts can leave the cluster.
//!
//! A [`WhatIf`] has the assessments before and after a change, and the steps (moves and starts)
//! that the change needs. Its `obstacle` is the reason why the change is impossible or unconfirmed,
//! and takes precedence over the status after the change.

use std::time::Duration;

use serde::{Deserialize, Serialize};

use crate::assess::Answers;
use crate::assess::checks::SummaryStatus;
use crate::assess::checks::words::memory_rounded_up;
use crate::base::Status;
use crate::base::words::{counted, list, vms};
use crate::capacity::utilization::{Utilization, memory_shortfall};
use crate::cluster::Cluster;
use crate::model::CheckKind;
use crate::report::migration::rounded_time;
use crate::report::what_if::conditions;
use crate::units::excerpt;
use crate::what_if::step_times::{leading_move_count, timed_moves};
use crate::what_if::{Obstacle, WhatIf};

/// The maximum number of names in a sentence.
const MAX_NAMES: usize = 3;

/// The answer in one line, and its reason.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Headline {
    /// The color of the answer.
    pub tone: Status,
    /// The first words, which have the color of the tone.
    pub lead: String,
    /// The remainder of the line after `lead`.
    pub rest: String,
    /// The sentences below the line.
    pub reason: String,
}

impl Headline {
    fn new(tone: Status, lead: &str, rest: &str, reason: &str) -> Headline {
        Headline {
            tone,
            lead: lead.to_owned(),
            rest: rest.to_owned(),
            reason: reason.to_owned(),
        }
    }
}

/// Explains why the VMs should not be added without a fix. Returns `None` if they can be added.
pub fn rejection_headline(result: &WhatIf) -> Option<Headline> {
    let (before, after) = (result.before.summary(), result.after.summary());
    let reject = |rest: &str, reason: &str| Headline::new(Status::Broken, "No,", rest, reason);
    Some(match &result.obstacle {
        Some(Obstacle::OverBudget) => Headline::new(
            Status::Unknown,
            "Unconfirmed.",
            "The search found no host for some VMs",
            "A longer search budget may decide it.",
        ),
        Some(Obstacle::NoMoves) => reject(
            "they do not fit",
            "No order of moves was found that frees the capacity.",
        ),
        Some(Obstacle::Check(check)) => reject(
            "they do not fit",
            &after.check(check.kind).unwrap_or(check).reason(),
        ),
        // `Obstacle::LostVms`.
        Some(_) => reject("another VM would stop", &after.headline),
        None if after.status != SummaryStatus::NotSafe => return None,
        None if before.status == SummaryStatus::NotSafe => reject(
            "the cluster is not safe even without them",
            &before.headline,
        ),
        None => reject(
            "not without another change",
            &format!(
                "They would run, but the cluster would not be safe. {}",
                after.headline
            ),
        ),
    })
}

/// The headline for VMs that can be added. Each requirement completes "if you …".
pub fn approval_headline(
    status: SummaryStatus,
    requirements: Vec<String>,
    reason: &str,
) -> Headline {
    let condition = match list(requirements, usize::MAX).as_str() {
        "" => "on these hosts".to_owned(),
        clauses => format!("if you {clauses}"),
    };
    if status == SummaryStatus::Unconfirmed {
        Headline::new(
            Status::Unknown,
            "Unconfirmed,",
            &format!("but they fit {condition}"),
            reason,
        )
    } else {
        Headline::new(Status::Ok, "Yes,", &condition, reason)
    }
}

/// States the rise in memory use, if it rises.
pub fn memory_use_sentence(before: &Answers, after: &Answers) -> Option<String> {
    let [from, to] = [before, after].map(|answers| Utilization::new(&answers.cluster).percent());
    let (from, to, target) = (from?, to?, after.cluster.failures);
    (to > from).then(|| format!("N+{target} memory use rises from {from}% to {to}%."))
}

/// The headline for a host failure, which states the VMs that are down and the next action.
/// `down` has the names of those VMs, and `affected` also counts the VMs that restart.
pub fn recovery_headline(result: &WhatIf, down: &[&str], affected: usize) -> Headline {
    let (vm_outcome, pronoun) = match down[..] {
        [] if affected == 0 => ("No VM ran there.".to_owned(), ""),
        [] => ("HA restarts every VM.".to_owned(), ""),
        [vm] => (format!("{} is down.", excerpt(vm)), "it"),
        _ => (format!("{} are down.", vms(down.len() as u64)), "them"),
    };
    // No full recovery was found. A quorum or storage failure takes precedence over the VMs'
    // outcome, which leads the line only if some VM is down.
    if let Some(obstacle) = &result.obstacle {
        let (lead, rest) = match obstacle {
            Obstacle::Check(check) if check.kind == CheckKind::Quorum => {
                ("Quorum is lost.", "Bring a host back first.")
            }
            Obstacle::Check(check) if check.kind == CheckKind::Storage => {
                ("The storage check fails.", "Bring a host back first.")
            }
            Obstacle::Check(check) if check.kind == CheckKind::Capacity && down.is_empty() => {
                ("Capacity is short.", "Stop some VMs or bring a host back.")
            }
            Obstacle::Check(check)
                if check.kind == CheckKind::Capacity
                    && memory_shortfall_sentence(&result.after.cluster).is_some() =>
            {
                (vm_outcome.as_str(), "Stop other VMs or bring a host back.")
            }
            _ if down.is_empty() => ("The cluster may not recover.", ""),
            _ => (vm_outcome.as_str(), "No way to run every VM was found."),
        };
        return Headline::new(
            Status::Broken,
            lead,
            rest,
            &obstacle_reason(result, obstacle),
        );
    }
    // Every VM can run, so the rest of the line is the next action. The tone is `Broken` while a VM
    // is down, and `Tight` if all run but steps remain.
    let move_count = leading_move_count(result);
    let make_moves = format!("Make {}", counted(move_count, "move", "moves"));
    let (tone, rest) = match (down.is_empty(), move_count) {
        (true, 0) if result.steps.is_none() => {
            return Headline::new(
                Status::Ok,
                &vm_outcome,
                "No step is needed.",
                "The remaining hosts have capacity for all VMs.",
            );
        }
        (true, 0) => (Status::Tight, "Follow the steps below.".to_owned()),
        (true, _) => (
            Status::Tight,
            format!("{make_moves} to meet all limits and rules."),
        ),
        (false, 0) if down.len() > 1 => (
            Status::Broken,
            "Follow these steps to start them.".to_owned(),
        ),
        (false, 0) => (Status::Broken, format!("Start {pronoun}.")),
        (false, _) => (
            Status::Broken,
            format!("{make_moves}, then start {pronoun}."),
        ),
    };
    Headline::new(tone, &vm_outcome, &rest, &required_work_sentences(result))
}

/// The headline for a drain or a retirement. `task` completes "you can …".
pub fn evacuation_headline(result: &WhatIf, task: &str) -> Headline {
    let after = result.after.summary();
    let work = required_work_sentences(result);
    match &result.obstacle {
        Some(obstacle @ Obstacle::OverBudget) => Headline::new(
            Status::Unknown,
            "Unconfirmed.",
            &format!("Do not {task} yet."),
            &obstacle_reason(result, obstacle),
        ),
        Some(obstacle) => Headline::new(
            Status::Broken,
            "No,",
            &format!("you cannot {task}."),
            &obstacle_reason(result, obstacle),
        ),
        None if result.reboot_obstacle.is_some() => Headline::new(
            Status::Tight,
            "Yes,",
            &format!("you can {task}, but a reboot would stop VMs."),
            &work,
        ),
        None if !after.status.recovers() => Headline::new(
            Status::Tight,
            "Yes,",
            &format!("you can {task}, but the status is then {}.", after.label),
            &work,
        ),
        None if requirements_clause(result).is_some() => Headline::new(
            Status::Tight,
            "Yes,",
            &format!("you can {task}, with conditions."),
            &work,
        ),
        None => Headline::new(Status::Ok, "Yes,", &format!("you can {task}."), &work),
    }
}

/// Lists the first few names for use in a sentence.
pub fn name_list(names: &[String]) -> String {
    list(names.iter().map(|name| excerpt(name)), MAX_NAMES)
}

/// How long the steps take, if all their times are known.
fn duration_sentence(result: &WhatIf) -> Option<String> {
    let times = timed_moves(result.steps.as_ref()?)
        .into_iter()
        .map(|step| step.time.total);
    let total: Duration = times.sum::<Option<_>>()?;
    Some(format!("That takes about {}.", rounded_time(total)))
}

/// The conditions and the duration of the change. Empty if there is neither.
fn required_work_sentences(result: &WhatIf) -> String {
    let required = requirements_clause(result).map(|clauses| format!("You must {clauses}."));
    Vec::from_iter(required.into_iter().chain(duration_sentence(result))).join(" ")
}

/// Describes the combined memory shortfall of all remaining hosts, if any. The capacity check may
/// report the shortfall of only one host.
fn memory_shortfall_sentence(cluster: &Cluster) -> Option<String> {
    memory_shortfall(cluster).map(|missing| {
        format!(
            "The remaining hosts are {} short of memory for the protected VMs.",
            memory_rounded_up(missing)
        )
    })
}

fn obstacle_reason(result: &WhatIf, obstacle: &Obstacle) -> String {
    match obstacle {
        Obstacle::Check(check) => {
            let total_shortfall = (check.kind == CheckKind::Capacity).then(|| memory_shortfall_sentence(&result.after.cluster));
            total_shortfall.flatten().unwrap_or_else(|| check.reason())
        }
        Obstacle::LostVms(lost) => format!("No remaining host can run {}.", name_list(lost)),
        Obstacle::NoMoves => "No order of moves was found that respects capacity and rules.".to_owned(),
        // `Obstacle::OverBudget`.
        _ => "The search ended before it found a host for every VM. A longer search budget may decide it.".to_owned(),
    }
}

/// The conditions of the change, as a clause that follows "if you". `None` if there are none.
fn requirements_clause(result: &WhatIf) -> Option<String> {
    Some(list(conditions(result), usize::MAX)).filter(|clause| !clause.is_empty())
}
