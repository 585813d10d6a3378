//! Finds the least memory that a single additional host needs, by bisection in fixed steps.
//!
//! The host has the cores of the largest class. Memory beyond what all VMs need together changes
//! nothing, so infeasibility at that size applies to every size.

use super::change::with_hosts;
use super::domains::Domains;
use super::enclose::{Enclosed, enclose};
use super::quick;
use crate::cluster::Dimension;
use crate::model::bounds::MAX_HOST_MEMORY;
use crate::model::{HostGroup, Plan};
use crate::settings::Effort;
use crate::units::Memory;
use crate::validate;

/// The step in which memory is counted.
pub const STEP: Memory = Memory::from_gib(16);

/// Steps of the search for any placement at all, for each size that is looked at closely.
const MAX_JOINT_STEPS: u64 = 5_000;

/// How much memory a single further host must have.
#[derive(Debug, Clone, PartialEq)]
pub struct SmallestHost {
    /// A host of the class whose cores it has.
    pub like: HostGroup,
    /// Below: a number of memory steps that is certainly too small. Above: one that is certainly
    /// large enough.
    pub steps: Enclosed,
    /// Most steps that were looked at. A host of this size takes all VMs as far as memory goes.
    pub most: u32,
}

impl SmallestHost {
    /// The memory that a number of steps makes.
    pub fn memory(steps: u32) -> Memory {
        Memory::from_kib(STEP.kib().saturating_mul(u64::from(steps)))
    }

    /// Whether no memory is enough, and that is proved.
    pub fn is_impossible(&self) -> bool {
        let below = self.steps.below.as_ref();
        below.is_some_and(|below| below.number == self.most)
    }
}

/// Runs the search on its own, without adding a fault domain.
#[doc(hidden)]
pub fn smallest_host_like(
    plan: &Plan,
    failures: u32,
    like: &HostGroup,
    effort: Effort,
) -> Option<SmallestHost> {
    smallest_host(plan, failures, like, &Domains::with_new(plan, 0), effort)
}

/// The least memory of one further host like this one that lets any loss of `failures` hosts be
/// survived; nothing if no host can be added.
pub(super) fn smallest_host(
    plan: &Plan,
    failures: u32,
    like: &HostGroup,
    domains: &Domains,
    effort: Effort,
) -> Option<SmallestHost> {
    if domains.most(plan) == 0 {
        return None;
    }
    let most = most_steps(plan, like)?;
    // Rules of thumb are at their best on hosts like those that are there.
    let usual = like.memory.kib().div_ceil(STEP.kib()).clamp(1, most.into()) as u32;
    // So many sizes are asked about that each has to be answered soon.
    let effort = Effort {
        joint_steps: effort.joint_steps.min(MAX_JOINT_STEPS),
        ..effort
    };
    let steps = enclose(1, most, Some(usual), |steps, closely| {
        let effort = if closely { effort } else { quick(effort) };
        let host = with_memory(like, steps);
        domains.ask(plan, &host, 1, failures, effort)
    });
    Some(SmallestHost {
        like: like.clone(),
        steps,
        most,
    })
}

/// A number of memory steps with which one host takes all VMs, as far as memory goes.
fn most_steps(plan: &Plan, like: &HostGroup) -> Option<u32> {
    let limit = (MAX_HOST_MEMORY.kib() / STEP.kib()) as u32;
    let mut steps = 1;
    loop {
        let with = with_hosts(plan, &with_memory(like, steps), 1);
        if takes_all(&with).unwrap_or(steps >= limit) || steps >= limit {
            // A plan that is refused whatever the memory is has no answer.
            takes_all(&with)?;
            return Some(steps);
        }
        steps = (2 * steps).min(limit);
    }
}

/// A host like this one, but with the memory of `steps` steps.
fn with_memory(like: &HostGroup, steps: u32) -> HostGroup {
    HostGroup {
        memory: SmallestHost::memory(steps),
        ..like.clone()
    }
}

/// Whether the last host has memory for everything; nothing if the plan has errors.
fn takes_all(plan: &Plan) -> Option<bool> {
    let cluster = validate::cluster(plan)?;
    let needs = cluster
        .unit_indices()
        .map(|unit| cluster.kind_of(unit).running.demand[Dimension::Memory]);
    let needed = needs.fold(0, i64::saturating_add);
    Some(cluster.hosts.last()?.capacity[Dimension::Memory] >= needed)
}
