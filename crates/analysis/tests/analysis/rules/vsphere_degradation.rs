//! The performance degradation that vSphere tolerates.

use headroom_analysis::rules::{Agreement, RuleOptions, RuleVerdict};
use headroom_model::units::Percent;

use test_support::rules::{evaluate_rule, evaluate_rule_with, tolerating};
use test_support::simple::simple_plan;

/// The VMs use 24 GiB and a failure leaves 20 GiB, a shortfall of 16.67%.
#[test]
fn warns_if_the_shortfall_exceeds_the_tolerance() {
    let plan = tolerating(&simple_plan(&[10; 3], &[(8, 0), (8, 1), (8, 2)]), 1);
    let with_tolerance =
        |percent| RuleOptions { degradation: Percent::new(percent), ..RuleOptions::default() };
    let result = evaluate_rule_with(&plan, "vsphere-degradation", with_tolerance(16));
    assert_eq!((result.verdict, result.max_failures), (RuleVerdict::No, Some(0)));
    // Columns: in use, remaining, tolerance, tolerance needed, passes.
    result.assert_lines(&["24 GiB | 20 GiB | 16% | 16.7% | no"]);
    let no_warning = evaluate_rule_with(&plan, "vsphere-degradation", with_tolerance(17));
    assert_eq!(
        (no_warning.verdict, no_warning.agreement),
        (RuleVerdict::Yes, Agreement::YesThoughNo)
    );
    assert!(matches!(evaluate_rule(&plan, "vsphere-degradation").verdict, RuleVerdict::Nothing(_)));
}
