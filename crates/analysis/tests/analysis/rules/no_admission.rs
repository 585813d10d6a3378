//! Failover Clustering without SCVMM admits every VM.

use headroom_analysis::rules::Agreement;

use test_support::rules::evaluate_rule;
use test_support::simple::simple_plan;
use test_support::wording;

#[test]
fn reports_absence_of_admission_control() {
    let _wording = wording::snapshot!();
    let result = evaluate_rule(&simple_plan(&[8, 8], &[(4, 0)]), "wsfc");
    assert_eq!(result.agreement, Agreement::Silent);
    wording::record(&result.explanation);
}
