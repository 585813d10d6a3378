//! Whether the TOPSIS modes can overload a node in some start order.
//!
//! A guest goes to the node whose share of memory is then the lowest, except that CPU shares can
//! outweigh a small difference, its *allowance*. So before a guest overloads a node, the other guests
//! must have filled every other node to that share, less the allowance. If they lack the memory for
//! that, no order overloads a node.
//!
//! Allowances can add up if a guest's share of the CPUs outweighs its share of the memory, or if the
//! nodes have different ratios of both. On idle nodes, the first guests also make large relative
//! differences in the CPU shares. Memory alone then does not decide.

use super::bound::MinMax;
use headroom_solver::cluster::{Dimension, HostIndex, VmIndex};

use super::{Manager, Score};
use crate::scheduler::layout::Layout;
use crate::scheduler::sum_test::common_divisor;
use crate::scheduler::topsis::{CPU, MEMORY, PEAK_WEIGHTS};

/// The share of memory that a share of the CPUs can outweigh, if both are about equally full.
const MEMORY_PER_CPU: f64 = PEAK_WEIGHTS[CPU] / PEAK_WEIGHTS[MEMORY];

/// The result for the worst start order.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(in crate::scheduler) enum Leveling {
    Fits,
    /// It fits unless allowances add up.
    FitsByMemory,
    MayOverload,
}

impl Manager {
    /// The allowance of a guest, by its vCPUs.
    fn allowance(
        &self,
        layout: &Layout,
        online: &[HostIndex],
        services: impl Iterator<Item = VmIndex>,
    ) -> impl Fn(u32) -> f64 {
        let nodes = &layout.simulator.nodes;
        let (mut shares, mut cpus, mut ratios) = (MinMax::EMPTY, MinMax::EMPTY, MinMax::EMPTY);
        for host in online {
            shares.include(self.usage[*host].shares(&nodes[*host])[CPU]);
            cpus.include(nodes[*host].cpus.into());
        }
        let mut memory = 0.0;
        for [vcpus, kib] in services.map(|vm| self.guests[vm].size()) {
            ratios.include(vcpus / kib.max(1.0));
            memory += kib / online.len() as f64;
        }
        // Nodes that receive equal memory can drift this far apart in their CPU shares.
        let drift =
            shares.max - shares.min + memory * (ratios.max / cpus.min - ratios.min / cpus.max);
        // A cost is one plus a share, and counts relative to its size. Memory is nearly full.
        let weight = MEMORY_PER_CPU * 2.0 / (1.0 + shares.max);
        move |vcpus| weight * drift.min(f64::from(vcpus) / cpus.min)
    }

    /// Tests the largest guest that may start on any node, after all others have leveled the nodes.
    pub(in crate::scheduler) fn leveling(&self, layout: &Layout, failed: &[HostIndex]) -> Leveling {
        let nodes = &layout.simulator.nodes;
        let online = Vec::from_iter(layout.hard.open_hosts().filter(|host| !failed.contains(host)));
        let services = || failed.iter().flat_map(|host| &self.services[*host]).copied();
        let demand = |vm: VmIndex| layout.restart_memory()[vm.position()];
        let free_guests = services().filter(|vm| self.is_unconstrained(layout, *vm));
        let (Some(last), Some(first)) = (
            free_guests.max_by_key(|vm| (demand(*vm), self.guests[*vm].vcpus)),
            online.first().map(|host| &nodes[*host]),
        ) else {
            return Leveling::FitsByMemory;
        };
        let allowance = self.allowance(layout, &online, services());

        // The others, by their configured memory. Each has at least `per_demand` of it for its demand.
        let (mut others, mut step, mut per_demand) = (0, 0, f64::INFINITY);
        let (size, mut widest) = (self.guests[last].memory, 0.0_f64);
        let mut is_by_memory = self.score == Score::Configured
            && online.iter().all(|host| {
                (nodes[*host].cpus, nodes[*host].installed) == (first.cpus, first.installed)
            });
        for vm in services() {
            let guest = self.guests[vm];
            let share = |kib: i64| kib as f64 / first.installed as f64;
            is_by_memory &= allowance(guest.vcpus) < share(guest.memory);
            // A smaller guest with more vCPUs may raise the peak further.
            widest = widest.max(allowance(guest.vcpus) - share(size - guest.memory).max(0.0));
            if vm != last {
                (others, step) = (others + guest.memory, common_divisor(step, guest.memory));
                per_demand = per_demand.min(guest.memory as f64 / demand(vm).max(1) as f64);
            }
        }
        let step = step.max(1);
        let in_steps = |kib: f64| (kib.max(0.0) / step as f64).ceil() as i64 * step;
        let may_overload = |host: &HostIndex| {
            let room = layout.hard.on_host(*host)[Dimension::Memory] - demand(last);
            let received =
                if room < 0 { 0 } else { in_steps((room + 1) as f64 * per_demand.min(1e6)) };
            let used = self.usage[*host].memory + received + size;
            let share = used as f64 / nodes[*host].installed as f64 - widest;
            let mut left = others - received;
            left >= 0
                && online.iter().filter(|other| *other != host).all(|other| {
                    let level = share * nodes[*other].installed as f64;
                    left -= in_steps(level - (self.usage[*other].memory + size) as f64);
                    left >= 0
                })
        };
        match (online.iter().any(may_overload), is_by_memory) {
            (true, _) => Leveling::MayOverload,
            (false, true) => Leveling::Fits,
            (false, false) => Leveling::FitsByMemory,
        }
    }
}
