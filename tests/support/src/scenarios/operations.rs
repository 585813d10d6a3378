//! Renders drains, maintenance windows and outages, for plans with operations settings.

use headroom_analysis::outage::availability::{Method, chance, year};
use headroom_analysis::outage::{PriorityRecovery, timelines};
use headroom_assess::migration::schedule::{
    MoveKind, QuorumOrStorageRisk, Step, Wave, WaveObstacle, explain_waves, rolling_update,
    time_ranges,
};
use headroom_model::model::Plan;
use headroom_model::settings::Effort;
use headroom_model::settings::priors::UncertainInput;
use headroom_model::units::duration;
use headroom_solver::survival::Cause;
use headroom_text::report::migration::between;

use super::{host_names, refutation};
use crate::full::FullAssessment;

/// Renders each section only if the plan specifies its main setting: the patch duration for the
/// rolling update, concurrent VM starts for outages, and the host MTBF for yearly availability.
pub fn lines(plan: &Plan, assessment: &FullAssessment) -> Vec<String> {
    let operations = &plan.operations;
    let mut lines = Vec::new();
    if operations.patch_minutes.is_some() {
        lines.extend(rolling_update_lines(plan, assessment));
    }
    if operations.starts_at_once.is_some() {
        lines.extend(outage_lines(plan, assessment));
    }
    if operations.host_mtbf_hours.is_some() {
        lines.extend(availability_lines(plan, assessment));
    }
    lines
}

fn rolling_update_lines(plan: &Plan, assessment: &FullAssessment) -> Vec<String> {
    let cluster = &assessment.cluster;
    // If the plan does not limit the hosts per wave, this schedules the parallel option.
    let update = rolling_update(
        plan,
        cluster,
        &assessment.placement,
        plan.operations.hosts_at_once,
        &|_, _, _| None,
        Effort::THOROUGH,
    );
    let update = explain_waves(cluster, &assessment.placement, update, Effort::THOROUGH);
    let schedule = &update.schedule;
    let mut lines = vec![format!(
        "night: {}, {} at once on a host",
        duration(schedule.total),
        schedule.at_once
    )];
    let placement = &assessment.placement;
    let total = time_ranges::update(plan, cluster, placement, &update).total;
    let dominant_input = time_ranges::most_influential_input(plan, cluster, placement, &update);
    lines.push(format!(
        "night: {}; what matters most: {}",
        between(&total),
        dominant_input.map_or("nothing", UncertainInput::phrase)
    ));
    lines.extend(update.waves.iter().map(|item| wave(assessment, item)));
    lines.extend(schedule.steps.iter().map(|item| step(assessment, item)));
    lines
}

fn wave(assessment: &FullAssessment, wave: &Wave) -> String {
    let cluster = &assessment.cluster;
    let status = match &wave.doubt {
        None => "proved".to_owned(),
        Some(WaveObstacle::Ground(Cause::Votes, QuorumOrStorageRisk::Stops)) => {
            "no majority".to_owned()
        }
        Some(WaveObstacle::Ground(Cause::Votes, QuorumOrStorageRisk::NoFurtherFailure)) => {
            "too few votes".to_owned()
        }
        Some(WaveObstacle::Ground(Cause::Votes, QuorumOrStorageRisk::PlaceNotTold)) => {
            "depends on the witness".to_owned()
        }
        Some(WaveObstacle::Ground(Cause::Data, _)) => "too few copies".to_owned(),
        Some(WaveObstacle::Impossible(reason)) => refutation(cluster, reason),
        Some(WaveObstacle::OthersWouldMove) => "others would have to move".to_owned(),
        Some(WaveObstacle::NotSoundBefore) => "not sound before".to_owned(),
        Some(WaveObstacle::Undecided) => "undecided".to_owned(),
    };
    let tolerates = wave.tolerates.map_or("none".to_owned(), |count| count.to_string());
    let hosts = host_names(cluster, &wave.hosts);
    format!("wave {hosts}: {tolerates} may fail meanwhile; {status}")
}

fn step(assessment: &FullAssessment, step: &Step) -> String {
    let cluster = &assessment.cluster;
    let kind = match step.way {
        MoveKind::Live => "live".to_owned(),
        MoveKind::Stopped => "stopped".to_owned(),
        MoveKind::Quick(reason) => format!("quick ({reason:?})"),
        MoveKind::ShutDown(reason) => format!("shut down ({reason:?})"),
    };
    format!(
        "{} {} to {}, {kind}: from {} to {}, away {}",
        cluster.vm_name(step.vm),
        cluster.host_name(step.from),
        cluster.host_name(step.to),
        duration(step.start),
        duration(step.end),
        duration(step.downtime)
    )
}

/// The first, median and last restart time of each priority class, for each failure.
fn outage_lines(plan: &Plan, assessment: &FullAssessment) -> Vec<String> {
    let mut lines = Vec::new();
    for outage in timelines(plan, assessment, Effort::THOROUGH) {
        let failed = outage.failed_name(&assessment.cluster);
        let class = |class: &PriorityRecovery| {
            format!(
                "loss of {failed}, {:?}: {} VMs, {} / {} / {}",
                class.priority,
                class.vms,
                duration(class.first.likely),
                duration(class.median.likely),
                duration(class.last.likely)
            )
        };
        lines.extend(outage.classes().iter().map(class));
        if let Err(reason) = outage.restarts {
            lines.push(format!("loss of {failed}: never ({reason:?})"));
        }
    }
    lines
}

/// The planned and unplanned downtime per year for each availability method.
fn availability_lines(plan: &Plan, assessment: &FullAssessment) -> Vec<String> {
    let outages = timelines(plan, assessment, Effort::THOROUGH);
    let year = year(plan, assessment, &outages);
    let name = |method: Method| format!("{method:?}").to_lowercase();
    let methods = year.methods.iter().map(|(method, answer)| match answer {
        Ok(downtime) => format!(
            "year {}: planned {}, unplanned {}",
            name(*method),
            duration(downtime.planned.likely),
            duration(downtime.unplanned.likely)
        ),
        Err(reason) => format!("year {}: {reason:?}", name(*method)),
    });
    let mut lines: Vec<String> = methods.collect();
    let excess_failure_risk = year.beyond.map_or("not known".to_owned(), chance);
    lines.push(format!("more down at once than tolerated: {excess_failure_risk}"));
    lines
}
