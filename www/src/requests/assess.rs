//! The worker request for the verdict.

use serde::{Deserialize, Serialize};

use super::{WorkerCache, WorkerRequest};
use crate::report::Report;

/// Requests the verdict and the other immediate results.
#[derive(Debug, Clone, Copy, Serialize, Deserialize)]
pub struct Assess;

impl WorkerRequest for Assess {
    type Response = Report;

    fn handle(self, cache: &mut WorkerCache, _: &mut dyn FnMut(Report)) -> Report {
        let (plan, results) = cache.results();
        Report::new(plan, results)
    }
}
