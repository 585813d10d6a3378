//! Tests of `cluster::host_set`.

use headroom_solver::cluster::{HostIndex, HostSet};

#[test]
fn finds_hosts_across_word_boundaries() {
    let members = [0, 63, 64, 200].map(HostIndex);
    let set = HostSet::from_hosts(256, members);
    assert_eq!(set.iter().collect::<Vec<_>>(), members);
    assert_eq!(set.first_from(65), Some(HostIndex(200)));
    assert_eq!([201, 256].map(|index| set.first_from(index)), [None, None]);
}
