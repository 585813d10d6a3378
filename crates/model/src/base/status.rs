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
