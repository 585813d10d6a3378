//! Tests of `placement::eject`.

use super::fixtures::{cluster, kind, packing};
use headroom_solver::cluster::{FreeCapacity, HostIndex};
use headroom_solver::packing::Need;
use headroom_solver::packing::portfolio::Portfolio;
use headroom_solver::placement::eject::eject;

/// A VM of 4 GiB does not fit on a host of 11 GiB that runs three VMs of 3 GiB. Ejecting one of
/// them is enough for both it and an unplaced VM of 1 GiB.
#[test]
fn ejects_the_fewest_units() {
    let (host_gib, cores, vcpus) = (11, 8, 1);
    let (probe_gib, large_gib, small_gib) = (3, 4, 1);
    // Each group begins with its count.
    let hosts = [(1, host_gib, cores)];
    let vms = [(3, probe_gib, vcpus), (1, large_gib, vcpus), (1, small_gib, vcpus)];
    let cluster = cluster(&hosts, &vms, (probe_gib, vcpus));
    let portfolio = Portfolio::new(&cluster, Need::Running);
    let obey_exclusions = true;
    let free = FreeCapacity::empty(&cluster, obey_exclusions);
    let host = HostIndex(0);
    let placed = [(probe_gib, host.0, 3)];
    let unplaced = [(large_gib, 1), (small_gib, 1)];
    let incomplete = packing(&cluster, &placed, &unplaced);
    let kind_of = |gib| kind(&cluster, gib, vcpus);

    let partial = eject(&portfolio, &free, &incomplete, kind_of(probe_gib)).unwrap();

    let count = |gib| partial.loads.count(kind_of(gib), host);
    assert_eq!(partial.unplaced, 1);
    assert_eq!([probe_gib, large_gib, small_gib].map(count), [2, 1, 1]);
}
