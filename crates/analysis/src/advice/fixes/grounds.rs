//! What forces a purchase.

use headroom_assess::assess::blocking_rules::VmRule;
use headroom_model::units::Memory;

use super::fix::Fix;
use super::host_purchase::HostPurchase;

/// Why a cluster needs hardware.
#[derive(Debug, Clone, Default, PartialEq)]
pub struct Grounds {
    /// The causes. Rules or VMs come last.
    pub causes: Vec<Cause>,
    /// What suffices without those rules or VMs, together with the free changes.
    pub remainder: Option<Remainder>,
    /// Whether the smallest assumed amount per host makes an upgrade much larger than the shortfall.
    pub is_rounded_up: bool,
}

/// One reason for a purchase.
#[derive(Debug, Clone, PartialEq)]
pub enum Cause {
    /// The memory sum is short by this amount.
    Memory(Memory),
    /// The measured load, or an entered ratio, needs more cores.
    Cpu,
    /// The measured load needs more cores at their assumed clock.
    CpuAtAssumedClock,
    /// Too few GPUs remain.
    Gpus,
    /// The target failures leave no host.
    NoSpare,
    /// Too few votes remain.
    Quorum,
    /// The storage on the hosts needs more of them.
    Storage,
    /// No placement meets these rules after a failure.
    Rules(Vec<VmRule>),
    /// The largest VMs, as a phrase and with their number.
    Vms(String, usize),
    /// The VMs, as a phrase, that have more vCPUs than the logical processors of the remaining hosts.
    Vcpus(String, u32),
    /// The sum suffices, but the VMs do not divide among the hosts.
    Fragmentation,
}

impl Cause {
    /// The value in JSON.
    pub fn key(&self) -> &'static str {
        match self {
            Cause::Memory(_) => "memory",
            Cause::Cpu | Cause::CpuAtAssumedClock => "cpu",
            Cause::Gpus => "gpu",
            Cause::NoSpare => "no-spare",
            Cause::Quorum => "quorum",
            Cause::Storage => "storage",
            Cause::Rules(_) => "rule",
            Cause::Vms(..) | Cause::Vcpus(..) => "vm",
            Cause::Fragmentation => "fragmentation",
        }
    }
}

/// The purchase that remains without a cause.
#[derive(Debug, Clone, PartialEq)]
pub enum Remainder {
    /// The present hosts suffice.
    Nothing,
    /// A fix that adds memory.
    Memory(Fix),
    /// More hosts.
    Hosts(Box<HostPurchase>),
}
