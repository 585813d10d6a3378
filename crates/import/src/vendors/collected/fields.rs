//! Access to the fields of a tool's records.
//!
//! Tools write numbers as text and flags as numbers, and versions of `govc` differ in the case of keys.

use headroom_model::units::DiskSpace;
use serde_json::Value;

static NULL: Value = Value::Null;

pub(crate) trait Fields {
    /// The field with this key in any case, or null.
    fn field(&self, key: &str) -> &Value;

    /// A trimmed string field, or an empty string.
    fn text(&self, key: &str) -> &str {
        self.field(key).as_str().unwrap_or_default().trim()
    }

    /// A non-negative integer, given as a number or a string.
    fn number(&self, key: &str) -> Option<u64> {
        let value = self.field(key);
        value.as_u64().or_else(|| value.as_str()?.trim().parse().ok())
    }

    /// A positive number of bytes.
    fn disk_space(&self, key: &str) -> Option<DiskSpace> {
        self.number(key).filter(|bytes| *bytes > 0).map(DiskSpace::from_bytes)
    }

    /// A number of CPUs or votes.
    fn count(&self, key: &str) -> Option<u32> {
        self.number(key).and_then(|number| number.try_into().ok())
    }

    fn flag(&self, key: &str) -> Option<bool> {
        let value = self.field(key);
        let from_number = || self.number(key).map(|number| number != 0);
        let from_text = || value.as_str()?.trim().to_ascii_lowercase().parse().ok();
        value.as_bool().or_else(from_number).or_else(from_text)
    }

    /// Whether a flag is present and set.
    fn is_true(&self, key: &str) -> bool {
        self.flag(key) == Some(true)
    }

    /// An array. `govc` and Windows PowerShell may wrap it in an object.
    fn list(&self, key: &str) -> &[Value] {
        let items = match self.field(key) {
            Value::Object(wrapper) => wrapper.values().find_map(Value::as_array),
            value => value.as_array(),
        };
        items.map_or(&[], Vec::as_slice)
    }

    /// The non-empty strings in an array.
    fn texts(&self, key: &str) -> Vec<&str> {
        let texts = self.list(key).iter().filter_map(Value::as_str);
        texts.filter(|text| !text.is_empty()).collect()
    }
}

impl Fields for Value {
    fn field(&self, key: &str) -> &Value {
        let in_any_case = || {
            let mut fields = self.as_object()?.iter();
            Some(fields.find(|(name, _)| name.eq_ignore_ascii_case(key))?.1)
        };
        self.get(key).or_else(in_any_case).unwrap_or(&NULL)
    }
}

/// The items of a list such as `vm:100, vm:101`.
pub(crate) fn split_list(text: &str) -> impl Iterator<Item = &str> {
    text.split([',', ';', ' ']).filter(|item| !item.is_empty())
}

/// The records whose `type` field has this value.
pub(super) fn of_type<'a>(records: &'a [Value], kind: &'a str) -> impl Iterator<Item = &'a Value> {
    records.iter().filter(move |record| record.text("type") == kind)
}

/// The id by which Proxmox VE's HA addresses a row of `/cluster/resources`, such as `vm:100` for `qemu/100`.
pub(crate) fn service_id(resource_id: &str) -> Option<String> {
    match resource_id.split_once('/')? {
        ("qemu", number) => Some(format!("vm:{number}")),
        ("lxc", number) => Some(format!("ct:{number}")),
        _ => None,
    }
}
