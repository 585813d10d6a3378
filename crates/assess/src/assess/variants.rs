//! Repeats the failure analysis with two other ways to count memory.
//!
//! One variant keeps hosts within a utilization target, such as 80%. The other lets a VM release
//! dynamic memory before the next VM starts. Each assesses a modified plan with the same placement.
//!
//! In the second variant, a host starts its VMs sequentially. It needs capacity for what they keep,
//! plus the largest amount that one of them releases. Any start order then succeeds.
//!
//! Invariant: that condition is sufficient but not necessary, so the second variant refutes
//! nothing, and never tolerates fewer failures than the main result.

use headroom_model::model::{DynamicMemoryCount, Plan, VmGroup, VmMemory};
use headroom_model::settings::{EffectivePolicy, Effort};
use headroom_model::units::{Memory, Percent};
use headroom_solver::cluster::{Cluster, Dimension, Placement};
use headroom_solver::survival::{Health, PlacementState, QuorumAndStorage, Verdict, level};
use headroom_solver::validate;

use crate::assess::Assessment;

/// An alternative way to count demand.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum MemoryAccounting {
    /// No host uses more than this share of its memory.
    Within(Percent),
    /// VMs restart sequentially, and each releases its extra startup memory before the next starts.
    GivingBack,
}

/// The failures survived when demand is counted in another way.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Variant {
    /// How memory demand is counted.
    pub count: MemoryAccounting,
    /// The largest number of failures survived, among those checked. `None` if even the state
    /// without failures is not proved to fit.
    pub tolerated: Option<u32>,
    /// Whether one more failure is proved not to be survived.
    pub is_refuted: bool,
}

/// Whether some variant may apply to a plan.
pub fn may_apply(plan: &Plan) -> bool {
    plan.policy.target.is_some() || plan.vms.iter().any(releases_startup_memory)
}

/// Assesses the variants that apply to a plan, up to its target number of failures but for at least
/// one. `main_result` is the number of failures that capacity, quorum and storage tolerate.
pub(super) fn variants(
    plan: &Plan,
    assessment: &Assessment,
    main_result: Option<u32>,
    effort: Effort,
) -> Vec<Variant> {
    let failures = assessment.cluster.failures.max(1);
    let assess_variant = |count: MemoryAccounting, modified_plan: Plan, max_released: Memory| {
        let cluster = with_startup_reserve(validate::cluster(&modified_plan)?, max_released);
        let (tolerated, is_refuted) =
            tolerated_failures(&cluster, &assessment.placement, failures, effort);
        Some(match count {
            MemoryAccounting::Within(_) => Variant { count, tolerated, is_refuted },
            // VMs that can restart simultaneously can also restart sequentially, so the main result
            // is a lower bound. The startup reserve is sufficient but not necessary, so this
            // variant refutes nothing.
            MemoryAccounting::GivingBack => {
                Variant { count, tolerated: tolerated.max(main_result), is_refuted: false }
            }
        })
    };
    let within_target = plan.policy.target.and_then(|target| {
        let modified_plan = with_target_reserved(plan, target);
        assess_variant(MemoryAccounting::Within(target), modified_plan, Memory::ZERO)
    });
    let counts_assigned =
        EffectivePolicy::from_plan(plan).dynamic_memory.value == DynamicMemoryCount::Assigned;
    let any_vm_releases = counts_assigned && plan.vms.iter().any(releases_startup_memory);
    // Releasing memory cannot help if the next failure loses quorum or storage.
    let first_unproved = main_result.map_or(0, |max_failures| max_failures + 1);
    let is_capacity_limited = assessment.ground.after(first_unproved).overall() == Health::Kept;
    let with_release = (any_vm_releases && is_capacity_limited).then(|| {
        let (modified_plan, max_released) = with_startup_memory_released(plan);
        assess_variant(MemoryAccounting::GivingBack, modified_plan, max_released)
    });
    within_target.into_iter().chain(with_release.flatten()).collect()
}

/// The plan with all host memory above the utilization target reserved.
fn with_target_reserved(plan: &Plan, target: Percent) -> Plan {
    let mut modified_plan = plan.clone();
    let reserve = EffectivePolicy::from_plan(plan).memory_reserve.value.hundredths();
    let above_target = Percent::HUNDRED.hundredths().saturating_sub(target.hundredths());
    modified_plan.policy.memory_reserve = Some(Percent::from_hundredths(reserve.max(above_target)));
    modified_plan
}

/// The plan in which no VM starts with more than its assigned memory, and the most that any one VM
/// releases after its start.
fn with_startup_memory_released(plan: &Plan) -> (Plan, Memory) {
    let mut modified_plan = plan.clone();
    let mut max_released = Memory::ZERO;
    for vm in &mut modified_plan.vms {
        if let VmMemory::Dynamic { startup, minimum, assigned: Some(assigned), .. } = &mut vm.memory
        {
            max_released = max_released.max(startup.minus(*assigned));
            *startup = (*startup).min(*assigned);
            *minimum = (*minimum).min(*startup);
        }
    }
    (modified_plan, max_released)
}

/// Whether a restarting VM needs more memory to start than is assigned to it.
fn releases_startup_memory(vm: &VmGroup) -> bool {
    match vm.memory {
        VmMemory::Dynamic { startup, assigned: Some(assigned), .. } => {
            vm.restarts() && assigned < startup
        }
        _ => false,
    }
}

/// Reserves `max_released` on each host for starting VMs. VMs that already run there may use the
/// reserve.
fn with_startup_reserve(mut cluster: Cluster, max_released: Memory) -> Cluster {
    let reserve = max_released.kib() as i64;
    for host in cluster.hosts.iter_mut().filter(|host| host.in_service) {
        host.capacity[Dimension::Memory] -= reserve;
        host.kept_free_at_start += reserve;
    }
    cluster
}

/// Returns how many failures this placement survives, up to `max_failures`, and whether one more is
/// refuted.
fn tolerated_failures(
    cluster: &Cluster,
    placement: &Placement,
    max_failures: u32,
    effort: Effort,
) -> (Option<u32>, bool) {
    let (quorum_and_storage, state) =
        (QuorumAndStorage::from_cluster(cluster), PlacementState::new(cluster, placement));
    let mut tolerated = None;
    for failures in 0..=max_failures {
        let capacity_verdict = level(&state, failures, effort).verdict;
        match quorum_and_storage.after(failures).and(capacity_verdict) {
            Verdict::Survives => tolerated = Some(failures),
            other => return (tolerated, other == Verdict::Fails),
        }
    }
    (tolerated, false)
}
