//! Text for storage: the failures that each pool tolerates, its space, and the fixes.
//!
//! A *pool* is either external storage or a set of drives in hosts (its `holders`). Its
//! *protection* is the number of copies or the parity scheme. `assessment.ground.data` is the storage
//! model, which is `None` if the plan specifies no storage type.
//!
//! A pool's `tolerated_failures()` is `None` if it is already unavailable. `usable(n)` is its
//! usable space with a full rebuild after `n` failures, and `survives(&[], n)` is its health after
//! `n` failures with no other host taken down. `Health::IfElsewhere` means that it survives only if
//! the witness or external storage is in a third location.

use headroom_assess::assess::Assessment;
use headroom_model::base::words::{capitalized, counted, list, vms};
use headroom_model::model::{FailureUnit, QuorumRule, StorageKind};
use headroom_model::settings::choices::Choice;
use headroom_model::units::{DiskSpace, excerpt};
use headroom_solver::cluster::{Cluster, HostIndex, Location};
use headroom_solver::survival::quorum::Quorum;
use headroom_solver::survival::storage::{Pool, StorageModel};
use headroom_solver::survival::{Health, QuorumAndStorage};

use super::FailureModel;
use super::blocks::{Block, Table, TextSection};
use super::quorum::{independent_location, tolerance_by_order, tolerated};

/// Describes the fault tolerance and space of all pools. `None` if the plan specifies no storage
/// type.
pub fn sentence(assessment: &Assessment) -> Option<String> {
    let model = assessment.ground.data.as_ref()?;
    let pools = model.pools.iter();
    let sentences = pools.map(|pool| describe_pool(&assessment.cluster, model, pool));
    Some(sentences.collect::<Vec<_>>().join(" "))
}

/// The fault tolerance and space of one pool.
pub fn describe_pool(cluster: &Cluster, model: &StorageModel, pool: &Pool) -> String {
    let space_text = space_sentences(cluster, pool);
    let sentences = [tolerance_sentence(cluster, model, pool)].into_iter().chain(space_text);
    sentences.collect::<Vec<_>>().join(" ")
}

/// The fault tolerance of each pool, for a cluster that has not been assessed.
pub(super) fn describe_cluster(cluster: &Cluster) -> String {
    let Some(model) = QuorumAndStorage::from_cluster(cluster).data else {
        return String::new();
    };
    let pools = model.pools.iter();
    let sentences = pools.map(|pool| tolerance_sentence(cluster, &model, pool));
    sentences.collect::<Vec<_>>().join(" ")
}

/// The storage section of a report, with the fault tolerance and a space table for each pool.
pub fn storage(cluster: &Cluster) -> TextSection {
    let Some(model) = QuorumAndStorage::from_cluster(cluster).data else {
        return TextSection::new(
            "Storage is not checked, because the plan does not specify a storage type.".to_owned(),
            ["Set the storage type to check whether the disks fit and stay available \
                 after a failure."
                .to_owned()],
        );
    };
    let mut texts = model.pools.iter().map(|pool| {
        let text = TextSection::new(
            tolerance_sentence(cluster, &model, pool),
            space_sentences(cluster, pool),
        );
        let table = space_table(cluster, &model, pool);
        TextSection { blocks: text.blocks.into_iter().chain(table).collect(), ..text }
    });
    // The first pool provides the headline. The headlines of the others become notes.
    let first = texts.next().unwrap_or_default();
    texts.fold(first, |mut section, text| {
        section.blocks.push(Block::Note(text.headline));
        section.blocks.extend(text.blocks);
        section
    })
}

/// The name of a pool in sentences. `None` if it is the only pool and has no name.
fn pool_name(model: &StorageModel, pool: &Pool) -> Option<String> {
    match pool.storage.name.as_str() {
        "" if model.pools.len() == 1 => None,
        "" => Some("the first pool".to_owned()),
        name => Some(format!("“{}”", excerpt(name))),
    }
}

/// The data in a pool: “data”, “data in “Archive””.
fn data_phrase(model: &StorageModel, pool: &Pool) -> String {
    pool_name(model, pool).map_or("data".to_owned(), |name| format!("data in {name}"))
}

/// The storage of a pool: “storage”, “storage of “Archive””.
fn storage_phrase(model: &StorageModel, pool: &Pool) -> String {
    pool_name(model, pool).map_or("storage".to_owned(), |name| format!("storage of {name}"))
}

/// The external storage or storage witness whose location decides whether the failures are tolerated.
pub(super) fn weakest_storage(model: &StorageModel, failures: u32) -> String {
    match model.weakest(failures) {
        None => "storage".to_owned(),
        Some(pool) if pool.is_external() => storage_phrase(model, pool),
        Some(pool) => format!("witness of the {}", storage_phrase(model, pool)),
    }
}

/// The weakest pool's tolerance as a clause, such as "the storage tolerates 1 failure".
pub(super) fn tolerance_clause(model: &StorageModel) -> String {
    let weakest = model.limiting_pool();
    let subject = weakest.map_or("storage".to_owned(), |pool| storage_phrase(model, pool));
    format!("the {subject} tolerates {}", tolerated(model.tolerated_failures()))
}

/// A clause that explains why storage is unavailable after one more failure than it tolerates. With
/// `is_uncertain`, the clause uses "may".
pub(super) fn unavailability_reason(model: Option<&StorageModel>, is_uncertain: bool) -> String {
    let survived = model.and_then(StorageModel::tolerated_failures);
    let failures = survived.map_or(0, |survived| survived.saturating_add(1));
    unavailability_reason_after(model, &[], failures, is_uncertain)
}

/// Like [`unavailability_reason`], for `failures` failures in addition to `hosts_down`.
pub(super) fn unavailability_reason_after(
    model: Option<&StorageModel>,
    hosts_down: &[HostIndex],
    failures: u32,
    is_uncertain: bool,
) -> String {
    if let Some(pool) = model.and_then(StorageModel::unsupported_pool) {
        return format!("this platform does not support {}", pool.storage.kind.word().label);
    }
    let external = model.and_then(|model| {
        let pool = model.limiting_pool().filter(|pool| pool.is_external())?;
        Some(storage_phrase(model, pool))
    });
    let too_small = model.and_then(|model| Some((model, model.overfull_pool()?)));
    match (too_small, external) {
        (Some((model, (pool, usable))), _) => {
            // `written` is known usage, whereas `used` counts disks of unknown usage in full.
            let [written, usable] = DiskSpace::compared([pool.storage.written, usable]);
            let storage = storage_phrase(model, pool);
            format!("the disks do not fit in the {storage} ({written} used, {usable} usable)")
        }
        (None, Some(storage)) => {
            let verb = if is_uncertain { "may be" } else { "is" };
            format!("the {storage} {verb} unavailable")
        }
        _ if model.is_some_and(|model| model.lacks_monitors(hosts_down, failures)) => {
            if is_uncertain {
                "Ceph's monitors may lose quorum".to_owned()
            } else {
                "Ceph's monitors have no quorum".to_owned()
            }
        }
        _ if is_uncertain => "too many data copies may be missing".to_owned(),
        _ => "too many data copies are missing".to_owned(),
    }
}

/// The protection of a pool, and the failures that it tolerates.
fn tolerance_sentence(cluster: &Cluster, model: &StorageModel, pool: &Pool) -> String {
    let failure_model = FailureModel::from_cluster(cluster);
    let storage = &pool.storage;
    if pool.is_external() {
        let external = format!("The {} is external", storage_phrase(model, pool));
        return match pool.tolerated_failures() {
            None => format!(
                "{external} and counts as unavailable, because all hosts at its location \
                 are offline."
            ),
            Some(0) if storage.place == Location::NotTold => format!(
                "{external}. Its location is not specified, so it may fail with a {}.",
                failure_model.noun(1)
            ),
            Some(0) => format!(
                "{external}, but fails with the {} where it is located.",
                failure_model.noun(1)
            ),
            _ => format!("{external} and does not fail with the hosts."),
        };
    }
    let protection = storage.protection.word().phrase;
    let rebuilt = pool.rebuilt_hosts().len();
    let mut hosts = counted((storage.holders.len() - rebuilt) as u64, "host", "hosts");
    let in_maintenance = pool.hosts_in_maintenance();
    if rebuilt == 0 && !in_maintenance.is_empty() {
        hosts += &format!(" ({} in maintenance)", host_names(cluster, &in_maintenance));
    }
    let layout =
        format!("{} is stored as {protection} on {hosts}.", capitalized(&data_phrase(model, pool)));
    let replication_caveat = if storage.kind == StorageKind::Replicated {
        " Changes since the last replication are lost."
    } else {
        ""
    };
    let exception = match pool.absent_replica_hosts().as_slice() {
        [] => String::new(),
        absent => format!(
            ", but not for VMs that need a replica on {} (offline)",
            host_names(cluster, absent)
        ),
    };
    let tolerance =
        |is_sequential| pool.with_sequential_failures(is_sequential).tolerated_failures();
    // The numbers of tolerated simultaneous and consecutive failures.
    match (tolerance(false), tolerance(true)) {
        _ if storage.is_foreign => format!(
            "{} would be on {}, which this platform does not support.",
            capitalized(&data_phrase(model, pool)),
            storage.kind.word().label
        ),
        _ if pool.exceeded_capacity().is_some() => format!("{layout} The disks do not fit."),
        (None, _) | (_, None) => {
            format!("{layout} Too many copies are already missing.")
        }
        (Some(0), _) if pool.survives(&[], 1) == Health::IfElsewhere => format!(
            "{layout} It tolerates a {} failure only if the storage witness is in a \
             third location.",
            failure_model.noun(1)
        ),
        (Some(0), _) => {
            format!("{layout} A single {} failure can make it unavailable.", failure_model.noun(1))
        }
        (Some(simultaneous), Some(consecutive)) => format!(
            "{layout} It tolerates {}{exception}.{replication_caveat}{}",
            tolerance_by_order(failure_model, simultaneous, consecutive),
            pool_quorum_caveat(cluster, pool, consecutive),
        ),
    }
}

fn host_names(cluster: &Cluster, hosts: &[HostIndex]) -> String {
    list(hosts.iter().map(|host| cluster.host_label(*host)), 4)
}

/// A Storage Spaces Direct pool stops when it loses its own quorum, even if data copies remain.
/// Returns a caveat if that quorum is the tighter limit, or else an empty string.
fn pool_quorum_caveat(cluster: &Cluster, pool: &Pool, tolerated_by_copies: u32) -> String {
    let mut quorum = Quorum::from_cluster(cluster);
    let has_pool_quorum = pool.storage.kind == StorageKind::StorageSpacesDirect
        && quorum.voting.rule == QuorumRule::DynamicWithPool;
    quorum.voting = quorum.voting.for_pool();
    let survived = quorum.tolerated_simultaneous().unwrap_or_default();
    if has_pool_quorum && survived < tolerated_by_copies {
        format!(" However, the pool's own quorum tolerates {}.", tolerated(Some(survived)))
    } else {
        String::new()
    }
}

/// Describes the used and usable space, both now and after the target failures. `None` if the
/// usable space is unknown.
fn space_sentences(cluster: &Cluster, pool: &Pool) -> Option<String> {
    let used = pool.storage.used;
    let usable_now = pool.usable(0)?;
    // Report the fewest failures that leave too little space. That is more useful than reporting
    // that the target leaves too few hosts.
    let (failures, usable_after) = match pool.first_too_small(cluster.failures) {
        Some((failures, usable)) if failures > 0 => (failures, Some(usable)),
        _ => (cluster.failures, pool.usable(cluster.failures)),
    };
    let failure_model = FailureModel::from_cluster(cluster);
    let [used_text, usable_text, usable_after_text] =
        DiskSpace::compared([used, usable_now, usable_after.unwrap_or(usable_now)]);
    let usage = if has_too_few_hosts(pool, usable_now) {
        let protection = pool.storage.protection.word().phrase;
        format!("The disks use {used_text}, but there are too few hosts for {protection}.")
    } else if usable_now == DiskSpace::default() && pool.reserve(1) > usable_now {
        format!(
            "The disks use {used_text}, but no space is usable after reserving one \
             drive per host for rebuilds."
        )
    } else if used > usable_now {
        format!("The disks use {used_text}, but only {usable_text} is usable.")
    } else {
        format!("The disks use {used_text} of {usable_text}.")
    };
    let rebuild = match usable_after {
        _ if failures == 0 || pool.is_external() || has_too_few_hosts(pool, usable_now) => None,
        // Data without a remaining copy can only be restored from a backup.
        _ if pool.survives(&[], failures) == Health::Lost => None,
        None => Some(format!(
            "After {}, lost copies cannot be rebuilt until the hosts return.",
            failure_model.events(failures)
        )),
        Some(usable_after) if used > usable_after => Some(format!(
            "After {}, only {usable_after_text} is usable, which is too little to rebuild \
             all copies.",
            failure_model.events(failures)
        )),
        Some(_) => Some(format!(
            "After {}, {usable_after_text} is usable, which is enough to rebuild all copies.",
            failure_model.events(failures)
        )),
    };
    Some([usage].into_iter().chain(rebuild).collect::<Vec<_>>().join(" "))
}

/// Whether no space is usable because there are fewer hosts than copies or parity fragments.
fn has_too_few_hosts(pool: &Pool, usable: DiskSpace) -> bool {
    usable == DiskSpace::default() && pool.has_too_few_locations() == Some(true)
}

/// The space of a pool as a table.
fn space_table(cluster: &Cluster, model: &StorageModel, pool: &Pool) -> Option<Block> {
    let row = |label: &str, space: DiskSpace| vec![label.to_owned(), space.to_string()];
    let failure_model = FailureModel::from_cluster(cluster);
    let usable_now = pool.usable(0)?;
    let mut rows = vec![
        row("Used", pool.storage.used),
        row("Provisioned", pool.storage.promised),
        if has_too_few_hosts(pool, usable_now) {
            vec!["Usable".to_owned(), "too few hosts".to_owned()]
        } else {
            row("Usable", usable_now)
        },
    ];
    let failure_counts = (1..=cluster.failures.max(1)).filter(|_| !pool.is_external());
    rows.extend(failure_counts.map(|failures| {
        let name = format!("Usable with a full rebuild after {}", failure_model.events(failures));
        let after = pool.usable(failures);
        vec![name, after.map_or("too few hosts".to_owned(), |after| after.to_string())]
    }));
    let after_drive_failure = pool.usable_with_a_lost_drive();
    rows.extend(
        after_drive_failure
            .map(|usable| row("Usable with a rebuild of one drive on its host", usable)),
    );
    let headers = ["Disk space", "Amount"];
    let caption = match pool_name(model, pool) {
        None => format!("Disks of {}", vms(pool.storage.vms)),
        Some(name) => format!("Disks in {name}"),
    };
    Some(Block::Table(Table::new(caption, headers, rows)))
}

/// The fix that makes storage tolerate `failures` failures.
///
/// Only the first cause that applies gets a fix. The order is an unsupported type, too little
/// space, the location of external storage, hosts in maintenance, the witness location, Ceph's
/// monitors, the protection, and the layout.
pub(super) fn remedy(cluster: &Cluster, model: &StorageModel, failures: u32) -> String {
    let Some(pool) = model.weakest(failures) else {
        return String::new();
    };
    if model.unsupported_pool().is_some() {
        return "Choose another storage type or platform.".to_owned();
    }
    if let Some((small_pool, _)) = model.overfull_pool() {
        return if small_pool.is_external() {
            format!(
                "Enlarge the {}, or correct the used space of the disks.",
                storage_phrase(model, small_pool)
            )
        } else {
            "Add drives or hosts, or correct the used space of the disks.".to_owned()
        };
    }
    if pool.is_external() {
        return match pool.storage.place {
            Location::Down => {
                "Bring back the hosts at the storage's location, or correct “External \
             storage location”."
                    .to_owned()
            }
            Location::In(_) | Location::On(..) => {
                "Mirror the storage to another location, or move it to a third one.".to_owned()
            }
            _ => "Set “External storage location”.".to_owned(),
        };
    }
    let in_maintenance = pool.hosts_in_maintenance();
    // Health is ordered from best to worst, so this tests whether ending the maintenance helps.
    if !in_maintenance.is_empty()
        && pool.after_maintenance().survives(&[], failures) < pool.survives(&[], failures)
    {
        return format!(
            "Take {} out of maintenance before patching another host. A host in \
             maintenance serves no data.",
            host_names(cluster, &in_maintenance)
        );
    }
    if pool.survives(&[], failures) == Health::IfElsewhere {
        return "Move the witness to a third location. If it is already in one, set \
         “Witness location”."
            .to_owned();
    }
    if pool.lacks_monitors(&[], failures) {
        let needed = 2 * failures as usize + 1;
        if pool.storage.monitors.is_some() && pool.storage.units.len() >= needed {
            return format!(
                "Ceph needs a majority of its monitors. Run {needed} of them, on hosts that do not fail together."
            );
        }
        // `places` lists the failure units that are fault domains or sites.
        let location = match pool.storage.places.len() {
            0 => String::new(),
            domain_count => format!(" in {}", independent_location(domain_count)),
        };
        return format!(
            "Ceph needs a majority of its monitors. Add a monitor on a small host \
             without drives{location}."
        );
    }
    match pool.protection_for(failures) {
        Some((protection, survived)) => {
            format!(
                "With {}, the {} tolerates {}.",
                protection.word().phrase,
                storage_phrase(model, pool),
                tolerated(Some(survived))
            )
        }
        None => layout_remedy(cluster, pool, failures),
    }
}

/// The fix for storage on the hosts if no other protection level is enough.
fn layout_remedy(cluster: &Cluster, pool: &Pool, failures: u32) -> String {
    let separated = pool.spread_across_units();
    if separated.survives(&[], failures) == Health::Kept {
        let needs_separation =
            separated.storage.is_apart_by_domain && !pool.storage.is_apart_by_domain;
        let steps = [
            needs_separation.then(|| separate_copies_advice(cluster.failure_unit)),
            separated.storage.witness.map(|_| ADD_WITNESS.to_owned()),
        ];
        return steps.into_iter().flatten().collect::<Vec<_>>().join(" ");
    }
    let units_noun = if pool.storage.is_apart_by_domain {
        FailureModel::from_cluster(cluster).noun(2)
    } else {
        "hosts"
    };
    match pool.protection_on_more_hosts(failures) {
        Some(protection) if protection == pool.storage.protection => {
            format!("Spread the data over more {units_noun}, or lower the target.")
        }
        Some(_) => format!("Store more copies on more {units_noun}, or lower the target."),
        None => format!(
            "Lower the target, because {} cannot tolerate that many failures.",
            pool.storage.kind.word().label
        ),
    }
}

/// The fix for storage that lacks a witness.
pub(super) const ADD_WITNESS: &str = "Add a storage witness in a third location, or specify the existing one \
 in the plan.";

/// The fix for a layout in which one failure destroys several copies.
pub(super) fn separate_copies_advice(unit: FailureUnit) -> String {
    format!("Store each data copy in {} of its own.", unit.word().phrase)
}
