//! Moves browser storage 1 to version 2.
//!
//! Version 1 has one plan and its versions in local storage, and one fleet in each tab's session
//! storage. Each text is copied before its old key is removed, and its ID is a hash of the old
//! data. An interrupted run therefore loses nothing, and the next one continues it.

use super::{FLEET, Library};
use crate::ask::fleet_file::FleetFile;
use crate::state::place::{Id, Place, cluster_id, id_from};
use crate::versions::{Keep, PLAN, Reason, Shelf, all_versions, key, name_in, sum};

pub(super) const PLAN_1: &str = "headroom.plan.v1";
const WRITER_1: &str = "headroom.plan.writer.v1";
/// A line with the name of the source, and then a fleet file.
const FLEET_1: &str = "headroom.clusters.v1";
/// A line for each fact: `open 3`, `edited 3`, `remark 3 TEXT` or `remark all TEXT`.
const FACTS_1: &str = "headroom.cluster-facts.v1";

impl<S: Shelf + Clone> Library<S> {
    /// Migrates local storage and this tab's session storage.
    pub fn migrate(&mut self, session: &S, now: u64) {
        // The writer contains a random name, so equal plans in two browsers get different IDs.
        let salt = self.shelf.read(WRITER_1).unwrap_or_default();
        let id_of = |text: &str| id_from(sum(&[&salt, text].concat()));
        let plan = self.shelf.read(PLAN_1);
        let mut place = Place {
            plan: plan.as_deref().map(id_of),
            fleet: None,
        };
        let mut is_complete = true;
        if let Some((fleet, open)) = read_fleet(session, plan.as_deref()) {
            let (text, id) = (fleet.text(), id_of(&fleet.text()));
            if !self.copy(FLEET, &id, &text, now) {
                self.stage(FLEET, &id, text);
                is_complete = false;
            }
            if let Some(index) = open {
                let (cluster, listed) = (cluster_id(&id, index), &fleet.plans[index]);
                // Only the name links the two, so the fleet's copy may have edits of its own.
                if fleet.clusters[index].edited && Some(listed) != plan.as_ref() {
                    let keep = Keep::new(self.shelf.clone(), String::new(), &cluster);
                    is_complete &= keep.keep(listed, Reason::Foreign, now).is_ok();
                }
                place.plan = Some(cluster);
            }
            place.fleet = Some(id);
        }
        if let Some((id, text)) = place.plan.clone().zip(plan) {
            let is_moved = self.copy(PLAN, &id, &text, now)
                && self.set_last(&place)
                && self.shelf.write(PLAN_1, None);
            self.unmigrated = (!is_moved).then_some(id);
            is_complete &= is_moved;
        } else if place.fleet.is_some() {
            let last = self.last();
            let is_in_other_fleet =
                |id: &Id| self.fleet_of(id).is_some_and(|id| Some(id) != place.fleet);
            place.plan = last.plan.filter(|id| !is_in_other_fleet(id));
            is_complete &= self.set_last(&place);
        }
        if is_complete
            && (place.fleet.is_none()
                || session.write(FLEET_1, None) && session.write(FACTS_1, None))
        {
            self.shelf.write(WRITER_1, None);
        }
        self.migrate_replaced_plans();
    }

    /// A replaced plan becomes a plan. Other versions stay where they are, and are still listed.
    fn migrate_replaced_plans(&self) {
        for version in all_versions(&self.shelf) {
            if version.reason == Reason::Replaced
                && let Some(text) = self.shelf.read(&version.key)
                && self.copy(
                    PLAN,
                    &id_from(sum(&key(&version.key, &text))),
                    &text,
                    version.time,
                )
            {
                self.shelf.write(&version.key, None);
            }
        }
    }

    /// Returns whether the copy exists. One from an earlier run may be edited, so it is left alone.
    fn copy(&self, prefix: &str, id: &str, text: &str, time: u64) -> bool {
        let key = key(prefix, id);
        if self.shelf.read(&key).is_some() {
            return true;
        }
        let is_written = self.shelf.write(&key, Some(text));
        if is_written {
            self.set_saved(id, time);
        }
        is_written
    }
}

/// The tab's fleet, and the index of the cluster whose latest state is `plan`.
fn read_fleet(session: &impl Shelf, plan: Option<&str>) -> Option<(FleetFile, Option<usize>)> {
    let stored = session.read(FLEET_1)?;
    let (source, text) = stored.split_once('\n')?;
    let mut fleet = FleetFile::parse(text)?;
    fleet.source = source.to_owned();
    fleet.complete();
    let name = plan.and_then(name_in);
    let has_name = |text: &String| name.is_some() && name_in(text) == name;
    let Some(facts) = session.read(FACTS_1) else {
        // The second release stored no facts.
        let open = fleet.plans.iter().position(has_name);
        return Some((fleet, open));
    };
    let mut open = None;
    for line in facts.lines() {
        let mut parts = line.splitn(3, ' ');
        let (fact, index) = (parts.next(), parts.next().and_then(|at| at.parse().ok()));
        let text = parts.next().unwrap_or_default().to_owned();
        match (fact, index.and_then(|at: usize| fleet.clusters.get_mut(at))) {
            (Some("open"), Some(_)) => open = index,
            (Some("edited"), Some(cluster)) => cluster.edited = true,
            (Some("remark"), Some(cluster)) => cluster.remarks.push(text),
            (Some("remark"), None) => fleet.remarks.push(text),
            _ => {}
        }
    }
    let open = open.filter(|at| fleet.plans.get(*at).is_some_and(has_name));
    Some((fleet, open))
}
