//! The dialog with the import notes of all clusters.

use yew::prelude::*;

use super::{Page, fresh_view, open_cluster, update_table};
use crate::dialogs::import::finding;
use crate::kit::Dialog;
use crate::kit::dialog::close;
use crate::state::FleetState;

/// The dialog, if it is open.
pub fn dialog(page: Page<'_>, clusters: &FleetState) -> Html {
    if !clusters.table.shows_notes {
        return Html::default();
    }
    let entries = clusters.entries.iter().enumerate();
    let affected = entries.filter(|(_, entry)| entry.findings().next().is_some());
    let sections = affected.map(|(index, entry)| html! {
        <section>
            <div class="inline">
                <h3>{ &entry.name }</h3>
                <button type="button" class="plain end" aria-label={format!("All notes of {}", entry.name)}
                    onclick={open_cluster(page, index, fresh_view("plan/notes"))}>{ "All notes" }</button>
            </div>
            <ul class="import-findings">{ for entry.findings().map(finding) }</ul>
        </section>
    });
    let sections: Vec<Html> = sections.collect();
    let export_notes = &clusters.warnings;
    html! {
        <Dialog title="Import notes that affect a verdict" class="fleet-notes"
            on_close={update_table(page, move |table| table.shows_notes = false)}>
            if sections.is_empty() {
                <p>{ "There are none. Other notes on a cluster are in its inventory." }</p>
            }
            { for sections }
            if !export_notes.is_empty() {
                <details>
                    <summary>{ format!("Notes on the whole export ({})", export_notes.len()) }</summary>
                    { for export_notes.iter().map(|text| html! { <p class="soft">{ text }</p> }) }
                </details>
            }
            <div class="dialog-buttons"><button type="button" onclick={|_| close()}>{ "Close" }</button></div>
        </Dialog>
    }
}
