//! Star ratings of the hosts on which a new VM could start.

use headroom_analysis::advice::start::HostRatings;
use headroom_analysis::analysis::Analysis;
use headroom_assess::assess::checks::CheckState;
use headroom_model::model::{CheckKind, Plan, ProbeVm, StorageKind, WitnessPlace};
use headroom_model::settings::Effort;
use headroom_model::units::{DiskSpace, Memory};
use headroom_solver::cluster::{Dimension, HostIndex};
use proptest::prelude::*;
use test_support::advice::advice;

use crate::advice::property_case_count;
use test_support::full::assess_fully;
use test_support::simple::simple_plan;
use test_support::wording;

fn ratings_of(plan: &Plan) -> Option<HostRatings> {
    Analysis::new(plan, Effort::THOROUGH).advice().starts().cloned()
}

fn probe_vm(gib: u64) -> Option<ProbeVm> {
    Some(ProbeVm { memory: Memory::from_gib(gib), vcpus: 1 })
}

#[test]
fn rates_emptiest_host_highest_and_unsafe_hosts_zero() {
    let _wording = wording::snapshot!();
    // With the new 6 GiB VM, the hosts would have 8 of 32, 22 of 32 and 4 of 16 GiB free.
    let mut plan = simple_plan(&[32, 32, 16], &[(18, 0), (4, 1), (6, 2)]);
    plan.probe = probe_vm(6);
    let ratings = ratings_of(&plan).unwrap();
    let hosts: Vec<_> = ratings
        .hosts
        .iter()
        .map(|rating| (rating.host.as_str(), rating.stars, rating.left))
        .collect();
    // Every choice is safe. In the worst case h0 fails with 24 GiB, and h1 has 28 GiB free.
    assert_eq!(
        hosts,
        [
            ("h1", 5, Memory::from_gib(22)),
            ("h0", 1, Memory::from_gib(8)),
            ("h2", 1, Memory::from_gib(4)),
        ]
    );
    let text = advice(&plan, "start", Effort::THOROUGH).unwrap();
    wording::check(&text.headline, &["6 GiB", "h1", "h0", "Safe"]);
    let consolidation_stars = ratings.hosts.iter().map(|rating| rating.stars_to_fill);
    assert_eq!(consolidation_stars.collect::<Vec<_>>(), [1, 5, 5]);
    // A 14 GiB VM on h0 raises its load to 32 GiB, while h1 has only 28 GiB free. On h1, it blocks
    // the restart of the 18 GiB VM.
    plan.probe = probe_vm(14);
    let ratings = ratings_of(&plan).unwrap();
    assert!(ratings.hosts.iter().all(|rating| rating.stars == 0));
    assert_eq!(ratings.full, 1);
    // Only the failure of h2 is not survived. Another 24 GiB on h0 or h1 would add a failing
    // scenario.
    let mut plan = simple_plan(&[32, 32, 32], &[(6, 0), (6, 1), (30, 2)]);
    plan.probe = probe_vm(24);
    let ratings = ratings_of(&plan).unwrap();
    let stars: Vec<u32> = ratings.hosts.iter().map(|rating| rating.stars).collect();
    assert_eq!(stars, [0, 0]);
}

/// Ten disks of 100 GB fill 1,000 GB of storage, so no host is suitable, however much memory is
/// free.
#[test]
fn no_host_has_stars_if_storage_is_full() {
    let suitable_hosts = |gigabytes: u64| {
        let mut plan = simple_plan(&[64; 3], &[(2, 0); 10]);
        plan.storage.kind = Some(StorageKind::External);
        plan.storage.place = Some(WitnessPlace::Elsewhere);
        plan.storage.usable = Some(DiskSpace::from_gigabytes(gigabytes));
        for vm in &mut plan.vms {
            vm.disk = Some(DiskSpace::from_gigabytes(100));
        }
        let ratings = ratings_of(&plan).unwrap();
        ratings.hosts.iter().filter(|rating| rating.stars > 0).count()
    };
    assert_eq!([1_000, 1_100].map(suitable_hosts), [0, 3]);
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(property_case_count()))]
    #[test]
    fn stars_agree_with_a_full_assessment(
        hosts in prop::collection::vec(8..32_u64, 2..5),
        vms in prop::collection::vec((1..9_u64, 0..5_usize), 1..8),
        probe_gib in 1..9_u64,
    ) {
        let vms: Vec<_> = vms.into_iter().map(|(gib, host)| (gib, host % hosts.len())).collect();
        let mut plan = simple_plan(&hosts, &vms);
        plan.probe = probe_vm(probe_gib);
        // Use the platform's default memory overhead per VM.
        plan.policy.vm_overhead = None;
        // The number of scenarios that leave a VM down, for zero failed hosts and for one.
        let failed_scenarios = |plan: &Plan| {
            let effort = Effort::THOROUGH.to_decide(plan);
            let assessment = assess_fully(plan, effort).assessment.unwrap();
            [0, 1].map(|failures: usize| assessment.levels.get(failures).map_or(u64::MAX, |level| level.failed))
        };
        let before = failed_scenarios(&plan);
        let restart_check = |plan: &Plan| {
            let assessment = assess_fully(plan, Effort::THOROUGH.to_decide(plan)).assessment.unwrap();
            assessment.summary().state(CheckKind::Restart)
        };
        let restart_check_before = restart_check(&plan);
        for rating in ratings_of(&plan).map_or(Vec::new(), |ratings| ratings.hosts) {
            let after = failed_scenarios(&rating.plan);
            let keeps_restart = restart_check_before != CheckState::Pass || restart_check(&rating.plan) == CheckState::Pass;
            prop_assert_eq!(rating.stars > 0, after <= before && keeps_restart, "{} {:?} {:?}", rating.host, before, after);
            prop_assert_eq!(rating.stars > 0, rating.stars_to_fill > 0);
            // The reported free memory matches the assessment of the plan with the new VM.
            let host = HostIndex(rating.host[1..].parse().unwrap());
            let capacity = rating.then.placement_state().before.obeyed;
            prop_assert_eq!(capacity.on_host(host)[Dimension::Memory], rating.left.kib() as i64);
        }
    }
}
