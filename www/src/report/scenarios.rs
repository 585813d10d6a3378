//! Lists the failures within a plan's target, the worst first.

use headroom_assess::assess::{Failures, RankedFailure};
use headroom_model::base::Status;
use headroom_solver::cluster::FailureUnit;
use headroom_solver::survival::Sets;
use headroom_text::report::FailureModel;
use headroom_text::report::failure::finding::Finding;
use serde::{Deserialize, Serialize};

use super::host_numbers::host_numbers;

/// One failure with its results.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct FailureScenario {
    /// The 1-based numbers of the failed hosts.
    pub hosts: Vec<u32>,
    /// The names of the failed hosts, fault domains or sites.
    pub names: Vec<String>,
    /// The result with the best possible restarts.
    pub best_case: Finding,
    /// The result that is expected from the platform's scheduler.
    pub scheduler: Finding,
}

impl FailureScenario {
    /// The result that decides whether the cluster recovers.
    pub fn finding(&self) -> &Finding {
        match (self.best_case.tone, self.scheduler.tone) {
            (Status::Ok, _) | (Status::Unknown, Status::Broken) => &self.scheduler,
            _ => &self.best_case,
        }
    }
}

/// The scenarios in which the same number of failure units fail.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
pub struct FailureScenarios {
    /// The size of each failure, such as "2 hosts".
    pub size: String,
    /// Whether these failures exceed the plan's target, which happens if the target is zero.
    pub is_beyond_target: bool,
    /// The number of possible failures, which may exceed the number of listed ones.
    pub total: u64,
    /// The scenarios, worst first.
    pub list: Vec<FailureScenario>,
}

impl FailureScenarios {
    /// Builds a labeled scenario for each failure that the core has ranked.
    pub fn new(failures: &Failures) -> FailureScenarios {
        let (cluster, size) = (failures.cluster(), failures.ranked_size());
        let name = |unit: &FailureUnit| {
            unit.name.clone().or_else(|| Some(cluster.host_label(*unit.hosts.first()?)))
        };
        let scenario = |failure: &RankedFailure| {
            let [best_case, scheduler] = match &failure.result {
                Some(result) => [
                    Finding::for_best_case(failures, &result.best_case),
                    Finding::for_scheduler(cluster, result),
                ],
                None => ["fit", "restart"].map(|verb| Finding::success(cluster, verb)),
            };
            let units = failures.units(&failure.hosts).into_iter();
            FailureScenario {
                hosts: host_numbers(&failure.hosts),
                names: units.filter_map(name).collect(),
                best_case,
                scheduler,
            }
        };
        FailureScenarios {
            size: FailureModel::from_cluster(cluster).counted(size.into()),
            is_beyond_target: size > failures.assessment.target(),
            total: Sets::new(&cluster.failure_units, size as usize).total(),
            list: failures.ranked().iter().map(scenario).collect(),
        }
    }
}
