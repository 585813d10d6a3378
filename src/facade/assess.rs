//! Assesses a plan: validation, placement, failure analysis, headroom and checks.

pub use headroom_assess::assess::{
    Answers, Assessment, Basis, FailureOutcome, FailureRank, FailureResult, Failures,
    RankedFailure, Refined, RestartBlocker, RestartHeadroom, RestartLimit, Tested, assess,
    assess_loss,
};

#[doc(hidden)]
pub use headroom_assess::assess::{tested_placement, times_away};

/// Finds the placement rules that make a plan unsafe.
pub mod blocking_rules {
    pub use headroom_assess::assess::blocking_rules::{Blame, VmRule};
}

/// The verdict as a list of checks, evaluated for the plan's target and the tested placement.
pub mod checks {
    pub use headroom_assess::assess::checks::{
        Check, CheckState, Findings, MemoryComparison, RestartEffect, Summary, SummaryStatus,
        WITH_PROPOSED,
    };

    #[doc(hidden)]
    pub use headroom_assess::assess::checks::{what_goes_wrong, what_is_short};

    /// The `cpu` check: the ratio of vCPUs to physical cores, and the measured load, after the
    /// target failures.
    pub mod cpu {
        pub use headroom_assess::assess::checks::cpu::{MAX_VCPUS_PER_CORE, vcpus_and_cores};
    }

    /// Phrases that the checks share: the target, a failure, and amounts.
    #[doc(hidden)]
    pub mod words {
        pub use headroom_assess::assess::checks::words::{
            MAX_NAMES, any_of, failed_clause, failure_noun, failures_clause, host_names, memory_up,
            order, shortfall, vm_name, vm_names, vms_of,
        };
    }
}

/// Repeats the failure analysis with two other ways to count memory.
pub mod variants {
    pub use headroom_assess::assess::variants::{Count, Variant};
}
