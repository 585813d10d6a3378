//! Loads the views, the dialogs and the advice, which a first answer does not need.
//!
//! The app reaches them only through [`DeferredUi`], so the build can put them into a part of their own.

use std::cell::Cell;

use yew::prelude::*;

use crate::dialogs::import::{Import, revision};
use crate::page::{Opened, Page};
use crate::report::ReportAnswers;
use crate::routes::{Route, Section};
use crate::{dialogs, views};

/// The render functions of the deferred part.
#[derive(Clone, Copy)]
pub struct DeferredUi {
    pub(super) view: fn(&Route, Page<'_>) -> Html,
    pub(super) dialog: fn(Opened, Page<'_>, Callback<()>) -> Html,
    pub(super) fixes: fn(Page<'_>, &ReportAnswers) -> Html,
    pub(super) import: fn(Page<'_>) -> Html,
}

/// Links the deferred part into the caller.
pub fn deferred_ui() -> DeferredUi {
    DeferredUi { view: views::render, dialog: dialogs::dialog, fixes: views::fixes, import }
}

/// Loads the part, and calls back with `None` if that fails.
pub type UiLoader = fn(Callback<Option<DeferredUi>>);

thread_local! {
    pub(super) static LOADER: Cell<Option<UiLoader>> = const { Cell::new(None) };
}

/// The state of the download.
#[derive(Clone, Copy)]
pub(super) enum Loading {
    Pending,
    Failed,
    Ready(DeferredUi),
}

/// Loads the part when it is first needed, and again after a failure.
#[hook]
pub(super) fn use_deferred_ui(is_needed: bool, retry_count: u32) -> Loading {
    let state = use_state(|| {
        if cfg!(target_arch = "wasm32") { Loading::Pending } else { Loading::Ready(deferred_ui()) }
    });
    let (current, setter) = (*state, state.setter());
    use_effect_with((is_needed, retry_count), move |_| {
        if matches!(current, Loading::Failed) {
            setter.set(Loading::Pending);
        }
        if is_needed
            && !matches!(current, Loading::Ready(_))
            && let Some(load) = LOADER.get()
        {
            load(Callback::from(move |ui: Option<DeferredUi>| {
                setter.set(ui.map_or(Loading::Failed, Loading::Ready))
            }));
        }
    });
    current
}

fn import(page: Page<'_>) -> Html {
    let model = page.model;
    html! {
        if let Some((texts, source_name)) = &model.importing {
            <Import key={model.import_count} own_clusters={model.own_clusters()} is_update_requested={model.route().section == Section::Update}
                sources={texts.clone()} source_name={source_name.clone()} plan={model.plan().clone()}
                revision={revision(model, texts)} open_fleet_name={model.clusters.as_ref().map(|fleet| fleet.source_name.clone())}
                dispatch={page.dispatch.clone()} />
        }
    }
}
