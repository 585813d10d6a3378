//! Assesses a plan: validation, placement, failure analysis, headroom and checks.

pub use headroom_assess::assess::{
    Answers, Assessment, Basis, FailureOutcome, FailureRank, FailureResult, Failures,
    RankedFailure, Refined, RestartBlocker, RestartHeadroom, RestartLimit, TestedPlacement, assess,
    assess_failures,
};

#[doc(hidden)]
pub use headroom_assess::assess::{
    TestedPlacement as Tested, assess_failures as assess_loss, downtimes_ignoring_capacity,
    downtimes_ignoring_capacity as times_away, tested_placement,
};

/// Finds the placement rules that make a plan unsafe.
pub mod blocking_rules {
    pub use headroom_assess::assess::blocking_rules::{BlockingRules, VmRule};

    #[doc(hidden)]
    pub use headroom_assess::assess::blocking_rules::BlockingRules as Blame;
}

/// The verdict as a list of checks, evaluated for the plan's target and the tested placement.
pub mod checks {
    pub use headroom_assess::assess::checks::{
        Check, CheckState, Findings, MemoryComparison, RestartEffect, Summary, SummaryStatus,
        WITH_PROPOSED,
    };

    #[doc(hidden)]
    pub use headroom_assess::assess::checks::{
        describe_effect, describe_effect as what_goes_wrong, describe_shortfall,
        describe_shortfall as what_is_short,
    };

    /// The `cpu` check: the ratio of vCPUs to physical cores, and the measured load, after the
    /// target failures.
    pub mod cpu {
        pub use headroom_assess::assess::checks::cpu::{MAX_VCPUS_PER_CORE, vcpus_and_cores};
    }

    /// Phrases that the checks share: the target, a failure, and amounts.
    #[doc(hidden)]
    pub mod words {
        pub use headroom_assess::assess::checks::words::{
            MAX_NAMES, any_of, failed_clause, failure_noun, failures_clause, host_names,
            memory_rounded_up, order_suffix, shortfall, vm_name, vm_names, vms_of,
        };

        #[doc(hidden)]
        pub use headroom_assess::assess::checks::words::{
            memory_rounded_up as memory_up, order_suffix as order,
        };
    }
}

/// Repeats the failure analysis with two other ways to count memory.
pub mod variants {
    pub use headroom_assess::assess::variants::{MemoryAccounting, Variant};

    #[doc(hidden)]
    pub use headroom_assess::assess::variants::MemoryAccounting as Count;
}
