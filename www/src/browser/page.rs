//! DOM helpers for startup, the title, focus and printing.

use wasm_bindgen::JsCast;
use web_sys::{Document, Element, HtmlElement, HtmlInputElement, KeyboardEvent};

/// The document.
pub fn document() -> Option<Document> {
    web_sys::window()?.document()
}

/// Where the app is drawn. From now on the page answers: what stood in for it goes.
pub fn begin() -> Option<Element> {
    let document = document()?;
    let root = document.document_element()?;
    let _ = root.set_attribute("data-started", "");
    let _ = root.remove_attribute("data-opening");
    for id in ["opening", "not-started"] {
        if let Some(element) = document.get_element_by_id(id) {
            element.remove();
        }
    }
    let app = document.get_element_by_id("app")?;
    let _ = app.remove_attribute("inert");
    Some(app)
}

/// Scrolls to the top of a view that was just opened, and its tab into sight.
pub fn show_view() {
    let Some(document) = document() else {
        return;
    };
    let scrolled = [
        document.document_element(),
        document.get_element_by_id("answers"),
    ];
    scrolled
        .iter()
        .flatten()
        .for_each(|element| element.set_scroll_top(0));
    let tab = document
        .query_selector(".tabs [aria-current]")
        .ok()
        .flatten();
    let tab = tab.and_then(|tab| tab.dyn_into::<HtmlElement>().ok());
    if let Some((tab, list)) = tab.and_then(|tab| Some((tab.clone(), tab.parent_element()?))) {
        let middle = tab.offset_left() + tab.offset_width() / 2;
        list.set_scroll_left(middle - list.client_width() / 2);
    }
}

/// The title of the window.
pub fn set_title(plan: &str) {
    if let Some(document) = document() {
        document.set_title(&match plan.trim() {
            "" => "Headroom: HA capacity planner".to_owned(),
            name => format!("{name} – Headroom"),
        });
    }
}

/// Moves the focus to an element, in details too; what stands in an input is selected, so that typing
/// replaces it. Whether there is such an element.
pub fn focus(id: &str) -> bool {
    let element = document().and_then(|document| document.get_element_by_id(id));
    let Some(element) = element.and_then(|element| element.dyn_into::<HtmlElement>().ok()) else {
        return false;
    };
    let closed = || element.closest("details:not([open])").ok().flatten();
    while let Some(details) = closed() {
        let _ = details.set_attribute("open", "");
    }
    let _ = element.focus();
    if let Some(input) = element.dyn_ref::<HtmlInputElement>() {
        input.select();
    }
    true
}

/// Asks for files to be opened: the menu of plans has the input for them.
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
        let found = find(".groups input[type=search]").or_else(|| find("main input[type=search]"));
        found?.dyn_into::<HtmlElement>().ok()
    });
    search.is_some_and(|search| search.focus().is_ok())
}

/// Moves the focus to an element that is about to appear.
pub fn focus_soon(id: String) {
    /// Half a second.
    const TRIES: u32 = 20;
    focus_after(id, 0, TRIES);
}

/// Looks for the element a number of times, with a pause in milliseconds before each.
fn focus_after(id: String, pause: u32, tries: u32) {
    let look = move || {
        if !focus(&id) && tries > 0 {
            focus_after(id, 25, tries - 1);
        }
    };
    gloo_timers::callback::Timeout::new(pause, look).forget();
}

/// Arrow keys lead from one to the next of the elements around the one that has the focus: all of
/// them are one stop of the Tab key.
pub fn follow_arrows(event: &KeyboardEvent) {
    let around = event.target().and_then(|at| at.dyn_into::<Element>().ok());
    let Some(group) = around.and_then(|at| at.closest("[data-arrows]").ok().flatten()) else {
        return;
    };
    let Ok(stops) = group.query_selector_all("[tabindex]:not([disabled])") else {
        return;
    };
    let stops = (0..stops.length()).filter_map(|at| stops.get(at)?.dyn_into().ok());
    let stops: Vec<HtmlElement> = stops.collect();
    let here = document().and_then(|document| document.active_element());
    let at = stops
        .iter()
        .position(|stop| Some(stop.as_ref()) == here.as_ref());
    let to = match (event.key().as_str(), at) {
        ("ArrowRight" | "ArrowDown", Some(at)) => at + 1,
        ("ArrowLeft" | "ArrowUp", Some(at)) => at.wrapping_sub(1),
        ("Home", _) => 0,
        ("End", _) => stops.len() - 1,
        _ => return,
    };
    event.prevent_default();
    if let Some(stop) = stops.get(to) {
        let _ = stop.focus();
    }
}

/// Prints the page, with what is drawn for paper only: a browser that is told to print by a script does not wait for
/// it, so it is asked for first.
pub fn print() {
    let event = web_sys::Event::new("beforeprint");
    if let (Some(window), Ok(event)) = (web_sys::window(), event) {
        let _ = window.dispatch_event(&event);
        let print = move || drop(window.print());
        gloo_timers::callback::Timeout::new(0, print).forget();
    }
}

/// The day, as people write it there.
pub fn today() -> String {
    let date = js_sys::Date::new_0();
    let options = js_sys::Object::new();
    let _ = js_sys::Reflect::set(&options, &"dateStyle".into(), &"long".into());
    date.to_locale_date_string("default", &options).into()
}

/// Has the new version of the page take the place of this one: see `main.js`.
pub fn take_new_version() {
    let event = web_sys::Event::new("take-version");
    if let (Some(window), Ok(event)) = (web_sys::window(), event) {
        let _ = window.dispatch_event(&event);
    }
}
