//! Text for each number of failures, as a sentence, a chip (a compact badge) and a chart row.
//!
//! A *level* is the result for one number of failures. Each of its *sets* is one scenario, a
//! combination of hosts that fail.
//!
//! A level's counts cover capacity alone. Sets that are neither `survived` nor `failed` are
//! undecided or untested. Quorum and storage come from `assessment.ground`, where `data` and
//! `Cause::Data` mean storage. A number of failures is *refuted* if it is proved that no placement
//! tolerates it. In a failing set, `left_over` lists the units (VMs placed together) that stay
//! down, and `reason` is the proof, if there is one.

use headroom_assess::assess::Assessment;
use headroom_assess::assess::CapacityOnly;
use headroom_assess::assess::checks::words::{any_of, failures_clause, order_suffix, shortfall};
use headroom_model::base::words::{capitalized, verb, vms};
use headroom_model::units::count;
use headroom_solver::cluster::UnitIndex;
use headroom_solver::placement::{all_batches, first_refuted};
use headroom_solver::survival::{Cause, FailingSet, Health, Level, Verdict};
use serde::{Deserialize, Serialize};

use super::FailureModel;
use super::caveats::location_caveat;
use super::quorum::vote_shortfall;
use super::reason::{no_placement, refutation_reason};
use super::storage::unavailability_reason;
use crate::chart::drawing::{Row, Tone, legend};
use crate::chart::levels::Survived;
use crate::chart::{self, AXIS_LENGTH, Drawing};
use crate::report::words::{hosts, memory, unit_name, units_down, vms_of};

/// The compact result for one number of failures.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Chip {
    /// The number of failures.
    pub failures: u32,
    /// How many sets are survived.
    pub survived: Survived,
    /// `63/66`, or `95%` for many sets. Empty unless only some sets are survived.
    pub counts: String,
    /// The full sentence, for tooltips and screen readers.
    pub label: String,
}

/// The chip of a level.
pub fn chip(by_capacity: CapacityOnly, level: &Level) -> Chip {
    let survived = Survived::from_level(by_capacity, level);
    let depends_on_capacity =
        by_capacity.assessment.ground.after(level.failures).overall() == Health::Kept;
    let show_counts = survived == Survived::Some && depends_on_capacity && level.failures > 0;
    Chip {
        failures: level.failures,
        survived,
        counts: if show_counts { short_share(level, "/") } else { String::new() },
        label: sentence(by_capacity, level),
    }
}

/// The share of survived sets, such as `63/66` or `≥ 40/1,225`, or else the state of quorum or
/// storage.
pub fn share(by_capacity: CapacityOnly, level: &Level) -> String {
    share_with(by_capacity, level, capacity_share)
}

fn share_with(
    by_capacity: CapacityOnly,
    level: &Level,
    format_share: fn(&Level) -> String,
) -> String {
    let capacity = by_capacity.capacity_verdict(level);
    let health = by_capacity.assessment.ground.after(level.failures);
    let component = match health.cause() {
        Some(Cause::Data) => "storage",
        _ => "quorum",
    };
    match (health.overall(), capacity) {
        // Name the lost component, unless capacity fails and no set is survived anyway.
        (Health::Lost, _) if level.survived > 0 || capacity != Verdict::Fails => {
            format!("{component} lost")
        }
        (Health::Kept, _) | (_, Verdict::Fails) => format_share(level),
        (_, _) => format!("{component} unconfirmed"),
    }
}

/// The share of sets after which all VMs fit.
pub(super) fn capacity_share(level: &Level) -> String {
    let (survived, sets) = (count(level.survived), scenario_count(level.sets));
    format!("{}{survived}/{sets}", lower_bound_prefix(level))
}

/// A number of scenarios. The largest ones are not exact, because the total stops at `u64::MAX`.
fn scenario_count(sets: u64) -> String {
    if sets > 10_u64.pow(19) { "more than 10^19".to_owned() } else { count(sets) }
}

/// The short form of that share. Many sets are shown as a percentage, rounded down.
fn short_share(level: &Level, separator: &str) -> String {
    const MAX_EXACT_SETS: u64 = 999;
    if level.sets <= MAX_EXACT_SETS {
        return format!("{}{}{separator}{}", lower_bound_prefix(level), level.survived, level.sets);
    }
    let percent = u128::from(level.survived) * 100 / u128::from(level.sets);
    match lower_bound_prefix(level) {
        "" if percent == 0 && level.survived > 0 => "< 1%".to_owned(),
        prefix => format!("{prefix}{percent}%"),
    }
}

/// The prefix of a number of survived sets if others are undecided.
fn lower_bound_prefix(level: &Level) -> &'static str {
    if level.survived + level.failed < level.sets { "≥ " } else { "" }
}

/// The result of a level for capacity, quorum and storage.
pub fn sentence(by_capacity: CapacityOnly, level: &Level) -> String {
    let assessment = by_capacity.assessment;
    let capacity = capacity_sentence(by_capacity, level);
    let health = assessment.ground.after(level.failures);
    let is_storage = health.cause() == Some(Cause::Data);
    let clause = failures_clause(&assessment.cluster, level.failures);
    match (health.overall(), by_capacity.capacity_verdict(level)) {
        (Health::Kept, _) | (_, Verdict::Fails) => capacity,
        (Health::IfElsewhere, _) => {
            let caveat = location_caveat(&assessment.ground, health, level.failures);
            format!("{capacity} {caveat}")
        }
        (Health::Lost, Verdict::Survives) if is_storage => {
            let storage = assessment.ground.data.as_ref();
            if assessment.ground.after(0).data == Health::Lost {
                return format!(
                    "VMs cannot run, because {}.",
                    unavailability_reason(storage, false)
                );
            }
            format!(
                "Capacity is sufficient, but VMs may stop if {clause}. {}.",
                capitalized(&unavailability_reason(storage, true))
            )
        }
        (Health::Lost, Verdict::Survives) if level.failures == 0 => {
            "The cluster has no quorum and cannot run.".to_owned()
        }
        (Health::Lost, Verdict::Survives) => {
            let votes = vote_shortfall(&assessment.ground.quorum, &[], level.failures);
            let votes = votes.map_or(String::new(), |votes| format!(" {votes}."));
            format!(
                "Capacity is sufficient, but the cluster may lose quorum if \
                 {clause}.{votes}"
            )
        }
        (Health::Lost, Verdict::Undecided) if is_storage => {
            format!("{capacity} Storage may also become unavailable.")
        }
        (Health::Lost, Verdict::Undecided) => {
            format!("{capacity} The cluster may also lose quorum.")
        }
    }
}

fn capacity_sentence(by_capacity: CapacityOnly, level: &Level) -> String {
    let assessment = by_capacity.assessment;
    if level.failures == 0 {
        return no_failure_sentence(by_capacity, level);
    }
    if let Some(problem) = before_any_failure(level) {
        return format!(
            "No failure is tolerated, because of an existing problem. {}",
            existing_problem_sentence(assessment, problem)
        );
    }
    let failure_model = FailureModel::from_cluster(&assessment.cluster);
    match by_capacity.capacity_verdict(level) {
        // The tests decided nothing, but this number of failures is refuted.
        Verdict::Fails if level.verdict == Verdict::Undecided => infeasible_sentence(by_capacity),
        Verdict::Survives if !assessment.cluster.must_restart_any() => NOTHING_RESTARTS.to_owned(),
        Verdict::Survives => {
            let (cluster, failures) = (&assessment.cluster, level.failures);
            let (any, fail) = (any_of(cluster, failures), verb(failures.into(), "fail"));
            format!("All protected VMs fit if {any} {fail}{}.", order_suffix(cluster, failures))
        }
        Verdict::Fails => failure_sentence(assessment, level),
        Verdict::Undecided if level.tested > 0 && level.tested < level.sets => {
            format!(
                "{} {}",
                undecided_sentence(failure_model, level),
                upper_bound_sentence(assessment, failure_model, level)
            )
        }
        Verdict::Undecided => undecided_sentence(failure_model, level),
    }
}

/// The sentence for a cluster without protected VMs.
pub(super) const NOTHING_RESTARTS: &str = "No VM needs to restart.";

/// States which number of failures no placement tolerates.
pub(super) fn infeasible_sentence(by_capacity: CapacityOnly) -> String {
    match by_capacity.refuted() {
        None | Some(0) => "No placement fits all VMs.".to_owned(),
        Some(failures) => format!(
            "No placement tolerates {}.",
            FailureModel::from_cluster(&by_capacity.assessment.cluster).events(failures)
        ),
    }
}

/// States in how many scenarios capacity is insufficient. Lost quorum or storage is stated
/// separately and not counted.
pub(super) fn failure_sentence(assessment: &Assessment, level: &Level) -> String {
    let clause = failures_clause(&assessment.cluster, level.failures);
    let (failed, total) = (count(level.failed), scenario_count(level.sets));
    let undecided = level.sets - level.failed - level.survived;
    if level.failed == level.sets {
        return format!("If {clause}, there are always VMs that do not fit.");
    }
    let capacity = match undecided {
        0 => format!("If {clause}, some VMs do not fit in {failed} of {total} scenarios."),
        undecided => format!(
            "If {clause}, some VMs do not fit in at least {failed} of {total} \
             scenarios ({} undecided).",
            scenario_count(undecided)
        ),
    };
    let health = assessment.ground.after(level.failures);
    match (health.overall(), health.cause()) {
        (Health::Lost, Some(Cause::Data)) => {
            format!("{capacity} Storage may also become unavailable.")
        }
        (Health::Lost, _) => format!("{capacity} The cluster may also lose quorum."),
        _ => capacity,
    }
}

/// States the proved upper limit for a level that was not tested completely. Empty if there is
/// none.
fn upper_bound_sentence(
    assessment: &Assessment,
    failure_model: FailureModel,
    level: &Level,
) -> String {
    let cluster = &assessment.cluster;
    match first_refuted(cluster, &all_batches(cluster), level.failures) {
        Some((failures, refutation)) => format!(
            "{} tolerates {}. {}",
            no_placement(cluster),
            failure_model.events(failures),
            refutation_reason(cluster, &refutation)
        ),
        None => String::new(),
    }
}

/// Describes a level without a failing set, so every tested set is either survived or undecided.
fn undecided_sentence(failure_model: FailureModel, level: &Level) -> String {
    let (events, total) = (failure_model.events(level.failures), scenario_count(level.sets));
    let (survived, undecided) = (count(level.survived), level.tested - level.survived);
    let is_complete = level.tested == level.sets;
    match undecided {
        0 if level.tested == 0 => format!("No scenario with {events} was tested."),
        0 if !is_complete => format!(
            "Only {survived} of {total} scenarios with {events} were tested, starting \
             with the heaviest. All of those pass."
        ),
        _ if is_complete => format!(
            "With {events}, the cluster survives {survived} of {total} scenarios. The \
             search could not decide the rest."
        ),
        _ => format!(
            "With {events}, the cluster survives {survived} of {total} scenarios. The \
             search could not decide {}, and did not test the rest.",
            count(undecided)
        ),
    }
}

fn no_failure_sentence(by_capacity: CapacityOnly, level: &Level) -> String {
    match (&level.worst, level.verdict) {
        (_, Verdict::Survives) => "All VMs fit if no host fails.".to_owned(),
        (_, Verdict::Undecided) if by_capacity.refuted() == Some(0) => {
            "No placement fits all VMs.".to_owned()
        }
        (Some(worst), _) => existing_problem_sentence(by_capacity.assessment, worst),
        (None, _) => "The search could not decide whether all VMs fit.".to_owned(),
    }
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

/// The chart of all levels.
pub fn drawing(by_capacity: CapacityOnly) -> Drawing {
    let row = |level: &Level| {
        let worst = level.worst.as_ref().filter(|worst| !worst.hosts.is_empty());
        let worst = worst.map(|worst| {
            format!("worst: {}", hosts(&by_capacity.assessment.cluster, &worst.hosts))
        });
        let mut row = Row {
            figure: share_with(by_capacity, level, |level| short_share(level, " of ")),
            note: worst.unwrap_or_default(),
            ..chart::levels::level(by_capacity, level)
        };
        row.bar(Tone::Together, 0.0, AXIS_LENGTH, sentence(by_capacity, level));
        row
    };
    Drawing {
        title: "Failures survived".to_owned(),
        caption: takeaway(by_capacity),
        rows: by_capacity.levels.iter().map(row).collect(),
        legend: legend([(Tone::Good, "survived"), (Tone::Open, "undecided"), (Tone::Bad, "fails")]),
    }
}

/// The summary for capacity, quorum and storage, ignoring the other checks.
pub fn takeaway(by_capacity: CapacityOnly) -> String {
    let failure_model = FailureModel::from_cluster(&by_capacity.assessment.cluster);
    let tolerated = by_capacity.tolerated();
    let first_not_survived =
        by_capacity.levels.iter().find(|level| by_capacity.verdict(level) != Verdict::Survives);
    // `None` is less than any `Some`, so this is false without a refutation.
    let is_refuted = by_capacity.refuted() > tolerated;
    match (tolerated, first_not_survived) {
        (_, Some(level)) if level.verdict == Verdict::Undecided && is_refuted => {
            infeasible_sentence(by_capacity)
        }
        (None | Some(0), Some(level)) => sentence(by_capacity, level),
        (Some(max_failures), Some(level)) => format!(
            "{} {}",
            tolerance_sentence(failure_model, max_failures),
            sentence(by_capacity, level)
        ),
        (Some(_), None) if !by_capacity.assessment.cluster.must_restart_any() => {
            NOTHING_RESTARTS.to_owned()
        }
        (Some(max_failures), None) => tolerance_sentence(failure_model, max_failures),
        (None, None) => "No failures have been tested yet.".to_owned(),
    }
}

/// States the number of tolerated failures.
fn tolerance_sentence(failure_model: FailureModel, max_failures: u32) -> String {
    match max_failures {
        0 => "All VMs fit if no host fails.".to_owned(),
        failures => {
            format!("Capacity, quorum and storage tolerate {}.", failure_model.events(failures))
        }
    }
}

#[cfg(test)]
mod tests {
    use super::scenario_count;

    #[test]
    fn a_saturated_number_of_scenarios_is_not_shown_as_exact() {
        assert_eq!(scenario_count(4_560), "4,560");
        assert_eq!(scenario_count(u64::MAX - 50_000), "more than 10^19");
    }
}
