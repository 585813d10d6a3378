//! Flattens API responses that list hosts and VMs in a structure of their own.
//!
//! Proxmox Datacenter Manager nests the resources of each cluster under its name. Prism Central
//! (`/groups`) lists name-value pairs for each VM.

use serde_json::{Map, Value, json};

/// Rewrites a response as JSON with one flat array of rows. Returns `None` for any other text.
pub(crate) fn flatten(text: &str) -> Option<String> {
    const MARKERS: [&str; 2] = ["\"remote\"", "\"entity_results\""];
    let is_candidate =
        text.starts_with(['{', '[']) && MARKERS.iter().any(|marker| text.contains(marker));
    if !is_candidate {
        return None;
    }
    let tree: Value = serde_json::from_str(text).ok()?;
    let mut rows = proxmox_remote_rows(&tree);
    rows.extend(prism_group_rows(&tree));
    // Keep the total, because the response may be one page of a longer list.
    let total = tree.get("filtered_entity_count");
    (!rows.is_empty()).then(|| json!({ "totalCount": total, "data": rows }).to_string())
}

fn array_items<'v>(value: &'v Value, field: &str) -> impl Iterator<Item = &'v Value> {
    let array = value.get(field).and_then(Value::as_array);
    array.into_iter().flatten()
}

/// Reads `[{"remote": "north", "resources": [{…}]}]`, and adds the remote's name to each resource.
fn proxmox_remote_rows(tree: &Value) -> Vec<Value> {
    let remotes = tree.as_array().or_else(|| tree.get("data")?.as_array());
    let rows = remotes.into_iter().flatten().flat_map(|remote| {
        let name = remote.get("remote");
        let rows = array_items(remote, "resources").filter_map(Value::as_object);
        rows.filter_map(move |row| {
            let mut row = row.clone();
            row.insert("remote".to_owned(), name?.clone());
            Some(Value::Object(row))
        })
    });
    rows.collect()
}

fn prism_group_rows(tree: &Value) -> Vec<Value> {
    let entities =
        array_items(tree, "group_results").flat_map(|group| array_items(group, "entity_results"));
    let rows = entities.map(|entity| {
        let fields = array_items(entity, "data").filter_map(|field| {
            // A field looks like `{"name": "vm_name", "values": [{"values": ["web"]}]}`.
            let value = field.pointer("/values/0/values/0")?;
            Some((field.get("name")?.as_str()?.to_owned(), value.clone()))
        });
        let id = entity.get("entity_id").cloned();
        let id = id.map(|id| ("entity_id".to_owned(), id));
        Value::Object(fields.chain(id).collect::<Map<String, Value>>())
    });
    rows.collect()
}
