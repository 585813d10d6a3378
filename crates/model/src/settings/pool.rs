//! The fields and effective settings of a storage pool.

use std::collections::BTreeSet;

use super::Setting;
use super::fields::{Field, always, optional};
use super::policy::specified;
use super::value::Kind;
use crate::base::code;
use crate::base::sorting::inserted;
use crate::model::platform::Fact;
use crate::model::{FailureUnit, Plan, Pool, Protection, StorageKind};
use crate::units::{DiskSpace, Percent};

const NOT_SPECIFIED: &str = "not specified";

/// A pool with its defaults filled in.
#[derive(Debug, Clone, Copy, PartialEq)]
pub struct EffectivePool {
    /// The storage type.
    pub kind: Setting<StorageKind>,
    /// The data protection scheme.
    pub protection: Setting<Protection>,
    /// The number of data drives per host, if specified.
    pub drives: Setting<Option<u32>>,
    /// The size of one drive, if specified.
    pub drive_size: Setting<Option<DiskSpace>>,
    /// The usable capacity of external storage, if specified.
    pub usable: Setting<Option<DiskSpace>>,
    /// Share of the space that may be used.
    pub fill: Setting<Percent>,
    /// The failure unit that separates copies.
    pub apart: Setting<FailureUnit>,
}

impl EffectivePool {
    /// Resolves the settings of `pool` against the defaults for this plan.
    pub fn from_plan(plan: &Plan, pool: &Pool) -> EffectivePool {
        let kind = Setting::new(
            plan.specified_kind(pool.kind),
            match plan.specified_kind(plan.storage.kind) {
                None => plan
                    .implied_storage()
                    .unwrap_or(Fact::verified(StorageKind::NotTold, NOT_SPECIFIED)),
                Some(first) => Fact::verified(first, "same as the first pool"),
            },
        );
        EffectivePool {
            kind,
            protection: Setting::new(pool.protection, default_protection(plan, pool, kind.value)),
            drives: Setting::new(pool.drives.map(Some), Fact::verified(None, NOT_SPECIFIED)),
            drive_size: Setting::new(
                pool.drive_size.map(Some),
                Fact::verified(None, NOT_SPECIFIED),
            ),
            usable: Setting::new(pool.usable.map(Some), Fact::verified(None, NOT_SPECIFIED)),
            fill: Setting::new(pool.fill, default_fill_limit(kind.value)),
            apart: Setting::new(
                pool.apart,
                Fact::verified(FailureUnit::Host, "each copy is on a different host"),
            ),
        }
    }
}

/// The default data protection of a storage type.
fn default_protection(plan: &Plan, pool: &Pool, kind: StorageKind) -> Fact<Protection> {
    let hosts = plan.host_count();
    match kind {
        StorageKind::StorageSpacesDirect if hosts > 2 && copy_location_count(plan, pool) == 2 => {
            Fact::verified(
                Protection::FourCopies,
                "Microsoft, rack-aware and campus clusters: four-way mirror with two or more hosts per location",
            )
        }
        StorageKind::StorageSpacesDirect if hosts > 2 => Fact::verified(
            Protection::ThreeCopies,
            "Microsoft, Storage Spaces Direct: three-way mirror with three or more servers",
        ),
        StorageKind::Ceph => Fact::verified(
            Protection::ThreeCopies,
            "Proxmox VE administration guide, Ceph pools: size 3, min_size 2",
        ),
        StorageKind::Longhorn => {
            Fact::verified(Protection::ThreeCopies, "Harvester, values.yaml: three replicas")
        }
        StorageKind::Nutanix => Fact::unverified(
            Protection::TwoCopies,
            "assumption: redundancy factor 2, as factor 3 needs five nodes and is optional",
        ),
        StorageKind::Replicated => match min_replica_count(plan) {
            0 | 1 => Fact::unverified(Protection::TwoCopies, "two copies are typical"),
            2 => Fact::verified(Protection::ThreeCopies, REPLICA_SOURCE),
            _ => Fact::verified(Protection::FourCopies, REPLICA_SOURCE),
        },
        _ => Fact::unverified(Protection::TwoCopies, "two copies are typical"),
    }
}

const REPLICA_SOURCE: &str = "the replica hosts of the VMs";

/// The lowest number of other hosts that have a replica of a restarting VM. It is 0 if any such VM has no replica
/// hosts.
fn min_replica_count(plan: &Plan) -> usize {
    let vms = plan.vms.iter().filter(|vm| vm.count > 0 && vm.restarts());
    let replica_counts = vms.map(|vm| {
        // The VM's own host may be listed among its replica hosts, and does not count.
        let mut current_hosts = vm.current_hosts.iter();
        let lists_current_host = current_hosts.any(|host| vm.copies_on.contains(host));
        vm.copies_on.len() - usize::from(lists_current_host)
    });
    replica_counts.min().unwrap_or(0)
}

/// The number of fault domains or sites that separate the copies. It is 0 if they are separated by host.
fn copy_location_count(plan: &Plan, pool: &Pool) -> usize {
    let scope = pool.apart.unwrap_or(FailureUnit::Host);
    let hosts = plan.hosts.iter().filter(|group| group.count > 0);
    let locations: BTreeSet<&String> = inserted(hosts.filter_map(|group| group.fails_with(scope)));
    locations.len()
}

/// The fill level at which a storage type warns or starts to rebalance.
fn default_fill_limit(kind: StorageKind) -> Fact<Percent> {
    match kind {
        StorageKind::Ceph => Fact::verified(Percent::new(85), "Ceph: mon_osd_nearfull_ratio"),
        StorageKind::Nutanix => Fact::verified(Percent::new(90), "Nutanix: resilient capacity"),
        StorageKind::VsanOriginal | StorageKind::VsanExpress => Fact::verified(
            Percent::new(80),
            "VMware vSAN: rebalancing starts when a disk is 80% full",
        ),
        _ => Fact::verified(Percent::HUNDRED, "no limit other than the storage's own reserve"),
    }
}

/// Builds the [`Field`] for a pool setting that has a default.
macro_rules! pool {
    ($name:ident: $path:literal, $label:literal) => {
        optional!(Pool, $name: $path, $label)
            .default(|pool, plan| EffectivePool::from_plan(plan, pool).$name.into_value())
            .since(2)
    };
}

/// The settings of a pool other than the first.
pub static POOL: &[Field<Pool>] = &[
    always!(Pool, name: "pools[].name", "Pool name").required().since(2),
    pool!(kind: "pools[].kind", "Storage type"),
    pool!(protection: "pools[].protection", "Data protection"),
    pool!(drives: "pools[].drivesPerHost", "Data drives per host")
        .none_labels("not specified", "not specified")
        .help(
            "If empty, the pool shares the drives of the first pool, provided that both have the \
             same type.",
        )
        .min(1, code::INVALID_STORAGE_VALUE)
        .max(10_000, code::INVALID_STORAGE_VALUE),
    pool!(drive_size: "pools[].driveGigabytes", "Drive size")
        .kind(Kind::Drive)
        .none_labels("not specified", "not specified")
        .min(1, code::INVALID_STORAGE_VALUE),
    always!(Pool, hosts: "pools[].hosts", "Member hosts").placeholder("all").since(2),
    pool!(usable: "pools[].usableGigabytes", "External storage capacity")
        .kind(Kind::Drive)
        .none_labels("not specified", "not specified")
        .min(1, code::INVALID_STORAGE_VALUE),
    pool!(fill: "pools[].fillPercent", "Fill limit")
        .min(1, code::INVALID_STORAGE_VALUE)
        .max(10_000, code::INVALID_STORAGE_VALUE),
    pool!(apart: "pools[].copiesApartBy", "Separate copies by"),
    optional!(Pool, place: "pools[].place", "External storage location")
        .default(|pool, _| specified(pool.place.as_ref()))
        .none_labels("elsewhere", "elsewhere")
        .since(2),
];
