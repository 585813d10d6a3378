//! Cluster totals, which can hide that no single host has enough capacity.

use headroom_analysis::rules::Agreement;

use test_support::rules::{all_reserved, evaluate_rule};
use test_support::simple::simple_plan;
use test_support::wording;

/// Four 10 GiB hosts run one 6 GiB VM each. No host has more than 4 GiB free, yet all three rules
/// accept:
///
/// - The 24 GiB of VMs are less than the 30 GiB of three hosts.
/// - 24 / 10 rounds up to three hosts, which leaves a spare.
/// - 16 of 40 GiB are free, and 40% exceeds the required 25%.
#[test]
fn totals_hide_fragmentation() {
    let _wording = wording::snapshot!();
    let plan = all_reserved(&simple_plan(&[10; 4], &[(6, 0), (6, 1), (6, 2), (6, 3)]));
    for (rule, line) in [
        ("aggregate", "memory | 24 GiB | 40 GiB | 30 GiB | yes"),
        ("node-count", "24 GiB | 10 GiB | 3 | 4 | 4"),
        ("vsphere-percentage", "memory | 24 GiB | 40 GiB | 40% | 25% | 15% | yes"),
    ] {
        let result = evaluate_rule(&plan, rule);
        assert_eq!(result.agreement, Agreement::YesThoughNo, "{rule}");
        wording::check(&result.explanation, &["h0", "v0"]);
        result.assert_lines(&[line]);
    }
}
