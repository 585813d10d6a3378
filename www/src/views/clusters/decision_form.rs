//! The inputs for the decisions of a client report, and its shopping list.

use headroom_document::plans::decided_cluster;
use headroom_model::model::Decision as Stored;
use headroom_model::units::{Money, count};
use headroom_output::export::csv;
use headroom_text::report::shopping::{HEADERS, Item, ShoppingList};
use yew::prelude::*;

use super::chosen::{Choice, Decision, Offer};
use super::downloads;
use crate::kit::inputs::{FormErrors, TextInput};
use crate::kit::{patches, sends};
use crate::report::decisions::{self, PRICE, Settings};
use crate::state::{Action, FleetAction, FleetState, Patch};
use crate::views::sizing::{Column, select};

/// Returns a callback that applies `change` to the report's settings.
pub fn edit<T: Clone + 'static>(
    dispatch: &Callback<Action>,
    change: impl Fn(&mut Settings, T) + 'static,
) -> Callback<T> {
    patches(&dispatch.reform(|patch| Action::Fleet(FleetAction::EditReport(patch))), change)
}

/// Returns a callback that stores a setting.
pub fn setter(dispatch: &Callback<Action>, key: String) -> Callback<String> {
    edit(dispatch, move |settings, text| decisions::set(settings, &key, text))
}

/// The action that changes the decision for a cluster.
fn decide(index: usize, change: impl Fn(&mut Stored) + 'static) -> Action {
    Action::Fleet(FleetAction::Decide(index, Patch::new(change)))
}

/// One action that stands for several.
fn together(actions: impl Iterator<Item = Action>) -> Action {
    let actions = Vec::from_iter(actions);
    Action::derive(move |_| actions.clone())
}

/// The action that saves the identities of the choices that lack one, if there are any.
pub fn add_identities(all: &[Decision]) -> Option<Action> {
    let lacking = || all.iter().filter(|decision| decision.lacks_identity());
    lacking().next()?;
    Some(together(lacking().filter_map(|own| Some(decide(own.index, own.offer()?.saver())))))
}

/// The action that chooses an offer. The first choice of a merge includes its clusters without a choice.
fn choose(decision: &Decision, offer: &Offer, all: &[Decision]) -> Action {
    let is_same = |other: &&Offer| other.merge().is_some() && other.merge() == offer.merge();
    let is_first = !all.iter().filter_map(Decision::offer).any(|other| is_same(&other));
    let others = all
        .iter()
        .filter(|other| is_first && other.is_open())
        .filter_map(|other| Some(decide(other.index, other.offered.iter().find(is_same)?.saver())));
    together(others.chain([decide(decision.index, offer.saver())]))
}

/// The menu with the choices of a cluster.
fn menu(id: &str, decision: &Decision, all: &[Decision], dispatch: &Callback<Action>) -> Html {
    // The first entry saves no choice, so it follows the recommendation.
    let default = match decision.offered[0].choice {
        Choice::Fix(_, step) => format!("As recommended: {}", step.title),
        _ => "No decision".to_owned(),
    };
    let clear = decide(decision.index, |stored| (stored.choice, stored.title) = Default::default());
    let mut entries = vec![(String::new(), default, clear)];
    entries.extend(
        decision
            .offered
            .iter()
            .map(|offer| (offer.title.clone(), offer.choice.label(), choose(decision, offer, all))),
    );
    let value = match decision.offer() {
        Some(offer) => offer.title.clone(),
        None if decision.is_open() => String::new(),
        None => "outdated".to_owned(),
    };
    let actions = entries.clone();
    let onchange = dispatch.filter_reform(move |chosen: String| {
        actions.iter().find(|(key, ..)| *key == chosen).map(|(.., action)| action.clone())
    });
    select(
        id,
        (&format!("Decision for {}", decision.entry.name), "hidden"),
        entries.iter().map(|(key, label, _)| (key.as_str(), label.as_str())),
        &value,
        &Callback::from(move |key| _ = onchange.emit(key)),
        &FormErrors::default(),
    )
}

/// A row for each cluster, with its choice and its note.
pub fn table(
    fleet: &FleetState,
    all: &[Decision],
    options: &[Column],
    dispatch: &Callback<Action>,
) -> Html {
    let row = |(number, decision): (usize, &Decision)| {
        let (name, index) = (&decision.entry.name, decision.index);
        let (id, label) = (format!("decision-note-{number}"), format!("Note for {name}"));
        let oninput = dispatch
            .reform(move |note: String| decide(index, move |stored| stored.note.clone_from(&note)));
        let note = TextInput::new(&id, &label, decision.note, oninput);
        html! {
            <tr key={number}>
                <th scope="row">{ name }</th>
                if decision.entry.plan.is_some() {
                    <td>
                        { menu(&format!("decision-{number}"), decision, all, dispatch) }
                        if let Some(text) = decision.outdated_sentence() { <small class="error">{ text }</small> }
                    </td>
                    <td>{ note.for_text().placeholder("Note").in_row(&FormErrors::default()) }</td>
                } else {
                    <td colspan="2" class="soft">{ "The cluster could not be imported." }</td>
                }
            </tr>
        }
    };
    html! {
        <section class="card decisions no-print" aria-label="Decisions">
            <h2>{ "Decisions" }</h2>
            <p class="soft">{ "Choose a fix or a replacement option for each cluster. The shopping list at the end follows your choices." }</p>
            <table>
                <thead><tr><th scope="col">{ "Cluster" }</th><th scope="col">{ "Decision" }</th><th scope="col">{ "Note for the client" }</th></tr></thead>
                <tbody>{ for (1..).zip(all).map(row) }</tbody>
            </table>
            <div class="inline">{ for options.iter().filter_map(|option| choose_for_all(option, all, dispatch)) }</div>
            <>{ orphans(fleet, dispatch) }</>
        </section>
    }
}

/// A button that chooses an option for all its clusters, if it has several.
fn choose_for_all(option: &Column, all: &[Decision], dispatch: &Callback<Action>) -> Option<Html> {
    let is_this = |choice: &Choice| matches!(choice, Choice::Option(column, _) if column.position == option.position);
    let actions = Vec::from_iter(all.iter().filter_map(|decision| {
        let offer = decision.offered.iter().find(|offer| is_this(&offer.choice))?;
        Some(decide(decision.index, offer.saver()))
    }));
    actions.get(1)?;
    let label = format!("Choose {} for its {} clusters", option.name, actions.len());
    let onclick = sends(dispatch, together(actions.into_iter()));
    Some(html! { <button type="button" class="plain" {onclick}>{ label }</button> })
}

/// The choices and notes that release 0.9.0 saved for clusters that have no plan in the fleet.
fn orphans(fleet: &FleetState, dispatch: &Callback<Action>) -> Html {
    let orphan = |(key, text): &(String, String)| {
        let name = decided_cluster(key)?;
        Some(html! {
            <p class="error">
                { format!("“{text}” no longer applies, because there is no plan named {name}. ") }
                <button type="button" class="plain" onclick={sends(&setter(dispatch, key.clone()), String::new())}>{ "Remove" }</button>
            </p>
        })
    };
    fleet.report_settings.iter().filter_map(orphan).collect()
}

/// The list with an input for each price. `caveats` say why it may be incomplete.
pub fn shopping_list(
    fleet: &FleetState,
    list: &ShoppingList,
    caveats: &str,
    dispatch: &Callback<Action>,
) -> Html {
    let show = |amount: Option<Money>| amount.map(|amount| amount.to_string()).unwrap_or_default();
    let row = |(number, (cluster, item)): (usize, &(String, Item))| {
        let (key, id) = ([PRICE, &item.name].concat(), format!("item-price-{number}"));
        let (text, mut errors) =
            (decisions::get(&fleet.report_settings, &key), FormErrors::default());
        if !text.trim().is_empty() {
            errors.check(&id, Money::parse(text).map_err(str::to_owned));
        }
        let (label, price) = (format!("Unit price: {}, {cluster}", item.name), show(item.price));
        let input = TextInput::new(&id, &label, text, setter(dispatch, key.clone()));
        html! {
            <tr key={number}>
                <th scope="row">{ cluster }</th><td>{ &item.name }</td><td>{ count(item.quantity) }</td>
                <td>
                    if item.is_quoted {
                        { &price }<small class="no-print">{ "from Sizing" }</small>
                    } else {
                        <div class="no-print">{ input.placeholder("Optional").in_row(&errors) }{ errors.message(&id) }</div>
                        <span class="print-only">{ &price }</span>
                    }
                </td>
                <td>{ show(item.total()) }</td>
            </tr>
        }
    };
    let (rows, notify) = (list.cells(Money::plain), dispatch.clone());
    let remark = (!caveats.is_empty()).then(|| {
        let mut cells = HEADERS.map(|_| String::new());
        (cells[0], cells[1]) = ("Note".to_owned(), caveats.to_owned());
        cells
    });
    let save = move |_| {
        downloads::save(
            ("shopping-list.csv", "text/csv"),
            Some(csv(HEADERS, rows.iter().chain(&remark).cloned())),
            &notify,
        )
    };
    html! {
        <div class="card shopping-list">
            <p>{ list.summary() }{ " " }{ caveats }</p>
            if !list.0.is_empty() {
                <table class={list.total().is_none().then_some("is-unpriced")}>
                    <thead><tr>{ for HEADERS.map(|header| html! { <th scope="col">{ header }</th> }) }</tr></thead>
                    <tbody>{ for (1..).zip(&list.0).map(row) }</tbody>
                    if let Some(total) = list.total() {
                        <tfoot><tr><th scope="row" colspan="4">{ list.total_label() }</th><td>{ total.to_string() }</td></tr></tfoot>
                    }
                </table>
                <button type="button" class="no-print" onclick={save}>{ "Export the shopping list as CSV" }</button>
            }
        </div>
    }
}
