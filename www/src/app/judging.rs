//! Assesses the clusters of an export in the worker pool, and then finds their next steps.
//!
//! The work pauses while another view is open, so that it never delays that view.

use std::rc::Rc;

use headroom::model::Plan;
use yew::prelude::*;

use super::answering::Same;
use crate::ask::fleet::{Advise, Judge};
use crate::ask::{Ask, Listed, Plans};
use crate::browser::worker::{Alone, Heard, ask_alone};
use crate::kit::Shared;
use crate::state::{Action, Clusters, FleetAction, Model};

/// The most searches for fixes that are queued at a time, so that other requests get a turn.
const MAX_SEARCHES: usize = 2;

/// Fills in the fleet table while it is shown.
#[hook]
pub fn use_judging(model: &Model, dispatch: &Callback<Action>) {
    let clusters = model.clusters.as_ref();
    let clusters = clusters.filter(|_| model.route().key == "clusters");
    let unrated = clusters.map(Clusters::unrated).unwrap_or_default();
    let rated = clusters.filter(|_| unrated.is_empty());
    let mut unadvised = rated.map(Clusters::unadvised).unwrap_or_default();
    unadvised.truncate(MAX_SEARCHES);
    use_requests(Judge, unrated, dispatch, |plan, rating| {
        FleetAction::Rated(plan, rating.map(Shared::new))
    });
    use_requests(Advise, unadvised, dispatch, |plan, step| {
        FleetAction::Advised(plan, step.flatten())
    });
}

/// Sends one request for each plan, and cancels those whose plan leaves the list.
#[hook]
fn use_requests<Q>(
    request: Q,
    plans: Vec<Rc<Plan>>,
    dispatch: &Callback<Action>,
    to_action: fn(Rc<Plan>, Option<Q::Answer>) -> FleetAction,
) where
    Q: Ask + Listed<Module = Plans> + Copy,
{
    let running = use_mut_ref(Vec::<(Same<Plan>, Alone)>::new);
    let dispatch = dispatch.clone();
    let plans: Vec<Same<Plan>> = plans.into_iter().map(Same).collect();
    use_effect_with(plans, move |plans| {
        let mut running = running.borrow_mut();
        // Waiting requests go first, so that none starts on a worker that has just become free.
        running.reverse();
        running.retain(|(plan, _)| plans.contains(plan));
        running.reverse();
        for plan in plans {
            if running.iter().any(|(known, _)| known == plan) {
                continue;
            }
            let (dispatch, about) = (dispatch.clone(), plan.0.clone());
            let job = ask_alone(request, Some(&plan.0), move |heard| {
                if let Heard::Answer(answer) = heard {
                    dispatch.emit(Action::Fleet(to_action(about.clone(), answer)));
                }
            });
            running.push((plan.clone(), job));
        }
    });
}
