//! Models of migration time and downtime.

pub use headroom_migration::{
    Detection, Environment, GuestFailover, Obstacle, Outage, Outcome, Point, Quick, START_UP,
    StaysDown, VmInputs, VmTimes, boot, migration_times, range, restart, sweep,
};

#[doc(hidden)]
pub use self::{calibration as learned, convergence as help, ranges as band};
#[doc(hidden)]
pub use crate::compat::migration::*;

/// Ranges of migration times, by sampling, with a one-at-a-time sensitivity analysis.
pub mod ranges {
    pub use headroom_migration::ranges::{
        Case, Downtime, LiveSampler, MigrationRanges, Range, RangeSampler, UncertainInput, drained,
        live, most_influential_input, quick,
    };

    #[doc(hidden)]
    pub use crate::compat::migration::band::*;
    #[doc(hidden)]
    pub use headroom_migration::ranges::{
        Downtime as Away, LiveSampler as Live, MigrationRanges as Band, RangeSampler as Bands,
        UncertainInput as Unsure, most_influential_input as matters_most,
    };
}

/// The evidence on which a live migration estimate rests.
pub mod basis {
    pub use headroom_migration::basis::Basis;
}

/// Models u(T), the amount of distinct memory that a guest dirties in a time T.
pub mod dirtying {
    pub use headroom_migration::dirtying::{Pattern, Writer};
}

/// Models the copy of local disks that precedes the copy of memory.
pub mod disks {
    pub use headroom_migration::disks::{DiskCopy, VmDisks};
}

/// Estimates the migration times of one VM without a cluster, using the functions of `assess`.
pub mod estimate {
    pub use headroom_migration::estimate::{
        Estimate, EstimateRequest, LinkResult, RequiredLink, Scenario, estimate,
    };
    pub use headroom_model::settings::transport::TransportOption;
}

/// Derivations of a VM's migration times: formulas, inputs and sources.
pub mod explain {
    pub use headroom_migration::explain::{live, quick};
}

/// Calculates goodput, the bytes of memory that the migration links transfer per second.
pub mod goodput {
    pub use headroom_migration::goodput::{
        alone, efficiency, efficiency_of, shared, together, uncapped,
    };

    #[doc(hidden)]
    pub use crate::compat::migration::goodput::*;
}

/// Finds the changes that would make a live migration converge, and their thresholds.
pub mod convergence {
    pub use headroom_migration::convergence::{Change, changes};

    #[doc(hidden)]
    pub use crate::compat::migration::help::*;
}

/// Calibrates the migration model from logs of past migrations.
pub mod calibration {
    pub use headroom_migration::calibration::{
        Calibration, LoggedMigration, MigrationLog, find_vm_group, learn, total, with_vm_names,
    };

    #[doc(hidden)]
    pub use headroom_migration::calibration::{
        Calibration as Learned, LoggedMigration as Logged, find_vm_group as group_with,
        with_vm_names as named,
    };
}

/// Finds the measurement that would narrow the range of a live migration's total time most.
pub mod narrowing {
    pub use headroom_migration::narrowing::Narrowing;
}

/// Inputs and results of the pre-copy models of live migration.
pub mod precopy {
    pub use headroom_migration::precopy::{
        FinalCopyEstimate, Limit, MAX_ROUNDS, Migration, Outcome, Remedy, Round, SLOWED_RATE,
        Stall, StallReason, Times, outcome, remedy, rounds,
    };

    #[doc(hidden)]
    pub use headroom_migration::precopy::{FinalCopyEstimate as Rest, MAX_ROUNDS as MOST_ROUNDS};
}

/// Models quick migration, which saves, moves and restores the state of a VM.
pub mod quick {
    pub use headroom_migration::quick::{Obstacle, Quick};

    #[doc(hidden)]
    pub use crate::compat::migration::quick::*;
}

/// Schedules host drains and rolling updates.
pub mod schedule {
    pub use headroom_assess::migration::schedule::{
        HostSchedule, Lane, Limits, MAX_CONCURRENCY, MoveKind, QuickReason, QuorumOrStorageRisk,
        RollingUpdate, Schedule, ServiceOutage, ShutdownReason, Step, StuckDrain, Trial, Wave,
        WaveConcern, WaveObstacle, drain_each, drain_host, explain, plan_rolling_update,
        service_outages, stuck_without_return, survives_one_more, vms_without_destination,
        weakest_moment,
    };

    #[doc(hidden)]
    pub use self::time_ranges as bands;
    #[doc(hidden)]
    pub use crate::compat::migration::schedule::*;
    #[doc(hidden)]
    pub use headroom_assess::migration::schedule::{
        MAX_CONCURRENCY as MAX_AT_ONCE, MAX_CONCURRENCY as MOST_AT_ONCE, MoveKind as Way,
        QuickReason as WhyQuick, QuorumOrStorageRisk as Short, RollingUpdate as PatchNight,
        ShutdownReason as WhyDown, StuckDrain as Stuck, WaveObstacle as Doubt, drain_each_with,
        plan_rolling_update as patch_night, spare_nodes,
        vms_without_destination as no_room_elsewhere,
    };

    /// Ranges of a schedule's times, with a one-at-a-time sensitivity analysis.
    pub mod time_ranges {
        pub use headroom_assess::migration::schedule::time_ranges::{
            ScheduleRanges, drain_times, drains, most_influential_input, update,
        };

        #[doc(hidden)]
        pub use headroom_assess::migration::schedule::time_ranges::{
            ScheduleRanges as Bands, drain_times as emptying,
            most_influential_input as matters_most, update as night,
        };
    }
}

/// The pre-copy stop rules of hypervisors and their managers, for comparing platforms.
pub mod stop_rules {
    pub use headroom_migration::stop_rules::{KNOWN_RULES, KnownRule, RuleOutcome};

    #[doc(hidden)]
    pub use headroom_migration::stop_rules::RuleOutcome as Under;
}
