//! Capacity planning: purchases, moves, growth and costs.

pub use headroom_analysis::advice::{
    Bracket, BracketEnd, CostComparison, Frontier, Growth, Mix, Purchases, RecommendedActions,
    SmallestHost, Trial, compare_costs, frontier::frontier, growth::growth, growth_alternatives,
    hosts_to_buy, is_new, purchases, recommend_actions,
};

#[doc(hidden)]
pub use self::{bracket as enclose, fixes as next, power_off as off, spare_value as worth};
#[doc(hidden)]
pub use crate::compat::advice::*;
#[doc(hidden)]
pub use headroom_analysis::advice::{
    Bracket as Enclosed, BracketEnd as At, CostComparison as Worth, RecommendedActions as Next,
    Trial as Tried, compare_costs as worth, growth_alternatives as growth_otherwise,
    recommend_actions as next,
};

/// Greedy load balancing, which moves VMs from hosts above a load threshold to the emptiest
/// permitted host, with as few moves as it can.
pub mod balance {
    pub use headroom_analysis::advice::balance::{Balance, LEVELS, Level, balance};
}

/// Builds modified plans with more hosts, more VMs or another placement.
pub mod change {
    pub use headroom_analysis::advice::change::{
        host_names_by_group, is_new, placed, sites_of_new, tolerating, with_hosts, with_hosts_in,
        with_vms, without_hosts,
    };

    #[doc(hidden)]
    pub use crate::compat::advice::change::*;
    #[doc(hidden)]
    pub use headroom_analysis::advice::change::{
        host_names_by_group as places, without_hosts as vms_alone,
    };
}

/// Brackets the threshold of a monotone test by doubling and bisection.
pub mod bracket {
    pub use headroom_analysis::advice::bracket::{Bracket, BracketEnd};

    #[doc(hidden)]
    pub use headroom_analysis::advice::bracket::{Bracket as Enclosed, BracketEnd as At};
}

/// Computes the Pareto frontier of additional VMs of two sizes.
pub mod frontier {
    pub use headroom_analysis::advice::frontier::{Frontier, Point, frontier};
}

/// Finds the month in which a growing cluster is full, by bisection.
pub mod growth {
    pub use headroom_analysis::advice::growth::{
        Growth, GrowthAlternatives, MAX_MONTHS, added_vms, grown, growth, growth_alternatives,
    };

    #[doc(hidden)]
    pub use headroom_analysis::advice::growth::{
        GrowthAlternatives as Otherwise, MAX_MONTHS as MOST_MONTHS, added_vms as further_vms,
        growth_alternatives as growth_otherwise,
    };
}

/// The number of VMs that can be added with no other change, while every check still passes.
pub mod headroom {
    pub use headroom_analysis::advice::headroom::VerifiedHeadroom;
}

/// Finds how many hosts of each class must be bought to tolerate k failures, by bisection.
pub mod hosts {
    pub use headroom_analysis::advice::hosts::{
        ClassPurchase, Purchases, hosts_needed, hosts_to_buy, purchases,
    };
}

/// Judges a proposed plan by the checks of the verdict.
pub mod judge {
    pub use headroom_analysis::advice::judge::{Outcome, worsened};
}

/// Finds the fewest moves that make a cluster survive its failures, and their order.
pub mod moves {
    pub use headroom_analysis::advice::moves::{
        Advice, Move, MoveMethod, MoveTime, Moves, Proof, fewest_moves, move_times, moves_towards,
    };

    #[doc(hidden)]
    pub use crate::compat::advice::moves::*;
    #[doc(hidden)]
    pub use headroom_analysis::advice::moves::{time_between_hosts, time_between_hosts as between};
}

/// Recommended actions, each verified by assessing the plan that it leads to.
pub mod fixes {
    pub use headroom_analysis::advice::fixes::{
        Action, Deficiency, Fix, HostPurchase, PlacementChange, PlanEvaluation, RecommendedActions,
        SettingChange, Step, recommend_actions, recommend_with_progress,
    };

    #[doc(hidden)]
    pub use self::{evaluation as outlook, setting_change as mend};
    #[doc(hidden)]
    pub use headroom_analysis::advice::fixes::{
        Deficiency as Lack, HostPurchase as Bought, PlacementChange as Moved,
        PlanEvaluation as Outlook, RecommendedActions as Next, SettingChange as Mend,
        recommend_actions as next, recommend_with_progress as next_while_found,
    };

    /// Setting changes that fix problems found in the plan itself.
    pub mod setting_change {
        pub use headroom_analysis::advice::fixes::setting_change::SettingChange;

        #[doc(hidden)]
        pub use headroom_analysis::advice::fixes::setting_change::SettingChange as Mend;
    }

    /// The assessment of a candidate plan, and the comparison of two.
    pub mod evaluation {
        pub use headroom_analysis::advice::fixes::evaluation::{Deficiency, PlanEvaluation};

        #[doc(hidden)]
        pub use headroom_analysis::advice::fixes::evaluation::{
            Deficiency as Lack, PlanEvaluation as Outlook,
        };
    }

    /// The steps that an action can contain, and their relative cost.
    pub mod step {
        pub use headroom_analysis::advice::fixes::step::{
            Cost, HostPurchase, PlacementChange, Step,
        };

        #[doc(hidden)]
        pub use headroom_analysis::advice::fixes::step::{
            HostPurchase as Bought, PlacementChange as Moved,
        };
    }
}

/// Finds how many hosts can be powered off overnight, by bisection over a fixed shutdown order.
pub mod power_off {
    pub use headroom_analysis::advice::power_off::{PowerOffAdvice, hosts_to_power_off};

    #[doc(hidden)]
    pub use headroom_analysis::advice::power_off::{
        Obstacle, PowerOffAdvice as Off, hosts_to_power_off as off,
    };
}

/// Finds the least memory that a single additional host needs, by bisection in fixed steps.
pub mod smallest {
    pub use headroom_analysis::advice::smallest::{STEP, SmallestHost};

    #[doc(hidden)]
    pub use crate::compat::advice::smallest::*;
    #[doc(hidden)]
    pub use headroom_analysis::advice::smallest::smallest_host_like;
}

/// Rates each host as the location of a new VM, by assessing the plan with the VM on it.
pub mod start {
    pub use headroom_analysis::advice::start::{HostRating, HostRatings, MAX_STARS, rate_hosts};

    #[doc(hidden)]
    pub use headroom_analysis::advice::start::{
        HostRating as Start, HostRatings as Starts, MAX_STARS as MOST_STARS, rate_hosts as starts,
    };
}

/// Compares the yearly cost of tolerating no, one and two host failures.
pub mod spare_value {
    pub use headroom_analysis::advice::spare_value::{
        Amount, Amounts, CostComparison, Edition, Level, Windows, cluster_cost, compare_costs,
        hypervisor_cores, protection, simulates_all_failures, windows, windows_cores,
    };

    #[doc(hidden)]
    pub use headroom_analysis::advice::spare_value::{
        CostComparison as Worth, cluster_cost as of_all_hosts, compare_costs as worth,
        simulates_all_failures as plays_all,
    };
}
