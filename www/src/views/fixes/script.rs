//! The dialog that shows a script before it is copied or saved.

use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

use crate::browser::{clipboard, files, worker};
use crate::kit::{Dialog, WORKER_FAILED};
use crate::requests::fixes::{ScriptKind, ToScript};
use crate::requests::plan_io::Exported;
use crate::shared::Shared;
use crate::state::Notice;
use headroom_model::model::Plan;

const NO_SCRIPT: &str = "There is no script for this change. Enter the current host of every VM, or \
                         make the listed changes manually.";

/// Where a script comes from.
#[derive(Clone, PartialEq)]
pub enum ScriptSource {
    Written(Exported),
    /// The difference between the current and the proposed plan.
    Change(ScriptKind, [Shared<Plan>; 2]),
}

#[derive(Properties, PartialEq)]
pub struct ScriptButtonProps {
    pub label: &'static str,
    pub source: ScriptSource,
    #[prop_or_default]
    pub class: Classes,
}

/// A button that opens the dialog.
#[component]
pub fn ScriptButton(props: &ScriptButtonProps) -> Html {
    let is_open = use_state(|| false);
    let set_open = Callback::from({
        let is_open = is_open.setter();
        move |value| is_open.set(value)
    });
    html! {
        <>
            <button type="button" class={props.class.clone()} aria-haspopup="dialog" onclick={set_open.reform(|_| true)}>{ props.label }</button>
            if *is_open { <ScriptDialog source={props.source.clone()} on_close={set_open.reform(|()| false)} /> }
        </>
    }
}

#[derive(Properties, PartialEq)]
struct ScriptDialogProps {
    source: ScriptSource,
    on_close: Callback<()>,
}

#[component]
fn ScriptDialog(props: &ScriptDialogProps) -> Html {
    let (script, message) = (use_state(|| None::<Result<Exported, &str>>), use_state(String::new));
    let set_script = script.setter();
    use_effect_with(props.source.clone(), move |source| match source.clone() {
        ScriptSource::Written(file) => set_script.set(Some(Ok(file))),
        ScriptSource::Change(kind, [current, proposed]) => {
            worker::send_detached(ToScript { kind, proposed }, Some(&current.0), move |response| {
                set_script.set(Some(
                    response.ok_or(WORKER_FAILED).and_then(|file| file.ok_or(NO_SCRIPT)),
                ));
            });
        }
    });
    let file = script.as_ref().and_then(|script| script.clone().ok());
    let copy = file.clone().map(|file| {
        let message = message.setter();
        Callback::from(move |_| {
            let (file, message) = (file.clone(), message.clone());
            spawn_local(async move { message.set(copy_or_save(&file, "script").await.text) });
        })
    });
    let on_save = file.map(|file| {
        let message = message.setter();
        Callback::from(move |_| message.set(save(&file, "script").text))
    });
    html! {
        <Dialog title="Commands" class="script" on_close={props.on_close.clone()}>
            <p class="soft">{ "The header lists the steps. The rest checks and runs them. Try the dry run first." }</p>
            { match &*script {
                Some(Ok(file)) => html! { <pre tabindex="0" role="region" aria-label="Script">{ &file.text }</pre> },
                Some(Err(cause)) => html! { <p class="error" role="alert">{ *cause }</p> },
                None => html! { <p class="state soft" role="status">{ "Calculating…" }</p> },
            } }
            <form method="dialog" class="dialog-buttons">
                <button type="button" class="primary" disabled={copy.is_none()} onclick={copy}>{ "Copy the script" }</button>
                <button type="button" disabled={on_save.is_none()} onclick={on_save}>{ "Save as a file" }</button>
                <output>{ &*message }</output>
                <button class="end">{ "Close" }</button>
            </form>
        </Dialog>
    }
}

/// Copies a file's text, or saves it if the browser refuses that. Returns the message for the user.
pub async fn copy_or_save(file: &Exported, noun: &str) -> Notice {
    if clipboard::copy(&file.text).await {
        Notice::note(format!("Copied the {noun}."))
    } else {
        save(file, noun)
    }
}

fn save(file: &Exported, noun: &str) -> Notice {
    if files::save(&file.name, &file.media_type, &file.text) {
        Notice::note(format!("Saved the {noun} as {}.", file.name))
    } else {
        Notice::failure(format!("The browser could not save the {noun}."))
    }
}
