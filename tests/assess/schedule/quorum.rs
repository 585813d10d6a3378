//! Maintenance windows in clusters with quorum, and waves that shut down no VMs.
//!
//! The expected values follow from the majority rule that more than n / 2 of n votes must remain.

use headroom_assess::assess::Assessment;
use headroom_assess::migration::schedule::{
    MoveKind, QuorumOrStorageRisk, RollingUpdate, Wave, WaveObstacle,
};
use headroom_model::model::{
    FailureUnit, HostState, Plan, PlatformId, QuorumRule, Shed, Witness, WitnessPlace,
};
use headroom_solver::survival::Cause;
use test_support::replay::rolling_update::{WaveClaim, false_claims};

use super::{assessment, drain, schedule_update};
use test_support::simple::simple_plan;

/// Large hosts and two small VMs, so that capacity never limits a wave.
fn lightly_loaded(platform: PlatformId, hosts: usize) -> Plan {
    let mut plan = simple_plan(&vec![64; hosts], &[(1, 0), (1, 1)]);
    plan.platform = platform;
    plan
}

/// The update's claims about quorum and failure tolerance in each wave, as input for the checker.
pub(crate) fn wave_claims(update: &RollingUpdate) -> Vec<WaveClaim> {
    let per_wave = update.waves.iter().enumerate().map(|(index, wave)| WaveClaim {
        wave: index as u32,
        keeps_quorum: wave.doubt
            != Some(WaveObstacle::Ground(Cause::Votes, QuorumOrStorageRisk::Stops)),
        tolerated_failures: wave.tolerates.filter(|_| wave.down.is_empty()),
    });
    per_wave.collect()
}

/// Assesses the plan, schedules its rolling update, and asserts that the checker accepts its
/// claims.
#[track_caller]
fn checked_update(plan: &Plan) -> (Assessment, RollingUpdate) {
    let assessment = assessment(plan);
    let update = schedule_update(plan, &assessment);
    let (cluster, placement) = (&assessment.cluster, &assessment.placement);
    let rejected = false_claims(cluster, placement, &update.schedule, &wave_claims(&update));
    assert!(rejected.is_empty(), "{rejected:?}");
    (assessment.assessment, update)
}

/// Asserts the update's wave size, and the number of failures that it tolerates throughout.
#[track_caller]
fn assert_waves(plan: &Plan, wave_size: u32, tolerates: Option<u32>) -> RollingUpdate {
    let (_, update) = checked_update(plan);
    assert_eq!((update.hosts_at_once, update.tolerates()), (wave_size, tolerates));
    update
}

#[test]
fn waves_leave_enough_votes_for_one_failure() {
    // Five votes need three, which allows one patched and one failed host. Six need four, and eight
    // need five.
    for (hosts, wave_size) in [(5, 1), (6, 1), (7, 2), (8, 2), (9, 3)] {
        let update = assert_waves(&lightly_loaded(PlatformId::Proxmox, hosts), wave_size, Some(1));
        assert!(update.is_proved());
        let waves = (hosts as u32).div_ceil(wave_size) as usize;
        assert_eq!(update.waves.len(), waves, "{hosts} hosts");
    }
}

#[test]
fn claims_no_failure_tolerance_if_quorum_would_be_lost() {
    // Three votes need two, and four need three, so no host may fail while one is patched.
    for hosts in [3, 4] {
        let update = assert_waves(&lightly_loaded(PlatformId::Proxmox, hosts), 1, Some(0));
        let expected =
            Some(WaveObstacle::Ground(Cause::Votes, QuorumOrStorageRisk::NoFurtherFailure));
        assert!(update.waves.iter().all(|wave| wave.doubt == expected));
    }
    // The pool of three hosts and a witness has four votes, of which three must be left.
    let mut pool = lightly_loaded(PlatformId::AzureLocal, 3);
    pool.policy.witness = Some(Witness::Cloud);
    assert_waves(&pool, 1, Some(0));
    // Without a pool, dynamic quorum reassigns the votes to the two remaining hosts and the
    // witness.
    let cluster = lightly_loaded(PlatformId::HyperV2022, 3);
    assert!(assert_waves(&cluster, 1, Some(1)).is_proved());
}

#[test]
fn a_quorum_device_allows_larger_waves() {
    // Four hosts and a device have five votes and need three, which allows one patched and one
    // failed host.
    let mut plan = lightly_loaded(PlatformId::Proxmox, 4);
    plan.policy.witness = Some(Witness::QuorumDevice);
    assert_waves(&plan, 1, Some(1));
    // Five hosts and a device with four votes have nine, and need five.
    let mut plan = lightly_loaded(PlatformId::Proxmox, 5);
    plan.policy.witness = Some(Witness::QuorumDevice);
    assert_waves(&plan, 3, Some(1));
}

#[test]
fn keeps_failover_capacity_even_if_quorum_would_be_lost() {
    // Two sites have three 64 GiB hosts each, and the 110 GiB of VMs need two hosts. The witness
    // location is unspecified, so quorum survives no site failure. Capacity does survive one if at
    // most one host of the other site is down. Each wave therefore takes one host from each site.
    let vms: Vec<(u64, usize)> = (0..6).map(|host| (18, host)).collect();
    let mut plan = simple_plan(&[64; 6], &[vec![(1, 0), (1, 1)], vms].concat());
    plan.policy.failure_unit = Some(FailureUnit::FaultDomain);
    plan.policy.witness = Some(Witness::Disk);
    for (host, site) in plan.hosts.iter_mut().zip(["a", "a", "a", "b", "b", "b"]) {
        host.fault_domain = Some(site.to_owned());
    }
    let update = assert_waves(&plan, 2, Some(0));
    assert_eq!(update.waves.len(), 3);
    // A witness in a third site does not help. While only one host of a wave is down, five hosts
    // vote and the disk does not, so a site of three would take the majority with it.
    plan.policy.witness_place = Some(WitnessPlace::Elsewhere);
    assert_waves(&plan, 2, Some(0));
    // A static majority survives a site failure during a patch only if sites are small. Here four
    // of seven votes are needed, and five are outside any one site.
    let mut three_sites = plan.clone();
    three_sites.policy.quorum = Some(QuorumRule::Majority);
    for (host, site) in three_sites.hosts.iter_mut().zip(["a", "a", "b", "b", "c", "c"]) {
        host.fault_domain = Some(site.to_owned());
    }
    assert!(assert_waves(&three_sites, 1, Some(1)).is_proved());
}

#[test]
fn reports_a_cluster_that_stops_while_one_host_is_patched() {
    let plan = lightly_loaded(PlatformId::Proxmox, 2);
    let update = assert_waves(&plan, 1, None);
    let stops = Some(WaveObstacle::Ground(Cause::Votes, QuorumOrStorageRisk::Stops));
    assert!(update.waves.iter().all(|wave| wave.doubt == stops));
    let assessment = assessment(&plan);
    assert_eq!(drain(&plan, &assessment, 0).wave.doubt, stops);
}

#[test]
fn dynamic_quorum_reassigns_votes_after_a_planned_shutdown() {
    // Without a witness two hosts are left in the end, one of which has the only vote.
    let mut plan = lightly_loaded(PlatformId::HyperV2022, 4);
    plan.policy.witness = Some(Witness::None);
    assert_waves(&plan, 1, Some(1));
    plan.policy.tolerate = Some(0);
    let (_, update) = checked_update(&plan);
    assert_eq!((update.waves.len(), update.is_proved()), (2, true));
}

#[test]
fn only_capacity_limits_waves_if_hosts_do_not_vote() {
    let vsphere = lightly_loaded(PlatformId::Vsphere8, 5);
    assert_waves(&vsphere, 3, Some(1));
    let mut disk_only = lightly_loaded(PlatformId::HyperV2008R2, 5);
    disk_only.policy.quorum = Some(QuorumRule::DiskOnly);
    assert_waves(&disk_only, 3, Some(1));
}

#[test]
fn quorum_caps_the_requested_wave_size() {
    let mut plan = lightly_loaded(PlatformId::Proxmox, 5);
    plan.operations.hosts_at_once = Some(4);
    // Three of five votes are needed, so two hosts can be patched together, with no failure
    // tolerated.
    assert_waves(&plan, 2, Some(0));
}

#[test]
fn hosts_in_maintenance_vote_and_offline_hosts_do_not() {
    let mut plan = lightly_loaded(PlatformId::Proxmox, 5);
    plan.hosts[4].state = HostState::Maintenance;
    assert_waves(&plan, 1, Some(1));
    // One vote is already missing, so no host may fail while another is patched.
    plan.hosts[4].state = HostState::Offline;
    assert_waves(&plan, 1, Some(0));
    // Dynamic quorum has reassigned the votes to four hosts and a disk.
    plan.platform = PlatformId::HyperV2022;
    assert_waves(&plan, 2, Some(1));
}

/// Pairs of hosts. Each host runs one VM that is restricted to its pair.
fn paired_hosts(pair_count: usize) -> Plan {
    let hosts = 2 * pair_count;
    let vms: Vec<(u64, usize)> = (0..hosts).map(|host| (1, host)).collect();
    let mut plan = simple_plan(&vec![32; hosts], &vms);
    plan.platform = PlatformId::Ganeti;
    for (index, vm) in plan.vms.iter_mut().enumerate() {
        let first = index / 2 * 2;
        vm.possible_owners = vec![format!("h{first}"), format!("h{}", first + 1)];
    }
    plan
}

fn shutdown_count(update: &RollingUpdate) -> usize {
    let steps = update.schedule.steps.iter();
    steps.filter(|step| matches!(step.way, MoveKind::ShutDown(_))).count()
}

#[test]
fn waves_avoid_unnecessary_shutdowns() {
    // Patching a pair together would strand its VMs. Taking one host of each pair needs two waves
    // for any number of pairs.
    for (pair_count, tolerate) in [(2, 0), (2, 1), (3, 1), (4, 0), (8, 1)] {
        let mut plan = paired_hosts(pair_count);
        plan.policy.tolerate = Some(tolerate);
        let (_, update) = checked_update(&plan);
        assert_eq!((update.waves.len(), shutdown_count(&update)), (2, 0), "{pair_count}");
        plan.operations.hosts_at_once = Some(2);
        let (_, update) = checked_update(&plan);
        assert_eq!((update.waves.len(), shutdown_count(&update)), (pair_count, 0));
    }
}

#[test]
fn finds_the_fewest_waves_if_adjacent_hosts_cannot_share_one() {
    // Ten 4 GiB VMs fit on a large and a small host, but not on two small ones. The two large hosts
    // are adjacent in the plan, and must be in different waves.
    let homes = [0, 0, 0, 0, 1, 1, 1, 1, 2, 3];
    let mut plan = simple_plan(&[32, 32, 16, 16], &homes.map(|home| (4, home)));
    plan.platform = PlatformId::Vsphere8;
    plan.policy.tolerate = Some(0);
    let (_, update) = checked_update(&plan);
    assert!(update.is_proved());
    assert_eq!((update.waves.len(), shutdown_count(&update)), (2, 0));
    let large_hosts = |wave: &Wave| wave.hosts.iter().filter(|host| host.0 < 2).count();
    assert!(update.waves.iter().all(|wave| large_hosts(wave) == 1));
}

/// The failure of the last running host is never tolerated, even if the policy lets every VM stay
/// down.
#[test]
fn the_last_host_may_not_fail() {
    let mut plan = lightly_loaded(PlatformId::HyperV2022, 2);
    plan.policy.shed = Some(Shed::LowAndMedium);
    let update = assert_waves(&plan, 1, Some(0));
    assert!(!update.is_proved());
}

/// Three sites have six votes and need four. No site may fail while even one host is patched, but a
/// single host may. Waves of two hosts would give that up, so they have one.
#[test]
fn waves_allow_for_a_host_failure_if_the_failure_unit_is_a_site() {
    let mut plan = lightly_loaded(PlatformId::Proxmox, 6);
    plan.policy.failure_unit = Some(FailureUnit::Site);
    for (index, host) in plan.hosts.iter_mut().enumerate() {
        host.site = Some(format!("site{}", index / 2));
    }
    assert_waves(&plan, 1, Some(0));
    // Three sites of three hosts have nine votes and need five. One patched host and one failed
    // site leave five.
    let mut plan = lightly_loaded(PlatformId::Proxmox, 9);
    plan.policy.failure_unit = Some(FailureUnit::Site);
    for (index, host) in plan.hosts.iter_mut().enumerate() {
        host.site = Some(format!("site{}", index / 3));
    }
    assert_waves(&plan, 1, Some(1));
}
