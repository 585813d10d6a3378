//! Ganeti's global N+1 check on shared storage.

use headroom_analysis::rules::{Agreement, RuleVerdict};

use test_support::rules::{evaluate_rule, read_plan_file};

/// In Ganeti's `shared-n1-failure` test, the other nodes have 1,096 MiB free. That fits an instance
/// of 1,000 MiB, but not the 3,000 MiB one on node C.
#[test]
fn one_node_cannot_be_evacuated() {
    let plan = read_plan_file("tests/scenarios/ganeti-shared-n1-failure/plan.json");
    let result = evaluate_rule(&plan, "ganeti-global");
    assert_eq!((result.verdict, result.agreement), (RuleVerdict::No, Agreement::Right));
    // Columns: node, instances, unplaced instances.
    assert_eq!(result.lines, ["C | 1 | 1"]);
    let drbd = evaluate_rule(&plan, "ganeti-drbd").verdict;
    assert!(matches!(drbd, RuleVerdict::NotApplicable(_)), "{drbd:?}");
}
