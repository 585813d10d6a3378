//! Tests of `advice::shared`.

use headroom_analysis::advice::shared::Memo;
use headroom_solver::packing::budget;

#[test]
fn a_search_runs_once_and_each_caller_is_charged() {
    let (memo, mut runs) = (Memo::default(), 0);
    for available in [5, 100] {
        let (result, usage) = budget::separate(available, || {
            memo.get_or_compute((), 50, || {
                runs += 1;
                budget::spend(20)
            })
        });
        assert_eq!((result, usage.steps, runs), (true, available.min(20), 1));
    }
}
