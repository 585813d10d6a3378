//! The root component: layout, state and browser effects.
//!
//! | Module | Role |
//! |---|---|
//! | [`opening`] | Loads the plan and the fleet that the URL refers to |
//! | [`assessment`] | Schedules the assessment of each plan |
//! | [`fleet_assessment`] | Assesses the clusters of an export |
//! | [`proposal`] | Assesses the proposal, and keeps it in the URL and in browser storage |
//! | [`autosave`] | Saves plans and fleets |
//! | [`location`] | Writes the URL |
//! | [`deferred`] | Loads the other views and the dialogs |
//! | [`import_warnings`] | Saves and restores the warnings of an import |
//! | [`navigation`], [`top_bar`], [`notices`] | The sidebar and tabs, the top bar, and notifications |

mod assessment;
mod autosave;
mod deferred;
mod fleet_assessment;
mod import_warnings;
mod location;
mod navigation;
mod notices;
mod opening;
mod proposal;
mod top_bar;

use std::rc::Rc;

use gloo_timers::callback::Timeout;
use yew::prelude::*;

use crate::browser::listen::{self, WindowEvent};
use crate::browser::storage::{request_persistence, with_library};
use crate::browser::{address, dom, worker};
use crate::kit::chart::patterns;
use crate::kit::stream::StreamedAnswers;
use crate::page::{Opened, Page};
use crate::plan::menu::open_files;
use crate::routes::shortcut;
use crate::shared::ShownPlan;
use crate::state::{self, Action, Notice, NoticeButton, StartupInputs};

use crate::kit::Retry;
use deferred::Loading;
pub use deferred::{DeferredUi, UiLoader, deferred_ui};

/// Loads the initial state, then replaces the prerendered HTML with the running app.
pub fn start(load_ui: UiLoader) {
    deferred::LOADER.set(Some(load_ui));
    // Browsers compile each function at its first call. Two tasks keep the page responsive meanwhile.
    opening::load_initial_state(|start| {
        Timeout::new(0, move || mount(start)).forget();
    });
}

fn mount(mut start: StartupInputs) {
    start.actions.extend(crate::views::typed_before_start());
    if let Some(root) = dom::activate_root() {
        let (start, caret) = (Rc::new(start), dom::Caret::current());
        yew::Renderer::<App>::with_root_and_props(root, AppProps { start }).render();
        // This follows the first render directly. An effect could run after the next keystroke.
        wasm_bindgen_futures::spawn_local(async move {
            caret.and_then(dom::Caret::restore);
        });
        worker::prestart();
        if with_library(|library| library.has_items()) {
            request_persistence();
        }
    }
}

/// Properties of [`App`].
#[derive(Properties)]
pub struct AppProps {
    /// The initial state, loaded from the URL and browser storage.
    pub start: Rc<StartupInputs>,
}

impl PartialEq for AppProps {
    /// Always equal, because the initial state is read only once.
    fn eq(&self, _: &AppProps) -> bool {
        true
    }
}

/// The root component. It owns the model and the open dialog.
#[component]
pub fn App(props: &AppProps) -> Html {
    let model = use_reducer(|| state::start(&props.start));
    let dispatcher = model.dispatcher();
    let dispatch = use_callback((), move |action: Action, ()| dispatcher.dispatch(action));
    let autosaver = autosave::use_autosave(&model, &dispatch);
    let streamed = assessment::use_answers(&model, &dispatch);
    fleet_assessment::use_fleet_assessment(&model, &dispatch);
    import_warnings::use_stored_warnings(&model, &dispatch);
    notices::use_auto_dismiss(&model.notices, &dispatch);
    location::use_location(&model);
    // This follows the location, so that a proposal goes into the history entry of its own plan.
    proposal::use_proposal(&model, &autosaver, &dispatch);
    // The prerendered screen stays where the user has scrolled it.
    let (is_first, keeps_scroll) = (use_mut_ref(|| true), model.route().is_first_screen());
    use_effect_with(model.route().screen(), move |_| {
        let is_first = is_first.replace(false);
        if !is_first {
            dom::recover_focus();
        }
        if !(is_first && keeps_scroll) {
            dom::reset_scroll();
        }
    });
    let name = model.has_cluster().then(|| model.plan().name.clone());
    use_effect_with(name, |name| dom::set_title(name.as_deref().unwrap_or_default()));
    let open_dialog = use_state(|| None::<Opened>);
    {
        let (dispatch, open_dialog) = (dispatch.clone(), open_dialog.setter());
        let (model, autosaver) = (model.clone(), autosaver.clone());
        use_effect_with((), move |()| {
            // The user may have changed the URL while the app was loading.
            if address::has_changed() {
                opening::follow_address(&autosaver.model(), &dispatch);
            }
            let listeners = listen::window_events(move |event| match event {
                WindowEvent::VisibilityChanged => autosaver.save_before_leaving(model.clone()),
                WindowEvent::HashChanged => {
                    crate::kit::dialog::close();
                    open_dialog.set(None);
                    opening::follow_address(&autosaver.model(), &dispatch);
                }
                WindowEvent::StorageChanged(id, change) => {
                    autosaver.apply_storage_change(id, change)
                }
                WindowEvent::Closing(event) => {
                    autosaver.save_before_leaving(model.clone());
                    if autosaver.has_unsaved() {
                        event.prevent_default();
                    }
                }
                WindowEvent::Crashed(event) => {
                    autosaver.save_own_plans();
                    if !autosaver.has_unsaved() {
                        event.prevent_default();
                    }
                }
                WindowEvent::Help => open_dialog.set(Some(Opened::Help)),
                WindowEvent::ViewShortcut(letter) => {
                    if let Some(key) = shortcut(letter) {
                        navigation::open_view(&autosaver.model(), key, &dispatch);
                    }
                }
                event => handle_event(event, &dispatch),
            });
            dom::request_early_input();
            move || drop(listeners)
        });
    }
    let open = {
        let (open_dialog, model) = (open_dialog.setter(), model.clone());
        use_callback((), move |dialog: Opened, ()| {
            // The list and its backup must have the latest edits.
            if dialog == Opened::Versions {
                autosaver.save_before_leaving(model.clone());
            }
            open_dialog.set(Some(dialog));
        })
    };
    let on_close = {
        let open_dialog = open_dialog.setter();
        Callback::from(move |()| open_dialog.set(None))
    };
    let needs_ui = !model.route().is_first_screen()
        || open_dialog.is_some()
        || model.importing.is_some()
        || model.has_cluster() && model.answers().is_some();
    let deferred = deferred::use_deferred_ui(needs_ui, model.retry_count);
    let retry = Retry {
        count: model.retry_count,
        on_retry: use_callback(dispatch.clone(), |_, dispatch| dispatch.emit(Action::Retry)),
    };
    let context = Page { model: &model, dispatch: &dispatch, open: &open };
    html! {
        <ContextProvider<Retry> context={retry}>
        <ContextProvider<ShownPlan> context={ShownPlan(model.assessed_plan().clone())}>
        <ContextProvider<StreamedAnswers> context={streamed}>
            <div class="frame">
                { patterns() }
                { top_bar::bar(context) }
                { navigation::sidebar(context) }
                <main id="answers" tabindex="-1">{ navigation::view(context, deferred) }</main>
                { notices::notices(context) }
            </div>
            // Each dialog has a wrapper, so that opening it does not make Yew replace its siblings.
            <div>
                if let Loading::Ready(ui) = deferred {
                    { (ui.import)(context) }
                }
            </div>
            <div>
                if let (Some(dialog), Loading::Ready(ui)) = (*open_dialog, deferred) {
                    { (ui.dialog)(dialog, context, on_close) }
                }
            </div>
        </ContextProvider<StreamedAnswers>>
        </ContextProvider<ShownPlan>>
        </ContextProvider<Retry>>
    }
}

/// Handles the events that need neither the autosaver nor the dialog state.
fn handle_event(event: WindowEvent, dispatch: &Callback<Action>) {
    match event {
        WindowEvent::Undo => dispatch.emit(Action::Undo),
        WindowEvent::Redo => dispatch.emit(Action::Redo),
        WindowEvent::Dropped(files) => open_files(&files, dispatch),
        WindowEvent::Pasted(text) => match address::navigable_fragment(&text) {
            Some(fragment) => address::navigate(&fragment),
            None => dispatch.emit(Action::open_text(&text, "the pasted text")),
        },
        WindowEvent::PastedIntoImport(text) => dispatch.emit(Action::ExtendImport(text)),
        WindowEvent::NewVersion => {
            let notice = Notice::note("A new version of Headroom is available.");
            dispatch.emit(Action::Notify(notice.with_button(NoticeButton::NewVersion)));
        }
        WindowEvent::HashChanged
        | WindowEvent::StorageChanged(..)
        | WindowEvent::VisibilityChanged
        | WindowEvent::Closing(_)
        | WindowEvent::Crashed(_)
        | WindowEvent::ViewShortcut(_)
        | WindowEvent::Help => {}
    }
}

#[cfg(test)]
mod tests;
