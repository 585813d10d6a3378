//! A placement prepared for simulating many failures. Searches update it one unit at a time.

use std::borrow::Cow;
use std::cell::OnceCell;

use headroom_solver::cluster::{
    Claim, Cluster, Dimension, FreeCapacity, HostIndex, Placement, Priority, Size, UnitIndex, Vm,
    VmIndex,
};
use headroom_solver::survival::slack::blocked_hosts_by_group;

use super::simulator::Simulator;

/// The VMs of one unit that restart together.
#[derive(Debug, Clone)]
pub(super) struct RestartBatch<'a> {
    pub(super) unit: UnitIndex,
    /// The unit's VM, if it has only one.
    pub(super) sole_vm: Option<VmIndex>,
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
    pub(super) placement: Cow<'a, Placement>,
    /// The placement before any earlier failure, if there was one.
    pub(super) original: Option<&'a Placement>,
    /// For each anti-affinity group, the most hosts that the other members can close to one of them.
    pub(super) blocked_by_group: Vec<usize>,
    /// Free capacity under the hard rules. VMs that the platform would shut down take none.
    pub(super) hard: FreeCapacity<'a>,
    /// Free capacity under all rules. `None` if every rule is hard.
    pub(super) soft: Option<FreeCapacity<'a>>,
    /// The demand on each host of the VMs that may be shut down.
    pub(super) sheddable: Vec<Size>,
    /// The number of VMs on each host.
    pub(super) vm_counts: Vec<u32>,
    /// The host of each VM, which is faster to read than that of its unit.
    vm_hosts: Vec<Option<HostIndex>>,
    /// The memory of [`Layout::restart_demand`] for each VM, found on first use.
    restart_memory: OnceCell<Vec<i64>>,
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
    ) -> Layout<'a> {
        Layout::build(simulator, cluster, Cow::Borrowed(placement), None)
    }

    /// The same for a placement that the layout keeps, so that [`Layout::set_host`] need not copy it.
    pub(super) fn owning(
        simulator: &'a Simulator,
        cluster: &'a Cluster,
        placement: Placement,
    ) -> Layout<'a> {
        Layout::build(simulator, cluster, Cow::Owned(placement), None)
    }

    /// The layout after an earlier failure, which led from `original` to `placement`.
    pub(super) fn after_failure(
        &self,
        placement: Placement,
        original: &'a Placement,
    ) -> Layout<'a> {
        Layout::build(self.simulator, self.cluster, Cow::Owned(placement), Some(original))
    }

    fn build(
        simulator: &'a Simulator,
        cluster: &'a Cluster,
        placement: Cow<'a, Placement>,
        original: Option<&'a Placement>,
    ) -> Layout<'a> {
        let host_count = cluster.hosts.len();
        headroom_solver::packing::budget::tally(cluster.vms.len() as u64);
        let has_soft_rules = !cluster.exclusion_is_hard && !cluster.exclusion_groups.is_empty();
        let mut layout = Layout {
            simulator,
            cluster,
            placement,
            original,
            blocked_by_group: blocked_hosts_by_group(cluster),
            hard: FreeCapacity::empty(cluster, cluster.exclusion_is_hard),
            soft: has_soft_rules.then(|| FreeCapacity::empty(cluster, true)),
            sheddable: vec![Size::ZERO; host_count],
            vm_counts: vec![0; host_count],
            vm_hosts: vec![None; cluster.vms.len()],
            restart_memory: OnceCell::new(),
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
            if let Some(host) = layout.placement.host_of(unit) {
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

    /// Adds, moves or removes a unit. Returns its previous host, with which a second call undoes the change.
    pub(super) fn set_host(
        &mut self,
        unit: UnitIndex,
        host: Option<HostIndex>,
    ) -> Option<HostIndex> {
        let previous = std::mem::replace(&mut self.placement.to_mut().0[unit], host);
        if let Some(previous) = previous {
            self.remove(unit, previous);
        }
        if let Some(host) = host {
            self.add(unit, host);
        }
        previous
    }

    /// Takes this much memory from every host, or returns it if the amount is negative.
    pub(super) fn withhold_memory(&mut self, kib: i64) {
        let mut withheld = Claim::default();
        withheld.demand[Dimension::Memory] = kib;
        for host in self.cluster.hosts_in_service() {
            self.consume(&withheld, host);
        }
    }

    /// The claim of a unit on its host after another has failed, and the demand that may be shut down.
    fn retained(&self, unit: UnitIndex) -> (Claim, Size) {
        let (kind, preempts) = (self.cluster.kind_of(unit), self.simulator.preempts());
        let (mut demand, mut sheddable) = (Size::ZERO, Size::ZERO);
        for vm in &self.cluster.unit(unit).vms {
            if self.cluster.vms[*vm].sheddable && preempts {
                sheddable += self.running_demand(*vm);
            } else {
                demand += self.running_demand(*vm);
            }
        }
        // A low-priority VM that the platform does not stop also keeps others off its host.
        let rules = if preempts { &kind.kept } else { &kind.running };
        (Claim { demand, ..rules.clone() }, sheddable)
    }

    /// Accounts for a unit on its host, and records its restart batch if any of its VMs restart.
    fn add(&mut self, unit: UnitIndex, host: HostIndex) {
        let (cluster, kind) = (self.cluster, self.cluster.kind_of(unit));
        let (retained, sheddable) = self.retained(unit);
        self.consume(&retained, host);
        self.sheddable[host] += sheddable;
        self.vm_counts[host] += cluster.unit(unit).vms.len() as u32;

        let (mut demand, mut priority) = (Size::ZERO, None::<Priority>);
        for index in &cluster.unit(unit).vms {
            self.vm_hosts[*index] = Some(host);
            let vm = &cluster.vms[*index];
            if is_in_batch(vm, kind.restarts && self.simulator.defers_optional_vms()) {
                demand += self.restart_demand(*index);
                priority = Some(priority.map_or(vm.priority, |other| other.min(vm.priority)));
            }
        }
        let preferred = self.batch_preferences(unit, host);
        let Some(priority) = priority else { return };
        let batch = RestartBatch {
            unit,
            sole_vm: if let [vm] = cluster.unit(unit).vms[..] { Some(vm) } else { None },
            claim: Claim { demand, ..cluster.restarted_claim(cluster.unit(unit).kind).clone() },
            priority,
            is_required: kind.restarts,
            competes: kind.restarts || !self.simulator.defers_optional_vms(),
            preferred,
        };
        let batches = &mut self.batches[host];
        match batches.last() {
            Some(last) if last.unit > unit => {
                batches.insert(batches.partition_point(|other| other.unit < unit), batch);
            }
            _ => batches.push(batch),
        }
    }

    /// Undoes [`Layout::add`].
    fn remove(&mut self, unit: UnitIndex, host: HostIndex) {
        let (retained, sheddable) = self.retained(unit);
        for free in std::iter::once(&mut self.hard).chain(&mut self.soft) {
            free.take_back(&retained, host, 1);
        }
        self.sheddable[host] -= sheddable;
        self.vm_counts[host] -= self.cluster.unit(unit).vms.len() as u32;
        self.batches[host].retain(|batch| batch.unit != unit);
        for vm in &self.cluster.unit(unit).vms {
            self.vm_hosts[*vm] = None;
        }
        if retained.exclusions.is_empty() {
            return;
        }
        // Another member of its anti-affinity groups may still be there.
        for other in self.cluster.unit_indices() {
            let groups = &self.cluster.kind_of(other).running.exclusions;
            if self.placement.host_of(other) == Some(host)
                && groups.iter().any(|group| retained.exclusions.contains(group))
            {
                self.consume(&Claim { demand: Size::ZERO, ..self.retained(other).0 }, host);
            }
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

    /// Whether a VM has trial preferences.
    #[inline]
    pub(super) fn is_pinned(&self, vm: VmIndex) -> bool {
        self.pins.get(vm.position()).is_some_and(|hosts| !hosts.is_empty())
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

    /// The number of VMs that have a host.
    pub(super) fn hosted_vm_count(&self) -> usize {
        self.vm_counts.iter().sum::<u32>() as usize
    }

    /// The host of a VM.
    #[inline]
    pub(super) fn host_of(&self, vm: VmIndex) -> Option<HostIndex> {
        self.vm_hosts[vm]
    }

    /// The memory of each VM when it restarts, in KiB.
    pub(super) fn restart_memory(&self) -> &[i64] {
        self.restart_memory.get_or_init(|| {
            let vms = (0..self.cluster.vms.len() as u32).map(VmIndex);
            vms.map(|vm| self.restart_demand(vm)[Dimension::Memory]).collect()
        })
    }

    /// The current demand of a VM. One that restarted after an earlier failure keeps its restart
    /// demand.
    #[inline(always)]
    pub(super) fn running_demand(&self, index: VmIndex) -> Size {
        let vm = &self.cluster.vms[index];
        if let (Some(original), Some(unit)) = (self.original, vm.unit)
            && self.placement.host_of(unit) != original.host_of(unit)
        {
            self.admission_demand(index, vm.to_restart)
        } else {
            self.admission_demand(index, vm.claim.demand)
        }
    }

    /// The demand of a VM when it restarts.
    #[inline(always)]
    pub(super) fn restart_demand(&self, vm: VmIndex) -> Size {
        if self.simulator.is_drain {
            return self.running_demand(vm);
        }
        let mut demand = self.admission_demand(vm, self.cluster.vms[vm].to_restart);
        demand[Dimension::Memory] -= self.simulator.guest(&self.cluster.vms[vm]).growth;
        demand
    }

    /// The part of a demand that the platform checks.
    #[inline(always)]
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
            headroom_model::base::sorting::sort_by_key(&mut batches, |batch| batch.unit);
        }
        batches
    }

    /// The same batches by ascending key, and then in one of the simulator's start orders.
    pub(super) fn batches_in_order(
        &self,
        failed: &[HostIndex],
        order: usize,
        key: impl Fn(&RestartBatch) -> i64,
    ) -> Vec<&RestartBatch<'a>> {
        let order = &self.simulator.orders[order];
        let batches = Vec::from_iter(failed.iter().flat_map(|host| &self.batches[*host]));
        // Each entry has the key in its high 64 bits, then the rank, and then the batch's position.
        let mut entries = Vec::from_iter(batches.iter().zip(0_u32..).map(|(batch, position)| {
            let rank = match batch.sole_vm {
                Some(vm) => order.ranks[vm],
                None => order.unit_rank(self.cluster, batch.unit).unwrap_or(0),
            };
            (i128::from(key(batch)) << 64) + (i128::from(rank) << 32) + i128::from(position)
        }));
        entries.sort_unstable();
        entries.into_iter().map(|entry| batches[entry as u32 as usize]).collect()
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
