//! Counts the vCPUs of a cluster and its physical cores, including those that hosts reserve.

use headroom_model::base::sorting::sort_by;
use headroom_model::model::Plan;
use headroom_model::settings::EffectivePolicy;
use headroom_model::units::Percent;
use headroom_solver::cluster::sizing::is_counted;
use headroom_solver::cluster::{Cluster, HostIndex};

/// The terms of the vCPU-to-core ratio.
#[derive(Debug, Clone, Copy)]
pub struct CoreCounts {
    /// The vCPUs of all counted VMs.
    pub vcpus: u64,
    /// The cores before any failure.
    pub total_cores: u64,
    /// The fewest cores that remain after the target number of failures.
    pub surviving_cores: u64,
}

impl CoreCounts {
    /// Counts the vCPUs and cores of a plan and its cluster.
    pub fn new(plan: &Plan, cluster: &Cluster) -> CoreCounts {
        let policy = EffectivePolicy::from_plan(plan);
        let counted_vms = plan.vms.iter().filter(|vm| is_counted(&policy, vm));
        let vcpus: u64 = counted_vms.map(|vm| u64::from(vm.vcpus) * u64::from(vm.count)).sum();
        let host_cores = |host: &HostIndex| u64::from(plan.hosts[cluster.host(*host).group].cores);
        let units = cluster.failure_units.iter();
        let mut cores: Vec<u64> =
            units.map(|unit| unit.hosts.iter().map(host_cores).sum()).collect();
        sort_by(&mut cores, Ord::cmp);
        let total_cores: u64 = cores.iter().sum();
        // In the worst case, the failure units with the most cores fail.
        let surviving_units = cores.len().saturating_sub(cluster.failures as usize);
        let surviving_cores: u64 = cores.iter().take(surviving_units).sum();
        CoreCounts { vcpus, total_cores, surviving_cores }
    }
}

/// The share of the CPU capacity that a measured load should use at most after the failures.
///
/// Source: kubev2v's migration planner.
pub const CPU_LOAD_TARGET: Percent = Percent::new(80);
