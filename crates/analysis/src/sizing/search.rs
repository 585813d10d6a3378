//! Finds the fewest hosts for one cluster.
//!
//! The search starts at the largest of the [`needs`], which usually passes at the first trial, and
//! continues with exponential search and bisection. Invariant: the returned count was assessed, and
//! its trial passed or is undecided.

use headroom_model::base::problem::Problem;
use headroom_model::model::Plan;
use headroom_model::model::bounds::MAX_HOSTS;
use headroom_model::settings::Effort;
use headroom_solver::bisect::first_passing;
use headroom_solver::validate::supported_hosts;

use super::errors::no_vms;
use super::fit::single_host;
use super::limit::Limit;
use super::needs::{Constraint, Need, largest, needs};
use super::rooms;
use super::template::Goal;
use super::trial::{Trial, TrialOutcome};

/// The maximum number of hosts added to an undecided count in order to reach a confirmed one.
const MAX_HOSTS_TO_CONFIRM: u32 = 2;

/// A host count at which no check finds a fault.
pub(super) struct ClusterSize {
    pub trial: Trial,
    pub needs: Vec<Need>,
    /// Why the cluster does not have one host fewer.
    pub limit: Limit,
}

impl ClusterSize {
    pub fn hosts(&self) -> u32 {
        self.trial.checked.plan().host_count() as u32
    }

    /// Records why the count exceeds every need that was calculated in advance.
    pub(crate) fn set_limit(&mut self, limit: Limit) {
        let need = Need::new(Constraint::Placement, self.hosts().into(), limit.reason.clone());
        self.needs.retain(|need| need.constraint != Constraint::Placement);
        self.needs.push(Need { resource: limit.resource, ..need });
        self.limit = limit;
    }
}

/// The maximum number of hosts in one cluster of a plan.
pub(super) fn max_hosts(plan: &Plan) -> u32 {
    let limits = supported_hosts(plan).value.into_iter().chain(rooms::max_hosts(plan));
    let most = limits.fold(MAX_HOSTS as u32, u32::min);
    most - most % rooms::step(plan)
}

/// Finds the fewest hosts for a plan that has one host of the model. The inner error explains why
/// even the largest count does not pass.
pub(super) fn fewest_hosts(
    plan: &Plan,
    goal: &Goal,
    effort: Effort,
) -> Result<Result<ClusterSize, Limit>, Problem> {
    let cluster = single_host(plan)?;
    let needs = needs(plan, &cluster, goal)?;
    let (largest_need, supported) = (largest(&needs).ok_or_else(no_vms)?, max_hosts(plan));
    if largest_need.hosts > supported.into() {
        return Ok(Err(largest_need.limit(supported)));
    }
    let lower_bound = largest_need.hosts as u32;
    // Once each VM has a host of its own, more hosts do not help.
    let step = rooms::step(plan);
    let upper_bound =
        supported.min(lower_bound + step * (cluster.units.len() as u32 + cluster.failures));
    // The search narrows from both sides, so the last trial of each kind is the nearest to the result.
    let (mut accepted, mut rejected) = (None, None);
    let trial = |steps: u32| Trial::new(plan, steps * step, goal, effort);
    first_passing(lower_bound / step, upper_bound / step, |steps| match trial(steps) {
        Ok(trial) if trial.outcome == TrialOutcome::Fails => {
            rejected = Some(trial);
            false
        }
        result => {
            accepted = Some(result);
            true
        }
    });
    let rejected = rejected.as_ref().map(Trial::limit);
    let Some(trial) = accepted.transpose()? else {
        return rejected.map(Err).ok_or_else(no_vms);
    };
    let limit = match lower_bound - step {
        fewer if fewer <= cluster.failures => Limit::minimum(fewer, cluster.failures),
        fewer => largest_need.limit(fewer),
    };
    let mut size = ClusterSize { trial, needs, limit };
    if let Some(limit) = rejected {
        size.set_limit(limit);
    }
    if goal.has_margin
        && size.trial.outcome == TrialOutcome::Undecided
        && !size.trial.has_too_many_scenarios()
    {
        let most = supported.min(size.hosts() + MAX_HOSTS_TO_CONFIRM);
        for hosts in (size.hosts() + step..=most).step_by(step as usize) {
            let larger = Trial::new(plan, hosts, goal, effort)?;
            if larger.outcome == TrialOutcome::Passes {
                let limit = std::mem::replace(&mut size.trial, larger).limit();
                size.set_limit(limit);
                break;
            }
        }
    }
    Ok(Ok(size))
}
