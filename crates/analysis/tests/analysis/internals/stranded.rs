//! Tests of `capacity::stranded`.

use headroom_analysis::capacity::stranded::max_usable;
use headroom_solver::cluster::{Dimension, HostIndex, Size};
use headroom_solver::packing::prices::{BoundReason, PricedClass};

#[test]
fn exhausted_cpu_strands_memory() {
    // The host has 100 units of memory and 10 of CPU, so only one VM of size (10, 10) fits.
    let class = PricedClass {
        hosts: vec![HostIndex(0)],
        room: Size([100, 10, 0, 0, 0]),
        most: 0,
        ground: BoundReason::Search,
    };
    let sizes = [(Size([10, 10, 0, 0, 0]), 5)];
    let (bound, is_used_up) = max_usable(&class, &sizes, Dimension::Memory, Dimension::Vcpus);
    assert!((10..=11).contains(&bound) && is_used_up, "{bound}");
    // Only the small VM fits, and it exhausts neither resource.
    let one_fitting = [(Size([10, 1, 0, 0, 0]), 1), (Size([200, 1, 0, 0, 0]), 4)];
    let bound = max_usable(&class, &one_fitting, Dimension::Memory, Dimension::Vcpus);
    assert_eq!(bound, (10, false));
}
