//! The memory that all running VMs need after a failure, and the memory that remains.
//!
//! VMs without HA stay down with their host, so both numbers depend on which hosts fail.
//! Dinkelbach's method finds the failure with the highest ratio of the two.
//!
//! Invariant: no failure of as many units has a higher percentage.

use std::cmp::Reverse;

use headroom_assess::assess::Answers;
use headroom_assess::assess::addition::existing_hosts;
use headroom_model::base::sorting::sort_by_key;
use headroom_model::model::{MemoryBasis, Plan};
use headroom_model::units::Memory;
use headroom_solver::cluster::{Cluster, Dimension, HostIndex, Placement};
use headroom_solver::validate;
use serde::{Deserialize, Serialize};

use super::utilization::Utilization;

/// The memory sum for the failure that leaves the hosts fullest.
///
/// These are totals. A cluster below 100% can still be unsafe, because each VM must fit on one host.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct MemorySum {
    needed_kib: i64,
    remaining_kib: i64,
    down_kib: i64,
    failed: Vec<u32>,
    is_largest: bool,
}

/// What the failure of a host, a fault domain or a site changes, in KiB.
#[derive(Clone, Copy, Default)]
struct Loss<'a> {
    hosts: &'a [HostIndex],
    capacity: i64,
    /// The change in demand, which is negative if VMs stay down.
    demand: i64,
    /// The demand of the VMs that stay down.
    down: i64,
}

impl MemorySum {
    /// The sum for the plan's target.
    #[doc(hidden)]
    pub fn new(answers: &Answers) -> MemorySum {
        MemorySum::after_failures(answers, answers.target())
    }

    /// The sum for any number of failures.
    #[doc(hidden)]
    pub fn after_failures(answers: &Answers, failures: u32) -> MemorySum {
        MemorySum::of_placement(&answers.cluster, answers.assumed_placement(), failures)
    }

    /// The sum for the plan's target, if the VMs counted with their consumed memory.
    pub(crate) fn by_consumed_memory(plan: &Plan, answers: &Answers) -> Option<MemorySum> {
        let mut plan = plan.clone();
        plan.policy.memory_basis = Some(MemoryBasis::Consumed);
        let cluster = validate::cluster(&plan)?;
        let placement = existing_hosts(&answers.cluster, answers.assumed_placement(), &cluster);
        Some(MemorySum::of_placement(&cluster, &placement, answers.target()))
    }

    fn of_placement(cluster: &Cluster, placement: &Placement, failures: u32) -> MemorySum {
        let (intact, mut losses) = losses(cluster, placement, failures > 0);
        let count = losses.len().min(failures as usize);
        sort_by_key(&mut losses, |loss| Reverse((loss.capacity, loss.demand)));
        let mut worst = intact.without(&losses[..count]);
        let least_remaining = worst.remaining_kib;
        loop {
            sort_by_key(&mut losses, |loss| Reverse(worst.excess(loss.demand, -loss.capacity)));
            let next = intact.without(&losses[..count]);
            if worst.excess(next.needed_kib, next.remaining_kib) <= 0 {
                return MemorySum { is_largest: worst.remaining_kib == least_remaining, ..worst };
            }
            worst = next;
        }
    }

    /// Positive if `needed / remaining` is above the ratio of this sum.
    fn excess(&self, needed: i64, remaining: i64) -> i128 {
        i128::from(needed) * i128::from(self.remaining_kib)
            - i128::from(remaining) * i128::from(self.needed_kib)
    }

    fn without(&self, losses: &[Loss]) -> MemorySum {
        let mut sum = self.clone();
        for loss in losses {
            sum.needed_kib += loss.demand;
            sum.remaining_kib -= loss.capacity;
            sum.down_kib += loss.down;
            sum.failed.extend(loss.hosts.iter().map(|host| host.0));
        }
        sort_by_key(&mut sum.failed, |host| *host);
        sum
    }

    /// What the VMs that restart or keep running need, with the hypervisor's overhead.
    pub fn needed(&self) -> Memory {
        memory(self.needed_kib)
    }

    /// What the remaining hosts offer to VMs, after their reserves.
    pub fn remaining(&self) -> Memory {
        memory(self.remaining_kib)
    }

    /// The memory of the running VMs that are left out, because they do not have to restart.
    pub fn not_restarted(&self) -> Memory {
        memory(self.down_kib)
    }

    /// The remaining memory that no VM needs.
    pub fn spare(&self) -> Memory {
        memory(self.remaining_kib - self.needed_kib)
    }

    /// The memory that is missing, if any is.
    pub fn shortfall(&self) -> Option<Memory> {
        (self.needed_kib > self.remaining_kib).then(|| memory(self.needed_kib - self.remaining_kib))
    }

    /// The share in use, rounded up so that an overload never reads 100. `None` if no host remains.
    pub fn percent(&self) -> Option<u64> {
        self.percent_with(0)
    }

    /// The share in use with this much more demand.
    pub(crate) fn percent_with(&self, added_kib: i64) -> Option<u64> {
        Utilization { needed_kib: self.needed_kib + added_kib, available_kib: self.remaining_kib }
            .percent()
    }

    /// The hosts that fail.
    #[doc(hidden)]
    pub fn failed(&self) -> Vec<HostIndex> {
        self.failed.iter().copied().map(HostIndex).collect()
    }

    /// Whether no other failure leaves less memory.
    #[doc(hidden)]
    pub fn is_largest(&self) -> bool {
        self.is_largest
    }
}

fn memory(kib: i64) -> Memory {
    Memory::from_kib(kib.max(0) as u64)
}

/// The sum with all hosts up, and the loss of each failure unit. With `may_shed`, the sum omits the
/// VMs that the policy shuts down after a failure.
fn losses<'a>(
    cluster: &'a Cluster,
    placement: &Placement,
    may_shed: bool,
) -> (MemorySum, Vec<Loss<'a>>) {
    let mut intact = MemorySum {
        needed_kib: 0,
        remaining_kib: 0,
        down_kib: 0,
        failed: Vec::new(),
        is_largest: true,
    };
    let mut by_host = vec![Loss::default(); cluster.hosts.len()];
    for unit in cluster.unit_indices() {
        let kind = cluster.kind_of(unit);
        let [running, kept, protected, restart] =
            [&kind.running, &kind.kept, &kind.least, &kind.restart]
                .map(|claim| claim.demand[Dimension::Memory]);
        let kept = if may_shed { kept } else { running };
        intact.needed_kib += kept;
        intact.down_kib += running - kept;
        if let Some(host) = placement.host_of(unit) {
            by_host[host].demand += restart - kept;
            by_host[host].down += kept - protected;
        }
    }
    let mut losses = Vec::new();
    for unit in &cluster.failure_units {
        let mut loss = Loss { hosts: &unit.hosts, ..Loss::default() };
        for host in &unit.hosts {
            loss.capacity += cluster.host(*host).capacity[Dimension::Memory];
            loss.demand += by_host[*host].demand;
            loss.down += by_host[*host].down;
        }
        intact.remaining_kib += loss.capacity;
        losses.push(loss);
    }
    (intact, losses)
}
