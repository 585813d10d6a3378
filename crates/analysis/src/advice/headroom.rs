//! The number of VMs that can be added with no other change, while every check still passes.
//!
//! The count does not depend on the effort of the assessment, so every output has the same number.
//!
//! Invariant: every check passes with the reported number of VMs added.

use super::recommendation::Change;
use crate::assess::Answers;
use crate::assess::addition::HeadroomLimit;
use crate::assess::checks::Check;
use crate::capacity::utilization::Utilization;
use crate::cluster::{Dimension, probe_vm};
use crate::model::{Plan, ProbeVm};
use crate::settings::EffectivePolicy;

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
    /// The share of memory in use after the target failures, with these VMs added.
    pub memory_percent: Option<u64>,
    cause: Option<HeadroomLimit>,
}

impl VerifiedHeadroom {
    /// Computes the headroom of a cluster. Returns `None` unless every check currently passes.
    pub fn new(plan: &Plan, answers: &Answers) -> Option<VerifiedHeadroom> {
        if !answers.summary().status.recovers() {
            return None;
        }
        let (vms, cause) = answers.count_additions(plan, u32::MAX);
        let (cluster, mut usage) = (&answers.cluster, Utilization::new(&answers.cluster));
        usage.needed_kib +=
            cluster.kind(cluster.probe).least.demand[Dimension::Memory] * i64::from(vms);
        Some(VerifiedHeadroom {
            size: probe_vm(plan, &EffectivePolicy::from_plan(plan)),
            vms,
            limit: match &cause {
                Some(HeadroomLimit::Check(check) | HeadroomLimit::OverBudget(check)) => {
                    Some(check.clone())
                }
                _ => None,
            },
            is_over_budget: matches!(cause, None | Some(HeadroomLimit::OverBudget(_))),
            memory_percent: usage.percent(),
            cause,
        })
    }

    /// What one more VM would exceed. `None` if the count ended early.
    #[doc(hidden)]
    pub fn cause(&self) -> Option<&HeadroomLimit> {
        self.cause.as_ref()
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
