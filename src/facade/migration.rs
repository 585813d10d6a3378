//! Models of migration time and downtime.

pub use headroom_assess::migration::{
    Detection, Environment, GuestFailover, Obstacle, Outage, Outcome, Point, Quick, START_UP,
    StaysDown, VmInputs, VmTimes, boot, migration_times, range, restart, sweep,
};

#[doc(hidden)]
pub use crate::compat::migration::*;

/// Ranges of migration times, by sampling, with a one-at-a-time sensitivity analysis.
pub mod band {
    pub use headroom_assess::migration::band::{
        Away, Band, Bands, Case, Live, Range, Unsure, drained, live, matters_most, quick,
    };

    #[doc(hidden)]
    pub use crate::compat::migration::band::*;
}

/// The evidence on which a live migration estimate rests.
pub mod basis {
    pub use headroom_assess::migration::basis::Basis;
}

/// Models u(T), the amount of distinct memory that a guest dirties in a time T.
pub mod dirtying {
    pub use headroom_assess::migration::dirtying::{Pattern, Writer};
}

/// Models the copy of local disks that precedes the copy of memory.
pub mod disks {
    pub use headroom_assess::migration::disks::{DiskCopy, VmDisks};
}

/// Estimates the migration times of one VM without a cluster, using the functions of `assess`.
pub mod estimate {
    pub use headroom_assess::migration::estimate::{
        Estimate, EstimateRequest, LinkResult, RequiredLink, Scenario, estimate,
    };
}

/// Derivations of a VM's migration times: formulas, inputs and sources.
pub mod explain {
    pub use headroom_assess::migration::explain::{live, quick};
}

/// Calculates goodput, the bytes of memory that the migration links transfer per second.
pub mod goodput {
    pub use headroom_assess::migration::goodput::{
        alone, efficiency, efficiency_of, shared, together, uncapped,
    };

    #[doc(hidden)]
    pub use crate::compat::migration::goodput::*;
}

/// Finds the changes that would make a live migration converge, and their thresholds.
pub mod help {
    pub use headroom_assess::migration::help::{Change, changes};

    #[doc(hidden)]
    pub use crate::compat::migration::help::*;
}

/// Calibrates the migration model from logs of past migrations.
pub mod learned {
    pub use headroom_assess::migration::learned::{
        Learned, Logged, group_with, learn, named, total,
    };
}

/// Finds the measurement that would narrow the range of a live migration's total time most.
pub mod narrowing {
    pub use headroom_assess::migration::narrowing::Narrowing;
}

/// Inputs and results of the pre-copy models of live migration.
pub mod precopy {
    pub use headroom_assess::migration::precopy::{
        Limit, MAX_ROUNDS, Migration, Outcome, Remedy, Rest, Round, SLOWED_RATE, Stall,
        StallReason, Times, outcome, remedy, rounds,
    };

    #[doc(hidden)]
    pub use headroom_assess::migration::precopy::MAX_ROUNDS as MOST_ROUNDS;
}

/// Models quick migration, which saves, moves and restores the state of a VM.
pub mod quick {
    pub use headroom_assess::migration::quick::{Obstacle, Quick};

    #[doc(hidden)]
    pub use crate::compat::migration::quick::*;
}

/// Schedules host drains and rolling updates.
pub mod schedule {
    pub use headroom_assess::migration::schedule::{
        Doubt, HostSchedule, Lane, Limits, MAX_AT_ONCE, PatchNight, Schedule, ServiceOutage, Short,
        Step, Stuck, Trial, Wave, WaveConcern, Way, WhyDown, WhyQuick, drain_each, drain_host,
        explain, no_room_elsewhere, patch_night, service_outages, stuck_without_return,
        survives_one_more, weakest_moment,
    };

    #[doc(hidden)]
    pub use crate::compat::migration::schedule::*;
    #[doc(hidden)]
    pub use headroom_assess::migration::schedule::{
        MAX_AT_ONCE as MOST_AT_ONCE, drain_each_with, spare_nodes,
    };

    /// Ranges of a schedule's times, with a one-at-a-time sensitivity analysis.
    pub mod bands {
        pub use headroom_assess::migration::schedule::bands::{
            Bands, drains, emptying, matters_most, night,
        };
    }
}

/// The pre-copy stop rules of hypervisors and their managers, for comparing platforms.
pub mod stop_rules {
    pub use headroom_assess::migration::stop_rules::{KNOWN_RULES, KnownRule, Under};
}
