//! Tests of `rules::xapi_plan`.

use headroom_analysis::rules::xapi_plan::is_exact;

/// Cases: 4·3 = 12; 8·7·6·5 = 1680, ·4 = 6720; 9·8·7·6 = 3024; 10·9·8·7 = 5040;
/// 16·15·14 = 3360; 17·16·15 = 4080; 32·31 = 992; more than 32 hosts never.
#[test]
fn exact_mode_limits_match_xapi() {
    let exact = [(4, 2), (8, 4), (9, 4), (16, 3), (32, 2)];
    let approximate = [(8, 5), (10, 4), (16, 4), (17, 3), (32, 3), (33, 1)];
    for (hosts, failures) in exact {
        assert!(is_exact(hosts, failures), "{hosts}, {failures}");
    }
    for (hosts, failures) in approximate {
        assert!(!is_exact(hosts, failures), "{hosts}, {failures}");
    }
}
