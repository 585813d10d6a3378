//! Schedules the assessment of a plan: immediately, or debounced while the user types. A background
//! worker then streams the final answers until the plan changes.

use std::cell::Cell;
use std::rc::Rc;

use gloo_timers::callback::Timeout;
use headroom_model::model::Plan;
use yew::prelude::*;

use crate::browser::worker::{self, WorkerResponse, send_pooled};
use crate::kit::stream::{StreamKey, StreamedAnswers};
use crate::report::Report;
use crate::requests::assess::{Assess, AssessEdit, StreamAnswers};
use crate::routes::Section;
use crate::shared::{ByIdentity, ShownPlan};
use crate::state::{Action, Model};
use crate::views::{is_example, starter_plan};

/// The pause in typing after which the plan is assessed. It skips the keys of a fast burst.
pub(super) const DEBOUNCE_MS: u32 = 80;

/// Keeps the assessment up to date with the plan.
#[hook]
pub fn use_answers(model: &Model, dispatch: &Callback<Action>) -> StreamedAnswers {
    use_assessment(model, dispatch);
    use_starter(model, dispatch);
    use_stream(model, dispatch)
}

/// Requests the first assessment of each plan that has no results yet.
#[hook]
fn use_assessment(model: &Model, dispatch: &Callback<Action>) {
    let plan = ByIdentity(model.plan().clone());
    let (is_unanswered, is_typing) =
        (model.needs_assessment() && model.has_cluster(), model.is_typing);
    let dispatch = dispatch.clone();
    let queue = use_memo((), |()| AssessmentQueue::default());
    // An edit and its Undo can fall between two runs of the effect. Only the epoch differs then.
    use_effect_with(
        (plan, is_typing, model.epoch, model.retry_count, model.has_cluster()),
        move |(plan, is_typing, ..)| {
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
        },
    );
}

/// Assesses the example of the form while it is shown. That also prepares the worker for the first edit.
#[hook]
fn use_starter(model: &Model, dispatch: &Callback<Action>) {
    let is_shown = model.route().section == Section::Start && is_example(&model.view_state.params);
    let dispatch = dispatch.clone();
    use_effect_with(is_shown, move |is_shown| {
        if *is_shown {
            worker::send(Assess, Some(&Rc::new(starter_plan())), move |report| {
                if let Some(report) = report {
                    dispatch.emit(Action::StarterAssessed(Rc::new(report)));
                }
            });
        }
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
        worker::send(AssessEdit, Some(&plan.clone()), move |report| {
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

/// Requests the final answers for the last error-free plan from a pool worker.
#[hook]
fn use_stream(model: &Model, dispatch: &Callback<Action>) -> StreamedAnswers {
    let failed = use_state(|| None::<StreamKey>);
    let key = StreamKey {
        plan: ShownPlan(model.assessed_plan().clone()),
        retry_count: model.retry_count,
    };
    let is_needed = model.answers().is_some() && model.report().is_streamed;
    let (dispatch, set_failed) = (dispatch.clone(), failed.setter());
    use_effect_with((key.clone(), is_needed), move |(key, is_needed)| {
        let (key, plan) = (key.clone(), key.plan.0.clone());
        let on_response = move |response: WorkerResponse<Option<Box<Report>>>| match response {
            WorkerResponse::Partial(Some(report)) => {
                dispatch.emit(Action::Assessed(key.plan.0.clone(), Rc::new(*report)));
            }
            WorkerResponse::Partial(None) | WorkerResponse::Final(Some(_)) => {}
            WorkerResponse::Final(None) => set_failed.set(Some(key.clone())),
        };
        let job = is_needed.then(|| send_pooled(StreamAnswers, Some(&plan), on_response));
        move || drop(job)
    });
    StreamedAnswers::new(key, model.report().overview(), (*failed).clone())
}
