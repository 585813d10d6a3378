//! Vector bin packing: shared types and greedy heuristics.

pub use headroom_solver::packing::{
    Assignment, Batch, Fit, Need, Order, Packing, Ranks, Weights, assign, into_lots, pack,
};

#[doc(hidden)]
pub use headroom_solver::packing::{Assignment as Put, Batch as Lot, assign_units, by_kind, take};

/// Counting and sum bounds that prove a packing infeasible, in integers.
pub mod bounds {
    pub use headroom_solver::packing::bounds::{Reason, Shortage, nearest_shortage, refute};
}

/// The step budget that all nested searches of one analysis share.
#[doc(hidden)]
pub mod budget {
    pub use headroom_solver::packing::budget::{
        Usage, limit, remaining, separate, shared, spend, trial, verdict_limit, within,
    };
}

/// Exhaustive depth-first packing search, for small instances.
pub mod exact {
    pub use headroom_solver::packing::exact::{Accept, Found, search, search_for};
}

/// Decides whether batches fit the hosts' free capacity, trying the cheapest methods first.
pub mod fitting {
    pub use headroom_solver::packing::fitting::{Fitted, fit};
}

/// Runs the packing heuristics in a fixed order until one places every unit.
pub mod portfolio {
    pub use headroom_solver::packing::portfolio::Portfolio;
}

/// Infeasibility certificates that a person can check, built from dual values (points per VM).
pub mod prices {
    pub use headroom_solver::packing::prices::{Ground, PriceProof, PricedClass, PricedKind, Row};
}
