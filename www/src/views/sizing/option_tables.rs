//! The replacement options of a report, side by side.

use headroom::units::count;
use yew::prelude::*;

use super::inventory::Inventory;
use super::options::{ReportOption, use_options};
use super::totals::total;
use crate::ask::size::{DETAILS, HostCount, Number, Size};
use crate::kit::{Card, sends};
use crate::page::Page;
use crate::report::grouped::grouped;
use crate::state::{Action, Look};
use crate::views::sheets::{bullets, part};

/// The most options that fit beside each other on paper.
const MAX_COLUMNS: usize = 3;

/// The options in the address, as a part of the cluster's report.
pub fn replacement(page: Page<'_>) -> Html {
    html! { <Replacement inventory={Inventory::new(page.model)} look={page.model.look.clone()} dispatch={page.dispatch.clone()} /> }
}

#[derive(Properties, PartialEq)]
struct ReplacementProps {
    inventory: Inventory,
    look: Look,
    dispatch: Callback<Action>,
}

#[component]
fn Replacement(props: &ReplacementProps) -> Html {
    let (options, jobs) = use_options(&props.look.params, &props.inventory);
    let look = props.look.clone();
    let remove = props.dispatch.reform(move |index| {
        let mut look = look.clone();
        look.params.remove(index);
        Action::Look(look)
    });
    html! {
        if !options.is_empty() {
            { part("Replacement options", html! { <>{ option_table(&options, &remove) }{ option_assumptions(&options) }{ jobs }</> }) }
        }
    }
}

/// The warnings, the comparison and the reasons. `remove` receives the index of an option.
pub fn option_table(options: &[ReportOption], remove: &Callback<usize>) -> Html {
    let warnings = sentences(options, |one| &one.warnings);
    let reason = |option: &ReportOption| {
        let text = option
            .error()
            .or_else(|| Some(option.count()?.explanation.join(" ")))?;
        Some(html! { <p><b>{ &option.name }{ ". " }</b>{ text }</p> })
    };
    let table = |options: &[ReportOption]| {
        let hosts = options.iter().map(|option| match option.count() {
            Some(one) => html! { <td>{ total(one) }</td> },
            None if option.is_pending() => {
                html! { <td><span class="state">{ "Calculating…" }</span></td> }
            }
            None => html! { <td>{ "No result" }</td> },
        });
        let heads = options.iter().map(|option| html! {
            <>
                { &option.name }<small>{ for option.count().map(|one| &one.title) }</small>
                <button type="button" class="plain" aria-label={format!("Remove {}", option.name)} onclick={sends(remove, option.index)}>{ "Remove" }</button>
            </>
        });
        let body = html! { <><tr class="is-total"><th scope="row">{ "To buy" }</th>{ for hosts }</tr>{ rows(options, figures) }</> };
        frame("Result", heads, body)
    };
    html! {
        <div class="card report-options">
            { for warnings.iter().map(|text| html! { <p class="sizing-warning"><b>{ "Warning: " }</b>{ text }</p> }) }
            { for options.chunks(MAX_COLUMNS).map(table) }
            { for options.iter().filter_map(reason) }
        </div>
    }
}

/// What the options assume, and their settings.
pub fn option_assumptions(options: &[ReportOption]) -> Html {
    let table = |options: &[ReportOption]| {
        let heads = options.iter().map(|option| html! { &option.name });
        frame(
            "Setting",
            heads,
            rows(options, |_, _, one| one.settings.clone()),
        )
    };
    html! {
        if options.iter().any(|option| option.count().is_some()) {
            <Card title="Sizing assumptions" class="report-options">
                { bullets(sentences(options, |one| &one.assumptions)) }
                { for options.chunks(MAX_COLUMNS).map(table) }
            </Card>
        }
    }
}

fn sentences(options: &[ReportOption], of: fn(&HostCount) -> &Vec<String>) -> Vec<String> {
    let all = options.iter().flat_map(|option| {
        option
            .count()
            .into_iter()
            .flat_map(of)
            .map(|text| (&option.name, text))
    });
    grouped(all, options.len())
}

fn frame(label: &'static str, heads: impl Iterator<Item = Html>, body: Html) -> Html {
    html! {
        <div class="table">
            <table aria-label={format!("{label} by option")}>
                <thead><tr><th scope="col">{ label }</th>{ for heads.map(|head| html! { <th scope="col">{ head }</th> }) }</tr></thead>
                <tbody>{ body }</tbody>
            </table>
        </div>
    }
}

/// Labels with their values.
type Values = Vec<(String, String)>;

/// A row for each label that any option has.
fn rows(options: &[ReportOption], values: fn(&ReportOption, &Size, &HostCount) -> Values) -> Html {
    let column = |option: &ReportOption| {
        Some(values(
            option,
            option.request.as_ref().ok()?,
            option.count()?,
        ))
    };
    let columns: Vec<Values> = options
        .iter()
        .map(|option| column(option).unwrap_or_default())
        .collect();
    let mut labels: Vec<&String> = Vec::new();
    for (label, _) in columns.iter().flatten() {
        if !labels.contains(&label) {
            labels.push(label);
        }
    }
    let row = |label: &String| {
        let cells = columns.iter().map(|column| {
            let found = column.iter().find(|(own, _)| own == label);
            html! { <td>{ found.map_or("–", |(_, value)| value) }</td> }
        });
        html! { <tr><th scope="row">{ label }</th>{ for cells }</tr> }
    };
    labels.into_iter().map(row).collect()
}

fn figures(option: &ReportOption, request: &Size, one: &HostCount) -> Values {
    let mut rows = vec![
        ("Sized for", option.scope(usize::MAX)),
        ("Workload", one.demand.clone()),
        ("Host failures to survive", count(request.failures.into())),
        ("Status", one.status.clone()),
        ("Host count", one.set_by.clone()),
    ];
    rows.extend(
        one.bare_minimum
            .map(|hosts| ("Hosts without any margin", count(hosts))),
    );
    rows.extend(DETAILS.into_iter().zip(one.details.clone()));
    let unpriced = [
        (request.number(Number::HostPrice).is_none(), " + hosts"),
        (request.number(Number::CorePrice).is_none(), " + licenses"),
        (one.needs_san, " + SAN"),
    ];
    let unpriced: String = unpriced
        .into_iter()
        .filter_map(|(applies, text)| applies.then_some(text))
        .collect();
    rows.extend(one.cost.map(|cost| ("Cost", count(cost) + &unpriced)));
    rows.into_iter()
        .map(|(label, value)| (label.to_owned(), value))
        .collect()
}
