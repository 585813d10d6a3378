//! The replacement options of a report, side by side.

use headroom::units::count;
use headroom_analysis::sizing::INCOMPLETE_INVENTORY;
use yew::prelude::*;

use super::inventory::Inventory;
use super::options::{ReportOption, use_options};
use super::totals::total;
use crate::kit::{Card, sends};
use crate::page::Page;
use crate::report::grouped::grouped;
use crate::requests::size::{DETAILS, HostCount, NumericInput, SizeCluster};
use crate::state::{Action, ViewState};
use crate::views::report_layout::{bullets, report_section};

/// The maximum number of options that fit side by side on a printed page.
const MAX_COLUMNS: usize = 3;

/// Renders the options in the URL as a section of the cluster's report.
pub fn replacement(page: Page<'_>) -> Html {
    html! { <Replacement inventory={Inventory::new(page.model)} view_state={page.model.view_state.clone()} dispatch={page.dispatch.clone()} /> }
}

#[derive(Properties, PartialEq)]
struct ReplacementProps {
    inventory: Inventory,
    view_state: ViewState,
    dispatch: Callback<Action>,
}

#[component]
fn Replacement(props: &ReplacementProps) -> Html {
    let (options, jobs) = use_options(&props.view_state.params, &props.inventory);
    let view_state = props.view_state.clone();
    let remove = props.dispatch.reform(move |index| {
        let mut view_state = view_state.clone();
        view_state.params.remove(index);
        Action::Navigate(view_state)
    });
    html! {
        if !options.is_empty() {
            { report_section("Replacement options", html! { <>{ option_table(&options, &remove) }{ option_assumptions(&options) }{ jobs }</> }) }
        }
    }
}

/// The warnings, the comparison and the reasons. `remove` receives the index of an option.
pub fn option_table(options: &[ReportOption], remove: &Callback<usize>) -> Html {
    let warnings = grouped_sentences(options, |sizing| &sizing.warnings);
    let reason = |option: &ReportOption| {
        let text = option.error().or_else(|| Some(option.sizing()?.explanation.join(" ")))?;
        Some(html! { <p><b>{ &option.name }{ ". " }</b>{ text }</p> })
    };
    let table = |options: &[ReportOption]| {
        let hosts = options.iter().map(|option| match option.sizing() {
            Some(sizing) => html! { <td>{ total(sizing) }</td> },
            None if option.is_pending() => {
                html! { <td><span class="state">{ "Calculating…" }</span></td> }
            }
            None => html! { <td>{ "No result" }</td> },
        });
        let headers = options.iter().map(|option| html! {
            <>
                { &option.name }<small>{ for option.sizing().map(|sizing| &sizing.title) }</small>
                <button type="button" class="plain" aria-label={format!("Remove {}", option.name)} onclick={sends(remove, option.index)}>{ "Remove" }</button>
            </>
        });
        let body = html! { <><tr class="is-total"><th scope="row">{ "To buy" }</th>{ for hosts }</tr>{ rows(options, result_values) }</> };
        table_frame("Result", headers, body)
    };
    html! {
        <div class="card report-options">
            { for warnings.iter().map(|text| html! { <p class="sizing-warning"><b>{ "Warning: " }</b>{ without_import_notes(text) }</p> }) }
            { for options.chunks(MAX_COLUMNS).map(table) }
            { for options.iter().filter_map(reason) }
        </div>
    }
}

/// Renders the assumptions and the settings of the options.
pub fn option_assumptions(options: &[ReportOption]) -> Html {
    let table = |options: &[ReportOption]| {
        let headers = options.iter().map(|option| html! { &option.name });
        table_frame("Setting", headers, rows(options, |_, _, sizing| sizing.settings.clone()))
    };
    html! {
        if options.iter().any(|option| option.sizing().is_some()) {
            <Card title="Sizing assumptions" class="report-options">
                { bullets(grouped_sentences(options, |sizing| &sizing.assumptions)) }
                { for options.chunks(MAX_COLUMNS).map(table) }
            </Card>
        }
    }
}

/// Collects the selected sentences of all options, listing shared ones once.
fn grouped_sentences(
    options: &[ReportOption],
    select: fn(&HostCount) -> &Vec<String>,
) -> Vec<String> {
    let sentences = options.iter().flat_map(|option| {
        option.sizing().into_iter().flat_map(select).map(|text| (&option.name, text))
    });
    grouped(sentences, options.len())
}

fn table_frame(label: &'static str, headers: impl Iterator<Item = Html>, body: Html) -> Html {
    html! {
        <div class="table">
            <table aria-label={format!("{label} by option")}>
                <thead><tr><th scope="col">{ label }</th>{ for headers.map(|header| html! { <th scope="col">{ header }</th> }) }</tr></thead>
                <tbody>{ body }</tbody>
            </table>
        </div>
    }
}

/// Labels with their values.
type LabeledValues = Vec<(String, String)>;

/// A row for each label that any option has.
fn rows(
    options: &[ReportOption],
    values: fn(&ReportOption, &SizeCluster, &HostCount) -> LabeledValues,
) -> Html {
    let column = |option: &ReportOption| {
        Some(values(option, option.request.as_ref().ok()?, option.sizing()?))
    };
    let columns: Vec<LabeledValues> =
        options.iter().map(|option| column(option).unwrap_or_default()).collect();
    let mut labels: Vec<&String> = Vec::new();
    for (label, _) in columns.iter().flatten() {
        if !labels.contains(&label) {
            labels.push(label);
        }
    }
    let row = |label: &String| {
        let cells = columns.iter().map(|column| {
            let entry = column.iter().find(|(key, _)| key == label);
            html! { <td>{ entry.map_or("–", |(_, value)| value) }</td> }
        });
        html! { <tr><th scope="row">{ label }</th>{ for cells }</tr> }
    };
    labels.into_iter().map(row).collect()
}

/// The values in an option's column. The cost names the items that it excludes.
fn result_values(
    option: &ReportOption,
    request: &SizeCluster,
    sizing: &HostCount,
) -> LabeledValues {
    let mut rows = vec![
        ("Sized for", option.scope(usize::MAX)),
        ("Workload", sizing.demand.clone()),
        ("Host failures to survive", count(request.failures.into())),
        ("Status", sizing.status.clone()),
        ("Host count", sizing.set_by.clone()),
    ];
    rows.extend(sizing.bare_minimum.map(|hosts| ("Hosts without any margin", count(hosts))));
    rows.extend(DETAILS.into_iter().zip(sizing.details.clone()));
    let unpriced = [
        (request.number(NumericInput::HostPrice).is_none(), " + hosts"),
        (request.number(NumericInput::CorePrice).is_none(), " + licenses"),
        (sizing.needs_san, " + SAN"),
    ];
    let unpriced: String =
        unpriced.into_iter().filter_map(|(applies, text)| applies.then_some(text)).collect();
    rows.extend(sizing.cost.map(|cost| ("Cost", count(cost) + &unpriced)));
    rows.into_iter().map(|(label, value)| (label.to_owned(), value)).collect()
}

/// Only the author of a report sees the notes of the import.
fn without_import_notes(warning: &str) -> &str {
    warning.split_inclusive(INCOMPLETE_INVENTORY).next().unwrap_or_default()
}
