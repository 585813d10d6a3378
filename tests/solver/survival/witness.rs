//! A file share witness on one of the hosts, common in small clusters, fails with that host in
//! every result.

use headroom_analysis::analysis::Analysis;
use headroom_analysis::outage::storm::NeverStarts;
use headroom_analysis::outage::timelines;
use headroom_migration::StaysDown;
use headroom_model::model::{HostState, Plan, PlatformId, QuorumRule, Witness, WitnessPlace};
use headroom_model::settings::Effort;
use headroom_solver::cluster::HostIndex;
use headroom_solver::survival::Health;
use headroom_text::report::{quorum, restarts};

use test_support::simple::assessment;
use test_support::sites::{in_site, lightly_loaded, sites};
use test_support::wording;

/// Four hosts with static votes, and a file share witness on `host`. Quorum needs three of the five
/// votes.
fn with_witness_on(host: &str) -> Plan {
    let mut plan = lightly_loaded(PlatformId::HyperV2022, 4);
    plan.policy.quorum = Some(QuorumRule::Majority);
    plan.policy.witness = Some(Witness::FileShare);
    plan.policy.witness_place = Some(WitnessPlace::FaultDomain(host.to_owned()));
    plan
}

#[test]
fn witness_host_failure_costs_two_votes() {
    let result = assessment(&with_witness_on("h1"));
    let quorum = &result.ground.quorum;
    // The failure of h1 costs two of five votes, or three together with another host.
    assert_eq!(quorum.tolerated_failures(), Some(1));
    assert_eq!(quorum.after_failure_of(&[], &[HostIndex(0), HostIndex(2)]), Health::Kept);
    assert_eq!(quorum.after_failure_of(&[], &[HostIndex(0), HostIndex(1)]), Health::Lost);
    // While h1 is patched, no host may fail. While another host is patched, h1 must not fail.
    assert_eq!(quorum.survives(&[HostIndex(1)], 1), Health::Lost);
    assert_eq!(quorum.survives(&[HostIndex(0)], 1), Health::Lost);
    assert_eq!(quorum.after_failure_of(&[HostIndex(0)], &[HostIndex(2)]), Health::Kept);
}

#[test]
fn witness_host_is_patched_alone() {
    let wave_size_and_tolerance = |location: WitnessPlace| {
        let mut plan = with_witness_on("h1");
        plan.policy.witness_place = Some(location);
        let analysis = Analysis::new(&plan, Effort::INTERACTIVE);
        let update = analysis.rolling_update().unwrap();
        let mut waves = update.waves.iter();
        let wave = waves.find(|wave| wave.hosts.contains(&HostIndex(1)));
        (wave.map(|wave| wave.hosts.len()), update.tolerates())
    };
    // Patching h1 with another host would remove three of five votes. While any other host is down,
    // h1 must not fail.
    let on_h1 = WitnessPlace::FaultDomain("h1".to_owned());
    assert_eq!(wave_size_and_tolerance(on_h1), (Some(1), Some(0)));
    // With the share in a third location, three of five votes remain while two hosts are down.
    assert_eq!(wave_size_and_tolerance(WitnessPlace::Elsewhere), (Some(1), Some(1)));
}

/// Two hosts, with the share on the second. If that host fails, only one of three votes remains.
#[test]
fn survivor_restarts_nothing_without_quorum() {
    let mut plan = with_witness_on("h1");
    plan.policy.quorum = None;
    plan.hosts.truncate(2);
    let result = assessment(&plan);
    let outages = timelines(&plan, &result, Effort::INTERACTIVE);
    let stops: Vec<bool> =
        outages.iter().map(|outage| outage.restarts == Err(NeverStarts::NoMajority)).collect();
    assert_eq!(stops, [false, true]);
    for times in &result.migration {
        assert_eq!(times.unplanned, Err(StaysDown::ClusterMayStop));
    }
    let rows = restarts::table(Analysis::for_plan(&plan).overview().unwrap());
    let events: Vec<(&str, &str)> = rows.iter().map(|row| (&row.vm[..], row.what)).collect();
    // The failure of h1 costs two votes, so the other host and its VM stop too.
    let stops = "is down: the cluster stops";
    let expected = [("v0", "restarts"), ("v0", stops), ("v1", stops)];
    assert_eq!(events, expected);
}

/// One host is in the share's site, and two are in another. Quorum needs three of the four votes.
#[test]
fn witness_fails_with_its_site_but_not_with_the_sites_only_host() {
    let _wording = wording::snapshot!();
    let mut plan = sites(PlatformId::HyperV2022, &[1, 2]);
    plan.policy.quorum = Some(QuorumRule::Majority);
    plan.policy.witness = Some(Witness::FileShare);
    plan.policy.witness_place = in_site(0);
    let result = assessment(&plan);
    let (effort, site) = (Effort::INTERACTIVE, &result.cluster.failure_units[0]);
    assert!(!result.fail(&[HostIndex(0)], effort).stops());
    assert!(result.tested_failures().evaluate_unit(site, effort).best_case.stops());
    wording::record(&quorum::sentence(&result));
    // A site whose host is only drained still has power. If all its hosts are offline, it may not.
    for (state, has_quorum) in [(HostState::Maintenance, true), (HostState::Offline, false)] {
        plan.hosts[0].state = state;
        let result = assessment(&plan);
        assert_eq!(result.ground.is_available_without(&[]), has_quorum);
        wording::record(&quorum::sentence(&result));
    }
}
