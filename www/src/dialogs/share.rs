//! The dialog that shares a plan or a fleet as a link or file.

use headroom::model::Plan;
use headroom::units::count;
use wasm_bindgen_futures::spawn_local;
use web_sys::HtmlTextAreaElement;
use yew::prelude::*;

use super::exports::save;
use crate::browser::{address, clipboard, files, worker};
use crate::kit::{Dialog, Icon, note};
use crate::requests::fleet_file::{ToFleetFile, ToFleetLink};
use crate::requests::proposal_link::ToSharedLink;
use crate::shared::Shared;
use crate::state::{Action, FleetState, Notice};

/// Discord truncates longer messages.
const MAX_DISCORD_LENGTH: usize = 2_000;
/// Slack and others truncate longer messages.
const MAX_CHAT_LENGTH: usize = 4_000;
/// The longest fleet link that is offered. Larger fleets are shared as a file.
const MAX_FLEET_LINK: usize = 32_000;

/// Whether the link was copied.
#[derive(Clone, Copy, PartialEq)]
enum CopyStatus {
    Idle,
    Copied,
    Failed,
}

/// The plan or fleet to share.
#[derive(Clone, PartialEq)]
pub enum Content {
    /// The current plan, and the proposed one if a change is being previewed.
    Plan(Shared<Plan>, Option<Shared<Plan>>),
    Fleet(Box<FleetState>),
}

impl Content {
    /// Encodes the link in a worker. `on_done` receives `None` if the worker fails.
    fn write_link(&self, with_names: bool, on_done: impl FnOnce(Option<String>) + 'static) {
        match self {
            Content::Plan(plan, proposed) => {
                let request = ToSharedLink {
                    with_names,
                    proposed: proposed.clone(),
                };
                worker::send(request, Some(&plan.0), move |text| {
                    on_done(text.as_deref().map(|text| address::link(text, with_names)))
                });
            }
            Content::Fleet(fleet) => {
                let request = ToFleetLink {
                    export: fleet.export(),
                    with_names,
                };
                worker::send(request, None, move |text| {
                    on_done(text.as_deref().map(|text| address::link(text, with_names)))
                });
            }
        }
    }
}

/// Returns a click handler that saves a fleet as a file, with its edits and report inputs.
pub fn save_fleet(fleet: &FleetState, dispatch: &Callback<Action>) -> Callback<MouseEvent> {
    let (fleet, dispatch) = (fleet.clone(), dispatch.clone());
    Callback::from(move |_| {
        let (request, dispatch) = (
            ToFleetFile(fleet.export(), fleet.source_name.to_string()),
            dispatch.clone(),
        );
        worker::send(request, None, move |text| {
            let save =
                |text: String| files::save("clusters.headroom.json", "application/json", &text);
            if !text.is_some_and(save) {
                let notice = Notice::failure("The browser could not save the file.");
                dispatch.emit(Action::Notify(notice));
            }
        });
    })
}

/// Properties of [`Share`].
#[derive(Properties, PartialEq)]
pub struct ShareProps {
    pub content: Content,
    pub dispatch: Callback<Action>,
    pub on_close: Callback<()>,
}

/// The dialog for sharing.
#[component]
pub fn Share(props: &ShareProps) -> Html {
    // The links without and with names. They are empty until a worker has written them.
    let (anonymized_link, named_link) = (use_state(String::new), use_state(String::new));
    let has_failed = use_state(|| false);
    let with_names = use_state(|| false);
    let copy_status = use_state(|| CopyStatus::Idle);
    {
        let (content, links) = (
            props.content.clone(),
            [anonymized_link.setter(), named_link.setter()],
        );
        let has_failed = has_failed.setter();
        use_effect_with((), move |()| {
            for (with_names, link) in [false, true].into_iter().zip(links) {
                let has_failed = has_failed.clone();
                content.write_link(with_names, move |text| match text {
                    Some(text) => link.set(text),
                    None => has_failed.set(true),
                });
            }
        });
    }
    let link = if *with_names {
        &named_link
    } else {
        &anonymized_link
    };
    let copy = {
        let (copy_status, link) = (copy_status.setter(), (**link).clone());
        Callback::from(move |_: MouseEvent| {
            let (copy_status, link) = (copy_status.clone(), link.clone());
            spawn_local(async move {
                let is_copied = clipboard::copy(&link).await;
                copy_status.set(if is_copied {
                    CopyStatus::Copied
                } else {
                    CopyStatus::Failed
                });
            });
        })
    };
    let choice = |has_names: bool, [name, purpose]: [&'static str; 2], link: &str| {
        let (with_names, copy_status) = (with_names.clone(), copy_status.setter());
        let is_chosen = *with_names == has_names;
        let onchange = Callback::from(move |_: Event| {
            with_names.set(has_names);
            copy_status.set(CopyStatus::Idle);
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
    let (title, introduction, [anonymized_labels, named_labels], save_file) = match &props.content {
        Content::Plan(plan, _) => (
            "Share this plan",
            "Anyone who has the link can read the plan, starting in your current view. Both links \
             give the same verdict, and nothing is uploaded.",
            [
                [
                    "The whole plan, without names",
                    "Hosts and VMs are numbered.",
                ],
                ["The whole plan, with names", "Includes contacts and notes."],
            ],
            save(&plan.0, "plan", &props.dispatch),
        ),
        Content::Fleet(fleet) => (
            "Share all clusters",
            "Anyone who has the link gets a copy of every cluster, with your edits. Nothing is \
             uploaded.",
            [
                [
                    "All clusters, without names",
                    "Clusters, hosts and VMs are numbered.",
                ],
                [
                    "All clusters, with names",
                    "Includes the report's title, author and options.",
                ],
            ],
            save_fleet(fleet, &props.dispatch),
        ),
    };
    let is_too_long = matches!(props.content, Content::Fleet(_)) && link.len() > MAX_FLEET_LINK;
    html! {
        <Dialog {title} class="share" on_close={props.on_close.clone()}>
            <p class="soft">{ introduction }</p>
            { choice(false, anonymized_labels, &anonymized_link) }
            { choice(true, named_labels, &named_link) }
            if matches!(props.content, Content::Plan(_, Some(_))) {
                { note(html! { "The link includes your preview, marked as proposed. The file contains only today's plan." }, Html::default()) }
            }
            if is_too_long {
                <p class="tight">{ "These clusters do not fit in a link. Send the file instead." }</p>
            } else if link.len() > MAX_DISCORD_LENGTH {
                <p class="tight">{ length_warning(link.len()) }</p>
            }
            if *has_failed {
                <p class="broken" role="alert">{ "The link could not be created. Save the plan as a file, or reload the \
                        page." }</p>
            }
            if *copy_status == CopyStatus::Failed {
                <label for="share-link">{ "The browser could not copy the link. Press Ctrl+C." }</label>
                <SelectedText text={(**link).clone()} />
            }
            <form method="dialog" class="dialog-buttons">
                <button type="button" class="primary" disabled={link.is_empty() || is_too_long} onclick={copy}>{ Icon::Link.html() }{ "Copy the link" }</button>
                <button type="button" onclick={save_file}>{ "Save as a file" }</button>
                <output class="ok">{ if *copy_status == CopyStatus::Copied { "Copied." } else { "" } }</output>
                <button class="end">{ "Close" }</button>
            </form>
        </Dialog>
    }
}

/// A text that the user has to copy manually.
#[derive(Properties, PartialEq)]
struct SelectedTextProps {
    text: String,
}

/// A text area whose content is selected when it appears.
#[component]
fn SelectedText(props: &SelectedTextProps) -> Html {
    let node = use_node_ref();
    {
        let node = node.clone();
        use_effect_with((), move |()| {
            if let Some(text) = node.cast::<HtmlTextAreaElement>() {
                let _ = text.focus();
                text.select();
            }
        });
    }
    html! { <textarea id="share-link" ref={node} readonly={true} rows="4" value={props.text.clone()} /> }
}

fn length_warning(length: usize) -> &'static str {
    if length <= MAX_CHAT_LENGTH {
        "This link is too long for Discord (2,000 characters). Send the file there instead."
    } else {
        "Slack, WhatsApp and some mail programs truncate links over 4,000 characters. Send the \
         file instead."
    }
}
