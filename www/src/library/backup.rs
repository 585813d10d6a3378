//! Writes and restores backups.
//!
//! Invariant: restoring only adds. A plan keeps its ID, unless this browser has a different state
//! under that ID. It is then added beside that one.

use super::{FLEET_PREFIX, Library, LibraryEntry, PROPOSAL_PREFIX, StagedWrite};
use crate::requests::backup_file::{Backup, SavedRecord, VersionRecord};
use crate::state::place::{Id, id_from, is_id, is_part_of};
use crate::versions::{
    KeyValueStore, PLAN_PREFIX, VersionReason, VersionedPlanStore, all_versions, key,
};
use headroom_document::plans::FleetFile;

/// What a backup has added.
#[derive(Debug, Default, PartialEq, Eq)]
pub struct Restored {
    pub plans: u64,
    pub fleets: u64,
    pub versions: u64,
    /// The number of versions and proposals that could not be written.
    pub failures: u64,
}

impl<S: KeyValueStore + Clone> Library<S> {
    /// A backup of these plans and fleets, with all versions and proposals.
    pub fn backup(&self, entries: Vec<LibraryEntry>) -> Backup {
        let mut backup = Backup::default();
        for entry in entries {
            backup.saved.push(SavedRecord { id: entry.id.to_string(), time: entry.time });
            backup.plans.push(entry.text);
        }
        for version in all_versions(&self.storage) {
            backup.versions.push(VersionRecord {
                text: self.storage.read(&version.key).unwrap_or_default(),
                plan: version.plan_id,
                time: version.time,
                reason: version.reason.key().to_owned(),
            });
        }
        for id in self.ids(PROPOSAL_PREFIX) {
            backup.proposals.extend(self.proposal(&id).map(|text| (id.to_string(), text)));
        }
        backup
    }

    /// Adds what this browser lacks. Plans and fleets that do not fit stay staged. New IDs count up from `seed`.
    pub fn restore(&mut self, backup: &Backup, seed: u64, now: u64) -> Restored {
        let (existing, mut restored) = (self.list(), Restored::default());
        // The ID in the file, the ID in this browser, and whether it is new here.
        let mut ids: Vec<(&str, Id, bool)> = Vec::new();
        for (index, text) in (0..).zip(&backup.plans) {
            let record = backup.saved.get(index as usize).filter(|record| is_id(&record.id));
            let own_id = record.map(|record| Id::from(record.id.as_str()));
            let is_free = |id: &Id| !self.has_plan(id) && !self.ids(FLEET_PREFIX).contains(id);
            let mut equal =
                existing.iter().filter(|entry| entry.text == *text).map(|entry| &entry.id);
            let same = equal.clone().find(|id| Some(*id) == own_id.as_ref()).or(equal.next());
            let (id, is_new) = match (own_id.filter(is_free), same) {
                (Some(id), _) => (id, true),
                (None, Some(id)) => (id.clone(), false),
                (None, None) => (id_from(seed + index), true),
            };
            if is_new {
                let (prefix, count) = match FleetFile::parse(text) {
                    Some(_) => (FLEET_PREFIX, &mut restored.fleets),
                    None => (PLAN_PREFIX, &mut restored.plans),
                };
                *count += 1;
                // An earlier release wrote no times, but its newest plan first.
                let time = Some(record.map_or(now.saturating_sub(index), |record| record.time));
                self.unsaved.push(StagedWrite { prefix, id: id.clone(), text: text.clone(), time });
            }
            ids.extend(record.map(|record| (record.id.as_str(), id, is_new)));
        }
        // The plans get the space first. The caller's own flush reports a failure.
        let _ = self.flush(now);

        let local_id = |plan: &str| {
            let (old, new, is_new) =
                ids.iter().find(|(old, ..)| is_part_of(plan, old) && is_id(plan))?;
            Some((key(new, &plan[old.len()..]), *is_new))
        };
        for (id, text) in
            backup.proposals.iter().filter_map(|(plan, text)| Some((local_id(plan)?, text)))
        {
            if let (id, true) = id {
                restored.failures +=
                    u64::from(!self.storage.write(&key(PROPOSAL_PREFIX, &id), Some(text)));
            }
        }
        let known = self.list_versions();
        for version in &backup.versions {
            let orphan = || Some(version.plan.clone()).filter(|id| is_id(id)).unwrap_or_default();
            let id = local_id(&version.plan).map_or_else(orphan, |(id, _)| id);
            if known.iter().all(|entry| *entry.id != *id || entry.text != version.text) {
                let reason =
                    VersionReason::from_key(&version.reason).unwrap_or(VersionReason::UserSaved);
                let store = VersionedPlanStore::new(self.storage.clone(), String::new(), &id);
                let is_added = store.add_version(&version.text, reason, version.time);
                *if is_added { &mut restored.versions } else { &mut restored.failures } += 1;
            }
        }
        restored
    }
}
