//! SCVMM's power-off limits match Microsoft's table.

use headroom_analysis::rules::power_off::max_powered_off;

#[test]
fn matches_the_published_table() {
    // Each entry is (hosts in the cluster, hosts that may be powered off).
    let created_elsewhere = [(4, 0), (5, 1), (6, 1), (7, 2), (8, 2), (9, 3), (10, 3)];
    let created_by_scvmm = [(3, 0), (4, 1), (5, 1), (6, 2), (7, 2), (8, 3), (9, 3)];
    for (is_by_scvmm, table) in [(false, created_elsewhere), (true, created_by_scvmm)] {
        for (hosts, expected) in table {
            assert_eq!(max_powered_off(hosts, is_by_scvmm), expected, "{hosts} {is_by_scvmm}");
        }
    }
    assert_eq!(max_powered_off(0, true), 0);
}
