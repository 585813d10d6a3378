//! The parts of a proposed change, and the buttons that copy its scripts.

use std::rc::Rc;

use headroom::model::Plan;
use headroom_text::report::change::{ChangeLine, ChangeSummary};
use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

use crate::browser::{clipboard, files, worker};
use crate::requests::fixes::{ScriptKind, ToScript};
use crate::requests::open::OpenError;
use crate::requests::plan_io::Exported;
use crate::shared::Shared;
use crate::state::{Action, Notice};

/// The warning that is appended to the confirmation of a copied script.
pub const SCRIPT_CAUTION: &str = "Read it and try its dry run first.";

/// Renders the parts of a change as a list.
pub fn lines(lines: &[ChangeLine]) -> Html {
    let line = |line: &ChangeLine| {
        html! { <li><span>{ &line.subject }</span>{ " " }<span class="soft">{ &line.detail }</span></li> }
    };
    html! {
        if !lines.is_empty() {
            <ul class="change-lines">{ for lines.iter().map(line) }</ul>
        }
    }
}

/// Renders a button for each script that implements the change. `plans` are the current and the
/// proposed plan.
pub fn script_buttons(
    change: &ChangeSummary,
    plans: [&Rc<Plan>; 2],
    dispatch: &Callback<Action>,
) -> Html {
    let scripts: &[(ScriptKind, &str)] = match (change.has_moves, change.has_preferences) {
        (true, true) => &[
            (ScriptKind::Moves, "Copy move commands"),
            (ScriptKind::Preferences, "Copy restart preferences"),
        ],
        (true, false) => &[(ScriptKind::Moves, "Copy commands")],
        (false, true) => &[(ScriptKind::Preferences, "Copy commands")],
        (false, false) => &[],
    };
    let button = |&(kind, label): &(ScriptKind, &'static str)| {
        let ([current, proposed], dispatch) = (plans.map(Rc::clone), dispatch.clone());
        let onclick = Callback::from(move |_: MouseEvent| {
            let (proposed, dispatch) = (Shared(proposed.clone()), dispatch.clone());
            dispatch.emit(Action::Notify(Notice::note("Writing the script…")));
            worker::send_detached(ToScript { kind, proposed }, Some(&current), move |script| {
                spawn_local(async move { dispatch.emit(Action::Notify(deliver(script).await)) });
            });
        });
        html! { <button type="button" {onclick}>{ label }</button> }
    };
    scripts.iter().map(button).collect()
}

/// Copies or saves a generated script, and returns the message for the user. `script` is `None` if
/// the worker failed, and `Some(None)` if the change has no script.
async fn deliver(script: Option<Option<Exported>>) -> Notice {
    match script {
        None => Notice::open_failed(&OpenError::worker_failed()),
        Some(None) => Notice::failure(
            "There is no script for this change. Enter the current host of every VM, or make the \
             listed changes manually.",
        ),
        Some(Some(file)) => copy_or_save(&file, "script", SCRIPT_CAUTION).await,
    }
}

/// Copies a file's text, or saves it if the browser refuses that. Returns the message for the user.
pub async fn copy_or_save(file: &Exported, noun: &str, caution: &str) -> Notice {
    if clipboard::copy(&file.text).await {
        Notice::note(format!("Copied the {noun}. {caution}"))
    } else if files::save(&file.name, &file.media_type, &file.text) {
        Notice::note(format!("Saved the {noun} as {}. {caution}", file.name))
    } else {
        Notice::failure(format!("The browser could neither copy nor save the {noun}."))
    }
}
