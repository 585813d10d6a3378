//! The three questions on small clusters whose answers are known by hand.

use headroom::assess::{Basis, assess};
use headroom::audit;
use headroom::format::document;
use headroom::model::{HostState, Plan};
use headroom::placement::Answer;
use headroom::settings::Effort;
use headroom::survival::Verdict;
use test_support::replay::{self, Check};

use test_support::plain::plain;

/// Policies, T13: F carries 4, 3, 2 and is full; X has 5 free, Y 4. Greedy rules find no
/// plan, but 4 → Y, 3 + 2 → X works.
#[test]
fn greedy_is_not_enough() {
    let plan = plain(&[9, 9, 9], &[(4, 0), (3, 0), (2, 0), (4, 1), (5, 2)]);
    let answers = assess(&plan, Effort::THOROUGH).answers.unwrap();
    assert_eq!(answers.basis, Basis::Given);
    let outcome = answers.fail(&[headroom::cluster::HostIndex(0)], Effort::THOROUGH);
    assert_eq!(outcome.verdict, Verdict::Survives);
    let violations = audit::outcome(&answers.cluster, &answers.placement, outcome.claimed());
    assert_eq!(violations, []);
}

/// Policies, T15: sums say 40 % is free, yet no VM fits anywhere else.
#[test]
fn sums_mislead() {
    let plan = plain(&[10; 4], &[(6, 0), (6, 1), (6, 2), (6, 3)]);
    let answers = assess(&plan, Effort::THOROUGH).answers.unwrap();
    assert_eq!(answers.tolerated(), Some(0));
    assert_eq!(answers.levels[1].failed, 4);
    let Answer::Impossible(why) = &answers.planned else {
        panic!("{:?}", answers.planned);
    };
    assert_eq!(replay::refutation(&answers.cluster, 0, why), Check::Holds);
}

/// Ganeti's test shared-n1-failure with a node offline: A to D of 4096 with 3 × 1000 each, but
/// 3000 on C.
fn offline(node: usize) -> Plan {
    let text = include_str!("../../../../../tests/scenarios/ganeti-shared-n1-failure/plan.json");
    let mut plan = document::decode(text).unwrap();
    plan.hosts[node].state = HostState::Maintenance;
    plan.policy.tolerate = Some(0);
    plan
}

/// Policies, T16: hbal -O nodeA: B, C and D have 1096 free each and take one instance each: 4,
/// 2 and 4.
#[test]
fn a_node_that_is_taken_offline_is_emptied() {
    let answers = assess(&offline(0), Effort::THOROUGH).answers.unwrap();
    assert_eq!(answers.basis, Basis::Completed(3));
    let mut instances = [0; 4];
    for unit in answers.cluster.unit_indices() {
        let host = answers.placement.host_of(unit).unwrap();
        instances[host.0 as usize] += 1;
    }
    assert_eq!(instances, [0, 4, 2, 4]);
}

/// Policies, T16: hbal -O nodeC finds no solution: 3000 fit into 1096 nowhere. They do once two
/// others have made room: 3000 + 1000, 4 × 1000 and 4 × 1000 are 4000 on each of three nodes.
#[test]
fn a_node_whose_instance_fits_nowhere_is_emptied_only_if_others_move() {
    let answers = assess(&offline(2), Effort::THOROUGH).answers.unwrap();
    assert_eq!(answers.levels[0].verdict, Verdict::Fails);
    let worst = answers.levels[0].worst.as_ref().unwrap();
    assert_eq!(worst.left_over.len(), 1);
    assert_eq!(answers.cluster.unit_name(worst.left_over[0]), "c");
    assert!(matches!(answers.planned, Answer::Placed(_)));
}

/// a (10) and b must share a host; b runs on one in maintenance still. With 4 GiB it joins a on h0 of 16,
/// with 8 it cannot: it goes to h2, as far from a as today.
#[test]
fn who_leaves_a_host_in_maintenance_joins_its_group_if_there_is_room() {
    for (gib, host) in [(4, 0), (8, 2)] {
        let mut plan = plain(&[16; 3], &[(10, 0), (gib, 1)]);
        plan.hosts[1].state = HostState::Maintenance;
        for vm in &mut plan.vms {
            vm.affinity = Some("together".to_owned());
        }
        let answers = assess(&plan, Effort::THOROUGH).answers.unwrap();
        let homes: Vec<Option<u32>> = answers
            .placement
            .0
            .iter()
            .map(|host| Some((*host)?.0))
            .collect();
        assert_eq!(homes, [Some(0), Some(host)], "{gib} GiB");
        assert_eq!(answers.levels[0].verdict, Verdict::Survives);
        assert!(answers.cluster.breaks_rules());
    }
}
