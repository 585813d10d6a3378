//! Repeats the failure analysis with two other ways to count memory.
//!
//! One variant keeps hosts within a utilization target, such as 80%. The other lets a VM release
//! dynamic memory before the next VM starts. Each assesses a modified plan with the same placement.
//!
//! In the second variant, a host starts its VMs sequentially. It needs capacity for what they keep,
//! plus the largest amount that one of them releases. Any start order then succeeds.

use crate::assess::Answers;
use crate::cluster::{Cluster, Dimension, Placement};
use crate::model::{DynamicMemoryCount, Plan, VmGroup, VmMemory};
use crate::settings::{Effort, PolicyInForce};
use crate::survival::{Health, PlacementState, QuorumAndStorage, Verdict, level};
use crate::units::{Memory, Percent};
use crate::validate;

/// An alternative way to count demand.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Count {
    /// No host uses more than this share of its memory.
    Within(Percent),
    /// VMs restart one after another, and each gives back what it needs to start only.
    GivingBack,
}

/// The failures survived when demand is counted in another way.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Variant {
    /// How it is counted.
    pub count: Count,
    /// The largest number of failures that is survived, as far as the answer looks; `None`: not
    /// even none.
    pub tolerated: Option<u32>,
    /// Whether one more certainly is not.
    pub is_refuted: bool,
}

/// The variants of a plan that say something, for as many failures as are to be tolerated, and one at least.
pub(super) fn variants(plan: &Plan, answers: &Answers, effort: Effort) -> Vec<Variant> {
    let failures = answers.cluster.failures.max(1);
    let asked = |count: Count, changed: Plan, given_back: Memory| {
        let cluster = with_room_to_start(validate::cluster(&changed)?, given_back);
        let (tolerated, is_refuted) = tolerated(&cluster, &answers.placement, failures, effort);
        Some(match count {
            Count::Within(_) => Variant {
                count,
                tolerated,
                is_refuted,
            },
            // What restarts all at once does so one after another as well; and that there is room for the most that
            // any gives back is enough, but not needed.
            Count::GivingBack => Variant {
                count,
                tolerated: tolerated.max(answers.tolerated()),
                is_refuted: false,
            },
        })
    };
    let within = plan.policy.target.and_then(|target| {
        let mut changed = plan.clone();
        let kept = PolicyInForce::of(plan).memory_reserve.value.hundredths();
        let beyond = Percent::HUNDRED
            .hundredths()
            .saturating_sub(target.hundredths());
        changed.policy.memory_reserve = Some(Percent::from_hundredths(kept.max(beyond)));
        asked(Count::Within(target), changed, Memory::ZERO)
    });
    let counts_assigned =
        PolicyInForce::of(plan).dynamic_memory.value == DynamicMemoryCount::Assigned;
    let needs_more = counts_assigned && plan.vms.iter().any(starts_with_more);
    // What votes or data end, no memory that is given back prolongs.
    let next = answers.tolerated().map_or(0, |most| most + 1);
    let is_by_room = answers.ground.after(next).footing() == Health::Kept;
    let giving_back = (needs_more && is_by_room).then(|| {
        let mut changed = plan.clone();
        let mut given_back = Memory::ZERO;
        for vm in &mut changed.vms {
            if let VmMemory::Dynamic {
                startup,
                minimum,
                assigned: Some(assigned),
                ..
            } = &mut vm.memory
            {
                given_back = given_back.max(startup.minus(*assigned));
                *startup = (*startup).min(*assigned);
                *minimum = (*minimum).min(*startup);
            }
        }
        asked(Count::GivingBack, changed, given_back)
    });
    within.into_iter().chain(giving_back.flatten()).collect()
}

/// Whether a VM needs more to start than is assigned to it.
fn starts_with_more(vm: &VmGroup) -> bool {
    match vm.memory {
        VmMemory::Dynamic {
            startup,
            assigned: Some(assigned),
            ..
        } => vm.restarts() && assigned < startup,
        _ => false,
    }
}

/// The cluster whose hosts keep this much free when a VM starts; what runs there already may use it.
fn with_room_to_start(mut cluster: Cluster, given_back: Memory) -> Cluster {
    let kept = given_back.kib() as i64;
    for host in cluster.hosts.iter_mut().filter(|host| host.in_service) {
        host.capacity[Dimension::Memory] -= kept;
        host.kept_free_at_start += kept;
    }
    cluster
}

/// What this placement survives of up to `most` failures, and whether it certainly does not survive one more.
fn tolerated(
    cluster: &Cluster,
    placement: &Placement,
    most: u32,
    effort: Effort,
) -> (Option<u32>, bool) {
    let (ground, situation) = (
        QuorumAndStorage::of(cluster),
        PlacementState::new(cluster, placement),
    );
    let mut tolerated = None;
    for failures in 0..=most {
        let room = level(&situation, failures, effort).verdict;
        match ground.after(failures).and(room) {
            Verdict::Survives => tolerated = Some(failures),
            other => return (tolerated, other == Verdict::Fails),
        }
    }
    (tolerated, false)
}
