//! Finds how many more VMs fit while the restart check and the CPU check still pass.
//!
//! Existing VMs stay where they are, and each new probe VM goes to the host with the most free
//! memory. The number is found by a galloping search down from the upper bound, which turns into
//! bisection. Schedulers are not monotonic, so the counts just below the result are tested too.
//!
//! Invariant: the result never exceeds a count that was verified. It may not be the maximum,
//! because the search stops early in large clusters.

use super::Answers;
use super::checks::cpu::{average_ratio_limit, vcpus_and_cores, vcpus_by_load};
use crate::cluster::sizing::vm_overhead;
use crate::cluster::{Dimension, HostIndex, Priority, Unit, UnitIndex, Vm, VmIndex, probe_vm};
use crate::model::{Plan, VmGroup};
use crate::scheduler::RestartState;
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

        let mut simulator = self.simulator.clone();
        let overhead = vm_overhead(plan, &policy, &VmGroup::new("", probe.memory, probe.vcpus));
        let group = simulator.add_group(probe.memory, probe.vcpus, overhead);
        // A passing restart check implies enough capacity only if the scheduler checks the plan's
        // capacity.
        let proves_capacity = simulator.checks_capacity() && !simulator.admits_by_reservation;
        let (mut cluster, mut placement) = (self.cluster.clone(), self.placement.clone());
        let kind = self.cluster.kind(self.cluster.probe);
        // Tests the cluster with `count` new VMs, and returns the limit that they exceed, if any.
        let mut violated_limit = |count: usize| {
            cluster.vms.truncate(self.cluster.vms.len());
            cluster.units.truncate(self.cluster.units.len());
            placement.0.truncate(self.cluster.units.len());
            for (home, member) in probe_hosts[..count].iter().copied().map(Some).zip(0..) {
                let vm = VmIndex(cluster.vms.len() as u32);
                cluster.vms.push(Vm {
                    group,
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
                    kind: self.cluster.probe,
                    vms: vec![vm],
                    home,
                    leaves: None,
                    off: None,
                    preferred: Vec::new(),
                });
                placement.0.push(home);
            }
            if !simulator.passes(&cluster, &placement) {
                return Some(RestartLimit::Restart);
            }
            let fits = proves_capacity || {
                let state = PlacementState::new(&cluster, &placement);
                survival::survives(&state, self.target(), Effort::INTERACTIVE) == Verdict::Survives
            };
            (!fits).then_some(RestartLimit::Placement)
        };
        let mut limit = if probe_hosts.len() as u64 == max_by_load {
            RestartLimit::CpuLoad
        } else if probe_hosts.len() as u64 == max_by_cpu {
            RestartLimit::Cpu
        } else {
            RestartLimit::Placement
        };
        let steps_per_check =
            (self.cluster.vms.len() + probe_hosts.len()) * self.cluster.hosts.len();
        let mut check_budget = (MAX_STEPS / steps_per_check.max(1)).max(1);
        // `passing` is the highest count known to pass, and `failing` the lowest that is ruled out.
        let (mut passing, mut failing, mut count) = (0, probe_hosts.len() + 1, probe_hosts.len());
        let mut step = probe_hosts.len().div_ceil(32);
        while count > passing && check_budget > 0 {
            match violated_limit(count) {
                None => (passing, check_budget) = (count, check_budget - 1),
                Some(violated) => (failing, limit) = (count, violated),
            }
            // A failing count is cheap to test, so search downward in doubling steps.
            count = passing.midpoint(failing).max(failing.saturating_sub(step));
            step = step.saturating_mul(2);
        }
        // A scheduler can fail with fewer VMs, so also test the next lower counts, about two per
        // host.
        let mut count = passing;
        while count > 1 && passing < count + 2 * self.cluster.hosts.len() && check_budget > 0 {
            (count, check_budget) = (count - 1, check_budget - 1);
            if let Some(violated) = violated_limit(count) {
                (passing, limit) = (count - 1, violated);
            }
        }
        result(passing as u32, limit)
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
