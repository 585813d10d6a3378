//! The comparison of the fleet with an earlier export.

use js_sys::Array;
use web_sys::FileList;
use yew::prelude::*;

use super::{Page, open};
use crate::ask::fleet::{Earlier, JudgeAll};
use crate::browser::storage;
use crate::browser::worker::{Heard, Worker, ask_aside};
use crate::kit::{Card, FileButton, Shared, sends};
use crate::state::fleet::Baseline;
use crate::state::open::Refusal;
use crate::state::{Action, Clusters, FleetAction};
use crate::views::compare::{self, Source};

/// The number of changes that are shown without a request.
const SHOWN: usize = 6;

/// The button that chooses the earlier export.
pub fn button(page: Page<'_>, clusters: &Clusters) -> Html {
    let dispatch = page.dispatch.clone();
    let form = clusters.source.as_ref().map(|(_, form)| form.clone());
    let on_files = Callback::from(move |files: FileList| {
        let form = form.as_deref().unwrap_or_default();
        read(&files, format!("{form}&{}", storage::columns()), &dispatch);
    });
    html! { <FileButton label="Compare with earlier export" multiple={true} {on_files} /> }
}

/// Imports and assesses the earlier export.
fn read(files: &FileList, form: String, dispatch: &Callback<Action>) {
    let what = match files.get(0) {
        Some(file) if files.length() == 1 => format!("“{}”", file.name()),
        _ => "the earlier export".to_owned(),
    };
    let show = dispatch.reform(move |result| {
        let what = what.clone();
        let baseline = Shared::new(Baseline { what, result });
        Action::Fleet(FleetAction::Compare(Some(baseline)))
    });
    show.emit(None);
    let worker = Worker::start();
    let running = worker.clone();
    let hear = move |heard: Heard<Result<Vec<_>, Refusal>>| {
        // The worker ends with its last handle, which is dropped after the answer.
        let _ = &running;
        let Heard::Answer(members) = heard else {
            return;
        };
        let show = show.clone();
        match members.unwrap_or_else(|| Err(Refusal::unanswered())) {
            Ok(members) => ask_aside(JudgeAll(members.clone()), None, move |fleet| {
                let fleet = fleet.ok_or_else(Refusal::unanswered);
                show.emit(Some(fleet.map(|fleet| (members, fleet))));
            }),
            Err(refusal) => show.emit(Some(Err(refusal))),
        }
    };
    worker.follow(Earlier { form }, None, Some(&Array::from(files)), hear);
}

/// The changes since the earlier export, if one was chosen.
pub fn card(page: Page<'_>, clusters: &Clusters) -> Html {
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
        (Some(Ok((_, before))), Some(now)) => {
            changes(page, clusters, baseline, &now.changes_by_cluster(before))
        }
        _ => html! { <p class="state soft">{ "Calculating…" }</p> },
    };
    html! {
        <Card title={format!("Changes since {}", baseline.what)} class="fleet-changes" {actions}>
            <div role="status">{ body }</div>
        </Card>
    }
}

fn changes(
    page: Page<'_>,
    clusters: &Clusters,
    baseline: &Baseline,
    all: &[(String, String)],
) -> Html {
    if all.is_empty() {
        return html! { <p>{ "No cluster has changed its status, its hosts or its VMs." }</p> };
    }
    let change = |(name, sentence): &(String, String)| {
        let mut entries = clusters.entries.iter();
        let index = entries.position(|entry| entry.name == *name && entry.plan.is_some());
        html! {
            <li>
                <span>{ sentence }</span>
                if let Some(index) = index.filter(|_| baseline.plan(name).is_some()) {
                    <button type="button" class="plain no-print" aria-label={format!("Compare {name}")}
                        onclick={open(page, index, compare::look(Source::Earlier))}>{ "Compare" }</button>
                }
            </li>
        }
    };
    let (first, rest) = all.split_at(all.len().min(SHOWN));
    html! {
        <>
            <ul>{ for first.iter().map(change) }</ul>
            if !rest.is_empty() {
                <details><summary>{ format!("Show {} more", rest.len()) }</summary><ul>{ for rest.iter().map(change) }</ul></details>
            }
        </>
    }
}
