//! `Analysis`: the one place that runs analyses of a plan.

pub use headroom_analysis::analysis::{
    Analysis, FullestDrain, Maintenance, PlacementChoice, PlacementChoices, Scope, WindowFit,
    other_may_fail,
};
