//! VMs, as the user describes them.

use std::borrow::Cow;

use serde::{Deserialize, Serialize};

use super::{Disk, FailureUnit};
use crate::units::{ByteRate, DiskSpace, Megahertz, Memory};

/// One VM, or several identical ones.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, Eq, Hash)]
pub struct VmGroup {
    /// Name of the VM, or of the first of the group (see [`super::member_name`]).
    pub name: String,
    /// How many VMs: 1 for a single named one.
    pub count: u32,
    /// Assigned memory.
    pub memory: VmMemory,
    /// Memory in use: what a live migration has to send. `None`: a share of it, by platform and workload.
    pub memory_in_use: Option<Memory>,
    /// Virtual CPUs.
    pub vcpus: u32,
    /// Guaranteed CPU.
    pub cpu_reservation: Megahertz,
    /// Guaranteed memory (vendor rules that count reservations use it).
    pub memory_reservation: Memory,
    /// Restarted on another host when its host fails.
    pub highly_available: bool,
    /// Running or stopped.
    pub power: Power,
    /// Restart priority.
    pub priority: Priority,
    /// Where the VMs run now: nothing (unknown), one host for all, or one entry a VM.
    pub current_hosts: Vec<String>,
    /// The only hosts that may run the VM; empty: all.
    pub possible_owners: Vec<String>,
    /// Hosts to be preferred, best first.
    pub preferred_owners: Vec<String>,
    /// VMs with the same anti-affinity name must not share a host, or a larger place.
    pub anti_affinity: Option<String>,
    /// What they must not share: the same for all VMs with one anti-affinity name.
    pub anti_affinity_by: FailureUnit,
    /// VMs with the same affinity name must share a host, or a larger place.
    pub affinity: Option<String>,
    /// What they must share: the same for all VMs with one affinity name. In a place that is larger than
    /// a host they stay as long as one of its hosts is left; then all restart in the largest other one.
    pub affinity_by: FailureUnit,
    /// Cannot leave its host, because of a local disk or a passthrough device: it neither
    /// moves nor restarts elsewhere.
    pub host_bound: bool,
    /// Cannot move while it runs, like a container: it is shut down and started on the other host.
    pub restarts_to_move: bool,
    /// The time after which the cluster manager aborts a live migration; `None`: not known.
    pub migration_timeout_seconds: Option<u32>,
    /// How it changes its memory while it migrates, and how long it takes to start.
    pub workload: Workload,
    /// What its disks may grow to; `None`: not specified.
    pub disk: Option<DiskSpace>,
    /// What its disks hold now; `None`: all that they may.
    pub disk_used: Option<DiskSpace>,
    /// Its disks by pools, in place of the two above; empty: all are in the first pool.
    pub disks: Vec<Disk>,
    /// Other hosts that have a copy of its disks: it restarts only where one is. Empty: every
    /// host reaches its disks.
    pub copies_on: Vec<String>,
    /// Whether its disks are on its host's local storage. A migration copies them. Without
    /// `copies_on`, the VM cannot restart on another host.
    pub local_disks: bool,
    /// The average rate at which it writes to its disks. `None` selects the workload's default.
    pub disk_write_rate: Option<ByteRate>,
    /// GPU partitions or whole GPUs that each VM needs.
    pub gpu_parts: u32,
    /// The contact person.
    pub contact: Option<String>,
    /// The names of the plan's [`super::PlacementRule`]s that apply to these VMs.
    pub rules: Vec<String>,
    /// The platform's id of each VM, such as `vm:101`. An empty list or entry is unknown.
    pub ids: Vec<String>,
    /// The only hosts that reach the VM's storage and devices; empty: all. Unlike possible owners, this
    /// is no rule, so a scheduler may not know it.
    pub storage_hosts: Vec<String>,
    /// The measured CPU load of each VM; `None`: the cluster's average for its vCPUs.
    pub cpu_load: Option<Megahertz>,
}

/// Assigned memory of a VM.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, Hash)]
pub enum VmMemory {
    /// A fixed amount.
    Static(Memory),
    /// Between a minimum and a maximum, as the guest needs it.
    Dynamic {
        /// Memory needed to start.
        startup: Memory,
        /// Memory that the VM never falls below while it runs.
        minimum: Memory,
        /// Memory that the VM never exceeds.
        maximum: Memory,
        /// Memory assigned now, if known.
        assigned: Option<Memory>,
    },
}

impl VmMemory {
    /// What is assigned now: a running VM never has less than its minimum; unknown: what it starts with.
    pub fn assigned(self) -> Memory {
        match self {
            VmMemory::Static(memory) => memory,
            VmMemory::Dynamic {
                startup,
                minimum,
                assigned,
                ..
            } => assigned.unwrap_or(startup).max(minimum),
        }
    }
}

/// Whether a VM runs.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, Serialize, Deserialize, Hash)]
pub enum Power {
    /// Running.
    #[default]
    Running,
    /// Stopped, saved or suspended: occupies no memory unless the policy counts it.
    Stopped,
}

/// Restart priority, highest first.
#[derive(
    Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Default, Serialize, Deserialize,
)]
pub enum Priority {
    /// Restarts before all other VMs.
    High,
    /// The usual.
    #[default]
    Medium,
    /// Restarts after all other VMs.
    Low,
    /// Not started automatically.
    NoAutoStart,
}

/// What a VM does with its memory, and how long it takes to start.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, Serialize, Deserialize, Hash)]
pub struct Workload {
    /// A named profile with typical values; the fields below override it.
    pub profile: WorkloadProfile,
    /// Rate at which distinct bytes of memory change.
    pub dirty_rate: Option<ByteRate>,
    /// Writable working set: the memory that is rewritten continually.
    pub working_set: Option<Memory>,
    /// The order of its writes.
    pub pattern: Option<WritePattern>,
    /// Seconds from power-on until the application answers.
    pub boot_seconds: Option<u32>,
}

/// The order in which a guest writes to its working set.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum WritePattern {
    /// One page after another: the most distinct memory for its rate.
    Sequential,
    /// Any page, each as likely as the others.
    Random,
    /// Few pages again and again, many rarely: databases.
    Skewed,
}

/// Typical workloads.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Default, Serialize, Deserialize)]
pub enum WorkloadProfile {
    /// A guest that changes hardly any memory.
    Idle,
    /// Web or application server.
    #[default]
    General,
    /// File server.
    FileServer,
    /// Database, mostly reading.
    DatabaseRead,
    /// Database, writing heavily.
    DatabaseWrite,
    /// In-memory cache.
    Cache,
}

impl VmGroup {
    /// One running, highly available VM with fixed memory.
    pub fn new(name: &str, memory: Memory, vcpus: u32) -> VmGroup {
        VmGroup {
            name: name.to_owned(),
            count: 1,
            memory: VmMemory::Static(memory),
            memory_in_use: None,
            vcpus,
            cpu_reservation: Megahertz::default(),
            memory_reservation: Memory::ZERO,
            highly_available: true,
            power: Power::Running,
            priority: Priority::Medium,
            current_hosts: Vec::new(),
            possible_owners: Vec::new(),
            preferred_owners: Vec::new(),
            anti_affinity: None,
            anti_affinity_by: FailureUnit::Host,
            affinity: None,
            affinity_by: FailureUnit::Host,
            host_bound: false,
            restarts_to_move: false,
            migration_timeout_seconds: None,
            workload: Workload::default(),
            disk: None,
            disk_used: None,
            disks: Vec::new(),
            copies_on: Vec::new(),
            local_disks: false,
            disk_write_rate: None,
            gpu_parts: 0,
            contact: None,
            rules: Vec::new(),
            ids: Vec::new(),
            storage_hosts: Vec::new(),
            cpu_load: None,
        }
    }

    /// Whether a host failure restarts this VM. It must be highly available, start automatically,
    /// and depend on nothing that only its host has.
    pub fn restarts(&self) -> bool {
        let needs_its_host = self.host_bound || self.has_only_local_disks();
        self.highly_available && !needs_its_host && self.priority != Priority::NoAutoStart
    }

    /// Whether only the VM's HA settings keep it from restarting.
    pub fn could_restart(&self) -> bool {
        !self.restarts() && !self.is_bound() && !self.has_only_local_disks()
    }

    /// Whether its disks are local and have no replica.
    pub fn has_only_local_disks(&self) -> bool {
        self.local_disks && self.copies_on.is_empty()
    }

    /// Binds the VM to its host, because no other host has its storage, a network or a device.
    #[doc(hidden)]
    pub fn bind_by_access(&mut self) {
        if !self.host_bound && self.current_hosts.len() == 1 {
            self.host_bound = true;
            self.storage_hosts.clone_from(&self.current_hosts);
        }
    }

    /// Whether the VM is bound only until other hosts get its storage, networks and devices.
    #[doc(hidden)]
    pub fn is_bound_by_access(&self) -> bool {
        self.host_bound && !self.storage_hosts.is_empty()
    }

    /// Reverses [`VmGroup::bind_by_access`].
    #[doc(hidden)]
    pub fn share_access(&mut self) {
        if self.is_bound_by_access() {
            self.host_bound = false;
            self.storage_hosts.clear();
        }
    }

    /// Whether this VM can run on no other host than the one it is on, so that it never moves.
    pub fn is_bound(&self) -> bool {
        let is_there = |only: &String| self.current_hosts.iter().all(|host| host == only);
        self.host_bound || matches!(&*self.usable_hosts(), [only] if is_there(only))
    }

    /// The possible owners that reach the VM's storage; empty: all hosts. If none does, the storage decides.
    #[doc(hidden)]
    pub fn usable_hosts(&self) -> Cow<'_, [String]> {
        if self.storage_hosts.is_empty() {
            return Cow::Borrowed(&self.possible_owners);
        }
        let mut both = self.possible_owners.clone();
        both.retain(|host| self.storage_hosts.contains(host));
        if both.is_empty() {
            Cow::Borrowed(&self.storage_hosts)
        } else {
            Cow::Owned(both)
        }
    }

    /// The name of its affinity group, if that must share no more than such a place.
    pub fn together_by(&self, by: FailureUnit) -> Option<&str> {
        let name = self.affinity.as_deref();
        name.filter(|_| self.affinity_by == by)
    }

    /// The platform's id of member `index`, if known.
    pub fn id(&self, index: u32) -> Option<&str> {
        let id = self.ids.get(index as usize);
        id.map(String::as_str).filter(|id| !id.is_empty())
    }

    /// The host that member `index` runs on now, if known.
    pub fn current_host(&self, index: u32) -> Option<&str> {
        let entry = match self.current_hosts.as_slice() {
            [all] => Some(all),
            each => each.get(index as usize),
        };
        entry.map(String::as_str).filter(|name| !name.is_empty())
    }
}
