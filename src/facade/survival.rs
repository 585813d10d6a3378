//! Failure analysis: finds how many host failures a placement survives.

pub use headroom_solver::survival::{
    Cause, ClusterHealth, Effort, FailingSet, FailureOutcome, Health, LeftOver, Level,
    PlacementState, QuorumAndStorage, Restart, Restarts, ShedVms, Verdict, VmOutcome, failing_set,
    level, levels, test,
};

#[doc(hidden)]
pub use self::placement_state as situation;
#[doc(hidden)]
pub use headroom_solver::survival::{
    ClusterHealth as Standing, Health as Footing, PlacementState as Situation, PrefixCache,
    QuorumAndStorage as Ground, Sets, VmOutcome as Fate, sizes, survives, test_count,
    test_count as tests,
};

/// Chooses the failure counts to analyze after the quick assessment, and their order.
pub mod deeper {
    pub use headroom_solver::survival::deeper::{count, count_small, next, put};
}

/// Checks whether a cluster keeps quorum when hosts fail, given the hosts that are already down.
pub mod quorum {
    pub use headroom_solver::survival::quorum::{
        Chance, LostVotes, Quorum, Remedy, Tally, Voting, survivors_needed,
    };

    #[doc(hidden)]
    pub use headroom_solver::survival::quorum::{LostVotes as Loss, unit_sizes};
}

/// Packs the VMs of simultaneously failed hosts onto the survivors.
pub mod restart {
    pub use headroom_solver::survival::restart::{
        LeftOver, Restart, Restarts, restarting_batches, test,
    };

    #[doc(hidden)]
    pub use headroom_solver::survival::restart::restarting_batches as restarting_lots;
}

/// A placement before any failure, prepared for testing many failures quickly.
pub mod placement_state {
    pub use headroom_solver::survival::placement_state::{CapacityViews, PlacementState};

    #[doc(hidden)]
    pub use headroom_solver::survival::placement_state::{
        CapacityViews as Places, PlacementState as Situation,
    };
}

/// Checks whether storage stays available when hosts fail, and whether it can rebuild.
pub mod storage {
    pub use headroom_solver::survival::storage::{Pool, Scheme, StorageModel};

    #[doc(hidden)]
    pub use headroom_solver::survival::storage::StorageModel as Data;

    /// Data protection schemes, with their space overhead and the failures that they tolerate.
    pub mod scheme {
        pub use headroom_solver::survival::storage::scheme::{Scheme, is_two_rack_s2d, scheme_of};

        #[doc(hidden)]
        pub use headroom_solver::survival::storage::scheme::is_two_rack_s2d as is_of_two_racks;
    }
}
