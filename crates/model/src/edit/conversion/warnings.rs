//! Describes what a conversion has dropped or replaced.

use std::slice::from_ref;

use crate::base::code;
use crate::base::problem::{Place, Problem};
use crate::base::words::{counted, list};
use crate::model::{AfterFailure, ImportNote, NoteResult, Plan, StorageKind};
use crate::settings::HasSettings;
use crate::settings::choices::Choice;

/// The fields that have their own phrase, or that only accompany another one.
const UNLISTED: [&str; 5] = [
    "policy.afterFailure",
    "policy.manager",
    "storage.kind",
    "storage.spaceHosts",
    "vms[].storageHosts",
];

/// The warnings about a converted plan. There are none unless its platform or its storage has changed.
pub fn warnings(before: &Plan, plan: &Plan) -> Vec<Problem> {
    let (old, new, facts) = (before.storage_kind(), plan.storage_kind(), plan.platform_facts());
    let destination = if before.platform != plan.platform {
        facts.name
    } else if old != new {
        "the new storage"
    } else if before.storage.protection != plan.storage.protection
        && before.storage.space != plan.storage.space
    {
        "the new data protection"
    } else {
        return Vec::new();
    };
    let mut problems = Vec::new();
    let is_replaced = if new.is_on_hosts() { !facts.has_storage(old) } else { old.is_on_hosts() };
    if before.platform != plan.platform && old != new && is_replaced {
        let [old_name, new_name] = [old, new].map(|kind| match kind {
            StorageKind::Nutanix => "Nutanix AOS storage",
            _ => kind.word().label,
        });
        let cause = if new.is_on_hosts() {
            format!("{destination} does not support {old_name}, so {new_name} replaces it.")
        } else {
            format!("With {destination}, shared storage is assumed instead of {old_name}.")
        };
        let action = "For other storage, enter its type.";
        problems.push(Problem::warning(
            code::CONVERTED,
            Place::Field("storage.kind"),
            cause,
            action,
        ));
    }
    if let Some((old, new)) =
        before.storage.space.zip(plan.storage.space).filter(|(old, new)| old != new)
    {
        let cause =
            format!("With {destination}, the space for VM disks changes from {old} to {new}.");
        let (place, action) =
            (Place::Field("storage.spaceGigabytes"), "If you know the space, enter it.");
        problems.push(Problem::warning(code::CONVERTED, place, cause, action));
    }
    let dropped = list(dropped(before, plan), usize::MAX);
    if !dropped.is_empty() {
        let cause = format!("The change to {destination} drops {dropped}.");
        problems.push(Problem::warning(
            code::CONVERTED,
            Place::Text,
            cause,
            "Enter any value that still applies.",
        ));
    }
    problems
}

/// A phrase for each value that `plan` no longer has.
fn dropped(before: &Plan, plan: &Plan) -> Vec<String> {
    let mut phrases = cleared_fields(from_ref(before), from_ref(plan));
    phrases.extend(cleared_fields(&before.hosts, &plan.hosts));
    phrases.extend(cleared_fields(&before.vms, &plan.vms));
    for phrase in cleared_fields(&before.pools, &plan.pools) {
        if !phrases.contains(&phrase) {
            phrases.push(phrase);
        }
    }
    let rearranges = |plan: &Plan| plan.policy.after_failure == Some(AfterFailure::Rearrange);
    if rearranges(before) && !rearranges(plan) {
        phrases.push("the automatic moves after a failure (DRS)".to_owned());
    }
    if before.pacemaker.is_some() && plan.pacemaker.is_none() {
        phrases.push("the Pacemaker configuration".to_owned());
    }
    let is_dropped = |note: &&ImportNote| {
        note.result != NoteResult::Read
            && !note.is_about_new_storage()
            && !plan.import_notes.contains(note)
    };
    match before.import_notes.iter().filter(is_dropped).count() {
        0 => {}
        count => phrases.push(counted(count as u64, "import finding", "import findings")),
    }
    phrases
}

/// The quoted labels of the fields that have become blank in any row.
fn cleared_fields<T: HasSettings>(before: &[T], after: &[T]) -> Vec<String> {
    let (plain, mut labels) = (T::plain(), Vec::new());
    for field in T::fields().filter(|field| !UNLISTED.contains(&field.path)) {
        let blank = field.entered(&plain);
        let mut rows = before.iter().zip(after);
        if rows.any(|(old, new)| field.entered(old) != blank && field.entered(new) == blank) {
            labels.push(format!("“{}”", field.label));
        }
    }
    labels
}
