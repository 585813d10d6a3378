//! Tests of `settings::effort`.

use headroom_model::model::SearchBudget;
use headroom_model::settings::Effort;

#[test]
fn at_most_takes_fieldwise_minimum() {
    let minimum = Effort::THOROUGH.at_most(Effort::INTERACTIVE);
    assert_eq!(minimum, Effort::INTERACTIVE);
    assert_eq!(Effort::INTERACTIVE.at_most(Effort::THOROUGH), minimum);
}

#[test]
fn search_budget_scales_every_work_limit() {
    let normal = Effort::THOROUGH;
    assert_eq!(normal.for_budget(SearchBudget::Usual), normal);
    let short = normal.for_budget(SearchBudget::Short);
    assert_eq!((short.sets, short.rounds), (normal.sets / 4, normal.rounds / 4));
    let long = normal.for_budget(SearchBudget::Long);
    assert_eq!((long.states, long.tries), (normal.states * 16, normal.tries * 16));
    assert_eq!(long.failures, normal.failures);
    let breadths = [short, normal, long].map(Effort::breadth);
    assert_eq!(breadths, [1, 1, 4]);
}
