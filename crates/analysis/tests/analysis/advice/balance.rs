//! Load balancing moves.

use headroom_analysis::advice::balance::Balance;
use headroom_analysis::analysis::Analysis;
use headroom_model::model::Plan;
use headroom_model::settings::Effort;
use headroom_model::units::CpuRatio;
use test_support::advice::advice;

use test_support::simple::simple_plan;
use test_support::wording;

fn balance(plan: &Plan) -> Option<Balance> {
    Analysis::new(plan, Effort::THOROUGH).advice().balance().cloned()
}

/// Hosts of 100 GiB with 90, 30 and 0 GiB in use.
#[test]
fn reaches_each_load_level_with_one_move() {
    let vms = [(30, 0), (30, 0), (20, 0), (10, 0), (30, 1)];
    let plan = simple_plan(&[100; 3], &vms);
    let result = balance(&plan).unwrap();
    assert_eq!((result.fullest.0.0, result.fullest.1), (0, 90));
    assert_eq!((result.emptiest.0.0, result.emptiest.1), (2, 0));
    // The full host must shed 10, 20 or 30 GiB. In each case, the VM of that size moves to the
    // third host.
    let moved = result.levels.iter().map(|level| {
        let steps = &level.moves.as_ref().unwrap().steps;
        let moved: Vec<(u32, u32)> = steps.iter().map(|step| (step.unit.0, step.to.0)).collect();
        (level.percent, level.above, level.left, moved)
    });
    assert_eq!(
        moved.collect::<Vec<_>>(),
        [(80, 1, 0, vec![(3, 2)]), (70, 1, 0, vec![(2, 2)]), (60, 1, 0, vec![(0, 2)]),]
    );
    // Each resulting plan meets its level.
    for level in &result.levels {
        let after = balance(level.plan.as_ref().unwrap()).unwrap();
        assert!(after.fullest.1 <= level.percent, "{after:?}");
    }
}

/// The third host is the spare for the other two, and must keep enough capacity for a VM of 92 GiB.
#[test]
fn advises_no_move_that_reduces_failure_tolerance() {
    let _wording = wording::snapshot!();
    let plan = simple_plan(&[100; 3], &[(92, 0), (6, 0), (92, 1), (6, 1)]);
    let result = balance(&plan).unwrap();
    assert_eq!(result.levels[0].survives, Some(1));
    for level in &result.levels {
        assert_eq!((level.above, level.left), (2, 2));
        assert!(level.moves.is_none() && level.plan.is_none(), "{level:?}");
    }
    let text = advice(&plan, "balance", Effort::THOROUGH).unwrap();
    wording::check(&text.headline, &["h0", "98%", "h2", "0%"]);
}

/// One host runs 60 vCPUs on 16 cores, and the other is idle. With a limit of 4 vCPUs per core,
/// that is a load of 94%.
#[test]
fn vcpus_count_as_load_only_with_a_ratio_limit() {
    let _wording = wording::snapshot!();
    let mut plan = simple_plan(&[256; 2], &[(2, 0); 15]);
    for vm in &mut plan.vms {
        vm.vcpus = 4;
    }
    let result = balance(&plan).unwrap();
    assert_eq!((result.levels[0].above, result.uncounted.unwrap().1), (0, 375));
    let text = advice(&plan, "balance", Effort::THOROUGH).unwrap().headline;
    wording::record(&text);
    plan.policy.vcpus_per_core = Some(CpuRatio::from_thousandths(4_000));
    let result = balance(&plan).unwrap();
    assert_eq!((result.fullest.1, result.uncounted), (94, None));
    for level in &result.levels {
        assert_eq!((level.above, level.left), (1, 0), "{level:?}");
        let after = balance(level.plan.as_ref().unwrap()).unwrap();
        assert!(after.fullest.1 <= level.percent, "{after:?}");
    }
    let text = advice(&plan, "balance", Effort::THOROUGH).unwrap().headline;
    wording::check_line(&text, &["h0", "94%"]);
}

#[test]
fn an_even_load_needs_no_move() {
    let _wording = wording::snapshot!();
    let plan = simple_plan(&[100; 2], &[(40, 0), (40, 1)]);
    let text = advice(&plan, "balance", Effort::THOROUGH).unwrap();
    wording::record(&text.headline);
    // Without a current placement, there is no advice.
    let mut unplaced = plan;
    unplaced.vms.iter_mut().for_each(|vm| vm.current_hosts.clear());
    assert!(balance(&unplaced).is_none());
}
