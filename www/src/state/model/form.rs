//! Keeps the draft of the cluster form with the open plan.
//!
//! A new cluster stays in the URL until its form is valid, and then opens as a plan.

use super::Model;
use crate::routes::Section;
use crate::shared::Shared;
use crate::state::{Action, Edit, FormDraft, Notice, ViewState};

impl Model {
    /// The current content of the cluster form.
    pub fn form_draft(&self) -> FormDraft {
        if self.route().section == Section::Start {
            return FormDraft { texts: self.view_state.params.clone(), ..FormDraft::default() };
        }
        let plan = Some(Shared(self.plan().clone()));
        let unedited = FormDraft { base: plan.clone(), plan, ..FormDraft::default() };
        self.form_draft.clone().unwrap_or(unedited)
    }

    /// Whether the last edit of the open plan came from the form.
    pub fn is_form_edited(&self) -> bool {
        self.form_draft.is_some()
    }

    /// Whether the open plan's form has an invalid text.
    pub fn has_form_errors(&self) -> bool {
        self.form_draft.as_ref().is_some_and(FormDraft::has_errors)
    }

    /// The actions that apply an edited draft.
    pub(super) fn form_actions(&self, draft: &FormDraft) -> Vec<Action> {
        let Some(Shared(plan)) = draft.plan.clone() else {
            return vec![Action::Navigate(ViewState::new_cluster(draft.texts.clone()))];
        };
        if self.route().section != Section::Start {
            return vec![Action::Edit(Edit::Describe(plan))];
        }
        let first = draft.example.clone().map_or_else(|| plan.clone(), |example| example.0);
        vec![
            // The next new cluster starts from the example again.
            Action::Navigate(ViewState::new_cluster(Vec::new())),
            Action::Open(first, Notice::note("Your cluster is saved in this browser.")),
            Action::Edit(Edit::Describe(plan)),
        ]
    }

    /// Ends a run of keystrokes. Its value stays even if the next text in that field is invalid.
    pub(super) fn end_typing(&mut self) {
        self.document.history.end_typing();
        self.is_typing = false;
        if let Some(draft) = &mut self.form_draft {
            draft.settled_texts.clone_from(&draft.valid_texts);
        }
    }

    /// Drops a draft of another plan. It outlasts its view, because it has the rows without a count.
    pub(super) fn expire_form_draft(&mut self) {
        let plan = Some(Shared(self.plan().clone()));
        self.form_draft.take_if(|draft| draft.plan != plan);
    }
}
