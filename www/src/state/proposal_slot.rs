//! The proposal of one plan, with its undo history and its state in browser storage.
//!
//! The change stays as the user proposed it, and is reapplied to each state of the plan. A
//! half-typed value therefore never damages it.

use std::rc::Rc;

use headroom_model::model::Plan;

use super::proposal::{Proposal, ProposalState, ProposedChange};
use super::rebase::{RebaseError, rebase};
use crate::requests::fixes::ProposalPreview;
use crate::shared::ByIdentity;

/// The number of edits of a proposal that can be undone.
const MAX_STEPS: usize = 200;

/// The step count of the plan's own history, which orders the two histories, and a proposal.
type Step = (usize, ProposalState);

/// The proposal of one plan.
#[derive(Debug, Clone)]
pub struct ProposalSlot {
    plan: Rc<Plan>,
    /// The step count of the plan's history.
    plan_steps: usize,
    /// The change that is saved with the plan.
    own: ProposalState,
    /// A different change from the URL, which is shown in its place but not saved.
    linked: ProposalState,
    /// Whether `own` is a previewed fix, which one click proposes again.
    is_advice: bool,
    /// The shown change, applied to `plan`.
    applied: Option<Result<Proposal, RebaseError>>,
    /// The last known title, which stays while an edit of the plan is assessed.
    title: String,
    past: Vec<Step>,
    future: Vec<Step>,
    /// The changes that became the plan. Undoing that step proposes them again.
    completed: Vec<Step>,
    /// The change that browser storage has.
    stored: ProposalState,
    /// The number of writes to browser storage that this tab has yet to read.
    pub unread_count: u32,
}

impl ProposalSlot {
    pub(super) fn new(plan: Rc<Plan>) -> ProposalSlot {
        ProposalSlot {
            plan,
            plan_steps: 0,
            own: None,
            linked: None,
            is_advice: false,
            applied: None,
            title: String::new(),
            past: Vec::new(),
            future: Vec::new(),
            completed: Vec::new(),
            stored: None,
            unread_count: 0,
        }
    }

    /// The proposal for the current plan, or why the change does not apply to it.
    pub fn applied(&self) -> Option<Result<&Proposal, &RebaseError>> {
        self.applied.as_ref().map(Result::as_ref)
    }

    /// The title of the change. It is empty until a worker has assessed the change.
    pub fn title(&self) -> &str {
        &self.title
    }

    /// Whether the shown change is from the URL, and a different one is saved.
    pub fn hides_saved(&self) -> bool {
        self.linked.is_some() && self.own.is_some()
    }

    /// The change that is saved with the plan.
    pub fn own(&self) -> &ProposalState {
        &self.own
    }

    pub(super) fn is_stored(&self) -> bool {
        self.own.clone().map(ByIdentity) == self.stored.clone().map(ByIdentity)
    }

    /// Whether replacing the proposal may lose the user's own work.
    pub(super) fn has_work(&self) -> bool {
        self.own.is_some() && !self.is_advice
    }

    /// Whether the shown change is a previewed fix.
    pub(super) fn is_previewed_fix(&self) -> bool {
        self.own.is_some() && self.linked.is_none() && self.is_advice
    }

    /// Whether `plan` is the proposed plan.
    pub(super) fn proposes(&self, plan: &Plan) -> bool {
        matches!(self.applied(), Some(Ok(proposal)) if *proposal.plan == *plan)
    }

    /// Applies the change to a new state of the plan, or ends it if that step has made it.
    pub(super) fn follow(&mut self, plan: &Rc<Plan>, plan_steps: usize) {
        if Rc::ptr_eq(plan, &self.plan) {
            return;
        }
        if plan_steps > self.plan_steps && self.proposes(plan) {
            let change = self.linked.take().or_else(|| self.own.take());
            self.completed.push((plan_steps, change));
        } else if let Some((_, change)) = self.completed.pop_if(|(steps, _)| *steps > plan_steps) {
            self.own = self.own.take().or(change);
        }
        (self.plan, self.plan_steps) = (plan.clone(), plan_steps);
        self.apply();
    }

    fn apply(&mut self) {
        let change = self.linked.as_ref().or(self.own.as_ref());
        self.applied = change.map(|change| proposal_for(change, &self.plan));
    }

    /// Replaces the change, and returns the previous one.
    fn replace(&mut self, change: ProposalState) -> ProposalState {
        let previous = std::mem::replace(&mut self.own, change);
        (self.linked, self.is_advice) = (None, false);
        self.title.clear();
        self.apply();
        previous
    }

    /// Replaces the change in a step that can be undone.
    pub(super) fn edit(&mut self, change: ProposalState) {
        let previous = self.replace(change);
        self.past.push((self.plan_steps, previous));
        self.past.drain(..self.past.len().saturating_sub(MAX_STEPS));
        self.clear_redo();
    }

    /// Previews a fix, or ends the preview. That is a step only if it replaces the user's work.
    pub(super) fn preview(&mut self, change: ProposalState) {
        if self.has_work() {
            self.edit(change);
        } else {
            self.replace(change);
        }
        self.is_advice = true;
    }

    /// Shows the change in a URL, without overwriting a saved one.
    pub(super) fn open_linked(&mut self, change: ProposedChange) {
        if self.proposes(&change.after) {
            return;
        }
        let Some(own) = &self.own else {
            self.replace(Some(Rc::new(change)));
            return;
        };
        let is_own = proposal_for(own, &self.plan).is_ok_and(|own| own.plan == change.after);
        self.linked = (!is_own).then(|| Rc::new(change));
        self.title.clear();
        self.apply();
    }

    /// Drops the shown change.
    pub(super) fn discard(&mut self) {
        if self.linked.is_some() {
            self.replace(self.own.clone());
        } else {
            self.preview(None);
        }
    }

    /// Takes the change from browser storage, unless this tab is about to save a later one.
    pub(super) fn restore(&mut self, change: ProposalState) {
        self.unread_count = 0;
        if !self.is_stored() || change == self.own {
            return;
        }
        self.stored.clone_from(&change);
        if self.linked.is_some() {
            self.own = change;
        } else if self.has_work() {
            self.edit(change);
        } else {
            self.replace(change);
        }
    }

    pub(super) fn set_stored(&mut self, change: ProposalState) {
        self.stored = change;
    }

    /// Stores the results for a proposed plan. `None` means that the worker failed.
    pub(super) fn set_preview(&mut self, plan: &Rc<Plan>, preview: Option<Rc<ProposalPreview>>) {
        if let Some(Ok(proposal)) = &mut self.applied
            && Rc::ptr_eq(&proposal.plan, plan)
        {
            self.title = preview.iter().map(|preview| preview.change.title.as_str()).collect();
            (proposal.has_failed, proposal.preview) = (preview.is_none(), preview);
        }
    }

    pub(super) fn clear_failure(&mut self) {
        if let Some(Ok(proposal)) = &mut self.applied {
            proposal.has_failed = false;
        }
    }

    /// Whether the latest step is an edit of the proposal.
    pub(super) fn can_undo(&self) -> bool {
        self.past.last().is_some_and(|(steps, _)| *steps >= self.plan_steps)
    }

    /// Whether the next step is an edit of the proposal.
    pub(super) fn can_redo(&self) -> bool {
        self.future.last().is_some_and(|(steps, _)| *steps <= self.plan_steps)
    }

    pub(super) fn undo(&mut self) {
        if let Some((steps, change)) = self.past.pop() {
            let undone = self.replace(change);
            self.future.push((steps, undone));
        }
    }

    pub(super) fn redo(&mut self) {
        if let Some((steps, change)) = self.future.pop() {
            let previous = self.replace(change);
            self.past.push((steps, previous));
        }
    }

    pub(super) fn clear_redo(&mut self) {
        self.future.clear();
    }
}

fn proposal_for(change: &ProposedChange, current: &Rc<Plan>) -> Result<Proposal, RebaseError> {
    let plan = if change.before == *current {
        change.after.clone()
    } else {
        Rc::new(rebase(&change.before, &change.after, current)?)
    };
    Ok(Proposal { base_plan: current.clone(), plan, preview: None, has_failed: false })
}
