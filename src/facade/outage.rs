//! Estimates the outage of a VM after its host fails.

pub use headroom_analysis::outage::{
    PriorityRecovery, Restarted, Timeline, site_timelines, timelines, worst,
};

#[doc(hidden)]
pub use self::binomial_tail as tail;
#[doc(hidden)]
pub use crate::compat::outage::*;
#[doc(hidden)]
pub use headroom_analysis::outage::{PriorityRecovery as Class, site_timelines as of_sites};

/// Calculates the yearly downtime and availability of a VM.
pub mod availability {
    pub use headroom_analysis::outage::availability::{
        Method, MethodYear, NoEstimate, YEAR, Year, allowed_downtime, availability, chance,
        mean_excess_share, nines, year,
    };

    #[doc(hidden)]
    pub use headroom_analysis::outage::availability::{
        NoEstimate as NoYear, mean_excess_share as share_beyond,
    };
}

/// Derivations of a VM's outage after a host failure, with formulas and inputs.
pub mod explain {
    pub use headroom_analysis::outage::explain::{last_recovery, unplanned};

    #[doc(hidden)]
    pub use headroom_analysis::outage::explain::last_recovery as last;
}

/// Estimates the downtime of a service when a guest, host or site is patched or fails.
pub mod service {
    pub use headroom_analysis::outage::service::{
        Alternative, OPERATOR_RESPONSE, ServiceAnswer, ServiceDowntime, SiteFailureOutcome,
        hang_detection, has_anti_affinity, load_balancer_detection, services,
        single_points_of_failure, spread_nodes,
    };

    #[doc(hidden)]
    pub use headroom_analysis::outage::service::{
        OPERATOR_RESPONSE as CALLED, ServiceDowntime as Times, SiteFailureOutcome as SiteLoss,
        hang_detection as until_restarted, has_anti_affinity as has_rule,
        load_balancer_detection as until_noticed, single_points_of_failure as crowded,
        spread_nodes as parted,
    };
}

/// Discrete-event simulation of a boot storm, in which concurrent boots share storage and cores.
pub mod storm {
    pub use headroom_analysis::outage::storm::{
        Boot, BootResources, BootTimes, NeverStarts, simulate,
    };

    #[doc(hidden)]
    pub use headroom_analysis::outage::storm::{
        BootResources as Shared, BootTimes as Started, simulate as start,
    };
}

/// Calculates the binomial probability that more hosts are down than the cluster tolerates.
pub mod binomial_tail {
    pub use headroom_analysis::outage::binomial_tail::{
        chance, exceedance_probability, mean_excess_share,
    };

    #[doc(hidden)]
    pub use headroom_analysis::outage::binomial_tail::{
        exceedance_probability as chance_beyond, mean_excess_share as share_beyond,
    };
}

/// Simulates when each VM is up again after a host or fault domain fails.
pub mod timeline {
    pub use headroom_analysis::outage::timeline::{
        PriorityRecovery, Restarted, Timeline, site_timelines, timelines, worst,
    };

    #[doc(hidden)]
    pub use crate::compat::outage::timeline::*;
    #[doc(hidden)]
    pub use headroom_analysis::outage::timeline::{
        PriorityRecovery as Class, site_timelines as of_sites,
    };
}
