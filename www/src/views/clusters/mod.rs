//! The All clusters view: how many clusters are at risk, and a row for each.
//!
//! | Module | Content |
//! |---|---|
//! | [`summary`] | The headline and the summary cards |
//! | [`table`], [`row`] | The table with its filters, and one cluster in it |
//! | [`changes`] | The comparison with an earlier export |
//! | [`notes`] | The import notes that affect a verdict |
//! | [`report`], [`markdown`], [`findings`] | The client report, the Markdown text, and their shared content |
//! | [`chosen`], [`decision_form`] | The decision for each cluster and the shopping list, and their inputs |
//! | [`downloads`] | CSV, Markdown and the fleet file |

mod changes;
mod chosen;
mod decision_form;
mod downloads;
mod findings;
mod markdown;
mod notes;
mod report;
mod row;
mod summary;
mod table;

use yew::prelude::*;

use super::{Page, sizing};
use crate::browser::dom::pick_files;
use crate::kit::{Icon, empty_state, sends};
use crate::routes::CLIENT_REPORT;
use crate::state::fleet::table::TableState;
use crate::state::{Action, FleetAction, Patch, ViewState};

pub use chosen::lapse_sentence;
pub use report::{open as open_client_report, report as client_report, title as report_title};

/// Renders the fleet (all imported clusters), or its client report if the URL selects that.
pub fn clusters(page: Page<'_>) -> Html {
    let Some(clusters) = &page.model.clusters else {
        return nothing_imported();
    };
    if page.model.view_state.view == CLIENT_REPORT {
        return report::report(page, clusters);
    }
    html! {
        <>
            <div class="fleet-heading">
                { summary::headline(clusters) }
                <div class="inline no-print">
                    if let Some((files, _)) = &clusters.source {
                        <button type="button" onclick={sends(page.dispatch, Action::Import(files.clone(), clusters.source_name.to_string()))}>
                            { "Import options" }
                        </button>
                    }
                    <button type="button" onclick={|_| pick_files()}>{ Icon::Add.html() }{ "Import" }</button>
                    <button type="button" onclick={sends(page.dispatch, Action::Navigate(sizing::fleet_view_state()))}>{ "Size a replacement" }</button>
                    <button type="button" class="primary" onclick={page.go_to(CLIENT_REPORT)}>{ Icon::Report.html() }{ "Client report" }</button>
                </div>
            </div>
            { summary::cards(page, clusters) }
            { changes::card(page, clusters) }
            { table::card(page, clusters) }
            { notes::dialog(page, clusters) }
        </>
    }
}

fn nothing_imported() -> Html {
    let import = html! {
        <button type="button" class="primary" onclick={|_| pick_files()}>{ Icon::Upload.html() }{ "Choose files…" }</button>
    };
    let text = "Open an export with several clusters, such as an RVTools workbook. Each cluster \
                gets a status and a next step.";
    html! {
        <>
            <h1>{ "All clusters" }</h1>
            { empty_state(Icon::Clusters, "Which clusters are at risk?", text, import) }
        </>
    }
}

/// The default state of a view. It drops simulated failures, which belong to the previous cluster.
fn fresh_view(view: &str) -> ViewState {
    ViewState::default().with_view(view)
}

/// Returns a callback that opens the cluster at `index` in a view.
fn open_cluster<E>(page: Page<'_>, index: usize, view_state: ViewState) -> Callback<E> {
    sends(page.dispatch, Action::Fleet(FleetAction::Open(index, view_state)))
}

/// Returns a callback that applies `edit` to the state of the table.
fn update_table<E>(page: Page<'_>, edit: impl Fn(&mut TableState) + 'static) -> Callback<E> {
    sends(page.dispatch, Action::Fleet(FleetAction::Table(Patch::new(edit))))
}
