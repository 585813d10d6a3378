//! How does an answer stand: good, tight, bad or open?

use serde::{Deserialize, Serialize};

/// How good a truth is: shown as a word, an icon and a colour together.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum Status {
    /// What is asked for holds, with room to spare.
    Ok,
    /// The promise holds, but nothing may be added, or a soft rule is broken for it.
    Tight,
    /// The promise does not hold.
    Broken,
    /// Neither is proved.
    Unknown,
}

impl Status {
    /// The word beside the icon.
    pub fn word(self) -> &'static str {
        match self {
            Status::Ok => "Safe",
            Status::Tight => "Tight",
            Status::Broken => "Not safe",
            Status::Unknown => "Undecided",
        }
    }

    /// The path that is drawn in its icon, a disc of 16 by 16.
    pub fn icon_path(self) -> &'static str {
        match self {
            Status::Ok => "M4 8.5l3 3 5-6",
            Status::Tight => "M8 4v5M8 11.2v.6",
            Status::Broken => "M5 5l6 6M11 5l-6 6",
            Status::Unknown => "M6 6.2a2 2 0 1 1 2.6 1.9c-.5.2-.6.5-.6 1.1M8 11.6v.4",
        }
    }

    /// The status as a name for styles: `ok`, `tight`, `broken`, `unknown`.
    pub fn key(self) -> &'static str {
        match self {
            Status::Ok => "ok",
            Status::Tight => "tight",
            Status::Broken => "broken",
            Status::Unknown => "unknown",
        }
    }
}
