//! Checks changes to a cluster before they are made.

pub use headroom_analysis::what_if::{Change, Obstacle, Steps, WhatIf, what_if};
pub use headroom_model::edit::Assignment;
