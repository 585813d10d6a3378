//! An update that waits for the user's decision.

use super::FleetState;
use crate::requests::open::OpenResult;
use crate::requests::update::ClusterUpdate;

/// The key of the view that shows it.
pub const UPDATE_ROUTE: &str = "update";

/// An input, and the plans that it would update.
#[derive(Debug, Clone, PartialEq)]
pub struct PendingUpdate {
    pub source_name: String,
    pub input: UpdateInput,
    pub clusters: Vec<ClusterUpdate>,
}

/// What opens if the user decides that the input is another cluster.
#[derive(Debug, Clone, PartialEq)]
pub enum UpdateInput {
    Plan(Box<OpenResult>),
    Fleet(Box<FleetState>),
    /// The open plan, which came from a link.
    SharedPlan,
}

impl PendingUpdate {
    /// The clusters of the input that update no plan, if there are any.
    pub fn new_clusters(&self) -> Option<FleetState> {
        let UpdateInput::Fleet(fleet) = &self.input else {
            return None;
        };
        let (mut fleet, mut members) = (FleetState { source: None, ..*fleet.clone() }, 0..);
        fleet.entries.retain(|_| {
            members
                .next()
                .is_some_and(|member| self.clusters.iter().all(|cluster| cluster.member != member))
        });
        (!fleet.entries.is_empty()).then_some(fleet)
    }
}
