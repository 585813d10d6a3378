//! The status of a result.

use serde::{Deserialize, Serialize};

/// The status of a result, shown as a word, an icon and a color.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum Status {
    /// The target is met, with spare capacity.
    Ok,
    /// The target is met, but nothing more fits or a soft rule is broken.
    Tight,
    /// The target is not met.
    Broken,
    /// It is not proved whether the target is met.
    Unknown,
}

impl Status {
    /// The label shown next to the icon.
    pub fn label(self) -> &'static str {
        match self {
            Status::Ok => "Safe",
            Status::Tight => "Tight",
            Status::Broken => "Not safe",
            Status::Unknown => "Unconfirmed",
        }
    }

    /// The SVG path of the symbol in the round 16 × 16 icon.
    pub fn icon_path(self) -> &'static str {
        match self {
            Status::Ok => "M4 8.5l3 3 5-6",
            Status::Tight => "M8 4v5M8 11.2v.6",
            Status::Broken => "M5 5l6 6M11 5l-6 6",
            Status::Unknown => "M6 6.2a2 2 0 1 1 2.6 1.9c-.5.2-.6.5-.6 1.1M8 11.6v.4",
        }
    }

    /// The name used in style sheets: `ok`, `tight`, `broken` or `unknown`.
    pub fn key(self) -> &'static str {
        match self {
            Status::Ok => "ok",
            Status::Tight => "tight",
            Status::Broken => "broken",
            Status::Unknown => "unknown",
        }
    }
}
