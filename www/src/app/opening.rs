//! Loads the initial plan and later external input. Workers parse the text.

use std::rc::Rc;

use headroom::format::link::inventory;
use headroom::model::Plan;
use yew::Callback;

use crate::ask::assess::Assess;
use crate::ask::texts::{Open, Resume};
use crate::ask::{Ask, Listed, Plans};
use crate::browser::{address, drawn, storage, worker};
use crate::report::Report;
use crate::state::open::{Read, Refusal};
use crate::state::{Action, ProposalAction, Start, example};

/// What the address holds besides the view.
enum Linked {
    Plan(String),
    /// What a cluster's console has written: it is looked at before anything is taken over.
    Inventory(String),
}

fn linked() -> Option<Linked> {
    let text = address::new_plan()?;
    Some(if inventory::is_one(&text) {
        Linked::Inventory(text)
    } else {
        Linked::Plan(text)
    })
}

/// Opens an inventory from the address: with its preview.
fn import(text: &str) -> Action {
    Action::open_text(&format!("#{text}"), "the inventory in the link")
}

/// Reads the proposal in the address, if it is a new one.
fn proposal(has_new_plan: bool) -> Option<Action> {
    let text = address::new_proposal(has_new_plan)?;
    Some(Action::Proposal(ProposalAction::Read(text)))
}

/// Reads what the page opens with, and has it answered.
pub fn begin(then: impl FnOnce(Start) + 'static) {
    let stored = storage::stored_text();
    read(stored.clone().map(Resume), move |saved| {
        if let (Some(text), Some(saved)) = (stored, &saved) {
            storage::has_read(text, saved.is_ok());
        }
        let (link, inventory) = match linked() {
            Some(Linked::Plan(text)) => (Some(Open::Link(text)), None),
            Some(Linked::Inventory(text)) => (None, Some(import(&text))),
            None => (None, None),
        };
        read(link, move |link| {
            let shown = |read: &Option<Read>| read.as_ref()?.as_ref().ok().cloned();
            let plan = shown(&link).or_else(|| shown(&saved));
            let begin = |plan, report| {
                then(Start {
                    saved,
                    link,
                    plan,
                    report,
                    look: address::follow_look(),
                    then: inventory.or_else(|| proposal(true)),
                });
            };
            if plan.is_none()
                && let Some((example, report)) = drawn::answered_example()
            {
                return begin(Rc::new(example), Rc::new(report));
            }
            let plan = plan.unwrap_or_else(|| Rc::new(example::plan()));
            answer(&plan.clone(), move |report| begin(plan, report));
        });
    });
}

/// Has a plan answered.
fn answer(plan: &Rc<Plan>, then: impl FnOnce(Rc<Report>) + 'static) {
    worker::ask(Assess, Some(plan), move |report| {
        then(Rc::new(report.unwrap_or_default()));
    });
}

/// Reads a text, if there is one.
fn read<Text>(text: Option<Text>, then: impl FnOnce(Option<Read>) + 'static)
where
    Text: Ask<Answer = Result<Plan, Refusal>> + Listed<Module = Plans>,
{
    let Some(text) = text else {
        return then(None);
    };
    worker::ask(text, None, move |answer| {
        let answer = answer.unwrap_or_else(|| Err(Refusal::unanswered()));
        then(Some(answer.map(Rc::new)));
    });
}

/// Follows the address: opens another plan, and looks at what it says.
pub fn follow_address(dispatch: &Callback<Action>) {
    let (dispatch, look) = (dispatch.clone(), address::follow_look());
    let link = match linked() {
        Some(Linked::Inventory(text)) => {
            dispatch.emit(import(&text));
            None
        }
        Some(Linked::Plan(text)) => Some(Open::Link(text)),
        None => None,
    };
    let proposal = proposal(link.is_some());
    read(link, move |link| {
        // The proposal of a refused link is not about the plan that stays open.
        let proposal = proposal.filter(|_| !matches!(link, Some(Err(_))));
        let opened = link.map(Action::OpenLink);
        for action in opened.into_iter().chain(proposal) {
            dispatch.emit(action);
        }
        dispatch.emit(Action::Look(look));
    });
}
