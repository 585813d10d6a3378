//! The admission control rules of the vendors, evaluated on the plan.

pub use headroom_analysis::rules::{
    Agreement, Discrepancy, Guarantee, Proof, RULES, Rule, RuleAnswer, RuleComparison, RuleOptions,
    RuleVerdict, RuleView, Value, ValueTable, accepts_failures, compare, compare_with, judge,
    judge_acceptance, target_host_failures,
};

#[doc(hidden)]
pub use headroom_analysis::rules::{
    Discrepancy as Why, RuleComparison as Compared, RuleVerdict as Says, UNLIMITED,
    UNLIMITED as WITHOUT_END, Value as Figure, ValueTable as FigureTable,
    accepts_failures as says_about, judge_acceptance as judge_about,
    target_host_failures as hosts_to_lose,
};

/// The number of hosts that SCVMM's power optimization may power off.
pub mod power_off {
    pub use headroom_analysis::rules::power_off::{max_powered_off, max_powered_off_for};

    #[doc(hidden)]
    pub use headroom_analysis::rules::power_off::{
        max_powered_off as most_off, max_powered_off_for as most_off_on,
    };
}
