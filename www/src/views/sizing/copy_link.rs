//! The button that copies a link to a sizing.

use wasm_bindgen_futures::spawn_local;
use web_sys::HtmlTextAreaElement;
use yew::prelude::*;

use crate::browser::{address, clipboard};
use crate::kit::{Dialog, Icon};
use crate::state::ViewState;
use crate::state::{Action, Notice};

/// The content of the link.
#[derive(Properties, PartialEq)]
pub struct CopyLinkProps {
    /// The inputs of the calculator.
    pub params: Vec<(String, String)>,
    pub dispatch: Callback<Action>,
}

/// A button that copies a link with only the inputs. If the browser has no clipboard, a dialog shows the link.
#[component]
pub fn CopyLink(props: &CopyLinkProps) -> Html {
    let fallback_link = use_state(|| None::<String>);
    let view_state =
        ViewState { params: props.params.clone(), ..ViewState::default().with_view("size") };
    let (dispatch, setter) = (props.dispatch.clone(), fallback_link.setter());
    let onclick = move |_: MouseEvent| {
        let (link, dispatch, setter) =
            (address::link("", view_state.clone()), dispatch.clone(), setter.clone());
        spawn_local(async move {
            if clipboard::copy(&link).await {
                dispatch.emit(Action::Notify(Notice::note("Copied the link.")));
            } else {
                setter.set(Some(link));
            }
        });
    };
    let on_close = {
        let fallback_link = fallback_link.setter();
        Callback::from(move |()| fallback_link.set(None))
    };
    let select = |event: FocusEvent| event.target_unchecked_into::<HtmlTextAreaElement>().select();
    html! {
        <>
            <button type="button" class="no-print" {onclick}>{ Icon::Link.html() }{ "Copy link" }</button>
            if let Some(link) = (*fallback_link).clone() {
                <Dialog title="Copy link" {on_close}>
                    <label for="sizing-link">{ "The browser could not copy the link. Copy it from here." }</label>
                    <textarea id="sizing-link" readonly={true} rows="4" value={link} onfocus={select} />
                    <form method="dialog"><button>{ "Close" }</button></form>
                </Dialog>
            }
        </>
    }
}
