//! DOM helpers for startup, the title, focus and printing.

use wasm_bindgen::JsCast;
use web_sys::{Document, Element, Event, HtmlElement, HtmlInputElement, KeyboardEvent};

/// The document.
pub fn document() -> Option<Document> {
    web_sys::window()?.document()
}

/// Marks the app as started, removes the loading placeholders, and returns the element to render
/// into.
pub fn activate_root() -> Option<Element> {
    let document = document()?;
    let root = document.document_element()?;
    let _ = root.set_attribute("data-started", "");
    let _ = root.remove_attribute("data-opening");
    for id in ["opening", "not-started"] {
        if let Some(element) = document.get_element_by_id(id) {
            element.remove();
        }
    }
    document.get_element_by_id("app")
}

/// Scrolls to the top of a newly opened view, and centers its tab in the tab bar.
pub fn reset_scroll() {
    let Some(document) = document() else {
        return;
    };
    let scroll_containers = [document.document_element(), document.get_element_by_id("answers")];
    scroll_containers.iter().flatten().for_each(|element| element.set_scroll_top(0));
    let tab = document.query_selector(".tabs [aria-current]").ok().flatten();
    let tab = tab.and_then(|tab| tab.dyn_into::<HtmlElement>().ok());
    if let Some((tab, tab_bar)) = tab.and_then(|tab| Some((tab.clone(), tab.parent_element()?))) {
        let middle = tab.offset_left() + tab.offset_width() / 2;
        tab_bar.set_scroll_left(middle - tab_bar.client_width() / 2);
    }
}

/// Gives the focus to the view, if the element that had it is gone.
pub fn recover_focus() {
    let active = document().and_then(|document| document.active_element());
    if active.is_none_or(|element| element.tag_name() == "BODY") {
        focus("answers");
    }
}

/// Sets the window title from the plan's name.
pub fn set_title(plan_name: &str) {
    if let Some(document) = document() {
        document.set_title(&match plan_name.trim() {
            "" => "Headroom: HA capacity planner".to_owned(),
            name => format!("{name} – Headroom"),
        });
    }
}

/// Focuses an element, and returns whether it exists.
///
/// Opens any `<details>` around it, and selects the text of an input so that typing replaces it.
pub fn focus(id: &str) -> bool {
    let element = document().and_then(|document| document.get_element_by_id(id));
    let Some(element) = element.and_then(|element| element.dyn_into::<HtmlElement>().ok()) else {
        return false;
    };
    let closed_ancestor = || element.closest("details:not([open])").ok().flatten();
    while let Some(details) = closed_ancestor() {
        let _ = details.set_attribute("open", "");
    }
    let _ = element.focus();
    if let Some(input) = element.dyn_ref::<HtmlInputElement>() {
        input.select();
    }
    true
}

/// Whether the site has `headroom.html`, which only the optimized build writes.
pub fn has_single_file() -> bool {
    let root = document().and_then(|document| document.document_element());
    root.is_some_and(|root| root.has_attribute("data-has-single-file"))
}

/// Scrolls an element into view.
pub fn scroll_to(id: &str) {
    if let Some(element) = document().and_then(|document| document.get_element_by_id(id)) {
        element.scroll_into_view();
    }
}

/// Opens the file chooser by clicking the file input in the plan menu.
pub fn pick_files() {
    let input = document().and_then(|document| document.query_selector(".menu input").ok());
    let input = input.flatten().and_then(|input| input.dyn_into().ok());
    input.iter().for_each(HtmlElement::click);
}

/// Moves the focus to the search of the host or VM table, or else to the first search. Returns
/// whether there is one.
pub fn focus_search() -> bool {
    let search = document().and_then(|document| {
        let find = |selector| document.query_selector(selector).ok().flatten();
        let input = find(".groups input[type=search]").or_else(|| find("main input[type=search]"));
        input?.dyn_into::<HtmlElement>().ok()
    });
    search.is_some_and(|search| search.focus().is_ok())
}

/// Moves the focus to an element that is about to appear.
pub fn focus_soon(id: String) {
    /// Half a second in total, at 25 ms per retry.
    const MAX_RETRIES: u32 = 20;
    focus_with_retries(id, 0, MAX_RETRIES);
}

/// Tries to focus the element after `delay_ms`, and retries while it does not exist.
fn focus_with_retries(id: String, delay_ms: u32, retries: u32) {
    let attempt = move || {
        if !focus(&id) && retries > 0 {
            focus_with_retries(id, 25, retries - 1);
        }
    };
    gloo_timers::callback::Timeout::new(delay_ms, attempt).forget();
}

/// Moves the focus with the arrow, Home and End keys inside the nearest `data-arrows` group, which
/// is a single tab stop.
pub fn on_arrow_key(event: &KeyboardEvent) {
    let target = event.target().and_then(|target| target.dyn_into::<Element>().ok());
    let Some(group) = target.and_then(|target| target.closest("[data-arrows]").ok().flatten())
    else {
        return;
    };
    let Ok(items) = group.query_selector_all("[tabindex]:not([disabled])") else {
        return;
    };
    let items = (0..items.length()).filter_map(|index| items.get(index)?.dyn_into().ok());
    let items: Vec<HtmlElement> = items.collect();
    let focused = document().and_then(|document| document.active_element());
    let index = items.iter().position(|item| Some(item.as_ref()) == focused.as_ref());
    let next_index = match (event.key().as_str(), index) {
        ("ArrowRight" | "ArrowDown", Some(index)) => index + 1,
        ("ArrowLeft" | "ArrowUp", Some(index)) => index.wrapping_sub(1),
        ("Home", _) => 0,
        ("End", _) => items.len() - 1,
        _ => return,
    };
    event.prevent_default();
    if let Some(item) = items.get(next_index) {
        let _ = item.focus();
    }
}

/// Opens the print dialog.
///
/// Dispatches `beforeprint` first, because `window.print()` does not wait for print-only content to
/// render.
pub fn print() {
    let event = web_sys::Event::new("beforeprint");
    if let (Some(window), Ok(event)) = (web_sys::window(), event) {
        let _ = window.dispatch_event(&event);
        let print = move || drop(window.print());
        gloo_timers::callback::Timeout::new(0, print).forget();
    }
}

/// The current date in the long format of the user's locale.
pub fn current_date() -> String {
    let date = js_sys::Date::new_0();
    let options = js_sys::Object::new();
    let _ = js_sys::Reflect::set(&options, &"dateStyle".into(), &"long".into());
    date.to_locale_date_string("default", &options).into()
}

/// Signals `main.js` to switch to the new version of the web app.
pub fn activate_new_version() {
    signal("take-version");
}

/// Signals `early-input.js` to repeat the input that arrived before the app listened.
pub fn request_early_input() {
    signal("app-listening");
}

/// Signals `restart-motion.js` that a board has been drawn.
pub fn show_restarts() {
    signal("board-drawn");
}

fn signal(name: &str) {
    let event = web_sys::Event::new(name);
    if let (Some(window), Ok(event)) = (web_sys::window(), event) {
        let _ = window.dispatch_event(&event);
    }
}

/// Whether the element with this ID has the focus.
pub fn has_focus(id: &str) -> bool {
    Caret::current().is_some_and(|caret| caret.id == id)
}

/// The focused element, and the selection in its text.
pub struct Caret {
    id: String,
    selection: Option<(u32, u32)>,
}

impl Caret {
    /// Where the user is typing.
    pub fn current() -> Option<Caret> {
        let element = document()?.active_element()?;
        let range = |input: &HtmlInputElement| {
            input.selection_start().ok()?.zip(input.selection_end().ok()?)
        };
        Some(Caret { id: element.id(), selection: element.dyn_ref().and_then(range) })
    }

    /// Lets the user go on typing in the element that has replaced the focused one.
    pub fn restore(self) -> Option<()> {
        let element: HtmlElement = document()?.get_element_by_id(&self.id)?.dyn_into().ok()?;
        element.focus().ok()?;
        let (start, end) = self.selection?;
        element.dyn_ref::<HtmlInputElement>()?.set_selection_range(start, end).ok()
    }
}

/// The value of the first input or dropdown that matches a CSS selector.
pub fn value_of(selector: &str) -> Option<String> {
    let element = document()?.query_selector(selector).ok()??;
    js_sys::Reflect::get(&element, &"value".into()).ok()?.as_string()
}

/// The number in an attribute of the event's target or of its closest ancestor that has it.
pub fn number_at(event: &Event, attribute: &str) -> Option<usize> {
    let target: Element = event.target()?.dyn_into().ok()?;
    target.closest(&format!("[{attribute}]")).ok()??.get_attribute(attribute)?.parse().ok()
}
