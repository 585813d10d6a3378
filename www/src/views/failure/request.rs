//! A hook that keeps the reply to a worker request up to date.

use std::cell::Cell;
use std::rc::Rc;

use headroom::Summary;
use yew::prelude::*;

use crate::ask::{Ask, Listed, Plans};
use crate::browser::worker::{self, Heard, ask_alone};
use crate::kit::how::About;
use crate::kit::{FAILURE, Shared};
use crate::report::{Answered, Hosts};

/// The results that a longer search can change while the plan stays the same.
#[derive(Clone, PartialEq)]
pub struct Revision(Summary, Shared<Hosts>);

impl Revision {
    /// The revision of these results.
    pub fn new(answers: &Answered) -> Revision {
        Revision(answers.verdict.summary.clone(), answers.hosts.clone())
    }
}

/// The latest reply, which stays available while a newer request runs.
pub struct Reply<T> {
    pub value: Option<Shared<T>>,
    pub is_working: bool,
}

impl<T> Reply<T> {
    /// The progress or the error. It is visible only in the place of a value.
    pub fn state(&self) -> Html {
        let text = match (&self.value, self.is_working) {
            (_, true) => "Calculating…",
            (None, false) => FAILURE,
            (Some(_), false) => "",
        };
        let is_first = self.value.is_none() && self.is_working;
        let class = classes!(
            "state",
            "soft",
            is_first.then_some("is-awaited"),
            self.value.is_some().then_some("hidden")
        );
        html! { <p key={self.value.is_some().to_string()} {class} role="status">{ text }</p> }
    }
}

/// Sends a request whenever it or its plan changes. With a revision, the worker that has the verdict
/// answers, so both agree. Without one, a pool worker answers.
#[hook]
pub fn use_reply<Q, T>(request: Q, plan: Option<About>, revision: Option<Revision>) -> Reply<T>
where
    Q: Ask<Answer = Option<T>> + Listed<Module = Plans> + Clone + PartialEq,
    T: 'static,
{
    let inputs = (request, plan, revision);
    let latest = use_state(|| None);
    let setter = latest.setter();
    use_effect_with(inputs.clone(), move |inputs| {
        let is_wanted = Rc::new(Cell::new(true));
        let (still_wanted, asked) = (is_wanted.clone(), inputs.clone());
        let receive = move |reply: Option<Option<T>>| {
            if still_wanted.get() {
                setter.set(Some((asked.clone(), reply.flatten().map(Shared::new))));
            }
        };
        let (request, plan) = (inputs.0.clone(), inputs.1.as_ref().map(|plan| &plan.0));
        let job = if inputs.2.is_some() {
            worker::ask(request, plan, receive);
            None
        } else {
            Some(ask_alone(request, plan, move |heard| {
                if let Heard::Answer(reply) = heard {
                    receive(reply);
                }
            }))
        };
        move || {
            is_wanted.set(false);
            drop(job);
        }
    });
    Reply {
        value: latest.as_ref().and_then(|(_, value)| value.clone()),
        is_working: latest.as_ref().is_none_or(|(asked, _)| *asked != inputs),
    }
}
