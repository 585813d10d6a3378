//! A placement prepared for simulating many failures.

use super::simulator::Simulator;
use crate::cluster::{
    Claim, Cluster, Dimension, FreeCapacity, HostIndex, Placement, Priority, Size, UnitIndex, Vm,
    VmIndex,
};

/// The VMs of one unit that restart together.
#[derive(Debug, Clone)]
pub(super) struct RestartBatch<'a> {
    pub(super) unit: UnitIndex,
    /// Their demand and constraints on the restart host.
    pub(super) claim: Claim,
    pub(super) priority: Priority,
    /// Whether they must restart. Otherwise the policy lets them stay down.
    pub(super) is_required: bool,
    /// Whether they can take capacity that a required VM needs.
    pub(super) competes: bool,
    pub(super) preferred: &'a [HostIndex],
}

impl RestartBatch<'_> {
    pub(super) fn memory(&self) -> i64 {
        self.claim.demand[Dimension::Memory]
    }
}

/// Whether a VM restarts with its unit. One that may stay down does not join a unit that must restart.
fn is_in_batch(vm: &Vm, is_required: bool) -> bool {
    vm.restarts || (vm.restarts_if_room && !is_required)
}

/// The free capacity and the VMs of each host before a failure.
pub struct Layout<'a> {
    pub(super) simulator: &'a Simulator,
    pub(super) cluster: &'a Cluster,
    pub(super) placement: &'a Placement,
    /// The placement before any earlier failure.
    pub(super) original: &'a Placement,
    /// Free capacity under the hard rules. VMs that the platform would shut down take none.
    pub(super) hard: FreeCapacity<'a>,
    /// Free capacity under all rules. `None` if every rule is hard.
    pub(super) soft: Option<FreeCapacity<'a>>,
    /// The demand on each host of the VMs that may be shut down.
    pub(super) sheddable: Vec<Size>,
    /// The number of VMs on each host.
    pub(super) vm_counts: Vec<u32>,
    /// The batches that restart when each host fails, in plan order.
    pub(super) batches: Vec<Vec<RestartBatch<'a>>>,
    /// Whether some preferred owners are left out, because the order in which they are tried is unknown.
    pub(super) omits_preferences: bool,
    /// The restart preferences that are being tried, by VM. Empty if there are none.
    pins: Vec<&'a [HostIndex]>,
}

impl<'a> Layout<'a> {
    /// Prepares the hosts and units of a placement for simulations.
    pub fn new(
        simulator: &'a Simulator,
        cluster: &'a Cluster,
        placement: &'a Placement,
        original: &'a Placement,
    ) -> Layout<'a> {
        let host_count = cluster.hosts.len();
        let has_soft_rules = !cluster.exclusion_is_hard && !cluster.exclusion_groups.is_empty();
        let mut layout = Layout {
            simulator,
            cluster,
            placement,
            original,
            hard: FreeCapacity::empty(cluster, cluster.exclusion_is_hard),
            soft: has_soft_rules.then(|| FreeCapacity::empty(cluster, true)),
            sheddable: vec![Size::ZERO; host_count],
            vm_counts: vec![0; host_count],
            batches: (0..host_count)
                .map(|_| Vec::with_capacity(cluster.units.len().div_ceil(host_count)))
                .collect(),
            omits_preferences: false,
            pins: Vec::new(),
        };
        if simulator.admits_by_reservation {
            for host in cluster.hosts_in_service() {
                let mut unreservable = Claim::default();
                unreservable.demand[Dimension::Memory] = cluster.host(host).capacity
                    [Dimension::Memory]
                    - simulator.nodes[host].reservable;
                layout.consume(&unreservable, host);
            }
        }
        for unit in cluster.unit_indices() {
            if let Some(host) = placement.host_of(unit) {
                layout.add(unit, host);
            }
        }
        layout
    }

    fn consume(&mut self, claim: &Claim, host: HostIndex) {
        for free in std::iter::once(&mut self.hard).chain(&mut self.soft) {
            free.put(claim, host, 1);
        }
    }

    /// Accounts for a unit on its host, and records its restart batch if any of its VMs restart.
    fn add(&mut self, unit: UnitIndex, host: HostIndex) {
        let (cluster, kind) = (self.cluster, self.cluster.kind_of(unit));
        let (mut retained_demand, mut restart_demand) = (Size::ZERO, Size::ZERO);
        let mut priority: Option<Priority> = None;
        for index in &cluster.unit(unit).vms {
            let vm = &cluster.vms[*index];
            self.vm_counts[host] += 1;
            let running = self.running_demand(*index);
            if vm.sheddable && self.simulator.preempts() {
                self.sheddable[host] += running;
            } else {
                retained_demand += running;
            }
            if is_in_batch(vm, kind.restarts && self.simulator.defers_optional_vms()) {
                restart_demand += self.restart_demand(*index);
                priority = Some(priority.map_or(vm.priority, |other| other.min(vm.priority)));
            }
        }
        let preferred = self.batch_preferences(unit, host);
        let with_demand = |demand: Size, rules: &Claim| Claim { demand, ..rules.clone() };
        // A low-priority VM that the platform does not stop also keeps others off its host.
        let retained = if self.simulator.preempts() { &kind.kept } else { &kind.running };
        self.consume(&with_demand(retained_demand, retained), host);
        if let Some(priority) = priority {
            self.batches[host].push(RestartBatch {
                unit,
                claim: with_demand(
                    restart_demand,
                    cluster.restarted_claim(cluster.unit(unit).kind),
                ),
                priority,
                is_required: kind.restarts,
                competes: kind.restarts || !self.simulator.defers_optional_vms(),
                preferred,
            });
        }
    }

    /// The preferred hosts of the first restarting VM of a unit that has any.
    fn batch_preferences(&mut self, unit: UnitIndex, home: HostIndex) -> &'a [HostIndex] {
        let cluster = self.cluster;
        for vm in &cluster.unit(unit).vms {
            let preferred = self.preferred(*vm);
            if let Some(first) = preferred.first()
                && is_in_batch(&cluster.vms[*vm], cluster.kind_of(unit).restarts)
            {
                let is_omitted = self.simulator.may_rotate_preferences && *first != home;
                self.omits_preferences |= is_omitted;
                return if is_omitted { &[] } else { preferred };
            }
        }
        &[]
    }

    /// The preferred hosts of a VM that the platform honors, best first.
    pub(super) fn preferred(&self, vm: VmIndex) -> &'a [HostIndex] {
        match self.pins.get(vm.position()) {
            Some(hosts) if !hosts.is_empty() => hosts,
            _ => self.simulator.preferred(&self.cluster.vms[vm]),
        }
    }

    /// Sets trial preferences for a VM without preferred hosts. `hosts` is its current host
    /// followed by a restart host, or empty to remove them.
    pub(super) fn pin(&mut self, vm: VmIndex, hosts: &'a [HostIndex]) {
        self.pins.resize(self.cluster.vms.len(), &[]);
        self.pins[vm] = hosts;
        if let Some((unit, home)) = self.cluster.vms[vm].unit.zip(self.host_of(vm)) {
            let preferred = self.batch_preferences(unit, home);
            if let Some(batch) = self.batches[home].iter_mut().find(|batch| batch.unit == unit) {
                batch.preferred = preferred;
            }
        }
    }

    /// The departing hosts whose VMs stop with them. In a drain there are none.
    pub(super) fn fenced<'h>(&self, hosts: &'h [HostIndex]) -> &'h [HostIndex] {
        if self.simulator.is_drain { &[] } else { hosts }
    }

    /// The host of a VM.
    pub(super) fn host_of(&self, vm: VmIndex) -> Option<HostIndex> {
        self.placement.host_of(self.cluster.vms[vm].unit?)
    }

    /// The current demand of a VM. One that restarted after an earlier failure keeps its restart
    /// demand.
    #[inline(always)]
    pub(super) fn running_demand(&self, index: VmIndex) -> Size {
        let vm = &self.cluster.vms[index];
        let has_moved = |unit| self.placement.host_of(unit) != self.original.host_of(unit);
        if vm.unit.is_some_and(has_moved) {
            self.admission_demand(index, vm.to_restart)
        } else {
            self.admission_demand(index, vm.claim.demand)
        }
    }

    /// The demand of a VM when it restarts.
    pub(super) fn restart_demand(&self, vm: VmIndex) -> Size {
        if self.simulator.is_drain {
            return self.running_demand(vm);
        }
        let mut demand = self.admission_demand(vm, self.cluster.vms[vm].to_restart);
        demand[Dimension::Memory] -= self.simulator.guest(&self.cluster.vms[vm]).growth;
        demand
    }

    /// The part of a demand that the platform checks.
    fn admission_demand(&self, vm: VmIndex, mut demand: Size) -> Size {
        if self.simulator.admits_by_reservation {
            demand[Dimension::Memory] = self.simulator.guest(&self.cluster.vms[vm]).reserved;
            demand[Dimension::Vcpus] = 0;
        }
        demand
    }

    /// The batches that restart when these hosts fail, in plan order.
    pub(super) fn restart_batches(&self, failed: &[HostIndex]) -> Vec<&RestartBatch<'a>> {
        let mut batches: Vec<&RestartBatch> = Vec::new();
        for host in failed {
            batches.extend(&self.batches[*host]);
        }
        if failed.len() > 1 {
            crate::base::sorting::sort_by_key(&mut batches, |batch| batch.unit);
        }
        batches
    }

    /// The same batches in one of the simulator's start orders.
    pub(super) fn batches_in_order(
        &self,
        failed: &[HostIndex],
        order: usize,
    ) -> Vec<&RestartBatch<'a>> {
        let (mut batches, order) = (self.restart_batches(failed), &self.simulator.orders[order]);
        crate::base::sorting::sort_by_key(&mut batches, |batch| {
            order.unit_rank(self.cluster, batch.unit)
        });
        batches
    }

    /// The VMs of a unit that the platform tries to restart.
    pub(super) fn members(&self, unit: UnitIndex) -> impl Iterator<Item = VmIndex> + '_ {
        let vms = self.cluster.unit(unit).vms.iter().copied();
        vms.filter(|vm| self.is_managed(*vm))
    }

    /// Whether the platform tries to restart a VM.
    pub(super) fn is_managed(&self, vm: VmIndex) -> bool {
        let vm = &self.cluster.vms[vm];
        vm.restarts || vm.restarts_if_room
    }

    /// Whether some VM has several preferred hosts in addition to its own, and no priorities that
    /// show whether they are ranked or equal.
    pub(super) fn has_preference_lists(&self) -> bool {
        (0..)
            .map(VmIndex)
            .zip(&self.cluster.vms)
            .filter(|(_, vm)| {
                self.simulator.preferred(vm).len() > 1
                    && self.simulator.guest(vm).priorities.is_empty()
            })
            .any(|(index, vm)| {
                // Proxmox VE also applies the preferences of stopped guests.
                let applies =
                    !self.simulator.is_pacemaker || (vm.unit.is_some() && self.is_managed(index));
                let home = self.host_of(index).or(vm.home);
                let others = self.simulator.preferred(vm).iter().filter(|to| Some(**to) != home);
                applies && others.count() > 1
            })
    }
}
