//! The modal dialog component.

use wasm_bindgen::JsCast;
use web_sys::HtmlDialogElement;
use yew::prelude::*;

use crate::browser::dom::document;

/// Properties of [`Dialog`].
#[derive(Properties, PartialEq)]
pub struct DialogProps {
    /// The heading.
    pub title: AttrValue,
    /// The CSS classes of the `<dialog>` element.
    #[prop_or_default]
    pub class: Classes,
    /// Called after the dialog has closed. The parent must then stop rendering it.
    pub on_close: Callback<()>,
    /// The content.
    pub children: Html,
}

/// Closes the open dialog through the DOM, which restores the previous focus.
pub fn close() {
    let dialog = document().and_then(|document| document.query_selector("dialog[open]").ok());
    let dialog = dialog.flatten().and_then(|dialog| dialog.dyn_into().ok());
    dialog.iter().for_each(HtmlDialogElement::close);
}

/// A modal dialog that is open while it is mounted.
#[component]
pub fn Dialog(props: &DialogProps) -> Html {
    let node = use_node_ref();
    {
        let node = node.clone();
        use_effect_with((), move |()| {
            if let Some(dialog) = node.cast::<HtmlDialogElement>() {
                let _ = dialog.show_modal();
                // The browser scrolls to the first button, which may be below a long list.
                dialog.set_scroll_top(0);
            }
        });
    }
    let on_close = props.on_close.reform(|_: Event| ());
    html! {
        <dialog ref={node} class={props.class.clone()} onclose={on_close} aria-labelledby="dialog-title">
            <h2 id="dialog-title">{ &props.title }</h2>
            { props.children.clone() }
        </dialog>
    }
}
