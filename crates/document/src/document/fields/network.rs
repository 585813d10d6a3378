//! The plan file fields for the network and live migration.
//!
//! The doc comments are frozen, because they are the descriptions in released schemas. "Left out"
//! introduces the default of a field, and "not told" means not specified.

use serde::{Deserialize, Serialize};

use super::super::number::{Gigabits, Megabytes, PercentNumber, Whole};
use super::{Method, PortRole, Team, Transport, is_default};

/// The network that live migrations use.
#[derive(Debug, Default, Clone, PartialEq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct Network {
    /// Speed of one link of the migration network in Gbit/s (10^9 bits).
    pub link_gigabits_per_second: Option<Gigabits>,
    /// Links used at once.
    pub links: Option<Whole>,
    /// Maximum transmission unit in bytes; 576 to 65535 are usable.
    pub mtu_bytes: Option<Whole>,
    /// Share of the links that migrations may use, in percent; at most 100 are sensible.
    pub share_percent: Option<PercentNumber>,
    /// Live migrations at once on one host.
    pub concurrent: Option<Whole>,
    /// Network ports of each host for its VMs. Left out: not checked.
    pub vm_ports: Option<Whole>,
    /// Whether frames carry a VLAN tag (4 bytes each).
    pub vlan: Option<bool>,
    /// What carries the pages. Left out: TCP.
    pub transport: Option<Transport>,
    /// Connections of one migration; each uses one link.
    pub streams: Option<Whole>,
    /// The most that one connection carries, in Gbit/s (10^9 bits).
    pub stream_limit_gigabits_per_second: Option<Gigabits>,
    /// The most that one migration sends while its VM runs, in MB/s (10^6 bytes).
    pub bandwidth_cap_megabytes_per_second: Option<Megabytes>,
    /// How many times smaller compression makes the pages, in percent: 200 is to half.
    pub compression_ratio_percent: Option<PercentNumber>,
    /// Memory that one connection compresses in a second, in MB/s (10^6 bytes).
    pub compression_megabytes_per_second: Option<Megabytes>,
    /// How many times smaller pages become that are sent as changes, in percent (QEMU only).
    pub delta_ratio_percent: Option<PercentNumber>,
    /// Whether the memory goes first, or the VM. Left out: the memory.
    pub method: Option<Method>,
    /// The downtime for which the platform aims, in milliseconds.
    pub downtime_limit_milliseconds: Option<Whole>,
    /// Whether a guest that changes memory too fast is slowed down.
    pub slows_guest: Option<bool>,
    /// What the platform does before memory is copied, in milliseconds.
    #[cfg_attr(feature = "schema", schemars(extend("since2" = true)))]
    pub setup_milliseconds: Option<Whole>,
    /// From the last byte of memory until the VM runs on the target, in milliseconds.
    #[cfg_attr(feature = "schema", schemars(extend("since2" = true)))]
    pub resume_milliseconds: Option<Whole>,
    /// Until the network finds a VM that has moved, in milliseconds. Left out: 0.
    #[cfg_attr(feature = "schema", schemars(extend("since2" = true)))]
    pub changeover_milliseconds: Option<Whole>,
    /// The timer at whose ticks guests work, in milliseconds; 0: they are always busy. Left out: 4.
    #[cfg_attr(feature = "schema", schemars(extend("since2" = true)))]
    pub guest_tick_milliseconds: Option<Whole>,
    /// Nanoseconds that it takes to find an empty page, which is not sent (QEMU only). Left out: 200.
    #[cfg_attr(feature = "schema", schemars(extend("since2" = true)))]
    pub empty_page_nanoseconds: Option<Whole>,
    /// From one site to the other and back, in milliseconds. Left out: not told.
    #[cfg_attr(feature = "schema", schemars(extend("since2" = true)))]
    pub site_milliseconds: Option<Whole>,
    /// Speed of the link between sites in Gbit/s (10^9 bits). Left out: not told.
    #[cfg_attr(feature = "schema", schemars(extend("since2" = true)))]
    pub site_gigabits_per_second: Option<Gigabits>,
    /// Network ports of each host, by what goes through them. Empty: not told.
    #[cfg_attr(feature = "schema", schemars(extend("since2" = true)))]
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub ports: Vec<Ports>,
}

/// Network ports of a host that are alike, and carry the same.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct Ports {
    /// What goes through them. Empty: everything.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub roles: Vec<PortRole>,
    /// How many there are.
    pub count: Whole,
    /// Speed of each in Gbit/s (10^9 bits). Left out: not told.
    pub gigabits_per_second: Option<Gigabits>,
    /// How they are joined. Left out: not told.
    pub team: Option<Team>,
    /// Whether storage and migrations go past the processors.
    #[serde(default, skip_serializing_if = "is_default")]
    pub rdma: bool,
    /// Whether VMs go past the switch of the host.
    #[serde(default, skip_serializing_if = "is_default")]
    pub sr_iov: bool,
}
