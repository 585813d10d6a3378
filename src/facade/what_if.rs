//! Checks changes to a cluster before they are made.

pub use headroom_analysis::what_if::{Assignment, Change, Obstacle, Steps, WhatIf, what_if};
