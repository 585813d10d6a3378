//! Effective settings of the migration network.
//!
//! The plan's value takes precedence, then the platform's, then a labeled assumption.

use std::time::Duration;

use super::fields::{Field, always, optional, set_optional, setting};
use super::smb;
use super::value::Value;
use super::{Origin, Setting};
use crate::base::code;
use crate::model::platform::{Fact, MoveTool, Platform, StopRule, Streams};
use crate::model::{MigrationMethod, Plan, PlatformId, PortRole, Transport};
use crate::units::{BitRate, ByteRate, Percent};

const LINK_SPEED: Fact<BitRate> =
    Fact::unverified(BitRate::from_gigabits(10), "assumption: one 10 GbE link");
const FROM_PORTS: &str = "the plan's network ports";
const LINKS: Fact<u32> = Fact::unverified(1, "assumption: one 10 GbE link");
const GUESSED_LINK: &str =
    "assumption: derived from the hosts' adapters in the inventory, or from a logged migration";
const AZURE_SMB_EXAMPLE: &str = "assumption: two 25 GbE adapters, the smallest SMB example in Microsoft's host network requirements for Azure Local";
const MTU: Fact<u32> = Fact::unverified(1500, "Ethernet without jumbo frames");
const VM_PORTS: Fact<Option<u32>> = Fact::unverified(None, "not specified, so not checked");
const ASSUMED: &str = "assumption: TCP without a VLAN tag, a cap or compression";

const NO_LIMIT: Fact<Option<BitRate>> = Fact::unverified(None, ASSUMED);
/// The default throughput of one connection from 25 GbE. Hosts with faster links also have faster
/// CPUs.
const FAST_STREAM: Fact<Option<BitRate>> = Fact::unverified(
    Some(BitRate::from_gigabits(11)),
    "assumption: the median of 5.4, 8.5, 13.6 and 33 Gbit/s per connection in QEMU and Cloud Hypervisor from 25 GbE, and interpolated down to 10 GbE",
);
const UNENCRYPTED_STREAM: Fact<Option<BitRate>> = Fact::unverified(
    Some(BitRate::from_gigabits(11)),
    "assumption: without the SSH tunnel, a connection reaches QEMU's median on fast networks",
);
const QEMU_RDMA_STREAM: Fact<Option<BitRate>> = Fact::unverified(
    Some(BitRate::from_gigabits(13)),
    "assumption: the mean of 9 and 17 Gbit/s, from the two migrations on 40 Gbit/s in QEMU's rdma.txt",
);
const KUBEVIRT_STREAMS: Fact<u32> = Fact::verified(
    8,
    "KubeVirt 1.5, configureParallelMigrationThreads: 8 unless the VM's CPUs are limited or dedicated",
);
const SMB_STREAMS_PER_LINK: Fact<u32> = Fact::verified(
    4,
    "Microsoft, SMB client tuning: ConnectionCountPerRssNetworkInterface is 4 by default",
);
const WINDOWS_TCP_STREAMS: Fact<u32> = Fact::verified(
    1,
    "aidanfinn.com/?p=15421: without SMB, a migration used one link of a team of two",
);
/// The range around [`FAST_STREAM`].
const FAST_STREAM_RANGE: [BitRate; 2] = [BitRate::from_gigabits(4), BitRate::from_gigabits(60)];
const TEN_GIGABITS: BitRate = BitRate::from_gigabits(10);
const FAST_LINK: BitRate = BitRate::from_gigabits(25);
/// The standard Ethernet link speeds, in Gbit/s.
pub const STANDARD_SPEEDS: [u64; 5] = [1, 10, 25, 40, 100];
const SECURE: Fact<bool> =
    Fact::verified(false, "Proxmox VE, datacenter.cfg: the migration type is secure by default");
const NO_VLAN_TAG: Fact<bool> = Fact::unverified(false, ASSUMED);
const TCP: Fact<Transport> = Fact::unverified(Transport::Tcp, ASSUMED);
const NO_CAP: Fact<Option<ByteRate>> = Fact::unverified(None, ASSUMED);
const NO_COMPRESSION: Fact<Percent> = Fact::unverified(Percent::HUNDRED, ASSUMED);
const NO_CHANGEOVER: Fact<Duration> = Fact::unverified(
    Duration::ZERO,
    "assumption: switches learn the VM's new location immediately, although OpenStack guests lost 1 to 7.5 s",
);
const GUEST_TICK: Fact<Duration> =
    Fact::unverified(Duration::from_millis(4), "assumption: a guest timer of 250 Hz");
const ZERO_PAGE_SCAN_NANOS: Fact<u32> =
    Fact::verified(200, "QEMU with AVX2 scanned 8 GiB in 0.4 s");
const NOT_SPECIFIED: &str = "not specified; only the readiness checks use it";
const PRE_COPY: Fact<MigrationMethod> = Fact::unverified(MigrationMethod::PreCopy, ASSUMED);
const ZSTD_SPEED: Fact<ByteRate> = Fact::verified(
    ByteRate::from_megabytes(500),
    "kubevirt/enhancements PR 247: zstd on a Xeon Silver 4210R",
);

const BUILT_IN_COMPRESSION_SPEED: Fact<ByteRate> = Fact::unverified(
    ByteRate::from_megabytes(1_250),
    "assumption: the platform compresses with idle CPU time, fast enough for 10 GbE",
);

/// The migration network with its defaults filled in.
#[derive(Debug, Clone, Copy, PartialEq)]
pub struct EffectiveNetwork {
    /// Speed of one link.
    pub link_speed: Setting<BitRate>,
    /// Links used in parallel.
    pub links: Setting<u32>,
    /// Maximum transmission unit in bytes.
    pub mtu: Setting<u32>,
    /// Share of the links that migrations may use.
    pub share: Setting<Percent>,
    /// Concurrent live migrations per host.
    pub concurrent: Setting<u32>,
    /// Network ports of each host for its VMs; migrations do not use them.
    pub vm_ports: Setting<Option<u32>>,
    /// Whether frames carry a VLAN tag.
    pub vlan: Setting<bool>,
    /// The migration transport.
    pub transport: Setting<Transport>,
    /// The number of connections per migration.
    pub streams: Setting<u32>,
    /// The maximum throughput of one connection; `None`: link speed.
    pub stream_limit: Setting<Option<BitRate>>,
    /// The bandwidth cap of one migration while its VM runs; `None`: no cap.
    pub bandwidth_cap: Setting<Option<ByteRate>>,
    /// The compression ratio of pages. At 200%, they shrink to half their size.
    pub compression_ratio: Setting<Percent>,
    /// The compression throughput of one connection.
    pub compression_speed: Setting<ByteRate>,
    /// The compression ratio of pages that are sent as deltas (XBZRLE).
    pub delta_ratio: Setting<Percent>,
    /// The live migration method.
    pub method: Setting<MigrationMethod>,
    /// The platform's target for the maximum downtime, if it has one.
    pub downtime_limit: Setting<Option<Duration>>,
    /// Whether a guest that dirties memory too fast is throttled (auto-converge).
    pub slows_guest: Setting<bool>,
    /// The setup time before the memory copy starts.
    pub setup: Setting<Duration>,
    /// The time from the end of the memory copy until the VM runs on the target.
    pub resume: Setting<Duration>,
    /// The time until switches forward the VM's traffic to its new host.
    pub changeover: Setting<Duration>,
    /// The shortest, typical and longest logged pause. They replace the modeled one of a VM without an entered dirty rate.
    pub logged_pauses: Option<[Duration; 3]>,
    /// The guest's timer tick, which affects throttling. Zero means that the guest is always busy.
    pub guest_tick: Setting<Duration>,
    /// The time to scan one zero page, in nanoseconds.
    pub empty_page: Setting<u32>,
    /// The round-trip time between sites, if specified.
    pub site_round_trip: Setting<Option<Duration>>,
    /// The speed of the link between sites, if specified.
    pub site_speed: Setting<Option<BitRate>>,
}

impl EffectiveNetwork {
    /// Resolves the plan's network settings against their defaults.
    pub fn from_plan(plan: &Plan) -> EffectiveNetwork {
        let (network, platform) = (&plan.network, plan.platform_facts());
        let (links, link_speed) = effective_links(plan);

        let rule = platform.stop_rule;
        let (overhead, transport) = (platform.live_fixed, network.transport.unwrap_or_default());
        // RDMA runs as SMB Direct, so the SMB limit applies to it too.
        let share = match transport {
            Transport::Tcp | Transport::Tunnel => platform.migration_share,
            Transport::Smb | Transport::Rdma => smb::known_limit(plan)
                .map_or(platform.smb_share, |limit| {
                    smb::share(limit, links.value, link_speed.value)
                }),
        };
        let compression = match transport {
            Transport::Tcp | Transport::Tunnel => platform.compression,
            Transport::Smb | Transport::Rdma => NO_COMPRESSION,
        };
        let compression_speed = match network.compression_ratio {
            None if compression.value > Percent::HUNDRED => BUILT_IN_COMPRESSION_SPEED,
            _ => ZSTD_SPEED,
        };
        let guest_ports = network.count_and_speed_for(PortRole::Guests);
        let vm_ports = guest_ports.map(|(ports, _)| Fact::verified(Some(ports), FROM_PORTS));
        let concurrent = match platform.concurrent_on_slow_links {
            Some(number) if link_speed.value < TEN_GIGABITS => {
                platform.concurrent_migrations.with(number)
            }
            _ => platform.concurrent_migrations,
        };
        let cap = platform.bandwidth_cap.map_or(NO_CAP, |cap| cap.with(Some(cap.value)));
        EffectiveNetwork {
            link_speed,
            links,
            mtu: Setting::new(network.mtu, MTU),
            share: Setting::new(network.share, share),
            concurrent: Setting::new(network.concurrent, concurrent),
            vm_ports: Setting::new(network.vm_ports.map(Some), vm_ports.unwrap_or(VM_PORTS)),
            vlan: Setting::new(network.vlan, NO_VLAN_TAG),
            transport: Setting::new(network.transport, TCP),
            streams: effective_streams(plan, links.value, link_speed.value),
            stream_limit: effective_stream_limit(plan, link_speed.value),
            bandwidth_cap: Setting::new(
                network.bandwidth_cap.map(Some),
                smb::cap(plan).unwrap_or(cap),
            ),
            compression_ratio: Setting::new(network.compression_ratio, compression),
            compression_speed: Setting::new(network.compression_speed, compression_speed),
            delta_ratio: Setting::new(network.delta_ratio, NO_COMPRESSION),
            method: Setting::new(
                network.method.filter(|method| platform.can_migrate_by(*method)),
                PRE_COPY,
            ),
            downtime_limit: Setting::new(
                network.downtime_limit.map(Some),
                rule.with(rule.value.remaining_fits),
            ),
            slows_guest: Setting::new(network.slows_guest, rule.with(rule.value.slows_guest)),
            setup: Setting::new(network.setup, overhead.with(overhead.value.setup)),
            resume: Setting::new(network.resume, overhead.with(overhead.value.resume)),
            changeover: Setting::new(network.changeover, NO_CHANGEOVER),
            logged_pauses: network.typical_pause.map(|typical| {
                [
                    network.shortest_pause.unwrap_or(typical).min(typical),
                    typical,
                    network.longest_pause.unwrap_or(typical).max(typical),
                ]
            }),
            guest_tick: Setting::new(network.guest_tick, GUEST_TICK),
            empty_page: Setting::new(network.empty_page, ZERO_PAGE_SCAN_NANOS),
            site_round_trip: Setting::new(
                network.site_round_trip.map(Some),
                Fact::verified(None, NOT_SPECIFIED),
            ),
            site_speed: Setting::new(
                network.site_speed.map(Some),
                Fact::verified(None, NOT_SPECIFIED),
            ),
        }
    }

    /// Whether the link speed was neither entered nor read.
    pub fn is_link_assumed(&self) -> bool {
        matches!(self.link_speed.origin, Origin::Default { verified: false, .. })
    }

    /// Whether the connection limit is the assumed one of Proxmox VE's insecure mode.
    pub fn has_unencrypted_limit(&self) -> bool {
        self.stream_limit.origin == Setting::from(UNENCRYPTED_STREAM).origin
    }

    /// Whether the bandwidth cap is Hyper-V's SMB limit.
    pub fn has_smb_limit(&self) -> bool {
        self.bandwidth_cap.origin == Origin::Default { source: smb::LIMIT_SOURCE, verified: true }
    }

    /// The platform's stop rule with the plan's overrides.
    pub fn stop_rule(&self, rule: StopRule) -> StopRule {
        StopRule {
            remaining_fits: self.downtime_limit.value,
            slows_guest: self.slows_guest.value,
            ..rule
        }
    }
}

/// The number of migration links, and the speed of each.
fn effective_links(plan: &Plan) -> (Setting<u32>, Setting<BitRate>) {
    let network = &plan.network;
    let ports = network.count_and_speed_for(PortRole::Migration);
    let uses_smb = matches!(network.transport, Some(Transport::Smb | Transport::Rdma));
    let (mut links, mut speed) = (LINKS, LINK_SPEED);
    // Azure Local's default share is that of a team of two adapters.
    if plan.platform == PlatformId::AzureLocal && uses_smb {
        speed = Fact::unverified(FAST_LINK, AZURE_SMB_EXAMPLE);
        links = match ports {
            Some((count, _)) => Fact::verified(count.max(1), FROM_PORTS),
            None => Fact::unverified(2, AZURE_SMB_EXAMPLE),
        };
    }
    let speed = match (network.link_speed, ports) {
        (Some(guess), _) if plan.has_guessed_link() => Fact::unverified(guess, GUESSED_LINK).into(),
        (None, Some((_, Some(port_speed)))) => Fact::verified(port_speed, FROM_PORTS).into(),
        (entered, _) => Setting::new(entered, speed),
    };
    let (own_links, own_speed) = smb::links(plan);
    (
        Setting::new(network.links, own_links.unwrap_or(links)),
        own_speed.map_or(speed, Setting::from),
    )
}

fn effective_streams(plan: &Plan, links: u32, link_speed: BitRate) -> Setting<u32> {
    let (network, transport) = (&plan.network, plan.network.transport.unwrap_or_default());
    let is_multichannel = plan.platform.is_windows() && transport == Transport::Smb;
    // A measured limit covers all SMB connections of a link.
    let default = if is_multichannel && network.stream_limit.is_none() {
        SMB_STREAMS_PER_LINK.with(SMB_STREAMS_PER_LINK.value.saturating_mul(links))
    } else if plan.is_kubevirt() && transport == Transport::Tcp {
        KUBEVIRT_STREAMS
    } else {
        default_streams(plan.platform_facts(), transport, links, link_speed)
    };
    Setting::new(network.streams, default)
}

fn effective_stream_limit(plan: &Plan, link_speed: BitRate) -> Setting<Option<BitRate>> {
    let (entered, transport) =
        (plan.network.stream_limit, plan.network.transport.unwrap_or_default());
    if entered.is_none() && plan.has_insecure_migration() {
        return UNENCRYPTED_STREAM.into();
    }
    Setting::new(
        entered.map(Some),
        default_stream_limit(plan.platform_facts(), transport, link_speed),
    )
}

/// Interpolates linearly between a rate on 10 GbE and one on 25 GbE. It is constant outside them.
fn interpolate(slow: BitRate, fast: BitRate, link: BitRate) -> BitRate {
    let bits = |rate: BitRate| rate.bits_per_second() as f64;
    let weight = (bits(link) - bits(TEN_GIGABITS)) / (bits(FAST_LINK) - bits(TEN_GIGABITS));
    let rate = bits(slow) + (bits(fast) - bits(slow)) * weight.clamp(0.0, 1.0);
    BitRate::from_bits_per_second(rate as u64)
}

/// The default number of connections of one migration, without SMB Multichannel's several per link.
pub fn default_streams(
    platform: &Platform,
    transport: Transport,
    links: u32,
    link_speed: BitRate,
) -> Fact<u32> {
    if platform.id.is_windows() && !matches!(transport, Transport::Smb | Transport::Rdma) {
        return WINDOWS_TCP_STREAMS;
    }
    let per_link = match platform.stream_limit.value {
        Some(limit) if platform.adds_streams && transport != Transport::Tunnel => {
            link_speed.bits_per_second().div_ceil(limit.bits_per_second().max(1)).max(1)
        }
        _ => 1,
    };
    platform.streams.with(match platform.streams.value {
        Streams::Fixed(streams) => streams,
        Streams::EachLink => links.saturating_mul(u32::try_from(per_link).unwrap_or(u32::MAX)),
    })
}

/// Whether one connection was never observed to fill 10 GbE, so that faster links do not speed it up.
fn is_cpu_bound(platform: &Platform) -> bool {
    platform.stream_ends.value[1] < TEN_GIGABITS
}

/// The default throughput of one connection on links of this speed.
pub fn default_stream_limit(
    platform: &Platform,
    transport: Transport,
    link_speed: BitRate,
) -> Fact<Option<BitRate>> {
    match transport {
        Transport::Rdma if platform.move_tool == MoveTool::Libvirt => QEMU_RDMA_STREAM,
        // RDMA bypasses the socket copies that limit a TCP connection.
        Transport::Rdma => NO_LIMIT,
        Transport::Tunnel => platform.tunnel.with(Some(platform.tunnel.value.usual)),
        _ if link_speed <= TEN_GIGABITS || is_cpu_bound(platform) => platform.stream_limit,
        _ => match platform.stream_limit.value.zip(FAST_STREAM.value) {
            Some((slow, fast)) if slow < fast => {
                FAST_STREAM.with(Some(interpolate(slow, fast, link_speed)))
            }
            _ => platform.stream_limit,
        },
    }
}

/// The lowest and highest observed throughput of one connection.
pub(crate) fn observed_stream_range(platform: &Platform, transport: Transport) -> [BitRate; 2] {
    match transport {
        Transport::Tunnel => platform.tunnel.value.ends,
        _ => platform.stream_ends.value,
    }
}

/// The range of the default throughput of one connection on this network.
pub fn stream_range(platform: &Platform, network: &EffectiveNetwork) -> [BitRate; 2] {
    let (transport, link) = (network.transport.value, network.link_speed.value);
    let [low, high] = observed_stream_range(platform, transport);
    let bounds = match transport {
        _ if network.has_unencrypted_limit() => FAST_STREAM_RANGE,
        _ if link <= TEN_GIGABITS => [low, high],
        Transport::Tunnel => [low, high],
        _ if is_cpu_bound(platform) => {
            [low, interpolate(high, FAST_STREAM.value.unwrap_or(high), link)]
        }
        _ => [interpolate(low, low.max(FAST_STREAM_RANGE[0]), link), FAST_STREAM_RANGE[1]],
    };
    [bounds[0], bounds[1].min(link)]
}

fn set_link_speed(plan: &mut Plan, value: Option<Value<'_>>) -> bool {
    let mut speed = None;
    let is_valid = set_optional(&mut speed, value);
    if is_valid {
        plan.set_link_speed(speed);
    }
    is_valid
}

fn set_insecure(plan: &mut Plan, value: Option<Value<'_>>) -> bool {
    let mut is_insecure = None;
    let is_valid = set_optional(&mut is_insecure, value);
    if is_valid {
        plan.set_insecure_migration(is_insecure == Some(true));
        plan.network.insecure = is_insecure;
    }
    is_valid
}

const NETWORK_SECTION: &str = "Migration network";
const SMB_SECTION: &str = "Hyper-V transports";
const COMPRESSION_SECTION: &str = "Compression";
const CONVERGENCE_SECTION: &str = "Convergence";
const SWITCHOVER_SECTION: &str = "Setup and switchover";
const SITES_SECTION: &str = "Between sites";

/// The settings of the migration network.
pub static NETWORK: &[Field<Plan>] = &[
    setting!(network.link_speed: "network.linkGigabitsPerSecond", "Link speed")
        .set_by(set_link_speed)
        .report_label("Migration link speed")
        .section(NETWORK_SECTION)
        .in_main_form()
        .min(1, code::ZERO_BANDWIDTH),
    setting!(network.links: "network.links", "Links")
        .report_label("Migration links")
        .section(NETWORK_SECTION)
        .in_main_form()
        .min(1, code::ZERO_BANDWIDTH),
    setting!(network.mtu: "network.mtuBytes", "MTU in bytes")
        .report_label("MTU")
        .section(NETWORK_SECTION)
        .in_main_form()
        .unit("bytes")
        .min(576, code::INVALID_MTU)
        .max(65_535, code::INVALID_MTU),
    setting!(network.share: "network.sharePercent", "Bandwidth share for migrations")
        .report_label("Bandwidth share for migrations")
        .section(NETWORK_SECTION)
        .in_main_form()
        .min(1, code::ZERO_BANDWIDTH)
        .max(10_000, code::MIGRATION_SHARE_TOO_LARGE),
    setting!(network.concurrent: "network.concurrent", "Concurrent migrations")
        .platform_specific()
        .report_label("Concurrent migrations per host")
        .min(1, code::ZERO_BANDWIDTH),
    setting!(network.vm_ports: "network.vmPorts", "VM network ports per host")
        .report_label("VM network ports per host")
        .none_labels("not checked", "not checked"),
    setting!(network.vlan: "network.vlan", "VLAN tag")
        .report_label("VLAN tags")
        .section(NETWORK_SECTION)
        .help("Adds 4 bytes to each frame."),
    setting!(network.transport: "network.transport", "Transport")
        .platform_specific()
        .report_label("Migration transport")
        .section(NETWORK_SECTION)
        .help("RDMA is not limited by the CPU. An encrypted tunnel is slower than plain TCP."),
    optional!(Plan, network.insecure: "network.insecure",
        "Insecure migration (unencrypted)")
    .platform_specific()
    .default(|plan, _| Setting::new(plan.network.insecure, SECURE).into_value())
    .set_by(set_insecure)
    .report_label("Insecure migration (unencrypted)")
    .section(NETWORK_SECTION)
    .in_main_form()
    .help("Proxmox VE then sends memory without its SSH tunnel.")
    .since(7),
    setting!(network.streams: "network.streams", "Connections per migration")
        .platform_specific()
        .report_label("Connections per migration")
        .section(NETWORK_SECTION)
        .help("Each connection uses one link.")
        .min(1, code::ZERO_BANDWIDTH),
    setting!(network.stream_limit: "network.streamLimitGigabitsPerSecond",
        "Limit per connection")
    .platform_specific()
    .report_label("Limit per connection")
    .section(NETWORK_SECTION)
    .help("The throughput of one connection, which the CPU usually limits.")
    .none_labels("not limited", "link speed")
    .min(1, code::ZERO_BANDWIDTH),
    setting!(network.bandwidth_cap: "network.bandwidthCapMegabytesPerSecond",
        "Bandwidth cap per migration")
    .platform_specific()
    .report_label("Bandwidth cap per migration")
    .section(NETWORK_SECTION)
    .help("The configured limit. It applies while the VM is running.")
    .none_labels("not limited", "none")
    .min(1, code::ZERO_BANDWIDTH),
    optional!(Plan, network.smb_links: "network.smbLinks", "SMB adapters")
        .platform_specific()
        .section(SMB_SECTION)
        .placeholder("unknown")
        .help("The number of links if SMB is selected, unless Links has a value.")
        .min(1, code::ZERO_BANDWIDTH)
        .since(7),
    optional!(Plan, network.smb_link_speed: "network.smbLinkGigabitsPerSecond",
        "Link speed with SMB")
    .platform_specific()
    .section(SMB_SECTION)
    .placeholder("link speed")
    .min(1, code::ZERO_BANDWIDTH)
    .since(7),
    optional!(Plan, network.tcp_link_speed: "network.tcpLinkGigabitsPerSecond",
        "Link speed without SMB")
    .platform_specific()
    .section(SMB_SECTION)
    .placeholder("link speed")
    .min(1, code::ZERO_BANDWIDTH)
    .since(7),
    optional!(Plan, network.smb_direct: "network.smbDirect", "RDMA adapters")
        .platform_specific()
        .section(SMB_SECTION)
        .placeholder("unknown")
        .help("Whether SMB can use SMB Direct.")
        .since(7),
    optional!(Plan, network.smb_limit: "network.smbLimitMegabytesPerSecond",
        "SMB bandwidth limit")
    .platform_specific()
    .section(SMB_SECTION)
    .placeholder("unknown")
    .help("The limit for all SMB live migrations of a host. Enter 0 if there is none.")
    .since(7),
    setting!(network.compression_ratio: "network.compressionRatioPercent", "Compression ratio")
        .platform_specific()
        .report_label("Compression ratio")
        .section(COMPRESSION_SECTION)
        .help("At 200%, pages shrink to half their size.")
        .min(10_000, code::RATIO_TOO_SMALL),
    setting!(network.compression_speed: "network.compressionMegabytesPerSecond",
        "Compression speed per connection")
    .platform_specific()
    .report_label("Compression speed per connection")
    .section(COMPRESSION_SECTION)
    .help("The memory that one CPU core compresses per second.")
    .min(1, code::ZERO_BANDWIDTH),
    setting!(network.delta_ratio: "network.deltaRatioPercent", "Delta ratio (XBZRLE)")
        .platform_specific()
        .report_label("Delta ratio (XBZRLE)")
        .section(COMPRESSION_SECTION)
        .help("At 400%, a changed page shrinks to a quarter of its size. QEMU only.")
        .min(10_000, code::RATIO_TOO_SMALL),
    setting!(network.method: "network.method", "Migration method")
        .platform_specific()
        .report_label("Migration method")
        .section(CONVERGENCE_SECTION)
        .help(
            "Post-copy always converges, but the VM crashes if either host fails during the \
             migration.",
        ),
    setting!(network.downtime_limit: "network.downtimeLimitMilliseconds",
        "Downtime limit in ms")
    .platform_specific()
    .report_label("Downtime limit")
    .section(CONVERGENCE_SECTION)
    .in_main_form()
    .none_labels("not limited", "none")
    .null_meaning("the platform has no downtime limit")
    .min(1, code::ZERO_DOWNTIME_LIMIT),
    setting!(network.slows_guest: "network.slowsGuest", "Throttle busy guests")
        .platform_specific()
        .report_label("Throttle busy guests")
        .section(CONVERGENCE_SECTION)
        .help("QEMU calls this auto-converge."),
    setting!(network.setup: "network.setupMilliseconds", "Setup time in ms")
        .platform_specific()
        .report_label("Migration setup time")
        .section(SWITCHOVER_SECTION)
        .help(
            "The time before the memory copy starts. OpenStack takes 7 s, and Proxmox VE 4 to 9 \
             s.",
        )
        .since(2),
    setting!(network.resume: "network.resumeMilliseconds", "Resume time in ms")
        .platform_specific()
        .report_label("Resume time after migration")
        .section(SWITCHOVER_SECTION)
        .help("The time from the end of the copy until the VM runs. It is part of the downtime.")
        .since(2),
    setting!(network.changeover: "network.changeoverMilliseconds",
        "Network switchover in ms")
    .report_label("Network switchover time")
    .section(SWITCHOVER_SECTION)
    .help("The time until switches forward to the new host. Measure it by counting lost pings.")
    .since(2),
    optional!(Plan, network.shortest_pause: "network.shortestPauseMilliseconds",
        "Shortest logged pause in ms")
    .platform_specific()
    .section(SWITCHOVER_SECTION)
    .placeholder("calculated")
    .since(5),
    optional!(Plan, network.typical_pause: "network.typicalPauseMilliseconds",
        "Typical logged pause in ms")
    .platform_specific()
    .section(SWITCHOVER_SECTION)
    .placeholder("calculated")
    .since(5),
    optional!(Plan, network.longest_pause: "network.longestPauseMilliseconds",
        "Longest logged pause in ms")
    .platform_specific()
    .section(SWITCHOVER_SECTION)
    .placeholder("calculated")
    .since(5),
    setting!(network.guest_tick: "network.guestTickMilliseconds", "Guest timer tick in ms")
        .report_label("Guest timer tick")
        .section(CONVERGENCE_SECTION)
        .help("Affects only throttled guests. Enter 0 for guests that are always busy.")
        .since(2),
    setting!(network.empty_page: "network.emptyPageNanoseconds", "Zero page scan time in ns")
        .platform_specific()
        .report_label("Zero page scan time")
        .unit("ns")
        .section(COMPRESSION_SECTION)
        .help(
            "200 with AVX2, and up to 1,000 without. Affects large VMs that use little memory. \
             QEMU only.",
        )
        .since(2),
    setting!(network.site_round_trip: "network.siteMilliseconds", "Round trip between sites in ms")
        .report_label("Round trip between sites")
        .none_labels("not specified", "not specified")
        .section(SITES_SECTION)
        .in_main_form()
        .help(
            "Each write to stretched storage waits for one round trip. It should be at most 5 ms.",
        )
        .since(2),
    setting!(network.site_speed: "network.siteGigabitsPerSecond", "Bandwidth between sites")
        .report_label("Bandwidth between sites")
        .none_labels("not specified", "not specified")
        .section(SITES_SECTION)
        .in_main_form()
        .help("Replication and stretched storage use this link.")
        .since(2),
    always!(Plan, network.ports: "network.ports", "Host network ports by role")
        .placeholder("not specified")
        .help(
            "For example, “management, heartbeat: 2 x 1 Gbit/s; migration, storage, guests: 2 x \
             25 Gbit/s switch-embedded rdma”.",
        )
        .since(2),
];
