//! Platforms that admit every VM.

use headroom_analysis::rules::Agreement;

use test_support::rules::evaluate_rule;
use test_support::simple::simple_plan;
use test_support::wording;

#[test]
fn reports_absence_of_admission_control() {
    let _wording = wording::snapshot!();
    for rule in ["wsfc", "proxmox", "pacemaker"] {
        let result = evaluate_rule(&simple_plan(&[8, 8], &[(4, 0)]), rule);
        assert_eq!(result.agreement, Agreement::Silent);
        wording::record(&result.explanation);
    }
}
