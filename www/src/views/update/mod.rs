//! The Update view: what an input changes, its effect, and the settings that stay.

mod cards;

use std::rc::Rc;

use headroom::base::words::{counted, list};
use headroom::model::Plan;
use yew::prelude::*;

use super::Page;
use crate::browser::dom::pick_files;
use crate::browser::storage::{now, with_library};
use crate::browser::worker;
use crate::dialogs::import::matching::{UpdateSearch, single_cluster};
use crate::kit::{Icon, empty_state, sends};
use crate::requests::plan_io::ToDocument;
use crate::requests::update::ClusterUpdate;
use crate::shared::Shared;
use crate::state::update::{PendingUpdate, UpdateInput};
use crate::state::{Action, FleetAction, Model, ViewState};
use cards::UpdateCards;

/// An earlier version of a fleet's cluster.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Source {
    EarlierExport,
    /// The cluster before the user's edits.
    Imported,
}

/// The state that shows the changes since an earlier version.
pub fn view_state(source: Source) -> ViewState {
    let key = match source {
        Source::EarlierExport => "earlier",
        Source::Imported => "imported",
    };
    ViewState {
        params: vec![("with".to_owned(), key.to_owned())],
        ..ViewState::default().with_view("compare")
    }
}

fn earlier_version(model: &Model) -> Option<&Rc<Plan>> {
    let clusters = model.clusters.as_ref()?;
    let entry = clusters.open_entry()?;
    match model.view_state.param("with")? {
        "earlier" => clusters.baseline.as_ref()?.plan(&entry.name),
        _ => entry.imported.as_ref(),
    }
}

/// Shows the changes since an earlier version, or starts an update.
pub fn changes(page: Page<'_>) -> Html {
    let (model, plan) = (page.model, Shared(page.model.plan().clone()));
    match earlier_version(model) {
        Some(before) => html! { <UpdateCards before={Shared(before.clone())} after={plan} /> },
        None if model.is_shared() => {
            html! { <ReturnedPlan {plan} own_clusters={model.own_clusters()} dispatch={page.dispatch} /> }
        }
        None => choose_input(),
    }
}

fn choose_input() -> Html {
    let button = html! { <button type="button" class="primary" onclick={|_| pick_files()}>{ "Choose files…" }</button> };
    let text = "Choose or paste a new export, a plan file or a link. Settings that it does not state are kept.";
    empty_state(Icon::Upload, "Update your plan", text, button)
}

#[derive(Properties, PartialEq)]
struct ReturnedPlanProps {
    plan: Shared<Plan>,
    own_clusters: Vec<(String, Shared<Plan>)>,
    dispatch: Callback<Action>,
}

/// Looks for the plan that a shared one is a version of.
#[component]
fn ReturnedPlan(props: &ReturnedPlanProps) -> Html {
    let is_unrelated = use_state(|| false);
    let (set_unrelated, dispatch) = (is_unrelated.setter(), props.dispatch.clone());
    let search = UpdateSearch {
        source_name: "the link".to_owned(),
        own_clusters: props.own_clusters.clone(),
        is_requested: true,
    };
    use_effect_with(props.plan.clone(), move |plan| {
        search.run(
            single_cluster(plan.clone(), Vec::new(), None),
            UpdateInput::SharedPlan,
            move |offer| match offer {
                Some(offer) => dispatch.emit(offer),
                None => set_unrelated.set(true),
            },
        );
    });
    if !*is_unrelated {
        return html! { <p class="state soft" role="status">{ "Calculating…" }</p> };
    }
    let button = html! { <button type="button" onclick={open_separately(Action::KeepCopy, &props.dispatch)}>{ "Save a copy" }</button> };
    empty_state(
        Icon::Copy,
        "This is another cluster",
        "None of your plans has the hosts and VMs of this link.",
        button,
    )
}

/// Shows the update that waits for a decision.
pub fn pending(page: Page<'_>) -> Html {
    let Some(pending) = &page.model.update else {
        return html! { <><h1>{ "Update" }</h1>{ choose_input() }</> };
    };
    let (subject, evidence) = match pending.clusters.as_slice() {
        [only] => (name(only), evidence(only)),
        several => (
            counted(several.len() as u64, "cluster", "clusters"),
            "Select a cluster to see its changes.".to_owned(),
        ),
    };
    let added = pending.new_clusters().map(|fleet| {
        format!(
            " These clusters are added: {}.",
            list(fleet.entries.iter().map(|entry| &entry.name), 6)
        )
    });
    html! {
        <>
            <div class="view-heading">
                <h1>{ format!("Update {subject} from {}?", pending.source_name) }</h1>
                <p class="soft">{ evidence }{ for added }</p>
            </div>
            <PendingClusters pending={Shared(pending.clone())} dispatch={page.dispatch} buttons={buttons(page, pending, &subject)} />
        </>
    }
}

fn name(cluster: &ClusterUpdate) -> String {
    match cluster.before.name.trim() {
        "" => "your plan".to_owned(),
        name => name.to_owned(),
    }
}

fn evidence(cluster: &ClusterUpdate) -> String {
    let question = if cluster.evidence.is_certain() || cluster.completes_plan {
        ""
    } else {
        "Is this the same cluster? "
    };
    format!("{question}{}", cluster.evidence.sentence())
}

fn buttons(page: Page<'_>, pending: &Rc<PendingUpdate>, subject: &str) -> Html {
    let (label, separate) = match pending.input.clone() {
        UpdateInput::Plan(result) => {
            ("Open as a separate cluster", result.into_action(&pending.source_name))
        }
        UpdateInput::Fleet(fleet) => {
            ("Open as separate clusters", Action::Fleet(FleetAction::Import(*fleet)))
        }
        UpdateInput::SharedPlan => ("Save as a separate cluster", Action::KeepCopy),
    };
    let is_certain = pending.clusters.iter().all(|cluster| cluster.evidence.is_certain());
    html! {
        <>
            <div class="inline no-print">
                <button type="button" class={classes!(is_certain.then_some("primary"))} onclick={apply(page, pending)}>{ format!("Update {subject}") }</button>
                <button type="button" onclick={open_separately(separate, page.dispatch)}>{ label }</button>
                <button type="button" onclick={sends(page.dispatch, Action::OfferUpdate(None))}>{ "Cancel" }</button>
            </div>
            <p class="caption">{ "The current version stays under “Plans in this browser”." }</p>
        </>
    }
}

fn open_separately(open: Action, dispatch: &Callback<Action>) -> Callback<MouseEvent> {
    let dispatch = dispatch.clone();
    Callback::from(move |_| {
        dispatch.emit(Action::OfferUpdate(None));
        dispatch.emit(open.clone());
    })
}

/// Saves the current versions, and applies the update.
fn apply(page: Page<'_>, pending: &Rc<PendingUpdate>) -> Callback<MouseEvent> {
    let (pending, model) = (pending.clone(), page.model.clone());
    page.dispatch.reform(move |_| {
        for cluster in
            pending.clusters.iter().filter(|cluster| *cluster.before != cluster.result.plan)
        {
            let id = cluster.id.clone();
            if model.find_plan(&id).is_none() {
                with_library(|library| library.open_plan(&id.as_str().into()));
            }
            worker::send(ToDocument::Compact, Some(&cluster.before.0), move |text| {
                if let Some(text) = text {
                    with_library(|library| library.save_replaced(&id, &text, now()));
                }
            });
        }
        Action::ApplyUpdate(pending.clone())
    })
}

#[derive(Properties, PartialEq)]
struct PendingClustersProps {
    pending: Shared<PendingUpdate>,
    buttons: Html,
    dispatch: Callback<Action>,
}

/// The cards of one cluster, after a list to choose it from if there are several.
#[component]
fn PendingClusters(props: &PendingClustersProps) -> Html {
    let (selected, clusters) = (use_state(|| 0), &props.pending.clusters);
    let Some(shown) = clusters.get(*selected).or(clusters.first()) else {
        return Html::default();
    };
    let row = |(position, cluster): (usize, &ClusterUpdate)| {
        let (selected, pending) = (selected.setter(), props.pending.clone());
        let add_instead = props.dispatch.reform(move |_| {
            let mut remaining = PendingUpdate::clone(&pending);
            remaining.clusters.remove(position);
            Action::OfferUpdate(Some(Rc::new(remaining)))
        });
        html! {
            <li>
                <button type="button" aria-pressed={(cluster.id == shown.id).to_string()} onclick={move |_| selected.set(position)}>{ name(cluster) }</button>
                <span>
                    { format!("{}. {} ", cluster.result.summary(), evidence(cluster)) }
                    if !cluster.evidence.is_certain() {
                        <button type="button" class="plain" onclick={add_instead}>{ "Add as a separate cluster" }</button>
                    }
                </span>
            </li>
        }
    };
    html! {
        <>
            if clusters.len() > 1 {
                <div class="card"><ul class="row-list update-clusters">{ for clusters.iter().enumerate().map(row) }</ul></div>
            }
            <UpdateCards before={shown.before.clone()} after={Shared::new(shown.result.plan.clone())} update={shown.result.clone()} buttons={props.buttons.clone()} />
        </>
    }
}
