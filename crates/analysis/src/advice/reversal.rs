//! Finds the moves that the cluster manager would refuse or reverse.

use headroom_assess::assess::Assessment;
use headroom_solver::cluster::{Cluster, VmIndex};

use super::moves::{Move, MoveMethod};

/// The moved VMs whose failback must be turned off, because Proxmox VE would move them again.
pub fn failing_back(cluster: &Cluster, moves: &[Move]) -> Vec<VmIndex> {
    moved_vms(cluster, moves, |vm, step| cluster.fails_back(vm, step.from, step.to))
}

/// The moved VMs that Pacemaker would not leave on their hosts in `after`. The VMs of a host that
/// leaves service are excluded, because the script holds them with constraints.
pub fn displaced_again(cluster: &Cluster, moves: &[Move], after: &Assessment) -> Vec<VmIndex> {
    let Some(effect) = after.simulator.immediate_effect(&after.cluster, &after.placement) else {
        return Vec::new();
    };
    moved_vms(cluster, moves, |vm, step| {
        cluster.host(step.from).in_service && effect.displaced.iter().any(|(other, _)| *other == vm)
    })
}

fn moved_vms(
    cluster: &Cluster,
    moves: &[Move],
    is_selected: impl Fn(VmIndex, &Move) -> bool,
) -> Vec<VmIndex> {
    let mut vms = Vec::new();
    for step in moves.iter().filter(|step| step.time.way != MoveMethod::Start) {
        for vm in &cluster.unit(step.unit).vms {
            if is_selected(*vm, step) && !vms.contains(vm) {
                vms.push(*vm);
            }
        }
    }
    vms
}
