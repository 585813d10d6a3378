//! The table of platform facts, each with its source.
//!
//! Other code reads these facts instead of matching on the platform. `docs/development/extending.md` lists the exceptions.

pub(crate) mod curve;
mod details;
mod failover;
mod overhead;
mod sizes;
mod support;
mod table;
mod transfer;
mod version;

use std::time::Duration;

pub use details::Details;
pub use failover::{Failover, Heartbeats, Isolation};
pub use overhead::{ASSUMED_OTHER_PODS, kubevirt as kubevirt_overhead};
pub use sizes::{RunningVcpus, Sizes};
pub use support::{GpuSupport, RoomSupport};
pub use table::PlatformId;
pub use transfer::TransferCommand;
pub use version::PlatformVersion;

use super::{MigrationMethod, QuorumRule, SharedDisk, StorageKind, Witness};
use crate::units::{BitRate, ByteRate, CpuRatio, Memory, Percent};

/// A value with its origin.
#[derive(Debug, Clone, Copy, PartialEq)]
pub struct Fact<T> {
    /// The value.
    pub value: T,
    /// The document and section that the value comes from, or the assumption behind it.
    pub source: &'static str,
    /// Whether the value was verified in that document. Unverified values are labeled.
    pub verified: bool,
}

impl<T> Fact<T> {
    /// A value verified in its source.
    pub const fn verified(value: T, source: &'static str) -> Self {
        Fact { value, source, verified: true }
    }

    /// Another value from the same source.
    pub fn with<U>(&self, value: U) -> Fact<U> {
        Fact { value, source: self.source, verified: self.verified }
    }

    /// A value that is assumed or not verified.
    pub const fn unverified(value: T, source: &'static str) -> Self {
        Fact { value, source, verified: false }
    }
}

/// The command-line tool that migrates VMs.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum MoveTool {
    /// `cluster.exe`, before failover clusters had cmdlets.
    ClusterExe,
    /// The failover cluster cmdlets of Windows Server 2008 R2, which have no migration type
    /// parameter.
    FirstPowerShell,
    /// Cmdlets of failover clusters.
    PowerShell,
    /// VMware PowerCLI.
    PowerCli,
    /// `xe` of XenServer and XCP-ng.
    Xe,
    /// `qm` and `pvesh` of Proxmox VE.
    Proxmox,
    /// `crm_resource` or `virsh`.
    Libvirt,
    /// `acli` of Nutanix.
    Nutanix,
    /// `gnt-instance` of Ganeti.
    Ganeti,
}

/// The defaults, limits and capabilities of one platform.
#[derive(Debug, Clone, Copy, PartialEq)]
pub struct Platform {
    /// The platform's identity.
    pub id: PlatformId,
    /// Its stable name in options and addresses.
    pub key: &'static str,
    /// The display name.
    pub name: &'static str,
    /// Its group in platform lists. The platforms of a family are adjacent.
    pub family: &'static str,
    /// The plan file version that introduced it.
    pub since: u32,
    /// The command-line tool that migrates its VMs.
    pub move_tool: MoveTool,
    /// Memory that the host itself needs. [`Platform::reserve_of`] also covers small hosts.
    pub host_reserve: Fact<HostReserve>,
    /// The upper limit of that reserve, not counting storage services.
    pub max_host_reserve: Option<Memory>,
    /// Memory that the hypervisor needs for each VM.
    pub vm_overhead: Fact<OverheadFormula>,
    /// Memory that must stay free on each host after placement.
    pub least_free: Fact<Memory>,
    /// Maximum vCPUs for each core.
    pub vcpus_per_core: Fact<Option<CpuRatio>>,
    /// Whether a VM starts only on a host with as many logical processors as it has vCPUs.
    pub vcpus_need_processors: Fact<bool>,
    /// Whether anti-affinity rules are hard.
    pub anti_affinity_is_hard: Fact<bool>,
    /// The quorum rule.
    pub quorum: Fact<QuorumRule>,
    /// Whether Corosync counts the votes, so that `two_node` and per-node votes apply.
    pub uses_corosync: bool,
    /// Whether drained and powered-off hosts are excluded from the expected votes.
    pub only_hosts_in_service_vote: Fact<bool>,
    /// Whether a witness keeps its vote with an odd number of hosts, under dynamic quorum.
    pub witness_always_votes: Fact<bool>,
    /// The default witness.
    pub witness: Fact<Witness>,
    /// The supported witnesses.
    pub witnesses: &'static [Witness],
    /// The supported hyperconverged storage types.
    pub storages: &'static [StorageKind],
    /// The storage that a hyperconverged platform uses unless the plan specifies another.
    pub implied_storage: Option<Fact<StorageKind>>,
    /// The shared disks that guest clusters can use.
    pub shared_disks: &'static [SharedDisk],
    /// Maximum hosts in a cluster.
    pub hosts_per_cluster: Fact<Option<u32>>,
    /// The host limits of other deployment types, if they differ.
    pub other_kinds: Option<DeploymentHostLimits>,
    /// Maximum VMs on one host.
    pub vms_per_host: Fact<Option<u32>>,
    /// Maximum VMs in a cluster.
    pub vms_per_cluster: Fact<Option<u32>>,
    /// The minimum number of licensed cores.
    pub licensed_cores: Fact<LicensedCores>,
    /// The number of drive letters available for VM volumes. `None` if the platform has no drive
    /// letters.
    pub drive_letters: Fact<Option<u32>>,
    /// Whether running VMs can move without stopping.
    pub live_migration: Fact<bool>,
    /// The conditions for starting the last round of a live migration.
    pub stop_rule: Fact<StopRule>,
    /// The pre-copy algorithm.
    pub migration_loop: Fact<MigrationLoop>,
    /// The number of connections per live migration.
    pub streams: Fact<Streams>,
    /// Whether a migration adds connections until its links are full.
    pub adds_streams: bool,
    /// The maximum throughput of one connection.
    pub stream_limit: Fact<Option<BitRate>>,
    /// The lowest and highest observed throughput of one connection.
    pub stream_ends: Fact<[BitRate; 2]>,
    /// The throughput of one connection through an encrypted tunnel.
    pub tunnel: Fact<Tunnel>,
    /// Concurrent live migrations per host.
    pub concurrent_migrations: Fact<u32>,
    /// Concurrent live migrations per host on links below 10 Gbit/s, if that limit is lower.
    pub concurrent_on_slow_links: Option<u32>,
    /// The default bandwidth limit of one live migration.
    pub bandwidth_cap: Option<Fact<ByteRate>>,
    /// Share of the migration links that live migrations may use.
    pub migration_share: Fact<Percent>,
    /// Share of the links that live migrations may use over SMB, including SMB Direct.
    pub smb_share: Fact<Percent>,
    /// The default compression ratio.
    pub compression: Fact<Percent>,
    /// The default share of assigned memory that is sent.
    pub memory_in_use: Fact<Percent>,
    /// The share of assigned memory that is sent for an idle guest, if the platform also sends free
    /// memory.
    pub idle_memory_sent: Option<Fact<Percent>>,
    /// The share of assigned memory that is sent, however little the guest uses.
    pub min_memory_sent: Option<Fact<Percent>>,
    /// The downtime for each TiB of memory, during which the last dirty pages are found.
    pub downtime_per_tib: Fact<Duration>,
    /// The default storage throughput of one host, for both reads and writes.
    pub storage: Fact<ByteRate>,
    /// How the downtime limit rises if a migration does not converge.
    pub limit_rises: Fact<Option<RisingLimit>>,
    /// The fixed overhead of a live migration.
    pub live_fixed: Fact<LiveOverhead>,
    /// The highest observed fixed overhead, including orchestration and a slow resume.
    pub longest_fixed: Fact<LiveOverhead>,
    /// Which memory a saved state contains.
    pub saved_state: Fact<SavedState>,
    /// The fixed overhead of a quick migration, for pause, change of owner and resume.
    pub quick_fixed: Fact<Duration>,
    /// Its failover timers and limits.
    pub failover: &'static Failover,
    /// The largest host and the largest VM that it supports.
    pub sizes: &'static Sizes,
    /// Descriptive facts for platform comparisons.
    pub details: &'static Details,
}

/// The minimum number of licensed cores.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct LicensedCores {
    /// The minimum per CPU socket.
    pub each_processor: u32,
    /// The minimum per order.
    pub in_all: u32,
}

/// Host limits of the deployment types other than plain hyperconverged.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct DeploymentHostLimits {
    /// Hyperconverged in two zones, each with a full copy.
    pub two_zones: u32,
    /// With a SAN.
    pub on_san: u32,
}

/// Memory that a host needs for itself.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum HostReserve {
    /// No reserve is known.
    None,
    /// The same memory on each host.
    Fixed(Memory),
    /// A base, and more for each GiB installed.
    BasePlusEachGib {
        /// On every host.
        base: Memory,
        /// For each GiB of host memory.
        each_gib: Memory,
    },
    /// A percentage of installed memory, rounded up to a GiB. It is at least `least` plus the storage services.
    ShareAtLeast {
        /// Percent of installed memory.
        percent: u64,
        /// The minimum reserve, excluding storage services.
        least: Memory,
    },
}

/// Memory that the hypervisor needs for each VM.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum OverheadFormula {
    /// No overhead is known.
    None,
    /// Hyper-V: one amount for the first GiB, and another for each additional one.
    FirstGibAndEachFurther {
        /// For the first GiB.
        first: Memory,
        /// For each additional GiB or part of one.
        further: Memory,
    },
    /// vSphere 6.5: the documented table, interpolated between its entries.
    Vsphere65Table,
    /// xapi: shadow pages and video memory of a fully virtualized guest.
    XapiHvm,
    /// KubeVirt: the launcher pod, page tables and buffers for each vCPU.
    KubeVirt,
}

/// The algorithm by which a pre-copy migration iterates over memory.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum MigrationLoop {
    /// Textbook pre-copy. Each round sends the pages dirtied during the previous one.
    Rounds,
    /// QEMU's loop, which sends in time windows. It synchronizes the dirty bitmap as soon as the
    /// pending memory fits the downtime limit.
    Windows,
}

/// The number of connections per live migration. Each uses one link.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Streams {
    /// A fixed number of connections.
    Fixed(u32),
    /// One for each link.
    EachLink,
}

/// The conditions under which a pre-copy migration pauses the VM for its last round.
///
/// Meeting any condition that is not `None` is enough.
#[derive(Debug, Clone, Copy, PartialEq)]
pub struct StopRule {
    /// The remaining dirty memory can be sent within this downtime limit.
    pub remaining_fits: Option<Duration>,
    /// No more than this many pages of 4 KiB remain.
    pub remaining_pages: Option<u32>,
    /// This many rounds are complete.
    pub rounds: Option<u32>,
    /// This multiple of the VM's memory has been sent.
    pub sent_times_memory: Option<u32>,
    /// Whether the guest is throttled until the remaining memory fits the downtime limit.
    pub slows_guest: bool,
}

/// A downtime limit that rises until the migration converges.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct RisingLimit {
    /// The limits that follow the initial one.
    pub steps: LimitSteps,
    /// The condition for raising the limit.
    pub each: RaiseCondition,
}

/// The successive values of a rising downtime limit.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum LimitSteps {
    /// A finite list of limits, in milliseconds.
    Listed(&'static [u64]),
    /// The limit doubles at each step, without an upper bound.
    Doubled,
}

/// The condition for raising the downtime limit by one step.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum RaiseCondition {
    /// The migration stalls.
    Stall,
    /// This interval elapses. Counting starts after the first pass.
    Time(Duration),
    /// This many passes complete.
    Passes(u32),
    /// An interval proportional to the VM's memory elapses. The fields are the time per GiB and the
    /// minimum number of GiB.
    ForGib(Duration, u64),
}

/// The throughput of one connection through an encrypted tunnel.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Tunnel {
    /// The typical throughput.
    pub usual: BitRate,
    /// The lowest and highest observed throughput.
    pub ends: [BitRate; 2],
}

/// The fixed overhead of a live migration.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct LiveOverhead {
    /// The time before the memory copy, to connect and create the VM on the target.
    pub setup: Duration,
    /// The time after the memory copy, to transfer device state and resume. The VM is paused
    /// meanwhile.
    pub resume: Duration,
}

/// Which memory a saved state contains.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum SavedState {
    /// All memory that is assigned to the VM.
    Assigned,
    /// Only the memory that the guest has touched.
    InUse,
}

/// Further names of platforms and versions, each with its key.
pub const ALIASES: [(&str, &str); 2] =
    [("openshift-virtualization", "openshift"), ("opennebula", "kvm-other")];

/// The key that an alias stands for. Any other text stays as it is.
pub fn canonical_key(key: &str) -> &str {
    ALIASES.iter().find(|(alias, _)| *alias == key).map_or(key, |(_, key)| key)
}

impl Platform {
    /// The facts of the platform or version with this key.
    pub fn from_key(key: &str) -> Option<&'static Platform> {
        let version = PlatformVersion::from_key(key).map(PlatformVersion::facts);
        version.or(PlatformId::from_key(key).map(PlatformId::facts))
    }

    /// Whether these are the facts of KubeVirt or one of its distributions.
    pub fn is_kubevirt(&self) -> bool {
        self.id == PlatformId::KubeVirt
    }

    /// The name in a selection list.
    pub fn choice_label(&self) -> &'static str {
        match self.id {
            PlatformId::KvmOther => "KVM with OpenNebula or another cluster manager",
            _ => self.name,
        }
    }

    /// The default reserve of a host with this much memory, whose storage services use `storage`.
    pub fn reserve_of(&self, installed: Memory, storage: Memory) -> Memory {
        let reserve = match curve::interpolate(self.small_host_reserves(), installed) {
            Some(reserve) => reserve.plus(storage),
            None => self.host_reserve.value.for_host(installed, storage),
        };
        self.max_host_reserve.map_or(reserve, |max| reserve.min(max.plus(storage)))
    }

    /// The reserves in MiB, by host size in GiB, up to the size from which `host_reserve` applies.
    pub fn small_host_reserves(&self) -> curve::Curve {
        table::small_host_reserves(self)
    }

    /// Whether the platform supports this storage type.
    pub fn has_storage(&self, kind: StorageKind) -> bool {
        matches!(kind, StorageKind::NotTold | StorageKind::External | StorageKind::Replicated)
            || self.storages.contains(&kind)
    }

    /// Whether the platform supports this method. Only QEMU has post-copy, and Proxmox VE does not expose it.
    pub fn can_migrate_by(&self, method: MigrationMethod) -> bool {
        let is_post_copy =
            matches!(method, MigrationMethod::PostCopy | MigrationMethod::PostCopyAfterPass);
        let supports_post_copy = self.migration_loop.value == MigrationLoop::Windows
            && self.move_tool != MoveTool::Proxmox;
        !is_post_copy || supports_post_copy
    }
}

impl PlatformId {
    /// The platform of an input that specifies none.
    pub const ASSUMED: PlatformId = PlatformId::HyperV2022;

    /// Whether two platforms are versions of the same product.
    pub fn is_same_product(self, other: PlatformId) -> bool {
        let vsphere = PlatformId::Vsphere6..=PlatformId::Vsphere9;
        self == other
            || self.is_windows() && other.is_windows()
            || vsphere.contains(&self) && vsphere.contains(&other)
    }

    /// Whether the hosts run KVM with libvirt, under Pacemaker or any other cluster manager.
    pub fn uses_libvirt(self) -> bool {
        self == PlatformId::KvmPacemaker || self.is_managed_kvm()
    }

    /// Whether a management service, and not Pacemaker, moves and restarts the VMs of libvirt hosts.
    pub fn is_managed_kvm(self) -> bool {
        (PlatformId::KubeVirt..=PlatformId::KvmOther).contains(&self)
    }

    /// The platform that is meant if this one is named for a cluster that runs `current`. Users and
    /// inventories also name `KvmPacemaker` for KVM in general, which leaves the cluster manager as it is.
    pub fn meant_for(self, current: PlatformId) -> PlatformId {
        if self == PlatformId::KvmPacemaker && current.uses_libvirt() { current } else { self }
    }

    /// The platforms of a comparison. It omits those that size hosts and VMs as KVM with Pacemaker does.
    pub fn compared() -> impl Iterator<Item = PlatformId> {
        PlatformId::all().filter(|id| !id.is_managed_kvm() || *id == PlatformId::KubeVirt)
    }

    /// Every platform, in the order of the selection list.
    pub fn all() -> impl Iterator<Item = PlatformId> {
        table::PLATFORMS.iter().map(|platform| platform.id)
    }

    /// The platform's row: every fact with its source.
    pub fn facts(self) -> &'static Platform {
        // The table has one row for each variant, in the order of declaration: see the test.
        &table::PLATFORMS[self as usize]
    }

    /// The platform's descriptive facts.
    pub fn details(self) -> &'static Details {
        self.facts().details
    }

    /// The platform's failover timers and limits.
    pub fn failover(self) -> &'static Failover {
        self.facts().failover
    }

    /// The largest host and the largest VM that it supports.
    pub fn sizes(self) -> &'static Sizes {
        self.facts().sizes
    }

    /// Whether the hosts run Windows.
    pub fn is_windows(self) -> bool {
        self <= PlatformId::AzureLocal
    }

    /// Whether a VM starts without all of its configured memory being free, by default.
    ///
    /// ESXi and KVM back guest memory on demand. Hyper-V, Xen and AHV allocate it when the VM starts, and
    /// Ganeti checks for it.
    pub fn overcommits_memory(self) -> bool {
        (PlatformId::Vsphere6..=PlatformId::Vsphere9).contains(&self)
            || self == PlatformId::Proxmox
            || self.uses_libvirt()
    }

    /// The platform with this key.
    pub fn from_key(key: &str) -> Option<PlatformId> {
        PlatformId::all().find(|id| id.facts().key == canonical_key(key))
    }
}

impl HostReserve {
    /// The reserve of a host with this much memory, whose storage services use `storage`.
    pub fn for_host(self, installed: Memory, storage: Memory) -> Memory {
        let hypervisor_reserve = match self {
            HostReserve::None => Memory::ZERO,
            HostReserve::Fixed(amount) => amount,
            HostReserve::BasePlusEachGib { base, each_gib } => {
                base.plus(each_gib.times(installed.kib() >> 20))
            }
            HostReserve::ShareAtLeast { percent, least: min_reserve } => {
                let share = (u128::from(installed.kib()) * u128::from(percent)).div_ceil(100);
                let share = Memory::from_gib(share.div_ceil(1 << 20) as u64);
                return share.max(min_reserve.plus(storage));
            }
        };
        hypervisor_reserve.plus(storage)
    }
}

impl OverheadFormula {
    /// The overhead of a VM with this memory and number of vCPUs.
    pub fn for_vm(self, memory: Memory, vcpus: u32) -> Memory {
        match self {
            OverheadFormula::None => Memory::ZERO,
            OverheadFormula::FirstGibAndEachFurther { first, further: each_additional } => {
                let gib = memory.kib().div_ceil(1 << 20).max(1);
                first.plus(each_additional.times(gib - 1))
            }
            OverheadFormula::Vsphere65Table => overhead::vsphere_65(memory, vcpus),
            OverheadFormula::XapiHvm => overhead::xapi_hvm(memory, vcpus),
            OverheadFormula::KubeVirt => overhead::kubevirt(memory, vcpus),
        }
    }
}
