//! The solver's input: a validated plan, converted to integers.

pub use headroom_solver::cluster::{
    AfterFailure, Ballot, Claim, Cluster, Dimension, ExclusionGroup, FailureOrder, FailureUnit,
    FreeCapacity, Holder, Host, HostIndex, HostSet, Kind, KindIndex, Location, Placement, Planned,
    PlatformLimit, Priority, Size, SoftAffinity, SplitAffinityGroup, Storage, Unit, UnitIndex, Vm,
    VmIndex, Voters, VotingUnit,
};

#[doc(hidden)]
pub use headroom_solver::cluster::{
    Clash, FreeCapacity as Rooms, Location as Stands, PlanRules, Rule, SplitAffinityGroup as Apart,
    probe_vm, second_probe_vm,
};

/// Calculates the demand of a VM and the capacity of a host.
pub mod sizing {
    pub use headroom_solver::cluster::sizing::{
        MemoryBreakdown, consumed_memory, explain_host_memory, host_capacity, is_counted,
        memory_breakdown, restart_demand, restart_memory, running_memory, vm_demand, vm_overhead,
    };

    #[doc(hidden)]
    pub use headroom_solver::cluster::sizing::{
        MemoryBreakdown as HostRoom, explain_host_memory as explain_host_room,
        is_counted as counts, memory_breakdown as host_room, reservation_surcharge,
        reservation_surcharge as never_promised_twice,
    };
}
