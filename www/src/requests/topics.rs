//! Worker requests for results that are calculated on demand.

use headroom_model::base::explain::Explanation;
use headroom_model::model::Plan;
use headroom_text::report::advice::{describe, effect};
use headroom_text::report::blocks::TextSection;
use headroom_text::report::explain::for_key;
use serde::{Deserialize, Serialize};

use super::{WorkerCache, WorkerRequest};
use crate::report::topic;

/// Requests the result of a topic by its key. The response is `None` if there is nothing to report.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Topic(pub String);

impl WorkerRequest for Topic {
    type Response = Option<TextSection>;

    fn handle(self, cache: &mut WorkerCache, _: &mut dyn FnMut(Self::Response)) -> Self::Response {
        let analysis = cache.analysis();
        topic::describe_web_topic(analysis, &self.0).or_else(|| describe(analysis, &self.0))
    }
}

/// Requests the derivations for the “How is this calculated?” button with this key.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Explain(pub String);

impl WorkerRequest for Explain {
    type Response = Vec<Explanation>;

    fn handle(self, cache: &mut WorkerCache, _: &mut dyn FnMut(Self::Response)) -> Self::Response {
        for_key(cache.analysis(), &self.0)
    }
}

/// Requests the effect of changed settings on migrations.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub struct MigrationEffect {
    /// The plan with the changed settings.
    pub after: Box<Plan>,
    /// The indices of the VM groups to compare.
    pub groups: Vec<usize>,
}

impl WorkerRequest for MigrationEffect {
    type Response = TextSection;

    fn handle(self, cache: &mut WorkerCache, _: &mut dyn FnMut(TextSection)) -> TextSection {
        effect(&cache.plan(), &self.after, &self.groups)
    }
}
