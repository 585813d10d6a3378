//! Maps header words to column meanings.
//!
//! The words are those that `column_header` extracts from a header, in any order. Tool-specific
//! headers are defined with the tool's format.

use Column::*;

/// The meaning of a column.
///
/// The names of the variants that export formats use appear in the generated
/// `docs/reference/import-formats.md`.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Column {
    Name,
    Count,
    Memory,
    Cluster,
    /// The parent of a host: its cluster, or a folder.
    Parent,
    Datacenter,
    /// The vCenter that a row was exported from, or the id of its cluster.
    Source,
    Cores,
    /// A host's CPUs, which are sockets if the cores per socket are known, and cores otherwise.
    Cpus,
    Threads,
    /// A host's CPU generation or model.
    Processor,
    /// The CPU generation that VMs see instead (the EVC mode).
    SeenProcessor,
    Clock,
    Reserve,
    /// The memory that a host offers to VMs, beside its installed memory.
    UsableMemory,
    /// A host's quorum votes.
    Votes,
    /// The most VMs on a host.
    MaxVms,
    /// The cores that a host keeps for itself.
    ReservedCores,
    /// The GPUs of a host or a VM, as a number or a model.
    Gpus,
    /// Whether a host's memory includes a tier that is slower than DRAM.
    MemoryTiering,
    FaultDomain,
    Site,
    HostState,
    /// Whether a host is in maintenance mode.
    Maintenance,
    /// A failover cluster's node state code.
    NodeState,
    /// PowerCLI's host state code.
    ConnectionState,
    /// SCVMM's host state code.
    CommunicationState,
    /// Whether a host responds.
    Live,
    /// The state of a host in a generic table.
    ReportedState,
    /// A free-text note, which may mark a host as out of service.
    Note,
    /// The status of a component or aspect of a host, which may mark it as out of service.
    Condition,
    /// The date on which a host went out of service.
    OutOfServiceSince,
    /// An additional state column, which may mark a host as out of service.
    OtherState,
    /// The conditions of a Kubernetes node.
    NodeConditions,
    /// Whether a host is in no cluster, regardless of its parent folder.
    StandAlone,
    /// OpenNebula's host state code.
    NebulaHost,
    /// OpenNebula's VM state code.
    NebulaVm,
    /// A host's CPU capacity in percent, at 100 per thread.
    CpuPercent,
    /// The path of a VM's files, such as `[datastore1] web/web.vmx`.
    Path,
    /// The number of hosts that reach a datastore, or that belong to a cluster.
    HostCount,
    /// Whether a datastore is shared between hosts.
    Shared,
    /// The content types of a datastore, such as `images`.
    Content,
    /// A VM's flavor or instance type, which another table defines.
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
    /// The other VMs that must not share a host with this VM.
    NotWith,
    Affinity,
    Power,
    MemoryInUse,
    /// A VM's provisioned disk space.
    Disk,
    DiskUsed,
    /// The size of a VM's first disk, from a tool that omits the others.
    FirstDisk,
    MemoryReservation,
    CpuReservation,
    PossibleOwners,
    PreferredOwners,
    HostBound,
    /// The guest type: VM or container.
    Container,
    Template,
    /// The person responsible for a VM.
    Contact,
    DirtyRate,
    /// The unit of the amounts in the same row.
    Unit,
    /// The id by which other tables refer to the VM or host.
    Id,
    /// A VM's ID on its platform, in a generic table. No other table refers to it.
    VmId,
    /// Clock of all cores together.
    TotalClock,
    ThreadsPerCore,
    Sockets,
    CoresPerSocket,
    /// Whether dynamic memory is enabled. The next four variants are its sizes.
    Dynamic,
    Startup,
    Minimum,
    Maximum,
    Assigned,
    /// PowerCLI's power state code.
    PowerCli,
    /// SCVMM's power state code.
    PowerScvmm,
    /// The HA state, which is empty for a VM that HA does not manage.
    HaState,
    /// The type of a failover cluster group, such as a VM or a disk.
    GroupKind,
    /// Whether vSphere HA currently protects a VM.
    Protected,
    /// Whether a VM is a platform agent, which is bound to its host.
    Agent,
    /// Whether a fault-tolerant VM is the primary or the secondary.
    FaultToleranceRole,
    /// Whether a rule is active, or whether a host accepts VMs.
    Enabled,
    /// Whether a DRS rule specifies affinity rather than anti-affinity.
    KeepTogether,
    RuleType,
    /// The members of a rule or group.
    Members,
    RuleHosts,
    /// The host group that a rule names.
    HostGroup,
    /// Whether a rule's VMs may run only on its hosts.
    Strict,
    /// How many members of an anti-affinity group may share a host.
    MostPerHost,
    /// Whether a rule is off.
    Disabled,
    /// A cluster's quorum witness.
    Witness,
    /// Whether HA is enabled for a cluster. The following variants are vCenter's admission control
    /// values.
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
    /// Whether only host tables have this column.
    pub(crate) fn is_host_only(self) -> bool {
        matches!(
            self,
            Column::Cores | Column::Cpus | Column::Threads | Column::HostState | Column::OtherState
        )
    }

    /// Whether the column is the memory or disk size of a host or VM.
    pub(crate) fn is_size(self) -> bool {
        matches!(self, Column::Memory | Column::Startup | Column::Assigned) || self.is_disk()
    }

    pub(crate) fn is_disk(self) -> bool {
        matches!(self, Column::Disk | Column::DiskUsed | Column::FirstDisk)
    }

    /// Whether the values are in bytes or a multiple of bytes, which includes disk sizes.
    pub(crate) fn is_memory(self) -> bool {
        self.is_size()
            || matches!(
                self,
                Column::Reserve
                    | Column::UsableMemory
                    | Column::MemoryInUse
                    | Column::MemoryReservation
                    | Column::Minimum
                    | Column::Maximum
                    | Column::SlotMemory
            )
    }

    /// Whether the values are sizes, frequencies or rates, whose unit may be omitted.
    pub(crate) fn is_quantity(self) -> bool {
        self.is_memory()
            || matches!(self, Column::Clock | Column::CpuReservation | Column::DirtyRate)
    }

    /// Whether the values are yes or no.
    pub(crate) fn is_boolean(self) -> bool {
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

    /// Whether the values are numbers, including counts.
    pub(crate) fn is_numeric(self) -> bool {
        self.is_quantity()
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
                    | Column::Votes
                    | Column::MaxVms
                    | Column::ReservedCores
                    | Column::Gpus
            )
    }
}

/// Column meanings, each with its comma-separated headers in order of preference.
///
/// A header is a phrase of [normalized words](crate::headers::column_header) for a generic table,
/// or a key for a tool's format.
pub(crate) type ColumnPatterns = &'static [(Column, &'static str)];

/// Splits a comma-separated text such as `memory, host memory`.
pub(crate) fn split_commas(text: &str) -> impl Iterator<Item = &str> {
    text.split([',']).map(str::trim_ascii)
}

/// Headers for the name in a host table, or for the current host in a VM table.
pub(crate) const HOST_NAMES: &str = "host, host name, server host";
pub(crate) const VM_NAMES: &str = "vm, vm name, server vm";
/// Headers for a host name or a VM name, depending on the other headers.
pub(crate) const SERVER_NAMES: &str = "server, server name";

pub(crate) const HOST_COLUMNS: ColumnPatterns = &[
    (Name, "host, host name, server host, name"),
    (Count, "count, host count"),
    (
        Memory,
        "host memory per, memory per server, memory, host memory, configured memory, maximum memory, current \
             memory, old memory, memory used per maximum, memory used per",
    ),
    (Cores, "core host per, core, cpu core, core host, core per thread"),
    (Cpus, "cpu, cpu host, cpu model, cpu type"),
    (Threads, "thread, thread host, cpu maximum"),
    (Sockets, "socket"),
    (CoresPerSocket, "core per socket, core per cpu"),
    (ThreadsPerCore, "thread per core"),
    (Clock, "clock, cpu clock, clock core"),
    (Reserve, "reserved, host reserved, memory reserved, host memory reserved, host overhead"),
    (ReservedCores, "core reserved, core host reserved, cpu core reserved"),
    (MaxVms, "maximum vm count, maximum vm, maximum vm count host per"),
    (Votes, "vote"),
    (Site, "site"),
    (FaultDomain, "faultdomain, faultdomain name, rack, site, chassis, zone"),
    (ReportedState, "connection state, host state, state, power state"),
    (Maintenance, "maintenance, maintenance state, host maintenance, host maintenance state"),
    (Enabled, "enabled, host enabled"),
    (Live, "live, host live, live metrics"),
    (Cluster, "cluster, cluster name, cluster parent, cluster id"),
    (Datacenter, "datacenter, datacenter name"),
    (Source, "source"),
    (Unit, "unit"),
    (Processor, "cpu model, cpu type, cpu, cpu host"),
    (SeenProcessor, "evc"),
];

pub(crate) const VM_COLUMNS: ColumnPatterns = &[
    (Name, "vm, vm name, server vm, name"),
    (Count, "count, vm count"),
    (
        Memory,
        "memory per vm, memory per server, memory, vm memory, configured memory, maximum memory, current memory, \
             new memory, planned memory, memory used per maximum, memory used per, \
             memory used per configured, memory used per assigned",
    ),
    (Assigned, "assigned memory"),
    (Startup, "startup memory"),
    (Minimum, "minimum memory"),
    (Maximum, "maximum memory"),
    (MemoryInUse, "memory used, memory used vm, host memory used"),
    (Disk, "configured disk, disk, disk vm, assigned disk, maximum disk"),
    (DiskUsed, "disk used, disk used vm"),
    (
        Vcpus,
        "per vcpu vm, cpu per vm, vcpu, vcpu vm, configured vcpu, assigned vcpu, cpu, cpu vm, \
             configured cpu, assigned cpu, cpu maximum, core, core vm, current vcpu, cpu current, \
             new vcpu, cpu new, planned vcpu, cpu planned, thread, thread vm, cpu vcpu",
    ),
    (Sockets, "socket"),
    (CoresPerSocket, "core per socket, core per cpu, core per vcpu"),
    (ThreadsPerCore, "thread per core"),
    (
        CurrentHost,
        "current host, on, host on, current host name, host name on, host, host name, server \
             host, parent",
    ),
    (Priority, "priority, priority restart, ha priority, ha priority restart"),
    (HighlyAvailable, "ha, enabled ha"),
    (AntiAffinity, "apart"),
    (NotWith, "notwith"),
    (Affinity, "together"),
    (Power, "power state, power, state, state vm, running, power state vm, power vm"),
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

/// Headers other than the name that identify a VM table.
pub(crate) const ONLY_VMS: &str = "\
    vcpu, priority, priority restart, ha, ha priority, ha priority restart, apart, power state, \
    current host, on";
/// Headers other than the name that identify a host table.
pub(crate) const ONLY_HOSTS: &str =
    "core, thread, clock, cpu clock, maintenance, rack, faultdomain, socket, vm count";

/// The columns that the user can map, each with its key and label.
pub(crate) const CHOICES: &[(Column, &str, &str)] = &[
    (Name, "name", "Name"),
    (Count, "count", "Count"),
    (Memory, "memory", "Memory"),
    (MemoryInUse, "memory-in-use", "Memory in use"),
    (MemoryReservation, "memory-reservation", "Memory reservation"),
    (Disk, "disk", "Disks"),
    (DiskUsed, "disk-used", "Used disk space"),
    (Vcpus, "vcpus", "vCPUs"),
    (CpuReservation, "cpu-reservation", "CPU reservation"),
    (Cores, "cores", "Cores"),
    (Threads, "threads", "Threads"),
    (Clock, "clock", "Core clock speed"),
    (Reserve, "reserve", "Host's own memory"),
    (FaultDomain, "fault-domain", "Fault domain"),
    (Site, "site", "Site"),
    (ReportedState, "host-state", "Host state"),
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
    (VmId, "vm-id", "VM ID"),
];

/// The columns that contain the power state of a VM.
pub(crate) const POWER_COLUMNS: &[Column] = &[Power, PowerCli, PowerScvmm, NebulaVm];
