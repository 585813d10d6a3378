//! The recovery time of each VM after a host failure.
//!
//! vSphere HA detects a failure after 18 s, and Headroom assumes 5 s from the restart request to
//! power-on. Half of a 60 s boot waits for storage, so reading 1 GiB demands 1 GiB / 30 s =
//! 35,791,394 bytes per second.
//!
//! A restart's `answers` is the time until the VM responds, and `left_over` lists the VMs that must
//! restart but get no host. `simple_plan` takes host sizes in GiB, and VMs as `(GiB, host index)`.

use headroom_analysis::outage::storm::NeverStarts;
use headroom_analysis::outage::{Timeline, timelines, worst};
use headroom_migration::Detection;
use headroom_model::model::{FailureUnit, Plan, PlatformId, Power, QuorumRule, Witness};
use headroom_model::settings::{EffectiveOperations, Effort};
use headroom_model::units::{ByteRate, Memory, Percent};
use headroom_solver::cluster::Priority;
use proptest::prelude::*;

use super::{assert_seconds, assessment, failure_timelines};
use test_support::extreme_plans::extreme_plans;
use test_support::simple::simple_plan;
use test_support::strategies::clusters;
use test_support::wording;

/// Four VMs on the first of two hosts, on vSphere, booting for 60 s.
fn four_vms() -> Plan {
    let mut plan = simple_plan(&[32, 32], &[(2, 0), (2, 0), (2, 0), (2, 0)]);
    plan.platform = PlatformId::Vsphere8;
    for vm in &mut plan.vms {
        vm.workload.boot_seconds = Some(60);
    }
    plan
}

/// The time until each VM responds again after the first host fails.
fn recovery_seconds(plan: &Plan) -> Vec<f64> {
    let failures = failure_timelines(plan);
    let restarted = failures[0].restarted().iter();
    restarted.map(|restart| restart.answers.as_secs_f64()).collect()
}

#[test]
fn single_vm_recovers_after_detection_power_on_and_boot() {
    let mut plan = four_vms();
    plan.vms.truncate(1);
    assert_eq!(recovery_seconds(&plan), [18.0 + 5.0 + 60.0]);
}

/// Two hosts with one VM each. Without a witness, one failure can stop the cluster under any
/// majority rule.
fn two_hosts(rule: QuorumRule, witness: Witness) -> Plan {
    let mut plan = simple_plan(&[32, 32], &[(2, 0), (2, 1)]);
    plan.policy.quorum = Some(rule);
    plan.policy.witness = Some(witness);
    plan
}

#[test]
fn nothing_restarts_without_quorum() {
    for rule in [QuorumRule::Majority, QuorumRule::Dynamic, QuorumRule::DynamicWithPool] {
        for failure in failure_timelines(&two_hosts(rule, Witness::None)) {
            assert_eq!(failure.restarts, Err(NeverStarts::NoMajority), "{rule:?}");
        }
        for failure in failure_timelines(&two_hosts(rule, Witness::Cloud)) {
            assert_eq!(failure.restarted().len(), 1, "{rule:?}");
        }
    }
    for rule in [QuorumRule::NotNeeded, QuorumRule::DiskOnly] {
        let failures = failure_timelines(&two_hosts(rule, Witness::None));
        assert!(failures.iter().all(|failure| failure.restarts.is_ok()));
    }
    let assessment = assessment(&two_hosts(QuorumRule::Majority, Witness::None));
    let stops = headroom_migration::StaysDown::ClusterStops;
    assert!(assessment.migration.iter().all(|times| times.unplanned == Err(stops)));
}

/// Four boots demand twice the storage throughput. The I/O half of each boot doubles, so it takes
/// 90 s instead of 60 s.
#[test]
fn boots_share_the_storage() {
    let mut plan = four_vms();
    plan.operations.storage_read = Some(ByteRate::from_bytes_per_second(71_582_788));
    for time in recovery_seconds(&plan) {
        assert!((time - (18.0 + 5.0 + 90.0)).abs() < 1e-3, "{time}");
    }
}

/// Four boots share two cores, so the CPU half of each boot takes twice as long.
#[test]
fn boots_share_the_cores() {
    let mut plan = four_vms();
    plan.hosts[1].cores = 2;
    plan.operations.boot_storage_share = Some(Percent::from_hundredths(5_000));
    for time in recovery_seconds(&plan) {
        assert!((time - (18.0 + 5.0 + 90.0)).abs() < 1e-3, "{time}");
    }
    // A boot that only waits for storage is not slowed by the cores, so 18 + 5 + 60 s remain.
    plan.operations.boot_storage_share = Some(Percent::HUNDRED);
    for time in recovery_seconds(&plan) {
        assert!((time - 83.0).abs() < 1e-3, "{time}");
    }
}

/// With two concurrent starts, the VMs of highest priority boot first, and the others start when
/// those respond.
#[test]
fn restarts_are_queued_by_priority() {
    let mut plan = four_vms();
    plan.operations.starts_at_once = Some(2);
    plan.vms[0].priority = Priority::Low;
    plan.vms[3].priority = Priority::High;
    let failures = failure_timelines(&plan);
    let failure = &failures[0];
    let vm_order: Vec<u32> = failure.restarted().iter().map(|restart| restart.vm.0).collect();
    assert_eq!(vm_order, [1, 3, 0, 2]);
    let classes = failure.classes();
    let class_sizes: Vec<(Priority, u32)> =
        classes.iter().map(|class| (class.priority, class.vms)).collect();
    assert_eq!(class_sizes, [(Priority::High, 1), (Priority::Medium, 2), (Priority::Low, 1)]);
    // The first pair responds after 18 + 5 + 60 = 83 s, and the second 5 + 60 s later.
    assert_seconds(classes[0].last.likely, 83.0);
    assert_seconds(classes[1].first.likely, 83.0);
    assert_seconds(classes[1].median.likely, 83.0);
    assert_seconds(classes[1].last.likely, 148.0);
    assert_seconds(classes[2].first.likely, 148.0);
}

#[test]
fn unprotected_vms_wait_for_the_repair() {
    let mut plan = four_vms();
    plan.vms[0].highly_available = false;
    plan.vms[1].power = Power::Stopped;
    plan.vms[2].host_bound = true;
    let failures = failure_timelines(&plan);
    assert_eq!(failures[0].restarted().len(), 1);
    // VM 1 was already stopped, so it does not wait for the repair.
    let waiting: Vec<u32> = failures[0].not_restarted.iter().map(|vm| vm.0).collect();
    assert_eq!(waiting, [0, 2]);
}

#[test]
fn worst_failure_leaves_most_vms_down_or_takes_longest() {
    let plan = simple_plan(&[8, 8], &[(6, 0), (1, 1), (1, 1)]);
    let failures = failure_timelines(&plan);
    let worst = worst(&failures).unwrap();
    assert_eq!(worst.failed.hosts[0].0, 0);
    // The 6 GiB VM fits exactly on the other host, which uses 2 of 8 GiB.
    assert!(worst.left_over.is_empty());
    let tight = simple_plan(&[8, 8], &[(7, 0), (1, 1), (1, 1)]);
    let failures = super::failure_timelines(&tight);
    assert_eq!(headroom_analysis::outage::worst(&failures).unwrap().left_over.len(), 1);
}

/// Two hosts in each of two sites, a VM on each host of the first.
#[test]
fn site_failure_restarts_the_vms_of_all_its_hosts() {
    let _wording = wording::snapshot!();
    let mut plan = simple_plan(&[32, 32, 32, 32], &[(2, 0), (2, 1)]);
    plan.platform = PlatformId::Vsphere8;
    plan.policy.failure_unit = Some(FailureUnit::Site);
    for (host, site) in plan.hosts.iter_mut().zip(["east", "east", "west", "west"]) {
        host.site = Some(site.to_owned());
    }
    for vm in &mut plan.vms {
        vm.workload.boot_seconds = Some(60);
    }
    plan.operations.boot_read = Some(Memory::ZERO);
    let assessment = assessment(&plan);
    let failures = timelines(&plan, &assessment, Effort::INTERACTIVE);
    let name = |failure: &Timeline| failure.failed_name(&assessment.cluster);
    let names: Vec<String> = failures.iter().map(name).collect();
    // The four host failures come first, followed by the two site failures.
    assert_eq!(names[4..], ["east", "west"]);
    let restarted: Vec<usize> = failures.iter().map(|failure| failure.restarted().len()).collect();
    assert_eq!(restarted, [1, 1, 0, 0, 2, 0]);
    for restart in failures[4].restarted() {
        assert!(restart.host.0 >= 2, "{restart:?}");
        assert_seconds(restart.answers, 18.0 + 5.0 + 60.0);
    }
    // Yearly downtime counts each host once and ignores the site scenarios.
    let year = |failures: &[Timeline]| {
        headroom_analysis::outage::availability::year(&plan, &assessment, failures)
    };
    assert_eq!(year(&failures), year(&failures[..4]));
    let text =
        headroom_text::report::operations::describe_outage(&headroom::analyze(&plan)).unwrap();
    wording::check(&text.headline, &["east", "2"]);
}

/// Corosync waits for the token and then for consensus, 1.2 times as long. Fencing takes 10 s more.
#[test]
fn corosync_waits_longer_in_a_larger_cluster() {
    // The token timeout is 3,000 ms, plus 650 ms for each host beyond two.
    let milliseconds = |platform, hosts| {
        let plan = test_support::sites::lightly_loaded(platform, hosts);
        Detection::from_plan(&plan).total().as_millis()
    };
    assert_eq!(milliseconds(PlatformId::KvmPacemaker, 2), 3_000 + 3_600 + 10_000);
    assert_eq!(milliseconds(PlatformId::KvmPacemaker, 8), 6_900 + 8_280 + 10_000);
    assert_eq!(milliseconds(PlatformId::Proxmox, 8), milliseconds(PlatformId::Proxmox, 2));
}

/// The documented timers of each platform.
#[test]
fn detection_follows_the_platforms_timers() {
    let check = |platform,
                 cross_subnet: Option<bool>,
                 failed_seconds: u64,
                 isolated_seconds: Option<u64>| {
        let mut plan = Plan::empty("test", platform);
        plan.operations.cross_subnet = cross_subnet;
        let detection = Detection::from_plan(&plan);
        let actual =
            (detection.total().as_secs(), detection.when_isolated().map(|time| time.as_secs()));
        assert_eq!(actual, (failed_seconds, isolated_seconds), "{platform:?}");
    };
    check(PlatformId::HyperV2012, None, 5, Some(5));
    check(PlatformId::HyperV2012R2, None, 10, Some(10));
    check(PlatformId::HyperV2012R2, Some(true), 20, Some(20));
    // 10 s of silence, and 240 s for which the cluster waits.
    check(PlatformId::HyperV2022, None, 250, Some(250));
    check(PlatformId::HyperV2022, Some(true), 260, Some(260));
    check(PlatformId::Vsphere8, Some(true), 18, None);
    check(PlatformId::XenServer8, None, 60, Some(75));
    check(PlatformId::Proxmox, None, 120, Some(120));
    check(PlatformId::KvmPacemaker, None, 16, Some(16));
}

#[test]
fn nothing_restarts_with_zero_throughput_or_concurrency() {
    let mut plan = four_vms();
    plan.operations.storage_read = Some(ByteRate::from_bytes_per_second(0));
    assert_eq!(failure_timelines(&plan)[0].restarts, Err(NeverStarts::NoStorage));
    plan.operations.boot_read = Some(Memory::ZERO);
    assert_eq!(failure_timelines(&plan)[0].restarted().len(), 4);
    plan.operations.starts_at_once = Some(0);
    assert_eq!(failure_timelines(&plan)[0].restarts, Err(NeverStarts::NoStarts));
    // The second host has no VMs to restart, so its failure gives no error.
    assert_eq!(failure_timelines(&plan)[1].restarts, Ok(Vec::new()));
}

proptest! {
    #![proptest_config(test_support::strategies::config())]

    /// No VM recovers sooner than it would alone, and every VM of the failed hosts is accounted
    /// for.
    #[test]
    fn boot_storm_is_never_faster_than_a_single_boot(
        plan in clusters(),
        concurrent_starts in 1u32..5,
        megabytes in 20u64..500,
    ) {
        let mut plan = plan;
        plan.operations.starts_at_once = Some(concurrent_starts);
        plan.operations.storage_read = Some(ByteRate::from_megabytes(megabytes));
        let assessment = assessment(&plan);
        let failures = timelines(&plan, &assessment, Effort::INTERACTIVE);
        for failure in &failures {
            for restart in failure.restarted() {
                let group = &plan.vms[assessment.cluster.vms[restart.vm.position()].group];
                let boot = headroom_migration::VmInputs::from_group(group, plan.platform).boot;
                let uncontended = failure.detection.total() + std::time::Duration::from_secs(5) + boot;
                prop_assert!(restart.answers + std::time::Duration::from_millis(1) >= uncontended);
                prop_assert!(restart.begins < restart.answers);
            }
            let units = assessment.cluster.unit_indices();
            let is_failed = |host| failure.failed.hosts.contains(&host);
            let affected_units = units.filter(|unit| assessment.assumed_placement().host_of(*unit).is_some_and(is_failed));
            let vms: usize = affected_units.map(|unit| assessment.cluster.unit(unit).vms.len()).sum();
            let accounted = failure.restarted().len() + failure.left_over.len() + failure.not_restarted.len();
            prop_assert_eq!(vms, accounted);
        }
    }

    #[test]
    fn faster_storage_never_delays_recovery(plan in clusters(), megabytes in 20u64..500) {
        let mut plan = plan;
        let mut last_recovery = |rate| {
            plan.operations.storage_read = Some(ByteRate::from_megabytes(rate));
            failure_timelines(&plan).iter().map(|failure| failure.last()).max()
        };
        let slow = last_recovery(megabytes);
        let fast = last_recovery(2 * megabytes);
        prop_assert!(fast <= slow);
    }

    #[test]
    fn arbitrary_plans_give_consistent_results(plan in extreme_plans()) {
        let assessment = test_support::full::assess_fully(&plan, Effort::INTERACTIVE).assessment.unwrap();
        let failures = timelines(&plan, &assessment, Effort::INTERACTIVE);
        let host_failures = failures.iter().filter(|failure| failure.is_host_failure()).count();
        prop_assert_eq!(host_failures, assessment.cluster.hosts_in_service().count());
        let year = headroom_analysis::outage::availability::year(&plan, &assessment, &failures);
        let concurrent_starts = EffectiveOperations::from_plan(&plan).starts_at_once.value;
        for failure in failures.iter().filter(|failure| !failure.restarted().is_empty()) {
            prop_assert!(concurrent_starts > 0 && failure.last() >= failure.detection.total());
        }
        prop_assert!(year.beyond.is_none_or(|chance| (0.0..=1.0).contains(&chance)));
        for (_, method) in &year.methods {
            if let Ok(method) = method {
                let availability = headroom_analysis::outage::availability::availability(method.downtime().likely);
                prop_assert!((0.0..=1.0).contains(&availability));
            }
        }
    }
}
