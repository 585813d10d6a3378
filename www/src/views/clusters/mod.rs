//! The All clusters view: how many clusters are at risk, and a row for each.
//!
//! | Module | Content |
//! |---|---|
//! | [`summary`] | The headline and the summary cards |
//! | [`table`], [`row`] | The table with its filters, and one cluster in it |
//! | [`changes`] | The comparison with an earlier export |
//! | [`notes`] | The import notes that affect a verdict |
//! | [`report`], [`markdown`], [`findings`] | The client report, the Markdown text, and their shared content |
//! | [`downloads`] | CSV, Markdown and the fleet file |

mod changes;
mod downloads;
mod findings;
mod markdown;
mod notes;
mod report;
mod row;
mod summary;
mod table;

use yew::prelude::*;

use super::routes::CLIENT_REPORT;
use super::{Page, sizing};
use crate::browser::page::pick_files;
use crate::kit::{Icon, empty_state, sends};
use crate::state::fleet::table::TableState;
use crate::state::{Action, Clusters, FleetAction, Look};

pub use report::title as report_title;

/// The view.
pub fn clusters(page: Page<'_>) -> Html {
    let Some(clusters) = &page.model.clusters else {
        return nothing_imported();
    };
    if page.model.look.view == CLIENT_REPORT {
        return report::report(page, clusters);
    }
    html! {
        <>
            <div class="fleet-heading">
                { summary::headline(clusters) }
                <div class="inline no-print">
                    if let Some((files, _)) = &clusters.source {
                        <button type="button" onclick={sends(page.dispatch, Action::OpenTexts(files.clone(), clusters.what.to_string()))}>
                            { "Import options" }
                        </button>
                    }
                    <button type="button" onclick={|_| pick_files()}>{ Icon::Add.html() }{ "Import" }</button>
                    <button type="button" onclick={sends(page.dispatch, Action::Look(sizing::for_fleet(&clusters.report)))}>{ "Size a replacement" }</button>
                    <button type="button" class="primary" onclick={page.go(CLIENT_REPORT)}>{ Icon::Report.html() }{ "Client report" }</button>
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

/// A view without simulated failures, which belong to the previous cluster.
fn look_at(view: &str) -> Look {
    Look::default().with_view(view)
}

/// Opens a cluster in a view.
fn open<E>(page: Page<'_>, index: usize, look: Look) -> Callback<E> {
    sends(page.dispatch, Action::Fleet(FleetAction::Open(index, look)))
}

/// Changes the state of the table.
fn change<E>(page: Page<'_>, clusters: &Clusters, edit: impl Fn(&mut TableState)) -> Callback<E> {
    let mut table = clusters.table.clone();
    edit(&mut table);
    sends(page.dispatch, Action::Fleet(FleetAction::Table(table)))
}
