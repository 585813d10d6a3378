//! The JSON form of host failure outages and yearly downtime.

#![allow(missing_docs)] // docs/report.md explains each field.

use std::time::Duration;

use serde::Serialize;

use super::amount::names;
use super::bands::Band;
use super::capacity::{Home, predicted, word};
use super::number::Number;
use crate::assess::Answers;
use crate::base::explain::{Explanation, Input};
use crate::cluster::{Cluster, VmIndex};
use crate::migration::{Detection, GuestFailover};
use crate::model::Plan;
use crate::outage::availability::{self, Method, MethodYear, NoYear};
use crate::outage::storm::NeverStarts;
use crate::outage::{self, Class, Restarted, Timeline, explain};
use crate::settings::choices::Choice;

/// The outage after each host's failure.
#[derive(Debug, Clone, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
pub struct Outages {
    pub detection: DetectionTimes,
    /// An application that fails over inside a cluster of guests.
    pub guest_cluster_seconds: Number,
    pub guest_cluster_band: Band,
    pub worst_host: Option<String>,
    /// When the last VM of the worst host responds. `None` if nothing restarts.
    pub worst_formula: Option<Derivation>,
    pub losses: Vec<HostLoss>,
    /// The outage after each fault domain or site failure, if those are checked.
    pub domain_losses: Vec<DomainLoss>,
}

/// From a host failure to the restart of its VMs.
#[derive(Debug, Clone, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
pub struct DetectionTimes {
    pub silence_seconds: Number,
    pub decision_seconds: Number,
    pub fencing_seconds: Number,
    pub total_seconds: Number,
    pub total_band: Band,
    /// How long the cluster waits for an unresponsive host.
    pub waiting_seconds: Number,
    /// `None` if the VMs of an isolated host keep running there.
    pub isolated_host_seconds: Option<Number>,
    pub formula: Derivation,
}

/// The outage after one host's failure.
#[derive(Debug, Clone, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
pub struct HostLoss {
    pub host: String,
    #[serde(flatten)]
    pub restarts: Restarts,
}

/// The outage after the failure of one fault domain or site.
#[derive(Debug, Clone, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
pub struct DomainLoss {
    pub domain: String,
    pub hosts: Vec<String>,
    #[serde(flatten)]
    pub restarts: Restarts,
}

/// The outcome for the VMs after a failure.
#[derive(Debug, Clone, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
pub struct Restarts {
    #[cfg_attr(feature = "schema", schemars(extend("enum" = ["survives", "fails", "undecided"])))]
    pub verdict: &'static str,
    pub priorities: Vec<PriorityTimes>,
    pub restarts: Vec<RestartTime>,
    pub left_over: Vec<String>,
    /// VMs that stay down or are shut down, as the policy permits.
    pub shed: Vec<String>,
    pub not_restarted: Vec<String>,
    /// Why nothing ever starts: `noStarts` (the start limit is 0), `noStorage` (no read throughput),
    /// `noMajority` (quorum is lost) or `noData` (storage is unavailable).
    pub never_starts: Option<&'static str>,
    /// Where the platform's scheduler puts each VM, as in a restart plan.
    pub predicted: Vec<Home>,
}

/// When the VMs of one priority respond again.
#[derive(Debug, Clone, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
pub struct PriorityTimes {
    #[cfg_attr(feature = "schema", schemars(extend("enum" = ["high", "medium", "low", "no-auto-start"])))]
    pub priority: &'static str,
    pub vms: u32,
    pub first_seconds: Number,
    pub median_seconds: Number,
    pub last_seconds: Number,
    pub first_band: Band,
    pub median_band: Band,
    pub last_band: Band,
}

/// When one VM responds again.
#[derive(Debug, Clone, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
pub struct RestartTime {
    pub vm: String,
    pub host: String,
    #[cfg_attr(feature = "schema", schemars(extend("enum" = ["high", "medium", "low", "no-auto-start"])))]
    pub priority: &'static str,
    pub begins_seconds: Number,
    pub answers_seconds: Number,
    pub answers_band: Band,
}

/// The yearly downtime.
#[derive(Debug, Clone, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
pub struct Year {
    pub methods: Vec<YearByMethod>,
    pub failure_units: u32,
    pub tolerated: Option<u32>,
    pub chance_beyond: Option<f64>,
    /// With the best values, and with the worst.
    pub chance_beyond_low: Option<f64>,
    pub chance_beyond_high: Option<f64>,
    pub chance_formula: Derivation,
    pub mean_restart_seconds: Option<Number>,
    pub mean_restart_band: Option<Band>,
}

/// A year with one method, for the mean VM.
#[derive(Debug, Clone, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
pub struct YearByMethod {
    /// `alone`, `quick`, `live` or `guestCluster`.
    pub method: &'static str,
    pub unknown_because: Option<&'static str>,
    pub planned_seconds: Option<Number>,
    pub unplanned_seconds: Option<Number>,
    pub availability_percent: Option<f64>,
    pub nines: Option<f64>,
    pub planned_band: Option<Band>,
    pub unplanned_band: Option<Band>,
    /// The results with the worst and the best values.
    pub availability_low_percent: Option<f64>,
    pub availability_high_percent: Option<f64>,
    pub nines_low: Option<f64>,
    pub nines_high: Option<f64>,
    /// The downtime by cause: host patches and failures, the guest's patches, and its crashes.
    pub cluster_band: Option<Band>,
    pub guest_patches_band: Option<Band>,
    pub guest_crashes_band: Option<Band>,
    pub formulas: Vec<Derivation>,
}

/// How a number was calculated.
#[derive(Debug, Clone, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
pub struct Derivation {
    pub title: String,
    pub result: String,
    pub formula: String,
    pub inputs: Vec<DerivationInput>,
    pub source: String,
}

/// An input of a formula.
#[derive(Debug, Clone, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
pub struct DerivationInput {
    pub name: String,
    pub value: String,
    pub origin: String,
}

impl Outages {
    /// The failure of each host in service.
    pub(super) fn of(plan: &Plan, answers: &Answers, timelines: &[Timeline]) -> Outages {
        let cluster = &answers.cluster;
        let detection = Detection::of(plan);
        let guests = GuestFailover::of(plan).total();
        let of_hosts = || timelines.iter().filter(|loss| loss.is_of_host());
        let of_domains = timelines.iter().filter(|loss| !loss.is_of_host());
        let worst = outage::worst(of_hosts());
        Outages {
            detection: DetectionTimes {
                silence_seconds: Number::seconds(detection.silence.value),
                decision_seconds: Number::seconds(detection.decision.value),
                fencing_seconds: Number::seconds(detection.fencing.value),
                total_seconds: Number::seconds(detection.total()),
                total_band: Band::of(detection.range()),
                waiting_seconds: Number::seconds(detection.wait.value),
                isolated_host_seconds: detection.when_isolated().map(Number::seconds),
                formula: Derivation::of(detection.explain()),
            },
            guest_cluster_seconds: Number::seconds(guests.likely),
            guest_cluster_band: Band::of(guests),
            worst_host: worst.map(|worst| worst.failed_name(cluster)),
            worst_formula: worst
                .and_then(|worst| explain::last(plan, cluster, worst))
                .map(Derivation::of),
            losses: of_hosts()
                .map(|loss| HostLoss {
                    host: loss.failed_name(cluster),
                    restarts: Restarts::of(cluster, loss),
                })
                .collect(),
            domain_losses: of_domains
                .map(|loss| DomainLoss {
                    domain: loss.failed_name(cluster),
                    hosts: names(cluster, loss.failed.hosts.iter().copied()),
                    restarts: Restarts::of(cluster, loss),
                })
                .collect(),
        }
    }
}

impl Restarts {
    fn of(cluster: &Cluster, loss: &Timeline) -> Restarts {
        let vm_names = |vms: &[VmIndex]| vms.iter().map(|vm| cluster.vm_name(*vm)).collect();
        let restart = |one: &Restarted| RestartTime {
            vm: cluster.vm_name(one.vm),
            host: cluster.host_name(one.host),
            priority: one.priority.word().key,
            begins_seconds: Number::seconds(one.begins),
            answers_seconds: Number::seconds(one.answers),
            answers_band: Band::of(one.range()),
        };
        Restarts {
            verdict: word(loss.verdict),
            priorities: loss.classes().iter().map(of_class).collect(),
            restarts: loss.restarted().iter().map(restart).collect(),
            left_over: vm_names(&loss.left_over),
            shed: loss.shed.all().map(|vm| cluster.vm_name(vm)).collect(),
            not_restarted: vm_names(&loss.not_restarted),
            predicted: predicted(cluster, loss.predicted.as_ref()),
            never_starts: loss.restarts.as_ref().err().copied().map(never_starts),
        }
    }
}

/// Why nothing ever starts.
pub(super) fn never_starts(why: NeverStarts) -> &'static str {
    match why {
        NeverStarts::NoStarts => "noStarts",
        NeverStarts::NoStorage => "noStorage",
        NeverStarts::NoMajority => "noMajority",
        NeverStarts::NoData => "noData",
    }
}

fn of_class(class: &Class) -> PriorityTimes {
    PriorityTimes {
        priority: class.priority.word().key,
        vms: class.vms,
        first_seconds: Number::seconds(class.first.likely),
        median_seconds: Number::seconds(class.median.likely),
        last_seconds: Number::seconds(class.last.likely),
        first_band: Band::of(class.first),
        median_band: Band::of(class.median),
        last_band: Band::of(class.last),
    }
}

impl Year {
    /// A year of this plan.
    pub(super) fn new(year: &availability::Year) -> Year {
        Year {
            methods: year.methods.iter().map(of_method).collect(),
            failure_units: year.units,
            tolerated: year.tolerated,
            chance_beyond: year.beyond,
            chance_beyond_low: year.beyond_between.map(|(low, _)| low),
            chance_beyond_high: year.beyond_between.map(|(_, high)| high),
            chance_formula: Derivation::of(year.formula.clone()),
            mean_restart_seconds: year.mean_restart.map(|mean| Number::seconds(mean.likely)),
            mean_restart_band: year.mean_restart.map(Band::of),
        }
    }
}

fn of_method((method, answer): &(Method, Result<MethodYear, NoYear>)) -> YearByMethod {
    let year = answer.as_ref().ok();
    let range = year.map(MethodYear::downtime);
    let [low, likely] = [
        range.map(|range| range.low),
        range.map(|range| range.likely),
    ];
    let high = range.and_then(|range| range.high);
    let up = |downtime: Option<Duration>| {
        downtime.map(|downtime| 100.0 * availability::availability(downtime))
    };
    let nines = |downtime: Option<Duration>| downtime.and_then(availability::nines);
    YearByMethod {
        method: match method {
            Method::Alone => "alone",
            Method::Quick => "quick",
            Method::Live => "live",
            Method::Guests => "guestCluster",
        },
        unknown_because: answer.as_ref().err().map(|why| match why {
            NoYear::NoLiveMigration => "noLiveMigration",
            NoYear::NothingRuns => "nothingRuns",
            NoYear::SomeCannotMove => "someCannotMove",
            NoYear::NeverStarts => "neverStarts",
            NoYear::ClusterStops => "clusterStops",
            NoYear::NoTimeBetweenFailures => "noTimeBetweenFailures",
        }),
        planned_seconds: year.map(|year| Number::seconds(year.planned.likely)),
        unplanned_seconds: year.map(|year| Number::seconds(year.unplanned.likely)),
        availability_percent: up(likely),
        nines: nines(likely),
        planned_band: year.map(|year| Band::of(year.planned)),
        unplanned_band: year.map(|year| Band::of(year.unplanned)),
        availability_low_percent: up(high),
        availability_high_percent: up(low),
        nines_low: nines(high),
        nines_high: nines(low),
        cluster_band: year.map(|year| Band::of(year.cluster)),
        guest_patches_band: year.map(|year| Band::of(year.guest_patches)),
        guest_crashes_band: year.map(|year| Band::of(year.guest_crashes)),
        formulas: year.map_or_else(Vec::new, |year| {
            year.formulas.iter().cloned().map(Derivation::of).collect()
        }),
    }
}

impl Derivation {
    pub(super) fn of(explanation: Explanation) -> Derivation {
        let input = |input: Input| DerivationInput {
            name: input.name,
            value: input.value,
            origin: input.origin,
        };
        Derivation {
            title: explanation.title,
            result: explanation.result,
            formula: explanation.formula,
            inputs: explanation.inputs.into_iter().map(input).collect(),
            source: explanation.source,
        }
    }
}
