//! A hook that searches for fixes in a pool worker.

use std::rc::Rc;

use yew::prelude::*;

use crate::kit::{WorkerError, use_progressive_request};
use crate::report::fixes::Fixes;
use crate::requests::fixes::FindFixes;

/// The state of a search.
pub struct FixSearch {
    /// The fixes found so far.
    pub fixes: Option<Rc<Fixes>>,
    /// Whether the search has ended.
    pub is_done: bool,
}

impl FixSearch {
    /// The line that shows progress or a failure.
    pub fn status_line(&self) -> Html {
        let text = match (self.is_done, &self.fixes) {
            (true, Some(_)) => Html::default(),
            (true, None) => html! { <WorkerError /> },
            (false, Some(_)) => html! { "Calculating more options…" },
            (false, None) => html! { "Calculating…" },
        };
        html! { <p class="state caption" role="status">{ text }</p> }
    }
}

/// The fixes of the shown plan. Those of an earlier plan could contradict its status, so they are
/// never returned.
#[hook]
pub fn use_fixes() -> FixSearch {
    let request = use_progressive_request(FindFixes);
    FixSearch { fixes: request.value.filter(|_| !request.is_stale), is_done: !request.is_loading }
}
