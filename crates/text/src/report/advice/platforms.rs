//! Compares the plan on every platform.
//!
//! Only the platform defaults that the plan does not override differ, so the listed defaults
//! explain every difference in the results.

use std::time::Duration;

use super::super::Loss;
use super::super::blocks::{Block, Cell, Details, Row, Table, TextSection};
use super::super::headroom::{condition, size};
use super::super::platform::{FactText, differing};
use super::super::rules::says;
use crate::advice::worth::{hypervisor_cores, windows_cores};
use crate::analysis::Analysis;
use crate::assess::Assessment;
use crate::base::Status;
use crate::base::code;
use crate::base::problem::Problem;
use crate::base::words::{counted, list};
use crate::cluster::PlanRules;
use crate::migration::precopy::Times;
use crate::migration::{Outcome, VmTimes};
use crate::model::platform::LicensedCores;
use crate::model::{Plan, PlatformId, RuleKind};
use crate::report::migration::rounded::time;
use crate::report::{VerdictText, headroom, migration, probe, verdict};
use crate::settings::CostsInForce;
use crate::settings::choices::Choice;
use crate::settings::host::host_reserve;
use crate::settings::service::{has_wrong_disk, replica};
use crate::units::{Memory, count, shown};

/// Problems with a cluster, a host or a VM that is larger than the platform supports.
const TOO_LARGE: [u16; 6] = [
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
struct There {
    plan: Plan,
    status: Status,
    text: VerdictText,
    headroom: String,
    migration: String,
    rules: Option<String>,
    failures: u32,
    /// The lower and upper bound of the headroom.
    more_vms: (u32, u32),
    takeaway: String,
    problems: Vec<Problem>,
}

/// The plan on every platform, the present one first. Nothing if the plan has errors.
pub(super) fn platforms(analysis: &Analysis) -> Option<TextSection> {
    let plan = analysis.plan();
    let here = There::of(&analysis.on_platform(plan.platform))?;
    let others = PlatformId::all().filter(|id| *id != plan.platform);
    let others: Vec<There> = others
        .filter_map(|id| There::of(&analysis.on_platform(id)))
        .map(|there| there.within_limits(&here))
        .collect();
    let rows = [&here].into_iter().chain(&others);
    let caption = format!(
        "This plan on each platform (headroom in VMs of {}, {})",
        size(probe(plan, &crate::settings::PolicyInForce::of(plan))),
        condition(Loss::of_plan(plan), here.failures)
    );
    let table = Table::new(caption, COLUMNS, rows.map(|there| there.row(&here)));
    let notes = [
        "Only platform defaults change. Values specified in the plan, such as reserves, limits, the \
         witness and the network, stay the same.",
        "These results come from a short search. If one is undecided, select that platform for a full search.",
    ];
    let notes = notes.map(|note| Block::Note(note.to_owned()));
    Some(TextSection {
        headline: headline(&here, &others),
        blocks: [Block::Table(table)]
            .into_iter()
            .chain(arrivals(plan.platform))
            .chain(notes)
            .collect(),
    })
}

/// How VMs get to other platforms, as far as a documented command is known.
fn arrivals(here: PlatformId) -> Vec<Block> {
    let rows = PlatformId::all().filter_map(|there| {
        let way = here.arrival(there)?;
        Some(
            [there.facts().name, way.command, way.source]
                .map(str::to_owned)
                .to_vec(),
        )
    });
    let rows: Vec<Vec<String>> = rows.collect();
    if rows.is_empty() {
        let name = here.facts().name;
        return vec![Block::Note(format!(
            "Headroom knows no documented command that moves a VM from {name} to another platform."
        ))];
    }
    let table = Table::new(
        "Commands that move a stopped VM (replace the words in capitals)",
        ["Platform", "Command", "Source"],
        rows,
    );
    let others = "Headroom knows no documented command for the remaining platforms.";
    vec![Block::details(
        "Moving VMs to another platform",
        vec![Block::Table(table), Block::Note(others.to_owned())],
    )]
}

fn headline(here: &There, others: &[There]) -> String {
    let number = |differs: fn(&There, &There) -> bool| {
        let all = others.iter().filter(|there| differs(here, there));
        match all.count() {
            0 => "none".to_owned(),
            some => count(some as u64),
        }
    };
    format!(
        "Of the {} platforms other than {}, the verdict differs on {}, the headroom on {}, and the migration \
         times on {}.",
        count(others.len() as u64),
        here.name(),
        number(|here, there| here.text.headline != there.text.headline),
        number(|here, there| {
            here.more_vms.1 < there.more_vms.0 || there.more_vms.1 < here.more_vms.0
        }),
        number(|here, there| here.migration != there.migration),
    )
}

impl There {
    fn of(analysis: &Analysis) -> Option<There> {
        let plan = analysis.plan().clone();
        let Assessment {
            problems,
            policy,
            answers,
        } = analysis.assessment();
        let answers = answers.as_ref()?;
        let text = verdict(answers, &answers.levels);
        Some(There {
            status: text.status,
            headroom: headroom(answers, probe(&plan, policy)).number,
            migration: slowest(&answers.migration),
            rules: own_rules(analysis),
            text,
            failures: answers.cluster.failures,
            more_vms: (answers.headroom.at_least, answers.headroom.at_most),
            takeaway: migration::takeaway(&plan, &answers.migration),
            plan,
            problems: problems.clone(),
        })
    }

    /// Marks the plan as unsupported if it exceeds a limit here that it does not exceed on the
    /// current platform.
    fn within_limits(self, here: &There) -> There {
        let is_here = |problem: &Problem| {
            let mut here = here.problems.iter();
            here.any(|known| known.code == problem.code && known.place == problem.place)
        };
        let problems = self.problems.iter();
        let mut new = problems.filter(|one| TOO_LARGE.contains(&one.code.0) && !is_here(one));
        let Some(first) = new.next() else {
            return self;
        };
        let more = match new.count() {
            0 => String::new(),
            more => format!(
                " {} exceeded.",
                counted(more as u64, "more limit is", "more limits are")
            ),
        };
        There {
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

    fn row(&self, here: &There) -> Row {
        let is_here = self.plan.platform == here.plan.platform;
        let name = if is_here {
            format!("{} (current)", self.name())
        } else {
            self.name().to_owned()
        };
        let summary = &self.text.summary;
        let status = match self.status {
            Status::Ok if !self.lost(here).is_empty() => {
                Cell::toned("Safe, but loses features", Status::Tight)
            }
            Status::Broken => Cell::toned(Status::Broken.label(), Status::Broken),
            tone => Cell::toned(summary.label.as_str(), tone),
        };
        Row {
            cells: vec![
                name.into(),
                status,
                self.text.headline.clone().into(),
                self.headroom.clone().into(),
                self.migration.clone().into(),
                kept(&self.plan).into(),
                licensed(&self.plan).into(),
            ],
            details: (!is_here).then(|| self.details(here)),
            ..Row::default()
        }
    }

    /// The service and rule features that are lost by moving from `here` to this platform.
    fn lost(&self, here: &There) -> Vec<String> {
        let services = self.plan.services.iter();
        let each = services.flat_map(|service| {
            let name = shown(&service.name);
            let is_wrong = |there: &There| has_wrong_disk(&there.plan, service);
            let disk = service.shared_disk.unwrap_or_default().word().phrase;
            let disk = (is_wrong(self) && !is_wrong(here))
                .then(|| format!("Service {name} cannot fail over with {disk} on this platform."));
            let has_replica = replica(&here.plan, service).is_ok();
            let why_not = replica(&self.plan, service).err();
            let why_not = why_not.filter(|_| has_replica);
            let replica = why_not
                .map(|why| format!("Service {name} has no replica on this platform ({why})."));
            [disk, replica].into_iter().flatten()
        });
        let are_together = (PlanRules::of(&self.plan).all.iter())
            .any(|rule| rule.kind == RuleKind::Affinity && !rule.groups.is_empty());
        let [keeps, kept] = [self, here].map(|there| there.plan.platform.keeps_together());
        let parted = (are_together && kept && !keeps).then(|| {
            "This platform has no affinity rules. They require Windows Server 2022 or later."
                .to_owned()
        });
        each.chain(parted).collect()
    }

    /// The results on this platform, and the defaults that differ.
    fn details(&self, here: &There) -> Details {
        let differing = differing(here.plan.platform, self.plan.platform);
        let told = |problem: &&Problem| !here.problems.contains(problem);
        let told = self.problems.iter().filter(told);
        let sentences = self
            .lost(here)
            .into_iter()
            .chain([self.text.detail.clone(), self.takeaway.clone()]);
        let problems = told.map(|problem| format!("{} {}", problem.cause, problem.action));
        let heads = ["Property", here.name(), self.name(), "Source"];
        let caption = format!("{} instead of {}", self.name(), here.name());
        let facts = Table::new(caption, heads, differing.iter().map(facts));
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
fn kept(plan: &Plan) -> String {
    let each = plan.hosts.iter().map(|host| {
        let kept = host_reserve(plan, host).value;
        kept.times(host.count.into()).kib()
    });
    Memory::from_kib(each.fold(0, u64::saturating_add)).to_string()
}

/// For how many cores the hypervisor is licensed by its own rules, whatever that costs.
fn licensed(plan: &Plan) -> String {
    let rule = plan.platform_facts().licensed_cores;
    let processors = CostsInForce::of(plan).processors.value;
    let classes = plan.hosts.iter().filter(|host| host.count > 0);
    // The minimum order applies to all hosts together.
    let each = LicensedCores {
        in_all: 0,
        ..rule.value
    };
    let cores = classes.map(|host| hypervisor_cores(each, host.cores, processors, host.count));
    let cores = cores.sum::<u64>().max(rule.value.in_all.into());
    let of_windows = plan.hosts.iter().map(|host| {
        let cores = windows_cores(host.cores, processors);
        cores.saturating_mul(host.count.into())
    });
    let of_all = plan.hosts.iter().map(|host| u64::from(host.count));
    if plan.platform.is_licensed_by_processor() {
        let processors = of_all.sum::<u64>() * u64::from(processors);
        counted(processors, "processor", "processors")
    } else if plan.platform.is_licensed_as_windows() {
        let cores = of_windows.fold(0, u64::saturating_add);
        format!("{} (Windows Server)", count(cores))
    } else if rule.verified {
        count(cores)
    } else {
        "unknown".to_owned()
    }
}

/// A fact on both platforms.
fn facts((here, there): &(FactText, FactText)) -> Vec<String> {
    let value = |fact: &FactText| {
        if fact.verified {
            fact.value.clone()
        } else {
            format!("{} (not verified)", fact.value)
        }
    };
    vec![
        there.subject.to_owned(),
        value(here),
        value(there),
        there.source.to_owned(),
    ]
}

/// The longest time and the longest downtime of all live migrations, which need not be of one VM.
fn slowest(times: &[VmTimes]) -> String {
    let live: Vec<Outcome> = times.iter().filter_map(|times| times.live).collect();
    if live.is_empty() {
        let quick = times.iter().filter_map(|times| times.quick.ok());
        let longest = quick.map(|quick| quick.downtime()).max();
        return longest.map_or_else(
            || "none".to_owned(),
            |longest| format!("none (quick migration downtime {})", time(longest)),
        );
    }
    let most = |of: fn(&Times) -> Duration| {
        let ended = live.iter().filter_map(Outcome::times);
        ended.map(|times| of(&times)).max()
    };
    let stuck = live.iter().filter(|outcome| outcome.times().is_none());
    let stuck = match stuck.count() {
        0 => String::new(),
        some => format!("; no convergence for {} of {} sizes", some, live.len()),
    };
    match (most(|times| times.total), most(|times| times.downtime)) {
        (Some(total), Some(downtime)) => {
            let (total, downtime) = (time(total), time(downtime));
            format!("{total}, downtime {downtime}{stuck}")
        }
        _ => "does not converge".to_owned(),
    }
}

/// The results of the platform's own admission rules, if it has any.
fn own_rules(analysis: &Analysis) -> Option<String> {
    let (plan, compared) = (analysis.plan(), analysis.vendor_rules());
    let own = compared.iter().filter(|one| one.rule.is_of(plan.platform));
    let said: Vec<String> = own
        .map(|one| format!("{} ({})", one.rule.name, says(one.answer.says)))
        .collect();
    (!said.is_empty()).then(|| format!("Admission rules of this platform: {}.", list(&said, 4)))
}
