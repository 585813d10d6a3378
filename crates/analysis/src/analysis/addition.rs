//! Searches for the alternatives if VMs cannot be added as they are.

use headroom_assess::assess::checks::SummaryStatus;

use crate::advice::RecommendedActions;
use crate::analysis::Analysis;
use crate::what_if::WhatIf;

/// Searches for fixes of the plan with the new VMs. Returns `None` if it needs none.
pub fn search_fixes(
    result: &WhatIf,
    on_progress: &mut dyn FnMut(&RecommendedActions),
) -> Option<RecommendedActions> {
    if result.is_possible() && result.after.summary().status > SummaryStatus::Unconfirmed {
        return None;
    }
    Analysis::for_plan(&result.plan).next_actions(on_progress).cloned()
}
