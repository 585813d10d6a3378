//! Saves the fleet as CSV, as Markdown or as a fleet file.

use headroom_output::export::fleet_csv;
use yew::prelude::*;

use super::{Page, findings, markdown};
use crate::browser::files;
use crate::dialogs::share::save_fleet;
use crate::state::{Action, FleetState, Notice};

/// The button that saves the table as CSV.
pub fn csv_button(page: Page<'_>, clusters: &FleetState) -> Html {
    let onclick = save_table(page, clusters, ("clusters.csv", "text/csv"), |clusters| {
        let before = clusters.baseline.as_ref().and_then(|baseline| baseline.fleet());
        Some(fleet_csv(&clusters.fleet()?, before))
    });
    html! { <button type="button" disabled={clusters.pending_count() > 0} {onclick}>{ "Export CSV" }</button> }
}

/// The buttons that save Markdown and the fleet file.
pub fn other_format_buttons(page: Page<'_>, clusters: &FleetState) -> Html {
    let file = ("clusters.md", "text/markdown");
    let save_markdown = save_table(page, clusters, file, markdown::render);
    let save_plans = save_fleet(clusters, page.dispatch);
    html! {
        <>
            <button type="button" class="plain no-print" disabled={!findings::is_complete(clusters)} onclick={save_markdown}>{ "Export Markdown" }</button>
            <button type="button" class="plain no-print" onclick={save_plans}>{ "Save all clusters" }</button>
        </>
    }
}

/// Returns a callback that saves the output of `serialize`. `file` is the file name and the media
/// type.
fn save_table(
    page: Page<'_>,
    clusters: &FleetState,
    file: (&'static str, &'static str),
    serialize: fn(&FleetState) -> Option<String>,
) -> Callback<MouseEvent> {
    let (dispatch, clusters) = (page.dispatch.clone(), clusters.clone());
    Callback::from(move |_| save(file, serialize(&clusters), &dispatch))
}

/// Saves a file, or reports that it could not.
pub fn save((name, media_type): (&str, &str), text: Option<String>, dispatch: &Callback<Action>) {
    if !text.is_some_and(|text| files::save(name, media_type, &text)) {
        let notice = Notice::failure("The browser could not save the file.");
        dispatch.emit(Action::Notify(notice));
    }
}
