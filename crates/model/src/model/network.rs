//! The migration network.

use serde::{Deserialize, Serialize};

use std::time::Duration;

use crate::units::{BitRate, ByteRate, Percent};

/// The network that live migrations use. A field that is `None` takes its default.
#[derive(Debug, Clone, PartialEq, Default, Serialize, Deserialize)]
pub struct MigrationNetwork {
    /// Speed of one link.
    pub link_speed: Option<BitRate>,
    /// Links used in parallel (teamed, or one migration stream each).
    pub links: Option<u32>,
    /// Maximum transmission unit in bytes.
    pub mtu: Option<u32>,
    /// Share of the links that migrations may use.
    pub share: Option<Percent>,
    /// Concurrent live migrations per host.
    pub concurrent: Option<u32>,
    /// The number of network ports per host for VM traffic. `None` disables the port check.
    pub vm_ports: Option<u32>,
    /// Whether frames carry a VLAN tag.
    pub vlan: Option<bool>,
    /// The migration transport.
    pub transport: Option<Transport>,
    /// Whether Proxmox VE sends memory without its SSH tunnel.
    pub insecure: Option<bool>,
    /// The number of connections per migration. Each uses one link.
    pub streams: Option<u32>,
    /// The maximum throughput of one connection.
    pub stream_limit: Option<BitRate>,
    /// The bandwidth limit of one migration while its VM is running.
    pub bandwidth_cap: Option<ByteRate>,
    /// The number of adapters that Hyper-V uses with SMB.
    pub smb_links: Option<u32>,
    /// The speed of those adapters, if it differs from `link_speed`.
    pub smb_link_speed: Option<BitRate>,
    /// The same for the link that Hyper-V's other transports use.
    pub tcp_link_speed: Option<BitRate>,
    /// Whether the SMB adapters support RDMA.
    pub smb_direct: Option<bool>,
    /// The bandwidth limit for all SMB live migrations of a host. Zero means that there is none.
    pub smb_limit: Option<ByteRate>,
    /// The compression ratio of pages. At 200%, they shrink to half their size.
    pub compression_ratio: Option<Percent>,
    /// The compression throughput of one connection.
    pub compression_speed: Option<ByteRate>,
    /// The compression ratio of pages that are sent as deltas (XBZRLE), from the third pass on.
    pub delta_ratio: Option<Percent>,
    /// The live migration method.
    pub method: Option<MigrationMethod>,
    /// The platform's target for the maximum downtime.
    pub downtime_limit: Option<Duration>,
    /// Whether a guest that dirties memory too fast is throttled (auto-converge).
    pub slows_guest: Option<bool>,
    /// The setup time before the memory copy starts.
    pub setup: Option<Duration>,
    /// The time from the end of the memory copy until the VM runs on the target.
    pub resume: Option<Duration>,
    /// The time until switches forward the VM's traffic to its new host.
    pub changeover: Option<Duration>,
    /// The shortest logged pause of a live migration.
    pub shortest_pause: Option<Duration>,
    /// The median logged pause of a live migration.
    pub typical_pause: Option<Duration>,
    /// The longest logged pause of a live migration.
    pub longest_pause: Option<Duration>,
    /// The guest's timer tick, which affects throttling. Zero means that the guest is always busy.
    pub guest_tick: Option<Duration>,
    /// The time to scan one zero page, in nanoseconds.
    pub empty_page: Option<u32>,
    /// The round-trip time between sites.
    pub site_round_trip: Option<Duration>,
    /// Speed of the link between sites.
    pub site_speed: Option<BitRate>,
    /// The network ports of each host, grouped by role. Empty if not specified.
    pub ports: Vec<Ports>,
}

/// A set of identical host network ports with the same roles.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
pub struct Ports {
    /// The kinds of traffic on these ports. Empty means all traffic.
    pub roles: Vec<PortRole>,
    /// The number of ports.
    pub count: u32,
    /// The speed of each port, if specified.
    pub speed: Option<BitRate>,
    /// The teaming mode, if specified.
    pub team: Option<Team>,
    /// Whether storage and migration traffic bypasses the CPU (RDMA).
    pub has_rdma: bool,
    /// Whether VM traffic bypasses the host's virtual switch (SR-IOV).
    pub has_sr_iov: bool,
}

/// A kind of traffic on a host's network port.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum PortRole {
    /// Management traffic.
    Management,
    /// Cluster heartbeats.
    Heartbeat,
    /// Live migration traffic.
    Migration,
    /// Storage traffic for VM disks.
    Storage,
    /// The network traffic of VMs.
    Guests,
}

/// The NIC teaming mode.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum Team {
    /// The ports are not teamed.
    None,
    /// Hyper-V's Switch Embedded Teaming (SET).
    SwitchEmbedded,
    /// Windows NIC teaming (LBFO), below the virtual switch.
    Lbfo,
    /// A bond on another operating system.
    Bond,
}

impl Ports {
    /// Whether these ports are used for `role`.
    pub fn has_role(&self, role: PortRole) -> bool {
        self.roles.is_empty() || self.roles.contains(&role)
    }
}

impl MigrationNetwork {
    /// The ports that are used for `role`.
    pub fn ports_for(&self, role: PortRole) -> impl Iterator<Item = &Ports> {
        self.ports.iter().filter(move |ports| ports.has_role(role))
    }

    /// Returns the number of ports for `role` and, if all their speeds are specified, the lowest
    /// speed. Returns `None` if no port has this role.
    pub fn count_and_speed_for(&self, role: PortRole) -> Option<(u32, Option<BitRate>)> {
        let ports = self.ports_for(role);
        let ports = ports.map(|ports| (ports.count, ports.speed));
        ports.reduce(|(total, slowest), (count, speed)| {
            let min_speed = slowest.zip(speed).map(|(a, b)| a.min(b));
            (total.saturating_add(count), min_speed)
        })
    }
}

/// The migration transport.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, Serialize, Deserialize)]
pub enum Transport {
    /// TCP connections.
    #[default]
    Tcp,
    /// SMB over TCP, on Hyper-V.
    Smb,
    /// RDMA over Converged Ethernet, which puts no load on the CPU.
    Rdma,
    /// TCP through SSH or TLS, on libvirt and Proxmox VE. Encryption runs on a single CPU core.
    Tunnel,
}

/// The method of migrating a running VM.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, Serialize, Deserialize)]
pub enum MigrationMethod {
    /// Copies memory in rounds while the VM runs on the source, then switches over.
    #[default]
    PreCopy,
    /// Switches over first, then copies memory while the VM runs on the target.
    PostCopy,
    /// Copies all memory once, switches over, then copies the pages dirtied in the meantime.
    PostCopyAfterPass,
    /// The VM is paused until all memory is copied.
    StopAndCopy,
}
