//! Segments that Nutanix AHV reserves.

use headroom::rules::{Agreement, Says};

use test_support::plain::plain;
use test_support::rules::{ask, tolerating};

/// The largest VM sets the segment, the largest hosts fail.
#[test]
fn nutanix_reserves_segments() {
    let plan = plain(&[16, 12, 12], &[(4, 0), (2, 0), (2, 0), (4, 1), (4, 2)]);
    let asked = ask(&plan, "nutanix");
    assert_eq!((asked.says, asked.largest), (Says::Yes, Some(1)));
    asked.has(&["h0 | 4 GiB | 2 | 4 | yes"]);
    assert_eq!(
        ask(&tolerating(&plan, 3), "nutanix").agreement,
        Agreement::Silent
    );
}

/// Any three of five hosts could be lost, but no more than two are guaranteed.
#[test]
fn nutanix_guarantees_two_failures_at_most() {
    let asked = ask(&plain(&[16; 5], &[(1, 0)]), "nutanix");
    assert_eq!((asked.says, asked.largest), (Says::Yes, Some(2)));
}
