//! The plan model.

pub use headroom_model::model::{
    AccessKind, AccessLimits, AfterFailure, CheckKind, ClusterManager, Costs, Disk,
    DynamicMemoryCount, FailoverPolicy, FailureOrder, FailureUnit, HostGroup, HostLabels,
    HostState, ImportNote, InventoryDate, MemoryBasis, MigrationMethod, MigrationNetwork,
    NoteResult, Numbering, Operations, PlacementRule, Plan, Platform, PlatformId, PlatformVersion,
    Pool, PortRole, Ports, Power, Priority, ProbeVm, Protection, QuorumRule, Readiness, Resiliency,
    RuleKind, Scheduler, SearchBudget, Service, SharedDisk, SharedStorage, Shed, StorageKind,
    Takeover, Team, Transport, VmGroup, VmMemory, VmOverhead, Witness, WitnessPlace, Workload,
    WorkloadProfile, WritePattern, fresh_name, member_index, member_name, parse_accepted_risk,
    schedulers_of,
};

#[doc(hidden)]
pub use headroom_model::model::{member_index as member_called, parse_accepted_risk as accepted};

/// Size limits of a plan.
pub mod bounds {
    pub use headroom_model::model::bounds::{
        MAX_CPUS, MAX_HOST_MEMORY, MAX_HOSTS, MAX_POOLS, MAX_SERVICES, MAX_VM_MEMORY, MAX_VMS,
    };

    #[doc(hidden)]
    pub use headroom_model::model::bounds::{
        MAX_CPUS as MOST_CPUS, MAX_HOST_MEMORY as MOST_HOST_MEMORY, MAX_HOSTS as MOST_HOSTS,
        MAX_POOLS as MOST_POOLS, MAX_SERVICES as MOST_SERVICES, MAX_VM_MEMORY as MOST_VM_MEMORY,
        MAX_VMS as MOST_VMS,
    };
}

/// The parts of an imported Pacemaker configuration that hosts, VMs and rules cannot express.
pub mod pacemaker {
    pub use headroom_model::model::pacemaker::{
        Colocation, Configuration, INFINITY, Node, Order, Resource, ResourceKind,
    };
}

/// The table of platform facts, each with its source.
pub mod platform {
    pub use headroom_model::model::platform::{
        DeploymentHostLimits, Details, Fact, Failover, Heartbeats, HostReserve, Isolation,
        LicensedCores, LimitSteps, LiveOverhead, MigrationLoop, MoveTool, OverheadFormula,
        Platform, PlatformId, RaiseCondition, RisingLimit, RunningVcpus, SavedState, Sizes,
        StopRule, Streams, TransferCommand, Tunnel,
    };

    #[doc(hidden)]
    pub use headroom_model::model::platform::{
        DeploymentHostLimits as OtherKinds, LimitSteps as Steps, LiveOverhead as LiveFixed,
        RaiseCondition as Each, RisingLimit as Rising, TransferCommand as Arrival,
    };
}
