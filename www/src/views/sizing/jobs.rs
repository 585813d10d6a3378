//! Runs one sizing for each platform in the worker pool, and keeps the latest results.

use std::cell::RefCell;
use std::rc::Rc;

use crate::kit::{Retry, WorkerError};
use gloo_timers::callback::Timeout;
use headroom::base::sorting::sort_by_key;
use yew::prelude::*;

use super::request::PlatformChoice;
use crate::browser::worker::{WorkerResponse, send_pooled};
use crate::report::sizing::{Purchase, SizingAnswer};
use crate::requests::open::OpenError;
use crate::requests::size::{NumericInput, SizeCluster};

/// The debounce delay before a request starts. Canceling a running request terminates its worker,
/// which is too costly for each keystroke.
const DELAY_MS: u32 = 150;

/// A request with its result.
#[derive(PartialEq)]
pub struct FinishedJob {
    pub request: SizeCluster,
    pub outcome: Result<SizingAnswer, OpenError>,
}

/// The latest result for each platform.
#[derive(Default)]
pub struct LatestResults(Vec<Rc<FinishedJob>>);

impl Reducible for LatestResults {
    type Action = FinishedJob;

    fn reduce(self: Rc<Self>, new: FinishedJob) -> Rc<Self> {
        let mut jobs = self.0.clone();
        jobs.retain(|old| old.request.platform != new.request.platform);
        jobs.push(Rc::new(new));
        Rc::new(LatestResults(jobs))
    }
}

/// The displayed state of one platform.
pub struct PlatformColumn<'a> {
    pub name: &'static str,
    /// Whether other platforms have a core price, and this one has none.
    pub is_unpriced: bool,
    /// The latest result. `None` if there is none yet, or if the inputs are invalid.
    pub outcome: Option<&'a Result<SizingAnswer, OpenError>>,
    /// Whether the result for the current inputs is still being calculated.
    pub is_pending: bool,
}

impl<'a> PlatformColumn<'a> {
    /// The cost, if it can be compared with that of the other platforms.
    pub fn cost(&self) -> Option<u64> {
        self.purchase()?.cost.filter(|_| !self.is_unpriced)
    }

    /// The new hosts of the latest result.
    pub fn purchase(&self) -> Option<&'a Purchase> {
        self.sizing()?.purchase.as_ref()
    }

    /// The latest result, if the sizing succeeded.
    pub fn sizing(&self) -> Option<&'a SizingAnswer> {
        self.outcome?.as_ref().ok()
    }
}

impl LatestResults {
    /// The state of each platform for these requests. With prices, the cheapest is first.
    pub fn columns(
        &self,
        platforms: &[PlatformChoice],
        requests: &[SizeCluster],
    ) -> Vec<PlatformColumn<'_>> {
        let has_price = |request: &SizeCluster| request.number(NumericInput::CorePrice).is_some();
        let column = |&(platform, facts): &PlatformChoice| {
            let request = requests.iter().find(|request| request.platform == platform);
            let latest = request.and(self.0.iter().find(|job| job.request.platform == platform));
            let is_current = latest.is_some_and(|job| Some(&job.request) == request);
            PlatformColumn {
                name: facts.name,
                is_unpriced: requests.iter().any(has_price) && !request.is_some_and(has_price),
                outcome: latest.map(|job| &job.outcome),
                is_pending: request.is_some() && !is_current,
            }
        };
        let mut columns: Vec<PlatformColumn<'_>> = platforms.iter().map(column).collect();
        sort_by_key(&mut columns, |column| column.cost().unwrap_or(u64::MAX));
        columns
    }
}

/// A request, and the receiver of its result.
#[derive(Properties, PartialEq)]
pub struct JobProps {
    pub request: SizeCluster,
    pub on_result: Callback<FinishedJob>,
}

/// Runs a request and renders nothing. Changing or removing it cancels only this platform's work.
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
    html! { if *has_failed { <p class="card job-error"><WorkerError /></p> } }
}
