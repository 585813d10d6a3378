//! The JSON form of a sized cluster's verdict, constraints, capacity breakdown, storage and
//! settings.

use headroom_analysis::sizing::{Line, Need, Parameter, StorageDesign};
use headroom_assess::assess::checks::{Check, Summary};
use headroom_model::settings::choices::Choice;
use headroom_model::units::DiskSpace;
use headroom_text::report::sizing::separate::{ClusterRow, Total};
use serde::Serialize;

use crate::report::{Number, SummaryCheck};

/// The verdict on the sized plans.
#[derive(Debug, Clone, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
pub struct SizingSummary {
    #[cfg_attr(feature = "schema", schemars(extend("enum" = headroom_assess::assess::checks::SummaryStatus::ALL.map(headroom_assess::assess::checks::SummaryStatus::key))))]
    pub status: &'static str,
    pub headline: String,
    pub checks: Vec<SummaryCheck>,
}

/// The hosts that one constraint needs by itself.
#[derive(Debug, Clone, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
pub struct SizingNeed {
    pub constraint: &'static str,
    pub hosts: Number,
    pub reason: String,
}

/// A source or a use of capacity. A resource that is not sized has 0 on every line.
#[derive(Debug, Clone, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
pub struct SizingLine {
    pub item: &'static str,
    pub memory_mib: Number,
    pub vcpus: Number,
    pub cpu_load_mhz: Number,
    pub raw_gigabytes: Number,
}

/// The storage of a design.
#[derive(Debug, Clone, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
pub struct SizingStorage {
    pub kind: &'static str,
    pub protection: Option<&'static str>,
    /// The raw capacity that each host needs, if no drive size is specified.
    pub raw_gigabytes_per_host: Option<Number>,
    /// The usable capacity that a SAN or NAS needs.
    pub external_gigabytes: Option<Number>,
}

/// A setting with the source of its value, as text.
#[derive(Debug, Clone, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
pub struct SizingSetting {
    pub label: &'static str,
    pub value: String,
    pub source: String,
}

/// Disk space in GB, rounded up to a whole MB.
pub(super) fn gigabytes(space: DiskSpace) -> Number {
    Number::from_thousandths(space.bytes().div_ceil(1_000_000) as i64)
}

pub(super) fn summary(summary: &Summary) -> SizingSummary {
    let check = |check: &Check| SummaryCheck {
        check: check.key(),
        state: check.state.key(),
        reason: check.reason(),
    };
    SizingSummary {
        status: summary.status.key(),
        headline: summary.headline.clone(),
        checks: summary.checks.iter().map(check).collect(),
    }
}

pub(super) fn need(need: &Need) -> SizingNeed {
    SizingNeed {
        constraint: need.constraint.key(),
        hosts: Number::count(need.hosts),
        reason: need.reason.clone(),
    }
}

pub(super) fn line(line: &Line) -> SizingLine {
    SizingLine {
        item: line.item.key(),
        memory_mib: Number::mib(line.memory),
        vcpus: Number::count(line.vcpus),
        cpu_load_mhz: Number::count(line.cpu_load.mhz()),
        raw_gigabytes: gigabytes(line.storage),
    }
}

pub(super) fn storage(storage: &StorageDesign) -> SizingStorage {
    SizingStorage {
        kind: storage.kind.word().key,
        protection: storage.protection.map(|protection| protection.word().key),
        raw_gigabytes_per_host: storage.raw_per_host.map(gigabytes),
        external_gigabytes: storage.external.map(gigabytes),
    }
}

pub(super) fn setting(parameter: &Parameter) -> SizingSetting {
    SizingSetting {
        label: parameter.label,
        value: parameter.value.clone(),
        source: parameter.source.clone(),
    }
}

/// The sums over clusters that stay separate, for one platform and one choice of hosts.
#[derive(Debug, Clone, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
pub struct SizingTotal {
    pub clusters: u32,
    /// The clusters that are `safe` or `tight`.
    pub passing_clusters: u32,
    pub hosts: u32,
    pub licensed_cores: Number,
    /// `None` unless every cluster has a cost.
    pub cost: Option<Number>,
}

pub(super) fn total(rows: &[ClusterRow]) -> SizingTotal {
    let total = Total::new(rows);
    SizingTotal {
        clusters: rows.len() as u32,
        passing_clusters: total.passing as u32,
        hosts: total.hosts as u32,
        licensed_cores: Number::count(total.licensed_cores),
        cost: total.cost.map(Number::money),
    }
}
