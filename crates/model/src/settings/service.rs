//! The fields and effective settings of a service.

use super::Setting;
use super::fields::{Field, always, optional};
use crate::base::code;
use crate::base::words::alternatives;
use crate::model::platform::Fact;
use crate::model::{Plan, PlatformId, Service, SharedDisk, StorageKind, Takeover, VmGroup};

/// A service with its defaults filled in.
#[derive(Debug, Clone, Copy, PartialEq)]
pub struct EffectiveService {
    /// The failover method for a VM that is down.
    pub takeover: Setting<Takeover>,
    /// The number of nodes that must run. `None` means all.
    pub needed: Setting<Option<u32>>,
    /// Nodes outside of this cluster.
    pub elsewhere: Setting<u32>,
    /// The disk that its nodes share.
    pub shared_disk: Setting<SharedDisk>,
    /// The replication interval in seconds. `None` if there is no replica.
    pub replica_seconds: Setting<Option<u32>>,
}

impl EffectiveService {
    /// Resolves the settings of a service against their defaults.
    pub fn from_service(service: &Service) -> EffectiveService {
        let takeover = Setting::new(
            service.takeover,
            Fact::verified(Takeover::HostCluster, "standard HA behavior"),
        );
        let needed = match takeover.value {
            Takeover::GuestCluster | Takeover::LoadBalancer => Some(1),
            Takeover::HostCluster | Takeover::Nothing => None,
        };
        EffectiveService {
            takeover,
            needed: Setting::new(
                service.needed.map(Some),
                Fact::verified(needed, "one node is enough with a guest cluster or load balancer"),
            ),
            elsewhere: Setting::new(
                service.elsewhere,
                match service.physical {
                    Some(physical) => Fact::verified(physical, "the service's physical servers"),
                    None => Fact::verified(0, "all nodes are in this cluster"),
                },
            ),
            shared_disk: Setting::new(
                service.shared_disk,
                Fact::verified(SharedDisk::NotTold, "not specified"),
            ),
            replica_seconds: Setting::new(
                service.replica_seconds.map(Some),
                Fact::verified(None, "no replica"),
            ),
        }
    }
}

/// The shared disks that support a guest cluster on this platform. A physical node cannot use a virtual disk file.
pub fn supported_disks(plan: &Plan, service: &Service) -> impl Iterator<Item = SharedDisk> {
    const PHYSICAL_NODE_DISKS: [SharedDisk; 3] =
        [SharedDisk::Iscsi, SharedDisk::FibreChannel, SharedDisk::Smb];
    let is_virtual = service.physical.unwrap_or_default() == 0;
    let disks = plan.platform_facts().shared_disks.iter().copied();
    disks.filter(move |disk| is_virtual || PHYSICAL_NODE_DISKS.contains(disk))
}

/// Whether the service's shared disk supports a guest cluster. True if there is none, or it is unspecified.
pub fn has_supported_disk(plan: &Plan, service: &Service) -> bool {
    let disk_kind = service.shared_disk.unwrap_or_default();
    let has_no_shared_disk = matches!(disk_kind, SharedDisk::None | SharedDisk::NotTold);
    has_no_shared_disk || supported_disks(plan, service).any(|disk| disk == disk_kind)
}

/// The VM groups that contain members of `service`.
pub fn groups<'a>(plan: &'a Plan, service: &'a Service) -> impl Iterator<Item = &'a VmGroup> {
    let groups = plan.vms.iter();
    groups.filter(|group| !service.members(group).is_empty())
}

/// Whether a stateful service restarts from a replica, which may lack the latest changes.
pub fn restarts_from_copy(plan: &Plan, service: &Service) -> bool {
    let is_replicated = |pool: &str| {
        let kind = plan.pool_index(pool).and_then(|index| plan.storage_kinds().nth(index));
        kind == Some(StorageKind::Replicated)
    };
    let mut groups = groups(plan, service).filter(|_| is_stateful(service) != Some(false));
    groups.any(|group| match group.disks.as_slice() {
        _ if !group.copies_on.is_empty() => true,
        [] => is_replicated(""),
        disks => disks.iter().any(|disk| is_replicated(&disk.pool)),
    })
}

/// Whether a service stores data, if the plan specifies or implies it.
pub fn is_stateful(service: &Service) -> Option<bool> {
    let has_disk =
        !matches!(service.shared_disk.unwrap_or_default(), SharedDisk::None | SharedDisk::NotTold);
    service.keeps_data.or(match service.takeover {
        _ if has_disk => Some(true),
        Some(Takeover::GuestCluster) => Some(true),
        Some(Takeover::LoadBalancer) => Some(false),
        _ => None,
    })
}

/// Whether the application is cluster-aware, if the plan specifies or implies it.
pub fn is_cluster_aware(service: &Service) -> Option<bool> {
    let is_guest_cluster = service.takeover == Some(Takeover::GuestCluster);
    service.knows_clusters.or(is_guest_cluster.then_some(true))
}

/// Whether a guest cluster uses a shared disk that this platform does not support.
pub fn has_unsupported_disk(plan: &Plan, service: &Service) -> bool {
    EffectiveService::from_service(service).takeover.value == Takeover::GuestCluster
        && !has_supported_disk(plan, service)
}

/// Whether other nodes take over from one that is down.
pub fn has_node_failover(service: &Service) -> bool {
    matches!(
        EffectiveService::from_service(service).takeover.value,
        Takeover::GuestCluster | Takeover::LoadBalancer
    )
}

/// The replication interval of a service in seconds. The error explains why it is not supported.
pub fn replica(plan: &Plan, service: &Service) -> Result<Option<u32>, String> {
    let Some(seconds) = service.replica_seconds.filter(|seconds| *seconds > 0) else {
        return Ok(None);
    };
    let has_unreplicable_disk =
        matches!(service.shared_disk, Some(SharedDisk::SharedVhdx | SharedDisk::FibreChannel));
    // Hyper-V Replica came with Windows Server 2012, and its other intervals with R2.
    let intervals: &[u32] = match plan.platform {
        PlatformId::HyperV2008 | PlatformId::HyperV2008R2 => &[],
        PlatformId::HyperV2012 => &[300],
        newer if newer.is_windows() => &[30, 300, 900],
        _ => &[seconds],
    };
    match () {
        () if has_unreplicable_disk => {
            Err(format!("the shared disk of {} cannot be replicated", service.name))
        }
        () if intervals.is_empty() => {
            Err(format!("{} does not support VM replication", plan.platform_facts().name))
        }
        () if plan.platform == PlatformId::Proxmox && seconds < 60 => Err(format!(
            "Proxmox VE replicates at most once a minute, but {} specifies every {seconds} s",
            service.name
        )),
        () if !intervals.contains(&seconds) => {
            let intervals: Vec<String> = intervals.iter().map(u32::to_string).collect();
            Err(format!(
                "{} specifies an interval of {seconds} s, but Hyper-V Replica supports only {} s",
                service.name,
                alternatives(&intervals)
            ))
        }
        () => Ok(Some(seconds)),
    }
}

/// The default interval of Hyper-V Replica in seconds, since Windows Server 2012.
pub const DEFAULT_REPLICA_SECONDS: u32 = 300;

/// Whether the VMs of a service could have a replica on this platform.
pub fn can_replicate(plan: &Plan, service: &Service) -> bool {
    let replicated = Service { replica_seconds: Some(DEFAULT_REPLICA_SECONDS), ..service.clone() };
    matches!(replica(plan, &replicated), Ok(Some(_)))
}

/// Builds the [`Field`] for a service setting that has a default.
macro_rules! service {
    ($name:ident: $path:literal, $label:literal) => {
        optional!(Service, $name: $path, $label)
            .default(|service, _| EffectiveService::from_service(service).$name.into_value())
            .since(2)
    };
}

/// The settings of a service.
pub static SERVICE: &[Field<Service>] = &[
    always!(Service, name: "services[].name", "Service name").required().since(2),
    always!(Service, vms: "services[].vms", "Member VMs")
        .help("The names of VMs or VM groups.")
        .since(2),
    service!(needed: "services[].needed", "Required nodes")
        .none_labels("all", "all")
        .min(1, code::INVALID_SERVICE_VALUE),
    service!(takeover: "services[].takeover", "Failover method"),
    service!(elsewhere: "services[].nodesElsewhere", "Nodes outside this cluster")
        .help("Nodes in another cluster or on physical servers."),
    service!(shared_disk: "services[].sharedDisk", "Shared disk"),
    optional!(Service, is_monitored: "services[].monitored", "Application is monitored")
        .placeholder("not specified")
        .since(2),
    service!(replica_seconds: "services[].replicaSeconds", "Replica interval in seconds")
        .none_labels("no replica", "no replica")
        .help("For a replica at another site. Hyper-V Replica supports 30, 300 and 900.")
        .min(1, code::INVALID_SERVICE_VALUE),
    optional!(Service, outage_hour: "services[].outageHour", "Outage cost per hour")
        .placeholder("not specified")
        .help("In the plan's currency.")
        .since(2),
    optional!(
        Service, changed_gigabytes: "services[].changedGigabytesPerHour",
        "Changed data in GB per hour"
    )
    .report_label("Changed data per hour")
    .placeholder("not specified")
    .help("The data that replication sends between sites.")
    .since(2),
    optional!(Service, physical: "services[].physicalNodes", "Physical servers among those nodes")
        .placeholder("not specified")
        .since(2),
    optional!(Service, has_witness: "services[].guestWitness", "Guest cluster has a witness")
        .placeholder("not specified")
        .help("A guest cluster with an even number of nodes needs a witness.")
        .since(2),
    optional!(Service, keeps_data: "services[].keepsData", "Stores data")
        .placeholder("not specified")
        .since(2),
    optional!(Service, knows_clusters: "services[].knowsClusters", "Application is cluster-aware")
        .placeholder("not specified")
        .help("The application can run in a guest failover cluster, or replicates its own data.")
        .since(2),
];
