//! The JSON form of VMs on given hosts.

use headroom_analysis::analysis::Analysis;
use headroom_analysis::analysis::overview::{Overview, SmallestPurchase};
use headroom_analysis::sizing::{Conversion, Fit, Onto, OntoOption, Price};
use headroom_document::document;
use headroom_text::report::brief::AdviceName;
use headroom_text::report::sizing::onto::FitBrief;
use headroom_text::report::sizing::separate::ClusterRow;
use serde::Serialize;

use super::parts::{SizingTotal, gigabytes, total};
use crate::report::overview::OverviewReport;
use crate::report::{Number, Platform, Problem, problems};

const FORMAT: &str = "headroom-onto";

/// Whether a set of VMs fits on given hosts.
#[derive(Debug, Clone, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema), schemars(rename = "OntoReport"))]
#[serde(rename_all = "camelCase")]
pub struct OntoReport<Document> {
    #[cfg_attr(feature = "schema", schemars(extend("const" = FORMAT)))]
    format: &'static str,
    version: u32,
    title: String,
    /// Why the real need may be higher, such as an incomplete inventory.
    warnings: Vec<String>,
    /// One entry for each platform. If the clusters stay separate, each platform has one for every cluster.
    results: Vec<OntoResult<Document>>,
    /// If the clusters stay separate, their sums for each platform.
    totals: Vec<SizingTotal>,
}

/// The result for one platform. Without a plan, `problem` explains why.
#[derive(Debug, Clone, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema), schemars(rename = "OntoResult"))]
#[serde(rename_all = "camelCase")]
struct OntoResult<Document> {
    /// The name of the cluster, if several stay separate.
    cluster: Option<String>,
    platform: Platform,
    /// The answers for `plan`.
    overview: Option<OverviewReport>,
    /// Whether the target keeps its settings and its placement.
    keeps_running: bool,
    purchase: Option<OntoPurchase>,
    conversion: Option<OntoConversion>,
    /// The raw space that each host needs, if the disks are known and stored on the hosts.
    raw_gigabytes_per_host: Option<Number>,
    /// The result in sentences.
    explanation: Vec<String>,
    assumptions: Vec<String>,
    plan: Option<Document>,
    problem: Option<Problem>,
}

/// More memory and more hosts, as alternatives with which the VMs fit.
#[derive(Debug, Clone, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
struct OntoPurchase {
    /// The least upgrade that needs no other change.
    memory_mib_per_host: Option<Number>,
    hosts: Option<u32>,
    host_memory_mib: Option<Number>,
    host_cores: Option<u32>,
    /// Whether those hosts are enough only with a planned placement.
    needs_moves: bool,
    /// The hosts that get the memory, if the others need none.
    upgraded_hosts: Option<Vec<String>>,
    /// Whether the assumed limit of vCPUs per core stays exceeded with the memory.
    memory_assumes_enough_cpu: bool,
    /// The same with the hosts.
    hosts_assume_enough_cpu: bool,
    /// Whether the hosts are enough only with another scheduler mode or other free settings.
    needs_settings: bool,
    /// Whether it is undecided if fewer hosts are enough.
    hosts_are_upper_bound: bool,
    /// The smallest upgrade found with the free changes that it needs, followed by upgrades that leave more room or need fewer.
    upgrades: Vec<OntoUpgrade>,
    /// Any of `memory`, `cpu`, `gpu`, `no-spare`, `quorum`, `storage`, `rule`, `vm` and `fragmentation`.
    forced_by: Vec<&'static str>,
}

/// More memory for some or all hosts.
#[derive(Debug, Clone, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
struct OntoUpgrade {
    memory_mib_per_host: Number,
    /// The hosts that get it, if the others need none.
    upgraded_hosts: Option<Vec<String>>,
    /// Whether it is enough only with a planned placement.
    needs_moves: bool,
    /// The same for free settings.
    needs_settings: bool,
    /// Whether it is undecided if less memory is enough.
    is_upper_bound: bool,
}

/// Whether memory suffices to reinstall one host at a time.
#[derive(Debug, Clone, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
struct OntoConversion {
    /// How many of the largest hosts their present VMs can do without. `None` with storage on the hosts.
    spare_hosts: Option<u32>,
    /// The memory that is missing to empty the largest host.
    shortfall_mib: Option<Number>,
}

impl<Document: Serialize> OntoReport<Document> {
    /// The report as indented JSON.
    pub fn to_json(&self) -> String {
        // Serialization fails only for maps with keys that are not strings, and there are none.
        serde_json::to_string_pretty(self).unwrap_or_default() + "\n"
    }
}

/// Assesses the plan of each platform, and converts the results to their serializable form.
pub fn report(onto: &Onto) -> OntoReport<impl Serialize> {
    from_analyses(onto, &analyses(onto))
}

/// The analysis of each option that has a plan.
pub fn analyses(onto: &Onto) -> Vec<Option<Analysis<'_>>> {
    let fits = onto.options.iter().map(|option| option.fit.as_ref().ok());
    fits.map(|fit| fit.map(Fit::plan).map(Analysis::for_plan)).collect()
}

/// Like [`report`], with the result of [`analyses`].
pub fn from_analyses<'a>(
    onto: &'a Onto,
    analyses: &[Option<Analysis>],
) -> OntoReport<impl Serialize + use<'a>> {
    let options = onto.options.iter().zip(analyses);
    OntoReport {
        format: FORMAT,
        version: 1,
        title: onto.title.clone(),
        totals: separate_rows(onto, analyses, |fit| Price::of_owned_hosts(fit.plan()))
            .iter()
            .map(|rows| total(rows))
            .collect(),
        warnings: onto.warnings.clone(),
        results: options.map(|(option, analysis)| result(option, analysis.as_ref())).collect(),
    }
}

/// For each platform, a row for every cluster. Empty unless the clusters stay separate.
pub fn separate_rows(
    onto: &Onto,
    analyses: &[Option<Analysis>],
    price: impl Fn(&Fit) -> Price,
) -> Vec<Vec<ClusterRow>> {
    let rows = onto.options.iter().zip(analyses).filter_map(|(option, analysis)| {
        let cluster = option.cluster.as_ref()?;
        Some(match &option.fit {
            Ok(fit) => ClusterRow::from_fit(
                cluster,
                (fit, &[]),
                price(fit),
                analysis.as_ref()?.overview()?,
            ),
            Err(problem) => ClusterRow::without_result(cluster, problem),
        })
    });
    Vec::from_iter(rows).chunks(onto.separate_clusters).map(<[_]>::to_vec).collect()
}

fn result<'a>(
    option: &'a OntoOption,
    analysis: Option<&Analysis>,
) -> OntoResult<impl Serialize + use<'a>> {
    let (fit, overview) = (option.fit.as_ref().ok(), analysis.and_then(Analysis::overview));
    let (mut explanation, mut assumptions) = (Vec::new(), Vec::new());
    if let Some((fit, overview)) = fit.zip(overview) {
        let brief = FitBrief::new(fit, overview, AdviceName::Section);
        explanation.push(brief.headline);
        explanation.extend(brief.lines.into_iter().map(|line| line.text));
        assumptions = brief.assumptions;
    }
    let problem = option.fit.as_ref().err().map(std::slice::from_ref);
    OntoResult {
        cluster: option.cluster.as_ref().map(|cluster| cluster.name.clone()),
        platform: match Platform::new(option.platform) {
            // This key also names the version.
            platform @ Platform { manager: None, .. } => Platform { key: option.key, ..platform },
            platform => platform,
        },
        overview: analysis.map(|analysis| OverviewReport::new(&analysis.plan().name, analysis)),
        keeps_running: fit.is_some_and(Fit::keeps_running),
        purchase: overview.and_then(Overview::smallest_purchase).map(purchase),
        conversion: fit.and_then(Fit::conversion).map(conversion),
        raw_gigabytes_per_host: fit.and_then(Fit::raw_per_host).map(gigabytes),
        explanation,
        assumptions,
        plan: fit.map(Fit::plan).map(document::serializable),
        problem: problems(problem.unwrap_or_default(), None).pop(),
    }
}

fn purchase(purchase: &SmallestPurchase) -> OntoPurchase {
    let (hosts, model) = purchase.hosts().unzip();
    let upgrades = purchase.upgrades().iter().filter_map(|(fix, needs)| {
        fix.added_memory().map(|(memory, hosts)| OntoUpgrade {
            memory_mib_per_host: Number::mib(memory),
            upgraded_hosts: hosts.map(<[String]>::to_vec),
            needs_moves: needs.moves,
            needs_settings: needs.has_settings(),
            is_upper_bound: needs.is_upper_bound,
        })
    });
    OntoPurchase {
        upgrades: upgrades.collect(),
        forced_by: purchase.grounds().causes.iter().map(|cause| cause.key()).collect(),
        memory_mib_per_host: purchase.memory_per_host().map(Number::mib),
        hosts,
        host_memory_mib: model.map(|host| Number::mib(host.memory)),
        host_cores: model.map(|host| host.cores),
        memory_assumes_enough_cpu: purchase.memory_assumes_enough_cpu(),
        hosts_assume_enough_cpu: purchase.hosts_assume_enough_cpu(),
        needs_settings: purchase.needs_scheduler().is_some() || purchase.needs_other_changes(),
        hosts_are_upper_bound: purchase.is_upper_bound(),
        needs_moves: purchase.needs_moves(),
        upgraded_hosts: purchase.upgraded_hosts().map(<[String]>::to_vec),
    }
}

fn conversion(conversion: Conversion) -> OntoConversion {
    let (spare_hosts, shortfall_mib) = match conversion {
        Conversion::Short { missing, .. } => (Some(0), Some(Number::mib(missing))),
        Conversion::SpareHosts(hosts) => (Some(hosts), None),
        _ => (None, None),
    };
    OntoConversion { spare_hosts, shortfall_mib }
}
