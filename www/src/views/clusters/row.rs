//! One cluster in the fleet table.

use headroom::SummaryStatus;
use headroom::base::words::{counted, list, vms};
use headroom::model::CheckKind;
use headroom::report::fleet::FleetCluster;
use headroom::settings::choices::Choice;
use yew::prelude::*;

use super::{Page, findings, look_at, open};
use crate::ask::fleet::Rating;
use crate::kit::{check_style, meter, sends, status_pill};
use crate::state::fleet::table::Found;
use crate::state::{Action, Clusters};
use crate::views::compare::{self, Source};

/// The row.
pub fn row(page: Page<'_>, clusters: &Clusters, found: &Found<'_>) -> Html {
    let cells = match &found.entry.rating {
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
                    { next_step(page, clusters, found) }
                </td>
            </>
        },
    };
    let is_unrated = found.entry.status() == Some(SummaryStatus::NotApplicable);
    html! { <tr role="row" key={found.index} class={is_unrated.then_some("is-unrated")}>{ name(page, found) }{ cells }</tr> }
}

fn name(page: Page<'_>, found: &Found<'_>) -> Html {
    let Found { index, entry, .. } = found;
    let Some(plan) = &entry.plan else {
        return html! { <th scope="row" role="rowheader"><b>{ &entry.name }</b></th> };
    };
    let platform = plan.platform.facts().name;
    let hosts = counted(plan.host_count(), "host", "hosts");
    html! {
        <th scope="row" role="rowheader">
            <button type="button" class="fleet-name" onclick={open(page, *index, look_at("overview"))}>{ &entry.name }</button>
            if entry.is_edited() && entry.imported.is_some() {
                <button type="button" class="pill info" title="Show what was changed" aria-label={format!("Edited: {}", entry.name)}
                    onclick={open(page, *index, compare::look(Source::Imported))}>{ "Edited" }</button>
            } else if entry.is_edited() {
                <span class="pill info">{ "Edited" }</span>
            }
            <small>{ format!("{platform} · {hosts} · {}", vms(plan.vm_count())) }</small>
            if !found.matches.is_empty() {
                <small class="fleet-match">{ format!("Contains {}", list(&found.matches, 2)) }</small>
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

/// The reason for the status. The headline of an unconfirmed cluster only repeats the check columns.
fn finding(row: &FleetCluster) -> Html {
    let summary = row.summary.as_ref();
    let unconfirmed = summary.filter(|summary| summary.status == SummaryStatus::Unconfirmed);
    let concern = unconfirmed.and_then(|summary| summary.concerns().next());
    let full = concern.map_or(&row.verdict, |check| &check.finding);
    html! { <p title={full.clone()}>{ full }</p> }
}

fn next_step(page: Page<'_>, clusters: &Clusters, found: &Found<'_>) -> Html {
    let Found { index, entry, .. } = found;
    let link = |text: String, onclick: Callback<MouseEvent>| {
        html! { <button type="button" class="plain fleet-step" {onclick}>{ text }<span aria-hidden="true">{ "\u{a0}→" }</span></button> }
    };
    if entry.plan.is_none() {
        let Some((files, _)) = &clusters.source else {
            return html! { <small>{ "Correct the export and import it again" }</small> };
        };
        let revise = Action::OpenTexts(files.clone(), clusters.what.to_string());
        return link(
            "Check the import options".to_owned(),
            sends(page.dispatch, revise),
        );
    }
    let Some(text) = findings::next_step(entry) else {
        return html! { <small class="state">{ "Calculating the next step…" }</small> };
    };
    link(text, open(page, *index, look_at("overview")))
}
