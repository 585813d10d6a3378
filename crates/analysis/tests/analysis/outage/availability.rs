//! Yearly downtime and availability.
//!
//! Planned downtime comes from patches, and unplanned downtime from failures. Both are in seconds
//! per VM and year. `Year::beyond` is the probability that more hosts are down than tolerated.

use std::time::Duration;

use headroom_analysis::outage::availability::{
    Method, MethodYear, NoEstimate, Year, availability, chance, nines, year,
};
use headroom_analysis::outage::timelines;
use headroom_model::model::{Plan, PlatformId, Power, Witness, WitnessPlace};
use headroom_model::settings::Effort;
use headroom_model::units::{BitRate, ByteRate};

use super::{assert_seconds, assessment};
use test_support::simple::{simple_plan, with_fixed_timings};
use test_support::sites::sites;
use test_support::wording;

/// The yearly downtime allowed by each number of nines, from the Proxmox documentation on high
/// availability.
#[test]
fn matches_published_table_of_nines() {
    let minute = 60.0;
    for (percent, expected, expected_nines) in [
        (99.0, 3.65 * 86_400.0, 2.0),
        (99.9, 8.76 * 3_600.0, 3.0),
        (99.99, 52.56 * minute, 4.0),
        (99.999, 5.26 * minute, 5.0),
        (99.9999, 31.5, 6.0),
        (99.99999, 3.15, 7.0),
    ] {
        // The published times have three or four digits.
        let published = Duration::from_secs_f64(expected);
        assert!((nines(published).unwrap() - expected_nines).abs() < 1e-3, "{percent} %");
        let unavailable = 100.0 - 100.0 * availability(published);
        assert!((unavailable / (100.0 - percent) - 1.0).abs() < 0.002, "{percent} %");
    }
    assert_eq!(nines(Duration::ZERO), None);
}

/// Three hosts on 1 GbE, each with a 4 GiB VM that dirties no memory.
fn three_hosts() -> Plan {
    let mut plan = with_fixed_timings(simple_plan(&[16, 16, 16], &[(4, 0), (4, 1), (4, 2)]));
    plan.platform = PlatformId::HyperV2019;
    plan.network.link_speed = Some(BitRate::from_gigabits(1));
    for vm in &mut plan.vms {
        vm.workload.dirty_rate = Some(ByteRate::from_bytes_per_second(0));
        vm.workload.boot_seconds = Some(60);
    }
    plan.operations.patches_per_year = Some(12);
    plan.operations.patch_minutes = Some(30);
    plan.operations.host_mtbf_hours = Some(8_736);
    plan.operations.repair_hours = Some(24);
    plan.operations.application_seconds = Some(30);
    plan
}

fn yearly_downtime(plan: &Plan) -> Year {
    let assessment = assessment(plan);
    year(plan, &assessment, &timelines(plan, &assessment, Effort::INTERACTIVE))
}

fn for_method(year: &Year, wanted: Method) -> Result<MethodYear, NoEstimate> {
    let mut methods = year.methods.iter();
    let entry = methods.find(|(method, _)| *method == wanted);
    entry.map(|(_, answer)| answer.clone()).unwrap()
}

/// Each host has one failure a year (8,736 h up + 24 h repair = 8,760 h) and twelve patches. A
/// patch takes two migrations.
#[test]
fn yearly_downtime_matches_worked_example() {
    let year = yearly_downtime(&three_hosts());
    let check = |method, planned: f64, unplanned: f64| {
        let downtime = for_method(&year, method).unwrap();
        assert_seconds(downtime.planned.likely, planned);
        assert_seconds(downtime.unplanned.likely, unplanned);
    };
    // On a standalone host, a VM waits for each 30-minute patch and the 24-hour repair, and boots.
    check(Method::Alone, 12.0 * (1_800.0 + 60.0), 86_400.0 + 60.0);
    // A quick migration writes and reads 4 GiB at 1,000 MB/s, plus 60 ms. A restart takes 10 + 5 +
    // 60 s.
    let quick_migration_seconds = 2.0 * 4.294967296 + 0.06;
    check(Method::Quick, 24.0 * quick_migration_seconds, 75.0);
    // Without dirty memory, a live migration pauses the VM only for the 1 s that it takes to
    // resume.
    check(Method::Live, 24.0 * 1.0, 75.0);
    // Guest cluster nodes are also live-migrated, so a host patch causes no application failover.
    check(Method::Guests, 24.0 * 1.0, 20.0 + 30.0);
    assert_eq!(year.mean_restart.unwrap().likely, Duration::from_secs(75));
}

/// One of three VMs is host-bound. It is down for 30 minutes plus its boot time per patch, and
/// until the repair after a failure.
#[test]
fn host_bound_vm_is_down_with_its_host() {
    let mut plan = three_hosts();
    plan.vms[0].host_bound = true;
    let downtime = for_method(&yearly_downtime(&plan), Method::Live).unwrap();
    assert_seconds(downtime.planned.likely, 12.0 * (2.0 * 2.0 * 1.0 + 1_860.0) / 3.0);
    assert_seconds(downtime.unplanned.likely, (2.0 * 75.0 + 86_460.0) / 3.0);
}

/// Each guest has four 5-minute patches and one crash a year. Only a guest cluster helps, with a
/// failover of 30 s for a patch and 50 s after a crash.
#[test]
fn guest_cluster_shortens_guest_patch_and_crash_downtime() {
    let mut plan = three_hosts();
    plan.operations.guest_patches_per_year = Some(4);
    plan.operations.guest_patch_minutes = Some(5);
    plan.operations.guest_mtbf_hours = Some(8_760);
    let year = yearly_downtime(&plan);
    let check = |method, planned: f64, unplanned: f64| {
        let downtime = for_method(&year, method).unwrap();
        assert_seconds(downtime.planned.likely, planned);
        assert_seconds(downtime.unplanned.likely, unplanned);
    };
    // The first terms are the host events of the worked example. A crash adds one 60 s boot.
    check(Method::Live, 24.0 + 4.0 * 300.0, 75.0 + 60.0);
    check(Method::Guests, 24.0 + 4.0 * 30.0, 50.0 + 50.0);
    plan.platform = PlatformId::HyperV2008;
    // Without live migration the application fails over for each patch of a host, and back.
    let downtime = for_method(&yearly_downtime(&plan), Method::Guests).unwrap();
    assert_seconds(downtime.planned.likely, 24.0 * 30.0 + 4.0 * 30.0);
}

/// Each of three hosts has an unavailability u of 24 in 8,760 hours. More than one is down with
/// probability 3·u²·(1 − u) + u³.
#[test]
fn computes_probability_of_exceeding_tolerated_failures() {
    let year = yearly_downtime(&three_hosts());
    // Capacity would allow two failures, but quorum needs two of three votes.
    assert_eq!((year.units, year.tolerated), (3, Some(1)));
    let unavailability: f64 = 24.0 / 8_760.0;
    let expected = 3.0 * unavailability.powi(2) * (1.0 - unavailability) + unavailability.powi(3);
    assert!((year.beyond.unwrap() - expected).abs() < 1e-12 * expected);
    // No host has capacity for a second 5 GiB VM.
    let tight = simple_plan(&[8, 8, 8], &[(5, 0), (5, 1), (5, 2)]);
    let year = yearly_downtime(&tight);
    assert_eq!(year.tolerated, Some(0));
    // The probability that any of the three hosts is down, at the default of 24 in 43,824 hours.
    let unavailability: f64 = 24.0 / 43_824.0;
    let expected = 1.0 - (1.0 - unavailability).powi(3);
    assert!((year.beyond.unwrap() - expected).abs() < 1e-9);
}

#[test]
fn no_estimate_if_one_host_failure_stops_the_cluster() {
    let mut plan = three_hosts();
    plan.hosts.truncate(2);
    plan.vms.truncate(2);
    plan.policy.witness = Some(Witness::None);
    let year = yearly_downtime(&plan);
    for method in [Method::Quick, Method::Live, Method::Guests] {
        assert_eq!(for_method(&year, method), Err(NoEstimate::ClusterStops));
    }
    assert!(for_method(&year, Method::Alone).is_ok());
    assert_eq!(year.tolerated, Some(0));
    plan.policy.witness = Some(Witness::Disk);
    let year = yearly_downtime(&plan);
    assert!(for_method(&year, Method::Live).is_ok());
    assert_eq!(year.tolerated, Some(1));
}

#[test]
fn a_guest_cluster_needs_two_hosts() {
    let mut plan = three_hosts();
    plan.hosts.truncate(1);
    plan.vms.truncate(1);
    let year = yearly_downtime(&plan);
    assert_eq!(for_method(&year, Method::Guests), Err(NoEstimate::SingleHost));
    assert!(for_method(&year, Method::Alone).is_ok());
}

#[test]
fn reports_why_there_is_no_estimate() {
    let mut plan = three_hosts();
    plan.platform = PlatformId::HyperV2008;
    assert_eq!(for_method(&yearly_downtime(&plan), Method::Live), Err(NoEstimate::NoLiveMigration));
    plan.storage.write = Some(ByteRate::from_bytes_per_second(0));
    assert_eq!(for_method(&yearly_downtime(&plan), Method::Quick), Err(NoEstimate::SomeCannotMove));
    plan.operations.starts_at_once = Some(0);
    plan.storage.write = None;
    assert_eq!(for_method(&yearly_downtime(&plan), Method::Quick), Err(NoEstimate::NeverStarts));
    plan.operations.host_mtbf_hours = Some(0);
    let year = yearly_downtime(&plan);
    assert_eq!(for_method(&year, Method::Alone), Err(NoEstimate::NoTimeBetweenFailures));
    assert_eq!(year.beyond, None);
    for vm in &mut plan.vms {
        vm.power = Power::Stopped;
    }
    assert_eq!(for_method(&yearly_downtime(&plan), Method::Alone), Err(NoEstimate::NothingRuns));
}

#[test]
fn formats_probabilities() {
    let _wording = wording::snapshot!();
    assert_eq!(chance(0.0), "0");
    assert_eq!(chance(1.0), "100%");
    assert_eq!(chance(0.0125), "1.25%");
    assert_eq!(chance(1.0 / 48_630.0), "1 in 49,000");
    wording::check(&chance(1e-30), &["1,000,000,000,000,000"]);
}

/// If the witness is in one of two fault domains, the failure of that domain loses quorum.
#[test]
fn no_estimate_if_a_fault_domain_failure_stops_the_cluster() {
    let error_with_witness_at = |place: WitnessPlace| {
        let mut plan = sites(PlatformId::HyperV2022, &[2, 2]);
        plan.policy.witness = Some(Witness::FileShare);
        plan.policy.witness_place = Some(place);
        let assessment = assessment(&plan);
        let failures = timelines(&plan, &assessment, Effort::INTERACTIVE);
        let methods = year(&plan, &assessment, &failures).methods;
        let live = methods.into_iter().find(|(method, _)| *method == Method::Live);
        live.unwrap().1.err()
    };
    assert_eq!(error_with_witness_at(WitnessPlace::Elsewhere), None);
    let in_first_site = WitnessPlace::FaultDomain("site0".to_owned());
    assert_eq!(error_with_witness_at(in_first_site), Some(NoEstimate::ClusterStops));
}
