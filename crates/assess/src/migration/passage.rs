//! Decides how a VM gets from one given host to another, which also depends on their CPUs.

use headroom_migration::VmTimes;
use headroom_migration::mobility::{Mobility, MoveKind, Preparation, QuickReason, ShutdownReason};
use headroom_model::base::words::list;
use headroom_model::model::{AccessLimits, Plan};
use headroom_solver::cluster::{Cluster, CpuFit, HostIndex, VmIndex};

/// How a VM gets from one host to another.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Passage {
    /// The method, with its reason if it is not live.
    pub kind: MoveKind,
    /// Whether its local disks are copied too.
    pub copies_disks: bool,
    /// Whether it stops, and must be shut down from inside the guest.
    pub needs_manual_shutdown: bool,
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
    let kind = match cluster.cpu_fit(vm, from, to) {
        CpuFit::Incompatible => MoveKind::ShutDown(ShutdownReason::Unlike),
        _ => Mobility::new(group, plan.platform).managed_as(plan).kind(&times[position]),
    };
    let stops = matches!(kind, MoveKind::Quick(QuickReason::Restart) | MoveKind::ShutDown(_));
    Passage {
        kind,
        needs_manual_shutdown: stops && group.limited_by.manual_shutdown,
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
    let member = &cluster.vms[vm];
    let has = |fact: fn(&AccessLimits) -> bool| cluster.move_limits(vm).is_some_and(fact);
    let has_snapshot = has(|limits| limits.local_snapshot);
    let has_tpm = has(|limits| limits.needs_certificates);
    let has_device = has(|limits| !limits.connected_devices.is_empty());
    let (fit, mode) = (cluster.cpu_fit(vm, from, to), cluster.cpu_mode());
    let steps = [
        (Preparation::EjectImage, member.has_local_image),
        (Preparation::CheckCpu(mode), fit == CpuFit::NeedsCheck),
        (Preparation::CheckCpuMode(mode), fit == CpuFit::NeedsMode),
        (Preparation::DeleteSnapshots, member.moves_running && has_snapshot),
        (Preparation::UpdateTarget, member.moves_running && cluster.has_older_software(to, from)),
        (Preparation::CopyCertificates, !member.is_stopped && has_tpm),
        (Preparation::DisconnectDevice, member.moves_running && has_device),
        (Preparation::ShareMount, has(|limits| limits.bind_mount)),
    ];
    steps.into_iter().filter_map(|(step, is_needed)| is_needed.then_some(step)).collect()
}

/// What a preparation acts on. That is the VM with this name, or some of its devices.
pub fn subject(cluster: &Cluster, step: Preparation, vm: VmIndex, name: String) -> String {
    let Some(limits) = cluster.move_limits(vm).filter(|_| step == Preparation::DisconnectDevice)
    else {
        return name;
    };
    // A plan without names has numbers instead.
    let labels = limits.connected_devices.iter().map(|label| match label.parse::<u32>() {
        Ok(number) => format!("device {number}"),
        Err(_) => label.clone(),
    });
    format!("{} of {name}", list(labels, usize::MAX))
}
