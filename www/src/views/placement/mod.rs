//! The Placement section: the current placement beside a proposed one, and the fewest moves.

mod comparison;
mod moves;

use yew::prelude::*;

use super::Page;
use super::fixes::script_buttons;
use crate::kit::how::About;
use crate::kit::table::Applied;
use crate::kit::{Shared, sends};
use crate::report::placement::Recommendation;
use crate::state::Action;
use headroom::model::Plan;

pub use comparison::placement;

/// A result in a few words, with its explanation and actions.
fn result(title: &str, explanation: &str, actions: Html) -> Html {
    html! {
        <div class="result-line">
            <div><h2 class="big">{ title.to_owned() }</h2><p class="soft">{ explanation.to_owned() }</p></div>
            <div class="inline no-print">{ actions }</div>
        </div>
    }
}

/// Opens the preview of a plan with another placement.
fn preview(
    dispatch: &Callback<Action>,
    about: &About,
    moved: &Shared<Plan>,
) -> Callback<MouseEvent> {
    let change = Applied {
        before: about.0.clone(),
        after: moved.0.clone(),
    };
    sends(dispatch, Action::Apply(change))
}

/// The recommendation, with a button that previews it and links to further views.
fn recommendation(shown: &Recommendation, about: &About, links: &Links) -> Html {
    let actions = html! {
        <>
            if let Some(moved) = &shown.moved {
                <button type="button" class="primary" onclick={preview(&links.dispatch, about, moved)}>
                    { "Preview this change" }
                </button>
                { script_buttons(&shown.change, [&about.0, &moved.0], &links.dispatch) }
            }
            if shown.needs_other_fix {
                { links.fixes.clone() }
            }
        </>
    };
    result(&shown.title, &shown.explanation, actions)
}

/// What the components of this section need from the page.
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
