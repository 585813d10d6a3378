//! A bound for the TOPSIS modes in large clusters, by the highest share of memory on any node.
//!
//! Call a candidate *clear* if a guest raises neither the highest CPU share nor the highest memory
//! share there. Its distance to the best costs then comes from the means alone, to which one of many
//! nodes adds little. The winner is at most twice as far from the best costs as any candidate. So
//! while a clear candidate exists, each guest can raise the memory peak only slightly.
//!
//! Once the peak has passed a threshold, a clear candidate exists if the displaced guests are too few
//! to push every node to that threshold or to the CPU peak. Before, one guest can overshoot it.
//!
//! Invariant: the bound holds for every start order. It can prove that a recovery succeeds, but never
//! that it fails.

use headroom_solver::cluster::{Dimension, HostIndex, VmIndex};

use super::usage::Usage;
use crate::scheduler::balance_bound::BalanceBound;
use crate::scheduler::bound::{Condition, exceeds_without_largest};
use crate::scheduler::layout::Layout;
use crate::scheduler::topsis::{CPU, MEAN_WEIGHTS, MEMORY, PEAK_WEIGHTS, Pair};

/// A share that covers the rounding errors of all scores.
const ROUNDING: f64 = 1e-6;
/// The whole number that stands for all displaced vCPUs, or for all displaced memory.
const WHOLE: i64 = 1 << 20;

/// The condition that proves a recovery. `None` if the bound proves nothing.
pub(super) fn by_peak(
    layout: &Layout,
    usage: &[Usage],
    balance: &BalanceBound,
) -> Option<Condition> {
    let nodes = &layout.simulator.nodes;
    let hosts: Vec<HostIndex> = layout.hard.open_hosts().collect();
    let survivors = hosts.len().checked_sub(balance.max_failed).filter(|count| *count > 0)?;
    let size = |host: HostIndex| [f64::from(nodes[host].cpus), nodes[host].installed as f64];
    let shares = |host: HostIndex| usage[host].shares(&nodes[host]);
    let amounts = |vm: VmIndex| {
        let guest = layout.simulator.guest(&layout.cluster.vms[vm]);
        [i64::from(guest.vcpus), guest.configured]
    };
    let (mut largest, mut configured_per_demand) = ([0, 0], f64::INFINITY);
    for vm in balance.vms() {
        let amounts = amounts(vm);
        largest = [CPU, MEMORY].map(|resource| largest[resource].max(amounts[resource]));
        let ratio = amounts[MEMORY] as f64 / balance.memory(vm).max(1) as f64;
        configured_per_demand = configured_per_demand.min(ratio);
    }
    let [cpu, memory] = [CPU, MEMORY].map(|resource| {
        let mut sorted = Vec::from_iter(hosts.iter().map(|host| shares(*host)[resource]));
        headroom_model::base::sorting::sort_by(&mut sorted, f64::total_cmp);
        let squares: f64 = sorted[..survivors].iter().map(|share| share * share).sum();
        let smallest = hosts.iter().map(|host| size(*host)[resource]).fold(f64::INFINITY, f64::min);
        let displaced = balance.max_displaced(|vm| amounts(vm)[resource]) as f64;
        let lowest_cost = 1.0 + (squares / hosts.len() as f64).sqrt();
        Resource {
            peak: sorted[hosts.len() - 1],
            surviving_peak: sorted[survivors - 1],
            step: largest[resource] as f64 / smallest,
            displaced,
            distance: MEAN_WEIGHTS[resource] * displaced
                / (smallest * (squares * survivors as f64).sqrt() * lowest_cost),
        }
    });
    // No node is overcommitted up to this share of memory.
    let limit = hosts.iter().fold(f64::INFINITY, |limit, host| {
        let free = layout.hard.on_host(*host)[Dimension::Memory] as f64;
        limit.min(shares(*host)[MEMORY] + free * configured_per_demand / size(*host)[MEMORY])
    });
    let distance = cpu.distance * cpu.surviving_peak + memory.distance * limit;
    let growth = 2.0 * distance * (1.0 + limit + memory.step) / PEAK_WEIGHTS[MEMORY] + ROUNDING;
    let threshold = limit - growth - memory.step;
    let clear_up_to: Pair = [cpu.surviving_peak - cpu.step, threshold - memory.step];
    // The part of the displaced vCPUs or memory that a node must get before it is no longer clear.
    let parts = hosts.iter().map(|host| {
        let [by_cpu, by_memory] = [(CPU, &cpu), (MEMORY, &memory)].map(|(index, resource)| {
            let room = clear_up_to[index] - shares(*host)[index] - ROUNDING;
            (room * size(*host)[index] / resource.displaced * WHOLE as f64) as i64
        });
        by_cpu.min(by_memory).clamp(0, WHOLE)
    });
    let holds = hosts.iter().all(|host| layout.hard.on_host(*host)[Dimension::Memory] >= 0)
        && memory.peak + growth <= limit
        && exceeds_without_largest(parts, balance.excluded_hosts(), 2 * WHOLE);
    holds.then(|| balance.covered_failures())
}

/// The CPU or the memory of all nodes, in shares unless noted.
struct Resource {
    /// The highest share before the failure.
    peak: f64,
    /// The least that the highest share can be after it.
    surviving_peak: f64,
    /// The most that one guest adds to a node.
    step: f64,
    /// The most that one failure displaces, in vCPUs or KiB.
    displaced: f64,
    /// The weighted distance to the best mean cost for each unit of a node's share, summed over those guests.
    distance: f64,
}
