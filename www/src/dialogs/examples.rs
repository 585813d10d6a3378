//! The dialog that lists the example plans.

use yew::prelude::*;

use super::PlanDialogProps;
use crate::browser::worker;
use crate::example;
use crate::kit::Dialog;
use crate::requests::open::OpenError;
use crate::requests::plan_io::OpenPlan;
use crate::state::{Action, Notice};

/// The dialog. Opening an example is one undoable step.
#[component]
pub fn Examples(props: &PlanDialogProps) -> Html {
    let row = |example: &'static example::Example| {
        let (dispatch, on_close) = (props.dispatch.clone(), props.on_close.clone());
        let onclick = Callback::from(move |_| {
            let dispatch = dispatch.clone();
            let link = format!("{}{}", example::LINK_PREFIX, example.name);
            worker::send(OpenPlan(link.clone()), None, move |result| {
                let result = result.unwrap_or_else(|| Err(OpenError::worker_failed()));
                dispatch.emit(match result {
                    Ok(plan) => Action::derive(move |_| {
                        let mark = Action::MarkAsExample(link.as_str().into());
                        vec![Action::open(plan.clone(), "the example"), mark]
                    }),
                    Err(refusal) => Action::Notify(Notice::open_failed(&refusal)),
                });
            });
            on_close.emit(());
        });
        html! {
            <li>
                <button type="button" class="plain" {onclick}>{ example.title }</button>
                <small>{ example.shows }</small>
            </li>
        }
    };
    html! {
        <Dialog title="Examples" class="examples" on_close={&props.on_close}>
            <p class="soft">{ "An example is saved only if you edit it. Your own plans stay saved." }</p>
            <ul>{ for example::EXAMPLES.iter().map(row) }</ul>
            <form method="dialog"><button>{ "Close" }</button></form>
        </Dialog>
    }
}
