//! View data for the sizing of one platform, on new hosts or on given ones.

use headroom::Analysis;
use headroom::assess::checks::SummaryStatus;
use headroom::base::words::counted;
use headroom::model::Plan;
use headroom::report::blocks::Block;
use headroom::settings::choices::Choice;
use headroom::sizing::{Constraint, Design, Fit, Onto, Resource, Sizing, SizingOption};
use headroom::units::count;
use headroom_text::report::brief::AdviceName;
use headroom_text::report::sizing::onto::{FitBrief, LineKind, placement_table};
use headroom_text::report::sizing::{
    breakdown_table, demand, needs_table, parameters_table, reasons, title, verdict,
};
use serde::{Deserialize, Serialize};

use crate::shared::Shared;

/// Labels with their texts.
pub type Labeled = Vec<(String, String)>;

/// The result for one platform.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct SizingAnswer {
    /// What all platforms share: the demand of the VMs, or the VMs and their given hosts.
    pub subject: String,
    /// The platform, and the model of new hosts.
    pub title: String,
    pub status: SummaryStatus,
    /// The name of the status, such as "Safe".
    pub label: String,
    /// What sets the count of new hosts, or the headline for given ones.
    pub reason: String,
    /// `None` for given hosts.
    pub purchase: Option<Purchase>,
    /// A plan for each cluster that the hosts form.
    pub clusters: Vec<Shared<Plan>>,
    /// Short values, for a table.
    pub figures: Labeled,
    /// Sentences. A label may repeat.
    pub lines: Labeled,
    /// Further sentences, which are shown on demand.
    pub details: Labeled,
    pub settings: Labeled,
    /// The calculation of a purchase, or the placement that given hosts need.
    pub tables: Vec<Block>,
    /// Why the real need may be higher.
    pub warnings: Vec<String>,
    /// The same without the import notes, for a printed report.
    pub report_warnings: Vec<String>,
    /// Notes on inputs that were assumed or ignored.
    pub assumptions: Vec<String>,
}

/// The new hosts.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct Purchase {
    pub hosts: u64,
    /// The fewest hosts without any margin.
    pub bare_minimum: Option<u64>,
    /// The price of all hosts and licenses.
    pub cost: Option<u64>,
    /// Whether they also need external storage, which the cost omits.
    pub needs_san: bool,
    /// The hosts that each resource needs by itself.
    pub minimums: Vec<Minimum>,
}

/// The hosts that one resource needs.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct Minimum {
    /// The name of the resource.
    pub resource: String,
    /// The hosts, including those that may fail.
    pub hosts: u64,
    /// Whether the resource sets the host count.
    pub is_limit: bool,
}

impl SizingAnswer {
    /// Describes the recommended new hosts.
    pub fn from_design(sizing: &Sizing, option: &SizingOption, design: &Design) -> SizingAnswer {
        let summary = verdict(design);
        let minimums = design.needs.iter().map(|need| Minimum {
            resource: need.constraint.label().to_owned(),
            hosts: need.hosts,
            is_limit: design.needs.iter().all(|other| other.hosts <= need.hosts),
        });
        let (mut figures, mut lines) = (figures(sizing, design), reasons(design));
        match summary.success() {
            Some(success) => {
                figures.insert(0, ("With the VMs spread evenly", success.result().to_owned()))
            }
            None => lines.insert(0, ("Status", summary.headline.clone())),
        }
        let settings =
            design.parameters.iter().map(|setting| (setting.label, setting.value.clone()));
        let tables =
            [needs_table(design), breakdown_table(design), parameters_table(&design.parameters)];
        SizingAnswer {
            subject: demand(sizing),
            title: title(option),
            status: summary.status,
            label: summary.label,
            reason: set_by(design),
            purchase: Some(Purchase {
                hosts: design.hosts(),
                bare_minimum: design.bare_minimum,
                cost: design.cost,
                needs_san: !design.storage.kind.is_on_hosts(),
                minimums: minimums.collect(),
            }),
            clusters: design.clusters.iter().map(named_by_platform).collect(),
            figures: labeled(figures),
            lines: labeled(lines),
            details: Vec::new(),
            settings: labeled(settings.collect()),
            tables: tables.map(Block::Table).into(),
            warnings: sizing.warnings.clone(),
            report_warnings: sizing.report_warnings.clone(),
            assumptions: sizing.assumptions.iter().chain(&design.notes).cloned().collect(),
        }
    }

    /// Describes the overview of the VMs on given hosts. Returns `None` if their plan has errors.
    pub fn from_fit(onto: &Onto, fit: &Fit) -> Option<SizingAnswer> {
        let analysis = Analysis::for_plan(fit.plan());
        let overview = analysis.overview()?;
        let brief = FitBrief::beside_table(fit, overview, AdviceName::Section);
        let (mut lines, mut details) = (Vec::new(), Vec::new());
        for line in brief.lines {
            let list = if line.kind == LineKind::Step { &mut lines } else { &mut details };
            list.push((line.label, line.text));
        }
        let memory =
            overview.memory().percent().map(|percent| memory_used(percent, overview.target()));
        let mut figures =
            vec![("Hosts that can fail", brief.failures), ("Headroom", brief.headroom)];
        figures.extend(memory);
        Some(SizingAnswer {
            subject: onto.title.clone(),
            title: fit.plan().platform_facts().name.to_owned(),
            status: brief.status,
            label: brief.label,
            reason: brief.headline,
            purchase: None,
            clusters: vec![named_by_platform(fit.plan())],
            figures: labeled(figures),
            lines,
            details,
            settings: Vec::new(),
            tables: Vec::from_iter(placement_table(overview).map(Block::Table)),
            warnings: onto.warnings.clone(),
            report_warnings: onto.report_warnings.clone(),
            assumptions: brief.assumptions,
        })
    }
}

/// Takes ownership of the labels.
pub fn labeled(rows: Vec<(&str, String)>) -> Labeled {
    rows.into_iter().map(|(label, text)| (label.to_owned(), text)).collect()
}

fn named_by_platform(plan: &Plan) -> Shared<Plan> {
    let name = format!("{} on {}", plan.name, plan.platform_facts().name);
    Shared::new(Plan { name, ..plan.clone() })
}

fn memory_used(percent: u64, failures: u32) -> (&'static str, String) {
    ("Memory used", format!("{percent}% after {}", counted(failures.into(), "failure", "failures")))
}

fn figures(sizing: &Sizing, design: &Design) -> Vec<(&'static str, String)> {
    let space = match (design.storage.raw_per_host, design.storage.external) {
        (Some(raw), _) => format!("{raw} raw per host"),
        (_, Some(usable)) => format!("{usable} usable"),
        _ if sizing.storage.is_some() => "As specified".to_owned(),
        _ => "Not sized".to_owned(),
    };
    let kind = design.storage.kind.word().label;
    let storage = match design.storage.protection {
        Some(protection) => format!("{kind}, {}", protection.word().phrase),
        None => kind.to_owned(),
    };
    let tenths = design.vcpus_per_core.thousandths().div_ceil(100);
    let mut rows = vec![memory_used(design.memory_percent, sizing.tolerate)];
    if let Some(load) = design.cpu_load {
        rows.push(("CPU load", format!("{}%", load.hundredths().div_ceil(100))));
    }
    rows.extend([
        ("vCPUs per core", format!("{}.{}", tenths / 10, tenths % 10)),
        ("Licensed cores", count(design.licensed_cores)),
        ("Storage", storage),
        ("Space to buy", space),
    ]);
    rows
}

/// The resource that rules out one host fewer. The chart shows any others that need as many.
fn set_by(design: &Design) -> String {
    let most_hosts = design.needs.iter().map(|need| need.hosts).max();
    let is_marked = |constraint| {
        design
            .needs
            .iter()
            .any(|need| need.constraint == constraint && Some(need.hosts) == most_hosts)
    };
    match design.limit.resource {
        Resource::Memory
            if is_marked(Constraint::LargestVm) && !is_marked(Constraint::Placement) =>
        {
            "Set by the largest VM".to_owned()
        }
        Resource::Minimum => "Minimum cluster size".to_owned(),
        Resource::Cpu => "Set by CPU".to_owned(),
        _ => format!("Set by {}", design.limit_label().to_ascii_lowercase()),
    }
}
