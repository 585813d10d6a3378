//! The user's own placement, which is the plan's proposal. It is therefore in the address, in a shared
//! link and in the undo history.

use std::rc::Rc;

use headroom_assess::assess::checks::Summary;
use headroom_model::model::Plan;
use yew::prelude::*;

use crate::browser::worker;
use crate::kit::use_request;
use crate::report::board::Layout;
use crate::requests::placement::{PlaceVms, ProposedLayout};
use crate::shared::{Shared, ShownPlan};
use crate::state::{Action, ProposalAction, ProposedChange};

/// The proposal of the open plan, which need not be a placement.
#[derive(Clone, PartialEq)]
pub struct OpenProposal {
    pub plan: Shared<Plan>,
    /// `None` while it is pending, or if the plan has errors.
    pub summary: Option<Summary>,
    pub is_pending: bool,
}

/// The state of the user's own placement.
pub struct OwnPlacement {
    /// `None` if there is no proposal, or if it changes more than the hosts of VMs.
    pub layout: Option<Shared<Layout>>,
    /// Whether the proposal has this layout already.
    pub is_proposed: bool,
    /// Takes the new layout, and whether it continues this one.
    pub onchange: Callback<(Layout, bool)>,
}

/// The last edit, which is drawn before a worker has made a plan of it.
#[derive(Clone)]
struct LastEdit {
    base: ShownPlan,
    layout: Shared<Layout>,
    plan: Option<Rc<Plan>>,
}

#[hook]
pub fn use_own_placement(
    proposal: Option<&OpenProposal>,
    dispatch: &Callback<Action>,
) -> OwnPlacement {
    let base = use_context::<ShownPlan>();
    let (last_edit, edit_count) = (use_state(|| None::<LastEdit>), use_mut_ref(|| 0_u32));
    let request = use_request(ProposedLayout(proposal.map(|proposal| proposal.plan.clone())));

    let is_current = |edit: &&LastEdit| {
        let is_open = |plan: &Rc<Plan>| proposal.is_some_and(|open| Rc::ptr_eq(&open.plan.0, plan));
        Some(&edit.base) == base.as_ref() && edit.plan.as_ref().is_none_or(is_open)
    };
    let (layout, is_proposed) = match last_edit.as_ref().filter(is_current) {
        Some(edit) => (Some(edit.layout.clone()), edit.plan.is_some()),
        None if proposal.is_none() || request.plan != base => (None, false),
        None => (request.value.and_then(|layout| Option::clone(&layout)), !request.is_stale),
    };

    let (set_last_edit, dispatch) = (last_edit.setter(), dispatch.clone());
    let onchange = Callback::from(move |(layout, continues): (Layout, bool)| {
        let Some(base) = base.clone() else {
            return;
        };
        let edit = LastEdit { base: base.clone(), layout: Shared::new(layout), plan: None };
        set_last_edit.set(Some(edit.clone()));
        *edit_count.borrow_mut() += 1;
        let (number, edit_count) = (*edit_count.borrow(), edit_count.clone());
        let (set_last_edit, dispatch) = (set_last_edit.clone(), dispatch.clone());
        worker::send(PlaceVms(edit.layout.clone()), Some(&base.0), move |response| {
            let plan = response.flatten().map(|plan| plan.0);
            if let Some(after) = plan.clone() {
                let change = ProposedChange { before: edit.base.0.clone(), after };
                let action = if continues { ProposalAction::Edit } else { ProposalAction::Replace };
                dispatch.emit(Action::Proposal(action(change)));
            }
            if *edit_count.borrow() == number {
                set_last_edit.set(plan.map(|plan| LastEdit { plan: Some(plan), ..edit }));
            }
        });
    });
    OwnPlacement { layout, is_proposed, onchange }
}
