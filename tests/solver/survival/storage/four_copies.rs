//! Four copies on vSAN, and the space used by unsupported protections.

use headroom_model::model::{
    FailureUnit, Plan, PlatformId, Protection, StorageKind, Witness, WitnessPlace,
};
use headroom_model::units::{DiskSpace, Percent};
use headroom_solver::cluster::HostIndex;
use headroom_solver::survival::Health;
use headroom_solver::validate::check;

use super::{TB, first_pool, storage_plan};
use test_support::simple::assessment;
use test_support::sites::{in_site, sites};

/// Two sites whose hosts have 10 TB each.
fn stretched(sizes: [usize; 2]) -> Plan {
    let mut plan = sites(PlatformId::Vsphere8, &sizes);
    plan.storage =
        storage_plan(StorageKind::VsanOriginal, Protection::FourCopies, 2, (5, 2 * TB)).storage;
    plan.storage.apart = Some(FailureUnit::FaultDomain);
    plan.storage.fill = Some(Percent::HUNDRED);
    plan.policy.witness_place = Some(WitnessPlace::Elsewhere);
    plan
}

fn warns(plan: &Plan, code: u16) -> bool {
    check(plan).problems.iter().any(|problem| problem.code.0 == code)
}

#[test]
fn a_mirror_in_each_site_takes_four_times_the_space() {
    let mut plan = stretched([3, 3]);
    assert!(!warns(&plan, 1044) && !warns(&plan, 1045));
    assert_eq!(first_pool(&plan).usable(0), Some(DiskSpace::from_gigabytes(15 * TB)));
    assert_eq!(assessment(&plan).tolerated(), Some(1));
    plan.vms[0].disk = Some(DiskSpace::from_gigabytes(16 * TB));
    assert!(warns(&plan, 1047));
    plan.vms[0].disk_used = plan.vms[0].disk;
    assert_eq!(assessment(&plan).tolerated(), None);
    // The express architecture takes 13.1 % more.
    plan.storage.kind = Some(StorageKind::VsanExpress);
    let usable = first_pool(&plan).usable(0).unwrap();
    assert_eq!(usable.bytes() / 1_000_000_000, 13_262);
}

#[test]
fn surviving_site_failure_needs_witness_in_third_site() {
    let mut plan = stretched([4, 3]);
    plan.policy.witness_place = None;
    assert_eq!(first_pool(&plan).survives(&[], 1), Health::IfElsewhere);
    plan.policy.witness_place = in_site(1);
    assert_eq!(first_pool(&plan).survives(&[], 1), Health::Lost);
    plan.policy.witness_place = Some(WitnessPlace::Elsewhere);
    plan.policy.witness = Some(Witness::None);
    assert_eq!(first_pool(&plan).survives(&[], 1), Health::Lost);
}

/// Each site has three components with one vote each, two of them copies, and the witness has three votes. An
/// object needs five of the nine votes and one copy.
#[test]
fn a_stretched_mirror_agrees_with_a_count_of_its_votes() {
    for witness_host in [None, Some(0)] {
        let mut plan = stretched([4, 3]);
        plan.policy.failure_unit = Some(FailureUnit::Host);
        if let Some(host) = witness_host {
            plan.policy.witness_place = Some(WitnessPlace::FaultDomain(format!("h{host}")));
        }
        let pool = first_pool(&plan);
        let mut available_by_count = [true; 7];
        // Each bit is a failed host. The low four bits are the first site.
        for set in 0u32..(1 << 7) - 1 {
            let failed: Vec<HostIndex> =
                (0..7).filter(|index| set >> index & 1 == 1).map(HostIndex).collect();
            let failed_per_site = [set & 0b1111, set >> 4].map(u32::count_ones);
            let has_witness = witness_host.is_none_or(|host| !failed.contains(&HostIndex(host)));
            let votes = 6 - failed_per_site[0].min(3) - failed_per_site[1].min(3)
                + 3 * u32::from(has_witness);
            let is_available = votes >= 5 && failed_per_site.iter().any(|hosts| *hosts < 2);
            assert_eq!(
                pool.after_failure_of(&[], &failed) == Health::Kept,
                is_available,
                "{failed:?}"
            );
            available_by_count[failed.len()] &= is_available;
        }
        for (failures, is_available) in (0..).zip(available_by_count) {
            assert_eq!(pool.survives(&[], failures) == Health::Kept, is_available, "{failures}");
        }
    }
}

#[test]
fn a_site_needs_a_fourth_host_to_rebuild_its_mirror() {
    let after_a_failure = |sizes| {
        let mut plan = stretched(sizes);
        plan.policy.failure_unit = Some(FailureUnit::Host);
        first_pool(&plan).usable(1)
    };
    assert_eq!(after_a_failure([3, 3]), None);
    assert_eq!(after_a_failure([4, 4]), Some(DiskSpace::from_gigabytes(15 * TB)));
}

#[test]
fn four_copies_on_seven_hosts_survive_three_failures() {
    let plan =
        |hosts| storage_plan(StorageKind::VsanOriginal, Protection::FourCopies, hosts, (4, TB));
    assert_eq!(first_pool(&plan(7)).tolerated_failures(), Some(3));
    assert!(!warns(&plan(7), 1044) && warns(&plan(6), 1044));
}

/// Six hosts have 84 TB together.
#[test]
fn an_unsupported_protection_takes_no_less_space_than_specified() {
    for (kind, protection, gigabytes) in [
        (StorageKind::Nutanix, Protection::FourCopies, 21 * TB),
        (StorageKind::VsanOriginal, Protection::FourCopies, 21 * TB),
        (StorageKind::Ceph, Protection::NestedMirror, 21 * TB),
        (StorageKind::Ceph, Protection::NestedParity, 33_600),
        // Parity would take less than the two copies that are assumed.
        (StorageKind::Replicated, Protection::SingleParity, 42 * TB),
    ] {
        let mut plan = storage_plan(kind, protection, 6, (7, 2 * TB));
        plan.storage.fill = Some(Percent::HUNDRED);
        assert!(warns(&plan, 1044), "{kind:?} {protection:?}");
        let pool = first_pool(&plan);
        let expected = DiskSpace::from_gigabytes(gigabytes);
        assert_eq!(pool.usable(0), Some(expected), "{kind:?} {protection:?}");
        assert_eq!(pool.tolerated_failures(), Some(1), "{kind:?} {protection:?}");
        let two_copies = pool.with_protection(Protection::TwoCopies).unwrap();
        assert_eq!(two_copies.usable(0), Some(DiskSpace::from_gigabytes(42 * TB)));
    }
}
