//! The Headroom web app. `bin/` has its two WebAssembly modules: one for the UI and its workers,
//! and one that reads inventories.
//!
//! [`state`] changes only through actions. Workers assess plans ([`ask`]) and return text, tables
//! and charts ([`report`]). The UI consists of the root ([`app`]), the [`views`], the [`plan`] form
//! and the [`dialogs`], which share a [`page`] context and the elements in [`kit`]. [`browser`]
//! wraps the browser APIs, [`library`] stores plans and fleets, [`versions`] retains their earlier
//! states, and [`tabs`] merges edits from several tabs.

mod app;
mod ask;
mod browser;
mod dialogs;
mod kit;
mod library;
mod page;
mod plan;
mod report;
pub mod state;
mod tabs;
mod versions;
mod views;

use std::cell::RefCell;

use js_sys::{Function, Uint8Array};
use wasm_bindgen::JsValue;

#[cfg(not(target_arch = "wasm32"))]
pub use app::first_view;
pub use ask::{Inventories, Part, Questions, Usual, Verdicts, Views};
pub use browser::worker::Modules;

/// Starts the page.
pub fn start(modules: Modules) {
    browser::worker::use_modules(modules);
    app::start();
}

thread_local! {
    static DESK: RefCell<ask::WorkerCache> = RefCell::default();
}

/// In a worker: answers a question about a plan, both in bytes. `tell` is called with what is known
/// before the end.
pub fn answer<Q: Questions>(
    question: &[u8],
    about: Option<&[u8]>,
    tell: &Function,
) -> Option<Vec<u8>> {
    let mut tell = |part: Vec<u8>| {
        // The page has gone: nobody is there to be told.
        let _ = tell.call1(&JsValue::NULL, &Uint8Array::from(part.as_slice()));
    };
    DESK.with_borrow_mut(|desk| ask::answer::<Q>(desk, question, about, &mut tell))
}

/// In a worker: adds a file to those that the next question is about.
pub fn add_file(name: String, bytes: Vec<u8>) {
    DESK.with_borrow_mut(|desk| desk.tables.add(name, bytes));
}
