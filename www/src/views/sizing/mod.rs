//! The sizing, which compares options side by side. An option has hosts and a platform, and the
//! options share their VMs, growth, margins and target. Nothing here changes the cluster itself.

mod columns;
mod comparison;
mod default_host;
mod details;
mod figures;
mod folded;
mod form;
mod group;
mod host_file;
mod host_source;
mod inventory;
mod jobs;
mod option_inputs;
mod option_tables;
mod request;
mod results;
mod store;
mod vm_sizes;

use headroom_model::model::SizingInput;
use yew::prelude::*;

use super::Page;
use crate::kit::{Icon, sends};
use crate::routes::CLIENT_REPORT;
use crate::state::{Action, ViewState};
pub use columns::{Column, use_results};
use figures::Frame;
use folded::FoldedInput;
use form::SizingForm;
pub use group::Group;
use host_source::HostSource;
pub use inventory::Inventory;
use option_inputs::OptionInputs;
pub use option_inputs::select;
pub use option_tables::{
    option_assumptions, option_summary, option_table, options_of_clusters, remove_option,
    replacement, saved_columns,
};
use request::{SizingInputs, platform_choices};
use store::Store;
pub use store::{fleet_view_state, options_in};

/// The most options that a user can add. Saved ones all open.
const MAX_OPTIONS: usize = 6;

/// The sizing.
pub fn sizing(page: Page<'_>) -> Html {
    let (inventory, store) = (Inventory::new(page.model), Store::of_view(page.model));
    html! {
        <Sizing options={store::shown_options(page.model, &inventory)} {inventory}
            is_for_fleet={store == Store::Fleet} is_saved={!store.saved(page.model).is_empty()} dispatch={page.dispatch.clone()} />
    }
}

#[derive(Properties, PartialEq)]
struct SizingProps {
    /// There is at least one.
    options: Vec<SizingInputs>,
    inventory: Inventory,
    /// Whether the plan or the fleet has saved options.
    is_saved: bool,
    /// Whether they belong to the fleet, whose report is not in the navigation.
    is_for_fleet: bool,
    dispatch: Callback<Action>,
}

#[component]
fn Sizing(props: &SizingProps) -> Html {
    let SizingProps { options, inventory, dispatch, .. } = props;
    let (columns, jobs) = use_results(Column::for_options(options, inventory, true));
    // Saved options may differ in their VMs and margins. The form edits those of one, and of its equals.
    let chosen = use_state(|| usize::MAX);
    let selected = (*chosen).min(options.len() - 1);

    let errors = Vec::from_iter(
        (0..).zip(options).map(|(position, option)| option.request(inventory, position).1),
    );
    let own_inputs = Vec::from_iter((0..).zip(options).map(|(position, inputs)| OptionInputs {
        position,
        inputs,
        inventory,
        errors: &errors[position],
        dispatch,
    }));
    let viewed_source = use_state(|| None);
    let form = SizingForm::new(&own_inputs, selected, viewed_source);
    let frame = |column: &Column| {
        let Some(position) = column.position else { return today_frame(column) };
        let (chosen, inputs) = (chosen.setter(), &own_inputs[position]);
        let has_own_inputs = !options[position].shares_inputs_with(&options[selected]);
        let choose = has_own_inputs.then(|| Callback::from(move |_| chosen.set(position)));
        let header = option_header(props, column, inputs, choose);
        Frame { header, price: inputs.host_price(&column.name), last: None }
    };
    let core_prices = columns.iter().filter_map(|column| match column.position {
        Some(position) => Some(own_inputs[position].core_price(&column.name)),
        None => today_price(props),
    });
    let awaits_vms = options.iter().all(SizingInputs::awaits_vms);
    // An undo step ends when the user leaves a field, or makes a choice in a list or a checkbox.
    html! {
        <div class="stack sizing" onfocusout={sends(dispatch, Action::EndTyping)} onchange={sends(dispatch, Action::EndTyping)}>
            <section class="card sizing-options" aria-label="Options">
                <div class="sizing-line">{ results::heading(&columns, awaits_vms) }{ actions(props) }</div>
                { form.html(core_prices.collect()) }
                <div>{ results::table(&columns, &frame, dispatch) }</div>
                { details::fold(&columns) }
            </section>
            <>{ jobs }</>
        </div>
    }
}

fn actions(props: &SizingProps) -> Html {
    let add = store::step(|options, _| {
        let mut copy = options.last().cloned().filter(|_| options.len() < MAX_OPTIONS);
        copy.iter_mut().for_each(|copy| copy.set(SizingInput::Name, String::new()));
        options.extend(copy);
    });
    let report = Action::derive(|_| {
        vec![store::save_shown(), Action::Navigate(ViewState::default().with_view(CLIENT_REPORT))]
    });
    html! {
        <div class="inline no-print">
            if props.is_for_fleet {
                <button type="button" onclick={sends(&props.dispatch, report)}>{ "Client report" }</button>
            }
            <button type="button" class="primary" disabled={props.options.len() >= MAX_OPTIONS} onclick={sends(&props.dispatch, add)}>
                { Icon::Add.html() }{ "Add an option" }
            </button>
        </div>
    }
}

/// The name, the hosts and the platform of the present cluster.
fn today_frame(column: &Column) -> Frame {
    let header = html! {
        <>
            <p class="sizing-name">{ &column.name }</p>
            <p class="soft sizing-hosts">{ figures::hosts(column) }</p>
            <p class="soft">{ for column.sizing().map(|answer| &answer.title) }</p>
        </>
    };
    Frame { header, ..Frame::default() }
}

/// The input for the price of its licenses.
fn today_price(props: &SizingProps) -> Option<FoldedInput> {
    let SizingProps { options, inventory, dispatch, .. } = props;
    let inputs = columns::today_inputs(options, inventory)?;
    // No option has this position, so the id is unique.
    let position = options.len();
    let errors = &inputs.request(inventory, position).1;
    Some(OptionInputs { position, inputs: &inputs, inventory, errors, dispatch }.today_price())
}

/// The name and the inputs of an option. `choose` shows its VMs and margins, if the form has others.
fn option_header(
    props: &SizingProps,
    column: &Column,
    inputs: &OptionInputs,
    choose: Option<Callback<MouseEvent>>,
) -> Html {
    let position = inputs.position;
    let remove = store::step(move |options, _| {
        if position < options.len() {
            options.remove(position);
        }
    });
    let answer = column.sizing();
    let platform = platform_choices().find(|(key, _)| *key == inputs.inputs.platform);
    // On the screen, the inputs already show the size of new hosts in one cluster and one room.
    let is_typed = inputs.inputs.hosts == HostSource::New
        && answer
            .is_none_or(|answer| matches!(&answer.clusters[..], [plan] if plan.sites().is_empty()));
    html! {
        <div class="sizing-option" role="group" aria-label={column.name.clone()}>
            <p class="sizing-name">
                { &column.name }
                if props.options.len() > 1 || props.is_saved {
                    <button type="button" class="plain no-print" aria-label={format!("Remove {}", column.name)} onclick={sends(&props.dispatch, remove)}>{ "Remove" }</button>
                }
            </p>
            { inputs.html(answer.filter(|answer| answer.separate.is_empty()).and_then(|answer| Some(answer.purchase.as_ref()?.hosts))) }
            <p class={classes!("soft", "sizing-hosts", is_typed.then_some("print-only"))}>{ figures::hosts(column) }</p>
            <p class="soft print-only">{ for platform.map(|(_, facts)| facts.name) }</p>
            if let Some(onclick) = choose {
                <button type="button" class="plain no-print" {onclick}>{ "Show its own VMs and margins" }</button>
            }
        </div>
    }
}

/// The key of the first invalid input in an address, while no cluster is open.
#[cfg(not(target_arch = "wasm32"))]
pub fn invalid_input(params: &[(String, String)]) -> Option<String> {
    let inventory = Inventory::default();
    let (_, errors) = SizingInputs::from_params(params, &inventory).pop()?.request(&inventory, 0);
    Some(errors.first_id()?.trim_start_matches("sizing-").trim_end_matches("-1").to_owned())
}
