//! Applies `balance_bound` to the TOPSIS modes, with vCPUs as the load.
//!
//! Take two candidates, of which the second has at least the CPUs and the memory of the first, and lower shares of
//! both in use. None of its four costs is higher and the mean memory cost is lower, so the first is not chosen. Before
//! a node is overcommitted, each node of at least its size must therefore catch up with it in CPU or in memory. The
//! lowest ratios among the guests convert both amounts to vCPUs.
//!
//! Rounding must not turn that advantage into a tie, so a memory share counts as lower only if the difference reaches
//! [`MIN_ADVANTAGE`], which defines `e` and `d`.
//!
//! Invariant: the bound can prove that a recovery succeeds, but never that it fails. It is not used
//! if the shares are too extreme for the rounding argument.

use headroom_solver::cluster::{Dimension, HostIndex, VmIndex};

use super::usage::Usage;
use crate::scheduler::balance_bound::BalanceBound;
use crate::scheduler::bound::Condition;
use crate::scheduler::layout::Layout;
use crate::scheduler::topsis::MIN_ADVANTAGE;

/// Smaller shares of a node, and smaller differences between CPU shares, are not relied on.
const MIN_SHARE: f64 = 1e-6;
/// Up to this CPU share, a difference of [`MIN_SHARE`] survives squaring.
const MAX_CPU_SHARE: f64 = 100.0;

/// The condition that proves a recovery in the TOPSIS modes. `None` if the bound proves nothing, or
/// if the shares are too extreme for the rounding argument.
pub(super) fn by_shares(
    layout: &Layout,
    usage: &[Usage],
    balance: &BalanceBound,
) -> Option<Condition> {
    let nodes = &layout.simulator.nodes;
    let guest = |vm: VmIndex| layout.simulator.guest(&layout.cluster.vms[vm]);
    let (mut cpus_per_kib, mut configured_per_demand) = (MinMax::EMPTY, MinMax::EMPTY);
    let (mut demands, mut sizes) = (MinMax::EMPTY, MinMax::EMPTY);
    for vm in balance.vms() {
        let (configured, demand) = (guest(vm).configured as f64, balance.memory(vm) as f64);
        cpus_per_kib.include(f64::from(guest(vm).vcpus) / configured.max(1.0));
        configured_per_demand.include(configured / demand.max(1.0));
        demands.include(demand);
        sizes.include(configured);
    }
    let (displaced_cpus, displaced_memory) = (
        balance.max_displaced(|vm| guest(vm).vcpus.into()),
        balance.max_displaced(|vm| guest(vm).configured),
    );
    let [mut cpus, mut installed, mut cpu_shares, mut memory_shares] = [MinMax::EMPTY; 4];
    for host in layout.hard.open_hosts() {
        let [cpu, memory] = usage[host].shares(&nodes[host]);
        cpus.include(nodes[host].cpus.into());
        installed.include(nodes[host].installed as f64);
        cpu_shares.include(cpu + displaced_cpus as f64 / f64::from(nodes[host].cpus));
        memory_shares.include(memory + displaced_memory as f64 / nodes[host].installed as f64);
    }
    (displaced_cpus > 0
        && sizes.min / installed.max >= MIN_SHARE
        && cpu_shares.max <= MAX_CPU_SHARE)
        .then_some(())?;
    // For each KiB of a guest, `d` is at most `spread`, and `e` at least `slope` times the difference in shares.
    let spread = 3.0 * cpus_per_kib.max / cpus.min + 15.0 / installed.min;
    let slope =
        5.0 / (installed.max * nodes.len() as f64 * memory_shares.max * (1.0 + memory_shares.max));
    let margin = MIN_ADVANTAGE * spread / slope;
    // The vCPUs that `other` must have received before `host` can be chosen and overcommitted.
    let needed_cpus = |host: HostIndex, other: HostIndex| {
        let (node, rival) = (&nodes[host], &nodes[other]);
        if rival.cpus < node.cpus || rival.installed < node.installed {
            return 0;
        }
        let free = layout.hard.on_host(host)[Dimension::Memory] as f64;
        let received = (free - demands.max).max(0.0) * configured_per_demand.min;
        let host_cpus = usage[host].cpus as f64 + (received * cpus_per_kib.min - MIN_SHARE).ceil();
        let memory_share = (usage[host].memory as f64 + received) / node.installed as f64;
        let caught_up = if rival.cpus == node.cpus {
            // Equal numbers of vCPUs give exactly the same CPU costs, so memory still decides.
            host_cpus + 1.0
        } else {
            (host_cpus / f64::from(node.cpus) - MIN_SHARE) * f64::from(rival.cpus)
        };
        let by_cpu = caught_up - usage[other].cpus as f64;
        let by_memory =
            (memory_share - margin) * rival.installed as f64 - usage[other].memory as f64;
        by_cpu.min(by_memory * cpus_per_kib.min) as i64
    };
    balance.by_load(&|vm| guest(vm).vcpus.into(), &needed_cpus)
}

/// The extremes of some values that are not negative.
#[derive(Clone, Copy)]
pub(super) struct MinMax {
    pub(super) min: f64,
    pub(super) max: f64,
}

impl MinMax {
    pub(super) const EMPTY: MinMax = MinMax { min: f64::INFINITY, max: 0.0 };

    pub(super) fn include(&mut self, value: f64) {
        (self.min, self.max) = (self.min.min(value), self.max.max(value));
    }
}
