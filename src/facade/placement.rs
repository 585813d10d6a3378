//! Finds a placement that survives the failure of any k hosts.

pub use headroom_solver::placement::{
    Answer, Headroom, Refutation, all_lots, first_refuted, headroom::headroom, joined, plan,
    refute_all_placements,
};

#[doc(hidden)]
pub use crate::compat::placement::*;
#[doc(hidden)]
pub use headroom_solver::placement::{plan_checked, spare_choices, with_groups_in_place};

/// Bounds the number of additional VMs of one size that fit while any k hosts can fail.
pub mod headroom {
    pub use headroom_solver::placement::headroom::{Headroom, headroom};
}
