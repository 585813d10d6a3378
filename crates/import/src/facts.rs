//! Cluster settings and warnings found during an import, and the clusters that they apply to.
//!
//! Rows are read before the clusters are known. Each fact therefore stores the [`Origin`] of its
//! row, which is resolved to a [`Scope`] at the end of the pipeline.

use std::fmt;
use std::panic::{RefUnwindSafe, UnwindSafe};
use std::sync::Arc;

use headroom_model::base::code;
use headroom_model::base::problem::{Place, Problem};
use headroom_model::model::platform::HostReserve;
use headroom_model::model::{
    AfterFailure, CheckKind, HostGroup, NoteResult, Plan, StorageKind, VmGroup,
};
use headroom_model::settings::host::host_reserve;
use headroom_model::units::{DiskSpace, Memory};
use headroom_model::update::Guess;

use crate::cluster::ClusterName;

/// The values that identify a row's cluster. The default matches every cluster.
#[derive(Debug, Clone, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Origin {
    /// The cluster's name or id.
    pub(crate) cluster: ClusterName,
    /// The name or id of one of its hosts.
    pub(crate) host: String,
    /// The cluster named after the row's file, if each file is a cluster.
    pub(crate) file: String,
}

/// A running VM that a supplementary table shows, but that no VM table lists.
#[derive(Debug, Clone)]
pub(crate) struct UnlistedVm {
    pub(crate) name: String,
    pub(crate) origin: Origin,
    pub(crate) scope: Scope,
}

/// A kind of warning about single hosts or VMs. Each cluster reports it once, with their names:
/// "2 VMs are paused: a, b."
#[derive(Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Issue {
    pub(crate) code: u16,
    /// The import note for the plan. `None` selects the default note for the code, if there is one.
    pub(crate) note: Option<(CheckKind, NoteResult)>,
    /// The message after the count, as (singular, plural).
    pub(crate) text: (&'static str, &'static str),
    pub(crate) action: &'static str,
}

impl Issue {
    /// The place of its warning, which is the plan if the warning only informs.
    pub(crate) fn place(&self) -> Place {
        if *self == IGNORED_LIMIT { Place::Plan } else { Place::Text }
    }
}

/// A limit only lowers a VM's demand, so ignoring it is the cautious reading.
pub(crate) const IGNORED_LIMIT: Issue = Issue {
    code: code::LOST_MEANING,
    note: None,
    text: (
        "VM has a CPU or memory limit, which is ignored",
        "VMs have a CPU or memory limit, which is ignored",
    ),
    action: "To apply a memory limit, enter it as the VM's memory.",
};

/// A VM's disks are on the storage of one host. The value is the name of that storage.
pub(crate) const LOCAL_DISKS: Issue = Issue {
    code: code::LOCAL_STORAGE,
    note: None,
    text: (
        "VM is on storage that only one host can reach, so it may be unable to restart elsewhere",
        "VMs are on storage that only one host can reach, so they may be unable to restart \
         elsewhere",
    ),
    action: "Move the disks to shared storage. If they are replicated, enter the replica hosts of each VM, and clear any limit to its own host.",
};

const CHECK_ACTIVE_MEMORY: &str =
    "If the active memory fits in DRAM after a failure, mark the import note as resolved.";

const NVME_TIER: Issue = Issue {
    code: code::MEMORY_TIERING,
    note: Some((CheckKind::Capacity, NoteResult::NotExported)),
    text: (
        "host uses memory tiering, and half of its memory is assumed to be DRAM",
        "hosts use memory tiering, and half of their memory is assumed to be DRAM",
    ),
    action: CHECK_ACTIVE_MEMORY,
};

/// With persistent memory, no default ratio gives the size of the DRAM.
const HARDWARE_TIER: Issue = Issue {
    code: code::NEEDS_INSPECTION,
    note: Some((CheckKind::Capacity, NoteResult::NotExported)),
    text: (
        "host uses hardware memory tiering, and the export does not show its DRAM",
        "hosts use hardware memory tiering, and the export does not show their DRAM",
    ),
    action: CHECK_ACTIVE_MEMORY,
};

/// The issue of a host with this `HostMemoryTieringType` of the vSphere API.
pub(crate) fn memory_tiering(kind: &str) -> Option<&'static Issue> {
    match kind.to_lowercase().replace(|c: char| !c.is_alphanumeric(), "").as_str() {
        "" | "notiering" | "none" | "disabled" => None,
        "hardwaretiering" => Some(&HARDWARE_TIER),
        _ => Some(&NVME_TIER),
    }
}

/// The finding for vSphere HA without host monitoring.
pub(crate) const HOST_MONITORING_OFF: &str =
    "Host monitoring is disabled, so no VM restarts after a host failure.";

/// An issue of one host or VM.
#[derive(Debug, Clone, PartialEq)]
pub(crate) struct Finding {
    pub(crate) issue: &'static Issue,
    /// A detail to show after the host or VM name; may be empty.
    pub(crate) value: String,
    /// The warning of the question about its column, if it has one. That names the column, and
    /// replaces the issue's action.
    pub(crate) question: Option<Arc<Problem>>,
}

impl Finding {
    /// Adds it to the findings of a host or VM, unless they have it.
    pub(crate) fn add_to(self, findings: &mut Vec<Finding>) {
        if !findings.contains(&self) {
            findings.push(self);
        }
    }
}

/// The clusters that a fact or problem concerns.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub(crate) enum Scope {
    #[default]
    All,
    /// Indexes into [`crate::cluster::Clusters::all`].
    Clusters(Vec<u32>),
}

impl Scope {
    /// The scope of these clusters. An empty list means that the cluster is unknown, so it may be any.
    pub(crate) fn from_clusters(indices: Vec<u32>) -> Scope {
        if indices.is_empty() { Scope::All } else { Scope::Clusters(indices) }
    }

    pub(crate) fn includes_any(&self, clusters: &[u32]) -> bool {
        match self {
            Scope::All => true,
            Scope::Clusters(indexes) => indexes.iter().any(|index| clusters.contains(index)),
        }
    }
}

type Edit = dyn Fn(&mut Plan) + Send + Sync + UnwindSafe + RefUnwindSafe;
type Guesser = dyn Fn(&Plan) -> Vec<Guess> + Send + Sync + UnwindSafe + RefUnwindSafe;

/// How a reader affects a plan.
pub(crate) enum Effect {
    /// Enters values that the inventory contains. In an update, they replace the user's.
    Read(Box<Edit>),
    /// Suggests values that the inventory does not contain. It cannot edit the plan itself.
    Guess(Box<Guesser>),
}

/// A change to the plan of one cluster.
pub(crate) struct Fact {
    pub(crate) origin: Origin,
    pub(crate) scope: Scope,
    /// Whether it only notes that an export cannot contain something.
    pub(crate) is_gap: bool,
    pub(crate) effect: Effect,
}

impl fmt::Debug for Fact {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "Fact about {:?}", self.origin)
    }
}

/// The free space of a cluster's shared datastores, without redundant copies.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub(crate) struct FreeSpace {
    external: DiskSpace,
    on_hosts: DiskSpace,
}

impl FreeSpace {
    pub(crate) fn add_external(&mut self, free: DiskSpace) {
        self.external = self.external.plus(free);
    }

    /// Pools on the hosts share their drives, so only the largest counts.
    pub(crate) fn add_on_hosts(&mut self, free: DiskSpace) {
        self.on_hosts = self.on_hosts.max(free);
    }

    /// vSAN reports raw space. New data is assumed to have the two copies of the default policy.
    pub(crate) fn add_datastore(&mut self, free: DiskSpace, is_vsan: bool) {
        if is_vsan {
            self.add_on_hosts(free.mul_div(1, 2));
        } else {
            self.add_external(free);
        }
    }

    pub(crate) fn apply(self, plan: &mut Plan) {
        plan.set_free_space(self.external.plus(self.on_hosts), self.on_hosts > self.external);
    }
}

/// Removes vSAN's redundant copies from the space of a VM whose disks have this capacity. The ratio of
/// provisioned space to capacity is assumed to be the number of copies.
pub(crate) fn remove_vsan_copies(vm: &mut VmGroup, capacity: DiskSpace) {
    if let Some(provisioned) = vm.disk.filter(|provisioned| *provisioned > capacity) {
        vm.disk_used = vm.disk_used.map(|used| used.mul_div(capacity.bytes(), provisioned.bytes()));
        vm.disk = Some(capacity);
    }
    vm.disk_used = vm.disk_used.min(Some(capacity));
}

/// Whether DRS rearranges VMs after a failover, by its switch and automation level. `None` if the
/// inventory lacks them. Source: vSphere Availability, "Using vSphere HA and DRS Together".
pub(crate) fn after_failure_by_drs(is_enabled: Option<bool>, level: &str) -> Option<AfterFailure> {
    match is_enabled? {
        true if level.is_empty() => None,
        true if level.eq_ignore_ascii_case("fullyAutomated") => Some(AfterFailure::Rearrange),
        _ => Some(AfterFailure::RestartOnly),
    }
}

/// Each host's equal share of the memory that vCenter does not offer to VMs.
///
/// `effective` is the cluster's total without unresponsive hosts and those in maintenance. Source: the
/// vSphere Web Services API reference, `ComputeResourceSummary`.
pub(crate) fn withheld_per_host(in_service: &[&HostGroup], effective: Memory) -> Option<Memory> {
    let installed = in_service.iter().map(|host| host.memory).fold(Memory::ZERO, Memory::plus);
    let kib = installed.minus(effective).kib().checked_div(in_service.len() as u64)?;
    (effective > Memory::ZERO).then(|| Memory::from_mib(kib.div_ceil(1024)))
}

/// The reserve of a host on which vCenter withholds this memory. It may be below the default.
pub(crate) fn measured_reserve(plan: &Plan, host: &HostGroup, withheld: Memory) -> Memory {
    // Assumption: whatever vCenter reports, the VMkernel needs 2 GiB, and ESXi keeps about 1% free.
    const MIN_RESERVE: HostReserve =
        HostReserve::BasePlusEachGib { base: Memory::from_gib(2), each_gib: Memory::from_mib(10) };
    // One all-flash disk group, by the formula of VMware KB 2113954.
    const DISK_GROUP: Memory = Memory::from_gib(22);
    let hypervisor = plan.platform_facts().reserve_of(host.memory, Memory::ZERO);
    let mut services = host_reserve(plan, host).value.minus(hypervisor);
    if matches!(plan.storage_kind(), StorageKind::VsanOriginal | StorageKind::VsanExpress) {
        services = services.min(DISK_GROUP);
    }
    withheld.max(MIN_RESERVE.for_host(host.memory, services))
}
