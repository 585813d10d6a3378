//! What the user has decided to do about a cluster. No answer depends on it.

use serde::{Deserialize, Serialize};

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
