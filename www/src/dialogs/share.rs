//! The dialog that shares a plan or a fleet as a link or file.

use crate::browser::storage;
use crate::state::ViewState;
use headroom_document::limits::{MESSAGE_LINK_CHARACTERS, NEW_LINK_CHARACTERS};
use headroom_model::edit::private;
use headroom_model::model::Plan;
use headroom_model::units::count;
use wasm_bindgen_futures::spawn_local;
use web_sys::HtmlTextAreaElement;
use yew::prelude::*;

use super::exports::save;
use super::hosted_address::HostedAddress;
use crate::browser::{address, clipboard, files, worker};
use crate::kit::{Dialog, Icon, note};
use crate::requests::fleet_file::ToFleetFile;
use crate::requests::share::{Disclosure, WriteLink};
use crate::shared::Shared;
use crate::state::{Action, FleetState, Notice};

/// Discord truncates longer messages.
const MAX_DISCORD_LENGTH: usize = 2_000;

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
    /// Whether it has contacts or notes of the user.
    fn has_contacts(&self) -> bool {
        match self {
            Content::Plan(plan, _) => private::is_present(plan),
            Content::Fleet(fleet) => fleet
                .entries
                .iter()
                .flat_map(|entry| &entry.plan)
                .any(|plan| private::is_present(plan)),
        }
    }

    /// Encodes the link in a worker. `on_done` receives the URL, or the reason why there is none.
    fn write_link(
        &self,
        disclosure: Disclosure,
        view_state: ViewState,
        on_done: impl FnOnce(Result<String, &'static str>) + 'static,
    ) {
        let (plan, proposed, fleet, max_length) = match self {
            Content::Plan(plan, proposed) => {
                (Some(&plan.0), proposed.clone(), None, NEW_LINK_CHARACTERS)
            }
            Content::Fleet(fleet) => (None, None, Some(fleet.export()), MAX_FLEET_LINK),
        };
        let request = WriteLink { fleet, proposed, disclosure, params: view_state.params.clone() };
        worker::send(request, plan, move |response| {
            let Some(written) = response else {
                return on_done(Err(
                    "The link could not be created. Save a file instead, or reload the page.",
                ));
            };
            let link = written.map(|(payload, params)| {
                address::link(&payload, ViewState { params, ..view_state })
            });
            on_done(
                link.filter(|link| link.len() <= max_length)
                    .ok_or("This does not fit in a link. Send the file instead."),
            );
        });
    }
}

/// Returns a click handler that saves a fleet as a file, with its edits and report inputs.
pub fn save_fleet(fleet: &FleetState, dispatch: &Callback<Action>) -> Callback<MouseEvent> {
    let (fleet, dispatch) = (fleet.clone(), dispatch.clone());
    Callback::from(move |_| {
        let (request, dispatch) =
            (ToFleetFile(fleet.export(), fleet.source_name.to_string()), dispatch.clone());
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
    /// The view that the link opens.
    pub view_state: ViewState,
    /// Whether the form has texts that the plan lacks, because one is invalid.
    #[prop_or_default]
    pub has_form_errors: bool,
    pub dispatch: Callback<Action>,
    pub on_close: Callback<()>,
}

/// The dialog for sharing.
#[component]
pub fn Share(props: &ShareProps) -> Html {
    // The link for each disclosure, once a worker has written it.
    let links = [
        use_state(|| Ok(String::new())),
        use_state(|| Ok(String::new())),
        use_state(|| Ok(String::new())),
    ];
    let (has_contacts, with_contacts) = (props.content.has_contacts(), use_state(|| false));
    let hides_names = use_state(|| false);
    let copy_status = use_state(|| CopyStatus::Idle);
    let base = use_state_eq(String::new);
    let is_local_file = use_state(|| false);
    {
        let is_local_file = is_local_file.setter();
        let (content, view_state) = (props.content.clone(), props.view_state.clone());
        let (links, hides_names) =
            (links.each_ref().map(UseStateHandle::setter), hides_names.setter());
        use_effect_with(String::clone(&base), move |_| {
            is_local_file.set(storage::is_local_file());
            hides_names.set(storage::hides_names());
            let [numbers, names, contacts] = links;
            let links = [(Disclosure::Names, names), (Disclosure::Numbers, numbers)].into_iter();
            for (disclosure, link) in
                links.chain(has_contacts.then_some((Disclosure::Contacts, contacts)))
            {
                content.write_link(disclosure, view_state.clone(), move |result| link.set(result));
            }
        });
    }
    let disclosure = match (*hides_names, *with_contacts) {
        (true, _) => Disclosure::Numbers,
        (false, false) => Disclosure::Names,
        (false, true) => Disclosure::Contacts,
    };
    let result = &*links[disclosure as usize];
    let link = result.as_deref().unwrap_or_default();
    let copy = {
        let (copy_status, link) = (copy_status.setter(), link.to_owned());
        Callback::from(move |_: MouseEvent| {
            let (copy_status, link) = (copy_status.clone(), link.clone());
            spawn_local(async move {
                let is_copied = clipboard::copy(&link).await;
                copy_status.set(if is_copied { CopyStatus::Copied } else { CopyStatus::Failed });
            });
        })
    };
    let toggle = {
        let (hides_names, copy_status) = (hides_names.clone(), copy_status.setter());
        move |_: Event| {
            storage::set_hides_names(!*hides_names);
            hides_names.set(!*hides_names);
            copy_status.set(CopyStatus::Idle);
        }
    };
    let toggle_contacts = {
        let copy_status = copy_status.setter();
        move |_: Event| {
            with_contacts.set(!*with_contacts);
            copy_status.set(CopyStatus::Idle);
        }
    };
    let (title, subject, save_file) = match &props.content {
        Content::Plan(plan, _) => {
            ("Share this plan", "the plan", save(&plan.0, "plan", &props.dispatch))
        }
        Content::Fleet(fleet) => {
            ("Share all clusters", "every cluster", save_fleet(fleet, &props.dispatch))
        }
    };
    let names = match disclosure {
        Disclosure::Numbers => "Hosts and VMs are numbered in the link. A file keeps all names.",
        Disclosure::Names if has_contacts => {
            "The link includes all names, but no contacts or notes. A file keeps everything."
        }
        Disclosure::Names => "The link includes all names.",
        Disclosure::Contacts => "The link includes all names, contacts and notes.",
    };
    let prefers_file = result.is_err() || link.len() > MESSAGE_LINK_CHARACTERS;
    html! {
        <Dialog {title} class="share" on_close={props.on_close.clone()}>
            <p class="soft">{ format!("Anyone who has the link can read {subject}, starting in your current view. Nothing is uploaded.") }</p>
            if props.has_form_errors {
                <p class="broken">{ "This shares the last valid plan. Correct the form first." }</p>
            }
            <p role="status"><b>{ names }</b></p>
            <label class="share-option">
                <input type="checkbox" checked={*hides_names} onchange={toggle} />
                <span><b>{ "Hide names" }</b><small>{ "The figures stay the same." }</small></span>
                if !link.is_empty() {
                    <small>{ format!("{} characters", count(link.len() as u64)) }</small>
                }
            </label>
            if has_contacts {
                <label class="share-option">
                    <input type="checkbox" checked={disclosure == Disclosure::Contacts} disabled={*hides_names} onchange={toggle_contacts} />
                    <span><b>{ "Include contacts and notes" }</b><small>{ "The VMs' contacts, and your reasons for accepted risks." }</small></span>
                </label>
            }
            if *is_local_file {
                <HostedAddress onchange={Callback::from(move |address| base.set(address))} />
            }
            if matches!(props.content, Content::Plan(_, Some(_))) {
                { note(html! { "The link includes your preview, marked as proposed. The file contains only today's plan." }, Html::default()) }
            }
            if let Err(cause) = result {
                <p class="broken" role="alert">{ *cause }</p>
            } else if link.len() > MAX_DISCORD_LENGTH {
                <p class="tight">{ length_warning(link.len()) }</p>
            }
            if *copy_status == CopyStatus::Failed {
                <label for="share-link">{ "The browser could not copy the link. Press Ctrl+C." }</label>
                <SelectedText text={link.to_owned()} />
            }
            <form method="dialog" class="dialog-buttons">
                <button type="button" class={classes!((!prefers_file).then_some("primary"))} disabled={link.is_empty()} onclick={copy}>{ Icon::Link.html() }{ "Copy the link" }</button>
                <button type="button" class={classes!(prefers_file.then_some("primary"))} onclick={save_file}>{ "Save as a file" }</button>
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
    if length <= MESSAGE_LINK_CHARACTERS {
        "This link is too long for Discord (2,000 characters). Send the file there instead."
    } else {
        "Slack, WhatsApp and some mail programs truncate links over 4,000 characters. Send the \
         file instead."
    }
}
