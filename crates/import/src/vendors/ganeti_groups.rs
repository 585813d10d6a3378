//! Adds the hosts, VMs and policy of each Ganeti node group to an inventory.

use headroom_model::base::problem::Problem;
use headroom_model::model::Plan;
use headroom_model::units::excerpt;

use crate::cluster::ClusterName;
use crate::inventory::{HostRecord, Inventory, TableRecord, VmRecord};
use crate::vendors::ganeti;

/// The settings and warnings of the selected node groups.
pub(crate) struct GanetiSettings {
    /// A plan with the name and policy, but no hosts or VMs.
    pub(crate) plan: Plan,
    pub(crate) problems: Vec<Problem>,
}

impl Inventory {
    /// Whether the inventory contains a Ganeti cluster.
    pub(crate) fn is_ganeti(&self) -> bool {
        self.ganeti.is_some()
    }

    /// Adds each node group as a selectable cluster.
    pub(crate) fn add_ganeti(&mut self, file: &str, text: &str) {
        // The text was already validated when it was decoded.
        let Ok(ganeti::GanetiCluster { opened, group_of_host }) =
            ganeti::open_groups(text, &|_| true)
        else {
            return;
        };
        self.tables.push(TableRecord {
            location: excerpt(file),
            description: "a Ganeti cluster".to_owned(),
            rows: opened.plan.hosts.len() + opened.plan.vms.len(),
            ..TableRecord::default()
        });
        for (host, group) in opened.plan.hosts.into_iter().zip(group_of_host) {
            self.hosts
                .push(HostRecord { cluster: ClusterName::new(&group), ..HostRecord::from(host) });
        }
        self.vms.extend(opened.plan.vms.into_iter().map(VmRecord::from));
        self.platform = Some(opened.plan.platform);
        self.ganeti = Some(text.to_owned());
    }

    /// The settings of the selected node groups, or `None` if the inventory is not from Ganeti.
    pub(crate) fn ganeti_settings(&self, selected: &[&str]) -> Option<GanetiSettings> {
        let text = self.ganeti.as_ref()?;
        let is_selected = |group: &str| selected.contains(&group);
        let cluster = ganeti::open_groups(text, &is_selected).ok()?;
        Some(GanetiSettings {
            problems: cluster.opened.problems,
            plan: Plan { hosts: Vec::new(), vms: Vec::new(), ..cluster.opened.plan },
        })
    }
}
