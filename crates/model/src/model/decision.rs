//! What the user has decided to do about a cluster. No answer depends on it.

use serde::{Deserialize, Serialize};

use super::Plan;

/// The user's choice among the fixes and the replacement options, and a note for the client.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Decision {
    /// What the choice buys or changes. It stays the same while only other details differ.
    pub choice: String,
    /// The wording of the choice when it was made. Without a `choice`, this identifies it.
    pub title: String,
    /// The note for the client.
    pub note: String,
}

impl Decision {
    /// Whether the user has chosen something.
    pub fn has_choice(&self) -> bool {
        !self.choice.is_empty() || !self.title.is_empty()
    }

    /// Whether it has neither a choice nor a note.
    pub fn is_empty(&self) -> bool {
        !self.has_choice() && self.note.is_empty()
    }
}

impl Plan {
    /// Whether it has a decision, or inputs of a report.
    pub fn has_decisions(&self) -> bool {
        !self.decision.is_empty() || !self.report.is_empty()
    }

    /// Removes both.
    pub fn clear_decisions(&mut self) {
        (self.decision, self.report) = Default::default();
    }

    /// Takes both from another version of the plan, unless this one has its own.
    pub fn inherit_decisions(&mut self, other: &Plan) {
        if !self.has_decisions() {
            (self.decision, self.report) = (other.decision.clone(), other.report.clone());
        }
    }

    /// Whether two plans are equal apart from both.
    pub fn equals_without_decisions(&self, other: &Plan) -> bool {
        if (&self.decision, &self.report) == (&other.decision, &other.report) {
            return self == other;
        }
        let (decision, report) = (other.decision.clone(), other.report.clone());
        Plan { decision, report, ..self.clone() } == *other
    }
}
