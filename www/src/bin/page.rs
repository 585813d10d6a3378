//! Entry points for `main.js` and `worker.js`.
//!
//! The build splits the module at the marked functions. Code that only they reach becomes a part,
//! which `parts.js` loads on the first call.

use headroom_www::{ModulePart, StartupRequests, WorkerConfig};
use js_sys::Function;
use wasm_bindgen::JsValue;
use wasm_bindgen::prelude::wasm_bindgen;

/// Starts the page. Its workers begin with the script at `worker_url`, and get this compiled `module`;
/// `inventory_url` is the script of the workers that read inventories, and `answer` the function below.
#[wasm_bindgen(js_name = startPage)]
pub fn start_page(module: JsValue, worker_url: String, inventory_url: String, answer: Function) {
    headroom_www::start(WorkerConfig {
        module,
        worker_url,
        inventory_url,
        handler: answer,
    });
}

/// In a worker: answers a question about a plan, both in bytes; nothing if the part for it does not arrive.
/// `tell` is called with what is known before the end.
#[wasm_bindgen]
pub async fn answer(question: Vec<u8>, about: Option<Vec<u8>>, tell: Function) -> Option<Vec<u8>> {
    let plan = about.as_deref();
    match ModulePart::for_request(&question)? {
        ModulePart::First => headroom_www::answer::<StartupRequests>(&question, plan, &tell),
        ModulePart::Usual => parts::usual(&question, plan, &tell).await.ok()?,
        ModulePart::Views => parts::for_views(&question, plan, &tell).await.ok()?,
    }
}

/// The split points. The macro makes each function async, and it fails if its part cannot be
/// loaded.
#[cfg(not(feature = "unsplit"))]
mod parts {
    use headroom_www::{UsualRequests, ViewRequests};
    use js_sys::Function;
    use wasm_split_helpers::{SplitLoaderError, wasm_split};

    type Answer = Result<Option<Vec<u8>>, SplitLoaderError>;

    #[wasm_split(usual, fallible)]
    pub fn usual(request: &[u8], plan: Option<&[u8]>, emit: &Function) -> Answer {
        Ok(headroom_www::answer::<UsualRequests>(request, plan, emit))
    }

    #[wasm_split(views, fallible)]
    pub fn for_views(request: &[u8], plan: Option<&[u8]>, emit: &Function) -> Answer {
        Ok(headroom_www::answer::<ViewRequests>(request, plan, emit))
    }
}

/// The same entry points for a build that is not split.
#[cfg(feature = "unsplit")]
mod parts {
    use std::convert::Infallible;

    use headroom_www::{UsualRequests, ViewRequests};
    use js_sys::Function;

    type Answer = Result<Option<Vec<u8>>, Infallible>;

    pub async fn usual(request: &[u8], plan: Option<&[u8]>, emit: &Function) -> Answer {
        Ok(headroom_www::answer::<UsualRequests>(request, plan, emit))
    }

    pub async fn for_views(request: &[u8], plan: Option<&[u8]>, emit: &Function) -> Answer {
        Ok(headroom_www::answer::<ViewRequests>(request, plan, emit))
    }
}

fn main() {}
