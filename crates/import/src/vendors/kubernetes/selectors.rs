//! Evaluates Kubernetes' label selectors and node selector terms.
//!
//! Source: Kubernetes, "Labels and Selectors" and "Assigning Pods to Nodes".

use headroom_model::base::Lookup;
use serde_json::Value;

pub(super) type Labels = Lookup<String, String>;

/// The key of an affinity's hard terms.
pub(super) const REQUIRED: &str = "requiredDuringSchedulingIgnoredDuringExecution";
pub(super) const HOSTNAME: &str = "kubernetes.io/hostname";

/// The elements of an array. Any other value has none.
pub(super) fn items(value: &Value) -> std::slice::Iter<'_, Value> {
    value.as_array().map_or(&[][..], Vec::as_slice).iter()
}

/// The text of a string. Any other value has an empty one.
pub(super) fn text(value: &Value) -> &str {
    value.as_str().unwrap_or_default()
}

/// Whether labels meet the `matchLabels` and `matchExpressions` of a selector.
pub(super) fn matches(selector: &Value, labels: &Labels) -> bool {
    let label = |key: &str| labels.get(key).map(String::as_str);
    let mut pairs = selector["matchLabels"].as_object().into_iter().flatten();
    selector.is_object()
        && pairs.all(|(key, value)| label(key) == Some(text(value)))
        && items(&selector["matchExpressions"])
            .all(|expression| meets(expression, label(text(&expression["key"]))))
}

/// Whether a node matches one of the required terms of a pod's affinity. `None` if there are none.
pub(super) fn matches_node(affinity: &Value, name: &str, labels: &Labels) -> Option<bool> {
    let terms = affinity["nodeAffinity"][REQUIRED].get("nodeSelectorTerms")?;
    Some(items(terms).any(|term| {
        // The name is the only field that can be selected. An empty term matches no node.
        let mut fields = items(&term["matchFields"]);
        fields.len() + items(&term["matchExpressions"]).len() > 0
            && matches(term, labels)
            && fields.all(|field| meets(field, Some(name)))
    }))
}

/// Whether the value of a label, or its absence, meets an expression.
fn meets(expression: &Value, actual: Option<&str>) -> bool {
    let mut values = items(&expression["values"]).map(text);
    let number = |text: Option<&str>| text?.parse::<i64>().ok();
    match text(&expression["operator"]) {
        "In" => values.any(|value| Some(value) == actual),
        "NotIn" => values.all(|value| Some(value) != actual),
        "Exists" => actual.is_some(),
        "DoesNotExist" => actual.is_none(),
        "Gt" => number(actual).zip(number(values.next())).is_some_and(|(own, bound)| own > bound),
        "Lt" => number(actual).zip(number(values.next())).is_some_and(|(own, bound)| own < bound),
        _ => false,
    }
}

/// Names a selector as `app=db&tier=a|b`.
pub(super) fn describe(selector: &Value) -> String {
    let pairs = selector["matchLabels"].as_object().into_iter().flatten();
    let pairs = pairs.map(|(key, value)| format!("{key}={}", text(value)));
    let expressions = items(&selector["matchExpressions"]).map(|expression| {
        let values = Vec::from_iter(items(&expression["values"]).map(text)).join("|");
        match (text(&expression["key"]), text(&expression["operator"])) {
            (key, "In") => format!("{key}={values}"),
            (key, operator) => format!("{key} {operator} {values}").trim_end().to_owned(),
        }
    });
    let parts = Vec::from_iter(pairs.chain(expressions));
    if parts.is_empty() { "all pods".to_owned() } else { parts.join("&") }
}
