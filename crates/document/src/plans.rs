//! Several plans in one file: everything that a browser has stored, to be kept elsewhere, or the
//! clusters of an inventory, to be compared with a later one.
//!
//! Each plan is the text that was stored, letter by letter: also one that could not be read, which a
//! later version may read.

use serde::{Deserialize, Serialize};

/// What the plans in a file have to do with each other.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum Kind {
    /// A browser had stored them.
    #[serde(rename = "headroom-plans")]
    Stored,
    /// They are the clusters of one inventory.
    #[serde(rename = "headroom-fleet")]
    Fleet,
}

#[derive(Serialize, Deserialize)]
struct Plans {
    format: Kind,
    version: u32,
    plans: Vec<String>,
}

/// The file with these texts.
pub fn encode(kind: Kind, texts: Vec<String>) -> String {
    let plans = Plans {
        format: kind,
        version: 1,
        plans: texts,
    };
    // Texts and a number can always be written.
    serde_json::to_string_pretty(&plans).unwrap_or_default()
}

/// The texts in a file, and what they are; nothing if it is another one.
pub fn decode(text: &str) -> Option<(Kind, Vec<String>)> {
    // Asked about every file: most have an end long before anything is read.
    let is_named = |name: &str| text.contains(name);
    let is_likely = is_named("headroom-plans") || is_named("headroom-fleet");
    let is_object = text.trim_start().starts_with('{');
    let plans: Plans = (is_object && is_likely).then(|| serde_json::from_str(text).ok())??;
    (plans.version == 1).then_some((plans.format, plans.plans))
}

#[cfg(test)]
mod tests {
    use super::{Kind, decode, encode};

    #[test]
    fn texts_come_back_letter_by_letter_and_other_files_are_none() {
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
