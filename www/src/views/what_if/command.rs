//! A command line with a button that copies it.

use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

use crate::browser::clipboard;

#[derive(Properties, PartialEq)]
pub struct CommandProps {
    pub text: String,
}

/// Give it the command as its key, so that another command is not shown as copied.
#[component]
pub fn Command(props: &CommandProps) -> Html {
    let label = use_state(|| "Copy");
    let (text, set_label) = (props.text.clone(), label.setter());
    let onclick = move |_: MouseEvent| {
        let (text, set_label) = (text.clone(), set_label.clone());
        spawn_local(async move {
            set_label.set(if clipboard::copy(&text).await { "Copied" } else { "Copy it by hand" });
        });
    };
    html! {
        <div class="command">
            <code>{ &props.text }</code>
            <button type="button" aria-live="polite" title={props.text.clone()} {onclick}>{ *label }</button>
        </div>
    }
}
