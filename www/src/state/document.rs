//! A plan with its identity and its own undo history.

use std::rc::Rc;

use headroom_model::edit::typed;
use headroom_model::model::Plan;

use super::history::History;
use super::place::Id;
use super::proposal_slot::ProposalSlot;

/// The link of the example in the form, as in `#example&/placement`.
/// The link of another example continues with a hyphen and its name.
pub const STARTER_LINK: &str = "example";

/// The source of a plan, which determines where it is saved.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Origin {
    /// No cluster is open. The plan is the example, which is not shown.
    Blank,
    /// An example, which is not saved. Its first edit makes it the user's own.
    Example,
    /// The user's own plan, saved in browser storage.
    Own,
    /// A plan from a link, saved in the URL.
    Shared,
}

/// A plan that was opened in this tab.
#[derive(Debug, Clone)]
pub struct Document {
    /// Stays the same through all edits.
    pub id: Id,
    /// Where the plan is saved.
    pub origin: Origin,
    /// The plan as it was read from storage or a link. A new plan has none.
    pub loaded: Option<Rc<Plan>>,
    /// The latest link of a shared or typed plan, or the link of an example.
    pub link: Option<Rc<str>>,
    /// For a plan from the user's own address, the ID of its saved state, which differs.
    pub newer: Option<Id>,
    /// The proposed change of the plan.
    pub proposal: ProposalSlot,
    pub(super) history: History,
    /// The plan that was open when this one was created. The Undo button of that notice returns to it.
    pub(super) previous: Option<Id>,
}

impl Document {
    /// A plan that is not saved yet.
    pub(super) fn new(id: Id, origin: Origin, plan: Rc<Plan>) -> Document {
        Document {
            id,
            origin,
            loaded: None,
            link: None,
            newer: None,
            proposal: ProposalSlot::new(plan.clone()),
            history: History::new(plan),
            previous: None,
        }
    }

    /// A plan that needs no saving until it is edited.
    pub(super) fn from_storage(id: Id, plan: Rc<Plan>) -> Document {
        let mut document = Document::new(id, Origin::Own, plan.clone());
        document.loaded = Some(plan);
        document.proposal.unread_count = 1;
        document
    }

    /// Whether the proposal has yet to be passed to browser storage.
    pub fn has_unsaved_proposal(&self) -> bool {
        self.origin == Origin::Own && !self.proposal.is_stored()
    }

    /// Whether it came from a link, and has edits that only the address holds.
    pub fn is_edited_link(&self) -> bool {
        self.origin == Origin::Shared && self.history.can_undo()
    }

    /// Applies the proposed change to the current plan.
    pub(super) fn sync_proposal(&mut self) {
        self.proposal.follow(self.history.plan(), self.history.step_count());
    }

    /// Whether it is the user's own plan, and was typed into the form.
    pub fn is_typed(&self) -> bool {
        self.origin == Origin::Own && typed::is_typed(self.plan())
    }

    /// Whether it is the unedited example of the form.
    pub fn is_starter(&self) -> bool {
        self.link.as_deref() == Some(STARTER_LINK)
    }

    /// The link for the address bar. Imported names stay out of the browser's history.
    pub fn link_in_address(&self) -> Option<String> {
        let is_shown = matches!(self.origin, Origin::Shared | Origin::Example) || self.is_typed();
        self.link.as_deref().filter(|_| is_shown).map(str::to_owned)
    }

    /// The plan with all edits.
    pub fn plan(&self) -> &Rc<Plan> {
        self.history.plan()
    }
}
