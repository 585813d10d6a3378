//! Settings and queries shared by the tests of advice and of its wording.

use headroom_analysis::advice::fixes::{Action, Fix, RecommendedActions};
use headroom_analysis::advice::power_off::PowerOffAdvice;
use headroom_analysis::analysis::Analysis;
use headroom_analysis::analysis::overview::SecondPlan;
use headroom_model::model::Plan;
use headroom_model::settings::Effort;
use headroom_text::report::advice::describe;
use headroom_text::report::blocks::TextSection;

/// A search budget that decides most test clusters, and is fast enough for hundreds of them.
pub const EFFORT: Effort = Effort {
    sets: 200,
    samples: true,
    steps: 1_000,
    tries: 20,
    rounds: 0,
    joint_steps: 200,
    failures: 2,
    ..Effort::INTERACTIVE
};

/// The text of one topic of the advice.
pub fn advice(plan: &Plan, topic: &str, effort: Effort) -> Option<TextSection> {
    describe(&Analysis::new(plan, effort), topic)
}

/// The fixes that every output lists. `None` if the plan has errors.
pub fn next_actions(plan: &Plan, effort: Effort) -> Option<RecommendedActions> {
    Analysis::new(plan, effort).next_actions(&mut |_| {}).cloned()
}

/// The hosts that can be powered off.
pub fn hosts_off(plan: &Plan, effort: Effort) -> PowerOffAdvice {
    Analysis::new(plan, effort).advice().hosts_off().unwrap().0.clone()
}

/// The fixes of an action, to compare or match as a slice.
pub fn fixes_of(action: &Action) -> Vec<Fix> {
    action.fixes().cloned().collect()
}

/// The second plan of a plan without errors.
pub fn second_plan<'a>(analysis: &'a Analysis) -> Option<SecondPlan<'a>> {
    analysis.overview().unwrap().second_plan()
}

/// The fix of a second plan that has no condition.
pub fn free_fix<'a>(analysis: &'a Analysis) -> Option<&'a Action> {
    second_plan(analysis).filter(|second| second.condition().is_none()).map(SecondPlan::fix)
}

/// The second plan, if it has a condition.
pub fn conditional_plan<'a>(analysis: &'a Analysis) -> Option<SecondPlan<'a>> {
    second_plan(analysis).filter(|second| second.condition().is_some())
}

/// The free fix, or a condition that gives nothing up, with the analysis after it.
pub fn after_fix<'a>(analysis: &'a Analysis) -> Option<(&'a Action, &'a Analysis<'a>)> {
    let second = second_plan(analysis).filter(|second| second.fix().is_free())?;
    Some((second.fix(), second.overview().analysis()))
}
