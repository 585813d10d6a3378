//! Saves the fleet as CSV, as Markdown or as a fleet file.

use headroom::format::export::{fleet_csv, fleet_markdown};
use headroom::report::fleet::Fleet;
use yew::prelude::*;

use super::Page;
use crate::browser::files;
use crate::dialogs::share::save_fleet;
use crate::state::{Action, Clusters, Notice};

/// The button that saves the table as CSV.
pub fn csv(page: Page<'_>, clusters: &Clusters) -> Html {
    let onclick = save_table(page, clusters, ("clusters.csv", "text/csv"), fleet_csv);
    html! { <button type="button" disabled={clusters.pending() > 0} {onclick}>{ "Export CSV" }</button> }
}

/// The links to the other formats.
pub fn others(page: Page<'_>, clusters: &Clusters) -> Html {
    let file = ("clusters.md", "text/markdown");
    let markdown = save_table(page, clusters, file, |fleet, before| {
        let changes = before.map(|before| fleet.changes(before));
        fleet_markdown(fleet, &changes.unwrap_or_default())
    });
    let plans = save_fleet(clusters, page.dispatch);
    html! {
        <>
            <button type="button" class="plain no-print" disabled={clusters.pending() > 0} onclick={markdown}>{ "Export Markdown" }</button>
            <button type="button" class="plain no-print" onclick={plans}>{ "Save all clusters" }</button>
        </>
    }
}

/// Saves the rows of all clusters, with the changes since the earlier export if there is one.
fn save_table(
    page: Page<'_>,
    clusters: &Clusters,
    file: (&'static str, &'static str),
    write: fn(&Fleet, Option<&Fleet>) -> String,
) -> Callback<MouseEvent> {
    let (dispatch, clusters) = (page.dispatch.clone(), clusters.clone());
    Callback::from(move |_| {
        let before = clusters.baseline.as_ref().and_then(|one| one.fleet());
        let text = clusters.fleet().map(|fleet| write(&fleet, before));
        save(file, text, &dispatch);
    })
}

fn save((name, media_type): (&str, &str), text: Option<String>, dispatch: &Callback<Action>) {
    if !text.is_some_and(|text| files::save(name, media_type, &text)) {
        let notice = Notice::failure("The browser could not save the file.");
        dispatch.emit(Action::Notify(notice));
    }
}
