//! Vector bin packing: shared types and greedy heuristics (first-, best- and worst-fit decreasing,
//! and dot product).

pub use headroom_solver::packing::{
    Assignment, Batch, Fit, Need, Order, Packing, Ranks, Weights, assign, into_batches, pack,
};

#[doc(hidden)]
pub use headroom_solver::packing::{
    Assignment as Put, Batch as Lot, assign_units, into_batches as into_lots, queues_by_kind,
    queues_by_kind as by_kind, take_units, take_units as take,
};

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
    pub use headroom_solver::packing::exact::{Accept, SearchResult, search, search_for};

    #[doc(hidden)]
    pub use headroom_solver::packing::exact::SearchResult as Found;
}

/// Decides whether batches fit the hosts' free capacity, trying the cheapest methods first.
pub mod fitting {
    pub use headroom_solver::packing::fitting::{FitResult, fit};

    #[doc(hidden)]
    pub use headroom_solver::packing::fitting::FitResult as Fitted;
}

/// Runs the packing heuristics in a fixed order until one places every unit.
pub mod portfolio {
    pub use headroom_solver::packing::portfolio::Portfolio;
}

/// Infeasibility certificates that a person can check, built from dual values (points per VM).
pub mod prices {
    pub use headroom_solver::packing::prices::{
        BoundReason, PriceProof, PricedClass, PricedKind, Row,
    };

    #[doc(hidden)]
    pub use headroom_solver::packing::prices::BoundReason as Ground;
}
