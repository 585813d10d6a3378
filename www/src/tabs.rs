//! Merges edits from several tabs, field by field. The last write wins.
//!
//! Each tab stores a timestamp per field with its plan, so all tabs converge in any order of
//! delivery. Hosts and VMs are matched by name.

use std::collections::BTreeMap;
use std::ops::Bound;
use std::rc::Rc;

use headroom::base::sorting::sort_by;
use headroom::format::document;
use headroom::model::Plan;
use serde::{Deserialize, Serialize};
use serde_json::Value;

use crate::state::parts::{Parts, read_merged};
use crate::versions::{self, Keep, Reason, Shelf, Unkept};

/// When and where something was changed: later ones hold.
#[derive(Debug, Clone, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
struct Change {
    /// In ms since 1970.
    time: u64,
    tab: String,
    /// When that was changed that it took the place of.
    over: u64,
}

/// The newest change below each path: names of fields and rows, each with a line feed before it. What has
/// none of its own was changed with what it is part of.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Changes(BTreeMap<String, Change>);

/// The number of changes that are told apart; older ones count as changes of the whole plan.
const MAX_CHANGES: usize = 1_000;

impl Changes {
    /// The newest change of this, of a part of it, or of what it is part of.
    fn newest(&self, path: &str) -> Change {
        let ends = path.match_indices('\n').map(|(end, _)| end);
        let above = ends.filter_map(|end| self.0.get(&path[..end]));
        let from_here = self
            .0
            .range::<str, _>((Bound::Included(path), Bound::Unbounded));
        let below = from_here.take_while(|(key, _)| key.starts_with(path));
        let below =
            below.filter(|(key, _)| matches!(key.as_bytes().get(path.len()), None | Some(b'\n')));
        let newest = above.chain(below.map(|(_, change)| change)).max();
        newest.cloned().unwrap_or_default()
    }

    /// Notes what this tab has changed in a plan.
    fn note(&mut self, before: &Value, after: &Value, tab: &str, now: u64) {
        let mut changed = Vec::new();
        differences("", before, after, &mut changed);
        for path in changed {
            let over = self.newest(&path).time;
            let change = Change {
                time: now.max(over + 1),
                tab: tab.to_owned(),
                over,
            };
            self.0.insert(path, change);
        }
        self.forget_oldest();
    }

    fn forget_oldest(&mut self) {
        let Some(surplus) = self
            .0
            .len()
            .checked_sub(MAX_CHANGES)
            .filter(|surplus| *surplus > 0)
        else {
            return;
        };
        let mut changes: Vec<&Change> = self.0.values().collect();
        sort_by(&mut changes, Ord::cmp);
        let whole = changes[surplus].clone();
        self.0.retain(|_, change| *change > whole);
        self.add(String::new(), whole);
    }

    fn join(&mut self, others: Changes) {
        for (path, change) in others.0 {
            self.add(path, change);
        }
        self.forget_oldest();
    }

    fn add(&mut self, path: String, change: Change) {
        let newest = self.0.entry(path).or_default();
        if change > *newest {
            *newest = change;
        }
    }
}

/// Paths of the smallest parts that differ.
fn differences(path: &str, before: &Value, after: &Value, changed: &mut Vec<String>) {
    if before == after {
        return;
    }
    match [before, after].map(Parts::of) {
        [Some(before), Some(after)] => {
            for name in before.names(&after) {
                differences(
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

/// What another tab has stored.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Stored {
    /// The plan as a document.
    pub text: String,
    /// What the tab has said about it: see [`crate::versions::WRITER`].
    pub writer: String,
}

/// What becomes of it?
#[derive(Debug, Clone, PartialEq)]
pub enum Heard {
    /// It is known already.
    Nothing,
    /// It cannot be merged, so this tab keeps its own text.
    Another,
    /// This tab goes on with the changes of both.
    Joined(Joined),
}

/// Puts the plan of this tab together with what another one has stored; nothing is put together where it
/// does not show the user's own plan. Of two changes of the same field the earlier one becomes a version.
pub fn hear<S: Shelf>(
    keep: &mut Keep<S>,
    shared: &mut Shared,
    mine: Option<&Plan>,
    theirs: &Stored,
    now: u64,
) -> Result<Heard, Unkept> {
    let text = &theirs.text;
    let changes = versions::changes_in(text, &theirs.writer);
    let mut both = shared.clone();
    let joined = mine.zip(changes);
    let joined = joined.and_then(|(mine, changes)| both.join(mine, text, changes, now));
    let Some(joined) = joined else {
        keep.heard(text, now)?;
        let is_known = keep.is_known(text);
        return Ok(if is_known {
            Heard::Nothing
        } else {
            Heard::Another
        });
    };
    if joined.conflict == Some(Decided::Here) {
        keep.keep(text, Reason::Foreign, now)?;
    }
    keep.join(text);
    *shared = both;
    Ok(Heard::Joined(joined))
}

/// A version of a plan with its changes.
#[derive(Debug, Clone, Default)]
struct Version {
    content: Content,
    changes: Changes,
}

/// A plan as it was opened, or as this tab has stored it: documents of large plans take long to make, and most
/// changes need only a row of them.
#[derive(Debug, Clone)]
enum Content {
    Opened(Value),
    Stored(Box<Plan>),
}

impl Default for Content {
    fn default() -> Content {
        Content::Opened(Value::Null)
    }
}

impl Content {
    /// Both as documents, as far as they differ.
    fn beside(self, mut after: Plan) -> [Value; 2] {
        let mut documents = match self {
            Content::Opened(before) => [before, document::to_value(&after)],
            Content::Stored(mut before) => {
                leave_out_common(&mut before.hosts, &mut after.hosts);
                leave_out_common(&mut before.vms, &mut after.vms);
                [*before, after].map(|plan| document::to_value(&plan))
            }
        };
        // It follows from what the rows say.
        for document in &mut documents {
            document
                .as_object_mut()
                .map(|fields| fields.remove("version"));
        }
        documents
    }
}

/// Leaves out the rows with which both lists begin and end, but for one of each: a list without rows is none.
fn leave_out_common<T: PartialEq>(before: &mut Vec<T>, after: &mut Vec<T>) {
    let is_same = |(one, other): &(&T, &T)| one == other;
    let last = before.iter().rev().zip(after.iter().rev());
    let last = last.take_while(is_same).count();
    for rows in [&mut *before, &mut *after] {
        rows.truncate(rows.len() - last.saturating_sub(1));
    }
    let first = before.iter().zip(after.iter()).take_while(is_same).count();
    for rows in [before, after] {
        rows.drain(..first.saturating_sub(1));
    }
}

/// What this tab knows of the plan that it shares with others.
#[derive(Debug, Clone, Default)]
pub struct Shared {
    tab: String,
    known: Version,
}

/// Who has decided where two tabs had changed the same field, neither knowing of the other?
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Decided {
    /// This tab was the later one.
    Here,
    /// The other one was.
    There,
}

/// The plan of two tabs.
#[derive(Debug, Clone, PartialEq)]
pub struct Joined {
    /// With the changes of both.
    pub plan: Rc<Plan>,
    /// Whether that is what the other tab has stored, so that there is nothing to store.
    pub is_theirs: bool,
    /// Who has decided where both had changed the same field.
    pub conflict: Option<Decided>,
}

impl Shared {
    /// What a tab knows that has opened this document.
    pub fn new(tab: &str, document: &str, changes: Option<&str>) -> Shared {
        Shared {
            tab: tab.to_owned(),
            known: Version {
                content: Content::Opened(serde_json::from_str(document).unwrap_or_default()),
                changes: read_changes(changes),
            },
        }
    }

    /// The state for a plan without a stored document. A cluster starts from its imported plan.
    pub fn from_plan(tab: &str, plan: Option<&Plan>) -> Shared {
        let content = plan.map(|plan| Content::Stored(Box::new(plan.clone())));
        Shared {
            tab: tab.to_owned(),
            known: Version {
                content: content.unwrap_or_default(),
                changes: Changes::default(),
            },
        }
    }

    /// What has to be said of the changes when this plan is stored.
    pub fn note(&mut self, plan: &Plan, now: u64) -> String {
        let Version { content, changes } = &mut self.known;
        let known = std::mem::replace(content, Content::Stored(Box::new(plan.clone())));
        let [before, after] = known.beside(plan.clone());
        changes.note(&before, &after, &self.tab, now);
        serde_json::to_string(changes).unwrap_or_default()
    }

    /// Puts this tab's plan and what another one has stored together. Nothing where that is no plan, or
    /// nobody knows when it was changed.
    pub fn join(&mut self, plan: &Plan, theirs: &str, changes: &str, now: u64) -> Option<Joined> {
        let their_changes = read_changes(Some(changes));
        let theirs: Value = serde_json::from_str(theirs).ok()?;
        if their_changes.0.is_empty() {
            return None;
        }
        self.note(plan, now);
        let mut joining = Joining {
            mine: &self.known.changes,
            theirs: &their_changes,
            conflict: None,
        };
        let document = joining.join("", &document::to_value(plan), &theirs);
        let joined = Joined {
            is_theirs: document == theirs,
            conflict: joining.conflict,
            plan: Rc::new(read_merged(document)?),
        };
        self.known.content = Content::Stored(Box::new(Plan::clone(&joined.plan)));
        self.known.changes.join(their_changes);
        Some(joined)
    }
}

fn read_changes(text: Option<&str>) -> Changes {
    let changes = text.and_then(|text| serde_json::from_str(text).ok());
    changes.unwrap_or_default()
}

struct Joining<'a> {
    mine: &'a Changes,
    theirs: &'a Changes,
    conflict: Option<Decided>,
}

impl Joining<'_> {
    fn join(&mut self, path: &str, mine: &Value, theirs: &Value) -> Value {
        if mine == theirs {
            return mine.clone();
        }
        let [Some(my_parts), Some(their_parts)] = [mine, theirs].map(Parts::of) else {
            let is_mine = self.is_mine(path, mine, theirs);
            return if is_mine { mine } else { theirs }.clone();
        };
        let names = my_parts.names(&their_parts).into_iter();
        let parts: Vec<(&str, Value)> = names
            .map(|name| {
                let path = format!("{path}\n{name}");
                (
                    name,
                    self.join(&path, my_parts.get(name), their_parts.get(name)),
                )
            })
            .collect();
        let path = format!("{path}\n");
        let times = [self.mine, self.theirs].map(|changes| changes.newest(&path));
        let mut orders = [my_parts.order, their_parts.order];
        if (&times[0], &orders[0]) < (&times[1], &orders[1]) {
            orders.reverse();
        }
        Parts::put_together(parts.into_iter(), orders)
    }

    /// Whether this tab's value holds.
    fn is_mine(&mut self, path: &str, mine: &Value, theirs: &Value) -> bool {
        let [my_change, their_change] =
            [self.mine, self.theirs].map(|changes| changes.newest(path));
        // Of two that nobody can tell apart, both tabs have to choose the same.
        let is_mine = (&my_change, mine.to_string()) > (&their_change, theirs.to_string());
        let (later, earlier, decided) = if is_mine {
            (my_change, their_change, Decided::Here)
        } else {
            (their_change, my_change, Decided::There)
        };
        if earlier.time > later.over {
            self.conflict = Some(decided);
        }
        is_mine
    }
}

#[cfg(test)]
mod tests;
