//! Compares the plan on every platform.
//!
//! Only the platform defaults that the plan does not override differ, so the listed defaults
//! explain every difference in the results.

use std::time::Duration;

use super::super::FailureModel;
use super::super::blocks::{Block, Cell, Details, Row, Table, TextSection};
use super::super::headroom::{tolerance_condition, vm_size};
use super::super::platform::{FactText, differing};
use super::super::rules::answer_text;
use crate::advice::license_count::{LicenseCount, required_licenses};
use crate::analysis::Analysis;
use crate::assess::Assessment;
use crate::base::problem::Problem;
use crate::base::words::{counted, list};
use crate::base::{Status, code};
use crate::cluster::PlanRules;
use crate::migration::precopy::Times;
use crate::migration::{Outcome, VmTimes};
use crate::model::{Plan, PlatformId, RuleKind};
use crate::report::migration::rounded::time;
use crate::report::{VerdictText, headroom, migration, probe, verdict};
use crate::settings::choices::Choice;
use crate::settings::host::host_reserve;
use crate::settings::service::{has_unsupported_disk, replica};
use crate::units::{Memory, count, excerpt};

/// Problems with a cluster, a host or a VM that is larger than the platform supports.
const SIZE_LIMIT_CODES: [u16; 6] = [
    code::CLUSTER_HOST_LIMIT,
    code::CLUSTER_VM_LIMIT,
    code::HOST_CORE_LIMIT,
    code::HOST_MEMORY_LIMIT,
    code::VM_VCPU_LIMIT,
    code::VM_MEMORY_LIMIT,
];

const COLUMNS: [&str; 7] = [
    "Platform",
    "Status",
    "Verdict",
    "Best-case headroom",
    "Longest live migration",
    "Total host reserve",
    "Cores to license",
];

/// The results for the plan on one platform.
struct PlatformResult {
    plan: Plan,
    /// The verdict's status, unless `flag_exceeded_limits` overrides it.
    status: Status,
    text: VerdictText,
    headroom: String,
    /// The table cell for the longest migration. The headline compares platforms by this text.
    migration: String,
    /// The results of the platform's admission rules, if it has any.
    rules: Option<String>,
    /// The number of failures to tolerate.
    failures: u32,
    /// The lower and upper bound of the headroom.
    headroom_bounds: (u32, u32),
    /// The migration sentence for the row's details.
    migration_summary: String,
    problems: Vec<Problem>,
}

/// Compares the plan on every platform, starting with the current one. `None` if the plan has
/// errors.
pub(super) fn platforms(analysis: &Analysis) -> Option<TextSection> {
    let plan = analysis.plan();
    let current = PlatformResult::from_analysis(&analysis.on_platform(plan.platform))?;
    let others = PlatformId::all().filter(|id| *id != plan.platform);
    let others: Vec<PlatformResult> = others
        .filter_map(|id| PlatformResult::from_analysis(&analysis.on_platform(id)))
        .map(|other| other.flag_exceeded_limits(&current))
        .collect();
    let rows = [&current].into_iter().chain(&others);
    let caption = format!(
        "This plan on each platform (headroom in VMs of {}, {})",
        vm_size(probe(plan, &crate::settings::EffectivePolicy::from_plan(plan))),
        tolerance_condition(FailureModel::from_plan(plan), current.failures)
    );
    let table = Table::new(caption, COLUMNS, rows.map(|result| result.row(&current)));
    let notes = [
        "The hardware, the VMs and their rules stay. Settings and storage that belong to the current \
         platform are replaced.",
        "These results come from a short search. If one is undecided, select that platform for a full search.",
    ];
    let notes = notes.map(|note| Block::Note(note.to_owned()));
    Some(TextSection {
        headline: headline(&current, &others),
        blocks: [Block::Table(table)]
            .into_iter()
            .chain(conversion_commands(plan.platform))
            .chain(notes)
            .collect(),
    })
}

/// Lists the documented commands that move a VM to another platform.
fn conversion_commands(current: PlatformId) -> Vec<Block> {
    let rows = PlatformId::all().filter_map(|target| {
        let conversion = current.transfer_command(target)?;
        Some(
            [target.facts().name, conversion.command, conversion.source]
                .map(str::to_owned)
                .to_vec(),
        )
    });
    let rows: Vec<Vec<String>> = rows.collect();
    if rows.is_empty() {
        let name = current.facts().name;
        return vec![Block::Note(format!(
            "Headroom knows no documented command that moves a VM from {name} to another platform."
        ))];
    }
    let table = Table::new(
        "Commands that move a stopped VM (replace the words in capitals)",
        ["Platform", "Command", "Source"],
        rows,
    );
    let note = "Headroom knows no documented command for the remaining platforms.";
    vec![Block::details(
        "Moving VMs to another platform",
        vec![Block::Table(table), Block::Note(note.to_owned())],
    )]
}

fn headline(current: &PlatformResult, others: &[PlatformResult]) -> String {
    let count_where = |differs: fn(&PlatformResult, &PlatformResult) -> bool| {
        let matching = others.iter().filter(|other| differs(current, other));
        match matching.count() {
            0 => "none".to_owned(),
            number => count(number as u64),
        }
    };
    format!(
        "Of the {} platforms other than {}, the verdict differs on {}, the headroom on {}, and the migration \
         times on {}.",
        count(others.len() as u64),
        current.name(),
        count_where(|current, other| current.text.headline != other.text.headline),
        // The headroom is known to differ only if the two ranges are disjoint.
        count_where(|current, other| {
            current.headroom_bounds.1 < other.headroom_bounds.0
                || other.headroom_bounds.1 < current.headroom_bounds.0
        }),
        count_where(|current, other| current.migration != other.migration),
    )
}

impl PlatformResult {
    fn from_analysis(analysis: &Analysis) -> Option<PlatformResult> {
        let plan = analysis.plan().clone();
        let Assessment { problems, policy, .. } = analysis.target_assessment();
        let answers = analysis.answers_with_best_case()?;
        let text = verdict(answers, &answers.levels);
        Some(PlatformResult {
            status: text.status,
            headroom: headroom(answers, probe(&plan, policy)).number,
            migration: longest_migration(&answers.migration),
            rules: native_rule_results(analysis),
            text,
            failures: answers.cluster.failures,
            headroom_bounds: (answers.headroom.at_least, answers.headroom.at_most),
            migration_summary: migration::takeaway(&plan, &answers.migration),
            plan,
            problems: problems.clone(),
        })
    }

    /// Marks the plan as unsupported if it exceeds a limit here that it does not exceed on the
    /// current platform.
    fn flag_exceeded_limits(self, current: &PlatformResult) -> PlatformResult {
        let is_existing = |problem: &Problem| {
            let mut existing = current.problems.iter();
            existing.any(|other| other.code == problem.code && other.place == problem.place)
        };
        let problems = self.problems.iter();
        let mut new_problems = problems
            .filter(|problem| SIZE_LIMIT_CODES.contains(&problem.code.0) && !is_existing(problem));
        let Some(first) = new_problems.next() else {
            return self;
        };
        let more = match new_problems.count() {
            0 => String::new(),
            more => {
                format!(" {} exceeded.", counted(more as u64, "more limit is", "more limits are"))
            }
        };
        PlatformResult {
            status: Status::Broken,
            headroom: "–".to_owned(),
            text: VerdictText {
                headline: format!("{}{more}", first.cause),
                short_headline: None,
                detail: format!(
                    "The following applies if the limit is ignored. {} {}",
                    self.text.headline, self.text.detail
                ),
                ..self.text.clone()
            },
            ..self
        }
    }

    fn name(&self) -> &'static str {
        self.plan.platform_facts().name
    }

    fn row(&self, current: &PlatformResult) -> Row {
        let is_current = self.plan.platform == current.plan.platform;
        let name =
            if is_current { format!("{} (current)", self.name()) } else { self.name().to_owned() };
        let summary = &self.text.summary;
        let status = match self.status {
            Status::Ok if !self.lost_features(current).is_empty() => {
                Cell::with_status("Safe, but loses features", Status::Tight)
            }
            Status::Broken => Cell::with_status(Status::Broken.label(), Status::Broken),
            tone => Cell::with_status(summary.label.as_str(), tone),
        };
        Row {
            cells: vec![
                name.into(),
                status,
                self.text.headline.clone().into(),
                self.headroom.clone().into(),
                self.migration.clone().into(),
                total_reserve(&self.plan).into(),
                license_count(&self.plan).into(),
            ],
            details: (!is_current).then(|| self.details(current)),
            ..Row::default()
        }
    }

    /// The service and rule features that are lost by moving from `current` to this platform.
    fn lost_features(&self, current: &PlatformResult) -> Vec<String> {
        let services = self.plan.services.iter();
        let service_notes = services.flat_map(|service| {
            let name = excerpt(&service.name);
            let has_unsupported_disk =
                |result: &PlatformResult| has_unsupported_disk(&result.plan, service);
            let disk_type = service.shared_disk.unwrap_or_default().word().phrase;
            let disk_note =
                (has_unsupported_disk(self) && !has_unsupported_disk(current)).then(|| {
                    format!("Service {name} cannot fail over with {disk_type} on this platform.")
                });
            let has_replica = replica(&current.plan, service).is_ok();
            let replica_error = replica(&self.plan, service).err();
            let replica_error = replica_error.filter(|_| has_replica);
            let replica_note = replica_error.map(|reason| {
                format!("Service {name} has no replica on this platform ({reason}).")
            });
            [disk_note, replica_note].into_iter().flatten()
        });
        let uses_affinity = (PlanRules::from_plan(&self.plan).all.iter())
            .any(|rule| rule.kind == RuleKind::Affinity && !rule.groups.is_empty());
        let [supported_here, supported_now] =
            [self, current].map(|result| result.plan.platform.has_affinity_rules());
        let affinity_note = (uses_affinity && supported_now && !supported_here).then(|| {
            "This platform has no affinity rules. They require Windows Server 2022 or later."
                .to_owned()
        });
        service_notes.chain(affinity_note).collect()
    }

    /// The results on this platform, and the defaults that differ.
    fn details(&self, current: &PlatformResult) -> Details {
        let differing = differing(current.plan.platform, self.plan.platform);
        let is_new = |problem: &&Problem| !current.problems.contains(problem);
        let new_problems = self.problems.iter().filter(is_new);
        let sentences = self
            .lost_features(current)
            .into_iter()
            .chain([self.text.detail.clone(), self.migration_summary.clone()]);
        let problems = new_problems.map(|problem| format!("{} {}", problem.cause, problem.action));
        let headers = ["Property", current.name(), self.name(), "Source"];
        let caption = format!("{} instead of {}", self.name(), current.name());
        let facts = Table::new(caption, headers, differing.iter().map(fact_row));
        let rules = self.rules.iter().cloned();
        let notes = sentences.chain(rules).chain(problems);
        let notes = notes.map(Block::Note);
        Details {
            summary: format!(
                "Differences ({})",
                counted(differing.len() as u64, "property", "properties")
            ),
            blocks: notes.chain([Block::Table(facts)]).collect(),
        }
    }
}

/// The total host reserve.
fn total_reserve(plan: &Plan) -> String {
    let reserves = plan.hosts.iter().map(|host| {
        let reserve = host_reserve(plan, host).value;
        reserve.times(host.count.into()).kib()
    });
    Memory::from_kib(reserves.fold(0, u64::saturating_add)).to_string()
}

/// The number of cores or processors to license under the platform's rules, regardless of price.
fn license_count(plan: &Plan) -> String {
    match required_licenses(plan) {
        Some(LicenseCount::Processors(number)) => counted(number, "processor", "processors"),
        Some(LicenseCount::WindowsCores(cores)) => format!("{} (Windows Server)", count(cores)),
        Some(LicenseCount::Cores(cores)) => count(cores),
        _ => "unknown".to_owned(),
    }
}

/// The table row that compares one property on the two platforms.
fn fact_row((current, other): &(FactText, FactText)) -> Vec<String> {
    let value = |fact: &FactText| {
        if fact.verified || fact.value == "unknown" {
            fact.value.clone()
        } else {
            format!("{} (not verified)", fact.value)
        }
    };
    vec![other.subject.to_owned(), value(current), value(other), other.source.to_owned()]
}

/// Formats the longest total time and the longest downtime, which may belong to different VMs.
/// If no VM can migrate live, gives the longest downtime of a quick migration.
fn longest_migration(times: &[VmTimes]) -> String {
    let live: Vec<Outcome> = times.iter().filter_map(|times| times.live).collect();
    if live.is_empty() {
        let quick = times.iter().filter_map(|times| times.quick.ok());
        let longest = quick.map(|quick| quick.downtime()).max();
        return longest.map_or_else(
            || "none".to_owned(),
            |longest| format!("none (quick migration downtime {})", time(longest)),
        );
    }
    let longest_by = |metric: fn(&Times) -> Duration| {
        let completed = live.iter().filter_map(Outcome::times);
        completed.map(|times| metric(&times)).max()
    };
    let diverging = live.iter().filter(|outcome| outcome.times().is_none());
    let diverging = match diverging.count() {
        0 => String::new(),
        number => format!("; no convergence for {} of {} sizes", number, live.len()),
    };
    match (longest_by(|times| times.total), longest_by(|times| times.downtime)) {
        (Some(total), Some(downtime)) => {
            let (total, downtime) = (time(total), time(downtime));
            format!("{total}, downtime {downtime}{diverging}")
        }
        _ => "does not converge".to_owned(),
    }
}

/// The results of the platform's own admission rules, if it has any.
fn native_rule_results(analysis: &Analysis) -> Option<String> {
    let (plan, compared) = (analysis.plan(), analysis.vendor_rules());
    let native =
        compared.iter().filter(|comparison| comparison.rule.is_for_platform(plan.platform));
    let results: Vec<String> = native
        .map(|comparison| {
            format!("{} ({})", comparison.rule.name, answer_text(comparison.answer.says))
        })
        .collect();
    (!results.is_empty())
        .then(|| format!("Admission rules of this platform: {}.", list(&results, 4)))
}
