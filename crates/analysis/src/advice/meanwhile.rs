//! What helps a cluster until its new hardware arrives.
//!
//! Invariant: each gain comes from an assessment of the changed plan. The free steps come first, and
//! every other step starts from their result.

use std::cmp::Reverse;

use headroom_assess::assess::Assessment;
use headroom_assess::assess::checks::SummaryStatus;
use headroom_model::base::sorting::sort_by_key;
use headroom_model::edit::names::{members, vm_labels};
use headroom_model::model::{Plan, Power, Priority, VmGroup};
use headroom_model::settings::Effort;
use headroom_model::units::Memory;
use headroom_solver::cluster::{Cluster, Dimension};

use super::fixes::Action;
use super::recommendation::{Assessed, Change};
use crate::capacity::memory_sum::MemorySum;

/// The most VMs that one step makes smaller.
const MAX_SMALLER_VMS: usize = 5;

/// A smaller VM keeps this percentage of its consumed memory. Source: the comfort factor in the examples of
/// Azure Migrate.
const COMFORT_PERCENT: u64 = 130;

/// No VM is made smaller than this. It is an assumption, as is keeping half of its size.
const MIN_SIZE: Memory = Memory::from_gib(4);

/// Something to do until the purchase.
#[derive(Debug, Clone)]
pub enum Measure {
    /// The free steps that repair some checks, such as turning on HA.
    FreeSteps(Box<Action>),
    /// Give the important VMs a high restart priority. Only the administrator knows which those are.
    Prioritize,
    /// Let this number of VMs, which have a low priority, stay down after a failure.
    GiveUpLowPriority(u64),
    /// Give these VMs less memory.
    Shrink(Vec<SmallerVm>),
}

/// A VM that uses far less memory than it has.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct SmallerVm {
    /// Its name.
    pub name: String,
    /// Its present size.
    pub before: Memory,
    /// Its consumed memory.
    pub consumed: Memory,
    /// Its new size.
    pub after: Memory,
    vcpus: u32,
}

/// The figures by which a step is judged.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Standing {
    /// The result of all checks.
    pub status: SummaryStatus,
    /// The memory that is missing after the failures.
    pub shortfall: Option<Memory>,
    /// The VMs that stay down after the worst failure.
    pub vms_down: usize,
}

/// One measure with its gain.
#[derive(Debug, Clone)]
pub struct InterimStep {
    /// What to do.
    pub measure: Measure,
    /// The cluster without it.
    pub before: Standing,
    /// The cluster with it.
    pub after: Standing,
}

impl Standing {
    fn new(assessment: &Assessment, effort: Effort) -> Standing {
        let failures = assessment.failures();
        let worst = failures.evaluate_hosts(&failures.worst(), effort.at_most(Effort::QUICK));
        Standing {
            status: assessment.summary().status,
            shortfall: MemorySum::new(assessment).shortfall(),
            vms_down: worst.down.len(),
        }
    }

    fn is_better_than(self, other: Standing) -> bool {
        self.status > other.status
            || self.shortfall < other.shortfall
            || self.shortfall == other.shortfall && self.vms_down < other.vms_down
    }
}

/// The steps that gain something, for a cluster that only a purchase makes safe.
pub(crate) fn steps(
    plan: &Plan,
    assessment: &Assessment,
    free_steps: Option<&Action>,
    effort: Effort,
) -> Vec<InterimStep> {
    let now = Standing::new(assessment, effort);
    let (plan, assessment) =
        free_steps.map_or((plan, assessment), |steps| (&steps.then.plan, &steps.then.assessment));
    let before = if free_steps.is_some() { Standing::new(assessment, effort) } else { now };
    let mut steps = Vec::from_iter(free_steps.map(|action| InterimStep {
        measure: Measure::FreeSteps(Box::new(action.clone())),
        before: now,
        after: before,
    }));
    let try_changes = |measure, changes: &[Change]| {
        let changed = Assessed::new(plan, changes, effort.to_decide(plan)).ok()?;
        let after = Standing::new(&changed.assessment, effort);
        after.is_better_than(before).then_some(InterimStep { measure, before, after })
    };

    let protected = || plan.vms.iter().filter(|vm| vm.power == Power::Running && vm.restarts());
    let low_priority = protected().filter(|vm| vm.priority == Priority::Low);
    let low_priority: u64 = low_priority.map(|vm| u64::from(vm.count)).sum();
    let has_others = protected().any(|vm| vm.priority != Priority::Low);
    if low_priority > 0 && has_others {
        let shed = Change::Set { key: "policy.shed".to_owned(), value: "low".to_owned() };
        steps.extend(try_changes(Measure::GiveUpLowPriority(low_priority), &[shed]));
    } else if before.shortfall.is_some()
        && MemorySum::new(assessment).percent().is_some()
        && fits_largest_vm(&assessment.cluster)
        && assessment.simulator.gains_from_priorities()
        && protected().all(|vm| vm.priority == Priority::Medium)
    {
        steps.push(InterimStep { measure: Measure::Prioritize, before, after: before });
    }

    let candidates = smaller_vms(plan);
    let mut shrinking = None;
    for count in 1..=candidates.len() {
        let vms = &candidates[..count];
        let freed = vms.iter().fold(Memory::ZERO, |sum, vm| sum.plus(vm.before.minus(vm.after)));
        if count == candidates.len() || Some(freed) >= before.shortfall {
            let changes = Vec::from_iter(vms.iter().map(SmallerVm::change));
            shrinking = try_changes(Measure::Shrink(vms.to_vec()), &changes).or(shrinking);
        }
        if shrinking.as_ref().is_some_and(|step| step.after.status.recovers()) {
            break;
        }
    }
    steps.extend(shrinking);
    steps
}

impl SmallerVm {
    fn change(&self) -> Change {
        let memory_mib = (self.after.kib() / 1024) as u32;
        Change::ResizeVm { vm: self.name.clone(), memory_mib, vcpus: self.vcpus }
    }
}

/// The running VMs that can give up the most memory.
fn smaller_vms(plan: &Plan) -> Vec<SmallerVm> {
    let smaller = members(plan).zip(vm_labels(plan)).filter_map(|((vm, _), name)| {
        let (before, consumed) = (vm.memory.assigned(), vm.memory_in_use?);
        let after = cautious_size(vm, consumed);
        let is_worth_it = vm.power == Power::Running && after.times(4) <= before.times(3);
        is_worth_it.then_some(SmallerVm { name, before, consumed, after, vcpus: vm.vcpus })
    });
    let mut vms = Vec::from_iter(smaller);
    sort_by_key(&mut vms, |vm| Reverse(vm.before.minus(vm.after)));
    vms.truncate(MAX_SMALLER_VMS);
    vms
}

/// Whether some host has the memory for each VM. No priority helps a VM that fits nowhere.
fn fits_largest_vm(cluster: &Cluster) -> bool {
    let vms =
        cluster.unit_indices().map(|unit| cluster.kind_of(unit).running.demand[Dimension::Memory]);
    vms.max()
        <= cluster
            .hosts_in_service()
            .map(|host| cluster.host(host).capacity[Dimension::Memory])
            .max()
}

/// A size in whole GiB that leaves a margin, because consumed memory is a snapshot and no peak.
fn cautious_size(vm: &VmGroup, consumed: Memory) -> Memory {
    let kib = (consumed.kib() * COMFORT_PERCENT / 100).max(vm.memory.assigned().kib() / 2);
    let size = Memory::from_kib(kib).max(MIN_SIZE).max(vm.memory_reservation);
    Memory::from_kib(size.kib().next_multiple_of(Memory::from_gib(1).kib()))
}
