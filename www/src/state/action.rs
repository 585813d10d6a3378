//! The actions that change the state.

use std::rc::Rc;

use headroom::model::Plan;
use js_sys::Array;

use super::open::{Arrived, Read, Refusal};
use super::place::Id;
use super::remarks::Remarks;
use super::{Edit, Field, FleetAction, Look, Notice, Offer, ProposalAction, Visit};
use crate::kit::table::Applied;
use crate::report::{Report, Simulated};

/// What can happen.
#[derive(Debug, Clone, PartialEq)]
pub enum Action {
    /// The plan is changed.
    Edit(Edit),
    /// Opens the preview of a change, unless the plan has changed since the advice was calculated.
    Apply(Applied),
    /// Updates the proposal.
    Proposal(ProposalAction),
    /// An input was left: the next keystroke is a new step of undo.
    EndTyping,
    /// One step back.
    Undo,
    /// One step forward again.
    Redo,
    /// Opens a new plan with its own ID. Undo returns to the previous plan.
    Open(Rc<Plan>, Notice),
    /// Files or texts from outside are to be opened, called so in messages. What changes the plan is
    /// the action that comes of it.
    OpenTexts(Array, String),
    /// They were opened, or are not to be.
    EndImport,
    /// The clusters of an export change.
    Fleet(FleetAction),
    /// A link was opened: its plan is shown, the user's own is set aside.
    OpenLink(Read),
    /// A worker has written the link of the shared plan with this ID.
    Linked(Id, Rc<str>),
    /// Opens what an address names.
    Visit(Box<Visit>),
    /// Hides the warning about the address.
    DismissWarning,
    /// A saved plan or fleet could not be read.
    Unreadable(Refusal),
    /// Browser storage has accepted everything that it refused earlier.
    Saved,
    /// The user has deleted the plan or the fleet with this ID.
    Deleted(Id),
    /// The shared plan becomes the user's own.
    KeepCopy,
    /// The shared plan is closed.
    BackToMine,
    /// Nothing is stored any more: the page begins as for somebody who has never been there.
    Forget,
    /// A message.
    Notify(Notice),
    /// The stored import remarks of the open plan were found.
    RestoreRemarks(Remarks),
    /// A message was read.
    Dismiss(usize),
    /// A worker has answered a plan.
    Answered(Rc<Plan>, Rc<Report>),
    /// Workers have failed to answer a plan.
    GaveUp(Rc<Plan>),
    /// A worker counts this number of failures.
    Counting(Option<u32>),
    /// A host fails to see what happens, or is revived: its number, the first being 1.
    Fail(u32),
    /// These hosts fail, and no others.
    FailOnly(Vec<u32>),
    /// Another view is opened, or other hosts fail.
    Look(Look),
    /// An input of the plan is led to.
    Aim(Field),
    /// The planned placement is looked at, or today's.
    ShowPlanned(bool),
    /// A worker says what becomes of the VMs of hosts that fail.
    Simulated(Option<Rc<Simulated>>),
    /// Another tab has edited the plan with this ID.
    Merge(Id, Rc<Plan>),
}

impl Action {
    /// Opens a new plan, and confirms it.
    pub fn open(plan: Plan, what: &str) -> Action {
        let notice = Notice::note(format!("Opened {what}."));
        Action::Open(Rc::new(plan), notice.offering(Offer::Undo))
    }

    /// Opens a text.
    pub fn open_text(text: &str, what: &str) -> Action {
        Action::OpenTexts(Array::of1(&text.into()), what.to_owned())
    }
}

impl Arrived {
    /// What becomes of a text from outside. Nothing of the user's plan is lost: a link is shown
    /// beside it, anything else takes its place in one step that can be undone.
    pub fn into_action(self, what: &str) -> Action {
        match self.outcome {
            outcome if self.is_link => Action::OpenLink(outcome.map(Rc::new)),
            Err(refusal) => Action::Notify(Notice::refused(&refusal)),
            Ok(plan) => {
                let what = match self.kind.as_str() {
                    // A plan file is not an import, so its stored remarks still apply.
                    "" if self.remarks.is_empty() => return Action::open(plan, what),
                    "" => what.to_owned(),
                    kind => format!("{what} as {kind}"),
                };
                Action::Open(Rc::new(plan), Notice::opened(&what, self.remarks))
            }
        }
    }
}
