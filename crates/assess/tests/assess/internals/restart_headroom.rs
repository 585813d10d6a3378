//! Tests of `assess::restart_headroom`.

use headroom_assess::assess::restart_headroom::CountSearch;

#[test]
fn result_passes_the_test_wherever_the_budget_ends() {
    const MAX_COUNT: usize = 8;
    // Bit `n` is set if `n` VMs fail. Zero VMs always pass.
    for failing in (0..2_u32 << MAX_COUNT).step_by(2) {
        let test = |count: usize| failing & (1 << count) == 0;
        for budget in 1..=MAX_COUNT {
            let mut search = CountSearch::new(budget, test);
            search.gallop_down_from(MAX_COUNT);
            search.climb_to(MAX_COUNT);
            search.test_lower_counts(4);
            assert!(test(search.passing), "{failing:b}, budget {budget}");
        }
    }
}
