//! Checks that the texts about maintenance, purchases and storage agree for one plan.

use headroom_analysis::advice::fixes::Fix;
use headroom_analysis::analysis::Analysis;
use headroom_model::base::Status;
use headroom_model::model::{
    FailureOrder, FailureUnit, HostState, Plan, PlatformId, Protection, StorageKind, VmGroup,
    Witness, WitnessPlace,
};
use headroom_model::settings::Effort;
use headroom_model::units::{DiskSpace, Memory};
use headroom_text::report::{storage, verdict};
use test_support::advice::{advice, next_actions};

use test_support::simple::{assessment, simple_plan};
use test_support::sites::{lightly_loaded, sites};

/// The debug output of the advice on a topic, including all tables and notes.
#[track_caller]
fn advice_text(plan: &Plan, topic: &str) -> String {
    format!("{:?}", advice(plan, topic, Effort::THOROUGH).unwrap())
}

#[track_caller]
fn assert_contains_all(text: &str, parts: &[&str]) {
    for part in parts {
        assert!(text.contains(part), "“{part}” is not in: {text}");
    }
}

/// The fix that the verdict suggests.
fn remedy(plan: &Plan) -> String {
    let results = assessment(plan);
    verdict(results.capacity_only()).next.unwrap_or_default()
}

/// Adds hyperconverged storage, with four 4 TB drives in each host.
fn with_host_storage(mut plan: Plan, kind: StorageKind) -> Plan {
    plan.storage.kind = Some(kind);
    plan.storage.drives = Some(4);
    plan.storage.drive_size = Some(DiskSpace::from_gigabytes(4_000));
    plan
}

/// While one of three hosts is in maintenance, quorum tolerates a failure only with a witness.
#[test]
fn reports_assumed_witness_when_the_result_depends_on_it() {
    let mut plan = lightly_loaded(PlatformId::HyperV2022, 3);
    let assumed = "A witness is assumed (disk), because the plan names none. Without it, \
     quorum tolerates no failures while those hosts are out of service.";
    let expected = format!("Any other host can fail at any time during the update. {assumed}");
    assert_contains_all(&advice_text(&plan, "night"), &[&expected]);
    assert_contains_all(
        &advice_text(&lightly_loaded(PlatformId::HyperV2022, 5), "off"),
        &[assumed],
    );
    plan.policy.witness = Some(Witness::Disk);
    assert!(!advice_text(&plan, "night").contains("witness is assumed"));
}

/// The data fits on four hosts, but not on three.
#[test]
fn cluster_without_rebuild_space_is_tight() {
    let mut plan = with_host_storage(lightly_loaded(PlatformId::Proxmox, 4), StorageKind::Ceph);
    let size = (1..20).find(|terabytes| {
        plan.vms[0].disk = Some(DiskSpace::from_gigabytes(terabytes * 1_000));
        let data = assessment(&plan).assessment.ground.data.unwrap();
        data.data_fits(0) && !data.data_fits(1)
    });
    assert!(size.is_some());
    let results = assessment(&plan);
    let text = verdict(results.capacity_only());
    assert_eq!(text.status, Status::Tight);
    let storage = text.summary.check(headroom_model::model::CheckKind::Storage).unwrap();
    assert_contains_all(&storage.reason(), &["too little free space to rebuild"]);
}

/// The step labels of each suggested action that tolerates `failures` failures. A purchase is
/// labeled with its number of hosts.
fn sufficient_fixes(plan: &Plan, failures: u32) -> Vec<Vec<String>> {
    let suggestions = next_actions(plan, Effort::THOROUGH).unwrap();
    let sufficient = suggestions.actions.iter();
    let sufficient = sufficient.filter(|action| action.then.survives(failures));
    let name = |step: &Fix| match step {
        Fix::Buy(purchases) => {
            purchases.iter().map(|purchase| purchase.hosts()).sum::<u64>().to_string()
        }
        Fix::Witness { .. } => "witness".to_owned(),
        Fix::ThirdPlace => "place".to_owned(),
        Fix::Return(_) => "return".to_owned(),
        Fix::KeepCopiesApart(_) => "apart".to_owned(),
        Fix::DataWitnessElsewhere => "witness of data".to_owned(),
        _ => "other".to_owned(),
    };
    let steps = sufficient
        .map(|action| action.fixes().filter(|fix| fix.changes_layout()).map(name).collect());
    steps.collect()
}

/// A pool of three hosts tolerates one failure. Two failures need five votes, from either five
/// hosts or four hosts and a witness.
#[test]
fn a_witness_saves_a_host() {
    let mut plan = lightly_loaded(PlatformId::AzureLocal, 3);
    plan.policy.tolerate = Some(2);
    plan.policy.failure_order = Some(FailureOrder::OneAfterAnother);
    plan.policy.witness = Some(Witness::None);
    let actions = sufficient_fixes(&plan, 2);
    assert!(actions.contains(&vec!["1".to_owned(), "witness".to_owned()]), "{actions:?}");
    // Racks of five and three hosts and a witness have nine votes. The fix is to move the witness
    // to a third location and add two hosts.
    let mut racks = sites(PlatformId::HyperV2022, &[5, 3]);
    racks.policy.witness = Some(Witness::Disk);
    let actions = sufficient_fixes(&racks, 1);
    let has = |steps: &[String], step: &str| steps.iter().any(|other| other == step);
    assert!(
        actions.iter().any(|steps| steps.len() == 2 && has(steps, "place") && has(steps, "2")),
        "{actions:?}"
    );
}

/// Four hosts and a disk witness have five votes, so quorum tolerates two simultaneous failures.
#[test]
fn suggests_returning_hosts_to_service_with_a_witness() {
    let mut plan = simple_plan(&[64; 4], &[(4, 0), (4, 1)]);
    plan.hosts[2].state = HostState::Maintenance;
    plan.hosts[3].state = HostState::Offline;
    plan.policy.witness = Some(Witness::None);
    plan.policy.tolerate = Some(2);
    let actions = sufficient_fixes(&plan, 2);
    let expected = vec!["return".to_owned(), "witness".to_owned()];
    assert!(actions.contains(&expected), "{actions:?}");
}

/// Each of the two racks can run only 12 of the 15 VMs, and all copies of a disk may be in the same
/// rack.
#[test]
fn combines_host_purchase_with_storage_fixes() {
    let mut plan =
        with_host_storage(sites(PlatformId::Vsphere8, &[3, 3]), StorageKind::VsanExpress);
    plan.vms = vec![VmGroup { count: 15, ..VmGroup::new("vm", Memory::from_gib(16), 1) }];
    let actions = sufficient_fixes(&plan, 1);
    let expected = ["2", "apart", "witness of data"].map(str::to_owned).to_vec();
    assert!(actions.iter().any(|steps| steps.starts_with(&expected)), "{actions:?}");
    let results = assessment(&plan);
    assert_contains_all(
        &verdict(results.capacity_only()).headline,
        &["Disks can become unavailable if 1 fault domain fails."],
    );
}

/// The quorum device has four of nine votes. Its location is not specified, so it may fail with a
/// site.
#[test]
fn yearly_downtime_repeats_the_witness_condition() {
    let mut plan = sites(PlatformId::Proxmox, &[3, 2]);
    plan.policy.failure_unit = Some(FailureUnit::Site);
    for host in &mut plan.hosts {
        host.site = host.fault_domain.take();
    }
    plan.policy.witness = Some(Witness::QuorumDevice);
    let condition = "only if the witness is in a third location";
    assert_contains_all(&advice(&plan, "year", Effort::THOROUGH).unwrap().headline, &[condition]);
    assert_contains_all(&remedy(&plan), &["If the witness is in one of the sites, "]);
}

/// Each 16 GiB host runs a 12 GiB VM, so a drained VM fits nowhere, regardless of quorum.
#[test]
fn rolling_update_reports_the_limiting_cause() {
    let mut full = simple_plan(&[16; 3], &[(12, 0), (12, 1), (12, 2)]);
    full.platform = PlatformId::Proxmox;
    let update = advice_text(&full, "night");
    assert_contains_all(
        &update,
        &[
            "3 VMs are shut down.",
            "During the update, the remaining hosts cannot run all VMs.",
            "until the host is back",
        ],
    );
    assert!(!update.contains("After 1 more failure"), "{update}");
    // The target is two failures but none is tolerated, so the text explains the first.
    let mut two_failures = lightly_loaded(PlatformId::Proxmox, 4);
    two_failures.policy.tolerate = Some(2);
    assert_contains_all(
        &advice_text(&two_failures, "night"),
        &[
            "After 1 more failure, the cluster loses quorum (2 of 4 votes would remain, and 3 are needed).",
        ],
    );
    // Five of seven monitors remain, but only one of three data copies.
    let mut ceph = with_host_storage(lightly_loaded(PlatformId::Proxmox, 7), StorageKind::Ceph);
    ceph.policy.tolerate = Some(2);
    ceph.policy.failure_order = Some(FailureOrder::OneAfterAnother);
    assert_contains_all(
        &advice_text(&ceph, "night"),
        &["After 1 more failure, too many data copies may be missing."],
    );
}

/// Six hosts replicate in pairs. A wave of two hosts from different pairs leaves four of seven
/// votes after one more failure. A wave of three would lose quorum.
#[test]
fn hosts_of_different_replica_pairs_share_a_wave() {
    let mut plan = simple_plan(&[64; 6], &[(8, 0), (8, 1), (8, 2), (8, 3), (8, 4), (8, 5)]);
    plan.platform = PlatformId::Proxmox;
    plan.policy.witness = Some(Witness::QuorumDevice);
    plan.storage.kind = Some(StorageKind::Replicated);
    for (index, vm) in plan.vms.iter_mut().enumerate() {
        vm.copies_on = vec![format!("h{}", index ^ 1)];
    }
    plan.operations.hosts_at_once = Some(2);
    let analysis = Analysis::new(&plan, Effort::THOROUGH);
    let update = analysis.rolling_update().unwrap();
    assert!(update.waves.len() == 3, "{:?}", update.waves.len());
    assert!(update.waves.iter().all(|wave| wave.down.is_empty()));
}

#[test]
fn replication_tolerance_excludes_replicas_on_offline_hosts() {
    let mut plan = simple_plan(&[64; 5], &[(8, 0)]);
    plan.platform = PlatformId::Proxmox;
    plan.storage.kind = Some(StorageKind::Replicated);
    plan.vms[0].copies_on = vec!["h4".to_owned()];
    for state in [HostState::InService, HostState::Offline] {
        plan.hosts[4].state = state;
        let results = assessment(&plan);
        let checks = format!("{:?}", results.summary());
        for text in [storage::sentence(&results).unwrap(), checks] {
            let has_exception = text.contains("not for VMs that need a replica on h4 (offline)");
            assert_eq!(has_exception, state == HostState::Offline, "{text}");
        }
    }
}

#[test]
fn storage_remedy_matches_the_cause() {
    // All copies may be in the same rack.
    let racks = with_host_storage(sites(PlatformId::Vsphere8, &[3, 3]), StorageKind::VsanOriginal);
    let witness = "Add a storage witness in a third location, or specify the existing one \
     in the plan.";
    let separate_copies = format!("Store each data copy in a fault domain of its own. {witness}");
    assert_eq!(remedy(&racks), separate_copies);
    let mut two_hosts =
        with_host_storage(lightly_loaded(PlatformId::Vsphere8, 2), StorageKind::VsanOriginal);
    two_hosts.policy.witness = Some(Witness::None);
    assert_eq!(remedy(&two_hosts), witness);
    // Three copies need three fault domains, but there are only two.
    let mut ceph = with_host_storage(sites(PlatformId::Proxmox, &[3, 3]), StorageKind::Ceph);
    ceph.storage.apart = Some(FailureUnit::FaultDomain);
    ceph.policy.witness = Some(Witness::QuorumDevice);
    ceph.policy.witness_place = Some(WitnessPlace::Elsewhere);
    assert_contains_all(&remedy(&ceph), &["Spread the data over more fault domains"]);
    let mut storage_spaces = with_host_storage(
        lightly_loaded(PlatformId::AzureLocal, 8),
        StorageKind::StorageSpacesDirect,
    );
    storage_spaces.policy.tolerate = Some(3);
    assert_contains_all(&remedy(&storage_spaces), &["Lower the target, because "]);
}

/// One of three copies is enough, but a pool with three hosts and a witness needs three of four
/// votes.
#[test]
fn pool_quorum_limits_storage_tolerance() {
    let mut plan = with_host_storage(
        lightly_loaded(PlatformId::AzureLocal, 3),
        StorageKind::StorageSpacesDirect,
    );
    plan.storage.protection = Some(Protection::ThreeCopies);
    assert_contains_all(
        &storage::sentence(&assessment(&plan)).unwrap(),
        &["It tolerates 2 host failures. However, the pool's own quorum tolerates \
             1 failure."],
    );
}

/// One of two votes is not a majority.
#[test]
fn move_advice_warns_when_quorum_is_at_risk() {
    let mut plan = simple_plan(&[64; 2], &[(4, 0), (4, 1)]);
    plan.platform = PlatformId::Proxmox;
    assert_contains_all(
        &advice_text(&plan, "moves"),
        &["Moving VMs does not help. The status stays Not safe. The cluster can lose quorum"],
    );
}

/// With three racks, the witness is in a fourth location, so the text must not call it a third.
#[test]
fn witness_for_three_domains_needs_a_separate_location() {
    let text = advice_text(&sites(PlatformId::Proxmox, &[2, 1, 1]), "next");
    assert_contains_all(&text, &["Add a quorum device in a separate location."]);
}

/// Two of three hosts are offline. The third has capacity for all VMs, but no quorum.
#[test]
fn lost_quorum_is_not_reported_as_insufficient_capacity() {
    let mut plan = simple_plan(&[64; 3], &[(4, 0), (4, 0)]);
    plan.platform = PlatformId::Proxmox;
    plan.policy.tolerate = Some(0);
    plan.policy.target = Some(headroom_model::units::Percent::from_hundredths(8_000));
    for host in &mut plan.hosts[1..] {
        host.state = HostState::Offline;
    }
    let results = assessment(&plan);
    let secondary_results = verdict(results.capacity_only()).besides.concat();
    for text in [secondary_results, advice_text(&plan, "moves"), advice_text(&plan, "balance")] {
        assert_contains_all(&text.to_lowercase(), &["the cluster has no quorum"]);
        assert!(!text.contains("not all VMs fit"), "{text}");
    }
}
