//! The transports that an administrator can select for live migration.

use crate::model::{Plan, PlatformId, Transport};
use crate::settings::EffectiveNetwork;
use crate::units::Percent;

/// A transport as the platform's settings name it.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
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
}

use TransportOption::{Compression, Insecure, Rdma, Smb, Tcp, Tunnel};

impl TransportOption {
    /// The options of a platform, with its default first. Empty if it offers no choice.
    pub fn offered(platform: PlatformId) -> &'static [TransportOption] {
        match platform {
            PlatformId::KvmPacemaker => &[Tcp, Tunnel, Rdma],
            PlatformId::Proxmox => &[Tcp, Insecure],
            _ if platform.is_windows() && platform.facts().compression.value > Percent::HUNDRED => {
                &[Compression, Tcp, Smb, Rdma]
            }
            _ => &[],
        }
    }

    /// The option with this key.
    pub fn from_key(key: &str) -> Option<TransportOption> {
        [Tcp, Compression, Smb, Rdma, Tunnel, Insecure]
            .into_iter()
            .find(|option| option.key().eq_ignore_ascii_case(key))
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
        }
    }

    /// Its name in the platform's own settings.
    #[doc(hidden)]
    pub fn label_on(self, platform: PlatformId) -> &'static str {
        match self {
            Rdma if platform.is_windows() => "SMB Direct",
            Tcp if platform == PlatformId::Proxmox => "SSH tunnel",
            _ => self.label(),
        }
    }

    /// The option that a plan uses.
    #[doc(hidden)]
    pub fn from_plan(plan: &Plan) -> TransportOption {
        let network = EffectiveNetwork::from_plan(plan);
        let compresses = network.compression_ratio.value > Percent::HUNDRED;
        match network.transport.value {
            _ if plan.has_insecure_migration() => Insecure,
            Transport::Tcp if compresses && plan.platform.is_windows() => Compression,
            Transport::Tunnel if plan.platform != PlatformId::Proxmox => Tunnel,
            Transport::Tcp | Transport::Tunnel => Tcp,
            Transport::Smb => Smb,
            Transport::Rdma => Rdma,
        }
    }

    /// The other options to try, with RDMA first because its rate rests on no assumed limit.
    /// There are none after a measurement, which does not carry over to another transport.
    pub(super) fn alternatives(plan: &Plan) -> Vec<TransportOption> {
        let network = EffectiveNetwork::from_plan(plan);
        if !network.stream_limit.is_default() {
            return Vec::new();
        }
        let current = TransportOption::from_plan(plan);
        let offered = TransportOption::offered(plan.platform).iter().copied();
        let mut others = Vec::from_iter(offered.rev().filter(|option| *option != current));
        // An SMB limit protects storage traffic, and TCP would bypass it.
        let uses_smb = |option: &TransportOption| matches!(option, Smb | Rdma);
        if plan.platform.is_windows()
            && uses_smb(&current)
            && network.share.value < Percent::HUNDRED
        {
            others.retain(uses_smb);
        }
        others
    }

    /// Selects this option in a plan.
    #[doc(hidden)]
    pub fn apply_to(self, plan: &mut Plan) {
        plan.network.transport = Some(match self {
            Tcp | Compression | Insecure => Transport::Tcp,
            Smb => Transport::Smb,
            Rdma => Transport::Rdma,
            Tunnel => Transport::Tunnel,
        });
        if plan.platform.is_windows() {
            plan.network.compression_ratio = (self == Tcp).then_some(Percent::HUNDRED);
        }
        plan.set_insecure_migration(self == Insecure);
    }
}
