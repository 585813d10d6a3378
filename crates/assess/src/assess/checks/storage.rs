//! The `storage` check: all disks stay available after the target failures.

use super::words::{failure_noun, failures_clause, host_names};
use super::{Check, CheckState};
use crate::assess::Answers;
use crate::base::words::{are, counted};
use crate::model::{CheckKind, FailureUnit, Plan, StorageKind, VmGroup};
use crate::settings::choices::Choice;
use crate::survival::Health;
use crate::survival::storage::{Data, Pool};
use crate::units::{DiskSpace, shown};

pub(super) fn check(plan: &Plan, answers: &Answers) -> Check {
    let Some(data) = &answers.ground.data else {
        if answers.cluster.failure_unit == FailureUnit::Site && answers.target() > 0 {
            let finding = "The plan specifies no storage, so the disks may fail with a site.";
            return new(CheckState::Unconfirmed, finding)
                .and("Enter the storage type and its location.");
        }
        let storage = match failure_noun(&answers.cluster, 1).as_str() {
            "host" => "Shared storage".to_owned(),
            noun => format!("Shared storage that survives a {noun} failure"),
        };
        return new(
            CheckState::Assumed,
            format!("{storage} is assumed, because the plan specifies no storage type."),
        );
    };
    let availability = match availability(answers, answers.target()) {
        Some(lost) if lost.state == CheckState::Fail => return lost,
        Some(unconfirmed) => unconfirmed,
        None => available(plan, answers, data),
    };
    let pools = || data.pools.iter().filter(|pool| pool.storage.is_needed);
    let rebuilds = pools().filter_map(|pool| rebuild_unconfirmed(answers, pool));
    let overfull = pools().filter_map(|pool| overfull(plan, pool));
    rebuilds.chain(overfull).fold(availability, Check::worst_of)
}

/// The result for a number of failures, unless the disks are certain to stay available.
pub(super) fn availability(answers: &Answers, failures: u32) -> Option<Check> {
    let data = answers.ground.data.as_ref()?;
    match data.survives(&[], failures) {
        Health::Lost => Some(lost(answers, data, failures)),
        Health::IfElsewhere => Some(location_unknown(answers, data, failures)),
        Health::Kept => None,
    }
}

fn new(state: CheckState, finding: impl Into<String>) -> Check {
    Check::new(CheckKind::Storage, state, finding)
}

/// A pool as the object of a sentence.
fn name(pool: &Pool) -> String {
    match pool.storage.name.as_str() {
        "" => "the storage".to_owned(),
        name => format!("the pool “{}”", shown(name)),
    }
}

/// "Nutanix with two copies tolerates 1 host failure."
fn tolerance(answers: &Answers, pool: &Pool) -> String {
    let cluster = &answers.cluster;
    let noun = failure_noun(cluster, 1);
    if pool.is_outside() {
        return format!("The external storage can fail with a {noun}.");
    }
    let failures = match pool.survived() {
        None | Some(0) => format!("no {noun} failure"),
        Some(most) => counted(
            most.into(),
            &format!("{noun} failure"),
            &format!("{noun} failures"),
        ),
    };
    let absent = pool.hosts_in_maintenance();
    let condition = match absent.len() as u64 {
        0 => String::new(),
        number => format!(
            " while {} {} in maintenance",
            host_names(cluster, &absent),
            are(number)
        ),
    };
    let storage = &pool.storage;
    let kind = match storage.kind {
        StorageKind::Replicated => "Replication",
        kind => kind.word().label,
    };
    format!(
        "{kind} with {} tolerates {failures}{condition}.",
        storage.protection.word().phrase
    )
}

fn lost(answers: &Answers, data: &Data, target: u32) -> Check {
    if let Some(pool) = data.foreign() {
        let kind = pool.storage.kind.word().label;
        return new(
            CheckState::Fail,
            format!("This platform does not support {kind}."),
        );
    }
    if let Some((pool, capacity)) = data.too_small() {
        return does_not_fit(CheckState::Fail, pool, pool.storage.written, capacity);
    }
    let is_lost_now = data.survives(&[], 0) == Health::Lost;
    let check = if is_lost_now {
        new(
            CheckState::Fail,
            "Some disks are unavailable before any host fails.",
        )
    } else {
        let clause = failures_clause(&answers.cluster, target);
        new(
            CheckState::Fail,
            format!("Disks can become unavailable if {clause}."),
        )
    };
    match data.weakest(target) {
        _ if data.lacks_monitors(&[], target) => check.and("Ceph's monitors need a majority."),
        Some(pool) if is_lost_now && pool.is_outside() => {
            check.and("All hosts at the location of the external storage are offline.")
        }
        Some(_) if is_lost_now => check.and("Too many hosts with a copy are missing."),
        Some(pool) if data.pools.len() > 1 && !pool.storage.name.is_empty() => check
            .and(format!("The limit is {}.", name(pool)))
            .and(tolerance(answers, pool)),
        Some(pool) => check.and(tolerance(answers, pool)),
        None => check,
    }
}

fn location_unknown(answers: &Answers, data: &Data, target: u32) -> Check {
    let subject = match data.weakest(target) {
        Some(pool) if !pool.is_outside() => format!("the witness of {}", name(pool)),
        Some(pool) => name(pool),
        None => "the storage".to_owned(),
    };
    let noun = failure_noun(&answers.cluster, 1);
    let finding = format!("Disks stay available only if {subject} is outside every {noun}.");
    new(CheckState::Unconfirmed, finding)
        .and("Enter its location.")
        .blocking()
}

fn available(plan: &Plan, answers: &Answers, data: &Data) -> Check {
    let is_replicated = |pool: &Pool| pool.storage.kind == StorageKind::Replicated;
    let mut protected = plan.vms.iter().filter(|vm| vm.count > 0 && vm.restarts());
    let is_witness_assumed = plan.policy.witness.is_none() && plan.policy.witness_place.is_none();
    let on_hosts = data
        .pools
        .iter()
        .filter(|pool| pool.storage.is_needed && !pool.is_outside());
    let check = match on_hosts.min_by_key(|pool| pool.survived()) {
        Some(pool) if is_replicated(pool) && protected.any(|vm| vm.copies_on.is_empty()) => new(
            CheckState::Assumed,
            "VMs without specified replica hosts are assumed to have a replica on every host.",
        ),
        Some(pool) if pool.storage.witness.is_some() && is_witness_assumed => new(
            CheckState::Assumed,
            "A storage witness is assumed, because two hosts or sites need one.",
        )
        .and(tolerance(answers, pool)),
        Some(pool) => new(CheckState::Pass, tolerance(answers, pool)),
        None if plan.vms.iter().any(VmGroup::has_only_local_disks) => new(
            CheckState::Pass,
            "The disks of the protected VMs are on external storage. Local disks fail with their host.",
        ),
        None => new(CheckState::Pass, "The disks are on external storage."),
    };
    if !data.holds(0) {
        check.and("The disks exceed the recommended fill level.")
    } else if !data.holds(answers.target()) {
        check.and("There is too little free space to rebuild the lost copies.")
    } else {
        check
    }
}

/// A pool that meets the target only if the copies of its absent hosts have been rebuilt.
fn rebuild_unconfirmed(answers: &Answers, pool: &Pool) -> Option<Check> {
    let absent = pool.rebuilt_hosts();
    let needed = answers.target().saturating_add(absent.len() as u32);
    let is_certain = pool.in_order(false).survived() >= Some(needed);
    (!absent.is_empty() && !is_certain && answers.target() > 0).then(|| {
        let names = host_names(&answers.cluster, &absent);
        let finding =
            format!("Disks stay available only if the copies on {names} have been rebuilt.");
        new(CheckState::Unconfirmed, finding)
            .and("When the rebuild has finished, set the drives of each absent host to 0.")
            .blocking()
    })
}

/// Disks of unknown usage that are larger than their pool. An imported cluster runs with them, so
/// they are probably thin.
fn overfull(plan: &Plan, pool: &Pool) -> Option<Check> {
    let capacity = pool
        .holds_at_most()
        .filter(|most| pool.storage.used > *most)?;
    let state = if plan.import_notes.is_empty() {
        CheckState::Fail
    } else {
        CheckState::Unconfirmed
    };
    let check = does_not_fit(state, pool, pool.storage.used, capacity);
    Some(check.and("If the disks are thin provisioned, enter the space that they use."))
}

fn does_not_fit(state: CheckState, pool: &Pool, needed: DiskSpace, capacity: DiskSpace) -> Check {
    let [needed, capacity] = DiskSpace::compared([needed, capacity]);
    new(state, format!("The disks do not fit in {}.", name(pool))).and(format!(
        "They need {needed}, and its usable capacity is {capacity}."
    ))
}
