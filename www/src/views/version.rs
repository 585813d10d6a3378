//! The view that compares a saved version with its plan, and restores it.

use std::rc::Rc;

use headroom_document::document;
use headroom_model::model::Plan;
use yew::prelude::*;

use super::Page;
use super::update::UpdateCards;
use crate::browser::storage::{format_time, now, with_library};
use crate::dialogs::versions::copy::{open_copy, to_overview};
use crate::kit::{Icon, empty_state, sends};
use crate::page::Opened;
use crate::shared::Shared;
use crate::state::place::Id;
use crate::state::{Action, Edit, Notice, NoticeButton};

/// Renders the version that the address names. Only those of the open plan are looked at.
pub fn version(page: Page<'_>) -> Html {
    let id = page.model.view_state.param("saved").unwrap_or_default().to_owned();
    html! {
        <Comparison plan_id={page.model.document().id.clone()} {id} plan={Shared(page.model.plan().clone())}
            dispatch={page.dispatch} open={page.open} />
    }
}

#[derive(Properties, PartialEq)]
struct ComparisonProps {
    plan_id: Id,
    id: String,
    plan: Shared<Plan>,
    dispatch: Callback<Action>,
    open: Callback<Opened>,
}

#[component]
fn Comparison(props: &ComparisonProps) -> Html {
    let saved = use_state(|| None::<(String, u64)>);
    let set_saved = saved.setter();
    use_effect_with((props.plan_id.clone(), props.id.clone()), move |(plan, id)| {
        set_saved.set(with_library(|library| library.version(plan, id)));
    });
    // The name identifies the plan for its user, so it stays.
    let names = (props.plan.name.clone(), props.plan.imported_name.clone());
    let version = use_memo(((*saved).clone(), names), |(saved, (name, imported))| {
        let plan = document::decode(&saved.as_ref()?.0).ok()?;
        Some(Shared::new(Plan { name: name.clone(), imported_name: imported.clone(), ..plan }))
    });
    let (Some((text, time)), Some(version)) = (&*saved, &*version) else {
        let button = html! { <button type="button" onclick={sends(&props.open, Opened::Versions)}>{ "Saved plans" }</button> };
        return empty_state(
            Icon::Copy,
            "This version is not available",
            "It was deleted, or cannot be read.",
            button,
        );
    };
    let copy = {
        let text = text.clone();
        props.dispatch.reform(move |_: MouseEvent| open_copy(&text))
    };
    let buttons = html! {
        <>
            <div class="inline no-print">
                <button type="button" class="primary" disabled={*version == props.plan} onclick={sends(&props.dispatch, restore(version.0.clone()))}>
                    { "Restore this version" }
                </button>
                <button type="button" onclick={copy}>{ "Open as a new plan" }</button>
                <button type="button" onclick={sends(&props.dispatch, to_overview())}>{ "Cancel" }</button>
            </div>
            <p class="caption">{ format!("This version was saved on {}. If you restore it, the current one is kept too.", format_time(*time)) }</p>
        </>
    };
    html! { <UpdateCards before={props.plan.clone()} after={version.clone()} {buttons} /> }
}

/// Keeps the open plan as a version, and replaces it.
fn restore(version: Rc<Plan>) -> Action {
    Action::derive(move |model| {
        let current = document::encode_compact(model.plan());
        with_library(|library| library.save_replaced(&model.document().id, &current, now()));
        let notice = Notice::note("Restored the version.").with_button(NoticeButton::Undo);
        vec![Action::Edit(Edit::Replace(version.clone())), to_overview(), Action::Notify(notice)]
    })
}
