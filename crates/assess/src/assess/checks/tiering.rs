//! Memory tiering: the capacity check is unconfirmed unless the VMs fit in DRAM.
//!
//! A host with tiering reports DRAM and NVMe as one amount. Half of it is assumed to be DRAM, which is
//! the default of vSphere 9 (`Mem.TierNvmePct` is 100). The comparison covers the cluster's totals after
//! the worst failure and its largest VM, and not the load of each host.

use headroom_model::model::{CheckKind, HostGroup, Plan};
use headroom_model::settings::EffectivePolicy;
use headroom_model::units::Memory;
use headroom_solver::cluster::sizing::memory_breakdown;
use headroom_solver::cluster::{Cluster, Dimension};

use super::cpu::min_remaining;
use super::words::failures_clause;
use super::{Check, CheckState};

/// A demand for memory, and the DRAM that is available for it.
#[derive(Clone, Copy)]
struct Dram {
    needed: Memory,
    available: Memory,
}

impl Dram {
    fn margin_kib(self) -> i64 {
        let [available, needed] = [self.available, self.needed]
            .map(|memory| i64::try_from(memory.kib()).unwrap_or(i64::MAX));
        available - needed
    }
}

/// The DRAM for all VMs together, and for the largest on the smallest host with tiering. `None`
/// without tiering.
fn measure(plan: &Plan, cluster: &Cluster) -> Option<(Dram, Dram)> {
    let note = plan.import_notes.iter().find(|note| note.limits_to_dram())?;
    let policy = EffectivePolicy::from_plan(plan);
    let has_tiering = |host: &HostGroup| {
        note.hosts.is_empty() || note.hosts.iter().any(|name| host.member(name).is_some())
    };
    let dram_kib = |host: &HostGroup| {
        let nvme = if has_tiering(host) { host.memory.kib() / 2 } else { 0 };
        memory_breakdown(plan, &policy, host).usable.kib().saturating_sub(nvme)
    };
    let in_service = cluster.hosts_in_service().map(|host| &plan.hosts[cluster.host(host).group]);
    let smallest = in_service.filter(|host| has_tiering(host)).map(dram_kib).min()?;
    let demands = || {
        cluster
            .unit_indices()
            .map(|unit| cluster.kind_of(unit).running.demand[Dimension::Memory].unsigned_abs())
    };
    let remaining = Memory::from_kib(min_remaining(plan, cluster, dram_kib));
    let total = Dram { needed: Memory::from_kib(demands().sum()), available: remaining };
    let largest =
        Dram { needed: Memory::from_kib(demands().max()?), available: Memory::from_kib(smallest) };
    Some((total, largest))
}

/// The DRAM in KiB that is left after the target failures, or `None` without tiering.
pub(crate) fn dram_margin(plan: &Plan, cluster: &Cluster) -> Option<i64> {
    measure(plan, cluster).map(|(total, _)| total.margin_kib())
}

/// The unconfirmed capacity check, if the VMs do not fit in DRAM.
pub fn check(plan: &Plan, cluster: &Cluster) -> Option<Check> {
    let (total, largest) = measure(plan, cluster)?;
    let finding = if total.margin_kib() < 0 {
        format!(
            "The VMs need {}, but memory tiering leaves {} of DRAM if {}.",
            total.needed,
            total.available,
            failures_clause(cluster, cluster.failures)
        )
    } else if largest.margin_kib() < 0 {
        format!(
            "The largest VM needs {}, but memory tiering leaves {} of DRAM on a host.",
            largest.needed, largest.available
        )
    } else {
        return None;
    };
    let check = Check::new(CheckKind::Capacity, CheckState::Unconfirmed, finding);
    Some(check.and("Half of the memory of a host with tiering is assumed to be NVMe."))
}
