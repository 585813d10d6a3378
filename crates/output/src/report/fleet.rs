//! Builds each cluster's row of a fleet comparison, from the same results as its report.

use headroom_analysis::analysis::Analysis;
use headroom_model::model::Plan;
use headroom_model::update::Update;
use headroom_text::report::fleet::FleetCluster;
use serde::{Deserialize, Serialize};

/// The row for a plan.
pub fn row(name: &str, plan: &Plan) -> FleetCluster {
    FleetCluster::new(name, &Analysis::for_plan(plan).with_brief_extras())
}

/// What an update has done to one cluster.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct UpdateLine {
    /// The first field, so that status changes sort first, and then removals.
    rank: u8,
    /// The sentences, without the name of the cluster.
    pub text: String,
}

impl UpdateLine {
    /// Describes the update of `before`. `after` is `None` if the cluster has ceased to exist.
    pub fn new(before: &Plan, after: Option<&Plan>, update: &Update) -> UpdateLine {
        let label = |plan| {
            Analysis::for_plan(plan).overview().map_or("No answer".to_owned(), |overview| {
                overview.assessment().uncounted_summary().label
            })
        };
        let status = match after {
            None => Some("The cluster has ceased to exist.".to_owned()),
            Some(after) if after == before => None,
            Some(after) => {
                let (old, new) = (label(before), label(after));
                (old != new).then(|| format!("The status changed from {old} to {new}."))
            }
        };
        match status {
            Some(status) => {
                UpdateLine { rank: 0, text: format!("{status} {}", update.sentences()) }
            }
            None => {
                UpdateLine { rank: 1 + u8::from(!update.has_removals()), text: update.sentences() }
            }
        }
    }

    /// Describes a cluster that no plan had. `update` has the hosts and VMs that it took over.
    pub fn added(update: Option<&Update>) -> UpdateLine {
        let sentences = update.map(|update| format!(" {}", update.sentences()));
        UpdateLine {
            rank: 2,
            text: format!("The cluster is new.{}", sentences.unwrap_or_default()),
        }
    }
}
