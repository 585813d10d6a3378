//! Readiness checks for network and storage paths.
//!
//! A *role* is a type of traffic. A group of ports without roles transmits all types. LBFO (Load
//! Balancing and Failover) and SET (Switch Embedded Teaming) are the teaming modes of Windows.
//!
//! The arguments of `check` are the code, severity, title, risk, remedy and source. Only the user
//! can answer a check without `evaluated_by`. An evaluator returns `None` if its check does not
//! apply, `decided(place, passes, evidence)` if the plan settles it, and otherwise `unanswered`.
//! The place is the plan field to correct or fill in.

use std::collections::BTreeSet;

use headroom_assess::assess::Assessment;
use headroom_model::base::problem::Place;
use headroom_model::base::words::{counted, list};
use headroom_model::model::{
    Plan, PlatformId, PortRole, Ports, Service, SharedDisk, StorageKind, Team, Transport,
};
use headroom_model::settings::EffectiveNetwork;
use headroom_model::settings::choices::Choice;
use headroom_model::settings::ports::{GuestPorts, specified_link_speed};
use headroom_model::units::BitRate;
use headroom_solver::cluster::Cluster;

use super::Severity::{Advice, Error, Warning};
use super::{Check, Evaluation, check, decided, unanswered};

pub(super) const CHECKS: &[Check] = &[
    check(
        "P1",
        Error,
        "Every host network has two ports on two switches",
        "One failed cable, port or switch can isolate a healthy host.",
        "This change can disconnect a host and restart its VMs, so drain the host first. Team \
         ports from two adapters, one to each switch. Use Switch Embedded Teaming (2016 and \
         later), LBFO (2012 and later) or the adapter vendor's teaming.",
        "Microsoft, Hyper-V best practices: more than one network adapter",
    )
    .non_windows_remedy(
        "This change can disconnect a host and restart its VMs, so drain the host first. Bond \
         ports from two adapters, one to each switch.",
    )
    .evaluated_by(check_port_redundancy),
    check(
        "P2",
        Warning,
        "Management, heartbeat, migration, storage and VM traffic are separated",
        "A migration that saturates a shared link can delay heartbeats and get a host evicted.",
        "This change can disconnect a host and restart its VMs, so drain the host first. Give \
         each role dedicated ports, or a bandwidth reservation on the team.",
        "Microsoft, host networks of Azure Local",
    )
    .evaluated_by(check_traffic_separation),
    check(
        "P3",
        Error,
        "Storage has two paths (MPIO, two fabrics)",
        "A single adapter or fabric is a single point of failure, even with redundant storage.",
        "This change can disconnect a host and restart its VMs, so drain the host first. Use \
         MPIO instead of teaming for iSCSI and Fibre Channel, including in guests that connect \
         directly.",
        "Microsoft, iSCSI and MPIO for failover clusters",
    )
    .evaluated_by(check_multipath),
    check(
        "P4",
        Error,
        "The migration network has at least 1 Gbit/s",
        "On a slower link, draining a host takes hours and busy VMs never finish migrating.",
        "Use a 10 Gbit/s migration network, and enter its speed.",
        "Microsoft, Hyper-V best practices: a network for live migration of 1 Gbit/s or more",
    )
    .evaluated_by(check_link_speed),
    check(
        "P5",
        Error,
        "The hyperconverged storage network is fast enough and redundant",
        "Every write waits for other hosts.",
        "This change can disconnect a host and restart its VMs, so drain the host first. Use two \
         ports of at least 10 Gbit/s. Storage Spaces Direct on four or more hosts needs 25 Gbit/s \
         with RDMA.",
        "Microsoft, Storage Spaces Direct hardware requirements; Ceph and vSAN, hardware \
         recommendations",
    )
    .non_windows_remedy(
        "This change can disconnect a host and restart its VMs, so drain the host first. Use two \
         ports of at least 10 Gbit/s, or 25 Gbit/s with flash drives.",
    )
    .evaluated_by(check_storage_network),
    check(
        "P6",
        Advice,
        "VM ports provide at least 1 Gbit/s per four VMs",
        "Below this rule of thumb, the network can slow VMs down.",
        "Add ports, or use faster ones.",
        "Microsoft, failover clusters of 2008: one port of 1 Gbit/s for four VMs",
    )
    .evaluated_by(check_vm_ports),
    check(
        "P7",
        Advice,
        "Jumbo frames, if used, work on every switch and adapter",
        "A switch without jumbo frames drops only large packets, so the fault is easy to miss.",
        "Ping between each pair of hosts with an 8,972-byte payload and the don't-fragment flag \
         set.",
        "general practice, not a vendor requirement",
    ),
    check(
        "P8",
        Advice,
        "Storage and migration traffic uses several ports (such as SMB Multichannel)",
        "A single port limits throughput, and its failure restarts the transfer.",
        "This change can disconnect a host and restart its VMs, so drain the host first. Give \
         SMB identical ports in separate subnets, and check that all of them have traffic.",
        "Microsoft, SMB Multichannel",
    )
    .non_windows_remedy(
        "This change can disconnect a host and restart its VMs, so drain the host first. Give \
         storage and migrations several ports, and check that all of them have traffic.",
    ),
    check(
        "P9",
        Advice,
        "SR-IOV VMs team two virtual NICs on different adapters",
        "SR-IOV bypasses the host's virtual switch and its team.",
        "This change interrupts the VM's network and may need a restart. Add a second virtual \
         NIC on another adapter, and team both in the guest.",
        "Microsoft, NIC teaming in virtual machines",
    )
    .evaluated_by(check_sr_iov_teaming),
    check(
        "P10",
        Error,
        "The NIC teaming mode supports its traffic",
        "Windows Server 2022 and later do not support a virtual switch on an LBFO team. RDMA and \
         SR-IOV bypass such a team and fail with their port.",
        "This change can disconnect a host and restart its VMs, so drain the host first. Use \
         Switch Embedded Teaming for VM traffic, with up to eight identical ports.",
        "Microsoft, Convert-LBFO2SET and NIC teaming compatibility",
    )
    .evaluated_by(check_teaming),
];

const PORTS: Place = Place::Field("network.ports");
const NO_PORTS: &str = "network ports not specified";

/// Whether a write waits for other hosts. Replicated disks are copied later, over any network.
fn writes_synchronously(plan: &Plan) -> bool {
    let mut kinds = plan.storage_kinds();
    kinds.any(|kind| kind.is_on_hosts() && kind != StorageKind::Replicated)
}

/// The roles that need ports. Storage needs them only if it is on the hosts.
fn required_roles(plan: &Plan) -> impl Iterator<Item = PortRole> {
    let is_on_hosts = plan.storage_kinds().any(StorageKind::is_on_hosts);
    let roles = PortRole::ALL.iter().copied();
    roles.filter(move |role| *role != PortRole::Storage || is_on_hosts)
}

fn role_names(roles: impl IntoIterator<Item = PortRole>) -> String {
    list(roles.into_iter().map(|role| role.word().phrase), 5)
}

/// Describes the traffic on a group of ports, as a phrase.
fn describe_traffic(ports: &Ports) -> String {
    match ports.roles.as_slice() {
        [] => "all traffic".to_owned(),
        roles => role_names(roles.iter().copied()),
    }
}

/// Whether a role survives a port failure. Heartbeat, migration and storage traffic fail over by themselves, but
/// management and VM traffic need a team.
fn is_redundant(plan: &Plan, role: PortRole) -> bool {
    let needs_team = matches!(role, PortRole::Management | PortRole::Guests);
    let ports = plan.network.ports_for(role);
    let usable_counts = ports.map(|ports| match ports.team {
        Some(Team::None) if needs_team => ports.count.min(1),
        _ => ports.count,
    });
    if needs_team {
        usable_counts.max().is_some_and(|ports| ports > 1)
    } else {
        usable_counts.fold(0, u32::saturating_add) > 1
    }
}

/// Checks that each role has two ports. Even then it stays unanswered, because only an
/// administrator knows whether they connect to two switches.
fn check_port_redundancy(plan: &Plan, _: &Assessment) -> Option<Evaluation> {
    if plan.network.ports.is_empty() {
        return unanswered(PORTS, NO_PORTS);
    }
    let has_no_port = |role: &PortRole| plan.network.ports_for(*role).next().is_none();
    let needed = required_roles(plan)
        .filter(|role| *role != PortRole::Storage || writes_synchronously(plan));
    let missing: Vec<PortRole> = needed.filter(has_no_port).collect();
    if !missing.is_empty() {
        return decided(PORTS, false, format!("no port for {}", role_names(missing)));
    }
    let all_roles = PortRole::ALL.iter().copied();
    let with_ports = all_roles.filter(|role| !has_no_port(role));
    let single: Vec<PortRole> = with_ports.filter(|role| !is_redundant(plan, *role)).collect();
    if single.is_empty() {
        unanswered(PORTS, "two ports per network; switches not specified")
    } else {
        decided(PORTS, false, format!("a single port for {}", role_names(single)))
    }
}

/// Heartbeat and management traffic is light. Other traffic on shared ports needs reservations, which a plan cannot
/// specify.
fn check_traffic_separation(plan: &Plan, _: &Assessment) -> Option<Evaluation> {
    let is_heavy = |role: &PortRole| !matches!(role, PortRole::Management | PortRole::Heartbeat);
    let mut ports = plan.network.ports.iter();
    let shared = ports.find(|ports| {
        let port_roles = required_roles(plan).filter(|role| ports.has_role(*role));
        let port_roles: Vec<PortRole> = port_roles.collect();
        port_roles.len() > 1 && port_roles.iter().any(is_heavy)
    });
    match shared {
        _ if plan.network.ports.is_empty() => unanswered(PORTS, NO_PORTS),
        Some(ports) => {
            let traffic = describe_traffic(ports);
            unanswered(
                PORTS,
                format!("ports shared by {traffic}; bandwidth reservations not specified"),
            )
        }
        None => decided(PORTS, true, "heavy traffic has dedicated ports"),
    }
}

fn check_link_speed(plan: &Plan, _: &Assessment) -> Option<Evaluation> {
    const SPEED: Place = Place::Field("network.linkGigabitsPerSecond");
    match specified_link_speed(plan) {
        None => {
            let assumed = EffectiveNetwork::from_plan(plan).link_speed.value;
            unanswered(SPEED, format!("{assumed} (assumed)"))
        }
        Some(speed) => decided(SPEED, speed >= BitRate::from_gigabits(1), speed.to_string()),
    }
}

/// Applies to plans that may use external storage. Hyperconverged storage needs no MPIO, and Storage Spaces Direct
/// forbids it.
fn check_multipath(plan: &Plan, _: &Assessment) -> Option<Evaluation> {
    let is_external = |service: &Service| {
        let disk = service.shared_disk.unwrap_or_default();
        matches!(disk, SharedDisk::Iscsi | SharedDisk::FibreChannel)
    };
    let are_on_hosts = plan.storage_kinds().all(StorageKind::is_on_hosts);
    let applies = !are_on_hosts || plan.services.iter().any(is_external);
    // No field describes storage paths, so there is no place or evidence to report.
    applies.then(|| unanswered(None::<Place>, ""))?
}

/// The storage network between the hosts, as far as the plan specifies it.
struct StorageNetwork {
    place: Place,
    ports: Option<u32>,
    speed: Option<BitRate>,
    has_rdma: Option<bool>,
}

impl StorageNetwork {
    /// Uses the storage ports, or the migration links if the plan specifies none.
    fn from_plan(plan: &Plan) -> StorageNetwork {
        let network = &plan.network;
        let migration_has_rdma = network.transport.map(|transport| transport == Transport::Rdma);
        match network.count_and_speed_for(PortRole::Storage) {
            Some((ports, speed)) => {
                let mut storage_ports = network.ports_for(PortRole::Storage);
                StorageNetwork {
                    place: PORTS,
                    ports: Some(ports),
                    speed,
                    has_rdma: storage_ports
                        .all(|ports| ports.has_rdma)
                        .then_some(true)
                        .or(migration_has_rdma),
                }
            }
            None => StorageNetwork {
                place: Place::Field("network.linkGigabitsPerSecond"),
                ports: network.links,
                speed: specified_link_speed(plan),
                has_rdma: migration_has_rdma,
            },
        }
    }
}

/// Whether Storage Spaces Direct spans more than three hosts, including those in maintenance.
fn is_large_s2d_cluster(plan: &Plan) -> bool {
    let mut kinds = plan.storage_kinds();
    plan.host_count() > 3 && kinds.any(|kind| kind == StorageKind::StorageSpacesDirect)
}

/// The link speed that hyperconverged storage needs in this plan.
pub fn required_storage_speed(plan: &Plan) -> BitRate {
    BitRate::from_gigabits(if is_large_s2d_cluster(plan) { 25 } else { 10 })
}

fn check_storage_network(plan: &Plan, _: &Assessment) -> Option<Evaluation> {
    if !writes_synchronously(plan) {
        return None;
    }
    let is_large = is_large_s2d_cluster(plan);
    let needed = required_storage_speed(plan);
    let network = StorageNetwork::from_plan(plan);
    let hosts = counted(plan.host_count(), "host", "hosts");
    let Some(speed) = network.speed else {
        return unanswered(network.place, format!("link speed not specified for {hosts}"));
    };
    let evidence = format!("{speed} for {hosts}");
    let deficiency = match (network.ports, network.has_rdma) {
        _ if speed < needed => Some(format!("{evidence}; the storage needs {needed}")),
        (Some(0 | 1), _) => Some(format!("{evidence}, on a single port")),
        (_, Some(false)) if is_large => Some(format!("{evidence}, without RDMA")),
        _ => None,
    };
    let uses_migration_links = network.place != PORTS;
    match (deficiency, network.ports, network.has_rdma) {
        // If the user confirmed this check (P5), storage is assumed to have its own network.
        (Some(deficiency), ..)
            if uses_migration_links && plan.readiness.met.iter().any(|code| code == "P5") =>
        {
            unanswered(network.place, deficiency)
        }
        (Some(deficiency), ..) => decided(network.place, false, deficiency),
        (None, None, _) => unanswered(
            Place::Field("network.links"),
            format!("{evidence}; port count not specified"),
        ),
        (None, _, None) if is_large => unanswered(PORTS, format!("{evidence}; RDMA not specified")),
        (None, ..) => decided(network.place, true, evidence),
    }
}

/// The VM count of the busiest host in the current placement, and at least the mean per host.
fn max_vms_per_host(cluster: &Cluster) -> u64 {
    let running = || cluster.vms.iter().filter(|vm| vm.unit.is_some());
    let mut on_host = vec![0; cluster.hosts.len()];
    for home in running().filter_map(|vm| vm.home) {
        on_host[home] += 1;
    }
    let hosts = cluster.hosts_in_service().count().max(1);
    let mean = running().count().div_ceil(hosts) as u64;
    on_host.into_iter().max().unwrap_or_default().max(mean)
}

fn check_vm_ports(plan: &Plan, assessment: &Assessment) -> Option<Evaluation> {
    let place = Place::Field("network.vmPorts");
    let Some(ports) = GuestPorts::from_plan(plan) else {
        return unanswered(place, "port count not specified");
    };
    let vm_count = max_vms_per_host(&assessment.cluster);
    let evidence = format!(
        "{} on a host with {}, enough for {}",
        counted(vm_count, "VM", "VMs"),
        counted(ports.ports.into(), "port", "ports"),
        ports.capacity_text()
    );
    match ports.speed {
        None if vm_count > ports.vms && ports.ports > 0 => {
            unanswered(PORTS, format!("{evidence}, assuming 1 Gbit/s where no speed is specified"))
        }
        _ => decided(place, vm_count <= ports.vms, evidence),
    }
}

/// Only an administrator knows whether guests team their NICs.
fn check_sr_iov_teaming(plan: &Plan, _: &Assessment) -> Option<Evaluation> {
    let ports = plan.network.ports_for(PortRole::Guests);
    let ports = ports.filter(|ports| ports.has_sr_iov);
    match ports.map(|ports| ports.count).reduce(u32::saturating_add) {
        None => unanswered(PORTS, "no SR-IOV ports specified"),
        Some(0 | 1) => decided(PORTS, false, "a single port has SR-IOV"),
        Some(_) => unanswered(PORTS, "guest teaming not specified"),
    }
}

/// Why a team does not support its traffic, if it does not.
fn teaming_problem(plan: &Plan, ports: &Ports) -> Option<String> {
    const MAX_SET_PORTS: u32 = 8;
    let (platform, name) = (plan.platform, plan.platform_facts().name);
    // Only Windows platforms get here, and their IDs are ordered by release.
    match ports.team? {
        Team::Lbfo if platform < PlatformId::HyperV2012 => {
            Some(format!("{name} has no LBFO teams"))
        }
        Team::Lbfo if platform >= PlatformId::HyperV2022 && ports.has_role(PortRole::Guests) => {
            Some(format!("{name} does not support a virtual switch on an LBFO team"))
        }
        Team::Lbfo if ports.has_rdma => Some("RDMA bypasses an LBFO team".to_owned()),
        Team::Lbfo if ports.has_sr_iov => Some("SR-IOV bypasses an LBFO team".to_owned()),
        Team::SwitchEmbedded if platform < PlatformId::HyperV2016 => {
            Some(format!("{name} has no Switch Embedded Teaming"))
        }
        Team::SwitchEmbedded if ports.count > MAX_SET_PORTS => Some(format!(
            "{} in a SET team, which supports {MAX_SET_PORTS}",
            counted(ports.count.into(), "port", "ports")
        )),
        _ => None,
    }
}

/// Applies only to Windows, which has several teaming modes.
fn check_teaming(plan: &Plan, _: &Assessment) -> Option<Evaluation> {
    if !plan.platform.is_windows() {
        return None;
    }
    let port_groups = &plan.network.ports;
    if let Some(problem) = port_groups.iter().find_map(|ports| teaming_problem(plan, ports)) {
        return decided(PORTS, false, problem);
    }
    let unspecified = port_groups.iter().find(|ports| ports.count > 1 && ports.team.is_none());
    match unspecified {
        _ if port_groups.is_empty() => unanswered(PORTS, NO_PORTS),
        Some(ports) => {
            unanswered(PORTS, format!("teaming not specified for {}", describe_traffic(ports)))
        }
        None => {
            let teams: BTreeSet<&str> =
                port_groups.iter().filter_map(|ports| Some(ports.team?.word().phrase)).collect();
            let has_no_team = teams.is_empty();
            decided(PORTS, true, if has_no_team { "no team".to_owned() } else { list(teams, 4) })
        }
    }
}
