//! The fleet table with its filters, search and legend.

use headroom::base::words::{counted, vms};
use headroom::model::{CheckKind, Plan};
use headroom::settings::choices::Choice;
use headroom::units::count;
use headroom::{CheckState, SummaryStatus};
use web_sys::HtmlInputElement;
use yew::prelude::*;

use super::{Page, changes, downloads, row, summary, update_table};
use crate::kit::{Icon, Segment, check_class, check_icon, segmented};
use crate::state::fleet::table::{Column, PAGE_SIZE, TableState};
use crate::state::{Action, FleetAction, FleetState};

/// The card with the table.
pub fn card(page: Page<'_>, clusters: &FleetState) -> Html {
    let hits = clusters.visible_rows();
    let row_limit = PAGE_SIZE * (1 + clusters.table.extra_pages);
    let remaining = hits.len().saturating_sub(row_limit);
    let check_header = |kind: &CheckKind| {
        html! { <th scope="col" class="fleet-check" title={check_tooltip(*kind)}>{ kind.word().label }</th> }
    };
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
                            { for CheckKind::ALL.iter().map(check_header) }
                            { sortable_header(page, clusters, Column::Utilization, "N+1 memory") }
                            <th scope="col" class="fleet-finding">{ "Finding and next step" }</th>
                        </tr>
                    </thead>
                    <tbody>{ for hits.iter().take(row_limit).map(|hit| row::row(page, clusters, hit)) }</tbody>
                </table>
            </div>
            if hits.is_empty() {
                <p class="fleet-more" role="status">
                    { format!("No cluster, VM or host here matches “{}”. ", clusters.table.query.trim()) }
                    <button type="button" class="plain" onclick={update_table(page, clusters, clear)}>{ "Show all clusters" }</button>
                </p>
            } else if remaining > 0 {
                <p class="fleet-more">
                    <button type="button" onclick={update_table(page, clusters, |table| table.extra_pages += 1)}>
                        { format!("Show more ({} remaining)", count(remaining as u64)) }
                    </button>
                </p>
            }
            { footer(page, clusters) }
        </section>
    }
}

fn check_tooltip(kind: CheckKind) -> &'static str {
    match kind {
        CheckKind::Capacity => "Do all protected VMs fit after the failure?",
        CheckKind::Restart => "Will the platform's scheduler find a host for each VM?",
        CheckKind::Quorum => "Does the cluster keep quorum?",
        CheckKind::Storage => "Do all disks stay available?",
        CheckKind::Rules => "Are the placement rules known, and can they be kept?",
        CheckKind::Ha => "Is HA enabled?",
        CheckKind::Cpu => "Does the vCPU-to-core ratio stay within its limit?",
        CheckKind::Inventory => "Was the inventory read completely?",
    }
}

fn filters(page: Page<'_>, clusters: &FleetState) -> Html {
    let selected = clusters.filter();
    let segment = |filter: Option<SummaryStatus>, number: usize| Segment {
        label: format!("{} {}", filter.map_or("All", summary::label), count(number as u64)).into(),
        is_selected: filter == selected,
        onclick: update_table(page, clusters, |table| table.filter = filter),
    };
    let statuses = SummaryStatus::ALL.into_iter().filter_map(|status| {
        let number = clusters.with_status(status).count();
        (number > 0).then(|| segment(Some(status), number))
    });
    let all = segment(None, clusters.entries.len());
    segmented("Filter by status", [all].into_iter().chain(statuses))
}

fn search_box(page: Page<'_>, clusters: &FleetState) -> Html {
    let table = clusters.table.clone();
    let oninput = page.dispatch.reform(move |event: InputEvent| {
        Action::Fleet(FleetAction::Table(TableState {
            query: event.target_unchecked_into::<HtmlInputElement>().value(),
            ..table.clone()
        }))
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
    let onclick = update_table(page, clusters, |table| {
        (table.sort, table.is_reversed) = (column, is_sorted && !table.is_reversed);
    });
    html! {
        <th scope="col" aria-sort={is_sorted.then_some(order)}>
            <button type="button" class="fleet-sort" {onclick}>{ label }<span aria-hidden="true">{ arrow }</span></button>
        </th>
    }
}

fn footer(page: Page<'_>, clusters: &FleetState) -> Html {
    let entry = |state: CheckState| {
        let label = match state {
            CheckState::NotApplicable => "Does not apply",
            state => state.label(),
        };
        html! { <li><span class={check_class(state)}>{ check_icon(state) }</span>{ label }</li> }
    };
    let total = |metric| summary::total(clusters.entries.iter().map(|entry| &**entry), metric);
    let hosts = counted(total(Plan::host_count), "host", "hosts");
    html! {
        <div class="fleet-footer">
            <ul aria-label="Legend">
                { for CheckState::ALL.map(entry) }
                <li>{ "Meters show the memory in use after a failure, with a tick at 100%" }</li>
            </ul>
            <div>
                <span>{ format!("{hosts} and {} from {}", vms(total(Plan::vm_count)), clusters.source_name) }</span>
                { downloads::other_format_buttons(page, clusters) }
            </div>
        </div>
    }
}
