//! The input of a sizing.

use headroom_model::base::problem::Problem;
use headroom_model::model::{PlatformId, PlatformVersion, Protection, StorageKind};
use headroom_model::settings::choices::Choice;
use headroom_model::units::{CpuRatio, DiskSpace, Megahertz, Memory, Money, Percent};

use super::errors::invalid;
use super::totals::Totals;

/// The storage key that selects each platform's own distributed storage.
pub const HYPERCONVERGED: &str = "hyperconverged";

/// The storage types that can be sized. Replicated local disks would need replica hosts for each VM.
pub const STORAGE_KINDS: &[StorageKind] = &[
    StorageKind::External,
    StorageKind::Ceph,
    StorageKind::StorageSpacesDirect,
    StorageKind::VsanExpress,
    StorageKind::VsanOriginal,
    StorageKind::Nutanix,
    StorageKind::Longhorn,
];

/// The size of a host to buy.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct HostModel {
    /// Installed memory.
    pub memory: Memory,
    /// Physical cores in all sockets.
    pub cores: u32,
}

/// The optional properties of a host model. Start from [`HostDetails::default`].
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct HostDetails {
    /// The clock speed of a core.
    pub clock: Option<Megahertz>,
    /// The number of data drives.
    pub drives: Option<u32>,
    /// The size of a data drive.
    pub drive_size: Option<DiskSpace>,
    /// The price of a host.
    pub price: Option<Money>,
    /// The GPUs or GPU partitions of a host.
    pub gpus: Option<u32>,
}

/// What becomes of several clusters.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Grouping {
    /// Each gets a result of its own.
    Separate,
    /// Their VMs run in one cluster.
    Merged,
}

/// The requirements for the new cluster. Start from [`Request::default`].
///
/// A setting that is `None` comes from the first plan, or else has the default that the result lists.
#[derive(Debug, Clone, Default, PartialEq)]
#[non_exhaustive]
pub struct Request {
    /// The host models to compare. At least one is required, unless the hosts are given.
    pub hosts: Vec<HostModel>,
    /// The details of each host model, in the same order. Empty if no model has details.
    pub host_details: Vec<HostDetails>,
    /// The platforms to compare. Without these and `versions`, that of the first plan is used.
    pub platforms: Vec<PlatformId>,
    /// Platform versions to compare, after `platforms`.
    pub versions: Vec<PlatformVersion>,
    /// Whether KVM means Pacemaker even for a cluster with another manager. It always does beside that one.
    pub replaces_manager: bool,
    /// The host failures to survive. `None` means the first plan's target.
    pub tolerate: Option<u32>,
    /// Whether the hosts are in two rooms, and must survive the loss of one. It replaces `tolerate`. A first
    /// plan with that target passes it on.
    pub two_rooms: bool,
    /// `None` keeps several clusters separate if their datacenters differ, and merges them otherwise.
    pub grouping: Option<Grouping>,
    /// The yearly growth in the number of VMs, compounded over `years`.
    pub growth: Percent,
    /// The years of growth.
    pub years: u32,
    /// The maximum memory utilization of any host after the failures, including its reserve.
    pub max_utilization: Option<Percent>,
    /// VMs known only by their totals, in addition to those of the plans.
    pub totals: Option<Totals>,
    /// Patterns for the names of VMs to omit, with `*` and `?`. Case is ignored.
    pub exclude: Vec<String>,
    /// The maximum average memory utilization after the failures.
    pub memory_target: Option<Percent>,
    /// The memory of each host for its hypervisor and storage services.
    pub host_reserve: Option<Memory>,
    /// The maximum number of vCPUs per unreserved core.
    pub vcpus_per_core: Option<CpuRatio>,
    /// The cores of each host for its hypervisor and storage services.
    pub reserved_cores: Option<u32>,
    /// The share of the CPU capacity that the measured load may use after the failures.
    pub cpu_target: Option<Percent>,
    /// The peak CPU load of all plans and totals together, before growth. Exclusions do not lower it.
    pub cpu_peak: Option<Megahertz>,
    /// The fewest hosts in a cluster. It replaces the vendor's recommendation.
    pub min_hosts: Option<u32>,
    /// The storage type, one of [`STORAGE_KINDS`].
    pub storage: Option<StorageKind>,
    /// Without a storage type, whether to use each platform's distributed storage. Drives or a protection imply it.
    pub is_hyperconverged: bool,
    /// The data protection.
    pub protection: Option<Protection>,
    /// Whether disks count with their provisioned size instead of their used space.
    pub count_provisioned: Option<bool>,
    /// The effect of deduplication and compression. 200% is 2:1.
    pub data_reduction: Option<Percent>,
    /// The share of the storage that may be filled.
    pub storage_target: Option<Percent>,
    /// The yearly price of a licensed core on the platforms that `core_prices` omits.
    pub core_price: Option<Money>,
    /// The yearly price of a licensed core, by platform.
    pub core_prices: Vec<(PlatformId, Money)>,
    /// The years of licenses in the cost. `None` means one.
    pub license_years: Option<u32>,
}

impl Request {
    /// Adds the platform or version with this key. Returns `false` if the key is unknown.
    pub fn add_platform(&mut self, key: &str) -> bool {
        let (platform, version) = (PlatformId::from_key(key), PlatformVersion::from_key(key));
        self.platforms.extend(platform);
        self.versions.extend(version);
        platform.is_some() || version.is_some()
    }

    /// The keys that [`Request::set_storage`] accepts.
    pub fn storage_keys() -> Vec<&'static str> {
        let kinds = STORAGE_KINDS.iter().map(|kind| kind.word().key);
        [HYPERCONVERGED].into_iter().chain(kinds).collect()
    }

    /// Selects the storage with this key. Returns `false` if the key is not one of
    /// [`Request::storage_keys`].
    pub fn set_storage(&mut self, key: &str) -> bool {
        self.storage = StorageKind::of_key(key).filter(|kind| STORAGE_KINDS.contains(kind));
        self.is_hyperconverged = key == HYPERCONVERGED;
        self.storage.is_some() || self.is_hyperconverged
    }

    pub(super) fn core_price_on(&self, platform: PlatformId) -> Option<Money> {
        let price_of =
            |named: PlatformId| self.core_prices.iter().rfind(|(priced, _)| *priced == named);
        // The price for KVM covers each cluster manager that has none of its own.
        let for_kvm = price_of(PlatformId::KvmPacemaker).filter(|_| platform.uses_libvirt());
        price_of(platform).or(for_kvm).map(|(_, price)| *price).or(self.core_price)
    }
}

pub(super) fn check_request(request: &Request) -> Result<(), Problem> {
    let is_empty = |host: &HostModel| host.memory == Memory::ZERO || host.cores == 0;
    if request.hosts.is_empty() || request.hosts.iter().any(is_empty) {
        return Err(invalid(
            "A host model needs memory and cores.",
            "Specify one, such as 512 GiB and 32 cores.",
        ));
    }
    if ![0, request.hosts.len()].contains(&request.host_details.len()) {
        return Err(invalid(
            "The host details do not match the host models.",
            "Specify them for each model, or for none.",
        ));
    }
    check_values(request)
}

/// Checks everything but the host models.
pub(super) fn check_values(request: &Request) -> Result<(), Problem> {
    if request.two_rooms && request.tolerate.is_some() {
        return Err(invalid(
            "The target is both the loss of a room and a number of host failures.",
            "Choose one of them.",
        ));
    }
    for details in &request.host_details {
        check_range("number of GPUs", details.gpus, 0, 1_024)?;
        check_range("clock speed", details.clock, Megahertz::new(100), Megahertz::new(100_000))?;
        check_range("number of drives", details.drives, 1, 1_000)?;
        let [min, max] = [1, 1_000_000].map(DiskSpace::from_gigabytes);
        check_range("drive size", details.drive_size, min, max)?;
        if details.drive_size.is_some() && details.drives.is_none() {
            return Err(invalid(
                "A host model has a drive size, but no number of drives.",
                "Specify the drives per host.",
            ));
        }
    }
    for (name, share) in [
        ("maximum utilization", request.max_utilization),
        ("memory target", request.memory_target),
        ("CPU load target", request.cpu_target),
        ("storage target", request.storage_target),
    ] {
        check_range(name, share, Percent::new(1), Percent::HUNDRED)?;
    }
    check_range(
        "number of vCPUs per core",
        request.vcpus_per_core,
        CpuRatio::from_thousandths(100),
        CpuRatio::new(1_000),
    )?;
    check_range("data reduction ratio", request.data_reduction.map(Percent::factor), 1.0, 100.0)?;
    check_range("minimum number of hosts", request.min_hosts, 1, 1_000)?;
    check_range("number of license years", request.license_years, 1, 30)?;
    if let Some(kind) = request.storage.filter(|kind| !STORAGE_KINDS.contains(kind)) {
        let cause = format!("The storage type “{}” cannot be sized.", kind.word().key);
        return Err(invalid(cause, "Choose external or distributed storage."));
    }
    Ok(())
}

fn check_range<T: PartialOrd + std::fmt::Display>(
    name: &str,
    value: Option<T>,
    min: T,
    max: T,
) -> Result<(), Problem> {
    match value {
        Some(value) if value < min || value > max => Err(invalid(
            format!("The {name} is out of range."),
            &format!("Specify {min} to {max}."),
        )),
        _ => Ok(()),
    }
}
