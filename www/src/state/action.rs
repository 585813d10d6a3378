//! The actions that change the state.

use std::rc::Rc;

use super::update::PendingUpdate;
use headroom_model::model::Plan;
use js_sys::Array;

use super::form_draft::FormDraft;
use super::import_warnings::ImportWarnings;
use super::patch::Patch;
use super::place::Id;
use super::{
    Edit, Field, FleetAction, Model, Notice, NoticeButton, ProposalAction, ProposedChange,
    ViewState, Visit,
};
use crate::report::Report;
use crate::requests::open::{OpenError, OpenResult, PlanReadResult};

/// A user command or an external event that the reducer applies to the model.
#[derive(Debug, Clone, PartialEq)]
pub enum Action {
    /// Edits the plan.
    Edit(Edit),
    /// Edits the cluster form, and with it the plan.
    EditForm(Patch<FormDraft>),
    /// Edits the inputs that the open view keeps in the URL.
    EditView(Patch<ViewState>),
    /// Reduces the actions that a function derives from the current state.
    Derive(Patch<(Rc<Model>, Vec<Action>)>),
    /// Edits the proposed change, which is empty if there is no proposal.
    EditChange(Patch<ProposedChange>),
    /// Opens the preview of a change, unless the plan has changed since the advice was calculated.
    Preview(ProposedChange),
    /// Replaces the plan with a calculated one, unless the plan has changed since.
    Record(ProposedChange),
    /// Updates the proposal.
    Proposal(ProposalAction),
    /// An input lost focus, so the next keystroke starts a new undo step.
    EndTyping,
    /// The text of an input that sends [`Edit::Keystroke`] is invalid, so its valid prefixes no
    /// longer apply.
    RevertKeystrokes,
    /// Undoes the last step.
    Undo,
    /// Undoes what the newest notice confirms, which may be the opening of a plan.
    UndoNotice,
    /// Redoes the last undone step.
    Redo,
    /// Opens a new plan with its own ID.
    Open(Rc<Plan>, Notice),
    /// Marks the plan that was just opened as the example with this link.
    MarkAsExample(Rc<str>),
    /// Starts importing files or texts. The string names their source in messages. The plan changes
    /// only through a later action.
    Import(Array, String),
    /// Adds a pasted table to the import whose dialog is open.
    ExtendImport(String),
    /// Shows an update for the user to accept, or with `None` discards it.
    OfferUpdate(Option<Rc<PendingUpdate>>),
    /// Applies an update. It is one undo step in each plan.
    ApplyUpdate(Rc<PendingUpdate>),
    /// The import has finished or was canceled.
    EndImport,
    /// Updates the fleet, which is the set of clusters from an export.
    Fleet(FleetAction),
    /// Shows the plan from a link. The user's own plan is kept.
    OpenLink(PlanReadResult),
    /// A worker has encoded the link for the shared or typed plan with this ID.
    LinkEncoded(Id, Rc<str>),
    /// Opens the plan, fleet and view that a URL specifies.
    Visit(Box<Visit>),
    /// Hides the warning about the URL.
    DismissWarning,
    /// A saved plan or fleet could not be read.
    Unreadable(OpenError),
    /// All writes to browser storage that failed earlier have now succeeded.
    Saved,
    /// The user has deleted the plan or the fleet with this ID.
    Deleted(Id),
    /// The shared plan becomes the user's own, under this name.
    KeepCopy(String),
    /// Leaves the shared plan and returns to the user's own.
    CloseShared,
    /// Closes the open plan, which stays saved, and shows the first screen.
    StartOver,
    /// Returns to the state of a first visit, after all stored data was deleted.
    Reset,
    /// Shows a notice.
    Notify(Notice),
    /// Restores the open plan's import warnings from browser storage.
    RestoreImportWarnings(ImportWarnings),
    /// Removes the notice at this index.
    DismissNotice(usize),
    /// A worker has assessed this plan.
    Assessed(Rc<Plan>, Rc<Report>),
    /// A worker has assessed the example in the form of a new cluster.
    StarterAssessed(Rc<Report>),
    /// The workers have failed to assess this plan.
    AssessmentFailed(Rc<Plan>),
    /// Repeats the calculations after a worker has failed.
    Retry,
    /// Simulates the failure of exactly these hosts.
    SetFailedHosts(Vec<u32>),
    /// Sets the view, its parameters and the simulated failures.
    Navigate(ViewState),
    /// Opens the view that contains a field, and reveals the field for focusing.
    FocusField(Field),
    /// Another tab has edited the plan with this ID.
    Merge(Id, Rc<Plan>),
}

impl Action {
    /// An action that applies `change` to the current view state.
    pub fn edit_view(change: impl Fn(&mut ViewState) + 'static) -> Action {
        Action::EditView(Patch::new(change))
    }

    /// An action that stands for those which `actions` returns for the current state.
    pub fn derive(actions: impl Fn(&Model) -> Vec<Action> + 'static) -> Action {
        Action::Derive(Patch::new(move |(model, derived): &mut (Rc<Model>, Vec<Action>)| {
            *derived = actions(model);
        }))
    }

    /// An action that opens a new plan and shows a confirmation with an Undo button.
    pub fn open(plan: Plan, source_name: &str) -> Action {
        let notice = Notice::note(format!("Opened {source_name}."));
        Action::Open(Rc::new(plan), notice.with_button(NoticeButton::Undo))
    }

    /// An action that imports a single text.
    pub fn open_text(text: &str, source_name: &str) -> Action {
        Action::Import(Array::of1(&text.into()), source_name.to_owned())
    }
}

impl OpenResult {
    /// Converts the result into an action that opens the plan or reports the error.
    ///
    /// The user's plan is never lost. A link opens as a separate shared plan, and any other input
    /// opens in one step that can be undone.
    pub fn into_action(self, source_name: &str) -> Action {
        match self.outcome {
            outcome if self.is_link => Action::OpenLink(outcome.map(Rc::new)),
            Err(error) => Action::Notify(Notice::open_failed(&error)),
            Ok(plan) => {
                let description = match self.kind.as_str() {
                    // A plan file is not an import, so its stored warnings still apply.
                    "" if self.warnings.is_empty() => return Action::open(plan, source_name),
                    "" => source_name.to_owned(),
                    kind => format!("{source_name} as {kind}"),
                };
                Action::Open(Rc::new(plan), Notice::opened(&description, self.warnings))
            }
        }
    }
}
