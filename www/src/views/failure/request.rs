//! A hook that keeps the reply to a worker request up to date.

use std::cell::Cell;
use std::rc::Rc;

use crate::kit::{Retry, placeholder};
use headroom_assess::assess::checks::Summary;
use headroom_text::report::blocks::Table;
use yew::prelude::*;

use crate::browser::worker::{self, WorkerResponse, send_pooled};
use crate::kit::WorkerError;
use crate::report::ReportAnswers;
use crate::requests::{MainModule, Routed, WorkerRequest};
use crate::shared::{Shared, ShownPlan};

/// The results that a longer search can change while the plan stays the same. [`use_reply`] repeats
/// its request when they change.
#[derive(Clone, PartialEq)]
pub struct Revision(Summary, Shared<Table>);

impl Revision {
    /// The revision of these results.
    pub fn new(answers: &ReportAnswers) -> Revision {
        Revision(answers.verdict.summary.clone(), answers.hosts.clone())
    }
}

/// The latest reply, which stays available while a newer request runs.
pub struct Reply<T> {
    pub value: Option<Shared<T>>,
    is_wanted: bool,
    pub is_working: bool,
    /// Whether the value is about an earlier plan.
    pub is_outdated: bool,
}

impl<T> Reply<T> {
    /// Renders the progress or the error. It is visible only while there is no value.
    pub fn status_line(&self) -> Html {
        if !self.is_wanted {
            return placeholder();
        }
        let text = match (&self.value, self.is_working) {
            (_, true) => html! { "Calculating…" },
            (None, false) => html! { <WorkerError /> },
            (Some(_), false) => Html::default(),
        };
        let awaits_first_value = self.value.is_none() && self.is_working;
        let class = classes!(
            "state",
            "soft",
            awaits_first_value.then_some("is-awaited"),
            self.value.is_some().then_some("hidden")
        );
        html! { <p key={self.value.is_some().to_string()} {class} role="status">{ text }</p> }
    }
}

/// What a reply depends on.
type Inputs<Q> = (Option<Q>, Option<ShownPlan>, Option<Revision>, Option<Retry>);

/// Sends a request whenever it, its plan or the revision changes. Without one, there is no value.
///
/// With a revision, the request goes to the worker that calculated the verdict, so that the two
/// results agree. Without one, it goes to a pool worker.
#[hook]
pub fn use_reply<Q, T>(
    request: Option<Q>,
    plan: Option<ShownPlan>,
    revision: Option<Revision>,
) -> Reply<T>
where
    Q: WorkerRequest<Response = Option<T>> + Routed<Module = MainModule> + Clone + PartialEq,
    T: 'static,
{
    let inputs = (request, plan, revision, use_context::<Retry>());
    // The most recent reply, paired with the inputs that produced it.
    let latest = use_state(|| None::<(Inputs<Q>, Option<Shared<T>>)>);
    let setter = latest.setter();
    use_effect_with(inputs.clone(), move |inputs| {
        let is_active = Rc::new(Cell::new(true));
        let (still_active, sent_inputs) = (is_active.clone(), inputs.clone());
        let receive = move |reply: Option<Option<T>>| {
            if still_active.get() {
                setter.set(Some((sent_inputs.clone(), reply.flatten().map(Shared::new))));
            }
        };
        let (request, plan, revision, _) = inputs;
        let (request, plan) = (request.clone(), plan.as_ref().map(|plan| &plan.0));
        let job = match request {
            None => {
                receive(None);
                None
            }
            Some(request) if revision.is_some() => {
                worker::send(request, plan, receive);
                None
            }
            Some(request) => Some(send_pooled(request, plan, move |response| {
                if let WorkerResponse::Final(reply) = response {
                    receive(reply);
                }
            })),
        };
        move || {
            is_active.set(false);
            drop(job);
        }
    });
    Reply {
        is_wanted: inputs.0.is_some(),
        value: latest.as_ref().and_then(|(_, value)| value.clone()).filter(|_| inputs.0.is_some()),
        is_outdated: latest.as_ref().is_some_and(|(sent_inputs, _)| sent_inputs.1 != inputs.1),
        is_working: latest.as_ref().is_none_or(|(sent_inputs, _)| *sent_inputs != inputs),
    }
}
