//! Entry points for `inventory.js`, the worker that reads inventories.

use headroom_www::InventoryRequests;
use js_sys::Function;
use wasm_bindgen::prelude::wasm_bindgen;

/// Adds an inventory file for the next request.
#[wasm_bindgen(js_name = addFile)]
pub fn add_file(name: String, bytes: Vec<u8>) {
    headroom_www::add_file(name, bytes);
}

/// Handles an encoded request about the added files, and calls `emit` with its progress.
#[wasm_bindgen]
pub fn answer(request: &[u8], plan: Option<Vec<u8>>, emit: &Function) -> Option<Vec<u8>> {
    headroom_www::handle_request::<InventoryRequests>(request, plan.as_deref(), emit)
}

fn main() {}
