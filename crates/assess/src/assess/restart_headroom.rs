//! Finds how many more VMs fit while the restart check and the CPU check still pass.
//!
//! Existing VMs stay where they are, and each new probe VM goes to the host with the most free
//! memory. The number is found by a galloping search down from the upper bound, which turns into
//! bisection. Schedulers are not monotonic, so the counts just below the result are tested too.
//!
//! Invariant: the result is zero or a count that passed the test. It may not be the maximum,
//! because the search stops early in large clusters.

use super::Answers;
use super::checks::cpu::{average_ratio_limit, vcpus_and_cores, vcpus_by_load};
use crate::cluster::sizing::vm_overhead;
use crate::cluster::{
    Cluster, Dimension, HostIndex, Placement, Priority, Unit, UnitIndex, Vm, VmIndex, probe_vm,
};
use crate::model::{Plan, ProbeVm, VmGroup};
use crate::scheduler::{RestartState, Simulator};
use crate::settings::{EffectivePolicy, Effort};
use crate::survival::{self, PlacementState, Verdict};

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
        self.restart_headroom_up_to(plan, self.headroom.at_least)
    }

    /// Like [`Answers::restart_headroom`], but adds at most `max_vms` VMs.
    #[doc(hidden)]
    pub fn restart_headroom_up_to(&self, plan: &Plan, max_vms: u32) -> RestartHeadroom {
        let result = |vms: u32, limit: RestartLimit| RestartHeadroom {
            vms,
            limit: (vms < max_vms).then_some(limit),
        };
        if self.restart.state != RestartState::Pass {
            return result(0, RestartLimit::Restart);
        }
        let policy = EffectivePolicy::from_plan(plan);
        let probe = probe_vm(plan, &policy);
        let (vcpus, cores) = vcpus_and_cores(plan, &self.cluster);
        let vms_within = |max_vcpus: Option<u64>| {
            max_vcpus
                .filter(|_| cores > 0)
                .map_or(u64::MAX, |max_vcpus| {
                    max_vcpus.saturating_sub(vcpus) / u64::from(probe.vcpus.max(1))
                })
        };
        let max_by_load = vms_within(vcpus_by_load(plan, &self.cluster));
        let max_by_cpu = max_by_load.min(vms_within(
            average_ratio_limit(plan).map(|ratio| cores * ratio.thousandths() / 1000),
        ));
        let upper_bound = max_by_cpu.min(max_vms.min(MAX_VMS).into());
        let probe_hosts = self.hosts_for_new_vms(upper_bound as usize);

        let upper_limit = if probe_hosts.len() as u64 == max_by_load {
            RestartLimit::CpuLoad
        } else if probe_hosts.len() as u64 == max_by_cpu {
            RestartLimit::Cpu
        } else {
            RestartLimit::Placement
        };
        let steps_per_check =
            (self.cluster.vms.len() + probe_hosts.len()) * self.cluster.hosts.len();
        let check_budget = (MAX_STEPS / steps_per_check.max(1)).max(1);
        let mut extended = ExtendedCluster::new(self, plan, &policy, probe);
        let mut search = CountSearch::new(check_budget, |count| {
            extended.violated_limit(&probe_hosts[..count])
        });
        search.gallop_down_from(probe_hosts.len());
        search.test_lower_counts(2 * self.cluster.hosts.len());
        result(search.passing as u32, search.limit.unwrap_or(upper_limit))
    }

    /// Chooses hosts for up to `max_vms` probe VMs by worst fit, until no host accepts another.
    fn hosts_for_new_vms(&self, max_vms: usize) -> Vec<HostIndex> {
        let claim = &self.cluster.kind(self.cluster.probe).running;
        let mut free = self.placement_state().before.obeyed;
        let place_next = || {
            let hosts = free.open_hosts().filter(|host| free.accepts(claim, *host));
            let host = hosts.min_by_key(|host| -free.on_host(*host)[Dimension::Memory])?;
            free.put(claim, host, 1);
            Some(host)
        };
        std::iter::from_fn(place_next).take(max_vms).collect()
    }
}

/// A copy of an assessed cluster, which is tested with different numbers of probe VMs.
struct ExtendedCluster<'a> {
    original: &'a Answers,
    cluster: Cluster,
    placement: Placement,
    simulator: Simulator,
    /// The index of the probe VMs' group in the simulator.
    probe_group: usize,
}

impl<'a> ExtendedCluster<'a> {
    fn new(original: &'a Answers, plan: &Plan, policy: &EffectivePolicy, probe: ProbeVm) -> Self {
        let mut simulator = original.simulator.clone();
        let overhead = vm_overhead(plan, policy, &VmGroup::new("", probe.memory, probe.vcpus));
        let probe_group = simulator.add_group(probe.memory, probe.vcpus, overhead);
        ExtendedCluster {
            original,
            cluster: original.cluster.clone(),
            placement: original.placement.clone(),
            simulator,
            probe_group,
        }
    }

    /// The limit that is exceeded with one new VM for each entry of `hosts`, if any.
    fn violated_limit(&mut self, hosts: &[HostIndex]) -> Option<RestartLimit> {
        self.replace_probes(hosts);
        if !self.simulator.passes(&self.cluster, &self.placement) {
            return Some(RestartLimit::Restart);
        }
        // A passing restart check implies enough capacity only if the scheduler checks the plan's
        // capacity.
        if self.simulator.checks_capacity() && !self.simulator.admits_by_reservation {
            return None;
        }
        let state = PlacementState::new(&self.cluster, &self.placement);
        let verdict = survival::survives(&state, self.original.target(), Effort::INTERACTIVE);
        (verdict != Verdict::Survives).then_some(RestartLimit::Placement)
    }

    /// Removes the probe VMs of the previous test, and adds one for each entry of `hosts`.
    fn replace_probes(&mut self, hosts: &[HostIndex]) {
        let original = &self.original.cluster;
        let (cluster, placement) = (&mut self.cluster, &mut self.placement);
        cluster.vms.truncate(original.vms.len());
        cluster.units.truncate(original.units.len());
        placement.0.truncate(original.units.len());
        let kind = original.kind(original.probe);
        for (home, member) in hosts.iter().copied().map(Some).zip(0..) {
            let vm = VmIndex(cluster.vms.len() as u32);
            cluster.vms.push(Vm {
                group: self.probe_group,
                member,
                claim: kind.running.clone(),
                to_restart: kind.most.demand,
                home,
                leaves: None,
                off: None,
                restarts: kind.restarts,
                sheddable: !kind.restarts,
                restarts_if_room: !kind.restarts,
                is_stopped: false,
                moves_running: true,
                has_copies: false,
                priority: Priority::Medium,
                unit: Some(UnitIndex(cluster.units.len() as u32)),
            });
            cluster.units.push(Unit {
                kind: original.probe,
                vms: vec![vm],
                home,
                leaves: None,
                off: None,
                preferred: Vec::new(),
            });
            placement.0.push(home);
        }
    }
}

/// The search for a high number of new VMs that passes a test. Zero is known to pass.
struct CountSearch<Test> {
    /// Returns the limit that a count exceeds, if any.
    test: Test,
    /// The number of checks that remain.
    budget: usize,
    /// The result so far.
    passing: usize,
    /// The limit that the most recent failing count exceeded.
    limit: Option<RestartLimit>,
}

impl<Test: FnMut(usize) -> Option<RestartLimit>> CountSearch<Test> {
    fn new(budget: usize, test: Test) -> Self {
        CountSearch {
            test,
            budget,
            passing: 0,
            limit: None,
        }
    }

    fn passes(&mut self, count: usize) -> bool {
        let violated = (self.test)(count);
        self.limit = violated.or(self.limit);
        violated.is_none()
    }

    /// Descends in doubling steps until a count passes, and then bisects. A failing count is cheap
    /// to test, so only passing ones use the budget.
    fn gallop_down_from(&mut self, max: usize) {
        let (mut count, mut failing) = (max, max + 1);
        let mut step = max.div_ceil(32);
        while count > self.passing && self.budget > 0 {
            if self.passes(count) {
                self.passing = count;
                self.budget -= 1;
            } else {
                failing = count;
            }
            count = self
                .passing
                .midpoint(failing)
                .max(failing.saturating_sub(step));
            step = step.saturating_mul(2);
        }
    }

    /// Lowers the result until the `window` counts below it pass too, or the budget ends.
    fn test_lower_counts(&mut self, window: usize) {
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

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn result_passes_the_test_wherever_the_budget_ends() {
        const MAX_COUNT: usize = 8;
        // Bit `n` is set if `n` VMs fail. Zero VMs always pass.
        for failing in (0..2_u32 << MAX_COUNT).step_by(2) {
            let test =
                |count: usize| (failing & (1 << count) != 0).then_some(RestartLimit::Restart);
            for budget in 1..=MAX_COUNT {
                let mut search = CountSearch::new(budget, test);
                search.gallop_down_from(MAX_COUNT);
                search.test_lower_counts(4);
                assert_eq!(test(search.passing), None, "{failing:b}, budget {budget}");
            }
        }
    }
}
