//! Assessments of small clusters whose results can be calculated by hand.

use headroom_assess::assess::Basis;
use headroom_document::document;
use headroom_model::model::{HostState, Plan};
use headroom_model::settings::Effort;
use headroom_solver::audit;
use headroom_solver::placement::Answer;
use headroom_solver::survival::Verdict;
use test_support::full::assess_fully;
use test_support::replay::{self, Check};

use test_support::simple::simple_plan;

/// h0 is full with VMs of 4, 3 and 2 GiB. h1 has 5 GiB free, and h2 has 4. Greedy rules find no
/// restart plan, but 4 → h2 and 3 + 2 → h1 works.
#[test]
fn finds_restart_plan_that_greedy_packing_misses() {
    let plan = simple_plan(&[9, 9, 9], &[(4, 0), (3, 0), (2, 0), (4, 1), (5, 2)]);
    let assessment = assess_fully(&plan, Effort::THOROUGH).assessment.unwrap();
    assert_eq!(assessment.basis, Basis::Given);
    let outcome = assessment.fail(&[headroom_solver::cluster::HostIndex(0)], Effort::THOROUGH);
    assert_eq!(outcome.verdict, Verdict::Survives);
    let violations = audit::outcome(&assessment.cluster, &assessment.placement, outcome.claimed());
    assert_eq!(violations, []);
}

/// 40% of the total memory is free, yet no VM fits on any other host.
#[test]
fn fragmented_free_capacity_tolerates_no_failure() {
    let plan = simple_plan(&[10; 4], &[(6, 0), (6, 1), (6, 2), (6, 3)]);
    let assessment = assess_fully(&plan, Effort::THOROUGH).assessment.unwrap();
    assert_eq!(assessment.tolerated(), Some(0));
    assert_eq!(assessment.levels[1].failed, 4);
    let Answer::Impossible(refutation) = &assessment.best_placement.planned else {
        panic!("{:?}", assessment.best_placement.planned);
    };
    assert_eq!(replay::refutation(&assessment.cluster, 0, refutation), Check::Holds);
}

/// Ganeti's test `shared-n1-failure` with one node offline. Nodes A to D have 4096 MiB each. C runs
/// one instance of 3000 MiB, and the others run three of 1000 MiB.
fn plan_with_offline_node(node: usize) -> Plan {
    let text = include_str!("../../../tests/scenarios/ganeti-shared-n1-failure/plan.json");
    let mut plan = document::decode(text).unwrap();
    plan.hosts[node].state = HostState::Maintenance;
    plan.policy.tolerate = Some(0);
    plan
}

/// As with `hbal -O nodeA`, nodes B, C and D each have 1096 MiB free and take one instance.
#[test]
fn offline_node_is_drained() {
    let assessment = assess_fully(&plan_with_offline_node(0), Effort::THOROUGH).assessment.unwrap();
    assert_eq!(assessment.basis, Basis::Completed(3));
    let mut instances = [0; 4];
    for unit in assessment.cluster.unit_indices() {
        let host = assessment.placement.host_of(unit).unwrap();
        instances[host.0 as usize] += 1;
    }
    assert_eq!(instances, [0, 4, 2, 4]);
}

/// `hbal -O nodeC` finds no solution, because 3000 MiB do not fit into 1096. Moving two other
/// instances gives 3000 + 1000, 4 × 1000 and 4 × 1000 MiB on the three nodes.
#[test]
fn draining_large_instance_requires_moving_others() {
    let assessment = assess_fully(&plan_with_offline_node(2), Effort::THOROUGH).assessment.unwrap();
    assert_eq!(assessment.levels[0].verdict, Verdict::Fails);
    let worst = assessment.levels[0].worst.as_ref().unwrap();
    assert_eq!(worst.left_over.len(), 1);
    assert_eq!(assessment.cluster.unit_name(worst.left_over[0]), "c");
    assert!(matches!(assessment.best_placement.planned, Answer::Placed(_)));
}

/// v0 (10 GiB, on h0) and v1 must share a host, but v1 is on a host in maintenance. With 4 GiB, v1
/// joins v0. With 8 GiB it does not fit, so it goes to h2 and the group stays split.
#[test]
fn drained_vm_joins_its_affinity_group_if_it_fits() {
    for (gib, host) in [(4, 0), (8, 2)] {
        let mut plan = simple_plan(&[16; 3], &[(10, 0), (gib, 1)]);
        plan.hosts[1].state = HostState::Maintenance;
        for vm in &mut plan.vms {
            vm.affinity = Some("together".to_owned());
        }
        let assessment = assess_fully(&plan, Effort::THOROUGH).assessment.unwrap();
        let homes: Vec<Option<u32>> =
            assessment.placement.0.iter().map(|host| Some((*host)?.0)).collect();
        assert_eq!(homes, [Some(0), Some(host)], "{gib} GiB");
        assert_eq!(assessment.levels[0].verdict, Verdict::Survives);
        assert!(assessment.cluster.breaks_rules());
    }
}
