//! The Headroom web app. `bin/` has its two WebAssembly modules: one for the UI and its workers,
//! and one that reads inventories.
//!
//! Each module uses only those listed before it.
//!
//! | Module | Role |
//! |---|---|
//! | `shared` | Reference-counted values with cheap comparisons |
//! | `percent` | Percent-encoding of URL parameters |
//! | `example` | The example plans |
//! | `routes` | The sections, tabs and URL keys of the views |
//! | `report` | The text, tables and charts that workers return |
//! | `requests` | The requests that workers handle |
//! | `state` | The application state, which changes only through actions |
//! | `versions` | The earlier states of a saved plan |
//! | `tabs` | Merging edits from several tabs |
//! | `library` | Saved plans and fleets |
//! | `browser` | Wrappers for browser APIs, including workers |
//! | `kit` | Shared UI elements and hooks |
//! | `page` | The context that views and dialogs receive |
//! | `dialogs` | Modal dialogs |
//! | `plan` | The forms that edit a plan |
//! | `views` | The content of each route |
//! | `app` | The root component and its effects |

mod app;
mod browser;
mod dialogs;
mod example;
mod kit;
mod library;
mod page;
mod percent;
mod plan;
mod report;
mod requests;
mod routes;
mod shared;
pub mod state;
mod tabs;
mod versions;
mod views;

use std::cell::RefCell;

use js_sys::{Function, Uint8Array};
use wasm_bindgen::JsValue;

pub use app::{DeferredUi, UiLoader, deferred_ui};
pub use browser::worker::WorkerConfig;
pub use requests::{
    InventoryRequests, ModulePart, RequestSet, StartupRequests, UsualRequests, ViewRequests,
};

/// The key of the first invalid input in an address of the view `size` or `calculator`, as the forms read it.
/// The CLI's tests compare the interfaces with it.
#[cfg(not(target_arch = "wasm32"))]
pub fn invalid_input(view: &str, params: &[(String, String)]) -> Option<String> {
    use report::migration::{calculator::calculate, inputs::InputTexts};
    if view == "size" {
        return views::sizing::invalid_input(params);
    }
    let texts = InputTexts::from_params(params, headroom_model::model::PlatformId::ASSUMED);
    Some(calculate(&texts, None).err()?.first()?.0.clone())
}

/// Starts the UI.
pub fn start(config: WorkerConfig, load_ui: UiLoader) {
    browser::worker::configure(config);
    app::start(load_ui);
}

thread_local! {
    static CACHE: RefCell<requests::WorkerCache> = RefCell::default();
}

/// Handles an encoded request for an encoded plan, in a worker. `emit` receives partial responses.
/// Returns the final response, or `None` if the request cannot be decoded.
pub fn handle_request<Q: RequestSet>(
    request: &[u8],
    plan: Option<&[u8]>,
    emit: &Function,
) -> Option<Vec<u8>> {
    let mut emit = |partial: Vec<u8>| {
        // The call fails only if the UI has closed, so there is nowhere to report the error.
        let _ = emit.call1(&JsValue::NULL, &Uint8Array::from(partial.as_slice()));
    };
    CACHE.with_borrow_mut(|cache| requests::handle_encoded::<Q>(cache, request, plan, &mut emit))
}

/// Adds a file to the worker's input for the next request.
pub fn add_file(name: String, bytes: Vec<u8>) {
    CACHE.with_borrow_mut(|cache| cache.tables.add(name, bytes));
}

#[cfg(test)]
test_support::use_fast_allocator!();
