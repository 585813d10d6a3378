//! The performance degradation that vSphere tolerates.

use headroom_analysis::rules::RuleVerdict;

use test_support::rules::{evaluate_rule, tolerating};
use test_support::simple::simple_plan;

/// The VMs use 24 GiB and a failure leaves 20 GiB, a shortfall of 16.67%.
#[test]
fn shows_the_tolerance_that_the_shortfall_needs() {
    let plan = tolerating(&simple_plan(&[10; 3], &[(8, 0), (8, 1), (8, 2)]), 1);
    let result = evaluate_rule(&plan, "vsphere-degradation");
    // Columns: in use, remaining, tolerance needed.
    result.assert_lines(&["24 GiB | 20 GiB | 16.7%"]);
    assert!(matches!(result.verdict, RuleVerdict::Nothing(_)));
}
