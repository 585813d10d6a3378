//! The facts about hosts and VMs for which a platform refuses a migration.

use headroom_model::base::Interner;
use headroom_model::settings::processors::{compatibility_mode, generation_key};
use std::collections::BTreeMap;
use std::sync::Arc;

use headroom_model::base::sorting::inserted;
use headroom_model::model::{AccessLimits, Plan};

use super::{Cluster, HostIndex, VmIndex};

#[derive(Debug, Clone, PartialEq)]
pub(super) struct MoveNeeds {
    /// The limits of the VM groups whose moves need a step, by position.
    limits: Arc<BTreeMap<usize, AccessLimits>>,
    /// For each host with older software, the number of newer versions in the cluster.
    ages: Arc<BTreeMap<String, u32>>,
    /// The number of each host group's CPU generation. It is empty unless the generations differ, and
    /// the plan does not specify whether a compatibility mode hides that.
    generations: Arc<[Option<usize>]>,
    /// The platform's name for that mode.
    cpu_mode: &'static str,
}

impl MoveNeeds {
    pub(super) fn new(plan: &Plan) -> MoveNeeds {
        let ages = plan.software_ages.iter();
        let ages =
            ages.flat_map(|age| age.hosts.iter().map(|host| (host.clone(), age.newer_versions)));
        let limited = plan.vms.iter().enumerate().filter(|(_, vm)| vm.limited_by.needs_steps());
        let limits = limited.map(|(group, vm)| (group, vm.limited_by.clone()));
        // A host that is being drained is no longer in service, and counts too.
        let hosts = plan.hosts.iter().filter(|_| plan.policy.processor_compatibility.is_none());
        let mut keys = Interner::default();
        let mut generations = Vec::from_iter(
            hosts.map(|host| Some(keys.insert_full(generation_key(host.processor.as_deref()?)).0)),
        );
        generations.retain(|_| keys.len() > 1);
        MoveNeeds {
            limits: Arc::new(inserted(limits)),
            ages: Arc::new(inserted(ages)),
            generations: generations.into(),
            cpu_mode: compatibility_mode(plan.platform),
        }
    }
}

impl Cluster {
    /// The limits of a VM, if they add a step to its moves.
    pub fn move_limits(&self, vm: VmIndex) -> Option<&AccessLimits> {
        self.move_needs.limits.get(&self.vms[vm].group)
    }

    /// Whether a host has older software than another.
    pub fn has_older_software(&self, host: HostIndex, other: HostIndex) -> bool {
        self.software_age(host) > self.software_age(other)
    }

    /// The number of versions in the cluster that are newer than a host's.
    pub(super) fn software_age(&self, host: HostIndex) -> u32 {
        let ages = &self.move_needs.ages;
        if ages.is_empty() { 0 } else { ages.get(&self.host_name(host)).copied().unwrap_or(0) }
    }

    /// The platform's name for its CPU compatibility mode.
    pub fn cpu_mode(&self) -> &'static str {
        self.move_needs.cpu_mode
    }

    /// Whether the CPU generations differ, and the plan does not specify the compatibility mode.
    pub fn has_open_cpu_mode(&self) -> bool {
        !self.move_needs.generations.is_empty()
    }

    /// A host's CPU generation, if the compatibility mode is open.
    pub(super) fn open_generation(&self, host: HostIndex) -> Option<usize> {
        *self.move_needs.generations.get(self.host(host).group)?
    }

    pub(super) fn has_one_software_version(&self) -> bool {
        self.move_needs.ages.is_empty()
    }
}
