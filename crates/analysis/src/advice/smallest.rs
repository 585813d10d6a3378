//! Finds the least memory that a single additional host needs, by bisection in fixed steps.
//!
//! The host has the cores of the largest class. Memory beyond what all VMs need together changes
//! nothing, so infeasibility at that size applies to every size.
//!
//! Invariant: a size is reported as sufficient only with a placement, and as insufficient only with
//! a proof.

use headroom_model::model::bounds::MAX_HOST_MEMORY;
use headroom_model::model::{HostGroup, Plan};
use headroom_model::settings::Effort;
use headroom_model::units::Memory;
use headroom_solver::cluster::Dimension;
use headroom_solver::validate;

use super::bracket::{Bracket, bisect};
use super::change::with_hosts;
use super::domains::Domains;
use super::quick_effort;

/// The granularity of the memory sizes that are tried.
pub const STEP: Memory = Memory::from_gib(16);

/// The step limit of the search over all placements, for each size that is tested with full effort.
const MAX_JOINT_STEPS: u64 = 5_000;

/// The memory that a single additional host needs.
#[derive(Debug, Clone, PartialEq)]
pub struct SmallestHost {
    /// The template for everything but the host's memory.
    pub like: HostGroup,
    /// Sizes in multiples of [`STEP`]. `below` is proved too small, and `above` is proved
    /// sufficient.
    pub steps: Bracket,
    /// The largest size in the search range, in multiples of [`STEP`]. Such a host has memory for
    /// all VMs.
    pub most: u32,
}

impl SmallestHost {
    /// Converts a multiple of [`STEP`] to a memory size.
    pub fn memory(steps: u32) -> Memory {
        Memory::from_kib(STEP.kib().saturating_mul(u64::from(steps)))
    }

    /// Whether it is proved that no amount of memory is enough.
    pub fn is_impossible(&self) -> bool {
        let below = self.steps.below.as_ref();
        below.is_some_and(|below| below.number == self.most)
    }
}

/// The least memory with which one additional host like `template` lets the cluster survive any
/// `failures` failures. Returns `None` if no host can be added.
pub(super) fn smallest_host(
    plan: &Plan,
    failures: u32,
    template: &HostGroup,
    domains: &Domains,
    effort: Effort,
) -> Option<SmallestHost> {
    if domains.max_added_hosts(plan) == 0 {
        return None;
    }
    let max_steps = steps_for_all_vms(plan, template)?;
    // The packing heuristics work best if the host matches the existing ones, so use that size as
    // the hint.
    let template_steps =
        template.memory.kib().div_ceil(STEP.kib()).clamp(1, max_steps.into()) as u32;
    // Many sizes are tested, so each test must be short.
    let effort = Effort { joint_steps: effort.joint_steps.min(MAX_JOINT_STEPS), ..effort };
    let steps = bisect(1, max_steps, Some(template_steps), |steps, full_effort| {
        let effort = if full_effort { effort } else { quick_effort(effort) };
        let host = with_memory(template, steps);
        domains.try_adding(plan, &host, 1, failures, effort)
    });
    Some(SmallestHost { like: template.clone(), steps, most: max_steps })
}

/// Doubles the size, in multiples of [`STEP`], until one host has memory for all VMs or reaches the
/// limit.
fn steps_for_all_vms(plan: &Plan, template: &HostGroup) -> Option<u32> {
    let limit = (MAX_HOST_MEMORY.kib() / STEP.kib()) as u32;
    let mut steps = 1;
    loop {
        let extended = with_hosts(plan, &with_memory(template, steps), 1);
        if last_host_fits_all(&extended).unwrap_or(steps >= limit) || steps >= limit {
            // Give up if the plan is invalid at every size.
            last_host_fits_all(&extended)?;
            return Some(steps);
        }
        steps = (2 * steps).min(limit);
    }
}

/// A host like this one, but with the memory of `steps` steps.
fn with_memory(template: &HostGroup, steps: u32) -> HostGroup {
    HostGroup { memory: SmallestHost::memory(steps), ..template.clone() }
}

/// Whether the plan's last host has memory for all VMs. Returns `None` if the plan has errors.
fn last_host_fits_all(plan: &Plan) -> Option<bool> {
    let cluster = validate::cluster(plan)?;
    let demands =
        cluster.unit_indices().map(|unit| cluster.kind_of(unit).running.demand[Dimension::Memory]);
    let needed = demands.fold(0, i64::saturating_add);
    Some(cluster.hosts.last()?.capacity[Dimension::Memory] >= needed)
}
