//! The texts of the cluster form, which need not be valid.

use headroom_model::model::Plan;

use crate::shared::Shared;

/// The cluster form as typed. It is shown until the plan changes in another way.
#[derive(Debug, Clone, Default, PartialEq)]
pub struct FormDraft {
    /// The texts, as URL parameters. Empty before the first keystroke.
    pub texts: Vec<(String, String)>,
    /// The texts from which `plan` was built. An invalid field has its settled text here.
    pub valid_texts: Vec<(String, String)>,
    /// The valid texts before the user started typing in the current field.
    pub settled_texts: Vec<(String, String)>,
    /// The plan before the first keystroke. A row whose count is cleared and typed again keeps its
    /// settings.
    pub base: Option<Shared<Plan>>,
    /// `None` until the form of a new cluster is valid.
    pub plan: Option<Shared<Plan>>,
    /// The example that was edited into a new cluster. Undo returns to it.
    pub example: Option<Shared<Plan>>,
}

impl FormDraft {
    /// Whether the plan lacks something that was typed.
    pub fn has_errors(&self) -> bool {
        self.texts != self.valid_texts
    }
}
