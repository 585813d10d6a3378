//! The clusters whose VMs and hosts the calculator can use.

use std::rc::Rc;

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
    /// Likewise, those that have hosts.
    pub targets: Vec<(usize, Shared<Plan>)>,
}

impl Inventory {
    /// Collects the open clusters.
    pub fn new(model: &Model) -> Inventory {
        let entries = model.clusters.iter().flat_map(|fleet| &fleet.entries);
        let plans = (1..)
            .zip(entries)
            .filter_map(|(number, entry)| Some((number, Shared(entry.plan.clone()?))));
        let has_vms = model.has_cluster() && !model.plan().vms.is_empty();
        Inventory {
            cluster: has_vms.then(|| Shared(model.plan().clone())),
            fleet: plans.clone().filter(|(_, plan)| !plan.vms.is_empty()).collect(),
            targets: plans.filter(|(_, plan)| !plan.hosts.is_empty()).collect(),
        }
    }

    /// The position of the open cluster, if it belongs to the fleet.
    pub fn open_number(&self) -> Option<usize> {
        let open = self.cluster.as_ref()?;
        let member = self.fleet.iter().find(|(_, plan)| Rc::ptr_eq(&open.0, &plan.0));
        member.map(|(number, _)| *number)
    }

    /// The positions of the clusters in `fleet`.
    pub fn cluster_numbers(&self) -> Vec<usize> {
        self.fleet.iter().map(|(number, _)| *number).collect()
    }
}
