//! Has workers assess the proposal, and keeps it in the address.

use std::cell::Cell;
use std::rc::Rc;

use yew::prelude::*;

use super::answering::Same;
use crate::ask::fixes::AssessProposal;
use crate::ask::proposal_link::{ReadProposal, WriteProposal};
use crate::browser::address;
use crate::browser::worker::{self, Heard, ask_alone};
use crate::state::open::Refusal;
use crate::state::{Action, Model, ProposalAction};

/// Reads, assesses and writes the proposal whenever it changes.
#[hook]
pub fn use_proposal(model: &Model, dispatch: &Callback<Action>) {
    let dispatch = dispatch.reform(Action::Proposal);
    let today = model.plan().clone();
    let proposed = model.proposal().map(|proposal| Same(proposal.plan.clone()));
    {
        let (today, dispatch) = (today.clone(), dispatch.clone());
        let is_assessed = model.proposal().is_some_and(|one| one.preview.is_some());
        use_effect_with(proposed.clone(), move |proposed| {
            let job = proposed
                .as_ref()
                .filter(|_| !is_assessed)
                .map(|Same(plan)| {
                    let assessed = plan.clone();
                    ask_alone(AssessProposal(today.into()), Some(plan), move |heard| {
                        if let Heard::Answer(preview) = heard {
                            let preview = preview.map(Rc::new);
                            dispatch.emit(ProposalAction::Assessed(assessed.clone(), preview));
                        }
                    })
                });
            move || drop(job)
        });
    }
    let unread = model.unread_proposal.clone();
    use_effect_with((proposed, unread), move |(proposed, unread)| {
        let is_wanted = Rc::new(Cell::new(true));
        let still = is_wanted.clone();
        if let Some(text) = unread.clone() {
            let (link, before) = (address::plan(), today.clone());
            worker::ask(ReadProposal { text, link }, Some(&today), move |read| {
                let read = read.unwrap_or_else(|| Err(Refusal::unanswered()));
                if still.get() {
                    dispatch.emit(ProposalAction::Decoded(before, read.map(Rc::new)));
                }
            });
        } else if let Some(Same(plan)) = proposed {
            let request = WriteProposal(plan.clone().into());
            worker::ask(request, Some(&today), move |text| {
                if still.get() {
                    address::keep_proposal(text);
                }
            });
        } else {
            address::keep_proposal(None);
        }
        move || is_wanted.set(false)
    });
}
