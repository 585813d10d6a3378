//! The saved options in a report, side by side. They are calculated again for the current VMs.

use headroom_model::base::words::counted;
use headroom_model::model::{SizingInput, SizingOption};
use headroom_text::report::sizing::separate::Total;
use headroom_text::report::sizing::separate::included_growth;
use yew::prelude::*;

use super::columns::{Column, use_results};
use super::comparison;
use super::figures::{self, Frame, Rows, answers};
use super::inventory::Inventory;
use super::request::SizingInputs;
use super::store::{OPTION_KEY, options_in};
use crate::kit::{Card, placeholder, sends};
use crate::page::Page;
use crate::state::{Action, Edit, FleetState, Patch};
use crate::views::report_layout::{bullets, report_section, use_calculating};

/// The most clusters that the summary of an option names.
const MAX_NAMES: usize = 3;

/// Renders the options of the plan and of the address as a section of the cluster's report.
pub fn replacement(page: Page<'_>) -> Html {
    let mut options = page.model.plan().sizing_options.clone();
    options.extend(options_in(&page.model.view_state.params));
    html! { <Replacement inventory={Inventory::new(page.model)} {options} dispatch={page.dispatch.clone()} /> }
}

#[derive(Properties, PartialEq)]
struct ReplacementProps {
    inventory: Inventory,
    options: Vec<SizingOption>,
    dispatch: Callback<Action>,
}

#[component]
fn Replacement(props: &ReplacementProps) -> Html {
    let (columns, jobs) = use_results(saved_columns(&props.options, &props.inventory, true));
    use_calculating(columns.iter().any(Column::is_pending));
    let remove = props.dispatch.reform(|position: usize| {
        Action::derive(move |model| {
            let mut saved = model.plan().sizing_options.clone();
            let Some(in_address) = position.checked_sub(saved.len()) else {
                saved.remove(position);
                let patch = Patch::new(move |plan: &mut headroom_model::model::Plan| {
                    plan.sizing_options.clone_from(&saved)
                });
                return vec![Action::Edit(Edit::Patch(patch))];
            };
            vec![Action::edit_view(move |view| remove_option(&mut view.params, in_address))]
        })
    });
    html! {
        if !columns.is_empty() {
            { report_section("Replacement options", html! { <>{ option_table(&columns, &remove, usize::MAX) }{ option_assumptions(&columns) }{ jobs }</> }) }
        } else {
            { placeholder() }
        }
    }
}

/// Removes the option at this position from some parameters or settings.
pub fn remove_option(params: &mut Vec<(String, String)>, position: usize) {
    let mut positions = 0..;
    params.retain(|(name, _)| name != OPTION_KEY || positions.next() != Some(position));
}

/// A column for each saved option. See [`Column::for_options`].
pub fn saved_columns(
    options: &[SizingOption],
    inventory: &Inventory,
    has_today: bool,
) -> Vec<Column> {
    let options =
        options.iter().filter_map(|option| SizingInputs::from_saved(option, inventory).pop());
    Column::for_options(&Vec::from_iter(options), inventory, has_today)
}

/// The options that were saved with single clusters of a fleet, as options of the fleet.
pub fn options_of_clusters(fleet: &FleetState) -> Vec<SizingOption> {
    let mut options = Vec::new();
    for (number, entry) in (1_usize..).zip(&fleet.entries) {
        let own = entry.plan.iter().flat_map(|plan| &plan.sizing_options);
        for mut option in
            own.filter(|option| option.get(SizingInput::Vms) == Some("cluster")).cloned()
        {
            option.set(SizingInput::Vms, "fleet".to_owned());
            option.set(SizingInput::Clusters, number.to_string());
            options.push(option);
        }
    }
    options
}

/// A sentence for each option, for the first page of a report.
pub fn option_summary(options: &[Column]) -> Html {
    let parts = options.iter().filter_map(Column::sizing).flat_map(|answer| &answer.parts);
    let growth = included_growth(parts.map(|part| &part.row));
    html! {
        if !options.is_empty() {
            <p>{ "These replacement options were compared. The shopping list has one only where it was chosen." }</p>
            if let Some(growth) = growth {
                <p>{ format!("The options are for the VMs {growth}. All other results and fixes are for today's VMs.") }</p>
            }
            { bullets(options.iter().filter_map(summary_sentence)) }
            if answers(options).iter().any(|(_, answer)| !answer.warnings.is_empty()) {
                <p><b>{ "The real need may be higher. " }</b>{ "See the warnings under Replacement options." }</p>
            }
        }
    }
}

/// Returns `None` while the option is being calculated.
fn summary_sentence(option: &Column) -> Option<String> {
    let Some(answer) = option.sizing() else {
        return option.error().map(|_| format!("{} has no result.", option.name));
    };
    let (name, title) = (&option.name, &answer.title);
    Some(match &answer.purchase {
        Some(purchase) => {
            let hosts = counted(purchase.hosts, "host", "hosts");
            let overview = &answer.overview;
            let doubt = if overview.status.recovers() {
                String::new()
            } else {
                format!(" {}: {}", overview.label, overview.reason)
            };
            format!("{name}: {hosts} for {} ({title}).{doubt}", option.scope(MAX_NAMES))
        }
        None if !answer.separate.is_empty() => {
            let rows = Vec::from_iter(answer.parts.iter().map(|part| part.row.clone()));
            let fixed = answer
                .parts
                .iter()
                .filter_map(|part| part.fix.as_ref())
                .filter(|fix| fix.status.recovers());
            let fixed = match fixed.count() {
                0 => String::new(),
                clusters => format!(", {clusters} of them with a fix"),
            };
            format!("{name}: {} ({title}). {}{fixed}.", answer.subject, Total::new(&rows).result())
        }
        None => {
            let (status, reason) = (&answer.overview.label, &answer.overview.reason);
            let fix = answer.parts.first().and_then(|part| part.fix.as_ref());
            let fix = fix.map_or(String::new(), |fix| {
                format!(" That includes this change: {}. {}", fix.title, fix.outcome())
            });
            format!("{name}: {} ({title}). {status}: {reason}{fix}", answer.subject)
        }
    })
}

/// The warnings, the comparison and the reasons. `remove` receives the position of one of the first
/// `removable` options.
pub fn option_table(columns: &[Column], remove: &Callback<usize>, removable: usize) -> Html {
    let answers = answers(columns);
    let warnings = comparison::sentences(&answers, |answer| &answer.report_warnings);
    let shared = figures::shared_terms(columns);
    let error = |column: &Column| {
        column.error().map(|text| html! { <p><b>{ &column.name }{ ". " }</b>{ text }</p> })
    };
    html! {
        <div class="card report-options">
            { for columns.iter().filter_map(|column| column.sizing()?.heading.as_ref()).map(|text| html! { <p><b>{ text }{ "." }</b></p> }) }
            { for warnings.iter().map(|text| html! { <p class="sizing-warning"><b>{ "Warning: " }</b>{ text }</p> }) }
            if let Some(column) = columns.iter().find(|column| column.settled().is_some()) {
                <p class="sizing-terms">
                    { shared.workload() }if !figures::names_subject(columns) { { format!(" ({})", column.scope(MAX_NAMES)) } }
                    { ". " }{ shared.conditions() }
                </p>
            }
            { figures::table(columns, Rows::All, &|column| Frame { header: header(column, remove, removable), ..Frame::default() }) }
            <>{ figures::cluster_tables(columns) }</>
            { comparison::lines(&answers) }
            { for columns.iter().filter_map(error) }
        </div>
    }
}

fn header(column: &Column, remove: &Callback<usize>, removable: usize) -> Html {
    html! {
        <>
            <p class="sizing-name">
                { &column.name }
                if let Some(position) = column.position.filter(|position| *position < removable) {
                    <button type="button" class="plain" aria-label={format!("Remove {}", column.name)} onclick={sends(remove, position)}>{ "Remove" }</button>
                }
            </p>
            if let Some(answer) = column.sizing().filter(|_| !column.is_pending()) {
                <p class="soft">{ &answer.title }</p>
            } else {
                <p class="state soft">{ if column.is_pending() { "Calculating…" } else { "No result" } }</p>
            }
        </>
    }
}

/// Renders the assumptions and the settings of the options.
pub fn option_assumptions(columns: &[Column]) -> Html {
    let answers = answers(columns);
    html! {
        if !answers.is_empty() {
            <Card title="Sizing assumptions" class="report-options">
                { bullets(comparison::sentences(&answers, |answer| &answer.assumptions)) }
                { figures::settings_table(columns) }
            </Card>
        }
    }
}
