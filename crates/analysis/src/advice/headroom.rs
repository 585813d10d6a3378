//! The number of VMs that can be added with no other change, while every check still passes.
//!
//! A fast simulation proposes the number. If the checks reject it, an exponential search downward
//! and a bisection find a smaller one. The search does not depend on the effort of the assessment,
//! so every output has the same number.
//!
//! Invariant: every check passes with the reported number of VMs added.

use super::judge::has_disk_space;
use super::recommendation::{Change, Recommendation};
use crate::assess::Answers;
use crate::assess::checks::Check;
use crate::base::sorting::sort_by_key;
use crate::cluster::{Dimension, probe_vm};
use crate::model::{Plan, ProbeVm};
use crate::packing::budget;
use crate::settings::{EffectivePolicy, Effort};

/// The VMs that can be added with no other change.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct VerifiedHeadroom {
    /// The size of each VM.
    pub size: ProbeVm,
    /// The number of VMs.
    pub vms: u32,
    /// The check that does not pass with one more VM, if one was found.
    pub limit: Option<Check>,
    /// Whether that check only ran out of steps, so that more VMs may fit.
    pub is_over_budget: bool,
}

impl VerifiedHeadroom {
    /// Computes the headroom of a cluster. Returns `None` unless every check currently passes.
    pub fn new(plan: &Plan, answers: &Answers) -> Option<VerifiedHeadroom> {
        let effort = Effort::thorough(plan);
        let find = || budget::separate(budget::limit(effort), || search(plan, answers, effort)).0;
        answers.summary().status.recovers().then(find)
    }

    /// The changes that add these VMs.
    pub fn changes(&self) -> Vec<Change> {
        additions(self.size, self.vms)
    }
}

fn additions(size: ProbeVm, count: u32) -> Vec<Change> {
    let memory_mib = u32::try_from(size.memory.kib().div_ceil(1024)).unwrap_or(u32::MAX);
    Vec::from_iter((count > 0).then_some(Change::AddVms {
        count,
        memory_mib,
        vcpus: size.vcpus,
    }))
}

fn search(plan: &Plan, answers: &Answers, effort: Effort) -> VerifiedHeadroom {
    let size = probe_vm(plan, &EffectivePolicy::from_plan(plan));
    let mut verified = VerifiedHeadroom {
        size,
        vms: 0,
        limit: None,
        is_over_budget: false,
    };
    // On a failure, this also records the limiting check in `verified`.
    let mut passes =
        |count: u32| match Recommendation::checked(plan, additions(size, count), effort) {
            Ok(result) if result.summary.status.recovers() && has_disk_space(&result.answers) => {
                true
            }
            other => {
                verified.is_over_budget = other.as_ref().is_ok_and(Recommendation::is_over_budget);
                verified.limit = other
                    .ok()
                    .and_then(|result| result.summary.concerns().next().cloned());
                false
            }
        };
    let proposed = answers
        .restart_headroom_up_to(plan, upper_bound(answers))
        .vms;
    let (mut passing, mut failing, mut step) = (0, proposed + 1, 1_u32);
    while passing + 1 < failing {
        let count = passing.midpoint(failing).max(failing.saturating_sub(step));
        if passes(count) {
            passing = count;
        } else {
            failing = count;
        }
        step = step.saturating_mul(2);
    }
    if passing == proposed {
        // This call only records the limiting check. Even if it passes, the simulation placed the
        // VMs differently and did not confirm this number.
        passes(proposed + 1);
    }
    VerifiedHeadroom {
        vms: passing,
        ..verified
    }
}

/// The VMs that fit by the sum of memory after the largest failure, by storage and by the platform's limits.
fn upper_bound(answers: &Answers) -> u32 {
    let (cluster, best_case) = (&answers.cluster, &answers.headroom);
    if best_case.is_by_disks || best_case.platform_limit.is_some() || best_case.at_most == 0 {
        return best_case.at_most;
    }
    let units = cluster.failure_units.iter();
    let mut capacities: Vec<i64> = units
        .map(|unit| {
            unit.hosts
                .iter()
                .map(|host| cluster.host(*host).capacity[Dimension::Memory])
                .sum()
        })
        .collect();
    sort_by_key(&mut capacities, |capacity| -capacity);
    let protected = cluster
        .unit_indices()
        .map(|unit| cluster.kind_of(unit))
        .filter(|kind| kind.restarts);
    let needed: i64 = protected
        .map(|kind| kind.least.demand[Dimension::Memory])
        .sum();
    let probe = cluster.kind(cluster.probe);
    let failed_units = if probe.restarts {
        cluster.failures as usize
    } else {
        0
    };
    let free = capacities.iter().skip(failed_units).sum::<i64>() - needed;
    u32::try_from(free.max(0) / probe.running.demand[Dimension::Memory].max(1)).unwrap_or(u32::MAX)
}
