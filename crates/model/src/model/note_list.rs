//! Maintains the import notes of a plan.

use std::collections::BTreeSet;

use super::{CheckKind, Plan};

impl Plan {
    /// Drops repeated and contradicted notes, and limits the number of similar ones.
    pub fn deduplicate_notes(&mut self) {
        const MAX_SIMILAR_NOTES: usize = 5;
        let notes = std::mem::take(&mut self.import_notes);
        for note in &notes {
            let is_contradicted = notes.iter().any(|other| note.is_contradicted_by(other));
            let similar = self.import_notes.iter().filter(|other| other.is_similar_to(note));
            let is_surplus = note.text.is_some() && similar.count() >= MAX_SIMILAR_NOTES;
            if !(is_contradicted || is_surplus || self.import_notes.contains(note)) {
                self.import_notes.push(note.clone());
            }
        }
    }

    /// Records the rules that came from the cluster, in the first note about rules.
    pub fn set_imported_rules(&mut self, mut names: BTreeSet<String>) {
        for note in self.import_notes.iter_mut().filter(|note| note.check == CheckKind::Rules) {
            note.rules = std::mem::take(&mut names).into_iter().collect();
        }
    }
}
