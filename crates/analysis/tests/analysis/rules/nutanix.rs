//! The HA guarantee of Nutanix AHV, which reserves memory in segments.

use headroom_analysis::rules::{Agreement, RuleVerdict};

use test_support::rules::{evaluate_rule, tolerating};
use test_support::simple::simple_plan;

/// A segment is as large as the largest VM, and the largest hosts are assumed to fail.
#[test]
fn nutanix_reserves_segments() {
    let plan = simple_plan(&[16, 12, 12], &[(4, 0), (2, 0), (2, 0), (4, 1), (4, 2)]);
    let result = evaluate_rule(&plan, "nutanix");
    assert_eq!((result.verdict, result.max_failures), (RuleVerdict::Yes, Some(1)));
    // Columns: failed hosts, segment size, segments needed, segments free, enough.
    result.assert_lines(&["h0 | 4 GiB | 2 | 4 | yes"]);
    assert_eq!(evaluate_rule(&tolerating(&plan, 3), "nutanix").agreement, Agreement::Silent);
}

/// The cluster would survive three host failures, but Nutanix guarantees at most two.
#[test]
fn nutanix_guarantees_two_failures_at_most() {
    let result = evaluate_rule(&simple_plan(&[16; 5], &[(1, 0)]), "nutanix");
    assert_eq!((result.verdict, result.max_failures), (RuleVerdict::Yes, Some(2)));
}
