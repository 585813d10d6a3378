//! The cluster menu: open, save, update and create plans, and the app's own settings.

use std::rc::Rc;

use crate::browser::address;
use crate::browser::storage::with_library;
use headroom_model::model::Plan;
use js_sys::Array;
use wasm_bindgen::JsCast;
use web_sys::{FileList, HtmlDetailsElement, HtmlElement, HtmlInputElement, Node};
use yew::prelude::*;

use crate::browser::dom::{self, pick_files};
use crate::browser::storage::{keep_copy, may_be_evicted, needs_permission, unused_name};
use crate::browser::theme::Theme;
use crate::dialogs::exports::save;
use crate::kit::{Icon, sends, use_storage_changes};
use crate::library::LibraryEntry;
use crate::page::Opened;
use crate::state::{Action, ViewState};

/// Properties of [`PlanMenu`].
#[derive(Properties)]
pub struct PlanMenuProps {
    /// The label of the menu.
    pub name: AttrValue,
    /// The open plan, if the view shows a plan.
    pub plan: Option<Rc<Plan>>,
    pub view_state: ViewState,
    /// `(can_undo, can_redo)`.
    pub can_undo_redo: (bool, bool),
    pub dispatch: Callback<Action>,
    /// Opens a dialog.
    pub open: Callback<Opened>,
}

impl PartialEq for PlanMenuProps {
    /// Plans are immutable, so their addresses are compared.
    fn eq(&self, other: &PlanMenuProps) -> bool {
        self.plan.as_ref().map(Rc::as_ptr) == other.plan.as_ref().map(Rc::as_ptr)
            && (&self.name, &self.view_state, self.can_undo_redo)
                == (&other.name, &other.view_state, other.can_undo_redo)
    }
}

/// The dropdown menu, with a hidden file input for opening files.
#[component]
pub fn PlanMenu(props: &PlanMenuProps) -> Html {
    let menu = use_node_ref();
    let dispatch = &props.dispatch;
    let button = |content: Html, on_select: Callback<MouseEvent>| {
        let menu = menu.clone();
        let onclick = Callback::from(move |event| {
            close(&menu);
            on_select.emit(event);
        });
        html! { <li><button type="button" {onclick}>{ content }</button></li> }
    };
    let item = |text: &'static str, on_select| button(text.into(), on_select);
    let navigate_to =
        |view: &str| sends(dispatch, Action::Navigate(props.view_state.with_view(view)));
    let open_plan = |make_plan: Rc<dyn Fn() -> Plan>, description: &'static str| {
        dispatch.reform(move |_: MouseEvent| Action::open(make_plan(), description))
    };
    let plan_items = |plan: &Rc<Plan>| {
        // Only a saved plan can be updated, so one from a link is saved first.
        let (keep_copy, open_view) = (sends(dispatch, keep_copy()), navigate_to("compare"));
        let update = Callback::from(move |event: MouseEvent| {
            keep_copy.emit(event.clone());
            open_view.emit(event);
        });
        let original = plan.clone();
        let copy = move || Plan {
            name: unused_name(&format!("{} (copy)", original.name.trim())),
            ..Plan::clone(&original)
        };
        html! {
            <ul>
                { item("Save as a file", save(plan, "plan", dispatch)) }
                { item("Export…", sends(&props.open, Opened::Exports)) }
                { item("Update from a file…", update) }
                { item("Copy to a new plan", open_plan(Rc::new(copy), "a copy (the original stays in this browser)")) }
                { item("Rename or delete…", sends(&props.open, Opened::Versions)) }
            </ul>
        }
    };
    let saved = use_state(Vec::new);
    let has_single_file = use_state_eq(|| false);
    let warning = use_state_eq(|| None);
    let changes = use_storage_changes();
    {
        let (menu, saved) = (menu.clone(), saved.setter());
        use_effect_with(changes, move |_| {
            if menu.cast::<HtmlDetailsElement>().is_some_and(|menu| menu.open()) {
                saved.set(saved_clusters());
            }
        });
    }
    let ontoggle = {
        let (saved, has_single_file) = (saved.setter(), has_single_file.setter());
        let warning = warning.setter();
        Callback::from(move |event: Event| {
            if event.target_unchecked_into::<HtmlDetailsElement>().open() {
                saved.set(saved_clusters());
                has_single_file.set(dom::has_single_file());
                warning.set(storage_warning());
            }
        })
    };
    let saved_item = |entry: &LibraryEntry| {
        let fragment = entry.fragment();
        let content = html! { <><span>{ &entry.name }</span>{ " " }<small>{ entry.description() }</small></> };
        button(content, Callback::from(move |_| address::navigate(&fragment)))
    };
    let (can_undo, can_redo) = props.can_undo_redo;
    html! {
        <details class="menu" ref={menu.clone()} onfocusout={on_focus_out(&menu)} onkeydown={on_escape(&menu)} {ontoggle}>
            <summary><span>{ &props.name }</span>{ Icon::Dropdown.html() }</summary>
            <div>
                if !saved.is_empty() {
                    <ul class="saved-clusters" aria-label="Your clusters">{ for saved.iter().map(saved_item) }</ul>
                }
                <ul>
                    { item("Check another cluster…", navigate_to("new")) }
                    { item("Open a file…", Callback::from(|_| pick_files())) }
                    { item("Plans in this browser…", sends(&props.open, Opened::Versions)) }
                    { for warning.map(|text| item(text, sends(&props.open, Opened::Versions))) }
                    { item("Examples…", sends(&props.open, Opened::Examples)) }
                </ul>
                { for props.plan.as_ref().map(plan_items) }
                if can_undo || can_redo {
                    <ul class="phone-only">
                        { for can_undo.then(|| item("Undo", sends(dispatch, Action::Undo))) }
                        { for can_redo.then(|| item("Redo", sends(dispatch, Action::Redo))) }
                    </ul>
                }
                <ul>
                    <li><ThemeButton /></li>
                    { item("Help", sends(&props.open, Opened::Help)) }
                    if *has_single_file {
                        <li><a class="button" href="./headroom.html" download="headroom.html">{ "Download Headroom as one file" }</a></li>
                    }
                </ul>
            </div>
            <input type="file" multiple={true} hidden={true} onchange={on_picked(dispatch)} />
        </details>
    }
}

/// Cycles through the color themes.
#[component]
fn ThemeButton() -> Html {
    let theme = use_state(|| Theme::Auto);
    {
        // The prerendered page has no access to browser storage.
        let theme = theme.setter();
        use_effect_with((), move |()| theme.set(Theme::load()));
    }
    let onclick = {
        let theme = theme.clone();
        Callback::from(move |_: MouseEvent| {
            let next = theme.next();
            next.apply();
            theme.set(next);
        })
    };
    html! { <button type="button" {onclick}>{ format!("Theme: {}", theme.name()) }</button> }
}

/// Closes the menu and focuses its label, so that a dialog opened from the menu returns the focus
/// there.
fn close(menu: &NodeRef) {
    if let Some(menu) = menu.cast::<HtmlDetailsElement>() {
        menu.set_open(false);
        let summary = menu.query_selector("summary").ok().flatten();
        if let Some(summary) = summary.and_then(|s| s.dyn_into::<HtmlElement>().ok()) {
            let _ = summary.focus();
        }
    }
}

/// Opens the files as a new plan. Multiple files are imported as parts of one inventory.
pub fn open_files(files: &FileList, dispatch: &Callback<Action>) {
    let source_name = match files.get(0) {
        Some(file) if files.length() == 1 => format!("“{}”", file.name()),
        _ => "the files".to_owned(),
    };
    // Copy the files, because resetting the input empties its `FileList`.
    dispatch.emit(Action::Import(Array::from(files), source_name));
}

fn on_picked(dispatch: &Callback<Action>) -> Callback<Event> {
    let dispatch = dispatch.clone();
    Callback::from(move |event: Event| {
        let picker: HtmlInputElement = event.target_unchecked_into();
        if let Some(files) = picker.files() {
            open_files(&files, &dispatch);
        }
        // Reset the input, so that picking the same file again fires a change event.
        picker.set_value("");
    })
}

/// Closes the menu when the focus goes elsewhere.
fn on_focus_out(menu: &NodeRef) -> Callback<FocusEvent> {
    let menu = menu.clone();
    Callback::from(move |event: FocusEvent| {
        let focus_target =
            event.related_target().and_then(|focus_target| focus_target.dyn_into::<Node>().ok());
        if let (Some(menu), Some(focus_target)) = (menu.cast::<HtmlDetailsElement>(), focus_target)
            && !menu.contains(Some(&focus_target))
        {
            menu.set_open(false);
        }
    })
}

/// Closes the menu with the Escape key.
fn on_escape(menu: &NodeRef) -> Callback<KeyboardEvent> {
    let menu = menu.clone();
    Callback::from(move |event: KeyboardEvent| {
        if event.key() == "Escape" {
            close(&menu);
        }
    })
}

/// The entry that makes the user's work safer, if this browser does not keep it.
fn storage_warning() -> Option<&'static str> {
    let backup = may_be_evicted().then_some("Back up your plans as a file…");
    needs_permission().then_some("Save in this browser…").or(backup)
}

/// The most recently saved plans and fleets.
fn saved_clusters() -> Vec<LibraryEntry> {
    const MAX_LISTED: usize = 6;
    let mut entries = with_library(|library| library.list());
    entries.truncate(MAX_LISTED);
    entries
}
