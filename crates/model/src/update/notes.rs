//! Replaces the findings that the input can decide, and keeps the others.

use super::stated::Stated;
use crate::model::{CheckKind, ImportNote, NoteResult, Plan, PlanPart};

pub(super) fn update(plan: &mut Plan, input: &Plan, stated: &Stated, adds_vms: bool) {
    let mut notes = std::mem::take(&mut plan.import_notes);
    let new_notes = input.import_notes.iter().filter(|note| !note.is_platform_guess());
    // An export that lacks something does not undo a confirmation, as long as it has no new VMs.
    let new_notes: Vec<ImportNote> = new_notes
        .filter(|note| adds_vms || !(note.is_gap() && is_confirmed(&notes, note.check)))
        .cloned()
        .collect();
    notes.retain(|note| {
        note.is_platform_guess()
            || !is_decided(note, stated) && !new_notes.iter().any(|new| replaces(new, note))
    });
    notes.extend(new_notes);
    plan.import_notes = notes;
    plan.deduplicate_notes();
}

fn is_confirmed(notes: &[ImportNote], check: CheckKind) -> bool {
    notes
        .iter()
        .any(|note| note.check == check && note.result == NoteResult::Read && note.code.is_none())
}

fn is_decided(note: &ImportNote, stated: &Stated) -> bool {
    if note.check != CheckKind::Inventory {
        return stated.checks.contains(&note.check);
    }
    match note.part() {
        _ if *note == ImportNote::read(CheckKind::Inventory) => true,
        _ if stated.is_incomplete => false,
        Some(PlanPart::Hosts) => stated.has_hosts,
        Some(PlanPart::Vms) => stated.has_vms,
        None => stated.has_hosts && stated.has_vms,
    }
}

/// Whether `new` is a later state of the same finding.
fn replaces(new: &ImportNote, old: &ImportNote) -> bool {
    let is_same_kind = (new.check, new.result, new.code, new.part())
        == (old.check, old.result, old.code, old.part());
    is_same_kind && (new.code.is_some() || new.text == old.text)
}
