//! Ranges of outages and yearly downtime: worked cases and property tests.

use std::time::Duration;

use headroom_analysis::outage::availability::{Method, year};
use headroom_analysis::outage::timelines;
use headroom_migration::{Detection, GuestFailover, range};
use headroom_model::model::{Plan, PlatformId};
use headroom_model::settings::Effort;
use headroom_model::settings::ranges::Range;
use headroom_model::units::{BitRate, ByteRate, Memory};
use proptest::prelude::*;

use super::{assert_seconds, assessment, failure_timelines};
use test_support::extreme_plans::extreme_plans;
use test_support::simple::{simple_plan, with_fixed_timings};
use test_support::strategies::clusters;
use test_support::wording;

/// Asserts the [low, likely, high] values of a range, in seconds.
#[track_caller]
fn assert_range(actual: Range, expected: [f64; 3]) {
    assert_seconds(actual.low, expected[0]);
    assert_seconds(actual.likely, expected[1]);
    assert_seconds(actual.high.unwrap(), expected[2]);
}

/// The multiple of an input's likely value at the 20th or 80th percentile, if its range ends at
/// `extreme` times that value. The good and bad cases of a boot storm use these percentiles.
fn factor_at_quintile(extreme: f64) -> f64 {
    extreme.powf(0.6)
}

/// Like `factor_at_quintile`, for about the 10th or 90th percentile (the fourth of 32 samples from
/// either end).
fn factor_at_decile(extreme: f64) -> f64 {
    extreme.powf(0.78125)
}

/// vSphere detects the failure after 18 s, power-on is assumed to take 5 s, and the boot 60 s.
/// Without contention, the range equals the estimate for a single VM.
#[test]
fn restart_range_matches_worked_example() {
    let mut plan = simple_plan(&[32, 32], &[(2, 0)]);
    plan.platform = PlatformId::Vsphere8;
    let outage_range = |plan: &Plan| failure_timelines(plan)[0].restarted()[0].range();
    for boot_seconds in [None, Some(60)] {
        plan.vms[0].workload.boot_seconds = boot_seconds;
        assert_eq!(outage_range(&plan), range(&plan, &plan.vms[0]));
        assert_seconds(outage_range(&plan).likely, 83.0);
    }
    let classes = failure_timelines(&plan)[0].classes();
    assert_eq!(classes[0].first, outage_range(&plan));
    assert_eq!(failure_timelines(&plan)[0].recovery_milestones(), Some([outage_range(&plan); 3]));
}

/// Four 60 s boots demand twice the storage throughput, so the I/O half of each doubles, for a
/// total of 90 s. The storage needs 4 × bytes per boot / throughput, and each VM is delayed by the
/// excess over its own I/O time.
#[test]
fn boot_storm_range_matches_worked_example() {
    let mut plan = simple_plan(&[32, 32], &[(2, 0), (2, 0), (2, 0), (2, 0)]);
    plan.platform = PlatformId::Vsphere8;
    for vm in &mut plan.vms {
        vm.workload.boot_seconds = Some(60);
    }
    // Enough for two boots, each of which reads 1 GiB in 30 s.
    plan.operations.storage_read = Some(ByteRate::from_bytes_per_second(71_582_788));
    plan.operations.boot_read = Some(Memory::from_gib(1));
    let last_recovery = failure_timelines(&plan)[0].classes()[0].last;
    // `factor` scales the bytes and I/O time of a boot, and `rate_factor` the storage throughput.
    let storage_delay = |factor: f64, rate_factor: f64| {
        let read = 4.0 * factor_at_quintile(factor) * 1_073_741_824.0;
        read / (factor_at_quintile(rate_factor) * 71_582_788.0) - 30.0 * factor_at_quintile(factor)
    };
    let uncontended = range(&plan, &plan.vms[0]);
    assert_range(
        last_recovery,
        [
            uncontended.low.as_secs_f64() + storage_delay(0.8, 1.0),
            18.0 + 5.0 + 90.0,
            uncontended.high.unwrap().as_secs_f64() + storage_delay(1.25, 0.9),
        ],
    );
}

#[test]
fn detection_range_depends_on_the_platform() {
    let detection_range = |platform| Detection::from_plan(&Plan::empty("test", platform)).range();
    // Sources disagree on whether Windows waits 240 s for a failed host. The heartbeat interval is
    // 1 s.
    assert_range(detection_range(PlatformId::HyperV2022), [9.0, 250.0, 250.0]);
    // The failed host may be the HA manager.
    assert_range(detection_range(PlatformId::Proxmox), [110.0, 120.0, 240.0]);
    assert_range(detection_range(PlatformId::Vsphere8), [15.0, 18.0, 35.0]);
    // XenServer was measured at 40 to 45 s, and the failed host may be the pool master.
    assert_range(detection_range(PlatformId::XenServer8), [40.0, 60.0, 75.0]);
    assert_range(detection_range(PlatformId::NutanixAhv), [40.0, 50.0, 60.0]);
    let guests = GuestFailover::from_plan(&Plan::empty("test", PlatformId::HyperV2022));
    // 20 s for detection, plus an application start of 30 s that may take half or twice as long.
    let application = [0.5, 1.0, 2.0].map(|factor| 20.0 + 30.0 * factor_at_decile(factor));
    assert_range(guests.total(), application);
}

/// If sources disagree on a default, the report must not present it as the only known value.
#[test]
fn report_flags_a_disputed_default() {
    let _wording = wording::snapshot!();
    let mut plan = simple_plan(&[32, 32], &[(2, 0)]);
    plan.platform = PlatformId::HyperV2022;
    let record_outage = |plan: &Plan| {
        let text = test_support::advice::advice(plan, "outage", Effort::INTERACTIVE).unwrap();
        wording::record_advice(&text);
    };
    // The default is disputed, so other times are listed. An entered value leaves none.
    record_outage(&plan);
    plan.operations.resiliency = Some(headroom_model::model::Resiliency::IsolateOnSpecialHeartbeat);
    record_outage(&plan);
}

/// A measured detection time replaces all timers, except those for an isolated host.
#[test]
fn specified_detection_time_overrides_timers() {
    let mut plan = Plan::empty("test", PlatformId::HyperV2022);
    let isolated = Detection::from_plan(&plan).when_isolated();
    plan.operations.detection_seconds = Some(100);
    let detection = Detection::from_plan(&plan);
    assert_range(
        detection.range(),
        [0.8, 1.0, 1.25].map(|factor| 100.0 * factor_at_decile(factor)),
    );
    assert_eq!(detection.when_isolated(), isolated);
}

/// The entered number of patches is exact. Every other input ranges from 80% to 125%.
#[test]
fn yearly_downtime_range_matches_worked_example() {
    let mut plan = with_fixed_timings(simple_plan(&[16, 16, 16], &[(4, 0), (4, 1), (4, 2)]));
    plan.platform = PlatformId::HyperV2019;
    plan.network.link_speed = Some(BitRate::from_gigabits(10));
    for vm in &mut plan.vms {
        vm.workload.dirty_rate = Some(ByteRate::from_bytes_per_second(0));
        vm.workload.boot_seconds = Some(60);
    }
    let operations = &mut plan.operations;
    operations.patches_per_year = Some(12);
    operations.patch_minutes = Some(30);
    operations.host_mtbf_hours = Some(8_736);
    operations.repair_hours = Some(24);
    operations.application_seconds = Some(30);
    let assessment = assessment(&plan);
    let year = year(&plan, &assessment, &failure_timelines(&plan));
    let check_method = |method: Method, planned: [f64; 3], unplanned: [f64; 3]| {
        let mut methods = year.methods.iter();
        let entry = methods.find(|(other, _)| *other == method).unwrap();
        let downtime = entry.1.as_ref().unwrap();
        assert_range(downtime.planned, planned);
        assert_range(downtime.unplanned, unplanned);
    };
    // The arguments are factors on the entered MTBF and repair time. A year has 8,760 hours.
    let failures_per_year = |mtbf: f64, repair: f64| {
        8_760.0 / (8_736.0 * factor_at_quintile(mtbf) + 24.0 * factor_at_quintile(repair))
    };
    // On a standalone host, a patch costs 1,800 s and a repair 86,400 s, each plus a 60 s boot.
    let factors = [0.8, 1.0, 1.25].map(factor_at_decile);
    check_method(
        Method::Alone,
        factors.map(|factor| 12.0 * factor * 1_860.0),
        [
            failures_per_year(1.25, 0.8) * 86_460.0 * factors[0],
            86_460.0,
            failures_per_year(0.8, 1.25) * 86_460.0 * factors[2],
        ],
    );
    // Hosts are drained by live migration, with 1 s of downtime each way. A longer repair only
    // means fewer failures per year, because no VM waits for it.
    check_method(
        Method::Guests,
        factors.map(|factor| 24.0 * factor),
        [
            failures_per_year(1.25, 1.25) * (20.0 + 30.0 * factors[0]),
            20.0 + 30.0,
            failures_per_year(0.8, 0.8) * (20.0 + 30.0 * factors[2]),
        ],
    );
    // Host-bound guests cannot migrate, so each host patch causes an application failover and a
    // failback.
    let mut host_bound_plan = plan.clone();
    for vm in &mut host_bound_plan.vms {
        vm.host_bound = true;
    }
    let assessment = super::assessment(&host_bound_plan);
    let host_bound_year = headroom_analysis::outage::availability::year(
        &host_bound_plan,
        &assessment,
        &failure_timelines(&host_bound_plan),
    );
    let guests = host_bound_year.methods.iter().find(|(method, _)| *method == Method::Guests);
    let planned = guests.unwrap().1.as_ref().unwrap().planned;
    assert_seconds(planned.likely, 24.0 * 30.0);
    // The range of the probability that more hosts are down than tolerated.
    let (low, high) = year.beyond_between.unwrap();
    let unavailability = |mtbf: f64, repair: f64| {
        let (up, down) = (8_736.0 * factor_at_quintile(mtbf), 24.0 * factor_at_quintile(repair));
        down / (up + down)
    };
    // Quorum needs two of three votes, so only one host may be down.
    let chance_of_two_or_more_down = |down: f64| 3.0 * down.powi(2) * (1.0 - down) + down.powi(3);
    assert!((low / chance_of_two_or_more_down(unavailability(1.25, 0.8)) - 1.0).abs() < 1e-9);
    assert!((high / chance_of_two_or_more_down(unavailability(0.8, 1.25)) - 1.0).abs() < 1e-9);
    assert!(low <= year.beyond.unwrap() && year.beyond.unwrap() <= high);
}

fn contains_likely(range: &Range) -> bool {
    range.low <= range.likely && range.high.is_none_or(|high| high >= range.likely)
}

/// Every range in the plan's outage and yearly downtime estimates.
fn all_ranges(plan: &Plan) -> Vec<Range> {
    let mut ranges =
        vec![Detection::from_plan(plan).range(), GuestFailover::from_plan(plan).total()];
    let assessment =
        test_support::full::assess_fully(plan, Effort::INTERACTIVE).assessment.unwrap();
    let failures = timelines(plan, &assessment, Effort::INTERACTIVE);
    for class in failures.iter().flat_map(|failure| failure.classes()) {
        ranges.extend([class.first, class.median, class.last]);
    }
    let year = year(plan, &assessment, &failures);
    let methods = year.methods.iter();
    for method in methods.filter_map(|(_, method)| method.as_ref().ok()) {
        ranges.extend([method.planned, method.unplanned, method.downtime()]);
    }
    ranges.extend(year.mean_restart);
    ranges
}

proptest! {
    #![proptest_config(test_support::strategies::config())]

    /// Covers arbitrary plans, including zero and extreme values.
    #[test]
    fn likely_time_is_within_its_range(plan in extreme_plans()) {
        for range in all_ranges(&plan) {
            prop_assert!(contains_likely(&range), "{:?}", range);
        }
    }

    /// Entered values are less uncertain than defaults. VMs boot one at a time here, because
    /// concurrent boots could overlap differently in the two plans.
    #[test]
    fn entered_values_narrow_the_range(mut plan in clusters()) {
        plan.operations.starts_at_once = Some(1);
        let mut entered = plan.clone();
        let operations = headroom_model::settings::EffectiveOperations::from_plan(&plan);
        let network = headroom_migration::Environment::from_plan(&plan).network;
        entered.network.share = Some(network.share.value);
        entered.operations.patches_per_year = Some(operations.patches_per_year.value);
        entered.operations.patch_minutes = Some(operations.patch_minutes.value);
        entered.operations.host_mtbf_hours = Some(operations.host_mtbf_hours.value);
        entered.operations.repair_hours = Some(operations.repair_hours.value);
        entered.operations.application_seconds = Some(operations.application_seconds.value);
        entered.operations.boot_read = Some(operations.boot_read.value);
        entered.operations.storage_read = Some(operations.storage_read.value);
        entered.storage.read = Some(operations.host_read.value);
        for vm in &mut entered.vms {
            let inputs = headroom_migration::VmInputs::from_group(vm, plan.platform);
            vm.workload.boot_seconds = Some(inputs.boot.as_secs() as u32);
        }
        let tolerance = Duration::from_millis(1);
        for (inner, outer) in all_ranges(&entered).iter().zip(all_ranges(&plan)) {
            prop_assert!(inner.likely + tolerance >= outer.low, "{:?} {:?}", inner, outer);
            prop_assert!(inner.low + tolerance >= outer.low, "{:?} {:?}", inner, outer);
            prop_assert!(inner.high <= outer.high.map(|high| high + tolerance), "{:?} {:?}", inner, outer);
        }
    }

    /// With slower storage or more data read per boot, the low, likely and high times never
    /// decrease.
    #[test]
    fn slower_boots_never_lower_the_range(mut plan in clusters(), slower_storage in any::<bool>()) {
        plan.operations.starts_at_once = Some(1);
        plan.operations.storage_read = Some(ByteRate::from_megabytes(80));
        let mut worse = plan.clone();
        if slower_storage { worse.operations.storage_read = Some(ByteRate::from_megabytes(40)) } else { worse.operations.boot_read = Some(Memory::from_gib(2)) }
        let last_recoveries = |plan: &Plan| {
            let failures = failure_timelines(plan);
            // Milestone 2 is the time until all restarted VMs are up.
            let recoveries = failures.iter().filter_map(|failure| Some(failure.recovery_milestones()?[2]));
            recoveries.collect::<Vec<Range>>()
        };
        let tolerance = Duration::from_millis(1);
        for (before, after) in last_recoveries(&plan).iter().zip(last_recoveries(&worse)) {
            prop_assert!(before.low <= after.low + tolerance && before.likely <= after.likely + tolerance);
            prop_assert!(before.high <= after.high.map(|high| high + tolerance));
        }
    }
}
