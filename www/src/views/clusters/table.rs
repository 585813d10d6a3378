//! The fleet table with its filters, search and legend.

use headroom_assess::assess::checks::SummaryStatus;
use headroom_model::base::words::{counted, vms};
use headroom_model::model::Plan;
use headroom_model::units::count;
use web_sys::HtmlInputElement;
use yew::prelude::*;

use super::{Page, changes, downloads, findings, row, summary, update_table};
use crate::kit::{Icon, Segment, segmented};
use crate::state::fleet::table::{Column, PAGE_SIZE, TableState};
use crate::state::{Action, FleetAction, FleetState, Patch};

/// The card with the table.
pub fn card(page: Page<'_>, clusters: &FleetState) -> Html {
    let hits = clusters.visible_rows();
    let row_limit = PAGE_SIZE * (1 + clusters.table.extra_pages);
    let remaining = hits.len().saturating_sub(row_limit);
    let clear = |table: &mut TableState| (table.query, table.filter) = (String::new(), None);
    html! {
        <section class="card fleet" id="clusters" aria-label="Clusters">
            <div class="fleet-tools no-print">
                { filters(page, clusters) }
                { search_box(page, clusters) }
                { changes::button(page, clusters) }
                { downloads::csv_button(page, clusters) }
            </div>
            <div class="fleet-frame" role="group" aria-label="Status of each cluster" tabindex="0">
                // The roles are explicit, because the phone layout changes the display of the cells.
                <table role="table">
                    <thead>
                        <tr role="row">
                            { sortable_header(page, clusters, Column::Name, "Cluster") }
                            { sortable_header(page, clusters, Column::Status, "Status") }
                            { for findings::FIGURE_HEADERS.map(|header| html! { <th scope="col" class="fleet-figure">{ header }</th> }) }
                            { sortable_header(page, clusters, Column::Utilization, "Memory") }
                            <th scope="col" class="fleet-finding">{ "Finding and next step" }</th>
                        </tr>
                    </thead>
                    <tbody>{ for hits.iter().take(row_limit).map(|hit| row::row(page, clusters, hit)) }</tbody>
                </table>
            </div>
            if hits.is_empty() {
                <p class="fleet-more" role="status">
                    { format!("No cluster, VM or host here matches “{}”. ", clusters.table.query.trim()) }
                    <button type="button" class="plain" onclick={update_table(page, clear)}>{ "Show all clusters" }</button>
                </p>
            } else if remaining > 0 {
                <p class="fleet-more">
                    <button type="button" onclick={update_table(page, move |table| table.extra_pages += 1)}>
                        { format!("Show more ({} remaining)", count(remaining as u64)) }
                    </button>
                </p>
            }
            { footer(page, clusters) }
        </section>
    }
}

fn filters(page: Page<'_>, clusters: &FleetState) -> Html {
    let selected = clusters.filter();
    let segment = |filter: Option<SummaryStatus>, number: usize| Segment {
        label: format!("{} {}", filter.map_or("All", summary::label), count(number as u64)).into(),
        is_selected: filter == selected,
        onclick: update_table(page, move |table| table.filter = filter),
    };
    let statuses = SummaryStatus::ALL.into_iter().filter_map(|status| {
        let number = clusters.with_status(status).count();
        (number > 0).then(|| segment(Some(status), number))
    });
    let all = segment(None, clusters.entries.len());
    segmented("Filter by status", [all].into_iter().chain(statuses))
}

fn search_box(page: Page<'_>, clusters: &FleetState) -> Html {
    let oninput = page.dispatch.reform(|event: InputEvent| {
        let query = event.target_unchecked_into::<HtmlInputElement>().value();
        let patch = Patch::new(move |table: &mut TableState| table.query.clone_from(&query));
        Action::Fleet(FleetAction::Table(patch))
    });
    html! {
        <div class="search-box end">
            { Icon::Search.html() }
            <input type="search" placeholder="Find a cluster or VM" aria-label="Find a cluster or VM"
                value={clusters.table.query.clone()} {oninput} />
        </div>
    }
}

/// A column header that sorts the table, and reverses the order when it is selected again.
fn sortable_header(
    page: Page<'_>,
    clusters: &FleetState,
    column: Column,
    label: &'static str,
) -> Html {
    let is_sorted = clusters.table.sort == column;
    let is_ascending = (column == Column::Name) != clusters.table.is_reversed;
    let (order, arrow) = if is_ascending { ("ascending", "↑") } else { ("descending", "↓") };
    let onclick = update_table(page, move |table| {
        (table.sort, table.is_reversed) = (column, table.sort == column && !table.is_reversed);
    });
    html! {
        <th scope="col" aria-sort={is_sorted.then_some(order)}>
            <button type="button" class="fleet-sort" {onclick}>{ label }<span aria-hidden="true">{ arrow }</span></button>
        </th>
    }
}

fn footer(page: Page<'_>, clusters: &FleetState) -> Html {
    let total = |metric| summary::total(clusters.entries.iter().map(|entry| &**entry), metric);
    let hosts = counted(total(Plan::host_count), "host", "hosts");
    html! {
        <div class="fleet-footer">
            <p>{ findings::LEGEND }</p>
            <div>
                <span>{ format!("{hosts} and {} from {}", vms(total(Plan::vm_count)), clusters.source_name) }</span>
                { downloads::other_format_buttons(page, clusters) }
            </div>
        </div>
    }
}
