//! The findings of an import for which a platform refuses a migration.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use headroom_model::base::code;
use headroom_model::model::Plan;

use super::{Cluster, HostIndex, VmIndex};

#[derive(Debug, Clone, PartialEq)]
pub(super) struct MoveFindings {
    /// The names of the VMs with a snapshot on local storage.
    with_snapshots: Arc<BTreeSet<String>>,
    /// For each host with older software, the number of newer versions in the cluster.
    ages: Arc<BTreeMap<String, usize>>,
}

impl MoveFindings {
    pub(super) fn new(plan: &Plan) -> MoveFindings {
        let notes = |code: u16| plan.findings().filter(move |note| note.code == Some(code.into()));
        // Each older version has a note, the newest of them first.
        let ages = notes(code::OLDER_SOFTWARE).zip(1..);
        let ages =
            ages.flat_map(|(note, age)| note.hosts.iter().map(move |host| (host.clone(), age)));
        let vms = notes(code::LOCAL_SNAPSHOT).flat_map(|note| note.vms.iter().cloned());
        MoveFindings { with_snapshots: Arc::new(vms.collect()), ages: Arc::new(ages.collect()) }
    }
}

impl Cluster {
    /// Whether a snapshot on local storage keeps a VM from migrating live.
    #[doc(hidden)]
    pub fn has_local_snapshot(&self, vm: VmIndex) -> bool {
        let names = &self.move_findings.with_snapshots;
        !names.is_empty() && names.contains(&self.vm_name(vm))
    }

    /// Whether a host has older software than another.
    #[doc(hidden)]
    pub fn has_older_software(&self, host: HostIndex, other: HostIndex) -> bool {
        self.software_age(host) > self.software_age(other)
    }

    /// The number of versions in the cluster that are newer than a host's.
    pub(super) fn software_age(&self, host: HostIndex) -> usize {
        let ages = &self.move_findings.ages;
        if ages.is_empty() { 0 } else { ages.get(&self.host_name(host)).copied().unwrap_or(0) }
    }

    pub(super) fn has_one_software_version(&self) -> bool {
        self.move_findings.ages.is_empty()
    }
}
