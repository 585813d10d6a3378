//! Browser storage. Any access may fail, for example in a private window or on a full disk.
//!
//! [`crate::library`] defines how plans and fleets are stored.

use std::cell::{Cell, RefCell};

use js_sys::{Date, Math};
use wasm_bindgen::JsValue;
use wasm_bindgen_futures::{JsFuture, spawn_local};
use web_sys::Storage;

use crate::library::Library;
use crate::state::{Action, place};
use crate::versions::{KeyValueStore, SaveError, extract_plan_name};

/// The key of the column mappings that the user chose in earlier imports.
const COLUMNS_KEY: &str = "headroom.columns.v1";
/// The key of the import warnings of recent plans, in the format of [`crate::state::import_warnings`].
const WARNINGS_KEY: &str = "headroom.import-remarks.v1";

/// The key of the chosen color theme.
pub const THEME_KEY: &str = "headroom.theme";

/// The key that is set while the user hides names in links.
const HIDE_NAMES_KEY: &str = "headroom.hide-names.v3";

/// The key of the address of a hosted copy, for links from the single file.
const HOSTED_ADDRESS_KEY: &str = "headroom.hosted-address.v3";

/// The key that is set once the user lets the single file save plans.
const ALLOWED_KEY: &str = "headroom.local-file-may-save.v5";
/// The keys whose values reveal nothing about a cluster.
const PUBLIC_KEYS: [&str; 3] = [ALLOWED_KEY, HIDE_NAMES_KEY, THEME_KEY];

/// One of the browser's two stores.
#[derive(Clone, Copy)]
pub enum StorageArea {
    /// Shared by all tabs, and durable.
    Local,
    /// Private to a tab, until it is closed.
    Session,
}

impl StorageArea {
    fn storage(self) -> Option<Storage> {
        let window = web_sys::window()?;
        match self {
            StorageArea::Local => window.local_storage().ok()?,
            StorageArea::Session => window.session_storage().ok()?,
        }
    }
}

impl KeyValueStore for StorageArea {
    fn read(&self, key: &str) -> Option<String> {
        self.storage()?.get_item(key).ok()?
    }

    fn write(&self, key: &str, text: Option<&str>) -> bool {
        let is_private = matches!(self, StorageArea::Local) && !PUBLIC_KEYS.contains(&key);
        self.storage().is_some_and(|storage| match text {
            Some(_) if is_private && needs_permission() => false,
            Some(text) => storage.set_item(key, text).is_ok(),
            None => storage.remove_item(key).is_ok(),
        })
    }

    fn keys(&self) -> Vec<String> {
        let Some(storage) = self.storage() else {
            return Vec::new();
        };
        let count = storage.length().unwrap_or(0);
        let key = |index| storage.key(index).ok().flatten();
        (0..count).filter_map(key).collect()
    }
}

/// Reads a value from local storage.
pub fn read(key: &str) -> Option<String> {
    StorageArea::Local.read(key)
}

/// Writes a value to local storage, or removes it for `None`. Returns whether that succeeded.
pub fn write(key: &str, text: Option<&str>) -> bool {
    StorageArea::Local.write(key, text)
}

/// View state that survives a reload of its tab.
#[derive(Debug, Clone, Copy)]
pub enum SessionItem {
    /// The last inputs of each view.
    Inputs,
    /// The ID of the open plan.
    OpenPlan,
}

impl SessionItem {
    fn key(self) -> &'static str {
        match self {
            SessionItem::Inputs => "headroom.inputs.v2",
            SessionItem::OpenPlan => "headroom.open-plan.v3",
        }
    }
}

/// Reads an item from this tab's session storage.
pub fn read_session(item: SessionItem) -> Option<String> {
    StorageArea::Session.read(item.key())
}

/// Stores an item until the tab is closed, if there is space for it.
pub fn write_session(item: SessionItem, text: &str) {
    if !StorageArea::Session.write(item.key(), Some(text)) {
        // Remove the previous value, which is now stale.
        StorageArea::Session.write(item.key(), None);
    }
}

thread_local! {
    static LIBRARY: RefCell<Library<StorageArea>> = RefCell::new(open_library());
    /// The hosted address, which lasts for this visit even without storage.
    static HOSTED_ADDRESS: RefCell<Option<String>> = const { RefCell::new(None) };
    /// Whether the browser keeps its storage. `None` until this visit has asked it to.
    static IS_PERSISTENT: Cell<Option<bool>> = const { Cell::new(None) };
}

fn open_library() -> Library<StorageArea> {
    let mut library = Library::new(StorageArea::Local, place::id_from(random()).to_string());
    library.migrate(&StorageArea::Session, now());
    library
}

/// Gives access to the saved plans and fleets. The first call migrates older storage.
pub fn with_library<T>(access: impl FnOnce(&mut Library<StorageArea>) -> T) -> T {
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
pub fn flush() -> Result<(), SaveError> {
    if with_library(|library| library.unsaved_count()) > 0 {
        with_library(|library| library.flush(now()))?;
        request_persistence();
    }
    Ok(())
}

/// `name`, with a number appended if a saved plan has that name.
pub fn unused_name(name: &str) -> String {
    let saved = with_library(|library| library.single_plans());
    place::unused_name(
        name,
        &Vec::from_iter(saved.iter().filter_map(|(_, text)| extract_plan_name(text))),
    )
}

/// The action that makes a shared plan one of the user's own, under a name that no other has.
pub fn keep_copy() -> Action {
    Action::derive(|model| vec![Action::KeepCopy(unused_name(&model.plan().name))])
}

/// Asks the browser not to evict its storage, once in each visit that has saved work.
///
/// Safari and Chromium decide by how often the user comes, so a later visit may succeed.
pub fn request_persistence() {
    let Some(window) = web_sys::window().filter(|_| IS_PERSISTENT.get().is_none()) else {
        return;
    };
    IS_PERSISTENT.set(Some(false));
    // The API requires a secure context.
    if let Ok(promise) = window.navigator().storage().persist() {
        spawn_local(async move {
            IS_PERSISTENT.set(Some(JsFuture::from(promise).await == Ok(JsValue::TRUE)));
        });
    }
}

/// Whether the browser has denied that request, or not answered yet.
pub fn may_be_evicted() -> bool {
    IS_PERSISTENT.get() == Some(false)
}

/// Deletes everything except the theme. Returns whether all plans are gone.
pub fn discard_all() -> bool {
    for area in [StorageArea::Local, StorageArea::Session] {
        for key in area.keys() {
            if key.starts_with("headroom.") && key != THEME_KEY {
                area.write(&key, None);
            }
        }
    }
    LIBRARY.set(open_library());
    with_library(|library| library.list().is_empty() && library.list_versions().is_empty())
}

/// A time in the user's locale. It is empty for 0, which means unknown.
pub fn format_time(time: u64) -> String {
    if time == 0 {
        return String::new();
    }
    let date = Date::new(&JsValue::from_f64(time as f64));
    date.to_locale_string("default", &JsValue::UNDEFINED).into()
}

/// The stored import warnings.
pub fn import_warnings() -> String {
    read(WARNINGS_KEY).unwrap_or_default()
}

/// Stores the import warnings. If that fails, they last until the tab is closed.
pub fn save_import_warnings(text: &str) {
    write(WARNINGS_KEY, Some(text).filter(|text| *text != "[]"));
}

/// The column mappings that the user chose in earlier imports.
pub fn column_mappings() -> String {
    read(COLUMNS_KEY).unwrap_or_default()
}

/// Stores the column mappings for later imports.
pub fn save_column_mappings(text: &str) {
    // If this fails, the next import prompts for them again.
    write(COLUMNS_KEY, Some(text));
}

/// Whether the user last chose to share without names.
pub fn hides_names() -> bool {
    read(HIDE_NAMES_KEY).is_some()
}

/// Remembers the choice of [`hides_names`].
pub fn set_hides_names(hides_names: bool) {
    write(HIDE_NAMES_KEY, hides_names.then_some("yes"));
}

/// The address of the user's hosted copy. Empty if they have entered none.
pub fn hosted_address() -> String {
    HOSTED_ADDRESS
        .with_borrow(Clone::clone)
        .or_else(|| read(HOSTED_ADDRESS_KEY))
        .unwrap_or_default()
}

/// Remembers the value of [`hosted_address`].
pub fn set_hosted_address(address: &str) {
    HOSTED_ADDRESS.set(Some(address.to_owned()));
    write(HOSTED_ADDRESS_KEY, Some(address).filter(|address| !address.is_empty()));
}

/// Whether the browser gives this page any storage.
pub fn is_available() -> bool {
    StorageArea::Local.storage().is_some()
}

/// Whether the app runs from disk, where other local pages may share its storage, and must ask
/// before it saves.
pub fn needs_permission() -> bool {
    is_local_file() && is_available() && read(ALLOWED_KEY).is_none()
}

/// Records that the user lets the single file save plans.
pub fn grant_permission() {
    write(ALLOWED_KEY, Some("yes"));
}

/// Whether the app was opened from disk.
pub fn is_local_file() -> bool {
    let protocol = web_sys::window().and_then(|window| window.location().protocol().ok());
    protocol.is_some_and(|protocol| protocol == "file:")
}
