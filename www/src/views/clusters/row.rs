//! One cluster in the fleet table.

use headroom_assess::assess::checks::SummaryStatus;
use headroom_model::base::words::list;
use headroom_text::report::fleet::FleetCluster;
use yew::prelude::*;

use super::{Page, findings, fresh_view, open_cluster};
use crate::kit::{meter, sends, status_pill};
use crate::report::second_plan::Recovery;
use crate::requests::fleet::Rating;
use crate::state::fleet::table::VisibleRow;
use crate::state::{Action, FleetState};
use crate::views::update::{self, Source};

/// Renders the row of a cluster that matches the table's search and filter.
pub fn row(page: Page<'_>, clusters: &FleetState, hit: &VisibleRow<'_>) -> Html {
    let cells = match &hit.entry.rating {
        None => html! { <td role="cell" class="soft" colspan="5">{ "Assessing…" }</td> },
        Some(rating) => html! {
            <>
                <td role="cell" class="fleet-status">{ status(&rating.row) }</td>
                { for findings::FIGURE_HEADERS.into_iter().zip(&rating.figures).map(figure) }
                <td role="cell" class="fleet-load">{ utilization(rating) }</td>
                <td role="cell" class="fleet-finding">
                    <p title={rating.headline.clone()}>{ &rating.headline }</p>
                    if let Some(text) = rating.recovery.as_ref().and_then(Recovery::condition_sentence) { <small>{ text }</small> }
                    { next_step(page, clusters, hit) }
                </td>
            </>
        },
    };
    html! { <tr role="row" key={hit.index}>{ name_cell(page, hit) }{ cells }</tr> }
}

fn name_cell(page: Page<'_>, hit: &VisibleRow<'_>) -> Html {
    let VisibleRow { index, entry, .. } = hit;
    let Some(plan) = &entry.plan else {
        return html! { <th scope="row" role="rowheader"><b>{ &entry.name }</b></th> };
    };
    html! {
        <th scope="row" role="rowheader">
            <button type="button" class="fleet-name" onclick={open_cluster(page, *index, fresh_view("overview"))}>{ &entry.name }</button>
            if entry.is_edited() && entry.imported.is_some() {
                <button type="button" class="pill info" title="Show what was changed" aria-label={format!("Edited: {}", entry.name)}
                    onclick={open_cluster(page, *index, update::view_state(Source::Imported))}>{ "Edited" }</button>
            } else if entry.is_edited() {
                <span class="pill info">{ "Edited" }</span>
            }
            <small>{ findings::size_line(plan) }</small>
            if !hit.matches.is_empty() {
                <small class="fleet-match">{ format!("Contains {}", list(&hit.matches, 2)) }</small>
            }
        </th>
    }
}

fn status(row: &FleetCluster) -> Html {
    match &row.summary {
        Some(summary) if summary.status != SummaryStatus::NotApplicable => status_pill(summary),
        _ => html! { <span class="pill">{ row.label() }</span> },
    }
}

fn figure((header, text): (&'static str, &String)) -> Html {
    html! { <td role="cell" class="fleet-figure" data-head={header}>{ text }</td> }
}

fn utilization(rating: &Rating) -> Html {
    let Some(percent) = rating.utilization else {
        return Html::default();
    };
    html! {
        <>
            <span class={(percent > 100).then_some("broken")}>{ format!("{percent}%") }</span>
            { meter(percent as f64 / 100.0) }
            <small class={(rating.target == 1).then_some("phone-only")}>{ format!("of N+{} memory", rating.target) }</small>
        </>
    }
}

fn next_step(page: Page<'_>, clusters: &FleetState, hit: &VisibleRow<'_>) -> Html {
    let VisibleRow { index, entry, .. } = hit;
    let link = |text: String, onclick: Callback<MouseEvent>| {
        html! { <button type="button" class="plain fleet-step" {onclick}>{ text }<span aria-hidden="true">{ "\u{a0}→" }</span></button> }
    };
    if entry.plan.is_none() {
        let Some((files, _)) = &clusters.source else {
            return html! { <small>{ "Correct the export and import it again" }</small> };
        };
        let revise = Action::Import(files.clone(), clusters.source_name.to_string());
        return link("Check the import options".to_owned(), sends(page.dispatch, revise));
    }
    let Some(text) = findings::next_step(entry) else {
        return html! { <small class="state">{ "Calculating the next step…" }</small> };
    };
    link(text, open_cluster(page, *index, fresh_view("overview")))
}
