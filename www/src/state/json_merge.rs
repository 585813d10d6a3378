//! Recursive three-way merge of plans as JSON. Object fields are matched by key, and array rows by
//! their `name` field. Hosts and VMs get an ID for the merge, so that a renamed row stays one row.
//!
//! Invariant: a value in the target is replaced only if the diff changes it and the target has not
//! set it to something else.

use std::collections::{BTreeMap, BTreeSet};

use headroom_document::document;
use headroom_model::base::sorting::inserted;
use headroom_model::model::Plan;
use serde_json::{Map, Value};

/// The field with the ID of a row. It is not part of a document.
const ROW_ID: &str = "$id";
/// The lists whose rows get IDs.
const ROW_LISTS: [&str; 2] = ["hosts", "vms"];

/// Calls `visit` with the name of the list for each host and VM row.
fn visit_rows(document: &mut Value, visit: &dyn Fn(&str, &mut Map<String, Value>)) {
    for list in ROW_LISTS {
        let rows = document.get_mut(list).and_then(Value::as_array_mut).into_iter().flatten();
        rows.filter_map(Value::as_object_mut).for_each(|row| visit(list, row));
    }
}

/// Gives each host and VM row the ID that `id_of` returns for its list and its name.
pub fn identify_rows(document: &mut Value, id_of: &dyn Fn(&str, &str) -> String) {
    visit_rows(document, &|list, row| {
        let id = id_of(list, row.get("name").and_then(Value::as_str).unwrap_or_default());
        row.insert(ROW_ID.to_owned(), id.into());
    });
}

/// The rows that have another name after an edit: the old name, by the list and the new name.
#[derive(Default)]
pub struct Renames(pub BTreeMap<String, String>);

impl Renames {
    /// Finds the rows whose old name is gone, and that have a new one in the same place.
    pub fn between(before: &Value, after: &Value) -> Renames {
        let mut renames = Renames::default();
        for list in ROW_LISTS {
            let [Some(before), Some(after)] =
                [before, after].map(|plan| NamedChildren::from_value(plan.get(list)?))
            else {
                continue;
            };
            let [old_names, new_names] =
                [&before, &after].map(|rows| rows.order.as_deref().unwrap_or_default());
            for (old, new) in
                old_names.iter().zip(new_names).filter(|_| old_names.len() == new_names.len())
            {
                if after.get(old).is_null() && before.get(new).is_null() {
                    renames.0.insert(format!("{list}\n{new}"), (*old).to_owned());
                }
            }
        }
        renames
    }

    /// The name that a row had before the edit.
    pub fn old_name<'a>(&'a self, list: &str, name: &'a str) -> &'a str {
        self.0.get(&format!("{list}\n{name}")).map_or(name, String::as_str)
    }
}

/// The fields of a JSON object or the rows of a JSON array, indexed by name.
pub struct NamedChildren<'a> {
    by_name: BTreeMap<&'a str, &'a Value>,
    /// The row names in array order, or `None` for an object.
    pub order: Option<Vec<&'a str>>,
}

impl<'a> NamedChildren<'a> {
    /// Returns `None` unless `value` is an object, or an array whose rows all have unique names.
    pub fn from_value(value: &'a Value) -> Option<NamedChildren<'a>> {
        match value {
            Value::Object(fields) => Some(NamedChildren {
                by_name: inserted(fields.iter().map(|(name, value)| (name.as_str(), value))),
                order: None,
            }),
            Value::Array(rows) => {
                let name = |row: &'a Value| row.get(ROW_ID).or(row.get("name"))?.as_str();
                let order = rows.iter().map(name).collect::<Option<Vec<_>>>()?;
                let by_name: BTreeMap<_, _> = inserted(order.iter().copied().zip(rows));
                let order = Some(order);
                (by_name.len() == rows.len()).then_some(NamedChildren { by_name, order })
            }
            _ => None,
        }
    }

    /// The child with this name, or `Null` if there is none.
    pub fn get(&self, name: &str) -> &'a Value {
        self.by_name.get(name).copied().unwrap_or(&Value::Null)
    }

    /// The names that occur in `self` or `other`.
    pub fn union_names(&self, other: &NamedChildren<'a>) -> BTreeSet<&'a str> {
        inserted(self.by_name.keys().chain(other.by_name.keys()).copied())
    }

    /// Builds a value from the non-null children. It is an array if both orders are given, and an
    /// object otherwise. Rows follow the first order, and any remaining rows follow the second.
    pub fn assemble(
        children: impl Iterator<Item = (&'a str, Value)>,
        orders: [Option<Vec<&'a str>>; 2],
    ) -> Value {
        let children = children.filter(|(_, child)| !child.is_null());
        let [Some(first), Some(second)] = orders else {
            return Value::Object(inserted(children.map(|(name, child)| (name.to_owned(), child))));
        };
        let mut rows: BTreeMap<&str, Value> = inserted(children);
        let order = first.iter().chain(&second);
        Value::Array(order.filter_map(|name| rows.remove(name)).collect())
    }
}

/// Applies the changes from `before` to `after` to `target`. Where `target` has a conflicting
/// value, that value is kept. Returns `None` if the result cannot be decoded.
pub fn apply_diff([before, after]: [&Plan; 2], target: &Plan) -> Option<Plan> {
    let [mut before, mut after, mut target] = [before, after, target].map(document::to_value);
    for other in [&mut after, &mut target] {
        let renames = Renames::between(&before, other);
        identify_rows(other, &|list, name| renames.old_name(list, name).to_owned());
    }
    identify_rows(&mut before, &|_, name| name.to_owned());
    decode_merged(apply_json_diff(&before, &after, &target))
}

/// Decodes a merged document as the latest format version, because its fields may be newer than its
/// merged `version` field.
pub fn decode_merged(mut merged: Value) -> Option<Plan> {
    visit_rows(&mut merged, &|_, row| drop(row.remove(ROW_ID)));
    *merged.get_mut("version")? = document::VERSION.into();
    document::from_value(merged).ok()
}

fn apply_json_diff(before: &Value, after: &Value, target: &Value) -> Value {
    if before == after {
        return target.clone();
    }
    if target == before || target.is_null() {
        return after.clone();
    }
    // A document omits empty objects and lists. A missing row, which has a name, is not an empty one.
    let empty = match target {
        Value::Array(_) => Value::Array(Vec::new()),
        Value::Object(fields) if !fields.contains_key("name") => Value::Object(Default::default()),
        _ => Value::Null,
    };
    let values = [before, after, target].map(|value| if value.is_null() { &empty } else { value });
    let [Some(before), Some(after), Some(target_children)] = values.map(NamedChildren::from_value)
    else {
        return target.clone();
    };
    let merge_child = |name| {
        (name, apply_json_diff(before.get(name), after.get(name), target_children.get(name)))
    };
    NamedChildren::assemble(
        target_children.union_names(&after).into_iter().map(merge_child),
        [target_children.order.clone(), after.order.clone()],
    )
}

#[cfg(test)]
mod tests {
    use super::{apply_diff, apply_json_diff};
    use headroom_model::model::{ImportNote, PlacementRule, Plan, PlatformId, Service};
    use serde_json::json;

    #[test]
    fn new_fields_merge_into_a_plan_of_an_older_version() {
        let target = Plan::empty("plan", PlatformId::Proxmox);
        let mut before = target.clone();
        before.services.push(Service::default());
        let mut after = before.clone();
        after.rules.push(PlacementRule::default());
        after.import_notes.push(ImportNote::default());
        let expected = Plan { services: Vec::new(), ..after.clone() };
        assert_eq!(apply_diff([&before, &after], &target), Some(expected));
    }

    #[test]
    fn a_renamed_row_stays_one_row() {
        let before = crate::example::plan();
        let (mut renamed, mut counted) = (before.clone(), before.clone());
        renamed.vms[1].name = "portal01".to_owned();
        counted.vms[1].count += 3;
        let mut expected = renamed.clone();
        expected.vms[1].count += 3;
        assert_eq!(apply_diff([&before, &renamed], &counted).as_ref(), Some(&expected));
        assert_eq!(apply_diff([&before, &counted], &renamed).as_ref(), Some(&expected));
    }

    #[test]
    fn merges_independent_changes_and_keeps_target_on_conflict() {
        let before =
            json!({ "name": "plan", "vms": [{ "name": "a", "vcpus": 1 }, { "name": "b" }] });
        let after = json!({ "name": "new", "vms": [{ "name": "a", "vcpus": 1, "count": 2 }, { "name": "c" }] });
        let target =
            json!({ "name": "own", "vms": [{ "name": "a", "vcpus": 4 }, { "name": "b" }] });
        let expected = json!({ "name": "own", "vms": [{ "name": "a", "vcpus": 4, "count": 2 }, { "name": "c" }] });
        assert_eq!(apply_json_diff(&before, &after, &target), expected);
    }
}
