//! Which settings has a service?

use super::Setting;
use super::fields::{Field, always, optional};
use crate::model::platform::Fact;
use crate::model::{Plan, PlatformId, Service, SharedDisk, StorageKind, Takeover, VmGroup};

/// A service with its defaults filled in.
#[derive(Debug, Clone, Copy, PartialEq)]
pub struct ServiceInForce {
    /// What goes on when one of its VMs does not.
    pub takeover: Setting<Takeover>,
    /// How many of its nodes must run; `None`: all.
    pub needed: Setting<Option<u32>>,
    /// Nodes outside of this cluster.
    pub elsewhere: Setting<u32>,
    /// The disk that its nodes share.
    pub shared_disk: Setting<SharedDisk>,
    /// Seconds between two messages to a replica; `None`: there is none.
    pub replica_seconds: Setting<Option<u32>>,
}

impl ServiceInForce {
    /// The settings of a service.
    pub fn of(service: &Service) -> ServiceInForce {
        let takeover = Setting::of(
            service.takeover,
            Fact::read(
                Takeover::HostCluster,
                "what a cluster of hosts does by itself",
            ),
        );
        let needed = match takeover.value {
            Takeover::GuestCluster | Takeover::LoadBalancer => Some(1),
            Takeover::HostCluster | Takeover::Nothing => None,
        };
        ServiceInForce {
            takeover,
            needed: Setting::of(
                service.needed.map(Some),
                Fact::read(
                    needed,
                    "one node can do the work of all, where others take over",
                ),
            ),
            elsewhere: Setting::of(
                service.elsewhere,
                match service.physical {
                    Some(physical) => Fact::read(physical, "its physical servers"),
                    None => Fact::read(0, "all nodes are in this cluster"),
                },
            ),
            shared_disk: Setting::of(
                service.shared_disk,
                Fact::read(SharedDisk::NotTold, "nobody has told"),
            ),
            replica_seconds: Setting::of(
                service.replica_seconds.map(Some),
                Fact::read(None, "there is none"),
            ),
        }
    }
}

/// The disks with which other guests of a service can take over. A physical server reaches none that is a file of
/// the hosts.
pub fn supported_disks(plan: &Plan, service: &Service) -> impl Iterator<Item = SharedDisk> {
    const FOR_ALL: [SharedDisk; 3] = [SharedDisk::Iscsi, SharedDisk::FibreChannel, SharedDisk::Smb];
    let is_virtual = service.physical.unwrap_or_default() == 0;
    let disks = plan.platform_facts().shared_disks.iter().copied();
    disks.filter(move |disk| is_virtual || FOR_ALL.contains(disk))
}

/// Whether other guests can take over with the disk that the nodes of a service share, as far as that is told.
pub fn has_supported_disk(plan: &Plan, service: &Service) -> bool {
    let told = service.shared_disk.unwrap_or_default();
    let is_open = matches!(told, SharedDisk::None | SharedDisk::NotTold);
    is_open || supported_disks(plan, service).any(|disk| disk == told)
}

/// The groups that have VMs of a service.
pub fn groups<'a>(plan: &'a Plan, service: &'a Service) -> impl Iterator<Item = &'a VmGroup> {
    let groups = plan.vms.iter();
    groups.filter(|group| !service.members(group).is_empty())
}

/// Whether a service keeps data of which a VM that restarts on another host finds a copy there, which may lack the
/// last changes.
pub fn restarts_from_copy(plan: &Plan, service: &Service) -> bool {
    let is_copied = |pool: &str| {
        let kind = plan
            .pool_of(pool)
            .and_then(|at| plan.storage_kinds().nth(at));
        kind == Some(StorageKind::Replicated)
    };
    let mut groups = groups(plan, service).filter(|_| keeps_data(service) != Some(false));
    groups.any(|group| match group.disks.as_slice() {
        _ if !group.copies_on.is_empty() => true,
        [] => is_copied(""),
        disks => disks.iter().any(|disk| is_copied(&disk.pool)),
    })
}

/// Whether a service keeps data, as far as the plan says it in some way.
pub fn keeps_data(service: &Service) -> Option<bool> {
    let has_disk = !matches!(
        service.shared_disk.unwrap_or_default(),
        SharedDisk::None | SharedDisk::NotTold
    );
    service.keeps_data.or(match service.takeover {
        _ if has_disk => Some(true),
        Some(Takeover::GuestCluster) => Some(true),
        Some(Takeover::LoadBalancer) => Some(false),
        _ => None,
    })
}

/// Whether the application of a service knows clusters, as far as the plan says it in some way.
pub fn knows_clusters(service: &Service) -> Option<bool> {
    let is_in_one = service.takeover == Some(Takeover::GuestCluster);
    service.knows_clusters.or(is_in_one.then_some(true))
}

/// Whether the nodes of a service share a disk with which none of them takes over on this platform.
pub fn has_wrong_disk(plan: &Plan, service: &Service) -> bool {
    ServiceInForce::of(service).takeover.value == Takeover::GuestCluster
        && !has_supported_disk(plan, service)
}

/// Whether other nodes take over the work of one that is away.
pub fn has_stand_ins(service: &Service) -> bool {
    matches!(
        ServiceInForce::of(service).takeover.value,
        Takeover::GuestCluster | Takeover::LoadBalancer
    )
}

/// How often the replica of a service gets changes, in seconds; an error says why it cannot have this one.
pub fn replica(plan: &Plan, service: &Service) -> Result<Option<u32>, String> {
    let Some(seconds) = service.replica_seconds.filter(|seconds| *seconds > 0) else {
        return Ok(None);
    };
    let is_shared = matches!(
        service.shared_disk,
        Some(SharedDisk::SharedVhdx | SharedDisk::FibreChannel)
    );
    // Hyper-V Replica came with Windows Server 2012, and its other intervals with R2.
    let intervals: &[u32] = match plan.platform {
        PlatformId::HyperV2008 | PlatformId::HyperV2008R2 => &[],
        PlatformId::HyperV2012 => &[300],
        newer if newer.is_of_windows() => &[30, 300, 900],
        _ => &[seconds],
    };
    match () {
        () if is_shared => Err(format!(
            "the disk that {} shares cannot be replicated",
            service.name
        )),
        () if intervals.is_empty() => Err(format!(
            "{} has no replica of VMs",
            plan.platform_facts().name
        )),
        () if plan.platform == PlatformId::Proxmox && seconds < 60 => Err(format!(
            "Proxmox VE replicates once a minute at most, not every {seconds} s as {} needs it",
            service.name
        )),
        () if !intervals.contains(&seconds) => {
            let intervals: Vec<String> = intervals.iter().map(u32::to_string).collect();
            Err(format!(
                "{seconds} s of {} is no interval of Hyper-V Replica: {} s",
                service.name,
                intervals.join(", ")
            ))
        }
        () => Ok(Some(seconds)),
    }
}

/// What Hyper-V Replica does by itself, from Windows Server 2012 on: seconds between two messages.
pub const USUAL_REPLICA: u32 = 300;

/// Whether the VMs of a service could have a replica on this platform.
pub fn can_replicate(plan: &Plan, service: &Service) -> bool {
    let replicated = Service {
        replica_seconds: Some(USUAL_REPLICA),
        ..service.clone()
    };
    matches!(replica(plan, &replicated), Ok(Some(_)))
}

/// The row of a setting that has a default.
macro_rules! service {
    ($name:ident: $path:literal, $label:literal) => {
        optional!(Service, $name: $path, $label)
            .default(|service, _| ServiceInForce::of(service).$name.shown())
            .since(2)
    };
}

/// The settings of a service.
pub static SERVICE: &[Field<Service>] = &[
    always!(Service, name: "services[].name", "Name of the service")
        .required()
        .since(2),
    always!(Service, vms: "services[].vms", "Its VMs")
        .help("Names of VMs, or of groups of them.")
        .since(2),
    service!(needed: "services[].needed", "Nodes that must run")
        .none("all", "all")
        .least(1, 1055),
    service!(takeover: "services[].takeover", "While a VM of it is down"),
    service!(elsewhere: "services[].nodesElsewhere", "Nodes outside of this cluster")
        .help("In another cluster of hosts, or on physical servers."),
    service!(shared_disk: "services[].sharedDisk", "Disk that its nodes share"),
    optional!(Service, is_monitored: "services[].monitored", "The application is monitored")
        .empty("not told")
        .since(2),
    service!(replica_seconds: "services[].replicaSeconds", "Seconds between two messages to a replica")
        .none("no replica", "no replica")
        .help("Of a copy in another place: 30, 300 or 900 with Hyper-V Replica.")
        .least(1, 1055),
    optional!(Service, outage_hour: "services[].outageHour", "An hour without it costs")
        .empty("not told")
        .help("In the currency of all costs.")
        .since(2),
    optional!(Service, changed_gigabytes: "services[].changedGigabytesPerHour", "Changes in an hour in GB")
        .subject("Changes of its disks in an hour")
        .empty("not told")
        .help("What a replica gets through the link between sites.")
        .since(2),
    optional!(Service, physical: "services[].physicalNodes", "Of those outside, physical servers")
        .empty("not told")
        .since(2),
    optional!(Service, has_witness: "services[].guestWitness", "Its guests have a witness")
        .empty("not told")
        .help("A cluster of guests with an even number of nodes needs one.")
        .since(2),
    optional!(Service, keeps_data: "services[].keepsData", "It keeps data")
        .empty("not told")
        .since(2),
    optional!(Service, knows_clusters: "services[].knowsClusters", "Its application knows clusters")
        .empty("not told")
        .help("It can run in a failover cluster of guests, or keeps copies by itself.")
        .since(2),
];
