//! Schedules the assessment of a plan: immediately, or debounced while the user types. A background
//! worker then refines the undecided results until the plan changes.

use std::cell::{Cell, RefCell};
use std::rc::Rc;

use gloo_timers::callback::Timeout;
use headroom::model::Plan;
use yew::prelude::*;

use crate::browser::worker::{self, RequestHandle, WorkerResponse, send_pooled};
use crate::report::Report;
use crate::requests::assess::Assess;
use crate::requests::refine::{ApplyRefinement, RefineResults, Refinement};
use crate::shared::ByIdentity;
use crate::state::{Action, Model};

/// The pause in typing after which the plan is assessed. It avoids showing results for “1” and “12”
/// while the user types “128”.
pub(super) const DEBOUNCE_MS: u32 = 250;

/// Keeps the assessment up to date with the plan.
#[hook]
pub fn use_answers(model: &Model, dispatch: &Callback<Action>) {
    use_assessment(model, dispatch);
    use_refinement(model, dispatch);
}

/// Requests the first assessment of each plan that has no results yet.
#[hook]
fn use_assessment(model: &Model, dispatch: &Callback<Action>) {
    let plan = ByIdentity(model.plan().clone());
    let (is_unanswered, is_typing) = (model.needs_assessment(), model.is_typing);
    let dispatch = dispatch.clone();
    let queue = use_memo((), |()| AssessmentQueue::default());
    use_effect_with((plan, is_typing, model.retry_count), move |(plan, is_typing, _)| {
        let submit = {
            let plan = plan.0.clone();
            move || queue.submit(plan, &dispatch)
        };
        let timer = match (is_unanswered, is_typing) {
            (false, _) => None,
            (true, true) => Some(Timeout::new(DEBOUNCE_MS, submit)),
            (true, false) => {
                submit();
                None
            }
        };
        move || drop(timer)
    });
}

/// Assesses one plan at a time. Only the latest of the plans submitted meanwhile is queued, so that
/// outdated plans never delay the current one.
#[derive(Default)]
struct AssessmentQueue {
    is_busy: Cell<bool>,
    next: Cell<Option<Rc<Plan>>>,
}

impl AssessmentQueue {
    fn submit(self: &Rc<AssessmentQueue>, plan: Rc<Plan>, dispatch: &Callback<Action>) {
        if self.is_busy.replace(true) {
            return self.next.set(Some(plan));
        }
        let (queue, dispatch) = (self.clone(), dispatch.clone());
        worker::send(Assess, Some(&plan.clone()), move |report| {
            queue.is_busy.set(false);
            if let Some(next) = queue.next.take() {
                queue.submit(next, &dispatch);
            }
            dispatch.emit(match report {
                Some(report) => Action::Assessed(plan, Rc::new(report)),
                None => Action::AssessmentFailed(plan),
            });
        });
    }
}

/// Returns a callback that stores the report for `plan` in the model.
fn report_handler(
    plan: &Rc<Plan>,
    dispatch: &Callback<Action>,
) -> impl FnOnce(Option<Report>) + use<> {
    let (plan, dispatch) = (plan.clone(), dispatch.clone());
    move |report| {
        if let Some(report) = report {
            dispatch.emit(Action::Assessed(plan, Rc::new(report)));
        }
    }
}

/// Refines the results of the last error-free plan in a pool worker. Each refinement is forwarded
/// to the main worker, which returns an updated report.
#[hook]
fn use_refinement(model: &Model, dispatch: &Callback<Action>) {
    let plan = ByIdentity(model.assessed_plan().clone());
    let is_answered = model.answers().is_some();
    let can_refine = model.report().can_refine;
    let dispatch = dispatch.clone();
    use_effect_with((plan, is_answered), move |(plan, _)| {
        let running: Rc<RefCell<Option<RequestHandle>>> = Rc::default();
        let (slot, plan) = (running.clone(), plan.0.clone());
        let timer = can_refine.then(|| {
            Timeout::new(DEBOUNCE_MS, move || {
                let requested_plan = plan.clone();
                let job = send_pooled(RefineResults, Some(&plan), move |response| match response {
                    WorkerResponse::Partial(Some(Refinement::LevelStarted(failures))) => {
                        dispatch.emit(Action::Counting(Some(failures)));
                    }
                    WorkerResponse::Partial(Some(refinement)) => {
                        let on_report = report_handler(&requested_plan, &dispatch);
                        worker::send(ApplyRefinement(refinement), Some(&requested_plan), on_report);
                    }
                    WorkerResponse::Final(_) => dispatch.emit(Action::Counting(None)),
                    WorkerResponse::Partial(None) => {}
                });
                slot.replace(Some(job));
            })
        });
        move || {
            drop(timer);
            drop(running.take());
        }
    });
}
