//! The inputs for the decisions of a client report, and its shopping list.

use headroom_model::units::{Money, count};
use headroom_output::export::csv;
use headroom_text::report::shopping::{HEADERS, Item, ShoppingList};
use yew::prelude::*;

use super::chosen::{Choice, Decision};
use super::downloads;
use crate::kit::inputs::{FormErrors, TextInput};
use crate::kit::{patches, sends};
use crate::report::decisions::{self, CHOICE, NOTE, PRICE, Settings};
use crate::state::{Action, FleetAction, FleetState};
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

/// A row for each cluster, with its choice and its note.
pub fn table(
    fleet: &FleetState,
    all: &[Decision],
    options: &[Column],
    dispatch: &Callback<Action>,
) -> Html {
    let errors = FormErrors::default();
    let row = |(number, decision): (usize, &Decision)| {
        let name = &decision.entry.name;
        let mut labels = Vec::from_iter(
            decision.offered.iter().map(|(key, choice)| (key.as_str(), choice.label())),
        );
        // The first choice is the default, and is not saved. So it follows the recommendation.
        let default = match decision.offered[0].1 {
            Choice::Fix(_, step) => format!("As recommended: {}", step.title),
            _ => "No decision".to_owned(),
        };
        labels.insert(0, ("", default));
        let chosen = decision.choice.filter(|_| decision.is_explicit).map(Choice::label);
        let value = labels
            .iter()
            .find(|(_, label)| Some(label) == chosen.as_ref())
            .map_or("", |(key, _)| key);
        let value = decision.outdated.unwrap_or(value);
        let choices = labels.iter().map(|(key, label)| (*key, label.as_str()));
        let (id, label) = (format!("decision-note-{number}"), format!("Note for {name}"));
        let note =
            TextInput::new(&id, &label, decision.note, setter(dispatch, [NOTE, name].concat()));
        html! {
            <tr key={number}>
                <th scope="row">{ name }</th>
                <td>
                    { select(&format!("decision-{number}"), (&format!("Decision for {name}"), "hidden"), choices, value, &setter(dispatch, [CHOICE, name].concat()), &errors) }
                    if let Some(text) = decision.outdated_sentence() { <small class="error">{ text }</small> }
                </td>
                <td>{ note.for_text().placeholder("Note").in_row(&errors) }</td>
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
    let pairs = Vec::from_iter(all.iter().filter_map(|decision| {
        let (key, _) = decision.offered.iter().find(|(_, choice)| is_this(choice))?;
        Some(([CHOICE, &decision.entry.name].concat(), key.clone()))
    }));
    pairs.get(1)?;
    let label = format!("Choose {} for its {} clusters", option.name, pairs.len());
    let onclick = edit(dispatch, move |settings, _: MouseEvent| {
        pairs.iter().for_each(|(key, choice)| decisions::set(settings, key, choice.clone()));
    });
    Some(html! { <button type="button" class="plain" {onclick}>{ label }</button> })
}

/// The choices and notes for clusters that the fleet no longer has.
fn orphans(fleet: &FleetState, dispatch: &Callback<Action>) -> Html {
    let orphan = |(key, text): &(String, String)| {
        let name = decisions::cluster_of(key)
            .filter(|name| fleet.entries.iter().all(|entry| entry.name != *name))?;
        Some(html! {
            <p class="error">
                { format!("“{text}” no longer applies, because there is no cluster named {name}. ") }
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
    let save = move |_| {
        downloads::save(
            ("shopping-list.csv", "text/csv"),
            Some(csv(HEADERS, rows.iter().cloned())),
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
