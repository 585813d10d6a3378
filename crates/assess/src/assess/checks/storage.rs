//! The `storage` check: all disks stay available after the target failures.
//!
//! Availability comes first, and a failure there ends the check. Otherwise, each pool that VMs
//! depend on can worsen the result with a pending rebuild or too little space.
//!
//! `assessment.ground.data` is the storage model, which is `None` without a storage type. A pool has
//! two measures of usage. `written` is known to be in use, so exceeding the capacity always fails.
//! `used` also counts disks of unknown usage at their full size, so it may be too high.

use headroom_model::base::words::{are, counted, list};
use headroom_model::model::{
    Assumable, CheckKind, FailureUnit, Plan, Protection, StorageKind, VmGroup,
};
use headroom_model::settings::choices::Choice;
use headroom_model::units::{DiskSpace, excerpt};
use headroom_solver::survival::Health;
use headroom_solver::survival::storage::{Pool, StorageModel};

use super::words::{failure_noun, failures_clause, host_names};
use super::{Check, CheckState};
use crate::assess::Assessment;

pub(super) fn check(plan: &Plan, assessment: &Assessment) -> Check {
    let Some(model) = &assessment.ground.data else {
        if assessment.cluster.failure_unit == FailureUnit::Site && assessment.target() > 0 {
            let finding = "The plan specifies no storage, so the disks may fail with a site.";
            return new_check(CheckState::Unconfirmed, finding)
                .and("Enter the storage type and its location.");
        }
        let mut protected = plan.vms.iter().filter(|vm| vm.count > 0 && vm.restarts()).peekable();
        if protected.peek().is_some() && protected.all(|vm| !vm.copies_on.is_empty()) {
            return new_check(CheckState::Pass, "Every protected VM restarts from a replica.");
        }
        let noun = failure_noun(&assessment.cluster, 1);
        if plan.is_imported() && plan.storage.space.is_some() {
            let finding = format!(
                "The export shows shared datastores. They are assumed to survive a {noun} failure."
            );
            return new_check(CheckState::Assumed, finding);
        }
        let storage = match noun.as_str() {
            "host" => "Shared storage".to_owned(),
            noun => format!("Shared storage that survives a {noun} failure"),
        };
        return new_check(
            CheckState::Assumed,
            format!("{storage} is assumed, because the plan specifies no storage type."),
        );
    };
    let availability_check = match availability(assessment, assessment.target()) {
        Some(failed) if failed.state == CheckState::Fail => return failed,
        Some(unconfirmed) => unconfirmed,
        None => describe_available(plan, assessment, model).and(faults(assessment, model)),
    };
    let pools = || model.pools.iter().filter(|pool| pool.storage.is_needed);
    let rebuilds = pools().filter_map(|pool| rebuild_unconfirmed(assessment, pool));
    let overfull = pools().filter_map(|pool| overfull_by_assumed_usage(plan, pool));
    let guesses = pools().flat_map(|pool| {
        [guessed_protection(plan, assessment, pool), guessed_monitors(plan, assessment, pool)]
    });
    rebuilds.chain(overfull).chain(guesses.flatten()).fold(availability_check, Check::worst_of)
}

/// The findings about too little measured space, and about degraded volumes.
pub(super) fn measured_state(plan: &Plan, assessment: &Assessment) -> impl Iterator<Item = Check> {
    let mut findings = Vec::new();
    if let Some(missing) = assessment.cluster.disk_shortfall() {
        findings.push(new_check(
            CheckState::Fail,
            format!("The shared datastores are {missing} short of space for the disks."),
        ));
    }
    let degraded = &plan.storage.degraded_volumes;
    if !degraded.is_empty() && assessment.target() > 0 {
        let names = list(degraded.iter().map(|name| excerpt(name)), 5);
        let finding =
            format!("These volumes are not healthy, and may not survive a host failure: {names}.");
        findings.push(new_check(CheckState::Unconfirmed, finding).serious());
    }
    findings.into_iter()
}

/// The failed or unconfirmed result for a number of failures. `None` if the disks are certain to
/// stay available, or if there is no storage model.
pub(super) fn availability(assessment: &Assessment, failures: u32) -> Option<Check> {
    let model = assessment.ground.data.as_ref()?;
    match model.survives(&[], failures) {
        Health::Lost => Some(describe_unavailable(assessment, model, failures)),
        Health::IfElsewhere => Some(location_unknown(assessment, model, failures)),
        Health::Kept => None,
    }
}

fn new_check(state: CheckState, finding: impl Into<String>) -> Check {
    Check::new(CheckKind::Storage, state, finding)
}

/// A pool as the object of a sentence.
fn pool_phrase(pool: &Pool) -> String {
    match pool.storage.name.as_str() {
        "" => "the storage".to_owned(),
        name => format!("the pool “{}”", excerpt(name)),
    }
}

/// Describes a pool's fault tolerance, as in "Nutanix with two copies tolerates 1 host failure."
fn describe_tolerance(assessment: &Assessment, pool: &Pool) -> String {
    let cluster = &assessment.cluster;
    let noun = failure_noun(cluster, 1);
    if pool.storage.is_mirrored {
        return format!("The mirrored storage stops if its tie-breaker fails with a {noun}.");
    }
    if pool.is_external() {
        return format!("The external storage can fail with a {noun}.");
    }
    let failures = match pool.tolerated_failures() {
        None | Some(0) => format!("no {noun} failure"),
        Some(max_failures) => {
            counted(max_failures.into(), &format!("{noun} failure"), &format!("{noun} failures"))
        }
    };
    let absent = pool.hosts_in_maintenance();
    let absent_replicas = pool.absent_replica_hosts();
    let condition = match absent.len() as u64 {
        _ if !absent_replicas.is_empty() && pool.tolerated_failures() > Some(0) => format!(
            ", but not for VMs that need a replica on {} (offline)",
            host_names(cluster, &absent_replicas)
        ),
        0 => String::new(),
        number => format!(" while {} {} in maintenance", host_names(cluster, &absent), are(number)),
    };
    let storage = &pool.storage;
    let kind = match storage.kind {
        StorageKind::Replicated => "Replication",
        kind => kind.word().label,
    };
    format!("{kind} with {} tolerates {failures}{condition}.", storage.protection.word().phrase)
}

/// The failed result for storage that is unsupported, too small, or unavailable after `target`
/// failures.
fn describe_unavailable(assessment: &Assessment, model: &StorageModel, target: u32) -> Check {
    if let Some(pool) = model.unsupported_pool() {
        let kind = pool.storage.kind.word().label;
        return new_check(CheckState::Fail, format!("This platform does not support {kind}."));
    }
    if let Some((pool, capacity)) = model.overfull_pool() {
        return does_not_fit(CheckState::Fail, pool, pool.storage.written, capacity);
    }
    let is_unavailable_now = model.survives(&[], 0) == Health::Lost;
    let check = if is_unavailable_now {
        let has_all_hosts = assessment.cluster.hosts.iter().all(|host| host.in_service);
        let when = if has_all_hosts { " before any host fails" } else { "" };
        new_check(CheckState::Fail, format!("Some disks are unavailable{when}."))
    } else {
        let clause = failures_clause(&assessment.cluster, target);
        new_check(CheckState::Fail, format!("Disks can become unavailable if {clause}."))
    };
    let faults = faults(assessment, model);
    match model.weakest(target) {
        _ if !faults.is_empty() => check.and(faults),
        _ if model.lacks_monitors(&[], target) => check.and(describe_monitors(assessment, model)),
        Some(pool) if is_unavailable_now && pool.is_external() => {
            check.and("All hosts at the location of the external storage are offline.")
        }
        Some(_) if is_unavailable_now => check.and("Too many hosts with a copy are missing."),
        Some(pool) if model.pools.len() > 1 && !pool.storage.name.is_empty() => check
            .and(format!("The limit is {}.", pool_phrase(pool)))
            .and(describe_tolerance(assessment, pool)),
        Some(pool) => check.and(describe_tolerance(assessment, pool)),
        None => check,
    }
}

/// Names the hosts whose drives or monitors are down. It is empty if there are none.
fn faults(assessment: &Assessment, model: &StorageModel) -> String {
    let Some(pool) = host_pools(model).next() else {
        return String::new();
    };
    let (drives, monitors) = (pool.hosts_with_drives_down(), &pool.storage.stopped_monitors);
    let names = |hosts| host_names(&assessment.cluster, hosts);
    let sentences = [
        (!drives.is_empty())
            .then(|| format!("Drives are down on {}, so copies are missing.", names(&drives))),
        (!monitors.is_empty()).then(|| format!("The Ceph monitor is down on {}.", names(monitors))),
    ];
    Vec::from_iter(sentences.into_iter().flatten()).join(" ")
}

fn describe_monitors(assessment: &Assessment, model: &StorageModel) -> String {
    match model.pools.iter().find_map(|pool| pool.storage.monitors.as_deref()) {
        None => "Ceph's monitors need a majority.".to_owned(),
        Some([]) => "No host runs a Ceph monitor. Create three.".to_owned(),
        Some(hosts) => format!(
            "Ceph's monitors need a majority, and run only on {}.",
            host_names(&assessment.cluster, hosts)
        ),
    }
}

/// The unconfirmed result if availability depends on the unspecified location of external storage
/// or a witness.
fn location_unknown(assessment: &Assessment, model: &StorageModel, target: u32) -> Check {
    let noun = failure_noun(&assessment.cluster, 1);
    let unconfirmed =
        |finding, action| new_check(CheckState::Unconfirmed, finding).and(action).serious();
    let has_two_places = assessment.cluster.failure_units.len() == 2;
    let subject = match model.weakest(target) {
        Some(pool) if pool.storage.is_mirrored && !has_two_places => {
            let finding = format!("It is not known which {noun}s have the mirrored storage.");
            return unconfirmed(
                finding,
                "Enter “elsewhere” as its location if it survives the target.",
            );
        }
        Some(pool) if pool.storage.is_mirrored => "the tie-breaker of the mirror".to_owned(),
        Some(pool) if pool.is_external() && has_two_places => {
            let finding = format!(
                "Disks stay available only if {} is mirrored between the {noun}s, or outside both.",
                pool_phrase(pool)
            );
            return unconfirmed(finding, "Enter that, or its location.");
        }
        Some(pool) if !pool.is_external() => format!("the witness of {}", pool_phrase(pool)),
        Some(pool) => pool_phrase(pool),
        None => "the storage".to_owned(),
    };
    let finding = format!("Disks stay available only if {subject} is outside every {noun}.");
    unconfirmed(finding, "Enter its location.")
}

/// The result for disks that stay available. It describes the least tolerant pool on the hosts, and
/// any shortage of space.
fn describe_available(plan: &Plan, assessment: &Assessment, model: &StorageModel) -> Check {
    let check = match host_pools(model).min_by_key(|pool| pool.tolerated_failures()) {
        Some(pool) if are_replicas_guessed(plan, pool) => new_check(
            CheckState::Assumed,
            "VMs without specified replica hosts are assumed to have a replica on every host.",
        ),
        Some(pool) if is_witness_guessed(plan, pool) => new_check(
            CheckState::Assumed,
            "A storage witness is assumed, because two hosts or sites need one.",
        )
        .and(describe_tolerance(assessment, pool)),
        Some(pool) if is_protection_guessed(plan, pool) => new_check(
            CheckState::Assumed,
            format!(
                "The data is assumed to be stored with {}.",
                pool.storage.protection.word().phrase
            ),
        )
        .and(describe_tolerance(assessment, pool)),
        Some(pool) => new_check(CheckState::Pass, describe_tolerance(assessment, pool)),
        None if plan.vms.iter().any(VmGroup::has_only_local_disks) => new_check(
            CheckState::Pass,
            "The disks of the protected VMs are on external storage. Local disks fail with their host.",
        ),
        None => new_check(CheckState::Pass, "The disks are on external storage."),
    };
    let check = match model.pools.iter().find(|pool| are_monitors_guessed(plan, pool)) {
        Some(pool) if pool.storage.has_outside_monitor => {
            check.and("Two monitors are assumed in each location, beside the tie-breaker.")
        }
        Some(_) => check.and("Three monitors are assumed."),
        None => check,
    };
    if !model.data_fits(0) {
        check.and("The disks exceed the recommended fill level.")
    } else if assessment.target() > 0 && model.pools.iter().any(Pool::fills_with_a_lost_drive) {
        check.and(
            "Ceph would rebuild a failed drive within its host, whose other drives would fill up.",
        )
    } else if !model.data_fits(assessment.target()) {
        check.and("There is too little free space to rebuild the lost copies.")
    } else {
        check
    }
}

/// The pools on the hosts that VMs depend on.
fn host_pools(model: &StorageModel) -> impl Iterator<Item = &Pool> {
    model.pools.iter().filter(|pool| pool.storage.is_needed && !pool.is_external())
}

/// Something that the check assumes about the storage on the hosts.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum StorageGuess {
    /// Every host has a replica of each VM.
    Replicas,
    /// The data has the default protection.
    Protection,
    /// The storage has a witness.
    Witness,
}

/// What the check assumes about the storage on the hosts.
pub fn storage_assumptions(plan: &Plan, model: &StorageModel) -> Vec<StorageGuess> {
    let any_pool =
        |is_guessed: fn(&Plan, &Pool) -> bool| host_pools(model).any(|pool| is_guessed(plan, pool));
    let guesses = [
        any_pool(are_replicas_guessed).then_some(StorageGuess::Replicas),
        any_pool(is_protection_guessed).then_some(StorageGuess::Protection),
        any_pool(is_witness_guessed).then_some(StorageGuess::Witness),
    ];
    guesses.into_iter().flatten().collect()
}

fn are_replicas_guessed(plan: &Plan, pool: &Pool) -> bool {
    let mut protected = plan.vms.iter().filter(|vm| vm.count > 0 && vm.restarts());
    pool.storage.kind == StorageKind::Replicated && protected.any(|vm| vm.copies_on.is_empty())
}

fn is_witness_guessed(plan: &Plan, pool: &Pool) -> bool {
    pool.storage.witness.is_some()
        && plan.policy.witness.is_none()
        && plan.policy.witness_place.is_none()
}

/// Whether a pool on the hosts has a default protection. Replicas are known for each VM instead.
fn is_protection_guessed(plan: &Plan, pool: &Pool) -> bool {
    let specified = match plan.pool_index(&pool.storage.name) {
        Some(index @ 1..) => plan.pools[index - 1].protection,
        _ => plan.storage.protection.filter(|_| !plan.is_assumed(Assumable::Protection)),
    };
    specified.is_none() && !pool.is_external() && pool.storage.kind != StorageKind::Replicated
}

/// Returns an unconfirmed check if an imported cluster would miss its target with only two copies.
fn guessed_protection(plan: &Plan, assessment: &Assessment, pool: &Pool) -> Option<Check> {
    if !plan.is_imported()
        || !is_protection_guessed(plan, pool)
        || plan.accepts_assumed_protection()
            && !matches!(plan.pool_index(&pool.storage.name), Some(1..))
        || pool.survives(&[], assessment.target()) != Health::Kept
    {
        return None;
    }
    let weakest = pool.with_protection(Protection::TwoCopies)?;
    (weakest.survives(&[], assessment.target()) == Health::Lost).then(|| {
        let finding = format!(
            "Disks stay available only with {}, which the inventory does not show.",
            pool.storage.protection.word().phrase
        );
        new_check(CheckState::Unconfirmed, finding).and("Enter the data protection.").serious()
    })
}

fn are_monitors_guessed(plan: &Plan, pool: &Pool) -> bool {
    pool.storage.kind == StorageKind::Ceph && !plan.specifies_monitors()
}

/// Returns an unconfirmed check if the target needs more than the three monitors that the Proxmox VE
/// administration guide recommends.
fn guessed_monitors(plan: &Plan, assessment: &Assessment, pool: &Pool) -> Option<Check> {
    (are_monitors_guessed(plan, pool) && assessment.target() > 1).then(|| {
        let finding = format!(
            "Ceph needs {} monitors for this target, but three are assumed.",
            2 * assessment.target() + 1
        );
        new_check(CheckState::Unconfirmed, finding)
            .and("Mark the hosts that run a monitor.")
            .serious()
    })
}

/// Returns an unconfirmed check if the pool meets the target only after the copies on its absent
/// hosts have been rebuilt.
fn rebuild_unconfirmed(assessment: &Assessment, pool: &Pool) -> Option<Check> {
    let absent = pool.rebuilt_hosts();
    let needed = assessment.target().saturating_add(absent.len() as u32);
    // Without a rebuild, absent hosts count as simultaneous failures. An unavailable pool tolerates
    // `None`, which is less than any `Some`.
    let is_certain = pool.with_sequential_failures(false).tolerated_failures() >= Some(needed);
    (!absent.is_empty() && !is_certain && assessment.target() > 0).then(|| {
        let names = host_names(&assessment.cluster, &absent);
        let finding = format!("Disks stay available only if the copies on {names} are rebuilt.");
        new_check(CheckState::Unconfirmed, finding)
            .and("When the rebuild has finished, set the drives of each absent host to 0.")
            .serious()
    })
}

/// Reports disks of unknown usage that are larger than their pool. An imported cluster evidently
/// runs with them, so they are probably thin provisioned and the result is only unconfirmed.
fn overfull_by_assumed_usage(plan: &Plan, pool: &Pool) -> Option<Check> {
    let capacity = pool.max_capacity().filter(|capacity| pool.storage.used > *capacity)?;
    let state = if plan.is_imported() { CheckState::Unconfirmed } else { CheckState::Fail };
    let check = does_not_fit(state, pool, pool.storage.used, capacity);
    Some(check.and("If the disks are thin provisioned, enter the space that they use."))
}

fn does_not_fit(state: CheckState, pool: &Pool, needed: DiskSpace, capacity: DiskSpace) -> Check {
    let [needed, capacity] = DiskSpace::compared([needed, capacity]);
    new_check(state, format!("The disks do not fit in {}.", pool_phrase(pool)))
        .and(format!("They need {needed}, and its usable capacity is {capacity}."))
}

/// The assumed protection of the first pool, if the result depends on it.
pub fn decisive_guess(plan: &Plan, assessment: &Assessment) -> Option<Protection> {
    let pool = assessment.ground.data.as_ref()?.pools.first()?;
    guessed_protection(plan, assessment, pool).map(|_| pool.storage.protection)
}
