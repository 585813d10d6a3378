//! The capacity forecast.

use headroom_analysis::advice::BracketEnd;
use headroom_analysis::advice::growth::{added_vms, grown, growth};
use headroom_model::model::{
    AfterFailure, PlatformId, Priority, SearchBudget, StorageKind, Witness,
};
use headroom_model::settings::Effort;
use headroom_model::units::Percent;
use test_support::advice::advice;

use crate::advice::{EFFORT, verified_bounds};
use test_support::simple::simple_plan;
use test_support::sites::sites;
use test_support::wording;

#[test]
fn growth_ends_when_the_hosts_that_remain_are_full() {
    // Four VMs of 8 GiB fit two hosts of 16 GiB. At 50% a month, two VMs grow to 3, 4 (4.5) and 6
    // (6.75).
    let mut plan = simple_plan(&[16; 3], &[(8, 0), (8, 1)]);
    assert_eq!(growth(&plan, EFFORT), None);
    plan.growth_per_month = Some(Percent::new(50));
    let growth = growth(&plan, Effort::THOROUGH).unwrap();
    assert_eq!(verified_bounds(&growth.months, 1), (Some(2), Some(3)));
    let vms = |end: &Option<BracketEnd>| end.as_ref().unwrap().tried.cluster.vms.len();
    assert_eq!((vms(&growth.months.below), vms(&growth.months.above)), (4, 6));
}

#[test]
fn forecast_stops_at_the_month_and_vm_limits() {
    let mut plan = simple_plan(&[16; 3], &[(8, 0), (8, 1)]);
    plan.growth_per_month = Some(Percent::new(0));
    let no_growth = growth(&plan, EFFORT).unwrap();
    assert_eq!(verified_bounds(&no_growth.months, 1), (Some(120), None));
    // Month 15 has 2 × 2^15 = 65,536 VMs. Month 16 would exceed the VM limit of a plan.
    plan.growth_per_month = Some(Percent::HUNDRED);
    assert_eq!(growth(&plan, EFFORT).unwrap().most, 15);
}

#[test]
fn compound_growth_rounds_down_exactly() {
    let added = |vms, percent, months| added_vms(vms, Percent::new(percent), months);
    // 100 × 1.1 = 110, × 1.1 = 121, × 1.1 = 133.1.
    assert_eq!([1, 2, 3].map(|months| added(100, 10, months)), [10, 21, 33]);
    assert_eq!(added(100, 2, 12), 26);
    assert_eq!(added(0, 10, 12), 0);
    assert_eq!(added(100_000, 100, 120), 100_000 * ((1 << 18) - 1));
}

#[test]
fn added_vms_copy_existing_vms_without_constraints() {
    let mut plan = simple_plan(&[64; 3], &[(8, 0), (4, 1)]);
    plan.vms[0].affinity = Some("together".to_owned());
    plan.vms[1].host_bound = true;
    // Both VMs are equally far from the average, so the larger one is copied first.
    let grown_plan = grown(&plan, Percent::new(50), 3);
    assert_eq!(grown_plan.vm_count(), 2 + 4);
    let grown_plan = grown(&plan, Percent::new(60), 2);
    let counts: Vec<u32> = grown_plan.vms.iter().map(|vm| vm.count).collect();
    assert_eq!(counts, [1, 1, 2, 1]);
    let [first, second] = [&grown_plan.vms[2], &grown_plan.vms[3]];
    assert!(first.affinity.is_none() && first.current_hosts.is_empty());
    assert!(!second.host_bound && !second.restarts());
}

#[test]
fn the_added_memory_follows_the_number_of_vms_in_any_order_of_rows() {
    let mut sizes = [96, 4, 4, 24, 4, 48, 16, 4, 32, 8];
    for _ in 0..sizes.len() {
        sizes.rotate_left(1);
        let plan = simple_plan(&[512; 3], &sizes.map(|gib| (gib, 0)));
        for added in 1..=25 {
            let vms = grown(&plan, Percent::new(10 * added), 1).vms.split_off(sizes.len());
            let gib = vms.iter().map(|vm| (vm.memory.assigned().kib() >> 20) * u64::from(vm.count));
            // The average VM has 24 GiB. The first few copies show the trend, so they must be close.
            let tolerance = if added % 10 <= 3 { 8 } else { 48 };
            let gib: u64 = gib.sum();
            assert!(gib.abs_diff(24 * added) <= tolerance, "{sizes:?}, {added}: {gib}");
        }
    }
}

/// One host has the capacity for all VMs, but three hosts keep neither quorum nor two copies after two failures.
#[test]
fn no_month_is_safe_if_quorum_or_storage_is_lost() {
    let _wording = wording::snapshot!();
    for (platform, storage) in [
        (PlatformId::Proxmox, StorageKind::External),
        (PlatformId::Vsphere8, StorageKind::VsanOriginal),
    ] {
        let mut plan = simple_plan(&[256; 3], &[(8, 0), (8, 1)]);
        plan.platform = platform;
        plan.storage.kind = Some(storage);
        plan.growth_per_month = Some(Percent::new(10));
        assert!(growth(&plan, EFFORT).unwrap().months.below.is_some());
        plan.policy.tolerate = Some(2);
        assert_eq!(verified_bounds(&growth(&plan, EFFORT).unwrap().months, 2), (None, Some(0)));
        wording::record_advice(&advice(&plan, "growth", EFFORT).unwrap());
    }
}

#[test]
fn forecast_reports_dependence_on_witness_location() {
    let _wording = wording::snapshot!();
    let mut plan = sites(PlatformId::HyperV2022, &[2, 2]);
    plan.policy.witness = Some(Witness::FileShare);
    plan.growth_per_month = Some(Percent::new(10));
    assert!(growth(&plan, EFFORT).unwrap().months.below.is_some());
    wording::record_advice(&advice(&plan, "growth", EFFORT).unwrap());
}

/// Each month that is tried has dozens of VMs, some of which cannot move, so it reaches the search
/// over all placements with a repacking after each failure.
#[test]
fn long_budget_with_rearranging_terminates_and_is_no_less_precise() {
    let mut plan = simple_plan(&[400, 400, 100, 100, 50], &[(3, 0), (3, 1), (20, 0), (20, 1)]);
    for vm in &mut plan.vms[..2] {
        vm.priority = Priority::NoAutoStart;
    }
    plan.policy.after_failure = Some(AfterFailure::Rearrange);
    plan.growth_per_month = Some(Percent::new(5));
    let [standard, long] = [SearchBudget::Usual, SearchBudget::Long].map(|budget| {
        plan.policy.search_budget = Some(budget);
        let growth = growth(&plan, Effort::thorough(&plan)).unwrap();
        growth.months.below.unwrap().number
    });
    assert!(0 < standard && standard <= long, "{standard} and {long} months");
}
