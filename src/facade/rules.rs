//! The admission control rules of the vendors, evaluated on the plan.

pub use headroom_analysis::rules::{
    Agreement, Compared, Figure, FigureTable, Guarantee, Proof, RULES, Rule, RuleAnswer,
    RuleOptions, RuleView, Says, Why, compare, compare_with, hosts_to_lose, judge, judge_about,
    says_about,
};

#[doc(hidden)]
pub use headroom_analysis::rules::WITHOUT_END;

/// The number of hosts that SCVMM's power optimization may power off.
pub mod power_off {
    pub use headroom_analysis::rules::power_off::{most_off, most_off_on};
}
