//! Browser storage. Any access may fail, for example in a private window or on a full disk.
//!
//! All writes go through [`write`]. The retention rules for plans are in [`crate::versions`].

use std::cell::RefCell;

use headroom::model::Plan;
use js_sys::{Date, Math};
use wasm_bindgen::JsValue;
use wasm_bindgen_futures::{JsFuture, spawn_local};
use web_sys::Storage;

use crate::tabs::{self, Heard, Shared, Stored};
use crate::versions::{self, Keep, PLAN, Reason, Shelf, Unkept, WRITER, name_in};

/// What a person has said about the columns of lists.
const COLUMNS: &str = "headroom.columns.v1";
/// The import remarks of recent plans, in the format of [`crate::state::remarks`].
const REMARKS: &str = "headroom.import-remarks.v1";
/// Identifies the stored plan. It changes when another plan is opened, but not with an edit.
const PLAN_ID: &str = "headroom.plan-id.v2";
/// Whether the browser was asked not to drop what is stored.
const ASKED: &str = "headroom.asked-to-persist.v1";

fn local() -> Option<Storage> {
    web_sys::window()?.local_storage().ok().flatten()
}

/// Reads a text.
pub fn read(key: &str) -> Option<String> {
    local()?.get_item(key).ok().flatten()
}

/// Writes a text, or removes it; whether that worked.
pub fn write(key: &str, text: Option<&str>) -> bool {
    let Some(storage) = local() else {
        return false;
    };
    match text {
        Some(text) => storage.set_item(key, text).is_ok(),
        None => storage.remove_item(key).is_ok(),
    }
}

/// What is looked at beside the plan: there again when this tab loads the page again.
#[derive(Debug, Clone, Copy)]
pub enum InTab {
    /// The plan that is compared with.
    Compared,
    /// Clusters side by side, below a line that says what they came from.
    Clusters,
    /// The open cluster, the edited ones and the import remarks.
    ClusterFacts,
    /// The ID of the plan that this tab opened last.
    PlanId,
}

impl InTab {
    fn key(self) -> &'static str {
        match self {
            InTab::Compared => "headroom.compared.v1",
            InTab::Clusters => "headroom.clusters.v1",
            InTab::ClusterFacts => "headroom.cluster-facts.v1",
            InTab::PlanId => PLAN_ID,
        }
    }
}

fn of_tab() -> Option<Storage> {
    web_sys::window()?.session_storage().ok().flatten()
}

/// What this tab has kept.
pub fn in_tab(what: InTab) -> Option<String> {
    of_tab()?.get_item(what.key()).ok().flatten()
}

/// Keeps a text until the tab is closed. What there is no room for is opened again by hand.
pub fn keep_in_tab(what: InTab, text: &str) {
    if let Some(storage) = of_tab()
        && storage.set_item(what.key(), text).is_err()
    {
        // An earlier one would be wrong.
        let _ = storage.remove_item(what.key());
    }
}

/// The storage as a place for versions.
struct Local;

impl Shelf for Local {
    fn read(&self, key: &str) -> Option<String> {
        read(key)
    }

    fn write(&self, key: &str, text: Option<&str>) -> bool {
        write(key, text)
    }

    fn keys(&self) -> Vec<String> {
        let Some(storage) = local() else {
            return Vec::new();
        };
        let count = storage.length().unwrap_or(0);
        let key = |at| storage.key(at).ok().flatten();
        (0..count).filter_map(key).collect()
    }
}

thread_local! {
    static TAB: String = name_of_tab();
    static KEEP: RefCell<Keep<Local>> = RefCell::new(Keep::new(Local, TAB.with(String::clone)));
    static SHARED: RefCell<Shared> = RefCell::default();
}

/// A name that no other tab has.
fn name_of_tab() -> String {
    format!("{:08x}", (Math::random() * f64::from(u32::MAX)) as u32)
}

fn now() -> u64 {
    Date::now() as u64
}

/// The stored plan as a text, readable or not.
pub fn stored_text() -> Option<String> {
    read(PLAN)
}

/// The stored text was opened, or could not be.
pub fn has_read(text: String, is_readable: bool) {
    if is_readable {
        let writer = read(WRITER).unwrap_or_default();
        let changes = versions::changes_in(&text, &writer);
        SHARED.set(TAB.with(|tab| Shared::new(tab, &text, changes)));
    }
    KEEP.with_borrow_mut(|keep| keep.has_read(text, is_readable));
}

/// Stores the plan, which is this document. `is_another`: another one was opened since.
pub fn keep_plan(plan: &Plan, document: &str, is_another: bool) -> Result<(), Unkept> {
    if is_another {
        // Other tabs read the ID when the plan changes, so it is written first.
        let id = TAB.with(|tab| format!("{tab}-{}", now()));
        if write(PLAN_ID, Some(&id)) {
            keep_in_tab(InTab::PlanId, &id);
        }
    }
    let changes = SHARED.with_borrow_mut(|shared| shared.note(plan, now()));
    KEEP.with_borrow_mut(|keep| keep.replace(document, &changes, is_another, now()))?;
    ask_to_persist();
    Ok(())
}

/// Marks the plan that was just stored as an unedited cluster of the fleet.
pub fn mark_only_viewed() {
    KEEP.with_borrow_mut(Keep::mark_only_viewed);
}

/// Whether another tab has opened a plan since this tab did.
pub fn is_replaced_by_other_tab() -> bool {
    read(PLAN_ID) != in_tab(InTab::PlanId)
}

/// Browsers may drop what a page has stored when the disk is full, unless they were asked not to. Some
/// of them ask the user, so it is done once, and not before there is something to lose.
fn ask_to_persist() {
    let Some(window) = web_sys::window() else {
        return;
    };
    if read(ASKED).is_none() && write(ASKED, Some("yes")) {
        // Without a secure connection there is nothing to ask.
        if let Ok(promise) = window.navigator().storage().persist() {
            spawn_local(async move {
                // Either way there is nothing more to be done.
                let _ = JsFuture::from(promise).await;
            });
        }
    }
}

/// Every stored plan as a text, readable or not: the present one first.
pub fn all() -> Vec<String> {
    KEEP.with_borrow(Keep::all)
}

/// Deletes all plans; whether none is left.
pub fn discard_all() -> bool {
    write(COLUMNS, None);
    write(REMARKS, None);
    write(PLAN_ID, None);
    for what in [
        InTab::Compared,
        InTab::Clusters,
        InTab::ClusterFacts,
        InTab::PlanId,
    ] {
        of_tab().map(|storage| storage.remove_item(what.key()));
    }
    KEEP.with_borrow_mut(Keep::discard_all)
}

/// Keeps a document beside the plan until somebody deletes it.
pub fn shelve(document: &str) -> Result<(), Unkept> {
    KEEP.with_borrow(|keep| keep.shelve(document, now()))
}

/// Another tab has stored a plan: what becomes of it and of that of this tab?
pub fn hear(mine: Option<&Plan>, theirs: &Stored) -> Result<Heard, Unkept> {
    let hear = |keep: &mut Keep<Local>| {
        SHARED.with_borrow_mut(|shared| tabs::hear(keep, shared, mine, theirs, now()))
    };
    KEEP.with_borrow_mut(hear)
}

/// A text that is stored beside the plan that this tab works on.
#[derive(Debug, Clone, PartialEq)]
pub struct Listed {
    /// Where it is; `None`: where a later plan will be.
    pub key: Option<String>,
    /// When it became a version, as people write it there; empty: nobody knows.
    pub time: String,
    /// Why it is there.
    pub reason: &'static str,
    /// The name of the plan.
    pub name: String,
    /// The text, readable or not.
    pub text: String,
}

/// What else is stored than the plan that this tab works on, newest first.
pub fn listed() -> Vec<Listed> {
    KEEP.with_borrow(|keep| {
        let stored = keep.stored().filter(|text| !keep.is_known(text));
        let stored = stored.map(|text| Listed {
            key: None,
            time: String::new(),
            reason: "saved, but not open in this tab",
            name: called(&text, true),
            text,
        });
        let versions = keep.versions().into_iter().filter_map(|version| {
            let text = keep.text(&version.key)?;
            Some(Listed {
                name: called(&text, version.reason != Reason::Unread),
                text,
                key: Some(version.key),
                time: in_words(version.time),
                reason: version.reason.words(),
            })
        });
        stored.into_iter().chain(versions).collect()
    })
}

/// What a stored text is called.
fn called(text: &str, is_readable: bool) -> String {
    match name_in(text) {
        Some(name) if is_readable => name,
        None if is_readable => "Untitled plan".to_owned(),
        _ => "Damaged plan".to_owned(),
    }
}

fn in_words(time: u64) -> String {
    if time == 0 {
        return String::new();
    }
    let date = Date::new(&JsValue::from_f64(time as f64));
    date.to_locale_string("default", &JsValue::UNDEFINED).into()
}

/// The stored import remarks.
pub fn remarks() -> String {
    read(REMARKS).unwrap_or_default()
}

/// Stores the import remarks. If that fails, they last until the tab is closed.
pub fn keep_remarks(text: &str) {
    write(REMARKS, Some(text).filter(|text| *text != "[]"));
}

/// Deletes a version.
pub fn discard(key: &str) -> bool {
    KEEP.with_borrow(|keep| keep.discard(key))
}

/// What a person has said about the columns of lists.
pub fn columns() -> String {
    read(COLUMNS).unwrap_or_default()
}

/// Remembers what a person has said about the columns of lists.
pub fn keep_columns(text: &str) {
    // A browser that keeps nothing asks again.
    write(COLUMNS, Some(text));
}
