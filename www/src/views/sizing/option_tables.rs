//! The replacement options of a report, side by side.

use headroom::base::words::counted;
use headroom::units::count;
use yew::prelude::*;

use super::comparison::{self, Column, Named};
use super::inventory::Inventory;
use super::options::{ReportOption, use_options};
use super::totals::total;
use crate::kit::{Card, sends};
use crate::page::Page;
use crate::report::sizing::{Labeled, labeled};
use crate::requests::size::NumericInput;
use crate::state::{Action, ViewState};
use crate::views::report_layout::{bullets, report_section};

/// The most clusters that the summary of an option names.
const MAX_NAMES: usize = 3;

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
    let params = props.view_state.params.clone();
    let remove = props.dispatch.reform(move |index: usize| {
        let option = params.get(index).cloned();
        Action::edit_view(move |view| view.params.retain(|param| Some(param) != option.as_ref()))
    });
    html! {
        if !options.is_empty() {
            { report_section("Replacement options", html! { <>{ option_table(&options, &remove) }{ option_assumptions(&options) }{ jobs }</> }) }
        }
    }
}

/// A sentence for each option, for the first page of a report.
pub fn option_summary(options: &[ReportOption]) -> Html {
    html! {
        if !options.is_empty() {
            <p>{ "The replacement options are:" }</p>
            { bullets(options.iter().filter_map(summary_sentence)) }
            if answers(options).iter().any(|(_, answer)| !answer.warnings.is_empty()) {
                <p><b>{ "The real need may be higher. " }</b>{ "See the warnings under Replacement options." }</p>
            }
        }
    }
}

/// Returns `None` while the option is being calculated.
fn summary_sentence(option: &ReportOption) -> Option<String> {
    let Some(answer) = option.sizing() else {
        return option.error().map(|_| format!("{} has no result.", option.name));
    };
    let (name, title) = (&option.name, &answer.title);
    Some(match &answer.purchase {
        Some(purchase) => {
            let hosts = counted(purchase.hosts, "host", "hosts");
            format!("{name}: {hosts} for {} ({title}).", option.scope(MAX_NAMES))
        }
        None => {
            format!("{name}: {} ({title}). {}: {}", answer.subject, answer.label, answer.reason)
        }
    })
}

fn answers(options: &[ReportOption]) -> Vec<Named<'_>> {
    options.iter().filter_map(|option| Some((option.name.clone(), option.sizing()?))).collect()
}

/// The warnings, the comparison and the reasons. `remove` receives the index of an option.
pub fn option_table(options: &[ReportOption], remove: &Callback<usize>) -> Html {
    let answers = answers(options);
    let warnings = comparison::sentences(&answers, |answer| &answer.report_warnings);
    let columns = Vec::from_iter(options.iter().map(|option| column(option, remove)));
    let error = |option: &ReportOption| {
        option.error().map(|text| html! { <p><b>{ &option.name }{ ". " }</b>{ text }</p> })
    };
    html! {
        <div class="card report-options">
            { for warnings.iter().map(|text| html! { <p class="sizing-warning"><b>{ "Warning: " }</b>{ text }</p> }) }
            { comparison::tables("Result", &columns) }
            { comparison::lines(&answers) }
            { for options.iter().filter_map(error) }
        </div>
    }
}

fn column(option: &ReportOption, remove: &Callback<usize>) -> Column {
    let header = html! {
        <>
            { &option.name }
            if let Some(answer) = option.sizing() {
                <p class="big">{ total(answer) }</p><p>{ &answer.title }</p>
            } else {
                <p class="state">{ if option.is_pending() { "Calculating…" } else { "No result" } }</p>
            }
            <button type="button" class="plain" aria-label={format!("Remove {}", option.name)} onclick={sends(remove, option.index)}>{ "Remove" }</button>
        </>
    };
    (header, result_values(option).unwrap_or_default())
}

/// Renders the assumptions and the settings of the options.
pub fn option_assumptions(options: &[ReportOption]) -> Html {
    let answers = answers(options);
    let with_settings = answers.iter().filter(|(_, answer)| !answer.settings.is_empty());
    let columns = with_settings.map(|(name, answer)| (html! { name }, answer.settings.clone()));
    html! {
        if !answers.is_empty() {
            <Card title="Sizing assumptions" class="report-options">
                { bullets(comparison::sentences(&answers, |answer| &answer.assumptions)) }
                { comparison::tables("Setting", &Vec::from_iter(columns)) }
            </Card>
        }
    }
}

/// The values in an option's column. The cost names the items that it excludes.
fn result_values(option: &ReportOption) -> Option<Labeled> {
    let (request, answer) = (option.request.as_ref().ok()?, option.sizing()?);
    let mut rows = vec![
        ("Workload", answer.subject.clone()),
        ("Host failures to survive", count(request.failures.into())),
    ];
    if let Some(purchase) = &answer.purchase {
        rows.insert(0, ("Sized for", option.scope(usize::MAX)));
        rows.extend([("Status", answer.label.clone()), ("Host count", answer.reason.clone())]);
        rows.extend(purchase.bare_minimum.map(|hosts| ("Hosts without any margin", count(hosts))));
        let unpriced = [
            (request.number(NumericInput::HostPrice).is_none(), " + hosts"),
            (request.number(NumericInput::CorePrice).is_none(), " + licenses"),
            (purchase.needs_san, " + SAN"),
        ];
        let unpriced: String =
            unpriced.into_iter().filter_map(|(applies, text)| applies.then_some(text)).collect();
        rows.extend(purchase.cost.map(|cost| ("Cost", count(cost) + &unpriced)));
    } else {
        rows.push(("Status", answer.reason.clone()));
    }
    Some([labeled(rows), answer.figures.clone()].concat())
}
