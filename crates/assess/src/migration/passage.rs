//! Decides how a VM gets from one given host to another, which also depends on their CPUs.

use headroom_migration::VmTimes;
use headroom_migration::mobility::{Mobility, MoveKind, Preparation, ShutdownReason};
use headroom_model::model::Plan;
use headroom_solver::cluster::{Cluster, CpuFit, HostIndex, VmIndex};

/// How a VM gets from one host to another.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct Passage {
    /// The method, with its reason if it is not live.
    pub kind: MoveKind,
    /// Whether its local disks are copied too.
    pub copies_disks: bool,
    /// The steps that come first.
    pub preparations: Vec<Preparation>,
}

/// How a VM gets from one host to another. `times` has an entry for each VM group.
pub fn passage(
    plan: &Plan,
    cluster: &Cluster,
    times: &[VmTimes],
    (vm, from, to): (VmIndex, HostIndex, HostIndex),
) -> Passage {
    let position = cluster.vms[vm].group;
    let group = &plan.vms[position];
    Passage {
        kind: match cluster.cpu_fit(vm, from, to) {
            CpuFit::Incompatible => MoveKind::ShutDown(ShutdownReason::Unlike),
            _ => Mobility::new(group).kind(&times[position]),
        },
        copies_disks: group.has_only_local_disks(),
        preparations: preparations(cluster, vm, from, to),
    }
}

/// The [`Passage::preparations`] alone.
pub fn preparations(
    cluster: &Cluster,
    vm: VmIndex,
    from: HostIndex,
    to: HostIndex,
) -> Vec<Preparation> {
    let mut steps = Vec::new();
    if cluster.vms[vm].has_local_image {
        steps.push(Preparation::EjectImage);
    }
    if cluster.cpu_fit(vm, from, to) == CpuFit::NeedsCheck {
        steps.push(Preparation::CheckCpu);
    }
    if cluster.vms[vm].moves_running
        && cluster.move_limits(vm).is_some_and(|limits| limits.local_snapshot)
    {
        steps.push(Preparation::DeleteSnapshots);
    }
    if cluster.vms[vm].moves_running && cluster.has_older_software(to, from) {
        steps.push(Preparation::UpdateTarget);
    }
    steps
}
