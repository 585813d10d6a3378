//! Files with several plans: a backup of the browser's storage, or the clusters of an inventory for later
//! comparison.
//!
//! Each plan is kept as its exact stored text, even if it is unreadable, because a later release may be able to read
//! it.

use serde::{Deserialize, Serialize};

/// Where the plans in a file come from.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum Kind {
    /// A browser's storage.
    #[serde(rename = "headroom-plans")]
    Stored,
    /// The clusters of one inventory.
    #[serde(rename = "headroom-fleet")]
    Fleet,
}

#[derive(Serialize, Deserialize)]
struct Plans {
    format: Kind,
    version: u32,
    plans: Vec<String>,
}

/// Writes a file that contains the given plan texts.
pub fn encode(kind: Kind, texts: Vec<String>) -> String {
    let plans = Plans {
        format: kind,
        version: 1,
        plans: texts,
    };
    // Serializing strings and a number cannot fail.
    serde_json::to_string_pretty(&plans).unwrap_or_default()
}

/// The kind of file and its plans, or `None` for any other format.
pub fn decode(text: &str) -> Option<(Kind, Vec<String>)> {
    // This runs on every file, so reject most without parsing.
    let mentions = |name: &str| text.contains(name);
    let mentions_format = mentions("headroom-plans") || mentions("headroom-fleet");
    let is_object = text.trim_start().starts_with('{');
    let plans: Plans =
        (is_object && mentions_format).then(|| serde_json::from_str(text).ok())??;
    (plans.version == 1).then_some((plans.format, plans.plans))
}

#[cfg(test)]
mod tests {
    use super::{Kind, decode, encode};

    #[test]
    fn round_trips_exactly_and_rejects_other_formats() {
        let texts = vec![
            "{\"name\":\"Größe\"}".to_owned(),
            "damaged \u{1}".to_owned(),
        ];
        for kind in [Kind::Stored, Kind::Fleet] {
            for texts in [texts.clone(), Vec::new()] {
                assert_eq!(decode(&encode(kind, texts.clone())), Some((kind, texts)));
            }
        }
        for other in [
            "",
            "{}",
            "{\"format\":\"headroom-plan\",\"version\":1}",
            "headroom-plans",
        ] {
            assert_eq!(decode(other), None, "{other}");
        }
    }
}
