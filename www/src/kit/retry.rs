//! The error of a failed worker, with the button that repeats its calculations.

use yew::prelude::*;

/// A context that changes with each retry. Requests depend on it, so they are sent again.
#[derive(Clone, PartialEq)]
pub struct Retry {
    pub count: u32,
    pub on_retry: Callback<MouseEvent>,
}

/// Shown instead of a result.
#[component]
pub fn WorkerError() -> Html {
    let onclick = use_context::<Retry>().map(|retry| retry.on_retry);
    html! {
        <span class="worker-error error" role="alert">
            { "This could not be loaded or calculated. " }
            <button type="button" class="no-print" {onclick}>{ "Try again" }</button>
        </span>
    }
}
