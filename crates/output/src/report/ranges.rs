//! The JSON form of a VM's migration time ranges, their main cause, and remedies.

#![allow(missing_docs)] // A field has a comment only if its name and type do not explain it.

use headroom_migration::convergence::{self, Change};
use headroom_migration::ranges::{self, Range, UncertainInput};
use headroom_migration::{Environment, VmInputs};
use headroom_model::model::VmGroup;
use serde::Serialize;

use super::number::Number;

/// The ranges of one VM's migration times.
#[derive(Debug, Clone, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
pub struct Bands {
    /// The configured memory.
    pub assigned_mib: Number,
    /// The memory that is sent.
    pub in_use_mib: Number,
    /// The time from the command until the VM runs on the target. `None` if no live migration finishes.
    pub live_total: Option<Band>,
    /// How long the VM is paused.
    pub live_downtime: Option<Band>,
    /// The downtime of a quick migration. `None` if that is impossible.
    pub quick_downtime: Option<Band>,
    /// The input that affects the total time most. `None` without a live migration. One of `dirtyRate`, `workingSet`,
    /// `memoryInUse`, `share`, `compression`, `orchestration` and `zeroPages`.
    pub matters_most: Option<&'static str>,
    /// Changes that would make the live migration converge. Empty if it converges or no remedy is known.
    pub helps: Vec<Help>,
}

/// An estimated time with its range.
#[derive(Debug, Clone, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
pub struct Band {
    /// About the 10th percentile.
    pub low_seconds: Number,
    /// The estimate.
    pub likely_seconds: Number,
    /// `None` if the migration never finishes at this end of the range.
    pub high_seconds: Option<Number>,
}

/// What would make a live migration converge.
#[derive(Debug, Clone, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(tag = "kind")]
#[serde(rename_all = "camelCase", rename_all_fields = "camelCase")]
pub enum Help {
    FasterLinks { from_gigabits_per_second: Number },
    LongerDowntime { from_seconds: Number },
    Compression { from_ratio_percent: Number },
    SlowerGuest { to_percent: Number },
    PostCopy { downtime_seconds: Number, at_risk_seconds: Number },
}

impl Bands {
    pub(super) fn new(environment: &Environment, group: &VmGroup) -> Bands {
        let vm = VmInputs::from_group(group, environment.platform.id);
        let live = ranges::live(environment, group);
        Bands {
            assigned_mib: Number::mib(vm.assigned),
            in_use_mib: Number::mib(vm.in_use),
            live_total: live.map(|live| Band::from_range(live.total)),
            live_downtime: live
                .filter(|_| !group.has_virtual_gpu())
                .map(|live| Band::from_range(live.downtime)),
            quick_downtime: ranges::quick(environment, group).map(Band::from_range),
            matters_most: ranges::most_influential_input(environment, group)
                .map(UncertainInput::key),
            helps: convergence::changes(environment, &vm)
                .into_iter()
                .map(Help::from_change)
                .collect(),
        }
    }
}

impl Band {
    pub(crate) fn from_range(range: Range) -> Band {
        Band {
            low_seconds: Number::seconds(range.low),
            likely_seconds: Number::seconds(range.likely),
            high_seconds: range.high.map(Number::seconds),
        }
    }
}

impl Help {
    pub(crate) fn from_change(change: Change) -> Help {
        match change {
            Change::FasterLinks(speed) => {
                Help::FasterLinks { from_gigabits_per_second: Number::gigabits(speed) }
            }
            Change::LongerDowntime(limit) => {
                Help::LongerDowntime { from_seconds: Number::seconds(limit) }
            }
            Change::Compression(ratio) => {
                Help::Compression { from_ratio_percent: Number::percent(ratio) }
            }
            Change::SlowerGuest(share) => Help::SlowerGuest { to_percent: Number::percent(share) },
            Change::PostCopy { downtime, at_risk } => Help::PostCopy {
                downtime_seconds: Number::seconds(downtime),
                at_risk_seconds: Number::seconds(at_risk),
            },
        }
    }
}
