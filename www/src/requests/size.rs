//! The worker request that sizes a cluster on one platform.

use headroom_analysis::sizing::{
    ColumnHosts, Columns, Grouping, HostModel, Request, Target, separate_requests, typed_hosts,
};
use headroom_document::link;
use headroom_model::model::{Plan, PlatformId, VmGroup};
use headroom_model::units::{DiskSpace, Megahertz};
use serde::{Deserialize, Serialize};

use super::open::OpenError;
use super::{WorkerCache, WorkerRequest};
use crate::report::sizing::SizingAnswer;
use crate::shared::Shared;

/// The hosts of a sizing.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub enum Hosts {
    /// As many of this model as the VMs need.
    New(HostModel),
    /// This many of this model.
    Typed(u32, HostModel),
    /// The present ones, with their platform and storage.
    Today,
    /// Those that run the VMs today.
    Same,
    /// Those of this cluster.
    Cluster(Shared<Plan>),
    /// Those of the plan in this link payload.
    Linked(String),
}

/// Requests the count of new hosts, or the answers on given ones, for one platform.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct SizeCluster {
    /// The manually entered VMs, in addition to the totals. `None` uses the VMs of `clusters`.
    pub vms: Option<Vec<VmGroup>>,
    /// The clusters to replace together. With `vms`, one may provide the settings.
    pub clusters: Vec<Shared<Plan>>,
    /// The disk space of the manually entered VMs.
    pub disk: Option<DiskSpace>,
    /// Their measured CPU load.
    pub cpu_load: Option<Megahertz>,
    /// The key of the new platform or its version.
    pub platform: String,
    /// The hosts that receive the VMs.
    pub hosts: Hosts,
    /// The requirements, without a host model.
    pub terms: Box<Request>,
    /// Whether the result lists what to buy, which may take a search for a fix.
    pub lists_items: bool,
}

impl WorkerRequest for SizeCluster {
    type Response = Result<SizingAnswer, OpenError>;

    fn handle(self, _: &mut WorkerCache, _: &mut dyn FnMut(Self::Response)) -> Self::Response {
        let plans = match self.manual_plan() {
            Some(plan) => vec![plan],
            None => self.clusters.iter().map(|plan| Plan::clone(plan)).collect(),
        };
        let given;
        let hosts = match self.hosts {
            Hosts::Today => ColumnHosts::Today,
            Hosts::New(model) => ColumnHosts::Counted(model),
            Hosts::Same => ColumnHosts::Given(Target::Same),
            Hosts::Cluster(ref plan) => ColumnHosts::Given(Target::Cluster(plan)),
            Hosts::Typed(count, model) => {
                given = typed_hosts(count, model);
                ColumnHosts::Given(Target::Cluster(&given))
            }
            Hosts::Linked(ref payload) => {
                given = link::decode(payload).map_err(OpenError::from_problem)?;
                ColumnHosts::Given(Target::Cluster(&given))
            }
        };
        match separate_requests(&plans, &self.terms).map_err(OpenError::from_problem)? {
            Some(clusters) => {
                let results = clusters.iter().map(|(plan, request)| {
                    (*plan, Columns::new(std::slice::from_ref(plan), hosts, request))
                });
                let results = Vec::from_iter(results);
                SizingAnswer::separate(&results, self.lists_items).ok_or_else(|| {
                    let problem = results.into_iter().find_map(|(_, result)| result.err());
                    problem.map_or_else(OpenError::worker_failed, OpenError::from_problem)
                })
            }
            None => {
                let columns =
                    Columns::new(&plans, hosts, &self.terms).map_err(OpenError::from_problem)?;
                SizingAnswer::new(&columns, self.hosts == Hosts::Today, self.lists_items)
                    .ok_or_else(OpenError::worker_failed)
            }
        }
    }
}

impl SizeCluster {
    /// Whether each of several clusters gets its own result.
    pub fn keeps_separate(&self) -> bool {
        self.terms.grouping == Some(Grouping::Separate)
    }

    /// A plan of the manually entered VMs, if any. They share the total disk space and CPU load.
    fn manual_plan(&self) -> Option<Plan> {
        let mut plan = Plan { vms: self.vms.clone()?, ..Plan::empty("", PlatformId::Vsphere8) };
        plan.set_platform_key(
            self.clusters.first().map_or(&self.platform, |own| own.platform_key()),
        );
        if let Some(own) = self.clusters.first() {
            (plan.hosts, plan.storage) = (own.hosts.clone(), own.storage.clone());
            (plan.network, plan.operations) = (own.network.clone(), own.operations);
            (plan.policy, plan.costs) = (own.policy.clone(), own.costs.clone());
            plan.assumed = own.current_assumptions();
            // The measurements describe other VMs.
            let policy = &mut plan.policy;
            (policy.cpu_load_vcpus, policy.cpu_load_vm_sum) = (None, None);
            (policy.cpu_load_is_peak, policy.memory_basis) = (None, None);
            policy.memory_request = None;
            plan.storage.space_by_datastore.clear();
        }
        let disk = self.disk.and_then(|disk| disk.bytes().checked_div(plan.vm_count()));
        plan.vms.iter_mut().for_each(|vm| vm.disk = disk.map(DiskSpace::from_bytes));
        plan.policy.cpu_load = self.cpu_load;
        Some(plan)
    }
}

#[cfg(test)]
mod tests {
    use headroom_model::units::Memory;

    use super::*;
    use crate::example;
    use crate::requests::run_sync;

    fn request(platform: PlatformId) -> SizeCluster {
        let mut terms = Box::<Request>::default();
        terms.platforms.push(platform);
        SizeCluster {
            vms: None,
            clusters: vec![Shared::new(example::plan())],
            platform: platform.facts().key.to_owned(),
            hosts: Hosts::New(HostModel::new(Memory::from_gib(256), 32)),
            disk: None,
            cpu_load: None,
            terms,
            lists_items: false,
        }
    }

    #[test]
    fn hyperconverged_hosts_reserve_memory_for_their_storage() {
        // Three hosts fit the 640 GiB of VMs, but not once Ceph has reserved its memory.
        let vm = VmGroup::new("vm", Memory::from_gib(8), 2);
        let shared = SizeCluster {
            vms: Some(vec![VmGroup { count: 80, ..vm }]),
            ..request(PlatformId::Proxmox)
        };
        let mut ceph = shared.clone();
        ceph.terms.is_hyperconverged = true;
        let [shared, ceph] =
            [shared, ceph].map(|request| run_sync(request, &example::plan()).expect("a design"));
        assert!(ceph.overview.terms.iter().any(|(_, text)| text.starts_with("Ceph")));
        assert_eq!([shared, ceph].map(|answer| answer.purchase.expect("new hosts").hosts), [4, 5]);
    }

    #[test]
    fn error_names_the_vms_that_exceed_the_host_size() {
        let small = SizeCluster {
            hosts: Hosts::New(HostModel::new(Memory::from_gib(24), 32)),
            ..request(PlatformId::HyperV2022)
        };
        let refusal = run_sync(small, &example::plan()).expect_err("no design");
        assert!(refusal.cause.contains("cache1"), "{refusal:?}");
    }
}
