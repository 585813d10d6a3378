//! Tests of `placement::consolidate`.

use super::fixtures::{cluster, kind, packing};
use headroom_solver::cluster::{Dimension, FreeCapacity};
use headroom_solver::packing::Need;
use headroom_solver::placement::eject::PartialPacking;
use headroom_solver::placement::loads::HostLoads;

/// Two hosts of 10 GiB run 5 + 3 and 4 + 3 GiB. Another 4 GiB fit after swapping the 4 for a 3.
#[test]
fn swap_frees_capacity_for_one_more_unit() {
    let vms = [(1, 5, 1), (2, 3, 1), (1, 4, 1)];
    let cluster = cluster(&[(2, 10, 8)], &vms, (4, 1));
    let initial = packing(&cluster, &[(5, 0, 1), (3, 0, 1), (4, 1, 1), (3, 1, 1)], &[]);
    let mut partial = PartialPacking {
        loads: HostLoads::new(&FreeCapacity::empty(&cluster, true), &initial, Need::Running),
        unplaced: 1,
    };
    let probe = kind(&cluster, 4, 1);
    partial.consolidate(probe, &mut 0);
    assert_eq!(partial.unplaced, 1);
    partial.consolidate(probe, &mut 1_000);
    assert_eq!(partial.unplaced, 0);
    let free_kib: i64 = partial
        .loads
        .free()
        .open_hosts()
        .map(|host| partial.loads.free().on_host(host)[Dimension::Memory])
        .sum();
    assert_eq!(free_kib, 1 << 20);
}

/// Three hosts have 1 GiB free each, which is too little for a one-for-one swap of 3 and 10
/// GiB. The first host takes 10 for 3 × 3, and the second takes 4 × 3 for 10. The third then
/// has 3 GiB free.
#[test]
fn small_fragments_accumulate_along_hosts() {
    let cluster = cluster(&[(3, 31, 64)], &[(20, 3, 1), (3, 10, 1)], (3, 1));
    let initial = packing(&cluster, &[(3, 0, 10), (10, 1, 3), (3, 2, 10)], &[]);
    let mut partial = PartialPacking {
        loads: HostLoads::new(&FreeCapacity::empty(&cluster, true), &initial, Need::Running),
        unplaced: 2,
    };
    let probe = kind(&cluster, 3, 1);
    partial.consolidate(probe, &mut 1_000);
    assert_eq!(partial.unplaced, 2);
    partial.consolidate_along(cluster.host_indices().collect(), probe, &mut 1_000);
    assert_eq!(partial.unplaced, 1);
    let counts_on = |host| [3, 10].map(|gib| partial.loads.count(kind(&cluster, gib, 1), host));
    let counts: Vec<[u32; 2]> = cluster.host_indices().map(counts_on).collect();
    assert_eq!(counts, [[7, 1], [7, 1], [7, 1]]);
}
