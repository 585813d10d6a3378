//! Checks storage pools, their data protection, and whether the VM disks fit.
//!
//! Pool index 0 is `plan.storage`, so `plan.pools[i]` has pool index `i + 1`. A *holder* is a host
//! with drives in a pool. The number in a check's name is a problem code that it reports.

use headroom_model::base::code;
use headroom_model::base::problem::{Place, Problem};
use headroom_model::base::words::counted;
use headroom_model::model::{Disk, HostGroup, HostState, Plan, StorageKind, WitnessPlace};
use headroom_model::settings::choices::Choice;
use headroom_model::settings::storage_memory::{assumed_for_ceph, needed_for_ceph};
use headroom_model::units::{DiskSpace, excerpt};

use super::repeats::Repeats;
use crate::cluster::{Cluster, Storage};
use crate::survival::storage::StorageModel;
use crate::survival::storage::scheme::{is_two_rack_s2d, scheme_of};

/// Locates a pool's field in the plan. Pool 0 is `storage`, and the others are the entries of
/// `pools[]`.
fn pool_field(pool: usize, first_pool_path: &'static str, other_pool_path: &'static str) -> Place {
    match pool.checked_sub(1) {
        None => Place::Field(first_pool_path),
        Some(index) => Place::Pool(index, other_pool_path),
    }
}

/// A storage type that the platform does not support.
pub(super) fn check_e2014_platform(plan: &Plan, problems: &mut Vec<Problem>) {
    if let Some(kind) = plan.unsupported_storage() {
        problems.push(Problem::warning(
            code::UNSUPPORTED_STORAGE,
            Place::Field("storage.kind"),
            format!(
                "{} is not supported on {}, so its data counts as lost.",
                kind.word().label,
                plan.platform_facts().name
            ),
            "Choose another storage type or platform.",
        ));
    }
}

/// Ceph hosts whose default reserve is based on an assumed number of OSDs.
pub(super) fn check_e1048_ceph_memory(plan: &Plan, problems: &mut Vec<Problem>) {
    let mut hosts = plan.hosts.iter().filter(|host| {
        host.state == HostState::InService && host.count > 0 && host.reserve.is_none()
    });
    let assumed = hosts.find_map(|host| Some((host, assumed_for_ceph(plan, host)?)));
    if let Some((host, memory)) = assumed.filter(|_| plan.unsupported_storage().is_none()) {
        problems.push(Problem::warning(
            code::ASSUMED_CEPH_MEMORY,
            Place::Field("storage.drivesPerHost"),
            format!(
                "Ceph is assumed to use {memory} of memory on “{}”, because the plan does not \
                 specify the number of drives. Each OSD needs 8 GiB.",
                excerpt(&host.name)
            ),
            "Enter the number of drives in each host, or the host reserve.",
        ));
    }
}

/// The first host whose entered reserve, which replaces the default, does not cover Ceph.
pub(super) fn check_e1099_ceph_reserve(plan: &Plan, problems: &mut Vec<Problem>) {
    for (index, host) in plan.hosts.iter().enumerate() {
        if let Some(reserve) = host.reserve
            && host.state == HostState::InService
            && host.count > 0
            && let Some(needed) = needed_for_ceph(plan, host)
            && reserve < needed
            && plan.unsupported_storage().is_none()
        {
            let needs =
                if assumed_for_ceph(plan, host).is_some() { "is assumed to need" } else { "needs" };
            problems.push(Problem::warning(
                code::RESERVE_BELOW_CEPH,
                Place::Host(index, "hosts[].reserveMib"),
                format!(
                    "The reserve of “{}” is {reserve}, but Ceph alone {needs} {needed}. The \
                     result counts only the reserve.",
                    excerpt(&host.name)
                ),
                "Include Ceph's memory in the reserve, or remove the reserve to use the default.",
            ));
            return;
        }
    }
}

/// A pool with a missing or duplicate name.
pub(super) fn check_e1051_pool_names(plan: &Plan, problems: &mut Vec<Problem>) {
    for (index, pool) in plan.pools.iter().enumerate() {
        let cause = match plan.pool_index(&pool.name) {
            // Messages count from 1, and pool 1 is `plan.storage`.
            _ if pool.name.trim().is_empty() => format!("Pool {} has no name.", index + 2),
            Some(first) if first != index + 1 => {
                format!("Two pools are named “{}”.", excerpt(&pool.name))
            }
            _ => continue,
        };
        problems.push(Problem::error(
            code::INVALID_POOL_NAME,
            Place::Pool(index, "pools[].name"),
            cause,
            "Give each pool a unique name.",
        ));
    }
}

/// Disks that are in an unknown pool, are specified twice or have no size.
pub(super) fn check_e1052_disks(plan: &Plan, problems: &mut Vec<Problem>) {
    for (index, group) in plan.vms.iter().enumerate() {
        let mut report = |code, cause: String, action| {
            let place = Place::Vm(index, "vms[].disks");
            problems.push(Problem::error(code, place, cause, action));
        };
        let name = excerpt(&group.name);
        if !group.disks.is_empty() && (group.disk.is_some() || group.disk_used.is_some()) {
            report(
                code::DISKS_SPECIFIED_TWICE,
                format!("“{name}” has both a total disk size and a list of disks."),
                "Remove one of the two.",
            );
        }
        let mut disks = group.disks.iter();
        if let Some(disk) = disks.find(|disk| plan.pool_index(&disk.pool).is_none()) {
            report(
                code::UNKNOWN_POOL,
                format!(
                    "A disk of “{name}” is in the pool “{}”, which is not in the plan.",
                    excerpt(&disk.pool)
                ),
                "Add the pool, or correct the name.",
            );
        }
        let has_no_size = |disk: &Disk| disk.size == DiskSpace::default();
        if group.disks.iter().any(has_no_size) {
            report(
                code::INVALID_STORAGE_VALUE,
                format!("A disk of “{name}” has no size."),
                "Enter more than 0.",
            );
        }
    }
}

/// Replicated VMs without replica hosts.
pub(super) fn check_e1060_replica_hosts(plan: &Plan, problems: &mut Vec<Problem>) {
    let is_replicated = plan.storage_kind() == StorageKind::Replicated;
    // With two hosts, the replica can only be on the other one.
    if !is_replicated || plan.host_count() <= 2 {
        return;
    }
    let mut unspecified = Repeats::default();
    for (index, vm) in plan.vms.iter().enumerate() {
        if vm.count > 0 && vm.restarts() && vm.copies_on.is_empty() {
            unspecified
                .add(Place::Vm(index, "vms[].copiesOn"), || format!("“{}”", excerpt(&vm.name)));
        }
    }
    unspecified.report(problems, |place, vms| {
        Problem::warning(
            code::NO_REPLICA_HOSTS,
            place,
            format!(
                "No replica hosts are specified for {vms}. Every host is assumed to have a copy \
                 of the disks."
            ),
            "Enter the hosts that have copies, because a VM restarts only there.",
        )
    });
}

/// A pool that lists an unknown host.
pub(super) fn check_e1054_pool_hosts(plan: &Plan, problems: &mut Vec<Problem>) {
    let host_exists = |name: &&String| {
        let matches_name = |group: &HostGroup| group.member(name).is_some();
        plan.hosts.iter().any(matches_name)
    };
    for (index, pool) in plan.pools.iter().enumerate() {
        if let Some(name) = pool.hosts.iter().find(|name| !host_exists(name)) {
            problems.push(Problem::warning(
                code::UNKNOWN_POOL_HOST,
                Place::Pool(index, "pools[].hosts"),
                format!(
                    "The pool “{}” lists the host “{}”, which is not in the plan and is ignored.",
                    excerpt(&pool.name),
                    excerpt(name)
                ),
                "Add the host, or correct the name.",
            ));
        }
    }
}

/// External storage whose location is not in the plan.
pub(super) fn check_e1046_location(plan: &Plan, problems: &mut Vec<Problem>) {
    let first = plan.storage.place.as_ref();
    let others = plan.pools.iter().map(|pool| pool.place.as_ref());
    for (index, place) in std::iter::once(first).chain(others).enumerate() {
        let Some(WitnessPlace::FaultDomain(name)) = place else {
            continue;
        };
        if !plan.has_place(name) {
            problems.push(Problem::warning(
                code::UNKNOWN_STORAGE_LOCATION,
                pool_field(index, "storage.place", "pools[].place"),
                format!(
                    "The storage location “{}” is ignored, because it is not a site, fault \
                     domain or host in the plan.",
                    excerpt(name)
                ),
                "Enter a site, fault domain or host, or “elsewhere” for an independent location.",
            ));
        }
    }
}

/// Data protection that the storage type does not support, or that needs more hosts.
pub(super) fn check_e1044_protection(plan: &Plan, cluster: &Cluster, problems: &mut Vec<Problem>) {
    let on_hosts = cluster.storage.iter();
    for storage in on_hosts.filter(|storage| storage.kind != StorageKind::External) {
        check_protection(plan, storage, problems);
    }
}

fn check_protection(plan: &Plan, storage: &Storage, problems: &mut Vec<Problem>) {
    let up = storage.holders.iter().filter(|holder| holder.is_up);
    let hosts = up.count() as u32;
    let protection = storage.protection.word().phrase;
    let mut report = |code, cause: String, action| {
        let pool = plan.pool_index(&storage.name).unwrap_or_default();
        let place = pool_field(pool, "storage.protection", "pools[].protection");
        problems.push(Problem::warning(code, place, cause, action));
    };
    // A two-host cluster keeps its nested resiliency while one host is absent.
    match scheme_of(storage, hosts.max(storage.holders.len().min(3) as u32)) {
        None => report(
            code::UNSUPPORTED_PROTECTION,
            format!(
                "{} does not support {protection} on {}{}. Two copies are assumed, using at least the specified space.",
                storage.kind.word().label,
                counted(hosts.into(), "host", "hosts"),
                if is_two_rack_s2d(storage) { " in two locations" } else { "" }
            ),
            "Choose another data protection.",
        ),
        // `places` is the number of locations that the scheme needs. A witness counts as one.
        Some(scheme) if hosts + u32::from(storage.witness.is_some()) < scheme.places => report(
            code::TOO_FEW_STORAGE_HOSTS,
            format!(
                "Storing data with {protection} needs {}, but drives are available on only {}.",
                counted(scheme.places.into(), "host", "hosts"),
                counted(hosts.into(), "host", "hosts"),
            ),
            "Add hosts with drives, or keep fewer copies.",
        ),
        Some(_) => {}
    }
}

/// The name of a pool in a sentence. The first pool has index 0.
pub fn pool_display_name(plan: &Plan, index: usize) -> String {
    let name = match index.checked_sub(1) {
        None => plan.storage.name.as_deref(),
        Some(index) => plan.pools.get(index).map(|pool| pool.name.as_str()),
    };
    match name.unwrap_or_default() {
        "" if plan.pools.is_empty() => "the storage".to_owned(),
        "" => "the first pool".to_owned(),
        name => format!("“{}”", excerpt(name)),
    }
}

/// Pools whose VM disks exceed the usable capacity.
pub(super) fn check_e1047_pool_full(plan: &Plan, cluster: &Cluster, problems: &mut Vec<Problem>) {
    let storage = StorageModel::from_cluster(cluster);
    for pool in storage.iter().flat_map(|storage| &storage.pools) {
        let (used, name) = (pool.storage.used, pool.storage.name.as_str());
        // `usable(0)` is the capacity without failures.
        let Some(capacity) = pool.usable(0).filter(|capacity| used > *capacity) else {
            continue;
        };
        // E1045 covers too few hosts with drives.
        if capacity == DiskSpace::default() && pool.has_too_few_locations() == Some(true) {
            continue;
        }
        let index = plan.pool_index(name).unwrap_or_default();
        let [used, capacity] = DiskSpace::compared([used, capacity]);
        let pool_name = pool_display_name(plan, index);
        problems.push(Problem::warning(
            code::POOL_TOO_FULL,
            pool_field(index, "storage.kind", "pools[].kind"),
            format!(
                "The VM disks use {used}, but {pool_name} holds {capacity} up to its fill limit."
            ),
            if pool.is_external() {
                "Add storage capacity, or remove disks."
            } else {
                "Add drives or hosts, or remove disks."
            },
        ));
    }
}
