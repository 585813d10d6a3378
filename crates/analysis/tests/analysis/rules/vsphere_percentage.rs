//! The cluster resource percentage policy of vSphere HA, including the example from VMware's guide.

use headroom_analysis::rules::{Agreement, RuleVerdict};

use super::vsphere_guide_plan;
use test_support::rules::{all_reserved, evaluate_rule, tolerating};
use test_support::simple::simple_plan;

/// The VMs require 7 of 24 GHz and 6 of 21 GB, so 70.8% and 71.4% are free. After the reserve of a
/// third, 37.5% and 38.1% remain. The table rounds down.
#[test]
fn percentages_of_the_vsphere_guide() {
    let result = evaluate_rule(&vsphere_guide_plan(), "vsphere-percentage");
    assert_eq!((result.verdict, result.max_failures), (RuleVerdict::Yes, Some(2)));
    result.assert_lines(&[
        "CPU | 7 GHz | 24 GHz | 70% | 33.3% | 37% | yes",
        "memory | 6 GiB | 21 GiB | 71% | 33.3% | 38% | yes",
    ]);
}

/// Four 10 GiB hosts run one 6 GiB VM each. No host has more than 4 GiB free, but 16 of 40 GiB are,
/// and 40% exceeds the required 25%.
#[test]
fn totals_hide_fragmentation() {
    let plan = all_reserved(&simple_plan(&[10; 4], &[(6, 0), (6, 1), (6, 2), (6, 3)]));
    let result = evaluate_rule(&plan, "vsphere-percentage");
    assert_eq!(result.agreement, Agreement::YesThoughNo);
    result.assert_lines(&["memory | 24 GiB | 40 GiB | 40% | 25% | 15% | yes"]);
}

/// For example, 12 hosts reserve 8.33% for one failure, so about 92% may be used.
#[test]
fn reserved_share_is_failures_divided_by_hosts() {
    for (hosts, failures, share, max_utilization) in [
        (10, 2, "20%", 80.0),
        (4, 1, "25%", 75.0),
        (12, 1, "8.33%", 92.0),
        (12, 2, "16.7%", 83.0),
        (12, 3, "25%", 75.0),
    ] {
        let plan = tolerating(&simple_plan(&vec![16; hosts], &[(1, 0)]), failures);
        let line = &evaluate_rule(&plan, "vsphere-percentage").lines[1];
        assert_eq!(line.split(" | ").nth(4), Some(share), "{line}");
        let reserved_percent: f64 = share.trim_end_matches("%").parse().unwrap();
        assert_eq!((100.0 - reserved_percent).round(), max_utilization, "{line}");
    }
}
