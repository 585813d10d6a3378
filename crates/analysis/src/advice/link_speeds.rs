//! Estimates the migration of one VM at several link speeds.

use std::time::Duration;

use headroom_migration::estimate::{EstimateRequest, Scenario, estimate};
use headroom_migration::ranges::RangeSampler;
use headroom_migration::speedup::Speedups;
use headroom_migration::{Outcome, VmInputs, migration_times};
use headroom_model::base::problem::Problem;
use headroom_model::model::Plan;
use headroom_model::model::VmGroup;
use headroom_model::units::{BitRate, Memory};

/// The link speeds that are always compared, in Gbit/s.
const SPEEDS: [u64; 4] = [1, 10, 25, 100];

/// The estimate for one link speed.
pub struct SpeedEstimate {
    /// The speed of each migration link.
    pub speed: BitRate,
    /// A plan with only this VM.
    pub plan: Plan,
    /// The inputs and times of the VM.
    pub scenario: Scenario,
    /// The limit of its live migration, if that finishes.
    pub speedups: Option<Speedups>,
}

/// Estimates a migration at the common link speeds and the requested one, from slow to fast. Also
/// returns the position of the requested speed.
///
/// `base` is a plan and the position of one of its VM groups. They supply what the request does not specify.
pub fn compare_link_speeds(
    request: &EstimateRequest,
    boot_seconds: Option<u32>,
    base: Option<(&Plan, usize)>,
) -> Result<(Vec<SpeedEstimate>, usize), Problem> {
    let selected_speed = request.link_speed.unwrap_or_default();
    let mut speeds = SPEEDS.map(BitRate::from_gigabits).to_vec();
    let position = speeds.binary_search(&selected_speed).unwrap_or_else(|position| {
        speeds.insert(position, selected_speed);
        position
    });
    let estimates = speeds.into_iter().map(|speed| match base {
        Some(base) => Ok(SpeedEstimate::in_cluster(request, boot_seconds, speed, base)),
        None => SpeedEstimate::new(request, boot_seconds, speed),
    });
    Ok((estimates.collect::<Result<_, _>>()?, position))
}

impl SpeedEstimate {
    fn in_cluster(
        request: &EstimateRequest,
        boot_seconds: Option<u32>,
        speed: BitRate,
        (plan, position): (&Plan, usize),
    ) -> SpeedEstimate {
        let mut plan = request.with_link_speed(speed).applied_to(plan.clone());
        let vm = &mut plan.vms[position];
        // What was measured for the VM does not apply to another size or workload.
        if vm.memory.assigned() != request.memory {
            *vm = VmGroup {
                count: vm.count,
                local_disks: vm.local_disks,
                disk: vm.disk,
                ..VmGroup::new(&vm.name, request.memory, vm.vcpus)
            };
        }
        if let Some(profile) = request.workload.filter(|profile| *profile != vm.workload.profile) {
            (vm.workload.profile, vm.workload.dirty_rate, vm.workload.working_set) =
                (profile, None, None);
        }

        vm.memory_in_use = request.memory_in_use.or(vm.memory_in_use);
        vm.workload.dirty_rate = request.dirty_rate.or(vm.workload.dirty_rate);
        vm.workload.working_set = request.working_set.or(vm.workload.working_set);
        vm.workload.boot_seconds = boot_seconds.or(vm.workload.boot_seconds);
        if request.disk.is_some() {
            (vm.local_disks, vm.disk) = (true, request.disk);
        }
        SpeedEstimate {
            speed,
            speedups: Speedups::new(&plan, &plan.vms[position]),
            scenario: Scenario::in_plan(&plan, plan.vms[position].clone()),
            plan,
        }
    }

    fn new(
        request: &EstimateRequest,
        boot_seconds: Option<u32>,
        speed: BitRate,
    ) -> Result<SpeedEstimate, Problem> {
        let request = request.with_link_speed(speed);
        let result = estimate(&request)?;
        let speedups = result.speedups(&result.main);
        let (mut plan, mut scenario) = (request.plan(), result.main);
        scenario.vm.workload.boot_seconds = boot_seconds;
        plan.vms.push(scenario.vm.clone());
        // Add memory so that even a small VM fits in addition to the host reserve. Otherwise its
        // restart time could not be explained.
        for host in &mut plan.hosts {
            host.memory = host.memory.plus(Memory::from_gib(256));
        }
        // `EstimateRequest` has no boot time, so recalculate the times from the plan.
        if boot_seconds.is_some() {
            scenario.inputs = VmInputs::from_group(&scenario.vm, plan.platform);
            scenario.times = migration_times(&plan).pop().unwrap_or(scenario.times);
            scenario.ranges = RangeSampler::from_plan(&plan).downtime(&scenario.vm);
        }
        Ok(SpeedEstimate { speed, plan, scenario, speedups })
    }

    /// The outcome of the live migration, if the VM can migrate live.
    pub fn live_outcome(&self) -> Option<Outcome> {
        self.scenario.times.live
    }

    /// The total time and the downtime of the live migration, if it finishes.
    pub fn live_times(&self) -> Option<(Duration, Duration)> {
        let times = self.live_outcome()?.times()?;
        Some((times.total, times.downtime))
    }

    /// The likely time of a quick migration, if one is possible.
    pub fn quick_time(&self) -> Option<Duration> {
        Some(self.scenario.ranges.quick?.likely)
    }

    /// Whether the migration also copies disks.
    pub fn has_local_disks(&self) -> bool {
        self.scenario.vm.local_disks
    }
}
