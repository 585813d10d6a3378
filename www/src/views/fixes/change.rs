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

/// Copies a script, or saves it if the browser refuses that. Returns the message for the user.
async fn deliver(script: Option<Option<Exported>>) -> Notice {
    const CAUTION: &str = "Read it and try its dry run first.";
    match script {
        None => Notice::refused(&Refusal::unanswered()),
        Some(None) => Notice::failure(
            "There is no script for this change. Enter the current host of every VM, or make the \
             listed changes manually.",
        ),
        Some(Some(file)) if clipboard::copy(&file.text).await => {
            Notice::note(format!("Copied the script. {CAUTION}"))
        }
        Some(Some(file)) if files::save(&file.name, &file.media_type, &file.text) => {
            Notice::note(format!("Saved the script as {}. {CAUTION}", file.name))
        }
        Some(Some(_)) => Notice::failure("The browser could neither copy nor save the script."),
    }
}
