//! Infeasibility proofs that can be checked without trusting Headroom.
//!
//! [`Formula`] encodes the placement of all VMs after a failure as pseudo-Boolean inequalities, from the plan
//! alone. [`derivation()`] derives a contradiction in the format of VeriPB, an independent proof checker.
//! `docs/reference/export.md` describes both files.

pub mod bits;
mod branch_and_bound;
mod certificate;
mod derivation;
mod formula;
mod instance;

pub use derivation::derivation;
pub use formula::Formula;
pub use instance::PackingInstance;

use headroom_assess::assess::CapacityOnly;
use headroom_solver::placement::{Answer, Refutation, all_batches, first_refuted};

/// The refutation (proof of infeasibility) of the plan's failure target. If the target is not
/// refuted, returns the one for the smallest number of failures that is proved infeasible.
///
/// ```
/// use headroom_analysis::proof::refutation;
/// // The remaining host of 64 GiB cannot run 96 GiB of VMs.
/// # use headroom::model::{HostGroup, Plan, PlatformId, VmGroup};
/// # use headroom::units::Memory;
/// let mut plan = Plan::empty("Branch office", PlatformId::Proxmox);
/// plan.hosts.push(HostGroup { count: 2, ..HostGroup::new("node", Memory::from_gib(64), 16) });
/// plan.vms.push(VmGroup { count: 12, ..VmGroup::new("vm", Memory::from_gib(8), 2) });
/// # use headroom_assess::assess::assess;
/// # use headroom::settings::Effort;
/// let assessment = assess(&plan, Effort::THOROUGH).map_err(|_| "the plan has errors")?;
/// let refuted = refutation(assessment.capacity_only()).ok_or("a placement survives")?;
/// assert_eq!(refuted.failed.len(), 1);
/// # Ok::<(), &str>(())
/// ```
pub fn refutation(by_capacity: CapacityOnly) -> Option<Refutation> {
    match &by_capacity.best_placement.planned {
        Answer::Impossible(refutation) => Some(refutation.clone()),
        _ => {
            let merged = by_capacity.assessment.cluster.with_merged_affinity();
            let batches = all_batches(&merged);
            let refuted = first_refuted(&merged, &batches, merged.failures + 1);
            refuted.map(|(_, refutation)| refutation)
        }
    }
}
