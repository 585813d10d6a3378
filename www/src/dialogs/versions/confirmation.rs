//! The question before a deletion that cannot be undone.
//!
//! Invariant: repeating the input that opened it, with the mouse or the keyboard, does not confirm it.

use web_sys::HtmlElement;
use yew::prelude::*;

use crate::kit::sends;

#[derive(Properties, PartialEq)]
pub struct ConfirmationProps {
    pub question: AttrValue,
    /// The text of the button that deletes.
    pub label: &'static str,
    pub on_confirm: Callback<()>,
    pub on_cancel: Callback<()>,
}

#[component]
pub fn Confirmation(props: &ConfirmationProps) -> Html {
    let cancel = use_node_ref();
    use_effect_with(cancel.clone(), |cancel| {
        let _ = cancel.cast::<HtmlElement>().map(|button| button.focus());
    });
    // The dialog grows, so the second click of a double-click may land on this button.
    let on_confirm = props.on_confirm.clone();
    let confirm = move |event: MouseEvent| {
        if event.detail() < 2 {
            on_confirm.emit(());
        }
    };
    html! {
        <div class="confirmation" role="group" aria-label={&props.question}>
            <p role="alert"><b>{ &props.question }</b>{ " This cannot be undone." }</p>
            <div class="inline">
                <button type="button" class="error" onclick={confirm}>{ props.label }</button>
                <button type="button" ref={cancel} onclick={sends(&props.on_cancel, ())}>{ "Cancel" }</button>
            </div>
        </div>
    }
}
