//! Computes the Pareto frontier of additional VMs of two sizes.
//!
//! For several counts of the first size, it finds how many of the second also fit. That number
//! never increases with the first count, so each point also bounds its neighbors.
//!
//! Invariant: the true number at each point lies between `at_least` and `at_most`.

use headroom_model::model::bounds::MAX_VMS;
use headroom_model::model::{Plan, ProbeVm};
use headroom_model::settings::Effort;
use headroom_solver::cluster::{probe_vm, second_probe_vm};
use headroom_solver::packing::budget;
use headroom_solver::placement::{self, Answer, Headroom};
use headroom_solver::validate;

use super::change::with_vms;
use super::{Trial, quick_effort};

/// The number of intervals into which the headroom for the first size is divided.
const INTERVALS: u64 = 12;

/// How many VMs of two sizes fit together while any k hosts can fail.
#[derive(Debug, Clone, PartialEq)]
pub struct Frontier {
    /// The number k of hosts or fault domains that may fail.
    pub failures: u32,
    /// The first size.
    pub first: ProbeVm,
    /// The second size.
    pub second: ProbeVm,
    /// The points, from zero VMs of the first size to as many as fit. Empty if not even the
    /// existing VMs are known to fit.
    pub points: Vec<Point>,
}

/// The headroom in VMs of the second size, after adding some of the first.
#[derive(Debug, Clone, PartialEq)]
pub struct Point {
    /// VMs of the first size.
    pub first: u32,
    /// A lower bound on the VMs of the second size, proved at this or a later point.
    pub at_least: u32,
    /// An upper bound on the VMs of the second size, proved at this or an earlier point.
    pub at_most: u32,
    /// The result for this point, before the other points tightened its bounds.
    pub found: Headroom,
    /// The plan with these VMs of the first size.
    pub base: Trial,
}

/// Plans with more units are searched with reduced effort, because they would take minutes.
const MAX_FULL_EFFORT_UNITS: usize = 150;

/// Computes how many VMs of the plan's two probe sizes fit together. Returns `None` if the plan has
/// errors.
pub fn frontier(plan: &Plan, effort: Effort) -> Option<Frontier> {
    budget::shared(effort, || search(plan, effort))
}

fn search(plan: &Plan, effort: Effort) -> Option<Frontier> {
    let checked = validate::check(plan);
    let cluster = checked.cluster?;
    let failures = cluster.failures;
    let effort = match cluster.units.len() {
        0..=MAX_FULL_EFFORT_UNITS => effort,
        _ => quick_effort(effort),
    };
    let first = probe_vm(plan, &checked.policy);
    let second = second_probe_vm(plan, &checked.policy);
    let current = Trial::run(plan, failures, effort)?;
    let first_only =
        budget::trial(|| placement::headroom(&current.cluster, failures, &current.answer, effort));
    let mut frontier = Frontier { failures, first, second, points: Vec::new() };
    if matches!(current.answer, Answer::Placed(_)) {
        let addable = MAX_VMS.saturating_sub(plan.vm_count());
        let max_count = u64::from(first_only.at_least).min(addable);
        for first_count in sample_counts(max_count) {
            frontier.points.extend(frontier.point(plan, first_count, effort));
        }
        tighten(&mut frontier.points);
    }
    Some(frontier)
}

/// Evenly spaced, distinct counts from 0 to `max_count`.
fn sample_counts(max_count: u64) -> Vec<u32> {
    let mut counts: Vec<u32> =
        (0..=INTERVALS).map(|interval| (max_count * interval / INTERVALS) as u32).collect();
    counts.dedup();
    counts
}

impl Frontier {
    /// The plan with `first_count` additional VMs of the first size, and the second size as its
    /// probe VM.
    pub fn plan_at(&self, plan: &Plan, first_count: u32) -> Plan {
        let mut plan = with_vms(plan, self.first, first_count);
        plan.probe = Some(self.second);
        plan
    }

    fn point(&self, plan: &Plan, first_count: u32, effort: Effort) -> Option<Point> {
        let base = Trial::run(&self.plan_at(plan, first_count), self.failures, effort)?;
        let headroom = budget::trial(|| {
            placement::headroom(&base.cluster, self.failures, &base.answer, effort)
        });
        Some(Point {
            first: first_count,
            at_least: headroom.at_least,
            at_most: headroom.at_most,
            found: headroom,
            base,
        })
    }
}

/// Uses monotonicity to propagate upper bounds to later points, and lower bounds to earlier ones.
fn tighten(points: &mut [Point]) {
    let mut upper_bound = u32::MAX;
    for point in points.iter_mut() {
        upper_bound = upper_bound.min(point.at_most);
        point.at_most = upper_bound;
    }
    let mut lower_bound = 0;
    for point in points.iter_mut().rev() {
        lower_bound = lower_bound.max(point.at_least);
        point.at_least = lower_bound;
    }
}
