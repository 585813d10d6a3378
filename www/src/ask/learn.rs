//! The worker request that calibrates migration settings from logs.

use headroom::format::logs;
use headroom::model::Plan;
use headroom::report::blocks::TextSection;
use headroom::report::migration::learned::learned;
use serde::{Deserialize, Serialize};

use super::{Ask, WorkerCache};

/// The values that a log contains, and the plan with them. There is no plan if it contains none.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Learn(pub String);

impl Ask for Learn {
    type Answer = (TextSection, Option<Plan>);

    fn answer(self, cache: &mut WorkerCache, _: &mut dyn FnMut(Self::Answer)) -> Self::Answer {
        learned(&cache.plan(), &logs::migrations(&self.0))
    }
}
