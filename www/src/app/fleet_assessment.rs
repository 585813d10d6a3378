//! Assesses the clusters of an export in the worker pool, and then finds their next steps. The
//! client report also gets their overviews.
//!
//! The work pauses while another view is open, so that it never delays that view.

use std::rc::Rc;

use headroom_model::model::Plan;
use yew::prelude::*;

use crate::browser::worker::{RequestHandle, WorkerResponse, send_pooled};
use crate::requests::fleet::{DescribeCluster, FindNextStep, RateCluster};
use crate::requests::{MainModule, Routed, WorkerRequest};
use crate::routes::CLIENT_REPORT;
use crate::shared::{ByIdentity, Shared};
use crate::state::{Action, FleetAction, FleetState, Model};

/// The most searches for fixes that are queued at a time, so that other requests get a turn.
const MAX_SEARCHES: usize = 2;

/// Fills in the fleet table while it is shown.
#[hook]
pub fn use_fleet_assessment(model: &Model, dispatch: &Callback<Action>) {
    let is_report = model.view_state.view == CLIENT_REPORT || model.reports_open_plan();
    let clusters =
        model.reported_clusters().filter(|_| is_report || model.route().key == "clusters");
    let unrated = clusters.map(FleetState::unrated_plans).unwrap_or_default();
    let rated = clusters.filter(|_| unrated.is_empty());
    let mut unadvised = rated.map(FleetState::plans_awaiting_advice).unwrap_or_default();
    unadvised.truncate(MAX_SEARCHES);
    let reported = rated.filter(|_| is_report);
    let mut undescribed = reported.map(FleetState::undescribed_plans).unwrap_or_default();
    undescribed.truncate(MAX_SEARCHES);
    use_requests(DescribeCluster, undescribed, dispatch, |plan, answers| match answers.flatten() {
        Some(answers) => FleetAction::Described(plan, Shared::new(answers)),
        None => FleetAction::Rated(plan, None),
    });
    use_requests(RateCluster, unrated, dispatch, |plan, rating| {
        FleetAction::Rated(plan, rating.map(Shared::new))
    });
    use_requests(FindNextStep, unadvised, dispatch, |plan, step| match step {
        Some(step) => FleetAction::Advised(plan, step),
        None => FleetAction::Rated(plan, None),
    });
}

/// Sends one request for each plan, and cancels those whose plan leaves the list.
#[hook]
fn use_requests<Q>(
    request: Q,
    plans: Vec<Rc<Plan>>,
    dispatch: &Callback<Action>,
    to_action: fn(Rc<Plan>, Option<Q::Response>) -> FleetAction,
) where
    Q: WorkerRequest + Routed<Module = MainModule> + Copy,
{
    let running = use_mut_ref(Vec::<(ByIdentity<Plan>, RequestHandle)>::new);
    let dispatch = dispatch.clone();
    let plans: Vec<ByIdentity<Plan>> = plans.into_iter().map(ByIdentity).collect();
    use_effect_with(plans, move |plans| {
        let mut running = running.borrow_mut();
        // Cancel the newest first, so that no canceled request starts on a worker that was just
        // freed.
        running.reverse();
        running.retain(|(plan, _)| plans.contains(plan));
        running.reverse();
        for plan in plans {
            if running.iter().any(|(running_plan, _)| running_plan == plan) {
                continue;
            }
            let (dispatch, requested_plan) = (dispatch.clone(), plan.0.clone());
            let job = send_pooled(request, Some(&plan.0), move |response| {
                if let WorkerResponse::Final(result) = response {
                    dispatch.emit(Action::Fleet(to_action(requested_plan.clone(), result)));
                }
            });
            running.push((plan.clone(), job));
        }
    });
}
