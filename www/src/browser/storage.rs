//! Browser storage. Any access may fail, for example in a private window or on a full disk.
//!
//! [`crate::library`] defines how plans and fleets are stored.

use std::cell::RefCell;

use js_sys::{Date, Math};
use wasm_bindgen::JsValue;
use wasm_bindgen_futures::{JsFuture, spawn_local};
use web_sys::Storage;

use crate::library::Library;
use crate::state::place;
use crate::versions::{Shelf, Unkept};

/// What a person has said about the columns of lists.
const COLUMNS: &str = "headroom.columns.v1";
/// The import remarks of recent plans, in the format of [`crate::state::remarks`].
const REMARKS: &str = "headroom.import-remarks.v1";
/// Whether the browser was asked not to drop what is stored.
const ASKED: &str = "headroom.asked-to-persist.v1";

/// One of the browser's two stores.
#[derive(Clone, Copy)]
pub enum Area {
    /// Shared by all tabs, and durable.
    Local,
    /// Private to a tab, until it is closed.
    Session,
}

impl Area {
    fn storage(self) -> Option<Storage> {
        let window = web_sys::window()?;
        match self {
            Area::Local => window.local_storage().ok()?,
            Area::Session => window.session_storage().ok()?,
        }
    }
}

impl Shelf for Area {
    fn read(&self, key: &str) -> Option<String> {
        self.storage()?.get_item(key).ok()?
    }

    fn write(&self, key: &str, text: Option<&str>) -> bool {
        self.storage().is_some_and(|storage| match text {
            Some(text) => storage.set_item(key, text).is_ok(),
            None => storage.remove_item(key).is_ok(),
        })
    }

    fn keys(&self) -> Vec<String> {
        let Some(storage) = self.storage() else {
            return Vec::new();
        };
        let count = storage.length().unwrap_or(0);
        let key = |at| storage.key(at).ok().flatten();
        (0..count).filter_map(key).collect()
    }
}

/// Reads a text.
pub fn read(key: &str) -> Option<String> {
    Area::Local.read(key)
}

/// Writes a text, or removes it; whether that worked.
pub fn write(key: &str, text: Option<&str>) -> bool {
    Area::Local.write(key, text)
}

/// View state that survives a reload of its tab.
#[derive(Debug, Clone, Copy)]
pub enum InTab {
    /// The plan that is compared with.
    Compared,
    /// The last inputs of each view.
    Inputs,
}

impl InTab {
    fn key(self) -> &'static str {
        match self {
            InTab::Compared => "headroom.compared.v1",
            InTab::Inputs => "headroom.inputs.v2",
        }
    }
}

/// What this tab has kept.
pub fn in_tab(what: InTab) -> Option<String> {
    Area::Session.read(what.key())
}

/// Keeps a text until the tab is closed, if there is space for it.
pub fn keep_in_tab(what: InTab, text: &str) {
    if !Area::Session.write(what.key(), Some(text)) {
        // An earlier one would be wrong.
        Area::Session.write(what.key(), None);
    }
}

thread_local! {
    static LIBRARY: RefCell<Library<Area>> = RefCell::new(open_library());
}

fn open_library() -> Library<Area> {
    let mut library = Library::new(Area::Local, place::id_from(random()).to_string());
    library.migrate(&Area::Session, now());
    library
}

/// Gives access to the saved plans and fleets. The first call migrates older storage.
pub fn library<T>(access: impl FnOnce(&mut Library<Area>) -> T) -> T {
    LIBRARY.with_borrow_mut(access)
}

/// A random number for IDs.
pub fn random() -> u64 {
    (Math::random() * (1_u64 << 48) as f64) as u64
}

/// The time in ms since 1970.
pub fn now() -> u64 {
    Date::now() as u64
}

/// Writes everything that is staged in the library.
pub fn flush() -> Result<(), Unkept> {
    if library(|library| library.unsaved_count()) > 0 {
        library(|library| library.flush(now()))?;
        ask_to_persist();
    }
    Ok(())
}

/// `name`, with a number appended if a saved plan has that name.
pub fn unused_name(name: &str) -> String {
    let saved = library(|library| library.list()).into_iter();
    place::unused_name(name, &Vec::from_iter(saved.map(|one| one.name)))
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

/// Deletes everything except the browser's own settings, and returns whether no plan is left.
pub fn discard_all() -> bool {
    for area in [Area::Local, Area::Session] {
        for key in area.keys() {
            if key.starts_with("headroom.") && ![ASKED, "headroom.theme"].contains(&key.as_str()) {
                area.write(&key, None);
            }
        }
    }
    LIBRARY.set(open_library());
    library(|library| library.list().is_empty())
}

/// A time in the user's locale. It is empty for 0, which means unknown.
pub fn format_time(time: u64) -> String {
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

/// What a person has said about the columns of lists.
pub fn columns() -> String {
    read(COLUMNS).unwrap_or_default()
}

/// Remembers what a person has said about the columns of lists.
pub fn keep_columns(text: &str) {
    // A browser that keeps nothing asks again.
    write(COLUMNS, Some(text));
}
