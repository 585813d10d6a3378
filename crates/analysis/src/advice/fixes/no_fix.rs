//! Why a search has no fix: none was found, or one could not be applied to the plan.

use std::cell::RefCell;

use headroom_model::base::code;
use headroom_model::base::problem::{Place, Problem};

/// Why a search returns no action.
#[derive(Debug)]
pub(crate) enum NoFix {
    /// No candidate helps.
    NotFound,
    /// The changes of a candidate are invalid, or lead to a plan with this error.
    NotApplied(Box<Problem>),
}

impl From<Problem> for NoFix {
    fn from(error: Problem) -> NoFix {
        NoFix::NotApplied(Box::new(error))
    }
}

/// The warning about a fix that failed with this error.
pub(crate) fn not_applied(error: &Problem) -> Problem {
    let action = match error.code.0 {
        code::INVALID_CHANGE => "Report this as a bug in Headroom, and attach the plan.",
        _ => &error.action,
    };
    Problem::warning(
        code::FIX_NOT_APPLIED,
        Place::Plan,
        format!("A possible fix could not be applied to the plan. {}", error.cause),
        action,
    )
}

/// The warnings about the fixes that a search could not apply. The search continues without them.
#[derive(Default)]
pub(crate) struct UnappliedFixes(RefCell<Vec<Problem>>);

impl UnappliedFixes {
    /// Continues with the warnings of an earlier search.
    pub(crate) fn after(warnings: &[Problem]) -> UnappliedFixes {
        UnappliedFixes(RefCell::new(warnings.to_vec()))
    }

    /// Returns what was found, and records a failure to apply it.
    pub(crate) fn check<T>(&self, result: Result<T, NoFix>) -> Option<T> {
        if let Err(NoFix::NotApplied(error)) = &result {
            let (warning, mut warnings) = (not_applied(error), self.0.borrow_mut());
            if !warnings.contains(&warning) {
                warnings.push(warning);
            }
        }
        result.ok()
    }

    pub(crate) fn into_warnings(self) -> Vec<Problem> {
        self.0.into_inner()
    }
}
