//! A bound for schedulers that ignore free memory and send each VM to the host with the lowest load.
//!
//! Consider the first VM that overcommits a host. The host has already received nearly all its free memory, which
//! takes a certain load. It was chosen nonetheless, so each other candidate has received enough load to be no better.
//! If these amounts add up to more than the failed hosts had, no such VM exists. The hosts that need the most are
//! left out of the sum, one for each host that fails or that anti-affinity can close to a VM.
//!
//! The argument needs running VMs to stay, and restarting VMs to have no constraint other than
//! anti-affinity between hosts. The failure of a host with any other VM is left to the simulation.
//!
//! Invariant: this counting argument can prove that a recovery succeeds, but never that it fails.

use headroom_solver::cluster::{Dimension, HostIndex, VmIndex};

use super::bound::{Condition, exceeds_without_largest, sum_of_largest};
use super::layout::Layout;

/// The VMs that a failure of up to `max_failed` hosts can displace.
pub(super) struct BalanceBound<'a> {
    layout: &'a Layout<'a>,
    pub(super) max_failed: usize,
    /// The VMs of each host. `None` if the argument does not cover one of them.
    vms: Vec<Option<&'a [VmIndex]>>,
    /// The maximum number of hosts from which anti-affinity excludes one VM.
    max_blocked: usize,
    restart_memory: &'a [i64],
}

impl<'a> BalanceBound<'a> {
    /// `blocked_hosts` returns the number of hosts from which anti-affinity can exclude a VM, or
    /// `None` if it has other constraints.
    pub(super) fn new(
        layout: &'a Layout<'a>,
        max_failed: usize,
        by_host: &'a [Vec<VmIndex>],
        blocked_hosts: &dyn Fn(VmIndex) -> Option<usize>,
    ) -> BalanceBound<'a> {
        let mut bound = BalanceBound {
            layout,
            max_failed,
            vms: Vec::new(),
            max_blocked: 0,
            restart_memory: layout.restart_memory(),
        };
        for vms in by_host {
            let max_blocked = vms
                .iter()
                .try_fold(0, |max_blocked, vm| Some(blocked_hosts(*vm)?.max(max_blocked)));
            bound.max_blocked = bound.max_blocked.max(max_blocked.unwrap_or(0));
            bound.vms.push(max_blocked.map(|_| &vms[..]));
        }
        bound
    }

    pub(super) fn vms(&self) -> impl Iterator<Item = VmIndex> {
        self.vms.iter().flatten().flat_map(|vms| vms.iter().copied())
    }

    #[inline]
    pub(super) fn memory(&self, vm: VmIndex) -> i64 {
        self.restart_memory[vm.position()]
    }

    /// The largest total of `amount` over the VMs that one failure displaces.
    pub(super) fn max_displaced(&self, amount: impl Fn(VmIndex) -> i64) -> i64 {
        let totals = self.vms.iter().flatten().map(|vms| vms.iter().map(|vm| amount(*vm)).sum());
        sum_of_largest(totals.collect(), self.max_failed)
    }

    /// The most hosts that fail, or that anti-affinity closes to one VM.
    pub(super) fn excluded_hosts(&self) -> usize {
        self.max_failed + self.max_blocked
    }

    /// The condition that no failed host has a VM that the argument does not cover.
    pub(super) fn covered_failures(&self) -> Condition {
        Condition {
            costs: self.vms.iter().map(|vms| i64::from(vms.is_none())).collect(),
            margin: 1,
        }
    }

    /// The condition that a failure displaces too little load for an overcommit, or `None` if the
    /// bound proves nothing. `needed(host, other)` is the minimum load that `other` has received when
    /// `host` is chosen for the VM that overcommits it.
    pub(super) fn by_load(
        &self,
        load: &dyn Fn(VmIndex) -> i64,
        needed: &dyn Fn(HostIndex, HostIndex) -> i64,
    ) -> Option<Condition> {
        let (capacity, excluded_hosts) = (&self.layout.hard, self.excluded_hosts());
        let memory = self.max_displaced(|vm| self.memory(vm));
        let hosts: Vec<HostIndex> = capacity.open_hosts().collect();
        (hosts.len() > excluded_hosts).then_some(())?;
        let total = |vms: &[VmIndex]| vms.iter().map(|vm| load(*vm)).sum::<i64>();
        let loads = Vec::from_iter(self.vms.iter().map(|vms| vms.map(total)));
        let lowest = hosts.iter().filter_map(|host| loads[*host]).min().unwrap_or(0);
        let mut margin =
            sum_of_largest(loads.iter().flatten().copied().collect(), self.max_failed) + 1;
        for &host in &hosts {
            let others = hosts.iter().filter(|other| **other != host);
            let needed_loads = others.map(|other| needed(host, *other).clamp(0, margin));
            if memory > capacity.on_host(host)[Dimension::Memory]
                && !exceeds_without_largest(needed_loads.clone(), excluded_hosts, margin - 1)
            {
                let needed_loads = Vec::from_iter(needed_loads);
                margin =
                    needed_loads.iter().sum::<i64>() - sum_of_largest(needed_loads, excluded_hosts);
                (margin > lowest * self.max_failed as i64).then_some(())?;
            }
        }
        Some(Condition { costs: loads.iter().map(|load| load.unwrap_or(margin)).collect(), margin })
    }

    /// The bound if the load is the number of VMs. `lead(host, other)` is the most by which the count of `other`
    /// exceeds that of `host`, without restarted VMs.
    pub(super) fn by_count(&self, lead: &dyn Fn(HostIndex, HostIndex) -> i64) -> Option<Condition> {
        // No host's largest VM exceeds the first entry, no second largest the second, and so on.
        let mut largest: Vec<i64> = Vec::new();
        for vms in self.vms.iter().flatten() {
            let mut sizes: Vec<i64> = vms.iter().map(|vm| self.memory(*vm)).collect();
            sizes.sort_unstable();
            largest.resize(largest.len().max(sizes.len()), 0);
            for (max_size, size) in largest.iter_mut().zip(sizes.into_iter().rev()) {
                *max_size = size.max(*max_size);
            }
        }
        let guaranteed_vm_count = |host: HostIndex| {
            let mut free = self.layout.hard.on_host(host)[Dimension::Memory];
            let sizes = largest.iter().flat_map(|size| std::iter::repeat_n(*size, self.max_failed));
            let fitting = sizes.take_while(|size| {
                free -= size;
                free >= 0
            });
            fitting.count() as i64
        };
        let received: Vec<i64> =
            self.layout.cluster.host_indices().map(guaranteed_vm_count).collect();
        self.by_load(&|_| 1, &|host, other| received[host] - lead(host, other))
    }
}
