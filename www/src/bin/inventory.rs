//! Entry points for `inventory.js`, the worker that reads inventories.

use headroom_www::InventoryRequests;
use js_sys::Function;
use wasm_bindgen::prelude::wasm_bindgen;

/// Adds a file to those that the next question is about.
#[wasm_bindgen(js_name = addFile)]
pub fn add_file(name: String, bytes: Vec<u8>) {
    headroom_www::add_file(name, bytes);
}

/// Answers a question about the files, in bytes. `tell` is called with how far reading is.
#[wasm_bindgen]
pub fn answer(question: &[u8], about: Option<Vec<u8>>, tell: &Function) -> Option<Vec<u8>> {
    headroom_www::answer::<InventoryRequests>(question, about.as_deref(), tell)
}

fn main() {}
