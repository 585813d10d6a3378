//! Storage needs enough locations, a tiebreaker between two, and a majority of monitors.

use headroom_model::model::{
    FailureOrder, FailureUnit, HostState, Plan, PlatformId, Protection, StorageKind, Witness,
    WitnessPlace,
};
use headroom_model::settings::choices::Choice;
use headroom_model::units::DiskSpace;
use headroom_solver::cluster::HostIndex;
use headroom_solver::survival::Health;
use headroom_solver::validate::check;
use headroom_text::report::verdict;

use super::{TB, first_pool, storage_plan};
use test_support::simple::assessment;
use test_support::sites::sites;
use test_support::wording;

/// vSAN stores two copies and one witness component, or three and two, and needs a majority of
/// them. Nutanix needs five nodes to tolerate two failures. The expected tolerances are for three,
/// four and five hosts.
#[test]
fn too_few_hosts_reduce_tolerance() {
    for (kind, protection, expected) in [
        (StorageKind::VsanOriginal, Protection::ThreeCopies, [1, 1, 2]),
        (StorageKind::VsanExpress, Protection::ThreeCopies, [1, 1, 2]),
        (StorageKind::Nutanix, Protection::ThreeCopies, [1, 1, 2]),
        // Six pieces on three to five hosts: one of them has two.
        (StorageKind::VsanOriginal, Protection::DualParity, [1, 1, 1]),
        (StorageKind::StorageSpacesDirect, Protection::FourCopies, [1, 2, 2]),
    ] {
        let tolerated = |hosts| {
            first_pool(&storage_plan(kind, protection, hosts, (4, TB))).tolerated_failures()
        };
        assert_eq!([3, 4, 5].map(tolerated), expected.map(Some), "{kind:?} {protection:?}");
    }
    let mut plan = storage_plan(StorageKind::VsanOriginal, Protection::ThreeCopies, 4, (4, TB));
    plan.platform = PlatformId::Vsphere8;
    let codes =
        |plan: &Plan| check(plan).problems.iter().map(|problem| problem.code.0).collect::<Vec<_>>();
    assert!(codes(&plan).contains(&1045));
    plan.storage.protection = Some(Protection::TwoCopies);
    assert!(!codes(&plan).contains(&1045));
}

/// With all data on two hosts or sites, a witness breaks the tie. It fails with its location.
#[test]
fn witness_breaks_tie_between_two_locations() {
    let _wording = wording::snapshot!();
    let mut plan = sites(PlatformId::Vsphere8, &[3, 3]);
    plan.storage.kind = Some(StorageKind::VsanOriginal);
    plan.storage.apart = Some(FailureUnit::FaultDomain);
    let tolerated = |plan: &Plan| assessment(plan).tolerated();
    assert_eq!(first_pool(&plan).survives(&[], 1), Health::IfElsewhere);
    let result = assessment(&plan);
    wording::check(
        &crate::survival::explanation(&verdict(result.capacity_only())),
        &["only if", "witness"],
    );
    plan.policy.witness_place = Some(WitnessPlace::FaultDomain("site0".to_owned()));
    assert_eq!(first_pool(&plan).survives(&[], 1), Health::Lost);
    assert_eq!(tolerated(&plan), Some(0));
    plan.policy.witness_place = Some(WitnessPlace::Elsewhere);
    assert_eq!(tolerated(&plan), Some(1));
    plan.policy.witness = Some(Witness::None);
    assert_eq!(tolerated(&plan), Some(0));
    // If only the host fails, the witness in its site and the other copy survive.
    let mut single_host_sites = sites(PlatformId::Vsphere8, &[1, 1]);
    single_host_sites.storage.kind = Some(StorageKind::VsanOriginal);
    single_host_sites.policy.witness_place = Some(WitnessPlace::FaultDomain("site0".to_owned()));
    assert_eq!(first_pool(&single_host_sites).after_host_failure(HostIndex(0)), Health::Kept);
    assert_eq!(first_pool(&single_host_sites).survives(&[], 1), Health::Lost);
    let mut two_hosts = storage_plan(StorageKind::VsanOriginal, Protection::TwoCopies, 2, (4, TB));
    two_hosts.platform = PlatformId::Vsphere8;
    assert_eq!(first_pool(&two_hosts).tolerated_failures(), Some(1));
    two_hosts.policy.witness = Some(Witness::None);
    assert_eq!(first_pool(&two_hosts).tolerated_failures(), Some(0));
}

/// Ceph needs a majority of its monitors, and Corosync's quorum device is not one of them.
#[test]
fn quorum_device_does_not_count_as_ceph_monitor() {
    let _wording = wording::snapshot!();
    let with_device = |hosts| {
        let mut plan = storage_plan(StorageKind::Ceph, Protection::FourCopies, hosts, (4, TB));
        plan.platform = PlatformId::Proxmox;
        plan.policy.witness = Some(Witness::QuorumDevice);
        plan
    };
    // Three monitors must remain, whether there are four or five.
    assert_eq!(
        [2, 3, 4, 5].map(|hosts| first_pool(&with_device(hosts)).tolerated_failures()),
        [0, 1, 1, 2].map(Some)
    );
    let mut plan = with_device(2);
    plan.policy.tolerate = Some(1);
    let remedy = |plan: &Plan| {
        let assessment = assessment(plan);
        verdict(assessment.capacity_only()).next
    };
    plan.storage.protection = Some(Protection::TwoCopies);
    wording::record(&remedy(&plan).unwrap());
    // A small host without drives can run the third monitor.
    let mut third = plan.hosts[0].clone();
    third.name = "monitor".to_owned();
    third.drives = Some(0);
    plan.hosts.push(third);
    assert_eq!(first_pool(&plan).tolerated_failures(), Some(1));
}

/// Storage Spaces Direct has no shared disk that could be the witness.
#[test]
fn s2d_ignores_disk_witness() {
    let mut plan =
        storage_plan(StorageKind::StorageSpacesDirect, Protection::TwoCopies, 2, (4, TB));
    for (witness, tolerated) in [
        (None, 1),
        (Some(Witness::Disk), 0),
        (Some(Witness::None), 0),
        (Some(Witness::FileShare), 1),
    ] {
        plan.policy.witness = witness;
        assert_eq!(assessment(&plan).tolerated(), Some(tolerated), "{witness:?}");
    }
}

/// The servers have ten, two, two and two 4 TB drives, and each reserves one. The three small
/// servers then have 4 TB each to mirror with the large one.
#[test]
fn s2d_reserves_one_drive_per_server() {
    let mut plan =
        storage_plan(StorageKind::StorageSpacesDirect, Protection::TwoCopies, 4, (2, 4 * TB));
    plan.hosts[0].drives = Some(10);
    assert_eq!(first_pool(&plan).usable(0), Some(DiskSpace::from_gigabytes(12 * TB)));
}

/// A protection that the hosts do not support, or lack the space for, is not offered.
#[test]
fn only_feasible_protections_are_offered() {
    for (kind, hosts) in [
        (StorageKind::Ceph, 6),
        (StorageKind::VsanOriginal, 4),
        (StorageKind::Nutanix, 4),
        (StorageKind::StorageSpacesDirect, 3),
    ] {
        let pool = first_pool(&storage_plan(kind, Protection::TwoCopies, hosts, (4, TB)));
        for &protection in Protection::ALL {
            let Some(alternative) = pool.with_protection(protection) else {
                continue;
            };
            let mut plan = storage_plan(kind, protection, hosts, (4, TB));
            plan.policy.tolerate = Some(1);
            let codes: Vec<u16> =
                check(&plan).problems.iter().map(|problem| problem.code.0).collect();
            assert!(!codes.contains(&1044) && !codes.contains(&1045), "{kind:?} {protection:?}");
            assert_eq!(
                first_pool(&plan).tolerated_failures(),
                alternative.tolerated_failures(),
                "{kind:?} {protection:?}"
            );
        }
        assert_eq!(pool.with_protection(Protection::NestedMirror), None);
    }
}

/// One of four hosts in two sites is offline. Both sites and the witness remain, so its data was
/// rebuilt within its site, and any one host may still fail. Once a whole site is down, there is
/// nowhere to rebuild the second copy.
#[test]
fn witness_counts_as_location_for_rebuild() {
    let mut plan = sites(PlatformId::Vsphere8, &[2, 2]);
    plan.storage.kind = Some(StorageKind::VsanOriginal);
    plan.storage.apart = Some(FailureUnit::FaultDomain);
    plan.policy.failure_unit = Some(FailureUnit::Host);
    plan.policy.witness_place = Some(WitnessPlace::Elsewhere);
    plan.hosts[1].state = HostState::Offline;
    assert_eq!(first_pool(&plan).tolerated_failures(), Some(1));
    // In a sequence, the failure of h0 empties its site, so a second failure is not tolerated.
    plan.policy.failure_order = Some(FailureOrder::OneAfterAnother);
    assert_eq!(first_pool(&plan).tolerated_failures(), Some(1));
    // With all hosts up, the first failure is rebuilt, so a second one in either site is tolerated.
    plan.hosts[1].state = HostState::InService;
    assert_eq!(first_pool(&plan).tolerated_failures(), Some(2));
    // Without the witness, one site has two of the three votes, so its hosts must not both fail.
    plan.policy.witness = Some(Witness::None);
    assert_eq!(first_pool(&plan).tolerated_failures(), Some(1));
}

/// Microsoft's pool quorum table, with the witness on a host that may fail.
#[test]
fn losing_the_witness_costs_the_pool_no_vote() {
    let kind = StorageKind::StorageSpacesDirect;
    for (hosts, tolerated) in [(2, 0), (3, 1), (4, 1), (5, 2), (6, 2)] {
        let mut plan = storage_plan(kind, Protection::ThreeCopies, hosts, (4, TB));
        plan.policy.witness = Some(Witness::None);
        assert_eq!(assessment(&plan).tolerated(), Some(tolerated), "{hosts}");
        plan.policy.witness = Some(Witness::FileShare);
        plan.policy.witness_place = Some(WitnessPlace::FaultDomain("h1".to_owned()));
        let with_witness = assessment(&plan);
        assert_eq!(with_witness.tolerated(), Some(tolerated), "{hosts}");
        let text = headroom_text::report::storage::sentence(&with_witness).unwrap();
        assert!(hosts != 5 || !text.contains("majority"), "{text}");
    }
}

/// The first host has half of the drives.
#[test]
fn a_disk_witness_does_not_break_a_tie_between_drives() {
    let kind = StorageKind::StorageSpacesDirect;
    let mut plan = storage_plan(kind, Protection::ThreeCopies, 3, (4, TB));
    plan.hosts[0].drives = Some(8);
    for (witness, expected) in [(Witness::Disk, 0), (Witness::Cloud, 1)] {
        plan.policy.witness = Some(witness);
        assert_eq!(first_pool(&plan).tolerated_failures(), Some(expected), "{witness:?}");
    }
}
