//! Window-level events: URL changes, keys, dropped files and pasted text.

use std::cell::RefCell;

use gloo_events::{EventListener, EventListenerOptions};
use wasm_bindgen::JsCast;
use web_sys::{
    ClipboardEvent, DragEvent, Element, Event, EventTarget, FileList, HtmlElement,
    HtmlInputElement, KeyboardEvent, StorageEvent,
};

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
    /// Another tab has stored this plan.
    Stored(Stored),
    /// The page is about to go out of sight.
    Leaving,
    /// The page is about to be closed: preventing the default asks the user first.
    Closing(Event),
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
    // Who writes a plan says so first.
    thread_local!(static WRITTEN: RefCell<String> = RefCell::default());
    let event: &StorageEvent = event.dyn_ref()?;
    let text = event.new_value()?;
    match event.key()?.as_str() {
        WRITER => {
            WRITTEN.replace(text);
            None
        }
        PLAN => Some(Gesture::Stored(Stored {
            text,
            writer: WRITTEN.with_borrow(String::clone),
        })),
        _ => None,
    }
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
