//! The cluster reserve of VMM 2008.

use headroom::rules::{Agreement, Says};

use test_support::plain::plain;
use test_support::rules::ask;

/// A slot of 4: free 1, 1 and 2, used 1 each. One host: 4 > 3. Two: 4 > 3 + 2 is false.
#[test]
fn vmm_2008_wants_more_than_enough() {
    let plan = plain(&[8, 8, 12], &[(4, 0), (1, 0), (2, 1), (2, 1), (4, 2)]);
    let asked = ask(&plan, "vmm-2008");
    asked.has(&[
        "h0 | 0 | 2",
        "h1 | 1 | 1",
        "h2 | 2 | 1",
        "4 GiB | 3 | 3 | no",
    ]);
    assert_eq!(
        (asked.says, asked.agreement),
        (Says::No, Agreement::NoThoughYes)
    );
}
