//! Selects the recommended fix that a change of placement can carry out.

use crate::advice::fixes::{Action, Fix, Step};
use crate::advice::moves::Moves;
use crate::analysis::Analysis;
use crate::assess::Basis;

/// A recommended fix that needs only moves and restart preferences, paired with its moves.
pub type MoveOnlyFix<'a> = (&'a Action, &'a Moves);

/// Finds the first required fix that needs only moves and restart preferences. Returns `None` if
/// the cluster already recovers or has no current placement.
pub fn move_only_fix<'a>(analysis: &'a Analysis) -> Option<MoveOnlyFix<'a>> {
    let answers = analysis.answers()?;
    if answers.basis == Basis::Planned || answers.summary().status.recovers() {
        return None;
    }
    let advice = analysis.next_actions(&mut |_| {})?;
    let is_preference = |fix: &Fix| matches!(fix, Fix::InstallPreferences(_));
    let mut required_actions = advice
        .actions
        .iter()
        .filter(|action| !action.is_optional(&advice.now));
    required_actions.find_map(|action| match action.steps.as_slice() {
        [Step::Move(step)] if action.fixes.iter().all(is_preference) => {
            Some((&**action, step.moves.as_ref()?))
        }
        _ => None,
    })
}
