//! Migrates browser storage from layout version 1 to version 2.
//!
//! Version 1 has one plan and its versions in local storage, and one fleet in each tab's session
//! storage. Each text is copied before its old key is removed, and its ID is a hash of the old
//! data. An interrupted run therefore loses nothing, and the next one continues it.

use super::{FLEET_PREFIX, Library};
use crate::state::place::{Id, Place, cluster_id, id_from};
use crate::versions::{
    KeyValueStore, PLAN_PREFIX, VersionReason, VersionedPlanStore, all_versions, extract_plan_name,
    hash, key,
};
use headroom_document::plans::FleetFile;

pub(super) const V1_PLAN_KEY: &str = "headroom.plan.v1";
const V1_WRITER_KEY: &str = "headroom.plan.writer.v1";
/// A line with the name of the source, and then a fleet file.
const V1_FLEET_KEY: &str = "headroom.clusters.v1";
/// A line for each fact: `open 3`, `edited 3`, `remark 3 TEXT` or `remark all TEXT`.
const V1_FACTS_KEY: &str = "headroom.cluster-facts.v1";

impl<S: KeyValueStore + Clone> Library<S> {
    /// Migrates local storage and this tab's session storage.
    pub fn migrate(&mut self, session: &S, now: u64) {
        // The writer record contains a random tab ID, so equal plans in two browsers get different
        // IDs.
        let salt = self.storage.read(V1_WRITER_KEY).unwrap_or_default();
        let id_of = |text: &str| id_from(hash(&[&salt, text].concat()));
        let plan = self.storage.read(V1_PLAN_KEY);
        let mut last_opened = Place { plan: plan.as_deref().map(id_of), fleet: None };
        let mut is_complete = true;
        // Copy the fleet. If the stored plan is one of its clusters, the plan gets that cluster's
        // ID.
        if let Some((fleet, open_index)) = read_v1_fleet(session, plan.as_deref()) {
            let (text, id) = (fleet.to_json(), id_of(&fleet.to_json()));
            if !self.copy_if_absent(FLEET_PREFIX, &id, &text, now) {
                self.stage(FLEET_PREFIX, &id, text);
                is_complete = false;
            }
            if let Some(index) = open_index {
                let (cluster, fleet_copy) = (cluster_id(&id, index), &fleet.plans[index]);
                // The plan and the cluster match only by name, so the fleet's copy may have other
                // edits. Save it as a version.
                if fleet.clusters[index].edited && Some(fleet_copy) != plan.as_ref() {
                    let store =
                        VersionedPlanStore::new(self.storage.clone(), String::new(), &cluster);
                    is_complete &=
                        store.save_version(fleet_copy, VersionReason::OtherTab, now).is_ok();
                }
                last_opened.plan = Some(cluster);
            }
            last_opened.fleet = Some(id);
        }
        // Move the plan, and record what a new tab should open.
        if let Some((id, text)) = last_opened.plan.clone().zip(plan) {
            let is_moved = self.copy_if_absent(PLAN_PREFIX, &id, &text, now)
                && self.set_last_opened(&last_opened)
                && self.storage.write(V1_PLAN_KEY, None);
            self.unmigrated = (!is_moved).then_some(id);
            is_complete &= is_moved;
        } else if last_opened.fleet.is_some() {
            let previous = self.last_opened();
            let is_in_other_fleet =
                |id: &Id| self.fleet_of(id).is_some_and(|id| Some(id) != last_opened.fleet);
            last_opened.plan = previous.plan.filter(|id| !is_in_other_fleet(id));
            is_complete &= self.set_last_opened(&last_opened);
        }
        // Remove the writer record last, because a resumed run needs it to derive the same IDs.
        if is_complete
            && (last_opened.fleet.is_none()
                || session.write(V1_FLEET_KEY, None) && session.write(V1_FACTS_KEY, None))
        {
            self.storage.write(V1_WRITER_KEY, None);
        }
        self.migrate_replaced_plans();
    }

    /// Turns each version that was saved when its plan was replaced into a plan of its own. Other
    /// versions keep their keys, and are still listed.
    fn migrate_replaced_plans(&self) {
        for version in all_versions(&self.storage) {
            if version.reason == VersionReason::Replaced
                && let Some(text) = self.storage.read(&version.key)
                && self.copy_if_absent(
                    PLAN_PREFIX,
                    &id_from(hash(&key(&version.key, &text))),
                    &text,
                    version.time,
                )
            {
                self.storage.write(&version.key, None);
            }
        }
    }

    /// Writes `text` under its new key, and returns whether the copy exists afterward. A copy from
    /// an earlier run may have been edited, so it is not overwritten.
    fn copy_if_absent(&self, prefix: &str, id: &str, text: &str, time: u64) -> bool {
        let key = key(prefix, id);
        if self.storage.read(&key).is_some() {
            return true;
        }
        let is_written = self.storage.write(&key, Some(text));
        if is_written {
            self.set_saved_at(id, time);
        }
        is_written
    }
}

/// The tab's fleet, and the index of the cluster whose latest state is `plan`.
fn read_v1_fleet(
    session: &impl KeyValueStore,
    plan: Option<&str>,
) -> Option<(FleetFile, Option<usize>)> {
    let stored = session.read(V1_FLEET_KEY)?;
    let (source, text) = stored.split_once('\n')?;
    let mut fleet = FleetFile::parse(text)?;
    fleet.source = source.to_owned();
    fleet.add_missing_records();
    let name = plan.and_then(extract_plan_name);
    let has_name = |text: &String| name.is_some() && extract_plan_name(text) == name;
    let Some(facts) = session.read(V1_FACTS_KEY) else {
        // The second release stored no facts.
        let open_index = fleet.plans.iter().position(has_name);
        return Some((fleet, open_index));
    };
    let mut open_index = None;
    for line in facts.lines() {
        let mut parts = line.splitn(3, ' ');
        let (fact, index) = (parts.next(), parts.next().and_then(|index| index.parse().ok()));
        let text = parts.next().unwrap_or_default().to_owned();
        match (fact, index.and_then(|index: usize| fleet.clusters.get_mut(index))) {
            (Some("open"), Some(_)) => open_index = index,
            (Some("edited"), Some(cluster)) => cluster.edited = true,
            (Some("remark"), Some(cluster)) => cluster.remarks.push(text),
            (Some("remark"), None) => fleet.remarks.push(text),
            _ => {}
        }
    }
    let open_index = open_index.filter(|index| fleet.plans.get(*index).is_some_and(has_name));
    Some((fleet, open_index))
}
