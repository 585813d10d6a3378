//! A hook that runs a worker request for the shown plan, and the line that reports its progress.

use std::rc::Rc;

use yew::prelude::*;

use super::{Retry, WorkerError};
use crate::browser::worker::{WorkerResponse, send_pooled};
use crate::requests::WorkerRequest;
use crate::shared::ShownPlan;

/// The latest result of a request.
pub struct RequestState<T> {
    /// The result. After an edit, the previous one stays until the new one is complete.
    pub value: Option<Rc<T>>,
    /// The plan that the result is about.
    pub plan: Option<ShownPlan>,
    /// Whether the result for the shown plan is still incomplete.
    pub is_loading: bool,
    /// Whether the result is about an earlier plan or request.
    pub is_stale: bool,
    /// Whether no complete result has arrived yet.
    pub is_first_load: bool,
}

impl<T> RequestState<T> {
    /// The progress or the failure; empty once there is a result.
    pub fn progress(&self) -> Html {
        match (self.is_loading, &self.value) {
            (true, _) => html! { "Calculating…" },
            (false, None) => html! { <WorkerError /> },
            (false, Some(_)) => Html::default(),
        }
    }

    /// The progress as a status line.
    pub fn status_line(&self) -> Html {
        html! { <p class="state soft" role="status">{ self.progress() }</p> }
    }

    /// The CSS classes that dim a stale result, and that hide the content below until the first
    /// result arrives.
    pub fn classes(&self) -> Classes {
        classes!(self.is_stale.then_some("is-stale"), self.is_first_load.then_some("is-awaited"))
    }
}

/// The latest response from a worker.
struct Received<Q: WorkerRequest> {
    /// The request and the plan that the response belongs to.
    key: (Q, Option<ShownPlan>, Option<Retry>),
    value: Option<Rc<Q::Response>>,
    is_complete: bool,
}

/// Runs a request in a pool worker, and again whenever the request or the plan changes.
#[hook]
pub fn use_request<Q>(request: Q) -> RequestState<Q::Response>
where
    Q: WorkerRequest + Clone + PartialEq,
{
    use_results(request, false)
}

/// Like [`use_request`], but the first partial result already replaces that of an earlier request.
#[hook]
pub fn use_progressive_request<Q>(request: Q) -> RequestState<Q::Response>
where
    Q: WorkerRequest + Clone + PartialEq,
{
    use_results(request, true)
}

#[hook]
fn use_results<Q>(request: Q, is_progressive: bool) -> RequestState<Q::Response>
where
    Q: WorkerRequest + Clone + PartialEq,
{
    let key = (request, use_context::<ShownPlan>(), use_context::<Retry>());
    let received = use_state(|| None::<Received<Q>>);
    let has_result = received.as_ref().is_some_and(|last| last.is_complete);
    let set_received = received.setter();
    use_effect_with(key.clone(), move |key| {
        let sent_key = key.clone();
        let on_response = move |response| {
            let (value, is_complete) = match response {
                // Keep the complete result, because a partial one would shift the content below it.
                WorkerResponse::Partial(_) if has_result && !is_progressive => return,
                WorkerResponse::Partial(partial) => (Some(partial), false),
                WorkerResponse::Final(result) => (result, true),
            };
            set_received.set(Some(Received {
                key: sent_key.clone(),
                value: value.map(Rc::new),
                is_complete,
            }));
        };
        let plan = key.1.as_ref().map(|plan| &plan.0);
        let job = send_pooled(key.0.clone(), plan, on_response);
        move || drop(job)
    });
    let last = received.as_ref();
    let is_stale = last.is_some_and(|last| last.key != key);
    RequestState {
        value: last.and_then(|last| last.value.clone()),
        plan: last.and_then(|last| last.key.1.clone()),
        is_loading: is_stale || !has_result,
        is_stale,
        is_first_load: !has_result,
    }
}
