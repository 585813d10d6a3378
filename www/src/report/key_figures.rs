//! The values that reports and previews compare.

use headroom_analysis::analysis::overview::Overview;
use headroom_text::report::migration::rounded_time;
use serde::{Deserialize, Serialize};

/// The key figures that are calculated with the verdict.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct KeyFigures {
    /// The percentage of memory in use after the target failures, if a host remains.
    pub utilization: Option<u64>,
    /// The duration of the slowest live migration.
    pub longest_migration: Option<String>,
}

impl KeyFigures {
    pub(super) fn new(overview: Overview) -> KeyFigures {
        KeyFigures {
            utilization: overview.memory().percent(),
            longest_migration: overview
                .migration()
                .slowest()
                .map(|live| rounded_time(live.total())),
        }
    }
}
