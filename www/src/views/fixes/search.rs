//! The hook that has a pool worker search for fixes.

use std::rc::Rc;

use yew::prelude::*;

use crate::ask::fixes::FindFixes;
use crate::kit::{FAILURE, use_progressive_request};
use crate::report::fixes::Fixes;

/// The state of a search.
pub struct Search {
    /// The fixes found so far.
    pub fixes: Option<Rc<Fixes>>,
    /// Whether the search has ended.
    pub is_done: bool,
}

impl Search {
    /// The line that shows progress or a failure.
    pub fn state(&self) -> Html {
        let text = match (self.is_done, &self.fixes) {
            (true, Some(_)) => "",
            (true, None) => FAILURE,
            (false, Some(_)) => "Calculating more options…",
            (false, None) => "Calculating…",
        };
        html! { <p class="state caption" role="status">{ text }</p> }
    }
}

/// The fixes of the shown plan. Those of an earlier plan could contradict its status, so they are
/// never returned.
#[hook]
pub fn use_fixes() -> Search {
    let request = use_progressive_request(FindFixes);
    Search {
        fixes: request.value.filter(|_| !request.is_stale),
        is_done: !request.is_working,
    }
}
