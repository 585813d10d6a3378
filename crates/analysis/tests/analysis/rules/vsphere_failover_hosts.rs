//! The dedicated failover hosts policy of vSphere HA.

use headroom_analysis::rules::{Agreement, RuleVerdict};

use test_support::rules::evaluate_rule;
use test_support::simple::simple_plan;

#[test]
fn a_dedicated_host_counts_however_small_it_is() {
    let plan = simple_plan(&[8, 8, 2], &[(6, 0), (6, 1)]);
    let result = evaluate_rule(&plan, "vsphere-failover-hosts");
    assert_eq!((result.verdict, result.max_failures), (RuleVerdict::Yes, Some(1)));
    assert_eq!(result.agreement, Agreement::YesThoughNo);
    let no_empty_host =
        evaluate_rule(&simple_plan(&[8, 8], &[(3, 0), (3, 1)]), "vsphere-failover-hosts");
    assert_eq!(no_empty_host.agreement, Agreement::Silent);
}
