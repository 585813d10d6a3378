//! Maps header words to column meanings.
//!
//! The words are those that `titles` extracts from a header, in any order. Tool-specific headers are
//! defined with the tool's format.

use Column::*;

/// What a column holds.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Column {
    Name,
    Count,
    Memory,
    Cluster,
    /// The parent of a host: its cluster, or a folder.
    Parent,
    Datacenter,
    /// The vCenter that a row was read from, or the number of its cluster.
    Source,
    Cores,
    /// CPUs of a host: its sockets, where the cores of each are known, and its cores otherwise.
    Cpus,
    Threads,
    /// The generation of a host's processors, or their model; and the one that VMs see instead, if any.
    Processor,
    SeenProcessor,
    Clock,
    Reserve,
    FaultDomain,
    HostState,
    /// Whether a host is in maintenance mode.
    Maintenance,
    /// The state of a node as failover clusters number it.
    NodeState,
    /// The state of a host as PowerCLI numbers it.
    ConnectionState,
    /// The state of a host as SCVMM numbers it.
    CommunicationState,
    /// Whether a host answers.
    Live,
    /// The state of a host in a generic table.
    SaidState,
    /// A remark about a host, which may say that it is out of service.
    Remark,
    /// How something about a host is, which may say that it is out of service.
    Condition,
    /// The day since when a host is out of service.
    OutSince,
    /// Whatever else may say that a host is out of service.
    OtherState,
    /// The conditions of a node of Kubernetes, and its taints.
    NodeConditions,
    /// Whether a host is in no cluster, whatever its folder is called.
    StandAlone,
    /// The state of a host and that of a VM, as OpenNebula numbers them.
    NebulaHost,
    NebulaVm,
    /// Hundredths of the threads of a host.
    CpuPercent,
    /// Where the disks of a VM are: `[datastore1] web/web.vmx`.
    Path,
    /// How many hosts reach a storage, or whether more than one does; and what it holds.
    HostCount,
    Shared,
    Content,
    /// What a cloud calls the size of a VM, which another table describes.
    SizeName,
    /// The part of a VM's reference that distinguishes VMs with the same name.
    Namespace,
    /// Groups of a VM, each with its kind.
    Groups,
    Vcpus,
    CurrentHost,
    Priority,
    HighlyAvailable,
    AntiAffinity,
    /// The other VMs that a VM is kept apart from.
    NotWith,
    Affinity,
    Power,
    MemoryInUse,
    /// What the disks of a VM may grow to, and what they hold now.
    Disk,
    DiskUsed,
    /// The size of a VM's first disk, where a tool says nothing about others.
    FirstDisk,
    MemoryReservation,
    CpuReservation,
    PossibleOwners,
    PreferredOwners,
    HostBound,
    /// What kind of guest it is: a VM or a container.
    Container,
    Template,
    /// Whom to ask about a VM.
    Contact,
    DirtyRate,
    /// The unit of the amounts in the same row.
    Unit,
    /// What other tables call the same VM or host.
    Id,
    /// Clock of all cores together.
    TotalClock,
    ThreadsPerCore,
    Sockets,
    CoresPerSocket,
    /// Dynamic memory: in force or not, and its amounts.
    Dynamic,
    Startup,
    Minimum,
    Maximum,
    Assigned,
    /// Power states as PowerCLI and as SCVMM number them.
    PowerCli,
    PowerScvmm,
    /// Whether the cluster looks after a VM: a state, empty where it does not.
    HaState,
    /// What a group of a failover cluster is: a VM, or one of its disks.
    GroupKind,
    /// Whether vSphere HA protects a VM at this moment.
    Protected,
    /// Whether a VM is a part of its platform, which stays with its host.
    Agent,
    /// Which of the two copies of a fault-tolerant VM it is.
    FaultToleranceRole,
    /// In force: a rule of DRS; what it says, about which VMs and hosts. Or a host that takes VMs.
    Enabled,
    KeepTogether,
    RuleType,
    Members,
    RuleHosts,
    /// The group of hosts that a rule names, and whether its VMs may run on no others.
    HostGroup,
    Strict,
    /// How many members of an anti-affinity group may share a host.
    MostPerHost,
    /// Whether a rule is off.
    Disabled,
    /// What votes beside the nodes.
    Witness,
    /// What vCenter says about a cluster.
    HaEnabled,
    AdmissionControl,
    FailoverLevel,
    SlotsTotal,
    SlotsUsed,
    SlotsFree,
    SlotClock,
    SlotMemory,
    /// A column that vendor code reads by its key, with `Entry::field`.
    Detail,
}

impl Column {
    /// Whether only lists of hosts have it.
    pub(crate) fn is_of_hosts(self) -> bool {
        matches!(
            self,
            Column::Cores | Column::Cpus | Column::Threads | Column::HostState | Column::OtherState
        )
    }

    /// Whether it says how large a host or a VM is, or its disks.
    pub(crate) fn is_size(self) -> bool {
        matches!(self, Column::Memory | Column::Startup | Column::Assigned) || self.is_disk()
    }

    pub(crate) fn is_disk(self) -> bool {
        matches!(self, Column::Disk | Column::DiskUsed | Column::FirstDisk)
    }

    /// Whether it holds bytes or their multiples.
    pub(crate) fn is_memory(self) -> bool {
        self.is_size()
            || matches!(
                self,
                Column::Reserve
                    | Column::MemoryInUse
                    | Column::MemoryReservation
                    | Column::Minimum
                    | Column::Maximum
                    | Column::SlotMemory
            )
    }

    /// Whether it holds amounts, with a unit or without.
    pub(crate) fn is_number(self) -> bool {
        self.is_memory()
            || matches!(
                self,
                Column::Clock | Column::CpuReservation | Column::DirtyRate
            )
    }

    /// Whether it holds answers to a question.
    pub(crate) fn is_answer(self) -> bool {
        matches!(
            self,
            Column::Enabled
                | Column::Live
                | Column::Maintenance
                | Column::HighlyAvailable
                | Column::HostBound
                | Column::Template
        )
    }

    /// Whether it holds numbers of any kind.
    pub(crate) fn is_figure(self) -> bool {
        self.is_number()
            || matches!(
                self,
                Column::Count
                    | Column::Vcpus
                    | Column::Cores
                    | Column::Cpus
                    | Column::Threads
                    | Column::Sockets
                    | Column::CoresPerSocket
                    | Column::ThreadsPerCore
                    | Column::TotalClock
            )
    }
}

/// Columns, each with its titles in the order of preference: the words of a title that people chose
/// ([`titles`](crate::headers::titles)), or the key of a tool's own.
pub(crate) type Columns = &'static [(Column, &'static str)];

/// The parts of a text such as `memory, host memory`.
pub(crate) fn listed(titles: &str) -> impl Iterator<Item = &str> {
    titles.split([',']).map(str::trim_ascii)
}

/// A host's name in its own list, and where a VM runs in a list of VMs.
pub(crate) const HOST_NAMES: &str = "host, host name, server host";
pub(crate) const VM_NAMES: &str = "vm, vm name, server vm";
/// Headers for a host name or a VM name, depending on the other headers.
pub(crate) const SERVER_NAMES: &str = "server, server name";

pub(crate) const HOST_COLUMNS: Columns = &[
    (Name, "host, host name, server host, name"),
    (Count, "count, host count"),
    (
        Memory,
        "host memory per, memory, host memory, configured memory, maximum memory, current \
             memory, old memory",
    ),
    (
        Cores,
        "core host per, core, cpu core, core host, core per thread",
    ),
    (Cpus, "cpu, cpu host, cpu model, cpu type"),
    (Threads, "thread, thread host, cpu maximum"),
    (Sockets, "socket"),
    (CoresPerSocket, "core per socket, core per cpu"),
    (ThreadsPerCore, "thread per core"),
    (Clock, "clock, cpu clock, clock core"),
    (
        Reserve,
        "reserved, host reserved, memory reserved, host memory reserved, host overhead",
    ),
    (
        FaultDomain,
        "faultdomain, faultdomain name, rack, site, chassis, zone",
    ),
    (
        HostState,
        "connection state, host state, state, power state",
    ),
    (
        Maintenance,
        "maintenance, maintenance state, host maintenance, host maintenance state",
    ),
    (Enabled, "enabled, host enabled"),
    (Live, "live, host live, live metrics"),
    (Cluster, "cluster, cluster name, cluster parent, cluster id"),
    (Datacenter, "datacenter, datacenter name"),
    (Source, "source"),
    (Unit, "unit"),
    (Processor, "cpu model, cpu type, cpu, cpu host"),
    (SeenProcessor, "evc"),
];

pub(crate) const VM_COLUMNS: Columns = &[
    (Name, "vm, vm name, server vm, name"),
    (Count, "count, vm count"),
    (
        Memory,
        "memory per vm, memory, vm memory, configured memory, maximum memory, current memory, \
             new memory, planned memory",
    ),
    (Assigned, "assigned memory"),
    (Startup, "startup memory"),
    (Minimum, "minimum memory"),
    (Maximum, "maximum memory"),
    (MemoryInUse, "memory used, memory used vm"),
    (
        Disk,
        "configured disk, disk, disk vm, assigned disk, maximum disk",
    ),
    (DiskUsed, "disk used, disk used vm"),
    (
        Vcpus,
        "per vcpu vm, cpu per vm, vcpu, vcpu vm, configured vcpu, assigned vcpu, cpu, cpu vm, \
             configured cpu, assigned cpu, cpu maximum, core, core vm, current vcpu, cpu current, \
             new vcpu, cpu new, planned vcpu, cpu planned, thread, thread vm, cpu vcpu",
    ),
    (Sockets, "socket"),
    (
        CoresPerSocket,
        "core per socket, core per cpu, core per vcpu",
    ),
    (
        CurrentHost,
        "current host, on, host on, current host name, host name on, host, host name, server \
             host, parent",
    ),
    (
        Priority,
        "priority, priority restart, ha priority, ha priority restart",
    ),
    (HighlyAvailable, "ha, enabled ha"),
    (AntiAffinity, "apart"),
    (NotWith, "notwith"),
    (Affinity, "together"),
    (
        Power,
        "power state, power, state, state vm, running, power state vm, power vm",
    ),
    (MemoryReservation, "memory reserved"),
    (CpuReservation, "cpu reserved"),
    (PossibleOwners, "possible"),
    (PreferredOwners, "preferred"),
    (HostBound, "bound"),
    (Container, "type, type vm"),
    (Template, "template"),
    (Protected, "protection"),
    (FaultToleranceRole, "copy"),
    (DirtyRate, "dirty"),
    (Contact, "contact"),
    (Cluster, "cluster, cluster name, cluster parent, cluster id"),
    (Datacenter, "datacenter, datacenter name"),
    (Source, "source"),
    (Unit, "unit"),
];

/// Columns that only lists of VMs, or only lists of hosts have, beside their names.
pub(crate) const ONLY_VMS: &str = "\
    vcpu, priority, priority restart, ha, ha priority, ha priority restart, apart, power state, \
    current host, on";
pub(crate) const ONLY_HOSTS: &str =
    "core, thread, clock, cpu clock, maintenance, rack, faultdomain, socket, vm count";

/// The columns that the user can map, each with its key and label.
pub(crate) const CHOICES: &[(Column, &str, &str)] = &[
    (Name, "name", "Name"),
    (Count, "count", "Count"),
    (Memory, "memory", "Memory"),
    (MemoryInUse, "memory-in-use", "Memory in use"),
    (
        MemoryReservation,
        "memory-reservation",
        "Memory reservation",
    ),
    (Disk, "disk", "Disks"),
    (DiskUsed, "disk-used", "Used disk space"),
    (Vcpus, "vcpus", "vCPUs"),
    (CpuReservation, "cpu-reservation", "CPU reservation"),
    (Cores, "cores", "Cores"),
    (Threads, "threads", "Threads"),
    (Clock, "clock", "Core clock speed"),
    (Reserve, "reserve", "Host's own memory"),
    (FaultDomain, "fault-domain", "Fault domain"),
    (HostState, "host-state", "Host state"),
    (CurrentHost, "host", "Current host"),
    (Cluster, "cluster", "Cluster"),
    (Datacenter, "datacenter", "Datacenter"),
    (Source, "source", "vCenter or cluster number"),
    (Power, "power", "Power state"),
    (Priority, "priority", "Restart priority"),
    (HighlyAvailable, "ha", "Highly available"),
    (AntiAffinity, "anti-affinity", "Anti-affinity group"),
    (Affinity, "affinity", "Affinity group"),
    (PossibleOwners, "possible", "Possible owners"),
    (PreferredOwners, "preferred", "Preferred owners"),
    (Contact, "contact", "Contact"),
    (HostBound, "bound", "Bound to its host"),
    (Template, "template", "Template"),
    (DirtyRate, "dirty-rate", "Dirty rate"),
    (Cpus, "cpus", "Host CPUs"),
    (Sockets, "sockets", "Sockets"),
    (CoresPerSocket, "cores-per-socket", "Cores per socket"),
    (ThreadsPerCore, "threads-per-core", "Threads per core"),
    (Maintenance, "maintenance", "In maintenance mode"),
    (Assigned, "assigned-memory", "Assigned memory"),
    (Startup, "startup-memory", "Startup memory"),
];
