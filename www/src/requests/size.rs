//! The worker request that sizes a cluster on one platform.

use headroom_analysis::sizing::{
    ColumnHosts, Columns, Grouping, HostDetails, HostModel, Request, Target, Totals,
    separate_requests, typed_hosts,
};
use headroom_document::link;
use headroom_model::model::{Plan, PlatformId, Protection, VmGroup};
use headroom_model::units::{CpuRatio, DiskSpace, Megahertz, Memory, Money, Percent};
use serde::{Deserialize, Serialize};

use super::open::OpenError;
use super::{WorkerCache, WorkerRequest};
use crate::report::sizing::SizingAnswer;
use crate::shared::Shared;

/// An optional numeric input. Each sets the field of a similar name in the core's [`Request`].
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum NumericInput {
    /// The number of VMs in the totals.
    TotalVms,
    /// Their vCPUs.
    TotalVcpus,
    /// Their memory.
    TotalMemory,
    /// Their disk space.
    TotalDisk,
    /// Their measured CPU load.
    TotalLoad,
    /// The core speed of a new host.
    Clock,
    /// The drives per host.
    Drives,
    /// The size of each drive.
    DriveSize,
    /// The GPUs per host.
    Gpus,
    /// The data reduction.
    Reduction,
    /// The target for storage utilization.
    StorageTarget,
    /// The vCPUs per core.
    Ratio,
    /// The cores that each host reserves.
    ReservedCores,
    /// The target for CPU utilization.
    CpuTarget,
    /// The target for memory utilization.
    MemoryTarget,
    /// The memory that each host reserves.
    HostReserve,
    /// The utilization limit of each host.
    MaxUtilization,
    /// The minimum number of hosts.
    MinHosts,
    /// The price of a host.
    HostPrice,
    /// The price of a licensed core.
    CorePrice,
    /// The years of licenses that the cost includes.
    LicenseYears,
}

/// The hosts of a sizing.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub enum Hosts {
    /// As many of this model as the VMs need.
    New { memory: Memory, cores: u32 },
    /// This many of this model.
    Typed { count: u32, memory: Memory, cores: u32 },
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
    /// The key of the new platform or its version.
    pub platform: String,
    /// The hosts that receive the VMs.
    pub hosts: Hosts,
    /// The host failures to survive. `None` means the target of the first cluster.
    pub failures: Option<u32>,
    /// Whether the target is the loss of one of two rooms instead.
    pub two_rooms: bool,
    /// Whether each of several clusters gets its own result.
    pub keeps_separate: bool,
    /// Whether the result lists what to buy, which may take a search for a fix.
    pub lists_items: bool,
    /// The key of the storage type. Any other text selects the default.
    pub storage: String,
    /// The data protection.
    pub protection: Option<Protection>,
    /// Whether disks count with their provisioned size.
    pub count_provisioned: Option<bool>,
    /// Patterns for the names of VMs to omit.
    pub exclude: Vec<String>,
    /// The yearly growth in the number of VMs.
    pub growth: Percent,
    /// The years of growth.
    pub years: u32,
    /// The numbers that were entered, each in its smallest unit.
    pub numbers: Vec<(NumericInput, u64)>,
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
            Hosts::New { memory, cores } => ColumnHosts::Counted(HostModel { memory, cores }),
            Hosts::Same => ColumnHosts::Given(Target::Same),
            Hosts::Cluster(ref plan) => ColumnHosts::Given(Target::Cluster(plan)),
            Hosts::Typed { count, memory, cores } => {
                given = typed_hosts(count, HostModel { memory, cores });
                ColumnHosts::Given(Target::Cluster(&given))
            }
            Hosts::Linked(ref payload) => {
                given = link::decode(payload).map_err(OpenError::from_problem)?;
                ColumnHosts::Given(Target::Cluster(&given))
            }
        };
        let request = self.core_request();
        match separate_requests(&plans, &request).map_err(OpenError::from_problem)? {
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
                    Columns::new(&plans, hosts, &request).map_err(OpenError::from_problem)?;
                SizingAnswer::new(&columns, self.hosts == Hosts::Today, self.lists_items)
                    .ok_or_else(OpenError::worker_failed)
            }
        }
    }
}

impl SizeCluster {
    /// The value of a number, if it was entered.
    pub fn number(&self, input: NumericInput) -> Option<u64> {
        let entry = self.numbers.iter().find(|(number, _)| *number == input);
        entry.map(|(_, value)| *value)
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
        let disk = self
            .number(NumericInput::TotalDisk)
            .and_then(|bytes| bytes.checked_div(plan.vm_count()));
        plan.vms.iter_mut().for_each(|vm| vm.disk = disk.map(DiskSpace::from_bytes));
        plan.policy.cpu_load = self.number(NumericInput::TotalLoad).map(Megahertz::new);
        Some(plan)
    }

    fn core_request(&self) -> Request {
        let integer = |number| self.number(number).and_then(|value| u32::try_from(value).ok());
        let percent = |number| self.number(number).map(Percent::from_hundredths);
        let memory = |number| self.number(number).map(Memory::from_kib);
        let space = |number| self.number(number).map(DiskSpace::from_bytes);
        let price = |number| self.number(number).map(Money::from_cents);
        let mut details = HostDetails::default();
        details.clock = self.number(NumericInput::Clock).map(Megahertz::new);
        (details.drives, details.drive_size) =
            (integer(NumericInput::Drives), space(NumericInput::DriveSize));
        (details.price, details.gpus) =
            (price(NumericInput::HostPrice), integer(NumericInput::Gpus));
        let mut request = Request::default();
        request.host_details.push(details);
        request.add_platform(&self.platform);
        request.replaces_manager = true;
        request.set_storage(&self.storage);
        request.totals = integer(NumericInput::TotalVms).and_then(|vms| {
            let mut totals = Totals::new(
                vms,
                integer(NumericInput::TotalVcpus)?,
                memory(NumericInput::TotalMemory)?,
            );
            totals.storage = space(NumericInput::TotalDisk);
            Some(totals)
        });
        request.exclude.clone_from(&self.exclude);
        (request.tolerate, request.two_rooms) = (self.failures, self.two_rooms);
        request.grouping =
            Some(if self.keeps_separate { Grouping::Separate } else { Grouping::Merged });
        (request.growth, request.years) = (self.growth, self.years);
        (request.protection, request.count_provisioned) = (self.protection, self.count_provisioned);
        request.data_reduction =
            self.number(NumericInput::Reduction).map(|ratio| Percent::from_ratio(ratio, 1000));
        request.storage_target = percent(NumericInput::StorageTarget);
        request.vcpus_per_core = self.number(NumericInput::Ratio).map(CpuRatio::from_thousandths);
        request.reserved_cores = integer(NumericInput::ReservedCores);
        request.cpu_target = percent(NumericInput::CpuTarget);
        request.memory_target = percent(NumericInput::MemoryTarget);
        request.host_reserve = memory(NumericInput::HostReserve);
        request.max_utilization = percent(NumericInput::MaxUtilization);
        request.min_hosts = integer(NumericInput::MinHosts);
        request.core_price = price(NumericInput::CorePrice);
        request.license_years = integer(NumericInput::LicenseYears);
        request
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::example;
    use crate::requests::run_sync;

    fn request(platform: PlatformId) -> SizeCluster {
        SizeCluster {
            vms: None,
            clusters: vec![Shared::new(example::plan())],
            platform: platform.facts().key.to_owned(),
            hosts: Hosts::New { memory: Memory::from_gib(256), cores: 32 },
            failures: None,
            two_rooms: false,
            keeps_separate: false,
            lists_items: false,
            storage: String::new(),
            protection: None,
            count_provisioned: None,
            exclude: Vec::new(),
            growth: Percent::default(),
            years: 0,
            numbers: Vec::new(),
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
        let ceph = SizeCluster { storage: "hyperconverged".to_owned(), ..shared.clone() };
        let [shared, ceph] =
            [shared, ceph].map(|request| run_sync(request, &example::plan()).expect("a design"));
        assert!(ceph.overview.terms.iter().any(|(_, text)| text.starts_with("Ceph")));
        assert_eq!([shared, ceph].map(|answer| answer.purchase.expect("new hosts").hosts), [4, 5]);
    }

    #[test]
    fn error_names_the_vms_that_exceed_the_host_size() {
        let small = SizeCluster {
            hosts: Hosts::New { memory: Memory::from_gib(24), cores: 32 },
            ..request(PlatformId::HyperV2022)
        };
        let refusal = run_sync(small, &example::plan()).expect_err("no design");
        assert!(refusal.cause.contains("cache1"), "{refusal:?}");
    }
}
