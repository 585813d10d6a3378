//! Builds each cluster's row of a fleet comparison, from the same results as its report.

use super::{Effort, Options, assessment};
use crate::assess::Answers;
use crate::assess::checks::CheckState;
use crate::format::import::ClusterOpened;
use crate::model::{CheckKind, Plan};
use crate::report::fleet::FleetCluster;
use crate::settings;
use crate::survival::Verdict;

/// The row for an imported cluster. If the import failed, the row contains the error.
pub fn row_for_cluster(cluster: &ClusterOpened) -> FleetCluster {
    let name = cluster.cluster.display_label();
    match &cluster.opened {
        Ok(opened) => row(&name, &opened.plan),
        Err(problem) => FleetCluster::unanswered(&name, problem.cause.clone()),
    }
}

/// The row for a plan. Fleets are large, so the longer search runs only if the quick one is undecided.
pub fn row(name: &str, plan: &Plan) -> FleetCluster {
    let assess_with = |effort| {
        let options = Options { effort, ..Options::default() };
        let (plan, mut assessment) = assessment(plan, &options);
        if let Some(answers) = &mut assessment.answers {
            answers.refine_levels(settings::Effort::BRIEF);
        }
        let is_undecided = assessment.answers.as_ref().is_some_and(needs_longer_search);
        (FleetCluster::from_assessment(name, &plan, &assessment), is_undecided)
    };
    match assess_with(Effort::Interactive) {
        (_, true) => assess_with(Effort::Thorough).0,
        (row, false) => row,
    }
}

/// Whether a longer search could change the summary of these answers.
#[doc(hidden)]
pub fn needs_longer_search(answers: &Answers) -> bool {
    let restart = answers.summary().check(CheckKind::Restart).cloned();
    answers.is_provisional()
        || answers.capacity_in(&answers.levels).0 == Verdict::Undecided
        || restart
            .is_some_and(|check| check.state == CheckState::Unconfirmed && check.blocks_requirement)
        || (answers.headroom.at_least == 0 && answers.headroom.at_most > 0)
}

// The names in earlier releases.
#[doc(hidden)]
pub use self::row_for_cluster as row_of;
