//! Worker requests of the Migration section.

use serde::{Deserialize, Serialize};

use super::{WorkerCache, WorkerRequest};
use crate::report::migration::all_vms::{self, ClusterTimes};
use crate::report::migration::calculator::{Calculation, calculate};
use crate::report::migration::inputs::{InputErrors, InputTexts};
use crate::report::migration::window::{self, WindowTimes};

/// Requests the migration calculator's result for its input texts.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct EstimateVm {
    pub texts: InputTexts,
    /// Whether the plan and its slowest VM supply what the texts do not specify.
    pub is_in_cluster: bool,
}

impl WorkerRequest for EstimateVm {
    type Response = Result<Calculation, InputErrors>;

    fn handle(self, cache: &mut WorkerCache, _: &mut dyn FnMut(Self::Response)) -> Self::Response {
        if !self.is_in_cluster {
            return calculate(&self.texts, None);
        }
        let analysis = cache.analysis();
        calculate(
            &self.texts,
            analysis
                .overview()
                .map(|overview| (analysis.plan(), &overview.assessment().migration[..])),
        )
    }
}

/// Requests the migration times of all VMs. The response is `None` if the plan has errors or no
/// VMs.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct AllVmTimes;

impl WorkerRequest for AllVmTimes {
    type Response = Option<ClusterTimes>;

    fn handle(self, cache: &mut WorkerCache, _: &mut dyn FnMut(Self::Response)) -> Self::Response {
        let analysis = cache.analysis();
        all_vms::describe(analysis.plan(), &analysis.overview()?.assessment().migration)
    }
}

/// Requests the times of a rolling update of all hosts. The response is `None` if the plan has
/// errors.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct PatchWindow;

impl WorkerRequest for PatchWindow {
    type Response = Option<WindowTimes>;

    fn handle(self, cache: &mut WorkerCache, _: &mut dyn FnMut(Self::Response)) -> Self::Response {
        window::describe(cache.analysis())
    }
}
