//! Headroom for two VM sizes together.

use headroom_analysis::advice::frontier::frontier;
use headroom_model::model::{Disk, Plan, StorageKind};
use headroom_model::settings::Effort;
use headroom_model::units::{DiskSpace, Memory};

use crate::advice::{EFFORT, set_two_probe_sizes};
use test_support::simple::simple_plan;

#[test]
fn two_sizes_share_the_capacity_after_a_failure() {
    // Two hosts of 16 GiB remain, which is four slots of 8 GiB. One is in use, and each of the
    // other three fits one large VM or two small ones.
    let mut plan = simple_plan(&[16; 3], &[(8, 0)]);
    set_two_probe_sizes(&mut plan);
    let frontier = frontier(&plan, Effort::THOROUGH).unwrap();
    let points = frontier.points.iter();
    let points: Vec<_> = points.map(|point| (point.first, point.at_least, point.at_most)).collect();
    assert_eq!(points, [(0, 6, 6), (1, 4, 4), (2, 2, 2), (3, 0, 0)]);
}

#[test]
fn the_second_size_is_the_next_most_frequent_one_or_twice_the_first() {
    let second = |plan: &Plan| frontier(plan, EFFORT).unwrap().second;
    let one_size = simple_plan(&[64; 3], &[(8, 0); 3]);
    assert_eq!(second(&one_size).memory, Memory::from_gib(16));
    assert_eq!(second(&one_size).vcpus, 2);
    let three_sizes = simple_plan(&[64; 3], &[(8, 0), (8, 0), (8, 0), (2, 0), (2, 0), (4, 0)]);
    assert_eq!(second(&three_sizes).memory, Memory::from_gib(2));
}

#[test]
fn a_cluster_that_is_over_capacity_has_no_frontier() {
    let plan = simple_plan(&[16; 2], &[(10, 0), (10, 1)]);
    assert_eq!(frontier(&plan, EFFORT).unwrap().points, []);
}

/// A SAN of 1 TB with three disks of 100 GB fits seven more, however the disks are specified.
#[test]
fn disk_totals_and_disk_lists_give_the_same_frontier() {
    let mut plan = simple_plan(&[64; 3], &[(2, 0), (2, 1), (2, 2)]);
    set_two_probe_sizes(&mut plan);
    plan.storage.kind = Some(StorageKind::External);
    plan.storage.usable = Some(DiskSpace::from_gigabytes(1_000));
    let size = DiskSpace::from_gigabytes(100);
    let mut with_disk_list = plan.clone();
    for (vm, with_disk_list) in plan.vms.iter_mut().zip(&mut with_disk_list.vms) {
        vm.disk = Some(size);
        with_disk_list.disks = vec![Disk { size, ..Disk::default() }];
    }
    let points = |plan: &Plan| -> Vec<(u32, u32)> {
        let frontier = frontier(plan, Effort::THOROUGH).unwrap();
        let points = frontier.points.iter();
        points.map(|point| (point.first, point.at_most)).collect()
    };
    assert_eq!(points(&plan), points(&with_disk_list));
    assert!(points(&with_disk_list).iter().all(|(first, second)| first + second == 7));
}
