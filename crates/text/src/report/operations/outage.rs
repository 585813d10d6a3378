//! Describes the outage after a host, fault domain or site fails.
//!
//! A *timeline* is the detection and the restarts after one failure. Its `standing` is the health
//! of quorum and storage. VMs that stay down are `left_over` (no host found), `not_restarted` (not
//! protected by HA) or `shed` (left down by policy).
//!
//! `NeverStarts::NoData` means that storage is unavailable, whereas `NoStorage` means that the plan
//! specifies a read rate of zero.

use std::time::Duration;

use headroom_analysis::analysis::Analysis;
use headroom_analysis::outage::storm::NeverStarts;
use headroom_analysis::outage::{PriorityRecovery, Timeline, explain, worst};
use headroom_assess::assess::Assessment;
use headroom_assess::assess::checks::words::failed_clause;
use headroom_migration::{Detection, GuestFailover};
use headroom_model::base::Status;
use headroom_model::base::words::{capitalized, counted, list, verb, vms};
use headroom_model::model::{FailureUnit, Plan};
use headroom_model::settings::EffectiveOperations;
use headroom_model::settings::choices::Choice;
use headroom_model::settings::ranges::Range;
use headroom_model::units::{count, duration};
use headroom_solver::cluster::{Cluster, VmIndex};
use headroom_solver::survival::{Health, QuorumAndStorage};

use super::super::blocks::{Block, Cell, Row, Table, TextSection};
use super::super::caveats::location_requirement;
use super::super::levels::{before_any_failure, existing_problem_sentence};
use super::super::migration::{rounded_time, time_cell, with_range};
use super::super::storage::unavailability_reason;
use super::{derivation, ranges};
use crate::chart::Drawing;
use crate::chart::bars::{Bars, Span};
use crate::chart::drawing::{self, Tone};
use crate::report::advice::method_note;
use crate::report::failure::{describe_shed, problem, tone};
use crate::report::failure_model::FailureModel;
use crate::report::predicted;
use crate::report::words::vm_name;

/// Describes the outage after a host failure, until every VM responds again.
pub fn describe_outage(analysis: &Analysis) -> Option<TextSection> {
    let (plan, assessment, timelines) =
        (analysis.plan(), analysis.overview()?.assessment(), analysis.timelines());
    let cluster = &assessment.cluster;
    let detection = Detection::from_plan(plan);
    let Some(worst) = worst(timelines) else {
        return Some(TextSection::new("No host is in service.".to_owned(), []));
    };
    let mut blocks = Vec::new();
    if !worst.restarted().is_empty() {
        blocks.push(Block::Picture(recovery_chart(plan, cluster, worst)));
        blocks.push(Block::Table(priority_table(plan, cluster, worst)));
    }
    blocks.extend(prediction_blocks(assessment, worst));
    blocks.extend(existing_problem_note(assessment).map(Block::Note));
    blocks.extend(third_location_note(assessment, timelines).map(Block::Note));
    let (host_failures, domain_failures) =
        timelines.iter().partition(|timeline| timeline.is_host_failure());
    let domain_noun = FailureModel::from_cluster(cluster).noun(1);
    blocks.extend(failure_table(cluster, domain_noun, domain_failures).map(Block::Table));
    blocks.extend(failure_table(cluster, "host", host_failures).map(Block::Table));
    blocks.extend(worst_site_blocks(analysis, assessment));
    blocks.push(Block::Details(derivation(
        "Calculation of the detection time",
        &detection.explain(),
    )));
    let explanation = explain::last_recovery(plan, cluster, worst);
    blocks.extend(explanation.map(|explanation| {
        Block::Details(derivation("Calculation of the last VM's outage", &explanation))
    }));
    blocks.push(ranges::outage_inputs(plan));
    // If a host failure stops the cluster, the VMs of an isolated host do not restart either.
    let mut host_failures = timelines.iter().filter(|timeline| timeline.is_host_failure());
    let always_restarts = host_failures
        .all(|timeline| timeline.restarts.is_ok() && timeline.result.blocker.is_none());
    let isolation_note = always_restarts.then(|| isolated_host_note(&detection));
    let notes = isolation_note.into_iter().chain(notes(cluster, worst));
    blocks.extend(notes.map(Block::Note));
    blocks.push(method_note(boot_assumptions(plan)));
    Some(TextSection { headline: headline(cluster, worst), blocks })
}

/// Describes the worst site failure, unless sites are already the target.
fn worst_site_blocks(analysis: &Analysis, assessment: &Assessment) -> Vec<Block> {
    let plan = analysis.plan();
    let targets_sites = assessment.cluster.failure_unit == FailureUnit::Site;
    let by_site = analysis.site_timelines().filter(|_| !targets_sites);
    // From here on, the assessment has sites as the failure unit.
    let Some((assessment, timelines)) = by_site else {
        return Vec::new();
    };
    let Some(worst) = worst(timelines) else {
        return Vec::new();
    };
    let storage_caveat = "The plan specifies no storage type. VMs restart only if their storage survives the site failure.";
    let notes = [
        Some(headline(&assessment.cluster, worst)),
        third_location_note(assessment, timelines),
        assessment.ground.data.is_none().then(|| storage_caveat.to_owned()),
    ];
    let table = (!worst.restarted().is_empty())
        .then(|| Block::Table(priority_table(plan, &assessment.cluster, worst)));
    let notes = notes.into_iter().flatten().map(Block::Note);
    notes.chain(table).collect()
}

/// Describes the scheduler's predicted restarts after a failure. Empty if there are none.
fn prediction_blocks(assessment: &Assessment, timeline: &Timeline) -> Vec<Block> {
    let Some((prediction, text)) = timeline
        .predicted
        .as_ref()
        .and_then(|prediction| Some((prediction, predicted::predicted(assessment, prediction)?)))
    else {
        return Vec::new();
    };
    let clause = failed_clause(&assessment.cluster, &prediction.failed);
    let table = predicted::table(&assessment.cluster, prediction);
    vec![
        Block::Note(format!("Suppose that {clause}. {}", text.sentence)),
        Block::details(format!("Each VM if {clause}"), vec![Block::Table(table)]),
    ]
}

/// Describes a problem that exists before any failure.
fn existing_problem_note(assessment: &Assessment) -> Option<String> {
    let violation = before_any_failure(assessment.capacity_only().levels.first()?)?;
    let description = existing_problem_sentence(assessment, violation);
    Some(format!(
        "{description} This problem exists before any failure, and is not reflected in these times."
    ))
}

/// Names the failures after which VMs restart only if the witness or storage is in a third
/// location.
fn third_location_note(assessment: &Assessment, timelines: &[Timeline]) -> Option<String> {
    let is_conditional = |timeline: &&Timeline| timeline.standing.overall() == Health::IfElsewhere;
    let conditional: Vec<&Timeline> = timelines.iter().filter(is_conditional).collect();
    let health = conditional.first()?.standing;
    let names = conditional.iter().map(|timeline| timeline.failed_name(&assessment.cluster));
    let condition = location_requirement(&assessment.ground, health, 1);
    Some(format!(
        "If {}{} fails, VMs restart only if {condition}.",
        if conditional.len() > 1 { "one of " } else { "" },
        list(names, 6)
    ))
}

/// Summarizes the worst failure, with either the recovery times or the reason why no VM restarts.
fn headline(cluster: &Cluster, worst: &Timeline) -> String {
    let failed = worst.failed_name(cluster);
    let noun = failure_noun(cluster, worst);
    let restart_count = worst.restarted().len() as u64;
    let shed_note =
        describe_shed(cluster, &worst.shed).map_or_else(String::new, |shed| format!(" {shed}"));
    // The start of the sentence that the `Ok` arms below complete.
    let lead = match problem(cluster, &worst.result) {
        Some(problem) if restart_count == 0 && worst.restarts.is_ok() => {
            return problem + &shed_note;
        }
        Some(problem) => format!("{problem} In this worst {noun} failure"),
        None => format!("In the worst {noun} failure, that of {failed}"),
    };
    match (&worst.restarts, restart_count) {
        (Err(NeverStarts::NoMajority), _) => format!(
            "If {failed} fails, the cluster may lose quorum and stop. All VMs, including those on other \
             hosts, are then down until the {noun} is repaired.",
        ),
        (Err(NeverStarts::NoData), _) => format!(
            "If {failed} fails, {}. All VMs, including those on other hosts, are then down until the \
             {noun} is repaired.",
            unavailability_reason(QuorumAndStorage::from_cluster(cluster).data.as_ref(), false)
        ),
        (Err(reason), _) => format!(
            "If {failed} fails, none of its VMs restarts, because {}",
            no_restart_reason(*reason)
        ),
        (Ok(_), 0) => {
            format!("{lead}, no VM restarts.{shed_note}")
        }
        (Ok(_), restart_count) => {
            let fallback = [Range::exact(Duration::ZERO); 3];
            let [_, median, last] = worst.recovery_milestones().unwrap_or(fallback);
            format!(
                "{lead}, {} {} within {}. The median is {}.{shed_note}",
                vms(restart_count),
                verb(restart_count, "recover"),
                with_range(&last),
                with_range(&median)
            )
        }
    }
}

/// The noun for the failed unit: "host", or the plan's failure unit.
fn failure_noun(cluster: &Cluster, timeline: &Timeline) -> &'static str {
    if timeline.is_host_failure() { "host" } else { FailureModel::from_cluster(cluster).noun(1) }
}

fn no_restart_reason(reason: NeverStarts) -> &'static str {
    match reason {
        NeverStarts::NoStarts => "the plan allows no concurrent starts. Enter at least 1.",
        NeverStarts::NoStorage => "the storage read rate is 0. Enter its actual rate.",
        NeverStarts::NoMajority => "the cluster stops.",
        NeverStarts::NoData => "their storage is unavailable.",
    }
}

/// Charts detection and restarts in a lane for each priority, with a guest cluster for comparison.
fn recovery_chart(plan: &Plan, cluster: &Cluster, timeline: &Timeline) -> Drawing {
    let guest_failover = GuestFailover::from_plan(plan);
    let end = timeline.last().max(guest_failover.total().likely);
    let legend = [
        (Tone::Wait, "failure detection"),
        (Tone::Move, "until the first VM is up"),
        (Tone::Work, "until all VMs are up"),
    ];
    let mut bars = Bars::new(end);
    let detected_at = timeline.detection.total();
    for class in timeline.classes() {
        let (first, last) = (class.first.likely, class.last.likely);
        let spans = vec![
            span(Duration::ZERO, detected_at, Tone::Wait, "detection"),
            span(detected_at, first, Tone::Move, "first restart"),
            span(first, last, Tone::Work, "remaining restarts"),
        ];
        let spans = spans.into_iter().filter(|span| span.from < span.to);
        bars.lane(class.priority.word().phrase, &rounded_time(last), spans.collect());
    }
    let (detected, recovered) = (guest_failover.detection.likely, guest_failover.total().likely);
    let spans = vec![
        span(Duration::ZERO, detected, Tone::Wait, "detection"),
        span(detected, recovered, Tone::Work, "failover"),
    ];
    bars.lane("Guest cluster", &rounded_time(recovered), spans);
    Drawing {
        title: format!("Recovery by priority if {} fails", timeline.failed_name(cluster)),
        caption: chart_caption(cluster, timeline),
        rows: bars.rows,
        legend: drawing::legend(legend),
    }
}

fn chart_caption(cluster: &Cluster, timeline: &Timeline) -> String {
    let problem = problem(cluster, &timeline.result).map(|text| text + " ").unwrap_or_default();
    let detection = rounded_time(timeline.detection.total());
    format!("{problem}Restarts begin after {detection}. A guest cluster is shown for comparison.")
}

fn span(from: Duration, to: Duration, tone: Tone, label: &str) -> Span {
    Span::new((from, to), tone, label, format!("{label}, {} to {}", duration(from), duration(to)))
}

/// The first, median and last recovery time for each priority.
fn priority_table(plan: &Plan, cluster: &Cluster, timeline: &Timeline) -> Table {
    let row = |class: &PriorityRecovery| {
        Row::from(vec![
            Cell::from(class.priority.word().phrase),
            Cell::from(count(class.vms.into())),
            time_cell(&class.first),
            time_cell(&class.median),
            time_cell(&class.last),
        ])
    };
    let guest_failover = time_cell(&GuestFailover::from_plan(plan).total());
    let mut rows: Vec<Row> = timeline.classes().iter().map(row).collect();
    rows.push(Row::from(vec![
        Cell::from("Guest cluster (for comparison)"),
        Cell::default(),
        guest_failover.clone(),
        guest_failover.clone(),
        guest_failover,
    ]));
    Table::new(
        format!("Recovery time if {} fails", timeline.failed_name(cluster)),
        ["Priority", "VMs", "First VM", "Median", "Last VM"],
        rows,
    )
}

/// A row for each failed host or fault domain. `None` if there are no rows.
fn failure_table(cluster: &Cluster, noun: &str, timelines: Vec<&Timeline>) -> Option<Table> {
    let has_shed_vms = timelines.iter().any(|timeline| timeline.shed.all().next().is_some());
    let row = |timeline: &Timeline| {
        // The times of the first, the median and the last VM.
        let recovery_times = timeline.recovery_milestones();
        let time = |index: usize| {
            recovery_times.map_or(Cell::from("–"), |times| time_cell(&times[index]))
        };
        let mut row = Row::from(vec![
            Cell::from(timeline.failed_name(cluster)),
            Cell::from(count(timeline.restarted().len() as u64)),
            time(0),
            time(1),
            time(2),
            unplaced_cell(timeline),
            Cell::from(count(timeline.not_restarted.len() as u64)),
        ]);
        if has_shed_vms {
            let names = timeline.shed.all().map(|vm| vm_name(cluster, vm));
            row.cells.push(Cell::from(list(names, 6)));
        }
        row
    };
    let rows: Vec<Row> = timelines.into_iter().map(row).collect();
    (!rows.is_empty()).then(|| {
        let mut table = Table::new(
            format!("Recovery time for each {noun} failure"),
            [
                &capitalized(noun),
                "VMs restarted",
                "First VM",
                "Median",
                "Last VM",
                "Unplaced",
                "Unprotected",
            ],
            rows,
        );
        let shed_header = has_shed_vms.then(|| "Left down by policy".to_owned());
        table.heads.extend(shed_header);
        table
    })
}

/// The number of VMs that find no host, or the reason why no VM restarts.
fn unplaced_cell(timeline: &Timeline) -> Cell {
    match (&timeline.restarts, timeline.left_over.len() as u64) {
        (Err(NeverStarts::NoMajority | NeverStarts::NoData), _) => {
            Cell::with_status("the cluster stops", Status::Broken)
        }
        (Err(_), _) => Cell::with_status("no VM starts", Status::Broken),
        (Ok(_), 0) if timeline.result.blocker.is_some() => {
            Cell::with_status("no HA", tone(&timeline.result))
        }
        (Ok(_), 0) if timeline.result.is_overcommitted => {
            Cell::with_status("none, overcommitted", Status::Tight)
        }
        (Ok(_), 0) => Cell::with_status("none", Status::Ok),
        (Ok(_), unplaced) => Cell::with_status(count(unplaced), tone(&timeline.result)),
    }
}

fn isolated_host_note(detection: &Detection) -> String {
    match detection.when_isolated() {
        Some(time) => format!(
            "If a host is isolated from the network, its VMs restart on other hosts after {}.",
            duration(time)
        ),
        None => "If a host is isolated from the network, its VMs keep running there and are not \
                 restarted."
            .to_owned(),
    }
}

/// Notes on the resiliency period and on the VMs that HA does not restart.
fn notes(cluster: &Cluster, worst: &Timeline) -> Vec<String> {
    let mut notes = Vec::from_iter(resiliency_period_warning(&worst.detection));
    let names = |vms: &[VmIndex]| {
        let names = vms.iter().map(|vm| vm_name(cluster, *vm));
        list(names, 4)
    };
    if !worst.not_restarted.is_empty() {
        notes.push(format!(
            "HA does not restart {}, so {} {} until the {} is repaired.",
            names(&worst.not_restarted),
            if worst.not_restarted.len() == 1 { "it" } else { "they" },
            verb(worst.not_restarted.len() as u64, "wait"),
            failure_noun(cluster, worst)
        ));
    }
    notes
}

fn boot_assumptions(plan: &Plan) -> String {
    let operations = EffectiveOperations::from_plan(plan);
    format!(
        "Each host starts {} at a time, in priority order. A boot waits for storage for {} of its time, \
         reads {} and uses one core. Concurrent boots share {} of storage throughput. The load of running \
         VMs is not counted.",
        counted(operations.starts_at_once.value.into(), "VM", "VMs"),
        operations.boot_storage_share.value,
        operations.boot_read.value,
        operations.storage_read.value
    )
}

/// Warns that sources disagree about the resiliency period, unless the plan specifies it.
/// The period is how long Hyper-V waits for an unresponsive host before it restarts the VMs.
pub(super) fn resiliency_period_warning(detection: &Detection) -> Option<String> {
    let is_disputed = !detection.wait.value.is_zero() && detection.wait.is_default();
    is_disputed.then(|| {
        format!(
            "Sources disagree on whether the {} resiliency period also applies to a failed host. \
             Check (Get-Cluster).ResiliencyLevel, and enter the period under “When a host stops \
             responding”.",
            duration(detection.wait.value)
        )
    })
}
