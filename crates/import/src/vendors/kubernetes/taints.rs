//! Matches the taints of nodes against the tolerations of pods.
//!
//! Source: Kubernetes, "Taints and Tolerations" and "Node Shutdowns".

use headroom_model::model::HostState;
use serde_json::{Value, json};

use super::selectors::{items, text};

/// The taint with which a fenced node gives up its pods.
const OUT_OF_SERVICE: &str = "node.kubernetes.io/out-of-service";

/// A taint that keeps pods off a node.
#[derive(Clone)]
pub(in crate::vendors) struct Taint(Value);

impl Taint {
    /// The taints in a node's cell, without those that are only a preference.
    pub(in crate::vendors) fn read_all(cell: &str) -> Vec<Taint> {
        let taints: Value = serde_json::from_str(cell).unwrap_or_default();
        let hard = items(&taints).filter(|taint| taint["effect"] != "PreferNoSchedule");
        hard.cloned().map(Taint).collect()
    }

    pub(in crate::vendors) fn key(&self) -> &str {
        text(&self.0["key"])
    }

    /// The state that it reports. A taint that reserves a node for some pods reports none.
    pub(super) fn state(&self) -> Option<HostState> {
        match self.key() {
            "node.kubernetes.io/unreachable" | "node.kubernetes.io/not-ready" | OUT_OF_SERVICE => {
                Some(HostState::Offline)
            }
            key if key == "kubevirt.io/drain" || key.starts_with("node.kubernetes.io/") => {
                Some(HostState::Maintenance)
            }
            _ => None,
        }
    }

    /// Whether a pod with these tolerations can start on the node, and stay there.
    pub(super) fn is_tolerated(&self, tolerations: &[Value]) -> bool {
        tolerations.iter().any(|toleration| {
            let is_equal = |field| text(&toleration[field]) == text(&self.0[field]);
            let covers = |field| text(&toleration[field]).is_empty() || is_equal(field);
            let expires =
                self.0["effect"] == "NoExecute" && !toleration["tolerationSeconds"].is_null();
            let has_value = match text(&toleration["operator"]) {
                "Exists" => true,
                "" | "Equal" => is_equal("value"),
                _ => false,
            };
            covers("key") && covers("effect") && has_value && !expires
        })
    }

    /// A toleration for its key.
    pub(super) fn toleration(&self) -> Value {
        json!({"key": self.key(), "operator": "Exists"})
    }
}

/// Whether a pod with these tolerations stays on a node that was fenced by a taint.
pub(super) fn outlasts_fencing(tolerations: &[Value]) -> bool {
    Taint(json!({"key": OUT_OF_SERVICE, "value": "nodeshutdown", "effect": "NoExecute"}))
        .is_tolerated(tolerations)
}
