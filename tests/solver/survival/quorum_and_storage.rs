//! Quorum and storage on small mixed clusters. Each failure is compared with a vote-by-vote count
//! and with every distribution of the data.

use headroom_model::model::{
    FailureOrder, FailureUnit, HostState, Plan, PlatformId, Protection, QuorumRule, StorageKind,
    Witness, WitnessPlace,
};
use headroom_solver::cluster::HostIndex;
use headroom_solver::survival::{Health, QuorumAndStorage};
use headroom_solver::validate::check;

use super::storage::oracle_is_available;
use test_support::oracle::{Random, case_count, failure_combinations};
use test_support::quorum_oracle::{failure_units, keeps_quorum};
use test_support::sites::sites;

/// Two or three small sites with a random quorum rule, witness, host states and storage.
fn random_plan(random: &mut Random) -> Plan {
    let sizes: Vec<usize> =
        (0..2 + random.below(2)).map(|_| 1 + random.below(2) as usize).collect();
    let mut plan = sites(PlatformId::HyperV2022, &sizes);
    let policy = &mut plan.policy;
    policy.quorum = Some(match random.below(6) {
        5 => QuorumRule::DiskOnly,
        0 => QuorumRule::Majority,
        1 => QuorumRule::DynamicWithPool,
        2 => QuorumRule::NotNeeded,
        _ => QuorumRule::Dynamic,
    });
    policy.witness = Some(match random.below(4) {
        0 => Witness::None,
        1 => Witness::FileShare,
        2 => Witness::QuorumDevice,
        _ => Witness::Cloud,
    });
    let host = random.below(plan.hosts.len() as u64) as usize;
    plan.policy.witness_place = match random.below(5) {
        0 => None,
        1 => Some(WitnessPlace::Elsewhere),
        2 => Some(WitnessPlace::FaultDomain(plan.hosts[host].name.clone())),
        _ => Some(WitnessPlace::FaultDomain("site0".to_owned())),
    };
    let policy = &mut plan.policy;
    if random.chance(50) {
        policy.failure_unit = Some(FailureUnit::Host);
    }
    if random.chance(40) {
        policy.failure_order = Some(FailureOrder::OneAfterAnother);
    }
    if random.chance(25) {
        let drained = random.below(plan.hosts.len() as u64) as usize;
        plan.hosts[drained].state = HostState::Maintenance;
    }
    let offline_mode = random.below(6);
    for host in &mut plan.hosts {
        // Mode 0 takes a whole site offline, and mode 1 random hosts.
        let is_in_first_site = host.fault_domain.as_deref() == Some("site0");
        if (offline_mode == 0 && is_in_first_site) || (offline_mode == 1 && random.chance(30)) {
            host.state = HostState::Offline;
        }
    }
    if random.chance(70) {
        plan.storage.kind = Some(StorageKind::Replicated);
        plan.storage.protection = Some(match random.below(2) {
            0 => Protection::TwoCopies,
            _ => Protection::ThreeCopies,
        });
        if random.chance(30) {
            // A compute-only host.
            let diskless = random.below(plan.hosts.len() as u64) as usize;
            plan.hosts[diskless].drives = Some(0);
        }
    }
    plan
}

#[test]
fn quorum_and_storage_match_brute_force() {
    let mut lost_quorum_cases = 0;
    for seed in test_support::oracle::rotating(case_count(6_000)) {
        let plan = random_plan(&mut Random::new(seed));
        let Some(cluster) = check(&plan).cluster else {
            continue;
        };
        let quorum_and_storage = QuorumAndStorage::from_cluster(&cluster);
        // Hosts in maintenance fail, too.
        let voting_units = failure_units(&plan);
        // The seed's bits select about one in eight hosts to be down already.
        let is_down = |host: &usize| seed >> (host % 8) & 7 == 7;
        let down: Vec<usize> = voting_units.iter().flatten().copied().filter(is_down).collect();
        let host_indices = |hosts: &[usize]| {
            hosts.iter().map(|index| HostIndex(*index as u32)).collect::<Vec<_>>()
        };
        let is_sequential = cluster.failure_order == FailureOrder::OneAfterAnother;
        for failures in 0..voting_units.len() as u32 {
            let failure_sets = failure_combinations(&voting_units, failures);
            let health = quorum_and_storage.after(failures);
            let has_quorum = failure_sets.iter().all(|failed| keeps_quorum(&plan, &[], failed));
            assert_eq!(
                health.votes == Health::Kept,
                has_quorum,
                "seed {seed}: {failures} failures, {:?}",
                cluster.voters
            );
            lost_quorum_cases += u32::from(!has_quorum);
            if !is_sequential && quorum_and_storage.quorum.counts_votes() {
                let are_up = |failed: &&Vec<Vec<usize>>| {
                    !failed.concat().iter().any(|index| down.contains(index))
                };
                for failed in failure_sets.iter().filter(are_up) {
                    let health = quorum_and_storage
                        .after_failure_of(&host_indices(&down), &host_indices(&failed.concat()));
                    let has_survivor =
                        failed.concat().len() + down.len() < voting_units.concat().len();
                    assert_eq!(
                        health.votes == Health::Kept,
                        has_survivor && keeps_quorum(&plan, &down, failed),
                        "seed {seed}: {failed:?} while {down:?} are out, {:?}",
                        cluster.voters
                    );
                }
            }
            // Skip offline hosts, whose data may have been rebuilt. Other tests cover that.
            let are_all_up = plan.hosts.iter().all(|host| host.state != HostState::Offline);
            let storage = quorum_and_storage.data.as_ref().map(|storage| &storage.pools[0]);
            if let Some(pool) = storage.filter(|_| !is_sequential && are_all_up) {
                let failure_sets = failure_combinations(&pool.storage.units, failures);
                let is_available = failure_sets.iter().all(|failed| {
                    let holders = pool.storage.holders.iter().enumerate();
                    let failed_holders =
                        holders.filter(|(_, holder)| failed.concat().contains(&holder.host));
                    let missing: Vec<usize> = failed_holders.map(|(index, _)| index).collect();
                    oracle_is_available(pool, &missing)
                        && missing.len() < pool.storage.holders.len()
                });
                assert_eq!(health.data == Health::Kept, is_available, "seed {seed}: {failures}");
            }
        }
    }
    assert!(lost_quorum_cases > 100, "{lost_quorum_cases}");
}
