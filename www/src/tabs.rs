//! Merges edits from several browser tabs, with a last-writer-wins register for each field.
//!
//! Each tab stores a timestamp per field with its plan. The ID of a host or VM is its first name, and
//! the timestamp of a rename records the new one. *Local* refers to this tab, and *remote* to another.
//!
//! Invariant: all tabs converge on the same plan, in any order of delivery.

use std::collections::BTreeMap;
use std::ops::Bound;
use std::rc::Rc;

use headroom_document::document;
use headroom_model::base::sorting::sort_by;
use headroom_model::model::Plan;
use serde::{Deserialize, Serialize};
use serde_json::Value;

use crate::state::json_merge::{NamedChildren, Renames, decode_merged, identify_rows};
use crate::versions::{self, KeyValueStore, SaveError, VersionReason, VersionedPlanStore};

/// Identifies a write to one field. Timestamps are ordered by time and then by tab, and the greater
/// one wins.
#[derive(Debug, Clone, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
struct Timestamp {
    /// Milliseconds since the Unix epoch.
    time: u64,
    tab: String,
    /// The `time` of the write that this one overwrote, used to detect concurrent edits.
    over: u64,
    /// The name that this write gave a host or VM.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    name: Option<String>,
}

/// The timestamp of the latest write to each path.
///
/// A path is a sequence of field names and row IDs, each preceded by a line feed, such as
/// `"\nvms\nweb\nvcpus"`. The empty path is the whole plan, and a trailing line feed denotes the
/// row order of a list. A path inherits the timestamps of its ancestors.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Timestamps(BTreeMap<String, Timestamp>);

/// The maximum number of paths that are tracked individually. Older writes count as writes to the
/// whole plan.
const MAX_TIMESTAMPS: usize = 1_000;

impl Timestamps {
    /// The newest timestamp of `path`, its ancestors and its descendants.
    fn newest(&self, path: &str) -> Timestamp {
        let ancestor_ends = path.match_indices('\n').map(|(end, _)| end);
        let ancestors = ancestor_ends.filter_map(|end| self.0.get(&path[..end]));
        let from_path = self.0.range::<str, _>((Bound::Included(path), Bound::Unbounded));
        let subtree = from_path.take_while(|(key, _)| key.starts_with(path));
        let subtree =
            subtree.filter(|(key, _)| matches!(key.as_bytes().get(path.len()), None | Some(b'\n')));
        let newest = ancestors.chain(subtree.map(|(_, timestamp)| timestamp)).max();
        newest.cloned().unwrap_or_default()
    }

    /// Returns a function that gives the ID of the row with a name in a list.
    fn row_ids(&self) -> impl Fn(&str, &str) -> String {
        let renamed =
            Vec::from_iter(self.0.iter().filter(|(_, timestamp)| timestamp.name.is_some()));
        move |list, name| {
            let prefix = format!("\n{list}\n");
            let with_name =
                renamed.iter().filter(|(_, timestamp)| timestamp.name.as_deref() == Some(name));
            let ids = with_name.filter_map(|(path, timestamp)| {
                Some((timestamp, path.strip_prefix(&prefix)?.strip_suffix("\nname")?))
            });
            if let Some((_, id)) = ids.max() {
                return id.to_owned();
            }
            // A new row may take the first name of a renamed one.
            let mut id = name.to_owned();
            while self
                .0
                .get(&name_path(list, &id))
                .is_some_and(|timestamp| timestamp.name.is_some())
            {
                id.push('\'');
            }
            id
        }
    }

    /// Stamps every path that differs between `before` and `after`. Timestamps increase even if the
    /// clock does not.
    fn record_edits(&mut self, mut before: Value, mut after: Value, tab: &str, now: u64) {
        let (renames, mut new_names) = (Renames::between(&before, &after), BTreeMap::new());
        {
            let id_of = self.row_ids();
            identify_rows(&mut before, &id_of);
            identify_rows(&mut after, &|list, name| id_of(list, renames.old_name(list, name)));
            for (row, old) in &renames.0 {
                let (list, new) = row.split_once('\n').unwrap_or_default();
                new_names.insert(name_path(list, &id_of(list, old)), new.to_owned());
            }
        }
        let mut changed = Vec::new();
        collect_changed_paths("", &before, &after, &mut changed);
        for path in changed {
            let overwritten_time = self.newest(&path).time;
            let timestamp = Timestamp {
                time: now.max(overwritten_time + 1),
                tab: tab.to_owned(),
                over: overwritten_time,
                name: new_names.remove(&path),
            };
            self.0.insert(path, timestamp);
        }
        self.compact();
    }

    /// Enforces [`MAX_TIMESTAMPS`] by folding the oldest entries into one for the whole plan.
    fn compact(&mut self) {
        let Some(surplus) = self.0.len().checked_sub(MAX_TIMESTAMPS).filter(|surplus| *surplus > 0)
        else {
            return;
        };
        let mut timestamps: Vec<&Timestamp> = self.0.values().collect();
        sort_by(&mut timestamps, Ord::cmp);
        let cutoff = timestamps[surplus].clone();
        self.0.retain(|_, timestamp| *timestamp > cutoff);
        self.add(String::new(), Timestamp { name: None, ..cutoff });
    }

    fn merge(&mut self, remote: Timestamps) {
        for (path, timestamp) in remote.0 {
            self.add(path, timestamp);
        }
        self.compact();
    }

    /// Sets the timestamp of `path`, unless it already has a newer one.
    fn add(&mut self, path: String, timestamp: Timestamp) {
        let newest = self.0.entry(path).or_default();
        if timestamp > *newest {
            *newest = timestamp;
        }
    }
}

/// The path of the name of a row.
fn name_path(list: &str, id: &str) -> String {
    format!("\n{list}\n{id}\nname")
}

/// Appends the deepest paths at which `before` and `after` differ to `changed`.
fn collect_changed_paths(path: &str, before: &Value, after: &Value, changed: &mut Vec<String>) {
    if before == after {
        return;
    }
    match [before, after].map(NamedChildren::from_value) {
        [Some(before), Some(after)] => {
            for name in before.union_names(&after) {
                collect_changed_paths(
                    &format!("{path}\n{name}"),
                    before.get(name),
                    after.get(name),
                    changed,
                );
            }
            if before.order != after.order {
                changed.push(format!("{path}\n"));
            }
        }
        _ => changed.push(path.to_owned()),
    }
}

/// A plan that another tab has written to browser storage.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct RemoteWrite {
    /// The plan as JSON.
    pub text: String,
    /// The writer record that accompanies the plan. See [`crate::versions::WRITER_PREFIX`].
    pub writer: String,
}

/// The result of receiving a [`RemoteWrite`].
#[derive(Debug, Clone, PartialEq)]
pub enum MergeResult {
    /// This tab already has the same document.
    AlreadyKnown,
    /// The document cannot be merged, so this tab keeps its own.
    Unmergeable,
    /// This tab continues with the edits of both tabs.
    Merged(MergedPlan),
}

/// Merges another tab's write into the `local` plan. `local` is `None` if this tab does not show
/// the user's own plan, in which case nothing is merged.
///
/// If this tab wins a conflict, the remote document is saved as a version. On error, `state` is
/// unchanged.
pub fn merge_remote_write<S: KeyValueStore>(
    store: &mut VersionedPlanStore<S>,
    state: &mut MergeState,
    local: Option<&Plan>,
    remote: &RemoteWrite,
    now: u64,
) -> Result<MergeResult, SaveError> {
    let text = &remote.text;
    let timestamps = versions::timestamps_for(text, &remote.writer);
    let mut merged_state = state.clone();
    let merged = local.zip(timestamps);
    let merged =
        merged.and_then(|(local, timestamps)| merged_state.merge(local, text, timestamps, now));
    let Some(merged) = merged else {
        store.preserve_if_overwritten(text, now)?;
        let is_known = store.is_known(text);
        return Ok(if is_known { MergeResult::AlreadyKnown } else { MergeResult::Unmergeable });
    };
    if merged.conflict == Some(ConflictWinner::Local) {
        store.save_version(text, VersionReason::OtherTab, now)?;
    }
    store.mark_merged(text);
    *state = merged_state;
    Ok(MergeResult::Merged(merged))
}

/// The last opened, saved or merged state of a plan, against which new edits are detected.
#[derive(Debug, Clone, Default)]
struct Baseline {
    snapshot: Snapshot,
    timestamps: Timestamps,
}

/// A plan as it was opened (JSON) or as this tab last stored it.
///
/// A stored plan is not converted to JSON in full, because that is slow for large plans and most
/// edits affect only one row.
#[derive(Debug, Clone)]
enum Snapshot {
    Opened(Value),
    Stored(Box<Plan>),
}

impl Default for Snapshot {
    fn default() -> Snapshot {
        Snapshot::Opened(Value::Null)
    }
}

impl Snapshot {
    /// Returns `[self, after]` as JSON for comparison. Unchanged host and VM rows may be omitted.
    fn diff_inputs(self, mut after: Plan) -> [Value; 2] {
        let mut documents = match self {
            Snapshot::Opened(before) => [before, document::to_value(&after)],
            Snapshot::Stored(mut before) => {
                trim_common_rows(&mut before.hosts, &mut after.hosts);
                trim_common_rows(&mut before.vms, &mut after.vms);
                [*before, after].map(|plan| document::to_value(&plan))
            }
        };
        // Ignore the format version, which is derived from the content.
        for document in &mut documents {
            document.as_object_mut().map(|fields| fields.remove("version"));
        }
        documents
    }
}

/// Removes the common prefix and suffix of two lists, except for one row of each. An empty list
/// would be omitted from the JSON.
fn trim_common_rows<T: PartialEq>(before: &mut Vec<T>, after: &mut Vec<T>) {
    let is_same = |(left, right): &(&T, &T)| left == right;
    let pairs_from_end = before.iter().rev().zip(after.iter().rev());
    let suffix_len = pairs_from_end.take_while(is_same).count();
    for rows in [&mut *before, &mut *after] {
        rows.truncate(rows.len() - suffix_len.saturating_sub(1));
    }
    let prefix_len = before.iter().zip(after.iter()).take_while(is_same).count();
    for rows in [before, after] {
        rows.drain(..prefix_len.saturating_sub(1));
    }
}

/// This tab's state for merging one plan with other tabs.
#[derive(Debug, Clone, Default)]
pub struct MergeState {
    tab: String,
    baseline: Baseline,
}

/// The tab whose value won after two tabs changed the same field concurrently.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ConflictWinner {
    /// This tab wrote later.
    Local,
    /// The other tab wrote later.
    Remote,
}

/// The result of merging the plans of two tabs.
#[derive(Debug, Clone, PartialEq)]
pub struct MergedPlan {
    /// The plan with the edits of both tabs.
    pub plan: Rc<Plan>,
    /// Whether the plan equals the other tab's document, so that it does not need saving.
    pub equals_remote: bool,
    /// The winner of the last conflicting field, if there was a conflict.
    pub conflict: Option<ConflictWinner>,
}

impl MergeState {
    /// The state of a tab that has opened `document`, with its serialized timestamps if any.
    pub fn new(tab: &str, document: &str, timestamps: Option<&str>) -> MergeState {
        MergeState {
            tab: tab.to_owned(),
            baseline: Baseline {
                snapshot: Snapshot::Opened(serde_json::from_str(document).unwrap_or_default()),
                timestamps: parse_timestamps(timestamps),
            },
        }
    }

    /// The state for a plan without a stored document. A cluster starts from its imported plan.
    pub fn from_plan(tab: &str, plan: Option<&Plan>) -> MergeState {
        let snapshot = plan.map(|plan| Snapshot::Stored(Box::new(plan.clone())));
        MergeState {
            tab: tab.to_owned(),
            baseline: Baseline {
                snapshot: snapshot.unwrap_or_default(),
                timestamps: Timestamps::default(),
            },
        }
    }

    /// Stamps the edits since the baseline, and makes `plan` the new baseline. Returns the
    /// serialized timestamps to store with the plan.
    pub fn record_edits(&mut self, plan: &Plan, now: u64) -> String {
        let Baseline { snapshot, timestamps } = &mut self.baseline;
        let previous = std::mem::replace(snapshot, Snapshot::Stored(Box::new(plan.clone())));
        let [before, after] = previous.diff_inputs(plan.clone());
        timestamps.record_edits(before, after, &self.tab, now);
        serde_json::to_string(timestamps).unwrap_or_default()
    }

    /// Merges this tab's `plan` with a remote document and its serialized timestamps. Returns
    /// `None` if there are no remote timestamps, or if the document or the result cannot be
    /// decoded.
    pub fn merge(
        &mut self,
        plan: &Plan,
        remote: &str,
        timestamps: &str,
        now: u64,
    ) -> Option<MergedPlan> {
        let remote_timestamps = parse_timestamps(Some(timestamps));
        let mut remote: Value = serde_json::from_str(remote).ok()?;
        if remote_timestamps.0.is_empty() {
            return None;
        }
        self.record_edits(plan, now);
        let mut local = document::to_value(plan);
        // The format version follows from the content, so it cannot be in conflict.
        local["version"] = remote.get("version")?.clone();
        identify_rows(&mut local, &self.baseline.timestamps.row_ids());
        identify_rows(&mut remote, &remote_timestamps.row_ids());
        let mut merger =
            Merger { local: &self.baseline.timestamps, remote: &remote_timestamps, conflict: None };
        let document = merger.merge("", &local, &remote);
        let merged = MergedPlan {
            equals_remote: document == remote,
            conflict: merger.conflict,
            plan: Rc::new(decode_merged(document)?),
        };
        self.baseline.snapshot = Snapshot::Stored(Box::new(Plan::clone(&merged.plan)));
        self.baseline.timestamps.merge(remote_timestamps);
        Some(merged)
    }
}

fn parse_timestamps(text: Option<&str>) -> Timestamps {
    let timestamps = text.and_then(|text| serde_json::from_str(text).ok());
    timestamps.unwrap_or_default()
}

/// Merges two JSON documents recursively, using their timestamps.
struct Merger<'a> {
    local: &'a Timestamps,
    remote: &'a Timestamps,
    conflict: Option<ConflictWinner>,
}

impl Merger<'_> {
    fn merge(&mut self, path: &str, local: &Value, remote: &Value) -> Value {
        if local == remote {
            return local.clone();
        }
        let [Some(local_children), Some(remote_children)] =
            [local, remote].map(NamedChildren::from_value)
        else {
            let local_wins = self.local_wins(path, local, remote);
            return if local_wins { local } else { remote }.clone();
        };
        let names = local_children.union_names(&remote_children).into_iter();
        let children: Vec<(&str, Value)> = names
            .map(|name| {
                let path = format!("{path}\n{name}");
                (name, self.merge(&path, local_children.get(name), remote_children.get(name)))
            })
            .collect();
        // The row order has its own timestamp. Put the newer order first.
        let order_path = format!("{path}\n");
        let times = [self.local, self.remote].map(|timestamps| timestamps.newest(&order_path));
        let mut orders = [local_children.order, remote_children.order];
        if (&times[0], &orders[0]) < (&times[1], &orders[1]) {
            orders.reverse();
        }
        NamedChildren::assemble(children.into_iter(), orders)
    }

    /// Returns whether the local value wins, and records a conflict if the writes were concurrent.
    fn local_wins(&mut self, path: &str, local: &Value, remote: &Value) -> bool {
        let [local_timestamp, remote_timestamp] =
            [self.local, self.remote].map(|timestamps| timestamps.newest(path));
        // Break ties by value, so that both tabs choose the same winner.
        let local_wins =
            (&local_timestamp, local.to_string()) > (&remote_timestamp, remote.to_string());
        let (later, earlier, winner) = if local_wins {
            (local_timestamp, remote_timestamp, ConflictWinner::Local)
        } else {
            (remote_timestamp, local_timestamp, ConflictWinner::Remote)
        };
        // The writes are concurrent if the later writer had not seen the earlier write.
        if earlier.time > later.over {
            self.conflict = Some(winner);
        }
        local_wins
    }
}

#[cfg(test)]
mod tests;
