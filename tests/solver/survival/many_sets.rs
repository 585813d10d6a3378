//! Failure analysis with very many failure sets.

use headroom_model::settings::Effort;
use headroom_solver::survival::{Verdict, level};

use test_support::simple::{assessment, simple_plan};

/// Two clusters of 20 hosts with 16 GiB each. With one 12 GiB VM per host, three failures displace
/// 36 GiB and leave 68 GiB free, but no single host fits a VM. With thirteen 1 GiB VMs per host,
/// four failures displace 52 GiB and leave only 48 GiB free.
#[test]
fn counts_every_failing_set_among_thousands() {
    let large: Vec<(u64, usize)> = (0..20).map(|host| (12, host)).collect();
    let small = (0..20).flat_map(|host| std::iter::repeat_n((1, host), 13));
    let small: Vec<(u64, usize)> = small.collect();
    // There are C(20, 3) = 1,140 sets of three hosts, and C(20, 4) = 4,845 of four.
    for (vms, failures, sets) in [(large, 3, 1_140), (small, 4, 4_845)] {
        let assessment = assessment(&simple_plan(&[16; 20], &vms));
        let level = level(&assessment.placement_state(), failures, Effort::THOROUGH);
        assert_eq!(level.verdict, Verdict::Fails);
        assert_eq!((level.sets, level.tested, level.failed), (sets, sets, sets));
        assert!(level.worst.is_some_and(|worst| worst.reason.is_some()));
    }
}

/// An overview of many clusters needs only the number of tolerated failures. Above the target, one
/// failing set is enough to rule out a level.
#[test]
fn brief_effort_counts_all_sets_only_up_to_the_target() {
    let vms: Vec<(u64, usize)> = (0..20).map(|host| (12, host)).collect();
    let mut plan = simple_plan(&[16; 20], &vms);
    // All C(20, 2) = 190 pairs fail.
    for (tolerate, failed) in [(1, 1), (2, 190)] {
        plan.policy.tolerate = Some(tolerate);
        let level = level(&assessment(&plan).placement_state(), 2, Effort::BRIEF);
        assert_eq!((level.verdict, level.failed), (Verdict::Fails, failed));
    }
}
