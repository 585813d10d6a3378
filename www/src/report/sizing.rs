//! View data for one option of a sizing, on new hosts or on given ones.

use headroom::Analysis;
use headroom::model::Plan;
use headroom::report::blocks::Block;
use headroom::settings::choices::Choice;
use headroom::sizing::{Constraint, Design, Fit, Onto, Request, Resource, Sizing, SizingOption};
use headroom::units::count;
use headroom_analysis::sizing::Price;
use headroom_text::report::brief::AdviceName;
use headroom_text::report::sizing::onto::{FitBrief, LineKind, placement_table};
use headroom_text::report::sizing::options::{OptionFigures, workload};
use headroom_text::report::sizing::{
    breakdown_table, demand, needs_table, parameters_table, reasons, title, verdict,
};
use serde::{Deserialize, Serialize};

use crate::shared::Shared;

/// Labels with their texts.
pub type Labeled = Vec<(String, String)>;

/// The result for one option.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct SizingAnswer {
    /// The VMs and their demand.
    pub demand: String,
    /// That, or the VMs and their given hosts.
    pub subject: String,
    /// The platform, and the model of new hosts.
    pub title: String,
    /// The figures of its overview. With several clusters, they are those of the first.
    pub overview: Option<OptionFigures>,
    /// What sets the count of new hosts, or the headline for given ones.
    pub reason: String,
    /// `None` for given hosts.
    pub purchase: Option<Purchase>,
    /// A plan for each cluster that the hosts form.
    pub clusters: Vec<Shared<Plan>>,
    /// Further short values, for a table.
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
    pub fn from_design(
        sizing: &Sizing,
        option: &SizingOption,
        design: &Design,
        request: &Request,
    ) -> SizingAnswer {
        let summary = verdict(design);
        let minimums = design.needs.iter().map(|need| Minimum {
            resource: need.constraint.label().to_owned(),
            hosts: need.hosts,
            is_limit: design.needs.iter().all(|other| other.hosts <= need.hosts),
        });
        let mut lines = reasons(design);
        if summary.success().is_none() {
            lines.insert(0, ("Status", summary.headline));
        }
        let settings =
            design.parameters.iter().map(|setting| (setting.label, setting.value.clone()));
        let tables =
            [needs_table(design), breakdown_table(design), parameters_table(&design.parameters)];
        SizingAnswer {
            demand: demand(sizing),
            subject: demand(sizing),
            title: title(option),
            overview: design_figures(design, request),
            reason: set_by(design),
            purchase: Some(Purchase { hosts: design.hosts(), minimums: minimums.collect() }),
            clusters: design.clusters.iter().map(named_by_platform).collect(),
            figures: labeled(figures(sizing, design)),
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
    pub fn from_fit(onto: &Onto, fit: &Fit, price: Option<Price>) -> Option<SizingAnswer> {
        let analysis = Analysis::for_plan(fit.plan());
        let overview = analysis.overview()?;
        let brief = FitBrief::beside_table(fit, overview, AdviceName::Section);
        let (mut lines, mut details) = (Vec::new(), Vec::new());
        for line in brief.lines {
            let list = if line.kind == LineKind::Step { &mut lines } else { &mut details };
            list.push((line.label, line.text));
        }
        if !brief.status.recovers() {
            lines.insert(0, ("Status".to_owned(), brief.headline.clone()));
        }
        Some(SizingAnswer {
            demand: workload(fit.plan()),
            subject: onto.title.clone(),
            title: fit.plan().platform_facts().name.to_owned(),
            overview: Some(OptionFigures::new(overview, price)),
            reason: brief.headline,
            purchase: None,
            clusters: vec![named_by_platform(fit.plan())],
            figures: Vec::new(),
            lines,
            details,
            settings: Vec::new(),
            tables: Vec::from_iter(placement_table(overview).map(Block::Table)),
            warnings: onto.warnings.clone(),
            report_warnings: onto.report_warnings.clone(),
            assumptions: brief.assumptions,
        })
    }

    /// Describes a cluster as it is. Returns `None` if it has errors.
    pub fn from_plan(plan: &Plan, request: &Request) -> Option<SizingAnswer> {
        let (analysis, price) =
            (Analysis::for_plan(plan), Price::new(std::slice::from_ref(plan), request, false));
        Some(SizingAnswer {
            subject: workload(plan),
            title: plan.platform_facts().name.to_owned(),
            overview: Some(OptionFigures::new(analysis.overview()?, price)),
            ..SizingAnswer::default()
        })
    }
}

/// The figures of new hosts. Their count and their price cover all clusters.
fn design_figures(design: &Design, request: &Request) -> Option<OptionFigures> {
    let analysis = Analysis::for_plan(design.clusters.first()?);
    let price = Price::new(&design.clusters, request, true);
    let mut figures = OptionFigures::new(analysis.overview()?, price);
    if let (Some((_, hosts)), 2..) = (figures.rows.first_mut(), design.clusters.len()) {
        let (total, clusters) = (count(design.hosts()), design.clusters.len());
        *hosts = format!("{total} in {clusters} clusters. The first has {hosts}.");
    }
    Some(figures)
}

/// Takes ownership of the labels.
pub fn labeled(rows: Vec<(&str, String)>) -> Labeled {
    rows.into_iter().map(|(label, text)| (label.to_owned(), text)).collect()
}

fn named_by_platform(plan: &Plan) -> Shared<Plan> {
    let name = format!("{} on {}", plan.name, plan.platform_facts().name);
    let mut plan = Plan { name, ..plan.clone() };
    plan.set_sizing_options(&[]);
    Shared::new(plan)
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
    let mut rows =
        Vec::from_iter(design.bare_minimum.map(|hosts| ("Hosts without margins", count(hosts))));
    if let Some(load) = design.cpu_load {
        rows.push(("CPU load", format!("{}%", load.hundredths().div_ceil(100))));
    }
    rows.extend([
        ("vCPUs per core", format!("{}.{}", tenths / 10, tenths % 10)),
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
