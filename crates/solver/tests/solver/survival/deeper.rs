//! The choice of failure counts to analyze immediately.

use headroom::survival::deeper::count_small;

use test_support::simple::{answers, simple_plan};

/// There are 286 sets of three among 13 hosts, and 364 among 14. Seven hosts have one VM of a group
/// each, so that slot counting cannot skip the enumeration.
#[test]
fn levels_with_up_to_300_sets_are_counted_immediately() {
    let deepest_level = |hosts: usize| {
        let mut plan = simple_plan(
            &vec![16; hosts],
            &[(1, 0), (1, 1), (1, 2), (1, 3), (1, 4), (1, 5), (1, 6)],
        );
        for vm in &mut plan.vms {
            vm.anti_affinity = Some("apart".to_owned());
        }
        let answers = answers(&plan);
        let mut levels = Vec::new();
        count_small(&answers.placement_state(), &mut levels);
        levels.last().map(|level| (level.failures, level.tested))
    };
    assert_eq!(deepest_level(13), Some((3, 286)));
    assert_eq!(deepest_level(14), Some((2, 91)));
}
