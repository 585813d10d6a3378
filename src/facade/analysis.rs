//! `Analysis`, the entry point for all analyses of a plan.

pub use headroom_analysis::analysis::{
    Analysis, FullestDrain, Maintenance, PlacementChoice, PlacementChoices, Scope, WindowFit,
    other_failure_tolerance,
};

#[doc(hidden)]
pub use headroom_analysis::analysis::other_failure_tolerance as other_may_fail;
