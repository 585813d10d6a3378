//! The button that opens the derivation of a value. A worker writes the derivation on demand.

use headroom_model::base::explain::{DEFAULT, Explanation, Input};
use yew::prelude::*;

use super::{Dialog, WORKER_FAILED};
use crate::browser::worker;
use crate::requests::topics::Explain;
use crate::shared::{Shared, ShownPlan};

/// The value to explain.
#[derive(Properties, PartialEq)]
pub struct ExplainButtonProps {
    /// The name of the value.
    pub subject: AttrValue,
    /// The key of the derivation. See [`headroom_text::report::explain::for_key`].
    pub derivation_key: AttrValue,
    /// Whether the button is only a question mark, as in a table row.
    #[prop_or_default]
    pub is_short: bool,
}

/// The button “How is this calculated?”
#[component]
pub fn ExplainButton(props: &ExplainButtonProps) -> Html {
    let plan = use_context::<ShownPlan>();
    let is_open = use_state(|| false);
    // `None` while calculating, and `Some(None)` if the worker failed.
    let response = use_state(|| None::<Option<Shared<Vec<Explanation>>>>);
    let on_open = {
        let (is_open, response, derivation_key) =
            (is_open.clone(), response.clone(), props.derivation_key.clone());
        Callback::from(move |_: MouseEvent| {
            is_open.set(true);
            response.set(None);
            let response = response.clone();
            let plan = plan.as_ref().map(|plan| &plan.0);
            worker::send_detached(Explain(derivation_key.to_string()), plan, move |explanations| {
                response.set(Some(explanations.map(Shared::new)));
            });
        })
    };
    let on_close = {
        let is_open = is_open.clone();
        Callback::from(move |()| is_open.set(false))
    };
    html! {
        <>
            <button type="button" class={classes!("how", props.is_short.then_some("short"))}
                aria-label={format!("How is this calculated? {}", props.subject)} aria-haspopup="dialog"
                title="How is this calculated?" onclick={on_open}>
                { if props.is_short { "?" } else { "How is this calculated?" } }
            </button>
            if *is_open {
                <Dialog title={props.subject.clone()} class="derivation" {on_close}>
                    { match &*response {
                        None => html! { <p class="state" role="status">{ "Calculating…" }</p> },
                        Some(None) => html! { <p role="alert">{ WORKER_FAILED }</p> },
                        Some(Some(explanations)) => explanations.iter().map(derivation).collect(),
                    } }
                    <form method="dialog"><button>{ "Close" }</button></form>
                </Dialog>
            }
        </>
    }
}

/// A number with its formula, and its inputs as a table.
fn derivation(explanation: &Explanation) -> Html {
    html! {
        <article>
            <h3>{ &explanation.title }</h3>
            <p class="result">{ &explanation.result }</p>
            <p class="formula">{ &explanation.formula }</p>
            <table>
                <thead>
                    <tr><th scope="col">{ "Input" }</th><th scope="col">{ "Value" }</th><th scope="col">{ "Source" }</th></tr>
                </thead>
                <tbody>{ for explanation.inputs.iter().map(input) }</tbody>
            </table>
            <p class="source">{ format!("Source: {}", explanation.source) }</p>
        </article>
    }
}

fn input(input: &Input) -> Html {
    let default_source = input.origin.strip_prefix(DEFAULT);
    html! {
        <tr>
            <th scope="row">{ &input.name }</th>
            <td>{ &input.value }</td>
            <td>
                if default_source.is_some() {
                    <b class="default">{ DEFAULT }</b>
                }
                { default_source.unwrap_or(&input.origin) }
            </td>
        </tr>
    }
}
