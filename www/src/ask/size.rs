//! The sizing of a new cluster on one platform.

use headroom::assess::checks::words::memory_up;
use headroom::base::words::{counted, list, vms};
use headroom::cluster::sizing::host_room;
use headroom::model::{Plan, PlatformId, SharedStorage, StorageKind, VmGroup};
use headroom::report::sizing::explanation;
use headroom::settings::choices::Choice;
use headroom::settings::{Effort, PolicyInForce};
use headroom::sizing::{Design, HostModel, Request, Resource, Sizing, SizingOption, size};
use headroom::units::{Memory, Percent, count};
use serde::{Deserialize, Serialize};

use super::{Ask, WorkerCache};
use crate::state::open::Refusal;

/// Requests the host count for one platform and one host model.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct Size {
    /// The VMs; `None`: those of the plan that comes with the request.
    pub vms: Option<Vec<VmGroup>>,
    /// The platform of the new cluster.
    pub platform: PlatformId,
    /// The installed memory of a host.
    pub memory: Memory,
    /// The physical cores of a host.
    pub cores: u32,
    /// The host failures to survive.
    pub failures: u32,
    /// Whether the hosts also run the platform's distributed storage, if it has one.
    pub is_hyperconverged: bool,
    /// The yearly growth in the number of VMs.
    pub growth: Percent,
    /// The years of growth.
    pub years: u32,
    /// The most memory that a host may use after the failures.
    pub max_utilization: Option<Percent>,
}

/// A cluster that passes every check.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct HostCount {
    /// The number, memory and vCPUs of the VMs, including growth.
    pub demand: String,
    /// The total number of hosts.
    pub hosts: u64,
    /// The number of clusters that they form.
    pub clusters: u64,
    /// The resources that set the count, as the object of a sentence.
    pub set_by: String,
    /// The hosts that each resource needs by itself.
    pub minimums: Vec<Minimum>,
    /// Why one host fewer does not pass, and what the result requires.
    pub explanation: String,
    /// The memory in use after the failures, in whole percent.
    pub utilization: u64,
    /// A cell for each of the [`DETAILS`].
    pub details: [String; DETAILS.len()],
    /// What was assumed or ignored.
    pub assumptions: Vec<String>,
}

/// The hosts that one resource needs.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct Minimum {
    /// The name of the resource.
    pub resource: String,
    /// The hosts, including those that may fail.
    pub hosts: u64,
    /// Whether the resource sets the host count.
    pub is_limit: bool,
}

/// The column headers of [`HostCount::details`].
pub const DETAILS: [&str; 5] = [
    "Storage",
    "Host reserve",
    "Usable per host",
    "vCPUs per core",
    "Licensed cores",
];

impl Ask for Size {
    type Answer = Result<HostCount, Refusal>;

    fn answer(self, cache: &mut WorkerCache, _: &mut dyn FnMut(Self::Answer)) -> Self::Answer {
        let mut plan = match self.vms {
            Some(vms) => Plan {
                vms,
                ..Plan::empty("", self.platform)
            },
            None => cache.plan(),
        };
        if self.is_hyperconverged {
            hyperconverge(&mut plan, self.platform);
        }
        let mut request = Request::default();
        request.hosts.push(HostModel {
            memory: self.memory,
            cores: self.cores,
        });
        request.platforms.push(self.platform);
        (request.tolerate, request.max_utilization) = (Some(self.failures), self.max_utilization);
        (request.growth, request.years) = (self.growth, self.years);
        let effort = Effort::thorough(&plan);
        let sizing = size(&[plan], &request, effort).map_err(Refusal::of)?;
        let option = sizing.options.first().ok_or_else(Refusal::unanswered)?;
        let design = option.design.as_ref();
        let design = design.map_err(|problem| Refusal::of(problem.clone()))?;
        host_count(&sizing, option, design).ok_or_else(Refusal::unanswered)
    }
}

/// Moves a plan to the distributed storage of a platform. A plan that already uses one there keeps it.
fn hyperconverge(plan: &mut Plan, platform: PlatformId) {
    const PREFERRED: [StorageKind; 4] = [
        StorageKind::Ceph,
        StorageKind::StorageSpacesDirect,
        StorageKind::VsanExpress,
        StorageKind::VsanOriginal,
    ];
    let supported = platform.facts().storages;
    if plan.platform == platform && supported.contains(&plan.storage_kind()) {
        return;
    }
    if plan.platform != platform {
        (plan.platform, plan.policy.scheduler) = (platform, None);
    }
    plan.storage = SharedStorage {
        kind: PREFERRED.into_iter().find(|kind| supported.contains(kind)),
        ..SharedStorage::default()
    };
}

fn host_count(sizing: &Sizing, option: &SizingOption, design: &Design) -> Option<HostCount> {
    let plan = design.clusters.first()?;
    let capacity = host_room(plan, &PolicyInForce::of(plan), plan.hosts.first()?);
    let storage = match plan.storage_kind() {
        StorageKind::NotTold => format!("{} (assumed)", StorageKind::External.word().label),
        kind => kind.word().label.to_owned(),
    };
    let tenths = design.vcpus_per_core.thousandths().div_ceil(100);
    let is_limit = |resource, hosts| resource == design.limit.resource || hosts == design.hosts();
    let minimums = design.minimums.iter().map(|minimum| Minimum {
        resource: minimum.resource.label().to_owned(),
        hosts: minimum.hosts,
        is_limit: is_limit(minimum.resource, minimum.hosts),
    });
    Some(HostCount {
        demand: format!(
            "{} with {} and {}",
            vms(sizing.vms),
            memory_up(sizing.memory.kib() as i64),
            counted(sizing.vcpus, "vCPU", "vCPUs")
        ),
        hosts: design.hosts(),
        clusters: design.clusters.len() as u64,
        set_by: set_by(design),
        minimums: minimums.collect(),
        explanation: explanation(option).join(" "),
        utilization: design.utilization.hundredths().div_ceil(100),
        details: [
            storage,
            memory_up(capacity.reserve.kib() as i64),
            format!("{} GiB", count(capacity.usable.gib() as u64)),
            format!("{}.{}", tenths / 10, tenths % 10),
            count(design.licensed_cores),
        ],
        assumptions: sizing.assumptions.clone(),
    })
}

/// The resource that rules out one host fewer, followed by any that need as many hosts.
fn set_by(design: &Design) -> String {
    let first = design.limit.resource;
    let minimums = design.minimums.iter();
    let ties = minimums.filter(|one| one.resource != first && one.hosts == design.hosts());
    let resources = [first].into_iter().chain(ties.map(|one| one.resource));
    let name = |resource: Resource| match resource {
        Resource::Cpu => resource.label().to_owned(),
        _ => resource.label().to_ascii_lowercase(),
    };
    list(resources.map(name), 2)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::ask::at_once;
    use crate::state::example;

    fn request(platform: PlatformId) -> Size {
        Size {
            vms: None,
            platform,
            memory: Memory::from_gib(256),
            cores: 32,
            failures: 1,
            is_hyperconverged: false,
            growth: Percent::default(),
            years: 0,
            max_utilization: None,
        }
    }

    #[test]
    fn hyperconverged_hosts_reserve_memory_for_their_storage() {
        // Three hosts have room for 720 GiB, but not beside Ceph.
        let vm = VmGroup::new("vm", Memory::from_gib(8), 2);
        let shared = Size {
            vms: Some(vec![VmGroup { count: 90, ..vm }]),
            ..request(PlatformId::Proxmox)
        };
        let ceph = Size {
            is_hyperconverged: true,
            ..shared.clone()
        };
        let [shared, ceph] =
            [shared, ceph].map(|one| at_once(one, &example::plan()).expect("a design"));
        assert_eq!((shared.hosts, ceph.hosts), (4, 5));
        assert_eq!(ceph.details[0], "Ceph");
    }

    #[test]
    fn a_host_that_is_too_small_names_the_vms() {
        let small = Size {
            memory: Memory::from_gib(24),
            ..request(PlatformId::HyperV2022)
        };
        let refusal = at_once(small, &example::plan()).expect_err("no design");
        assert!(refusal.cause.contains("cache1"), "{refusal:?}");
    }
}
