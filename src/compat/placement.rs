//! N+k placement, with the bin-packing modules that are now in `packing`.

#[doc(hidden)]
pub use crate::cluster::Planned;
#[doc(hidden)]
pub use crate::packing::{assign, bounds, exact, fitting, portfolio, prices};

/// The former location of the top-level module `packing`.
#[doc(hidden)]
pub mod packing {
    pub use crate::packing::{Need, Order};

    use headroom_solver::cluster::FreeCapacity;
    use headroom_solver::packing::Fit;

    aliases! {
        Lot = packing::Batch;
        Packing = packing::Packing;
        Put = packing::Assignment;
        Ranks = packing::Ranks;
        Weights = packing::Weights;
    }

    /// The heuristic that chooses a host.
    #[deprecated = "use `headroom::packing::Fit`"]
    #[derive(Debug, Clone, Copy, PartialEq, Eq)]
    pub enum Rule {
        BestFit,
        FirstFit,
        WorstFit,
        DotProduct,
    }

    /// Packs VMs greedily.
    #[deprecated = "use `headroom::packing::pack`"]
    pub fn pack(
        free: &mut FreeCapacity,
        weights: &Weights,
        batches: &[Lot],
        need: Need,
        rule: Rule,
    ) -> Packing {
        let fit = match rule {
            Rule::BestFit => Fit::Best,
            Rule::FirstFit => Fit::First,
            Rule::WorstFit => Fit::Worst,
            Rule::DotProduct => Fit::DotProduct,
        };
        headroom_solver::packing::pack(free, weights, batches, need, fit)
    }
}
