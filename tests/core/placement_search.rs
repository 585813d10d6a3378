//! Compares the placement search with all placements of small clusters, judged by the verdict.
//!
//! `HEADROOM_ORACLE_FIRST` sets the first seed, and `HEADROOM_ORACLE_CASES` the number of clusters.

use headroom_analysis::advice::change::placed;
use headroom_analysis::analysis::Analysis;
use headroom_assess::assess::assess_checks;
use headroom_model::model::{Plan, VmGroup};
use headroom_model::settings::Effort;
use headroom_model::units::Memory;
use test_support::clusters::typical_plan;
use test_support::oracle::{Random, cases};

/// Three or four hosts of up to two sizes, and five to eight VMs without hosts.
fn small_plan(seed: u64) -> Plan {
    let (mut plan, mut random) = (typical_plan(seed), Random::new(seed + 1).fork());
    plan.hosts.truncate(3 + random.below(2) as usize);
    for host in &mut plan.hosts {
        host.memory = Memory::from_gib(if random.chance(25) { 160 } else { 112 });
    }
    let count = 5 + random.below(7 - plan.hosts.len() as u64);
    let new_vm = |index| {
        VmGroup::new(
            &format!("vm{index}"),
            Memory::from_gib([8, 12, 16, 24, 32, 48, 64][random.below(7) as usize]),
            2,
        )
    };
    plan.vms = (0..count).map(new_vm).collect();
    if random.chance(25) {
        plan.policy.anti_affinity_is_hard = Some(true);
        for vm in &mut plan.vms[..2] {
            vm.anti_affinity = Some("pair".to_owned());
        }
    }
    plan
}

fn passes(plan: &Plan) -> bool {
    assess_checks(plan, Effort::THOROUGH)
        .is_ok_and(|assessment| assessment.summary().status.recovers())
}

fn uses_all_hosts(plan: &Plan) -> bool {
    plan.hosts.iter().all(|host| plan.vms.iter().any(|vm| vm.current_hosts[0] == host.name))
}

fn all_placements(plan: &Plan) -> impl Iterator<Item = Plan> {
    let hosts = plan.hosts.len();
    (0..hosts.pow(plan.vms.len() as u32)).map(move |mut digits| {
        let mut plan = plan.clone();
        for vm in &mut plan.vms {
            vm.current_hosts = vec![format!("h{}", digits % hosts)];
            digits /= hosts;
        }
        plan
    })
}

/// The seeds for which the search by moves misses the passing placement.
const MISSED_BY_MOVES: [u64; 1] = [80];

#[test]
fn finds_a_passing_placement_where_the_even_spread_fails() {
    let range = cases(24);
    let mut clusters = 0;
    for seed in range.start.. {
        let plan = small_plan(seed);
        let spread = assess_checks(&plan, Effort::THOROUGH).unwrap();
        let analysis = Analysis::new(&plan, Effort::THOROUGH);
        // The capacity solver's refutations have an oracle of their own.
        if passes(&plan)
            || analysis.overview().unwrap().capacity_evidence().refuted().is_some()
            || !all_placements(&plan).any(|plan| passes(&plan))
        {
            continue;
        }
        let starts = [plan.clone(), placed(&plan, &spread.cluster, &spread.placement)];
        for (start, is_by_moves) in starts.iter().zip([false, true]) {
            let analysis = Analysis::new(start, Effort::THOROUGH);
            let change = analysis.overview().unwrap().placement();
            let Some(proposed) =
                change.ok().map(|change| change.plan()).filter(|plan| passes(plan))
            else {
                assert!(
                    is_by_moves && MISSED_BY_MOVES.contains(&seed),
                    "seed {seed}: no placement"
                );
                continue;
            };
            assert!(
                uses_all_hosts(proposed)
                    || !all_placements(&plan).filter(uses_all_hosts).any(|plan| passes(&plan)),
                "seed {seed}: a host is needlessly empty"
            );
        }
        clusters += 1;
        if clusters == range.end - range.start {
            break;
        }
    }
}

#[test]
fn no_host_is_emptied_for_one_more_vm() {
    for seed in [100_102, 100_278, 100_486, 100_507] {
        let plan = small_plan(seed);
        let analysis = Analysis::new(&plan, Effort::THOROUGH);
        let proposed = analysis.overview().unwrap().placement().unwrap().plan();
        assert!(passes(proposed) && uses_all_hosts(proposed), "seed {seed}");
    }
}
