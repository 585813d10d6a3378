//! Every failure result accounts for quorum as well as capacity.

use headroom_model::base::Status;
use headroom_model::model::{
    CheckKind, FailureOrder, FailureUnit, HostState, Plan, PlatformId, QuorumRule, Witness,
    WitnessPlace,
};
use headroom_model::settings::Effort;
use headroom_output::export::exported;
use headroom_output::report::{self, Options};
use headroom_solver::cluster::HostIndex;
use headroom_solver::survival::{Health, Verdict};
use headroom_text::report::failure::failure;
use headroom_text::report::{quorum, verdict};
use serde_json::Value;

use test_support::simple::assessment;
use test_support::sites::{in_site, lightly_loaded, sites};
use test_support::wording;

/// Asserts the failures that quorum alone tolerates, the failures tolerated overall, and the
/// verdict's status. Returns the verdict's text.
#[track_caller]
fn assert_tolerance(
    plan: &Plan,
    quorum_tolerated: Option<u32>,
    tolerated: Option<u32>,
    status: Status,
) -> String {
    let assessment = assessment(plan);
    let text = verdict(assessment.capacity_only());
    assert_eq!(
        assessment.ground.quorum.tolerated_failures(),
        quorum_tolerated,
        "{}",
        text.headline
    );
    assert_eq!(assessment.tolerated(), tolerated, "{}", text.headline);
    assert_eq!(text.status, status, "{}", text.headline);
    crate::survival::explanation(&text)
}

/// VMs without HA also stop when the cluster loses quorum.
#[test]
fn quorum_applies_to_vms_without_ha() {
    let _wording = wording::snapshot!();
    let mut plan = lightly_loaded(PlatformId::Proxmox, 4);
    for vm in &mut plan.vms {
        vm.highly_available = false;
    }
    // The HA check fails, because no VM is protected.
    let headline = assert_tolerance(&plan, Some(1), Some(1), Status::Broken);
    wording::record(&headline);
    let assessment = assessment(&plan);
    for level in &assessment.levels {
        let expected = match level.failures {
            0 | 1 => Health::Kept,
            _ => Health::Lost,
        };
        assert_eq!(assessment.ground.quorum.after(level.failures), expected, "{level:?}");
    }
    plan.policy.tolerate = Some(2);
    assert_tolerance(&plan, Some(1), Some(1), Status::Broken);
}

/// A witness in one of two sites fails with it, so the advice must name a third location.
#[test]
fn recommends_third_location_for_witness_of_two_sites() {
    let _wording = wording::snapshot!();
    let plan = sites(PlatformId::Proxmox, &[2, 2]);
    let text = verdict(assessment(&plan).capacity_only());
    wording::record(&format!("{text:#?}"));
    let without_sites = lightly_loaded(PlatformId::Proxmox, 4);
    let text = verdict(assessment(&without_sites).capacity_only());
    wording::record(&format!("{text:#?}"));
}

/// Proxmox discourages a quorum device with an odd number of hosts, because the device's failure
/// can stop the cluster.
#[test]
fn recommends_more_hosts_for_odd_host_count() {
    let _wording = wording::snapshot!();
    let mut plan = lightly_loaded(PlatformId::Proxmox, 3);
    plan.policy.tolerate = Some(2);
    let advice = |plan: &Plan| verdict(assessment(plan).capacity_only()).next.unwrap();
    wording::check(&advice(&plan), &["5", "2"]);
    let mut with_offline = lightly_loaded(PlatformId::Proxmox, 5);
    for host in &mut with_offline.hosts[3..] {
        host.state = HostState::Offline;
    }
    wording::record(&advice(&with_offline));
    // Four votes, one of them offline.
    with_offline.hosts.truncate(4);
    with_offline.policy.tolerate = Some(1);
    wording::record(&advice(&with_offline));
}

#[test]
fn host_in_maintenance_votes_but_offline_host_does_not() {
    let _wording = wording::snapshot!();
    let mut plan = lightly_loaded(PlatformId::Proxmox, 3);
    plan.hosts[2].state = HostState::Maintenance;
    assert_tolerance(&plan, Some(1), Some(1), Status::Ok);
    // Two of three votes remain.
    plan.hosts[2].state = HostState::Offline;
    assert_tolerance(&plan, Some(0), Some(0), Status::Broken);
    // Five votes, three hosts up.
    let mut five_hosts = lightly_loaded(PlatformId::Proxmox, 5);
    for host in &mut five_hosts.hosts[3..] {
        host.state = HostState::Offline;
    }
    assert_tolerance(&five_hosts, Some(0), Some(0), Status::Broken);
    wording::check(&quorum::sentence(&assessment(&five_hosts)), &["5", "2", "3"]);
    // Dynamic quorum reassigns the votes among the three remaining hosts and the disk witness.
    five_hosts.platform = PlatformId::HyperV2022;
    assert_tolerance(&five_hosts, Some(1), Some(1), Status::Ok);
    // A storage pool still counts the offline hosts, and needs three of the five.
    five_hosts.policy.quorum = Some(QuorumRule::DynamicWithPool);
    assert_tolerance(&five_hosts, Some(0), Some(0), Status::Broken);
    // A pool on GFS2 has the static votes of Corosync.
    five_hosts.platform = PlatformId::XcpNg;
    five_hosts.policy.quorum = Some(QuorumRule::Majority);
    five_hosts.policy.witness = Some(Witness::None);
    assert_tolerance(&five_hosts, Some(0), Some(0), Status::Broken);
    five_hosts.hosts[3].state = HostState::Maintenance;
    assert_tolerance(&five_hosts, Some(1), Some(1), Status::Ok);
}

#[test]
fn reports_missing_quorum_before_any_failure() {
    let _wording = wording::snapshot!();
    let mut plan = lightly_loaded(PlatformId::Proxmox, 5);
    for host in &mut plan.hosts[2..] {
        host.state = HostState::Offline;
    }
    wording::check(&assert_tolerance(&plan, None, None, Status::Broken), &["2", "5", "3"]);
}

#[test]
fn two_hosts_without_witness_tolerate_no_failure() {
    let _wording = wording::snapshot!();
    for rule in [QuorumRule::Majority, QuorumRule::Dynamic, QuorumRule::DynamicWithPool] {
        let mut plan = lightly_loaded(PlatformId::HyperV2022, 2);
        plan.policy.quorum = Some(rule);
        plan.policy.witness = Some(Witness::None);
        assert_tolerance(&plan, Some(0), Some(0), Status::Broken);
        let assessment = assessment(&plan);
        let level = &assessment.levels[1];
        assert_eq!(level.verdict, Verdict::Survives);
        assert_eq!(assessment.capacity_only().verdict(level), Verdict::Fails);
        let expected_votes = match rule {
            QuorumRule::Majority => ["1", "2"],
            _ => ["0", "1"],
        };
        wording::check(
            &assessment.summary().check(CheckKind::Quorum).unwrap().reason(),
            &expected_votes,
        );
        let outcome = assessment.fail(&[HostIndex(0)], Effort::INTERACTIVE);
        assert_eq!(outcome.standing.votes, Health::Lost);
        let text = failure(&assessment.cluster, &assessment.placement, &outcome);
        assert_eq!(text.status, Status::Broken);
        wording::record(&text.sentence);
    }
}

/// If quorum tolerates no failure, no output may claim that one is survived.
#[test]
fn all_outputs_agree_on_lost_quorum() {
    let _wording = wording::snapshot!();
    let mut plan = lightly_loaded(PlatformId::HyperV2022, 2);
    plan.policy.witness = Some(Witness::None);
    let options = Options {
        restart_plans: true,
        outage: true,
        year: true,
        schedule: true,
        ..Options::default()
    };
    let json = report::to_json(&report::assess(&plan, &options));
    let json: Value = serde_json::from_str(&json).unwrap();
    let capacity = &json["answers"]["failoverCapacity"];
    assert_eq!(capacity["tolerated"], 0);
    assert_eq!(capacity["levels"][1]["verdict"], "fails");
    assert_eq!(capacity["levels"][1]["room"], "survives");
    assert_eq!(capacity["levels"][1]["votes"], "lost");
    assert_eq!(capacity["restartPlans"][0]["verdict"], "fails");
    let failures = json["answers"]["outages"]["losses"].as_array().unwrap();
    assert!(failures.iter().all(|entry| entry["neverStarts"] == "noMajority"));
    assert!(failures.iter().all(|entry| entry["verdict"] == "fails"));
    let methods = json["answers"]["year"]["methods"].as_array().unwrap();
    let live = methods.iter().find(|method| method["method"] == "live");
    assert_eq!(live.unwrap()["unknownBecause"], "clusterStops");
    assert_eq!(json["answers"]["patchNight"]["toleratedMeanwhile"], 0);
    let markdown = exported(&plan, "report", Effort::INTERACTIVE).unwrap();
    let markdown = markdown.text;
    // The report must not claim that a host can be lost or that VMs restart.
    wording::record(&markdown);
}

#[test]
fn site_failure_is_undecided_without_witness_location() {
    let _wording = wording::snapshot!();
    // Two sites of two hosts and a device have five votes. One site and the device have three.
    let mut plan = sites(PlatformId::Proxmox, &[2, 2]);
    plan.policy.witness = Some(Witness::QuorumDevice);
    wording::check(&assert_tolerance(&plan, Some(0), Some(0), Status::Unknown), &["witness"]);
    let result = assessment(&plan);
    let text = verdict(result.capacity_only());
    wording::check(text.next.as_deref().unwrap(), &["3", "5"]);
    assert_eq!(result.capacity_only().verdict(&result.levels[1]), Verdict::Undecided);
    plan.policy.witness_place = Some(WitnessPlace::Elsewhere);
    assert_tolerance(&plan, Some(1), Some(1), Status::Ok);
    plan.policy.witness_place = in_site(0);
    assert_tolerance(&plan, Some(0), Some(0), Status::Broken);
    // If only single hosts fail, the witness survives.
    plan.policy.witness_place = None;
    plan.policy.failure_unit = None;
    assert_tolerance(&plan, Some(2), Some(2), Status::Ok);
    // If it runs on a host, that host's failure costs two of the five votes.
    plan.policy.witness_place = Some(WitnessPlace::FaultDomain(plan.hosts[1].name.clone()));
    assert_tolerance(&plan, Some(1), Some(1), Status::Ok);
}

/// Two hosts and a file share on one of them, which is what a small cluster often has.
#[test]
fn witness_on_one_of_two_hosts_does_not_help() {
    let mut plan = lightly_loaded(PlatformId::HyperV2022, 1);
    plan.hosts[0].count = 2;
    plan.hosts[0].name = "hv01".to_owned();
    plan.policy.witness = Some(Witness::FileShare);
    assert_tolerance(&plan, Some(1), Some(1), Status::Ok);
    plan.policy.witness_place = Some(WitnessPlace::FaultDomain("hv02".to_owned()));
    assert_tolerance(&plan, Some(0), Some(0), Status::Broken);
    // An unknown host name is ignored, with a warning.
    plan.policy.witness_place = Some(WitnessPlace::FaultDomain("hv03".to_owned()));
    assert_tolerance(&plan, Some(1), Some(1), Status::Ok);
    let problems = headroom_solver::validate::check(&plan).problems;
    assert!(problems.iter().any(|problem| problem.code.to_string() == "E1028"));
}

/// A site whose hosts are all offline counts as failed, including its witness.
#[test]
fn witness_is_lost_with_offline_site() {
    let _wording = wording::snapshot!();
    // Three hosts and a two-vote device, which is in the single-host site. Two of five votes
    // remain.
    let mut plan = sites(PlatformId::Proxmox, &[1, 2]);
    plan.policy.witness = Some(Witness::QuorumDevice);
    plan.policy.witness_place = in_site(0);
    plan.hosts[0].state = HostState::Offline;
    let result = assessment(&plan);
    assert!(!matches!(result.tolerated(), Some(1..)));
    assert_eq!(result.ground.quorum.after(0), Health::Lost);
    let headline = crate::survival::explanation(&verdict(result.capacity_only()));
    wording::check(&headline, &["2", "5", "3"]);
    // In the other site, the device still votes, so four of five votes remain.
    plan.policy.witness_place = in_site(1);
    assert_eq!(assessment(&plan).ground.quorum.after(0), Health::Kept);
    // If hosts fail individually, an offline host does not affect the witness.
    plan.policy.witness_place = in_site(0);
    plan.policy.failure_unit = Some(FailureUnit::Host);
    assert_eq!(assessment(&plan).ground.quorum.after(0), Health::Kept);
}

/// An offline host leaves the same votes as one that failed earlier in a sequence.
#[test]
fn offline_and_failed_hosts_affect_witness_equally() {
    for unit in [FailureUnit::Host, FailureUnit::FaultDomain] {
        let mut plan = sites(PlatformId::HyperV2022, &[1, 1, 1]);
        plan.policy.failure_unit = Some(unit);
        plan.policy.failure_order = Some(FailureOrder::OneAfterAnother);
        plan.policy.witness = Some(Witness::FileShare);
        plan.policy.witness_place = in_site(0);
        let all_online = assessment(&plan).ground.quorum.tolerated_failures();
        plan.hosts[0].state = HostState::Offline;
        let one_offline = assessment(&plan).ground.quorum.tolerated_failures();
        let expected = match unit {
            // The file share keeps voting, so hosts can fail down to the last one.
            FailureUnit::Host => (Some(2), Some(1)),
            // The file share fails with its site, and one of the last two hosts has no vote.
            _ => (Some(1), Some(0)),
        };
        assert_eq!((all_online, one_offline), expected, "{unit:?}");
    }
}

#[test]
fn a_disk_witness_fails_only_in_a_specified_site() {
    let _wording = wording::snapshot!();
    let mut plan = sites(PlatformId::HyperV2022, &[4, 4]);
    plan.policy.witness = Some(Witness::Disk);
    assert_eq!(
        assessment(&plan).ground.after(1).votes,
        headroom_solver::survival::Health::IfElsewhere
    );
    plan.policy.witness_place = plan.hosts[0].fault_domain.clone().map(WitnessPlace::FaultDomain);
    wording::check(&assert_tolerance(&plan, Some(0), Some(0), Status::Broken), &["4", "9", "5"]);
    let result = assessment(&plan);
    let text = verdict(result.capacity_only());
    let advice = text.next.unwrap();
    wording::check(&advice, &["1"]);
    plan.policy.witness_place = Some(WitnessPlace::Elsewhere);
    assert_tolerance(&plan, Some(1), Some(1), Status::Ok);
    // A cloud witness is outside all fault domains.
    plan.policy.witness_place = None;
    plan.policy.witness = Some(Witness::Cloud);
    assert_tolerance(&plan, Some(1), Some(1), Status::Ok);
}

/// Azure Local defaults to a cloud witness, but disk-only quorum uses a disk, which may be in one of
/// the sites.
#[test]
fn disk_only_quorum_depends_on_the_site_of_the_disk() {
    let _wording = wording::snapshot!();
    let mut plan = sites(PlatformId::AzureLocal, &[1, 1]);
    plan.policy.quorum = Some(QuorumRule::DiskOnly);
    assert_tolerance(&plan, Some(0), Some(0), Status::Unknown);
    let result = assessment(&plan);
    let advice = verdict(result.capacity_only()).next.unwrap();
    wording::record(&advice);
}

#[test]
fn tolerance_depends_on_size_of_witness_site() {
    // The closure returns the site failures that quorum tolerates for these site sizes and witness
    // location.
    let tolerated = |sizes: &[usize], place: Option<WitnessPlace>| {
        let mut plan = sites(PlatformId::HyperV2022, sizes);
        plan.policy.witness = Some(Witness::FileShare);
        plan.policy.quorum = Some(QuorumRule::Majority);
        plan.policy.witness_place = place;
        assessment(&plan).ground.quorum.tolerated_failures()
    };
    // Sites with three hosts and one host, plus a file share, have five votes and need three. The
    // large site's failure breaks quorum wherever the share is.
    assert_eq!(tolerated(&[3, 1], Some(WitnessPlace::Elsewhere)), Some(0));
    // Three sites of two have seven votes and need four. Losing a site and the share leaves four.
    assert_eq!(tolerated(&[2, 2, 2], None), Some(1));
    assert_eq!(tolerated(&[2, 2, 2], in_site(1)), Some(1));
    // Sites of two, two and one have six votes. The share may fail with the small site only.
    assert_eq!(tolerated(&[2, 2, 1], in_site(2)), Some(1));
    assert_eq!(tolerated(&[2, 2, 1], in_site(0)), Some(0));
    assert_eq!(tolerated(&[2, 2, 1], None), Some(0));
}

#[test]
fn witness_location_affects_sequential_site_failures() {
    // Three sites of one host each, which fail one after another, with the share in the first.
    let mut plan = sites(PlatformId::HyperV2022, &[1, 1, 1]);
    plan.policy.witness = Some(Witness::FileShare);
    plan.policy.witness_place = in_site(0);
    plan.policy.failure_order = Some(FailureOrder::OneAfterAnother);
    // Dynamic: the share fails with its site, and one of the last two hosts has no vote.
    assert_eq!(assessment(&plan).ground.quorum.tolerated_failures(), Some(1));
    plan.policy.witness_place = Some(WitnessPlace::Elsewhere);
    assert_eq!(assessment(&plan).ground.quorum.tolerated_failures(), Some(2));
    // Static: four votes, three needed.
    plan.policy.quorum = Some(QuorumRule::Majority);
    assert_eq!(assessment(&plan).ground.quorum.tolerated_failures(), Some(1));
    plan.policy.witness_place = in_site(0);
    assert_eq!(assessment(&plan).ground.quorum.tolerated_failures(), Some(0));
}

/// The vote of a host in maintenance is lost with its site.
#[test]
fn site_failure_loses_votes_of_hosts_in_maintenance() {
    let mut plan = sites(PlatformId::Proxmox, &[2, 3]);
    plan.hosts[3].state = HostState::Maintenance;
    plan.hosts[4].state = HostState::Maintenance;
    assert_eq!(assessment(&plan).ground.quorum.tolerated_failures(), Some(0));
    let outcome = assessment(&plan).fail(&[HostIndex(2)], Effort::INTERACTIVE);
    assert_eq!(outcome.standing.votes, Health::Kept);
}

/// With disk-only quorum, the number of surviving hosts is irrelevant.
#[test]
fn disk_only_quorum_is_lost_with_the_disk() {
    let mut plan = sites(PlatformId::HyperV2022, &[2, 2, 2]);
    plan.policy.witness = Some(Witness::Disk);
    plan.policy.quorum = Some(QuorumRule::DiskOnly);
    plan.policy.witness_place = in_site(2);
    assert_eq!(assessment(&plan).ground.quorum.tolerated_failures(), Some(0));
    plan.policy.witness_place = Some(WitnessPlace::Elsewhere);
    assert_eq!(assessment(&plan).ground.quorum.tolerated_failures(), Some(2));
}

/// The pool needs three of five static votes, so it cannot lose two sites and the witness. The
/// cluster itself reassigns votes between the failures, and would survive.
#[test]
fn pool_quorum_does_not_reassign_lost_witness_vote() {
    let mut plan = sites(PlatformId::HyperV2022, &[1, 1, 1, 1]);
    plan.policy.failure_order = Some(FailureOrder::OneAfterAnother);
    plan.policy.witness = Some(Witness::FileShare);
    plan.policy.witness_place = in_site(0);
    let mut tolerated = |rule| {
        plan.policy.quorum = Some(rule);
        assessment(&plan).ground.quorum.tolerated_failures()
    };
    assert_eq!(tolerated(QuorumRule::Dynamic), Some(2));
    assert_eq!(tolerated(QuorumRule::DynamicWithPool), Some(1));
}
