//! Capacity planning: purchases, moves, growth and costs.

pub use headroom_analysis::advice::{
    At, Enclosed, Frontier, Growth, Mix, Next, Purchases, SmallestHost, Tried, Worth,
    frontier::frontier, growth::growth, growth_otherwise, hosts_to_buy, is_new, next::next,
    purchases, worth::worth,
};

#[doc(hidden)]
pub use crate::compat::advice::*;

/// Greedy load balancing: moves VMs from the fullest host to the emptiest permitted one, using as
/// few moves as bring it below a threshold.
pub mod balance {
    pub use headroom_analysis::advice::balance::{Balance, LEVELS, Level, balance};
}

/// Builds modified plans with more hosts, more VMs or another placement.
pub mod change {
    pub use headroom_analysis::advice::change::{
        is_new, placed, places, sites_of_new, tolerating, vms_alone, with_hosts, with_hosts_in,
        with_vms,
    };

    #[doc(hidden)]
    pub use crate::compat::advice::change::*;
}

/// Bounds the threshold of a monotone test by doubling and bisection.
pub mod enclose {
    pub use headroom_analysis::advice::enclose::{At, Enclosed};
}

/// Computes the Pareto frontier of additional VMs of two sizes.
pub mod frontier {
    pub use headroom_analysis::advice::frontier::{Frontier, Point, frontier};
}

/// Finds the month in which a growing cluster is full, by bisection.
pub mod growth {
    pub use headroom_analysis::advice::growth::{
        Growth, MAX_MONTHS, Otherwise, further_vms, grown, growth, growth_otherwise,
    };

    #[doc(hidden)]
    pub use headroom_analysis::advice::growth::MAX_MONTHS as MOST_MONTHS;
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
    pub use headroom_analysis::advice::moves::between;
}

/// Recommended actions, each verified by assessing the plan that it leads to.
pub mod next {
    pub use headroom_analysis::advice::next::{
        Action, Bought, Fix, Lack, Mend, Moved, Next, Outlook, Step, next, next_while_found,
    };

    /// Setting changes that fix problems found in the plan itself.
    pub mod mend {
        pub use headroom_analysis::advice::next::mend::Mend;
    }

    /// The assessment of a candidate plan, and the comparison of two.
    pub mod outlook {
        pub use headroom_analysis::advice::next::outlook::{Lack, Outlook};
    }

    /// The steps that an action can contain, and their relative cost.
    pub mod step {
        pub use headroom_analysis::advice::next::step::{Bought, Cost, Moved, Step};
    }
}

/// Finds how many hosts can be powered off overnight.
pub mod off {
    pub use headroom_analysis::advice::off::{Off, off};

    #[doc(hidden)]
    pub use headroom_analysis::advice::off::Obstacle;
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
    pub use headroom_analysis::advice::start::{MAX_STARS, Start, Starts, starts};

    #[doc(hidden)]
    pub use headroom_analysis::advice::start::MAX_STARS as MOST_STARS;
}

/// Compares the yearly cost of tolerating no, one and two host failures.
pub mod worth {
    pub use headroom_analysis::advice::worth::{
        Amount, Amounts, Edition, Level, Windows, Worth, hypervisor_cores, of_all_hosts, plays_all,
        protection, windows, windows_cores, worth,
    };
}
