//! The button that opens the derivation of a value. A worker writes the derivation on demand.

use std::rc::Rc;

use headroom::base::explain::{DEFAULT, Explanation, Input};
use headroom::model::Plan;
use yew::prelude::*;

use super::{Dialog, FAILURE, Shared};
use crate::ask::topics::Explain;
use crate::browser::worker;

/// The plan that the shown answers are about.
#[derive(Debug, Clone)]
pub struct About(pub Rc<Plan>);

impl PartialEq for About {
    /// Plans are immutable, so their address identifies them.
    fn eq(&self, other: &About) -> bool {
        Rc::ptr_eq(&self.0, &other.0)
    }
}

/// The value to explain.
#[derive(Properties, PartialEq)]
pub struct HowProps {
    /// The name of the value.
    pub of: AttrValue,
    /// The key of the derivation. See [`headroom::report::explain::about`].
    pub asked: AttrValue,
    /// Whether the button is only a question mark, as in a table row.
    #[prop_or_default]
    pub is_short: bool,
}

/// The button “How is this calculated?”
#[component]
pub fn How(props: &HowProps) -> Html {
    let about = use_context::<About>();
    let is_open = use_state(|| false);
    let answer = use_state(|| None::<Option<Shared<Vec<Explanation>>>>);
    let ask = {
        let (is_open, answer, asked) = (is_open.clone(), answer.clone(), props.asked.clone());
        Callback::from(move |_: MouseEvent| {
            is_open.set(true);
            answer.set(None);
            let answered = answer.clone();
            let about = about.as_ref().map(|about| &about.0);
            worker::ask_aside(Explain(asked.to_string()), about, move |found| {
                answered.set(Some(found.map(Shared::new)));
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
                aria-label={format!("How is this calculated? {}", props.of)} aria-haspopup="dialog"
                title="How is this calculated?" onclick={ask}>
                { if props.is_short { "?" } else { "How is this calculated?" } }
            </button>
            if *is_open {
                <Dialog title={props.of.clone()} class="derivation" {on_close}>
                    { match &*answer {
                        None => html! { <p class="state" role="status">{ "Calculating…" }</p> },
                        Some(None) => html! { <p role="alert">{ FAILURE }</p> },
                        Some(Some(all)) => all.iter().map(derivation).collect(),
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
    let rest = input.origin.strip_prefix(DEFAULT);
    html! {
        <tr>
            <th scope="row">{ &input.name }</th>
            <td>{ &input.value }</td>
            <td>
                if rest.is_some() {
                    <b class="default">{ DEFAULT }</b>
                }
                { rest.unwrap_or(&input.origin) }
            </td>
        </tr>
    }
}
