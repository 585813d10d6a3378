//! The input of the vendor rules, which is the cluster and its tested placement, by host.

use headroom_model::base::sorting::{sort_by, sort_by_key};
use headroom_model::model::{DynamicMemoryCount, Plan, VmGroup};
use headroom_model::settings::EffectivePolicy;
use headroom_model::units::{Memory, Percent};
use headroom_solver::cluster::{Cluster, Dimension, FailureUnit, HostIndex, Placement, VmIndex};
use headroom_solver::survival::Sets;
use headroom_solver::survival::quorum::unit_sizes;

use crate::rules::Value;

/// A cluster with a placement, as rules read it.
#[derive(Debug)]
pub struct RuleView<'a> {
    pub(super) plan: &'a Plan,
    pub(super) policy: EffectivePolicy,
    pub(super) cluster: &'a Cluster,
    /// The hosts in service. A host's *position* is its index in this list, and indexes all
    /// per-host vectors.
    pub(super) hosts: Vec<HostIndex>,
    /// For each host, the VMs that consume capacity.
    pub(super) running: Vec<Vec<VmIndex>>,
    /// For each host, the stopped VMs that consume no capacity.
    pub(super) stopped: Vec<Vec<VmIndex>>,
    /// One failure unit per host. Each contains a position, not the host's index in the cluster.
    host_units: Vec<FailureUnit>,
    /// The number of VMs that need capacity but have no host.
    pub(super) unplaced: usize,
    /// The number of host failures to tolerate. See [`target_host_failures`].
    pub(super) failures: u32,
}

/// The number of failed hosts for which rules are evaluated. Rules ignore fault domains, so where those fail, it is
/// the host count of the largest ones.
pub fn target_host_failures(cluster: &Cluster) -> u32 {
    max_failed_hosts(cluster, cluster.failures)
}

/// The maximum number of hosts in `failures` failure units.
pub(super) fn max_failed_hosts(cluster: &Cluster, failures: u32) -> u32 {
    let units = &cluster.failure_units;
    let domains = unit_sizes(units);
    let hosts = domains.iter().take(failures as usize).sum::<u32>();
    // A target above the number of failure units stays above it, but is capped.
    let exceeds_units = u64::from(failures) > units.len() as u64;
    hosts.saturating_add(exceeds_units.into())
}

impl<'a> RuleView<'a> {
    /// Groups the VMs of a placement by host.
    pub fn new(plan: &'a Plan, cluster: &'a Cluster, placement: &Placement) -> RuleView<'a> {
        let hosts: Vec<HostIndex> = cluster.hosts_in_service().collect();
        let mut position_of = vec![usize::MAX; cluster.hosts.len()];
        for (position, host) in hosts.iter().enumerate() {
            position_of[*host] = position;
        }
        let mut view = RuleView {
            plan,
            policy: EffectivePolicy::from_plan(plan),
            cluster,
            running: vec![Vec::new(); hosts.len()],
            stopped: vec![Vec::new(); hosts.len()],
            host_units: (0..hosts.len() as u32).map(host_unit).collect(),
            hosts,
            unplaced: 0,
            failures: target_host_failures(cluster),
        };
        for (vm, index) in cluster.vms.iter().zip(0..) {
            let (host, rows) = match vm.unit {
                Some(unit) => (placement.host_of(unit), &mut view.running),
                None => (vm.home, &mut view.stopped),
            };
            match host.and_then(|host| rows.get_mut(position_of[host])) {
                Some(row) => row.push(VmIndex(index)),
                None => view.unplaced += usize::from(vm.unit.is_some()),
            }
        }
        view
    }

    /// An amount for each group of VMs.
    pub(super) fn by_group(&self, amount: impl Fn(&VmGroup) -> i64) -> Vec<i64> {
        self.plan.vms.iter().map(amount).collect()
    }

    /// Looks up a VM in a result of [`RuleView::by_group`].
    pub(super) fn vm_amount(&self, amounts: &[i64], vm: VmIndex) -> i64 {
        amounts[self.cluster.vms[vm.position()].group]
    }

    /// The group of a VM.
    pub(super) fn group(&self, vm: VmIndex) -> &VmGroup {
        &self.plan.vms[self.cluster.vms[vm.position()].group]
    }

    /// Whether a VM must restart when its host fails.
    pub(super) fn restarts(&self, vm: VmIndex) -> bool {
        self.cluster.vms[vm].restarts
    }

    /// A VM's restart demand in one dimension. Using it keeps summing rules from being more lenient than intended.
    pub(super) fn demand(&self, vm: VmIndex, dimension: Dimension) -> i64 {
        self.cluster.vms[vm].to_restart[dimension]
    }

    /// The policy with dynamic memory at its maximum, which some tools count.
    pub(super) fn max_memory_policy(&self) -> EffectivePolicy {
        let mut policy = self.policy;
        policy.dynamic_memory.value = DynamicMemoryCount::Maximum;
        policy
    }

    /// The capacity of each host for VMs, after all reserves.
    pub(super) fn capacities(&self, dimension: Dimension) -> Vec<i64> {
        let capacity = |host: &HostIndex| self.cluster.host(*host).capacity[dimension];
        self.hosts.iter().map(capacity).collect()
    }

    /// The memory that VMs can reserve on each host, without overcommit.
    pub(super) fn reservable_memory(&self) -> Vec<i64> {
        let overcommit = self.policy.memory_overcommit.value.max(Percent::HUNDRED);
        let without_overcommit = |capacity: i64| {
            let hundredths = i128::from(capacity) * i128::from(Percent::HUNDRED.hundredths());
            (hundredths / i128::from(overcommit.hundredths())) as i64
        };
        let capacities = self.capacities(Dimension::Memory).into_iter();
        capacities.map(without_overcommit).collect()
    }

    /// For each host, the sum of `amount` over its running VMs.
    pub(super) fn sum_per_host(&self, amount: impl Fn(VmIndex) -> i64) -> Vec<i64> {
        let sum =
            |vms: &Vec<VmIndex>| vms.iter().map(|vm| amount(*vm)).fold(0, i64::saturating_add);
        self.running.iter().map(sum).collect()
    }

    /// The free memory of each host, in KiB.
    pub(super) fn free_memory(&self) -> Vec<i64> {
        let used = self.sum_per_host(|vm| self.demand(vm, Dimension::Memory));
        let capacity = self.capacities(Dimension::Memory);
        capacity.iter().zip(used).map(|(host_capacity, used)| host_capacity - used).collect()
    }

    /// The sets of `failures` hosts, each as positions.
    pub(super) fn failure_sets(&self, failures: u32) -> Sets<'_> {
        Sets::new(&self.host_units, failures as usize)
    }

    /// A table row for each host. Hosts with equal values share a row.
    pub(super) fn host_rows(&self, values_of: impl Fn(usize) -> Vec<Value>) -> Vec<Vec<Value>> {
        let mut rows: Vec<(Vec<usize>, Vec<Value>)> = Vec::new();
        for position in 0..self.hosts.len() {
            let host_values = values_of(position);
            match rows.iter_mut().find(|(_, values)| *values == host_values) {
                Some((hosts, _)) => hosts.push(position),
                None => rows.push((vec![position], host_values)),
            }
        }
        let labeled_row = |(hosts, values): (Vec<usize>, Vec<Value>)| {
            let mut row = vec![Value::Hosts(self.hosts_at(&hosts))];
            row.extend(values);
            row
        };
        rows.into_iter().map(labeled_row).collect()
    }

    /// The hosts at these positions, in the order of the plan.
    pub(super) fn hosts_at(&self, positions: &[usize]) -> Vec<HostIndex> {
        let mut hosts: Vec<HostIndex> =
            positions.iter().map(|position| self.hosts[*position]).collect();
        sort_by(&mut hosts, Ord::cmp);
        hosts
    }
}

fn host_unit(position: u32) -> FailureUnit {
    FailureUnit { name: None, hosts: vec![HostIndex(position)] }
}

/// The positions of the `count` largest amounts. Ties go to the earlier position.
pub(super) fn largest_positions(amounts: &[i64], count: u32) -> Vec<usize> {
    let mut positions: Vec<usize> = (0..amounts.len()).collect();
    sort_by_key(&mut positions, |position| std::cmp::Reverse(amounts[*position]));
    positions.truncate(count as usize);
    positions
}

/// The sum of the `count` largest amounts.
pub(super) fn largest_sum(amounts: &[i64], count: u32) -> i64 {
    largest_positions(amounts, count)
        .iter()
        .map(|position| amounts[*position])
        .fold(0, i64::saturating_add)
}

/// The sum of all but the `count` largest amounts.
pub(super) fn sum_without_largest(amounts: &[i64], count: u32) -> i64 {
    total(amounts).saturating_sub(largest_sum(amounts, count))
}

/// The sum of these amounts.
pub(super) fn total(amounts: &[i64]) -> i64 {
    amounts.iter().copied().fold(0, i64::saturating_add)
}

/// Represents an unlimited count, but is small enough to be summed without overflow.
pub const UNLIMITED: i64 = u32::MAX as i64;

/// The number of slots that fit in `amount`, or [`UNLIMITED`] if the slot size is not positive.
pub(super) fn slot_count(amount: i64, slot_size: i64) -> i64 {
    match slot_size {
        ..=0 => UNLIMITED,
        slot_size => amount.max(0) / slot_size,
    }
}

/// Memory in KiB.
pub(super) fn kib(memory: Memory) -> i64 {
    memory.kib().min(i64::MAX as u64 / 4) as i64
}
