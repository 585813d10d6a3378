//! The Placement section, which compares the current placement with a proposed one and lists the
//! fewest moves.

mod comparison;
mod moves;

use yew::prelude::*;

use super::Page;
use super::fixes::script_buttons;
use crate::kit::sends;
use crate::report::placement::Recommendation;
use crate::shared::{Shared, ShownPlan};
use crate::state::{Action, ProposedChange};
use headroom::model::Plan;

pub use comparison::placement;

/// A result in a few words, with its explanation and actions.
fn result_line(title: &str, explanation: &str, actions: Html) -> Html {
    html! {
        <div class="result-line">
            <div><h2 class="big">{ title.to_owned() }</h2><p class="soft">{ explanation.to_owned() }</p></div>
            <div class="inline no-print">{ actions }</div>
        </div>
    }
}

/// Returns a callback that previews a plan with another placement.
fn on_preview(
    dispatch: &Callback<Action>,
    current: &ShownPlan,
    proposed: &Shared<Plan>,
) -> Callback<MouseEvent> {
    let change = ProposedChange {
        before: current.0.clone(),
        after: proposed.0.clone(),
    };
    sends(dispatch, Action::Preview(change))
}

/// The recommendation, with a button that previews it and links to further views.
fn recommendation(advice: &Recommendation, current: &ShownPlan, links: &Links) -> Html {
    let actions = html! {
        <>
            if let Some(proposed) = &advice.moved_plan {
                <button type="button" class="primary" onclick={on_preview(&links.dispatch, current, proposed)}>
                    { "Preview this change" }
                </button>
                { script_buttons(&advice.change, [&current.0, &proposed.0], &links.dispatch) }
            }
            if advice.needs_other_fix {
                { links.fixes.clone() }
            }
        </>
    };
    result_line(&advice.title, &advice.explanation, actions)
}

/// The links and the dispatcher that the components of this section share.
#[derive(Clone, PartialEq)]
struct Links {
    dispatch: Callback<Action>,
    fixes: Html,
    inventory: Html,
}

impl Links {
    fn new(page: Page<'_>) -> Links {
        Links {
            dispatch: page.dispatch.clone(),
            fixes: button_link(page, "overview", "See all fixes"),
            inventory: button_link(page, "plan/vms", "Enter current hosts"),
        }
    }
}

fn button_link(page: Page<'_>, view: &'static str, text: &'static str) -> Html {
    html! { <a class="button" href={page.href(view)} onclick={page.on_link(view)}>{ text }</a> }
}
