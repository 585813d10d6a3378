//! The fields of a plan file, which `docs/document.md` explains.
//!
//! An omitted field has its default. New versions only add optional fields and keywords, so one set of types reads
//! every version. Additions since version 1 are marked for the schema (`since2`, `since3`) and in their setting's
//! definition. A file is written with the oldest version that has all its fields, and is rejected if it uses fields
//! newer than its version.
//!
//! The doc comments on these types are the descriptions in the published schemas. Those of released
//! versions must not change. In them, "Left out" introduces a field's default, and "not told" means
//! not specified.

#[cfg(feature = "schema")]
mod constraints;
mod costs;
mod import_note;
mod keywords;
mod network;
mod readiness;
mod rule;
mod service;
mod storage;

use serde::{Deserialize, Serialize};

pub use costs::Costs;
pub use import_note::ImportNote;
pub use keywords::{
    AfterFailure, ClusterManager, DynamicMemoryCount, FailureOrder, FailureUnit, MemoryBasis,
    Method, Pattern, PortRole, Power, Priority, Profile, Protection, QuorumRule, Resiliency,
    Scheduler, SearchBudget, SharedDisk, Shed, State, StorageKind, Takeover, Team, Transport,
    VmOverheadRule, Witness, WitnessPlace,
};
pub use network::Network;
pub use readiness::Readiness;
pub use rule::PlacementRule;
pub use service::Service;
pub use storage::{Disk, Pool, Storage};

use super::number::{DiskMib, Gigabytes, Megabytes, Mhz, Mib, PercentNumber, Ratio, Whole};

/// The value of the `format` field in every plan file.
pub const FORMAT: &str = "headroom-plan";

/// The whole document.
#[derive(Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct Document {
    /// The address of this schema, for editors; it means nothing to Headroom.
    #[serde(rename = "$schema", default, skip_serializing)]
    pub(super) _schema: Option<String>,
    /// Says that this is a plan document.
    #[cfg_attr(feature = "schema", schemars(extend("const" = FORMAT)))]
    pub format: String,
    /// The version of these fields.
    #[cfg_attr(feature = "schema", schemars(extend("const" = super::VERSION)))]
    pub version: Whole,
    /// What the user calls the plan.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub name: String,
    /// Key of the hypervisor and its version.
    #[cfg_attr(feature = "schema", schemars(extend("enum" = constraints::platforms(), "since2" = constraints::newer_platforms())))]
    pub platform: String,
    /// Key of a version of that platform. Default: not known.
    #[cfg_attr(feature = "schema", schemars(extend("enum" = constraints::platform_versions(), "since4" = true)))]
    pub platform_version: Option<String>,
    /// Host groups.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub hosts: Vec<Host>,
    /// VM groups.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub vms: Vec<Vm>,
    /// Pools for disks beside the first one, which `storage` describes.
    #[cfg_attr(feature = "schema", schemars(extend("since2" = true)))]
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub pools: Vec<Pool>,
    /// What people use, and which VMs make it up.
    #[cfg_attr(feature = "schema", schemars(extend("since2" = true)))]
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub services: Vec<Service>,
    /// Named affinity and anti-affinity rules. VMs list those that apply to them.
    #[cfg_attr(feature = "schema", schemars(extend("since3" = true)))]
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub rules: Vec<PlacementRule>,
    /// Findings of the import that affect the verdict.
    #[cfg_attr(feature = "schema", schemars(extend("since3" = true)))]
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub import_notes: Vec<ImportNote>,
    /// What else decides a failover in an imported Pacemaker cluster.
    #[cfg_attr(feature = "schema", schemars(extend("since4" = true)))]
    pub pacemaker: Option<super::pacemaker::Pacemaker>,
    /// What the cluster must survive, and how demand is counted.
    #[serde(default, skip_serializing_if = "is_default")]
    pub policy: Policy,
    /// The network that live migrations use.
    #[serde(default, skip_serializing_if = "is_default")]
    pub network: Network,
    /// The storage that saved states are written to and read from.
    #[serde(default, skip_serializing_if = "is_default")]
    pub storage: Storage,
    /// How the cluster is run: maintenance, failures of hosts, restarts.
    #[serde(default, skip_serializing_if = "is_default")]
    pub operations: Operations,
    /// The size of VM that headroom is counted in. Left out: the most frequent size.
    pub probe: Option<Probe>,
    /// A second size, to be added together with the first. Left out: the most frequent one that is not the first.
    pub second_probe: Option<Probe>,
    /// By how much the number of VMs grows in a month, in percent. Left out: no growth is looked at.
    pub growth_percent_per_month: Option<PercentNumber>,
    /// What is known about the stack under and above the cluster.
    #[cfg_attr(feature = "schema", schemars(extend("since2" = true)))]
    #[serde(default, skip_serializing_if = "is_default")]
    pub readiness: Readiness,
    /// What a host, a licence, electricity and an outage cost.
    #[cfg_attr(feature = "schema", schemars(extend("since2" = true)))]
    #[serde(default, skip_serializing_if = "is_default")]
    pub costs: Costs,
}

/// One host, or several that are alike.
#[derive(Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct Host {
    /// The host, or the first of the group: the number at its end counts up.
    pub name: String,
    /// Hosts that are alike.
    #[serde(default = "one")]
    pub count: Whole,
    /// Installed memory in MiB.
    pub memory_mib: Mib,
    /// Physical cores, all sockets together.
    pub cores: Whole,
    /// Hardware threads. Left out: one or two for each core.
    pub threads: Option<Whole>,
    /// Clock of one core in MHz.
    #[serde(default = "usual_clock")]
    pub clock_mhz: Mhz,
    /// Memory that the host itself needs, in MiB. Left out: the platform's value.
    pub reserve_mib: Option<Mib>,
    /// Site, chassis or rack: what fails together.
    pub fault_domain: Option<String>,
    /// The site that it stands in, several fault domains among them.
    #[cfg_attr(feature = "schema", schemars(extend("since2" = true)))]
    pub site: Option<String>,
    /// Whether VMs may run there.
    #[serde(default, skip_serializing_if = "is_default")]
    pub state: State,
    /// Drives for data of the cluster's storage. Left out: as many as each host has.
    #[cfg_attr(feature = "schema", schemars(extend("since2" = true)))]
    pub drives: Option<Whole>,
    /// Size of one of these drives in GB (10^9 bytes). Left out: as in each host.
    #[cfg_attr(feature = "schema", schemars(extend("since2" = true)))]
    pub drive_gigabytes: Option<Gigabytes>,
    /// What one of these hosts costs, in whatever currency: for what has to be bought.
    #[cfg_attr(feature = "schema", schemars(extend("since2" = true)))]
    pub price: Option<Whole>,
    /// Parts of its GPUs, or whole ones, that VMs can have. Left out: none.
    #[cfg_attr(feature = "schema", schemars(extend("since2" = true)))]
    pub gpu_parts: Option<Whole>,
    /// Vendor and generation of its processors, such as `Intel Ice Lake`. Left out: not told.
    #[cfg_attr(feature = "schema", schemars(extend("since2" = true)))]
    pub processor: Option<String>,
    /// Quorum votes of each host. Default: 1.
    #[cfg_attr(feature = "schema", schemars(extend("since3" = true)))]
    pub votes: Option<Whole>,
}

/// One VM, or several that are alike.
#[derive(Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[cfg_attr(feature = "schema", schemars(extend("oneOf" = constraints::memory_of_one_kind())))]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct Vm {
    /// The VM, or the first of the group: the number at its end counts up.
    pub name: String,
    /// VMs that are alike.
    #[serde(default = "one")]
    pub count: Whole,
    /// Fixed memory in MiB; either this or `dynamicMemory`.
    pub memory_mib: Option<Mib>,
    /// Memory between limits; either this or `memoryMib`.
    pub dynamic_memory: Option<DynamicMemory>,
    /// Memory in use, which a live migration has to send, in MiB. Left out: all of it.
    pub memory_in_use_mib: Option<Mib>,
    /// Virtual CPUs.
    pub vcpus: Whole,
    /// Guaranteed CPU in MHz.
    #[serde(default, skip_serializing_if = "is_default")]
    pub cpu_reservation_mhz: Mhz,
    /// Guaranteed memory in MiB.
    #[serde(default, skip_serializing_if = "is_default")]
    pub memory_reservation_mib: Mib,
    /// The measured CPU load of each VM, in MHz. Default: the cluster's average for its vCPUs.
    #[cfg_attr(feature = "schema", schemars(extend("since4" = true)))]
    pub cpu_load_mhz: Option<Mhz>,
    /// Whether it is restarted on another host when its host fails.
    #[serde(default = "yes")]
    pub highly_available: bool,
    /// Whether it runs now.
    #[serde(default, skip_serializing_if = "is_default")]
    pub power: Power,
    /// Restart priority.
    #[serde(default, skip_serializing_if = "is_default")]
    pub priority: Priority,
    /// Where it runs now: one host for all VMs of the group, or one entry for each; an empty entry is unknown.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub current_hosts: Vec<String>,
    /// The only hosts that may run it. Empty: all hosts.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub possible_owners: Vec<String>,
    /// Hosts to prefer, best first.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub preferred_owners: Vec<String>,
    /// VMs with the same text must not share a host.
    pub anti_affinity: Option<String>,
    /// What VMs with the same `antiAffinity` must not share instead of a host: each of them says the same.
    #[cfg_attr(feature = "schema", schemars(extend("since2" = true)))]
    #[serde(default, skip_serializing_if = "is_default")]
    pub anti_affinity_by: FailureUnit,
    /// VMs with the same text must share a host.
    pub affinity: Option<String>,
    /// What VMs with the same `affinity` must share instead of a host: each of them says the same.
    #[cfg_attr(feature = "schema", schemars(extend("since2" = true)))]
    #[serde(default, skip_serializing_if = "is_default")]
    pub affinity_by: FailureUnit,
    /// Whether it cannot leave its host, because of a local disk or a passthrough device.
    #[serde(default, skip_serializing_if = "is_default")]
    pub host_bound: bool,
    /// Whether it cannot move while it runs, like a container: it is shut down, and started on the other host.
    #[cfg_attr(feature = "schema", schemars(extend("since2" = true)))]
    #[serde(default, skip_serializing_if = "is_default")]
    pub restarts_to_move: bool,
    /// The time after which the cluster manager aborts a live migration.
    #[cfg_attr(feature = "schema", schemars(extend("since4" = true)))]
    pub migration_timeout_seconds: Option<Whole>,
    /// What it does with its memory, and how long it takes to start.
    #[serde(default, skip_serializing_if = "is_default")]
    pub workload: Workload,
    /// What its disks may grow to, in MiB. Left out: not known.
    #[cfg_attr(feature = "schema", schemars(extend("since2" = true)))]
    pub disk_mib: Option<DiskMib>,
    /// What its disks hold now, in MiB. Left out: all that they may.
    #[cfg_attr(feature = "schema", schemars(extend("since2" = true)))]
    pub disk_used_mib: Option<DiskMib>,
    /// Its disks by pools, in place of `diskMib` and `diskUsedMib`. Empty: all are in the first pool.
    #[cfg_attr(feature = "schema", schemars(extend("since2" = true)))]
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub disks: Vec<Disk>,
    /// Other hosts with a copy of its disks; it restarts only where one is. Empty: every host reaches its disks.
    #[cfg_attr(feature = "schema", schemars(extend("since2" = true)))]
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub copies_on: Vec<String>,
    /// The only hosts that reach its storage and devices. Empty: all hosts.
    #[cfg_attr(feature = "schema", schemars(extend("since4" = true)))]
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub storage_hosts: Vec<String>,
    /// Whether its disks are on its host's local storage. A migration copies them. Without `copiesOn`, the VM cannot restart on another host.
    #[cfg_attr(feature = "schema", schemars(extend("since3" = true)))]
    #[serde(default, skip_serializing_if = "is_default")]
    pub local_disks: bool,
    /// The average rate at which it writes to its disks, in MB/s (10^6 bytes). The default depends on the workload.
    #[cfg_attr(feature = "schema", schemars(extend("since3" = true)))]
    pub disk_write_megabytes_per_second: Option<Megabytes>,
    /// Parts of GPUs, or whole ones, that each VM needs.
    #[cfg_attr(feature = "schema", schemars(extend("since2" = true)))]
    #[serde(default, skip_serializing_if = "is_default")]
    pub gpu_parts: Whole,
    /// Whom to ask about it: a person, a team.
    #[cfg_attr(feature = "schema", schemars(extend("since2" = true)))]
    pub contact: Option<String>,
    /// The names of the entries in `rules` that apply to these VMs.
    #[cfg_attr(feature = "schema", schemars(extend("since3" = true)))]
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub rules: Vec<String>,
    /// The platform's id of each VM of the group, such as `vm:101`. An empty entry is unknown.
    #[cfg_attr(feature = "schema", schemars(extend("since3" = true)))]
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub ids: Vec<String>,
}

/// Memory between a minimum and a maximum, as the guest needs it.
#[derive(Debug, Clone, Copy, PartialEq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct DynamicMemory {
    /// Needed to start, in MiB.
    pub startup_mib: Mib,
    /// Least memory in MiB.
    pub minimum_mib: Mib,
    /// Most memory in MiB.
    pub maximum_mib: Mib,
    /// Assigned now, in MiB. Left out: unknown.
    pub assigned_mib: Option<Mib>,
}

/// What a VM does with its memory, and how long it takes to start.
#[derive(Debug, Default, Clone, Copy, PartialEq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct Workload {
    /// Typical values for the fields that are left out.
    #[serde(default, skip_serializing_if = "is_default")]
    pub profile: Profile,
    /// Rate at which distinct bytes of memory change, in MB/s (10^6 bytes).
    pub dirty_rate_megabytes_per_second: Option<Megabytes>,
    /// Memory that changes again and again, in MiB.
    pub working_set_mib: Option<Mib>,
    /// The order of writes. Left out: the profile's.
    pub pattern: Option<Pattern>,
    /// Seconds from power-on until the application answers.
    pub boot_seconds: Option<Whole>,
}

/// What the cluster must survive, and how demand is counted.
#[derive(Debug, Default, Clone, PartialEq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[cfg_attr(feature = "schema", schemars(extend("not" = constraints::two_overheads())))]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct Policy {
    /// Hosts that may fail; `failureOrder` and `failureUnit` say how. Left out: the platform's value.
    pub tolerate: Option<Whole>,
    /// Most vCPUs for each core. Left out: the platform's value, or no limit.
    pub vcpus_per_core: Option<Ratio>,
    /// Stays free beyond the host's own reserve, in percent of its memory.
    pub memory_reserve_percent: Option<PercentNumber>,
    /// VM memory promised for 100 % of host memory, in percent.
    pub memory_overcommit_percent: Option<PercentNumber>,
    /// How dynamic memory counts. Left out: as assigned.
    pub dynamic_memory: Option<DynamicMemoryCount>,
    /// The hypervisor's memory for each VM by the platform's formula; either this or `vmOverheadMib`.
    pub vm_overhead: Option<VmOverheadRule>,
    /// The hypervisor's memory for each VM, the same for each, in MiB.
    pub vm_overhead_mib: Option<Mib>,
    /// Whether stopped VMs need room.
    pub count_stopped: Option<bool>,
    /// Whether anti-affinity holds even when a VM must stay down for it.
    pub anti_affinity_is_hard: Option<bool>,
    /// Most VMs on one host.
    pub vms_per_host: Option<Whole>,
    /// How the failures follow one another. Left out: at once.
    pub failure_order: Option<FailureOrder>,
    /// What may move after a failure. Left out: restarts only.
    pub after_failure: Option<AfterFailure>,
    /// What fails as one, and what `tolerate` counts. Left out: a host.
    pub failure_unit: Option<FailureUnit>,
    /// VMs of which priority may stay down after a failure. Left out: none.
    pub shed: Option<Shed>,
    /// How long proofs are searched for, in counted steps.
    pub search_budget: Option<SearchBudget>,
    /// How the cluster decides that enough of it is left. Left out: the platform's value.
    pub quorum: Option<QuorumRule>,
    /// What votes beside the hosts. Left out: the platform's value.
    pub witness: Option<Witness>,
    /// Where the witness stands: what fails together with it. Left out: not told.
    #[cfg_attr(feature = "schema", schemars(extend("since2" = true)))]
    pub witness_place: Option<WitnessPlace>,
    /// Share of a host's memory that should be used at most, in percent: shown beside the hard limit.
    #[cfg_attr(feature = "schema", schemars(extend("since2" = true)))]
    pub target_percent: Option<PercentNumber>,
    /// Whether VMs see only what the processors of all hosts have (compatibility mode, EVC). Left out: not told.
    #[cfg_attr(feature = "schema", schemars(extend("since2" = true)))]
    pub processor_compatibility: Option<bool>,
    /// Whether HA is enabled for the cluster. Default: assumed to be enabled.
    #[cfg_attr(feature = "schema", schemars(extend("since3" = true)))]
    pub ha_enabled: Option<bool>,
    /// The measured CPU load of all hosts together, in MHz.
    #[cfg_attr(feature = "schema", schemars(extend("since4" = true)))]
    pub cpu_load_mhz: Option<Mhz>,
    /// The vCPUs that ran during the measurement. Default: those that run now.
    #[cfg_attr(feature = "schema", schemars(extend("since4" = true)))]
    pub cpu_load_vcpus: Option<Whole>,
    /// Whether the load is the peak of a period. Default: it is a snapshot.
    #[cfg_attr(feature = "schema", schemars(extend("since4" = true)))]
    pub cpu_load_is_peak: Option<bool>,
    /// The sum of the VMs' own loads during the measurement, in MHz. Default: that of the VMs that run now.
    #[cfg_attr(feature = "schema", schemars(extend("since4" = true)))]
    pub cpu_load_vm_sum_mhz: Option<Mhz>,
    /// The share of the CPU capacity that the measured load may use after the failures. Default: 100.
    #[cfg_attr(feature = "schema", schemars(extend("since4" = true)))]
    pub cpu_target_percent: Option<PercentNumber>,
    /// The cores of each host that are not available to VMs. Default: 0.
    #[cfg_attr(feature = "schema", schemars(extend("since4" = true)))]
    pub reserved_cores: Option<Whole>,
    /// The most vCPUs per core of the whole cluster after the failures. It limits no single host.
    #[cfg_attr(feature = "schema", schemars(extend("since4" = true)))]
    pub vcpus_per_core_target: Option<Ratio>,
    /// How the platform chooses a host for each VM that restarts. Default: the platform's.
    #[cfg_attr(feature = "schema", schemars(extend("since3" = true)))]
    pub scheduler: Option<Scheduler>,
    /// Whether VMs count with their configured memory or with `memoryInUseMib`. Default: configured.
    #[cfg_attr(feature = "schema", schemars(extend("since3" = true)))]
    pub memory_basis: Option<MemoryBasis>,
    /// Corosync's `two_node` option, with which one of two votes is a quorum. Default: false.
    #[cfg_attr(feature = "schema", schemars(extend("since3" = true)))]
    pub two_node: Option<bool>,
    /// The software that manages a cluster of the platform `kvm-pacemaker`. Default: pacemaker.
    #[cfg_attr(feature = "schema", schemars(extend("since3" = true)))]
    pub manager: Option<ClusterManager>,
}

/// How the cluster is run: maintenance, failures of hosts, restarts.
#[derive(Debug, Default, Clone, PartialEq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct Operations {
    /// How often every host is patched in a year. Left out: 12.
    pub patches_per_year: Option<Whole>,
    /// Patching an empty host, its restart included, in minutes. Left out: 30.
    pub patch_minutes: Option<Whole>,
    /// Hosts that are patched at once. Left out: as many as are proved to be safe.
    pub hosts_at_once: Option<Whole>,
    /// Hours between two failures of a host. Left out: five years.
    pub host_mtbf_hours: Option<Whole>,
    /// Hours until a failed host is back. Left out: 24.
    pub repair_hours: Option<Whole>,
    /// VMs that one host starts at once after a failure.
    pub starts_at_once: Option<Whole>,
    /// Share of a lonely boot that waits for storage, in percent; the rest waits for CPU. Left out: 50.
    pub boot_storage_percent: Option<PercentNumber>,
    /// What a VM reads while it boots, in MiB. Left out: 1024.
    pub boot_read_mib: Option<Mib>,
    /// What the shared storage reads for all hosts together, in MB/s (10^6 bytes).
    pub storage_read_megabytes_per_second: Option<Megabytes>,
    /// Whether the hosts are in several subnets, which have heartbeats of their own.
    pub cross_subnet: Option<bool>,
    /// Seconds that an application's failover inside a cluster of guests takes. Left out: 30.
    pub application_seconds: Option<Whole>,
    /// What the cluster does with the VMs of a host that has fallen silent. Left out: the platform's value.
    #[cfg_attr(feature = "schema", schemars(extend("since2" = true)))]
    pub resiliency_level: Option<Resiliency>,
    /// Seconds that the cluster waits for such a host. Left out: the platform's value.
    #[cfg_attr(feature = "schema", schemars(extend("since2" = true)))]
    pub resiliency_seconds: Option<Whole>,
    /// How often every guest is patched in a year. Left out: 12.
    #[cfg_attr(feature = "schema", schemars(extend("since2" = true)))]
    pub guest_patches_per_year: Option<Whole>,
    /// Minutes that a guest is away for its own patch. Left out: 5.
    #[cfg_attr(feature = "schema", schemars(extend("since2" = true)))]
    pub guest_patch_minutes: Option<Whole>,
    /// Hours between two crashes of a guest. Left out: a year.
    #[cfg_attr(feature = "schema", schemars(extend("since2" = true)))]
    pub guest_mtbf_hours: Option<Whole>,
    /// Seconds until a load balancer sends nothing more to a silent node. Left out: 10.
    #[cfg_attr(feature = "schema", schemars(extend("since2" = true)))]
    pub load_balancer_seconds: Option<Whole>,
    /// Seconds from the death of a host to the restart of its VMs. Left out: by the platform's timers.
    #[cfg_attr(feature = "schema", schemars(extend("since2" = true)))]
    pub detection_seconds: Option<Whole>,
    /// The length of one maintenance window, in minutes. Default: not limited.
    #[cfg_attr(feature = "schema", schemars(extend("since4" = true)))]
    pub window_minutes: Option<Whole>,
}

/// A size of VM that headroom is counted in.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct Probe {
    /// Memory in MiB.
    pub memory_mib: Mib,
    /// Virtual CPUs.
    pub vcpus: Whole,
}

fn is_default<T: Default + PartialEq>(value: &T) -> bool {
    *value == T::default()
}

/// The default size of a host or VM group.
fn one() -> Whole {
    Whole(1)
}

/// The default of `highlyAvailable`.
fn yes() -> bool {
    true
}

/// The default CPU clock of a host.
fn usual_clock() -> Mhz {
    super::number::Scaled(2_500)
}
