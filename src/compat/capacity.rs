//! Failover capacity. Now `survival` and `rules`.

pub use self::restart::{LeftOver, Restart, Restarts};
pub use self::situation::{Placement, Situation};
pub use crate::survival::Verdict;

use headroom_solver::cluster::HostIndex;

aliases! {
    Effort = settings::Effort;
    FailingSet = survival::FailingSet;
    Level = survival::Level;
}

forward! {
    fn failing_set(state: &Situation, hosts: Vec<HostIndex>, effort: Effort)
        -> Option<FailingSet> = survival::failing_set;
    fn level(state: &Situation, failures: u32, effort: Effort) -> Level = survival::level;
    fn levels(state: &Situation, effort: Effort) -> Vec<Level> = survival::levels;
    fn test(state: &Situation, failed: &[HostIndex], effort: Effort) -> Restart = survival::test;
}

/// Now `survival::deeper`.
pub mod deeper {
    use super::{Level, Situation};

    forward! {
        fn count_small(state: &Situation, levels: &mut Vec<Level>) = survival::deeper::count_small;
        fn next(state: &Situation, levels: &[Level], from: u32) -> Option<u32> = survival::deeper::next;
        fn put(levels: &mut Vec<Level>, level: Level) = survival::deeper::put;
    }
}

/// Now `survival::restart`.
pub mod restart {
    pub use crate::survival::Restart;

    use headroom_solver::cluster::HostIndex;

    use super::Situation;
    use crate::packing::Lot;

    aliases! {
        LeftOver = survival::LeftOver;
        Restarts = survival::Restarts;
    }

    forward! {
        fn restarting_lots(state: &Situation, failed: &[HostIndex])
            -> Vec<Lot> = survival::restart::restarting_batches;
        fn test(state: &Situation, failed: &[HostIndex], max_steps: u64)
            -> Restart = survival::restart::test;
    }
}

/// Now `rules`.
pub mod rules {
    pub use crate::rules::{Agreement, Figure, Guarantee, RULES, Says, Why};

    use headroom_assess::assess::Answers;
    use headroom_model::model::Plan;
    use headroom_solver::cluster::Cluster;

    aliases! {
        Compared = rules::RuleComparison;
        FigureTable = rules::ValueTable;
        Rule = rules::Rule;
        RuleAnswer = rules::RuleAnswer;
        RuleOptions = rules::RuleOptions;
        Scene<'a> = rules::RuleView;
    }

    forward! {
        fn compare(plan: &Plan, answers: &Answers) -> Vec<Compared> = rules::compare;
        fn compare_with(plan: &Plan, answers: &Answers, options: RuleOptions)
            -> Vec<Compared> = rules::compare_with;
        fn hosts_to_lose(cluster: &Cluster) -> u32 = rules::target_host_failures;
    }
}

/// Now `survival::placement_state`.
pub mod situation {
    pub use crate::cluster::Placement;

    use headroom_solver::cluster::KindIndex;

    use crate::packing::Lot;

    aliases! {
        Places<'a> = survival::placement_state::CapacityViews;
        Situation<'a> = survival::PlacementState;
    }

    forward! { fn into_lots(kinds: Vec<KindIndex>) -> Vec<Lot> = packing::into_batches; }
}
