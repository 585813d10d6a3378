//! A hook that runs a worker request for the shown plan, and the line that reports its progress.

use std::rc::Rc;

use yew::prelude::*;

use super::FAILURE;
use super::how::About;
use crate::ask::Ask;
use crate::browser::worker::{Heard, ask_alone};

/// The latest result of a request.
pub struct Requested<T> {
    /// The result. After an edit, the previous one stays until the new one is complete.
    pub value: Option<Rc<T>>,
    /// The plan that the result is about.
    pub about: Option<About>,
    /// Whether the result for the shown plan is still incomplete.
    pub is_working: bool,
    /// Whether the result is about an earlier plan or request.
    pub is_stale: bool,
    /// Whether no complete result has arrived yet.
    pub is_awaited: bool,
}

impl<T> Requested<T> {
    /// The progress or the failure; empty once there is a result.
    pub fn progress(&self) -> &'static str {
        match (self.is_working, &self.value) {
            (true, _) => "Calculating…",
            (false, None) => FAILURE,
            (false, Some(_)) => "",
        }
    }

    /// The progress as a status line.
    pub fn state(&self) -> Html {
        html! { <p class="state soft" role="status">{ self.progress() }</p> }
    }

    /// The classes that dim a stale result, and that hide what a first result would push down.
    pub fn classes(&self) -> Classes {
        classes!(
            self.is_stale.then_some("is-stale"),
            self.is_awaited.then_some("is-awaited")
        )
    }
}

/// What a worker sent for a request and a plan.
struct Received<Q: Ask> {
    asked: (Q, Option<About>),
    value: Option<Rc<Q::Answer>>,
    is_complete: bool,
}

/// Runs a request in a pool worker, and again whenever the request or the plan changes.
#[hook]
pub fn use_request<Q>(request: Q) -> Requested<Q::Answer>
where
    Q: Ask + Clone + PartialEq,
{
    use_results(request, false)
}

/// Like [`use_request`], but the first partial result already replaces that of an earlier request.
#[hook]
pub fn use_progressive_request<Q>(request: Q) -> Requested<Q::Answer>
where
    Q: Ask + Clone + PartialEq,
{
    use_results(request, true)
}

#[hook]
fn use_results<Q>(request: Q, is_progressive: bool) -> Requested<Q::Answer>
where
    Q: Ask + Clone + PartialEq,
{
    let asked = (request, use_context::<About>());
    let received = use_state(|| None::<Received<Q>>);
    let has_result = received.as_ref().is_some_and(|last| last.is_complete);
    let receive = received.setter();
    use_effect_with(asked.clone(), move |asked| {
        let current = asked.clone();
        let hear = move |heard| {
            let (value, is_complete) = match heard {
                // A partial result would replace a complete one, and move what is below it.
                Heard::Part(_) if has_result && !is_progressive => return,
                Heard::Part(part) => (Some(part), false),
                Heard::Answer(answer) => (answer, true),
            };
            receive.set(Some(Received {
                asked: current.clone(),
                value: value.map(Rc::new),
                is_complete,
            }));
        };
        let plan = asked.1.as_ref().map(|about| &about.0);
        let job = ask_alone(asked.0.clone(), plan, hear);
        move || drop(job)
    });
    let last = received.as_ref();
    let is_stale = last.is_some_and(|last| last.asked != asked);
    Requested {
        value: last.and_then(|last| last.value.clone()),
        about: last.and_then(|last| last.asked.1.clone()),
        is_working: is_stale || !has_result,
        is_stale,
        is_awaited: !has_result,
    }
}
