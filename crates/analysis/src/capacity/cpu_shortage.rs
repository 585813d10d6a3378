//! Finds a CPU load that exceeds the capacity of the hosts.

use headroom_assess::assess::Assessment;
use headroom_assess::assess::checks::CheckState;
use headroom_assess::assess::checks::cpu::{lacks_cores, load_and_capacity};
use headroom_model::model::{CheckKind, Plan};
use headroom_solver::cluster::{Cluster, HostIndex};

/// A CPU load above the capacity of all hosts in service.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct CpuShortage {
    /// The load in MHz.
    pub load: u64,
    /// The capacity in MHz.
    pub capacity: u64,
}

impl CpuShortage {
    /// The shortage before any failure.
    pub fn find(plan: &Plan, cluster: &Cluster) -> Option<CpuShortage> {
        CpuShortage::without(plan, cluster, &[])
    }

    /// The shortage while these hosts are drained.
    pub(crate) fn without(
        plan: &Plan,
        cluster: &Cluster,
        drained: &[HostIndex],
    ) -> Option<CpuShortage> {
        let load = load_and_capacity(plan, cluster)?.0.mhz();
        let hosts = cluster.hosts_in_service().filter(|host| !drained.contains(host));
        let capacity = hosts
            .map(|host| &plan.hosts[cluster.host(host).group])
            .map(|host| host.clock.times(plan.cores_for_vms(host).into()).mhz())
            .fold(0, u64::saturating_add);
        (capacity > 0 && load > capacity).then_some(CpuShortage { load, capacity })
    }

    /// Whether the load is a larger multiple of the capacity.
    pub(crate) fn exceeds(self, other: CpuShortage) -> bool {
        u128::from(self.load) * u128::from(other.capacity)
            > u128::from(other.load) * u128::from(self.capacity)
    }
}

/// Whether the cluster lacks CPU capacity for its target. A measured overload counts too, although
/// it leaves the CPU check unconfirmed.
pub fn lacks_cpu(plan: &Plan, assessment: &Assessment) -> bool {
    lacks_cores(plan, &assessment.cluster)
        || assessment.uncounted_summary().state(CheckKind::Cpu) == CheckState::Fail
}
