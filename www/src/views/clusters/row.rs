//! One cluster in the fleet table.

use headroom::SummaryStatus;
use headroom::base::words::{counted, list, vms};
use headroom::model::CheckKind;
use headroom::report::fleet::FleetCluster;
use headroom::settings::choices::Choice;
use yew::prelude::*;

use super::{Page, findings, fresh_view, open_cluster};
use crate::kit::{check_style, meter, sends, status_pill};
use crate::requests::fleet::Rating;
use crate::state::fleet::table::VisibleRow;
use crate::state::{Action, FleetState};
use crate::views::update::{self, Source};

/// Renders the row of a cluster that matches the table's search and filter.
pub fn row(page: Page<'_>, clusters: &FleetState, hit: &VisibleRow<'_>) -> Html {
    let cells = match &hit.entry.rating {
        None => {
            let columns = (CheckKind::ALL.len() + 3).to_string();
            html! { <td role="cell" class="soft" colspan={columns}>{ "Assessing…" }</td> }
        }
        Some(rating) => html! {
            <>
                <td role="cell" class="fleet-status">{ status(&rating.row) }</td>
                { for CheckKind::ALL.iter().map(|kind| check(&rating.row, *kind)) }
                <td role="cell" class="fleet-load">{ utilization(rating) }</td>
                <td role="cell" class="fleet-finding">
                    { finding(&rating.row) }
                    { next_step(page, clusters, hit) }
                </td>
            </>
        },
    };
    let is_unrated = hit.entry.status() == Some(SummaryStatus::NotApplicable);
    html! { <tr role="row" key={hit.index} class={is_unrated.then_some("is-unrated")}>{ name_cell(page, hit) }{ cells }</tr> }
}

fn name_cell(page: Page<'_>, hit: &VisibleRow<'_>) -> Html {
    let VisibleRow { index, entry, .. } = hit;
    let Some(plan) = &entry.plan else {
        return html! { <th scope="row" role="rowheader"><b>{ &entry.name }</b></th> };
    };
    let platform = plan.platform.facts().name;
    let hosts = counted(plan.host_count(), "host", "hosts");
    html! {
        <th scope="row" role="rowheader">
            <button type="button" class="fleet-name" onclick={open_cluster(page, *index, fresh_view("overview"))}>{ &entry.name }</button>
            if entry.is_edited() && entry.imported.is_some() {
                <button type="button" class="pill info" title="Show what was changed" aria-label={format!("Edited: {}", entry.name)}
                    onclick={open_cluster(page, *index, update::view_state(Source::Imported))}>{ "Edited" }</button>
            } else if entry.is_edited() {
                <span class="pill info">{ "Edited" }</span>
            }
            <small>{ format!("{platform} · {hosts} · {}", vms(plan.vm_count())) }</small>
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

/// Renders the cell with the icon of one check.
fn check(row: &FleetCluster, kind: CheckKind) -> Html {
    let check = row.summary.as_ref().and_then(|summary| summary.check(kind));
    let Some(check) = check else {
        return html! { <td role="cell" class="fleet-check" /> };
    };
    let concern = (!check.state.is_acceptable()).then_some("is-concern");
    let title = format!("{}: {}", check.state_label(), check.finding);
    html! {
        <td role="cell" class={classes!("fleet-check", check_style(check).0, concern)} data-head={check.label()} {title}>
            { check_style(check).1 }<span class="hidden">{ check.state_label() }</span>
        </td>
    }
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

/// The reason for the status. An unconfirmed cluster shows its first concern, because its headline
/// only repeats the check columns.
fn finding(row: &FleetCluster) -> Html {
    let summary = row.summary.as_ref();
    let unconfirmed = summary.filter(|summary| summary.status == SummaryStatus::Unconfirmed);
    let concern = unconfirmed.and_then(|summary| summary.concerns().next());
    let text = concern.map_or(&row.verdict, |check| &check.finding);
    html! { <p title={text.clone()}>{ text }</p> }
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
