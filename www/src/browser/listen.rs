//! Window-level events: URL changes, keys, dropped files and pasted text.

use std::cell::RefCell;

use gloo_events::{EventListener, EventListenerOptions};
use wasm_bindgen::JsCast;
use web_sys::{
    ClipboardEvent, DragEvent, Element, Event, EventTarget, FileList, HtmlElement,
    HtmlInputElement, KeyboardEvent, StorageEvent,
};

use crate::library::{FLEET_PREFIX, PROPOSAL_PREFIX, REPORT_PREFIX};
use crate::state::place::Id;
use crate::tabs::RemoteWrite;
use crate::versions::{PLAN_PREFIX, WRITER_PREFIX};

/// A window-level event that the app handles.
pub enum WindowEvent {
    /// The URL fragment changed.
    HashChanged,
    /// Ctrl+Z or ⌘Z, except in text inputs that do not edit the plan.
    Undo,
    /// Ctrl+Shift+Z or Ctrl+Y, with the same exception.
    Redo,
    /// “G” followed by this letter outside text inputs, which opens a view.
    ViewShortcut(char),
    /// A new version of the web app is available.
    NewVersion,
    /// “?” outside text inputs.
    Help,
    /// Files were dropped on the page.
    Dropped(FileList),
    /// Text was pasted outside text inputs.
    Pasted(String),
    /// A table was pasted while the import dialog is open.
    PastedIntoImport(String),
    /// Another tab has changed the plan or the fleet with this ID.
    StorageChanged(Id, StorageChange),
    /// The tab is being hidden or shown, which may be the last chance to save.
    VisibilityChanged,
    /// The tab is about to close. Preventing the default makes the browser ask for confirmation.
    Closing(Event),
    /// The app has panicked. Preventing the default tells the user that everything is saved.
    Crashed(Event),
}

/// A change that another tab has made to a saved plan or fleet.
pub enum StorageChange {
    /// It has saved this plan.
    Plan(RemoteWrite),
    /// It has saved or discarded the plan's proposal.
    Proposal,
    /// It has added clusters.
    Fleet,
    /// It has changed the inputs of the client report.
    Report,
    /// It has deleted the plan or the fleet.
    Deleted,
}

/// Calls `callback` for each event until the returned listeners are dropped.
pub fn window_events(callback: impl Fn(WindowEvent) + Clone + 'static) -> Vec<EventListener> {
    let Some(window) = web_sys::window() else {
        return Vec::new();
    };
    let target: &EventTarget = window.as_ref();
    let on = |name: &'static str, translate: fn(&Event) -> Option<WindowEvent>| {
        let callback = callback.clone();
        let options = EventListenerOptions::enable_prevent_default();
        EventListener::new_with_options(target, name, options, move |event| {
            if let Some(window_event) = translate(event) {
                callback(window_event);
            }
        })
    };
    vec![
        on("hashchange", |_| Some(WindowEvent::HashChanged)),
        on("pagehide", |_| Some(WindowEvent::VisibilityChanged)),
        // This fires on the document and bubbles to the window.
        on("visibilitychange", |_| Some(WindowEvent::VisibilityChanged)),
        on("beforeunload", |event| Some(WindowEvent::Closing(event.clone()))),
        on("crash", |event| Some(WindowEvent::Crashed(event.clone()))),
        on("new-version", |_| Some(WindowEvent::NewVersion)),
        on("storage", storage_event),
        on("keydown", undo_shortcut),
        on("keydown", {
            // Whether the previous key was “G”, the prefix of the view shortcuts.
            thread_local!(static AFTER_G: std::cell::Cell<bool> = const { std::cell::Cell::new(false) });
            |event| {
                let letter = shortcut_char(event);
                let is_after_g = AFTER_G.replace(letter == Some('g'));
                match letter? {
                    '?' => Some(WindowEvent::Help),
                    '/' => {
                        if super::dom::focus_search() {
                            event.prevent_default();
                        }
                        None
                    }
                    letter if is_after_g => Some(WindowEvent::ViewShortcut(letter)),
                    _ => None,
                }
            }
        }),
        on("paste", paste_event),
        on("dragover", |event| {
            has_files(event).then(|| event.prevent_default());
            None
        }),
        on("drop", drop_event),
    ]
}

/// Calls `callback` before printing, until the listener is dropped. Anything it renders is printed.
pub fn before_print(callback: impl Fn() + 'static) -> Option<EventListener> {
    let window = web_sys::window()?;
    Some(EventListener::new(&window, "beforeprint", move |_| {
        callback();
    }))
}

/// Calls `callback` after printing, until the listener is dropped.
pub fn after_print(callback: impl Fn() + 'static) -> Option<EventListener> {
    let window = web_sys::window()?;
    Some(EventListener::new(&window, "afterprint", move |_| callback()))
}

fn undo_shortcut(event: &Event) -> Option<WindowEvent> {
    let event: &KeyboardEvent = event.dyn_ref()?;
    if !(event.ctrl_key() || event.meta_key()) || event.alt_key() || is_dialog_open() {
        return None;
    }
    // Plan fields use the app's undo history, which the browser's native undo does not track.
    if targets_text_input(event) && !targets_plan_field(event) {
        return None;
    }
    let window_event = match (event.key().as_str(), event.shift_key()) {
        ("z", false) => WindowEvent::Undo,
        ("z" | "Z", true) | ("y", false) => WindowEvent::Redo,
        _ => return None,
    };
    event.prevent_default();
    Some(window_event)
}

/// The character of a key pressed without Ctrl, Meta or Alt, outside text inputs and dialogs.
fn shortcut_char(event: &Event) -> Option<char> {
    let event: &KeyboardEvent = event.dyn_ref()?;
    let has_modifier = event.ctrl_key() || event.meta_key() || event.alt_key();
    if has_modifier || targets_text_input(event) || is_dialog_open() {
        return None;
    }
    let mut letters = event.key().chars().collect::<Vec<char>>().into_iter();
    letters.next().filter(|_| letters.next().is_none())
}

/// Translates a `storage` event, which another tab has caused.
fn storage_event(event: &Event) -> Option<WindowEvent> {
    // A plan's writer record arrives in an event before its document. Buffer the records by plan
    // ID, because tabs may interleave different plans.
    thread_local!(static WRITERS: RefCell<Vec<(Id, String)>> = RefCell::default());
    let event: &StorageEvent = event.dyn_ref()?;
    let key = event.key()?;
    let (prefix, id) = key.split_at(key.rfind('.')? + 1);
    let id = Id::from(id);
    let change = match (prefix, event.new_value()) {
        (WRITER_PREFIX, Some(text)) => {
            WRITERS.with_borrow_mut(|writers| {
                writers.retain(|(plan_id, _)| *plan_id != id);
                writers.push((id, text));
            });
            return None;
        }
        (PLAN_PREFIX, Some(text)) => WRITERS.with_borrow(|writers| {
            let writer = writers.iter().find(|(plan_id, _)| *plan_id == id);
            let writer = writer.map(|(_, text)| text.clone()).unwrap_or_default();
            StorageChange::Plan(RemoteWrite { text, writer })
        }),
        (PROPOSAL_PREFIX, _) => StorageChange::Proposal,
        (FLEET_PREFIX, Some(_)) => StorageChange::Fleet,
        (REPORT_PREFIX, Some(_)) => StorageChange::Report,
        (PLAN_PREFIX | FLEET_PREFIX, None) => StorageChange::Deleted,
        _ => return None,
    };
    Some(WindowEvent::StorageChanged(id, change))
}

fn paste_event(event: &Event) -> Option<WindowEvent> {
    let is_importing =
        super::dom::document()?.query_selector("dialog.import[open]").ok()?.is_some();
    if let Some(table) = super::clipboard::pasted_text(event)
        .filter(|text| is_importing && text.trim().contains('\n'))
    {
        event.prevent_default();
        return Some(WindowEvent::PastedIntoImport(table));
    }
    let event: &ClipboardEvent = event.dyn_ref()?;
    if targets_text_input(event) || is_dialog_open() {
        return None;
    }
    let data = event.clipboard_data()?;
    let files = data.files().filter(|files| files.length() > 0);
    match data.get_data("text/plain").ok().filter(|text| !text.trim().is_empty()) {
        Some(text) => Some(WindowEvent::Pasted(text)),
        None => files.map(WindowEvent::Dropped),
    }
}

fn drop_event(event: &Event) -> Option<WindowEvent> {
    if !has_files(event) {
        return None;
    }
    event.prevent_default();
    if is_dialog_open() {
        return None;
    }
    let data = event.dyn_ref::<DragEvent>()?.data_transfer()?;
    data.files().map(WindowEvent::Dropped)
}

/// Whether a drag event contains files, as opposed to an element of the UI.
fn has_files(event: &Event) -> bool {
    let data = event.dyn_ref::<DragEvent>().and_then(DragEvent::data_transfer);
    data.is_some_and(|data| data.types().includes(&"Files".into(), 0))
}

/// Whether a modal dialog is open. The plan must not change behind it.
fn is_dialog_open() -> bool {
    let document = super::dom::document();
    let open = document.and_then(|document| document.query_selector("dialog[open]").ok());
    open.flatten().is_some()
}

/// Whether the event's target is an input that edits the plan.
fn targets_plan_field(event: &Event) -> bool {
    let element = event.target().and_then(|target| target.dyn_into::<Element>().ok());
    let field = element.and_then(|element| element.closest(".field, [data-edits-plan]").ok());
    field.flatten().is_some()
}

/// Whether the event's target is an editable text element.
fn targets_text_input(event: &Event) -> bool {
    let Some(element) = event.target().and_then(|target| target.dyn_into::<HtmlElement>().ok())
    else {
        return false;
    };
    if let Some(input) = element.dyn_ref::<HtmlInputElement>() {
        return !matches!(input.type_().as_str(), "checkbox" | "radio" | "button" | "file");
    }
    element.tag_name() == "TEXTAREA" || element.is_content_editable()
}
