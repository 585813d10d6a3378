//! Window-level events: URL changes, keys, dropped files and pasted text.

use std::cell::RefCell;

use gloo_events::{EventListener, EventListenerOptions};
use wasm_bindgen::JsCast;
use web_sys::{
    ClipboardEvent, DragEvent, Element, Event, EventTarget, FileList, HtmlElement,
    HtmlInputElement, KeyboardEvent, StorageEvent,
};

use crate::library::{FLEET, REPORT};
use crate::state::place::Id;
use crate::tabs::Stored;
use crate::versions::{PLAN, WRITER};

/// What the user did to the page as a whole.
pub enum Gesture {
    /// The part of the address after `#` changed.
    Address,
    /// Ctrl+Z or ⌘Z, outside of texts that are no part of the plan.
    Undo,
    /// Ctrl+Shift+Z or Ctrl+Y, there as well.
    Redo,
    /// “G” and then this letter, outside of texts: another view.
    Go(char),
    /// There is a new version of the page.
    NewVersion,
    /// “?”, outside of texts.
    Help,
    /// Files were dropped on the page.
    Dropped(FileList),
    /// A text was pasted, outside of texts.
    Pasted(String),
    /// Another tab has changed the plan or the fleet with this ID.
    Stored(Id, StorageChange),
    /// The page is about to go out of sight.
    Leaving,
    /// The page is about to be closed: preventing the default asks the user first.
    Closing(Event),
}

/// What another tab has done to a saved plan or fleet.
pub enum StorageChange {
    /// It has saved this plan.
    Plan(Stored),
    /// It has added clusters.
    Fleet,
    /// It has changed the inputs of the client report.
    Report,
    /// It has deleted the plan or the fleet.
    Deleted,
}

/// Reports gestures as long as the result lives.
pub fn gestures(report: impl Fn(Gesture) + Clone + 'static) -> Vec<EventListener> {
    let Some(window) = web_sys::window() else {
        return Vec::new();
    };
    let target: &EventTarget = window.as_ref();
    let on = |name: &'static str, gesture: fn(&Event) -> Option<Gesture>| {
        let report = report.clone();
        let options = EventListenerOptions::enable_prevent_default();
        EventListener::new_with_options(target, name, options, move |event| {
            if let Some(gesture) = gesture(event) {
                report(gesture);
            }
        })
    };
    vec![
        on("hashchange", |_| Some(Gesture::Address)),
        on("pagehide", |_| Some(Gesture::Leaving)),
        // The document's, but it comes up to the window.
        on("visibilitychange", |_| Some(Gesture::Leaving)),
        on("beforeunload", |event| {
            Some(Gesture::Closing(event.clone()))
        }),
        on("new-version", |_| Some(Gesture::NewVersion)),
        on("storage", stored),
        on("keydown", key),
        on("keydown", {
            // A letter after “G” is no other key.
            thread_local!(static HAS_G: std::cell::Cell<bool> = const { std::cell::Cell::new(false) });
            |event| {
                let letter = plain_letter(event);
                let has_g = HAS_G.replace(letter == Some('g'));
                match letter? {
                    '?' => Some(Gesture::Help),
                    '/' => {
                        if super::page::focus_search() {
                            event.prevent_default();
                        }
                        None
                    }
                    letter if has_g => Some(Gesture::Go(letter)),
                    _ => None,
                }
            }
        }),
        on("paste", pasted),
        on("dragover", |event| {
            carries_files(event).then(|| event.prevent_default());
            None
        }),
        on("drop", dropped),
    ]
}

/// Reports that the page is about to be printed, as long as the result lives. What is drawn then is on paper.
pub fn printing(report: impl Fn() + 'static) -> Option<EventListener> {
    let window = web_sys::window()?;
    Some(EventListener::new(&window, "beforeprint", move |_| {
        report();
    }))
}

/// Reports that printing has ended, as long as the result lives.
pub fn printed(report: impl Fn() + 'static) -> Option<EventListener> {
    let window = web_sys::window()?;
    Some(EventListener::new(&window, "afterprint", move |_| report()))
}

fn key(event: &Event) -> Option<Gesture> {
    let event: &KeyboardEvent = event.dyn_ref()?;
    if !(event.ctrl_key() || event.meta_key()) || event.alt_key() || is_below_dialog() {
        return None;
    }
    // A browser knows nothing of the steps in which an input of the plan was changed.
    if is_in_text(event) && !is_in_plan(event) {
        return None;
    }
    let gesture = match (event.key().as_str(), event.shift_key()) {
        ("z", false) => Gesture::Undo,
        ("z" | "Z", true) | ("y", false) => Gesture::Redo,
        _ => return None,
    };
    event.prevent_default();
    Some(gesture)
}

/// A letter that is pressed without others, and does not go into a text.
fn plain_letter(event: &Event) -> Option<char> {
    let event: &KeyboardEvent = event.dyn_ref()?;
    let is_with_others = event.ctrl_key() || event.meta_key() || event.alt_key();
    if is_with_others || is_in_text(event) || is_below_dialog() {
        return None;
    }
    let mut letters = event.key().chars().collect::<Vec<char>>().into_iter();
    letters.next().filter(|_| letters.next().is_none())
}

fn stored(event: &Event) -> Option<Gesture> {
    // The writer of a plan arrives before its document, and tabs may interleave different plans.
    thread_local!(static WRITERS: RefCell<Vec<(Id, String)>> = RefCell::default());
    let event: &StorageEvent = event.dyn_ref()?;
    let key = event.key()?;
    let (prefix, id) = key.split_at(key.rfind('.')? + 1);
    let id = Id::from(id);
    let change = match (prefix, event.new_value()) {
        (WRITER, Some(text)) => {
            WRITERS.with_borrow_mut(|writers| {
                writers.retain(|(known, _)| *known != id);
                writers.push((id, text));
            });
            return None;
        }
        (PLAN, Some(text)) => WRITERS.with_borrow(|writers| {
            let writer = writers.iter().find(|(known, _)| *known == id);
            let writer = writer.map(|(_, text)| text.clone()).unwrap_or_default();
            StorageChange::Plan(Stored { text, writer })
        }),
        (FLEET, Some(_)) => StorageChange::Fleet,
        (REPORT, Some(_)) => StorageChange::Report,
        (PLAN | FLEET, None) => StorageChange::Deleted,
        _ => return None,
    };
    Some(Gesture::Stored(id, change))
}

fn pasted(event: &Event) -> Option<Gesture> {
    let event: &ClipboardEvent = event.dyn_ref()?;
    if is_in_text(event) || is_below_dialog() {
        return None;
    }
    let data = event.clipboard_data()?;
    let files = data.files().filter(|files| files.length() > 0);
    match data
        .get_data("text/plain")
        .ok()
        .filter(|text| !text.trim().is_empty())
    {
        Some(text) => Some(Gesture::Pasted(text)),
        None => files.map(Gesture::Dropped),
    }
}

fn dropped(event: &Event) -> Option<Gesture> {
    if !carries_files(event) {
        return None;
    }
    event.prevent_default();
    if is_below_dialog() {
        return None;
    }
    let data = event.dyn_ref::<DragEvent>()?.data_transfer()?;
    data.files().map(Gesture::Dropped)
}

/// Whether files are dragged, not something of the page itself.
fn carries_files(event: &Event) -> bool {
    let data = event
        .dyn_ref::<DragEvent>()
        .and_then(DragEvent::data_transfer);
    data.is_some_and(|data| data.types().includes(&"Files".into(), 0))
}

/// Whether a dialog is open: what it was opened about must not change below it.
fn is_below_dialog() -> bool {
    let document = super::page::document();
    let open = document.and_then(|document| document.query_selector("dialog[open]").ok());
    open.flatten().is_some()
}

/// Whether an event belongs to an input of the plan.
fn is_in_plan(event: &Event) -> bool {
    let element = event.target().and_then(|at| at.dyn_into::<Element>().ok());
    let field = element.and_then(|element| element.closest(".field").ok());
    field.flatten().is_some()
}

/// Whether an event belongs to a text that is being edited.
fn is_in_text(event: &Event) -> bool {
    let Some(element) = event
        .target()
        .and_then(|t| t.dyn_into::<HtmlElement>().ok())
    else {
        return false;
    };
    if let Some(input) = element.dyn_ref::<HtmlInputElement>() {
        return !matches!(
            input.type_().as_str(),
            "checkbox" | "radio" | "button" | "file"
        );
    }
    element.tag_name() == "TEXTAREA" || element.is_content_editable()
}
