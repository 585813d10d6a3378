//! Keeps the meaning of the fields of Kubernetes objects when they become cells.

use std::borrow::Cow;

use serde_json::Value;

use crate::values::kubernetes;

/// The cell for a label without a value, which still counts. No label can have this value.
pub(crate) const EMPTY_LABEL: &str = "\"\"";

/// A path within an object, or within the template of a VM.
fn in_template(path: &str) -> &str {
    path.strip_prefix("spec.template.").unwrap_or(path)
}

/// Whether a field is too deeply nested for columns, and becomes one cell of JSON.
pub(crate) fn is_json(path: &str) -> bool {
    matches!(
        in_template(path),
        "metadata.ownerReferences"
            | "spec.affinity"
            | "spec.containers"
            | "spec.domain.cpu.features"
            | "spec.taints"
            | "spec.tolerations"
            | "spec.topologySpreadConstraints"
    )
}

/// The cell for such a field, unless it is empty. Of containers, it keeps only the requests.
pub(crate) fn json(path: &str, mut value: Value) -> Option<String> {
    if path.ends_with("containers") {
        for container in value.as_array_mut()? {
            *container = container.pointer_mut("/resources/requests").map(Value::take).into();
        }
    }
    (!value.is_null() && value != Value::Array(Vec::new())).then(|| value.to_string())
}

/// The cell for a scalar field. A quantity becomes a whole number, because the cells of other
/// tables have other suffixes.
pub(crate) fn scalar<'a>(path: &str, text: &'a str) -> Cow<'a, str> {
    let path = in_template(path);
    let is_quantity = matches!(
        path,
        "spec.domain.memory.guest"
            | "spec.domain.resources.requests.memory"
            | "spec.domain.resources.limits.memory"
            | "spec.memory.guest"
            | "status.capacity.memory"
            | "status.capacity.cpu"
    );
    let is_label =
        || path.starts_with("metadata.labels.") || path.starts_with("spec.nodeSelector.");
    match is_quantity.then(|| kubernetes::whole(text)).flatten() {
        Some(number) => number.to_string().into(),
        None if text.is_empty() && is_label() => EMPTY_LABEL.into(),
        None => text.into(),
    }
}
