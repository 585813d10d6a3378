//! Which settings of operations are in force, and where does each come from?

use super::fields::{Field, setting};
use crate::model::platform::Fact;
use crate::model::{Plan, Resiliency};
use crate::settings::{Setting, StorageInForce};
use crate::units::{ByteRate, Memory, Percent};

const PATCHES: Fact<u32> = Fact::unverified(12, "assumption of Headroom: patched every month");
const PATCH_MINUTES: Fact<u32> = Fact::unverified(
    30,
    "assumption of Headroom: install, restart, rejoin the cluster",
);
const AS_PROVED: Fact<Option<u32>> =
    Fact::read(None, "Headroom's choice: as many as are proved to be safe");
const MTBF: Fact<u32> = Fact::unverified(
    43_800,
    "assumption of Headroom: each host fails once in five years",
);
const REPAIR: Fact<u32> = Fact::unverified(24, "assumption of Headroom: repaired by the next day");
const BOOT_STORAGE: Fact<Percent> = Fact::unverified(
    Percent::new(50),
    "assumption of Headroom: half of a boot waits for storage",
);
const BOOT_READ: Fact<Memory> = Fact::unverified(
    Memory::from_gib(1),
    "assumption of Headroom: a boot reads 1 GiB",
);
const ONE_SUBNET: Fact<bool> =
    Fact::unverified(false, "assumption of Headroom: hosts share a subnet");
const APPLICATION: Fact<u32> = Fact::unverified(
    30,
    "assumption of Headroom: an application starts on another guest in 30 s",
);

const GUEST_PATCHES: Fact<u32> =
    Fact::unverified(12, "assumption of Headroom: guests are patched every month");
const GUEST_PATCH: Fact<u32> = Fact::unverified(
    5,
    "assumption of Headroom: shut down, install, start the application",
);
const GUEST_MTBF: Fact<u32> = Fact::unverified(
    8_760,
    "assumption of Headroom: a guest or its application fails once a year",
);
const LOAD_BALANCER: Fact<u32> = Fact::unverified(
    10,
    "assumption of Headroom: a load balancer asks its nodes every few seconds",
);

const BY_TIMERS: Fact<Option<u32>> = Fact::read(None, "the platform's timers say it");

/// The settings of operations with their defaults filled in.
#[derive(Debug, Clone, Copy, PartialEq)]
pub struct OperationsInForce {
    /// How often a year every host is patched.
    pub patches_per_year: Setting<u32>,
    /// Minutes that patching an empty host takes.
    pub patch_minutes: Setting<u32>,
    /// Hosts that are patched at once; `None`: as many as are proved to be safe.
    pub hosts_at_once: Setting<Option<u32>>,
    /// Hours between two failures of a host.
    pub host_mtbf_hours: Setting<u32>,
    /// Hours until a failed host is back.
    pub repair_hours: Setting<u32>,
    /// VMs that one host starts at once.
    pub starts_at_once: Setting<u32>,
    /// Share of a lonely boot that waits for storage.
    pub boot_storage_share: Setting<Percent>,
    /// What a VM reads while it boots.
    pub boot_read: Setting<Memory>,
    /// What the shared storage reads for all hosts together.
    pub storage_read: Setting<ByteRate>,
    /// What one host reads of it.
    pub host_read: Setting<ByteRate>,
    /// Whether the hosts are in several subnets.
    pub cross_subnet: Setting<bool>,
    /// Seconds that an application takes to fail over inside a cluster of guests.
    pub application_seconds: Setting<u32>,
    /// What the cluster does with the VMs of a host that has fallen silent.
    pub resiliency: Setting<Resiliency>,
    /// Seconds that it waits for such a host; 0: the platform does not.
    pub resiliency_seconds: Setting<u32>,
    /// How often a year a guest is patched and restarted.
    pub guest_patches_per_year: Setting<u32>,
    /// Minutes that a guest does not answer for its own patch.
    pub guest_patch_minutes: Setting<u32>,
    /// Hours between two crashes of a guest or its application.
    pub guest_mtbf_hours: Setting<u32>,
    /// Seconds until a load balancer sends nothing more to a silent node.
    pub load_balancer_seconds: Setting<u32>,
    /// Seconds from the death of a host to the order to restart its VMs; `None`: by the platform's timers.
    pub detection_seconds: Setting<Option<u32>>,
}

impl OperationsInForce {
    /// The settings of this plan.
    pub fn of(plan: &Plan) -> OperationsInForce {
        let operations = &plan.operations;
        let host_read = StorageInForce::of(plan).read;
        let as_one_host = Fact::unverified(
            host_read.value,
            "assumption of Headroom: all hosts together read what one host can",
        );
        let failover = plan.platform.failover();
        let starts = failover.starts_at_once;
        OperationsInForce {
            patches_per_year: Setting::of(operations.patches_per_year, PATCHES),
            patch_minutes: Setting::of(operations.patch_minutes, PATCH_MINUTES),
            hosts_at_once: Setting::of(operations.hosts_at_once.map(Some), AS_PROVED),
            host_mtbf_hours: Setting::of(operations.host_mtbf_hours, MTBF),
            repair_hours: Setting::of(operations.repair_hours, REPAIR),
            starts_at_once: Setting::of(operations.starts_at_once, starts),
            boot_storage_share: Setting::of(operations.boot_storage_share, BOOT_STORAGE),
            boot_read: Setting::of(operations.boot_read, BOOT_READ),
            storage_read: Setting::of(operations.storage_read, as_one_host),
            host_read,
            cross_subnet: Setting::of(operations.cross_subnet, ONE_SUBNET),
            application_seconds: Setting::of(operations.application_seconds, APPLICATION),
            resiliency: Setting::of(operations.resiliency, failover.resiliency),
            resiliency_seconds: Setting::of(
                operations.resiliency_seconds,
                failover.resiliency_seconds,
            ),
            guest_patches_per_year: Setting::of(operations.guest_patches_per_year, GUEST_PATCHES),
            guest_patch_minutes: Setting::of(operations.guest_patch_minutes, GUEST_PATCH),
            guest_mtbf_hours: Setting::of(operations.guest_mtbf_hours, GUEST_MTBF),
            load_balancer_seconds: Setting::of(operations.load_balancer_seconds, LOAD_BALANCER),
            detection_seconds: Setting::of(operations.detection_seconds.map(Some), BY_TIMERS),
        }
    }
}

const RESTARTS: &str = "Restarts after a failure";
const SILENT: &str = "A host that falls silent";

/// The settings of operations.
pub static OPERATIONS: &[Field<Plan>] = &[
    setting!(operations.patches_per_year: "operations.patchesPerYear",
        "Patches of each host in a year")
    .subject("Patches a year"),
    setting!(operations.patch_minutes: "operations.patchMinutes", "Minutes to patch an empty host")
        .subject("Patching a host")
        .unit("min"),
    setting!(operations.hosts_at_once: "operations.hostsAtOnce", "Hosts patched at once")
        .none("as proved", "as many as are proved to be safe")
        .null("as many as are proved to be safe")
        .least(1, 1033),
    setting!(operations.host_mtbf_hours: "operations.hostMtbfHours",
        "Hours between failures of a host")
    .subject("Between two failures of a host")
    .unit("h")
    .least(1, 1033),
    setting!(operations.repair_hours: "operations.repairHours", "Hours until it is repaired")
        .subject("Repair of a host")
        .unit("h"),
    setting!(operations.starts_at_once: "operations.startsAtOnce",
        "VMs that a host starts at once")
    .subject("Starts at once on a host")
    .part(RESTARTS)
    .least(1, 1033),
    setting!(operations.boot_storage_share: "operations.bootStoragePercent",
        "Share of a boot that waits for storage")
    .part(RESTARTS)
    .help("The rest waits for processors.")
    .most(10_000, 1034),
    setting!(operations.boot_read: "operations.bootReadMib", "Read while a VM boots")
        .part(RESTARTS)
        .unit("MiB"),
    setting!(operations.storage_read: "operations.storageReadMegabytesPerSecond",
        "Read by all hosts together")
    .subject("Storage, reading for all hosts")
    .part(RESTARTS)
    .help("What the shared storage gives at most.")
    .least(1, 1033),
    setting!(operations.cross_subnet: "operations.crossSubnet", "Hosts are in several subnets")
        .subject("Hosts in several subnets"),
    setting!(operations.application_seconds: "operations.applicationSeconds",
        "Seconds to fail over in a guest cluster")
    .subject("Failover inside a cluster of guests")
    .unit("s"),
    setting!(operations.resiliency: "operations.resiliencyLevel", "When a host falls silent")
        .part(SILENT)
        .help(
            "ResiliencyLevel of a Windows cluster from 2016 on; sources differ about its default.",
        )
        .since(2),
    setting!(operations.resiliency_seconds: "operations.resiliencySeconds",
        "Seconds to wait for a silent host")
    .subject("Waiting for a silent host")
    .part(SILENT)
    .unit("s")
    .help("ResiliencyDefaultPeriod; 0: its VMs restart at once.")
    .since(2),
    setting!(operations.guest_patches_per_year: "operations.guestPatchesPerYear",
        "Patches of each guest in a year")
    .subject("Patches of a guest a year")
    .since(2),
    setting!(operations.guest_patch_minutes: "operations.guestPatchMinutes",
        "Minutes of downtime for a patch of a guest")
    .subject("Patching a guest")
    .unit("min")
    .since(2),
    setting!(operations.guest_mtbf_hours: "operations.guestMtbfHours",
        "Hours between crashes of a guest")
    .subject("Between two crashes of a guest")
    .unit("h")
    .least(1, 1033)
    .since(2),
    setting!(operations.load_balancer_seconds: "operations.loadBalancerSeconds",
        "Seconds until a load balancer notices a silent node")
    .subject("Load balancer, until it notices a silent node")
    .unit("s")
    .help(
        "How often it asks its nodes, times how many answers may be missing: 5 to 30 s are usual.",
    )
    .since(2),
    setting!(operations.detection_seconds: "operations.detectionSeconds",
        "Seconds until its VMs restart, as seen")
    .subject("From the death of a host to the restart of its VMs")
    .none("by timers", "as the platform's timers say")
    .null("as the platform's timers say")
    .part(SILENT)
    .help("From the death of a host to the order: takes the place of all timers.")
    .since(2),
];
