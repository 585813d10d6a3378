//! The plan file fields for the network and live migration.

use serde::{Deserialize, Serialize};

use super::super::number::{Gigabits, Megabytes, PercentNumber, Whole};
use super::{Method, PortRole, Team, Transport, is_default};

/// The network that live migrations use.
#[derive(Debug, Default, Clone, PartialEq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct Network {
    /// Speed of one link of the migration network in Gbit/s (10^9 bits). Default: the platform's value.
    pub link_gigabits_per_second: Option<Gigabits>,
    /// The number of links that are used in parallel. Default: the platform's value.
    pub links: Option<Whole>,
    /// The maximum transmission unit in bytes, from 576 to 65535. Default: the platform's value.
    pub mtu_bytes: Option<Whole>,
    /// The share of the links that migrations may use, in percent, up to 100. Default: the platform's value.
    pub share_percent: Option<PercentNumber>,
    /// The number of concurrent live migrations on one host. Default: the platform's value.
    pub concurrent: Option<Whole>,
    /// Network ports of each host for its VMs. Their speed is that of the migration link, or 1 Gbit/s (E2006).
    /// Default: not checked.
    pub vm_ports: Option<Whole>,
    /// Whether frames carry a VLAN tag (4 bytes each).
    pub vlan: Option<bool>,
    /// The transport for memory pages. `rdma` is not limited by the CPU, and `tunnel` (SSH or TLS) is slower. Hyper-V
    /// gives SMB and RDMA their own share. Default: TCP.
    pub transport: Option<Transport>,
    /// Whether Proxmox VE sends memory unencrypted, without its SSH tunnel. Default: false.
    #[cfg_attr(feature = "schema", schemars(extend("since7" = true)))]
    pub insecure: Option<bool>,
    /// Connections of one migration; each uses one link. Default: the platform's value.
    pub streams: Option<Whole>,
    /// The maximum throughput of one connection, in Gbit/s (10^9 bits). Default: the platform's value.
    pub stream_limit_gigabits_per_second: Option<Gigabits>,
    /// The bandwidth limit of one migration while its VM runs, in MB/s (10^6 bytes). QEMU ignores it in the final
    /// pass. Default: none, or 32 MiB/s on Ganeti.
    pub bandwidth_cap_megabytes_per_second: Option<Megabytes>,
    /// On Hyper-V, the number of adapters that SMB uses. `links` takes precedence.
    #[cfg_attr(feature = "schema", schemars(extend("since7" = true)))]
    pub smb_links: Option<Whole>,
    /// On Hyper-V, the link speed if SMB is selected, in Gbit/s. Default: `linkGigabitsPerSecond`.
    #[cfg_attr(feature = "schema", schemars(extend("since7" = true)))]
    pub smb_link_gigabits_per_second: Option<Gigabits>,
    /// On Hyper-V, the link speed if another transport is selected, in Gbit/s. Default: `linkGigabitsPerSecond`.
    #[cfg_attr(feature = "schema", schemars(extend("since7" = true)))]
    pub tcp_link_gigabits_per_second: Option<Gigabits>,
    /// On Hyper-V, whether the SMB adapters support RDMA. It decides which transport is advised. Default: unknown.
    #[cfg_attr(feature = "schema", schemars(extend("since7" = true)))]
    pub smb_direct: Option<bool>,
    /// On Hyper-V, the SMB limit for all live migrations of a host, in MB/s (10^6 bytes), or 0 for none. Default: the
    /// platform's share.
    #[cfg_attr(feature = "schema", schemars(extend("since7" = true)))]
    pub smb_limit_megabytes_per_second: Option<Megabytes>,
    /// The compression ratio in percent; 200 is 2:1. Default: the platform's value.
    pub compression_ratio_percent: Option<PercentNumber>,
    /// Memory that one connection compresses in a second, in MB/s (10^6 bytes). Default: 500, or 1,250 if the
    /// platform compresses by default.
    pub compression_megabytes_per_second: Option<Megabytes>,
    /// The delta compression ratio for pages that are sent again, in percent (QEMU only). XBZRLE applies from the
    /// third pass on. Default: 100.
    pub delta_ratio_percent: Option<PercentNumber>,
    /// The live migration method. Default: pre-copy.
    pub method: Option<Method>,
    /// The downtime for which the platform aims, in milliseconds. Default: the platform's value.
    pub downtime_limit_milliseconds: Option<Whole>,
    /// Whether a guest that dirties memory too fast is throttled. Default: the platform's value.
    pub slows_guest: Option<bool>,
    /// The setup time before memory is copied, in milliseconds. Default: the platform's value.
    #[cfg_attr(feature = "schema", schemars(extend("since2" = true)))]
    pub setup_milliseconds: Option<Whole>,
    /// The time from the last byte of memory until the VM runs on the target, in milliseconds. Default: the
    /// platform's value.
    #[cfg_attr(feature = "schema", schemars(extend("since2" = true)))]
    pub resume_milliseconds: Option<Whole>,
    /// The time until network traffic reaches the VM on the target, in milliseconds. It is part of the downtime.
    /// Default: 0.
    #[cfg_attr(feature = "schema", schemars(extend("since2" = true)))]
    pub changeover_milliseconds: Option<Whole>,
    /// The shortest logged pause of a live migration, in milliseconds. It applies only with the typical pause.
    /// Default: calculated.
    #[cfg_attr(feature = "schema", schemars(extend("since5" = true)))]
    pub shortest_pause_milliseconds: Option<Whole>,
    /// The median logged pause of a live migration, in milliseconds. Default: calculated.
    #[cfg_attr(feature = "schema", schemars(extend("since5" = true)))]
    pub typical_pause_milliseconds: Option<Whole>,
    /// The longest logged pause of a live migration, in milliseconds. It applies only with the typical pause.
    /// Default: calculated.
    #[cfg_attr(feature = "schema", schemars(extend("since5" = true)))]
    pub longest_pause_milliseconds: Option<Whole>,
    /// The interval of the guest's timer, in milliseconds; 0 for a guest that is always busy. It limits throttling.
    /// Default: 4.
    #[cfg_attr(feature = "schema", schemars(extend("since2" = true)))]
    pub guest_tick_milliseconds: Option<Whole>,
    /// Nanoseconds that it takes to find an empty page, which is not sent (QEMU only). Without AVX2, it is up to
    /// 1,000. Default: 200.
    #[cfg_attr(feature = "schema", schemars(extend("since2" = true)))]
    pub empty_page_nanoseconds: Option<Whole>,
    /// The round-trip time between sites, in milliseconds. Default: not specified.
    #[cfg_attr(feature = "schema", schemars(extend("since2" = true)))]
    pub site_milliseconds: Option<Whole>,
    /// Speed of the link between sites in Gbit/s (10^9 bits). Default: not specified.
    #[cfg_attr(feature = "schema", schemars(extend("since2" = true)))]
    pub site_gigabits_per_second: Option<Gigabits>,
    /// The network ports of each host, grouped by role. Empty: not specified. They supply `linkGigabitsPerSecond` and
    /// `vmPorts` if those are omitted.
    #[cfg_attr(feature = "schema", schemars(extend("since2" = true)))]
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub ports: Vec<Ports>,
}

/// A group of identical network ports of a host, with the same roles.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct Ports {
    /// The kinds of traffic that use these ports. Empty: all traffic.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub roles: Vec<PortRole>,
    /// The number of ports.
    pub count: Whole,
    /// Speed of each in Gbit/s (10^9 bits). Default: not specified.
    pub gigabits_per_second: Option<Gigabits>,
    /// The teaming mode. Default: not specified.
    pub team: Option<Team>,
    /// Whether storage and migration traffic uses RDMA.
    #[serde(default, skip_serializing_if = "is_default")]
    pub rdma: bool,
    /// Whether VMs bypass the host's virtual switch with SR-IOV.
    #[serde(default, skip_serializing_if = "is_default")]
    pub sr_iov: bool,
}
