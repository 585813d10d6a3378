//! The JSON form of a sizing, and of its options in the JavaScript module.

#![allow(missing_docs)] // docs/reference/sizing.md explains each field.

pub mod onto;
mod options;
mod parts;

#[cfg(feature = "schema")]
pub(super) use options::{SizingCorePrice, option_schemas};
pub use options::{onto_request, request};
pub use parts::{SizingLine, SizingNeed, SizingSetting, SizingStorage, SizingSummary, SizingTotal};

use headroom_analysis::sizing;
use headroom_model::settings::choices::Choice;
use headroom_text::report::sizing::separate::ClusterRow;
use headroom_text::report::sizing::{explanation, headline, one_fewer};
use serde::Serialize;

use super::report::{Number, Platform, Problem, problems};
use headroom_document::document;

/// The value of the `format` field.
pub const FORMAT: &str = "headroom-sizing";

/// The hosts that a set of VMs needs.
#[derive(Debug, Clone, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema), schemars(rename = "Sizing"))]
#[serde(rename_all = "camelCase")]
pub struct Sizing<Document> {
    #[cfg_attr(feature = "schema", schemars(extend("const" = FORMAT)))]
    pub format: &'static str,
    pub version: u32,
    pub headline: String,
    pub vms: u32,
    pub memory_mib: Number,
    pub vcpus: Number,
    pub tolerate: u32,
    /// Whether the target is the loss of one of two rooms. Each room has half of the hosts.
    pub two_rooms: bool,
    /// One entry for each platform and host model. With prices, the cheapest is first. If the clusters stay
    /// separate, each of those has an entry for every cluster.
    pub results: Vec<SizingResult<Document>>,
    /// If the clusters stay separate, their sums for each platform and host model.
    pub totals: Vec<SizingTotal>,
    pub assumptions: Vec<String>,
    /// The disk space of all VMs, before data reduction and protection.
    pub disk_gigabytes: Option<Number>,
    /// Why the real need may be higher, such as an incomplete inventory.
    pub warnings: Vec<String>,
}

/// The result for one platform and host model. Without a design, `problem` explains why.
#[derive(Debug, Clone, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema), schemars(rename = "SizingResult"))]
#[serde(rename_all = "camelCase")]
pub struct SizingResult<Document> {
    /// The name of the present cluster, if several stay separate.
    pub cluster: Option<String>,
    pub platform: Platform,
    pub host_memory_mib: Number,
    pub host_cores: u32,
    /// The total number of hosts.
    pub hosts: Option<u32>,
    pub clusters: Option<u32>,
    #[cfg_attr(feature = "schema", schemars(extend("enum" = resource_keys())))]
    pub limited_by: Option<&'static str>,
    /// Why one host fewer does not pass.
    pub one_fewer: Option<String>,
    pub memory_utilization_percent: Option<Number>,
    /// The same as a share of the capacity for VMs, as text and assessments show it.
    pub memory_full_percent: Option<Number>,
    pub vcpus_per_core: Option<Number>,
    pub licensed_cores: Option<Number>,
    /// The scheduler mode that the result requires.
    pub scheduler: Option<&'static str>,
    /// Whether the result relies on a witness outside the hosts.
    pub needs_witness: bool,
    /// The key of the requested version of the platform.
    pub platform_version: Option<&'static str>,
    pub host_clock_mhz: Option<Number>,
    pub host_gpus: Option<u32>,
    pub host_drives: Option<u32>,
    pub host_drive_gigabytes: Option<Number>,
    /// The verdict on the plans.
    pub summary: Option<SizingSummary>,
    /// Whether a check ended without a result, so that more hosts may be needed.
    pub undecided: bool,
    /// The fewest hosts that pass every check without any margin.
    pub bare_minimum_hosts: Option<u32>,
    /// The share of CPU capacity that the measured load uses after the failures.
    pub cpu_load_percent: Option<Number>,
    pub storage: Option<SizingStorage>,
    /// The price of all hosts and licenses.
    pub cost: Option<Number>,
    pub needs: Vec<SizingNeed>,
    pub breakdown: Vec<SizingLine>,
    pub settings: Vec<SizingSetting>,
    /// The reasons for the result, what it requires and what it ignores, in sentences.
    pub explanation: Vec<String>,
    /// The plan of each cluster, with its placement.
    pub plans: Vec<Document>,
    pub problem: Option<Problem>,
}

#[cfg(feature = "schema")]
fn resource_keys() -> Vec<Option<&'static str>> {
    let keys = sizing::Resource::ALL.map(|resource| Some(resource.key()));
    keys.into_iter().chain([None]).collect()
}

/// Converts a sizing to its serializable form.
pub fn serializable(sizing: &sizing::Sizing) -> Sizing<impl Serialize> {
    let results = sizing.options.iter().map(|option| {
        let sizing::SizingOption { host, design, .. } = option;
        let problem = design.as_ref().err().map(std::slice::from_ref);
        let design = design.as_ref().ok();
        let plans = design.iter().flat_map(|design| &design.clusters);
        SizingResult {
            cluster: option.cluster.as_ref().map(|cluster| cluster.name.clone()),
            platform: Platform::new(option.platform_facts()),
            host_memory_mib: Number::mib(host.memory),
            host_cores: host.cores,
            hosts: design.map(|design| design.hosts() as u32),
            clusters: design.map(|design| design.clusters.len() as u32),
            limited_by: design.map(|design| design.limit.resource.key()),
            one_fewer: design.map(one_fewer),
            memory_full_percent: design.map(|design| Number::count(design.memory_percent)),
            memory_utilization_percent: design.map(|design| Number::percent(design.utilization)),
            vcpus_per_core: design.map(|design| Number::ratio(design.vcpus_per_core)),
            licensed_cores: design.map(|design| Number::count(design.licensed_cores)),
            scheduler: design.and_then(|design| design.scheduler).map(|mode| mode.word().key),
            needs_witness: design.is_some_and(|design| design.needs_witness),
            platform_version: option.version.map(|version| version.key()),
            host_clock_mhz: option.host.details.clock.map(|clock| Number::count(clock.mhz())),
            host_gpus: option.host.details.gpus,
            host_drives: option.host.details.drives,
            host_drive_gigabytes: option.host.details.drive_size.map(parts::gigabytes),
            summary: design.map(|design| parts::summary(&design.verdict())),
            undecided: design.is_some_and(|design| design.is_undecided),
            bare_minimum_hosts: design.and_then(|design| Some(design.bare_minimum? as u32)),
            cpu_load_percent: design.and_then(|design| design.cpu_load).map(Number::percent),
            storage: design.map(|design| parts::storage(&design.storage)),
            cost: design.and_then(|design| design.cost).map(Number::money),
            needs: design.iter().flat_map(|design| &design.needs).map(parts::need).collect(),
            breakdown: design
                .iter()
                .flat_map(|design| &design.breakdown)
                .map(parts::line)
                .collect(),
            settings: design
                .iter()
                .flat_map(|design| &design.parameters)
                .map(parts::setting)
                .collect(),
            explanation: explanation(option),
            plans: plans.map(document::serializable).collect(),
            problem: problems(problem.unwrap_or_default(), None).pop(),
        }
    });
    Sizing {
        format: FORMAT,
        version: 1,
        headline: headline(sizing),
        vms: sizing.vms as u32,
        memory_mib: Number::mib(sizing.memory),
        vcpus: Number::count(sizing.vcpus),
        tolerate: sizing.tolerate,
        two_rooms: sizing.has_two_rooms,
        results: results.collect(),
        totals: (sizing.by_option())
            .filter_map(|options| options.iter().map(ClusterRow::from_option).collect())
            .map(|rows: Vec<ClusterRow>| parts::total(&rows))
            .collect(),
        assumptions: sizing.assumptions.clone(),
        disk_gigabytes: sizing.storage.map(parts::gigabytes),
        warnings: sizing.warnings.clone(),
    }
}

/// The sizing as indented JSON.
pub fn to_json(sizing: &sizing::Sizing) -> String {
    // Serialization fails only for maps with keys that are not strings, and there are none.
    serde_json::to_string_pretty(&serializable(sizing)).unwrap_or_default() + "\n"
}
