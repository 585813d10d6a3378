//! Sizes a new cluster: the fewest identical hosts on which a set of VMs passes every check.
//!
//! [`workload`] extracts the VMs, [`search`] finds the host count of one cluster, and [`split`] divides
//! VMs that exceed the platform's cluster limits.

mod demand;
mod errors;
mod limit;
mod minimums;
mod request;
mod search;
mod split;
mod workload;

pub use limit::{Limit, Resource};
pub use minimums::Minimum;
pub use request::{HostModel, Request};

use crate::advice::worth::{hypervisor_cores, windows_cores};
use crate::assess::checks::CheckState;
use crate::assess::checks::cpu::vcpus_and_cores;
use crate::base::problem::Problem;
use crate::cluster::Dimension;
use crate::cluster::sizing::{counts, host_room, running_memory};
use crate::model::{CheckKind, Plan, PlatformId, Scheduler};
use crate::settings::{CostsInForce, Effort, PolicyInForce};
use crate::units::{CpuRatio, Memory, Percent};
use errors::no_vms;
use request::check_request;
use search::Found;

/// The result for every platform and host model.
#[derive(Debug, Clone, PartialEq)]
#[non_exhaustive]
pub struct Sizing {
    /// The VMs that need capacity, growth included.
    pub vms: u64,
    /// Their memory, without overhead.
    pub memory: Memory,
    /// Their vCPUs.
    pub vcpus: u64,
    /// The host failures that each cluster survives.
    pub tolerate: u32,
    /// One entry for each platform and host model.
    pub options: Vec<SizingOption>,
    /// What was assumed or ignored, in sentences.
    pub assumptions: Vec<String>,
}

/// The result for one platform and one host model.
#[derive(Debug, Clone, PartialEq)]
#[non_exhaustive]
pub struct SizingOption {
    /// The platform.
    pub platform: PlatformId,
    /// The host model.
    pub host: HostModel,
    /// The design, or why there is none.
    pub design: Result<Design, Problem>,
}

/// Hosts that pass every check.
#[derive(Debug, Clone, PartialEq)]
#[non_exhaustive]
pub struct Design {
    /// A plan for each cluster, with the placement that passes.
    pub clusters: Vec<Plan>,
    /// What sets the host count of the largest cluster.
    pub limit: Limit,
    /// The hosts that each resource needs by itself.
    pub minimums: Vec<Minimum>,
    /// The highest share of installed memory that a cluster uses after the failures.
    pub utilization: Percent,
    /// The highest vCPU-to-core ratio of a cluster after the failures.
    pub vcpus_per_core: CpuRatio,
    /// The cores to license, including the platform's minimums.
    pub licensed_cores: u64,
    /// The scheduler mode that must be set, if the platform's default needs more hosts.
    pub scheduler: Option<Scheduler>,
    /// Whether quorum or storage relies on a witness outside the hosts.
    pub needs_witness: bool,
}

impl Design {
    /// The total number of hosts.
    pub fn hosts(&self) -> u64 {
        self.clusters.iter().map(Plan::host_count).sum()
    }
}

/// Sizes a new cluster for the VMs of these plans. Their hosts are ignored.
///
/// ```
/// use headroom::sizing::{HostModel, Request, size};
/// use headroom::{Effort, Memory, Plan, PlatformId, VmGroup};
///
/// let mut plan = Plan::empty("Today", PlatformId::Vsphere8);
/// plan.vms.push(VmGroup { count: 60, ..VmGroup::new("vm", Memory::from_gib(16), 4) });
/// let mut request = Request::default();
/// request.hosts.push(HostModel { memory: Memory::from_gib(512), cores: 32 });
///
/// let sizing = size(&[plan], &request, Effort::THOROUGH)?;
/// assert_eq!(sizing.options[0].design.clone()?.hosts(), 3);
/// # Ok::<(), headroom::Problem>(())
/// ```
///
/// # Errors
///
/// Fails if the request or a VM is invalid, or if no option has a design.
pub fn size(plans: &[Plan], request: &Request, effort: Effort) -> Result<Sizing, Problem> {
    size_with_progress(plans, request, effort, &mut |_, _| {})
}

/// Like [`size`], but reports the number of finished options and their total.
///
/// # Errors
///
/// The same as for [`size`].
pub fn size_with_progress(
    plans: &[Plan],
    request: &Request,
    effort: Effort,
    progress: &mut dyn FnMut(usize, usize),
) -> Result<Sizing, Problem> {
    check_request(request)?;
    let workload = workload::extract(plans, request)?;
    let own = [workload.plan.platform];
    let platforms = if request.platforms.is_empty() {
        &own[..]
    } else {
        &request.platforms
    };
    let total = platforms.len() * request.hosts.len();
    let mut options = Vec::new();
    for &platform in platforms {
        for &host in &request.hosts {
            let found = split::size_clusters(&workload.on(platform, host), effort);
            let design = found.and_then(|found| design(found, &workload));
            options.push(SizingOption {
                platform,
                host,
                design,
            });
            progress(options.len(), total);
        }
    }
    if let Some(Err(problem)) = options.first().map(|option| &option.design)
        && options.iter().all(|option| option.design.is_err())
    {
        return Err(problem.clone());
    }
    let policy = PolicyInForce::of(&workload.plan);
    let counted = || workload.plan.vms.iter().filter(|vm| counts(&policy, vm));
    let memory = counted().map(|vm| running_memory(&policy, vm).times(vm.count.into()));
    let caveats = platform_caveats(&options);
    Ok(Sizing {
        vms: counted().map(|vm| u64::from(vm.count)).sum(),
        memory: memory.fold(Memory::ZERO, Memory::plus),
        vcpus: counted()
            .map(|vm| u64::from(vm.vcpus) * u64::from(vm.count))
            .sum(),
        tolerate: policy.tolerate.value,
        options,
        assumptions: [workload.assumptions, caveats].concat(),
    })
}

/// What the vendors ask for beyond the checks.
///
/// Sources: XCP-ng's `docs/management/ha.md`, and Microsoft's ODIN sizer.
fn platform_caveats(options: &[SizingOption]) -> Vec<String> {
    let plans = || {
        options
            .iter()
            .flat_map(|option| &option.design)
            .flat_map(|design| &design.clusters)
    };
    let has_pair = plans().any(|plan| plan.platform == PlatformId::XcpNg && plan.host_count() == 2);
    let has_bridge = plans().any(|plan| plan.platform == PlatformId::AzureLocal);
    let caveats = [
has_pair.then_some("XCP-ng strongly recommends at least three hosts for HA, even if the VMs fit on two."),
has_bridge.then_some("Azure Local also runs a resource bridge VM (8 GB, 4 vCPUs), which counts only if you list it."),
];
    caveats.into_iter().flatten().map(str::to_owned).collect()
}

fn design(found: Vec<Found>, workload: &workload::Workload) -> Result<Design, Problem> {
    let largest = found.iter().max_by_key(|one| one.plan.host_count());
    let largest = largest.ok_or_else(no_vms)?;
    let (plan, hosts) = (
        &largest.plan,
        found.iter().map(|one| one.plan.host_count()).sum::<u64>(),
    );
    let cores = plan.hosts.first().map_or(0, |host| host.cores);
    let sockets = CostsInForce::of(plan).processors.value;
    let is_windows_server =
        plan.platform.is_of_windows() && plan.platform != PlatformId::AzureLocal;
    let licensed_cores = if is_windows_server {
        windows_cores(cores, sockets) * hosts
    } else {
        hypervisor_cores(
            plan.platform_facts().licensed_cores.value,
            cores,
            sockets,
            hosts as u32,
        )
    };
    let ratio = |one: &Found| {
        let (vcpus, cores) = vcpus_and_cores(&one.plan, &one.answers.cluster);
        CpuRatio::from_thousandths((vcpus * 1000).div_ceil(cores.max(1)))
    };
    Ok(Design {
        limit: largest.limit.clone(),
        minimums: minimums::minimums(&found),
        utilization: found.iter().map(utilization).max().unwrap_or_default(),
        vcpus_per_core: found.iter().map(ratio).fold(ratio(largest), Ord::max),
        licensed_cores,
        needs_witness: found.iter().any(needs_witness),
        scheduler: found.iter().find_map(|one| one.plan.policy.scheduler),
        clusters: found.iter().map(|one| workload.finished(one)).collect(),
    })
}

fn needs_witness(found: &Found) -> bool {
    let mut pools = found.answers.cluster.storage.iter();
    pools.any(|pool| pool.witness.is_some())
        || found.answers.summary().state(CheckKind::Quorum) == CheckState::Assumed
}

/// The share of the surviving hosts' memory that they and the VMs use.
fn utilization(found: &Found) -> Percent {
    let (plan, cluster) = (&found.plan, &found.answers.cluster);
    let Some(host) = plan.hosts.first() else {
        return Percent::default();
    };
    let survivors = plan
        .host_count()
        .saturating_sub(cluster.failures.into())
        .max(1);
    let reserve = host_room(plan, &PolicyInForce::of(plan), host).reserve;
    let (mut protected, mut others) = (0, 0);
    for kind in cluster.unit_indices().map(|unit| cluster.kind_of(unit)) {
        let restarting = kind.least.demand[Dimension::Memory];
        protected += restarting as u64;
        others += (kind.kept.demand[Dimension::Memory] - restarting).max(0) as u64;
    }
    // Unprotected VMs survive only on the surviving hosts.
    let others = others / plan.host_count().max(1) * survivors;
    let used = protected + others + reserve.times(survivors).kib();
    Percent::of(used, host.memory.times(survivors).kib())
}
