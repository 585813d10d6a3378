//! Runs the sizing of one option in the worker pool.

use std::cell::RefCell;
use std::rc::Rc;

use crate::kit::{Retry, WorkerError, placeholder};
use gloo_timers::callback::Timeout;
use yew::prelude::*;

use crate::browser::worker::{WorkerResponse, send_pooled};
use crate::report::sizing::SizingAnswer;
use crate::requests::open::OpenError;
use crate::requests::size::SizeCluster;

/// The debounce delay before a request starts. Canceling a running request terminates its worker,
/// which is too costly for each keystroke.
const DELAY_MS: u32 = 150;

/// A request with its result.
#[derive(PartialEq)]
pub struct FinishedJob {
    pub request: SizeCluster,
    pub outcome: Result<SizingAnswer, OpenError>,
}

/// A request, and the receiver of its result.
#[derive(Properties, PartialEq)]
pub struct JobProps {
    pub request: SizeCluster,
    pub on_result: Callback<FinishedJob>,
}

/// Runs a request and renders nothing. Changing or removing it cancels only this option's work.
#[component]
pub fn Job(props: &JobProps) -> Html {
    let on_result = props.on_result.clone();
    let retry = use_context::<Retry>();
    let has_failed = use_state_eq(|| false);
    let set_failed = has_failed.setter();
    use_effect_with((props.request.clone(), retry), move |(request, _)| {
        set_failed.set(false);
        let request = request.clone();
        let job = Rc::new(RefCell::new(None));
        let job_slot = job.clone();
        let timer = Timeout::new(DELAY_MS, move || {
            job_slot.replace(Some(send_pooled(request.clone(), None, move |response| {
                if let WorkerResponse::Final(outcome) = response {
                    set_failed.set(outcome.is_none());
                    on_result.emit(FinishedJob {
                        request: request.clone(),

                        outcome: outcome.unwrap_or_else(|| Err(OpenError::worker_failed())),
                    });
                }
            })));
        });
        move || drop((timer, job))
    });
    html! { if *has_failed { <p class="card job-error"><WorkerError /></p> } else { { placeholder() } } }
}
