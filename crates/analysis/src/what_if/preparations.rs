//! Applies the steps before a what-if's moves to the plan that results from them.

use std::collections::BTreeMap;

use headroom_migration::mobility::Preparation;
use headroom_model::edit::devices;
use headroom_model::model::Plan;
use headroom_solver::cluster::Cluster;

use crate::advice::moves::{Move, prepared_vms};

/// Removes the devices that these moves need to be removed, with the findings about them. `cluster`
/// has the first VM groups of the plan.
pub(super) fn apply(plan: &mut Plan, cluster: &Cluster, moves: &[Move]) {
    for (preparation, vms) in prepared_vms(cluster, moves) {
        let mut prepared: BTreeMap<usize, u32> = BTreeMap::new();
        for vm in vms {
            *prepared.entry(cluster.vms[vm].group).or_default() += 1;
        }
        // A group keeps a device while any of its members has it.
        prepared.retain(|group, members| *members == plan.vms[*group].count);
        let groups = Vec::from_iter(prepared.into_keys());
        match preparation {
            Preparation::EjectImage => devices::eject_images(plan, &groups),
            Preparation::DisconnectDevice => devices::disconnect_devices(plan, &groups),
            Preparation::ShareMount => devices::share_mounts(plan, &groups),
            Preparation::CopyCertificates => devices::copy_certificates(plan),
            Preparation::CheckCpu(_)
            | Preparation::CheckCpuMode(_)
            | Preparation::DeleteSnapshots
            | Preparation::UpdateTarget => {}
        }
    }
}
