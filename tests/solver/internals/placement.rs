//! Tests of `placement`.

use super::fixtures::cluster;
use headroom_solver::cluster::{HostIndex, Placement, Planned};
use headroom_solver::placement::{Answer, withhold_if_invalid};

/// Two VMs of 6 GiB fit on separate hosts of 10 GiB, but not on the same one.
#[test]
fn withholds_placement_that_fails_audit() {
    let cluster = cluster(&[(2, 10, 8)], &[(2, 6, 1)], (1, 1));
    let placed = |hosts: [u32; 2]| {
        Answer::Placed(Planned {
            placement: Placement(hosts.map(|host| Some(HostIndex(host))).to_vec()),
            spares: Vec::new(),
            by_theorem: false,
        })
    };
    let (accepted, no_violation) = withhold_if_invalid(&cluster, 1, placed([0, 1]));
    assert_eq!((accepted, no_violation), (placed([0, 1]), None));
    let (withheld, violation) = withhold_if_invalid(&cluster, 1, placed([1, 1]));
    assert_eq!(withheld, Answer::Undecided);
    assert!(violation.is_some());
}
