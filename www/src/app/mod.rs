//! The root component: layout, state and browser effects.
//!
//! | Module | Role |
//! |---|---|
//! | [`opening`] | Reads what an address names |
//! | [`answering`] | Schedules the assessment of each plan |
//! | [`judging`] | Assesses the clusters of an export |
//! | [`proposing`] | Assesses the proposal and keeps it in the URL |
//! | [`keep`] | Saves plans and fleets |
//! | [`location`] | Writes the address |
//! | [`remarks`] | Saves and restores the remarks of an import |
//! | [`navigation`], [`top`], [`notices`] | The sidebar and tabs, the top bar, and notifications |

mod answering;
mod judging;
mod keep;
mod location;
mod navigation;
mod notices;
mod opening;
mod proposing;
mod remarks;
mod top;

use std::rc::Rc;

use yew::prelude::*;

use crate::browser::listen::{self, Gesture};
use crate::browser::{address, page, worker};
use crate::dialogs;
use crate::dialogs::import::{Import, revision};
use crate::kit::chart::patterns;
use crate::kit::how::About;
use crate::page::{Opened, Page};
use crate::plan::menu::open_files;
use crate::state::{self, Action, Notice, Offer, Start};
use crate::views::routes::shortcut;

/// Reads what the page begins with, and then shows it in the place of what was drawn by the build.
pub fn start() {
    opening::begin(|start| {
        if let Some(root) = page::begin() {
            let start = Rc::new(start);
            yew::Renderer::<App>::with_root_and_props(root, AppProps { start }).render();
            worker::prepare();
        }
    });
}

/// What the page shows first.
#[derive(Properties)]
pub struct AppProps {
    /// What there was to be read.
    pub start: Rc<Start>,
}

impl PartialEq for AppProps {
    /// A page begins once.
    fn eq(&self, _: &AppProps) -> bool {
        true
    }
}

/// The page with a plan.
#[component]
pub fn App(props: &AppProps) -> Html {
    let model = use_reducer(|| state::start(&props.start));
    let dispatcher = model.dispatcher();
    let dispatch = use_callback((), move |action: Action, ()| dispatcher.dispatch(action));
    let keeper = keep::use_keeping(&model, &dispatch);
    answering::use_answers(&model, &dispatch);
    proposing::use_proposal(&model, &dispatch);
    judging::use_judging(&model, &dispatch);
    remarks::use_stored_remarks(&model, &dispatch);
    notices::use_passing(&model.notices, &dispatch);
    location::use_location(&model);
    use_effect_with(model.route().key, |_| page::show_view());
    let name = model.has_cluster().then(|| model.plan().name.clone());
    use_effect_with(name, |name| {
        page::set_title(name.as_deref().unwrap_or_default())
    });
    let opened = use_state(|| None::<Opened>);
    {
        let (dispatch, opened) = (dispatch.clone(), opened.setter());
        use_effect_with((), move |()| {
            // Somebody may have changed the address while the page was loading.
            if address::has_moved() {
                opening::follow_address(&keeper.model(), &dispatch);
            }
            let listeners = listen::gestures(move |gesture| match gesture {
                Gesture::Leaving => keeper.keep_now(),
                Gesture::Address => opening::follow_address(&keeper.model(), &dispatch),
                Gesture::Stored(id, change) => keeper.heard(id, change),
                Gesture::Closing(event) => {
                    if keeper.has_unsaved() {
                        event.prevent_default();
                    }
                }
                Gesture::Help => opened.set(Some(Opened::Keys)),
                gesture => on_gesture(gesture, &dispatch),
            });
            move || drop(listeners)
        });
    }
    let open = {
        let opened = opened.setter();
        use_callback((), move |dialog: Opened, ()| opened.set(Some(dialog)))
    };
    let on_close = {
        let opened = opened.setter();
        Callback::from(move |()| opened.set(None))
    };
    let shown = Page {
        model: &model,
        dispatch: &dispatch,
        open: &open,
    };
    html! {
        <ContextProvider<About> context={About(model.answered_plan().clone())}>
            <div class="frame">
                { patterns() }
                { top::bar(shown) }
                { navigation::sidebar(shown) }
                <main id="answers" tabindex="-1">{ navigation::view(shown) }</main>
                { notices::notices(shown) }
            </div>
            // Elements of their own: what opens must not take the place of what is below it.
            <div>
                if let Some((texts, what)) = &model.importing {
                    <Import texts={texts.clone()} what={what.clone()} plan={model.plan().clone()}
                        revision={revision(&model, texts)} fleet={model.clusters.as_ref().map(|fleet| fleet.what.clone())}
                        dispatch={dispatch.clone()} />
                }
            </div>
            <div>
                if let Some(opened) = *opened {
                    { dialogs::dialog(opened, shown, on_close) }
                }
            </div>
        </ContextProvider<About>>
    }
}

/// What a gesture means.
fn on_gesture(gesture: Gesture, dispatch: &Callback<Action>) {
    match gesture {
        Gesture::Undo => dispatch.emit(Action::Undo),
        Gesture::Redo => dispatch.emit(Action::Redo),
        Gesture::Dropped(files) => open_files(&files, dispatch),
        Gesture::Pasted(text) => match address::to_enter(&text) {
            Some(fragment) => address::enter(fragment),
            None => dispatch.emit(Action::open_text(&text, "the pasted text")),
        },
        Gesture::Go(letter) => {
            if let Some(key) = shortcut(letter) {
                dispatch.emit(Action::Look(address::look().with_view(key)));
            }
        }
        Gesture::NewVersion => {
            let notice = Notice::note("A new version of Headroom is available.");
            dispatch.emit(Action::Notify(notice.offering(Offer::NewVersion)));
        }
        Gesture::Address
        | Gesture::Stored(..)
        | Gesture::Leaving
        | Gesture::Closing(_)
        | Gesture::Help => {}
    }
}

/// The page as it is drawn first for somebody without a plan: the build puts it into the document,
/// so that the answers about the example are there before anything else has arrived, and the page can
/// begin with them before it has a worker.
#[cfg(not(target_arch = "wasm32"))]
pub fn first_view() -> String {
    use crate::ask::{assess::Assess, at_once};
    use crate::browser::drawn;
    let plan = state::example::plan();
    let example = plan.clone();
    let report = move || at_once(Assess, &example);
    let beside = drawn::element(&plan, &report());
    let page = yew::ServerRenderer::<App>::with_props(move || {
        let start = Rc::new(Start::of_example(Rc::new(report())));
        AppProps { start }
    });
    futures::executor::block_on(page.hydratable(false).render()) + &beside
}

#[cfg(test)]
mod tests;
