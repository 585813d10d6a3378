//! The Pacemaker simulation against `crm_simulate`. `HEADROOM_PACEMAKER_CASES` sets the number of
//! clusters.

use std::collections::BTreeMap;

use headroom_assess::scheduler::{Evidence, RestartState};
use headroom_model::model::{Plan, Scheduler};
use headroom_model::units::CpuRatio;
use headroom_solver::cluster::HostIndex;
use test_support::pacemaker::{Mix, cib, cib_with_directions, crm_simulate, random_plan, run};

use super::Case;

const STRATEGIES: [Scheduler; 4] = [
    Scheduler::PacemakerDefault,
    Scheduler::PacemakerBalanced,
    Scheduler::PacemakerUtilization,
    Scheduler::PacemakerMinimal,
];

fn requested_clusters() -> Option<u64> {
    std::env::var("HEADROOM_PACEMAKER_CASES").ok()?.parse().ok()
}

/// A random plan. Consecutive seeds cycle through the strategies, and then through the feature bit
/// masks.
fn plan(seed: u64) -> Plan {
    let features = [0b00011, 0, 0b11101, 0b00001, 0b00010, 0b01111, 0b10000, 0b01000];
    let has_feature = |bit: u32| (features[(seed / 4 % 8) as usize] >> bit) & 1 == 1;
    let mix = Mix {
        priorities: has_feature(0),
        anti_affinity: has_feature(1),
        affinity: has_feature(2),
        preferences: has_feature(3),
    };
    let mut plan = random_plan(seed, mix);
    plan.policy.scheduler = Some(STRATEGIES[(seed % 4) as usize]);
    plan.policy.vcpus_per_core = has_feature(4).then(|| CpuRatio::from_thousandths(1000));
    plan
}

/// The predicted host of every VM after these hosts fail, or `None` for a VM that stays down.
fn predicted(plan: &Plan, case: &Case, failed: &[u32]) -> BTreeMap<String, Option<String>> {
    let homes = plan.vms.iter();
    let homes = homes.map(|vm| (vm.name.clone(), vm.current_hosts.first().cloned()));
    homes.chain(case.outcome(failed)).collect()
}

#[test]
fn every_predicted_host_matches_crm_simulate() {
    // Other versions weigh colocations differently, so the test falls back to recorded results.
    let is_installed = run(&["--version"], "").is_some_and(|version| version.contains("2.1.5"));
    let mut recorded = include_str!("pacemaker-2.1.5.txt").lines();
    let mut recording = String::new();
    let (mut failures, mut with_down_vm, mut inexact) = (0, 0, 0);
    let mut mismatches = Vec::new();
    for seed in 0..requested_clusters().unwrap_or(12) {
        let plan = plan(seed);
        let cib = cib(&plan);
        let case = Case::new(&plan);
        let hosts = plan.hosts.len() as u32;
        let mut failure_sets: Vec<Vec<u32>> = vec![vec![0, hosts - 1]];
        failure_sets.extend((0..requested_clusters().map_or(2, |_| hosts)).map(|host| vec![host]));
        for failed in failure_sets {
            let names: Vec<&str> =
                failed.iter().map(|host| plan.hosts[*host as usize].name.as_str()).collect();
            let actual = if is_installed {
                crm_simulate(&cib, &names).unwrap()
            } else {
                let pairs = recorded
                    .next()
                    .unwrap()
                    .split_whitespace()
                    .map(|pair| pair.split_once('=').unwrap());
                pairs
                    .map(|(vm, host)| (vm.to_owned(), (!host.is_empty()).then(|| host.to_owned())))
                    .collect()
            };
            let pairs = actual
                .iter()
                .map(|(vm, host)| format!("{vm}={}", host.as_deref().unwrap_or_default()));
            recording += &(pairs.collect::<Vec<_>>().join(" ") + "\n");
            failures += 1;
            with_down_vm += u32::from(actual.values().any(Option::is_none));
            if actual == predicted(&plan, &case, &failed) {
                continue;
            }
            let failed: Vec<HostIndex> = failed.into_iter().map(HostIndex).collect();
            if case.simulator.predict(&case.cluster, &case.placement, &failed).is_exact {
                mismatches.push((seed, names.join("+")));
            } else {
                inexact += 1;
                let check =
                    case.simulator.check_up_to(&case.cluster, &case.placement, failed.len() as u32);
                assert_ne!(check.state, RestartState::Pass, "seed {seed}");
            }
        }
    }
    println!(
        "{failures} failures, {with_down_vm} leave a VM down, {inexact} differ and are marked inexact"
    );
    if requested_clusters().is_none()
        && std::env::var("HEADROOM_BLESS").is_ok_and(|value| value == "1")
    {
        std::fs::write("tests/assess/scheduler/pacemaker-2.1.5.txt", recording).unwrap();
    } else if requested_clusters().is_none() {
        assert!(
            recording == include_str!("pacemaker-2.1.5.txt"),
            "HEADROOM_BLESS=1 updates the recording"
        );
    }
    assert_eq!(mismatches, []);
    assert!(with_down_vm > 0);
}

/// A plan does not specify which VM of a rule is colocated with which.
#[test]
fn a_pass_holds_for_other_directions_of_the_colocations() {
    let mut passes = 0;
    for seed in 0.. {
        let mix = Mix { anti_affinity: true, priorities: seed % 2 == 0, ..Mix::default() };
        let mut plan = random_plan(seed, mix);
        plan.policy.scheduler = Some(STRATEGIES[1 + (seed % 3) as usize]);
        if Case::new(&plan).check().evidence != Evidence::Simulation {
            continue;
        }
        let cib = cib_with_directions(&plan, seed / 2 + 1);
        for host in &plan.hosts {
            let Some(actual) = crm_simulate(&cib, &[&host.name]) else {
                return;
            };
            assert!(actual.values().all(Option::is_some), "seed {seed}, {}", host.name);
        }
        passes += 1;
        if passes > requested_clusters().unwrap_or(40) / 10 {
            return;
        }
    }
}
