//! Tests of `placement::spares`.

use super::fixtures::cluster;
use headroom_solver::placement::spares::{covering_spares, dominating_spares};

/// One memory-heavy host and one CPU-heavy host together cover all others, including the small
/// ones.
#[test]
fn heterogeneous_hosts_get_one_spare_per_type() {
    let hosts = [(4, 64, 8), (4, 16, 32), (2, 16, 8)];
    let cluster = cluster(&hosts, &[(1, 1, 1)], (1, 1));
    assert_eq!(dominating_spares(&cluster, 1), None);
    let spares = covering_spares(&cluster, 1).map(|spares| {
        let indices = spares.iter().map(|host| host.0);
        indices.collect::<Vec<u32>>()
    });
    assert_eq!(spares, Some(vec![3, 7]));
    // Two failures need two spares of each type, which is too many for ten hosts.
    assert_eq!(covering_spares(&cluster, 2), None);
}
