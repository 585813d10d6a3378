//! The cards that describe the update of one cluster.

use headroom_assess::assess::checks::Summary;
use headroom_model::base::words::counted;
use headroom_model::model::Plan;
use headroom_model::update::{Change, ChangeKind, KeptSettings, Update};
use yew::prelude::*;

use crate::kit::{Card, status_pill, use_progressive_request};
use crate::requests::update::{AssessUpdate, UpdateEffect};
use crate::shared::Shared;

/// The rows that a list shows at first. Each click shows ten times as many.
const INITIAL_ROWS: usize = 12;

/// Two versions of a plan.
#[derive(Properties, PartialEq)]
pub struct UpdateCardsProps {
    pub before: Shared<Plan>,
    pub after: Shared<Plan>,
    /// The update between them. Without it, all differences are listed.
    #[prop_or_default]
    pub update: Option<Shared<Update>>,
    /// The name of the cluster, if it is one of several.
    #[prop_or_default]
    pub name: Option<String>,
    #[prop_or_default]
    pub buttons: Html,
}

/// The new status, the changes, their effect and the kept settings.
#[component]
pub fn UpdateCards(props: &UpdateCardsProps) -> Html {
    let request = use_progressive_request(AssessUpdate(props.before.clone(), props.after.clone()));
    let limit = use_state(|| INITIAL_ROWS);
    let effect = request.value.as_deref().filter(|_| !request.is_stale);
    let update = props.update.as_ref().or(effect.map(|effect| &effect.differences));
    let kept = update.map_or(&[][..], |update| &update.kept);
    let kept_count = kept.iter().map(|kept| kept.settings.len() as u64).sum();
    html! {
        <>
            <section class="card update-status">
                if let Some(name) = &props.name { <p><b>{ name }</b>{ " after the update" }</p> }
                <div aria-live="polite">{ effect.map_or_else(|| request.status_line(), status) }</div>
                { props.buttons.clone() }
            </section>
            <div class={classes!((kept_count > 0).then_some("split"))}>
                <div class="stack">
                    if let Some(update) = update {
                        <Card title={update.summary()} class="update-changes">{ rows(&each_kind_first(&update.changes), change_row, &limit) }</Card>
                    }
                    { for effect.map(effect_card) }
                </div>
                if kept_count > 0 {
                    <Card title={format!("Your {} kept", counted(kept_count, "setting is", "settings are"))} subtitle="The input does not state them." class="update-kept">
                        { rows(kept, kept_row, &limit) }
                    </Card>
                }
            </div>
        </>
    }
}

fn status(effect: &UpdateEffect) -> Html {
    match &effect.summaries[1] {
        Ok(summary) => html! {
            <>
                <h2 class="big">{ format!("{}: {}", summary.label, summary.headline) }</h2>
                if let Some(fix) = &effect.fix {
                    <p class="soft">{ format!("Next step: {fix}") }</p>
                }
            </>
        },
        Err(cause) => {
            html! { <><h2 class="big">{ "The plan cannot be assessed yet" }</h2><p class="soft">{ cause }</p></> }
        }
    }
}

fn rows<T>(items: &[T], row: fn(&T) -> Html, limit: &UseStateHandle<usize>) -> Html {
    let (hidden, handle) = (items.len().saturating_sub(**limit), limit.clone());
    html! {
        <>
            <ul class="row-list">{ for items.iter().take(**limit).map(row) }</ul>
            if hidden > 0 {
                <button type="button" class="plain" onclick={move |_| handle.set(*handle * 10)}>{ format!("Show more ({hidden} hidden)") }</button>
            }
        </>
    }
}

/// Orders the changes so that the first rows have some of every kind.
fn each_kind_first(changes: &[Change]) -> Vec<&Change> {
    let kinds = changes.chunk_by(|left, right| left.kind == right.kind);
    let share = (INITIAL_ROWS / kinds.clone().count().max(1)).max(1);
    let first = kinds.clone().flat_map(|changes| changes.iter().take(share));
    first.chain(kinds.flat_map(|changes| changes.iter().skip(share))).collect()
}

fn change_row(change: &&Change) -> Html {
    let class = (change.kind == ChangeKind::Overwritten).then_some("tight");
    html! { <li><span class={classes!(class)}>{ change.kind.label() }</span><b>{ change.name_list() }</b><span>{ &change.detail }</span></li> }
}

fn kept_row(kept: &KeptSettings) -> Html {
    html! { <li><b>{ &kept.names }</b><span>{ kept.settings.join("; ") }</span></li> }
}

fn effect_card(effect: &UpdateEffect) -> Html {
    let pill = |summary: &Result<Summary, String>| html! { <td>{ summary.as_ref().map_or(html! { "None" }, status_pill) }</td> };
    html! {
        <Card title="Effect">
            <table class="update-effect">
                <thead><tr><td /><th scope="col">{ "Before" }</th><th scope="col">{ "After" }</th></tr></thead>
                <tbody>
                    <tr><th scope="row">{ "Status" }</th>{ for effect.summaries.iter().map(pill) }</tr>
                    { for effect.totals.iter().map(|(label, [old, new])| html! { <tr><th scope="row">{ label }</th><td>{ old }</td><td>{ new }</td></tr> }) }
                </tbody>
            </table>
        </Card>
    }
}
