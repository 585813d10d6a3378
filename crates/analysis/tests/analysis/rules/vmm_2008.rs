//! The cluster reserve of VMM 2008.

use headroom_analysis::rules::{Agreement, RuleVerdict};

use test_support::rules::evaluate_rule;
use test_support::simple::simple_plan;

/// With 4 GiB slots, the hosts have 0, 1 and 2 free. The rule requires strictly more free slots
/// than the 3 slots of the largest host.
#[test]
fn vmm_2008_requires_one_extra_slot() {
    let plan = simple_plan(&[8, 8, 12], &[(4, 0), (1, 0), (2, 1), (2, 1), (4, 2)]);
    let result = evaluate_rule(&plan, "vmm-2008");
    // Host rows: name, free slots, used slots. Last row: slot size, total free slots, slots of the
    // largest host, enough.
    result.assert_lines(&["h0 | 0 | 2", "h1 | 1 | 1", "h2 | 2 | 1", "4 GiB | 3 | 3 | no"]);
    assert_eq!((result.verdict, result.agreement), (RuleVerdict::No, Agreement::NoThoughYes));
}
