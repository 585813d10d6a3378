//! Ganeti with DRBD, where each instance can fail over only to its secondary node.

use headroom_analysis::rules::{Agreement, RuleVerdict};

use test_support::rules::{evaluate_rule, read_plan_file};

/// Ganeti's `n1-failure` test has four full nodes, each with two instances whose secondary is the
/// next full node. All 4 nodes and 8 instances fail the check. On shared storage, every node can be
/// evacuated.
#[test]
fn drbd_ties_instances_to_full_nodes() {
    let drbd = read_plan_file("tests/scenarios/ganeti-n1-failure-drbd/plan.json");
    let result = evaluate_rule(&drbd, "ganeti-global");
    // Columns: node, instances, unplaced instances.
    assert_eq!(result.lines, ["full1 | 2 | 2", "full2 | 2 | 2", "full3 | 2 | 2", "full4 | 2 | 2"]);
    assert_eq!((result.verdict, result.agreement), (RuleVerdict::No, Agreement::Right));
    let drbd_result = evaluate_rule(&drbd, "ganeti-drbd");
    assert_eq!((drbd_result.verdict, drbd_result.agreement), (RuleVerdict::No, Agreement::Right));
    drbd_result.assert_lines(&["full1, full2, full3 and full4 | 0 GiB | 0.25 GiB | no"]);
    let shared = read_plan_file("tests/scenarios/ganeti-n1-failure-shared/plan.json");
    let result = evaluate_rule(&shared, "ganeti-global");
    assert_eq!((result.verdict, result.agreement), (RuleVerdict::Yes, Agreement::Right));
}
