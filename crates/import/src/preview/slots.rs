//! Finds the vSphere HA slot values that vCenter reports for the imported cluster.
//!
//! The preview shows them next to the result of the same rule on the plan. That comparison needs
//! the solver, so the `headroom` crate makes it.

use headroom_model::model::Plan;
use serde::{Deserialize, Serialize};

use crate::inventory::Inventory;

/// The slot values from PowerCLI's cluster object, and the plan to compare them with.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct ReportedSlots {
    /// The name of the cluster in vCenter.
    pub cluster: String,
    /// vCenter's slot values, as text.
    pub figures: String,
    /// The plan as it would be imported.
    pub plan: Plan,
    /// The position of the comparison among the blocks of the preview.
    pub position: usize,
}

/// vCenter's slots for the plan's cluster, if the inventory has them.
pub(crate) fn reported_slots(
    inventory: &Inventory,
    plan: &Plan,
    position: usize,
) -> Option<ReportedSlots> {
    let records = inventory.cluster_records.iter();
    let records: Vec<_> = records.filter(|record| record.has_slots).collect();
    let record = match records.as_slice() {
        [only] if !inventory.clusters.has_multiple() => only,
        // A plan has its cluster's name, perhaps with its datacenter in front.
        candidates => candidates
            .iter()
            .find(|record| plan.name.rsplit('/').next() == Some(record.cluster.name.as_str()))?,
    };
    (!plan.hosts.is_empty()).then(|| ReportedSlots {
        cluster: record.cluster.name.clone(),
        figures: record.summary.clone(),
        plan: plan.clone(),
        position,
    })
}
