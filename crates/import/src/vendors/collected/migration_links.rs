//! Reads the links and the transport of live migrations from a collector's output.
//!
//! The slowest host counts. Invariant: a speed is stated only if the output shows, for each host,
//! the adapters that migrations use. Any other speed is a guess.

use headroom_model::base::problem::Problem;
use headroom_model::model::Transport;
use headroom_model::units::{BitRate, ByteRate};
use headroom_model::update::Guess;
use serde_json::Value;

use super::CollectedCluster;
use super::envelope::Envelope;
use super::fields::{Fields, split_list};

/// Drivers report higher values for an unknown speed.
const MAX_MEGABITS: u64 = 3_200_000;

/// The migration links of a host, or the least that several hosts have.
#[derive(Clone, Copy)]
struct Links {
    speed: BitRate,
    count: u32,
    has_rdma: bool,
    is_certain: bool,
}

impl Links {
    fn least(self, other: Links) -> Links {
        Links {
            speed: self.speed.min(other.speed),
            count: self.count.min(other.count),
            has_rdma: self.has_rdma && other.has_rdma,
            is_certain: self.is_certain && other.is_certain,
        }
    }
}

/// Enters the speed that all hosts have, and returns their links if those are certain.
fn enter_speed(cluster: &mut CollectedCluster, hosts: &[Option<Links>]) -> Option<Links> {
    let links = hosts.iter().flatten().copied().reduce(Links::least)?;
    if !links.is_certain || hosts.iter().any(Option::is_none) {
        cluster.guesses.push(Guess::LinkSpeed(links.speed));
        return None;
    }
    cluster.plan.network.link_speed = Some(links.speed);
    Some(links)
}

fn speed(megabits: u64) -> Option<BitRate> {
    (1..=MAX_MEGABITS).contains(&megabits).then(|| BitRate::from_megabits(megabits))
}

/// Reads the adapters of both kinds of transport, and the SMB limit. The plan must already have the
/// hosts' transport.
pub(super) fn read_hyper_v(cluster: &mut CollectedCluster, hosts: &[Value]) {
    let by_host = |uses_smb| Vec::from_iter(hosts.iter().map(|host| hyper_v_links(host, uses_smb)));
    let uses_smb = cluster.plan.network.transport == Some(Transport::Smb);
    enter_speed(cluster, &by_host(uses_smb));
    let [tcp_links, smb_links] = [false, true]
        .map(|uses_smb| by_host(uses_smb).into_iter().reduce(|a, b| Some(a?.least(b?))).flatten());
    let plan = &mut cluster.plan;
    if let Some((tcp, smb)) = tcp_links.zip(smb_links) {
        cluster.stated_fields.extend([
            "network.smbLinks",
            "network.smbLinkGigabitsPerSecond",
            "network.tcpLinkGigabitsPerSecond",
        ]);
        let differs = tcp.speed != smb.speed;
        plan.network.tcp_link_speed = (differs && uses_smb).then_some(tcp.speed);
        plan.network.smb_link_speed = (differs && !uses_smb).then_some(smb.speed);
        plan.network.smb_direct = Some(smb.has_rdma);
        if uses_smb {
            plan.network.links = Some(smb.count);
            plan.network.transport =
                Some(if smb.has_rdma { Transport::Rdma } else { Transport::Smb });
        } else {
            plan.network.smb_links = Some(smb.count);
        }
    }
    // A limit of zero means that the host has none.
    let limits: Vec<u64> = hosts.iter().filter_map(|host| host.number("smbLimit")).collect();
    let lowest = limits.iter().copied().filter(|bytes| *bytes > 0).min();
    let limit = lowest.or(limits.first().copied().filter(|_| limits.len() == hosts.len()));
    plan.network.smb_limit = limit.map(ByteRate::from_bytes_per_second);
}

/// SMB Multichannel uses all of the best adapters. TCP uses the first network of the cluster's order.
fn hyper_v_links(host: &Value, uses_smb: bool) -> Option<Links> {
    let class = |adapter: &Value| {
        Some((uses_smb && adapter.is_true("rdma"), speed(adapter.number("megabits")?)?))
    };
    let adapters = host.list("adapters");
    let classes: Vec<(bool, BitRate)> = adapters.iter().filter_map(class).collect();
    let ranked = adapters.iter().filter(|adapter| !uses_smb && adapter.number("rank").is_some());
    let first = ranked.min_by_key(|adapter| adapter.number("rank")).and_then(class);
    let (has_rdma, speed) = first.or(classes.iter().copied().max())?;
    let count = classes.iter().filter(|class| **class == (has_rdma, speed)).count();
    let is_certain = uses_smb || first.is_some() || count == classes.len();
    Some(Links { speed, count: count as u32, has_rdma, is_certain })
}

/// Reads the uplinks of the switches that have a vMotion adapter.
pub(super) fn read_vsphere(cluster: &mut CollectedCluster, hosts: &[&Value]) {
    let by_host: Vec<_> = hosts.iter().map(|host| vmotion_links(host)).collect();
    let has_count = hosts.iter().all(|host| host.count("vmotionAdapters").is_some());
    if let Some(links) = enter_speed(cluster, &by_host)
        && has_count
    {
        cluster.plan.network.links = Some(links.count);
    }
}

fn vmotion_links(host: &Value) -> Option<Links> {
    let megabits = host.list("vmotionMegabits").iter().filter_map(Value::as_u64);
    let uplinks: Vec<BitRate> = megabits.filter_map(speed).collect();
    let slowest = *uplinks.iter().min()?;
    Some(Links {
        speed: slowest,
        count: host.count("vmotionAdapters").unwrap_or(1).clamp(1, uplinks.len() as u32),
        has_rdma: false,
        is_certain: uplinks.iter().all(|speed| *speed == slowest),
    })
}

/// Reads `bwlimit` and `max_workers` of datacenter.cfg(5). Sources: `get_bandwidth_limit` in
/// pve-storage, and `run_workers` in pve-ha-manager, whose workers both migrate and start guests.
fn read_proxmox_limits(cluster: &mut CollectedCluster, options: &Value) {
    let kib_for = |operation: &str| {
        let mut limits =
            split_list(options.text("bwlimit")).filter_map(|item| item.split_once('='));
        limits.find(|(key, _)| *key == operation)?.1.parse::<f64>().ok()
    };
    let bytes = kib_for("migration").or(kib_for("default")).map(|kib| (kib * 1024.0) as u64);
    let plan = &mut cluster.plan;
    plan.network.bandwidth_cap =
        bytes.filter(|bytes| *bytes > 0).map(ByteRate::from_bytes_per_second);
    let workers = options.count("max_workers").filter(|workers| *workers > 0);
    (plan.network.concurrent, plan.operations.starts_at_once) = (workers, workers);
    cluster.stated_fields.push("network.bandwidthCapMegabytesPerSecond");
}

/// Reads the migration settings, and the adapters of the one node on which the collector ran.
pub(super) fn read_proxmox(
    cluster: &mut CollectedCluster,
    envelope: &Envelope<'_>,
) -> Result<(), Problem> {
    if let Some(options) = envelope.optional_records("limits")?.pop() {
        read_proxmox_limits(cluster, &options);
    }
    let Some(migration) = envelope.optional_records("migration")?.pop() else {
        return Ok(());
    };
    cluster.plan.network.transport = Some(Transport::Tcp);
    cluster.plan.set_insecure_migration(migration.text("type") == "insecure");
    let speeds = migration.list("megabits").iter().filter_map(Value::as_u64).filter_map(speed);
    cluster.guesses.extend(speeds.min().map(Guess::LinkSpeed));
    Ok(())
}

/// Guesses the link from the management interfaces, which a pool migrates over by default.
pub(super) fn read_xapi(cluster: &mut CollectedCluster, interfaces: &[Value]) {
    let speeds =
        |kind| interfaces.iter().filter(move |pif| pif.is_true(kind)).filter_map(pif_speed);
    if let Some((management, fastest)) = speeds("management").min().zip(speeds("physical").max()) {
        // A connection uses only one link of a bond.
        cluster.guesses.push(Guess::LinkSpeed(management.min(fastest)));
    }
}

fn pif_speed(interface: &Value) -> Option<BitRate> {
    speed(interface.text("speed").strip_suffix(" Mbit/s")?.parse().ok()?)
}
