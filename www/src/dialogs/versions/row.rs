//! One plan, fleet or version in the list, with its commands.

use std::rc::Rc;

use headroom_model::base::words::{capitalized, counted};
use headroom_model::edit::record_entries;
use headroom_model::model::Plan;
use web_sys::HtmlInputElement;
use yew::prelude::*;

use super::confirmation::Confirmation;
use super::copy::open_copy;
use crate::browser::dom::focus_soon;
use crate::browser::storage::{self, format_time, keep_copy, now, with_library};
use crate::browser::{address, files};
use crate::kit::dialog::close;
use crate::kit::sends;
use crate::library::{LibraryEntry, SavedItem};
use crate::shared::Shared;
use crate::state::{Action, Edit, Field, Origin};

const RENAME: &str = "Rename…";

/// What an entry is to the open plan, which decides its commands.
#[derive(Clone, PartialEq)]
pub enum Role {
    /// A plan, a fleet, or a version that can replace its plan.
    Saved,
    /// A version without a readable plan. It opens as a new plan.
    Copy,
    /// The open plan. A cluster is deleted only with its fleet.
    Open { plan: Shared<Plan>, is_cluster: bool },
    /// The open plan, which is a link or an example.
    Unsaved(Origin),
}

#[derive(Properties, PartialEq, Clone)]
pub struct RowProps {
    pub entry: LibraryEntry,
    pub role: Role,
    pub dispatch: Callback<Action>,
    /// Called with a message after the library has changed.
    pub on_done: Callback<&'static str>,
}

#[derive(Clone, Copy, PartialEq)]
enum Mode {
    Idle,
    Renaming,
    Deleting,
}

#[component]
pub fn Row(props: &RowProps) -> Html {
    let (entry, mode) = (&props.entry, use_state(|| Mode::Idle));
    let set_mode = Callback::from({
        let mode = mode.setter();
        move |value| mode.set(value)
    });
    let name_input = use_node_ref();
    let time = if entry.is_unsaved { "Not saved".to_owned() } else { format_time(entry.time) };
    let reason = match &entry.item {
        SavedItem::Version(version) => capitalized(version.reason.label()),
        SavedItem::Plan(_) | SavedItem::Fleet(_) => String::new(),
    };
    let details = [reason, time].into_iter().filter(|text| !text.is_empty());
    let details = Vec::from_iter(details).join(", ");
    let rename_id = format!("start-renaming-{}", entry.id);
    let button = |text: &'static str, onclick: Callback<MouseEvent>| {
        let id = (text == RENAME).then(|| rename_id.clone());
        let label = format!(
            "{}: {}, {}, {details}",
            text.trim_end_matches('…'),
            entry.name,
            entry.description()
        );
        html! { <button type="button" {id} {onclick} aria-label={label}>{ text }</button> }
    };
    let command = |run: fn(&RowProps)| {
        let props = props.clone();
        Callback::from(move |_| run(&props))
    };
    let first = match &props.role {
        Role::Saved | Role::Copy => button("Open", command(open)),
        Role::Open { .. } => {
            html! { <button type="button" onclick={command(save_version)}>{ "Save this version" }</button> }
        }
        Role::Unsaved(Origin::Shared) => {
            html! { <button type="button" onclick={command(save_copy)}>{ "Save a copy" }</button> }
        }
        Role::Unsaved(_) => Html::default(),
    };
    let is_saved = !matches!(props.role, Role::Unsaved(_));
    let can_rename =
        is_saved && matches!(entry.item, SavedItem::Plan(_)) && entry.contents.is_some();
    let can_delete = is_saved && !matches!(props.role, Role::Open { is_cluster: true, .. });
    let input_id = format!("rename-{}", entry.id);
    let start_renaming = {
        let (input, input_id, props) = (name_input.clone(), input_id.clone(), props.clone());
        set_mode.reform(move |_| {
            if let Some((input, plan)) = input.cast::<HtmlInputElement>().zip(current_plan(&props))
            {
                input.set_value(&plan.name);
            }
            focus_soon(input_id.clone());
            Mode::Renaming
        })
    };
    let onsubmit = {
        let (input, props, rename_id) = (name_input.clone(), props.clone(), rename_id.clone());
        set_mode.reform(move |event: SubmitEvent| {
            event.prevent_default();
            focus_soon(rename_id.clone());
            let name = input.cast::<HtmlInputElement>().map(|input| input.value());
            props.on_done.emit(rename(&props, name.unwrap_or_default().trim()));
            Mode::Idle
        })
    };
    let on_confirm = {
        let props = props.clone();
        set_mode.reform(move |()| {
            props.on_done.emit(delete(&props));
            focus_soon(super::CLOSE_ID.to_owned());
            Mode::Idle
        })
    };
    html! {
        <div class="saved-row">
            <p>
                <b>{ &entry.name }</b>
                if matches!(props.role, Role::Open { .. } | Role::Unsaved(_)) { { " " }<span class="pill info">{ "Open now" }</span> }
                <small>{ entry.description() }</small>
                <small>{ &details }</small>
            </p>
            <div class="inline">
                { first }
                { button("Save", command(download)) }
                if can_rename { { button(RENAME, start_renaming) } }
                if can_delete { { button("Delete…", sends(&set_mode, Mode::Deleting)) } }
            </div>
            if can_rename {
                <form class="inline" hidden={*mode != Mode::Renaming} {onsubmit}>
                    <input ref={name_input} id={input_id} aria-label="New name" required=true autocomplete="off" />
                    <button class="primary">{ "Rename" }</button>
                    <button type="button" onclick={sends(&set_mode, Mode::Idle)}>{ "Cancel" }</button>
                </form>
            }
            if *mode == Mode::Deleting {
                <Confirmation question={question(entry)} label="Delete permanently" {on_confirm} on_cancel={sends(&set_mode, Mode::Idle)} />
            }
        </div>
    }
}

fn question(entry: &LibraryEntry) -> String {
    let name = &entry.name;
    if matches!(entry.item, SavedItem::Version(_)) {
        return format!("Delete this version of “{name}”?");
    }
    match with_library(|library| library.versions_of(&entry.id)).len() as u64 {
        0 => format!("Delete “{name}”?"),
        count => format!(
            "Delete “{name}” and {}?",
            counted(count, "earlier version", "earlier versions")
        ),
    }
}

fn open(props: &RowProps) {
    close();
    match props.role {
        Role::Copy => props.dispatch.emit(open_copy(&props.entry.text)),
        _ => address::navigate(&props.entry.fragment()),
    }
}

fn download(props: &RowProps) {
    let LibraryEntry { name, text, .. } = current_entry(props);
    if !files::save(&files::file_name(&name), "application/json", &text) {
        props.on_done.emit("The browser could not save the file.");
    }
}

fn save_version(props: &RowProps) {
    let LibraryEntry { id, text, .. } = &current_entry(props);
    props.on_done.emit(match with_library(|library| library.save_version(id, text, now())) {
        Ok(()) => "Version saved.",
        Err(_) if storage::needs_permission() => "First select “Save in this browser”.",
        Err(_) => "The browser could not save the version.",
    });
}

fn save_copy(props: &RowProps) {
    close();
    props.dispatch.emit(keep_copy());
}

/// The entry as it is stored now. Another tab may have changed it since the list was read.
fn current_entry(props: &RowProps) -> LibraryEntry {
    let mut entries = with_library(|library| library.list()).into_iter();
    entries.find(|entry| entry.item == props.entry.item).unwrap_or_else(|| props.entry.clone())
}

/// The same for its plan. `None` if another tab has deleted it.
fn current_plan(props: &RowProps) -> Option<Rc<Plan>> {
    match &props.role {
        Role::Open { plan, .. } => Some(plan.0.clone()),
        _ => with_library(|library| library.current_plan(&props.entry.id)).map(Rc::new),
    }
}

/// Renames the saved plan, and its copy in this tab. Returns the message for the user.
fn rename(props: &RowProps, name: &str) -> &'static str {
    let Some(plan) = current_plan(props) else {
        return "The plan is no longer in this browser.";
    };
    let (id, mut renamed) = (&props.entry.id, Plan::clone(&plan));
    if name.is_empty() || Edit::Text(Field::Name, name.to_owned()).apply(&mut renamed).is_err() {
        return "The plan cannot have this name.";
    }
    record_entries(&plan, &mut renamed);
    with_library(|library| library.rename(id, &plan, &renamed, now()));
    props.dispatch.emit(Action::Merge(id.clone(), Rc::new(renamed)));
    if storage::flush().is_ok() { "Renamed." } else { "The browser could not save the new name." }
}

/// Deletes the item, then retries failed saves in the freed space. Returns the message for the user.
fn delete(props: &RowProps) -> &'static str {
    let item = &props.entry.item;
    let is_deleted = with_library(|library| library.delete(item));
    if let (SavedItem::Plan(id) | SavedItem::Fleet(id), true) = (item, is_deleted) {
        props.dispatch.emit(Action::Deleted(id.clone()));
    }
    if storage::flush().is_ok() {
        props.dispatch.emit(Action::Saved);
    }
    if is_deleted { "Deleted." } else { "It could not be deleted." }
}
