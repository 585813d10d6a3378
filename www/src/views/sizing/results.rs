//! The heading of the sizing, and the table with the options side by side.

use headroom_text::report::sizing::host_range;
use headroom_text::report::sizing::separate::Total;
use yew::prelude::*;

use super::columns::Column;
use super::figures::{Frame, Rows};
use super::{comparison, figures};
use crate::state::Action;

/// The result in one line, and the VMs that it is for.
pub fn heading(columns: &[Column], awaits_vms: bool) -> Html {
    let is_valid = awaits_vms || columns.iter().all(|column| column.request.is_ok());
    let is_pending = columns.iter().any(Column::is_pending);
    let state = match figures::answers(columns).first() {
        _ if awaits_vms => "Enter their sizes below, or choose “Totals” under “VMs”.".to_owned(),
        _ if !is_valid => "Correct the marked input to see the result.".to_owned(),
        _ if is_pending => "Calculating…".to_owned(),
        None => "These inputs have no result.".to_owned(),
        Some(_) => figures::shared_terms(columns).workload(),
    };
    let result = match columns.iter().find(|column| column.position.is_none()) {
        _ if awaits_vms => Some("Which VMs does this cluster run?".to_owned()),
        Some(today) => today.sizing().and_then(|answer| answer.heading.clone()),
        None => result_line(columns),
    };
    html! {
        <div role="status">
            <p class={classes!("big", is_pending.then_some("soft"))}>{ for result }</p>
            <p class={classes!("state", if is_valid { "soft" } else { "error" })}>{ state }</p>
        </div>
    }
}

/// The main figures and the warnings. `inputs` gives the name and the inputs of a column.
pub fn table(
    columns: &[Column],
    inputs: &dyn Fn(&Column) -> Frame,
    dispatch: &Callback<Action>,
) -> Html {
    let warnings = comparison::sentences(&figures::answers(columns), |answer| &answer.warnings);
    let frame = |column: &Column| Frame { last: open_buttons(column, dispatch), ..inputs(column) };
    html! {
        <>
            { figures::table(columns, Rows::Main, &frame) }
            <>{ figures::cluster_tables(columns) }</>
            <>{ for warnings.iter().map(|text| html! { <p class="sizing-warning"><b>{ "Warning: " }</b>{ text }</p> }) }</>
        </>
    }
}

/// Without a present cluster, the range of the host counts, or the best status.
fn result_line(options: &[Column]) -> Option<String> {
    let answers = || options.iter().filter_map(|column| column.sizing());
    let totals: Option<Vec<u64>> =
        answers().map(|answer| Some(answer.purchase.as_ref()?.hosts)).collect();
    if let Some(totals) = totals.filter(|totals| !totals.is_empty()) {
        return Some(format!("You need {}", host_range(&totals)));
    }
    if let [only] = options
        && let Some(answer) = only.sizing().filter(|answer| !answer.separate.is_empty())
    {
        let rows = Vec::from_iter(answer.parts.iter().map(|part| part.row.clone()));
        return Some(Total::new(&rows).result());
    }
    let figures = || answers().map(|answer| &answer.overview);
    let best = figures().max_by_key(|figures| figures.status)?;
    let equals = || figures().filter(|other| other.status == best.status);
    // A label may add what one option needs, such as a witness.
    let is_common = equals().all(|other| other.label == best.label);
    let label = if is_common { &best.label } else { best.status.label() };
    let scope = match (equals().count(), options.len()) {
        (_, 1) => "on these hosts".to_owned(),
        (2, 2) => "with both options".to_owned(),
        (equal, all) if equal == all => format!("with all {all} options"),
        (equal, all) => format!("with {equal} of {all} options"),
    };
    Some(format!("{label} {scope}"))
}

/// A button for each cluster of an option, which opens it as a plan.
fn open_buttons(column: &Column, dispatch: &Callback<Action>) -> Option<(String, Html)> {
    column.position.filter(|_| column.sizing().is_some() || column.is_pending())?;
    let plans = column.sizing().map_or(&[][..], |answer| &answer.clusters);
    let is_separate = column.sizing().is_some_and(|answer| !answer.separate.is_empty());
    let buttons = (1..).zip(plans).map(|(number, plan)| {
        let label = match plans.len() {
            1 => "Open as a plan".to_owned(),
            _ if is_separate => format!("Open {}", plan.name),
            _ => format!("Open cluster {number}"),
        };
        let name = match plans.len() {
            _ if !column.is_named => plan.name.clone(),
            1 => column.name.clone(),
            _ => format!("{}: {}", column.name, plan.name),
        };
        let plan = plan.clone();
        let onclick = dispatch.reform(move |_| {
            let name = crate::browser::storage::unused_name(&name);
            Action::open(headroom_model::model::Plan { name, ..(*plan).clone() }, "the option as a plan")
        });
        html! {
            <button type="button" class="plain" aria-label={format!("{label}: {}", column.name)} disabled={column.is_pending()} {onclick}>
                { &label }
            </button>
        }
    });
    Some((
        "Full results".to_owned(),
        html! { <div class="inline sizing-open">{ for buttons }</div> },
    ))
}
