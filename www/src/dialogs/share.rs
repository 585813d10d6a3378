//! The dialog that shares a plan as a link or file.

use headroom::model::Plan;
use headroom::units::count;
use wasm_bindgen_futures::spawn_local;
use web_sys::HtmlTextAreaElement;
use yew::prelude::*;

use super::exports::save;
use crate::ask::proposal_link::ToSharedLink;
use crate::browser::{address, clipboard, worker};
use crate::kit::{Dialog, Icon, Shared, note};
use crate::state::Action;

/// Discord truncates longer messages.
const FITS_EVERYWHERE: usize = 2_000;
/// Slack and others truncate longer messages.
const FITS_MOST: usize = 4_000;

/// Whether the link was copied.
#[derive(Clone, Copy, PartialEq)]
enum Copied {
    NotYet,
    Yes,
    Refused,
}

/// What is shared.
#[derive(Properties, PartialEq)]
pub struct ShareProps {
    /// Today's plan.
    pub plan: Shared<Plan>,
    /// The proposed plan, if a change is being previewed.
    pub proposed: Option<Shared<Plan>>,
    pub dispatch: Callback<Action>,
    pub on_close: Callback<()>,
}

/// The dialog for sharing.
#[component]
pub fn Share(props: &ShareProps) -> Html {
    // The links without and with names. They are empty until a worker has written them.
    let (short, whole) = (use_state(String::new), use_state(String::new));
    let has_failed = use_state(|| false);
    let with_names = use_state(|| false);
    let copied = use_state(|| Copied::NotYet);
    {
        let (plan, links) = (props.plan.0.clone(), [short.setter(), whole.setter()]);
        let proposed = props.proposed.clone();
        let has_failed = has_failed.setter();
        use_effect_with((), move |()| {
            for (with_names, link) in [false, true].into_iter().zip(links) {
                let has_failed = has_failed.clone();
                let proposed = proposed.clone();
                worker::ask(
                    ToSharedLink {
                        with_names,
                        proposed,
                    },
                    Some(&plan),
                    move |text| match text {
                        Some(text) => link.set(address::link(&text)),
                        None => has_failed.set(true),
                    },
                );
            }
        });
    }
    let link = if *with_names { &whole } else { &short };
    let copy = {
        let (copied, link) = (copied.setter(), (**link).clone());
        Callback::from(move |_: MouseEvent| {
            let (copied, link) = (copied.clone(), link.clone());
            spawn_local(async move {
                let is_copied = clipboard::copy(&link).await;
                copied.set(if is_copied {
                    Copied::Yes
                } else {
                    Copied::Refused
                });
            });
        })
    };
    let choice = |has_names: bool, [name, purpose]: [&'static str; 2], link: &str| {
        let (with_names, copied) = (with_names.clone(), copied.setter());
        let is_chosen = *with_names == has_names;
        let onchange = Callback::from(move |_: Event| {
            with_names.set(has_names);
            copied.set(Copied::NotYet);
        });
        let length = match link.len() {
            0 => "… characters".to_owned(),
            length => format!("{} characters", count(length as u64)),
        };
        html! {
            <label class="share-option">
                <input type="radio" name="link" checked={is_chosen} {onchange} />
                <span><b>{ name }</b><small>{ purpose }</small></span>
                <small>{ length }</small>
            </label>
        }
    };
    html! {
        <Dialog title="Share this plan" class="share" on_close={props.on_close.clone()}>
            <p class="soft">
                { "Anyone who has the link can read the plan, starting in your current view. Both \
                   links give the same verdict, and nothing is uploaded." }
            </p>
            { choice(false, ["The whole plan, without names", "Hosts and VMs are numbered."], &short) }
            { choice(true, ["The whole plan, with names", "Includes contacts and notes."], &whole) }
            if props.proposed.is_some() {
                { note(html! { "The link includes your preview, marked as proposed. The file contains only today's plan." }, Html::default()) }
            }
            if link.len() > FITS_EVERYWHERE {
                <p class="tight">{ advice(link.len()) }</p>
            }
            if *has_failed {
                <p class="broken" role="alert">{ "The link could not be created. Save the plan as a file, or reload the \
                        page." }</p>
            }
            if *copied == Copied::Refused {
                <label for="share-link">{ "The browser could not copy the link. Press Ctrl+C." }</label>
                <Selected text={(**link).clone()} />
            }
            <form method="dialog" class="dialog-buttons">
                <button type="button" class="primary" disabled={link.is_empty()} onclick={copy}>{ Icon::Link.html() }{ "Copy the link" }</button>
                <button type="button" onclick={save(&props.plan.0, "plan", &props.dispatch)}>{ "Save as a file" }</button>
                <output class="ok">{ if *copied == Copied::Yes { "Copied." } else { "" } }</output>
                <button class="end">{ "Close" }</button>
            </form>
        </Dialog>
    }
}

/// A text that the user has to copy manually.
#[derive(Properties, PartialEq)]
struct SelectedProps {
    text: String,
}

/// A text area whose content is selected when it appears.
#[component]
fn Selected(props: &SelectedProps) -> Html {
    let place = use_node_ref();
    {
        let place = place.clone();
        use_effect_with((), move |()| {
            if let Some(text) = place.cast::<HtmlTextAreaElement>() {
                let _ = text.focus();
                text.select();
            }
        });
    }
    html! { <textarea id="share-link" ref={place} readonly={true} rows="4" value={props.text.clone()} /> }
}

fn advice(length: usize) -> &'static str {
    if length <= FITS_MOST {
        "This link is too long for Discord (2,000 characters). Send the file there instead."
    } else {
        "Slack, WhatsApp and some mail programs truncate links over 4,000 characters. Send the \
         file instead."
    }
}
