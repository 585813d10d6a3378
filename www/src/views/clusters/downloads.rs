//! Saves the fleet as CSV, as Markdown or as a fleet file.

use headroom::format::export::fleet_csv;
use yew::prelude::*;

use super::{Page, findings, markdown};
use crate::browser::files;
use crate::dialogs::share::save_fleet;
use crate::state::{Action, Clusters, Notice};

/// The button that saves the table as CSV.
pub fn csv(page: Page<'_>, clusters: &Clusters) -> Html {
    let onclick = save_table(page, clusters, ("clusters.csv", "text/csv"), |clusters| {
        let before = clusters.baseline.as_ref().and_then(|one| one.fleet());
        Some(fleet_csv(&clusters.fleet()?, before))
    });
    html! { <button type="button" disabled={clusters.pending() > 0} {onclick}>{ "Export CSV" }</button> }
}

/// The links to the other formats.
pub fn others(page: Page<'_>, clusters: &Clusters) -> Html {
    let file = ("clusters.md", "text/markdown");
    let markdown = save_table(page, clusters, file, markdown::text);
    let plans = save_fleet(clusters, page.dispatch);
    html! {
        <>
            <button type="button" class="plain no-print" disabled={!findings::is_complete(clusters)} onclick={markdown}>{ "Export Markdown" }</button>
            <button type="button" class="plain no-print" onclick={plans}>{ "Save all clusters" }</button>
        </>
    }
}

/// Saves the rows of all clusters, with the changes since the earlier export if there is one.
fn save_table(
    page: Page<'_>,
    clusters: &Clusters,
    file: (&'static str, &'static str),
    write: fn(&Clusters) -> Option<String>,
) -> Callback<MouseEvent> {
    let (dispatch, clusters) = (page.dispatch.clone(), clusters.clone());
    Callback::from(move |_| save(file, write(&clusters), &dispatch))
}

fn save((name, media_type): (&str, &str), text: Option<String>, dispatch: &Callback<Action>) {
    if !text.is_some_and(|text| files::save(name, media_type, &text)) {
        let notice = Notice::failure("The browser could not save the file.");
        dispatch.emit(Action::Notify(notice));
    }
}
