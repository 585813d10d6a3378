//! The choice between full and short host names in text.

use serde::{Deserialize, Deserializer, Serialize, Serializer};

/// The style of host names in sentences, tables and charts.
///
/// It is not part of a plan's content, so it is neither serialized nor compared.
#[derive(Debug, Clone, Copy, Default)]
pub enum HostLabels {
    /// The name in the plan.
    #[default]
    Full,
    /// The name without the shared domain.
    Short,
}

impl PartialEq for HostLabels {
    fn eq(&self, _: &HostLabels) -> bool {
        true
    }
}

impl Serialize for HostLabels {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.serialize_none()
    }
}

impl<'de> Deserialize<'de> for HostLabels {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        Option::<()>::deserialize(deserializer).map(|_| HostLabels::Full)
    }
}
