//! Replaces the findings that the input can decide, and keeps the others.
//!
//! A finding that the user has resolved is a note with the result `Read`, which keeps its code and
//! its text. It stays resolved while the input reports the same facts.

use super::stated::Stated;
use crate::model::{CheckKind, ImportNote, NoteResult, Plan, PlanPart};

/// Updates the notes, and returns the findings of the input that stay resolved.
pub(super) fn update(
    plan: &mut Plan,
    input: &Plan,
    stated: &Stated,
    adds_vms: bool,
) -> Vec<ImportNote> {
    let earlier = std::mem::take(&mut plan.import_notes);
    let (mut incoming, mut resolved) = (Vec::new(), Vec::new());
    for note in &input.import_notes {
        // A confirmation that the export cannot give holds until there are new VMs.
        let is_confirmed_gap = note.is_gap() && !adds_vms && is_confirmed(&earlier, note.check);
        if note.is_platform_guess() || is_confirmed_gap {
            continue;
        }
        let mut note = note.clone();
        if earlier.iter().any(|old| resolves(old, &note)) {
            note.result = NoteResult::Read;
            resolved.push(note.clone());
        }
        incoming.push(note);
    }
    for old in earlier {
        let is_outdated =
            is_decided(&old, stated) || incoming.iter().any(|new| replaces(new, &old));
        if old.is_platform_guess() || !is_outdated {
            plan.import_notes.push(old);
        }
    }
    plan.import_notes.extend(incoming);
    plan.deduplicate_notes();
    resolved
}

/// Whether an earlier input, or the user, has supplied all that a check needs.
fn is_confirmed(notes: &[ImportNote], check: CheckKind) -> bool {
    let mut of_check = notes.iter().filter(|note| note.check == check);
    of_check.any(|note| note.result == NoteResult::Read && note.code.is_none())
}

/// Whether `old` is the resolved form of the open finding `new`, which has no further facts.
pub(super) fn resolves(old: &ImportNote, new: &ImportNote) -> bool {
    let is_open = new.result != NoteResult::Read && !new.is_gap();
    let is_same_kind = (old.check, old.code) == (new.check, new.code);
    let has_fewer = |old: &[String], new: &[String]| {
        (1..old.len()).contains(&new.len()) && new.iter().all(|name| old.contains(name))
    };
    // The text names only the first few subjects.
    let is_identical = (&old.text, &old.vms, &old.hosts) == (&new.text, &new.vms, &new.hosts);
    let has_no_new_facts =
        is_identical || has_fewer(&old.vms, &new.vms) || has_fewer(&old.hosts, &new.hosts);
    old.result == NoteResult::Read && is_open && is_same_kind && has_no_new_facts
}

/// Whether the input has all the data that the note is about.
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
    let is_same_kind = (new.check, new.code, new.part()) == (old.check, old.code, old.part());
    let is_same_finding = is_same_kind && (new.code.is_some() || new.text == old.text);
    is_same_finding && (old.result == new.result || old.result == NoteResult::Read)
}
