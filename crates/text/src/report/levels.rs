//! Describes the worst scenario of a number of failures, as the reason for a "no".
//!
//! A *level* is the capacity result for one number of failures. In its failing set, `left_over` lists
//! the units (VMs placed together) that stay down, and `reason` is the proof, if there is one.

use headroom_assess::assess::Assessment;
use headroom_assess::assess::checks::words::shortfall;
use headroom_model::base::words::vms;
use headroom_solver::cluster::UnitIndex;
use headroom_solver::survival::{FailingSet, Level};

use crate::report::words::{hosts, memory, unit_name, units_down, vms_of};

/// Explains that a level fails before any host does. `None` if it does not.
pub(super) fn already_failing(assessment: &Assessment, level: &Level) -> Option<String> {
    let problem = existing_problem_sentence(assessment, before_any_failure(level)?);
    Some(match level.failures {
        0 => problem,
        _ => format!("No failure is tolerated, because of an existing problem. {problem}"),
    })
}

/// The problem that fails a level before any host fails.
pub(crate) fn before_any_failure(level: &Level) -> Option<&FailingSet> {
    let worst = level.worst.as_ref();
    worst.filter(|worst| worst.hosts.is_empty() && !worst.left_over.is_empty())
}

/// Describes a problem that exists before any failure: unplaced VMs, or a host over capacity.
pub(super) fn existing_problem_sentence(assessment: &Assessment, worst: &FailingSet) -> String {
    existing_problem(assessment, worst) + "."
}

fn existing_problem(assessment: &Assessment, worst: &FailingSet) -> String {
    let cluster = &assessment.cluster;
    let is_unplaced =
        worst.left_over.first().is_none_or(|unit| assessment.placement.host_of(*unit).is_none());
    match (worst.shortage, is_unplaced) {
        (Some(shortage), false) => format!(
            "{} is over capacity by {}",
            cluster.host_label(shortage.host),
            shortfall(shortage.dimension, shortage.missing),
        ),
        _ => {
            let unplaced = vms_of(cluster, &worst.left_over, true);

            let subject = match worst.left_over.as_slice() {
                [unit] if unplaced == 1 => unit_name(cluster, *unit),
                _ => vms(unplaced),
            };
            let size = memory(worst.left_over_memory);
            match worst.reason {
                Some(_) => format!("{subject} ({size}) cannot be placed"),
                None => {
                    format!("The search found no host for {subject} ({size}), but one may exist")
                }
            }
        }
    }
}

/// The units that are down after a failure, starting with those that cannot restart.
pub fn down(assessment: &Assessment, worst: &FailingSet) -> Vec<UnitIndex> {
    let (cluster, placement) = (&assessment.cluster, &assessment.placement);
    units_down(cluster, placement, &worst.hosts, &worst.left_over)
}

/// Describes the worst scenario without a final period, such as "h3 + h7, after which db1 (24 GiB)
/// cannot be placed. The closest fit …".
pub fn worst_set(assessment: &Assessment, worst: &FailingSet) -> String {
    let cluster = &assessment.cluster;
    if worst.hosts.is_empty() {
        return existing_problem(assessment, worst);
    }
    let failed = hosts(cluster, &worst.hosts);
    let Some(first) = worst.left_over.first() else {
        return format!("{failed}, after which it is unknown which VMs restart");
    };
    let unplaced = vms_of(cluster, &worst.left_over, false);
    let size = memory(worst.left_over_memory);
    let name = unit_name(cluster, *first);
    let down = match unplaced {
        1 => format!("{name} ({size})"),
        unplaced => format!("{} ({size} in total)", vms(unplaced)),
    };
    let outcome = match worst.reason {
        Some(_) => "cannot be placed",
        None => "may not fit",
    };
    match worst.shortage {
        Some(shortage) => format!(
            "{failed}, after which {down} {outcome}. The closest fit for {name}, {}, \
             is {} short",
            cluster.host_label(shortage.host),
            shortfall(shortage.dimension, shortage.missing)
        ),
        None => format!("{failed}, after which {down} {outcome}. No remaining host may run {name}"),
    }
}
