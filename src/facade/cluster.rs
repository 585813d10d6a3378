//! The solver's input: a validated plan, converted to integers.

pub use headroom_solver::cluster::{
    AfterFailure, Apart, Ballot, Claim, Cluster, Dimension, ExclusionGroup, FailureOrder,
    FailureUnit, Holder, Host, HostIndex, HostSet, Kind, KindIndex, Placement, Planned,
    PlatformLimit, Priority, Rooms, Size, SoftAffinity, Stands, Storage, Unit, UnitIndex, Vm,
    VmIndex, Voters, VotingUnit,
};

#[doc(hidden)]
pub use headroom_solver::cluster::{Clash, PlanRules, Rule, probe_vm, second_probe_vm};

/// Calculates the demand of a VM and the capacity of a host.
pub mod sizing {
    pub use headroom_solver::cluster::sizing::{
        HostRoom, consumed_memory, counts, explain_host_room, host_capacity, host_room,
        restart_demand, restart_memory, running_memory, vm_demand, vm_overhead,
    };

    #[doc(hidden)]
    pub use headroom_solver::cluster::sizing::never_promised_twice;
}
