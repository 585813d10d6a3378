//! The likely migration and restart times of a plan's VMs.

use headroom_model::base::Interner;
use headroom_model::model::{Plan, Power};

use crate::precopy::{self, Outcome};
use crate::quick::{Obstacle, Quick};
use crate::unplanned::{Outage, restart};
use crate::vm::{Environment, VmInputs};

/// The migration and restart times of each VM of a group.
///
/// They assume that the VM has the network and the storage to itself. A stopped VM migrates as if
/// it were running.
#[derive(Debug, Clone, Copy, PartialEq)]
pub struct VmTimes {
    /// Quick migration (save, move and restore), or the reason why it is impossible.
    pub quick: Result<Quick, Obstacle>,
    /// Live migration. `None` if the platform or the VM does not support it.
    pub live: Option<Outcome>,
    /// The outage after its host fails, or the reason why it stays down.
    pub unplanned: Result<Outage, StaysDown>,
}

/// The reason why a VM stays down when its host fails.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum StaysDown {
    /// It is not highly available, or not started automatically.
    NotRestarted,
    /// It is stopped already.
    DoesNotRun,
    /// The cluster loses quorum when the host fails, and stops.
    ClusterStops,
    /// The cluster loses quorum or storage, depending on which host fails.
    ClusterMayStop,
    /// No other host both has the capacity for it and may run it.
    NoRoom,
    /// [`StaysDown::NoRoom`] applies to only some VMs of the group.
    SomeNoRoom,
}

impl StaysDown {
    /// A short label for a table cell.
    pub fn label(self) -> &'static str {
        match self {
            StaysDown::NotRestarted => "not restarted",
            StaysDown::DoesNotRun => "stopped",
            StaysDown::ClusterStops => "the cluster stops",
            StaysDown::ClusterMayStop => "the cluster may stop",
            StaysDown::NoRoom => "cannot restart",
            StaysDown::SomeNoRoom => "some cannot restart",
        }
    }
}

/// The times of each VM group, in plan order.
///
/// Groups with equal inputs are computed once, because even a plan with thousands of VMs has few
/// distinct inputs.
///
/// ```
/// use headroom_migration::migration_times;
/// use headroom_migration::precopy::Outcome;
/// # use headroom::model::{HostGroup, Plan, PlatformId, VmGroup};
/// # use headroom::units::Memory;
/// // Three hosts of 64 GiB, twelve VMs of 8 GiB.
/// let mut plan = Plan::empty("Branch office", PlatformId::Proxmox);
/// plan.hosts.push(HostGroup { count: 3, ..HostGroup::new("node", Memory::from_gib(64), 16) });
/// plan.vms.push(VmGroup { count: 12, ..VmGroup::new("vm", Memory::from_gib(8), 2) });
/// let times = migration_times(&plan);
/// let live = times[0].live.as_ref().ok_or("the platform migrates live")?;
/// assert!(matches!(live, Outcome::Converged(_)), "{live:?}");
/// # Ok::<(), &str>(())
/// ```
pub fn migration_times(plan: &Plan) -> Vec<VmTimes> {
    let environment = Environment::from_plan(plan);
    let mut distinct_inputs: Interner<(VmInputs, bool)> = Interner::default();
    let mut cached_times: Vec<VmTimes> = Vec::new();
    let mut group_times = Vec::with_capacity(plan.vms.len());
    for group in &plan.vms {
        let vm = VmInputs::from_group(group, plan.platform);
        let (index, is_new) = distinct_inputs.insert_full((vm, group.gpu_parts > 0));
        if is_new {
            cached_times.push(vm_times(&environment.for_vm(plan, group), &vm));
        }
        let mut times = cached_times[index];
        if group.power != Power::Running && times.unplanned.is_ok() {
            times.unplanned = Err(StaysDown::DoesNotRun);
        }
        group_times.push(times);
    }
    group_times
}

pub(crate) fn vm_times(environment: &Environment, vm: &VmInputs) -> VmTimes {
    VmTimes {
        quick: environment.quick(vm),
        live: environment.live(vm).map(|live| precopy::outcome(&live)),
        unplanned: vm
            .restarts
            .then(|| restart(environment.detection, vm.boot))
            .ok_or(StaysDown::NotRestarted),
    }
}
