//! Runs one sizing for each platform in the worker pool, and keeps the latest results.

use std::cell::RefCell;
use std::rc::Rc;

use gloo_timers::callback::Timeout;
use headroom::base::sorting::sort_by_key;
use yew::prelude::*;

use super::request::PlatformChoice;
use crate::ask::size::{HostCount, Number, Size};
use crate::browser::worker::{Heard, ask_alone};
use crate::state::open::Refusal;

/// The pause before a request starts. Canceling a running one ends its worker, which is too costly for each keystroke.
const DELAY_MS: u32 = 150;

/// A request with its result.
#[derive(PartialEq)]
pub struct Finished {
    pub request: Size,
    pub outcome: Result<HostCount, Refusal>,
}

/// The latest result for each platform.
#[derive(Default)]
pub struct Results(Vec<Rc<Finished>>);

impl Reducible for Results {
    type Action = Finished;

    fn reduce(self: Rc<Self>, new: Finished) -> Rc<Self> {
        let mut all = self.0.clone();
        all.retain(|old| old.request.platform != new.request.platform);
        all.push(Rc::new(new));
        Rc::new(Results(all))
    }
}

/// What is shown for a platform.
pub struct Column<'a> {
    pub name: &'static str,
    /// Whether other platforms have a core price, and this one has none.
    pub lacks_price: bool,
    /// The latest result; `None`: there is none yet, or the inputs are invalid.
    pub outcome: Option<&'a Result<HostCount, Refusal>>,
    /// Whether the result for the current inputs is still being calculated.
    pub is_pending: bool,
}

impl<'a> Column<'a> {
    /// The cost, if it can be compared with that of the other platforms.
    pub fn cost(&self) -> Option<u64> {
        self.count()?.cost.filter(|_| !self.lacks_price)
    }

    /// The latest result, if it is a design.
    pub fn count(&self) -> Option<&'a HostCount> {
        self.outcome?.as_ref().ok()
    }
}

impl Results {
    /// The state of each platform for these requests. With prices, the cheapest is first.
    pub fn columns(&self, platforms: &[PlatformChoice], requests: &[Size]) -> Vec<Column<'_>> {
        let has_price = |request: &Size| request.number(Number::CorePrice).is_some();
        let column = |&(platform, facts): &PlatformChoice| {
            let request = requests.iter().find(|request| request.platform == platform);
            let latest = request.and(self.0.iter().find(|one| one.request.platform == platform));
            let is_current = latest.is_some_and(|one| Some(&one.request) == request);
            Column {
                name: facts.name,
                lacks_price: requests.iter().any(has_price) && !request.is_some_and(has_price),
                outcome: latest.map(|one| &one.outcome),
                is_pending: request.is_some() && !is_current,
            }
        };
        let mut columns: Vec<Column<'_>> = platforms.iter().map(column).collect();
        sort_by_key(&mut columns, |column| column.cost().unwrap_or(u64::MAX));
        columns
    }
}

/// A request, and the receiver of its result.
#[derive(Properties, PartialEq)]
pub struct JobProps {
    pub request: Size,
    pub on_result: Callback<Finished>,
}

/// Runs a request and renders nothing. Changing or removing it cancels only this platform's work.
#[component]
pub fn Job(props: &JobProps) -> Html {
    let on_result = props.on_result.clone();
    use_effect_with(props.request.clone(), move |request| {
        let request = request.clone();
        let job = Rc::new(RefCell::new(None));
        let started = job.clone();
        let timer = Timeout::new(DELAY_MS, move || {
            started.replace(Some(ask_alone(request.clone(), None, move |heard| {
                if let Heard::Answer(outcome) = heard {
                    on_result.emit(Finished {
                        request: request.clone(),

                        outcome: outcome.unwrap_or_else(|| Err(Refusal::unanswered())),
                    });
                }
            })));
        });
        move || drop((timer, job))
    });
    Html::default()
}
