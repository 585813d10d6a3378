//! The parts of a proposed change, and the buttons that copy its scripts.

use std::rc::Rc;

use headroom::model::Plan;
use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

use crate::ask::fixes::{ScriptKind, ToScript};
use crate::ask::texts::Exported;
use crate::browser::{clipboard, files, worker};
use crate::kit::Shared;
use crate::report::change::{Change, Line};
use crate::state::open::Refusal;
use crate::state::{Action, Notice};

/// What follows the confirmation that a script was copied.
pub const SCRIPT_CAUTION: &str = "Read it and try its dry run first.";

/// What the change consists of.
pub fn lines(lines: &[Line]) -> Html {
    let line = |line: &Line| {
        html! { <li><span>{ &line.subject }</span>{ " " }<span class="soft">{ &line.detail }</span></li> }
    };
    html! {
        if !lines.is_empty() {
            <ul class="change-lines">{ for lines.iter().map(line) }</ul>
        }
    }
}

/// A button for each script that leads from today's plan to the proposed one.
pub fn script_buttons(change: &Change, plans: [&Rc<Plan>; 2], dispatch: &Callback<Action>) -> Html {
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
        let ([today, proposed], dispatch) = (plans.map(Rc::clone), dispatch.clone());
        let onclick = Callback::from(move |_: MouseEvent| {
            let (proposed, dispatch) = (Shared(proposed.clone()), dispatch.clone());
            dispatch.emit(Action::Notify(Notice::note("Writing the script…")));
            worker::ask_aside(ToScript { kind, proposed }, Some(&today), move |script| {
                spawn_local(async move { dispatch.emit(Action::Notify(deliver(script).await)) });
            });
        });
        html! { <button type="button" {onclick}>{ label }</button> }
    };
    scripts.iter().map(button).collect()
}

/// Hands over the script that a worker wrote. Returns the message for the user.
async fn deliver(script: Option<Option<Exported>>) -> Notice {
    match script {
        None => Notice::refused(&Refusal::unanswered()),
        Some(None) => Notice::failure(
            "There is no script for this change. Enter the current host of every VM, or make the \
             listed changes manually.",
        ),
        Some(Some(file)) => copy_or_save(&file, "script", SCRIPT_CAUTION).await,
    }
}

/// Copies a file's text, or saves it if the browser refuses that. Returns the message for the user.
pub async fn copy_or_save(file: &Exported, what: &str, caution: &str) -> Notice {
    if clipboard::copy(&file.text).await {
        Notice::note(format!("Copied the {what}. {caution}"))
    } else if files::save(&file.name, &file.media_type, &file.text) {
        Notice::note(format!("Saved the {what} as {}. {caution}", file.name))
    } else {
        Notice::failure(format!(
            "The browser could neither copy nor save the {what}."
        ))
    }
}
