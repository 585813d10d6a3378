//! Extracts hosts and VMs that are nested in other JSON objects.
//!
//! Scripts often write each cluster with its hosts, and each host with its VMs. The nested arrays
//! become separate tables whose rows name their parent host and cluster.

use serde_json::{Map, Value, json};

use crate::headers::column_header::{ColumnHeader, compact};
use crate::headers::header_row::RowKind;
use crate::layout::captions;

/// The suffix of a column that may contain an array of hosts or VMs.
pub(crate) const ARRAY_MARKER: &str = "[]";

/// Converts JSON Lines to a JSON array. Returns `None` for any other text.
pub(crate) fn join_json_lines(text: &str) -> Option<String> {
    let lines = text.lines().map(str::trim).filter(|line| !line.is_empty());
    let is_object = |line: &str| line.starts_with('{') && line.ends_with('}');
    let are_objects = lines.clone().take(2).count() > 1 && lines.clone().all(is_object);
    are_objects.then(|| format!("[{}]", lines.collect::<Vec<_>>().join(",")))
}

/// Whether a field is a memory size, which suggests that its object is a host or a VM.
pub(crate) fn is_memory_field(field: &str) -> bool {
    let lowercase = field.to_lowercase();
    let is_candidate = ["mem", "ram"].iter().any(|part| lowercase.contains(part));
    is_candidate && ColumnHeader::new(field).matches("memory, assigned memory, maximum memory")
}

/// Rewrites the JSON with all nested hosts and VMs in two top-level arrays. Returns `None` if there
/// are none.
pub(crate) fn hoist_arrays(text: &str) -> Option<String> {
    let mut tree: Value = serde_json::from_str(text).ok()?;
    let mut rows = HoistedRows::default();
    rows.extract(&mut tree, None, &Parents::default());
    let HoistedRows { hosts, vms } = rows;
    let has_rows = !(hosts.is_empty() && vms.is_empty());
    has_rows.then(|| json!({ "hosts": hosts, "vms": vms, "others": tree }).to_string())
}

/// The names of the cluster and the host that contain a row; empty if unknown.
#[derive(Debug, Clone, Default)]
struct Parents {
    cluster: String,
    host: String,
}

#[derive(Debug, Default)]
struct HoistedRows {
    hosts: Vec<Value>,
    vms: Vec<Value>,
}

impl HoistedRows {
    /// Moves all hosts and VMs out of `value`. `value_kind` is set if `value` is itself a host or a
    /// VM.
    fn extract(&mut self, value: &mut Value, value_kind: Option<RowKind>, parents: &Parents) {
        match value {
            Value::Array(items) => {
                let items = items.iter_mut();
                items.for_each(|item| self.extract(item, value_kind, parents));
            }
            Value::Object(fields) => self.extract_from_object(fields, value_kind, parents),
            _ => {}
        }
    }

    fn extract_from_object(
        &mut self,
        fields: &mut Map<String, Value>,
        value_kind: Option<RowKind>,
        parents: &Parents,
    ) {
        let has_memory = fields.keys().any(|key| is_memory_field(key));
        let arrays = fields
            .iter()
            .filter_map(|(key, value)| Some((key.clone(), array_kind(key, value, has_memory)?)));
        let arrays: Vec<(String, RowKind)> = arrays.collect();
        let contains_hosts = arrays.iter().any(|(_, kind)| *kind == RowKind::Hosts);
        // An object such as `{"name": "a", "memory": 256, "vms": […]}` is a host, wherever it appears.
        // Without the memory, it is a cluster.
        let is_host = value_kind == Some(RowKind::Hosts)
            || !arrays.is_empty() && !contains_hosts && has_memory;
        let mut child_parents = parents.clone();
        if let Some(name) = name_of(fields) {
            if is_host { child_parents.host = name } else { child_parents.cluster = name }
        }
        for (key, kind) in &arrays {
            let Some(Value::Array(items)) = fields.remove(key) else {
                continue;
            };
            for mut item in items {
                if let Value::Object(row) = &mut item {
                    child_parents.add_to_row(row, *kind);
                }
                self.extract(&mut item, Some(*kind), &child_parents);
                match kind {
                    RowKind::Hosts => self.hosts.push(item),
                    _ => self.vms.push(item),
                }
            }
        }
        let parents = if arrays.is_empty() { parents } else { &child_parents };
        for value in fields.values_mut() {
            self.extract(value, None, parents);
        }
        // Drop a cluster's scalar fields, so that they do not become a row.
        if !arrays.is_empty() && !is_host {
            fields.retain(|_, value| value.is_array() || value.is_object());
        }
    }
}

impl Parents {
    /// Adds `cluster` and `host` fields to a row that does not have them.
    fn add_to_row(&self, row: &mut Map<String, Value>, kind: RowKind) {
        let host = match kind {
            RowKind::Hosts => "",
            _ => self.host.as_str(),
        };
        for (key, name) in [("cluster", self.cluster.as_str()), ("host", host)] {
            if !name.is_empty() {
                row.entry(key).or_insert_with(|| name.into());
            }
        }
    }
}

/// Whether an array contains hosts or VMs, judged by its name. Within a host, any objects with
/// memory and CPUs are VMs.
fn array_kind(name: &str, value: &Value, is_in_host: bool) -> Option<RowKind> {
    let first = value.as_array()?.first()?.as_object()?;
    let has_cpus = |key: &String| ColumnHeader::new(key).matches("cpu, vcpu, core");
    let are_vms = || first.keys().any(|key| is_memory_field(key)) && first.keys().any(has_cpus);
    captions::parse_row_kind(name).or_else(|| (is_in_host && are_vms()).then_some(RowKind::Vms))
}

/// The name of a host or cluster object.
fn name_of(fields: &Map<String, Value>) -> Option<String> {
    const NAME_KEYS: &str = "name hostname host node fqdn server cluster clustername pool";
    let field = |name: &str| fields.iter().find(|(key, _)| compact(key) == name);
    let value = NAME_KEYS.split(' ').find_map(|name| field(name)?.1.as_str());
    value.map(str::to_owned)
}
