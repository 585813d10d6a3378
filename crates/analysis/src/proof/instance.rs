//! The demand and the eligible hosts after a failure, computed from individual VMs.
//!
//! This shares no code with the solvers, so that proofs and their checks are independent of them.
//!
//! Invariant: after a failure, demands are lower bounds for every initial placement, so an
//! infeasible instance rules out all placements.

use headroom_solver::cluster::{Cluster, Dimension, HostIndex, KindIndex, Size, Vm, VmIndex};

/// The placement problem for a cluster after zero or more host failures.
pub struct PackingInstance<'a> {
    /// The cluster, in which units that must share a host are merged.
    pub cluster: &'a Cluster,
    /// The number of probe VMs to place in addition to the cluster's units.
    pub more: i128,
    /// The hosts that have failed.
    pub failed: &'a [HostIndex],
}

impl PackingInstance<'_> {
    /// The hosts in service that have not failed.
    pub fn hosts(&self) -> Vec<HostIndex> {
        let indices = (0..self.cluster.hosts.len() as u32).map(HostIndex);
        indices
            .filter(|host| self.cluster.hosts[*host].in_service && !self.failed.contains(host))
            .collect()
    }

    /// The demand of one unit of a kind. After a failure it is a lower bound, because the unit may or may not have
    /// been on a failed host.
    pub fn size(&self, kind: KindIndex) -> Size {
        let kind = &self.cluster.kinds[kind];
        match self.failed {
            [] => kind.running.demand,
            _ => kind.least.demand,
        }
    }

    /// Whether a host may run VMs of a kind, regardless of its capacity.
    pub fn may_run(&self, kind: KindIndex, host: HostIndex) -> bool {
        let kind = &self.cluster.kinds[kind];
        let claim = match self.failed {
            [] => &kind.running,
            _ => &kind.least,
        };
        claim
            .allowed
            .map(|set| self.cluster.allowed_after(set, self.failed))
            .is_none_or(|set| self.cluster.allowed_sets[set].iter().any(|allowed| allowed == host))
    }

    /// The hard anti-affinity groups of a kind.
    pub fn groups(&self, kind: KindIndex) -> &[u32] {
        let kind = &self.cluster.kinds[kind];
        self.cluster.hard_exclusions(match self.failed {
            [] => &kind.running,
            _ => &kind.least,
        })
    }

    /// Every kind with the number of its units that must run.
    pub fn counts(&self) -> Vec<(KindIndex, i128)> {
        let mut counts = vec![0i128; self.cluster.kinds.len()];
        for unit in &self.cluster.units {
            counts[unit.kind] += 1;
        }
        counts[self.cluster.probe] += self.more;
        let must_run =
            |kind: &KindIndex| self.failed.is_empty() || self.cluster.kinds[*kind].restarts;
        (0..counts.len() as u32)
            .map(KindIndex)
            .filter(must_run)
            .map(|kind| (kind, counts[kind]))
            .filter(|(_, count)| *count > 0)
            .collect()
    }

    /// The VMs that must stay on a surviving host, because no other may run or restart them.
    pub fn bound_to(&self, host: HostIndex) -> impl Iterator<Item = &Vm> {
        let units = self.cluster.units.iter();
        let units = units.filter(move |unit| {
            let allowed = self.cluster.kinds[unit.kind].running.allowed;
            let is_pinned =
                allowed.is_some_and(|set| self.cluster.allowed_sets[set].iter().eq([host]));
            let stays = |vm: &VmIndex| !self.cluster.vms[*vm].restarts;
            !self.failed.is_empty() && is_pinned && unit.vms.iter().all(stays)
        });
        let vms = units.flat_map(|unit| &unit.vms);
        vms.map(|vm| &self.cluster.vms[*vm]).filter(|vm| !vm.sheddable)
    }

    /// The capacity of a host for the VMs that must be placed.
    pub fn capacity(&self, host: HostIndex) -> Size {
        let mut capacity = self.cluster.hosts[host].capacity;
        for vm in self.bound_to(host) {
            for d in 0..Dimension::COUNT {
                capacity.0[d] -= vm.claim.demand.0[d];
            }
        }
        capacity
    }

    /// Whether a unit of a kind has an anti-affinity conflict with a VM that is bound to the host.
    pub fn conflicts_with_bound_vm(&self, kind: KindIndex, host: HostIndex) -> bool {
        let groups = self.groups(kind);
        !groups.is_empty() && self.blocked_groups(host).iter().any(|group| groups.contains(group))
    }

    /// The anti-affinity groups that a bound VM keeps off the host.
    pub(super) fn blocked_groups(&self, host: HostIndex) -> Vec<u32> {
        let others = if self.cluster.has_location_exclusion() { self.hosts() } else { Vec::new() };
        let blocked = others.into_iter().chain([host]).flat_map(|other| {
            let groups = self.bound_to(other).flat_map(|vm| &vm.claim.exclusions).copied();
            groups.filter(move |group| {
                self.cluster.group_location(*group, other)
                    == self.cluster.group_location(*group, host)
            })
        });
        blocked.collect()
    }
}
