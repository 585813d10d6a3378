//! Platforms that admit every VM.

use headroom::rules::Agreement;

use test_support::plain::plain;
use test_support::rules::ask;
use test_support::wording;

#[test]
fn who_has_no_admission_control_says_so() {
    let _wording = wording::snapshot!();
    for rule in ["wsfc", "proxmox", "pacemaker"] {
        let asked = ask(&plain(&[8, 8], &[(4, 0)]), rule);
        assert_eq!(asked.agreement, Agreement::Silent);
        wording::record(&asked.why);
    }
}
