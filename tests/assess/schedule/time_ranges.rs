//! Time ranges of drains and maintenance windows: worked examples and properties.
//!
//! The *good case* and the *bad case* of the inputs give the low and high end of a range. A `high`
//! of `None` means that the bad case never ends. In `ScheduleRanges`, `emptying` has the drain time
//! of each host, `fall_back` the VMs that stop migrating live in the bad case, and `live_at_best`
//! those that migrate live only in the good case.

use std::time::Duration;

use headroom_assess::migration::schedule::time_ranges::{self, ScheduleRanges};
use headroom_assess::migration::schedule::{MoveKind, QuickReason, drain_each_host};
use headroom_migration::ranges::RangeSampler;
use headroom_model::model::{Plan, PlatformId};
use headroom_model::settings::Effort;
use headroom_model::settings::ranges::{Range, UncertainInput};
use headroom_model::units::{BitRate, ByteRate, Memory, Percent};
use proptest::prelude::*;

use super::{assessment, schedule_update};
use test_support::arbitrary;
use test_support::extreme_plans::extreme_plans;
use test_support::simple::{simple_plan, with_fixed_timings};
use test_support::strategies::clusters;

/// The goodput of 1 GbE in bytes per second.
const GOODPUT: f64 = 117_685_305.0;
const GIB: f64 = 1_073_741_824.0;

/// Three Hyper-V hosts on 1 GbE, with every input specified. Each runs one 8 GiB VM that uses half
/// its memory.
fn specified_plan() -> Plan {
    let mut plan = with_fixed_timings(simple_plan(&[32, 32, 32], &[(8, 0), (8, 1), (8, 2)]));
    plan.platform = PlatformId::HyperV2019;
    plan.network.link_speed = Some(BitRate::from_gigabits(1));
    plan.network.share = Some(Percent::HUNDRED);
    plan.network.concurrent = Some(1);
    for vm in &mut plan.vms {
        vm.memory_in_use = Some(Memory::from_gib(4));
        vm.workload.dirty_rate = Some(ByteRate::from_bytes_per_second(0));
        vm.workload.boot_seconds = Some(60);
    }
    plan.operations.hosts_at_once = Some(1);
    plan.operations.patch_minutes = Some(10);
    plan
}

/// The time ranges of the plan's rolling update, and the uncertain input that affects them most.
fn update_ranges(plan: &Plan) -> (ScheduleRanges, Option<UncertainInput>) {
    let assessment = assessment(plan);
    let update = schedule_update(plan, &assessment);
    let (cluster, placement) = (&assessment.cluster, &assessment.placement);
    (
        time_ranges::update(plan, cluster, placement, &update),
        time_ranges::most_influential_input(plan, cluster, placement, &update),
    )
}

fn drain_ranges(plan: &Plan) -> Vec<ScheduleRanges> {
    let assessment = assessment(plan);
    let (cluster, placement) = (&assessment.cluster, &assessment.placement);
    let concurrency = schedule_update(plan, &assessment).schedule.at_once;
    let drains = drain_each_host(plan, cluster, placement, (concurrency, &[]), Effort::INTERACTIVE);
    time_ranges::drains(plan, cluster, placement, &drains)
}

/// Asserts a range's `[low, likely, high]` values, in seconds.
#[track_caller]
fn assert_range(actual: Range, expected: [f64; 3]) {
    let high = actual.high.unwrap();
    for (actual, expected) in [actual.low, actual.likely, high].into_iter().zip(expected) {
        let actual = actual.as_secs_f64();
        assert!((actual - expected).abs() < 1e-3, "{actual} s, not {expected}");
    }
}

/// The factor on an input's likely value in the good or bad case of a rolling update, if its range
/// ends at the factor `end`. A fifth of the distribution lies beyond the result.
fn quintile_factor(end: f64) -> f64 {
    end.powf(0.6)
}

/// Each migration takes 2.4 s plus the transfer of 4 GiB. Memory varies from 80 to 110%, the link
/// from 90 to 100%, and all other inputs from 80 to 125%. Each host is drained, patched and
/// refilled.
#[test]
fn ranges_match_a_worked_example() {
    let move_seconds = |fixed: f64, memory: f64, link: f64| {
        // Shares are counted in hundredths of a percent.
        let link = (quintile_factor(link) * 1e4).floor() / 1e4;
        2.4 * quintile_factor(fixed) + 4.0 * quintile_factor(memory) * GIB / (GOODPUT * link)
    };
    let moves =
        [move_seconds(0.8, 0.8, 1.0), move_seconds(1.0, 1.0, 1.0), move_seconds(1.25, 1.1, 0.9)];
    let patches = [0.8, 1.0, 1.25].map(|end| 600.0 * quintile_factor(end));
    let host_seconds = [0, 1, 2].map(|index: usize| patches[index] + 2.0 * moves[index]);
    let (estimates, dominant_input) = update_ranges(&specified_plan());
    assert_range(estimates.total, host_seconds.map(|seconds| 3.0 * seconds));
    assert_eq!(estimates.emptying.len(), 3);
    // No drain is faster than sending 4 GiB at line rate.
    let min_seconds = moves[0].max(4.0 * GIB / 125e6);
    for emptying in &estimates.emptying {
        assert_range(*emptying, [min_seconds, moves[1], moves[2]]);
    }
    // Hyper-V needs one second to resume a VM, and each VM migrates twice.
    for downtime in &estimates.downtime {
        assert_range(*downtime, [0.8, 1.0, 1.25].map(|end| 2.0 * quintile_factor(end)));
    }
    assert_eq!((estimates.fall_back.len(), estimates.live_at_best.len()), (0, 0));
    assert_eq!(dominant_input, Some(UncertainInput::PatchTime));
    // Draining a host with one VM takes as long as migrating that VM.
    let plan = specified_plan();
    let live = RangeSampler::from_plan(&plan).downtime(&plan.vms[0]).live.unwrap();
    for drain in drain_ranges(&plan) {
        let ends = |range: Range| [range.low, range.likely, range.high.unwrap()];
        assert_range(drain.total, ends(live.total).map(|time| time.as_secs_f64()));
        assert_range(drain.longest(), ends(live.downtime).map(|time| time.as_secs_f64()));
    }
}

/// With default inputs, the median of the samples differs from the time for the likely inputs.
/// Every result must still report the same likely time for a drain or a migration.
#[test]
fn the_likely_time_is_the_same_in_every_result() {
    let plan = simple_plan(&[128; 3], &[(16, 0), (24, 0), (16, 1), (16, 2)]);
    let assessment = assessment(&plan);
    let update = schedule_update(&plan, &assessment);
    let (ranges, _) = update_ranges(&plan);
    let drains = drain_ranges(&plan);
    for (lane, emptying) in update.schedule.lanes.iter().zip(ranges.emptying) {
        let scheduled = lane.empty - lane.start;
        let single_drain = drains[lane.host.position()].total.likely;
        assert_eq!((emptying.likely, single_drain), (scheduled, scheduled));
    }
    let mut sampler = RangeSampler::from_plan(&plan);
    for (group, times) in plan.vms.iter().zip(&assessment.migration) {
        let live = times.live.unwrap().times().unwrap().total;
        assert_eq!(sampler.downtime(group).live.unwrap().total.likely, live);
    }
}

/// A host with one VM drains in that VM's migration time, whatever the other hosts run. If sharing
/// a wave leaves a host's likely time unchanged, its whole range is unchanged too.
#[test]
fn a_drain_does_not_depend_on_the_vms_of_other_hosts() {
    let mut vms = vec![(8, 0), (8, 1)];
    vms.extend([(1, 2); 70]);
    let mut plan = simple_plan(&[128; 6], &vms);
    plan.operations.hosts_at_once = Some(2);
    let live = RangeSampler::from_plan(&plan).downtime(&plan.vms[0]).live.unwrap().total;
    let assessment = assessment(&plan);
    let (cluster, placement) = (&assessment.cluster, &assessment.placement);
    let update = schedule_update(&plan, &assessment);
    let concurrency = update.schedule.at_once;
    let drains =
        drain_each_host(&plan, cluster, placement, (concurrency, &[]), Effort::INTERACTIVE);
    let per_host = time_ranges::drains(&plan, cluster, placement, &drains);
    assert!((per_host[0].total.low.as_secs_f64() / live.low.as_secs_f64() - 1.0).abs() < 1e-3);
    let emptying = time_ranges::drain_times(&update, &update_ranges(&plan).0, (&drains, &per_host));
    let lanes = update.schedule.lanes.iter().zip(emptying);
    let mut identical = 0;
    for (lane, range) in lanes {
        let single_drain = per_host[lane.host.position()].total;
        assert!(range.likely != single_drain.likely || range == single_drain);
        identical += u32::from(range == single_drain);
    }
    assert!(identical >= 2, "{identical}");
}

/// Without patch time, the uncertainty in memory changes the total by 20%, and that in the link by
/// 11%. A dirty rate close to the goodput outweighs both.
#[test]
fn the_dominant_input_changes_the_total_time_most() {
    let dominant_input = |change: fn(&mut Plan)| {
        let mut plan = specified_plan();
        plan.operations.patch_minutes = Some(0);
        change(&mut plan);
        update_ranges(&plan).1
    };
    assert_eq!(dominant_input(|_| {}), Some(UncertainInput::MemoryInUse));
    let busy = |plan: &mut Plan| {
        for vm in &mut plan.vms {
            vm.workload.dirty_rate = Some(ByteRate::from_megabytes(90));
            vm.workload.working_set = Some(Memory::from_gib(4));
        }
    };
    assert_eq!(dominant_input(busy), Some(UncertainInput::DirtyRate));
    assert_eq!(dominant_input(|plan| plan.vms.clear()), None);
}

/// 1 GbE has a goodput of 117.7 MB/s, so a dirty rate of 100 MB/s converges. The bad case of 114
/// MB/s on 94% of the link does not. QEMU would continue forever, so the VM is saved instead.
#[test]
fn a_migration_that_stalls_in_the_bad_case_uses_a_fallback() {
    let mut plan = specified_plan();
    plan.platform = PlatformId::KvmPacemaker;
    plan.network.resume = Some(Duration::ZERO);
    let busy = &mut plan.vms[0].workload;
    busy.dirty_rate = Some(ByteRate::from_megabytes(100));
    busy.working_set = Some(Memory::from_gib(4));
    let (estimates, _) = update_ranges(&plan);
    assert_eq!(estimates.fall_back.iter().map(|vm| vm.0).collect::<Vec<u32>>(), [0]);
    let downtime = estimates.downtime[0];
    // Two migrations of at most 300 ms each, plus the data in flight.
    assert!(downtime.likely < Duration::from_millis(700), "{downtime:?}");
    // The VM is saved and restored twice. Each time, over 4 GiB are written and read at under 1,000
    // MB/s, plus 60 ms.
    let save_seconds =
        2.0 * (2.0 * quintile_factor(1.1) * 4.0 * GIB / (1e9 * quintile_factor(0.5)) + 0.06);
    let high = downtime.high.unwrap().as_secs_f64();
    assert!((high - save_seconds).abs() < 0.05, "{high} s, not {save_seconds} s");

    // If the VM cannot be saved either, a rolling update shuts it down, and a standalone drain
    // never ends.
    plan.storage.write = Some(ByteRate::from_bytes_per_second(0));
    let (estimates, _) = update_ranges(&plan);
    // Only the high end is tested: 600 s of patching and 60 s to boot, in the bad case.
    assert_range(
        Range { low: Duration::ZERO, likely: Duration::ZERO, ..estimates.downtime[0] },
        [0.0, 0.0, 660.0 * quintile_factor(1.25)],
    );
    let drain = &drain_ranges(&plan)[0];
    assert_eq!((drain.total.high, drain.longest().high), (None, None));
    assert!(drain_ranges(&plan)[1].total.high.is_some());
}

/// A migration that stalls with the likely inputs may converge with the optimistic ones.
#[test]
fn a_saved_vm_may_migrate_live_in_the_good_case() {
    let mut plan = specified_plan();
    plan.platform = PlatformId::KvmPacemaker;
    plan.network.resume = Some(Duration::ZERO);
    plan.vms[0].workload.dirty_rate = Some(ByteRate::from_megabytes(125));
    plan.vms[0].workload.working_set = Some(Memory::from_gib(4));
    let assessment = assessment(&plan);
    let first_step = schedule_update(&plan, &assessment).schedule.steps[0];
    assert_eq!(first_step.way, MoveKind::Quick(QuickReason::NeverEnds));
    let (estimates, _) = update_ranges(&plan);
    assert_eq!((estimates.fall_back.len(), estimates.live_at_best.len()), (0, 1));
    assert!(estimates.downtime[0].low < Duration::from_secs(1));
}

fn contains_likely(range: &Range) -> bool {
    range.low <= range.likely && range.high.is_none_or(|high| high >= range.likely)
}

/// Whether `outer` contains `inner`. The slack of 1 ms covers a microsecond of rounding per move.
fn is_within(inner: &Range, outer: &Range) -> bool {
    let slack = Duration::from_millis(1);
    let is_high_within = match (inner.high, outer.high) {
        (_, None) => true,
        (None, Some(_)) => false,
        (Some(inner), Some(outer)) => inner <= outer + slack,
    };
    inner.low + slack >= outer.low && is_high_within
}

/// The plan with its default inputs specified explicitly, at the same values.
fn with_explicit_defaults(plan: &Plan) -> Plan {
    let mut specified = plan.clone();
    let network = headroom_migration::Environment::from_plan(plan).network;
    specified.network.share = Some(network.share.value);
    let operations = headroom_model::settings::EffectiveOperations::from_plan(plan);
    specified.operations.patch_minutes = Some(operations.patch_minutes.value);
    for vm in &mut specified.vms {
        let inputs = headroom_migration::VmInputs::from_group(vm, plan.platform);
        vm.memory_in_use = Some(inputs.in_use);
        vm.workload.boot_seconds = Some(inputs.boot.as_secs() as u32);
    }
    specified
}

fn all_ranges(estimates: &ScheduleRanges) -> impl Iterator<Item = &Range> {
    let parts = estimates.emptying.iter().chain(&estimates.downtime);
    parts.chain([&estimates.total])
}

proptest! {
    #![proptest_config(test_support::strategies::config())]

    /// Covers arbitrary plans, including zero and extreme values.
    #[test]
    fn the_likely_time_is_within_its_range(plan in extreme_plans()) {
        let assessment = test_support::full::assess_fully(&plan, Effort::INTERACTIVE).assessment.unwrap();
        let update = schedule_update(&plan, &assessment);
        let (estimates, _) = update_ranges(&plan);
        prop_assert!(all_ranges(&estimates).all(contains_likely));
        prop_assert_eq!(estimates.total.likely, update.schedule.total);
        for drain in drain_ranges(&plan) {
            prop_assert!(all_ranges(&drain).all(contains_likely));
        }
    }

    /// A specified value is less uncertain than a default. Migrations run one at a time, because
    /// concurrent ones may overlap differently. Downtimes are excluded, because they depend on the
    /// memory left by the last round, which can grow with one round fewer.
    #[test]
    fn specified_values_narrow_the_range(
        mut plan in clusters(),
        platform in arbitrary::platforms(),
    ) {
        plan.platform = platform;
        plan.network.concurrent = Some(1);
        plan.operations.hosts_at_once = Some(1);
        let (assumed, _) = update_ranges(&plan);
        let (specified, _) = update_ranges(&with_explicit_defaults(&plan));
        prop_assert_eq!(specified.total.likely, assumed.total.likely);
        let inner = specified.emptying.iter().chain([&specified.total]);
        for (inner, outer) in inner.zip(assumed.emptying.iter().chain([&assumed.total])) {
            prop_assert!(is_within(inner, outer), "{:?} {:?}", inner, outer);
        }
    }

    /// More memory, a higher dirty rate, a longer patch or a smaller link share never lowers any
    /// value of the range.
    #[test]
    fn ranges_are_monotonic_in_each_input(mut plan in clusters(), input in 0u32..4) {
        plan.platform = PlatformId::Vsphere8;
        plan.network.concurrent = Some(1);
        plan.operations.hosts_at_once = Some(1);
        for vm in &mut plan.vms {
            vm.memory_in_use = Some(Memory::from_mib(600));
            vm.workload.dirty_rate = Some(ByteRate::from_megabytes(20));
        }
        let mut worse = plan.clone();
        match input {
            0 => worse.vms.iter_mut().for_each(|vm| vm.memory_in_use = Some(Memory::from_mib(900))),
            1 => worse.vms.iter_mut().for_each(|vm| {
                vm.workload.dirty_rate = Some(ByteRate::from_megabytes(60));
            }),
            2 => worse.operations.patch_minutes = Some(31),
            _ => worse.network.share = Some(Percent::new(70)),
        }
        // Specify the varied input in the baseline too, because a default has a wider range.
        if input == 2 {
            plan.operations.patch_minutes = Some(30);
        }
        if input == 3 {
            plan.network.share = Some(Percent::new(100));
        }
        let (before, after) = (update_ranges(&plan).0.total, update_ranges(&worse).0.total);
        prop_assert!(before.low <= after.low && before.likely <= after.likely);
        prop_assert!(before.high <= after.high);
    }

    /// Also checks that an update of zero duration has no dominant input.
    #[test]
    fn the_likely_time_is_in_range_with_concurrent_migrations(
        mut plan in clusters(),
        platform in arbitrary::platforms(),
        concurrent in 2u32..5,
    ) {
        plan.platform = platform;
        plan.network.concurrent = Some(concurrent);
        let (estimates, dominant_input) = update_ranges(&plan);
        prop_assert!(all_ranges(&estimates).all(contains_likely));
        let takes_time = !estimates.total.likely.is_zero();
        prop_assert!(takes_time || dominant_input.is_none());
    }
}
