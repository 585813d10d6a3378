//! The JSON form of host failure outages and yearly downtime.

#![allow(missing_docs)] // A field has a comment only if its name and type do not explain it.

use std::time::Duration;

use headroom_analysis::outage::availability::{self, Method, MethodYear, NoEstimate};
use headroom_analysis::outage::storm::NeverStarts;
use headroom_analysis::outage::{self, PriorityRecovery, Restarted, Timeline, explain};
use headroom_assess::assess::Assessment;
use headroom_migration::{Detection, GuestFailover};
use headroom_model::base::explain::{Explanation, Input};
use headroom_model::model::Plan;
use headroom_model::settings::choices::Choice;
use headroom_solver::cluster::{Cluster, VmIndex};
use serde::Serialize;

use super::amount::host_names;
use super::capacity::{Home, predicted_hosts, verdict_key};
use super::number::Number;
use super::ranges::Band;

/// The outage after each host's failure.
#[derive(Debug, Clone, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
pub struct Outages {
    pub detection: DetectionTimes,
    /// An application that fails over inside a cluster of guests. It includes the detection.
    pub guest_cluster_seconds: Number,
    pub guest_cluster_band: Band,
    /// The host whose failure has the worst result.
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
    /// The heartbeat timeout, or the whole detection time if the plan specifies that.
    pub silence_seconds: Number,
    /// The time to decide on a restart.
    pub decision_seconds: Number,
    /// The time to ensure that the host is off.
    pub fencing_seconds: Number,
    /// The sum of `silenceSeconds`, `waitingSeconds`, `decisionSeconds` and `fencingSeconds`.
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
    /// The host that fails.
    pub host: String,
    /// Times count from the failure. Concurrent boots share storage and CPU.
    #[serde(flatten)]
    pub restarts: Restarts,
}

/// The outage after the failure of one fault domain or site.
#[derive(Debug, Clone, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
pub struct DomainLoss {
    /// The fault domain or site that fails.
    pub domain: String,
    /// The hosts that fail with it.
    pub hosts: Vec<String>,
    #[serde(flatten)]
    pub restarts: Restarts,
}

/// The outcome for the VMs after a failure.
#[derive(Debug, Clone, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
pub struct Restarts {
    /// Whether the cluster survives this failure.
    #[cfg_attr(feature = "schema", schemars(extend("enum" = ["survives", "fails", "undecided"])))]
    pub verdict: &'static str,
    pub priorities: Vec<PriorityTimes>,
    pub restarts: Vec<RestartTime>,
    /// VMs that get no host.
    pub left_over: Vec<String>,
    /// VMs that stay down or are shut down, as the policy permits.
    pub shed: Vec<String>,
    /// VMs that HA does not restart.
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
    /// The restart priority.
    #[cfg_attr(feature = "schema", schemars(extend("enum" = ["high", "medium", "low", "no-auto-start"])))]
    pub priority: &'static str,
    /// The number of VMs that restart.
    pub vms: u32,
    /// When the first VM responds.
    pub first_seconds: Number,
    /// When half of the VMs respond.
    pub median_seconds: Number,
    /// When the last VM responds.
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
    /// The name of the VM.
    pub vm: String,
    /// The host on which it restarts.
    pub host: String,
    /// The restart priority.
    #[cfg_attr(feature = "schema", schemars(extend("enum" = ["high", "medium", "low", "no-auto-start"])))]
    pub priority: &'static str,
    /// The time from the failure until its new host starts it.
    pub begins_seconds: Number,
    /// The time from the failure until it responds.
    pub answers_seconds: Number,
    pub answers_band: Band,
}

/// The yearly downtime.
#[derive(Debug, Clone, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
pub struct Year {
    /// The downtime of the average VM in 365 days.
    pub methods: Vec<YearByMethod>,
    /// The hosts or fault domains in service.
    pub failure_units: u32,
    /// How many may be down while every check passes, as `summary.failuresTolerated`.
    pub tolerated: Option<u32>,
    /// The probability that more than `tolerated` are down simultaneously. `None` if the MTBF is 0.
    pub chance_beyond: Option<f64>,
    /// With the best values.
    pub chance_beyond_low: Option<f64>,
    /// With the worst values.
    pub chance_beyond_high: Option<f64>,
    pub chance_formula: Derivation,
    /// The mean outage of a restarted VM.
    pub mean_restart_seconds: Option<Number>,
    pub mean_restart_band: Option<Band>,
}

/// A year with one method, for the mean VM.
#[derive(Debug, Clone, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
pub struct YearByMethod {
    /// `alone` (no cluster), `quick`, `live` or `guestCluster`.
    pub method: &'static str,
    /// Why the values are `None`: `noLiveMigration`, `nothingRuns`, `someCannotMove`, `neverStarts`, `clusterStops`,
    /// `noTimeBetweenFailures` or `singleHost`.
    pub unknown_because: Option<&'static str>,
    /// The downtime for patches of hosts and guests.
    pub planned_seconds: Option<Number>,
    /// The downtime after failures of hosts and guests.
    pub unplanned_seconds: Option<Number>,
    /// The share of the year without downtime.
    pub availability_percent: Option<f64>,
    /// The availability in nines. `None` without downtime.
    pub nines: Option<f64>,
    pub planned_band: Option<Band>,
    pub unplanned_band: Option<Band>,
    /// With the worst values.
    pub availability_low_percent: Option<f64>,
    /// With the best values.
    pub availability_high_percent: Option<f64>,
    /// With the worst values.
    pub nines_low: Option<f64>,
    /// With the best values.
    pub nines_high: Option<f64>,
    /// The downtime from host patches and failures.
    pub cluster_band: Option<Band>,
    /// The downtime from guest patches.
    pub guest_patches_band: Option<Band>,
    /// The downtime from guest crashes.
    pub guest_crashes_band: Option<Band>,
    pub formulas: Vec<Derivation>,
}

/// How a number was calculated.
#[derive(Debug, Clone, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
pub struct Derivation {
    /// The quantity that is calculated.
    pub title: String,
    /// The value with its unit.
    pub result: String,
    /// The calculation, as text.
    pub formula: String,
    pub inputs: Vec<DerivationInput>,
    /// The origin of the formula.
    pub source: String,
}

/// An input of a formula.
#[derive(Debug, Clone, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
pub struct DerivationInput {
    /// Its name in the formula.
    pub name: String,
    /// The value with its unit.
    pub value: String,
    /// Where the value comes from.
    pub origin: String,
}

impl Outages {
    /// Builds the outage section from the timeline of each host, fault domain or site failure.
    pub(super) fn new(plan: &Plan, assessment: &Assessment, timelines: &[Timeline]) -> Outages {
        let cluster = &assessment.cluster;
        let detection = Detection::from_plan(plan);
        let guest_failover = GuestFailover::from_plan(plan).total();
        let host_timelines = || timelines.iter().filter(|timeline| timeline.is_host_failure());
        let domain_timelines = timelines.iter().filter(|timeline| !timeline.is_host_failure());
        let worst = outage::worst(host_timelines());
        Outages {
            detection: DetectionTimes {
                silence_seconds: Number::seconds(detection.silence.value),
                decision_seconds: Number::seconds(detection.decision.value),
                fencing_seconds: Number::seconds(detection.fencing.value),
                total_seconds: Number::seconds(detection.total()),
                total_band: Band::from_range(detection.range()),
                waiting_seconds: Number::seconds(detection.wait.value),
                isolated_host_seconds: detection.when_isolated().map(Number::seconds),
                formula: Derivation::new(detection.explain()),
            },
            guest_cluster_seconds: Number::seconds(guest_failover.likely),
            guest_cluster_band: Band::from_range(guest_failover),
            worst_host: worst.map(|worst| worst.failed_name(cluster)),
            worst_formula: worst
                .and_then(|worst| explain::last_recovery(plan, cluster, worst))
                .map(Derivation::new),
            losses: host_timelines()
                .map(|timeline| HostLoss {
                    host: timeline.failed_name(cluster),
                    restarts: Restarts::new(cluster, timeline),
                })
                .collect(),
            domain_losses: domain_timelines
                .map(|timeline| DomainLoss {
                    domain: timeline.failed_name(cluster),
                    hosts: host_names(cluster, timeline.failed.hosts.iter().copied()),
                    restarts: Restarts::new(cluster, timeline),
                })
                .collect(),
        }
    }
}

impl Restarts {
    fn new(cluster: &Cluster, timeline: &Timeline) -> Restarts {
        let vm_names = |vms: &[VmIndex]| vms.iter().map(|vm| cluster.vm_name(*vm)).collect();
        let convert_restart = |restart: &Restarted| RestartTime {
            vm: cluster.vm_name(restart.vm),
            host: cluster.host_name(restart.host),
            priority: restart.priority.word().key,
            begins_seconds: Number::seconds(restart.begins),
            answers_seconds: Number::seconds(restart.answers),
            answers_band: Band::from_range(restart.range()),
        };
        Restarts {
            verdict: verdict_key(timeline.verdict),
            priorities: timeline.classes().iter().map(priority_times).collect(),
            restarts: timeline.restarted().iter().map(convert_restart).collect(),
            left_over: vm_names(&timeline.left_over),
            shed: timeline.shed.all().map(|vm| cluster.vm_name(vm)).collect(),
            not_restarted: vm_names(&timeline.not_restarted),
            predicted: predicted_hosts(cluster, timeline.predicted.as_ref()),
            never_starts: timeline.restarts.as_ref().err().copied().map(never_starts_key),
        }
    }
}

/// The JSON keyword for the reason that no VM restarts.
pub(super) fn never_starts_key(reason: NeverStarts) -> &'static str {
    match reason {
        NeverStarts::NoStarts => "noStarts",
        NeverStarts::NoStorage => "noStorage",
        NeverStarts::NoMajority => "noMajority",
        NeverStarts::NoData => "noData",
    }
}

fn priority_times(class: &PriorityRecovery) -> PriorityTimes {
    PriorityTimes {
        priority: class.priority.word().key,
        vms: class.vms,
        first_seconds: Number::seconds(class.first.likely),
        median_seconds: Number::seconds(class.median.likely),
        last_seconds: Number::seconds(class.last.likely),
        first_band: Band::from_range(class.first),
        median_band: Band::from_range(class.median),
        last_band: Band::from_range(class.last),
    }
}

impl Year {
    /// Converts a yearly downtime estimate.
    pub(super) fn new(year: &availability::Year) -> Year {
        Year {
            methods: year.methods.iter().map(year_by_method).collect(),
            failure_units: year.units,
            tolerated: year.tolerated,
            chance_beyond: year.beyond,
            chance_beyond_low: year.beyond_between.map(|(low, _)| low),
            chance_beyond_high: year.beyond_between.map(|(_, high)| high),
            chance_formula: Derivation::new(year.formula.clone()),
            mean_restart_seconds: year.mean_restart.map(|mean| Number::seconds(mean.likely)),
            mean_restart_band: year.mean_restart.map(Band::from_range),
        }
    }
}

/// Converts the yearly downtime with one HA method. The highest downtime gives the lowest
/// availability.
fn year_by_method((method, result): &(Method, Result<MethodYear, NoEstimate>)) -> YearByMethod {
    let year = result.as_ref().ok();
    let range = year.map(MethodYear::downtime);
    let [low, likely] = [range.map(|range| range.low), range.map(|range| range.likely)];
    let high = range.and_then(|range| range.high);
    let availability_percent = |downtime: Option<Duration>| {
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
        unknown_because: result.as_ref().err().map(|reason| match reason {
            NoEstimate::NoLiveMigration => "noLiveMigration",
            NoEstimate::NothingRuns => "nothingRuns",
            NoEstimate::SomeCannotMove => "someCannotMove",
            NoEstimate::NeverStarts => "neverStarts",
            NoEstimate::ClusterStops => "clusterStops",
            NoEstimate::NoTimeBetweenFailures => "noTimeBetweenFailures",
            NoEstimate::SingleHost => "singleHost",
        }),
        planned_seconds: year.map(|year| Number::seconds(year.planned.likely)),
        unplanned_seconds: year.map(|year| Number::seconds(year.unplanned.likely)),
        availability_percent: availability_percent(likely),
        nines: nines(likely),
        planned_band: year.map(|year| Band::from_range(year.planned)),
        unplanned_band: year.map(|year| Band::from_range(year.unplanned)),
        availability_low_percent: availability_percent(high),
        availability_high_percent: availability_percent(low),
        nines_low: nines(high),
        nines_high: nines(low),
        cluster_band: year.map(|year| Band::from_range(year.cluster)),
        guest_patches_band: year.map(|year| Band::from_range(year.guest_patches)),
        guest_crashes_band: year.map(|year| Band::from_range(year.guest_crashes)),
        formulas: year.map_or_else(Vec::new, |year| {
            year.formulas.iter().cloned().map(Derivation::new).collect()
        }),
    }
}

impl Derivation {
    pub(super) fn new(explanation: Explanation) -> Derivation {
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
