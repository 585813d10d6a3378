//! Tests of `packing::budget`.

use headroom_solver::packing::budget::{remaining, separate, spend, trial, within};

#[test]
#[cfg(panic = "unwind")]
fn panic_restores_the_outer_budget() {
    separate(100, || {
        let result = std::panic::catch_unwind(|| separate(1, || assert!(spend(2))));
        assert!(result.is_err());
        assert_eq!(remaining(), 100);
    });
}

#[test]
fn nested_budgets_count_against_the_outer_one() {
    let before = remaining();
    let (granted, usage) = separate(100, || {
        let first = trial(|| spend(26));
        let independent = separate(500, || spend(500)).0;
        [first, independent, within(1_000, || spend(70)), spend(6)]
    });
    assert_eq!(granted, [false, true, true, false]);
    assert_eq!((usage.steps, remaining()), (100, before));
}
