//! The worker request that calibrates migration settings from logs.

use headroom::format::logs;
use headroom::model::Plan;
use headroom::report::blocks::TextSection;
use headroom::report::migration::learned::learned;
use serde::{Deserialize, Serialize};

use super::{WorkerCache, WorkerRequest};

/// Extracts measurements from a migration log. The response has their summary and the calibrated
/// plan, which is `None` if the log contains no measurements.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Calibrate(pub String);

impl WorkerRequest for Calibrate {
    type Response = (TextSection, Option<Plan>);

    fn handle(self, cache: &mut WorkerCache, _: &mut dyn FnMut(Self::Response)) -> Self::Response {
        learned(&cache.plan(), &logs::migrations(&self.0))
    }
}
