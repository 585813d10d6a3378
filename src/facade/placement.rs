//! Finds a placement that survives the failure of any k hosts.

pub use headroom_solver::placement::{
    Answer, Headroom, Refutation, all_batches, first_refuted, headroom::headroom, joined, plan,
    refute_all_placements,
};

#[doc(hidden)]
pub use crate::compat::placement::*;
#[doc(hidden)]
pub use headroom_solver::placement::{
    all_batches as all_lots, clusters_preserving_spread,
    clusters_preserving_spread as with_groups_in_place, plan_checked, spare_choices,
};

/// Bounds the number of additional VMs of one size that fit while any k hosts can fail.
pub mod headroom {
    pub use headroom_solver::placement::headroom::{Headroom, headroom};
}
