//! The clusters whose VMs the calculator can use.

use headroom::model::Plan;

use crate::shared::Shared;
use crate::state::Model;

/// The open cluster and the open fleet.
#[derive(Clone, Default, PartialEq)]
pub struct Inventory {
    /// The open cluster, if it has VMs.
    pub cluster: Option<Shared<Plan>>,
    /// The fleet's clusters that have VMs, each with its 1-based position in the fleet.
    pub fleet: Vec<(usize, Shared<Plan>)>,
}

impl Inventory {
    /// Collects the open clusters that have VMs.
    pub fn new(model: &Model) -> Inventory {
        let entries = model.clusters.iter().flat_map(|fleet| &fleet.entries);
        let fleet = (1..).zip(entries).filter_map(|(number, entry)| {
            let plan = entry.plan.clone().filter(|plan| !plan.vms.is_empty())?;
            Some((number, Shared(plan)))
        });
        let has_vms = model.has_cluster() && !model.plan().vms.is_empty();
        Inventory { cluster: has_vms.then(|| Shared(model.plan().clone())), fleet: fleet.collect() }
    }

    /// The positions of the clusters in `fleet`.
    pub fn cluster_numbers(&self) -> Vec<usize> {
        self.fleet.iter().map(|(number, _)| *number).collect()
    }
}
