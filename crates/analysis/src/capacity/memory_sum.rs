//! The memory that all running VMs need after a failure, and the memory that remains.

use headroom_assess::assess::Assessment;
use headroom_assess::assess::addition::existing_hosts;
use headroom_assess::assess::memory_totals::MemoryTotals;
use headroom_model::model::{MemoryBasis, Plan};
use headroom_model::units::Memory;
use headroom_solver::cluster::HostIndex;
use headroom_solver::validate;
use serde::{Deserialize, Serialize};

/// The memory sum for the failure that leaves the hosts fullest.
///
/// These are totals. A cluster below 100% can still be unsafe, because each VM must fit on one host.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct MemorySum {
    totals: MemoryTotals,
}

impl MemorySum {
    /// The sum for the plan's target.
    pub fn new(assessment: &Assessment) -> MemorySum {
        MemorySum::after_failures(assessment, assessment.target())
    }

    /// The sum for any number of failures.
    pub fn after_failures(assessment: &Assessment, failures: u32) -> MemorySum {
        MemorySum {
            totals: MemoryTotals::new(
                &assessment.cluster,
                assessment.assumed_placement(),
                failures,
            ),
        }
    }

    /// The sum for the plan's target, if the VMs counted with their consumed memory.
    pub(crate) fn by_consumed_memory(plan: &Plan, assessment: &Assessment) -> Option<MemorySum> {
        let mut plan = plan.clone();
        plan.policy.memory_basis = Some(MemoryBasis::Consumed);
        let cluster = validate::cluster(&plan)?;
        let placement =
            existing_hosts(&assessment.cluster, assessment.assumed_placement(), &cluster);
        Some(MemorySum { totals: MemoryTotals::new(&cluster, &placement, assessment.target()) })
    }

    /// What the VMs that restart or keep running need, with the hypervisor's overhead.
    pub fn needed(&self) -> Memory {
        memory(self.totals.needed_kib)
    }

    /// What the remaining hosts offer to VMs, after their reserves.
    pub fn remaining(&self) -> Memory {
        memory(self.totals.remaining_kib)
    }

    /// The memory of the running VMs that are left out, because they do not have to restart.
    pub fn not_restarted(&self) -> Memory {
        memory(self.totals.down_kib)
    }

    /// The remaining memory that no VM needs.
    pub fn spare(&self) -> Memory {
        memory(self.totals.remaining_kib - self.totals.needed_kib)
    }

    /// The memory that is missing, if any is.
    pub fn shortfall(&self) -> Option<Memory> {
        self.totals.missing_kib().map(memory)
    }

    /// The share in use, rounded up so that an overload never reads 100. `None` if no host remains.
    pub fn percent(&self) -> Option<u64> {
        self.percent_with(0)
    }

    /// The share in use with this much more demand.
    pub(crate) fn percent_with(&self, added_kib: i64) -> Option<u64> {
        let needed = u128::try_from(self.totals.needed_kib + added_kib).ok()? * 100;
        let remaining = u128::try_from(self.totals.remaining_kib).ok().filter(|kib| *kib > 0)?;
        u64::try_from(needed.div_ceil(remaining)).ok()
    }

    /// The hosts that fail.
    pub fn failed(&self) -> Vec<HostIndex> {
        self.totals.failed()
    }

    /// Whether every failure of as many units has this sum.
    pub fn is_any(&self) -> bool {
        self.totals.is_any
    }

    /// Whether no other failure leaves less memory.
    pub fn is_largest(&self) -> bool {
        self.totals.is_largest
    }
}

fn memory(kib: i64) -> Memory {
    Memory::from_kib(kib.max(0) as u64)
}
