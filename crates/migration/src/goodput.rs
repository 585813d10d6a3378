//! Calculates goodput, the bytes of memory that the migration links transfer per second.
//!
//! Of each Ethernet frame, headers and gaps are lost:
//! g = (MTU − headers) / (MTU + 14 header + 4 FCS + 8 preamble + 12 gap), and 4 more with a VLAN
//! tag. Headers are IP 20, TCP 20 and timestamps 12, or for RDMA over Converged Ethernet IP 20,
//! UDP 8, base header 12, extended header 16 and checksum 4. Then
//!
//! path = min(g · link speed · links used · share, streams · stream limit) / 8
//! B = min(compression ratio · path, streams · compression speed), at most the cap
//!
//! One connection uses one link. Concurrent migrations share the path.
//!
//! Invariant: a migration that shares the path is never faster than it would be alone.
//!
//! Sources: the header sizes of Ethernet, IPv4, TCP with timestamps and RoCE v2; the result agrees
//! with 119.5 to 122.8 MB/s seen on 1 GbE (aidanfinn.com, live migration of Windows Server 2012).

use headroom_model::model::Transport;
use headroom_model::settings::EffectiveNetwork;
use headroom_model::units::{BitRate, ByteRate, Percent};

/// The header bytes of a TCP packet: IP 20, TCP 20, TCP timestamps 12.
const TCP_HEADERS: u32 = 52;
/// The header bytes of an RDMA packet: IP 20, UDP 8, base header 12, extended header 16, checksum
/// 4.
const RDMA_HEADERS: u32 = 60;
/// The bytes around each packet: Ethernet header 14, check sequence 4, preamble 8, gap 12.
const FRAME_OVERHEAD: u32 = 38;
/// A VLAN tag.
const VLAN_TAG: u32 = 4;

/// The share of a link's bits that is payload.
pub(crate) fn efficiency_of(network: &EffectiveNetwork) -> Percent {
    Percent::from_hundredths((network_payload_factor(network) * 1e4 + 0.5) as u64)
}

/// The goodput of one migration that has the links to itself.
pub fn alone(network: &EffectiveNetwork) -> ByteRate {
    let goodput = uncapped(network);
    match network.bandwidth_cap.value {
        Some(cap) => goodput.min(cap),
        None => goodput,
    }
}

/// The goodput of one migration without the bandwidth cap, as in QEMU's final copy.
pub fn uncapped(network: &EffectiveNetwork) -> ByteRate {
    let streams = network.streams.value;
    compressed(network, path_rate(network, streams), streams)
}

/// What limits the goodput of migrations.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Bottleneck {
    /// The links, or the share of them that migrations may use.
    Link,
    /// The throughput of its connections.
    Connections,
    /// The speed of compression.
    Compression,
    /// The bandwidth cap.
    Cap,
}

/// The term that limits the goodput of one migration.
pub fn bottleneck(network: &EffectiveNetwork) -> Bottleneck {
    let streams = network.streams.value;
    let (path, goodput) = (path_rate(network, streams), uncapped(network));
    if alone(network) < goodput {
        Bottleneck::Cap
    } else if goodput.bytes_per_second() < (path * ratio(network)) as u64 {
        Bottleneck::Compression
    } else if path < link_rate(network, streams) {
        Bottleneck::Connections
    } else {
        Bottleneck::Link
    }
}

/// The bytes of memory per second that the links of one migration carry, if nothing else limits it.
pub(super) fn of_links(network: &EffectiveNetwork) -> f64 {
    link_rate(network, network.streams.value) * ratio(network)
}

/// The goodput of each of `migrations` concurrent migrations.
pub fn shared(network: &EffectiveNetwork, migrations: u64) -> ByteRate {
    let migrations = migrations.max(1);
    ByteRate::from_bytes_per_second(together(network, migrations).bytes_per_second() / migrations)
}

/// The total goodput of `migrations` concurrent migrations, which can use more links than one.
pub fn together(network: &EffectiveNetwork, migrations: u64) -> ByteRate {
    let streams_per_migration = u64::from(network.streams.value);
    let streams = streams_per_migration.saturating_mul(migrations);
    let streams = u32::try_from(streams).unwrap_or(u32::MAX);
    let wire_rate = path_rate(network, streams);
    let goodput = compressed(network, wire_rate, streams);
    match network.bandwidth_cap.value {
        Some(cap) => {
            let total_cap = cap.bytes_per_second().saturating_mul(migrations);
            goodput.min(ByteRate::from_bytes_per_second(total_cap))
        }
        None => goodput,
    }
}

/// The lowest link speed that provides this goodput, in whole Mbit/s. It ignores connection limits
/// and bandwidth caps. Returns `None` if the links transmit no payload at any speed.
pub(super) fn link_speed_for(network: &EffectiveNetwork, goodput: ByteRate) -> Option<BitRate> {
    let per_bit = network_payload_factor(network)
        * links_used(network, network.streams.value)
        * network.share.value.factor()
        * ratio(network)
        / 8.0;
    let megabits = goodput.bytes_per_second() as f64 / per_bit / 1e6;
    (per_bit > 0.0).then(|| BitRate::from_megabits(megabits.ceil() as u64))
}

/// The payload bytes per second of the links that `streams` connections use.
fn link_rate(network: &EffectiveNetwork, streams: u32) -> f64 {
    let effective_links = network_payload_factor(network)
        * links_used(network, streams)
        * network.share.value.factor();
    network.link_speed.value.bits_per_second() as f64 * (effective_links / 8.0)
}

/// The payload bytes per second that `streams` connections transmit.
fn path_rate(network: &EffectiveNetwork, streams: u32) -> f64 {
    let bytes = link_rate(network, streams);
    match network.stream_limit.value {
        Some(limit) => bytes.min(limit.bits_per_second() as f64 / 8.0 * f64::from(streams)),
        None => bytes,
    }
}

/// The rate at which memory is sent, including any compression, if the path transmits `wire_rate`
/// bytes per second.
fn compressed(network: &EffectiveNetwork, wire_rate: f64, streams: u32) -> ByteRate {
    let ratio = ratio(network);
    let speed = network.compression_speed.value.bytes_per_second() as f64;
    let bytes =
        if ratio > 1.0 { (wire_rate * ratio).min(speed * f64::from(streams)) } else { wire_rate };
    ByteRate::from_bytes_per_second(bytes as u64)
}

fn ratio(network: &EffectiveNetwork) -> f64 {
    network.compression_ratio.value.factor().max(1.0)
}

fn links_used(network: &EffectiveNetwork, streams: u32) -> f64 {
    f64::from(network.links.value.min(streams))
}

fn network_payload_factor(network: &EffectiveNetwork) -> f64 {
    let headers = match network.transport.value {
        Transport::Tcp | Transport::Smb | Transport::Tunnel => TCP_HEADERS,
        Transport::Rdma => RDMA_HEADERS,
    };
    let tag = if network.vlan.value { VLAN_TAG } else { 0 };
    payload_factor(network.mtu.value, headers, FRAME_OVERHEAD + tag)
}

fn payload_factor(mtu: u32, headers: u32, frame_overhead: u32) -> f64 {
    f64::from(mtu.saturating_sub(headers)) / (f64::from(mtu) + f64::from(frame_overhead))
}
