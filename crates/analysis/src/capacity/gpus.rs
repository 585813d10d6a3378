//! The sum of the GPUs, which must suffice after the target failures.

use headroom_assess::assess::checks::Summary;
use headroom_assess::assess::checks::cpu::min_remaining;
use headroom_model::model::Plan;
use headroom_solver::cluster::{Cluster, Dimension};

/// The GPUs or GPU partitions that the VMs need, and the fewest that remain after the failures.
pub fn gpus_needed_and_left(plan: &Plan, cluster: &Cluster) -> (u64, u64) {
    let needed = cluster
        .unit_indices()
        .map(|unit| cluster.kind_of(unit).running.demand[Dimension::GpuParts]);
    (
        needed.sum::<i64>() as u64,
        min_remaining(plan, cluster, |host| host.gpu_parts.unwrap_or(0).into()),
    )
}

/// Whether GPUs are short, in total or for a VM that the verdict names.
pub fn lacks_gpus(plan: &Plan, cluster: &Cluster, summary: &Summary) -> bool {
    let (needed, left) = gpus_needed_and_left(plan, cluster);
    let mut vms = summary.concerns().filter_map(|check| check.vm.as_ref());
    needed > left || vms.any(|vm| vm.lacks == Some(Dimension::GpuParts))
}
