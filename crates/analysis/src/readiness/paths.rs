//! Readiness checks for network and storage paths.

use std::collections::BTreeSet;

use super::Severity::{Advice, Error, Warning};
use super::{Check, Seen, check, known, unknown};
use crate::assess::Answers;
use crate::base::problem::Place;
use crate::base::words::{counted, list};
use crate::cluster::Cluster;
use crate::model::{
    Plan, PlatformId, PortRole, Ports, Service, SharedDisk, StorageKind, Team, Transport,
};
use crate::settings::NetworkInForce;
use crate::settings::choices::Choice;
use crate::settings::ports::{GuestPorts, told_link_speed};
use crate::units::BitRate;

pub(super) const CHECKS: &[Check] = &[
    check(
        "P1",
        Error,
        "Every host network has two ports on two switches",
        "One failed cable, port or switch can isolate a healthy host.",
        "This change can disconnect a host and restart its VMs, so drain the host first. Team ports from two adapters, one to each switch. Use Switch Embedded Teaming (2016 and later), LBFO (2012 and later) or the adapter vendor's teaming.",
        "Microsoft, Hyper-V best practices: more than one network adapter",
    )
    .elsewhere("This change can disconnect a host and restart its VMs, so drain the host first. Bond ports from two adapters, one to each switch.")
    .by(redundant),
    check(
        "P2",
        Warning,
        "Management, heartbeat, migration, storage and VM traffic are separated",
        "A migration that saturates a shared link can delay heartbeats and get a host evicted.",
        "This change can disconnect a host and restart its VMs, so drain the host first. Give each role dedicated ports, or a bandwidth reservation on the team.",
        "Microsoft, host networks of Azure Local",
    )
    .by(traffic_is_separated),
    check(
        "P3",
        Error,
        "Storage has two paths (MPIO, two fabrics)",
        "A single adapter or fabric is a single point of failure, even with redundant storage.",
        "This change can disconnect a host and restart its VMs, so drain the host first. Use MPIO instead of teaming for iSCSI and Fibre Channel, including in guests that connect directly.",
        "Microsoft, iSCSI and MPIO for failover clusters",
    )
    .by(multipath),
    check(
        "P4",
        Error,
        "The migration network has at least 1 Gbit/s",
        "On a slower link, draining a host takes hours and busy VMs never finish migrating.",
        "Use a 10 Gbit/s migration network, and enter its speed.",
        "Microsoft, Hyper-V best practices: a network for live migration of 1 Gbit/s or more",
    )
    .by(link_speed),
    check(
        "P5",
        Error,
        "The hyperconverged storage network is fast enough and redundant",
        "Every write waits for other hosts.",
        "This change can disconnect a host and restart its VMs, so drain the host first. Use two ports of at least 10 Gbit/s. Storage Spaces Direct on four or more hosts needs 25 Gbit/s with RDMA.",
        "Microsoft, Storage Spaces Direct hardware requirements; Ceph and vSAN, hardware recommendations",
    )
    .elsewhere("This change can disconnect a host and restart its VMs, so drain the host first. Use two ports of at least 10 Gbit/s, or 25 Gbit/s with flash drives.")
    .by(storage_network),
    check(
        "P6",
        Advice,
        "VM ports provide at least 1 Gbit/s per four VMs",
        "Below this rule of thumb, the network can slow VMs down.",
        "Add ports, or use faster ones.",
        "Microsoft, failover clusters of 2008: one port of 1 Gbit/s for four VMs",
    )
    .by(ports),
    check(
        "P7",
        Advice,
        "Jumbo frames, if used, work on every switch and adapter",
        "A switch without jumbo frames drops only large packets, so the fault is easy to miss.",
        "Ping between each pair of hosts with an 8,972-byte payload and the don't-fragment flag set.",
        "general practice, not a vendor requirement",
    ),
    check(
        "P8",
        Advice,
        "Storage and migration traffic uses several ports (such as SMB Multichannel)",
        "A single port limits throughput, and its failure restarts the transfer.",
        "This change can disconnect a host and restart its VMs, so drain the host first. Give SMB identical ports in separate subnets, and check that all of them have traffic.",
        "Microsoft, SMB Multichannel",
    )
    .elsewhere("This change can disconnect a host and restart its VMs, so drain the host first. Give storage and migrations several ports, and check that all of them have traffic."),
    check(
        "P9",
        Advice,
        "SR-IOV VMs team two virtual NICs on different adapters",
        "SR-IOV bypasses the host's virtual switch and its team.",
        "This change interrupts the VM's network and may need a restart. Add a second virtual NIC on another adapter, and team both in the guest.",
        "Microsoft, NIC teaming in virtual machines",
    )
    .by(sr_iov_teaming),
    check(
        "P10",
        Error,
        "The NIC teaming mode supports its traffic",
        "Windows Server 2022 and later do not support a virtual switch on an LBFO team. RDMA and SR-IOV bypass such a team and fail with their port.",
        "This change can disconnect a host and restart its VMs, so drain the host first. Use Switch Embedded Teaming for VM traffic, with up to eight identical ports.",
        "Microsoft, Convert-LBFO2SET and NIC teaming compatibility",
    )
    .by(teams),
];

const PORTS: Place = Place::Field("network.ports");
const NO_PORTS: &str = "network ports not specified";

/// Whether a write waits for other hosts. Replicated disks are copied later, over any network.
fn writes_synchronously(plan: &Plan) -> bool {
    let mut kinds = plan.storage_kinds();
    kinds.any(|kind| kind.is_on_hosts() && kind != StorageKind::Replicated)
}

/// The roles that need ports. Storage needs them only if it is on the hosts.
fn roles(plan: &Plan) -> impl Iterator<Item = PortRole> {
    let is_on_hosts = plan.storage_kinds().any(StorageKind::is_on_hosts);
    let all = PortRole::ALL.iter().copied();
    all.filter(move |role| *role != PortRole::Storage || is_on_hosts)
}

fn names(roles: impl IntoIterator<Item = PortRole>) -> String {
    list(roles.into_iter().map(|role| role.word().phrase), 5)
}

/// The traffic on some ports, for a sentence.
fn traffic(ports: &Ports) -> String {
    match ports.roles.as_slice() {
        [] => "all traffic".to_owned(),
        roles => names(roles.iter().copied()),
    }
}

/// Whether a role survives a port failure. Heartbeat, migration and storage traffic fail over by themselves, but
/// management and VM traffic need a team.
fn is_redundant(plan: &Plan, role: PortRole) -> bool {
    let needs_team = matches!(role, PortRole::Management | PortRole::Guests);
    let ports = plan.network.ports_for(role);
    let useful = ports.map(|ports| match ports.team {
        Some(Team::None) if needs_team => ports.count.min(1),
        _ => ports.count,
    });
    if needs_team {
        useful.max().is_some_and(|ports| ports > 1)
    } else {
        useful.fold(0, u32::saturating_add) > 1
    }
}

/// Where each role has two ports, only an administrator knows whether they go to two switches.
fn redundant(plan: &Plan, _: &Answers) -> Option<Seen> {
    if plan.network.ports.is_empty() {
        return unknown(PORTS, NO_PORTS);
    }
    let has_none = |role: &PortRole| plan.network.ports_for(*role).next().is_none();
    let needed =
        roles(plan).filter(|role| *role != PortRole::Storage || writes_synchronously(plan));
    let without: Vec<PortRole> = needed.filter(has_none).collect();
    if !without.is_empty() {
        return known(PORTS, false, format!("no port for {}", names(without)));
    }
    let every = PortRole::ALL.iter().copied();
    let named = every.filter(|role| !has_none(role));
    let single: Vec<PortRole> = named.filter(|role| !is_redundant(plan, *role)).collect();
    if single.is_empty() {
        unknown(PORTS, "two ports per network; switches not specified")
    } else {
        known(PORTS, false, format!("a single port for {}", names(single)))
    }
}

/// Heartbeat and management traffic is light. Other traffic on shared ports needs reservations, which a plan cannot
/// specify.
fn traffic_is_separated(plan: &Plan, _: &Answers) -> Option<Seen> {
    let is_heavy = |role: &PortRole| !matches!(role, PortRole::Management | PortRole::Heartbeat);
    let mut ports = plan.network.ports.iter();
    let shared = ports.find(|ports| {
        let carries = roles(plan).filter(|role| ports.carry(*role));
        let carries: Vec<PortRole> = carries.collect();
        carries.len() > 1 && carries.iter().any(is_heavy)
    });
    match shared {
        _ if plan.network.ports.is_empty() => unknown(PORTS, NO_PORTS),
        Some(ports) => {
            let what = traffic(ports);
            unknown(
                PORTS,
                format!("ports shared by {what}; bandwidth reservations not specified"),
            )
        }
        None => known(PORTS, true, "heavy traffic has dedicated ports"),
    }
}

fn link_speed(plan: &Plan, _: &Answers) -> Option<Seen> {
    const SPEED: Place = Place::Field("network.linkGigabitsPerSecond");
    match told_link_speed(plan) {
        None => {
            let assumed = NetworkInForce::of(plan).link_speed.value;
            unknown(SPEED, format!("{assumed} (assumed)"))
        }
        Some(speed) => known(SPEED, speed >= BitRate::from_gigabits(1), speed.to_string()),
    }
}

/// Applies to plans that may use external storage. Hyperconverged storage needs no MPIO, and Storage Spaces Direct
/// forbids it.
fn multipath(plan: &Plan, _: &Answers) -> Option<Seen> {
    let is_external = |service: &Service| {
        let disk = service.shared_disk.unwrap_or_default();
        matches!(disk, SharedDisk::Iscsi | SharedDisk::FibreChannel)
    };
    let are_on_hosts = plan.storage_kinds().all(StorageKind::is_on_hosts);
    let matters = !are_on_hosts || plan.services.iter().any(is_external);
    matters.then(|| unknown(None::<Place>, ""))?
}

/// The storage network between the hosts, as far as the plan specifies it.
struct Connection {
    place: Place,
    ports: Option<u32>,
    speed: Option<BitRate>,
    has_rdma: Option<bool>,
}

impl Connection {
    /// By the ports for storage, or else by the links for migrations.
    fn of(plan: &Plan) -> Connection {
        let network = &plan.network;
        let by_links = network.transport.map(|by| by == Transport::Rdma);
        match network.number_for(PortRole::Storage) {
            Some((ports, speed)) => {
                let mut all = network.ports_for(PortRole::Storage);
                Connection {
                    place: PORTS,
                    ports: Some(ports),
                    speed,
                    has_rdma: all.all(|ports| ports.has_rdma).then_some(true).or(by_links),
                }
            }
            None => Connection {
                place: Place::Field("network.linkGigabitsPerSecond"),
                ports: network.links,
                speed: told_link_speed(plan),
                has_rdma: by_links,
            },
        }
    }
}

/// Whether Storage Spaces Direct spans more than three hosts, including those in maintenance.
fn has_many_with_disks(plan: &Plan) -> bool {
    let mut kinds = plan.storage_kinds();
    plan.host_count() > 3 && kinds.any(|kind| kind == StorageKind::StorageSpacesDirect)
}

/// The link speed that hyperconverged storage needs in this plan.
pub fn speed_for_disks(plan: &Plan) -> BitRate {
    BitRate::from_gigabits(if has_many_with_disks(plan) { 25 } else { 10 })
}

fn storage_network(plan: &Plan, _: &Answers) -> Option<Seen> {
    if !writes_synchronously(plan) {
        return None;
    }
    let is_large = has_many_with_disks(plan);
    let needed = speed_for_disks(plan);
    let by = Connection::of(plan);
    let hosts = counted(plan.host_count(), "host", "hosts");
    let Some(speed) = by.speed else {
        return unknown(by.place, format!("link speed not specified for {hosts}"));
    };
    let found = format!("{speed} for {hosts}");
    let lacks = match (by.ports, by.has_rdma) {
        _ if speed < needed => Some(format!("{found}; the storage needs {needed}")),
        (Some(0 | 1), _) => Some(format!("{found}, on a single port")),
        (_, Some(false)) if is_large => Some(format!("{found}, without RDMA")),
        _ => None,
    };
    let is_about_links = by.place != PORTS;
    match (lacks, by.ports, by.has_rdma) {
        // A confirmed check implies a dedicated storage network.
        (Some(lacks), ..)
            if is_about_links && plan.readiness.met.iter().any(|code| code == "P5") =>
        {
            unknown(by.place, lacks)
        }
        (Some(lacks), ..) => known(by.place, false, lacks),
        (None, None, _) => unknown(
            Place::Field("network.links"),
            format!("{found}; port count not specified"),
        ),
        (None, _, None) if is_large => unknown(PORTS, format!("{found}; RDMA not specified")),
        (None, ..) => known(by.place, true, found),
    }
}

/// The most VMs on a host: those that are known to run there, or as many as there are on average.
fn most_on_a_host(cluster: &Cluster) -> u64 {
    let running = || cluster.vms.iter().filter(|vm| vm.unit.is_some());
    let mut on_host = vec![0; cluster.hosts.len()];
    for home in running().filter_map(|vm| vm.home) {
        on_host[home] += 1;
    }
    let hosts = cluster.hosts_in_service().count().max(1);
    let mean = running().count().div_ceil(hosts) as u64;
    on_host.into_iter().max().unwrap_or_default().max(mean)
}

fn ports(plan: &Plan, answers: &Answers) -> Option<Seen> {
    let place = Place::Field("network.vmPorts");
    let Some(ports) = GuestPorts::of(plan) else {
        return unknown(place, "port count not specified");
    };
    let each = most_on_a_host(&answers.cluster);
    let found = format!(
        "{} on a host with {}, enough for {}",
        counted(each, "VM", "VMs"),
        counted(ports.ports.into(), "port", "ports"),
        ports.serve()
    );
    match ports.speed {
        None if each > ports.vms && ports.ports > 0 => unknown(
            PORTS,
            format!("{found}, assuming 1 Gbit/s where no speed is specified"),
        ),
        _ => known(place, each <= ports.vms, found),
    }
}

/// Only an administrator knows whether guests team their NICs.
fn sr_iov_teaming(plan: &Plan, _: &Answers) -> Option<Seen> {
    let ports = plan.network.ports_for(PortRole::Guests);
    let ports = ports.filter(|ports| ports.has_sr_iov);
    match ports.map(|ports| ports.count).reduce(u32::saturating_add) {
        None => unknown(PORTS, "no SR-IOV ports specified"),
        Some(0 | 1) => known(PORTS, false, "a single port has SR-IOV"),
        Some(_) => unknown(PORTS, "guest teaming not specified"),
    }
}

/// Why a team does not support its traffic, if it does not.
fn wrong_team(plan: &Plan, ports: &Ports) -> Option<String> {
    const MAX_EMBEDDED: u32 = 8;
    let (platform, name) = (plan.platform, plan.platform_facts().name);
    match ports.team? {
        Team::Lbfo if platform < PlatformId::HyperV2012 => {
            Some(format!("{name} has no LBFO teams"))
        }
        Team::Lbfo if platform >= PlatformId::HyperV2022 && ports.carry(PortRole::Guests) => Some(
            format!("{name} does not support a virtual switch on an LBFO team"),
        ),
        Team::Lbfo if ports.has_rdma => Some("RDMA bypasses an LBFO team".to_owned()),
        Team::Lbfo if ports.has_sr_iov => Some("SR-IOV bypasses an LBFO team".to_owned()),
        Team::SwitchEmbedded if platform < PlatformId::HyperV2016 => {
            Some(format!("{name} has no Switch Embedded Teaming"))
        }
        Team::SwitchEmbedded if ports.count > MAX_EMBEDDED => Some(format!(
            "{} in a SET team, which supports {MAX_EMBEDDED}",
            counted(ports.count.into(), "port", "ports")
        )),
        _ => None,
    }
}

/// Only for Windows, which has several kinds.
fn teams(plan: &Plan, _: &Answers) -> Option<Seen> {
    if !plan.platform.is_of_windows() {
        return None;
    }
    let all = &plan.network.ports;
    if let Some(wrong) = all.iter().find_map(|ports| wrong_team(plan, ports)) {
        return known(PORTS, false, wrong);
    }
    let open = all
        .iter()
        .find(|ports| ports.count > 1 && ports.team.is_none());
    match open {
        _ if all.is_empty() => unknown(PORTS, NO_PORTS),
        Some(ports) => unknown(
            PORTS,
            format!("teaming not specified for {}", traffic(ports)),
        ),
        None => {
            let teams: BTreeSet<&str> = all
                .iter()
                .filter_map(|ports| Some(ports.team?.word().phrase))
                .collect();
            let none = teams.is_empty();
            known(
                PORTS,
                true,
                if none {
                    "no team".to_owned()
                } else {
                    list(teams, 4)
                },
            )
        }
    }
}
