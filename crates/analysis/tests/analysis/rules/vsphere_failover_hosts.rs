//! Hosts that vSphere keeps free for failures.

use headroom::rules::{Agreement, Says};

use test_support::plain::plain;
use test_support::rules::ask;

#[test]
fn a_dedicated_host_counts_however_small_it_is() {
    let plan = plain(&[8, 8, 2], &[(6, 0), (6, 1)]);
    let asked = ask(&plan, "vsphere-failover-hosts");
    assert_eq!((asked.says, asked.largest), (Says::Yes, Some(1)));
    assert_eq!(asked.agreement, Agreement::YesThoughNo);
    let none = ask(&plain(&[8, 8], &[(3, 0), (3, 1)]), "vsphere-failover-hosts");
    assert_eq!(none.agreement, Agreement::Silent);
}
