//! The JSON form of a migration estimate.

use headroom_document::document::{manager_key, platform_key};
use headroom_migration::Outcome;
use headroom_migration::estimate::{Estimate, LinkResult, RequiredLink, Scenario};
use headroom_migration::ranges::UncertainInput;
use headroom_model::model::platform::MoveTool;
use headroom_model::settings::EffectiveNetwork;
use headroom_model::settings::choices::Choice;
use headroom_model::units::Memory;
use headroom_text::report::migration::estimate::assumptions;
use headroom_text::report::migration::evidence;
use serde::Serialize;

use crate::report::Number;
use crate::report::ranges::{Band, Help};

/// The migration times of one VM, for the requested workload or else for a typical one.
#[derive(Debug, Clone, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
pub struct EstimateReport {
    /// The platform's key.
    pub platform: &'static str,
    /// The key of the platform's version, if one was requested.
    pub platform_version: Option<&'static str>,
    /// The `policy.manager` of KVM without Pacemaker, such as `kubevirt`. Its key is `kvm-pacemaker`. Other platforms omit it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub manager: Option<&'static str>,
    /// The evidence behind the live migration times.
    #[cfg_attr(feature = "schema", schemars(extend("enum" = ["ownValues", "measurements", "fewMeasurements", "documentation", "relatedPlatform"])))]
    pub basis: &'static str,
    /// The VM's memory.
    pub memory_mib: Number,
    /// The speed of one link.
    pub link_gigabits_per_second: Number,
    /// The number of links.
    pub links: u32,
    /// How many times smaller compression makes memory, in percent. 100 means none.
    pub compression_ratio_percent: Number,
    /// The main result.
    #[serde(flatten)]
    pub main: EstimateWorkload,
    /// The results for an idle, a typical and a busy guest, or only for the requested workload.
    pub workloads: Vec<EstimateWorkload>,
    /// The inputs that do not depend on the workload.
    pub assumptions: Vec<EstimateAssumption>,
    /// What limits the main result's live migration. `None` if it does not finish.
    #[cfg_attr(feature = "schema", schemars(extend("enum" = ["link", "link-share", "connection", "tunnel", "compression", "cap", "storage", "overhead", null])))]
    limit: Option<&'static str>,
    /// The change that shortens it most. `None` if none saves a tenth of the time.
    remedy: Option<EstimateRemedy>,
}

/// A faster link or another transport.
#[derive(Debug, Clone, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
struct EstimateRemedy {
    /// The new speed of each link. `None` if the transport changes.
    link_gigabits_per_second: Option<Number>,
    /// The key of the new transport. `None` if the link speed changes.
    transport: Option<&'static str>,
    /// The likely total time after the change.
    total_seconds: Number,
}

/// The result for one workload.
#[derive(Debug, Clone, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
pub struct EstimateWorkload {
    /// The workload's key.
    pub workload: &'static str,
    /// Live migration.
    pub live: EstimateLive,
    /// Saving and restoring the VM.
    pub quick: EstimateQuick,
    /// A restart after its host fails.
    pub host_failure: EstimateHostFailure,
    /// Live migration at standard link speeds and at the requested one, slowest first.
    pub link_speeds: Vec<EstimateLink>,
    /// The link speed that meets the requested limits. `None` if there are no limits.
    pub required_link: Option<EstimateRequiredLink>,
    /// The memory that is sent. By default, Hyper-V and Xen also send memory that is not in use.
    pub memory_in_use_mib: Number,
    /// The rate at which the guest changes memory.
    pub dirty_rate_megabytes_per_second: Number,
    /// The memory that changes repeatedly.
    pub working_set_mib: Number,
    /// The time from power-on until the application responds.
    pub boot_seconds: Number,
    /// The disk data that the target lacks. `None` if no disk is copied.
    pub disk_copy_mib: Option<Number>,
    /// The rate at which the guest writes to disk. `None` if no disk is copied.
    pub disk_write_megabytes_per_second: Option<Number>,
}

/// A live migration. Its times are `None` if it is unsupported or does not converge.
#[derive(Debug, Clone, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
pub struct EstimateLive {
    /// How it ends.
    #[cfg_attr(feature = "schema", schemars(extend("enum" = ["converged", "slowed", "forced", "postCopy", "doesNotConverge", "unsupported"])))]
    pub outcome: &'static str,
    /// How long the VM is paused.
    pub downtime: Option<Band>,
    /// The time from the command until the VM runs on the target.
    pub total: Option<Band>,
    /// The input that widens the range of the total time most.
    pub matters_most: Option<&'static str>,
    /// Changes that would each make it converge by itself.
    pub helps: Vec<Help>,
    /// The measurement that would narrow the range of the total time most. `None` if none would.
    pub measure_next: Option<EstimateMeasurement>,
}

/// An input that is worth measuring.
#[derive(Debug, Clone, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct EstimateMeasurement {
    /// The field of `EstimateInput` that takes the value.
    pub input: &'static str,
    /// How to measure it on this platform.
    pub how: String,
    /// The total time if the measurement confirms the default. `None` if the migration then does not converge.
    pub total: Option<Band>,
}

/// A quick migration. The VM is down for all of it.
#[derive(Debug, Clone, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct EstimateQuick {
    /// How long the VM is down.
    pub downtime: Option<Band>,
    /// The total time.
    pub total: Option<Band>,
}

/// A failure of the VM's host.
#[derive(Debug, Clone, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct EstimateHostFailure {
    /// Whether the VM restarts on another host. With local disks and no replica, it does not.
    pub restarts: bool,
    /// The time until the application responds again. `None` if the VM does not restart.
    pub downtime: Option<Band>,
}

/// A live migration at one link speed. Its times are `None` if it does not finish.
#[derive(Debug, Clone, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
pub struct EstimateLink {
    /// The speed of one link.
    pub gigabits_per_second: Number,
    /// How long the VM is paused.
    pub downtime: Option<Band>,
    /// The total time.
    pub total: Option<Band>,
}

/// The slowest of the compared link speeds that meet the limits. `None` means that none does.
#[derive(Debug, Clone, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
pub struct EstimateRequiredLink {
    /// The speed at which the likely times meet the limits.
    pub gigabits_per_second: Option<Number>,
    /// The speed at which the upper ends of the ranges meet them too.
    pub whole_range_gigabits_per_second: Option<Number>,
    /// If no speed is enough, a lower downtime limit with which one is.
    pub downtime_limit_seconds: Option<Number>,
    /// The speed that is enough with that limit.
    pub with_downtime_limit_gigabits_per_second: Option<Number>,
    /// If no speed is enough, a number of parallel connections with which one is.
    pub streams: Option<u32>,
    /// The speed that is enough with those connections.
    pub with_streams_gigabits_per_second: Option<Number>,
}

/// An input of the estimate, worded for people.
#[derive(Debug, Clone, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct EstimateAssumption {
    /// Its name.
    pub name: &'static str,
    /// Its value, with the unit.
    pub value: String,
    /// Where the value comes from. A `default` has a source; an `assumed` value is not verified.
    #[cfg_attr(feature = "schema", schemars(extend("enum" = ["entered", "default", "assumed", "calculated"])))]
    pub origin: &'static str,
}

/// Renders an estimate as the JSON of `headroom estimate --format json`.
pub fn to_json(estimate: &Estimate) -> String {
    // Serialization fails only for maps with keys that are not strings, and there are none.
    serde_json::to_string_pretty(&EstimateReport::new(estimate)).unwrap_or_default() + "\n"
}

impl EstimateReport {
    /// Converts an estimate.
    pub fn new(estimate: &Estimate) -> EstimateReport {
        let plan = estimate.request.plan();
        let network = EffectiveNetwork::from_plan(&plan);
        let assumptions = assumptions(estimate).into_iter();
        let assumptions = assumptions.map(|assumption| EstimateAssumption {
            name: assumption.name,
            value: assumption.value,
            origin: assumption.origin,
        });
        let convert = |scenario| convert_workload(scenario, plan.platform_facts().move_tool);
        let speedups = estimate.speedups(&estimate.main);
        EstimateReport {
            limit: speedups.as_ref().map(|speedups| speedups.limit.key()),
            remedy: speedups.and_then(|speedups| speedups.best()).map(|remedy| EstimateRemedy {
                link_gigabits_per_second: remedy.link_speed().map(Number::gigabits),
                transport: remedy.transport().map(|option| option.key()),
                total_seconds: Number::seconds(remedy.total()),
            }),
            platform: platform_key(plan.platform),
            manager: manager_key(plan.platform),
            platform_version: plan.platform_version.map(|version| version.key()),
            basis: estimate.basis.key(),
            memory_mib: Number::mib(estimate.request.memory),
            link_gigabits_per_second: Number::gigabits(network.link_speed.value),
            links: network.links.value,
            compression_ratio_percent: Number::percent(network.compression_ratio.value),
            main: convert(&estimate.main),
            workloads: estimate.scenarios().into_iter().map(convert).collect(),
            assumptions: assumptions.collect(),
        }
    }
}

fn convert_workload(scenario: &Scenario, tool: MoveTool) -> EstimateWorkload {
    let (inputs, ranges, copy) = (&scenario.inputs, &scenario.ranges, scenario.disk_copy);
    let restarts = scenario.times.unplanned.is_ok();
    let pending = copy.map(|copy| Memory::from_bytes_up(copy.pending().bytes()));
    EstimateWorkload {
        workload: scenario.vm.workload.profile.word().key,
        live: EstimateLive {
            outcome: match scenario.times.live {
                Some(Outcome::Converged(_)) => "converged",
                Some(Outcome::Slowed { .. }) => "slowed",
                Some(Outcome::Forced { .. }) => "forced",
                Some(Outcome::PostCopy { .. }) => "postCopy",
                Some(Outcome::DoesNotConverge(_)) => "doesNotConverge",
                None => "unsupported",
            },
            downtime: ranges.live.map(|live| Band::from_range(live.downtime)),
            total: ranges.live.map(|live| Band::from_range(live.total)),
            matters_most: scenario.matters_most.map(UncertainInput::key),
            measure_next: scenario.narrowing.map(|narrowing| EstimateMeasurement {
                input: match narrowing.input {
                    UncertainInput::Share => "throughputMegabytesPerSecond",
                    UncertainInput::Orchestration => "setupMilliseconds",
                    UncertainInput::DirtyRate => "dirtyRateMegabytesPerSecond",
                    UncertainInput::WorkingSet => "workingSetMib",
                    UncertainInput::Storage => "storageMegabytesPerSecond",
                    _ => "memoryInUseMib",
                },
                how: evidence::how_to_measure(tool, narrowing.input),
                total: narrowing.total.map(Band::from_range),
            }),
            helps: scenario.helps.iter().copied().map(Help::from_change).collect(),
        },
        quick: EstimateQuick {
            downtime: ranges.quick.map(Band::from_range),
            total: ranges.quick.map(Band::from_range),
        },
        host_failure: EstimateHostFailure {
            restarts,
            downtime: restarts.then(|| Band::from_range(ranges.outage)),
        },
        link_speeds: scenario.links.iter().map(convert_link).collect(),
        required_link: scenario.required_link.map(convert_required_link),
        memory_in_use_mib: Number::mib(inputs.in_use),
        dirty_rate_megabytes_per_second: Number::megabytes(inputs.writer.rate),
        working_set_mib: Number::mib(inputs.writer.working_set),
        boot_seconds: Number::seconds(inputs.boot),
        disk_copy_mib: pending.map(Number::mib),
        disk_write_megabytes_per_second: copy.map(|copy| Number::megabytes(copy.write_rate)),
    }
}

fn convert_link(result: &LinkResult) -> EstimateLink {
    EstimateLink {
        gigabits_per_second: Number::gigabits(result.speed),
        downtime: result.live.map(|live| Band::from_range(live.downtime)),
        total: result.live.map(|live| Band::from_range(live.total)),
    }
}

fn convert_required_link(required: RequiredLink) -> EstimateRequiredLink {
    let (limit, with_limit) = required.with_downtime_limit.unzip();
    let (streams, with_streams) = required.with_streams.unzip();
    EstimateRequiredLink {
        gigabits_per_second: required.likely.map(Number::gigabits),
        whole_range_gigabits_per_second: required.whole_range.map(Number::gigabits),
        downtime_limit_seconds: limit.map(Number::seconds),
        with_downtime_limit_gigabits_per_second: with_limit.map(Number::gigabits),
        streams,
        with_streams_gigabits_per_second: with_streams.map(Number::gigabits),
    }
}
