//! The dialog that lists the example plans.

use yew::prelude::*;

use super::AboutPlan;
use crate::ask::texts::Open;
use crate::browser::worker;
use crate::kit::Dialog;
use crate::state::open::Refusal;
use crate::state::{Action, Notice, example};

/// The dialog. Opening an example is one undoable step.
#[component]
pub fn Examples(about: &AboutPlan) -> Html {
    let row = |one: &'static example::Example| {
        let (dispatch, on_close) = (about.dispatch.clone(), about.on_close.clone());
        let onclick = Callback::from(move |_| {
            let dispatch = dispatch.clone();
            worker::ask(Open::Example(one.name.to_owned()), None, move |answer| {
                let answer = answer.unwrap_or_else(|| Err(Refusal::unanswered()));
                dispatch.emit(match answer {
                    Ok(plan) => Action::open(plan, "the example"),
                    Err(refusal) => Action::Notify(Notice::refused(&refusal)),
                });
            });
            on_close.emit(());
        });
        html! {
            <li>
                <button type="button" class="plain" {onclick}>{ one.title }</button>
                <small>{ one.shows }</small>
            </li>
        }
    };
    html! {
        <Dialog title="Examples" class="examples" on_close={&about.on_close}>
            <p class="soft">{ "An example opens as a new plan. Your own plans stay saved." }</p>
            <ul>{ for example::EXAMPLES.iter().map(row) }</ul>
            <form method="dialog"><button>{ "Close" }</button></form>
        </Dialog>
    }
}
