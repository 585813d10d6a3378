//! Estimates the outage of a VM after its host fails.

pub use headroom_analysis::outage::{Class, Restarted, Timeline, of_sites, timelines, worst};

#[doc(hidden)]
pub use crate::compat::outage::*;

/// Calculates the yearly downtime and availability of a VM.
pub mod availability {
    pub use headroom_analysis::outage::availability::{
        Method, MethodYear, NoYear, YEAR, Year, allowed_downtime, availability, chance, nines,
        share_beyond, year,
    };
}

/// Derivations of a VM's outage after a host failure, with formulas and inputs.
pub mod explain {
    pub use headroom_analysis::outage::explain::{last, unplanned};
}

/// Estimates the downtime of a service when a guest, host or site is patched or fails.
pub mod service {
    pub use headroom_analysis::outage::service::{
        Alternative, CALLED, ServiceAnswer, SiteLoss, Times, crowded, has_rule, parted, services,
        until_noticed, until_restarted,
    };
}

/// Event simulation of a boot storm, in which concurrent boots share storage and cores.
pub mod storm {
    pub use headroom_analysis::outage::storm::{Boot, NeverStarts, Shared, Started, start};
}

/// Calculates the binomial probability that more hosts are down than the cluster tolerates.
pub mod tail {
    pub use headroom_analysis::outage::tail::{chance, chance_beyond, share_beyond};
}

/// Simulates when each VM is up again after a host or fault domain fails.
pub mod timeline {
    pub use headroom_analysis::outage::timeline::{
        Class, Restarted, Timeline, of_sites, timelines, worst,
    };

    #[doc(hidden)]
    pub use crate::compat::outage::timeline::*;
}
