//! Lists, backs up and deletes what is saved.

use headroom::base::sorting::sort_by;
use headroom::base::words::counted;
use serde::de::IgnoredAny;

use super::{FLEET, Library, REPORT, SAVED, migration};
use crate::ask::fleet_file::FleetFile;
use crate::state::place::{Id, cluster_id, id_from};
use crate::versions::{PLAN, Shelf, WRITER, all_versions, key, name_in};

/// Something that can be opened or deleted.
#[derive(Debug, Clone, PartialEq)]
pub enum Item {
    Plan(Id),
    Fleet(Id),
    /// A version, by its storage key.
    Version(String),
}

/// A row in the list of saved plans.
#[derive(Debug, Clone, PartialEq)]
pub struct Listed {
    pub item: Item,
    /// The ID of the plan or the fleet. A version has that of its plan.
    pub id: Id,
    pub name: String,
    /// What it is, or why it was kept.
    pub description: String,
    /// When it was saved, in ms since 1970, or 0 if that is unknown.
    pub time: u64,
    /// Whether its latest state is only in memory.
    pub is_unsaved: bool,
    /// The content as a file, readable or not.
    pub text: String,
}

impl<S: Shelf + Clone> Library<S> {
    /// The plans and fleets, and then the versions, each newest first.
    pub fn list(&self) -> Vec<Listed> {
        let mut list = Vec::new();
        list.extend(self.ids(FLEET).iter().filter_map(|id| self.list_fleet(id)));
        list.extend(self.ids(PLAN).iter().filter_map(|id| self.list_plan(id)));
        sort_by(&mut list, |one, other| other.time.cmp(&one.time));
        for version in all_versions(&self.shelf) {
            let text = self.shelf.read(&version.key).unwrap_or_default();
            list.push(Listed {
                item: Item::Version(version.key),
                id: version.plan.into(),
                name: plan_name(&text).unwrap_or_else(|| DAMAGED.to_owned()),
                description: version.reason.words().to_owned(),
                time: version.time,
                is_unsaved: false,
                text,
            });
        }
        list
    }

    fn list_plan(&self, id: &Id) -> Option<Listed> {
        // An edited cluster is listed by itself only if its fleet is gone.
        let text = self
            .read(PLAN, id)
            .filter(|_| self.fleet_of(id).is_none())?;
        let words = plan_name(&text).map(|name| (name, "plan".to_owned()));
        Some(self.listed(Item::Plan(id.clone()), id, words, text))
    }

    fn list_fleet(&self, id: &Id) -> Option<Listed> {
        let (item, text) = (Item::Fleet(id.clone()), self.read(FLEET, id)?);
        let Some(mut file) = FleetFile::parse(&text) else {
            return Some(self.listed(item, id, None, text));
        };
        for index in self.edited_clusters(id) {
            file.set_plan(index, self.read(PLAN, &cluster_id(id, index))?);
        }
        file.report = self.report(id).unwrap_or(file.report);
        let name = format!("Clusters from {}", file.source);
        let size = counted(file.clusters.len() as u64, "cluster", "clusters");
        Some(self.listed(item, id, Some((name, size)), file.text()))
    }

    /// `words` has the name and the description of a readable text.
    fn listed(&self, item: Item, id: &Id, words: Option<(String, String)>, text: String) -> Listed {
        let damaged = || (DAMAGED.to_owned(), "could not be read".to_owned());
        let (name, description) = words.unwrap_or_else(damaged);
        let time = self.read(SAVED, id).and_then(|time| time.parse().ok());
        Listed {
            item,
            id: id.clone(),
            name,
            description,
            time: time.unwrap_or_default(),
            is_unsaved: self.unsaved.iter().any(|one| one.id.starts_with(&**id)),
            text,
        }
    }

    /// Stages the texts of a backup that are not saved already, and returns their number. Their IDs
    /// count up from `seed`.
    pub fn restore(&mut self, texts: &[String], seed: u64) -> usize {
        let known = self.list();
        let is_new = |text: &&String| known.iter().all(|one| one.text != **text);
        let mut count = 0;
        for text in texts.iter().filter(is_new) {
            let is_fleet = FleetFile::parse(text).is_some();
            let prefix = if is_fleet { FLEET } else { PLAN };
            self.stage(prefix, &id_from(seed + count as u64), text.clone());
            count += 1;
        }
        count
    }

    /// Deletes a version, a plan, or a fleet with its clusters. Returns whether it is gone.
    pub fn delete(&mut self, item: &Item) -> bool {
        let id = match item {
            Item::Version(key) => return self.shelf.write(key, None),
            Item::Plan(id) | Item::Fleet(id) => id,
        };
        for index in self.edited_clusters(id) {
            self.delete(&Item::Plan(cluster_id(id, index)));
        }
        if self.unmigrated.take_if(|old| old == id).is_some() {
            self.shelf.write(migration::PLAN_1, None);
        }
        self.unsaved.retain(|one| one.id != *id);
        self.editors.retain(|one| one.id != *id);
        for prefix in [PLAN, WRITER, FLEET, REPORT, SAVED] {
            self.shelf.write(&key(prefix, id), None);
        }
        self.read(PLAN, id).is_none() && self.read(FLEET, id).is_none()
    }
}

const DAMAGED: &str = "Damaged plan";

/// The name in a document, or `None` if the text is not JSON.
fn plan_name(text: &str) -> Option<String> {
    serde_json::from_str::<IgnoredAny>(text).ok()?;
    Some(name_in(text).unwrap_or_else(|| "Untitled plan".to_owned()))
}
