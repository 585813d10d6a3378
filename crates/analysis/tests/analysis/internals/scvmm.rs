//! Tests of `rules::scvmm`.

use headroom_analysis::rules::scvmm::are_full_checks_enabled;

/// The largest N with N^R < 5000, for R = 1 to 5.
#[test]
fn full_checks_are_skipped_from_5000_cases() {
    for (failures, hosts) in [(1, 4999), (2, 70), (3, 17), (4, 8), (5, 5)] {
        assert!(are_full_checks_enabled(hosts, failures), "{hosts} hosts, {failures}");
        assert!(!are_full_checks_enabled(hosts + 1, failures), "{hosts} hosts, {failures}");
    }
}
