//! The comparison of the fleet with an earlier export.

use js_sys::Array;
use web_sys::FileList;
use yew::prelude::*;

use super::{Page, open_cluster};
use crate::browser::storage;
use crate::browser::worker::{Worker, WorkerResponse, send_detached};
use crate::kit::{Card, FileButton, sends};
use crate::requests::fleet::{ImportEarlierExport, RateFleet};
use crate::requests::open::OpenError;
use crate::shared::Shared;
use crate::state::fleet::Baseline;
use crate::state::{Action, FleetAction, FleetState};
use crate::views::update::{self, Source};

/// Any further changes are collapsed.
const MAX_VISIBLE_CHANGES: usize = 6;

/// The button that chooses the earlier export.
pub fn button(page: Page<'_>, clusters: &FleetState) -> Html {
    let dispatch = page.dispatch.clone();
    let form = clusters.source.as_ref().map(|(_, form)| form.clone());
    let on_files = Callback::from(move |files: FileList| {
        let form = form.as_deref().unwrap_or_default();
        load_baseline(&files, format!("{form}&{}", storage::column_mappings()), &dispatch);
    });
    html! { <FileButton label="Compare with earlier export" multiple={true} {on_files} /> }
}

/// Imports and assesses the earlier export. `form` contains the import options, joined by `&`.
fn load_baseline(files: &FileList, form: String, dispatch: &Callback<Action>) {
    let label = match files.get(0) {
        Some(file) if files.length() == 1 => format!("“{}”", file.name()),
        _ => "the earlier export".to_owned(),
    };
    let set_baseline = dispatch.reform(move |result| {
        let label = label.clone();
        let baseline = Shared::new(Baseline { source_name: label, result });
        Action::Fleet(FleetAction::Compare(Some(baseline)))
    });
    set_baseline.emit(None);
    let worker = Worker::start();
    let keep_alive = worker.clone();
    let on_response = move |response: WorkerResponse<Result<Vec<_>, OpenError>>| {
        // Dropping the last handle terminates the worker, so the closure keeps one until the
        // response arrives.
        let _ = &keep_alive;
        let WorkerResponse::Final(members) = response else {
            return;
        };
        let set_baseline = set_baseline.clone();
        match members.unwrap_or_else(|| Err(OpenError::worker_failed())) {
            Ok(members) => send_detached(RateFleet(members.clone()), None, move |fleet| {
                let fleet = fleet.ok_or_else(OpenError::worker_failed);
                set_baseline.emit(Some(fleet.map(|fleet| (members, fleet))));
            }),
            Err(refusal) => set_baseline.emit(Some(Err(refusal))),
        }
    };
    worker.send_streaming(
        ImportEarlierExport { form },
        None,
        Some(&Array::from(files)),
        on_response,
    );
}

/// The changes since the earlier export, if one was chosen.
pub fn card(page: Page<'_>, clusters: &FleetState) -> Html {
    let Some(baseline) = &clusters.baseline else {
        return Html::default();
    };
    let close = sends(page.dispatch, Action::Fleet(FleetAction::Compare(None)));
    let actions =
        html! { <button type="button" class="no-print" onclick={close}>{ "Close" }</button> };
    let body = match (&baseline.result, clusters.fleet()) {
        (Some(Err(refusal)), _) => {
            html! { <p class="error">{ format!("{} {}", refusal.cause, refusal.action) }</p> }
        }
        (Some(Ok((_, before))), Some(current)) => {
            change_list(page, clusters, baseline, &current.changes_by_cluster(before))
        }
        _ => html! { <p class="state soft">{ "Calculating…" }</p> },
    };
    html! {
        <Card title={format!("Changes since {}", baseline.source_name)} class="fleet-changes" {actions}>
            <div role="status">{ body }</div>
        </Card>
    }
}

/// Renders `changes`, which are pairs of a cluster name and a description.
fn change_list(
    page: Page<'_>,
    clusters: &FleetState,
    baseline: &Baseline,
    changes: &[(String, String)],
) -> Html {
    if changes.is_empty() {
        return html! { <p>{ "No cluster has changed its status, its hosts or its VMs." }</p> };
    }
    let item = |(name, sentence): &(String, String)| {
        let mut entries = clusters.entries.iter();
        let index = entries.position(|entry| entry.name == *name && entry.plan.is_some());
        html! {
            <li>
                <span>{ sentence }</span>
                if let Some(index) = index.filter(|_| baseline.plan(name).is_some()) {
                    <button type="button" class="plain no-print" aria-label={format!("Compare {name}")}
                        onclick={open_cluster(page, index, update::view_state(Source::EarlierExport))}>{ "Compare" }</button>
                }
            </li>
        }
    };
    let (visible, rest) = changes.split_at(changes.len().min(MAX_VISIBLE_CHANGES));
    html! {
        <>
            <ul>{ for visible.iter().map(item) }</ul>
            if !rest.is_empty() {
                <details><summary>{ format!("Show {} more", rest.len()) }</summary><ul>{ for rest.iter().map(item) }</ul></details>
            }
        </>
    }
}
