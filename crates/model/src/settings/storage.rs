//! The fields and effective settings of the storage.

use super::Setting;
use super::fields::{Field, always, optional, setting, unlisted};
use super::local_disks::replication_seconds;
use super::policy::{specified, unknown_location_error};
use super::pool::EffectivePool;
use crate::base::code;
use crate::model::Plan;
use crate::model::platform::Fact;
use crate::units::ByteRate;

const SHARED_VOLUMES: Fact<bool> =
    Fact::unverified(false, "shared volumes or mount points are assumed");
const DEFAULT_WRITE_RATE: Fact<ByteRate> = Fact::unverified(
    ByteRate::from_megabytes(20),
    "assumption: all VMs together write an average of 20 MB/s",
);

/// The storage with its defaults filled in.
#[derive(Debug, Clone, Copy, PartialEq)]
pub struct EffectiveStorage {
    /// Sequential write throughput of one host.
    pub write: Setting<ByteRate>,
    /// Sequential read throughput of one host.
    pub read: Setting<ByteRate>,
    /// Whether each VM has a drive letter of its own.
    pub drive_letter_per_vm: Setting<bool>,
    /// The total write rate of all VMs.
    pub written: Setting<ByteRate>,
}

impl EffectiveStorage {
    /// Resolves the plan's storage settings against their defaults.
    pub fn from_plan(plan: &Plan) -> EffectiveStorage {
        let storage = &plan.storage;
        let throughput = plan.platform_facts().storage;
        EffectiveStorage {
            write: Setting::new(storage.write, throughput),
            read: Setting::new(storage.read, throughput),
            drive_letter_per_vm: Setting::new(storage.drive_letter_per_vm, SHARED_VOLUMES),
            written: Setting::new(storage.written, DEFAULT_WRITE_RATE),
        }
    }
}

/// Builds the [`Field`] for a setting of the first pool.
macro_rules! first_pool {
    ($name:ident: $path:literal, $label:literal) => {
        optional!(Plan, storage.$name: $path, $label)
            .default(|plan, _| EffectivePool::from_plan(plan, &plan.storage.first_pool()).$name.into_value())
    };
}

/// The settings of the storage.
pub static STORAGE: &[Field<Plan>] = &[
    setting!(storage.write: "storage.writeMegabytesPerSecond", "Write throughput per host")
        .report_label("Storage write throughput per host")
        .min(1, code::ZERO_BANDWIDTH),
    setting!(storage.read: "storage.readMegabytesPerSecond", "Read throughput per host")
        .report_label("Storage read throughput per host")
        .min(1, code::ZERO_BANDWIDTH),
    setting!(storage.drive_letter_per_vm: "storage.driveLetterPerVm", "One drive letter per VM")
        .report_label("One drive letter per VM"),
    optional!(Plan, storage.name: "storage.name", "First pool name")
        .placeholder("none")
        .help("If there are several pools, VM disks refer to the first one by this name.")
        .since(2),
    first_pool!(kind: "storage.kind", "Storage type")
        .help(
            "Headroom needs it to check that data survives a failure and that there is enough \
               space.",
        )
        .since(2),
    first_pool!(protection: "storage.protection", "Data protection").since(2),
    first_pool!(drives: "storage.drivesPerHost", "Data drives per host")
        .none_labels("not specified", "not specified")
        .help("Do not count cache drives.")
        .min(1, code::INVALID_STORAGE_VALUE)
        .max(10_000, code::INVALID_STORAGE_VALUE)
        .since(2),
    first_pool!(drive_size: "storage.driveGigabytes", "Drive size")
        .kind(super::value::Kind::Drive)
        .none_labels("not specified", "not specified")
        .min(1, code::INVALID_STORAGE_VALUE)
        .since(2),
    optional!(Plan, storage.raw: "storage.rawGigabytes", "Raw capacity per host")
        .help("The total of all data drives. Use it if you do not know their number and size.")
        .kind(super::value::Kind::Drive)
        .placeholder("not specified")
        .min(1, code::INVALID_STORAGE_VALUE)
        .since(2),
    optional!(Plan, storage.cache: "storage.cacheGigabytes", "Cache per host")
        .help("Storage Spaces Direct uses 4 GiB of host memory per TB of cache.")
        .kind(super::value::Kind::Drive)
        .placeholder("none")
        .since(2),
    first_pool!(usable: "storage.usableGigabytes", "External storage capacity")
        .kind(super::value::Kind::Drive)
        .none_labels("not specified", "not specified")
        .min(1, code::INVALID_STORAGE_VALUE)
        .since(2),
    first_pool!(fill: "storage.fillPercent", "Fill limit")
        .min(1, code::INVALID_STORAGE_VALUE)
        .max(10_000, code::INVALID_STORAGE_VALUE)
        .since(2),
    first_pool!(apart: "storage.copiesApartBy", "Separate copies by").since(2),
    optional!(Plan, storage.place: "storage.place", "External storage location")
        .default(|plan, _| specified(plan.storage.place.as_ref()))
        .help(
            "The site, fault domain or host that it fails with. Enter “elsewhere” for an \
               independent location.",
        )
        .none_labels("elsewhere", "elsewhere")
        .validator(unknown_storage_location_error)
        .since(2),
    unlisted!(
        EffectiveStorage, storage.written: "storage.writtenMegabytesPerSecond",
        "Total VM write rate"
    )
    .help(
        "Determines how long a returning host takes to resync. Redundancy is reduced until \
               then.",
    )
    .since(2),
    optional!(
        Plan, storage.replication_seconds: "storage.replicationSeconds",
        "Replication interval in seconds"
    )
    .default(|plan, _| replication_seconds(plan).into_value())
    .help(
        "For replicated local disks. A migration copies the changes since the last update. \
               0 means synchronous.",
    )
    .since(3),
    optional!(Plan, storage.data_reduction: "storage.dataReductionPercent", "Data reduction")
        .placeholder("none")
        .help("The effect of deduplication and compression in all pools. Enter 200% for 2:1.")
        .min(10_000, code::INVALID_STORAGE_VALUE)
        .max(1_000_000, code::INVALID_STORAGE_VALUE)
        .since(4),
    optional!(
        Plan, storage.count_provisioned: "storage.countProvisioned",
        "Count provisioned space"
    )
    .default(|plan, _| specified(plan.storage.count_provisioned.as_ref()))
    .help(
        "Disks count with their full size. Otherwise they count with their used space, \
               where it is known.",
    )
    .since(4),
    optional!(Plan, storage.space: "storage.spaceGigabytes", "Space for VM disks")
        .kind(super::value::Kind::Drive)
        .placeholder("not checked")
        .help("What the disks use now, plus the free space of the shared datastores.")
        .since(5),
    optional!(Plan, storage.space_hosts: "storage.spaceHosts", "Hosts that provide this space")
        .placeholder("none")
        .help("For storage on the hosts. The space then follows the number of hosts.")
        .min(1, code::INVALID_STORAGE_VALUE)
        .since(5),
    always!(Plan, storage.space_by_datastore: "storage.spaceByDatastore",
        "Space on datastores that other clusters mount")
    .platform_specific()
    .placeholder("none")
    .help("An import fills this in. A merge needs no new space for these disks.")
    .since(7),
    always!(Plan, storage.degraded_volumes: "storage.degradedVolumes", "Degraded volumes")
        .placeholder("none")
        .since(5),
    optional!(Plan, storage.tie_breaker: "storage.tieBreaker", "Ceph tie-breaker monitor")
        .default(|plan, _| specified(plan.storage.tie_breaker.as_ref()))
        .help("A monitor in a third location, for Ceph in two rooms or sites.")
        .since(10),
    optional!(Plan, storage.mirrored: "storage.mirrored", "Mirrored between the rooms")
        .default(|plan, _| specified(plan.storage.mirrored.as_ref()))
        .help("For a SAN or NAS in each of two rooms. Its tie-breaker is where the witness is.")
        .since(11),
    optional!(Plan, storage.host_rebuild_space: "storage.hostRebuildSpace",
        "Keep space to rebuild a host")
    .default(|plan, _| specified(plan.storage.host_rebuild_space.as_ref()))
    .help("For Storage Spaces Direct, in addition to Microsoft's reserve drives.")
    .since(11),
];

/// Like [`unknown_location_error`], and names the setting for storage that is in two locations.
fn unknown_storage_location_error(plan: &Plan, name: &str) -> Option<String> {
    let error = unknown_location_error(plan, name)?;
    Some(format!("{error} If it is mirrored between two rooms, set storage.mirrored instead."))
}
