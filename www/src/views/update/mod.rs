//! The Update view: what an input changes, its effect, and the settings that stay.

mod cards;
mod losses;

use std::rc::Rc;

use headroom_model::base::sorting::sort_by_key;
use headroom_model::base::words::{counted, list};
use headroom_model::model::Plan;
use headroom_output::report::fleet::UpdateLine;
use yew::prelude::*;

use super::Page;
use crate::browser::dom::pick_files;
use crate::browser::storage::{keep_copy, now, with_library};
use crate::browser::worker;
use crate::dialogs::import::matching::{UpdateSearch, separate_cluster, single_cluster};
use crate::kit::{Icon, empty_state, sends, use_request};
use crate::requests::plan_io::ToDocument;
use crate::requests::update::{ClusterUpdate, DescribeUpdates};
use crate::shared::Shared;
use crate::state::place::split_cluster_id;
use crate::state::update::{PendingUpdate, UpdateInput};
use crate::state::{Action, FleetAction, Model, ViewState};
pub use cards::UpdateCards;
use losses::Losses;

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
    let button = html! { <button type="button" onclick={open_separately(keep_copy(), &props.dispatch)}>{ "Save a copy" }</button> };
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
    let (subject, evidence) = match pending.updates.clusters.as_slice() {
        [only] if only.member.is_some() => (name(only), evidence(only)),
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
    let missing = pending.missing_clusters(page.model.clusters.as_ref());
    html! {
        <>
            <div class="view-heading">
                <h1>{ format!("Update {subject} from {}?", pending.source_name) }</h1>
                <p class="soft">{ evidence }{ for added }</p>
                if !missing.is_empty() {
                    <p class="tight">{ missing_sentence(missing) }</p>
                }
            </div>
            <PendingClusters pending={Shared(pending.clone())} dispatch={page.dispatch} buttons={buttons(page, pending, &subject)} />
        </>
    }
}

fn missing_sentence(names: Vec<&str>) -> String {
    let (subject, verb) = if names.len() == 1 {
        ("That cluster", "keeps its")
    } else {
        ("Those clusters", "keep their")
    };
    format!("The export lacks {}. {subject} {verb} earlier data.", list(names, usize::MAX))
}

fn name(cluster: &ClusterUpdate) -> String {
    match cluster.before.name.trim() {
        "" => "your plan".to_owned(),
        name => name.to_owned(),
    }
}

fn evidence(cluster: &ClusterUpdate) -> String {
    if let Some(age) = cluster.result.doubtful_age().filter(|_| !cluster.may_be_other_cluster()) {
        return format!("Is this the latest export? {age}");
    }
    if let Some(omission) = cluster.omission.as_ref().filter(|_| !cluster.may_be_other_cluster()) {
        return format!("Is the export complete? {omission}");
    }
    let question = match cluster.evidence {
        _ if !cluster.is_doubtful() => "",
        Some(evidence) if evidence.is_part() => "Is the export complete? ",
        _ => "Is this the same cluster? ",
    };
    cluster
        .evidence
        .map(|evidence| format!("{question}{}", evidence.sentence()))
        .unwrap_or_default()
}

fn buttons(page: Page<'_>, pending: &Rc<PendingUpdate>, subject: &str) -> Html {
    let (label, separate) = match pending.input.clone() {
        UpdateInput::Plan(result) => {
            ("Open as a separate cluster", result.into_action(&pending.source_name))
        }
        UpdateInput::Fleet(fleet) => {
            ("Open as separate clusters", Action::Fleet(FleetAction::Import(*fleet)))
        }
        UpdateInput::SharedPlan => ("Save as a separate cluster", keep_copy()),
    };
    let is_certain = !pending.updates.clusters.iter().any(ClusterUpdate::is_doubtful);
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
        for cluster in &pending.updates.clusters {
            // After a merger, the whole earlier fleet stays saved.
            let is_replaced =
                |id: &&String| !pending.has_merger() || split_cluster_id(id).is_none();
            for id in
                cluster.ids().filter(is_replaced).filter(|_| *cluster.before != cluster.result.plan)
            {
                save_version(id.clone(), &cluster.before, &model);
            }
        }
        Action::ApplyUpdate(pending.clone())
    })
}

fn save_version(id: String, plan: &Shared<Plan>, model: &Model) {
    if model.find_plan(&id).is_none() {
        with_library(|library| library.open_plan(&id.as_str().into()));
    }
    worker::send(ToDocument, Some(&plan.0), move |text| {
        if let Some(text) = text {
            with_library(|library| library.save_replaced(&id, &text, now()));
        }
    });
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
    let (selected, clusters) = (use_state(|| None::<String>), &props.pending.updates.clusters);
    let has_list = clusters.len() > 1 || props.pending.has_merger();
    let request =
        use_request(DescribeUpdates(if has_list { clusters.clone() } else { Vec::new() }));
    let lines = request.value.as_deref().filter(|_| !request.is_stale);
    let mut rows = Vec::new();
    for (position, cluster) in clusters.iter().enumerate() {
        rows.push((cluster, lines.and_then(|lines| lines.get(position))));
    }
    sort_by_key(&mut rows, |(cluster, line)| {
        (cluster.result.changes.is_empty(), *line, !cluster.result.has_removals())
    });
    let remaining =
        || rows.iter().map(|(cluster, _)| *cluster).filter(|cluster| cluster.merged_into.is_none());
    let shown =
        remaining().find(|cluster| Some(&cluster.id) == selected.as_ref()).or(remaining().next());
    let row = |(cluster, line): &(&ClusterUpdate, Option<&UpdateLine>)| {
        let (selected, id) = (selected.setter(), cluster.id.clone());
        let is_shown = shown.is_some_and(|shown| shown.id == id);
        let changes = line.map_or_else(|| cluster.result.sentences(), |line| line.text.clone());
        html! {
            <li key={cluster.id.clone()}>
                <button type="button" aria-pressed={is_shown.to_string()} disabled={cluster.merged_into.is_some()}
                    onclick={move |_| selected.set(Some(id.clone()))}>{ name(cluster) }</button>
                <span>
                    { changes }
                    if let Some(member) = cluster.member.filter(|_| cluster.is_doubtful()) {
                        { format!(" {} ", evidence(cluster)) }
                        <button type="button" class="plain" onclick={add_separately(props, member)}>{ "Add as a separate cluster" }</button>
                    }
                </span>
            </li>
        }
    };
    let decision =
        html! { <><Losses pending={props.pending.clone()} />{ props.buttons.clone() }</> };
    html! {
        <>
            if has_list {
                <section class="card update-status">{ decision.clone() }</section>
                <div class="card"><ul class="row-list update-clusters">{ for rows.iter().map(row) }</ul></div>
            }
            if let Some(shown) = shown {
                <UpdateCards before={shown.before.clone()} after={Shared::new(shown.result.plan.clone())} update={shown.result.clone()}
                    name={has_list.then(|| name(shown))} buttons={if has_list { Html::default() } else { decision }} />
            }
        </>
    }
}

/// Repeats the search without one pairing. If no update remains, the input opens on its own.
fn add_separately(props: &PendingClustersProps, member: usize) -> Callback<MouseEvent> {
    let (pending, dispatch) = (props.pending.clone(), props.dispatch.clone());
    Callback::from(move |_| {
        let dispatch = dispatch.clone();
        let open = match pending.input.clone() {
            UpdateInput::Fleet(fleet) => Action::Fleet(FleetAction::Add(*fleet)),
            UpdateInput::Plan(result) => result.into_action(&pending.source_name),
            UpdateInput::SharedPlan => keep_copy(),
        };
        separate_cluster(&pending, member, move |offer| {
            if offer.is_none() {
                dispatch.emit(Action::OfferUpdate(None));
            }
            dispatch.emit(offer.unwrap_or(open));
        });
    })
}
