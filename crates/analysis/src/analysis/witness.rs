//! Decides whether a cluster needs its witness.

use headroom_assess::assess::checks::CheckState;
use headroom_model::model::{CheckKind, Witness};

use super::Analysis;
use super::overview::Overview;
use crate::advice::fixes::Action;

impl Action {
    /// Whether the cluster after this action would lose quorum or its data without its witness.
    /// Each call assesses that again.
    pub fn needs_witness(&self) -> bool {
        let mut plan = self.then.plan.clone();
        plan.policy.witness = Some(Witness::None);
        let fails = |overview: Overview| {
            let summary = overview.assessment().uncounted_summary();
            [CheckKind::Quorum, CheckKind::Storage]
                .into_iter()
                .any(|check| summary.state(check) == CheckState::Fail)
        };
        Analysis::for_plan(&plan).overview().is_none_or(fails)
    }
}
