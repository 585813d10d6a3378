//! Finds how many more VMs can be added with no other change.
//!
//! The number is found by a galloping search down from the upper bound, which turns into
//! bisection. Schedulers are not monotonic, so the counts just below the result are tested too.
//!
//! Invariant: the result is zero or a count that passed the test. It may not be the maximum,
//! because the search stops early in large clusters.

use super::Answers;
use super::addition::{Addition, HeadroomLimit};
use super::checks::cpu::{average_ratio_limit, vcpus_and_cores, vcpus_by_load};
use super::memory_target::memory_margin;
use crate::base::sorting::sort_by_key;
use crate::cluster::{Dimension, probe_vm};
use crate::model::{CheckKind, Plan, Scheduler};
use crate::scheduler::RestartState;
use crate::settings::{EffectivePolicy, Effort};

/// The maximum number of VMs to add.
const MAX_VMS: u32 = 20_000;
/// The budget for passing checks, each of which takes about one step for each VM and host.
const MAX_STEPS: usize = 1_000_000;

/// The headroom that keeps the restart check and the CPU check passing.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub struct RestartHeadroom {
    /// How many VMs of the probe size were verified. At most [`crate::placement::Headroom::at_least`].
    pub vms: u32,
    /// The constraint that keeps `vms` below the headroom by capacity, if any.
    pub limit: Option<RestartLimit>,
}

/// The constraint that limits a [`RestartHeadroom`].
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub enum RestartLimit {
    /// The restart check.
    Restart,
    /// The vCPU-to-core ratio above which the CPU check is unconfirmed.
    Cpu,
    /// More VMs fit only if existing ones move, or were not counted.
    Placement,
    /// The measured CPU load.
    CpuLoad,
}

impl Answers {
    /// How many more VMs fit with the restart check and the CPU check still passing.
    pub fn restart_headroom(&self, plan: &Plan) -> RestartHeadroom {
        let max_vms = self.headroom.at_least;
        let (vms, limit) = match self.restart.state {
            RestartState::Pass => self.count_additions(plan, max_vms),
            _ => (0, None),
        };
        let [by_load, by_ratio] = self.max_by_cpu(plan);
        let limit = match limit {
            _ if self.restart.state != RestartState::Pass => RestartLimit::Restart,
            _ if u64::from(vms) == by_load => RestartLimit::CpuLoad,
            _ if u64::from(vms) == by_ratio => RestartLimit::Cpu,
            Some(HeadroomLimit::Check(check) | HeadroomLimit::OverBudget(check))
                if check.kind == CheckKind::Restart =>
            {
                RestartLimit::Restart
            }
            _ => RestartLimit::Placement,
        };
        RestartHeadroom { vms, limit: (vms < max_vms).then_some(limit) }
    }

    /// How many VMs can be added with no other change, up to `max_vms`, and what one more exceeds.
    #[doc(hidden)]
    pub fn count_additions(&self, plan: &Plan, max_vms: u32) -> (u32, Option<HeadroomLimit>) {
        let mut addition = Addition::new(plan, self, Effort::thorough(plan));
        let max_vms =
            if self.findings.is_full { 0 } else { self.max_additions(plan).min(max_vms) as usize };
        let hosts = self.cluster.hosts.len();
        let check_budget = (MAX_STEPS / ((self.cluster.vms.len() + max_vms) * hosts).max(1)).max(1);
        addition.is_brief = true;
        let mut search = CountSearch::new(check_budget, |count| addition.fits(count as u32));
        search.gallop_down_from(max_vms);
        let CountSearch { budget, passing, .. } = search;
        // The counts around the result get the same search as a what-if.
        addition.is_brief = false;
        let mut search = CountSearch { test: |count| addition.fits(count as u32), budget, passing };
        search.climb_to(max_vms);
        // Fewer VMs never make the guarantee for an unknown scheduler fail, unless the others move too.
        if self.simulator.effective.scheduler != Scheduler::Any || !self.is_placement_known() {
            search.test_lower_counts(2 * hosts);
        }
        let vms = search.passing as u32;
        (vms, addition.limit(vms + 1))
    }

    /// The most VMs that the totals and the plan's margins allow, whatever the placement.
    #[doc(hidden)]
    pub fn max_additions(&self, plan: &Plan) -> u32 {
        let memory = self.cluster.kind(self.cluster.probe).running.demand[Dimension::Memory].max(1);
        let by_target =
            memory_margin(plan, &self.cluster).map(|margin| (margin.max(0) / memory) as u64);
        let by_disks = self.cluster.disk_budget.map(|budget| budget.more_vms().into());
        let limits = self.max_by_cpu(plan).into_iter().chain(by_target).chain(by_disks);
        limits.fold(max_by_capacity(self).min(MAX_VMS).into(), u64::min) as u32
    }

    /// The most VMs that the measured CPU load and the vCPU-to-core ratio allow.
    fn max_by_cpu(&self, plan: &Plan) -> [u64; 2] {
        let probe = probe_vm(plan, &EffectivePolicy::from_plan(plan));
        let (vcpus, cores) = vcpus_and_cores(plan, &self.cluster);
        let by_ratio = average_ratio_limit(plan).map(|ratio| cores * ratio.thousandths() / 1000);
        [vcpus_by_load(plan, &self.cluster), by_ratio].map(|max_vcpus| match max_vcpus {
            Some(max_vcpus) if cores > 0 => {
                max_vcpus.saturating_sub(vcpus) / u64::from(probe.vcpus.max(1))
            }
            _ => u64::MAX,
        })
    }
}

/// The VMs that fit by the sum of memory after the largest failure, by storage and by the platform's limits.
fn max_by_capacity(answers: &Answers) -> u32 {
    let (cluster, best_case) = (&answers.cluster, &answers.headroom);
    if best_case.is_by_disks || best_case.platform_limit.is_some() || best_case.at_most == 0 {
        return best_case.at_most;
    }
    let units = cluster.failure_units.iter();
    let mut capacities: Vec<i64> = units
        .map(|unit| {
            unit.hosts.iter().map(|host| cluster.host(*host).capacity[Dimension::Memory]).sum()
        })
        .collect();
    sort_by_key(&mut capacities, |capacity| -capacity);
    let protected =
        cluster.unit_indices().map(|unit| cluster.kind_of(unit)).filter(|kind| kind.restarts);
    let needed: i64 = protected.map(|kind| kind.least.demand[Dimension::Memory]).sum();
    let probe = cluster.kind(cluster.probe);
    let failed_units = if probe.restarts { cluster.failures as usize } else { 0 };
    let free = capacities.iter().skip(failed_units).sum::<i64>() - needed;
    u32::try_from(free.max(0) / probe.running.demand[Dimension::Memory].max(1)).unwrap_or(u32::MAX)
}

/// The search for a high number of new VMs that passes a test. Zero is known to pass.
pub struct CountSearch<Test> {
    test: Test,
    /// The number of checks that remain.
    budget: usize,
    /// The result so far.
    pub passing: usize,
}

impl<Test: FnMut(usize) -> bool> CountSearch<Test> {
    #[doc(hidden)]
    pub fn new(budget: usize, test: Test) -> Self {
        CountSearch { test, budget, passing: 0 }
    }

    fn passes(&mut self, count: usize) -> bool {
        (self.test)(count)
    }

    /// Descends in doubling steps until a count passes, and then bisects. A failing count is cheap
    /// to test, so only passing ones use the budget.
    #[doc(hidden)]
    pub fn gallop_down_from(&mut self, max: usize) {
        let (mut count, mut failing) = (max, max + 1);
        let mut step = max.div_ceil(32);
        while count > self.passing && self.budget > 0 {
            if self.passes(count) {
                self.passing = count;
                self.budget -= 1;
            } else {
                failing = count;
            }
            count = self.passing.midpoint(failing).max(failing.saturating_sub(step));
            step = step.saturating_mul(2);
        }
    }

    /// Raises the result while the next count passes.
    #[doc(hidden)]
    pub fn climb_to(&mut self, max: usize) {
        while self.passing < max && self.budget > 0 && self.passes(self.passing + 1) {
            self.passing += 1;
            self.budget -= 1;
        }
    }

    /// Lowers the result until the `window` counts below it pass too, or the budget ends.
    #[doc(hidden)]
    pub fn test_lower_counts(&mut self, window: usize) {
        let mut count = self.passing;
        while count > 1 && self.passing < count + window && self.budget > 0 {
            count -= 1;
            self.budget -= 1;
            if !self.passes(count) {
                self.passing = count - 1;
            }
        }
        // If the last check failed, the result is untested. Doubling steps bound the extra checks.
        if self.passing < count {
            let mut step = 1;
            while self.passing > 0 && !self.passes(self.passing) {
                self.passing = self.passing.saturating_sub(step);
                step *= 2;
            }
        }
    }
}
