//! The choice of failure counts to analyze immediately.

use headroom_solver::survival::deeper::count_small;

use test_support::simple::{assessment, simple_plan};

/// There are 286 sets of three among 13 hosts, and 364 among 14. All but two hosts have a VM that
/// needs a host of its own, so no bound proves three failures.
#[test]
fn levels_with_up_to_300_sets_are_counted_immediately() {
    let deepest_level = |hosts: usize| {
        let vms: Vec<_> = (0..hosts - 2).map(|host| (9, host as _)).collect();
        let plan = simple_plan(&vec![16; hosts], &vms);
        let assessment = assessment(&plan);
        let mut levels = Vec::new();
        count_small(&assessment.placement_state(), &mut levels);
        levels.last().map(|level| (level.failures, level.tested))
    };
    assert_eq!(deepest_level(13), Some((3, 286)));
    assert_eq!(deepest_level(14), Some((2, 91)));
}
