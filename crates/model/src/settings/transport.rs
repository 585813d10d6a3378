//! The transports that an administrator can select for live migration.

use crate::model::{Plan, PlatformId, Transport, VmGroup};
use crate::settings::EffectiveNetwork;
use crate::units::Percent;

/// The connections of [`TransportOption::Parallel`]. KubeVirt uses as many.
pub const PARALLEL_STREAMS: u32 = 8;

/// A transport as the platform's settings name it.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum TransportOption {
    /// TCP without compression. On Proxmox VE, it runs through SSH.
    Tcp,
    /// TCP with Hyper-V's compression.
    Compression,
    /// SMB over TCP.
    Smb,
    /// RDMA, which Hyper-V calls SMB Direct.
    Rdma,
    /// TCP through libvirt's encrypted tunnel.
    Tunnel,
    /// Proxmox VE's insecure mode, which sends memory unencrypted.
    Insecure,
    /// TCP over eight connections, which QEMU calls multifd.
    Parallel,
}

use TransportOption::{Compression, Insecure, Parallel, Rdma, Smb, Tcp, Tunnel};

impl TransportOption {
    /// Every option.
    pub const ALL: [TransportOption; 7] = [Tcp, Compression, Smb, Rdma, Tunnel, Insecure, Parallel];

    /// The options of a platform, with its default first. Empty if it offers no choice.
    pub fn offered(platform: PlatformId) -> &'static [TransportOption] {
        match platform {
            // KubeVirt chooses its own.
            PlatformId::KubeVirt => &[],
            _ if platform.uses_libvirt() => &[Tcp, Tunnel, Rdma, Parallel],
            PlatformId::Proxmox => &[Tcp, Insecure],
            _ if platform.is_windows() && platform.facts().compression.value > Percent::HUNDRED => {
                &[Compression, Tcp, Smb, Rdma]
            }
            _ => &[],
        }
    }

    /// The option with this key.
    pub fn from_key(key: &str) -> Option<TransportOption> {
        Self::ALL.into_iter().find(|option| option.key().eq_ignore_ascii_case(key))
    }

    /// Its name in options and addresses.
    pub fn key(self) -> &'static str {
        match self {
            Tcp => "tcp",
            Compression => "compression",
            Smb => "smb",
            Rdma => "rdma",
            Tunnel => "tunnel",
            Insecure => "insecure",
            Parallel => "parallel",
        }
    }

    /// Its name in a sentence or a list.
    pub fn label(self) -> &'static str {
        match self {
            Tcp => "TCP",
            Compression => "TCP with compression",
            Smb => "SMB",
            Rdma => "RDMA",
            Tunnel => "TCP in a tunnel",
            Insecure => "Insecure (unencrypted)",
            Parallel => "Parallel TCP (multifd)",
        }
    }

    /// Its name in the platform's own settings.
    pub fn label_on(self, platform: PlatformId) -> &'static str {
        match self {
            Rdma if platform.is_windows() => "SMB Direct",
            Tcp if platform == PlatformId::Proxmox => "SSH tunnel",
            _ => self.label(),
        }
    }

    /// The option that a plan uses.
    pub fn from_plan(plan: &Plan) -> TransportOption {
        let network = EffectiveNetwork::from_plan(plan);
        let compresses = network.compression_ratio.value > Percent::HUNDRED;
        match network.transport.value {
            _ if plan.has_insecure_migration() => Insecure,
            Transport::Tcp if compresses && plan.platform.is_windows() => Compression,
            Transport::Tcp if network.streams.value > 1 && plan.platform.uses_libvirt() => Parallel,
            Transport::Tunnel if plan.platform != PlatformId::Proxmox => Tunnel,
            Transport::Tcp | Transport::Tunnel => Tcp,
            Transport::Smb => Smb,
            Transport::Rdma => Rdma,
        }
    }

    /// The option that a VM uses whichever is selected. Hyper-V falls back to compression for a GPU
    /// partition. Source: Microsoft, "Partition and assign GPUs to a virtual machine".
    pub fn forced_for(platform: PlatformId, vm: &VmGroup) -> Option<TransportOption> {
        (vm.gpu_parts > 0 && TransportOption::offered(platform).contains(&Compression))
            .then_some(Compression)
    }

    /// Whether it needs adapters that the cluster is not known to have.
    pub fn may_need_adapters(self, plan: &Plan) -> bool {
        self == Rdma && plan.network.smb_direct != Some(true)
    }

    /// Selects this option in a plan. A throughput of another option does not carry over.
    pub fn apply_to(self, plan: &mut Plan) {
        let previous = TransportOption::from_plan(plan);
        if self == Parallel {
            plan.network.streams = Some(PARALLEL_STREAMS);
        } else if previous == Parallel {
            plan.network.streams = Some(1);
        }
        plan.network.transport = Some(match self {
            Tcp | Compression | Insecure | Parallel => Transport::Tcp,
            Smb => Transport::Smb,
            Rdma => Transport::Rdma,
            Tunnel => Transport::Tunnel,
        });
        if plan.platform.is_windows() {
            plan.network.compression_ratio = (self == Tcp).then_some(Percent::HUNDRED);
        }
        plan.set_insecure_migration(self == Insecure);
        previous.forget_throughput(plan);
    }

    /// Removes the speeds that were measured or entered for this option, if the plan now has another.
    pub(crate) fn forget_throughput(self, plan: &mut Plan) {
        let current = TransportOption::from_plan(plan);
        if current == self {
            return;
        }
        (plan.network.stream_limit, plan.network.compression_speed) = (None, None);
        if plan.platform.is_windows() && matches!(current, Smb | Rdma) {
            plan.network.compression_ratio = None;
        }
    }
}
