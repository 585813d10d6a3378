//! The sizing calculator. Its inputs are part of the address, and it never edits the plan.

mod copy_link;
mod form;
mod group;
mod inventory;
mod jobs;
mod numbers;
mod option_tables;
pub mod options;
mod reasons;
mod request;
mod totals;

use yew::prelude::*;

use super::Page;
use crate::kit::how::About;
use crate::state::{Action, Look};
use copy_link::CopyLink;
pub use inventory::Inventory;
use jobs::{Job, Results};
pub use option_tables::{option_assumptions, option_table, replacement};
use request::{Inputs, Source};

/// The sizing calculator.
pub fn sizing(page: Page<'_>) -> Html {
    let fleet = page.model.clusters.as_ref();
    html! {
        <Calculator inventory={Inventory::new(page.model)} report={fleet.map(|fleet| fleet.report.clone())}
            look={page.model.look.clone()} dispatch={page.dispatch.clone()} />
    }
}

/// The calculator with the inputs of the report's last option for the fleet, or else with every cluster.
pub fn for_fleet(report: &[(String, String)]) -> Look {
    let source = ("vms".to_owned(), "fleet".to_owned());
    let stored = report.iter().filter(|(name, _)| name == options::OPTION);
    let last = stored
        .map(|(_, text)| options::params(text))
        .rfind(|params| params.contains(&source));
    Look {
        params: last.unwrap_or_else(|| vec![source]),
        ..Look::default().with_view("size")
    }
}

#[derive(Properties, PartialEq)]
struct CalculatorProps {
    inventory: Inventory,
    /// The settings of the client report, if a fleet is open.
    report: Option<Vec<(String, String)>>,
    look: Look,
    dispatch: Callback<Action>,
}

#[component]
fn Calculator(props: &CalculatorProps) -> Html {
    let results = use_reducer(Results::default);
    let has_reasons = use_mut_ref(|| false);
    let inventory = &props.inventory;
    let inputs = Inputs::from_params(&props.look.params, inventory);
    let source = inventory
        .cluster
        .clone()
        .map(|plan| About(plan.0))
        .filter(|_| inputs.source == Source::Cluster);
    let (requests, errors) = inputs.requests(inventory);
    let onchange = {
        let look = props.look.clone();
        props.dispatch.reform(move |inputs: Inputs| {
            Action::Look(Look {
                params: inputs.params(),
                ..look.clone()
            })
        })
    };
    let dispatcher = results.dispatcher();
    let on_result = Callback::from(move |result| dispatcher.dispatch(result));
    let job = |request: &crate::ask::size::Size| {
        html! { <Job key={request.platform.clone()} request={request.clone()} on_result={&on_result} /> }
    };
    let columns = results.columns(&inputs.known_platforms(), &requests);
    // The reasons first appear together, so that one platform's do not push down another's.
    *has_reasons.borrow_mut() |= columns.iter().all(|column| column.outcome.is_some());
    let is_valid = errors.first().is_none();
    let add = options::add_to_report(&inputs, inventory, props.report.as_deref(), &props.dispatch);
    let actions = html! {
        <>
            // A fleet is shared from the top bar.
            if inputs.source != Source::Fleet {
                <CopyLink params={inputs.params()} {source} with_names={!inputs.exclusions().is_empty()}
                    disabled={!is_valid} dispatch={&props.dispatch} />
            }
            if let Some(onclick) = add {
                <button type="button" class="primary" disabled={!is_valid} {onclick}>{ "Add to report" }</button>
            }
        </>
    };
    html! {
        <div class="calc sizing">
            { form::card(&inputs, inventory, &errors, &onchange) }
            { totals::cards(&columns, is_valid, actions, &props.dispatch) }
            if is_valid && *has_reasons.borrow() {
                { reasons::cards(&columns) }
            }
            <>{ for requests.iter().map(job) }</>
        </div>
    }
}
