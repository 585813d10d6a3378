//! Platforms that admit every VM.

use headroom::rules::Agreement;

use test_support::plain::plain;
use test_support::rules::ask;

#[test]
fn who_has_no_admission_control_says_so() {
    for rule in ["wsfc", "proxmox", "pacemaker"] {
        let asked = ask(&plain(&[8, 8], &[(4, 0)]), rule);
        assert_eq!(asked.agreement, Agreement::Silent);
        assert_eq!(asked.why, "It has no admission control.");
    }
}
