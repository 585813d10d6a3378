//! Worker requests of the Migration section.

use serde::{Deserialize, Serialize};

use super::{Ask, WorkerCache};
use crate::report::migration::all_vms::{self, ClusterTimes};
use crate::report::migration::calculator::{Calculation, calculate};
use crate::report::migration::inputs::{Errors, Texts};
use crate::report::migration::window::{self, WindowTimes};

/// The calculator's result. It needs no plan.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct EstimateVm(pub Texts);

impl Ask for EstimateVm {
    type Answer = Result<Calculation, Errors>;

    fn answer(self, _: &mut WorkerCache, _: &mut dyn FnMut(Self::Answer)) -> Self::Answer {
        calculate(&self.0)
    }
}

/// The migration times of all VMs. `None` if the plan has errors or no VMs.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct AllVmTimes;

impl Ask for AllVmTimes {
    type Answer = Option<ClusterTimes>;

    fn answer(self, cache: &mut WorkerCache, _: &mut dyn FnMut(Self::Answer)) -> Self::Answer {
        let (plan, known) = cache.settled();
        all_vms::describe(plan, &known.assessment.answers.as_ref()?.migration)
    }
}

/// The rolling update of all hosts. `None` if the plan has errors.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct PatchWindow;

impl Ask for PatchWindow {
    type Answer = Option<WindowTimes>;

    fn answer(self, cache: &mut WorkerCache, _: &mut dyn FnMut(Self::Answer)) -> Self::Answer {
        window::describe(cache.analysis())
    }
}
