//! The fields and effective settings for patching, failures and restarts.

use super::fields::{Field, optional, setting};
use crate::base::code;
use crate::model::platform::Fact;
use crate::model::{Plan, Resiliency};
use crate::settings::{EffectiveStorage, Setting};
use crate::units::{ByteRate, Memory, Percent};

const PATCHES_PER_YEAR: Fact<u32> = Fact::unverified(12, "assumption: monthly patching");
const PATCH_MINUTES: Fact<u32> =
    Fact::unverified(30, "assumption: install, restart, rejoin the cluster");
const HOSTS_PER_WAVE: Fact<Option<u32>> =
    Fact::unverified(Some(1), "assumption: one host at a time, as in Cluster-Aware Updating");
const HOST_MTBF_HOURS: Fact<u32> =
    Fact::unverified(43_800, "assumption: each host fails once in five years");
const REPAIR_HOURS: Fact<u32> = Fact::unverified(24, "assumption: repaired by the next day");
const BOOT_STORAGE_SHARE: Fact<Percent> =
    Fact::unverified(Percent::new(50), "assumption: half of a boot waits for storage");
const BOOT_READ: Fact<Memory> =
    Fact::unverified(Memory::from_gib(1), "assumption: a boot reads 1 GiB");
const ONE_SUBNET: Fact<bool> = Fact::unverified(false, "assumption: hosts share a subnet");
const APPLICATION_SECONDS: Fact<u32> =
    Fact::unverified(30, "assumption: an application starts on another guest in 30 s");

const GUEST_PATCHES: Fact<u32> = Fact::unverified(12, "assumption: guests are patched every month");
const GUEST_PATCH_MINUTES: Fact<u32> =
    Fact::unverified(5, "assumption: shut down, install, start the application");
const GUEST_MTBF_HOURS: Fact<u32> =
    Fact::unverified(8_760, "assumption: a guest or its application fails once a year");
const LOAD_BALANCER_SECONDS: Fact<u32> =
    Fact::unverified(10, "assumption: a load balancer probes its nodes every few seconds");

const DETECTION_BY_TIMERS: Fact<Option<u32>> =
    Fact::verified(None, "calculated from the platform's timers");

/// The operational settings with their defaults filled in.
#[derive(Debug, Clone, Copy, PartialEq)]
pub struct EffectiveOperations {
    /// The number of times per year that each host is patched.
    pub patches_per_year: Setting<u32>,
    /// The time to patch a drained host, in minutes.
    pub patch_minutes: Setting<u32>,
    /// Hosts patched per wave. It is never `None`.
    pub hosts_at_once: Setting<Option<u32>>,
    /// The mean time between failures of a host, in hours.
    pub host_mtbf_hours: Setting<u32>,
    /// The mean time to repair a host, in hours.
    pub repair_hours: Setting<u32>,
    /// Concurrent VM starts per host.
    pub starts_at_once: Setting<u32>,
    /// Share of an uncontended boot that waits for storage.
    pub boot_storage_share: Setting<Percent>,
    /// The amount of data that a VM reads while it boots.
    pub boot_read: Setting<Memory>,
    /// The total read throughput of the shared storage, across all hosts.
    pub storage_read: Setting<ByteRate>,
    /// The storage read throughput of one host.
    pub host_read: Setting<ByteRate>,
    /// Whether the hosts are in several subnets.
    pub cross_subnet: Setting<bool>,
    /// Seconds that an application takes to fail over inside a guest cluster.
    pub application_seconds: Setting<u32>,
    /// The handling of VMs on an unresponsive host.
    pub resiliency: Setting<Resiliency>,
    /// The time that the cluster waits for an unresponsive host, in seconds. Zero if it does not
    /// wait.
    pub resiliency_seconds: Setting<u32>,
    /// The number of times per year that each guest is patched and restarted.
    pub guest_patches_per_year: Setting<u32>,
    /// The downtime of a guest per patch, in minutes.
    pub guest_patch_minutes: Setting<u32>,
    /// The mean time between crashes of a guest or its application, in hours.
    pub guest_mtbf_hours: Setting<u32>,
    /// The time until a load balancer stops using an unresponsive node, in seconds.
    pub load_balancer_seconds: Setting<u32>,
    /// The time from a host failure until its VMs begin to restart, in seconds. `None` selects the
    /// platform's timers.
    pub detection_seconds: Setting<Option<u32>>,
}

impl EffectiveOperations {
    /// Resolves the plan's operational settings against their defaults.
    pub fn from_plan(plan: &Plan) -> EffectiveOperations {
        let operations = &plan.operations;
        let host_read = EffectiveStorage::from_plan(plan).read;
        let default_storage_read = Fact::unverified(
            host_read.value,
            "assumption: total read throughput equals that of one host",
        );
        let failover = plan.platform.failover();
        let starts = failover.starts_at_once;
        EffectiveOperations {
            patches_per_year: Setting::new(operations.patches_per_year, PATCHES_PER_YEAR),
            patch_minutes: Setting::new(operations.patch_minutes, PATCH_MINUTES),
            hosts_at_once: Setting::new(operations.hosts_at_once.map(Some), HOSTS_PER_WAVE),
            host_mtbf_hours: Setting::new(operations.host_mtbf_hours, HOST_MTBF_HOURS),
            repair_hours: Setting::new(operations.repair_hours, REPAIR_HOURS),
            starts_at_once: Setting::new(operations.starts_at_once, starts),
            boot_storage_share: Setting::new(operations.boot_storage_share, BOOT_STORAGE_SHARE),
            boot_read: Setting::new(operations.boot_read, BOOT_READ),
            storage_read: Setting::new(operations.storage_read, default_storage_read),
            host_read,
            cross_subnet: Setting::new(operations.cross_subnet, ONE_SUBNET),
            application_seconds: Setting::new(operations.application_seconds, APPLICATION_SECONDS),
            resiliency: Setting::new(operations.resiliency, failover.resiliency),
            resiliency_seconds: Setting::new(
                operations.resiliency_seconds,
                failover.resiliency_seconds,
            ),
            guest_patches_per_year: Setting::new(operations.guest_patches_per_year, GUEST_PATCHES),
            guest_patch_minutes: Setting::new(operations.guest_patch_minutes, GUEST_PATCH_MINUTES),
            guest_mtbf_hours: Setting::new(operations.guest_mtbf_hours, GUEST_MTBF_HOURS),
            load_balancer_seconds: Setting::new(
                operations.load_balancer_seconds,
                LOAD_BALANCER_SECONDS,
            ),
            detection_seconds: Setting::new(
                operations.detection_seconds.map(Some),
                DETECTION_BY_TIMERS,
            ),
        }
    }
}

const RESTARTS_SECTION: &str = "Restarts after a failure";
const DETECTION_SECTION: &str = "Failure detection";

/// The fields of the operational settings.
pub static OPERATIONS: &[Field<Plan>] = &[
    setting!(operations.patches_per_year: "operations.patchesPerYear",
        "Host patches per year")
    .report_label("Host patches per year"),
    setting!(operations.patch_minutes: "operations.patchMinutes", "Host patch time in minutes")
        .report_label("Host patch time")
        .unit("min"),
    setting!(operations.hosts_at_once: "operations.hostsAtOnce", "Hosts patched per wave")
        .null_meaning("does not occur, because the default is 1")
        .min(1, code::ZERO_OPERATIONS_VALUE),
    setting!(operations.host_mtbf_hours: "operations.hostMtbfHours",
        "Host MTBF in hours")
    .report_label("Host MTBF")
    .unit("h")
    .min(1, code::ZERO_OPERATIONS_VALUE),
    setting!(operations.repair_hours: "operations.repairHours", "Host repair time in hours")
        .report_label("Host repair time")
        .unit("h"),
    setting!(operations.starts_at_once: "operations.startsAtOnce",
        "Concurrent VM starts per host")
    .platform_specific()
    .report_label("Concurrent VM starts per host")
    .section(RESTARTS_SECTION)
    .min(1, code::ZERO_OPERATIONS_VALUE),
    setting!(operations.boot_storage_share: "operations.bootStoragePercent",
        "Storage share of boot time")
    .section(RESTARTS_SECTION)
    .help("The rest of the boot time depends on the CPU.")
    .max(10_000, code::BOOT_SHARE_TOO_LARGE),
    setting!(operations.boot_read: "operations.bootReadMib", "Data read per VM boot")
        .section(RESTARTS_SECTION)
        .unit("MiB"),
    setting!(operations.storage_read: "operations.storageReadMegabytesPerSecond",
        "Total storage read throughput")
    .report_label("Total storage read throughput")
    .section(RESTARTS_SECTION)
    .help("The maximum that the shared storage delivers to all hosts together.")
    .min(1, code::ZERO_OPERATIONS_VALUE),
    setting!(operations.cross_subnet: "operations.crossSubnet", "Hosts are in several subnets")
        .report_label("Hosts in several subnets"),
    setting!(operations.application_seconds: "operations.applicationSeconds",
        "Guest cluster failover in seconds")
    .report_label("Guest cluster failover time")
    .unit("s"),
    setting!(operations.resiliency: "operations.resiliencyLevel", "When a host stops responding")
        .platform_specific()
        .section(DETECTION_SECTION)
        .help(
            "The cluster's ResiliencyLevel, in Windows Server 2016 and later. Sources disagree \
             on its default.",
        )
        .since(2),
    setting!(operations.resiliency_seconds: "operations.resiliencySeconds",
        "Resiliency period in seconds")
    .platform_specific()
    .report_label("Resiliency period")
    .section(DETECTION_SECTION)
    .unit("s")
    .help(
        "How long the cluster waits for an unresponsive host (ResiliencyDefaultPeriod). With \
           0, its VMs restart immediately.",
    )
    .since(2),
    setting!(operations.guest_patches_per_year: "operations.guestPatchesPerYear",
        "Guest patches per year")
    .report_label("Guest patches per year")
    .since(2),
    setting!(operations.guest_patch_minutes: "operations.guestPatchMinutes",
        "Guest patch downtime in minutes")
    .report_label("Guest patch downtime")
    .unit("min")
    .since(2),
    setting!(operations.guest_mtbf_hours: "operations.guestMtbfHours",
        "Guest MTBF in hours")
    .report_label("Guest MTBF")
    .unit("h")
    .min(1, code::ZERO_OPERATIONS_VALUE)
    .since(2),
    setting!(operations.load_balancer_seconds: "operations.loadBalancerSeconds",
        "Load balancer detection in seconds")
    .report_label("Load balancer detection time")
    .unit("s")
    .help("The health check interval times the failure threshold, typically 5 to 30 s.")
    .since(2),
    setting!(operations.detection_seconds: "operations.detectionSeconds",
        "Measured detection time in seconds")
    .platform_specific()
    .report_label("Failure detection time")
    .none_labels("platform timers", "from the platform's timers")
    .null_meaning("from the platform's timers")
    .section(DETECTION_SECTION)
    .help(
        "The time from a host failure until its VMs begin to restart. It replaces all platform \
           timers.",
    )
    .since(2),
    optional!(Plan, operations.window_minutes: "operations.windowMinutes", "My window in minutes")
        .placeholder("not limited")
        .help("The length of one maintenance window.")
        .unit("min")
        .min(1, code::ZERO_OPERATIONS_VALUE)
        .since(4),
    optional!(
        Plan, operations.heartbeat_seconds: "operations.heartbeatSeconds",
        "Heartbeat timeout in seconds"
    )
    .platform_specific()
    .placeholder("platform default")
    .help(
        "Within one subnet. On Hyper-V, this is SameSubnetDelay times \
                     SameSubnetThreshold.",
    )
    .unit("s")
    .since(5),
];
