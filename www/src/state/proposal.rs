//! A proposed change, which is stored separately from the plan until the user marks it as done.

use std::rc::Rc;

use headroom_model::model::Plan;

use super::place::Id;
use crate::report::ReportAnswers;
use crate::requests::fixes::ProposalPreview;
use crate::requests::open::PlanReadResult;

/// The route that compares a proposal with the current plan.
pub const PREVIEW_ROUTE: &str = "preview";

/// A plan before and after a change that the user wants to preview.
#[derive(Debug, Clone, PartialEq)]
pub struct ProposedChange {
    /// The plan for which the change was calculated.
    pub before: Rc<Plan>,
    /// The plan with the change.
    pub after: Rc<Plan>,
}

/// A proposed change, applied to the current state of its plan.
#[derive(Debug, Clone)]
pub struct Proposal {
    /// The plan before the change.
    pub base_plan: Rc<Plan>,
    /// The plan after the change.
    pub plan: Rc<Plan>,
    /// Its results, once a worker has calculated them.
    pub preview: Option<Rc<ProposalPreview>>,
    /// Whether the worker has failed.
    pub has_failed: bool,
}

impl Proposal {
    /// The results for the proposed plan. `None` if they are pending or the plan has errors.
    pub fn answers(&self) -> Option<&ReportAnswers> {
        self.preview.as_ref()?.report.answers.as_ref()
    }
}

/// A change as the user proposed it, or `None` for no proposal.
pub type ProposalState = Option<Rc<ProposedChange>>;

/// An action that updates the proposal.
#[derive(Debug, Clone, PartialEq)]
pub enum ProposalAction {
    /// Proposes a change without leaving the view.
    Propose(ProposedChange),
    /// The same as a step that can be undone, such as the move of a VM on the board.
    Edit(ProposedChange),
    /// Like [`ProposalAction::Edit`], for a change that does not start from the proposal.
    Replace(ProposedChange),
    /// The URL contains this encoded proposal.
    FromUrl(String),
    /// A worker has decoded the URL's proposal against this base plan.
    Decoded(Rc<Plan>, PlanReadResult),
    /// A worker has assessed this proposed plan. `None` means that the worker failed.
    Assessed(Rc<Plan>, Option<Rc<ProposalPreview>>),
    /// Drops the proposal.
    Discard,
    /// The change has been made in the real cluster, so the proposed plan becomes the plan.
    Complete,
    /// Another change has been made in the real cluster. The proposal stays.
    Apply(ProposedChange),
    /// This proposal was read from browser storage for the plan with this ID.
    Restored(Id, ProposalState),
    /// This proposal was passed to browser storage for the plan with this ID.
    Stored(Id, ProposalState),
    /// Another tab has changed the stored proposal of the plan with this ID.
    StorageChanged(Id),
}
