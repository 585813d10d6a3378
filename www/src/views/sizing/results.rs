//! The card with the options side by side: one line of result, and a column for each.

use headroom_text::report::sizing::host_range;
use yew::prelude::*;

use super::columns::Column;
use super::figures::Frame;
use super::{comparison, figures};
use crate::state::Action;

/// Renders the card. `inputs` gives the name and the inputs of a column.
pub fn card(
    columns: &[Column],
    inputs: &dyn Fn(&Column) -> Frame,
    actions: Html,
    dispatch: &Callback<Action>,
) -> Html {
    let options = Vec::from_iter(columns.iter().filter(|column| column.position.is_some()));
    let is_valid = columns.iter().all(|column| column.request.is_ok());
    let is_pending = columns.iter().any(Column::is_pending);
    let answers = figures::answers(columns);
    let shared = figures::shared_terms(columns);
    let state = match answers.first() {
        _ if !is_valid => "Correct the marked input to see the result.".to_owned(),
        _ if is_pending => "Calculating…".to_owned(),
        None => "These inputs have no result.".to_owned(),
        Some(_) => shared.workload(),
    };
    let warnings = comparison::sentences(&answers, |answer| &answer.warnings);
    let frame = |column: &Column| Frame { last: open_buttons(column, dispatch), ..inputs(column) };
    html! {
        <section class="card sizing-options" aria-label="Options">
            <div class="sizing-line">
                <div role="status">
                    <p class={classes!("big", is_pending.then_some("soft"))}>{ for result_line(&options, columns.len() > options.len()) }</p>
                    <p class={classes!("state", if is_valid { "soft" } else { "error" })}>{ state }</p>
                </div>
                { actions }
            </div>
            <p class="sizing-terms soft">{ figures::conditions(columns) }</p>
            <div>{ figures::table(columns, &frame) }</div>
            <>{ for warnings.iter().map(|text| html! { <p class="sizing-warning"><b>{ "Warning: " }</b>{ text }</p> }) }</>
        </section>
    }
}

/// The range of the host counts, or the best status.
fn result_line(options: &[&Column], has_today: bool) -> Option<String> {
    let answers = || options.iter().filter_map(|column| column.sizing());
    let totals: Option<Vec<u64>> =
        answers().map(|answer| Some(answer.purchase.as_ref()?.hosts)).collect();
    if let Some(totals) = totals.filter(|totals| !totals.is_empty()) {
        let hosts = host_range(&totals);
        return Some(format!(
            "You need {}",
            if has_today { hosts.replace("host", "new host") } else { hosts }
        ));
    }
    let figures = || answers().map(|answer| &answer.overview);
    let best = figures().max_by_key(|figures| figures.status)?;
    let scope = match (figures().filter(|other| other.label == best.label).count(), options.len()) {
        (_, 1) => "on these hosts".to_owned(),
        (2, 2) => "with both options".to_owned(),
        (equal, all) if equal == all => format!("with all {all} options"),
        (equal, all) => format!("with {equal} of {all} options"),
    };
    Some(format!("{} {scope}", best.label))
}

/// A button for each cluster of an option, which opens it as a plan.
fn open_buttons(column: &Column, dispatch: &Callback<Action>) -> Option<(String, Html)> {
    let plans = &column.sizing().filter(|answer| !answer.clusters.is_empty())?.clusters;
    let buttons = (1..).zip(plans).map(|(number, plan)| {
        let label = match plans.len() {
            1 => "Open as a plan".to_owned(),
            _ => format!("Open cluster {number}"),
        };
        let plan = plan.clone();
        let onclick = dispatch.reform(move |_| Action::open((*plan).clone(), "the option as a plan"));
        html! {
            <button type="button" class="plain" aria-label={format!("{label}: {}", column.name)} disabled={column.is_pending()} {onclick}>
                { &label }
            </button>
        }
    });
    Some((
        "All answers".to_owned(),
        html! { <div class="inline sizing-open">{ for buttons }</div> },
    ))
}
