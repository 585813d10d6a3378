//! The button that copies a link to a sizing.

use wasm_bindgen_futures::spawn_local;
use web_sys::HtmlTextAreaElement;
use yew::prelude::*;

use crate::browser::{address, clipboard, worker};
use crate::kit::{Dialog, Icon};
use crate::requests::open::OpenError;
use crate::requests::proposal_link::ToSharedLink;
use crate::shared::ShownPlan;
use crate::state::{Action, Notice};

/// The content of the link.
#[derive(Properties, PartialEq)]
pub struct CopyLinkProps {
    /// The inputs of the calculator.
    pub params: Vec<(String, String)>,
    /// The plan with the VMs, which the link includes.
    pub source: Option<ShownPlan>,
    /// Whether the plan keeps its names, which exclusions refer to.
    pub with_names: bool,
    pub disabled: bool,
    pub dispatch: Callback<Action>,
}

/// A button that copies the link. If the browser has no clipboard, a dialog shows the link.
#[component]
pub fn CopyLink(props: &CopyLinkProps) -> Html {
    let fallback_link = use_state(|| None::<String>);
    let with_names = props.with_names;
    let label = if with_names {
        "Copy link with names"
    } else {
        "Copy link"
    };
    let copy = {
        let (dispatch, fallback_link) = (props.dispatch.clone(), fallback_link.setter());
        let params = props
            .params
            .iter()
            .map(|(name, value)| format!("&{name}={value}"));
        let view = String::from_iter(["/size".to_owned()].into_iter().chain(params));
        Callback::from(move |encoded_plan: Option<String>| {
            let confirmation = match encoded_plan {
                Some(_) if with_names => {
                    "Copied the link. It includes this cluster, with all names."
                }
                Some(_) => "Copied the link. It includes this cluster, without names.",
                None => "Copied the link.",
            };
            let encoded_plan = encoded_plan
                .map(|encoded_plan| encoded_plan + "&")
                .unwrap_or_default();
            let link = format!("{}#{encoded_plan}{view}", address::base_url());
            let (dispatch, fallback_link) = (dispatch.clone(), fallback_link.clone());
            spawn_local(async move {
                if clipboard::copy(&link).await {
                    dispatch.emit(Action::Notify(Notice::note(confirmation)));
                } else {
                    fallback_link.set(Some(link));
                }
            });
        })
    };
    let (source, dispatch) = (props.source.clone(), props.dispatch.clone());
    let onclick = Callback::from(move |_: MouseEvent| {
        let Some(ShownPlan(plan)) = &source else {
            return copy.emit(None);
        };
        let (copy, dispatch) = (copy.clone(), dispatch.clone());
        worker::send(
            ToSharedLink {
                with_names,
                proposed: None,
            },
            Some(plan),
            move |encoded_plan| match encoded_plan {
                Some(_) => copy.emit(encoded_plan),
                None => dispatch.emit(Action::Notify(Notice::open_failed(
                    &OpenError::worker_failed(),
                ))),
            },
        );
    });
    let on_close = {
        let fallback_link = fallback_link.setter();
        Callback::from(move |()| fallback_link.set(None))
    };
    let select = |event: FocusEvent| {
        event
            .target_unchecked_into::<HtmlTextAreaElement>()
            .select()
    };
    html! {
        <>
            <button type="button" class="no-print" disabled={props.disabled} {onclick}>{ Icon::Link.html() }{ label }</button>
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
