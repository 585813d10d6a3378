//! The worker request for the headroom that also passes the restart check.

use headroom::assess::RestartLimit;
use headroom::assess::checks::cpu::MAX_VCPUS_PER_CORE;
use headroom::scheduler::RestartState;
use serde::{Deserialize, Serialize};

use super::{Ask, WorkerCache};

/// How many more VMs fit in the tested placement while the restart check and the CPU check pass.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct CheckedHeadroom;

/// The result of [`CheckedHeadroom`].
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Checked {
    pub vms: u32,
    /// What was verified, or why nothing was.
    pub explanation: String,
}

impl Ask for CheckedHeadroom {
    type Answer = Option<Checked>;

    fn answer(self, desk: &mut WorkerCache, _: &mut dyn FnMut(Self::Answer)) -> Self::Answer {
        let analysis = desk.analysis().settled(false);
        let found = analysis.restart_headroom()?;
        let explanation = if analysis.answers()?.restart.state != RestartState::Pass {
            "The restart check does not pass even with the existing VMs.".to_owned()
        } else if found.limit == Some(RestartLimit::CpuLoad) {
            "More VMs would exceed the CPU capacity after a failure, at the measured load per vCPU."
                .to_owned()
        } else if found.limit == Some(RestartLimit::Cpu) {
            format!(
                "The scheduler still restarts every VM, but more would exceed {MAX_VCPUS_PER_CORE} vCPUs per core."
            )
        } else {
            "The scheduler still restarts every VM with this many added, and no VM has to move."
                .to_owned()
        };
        Some(Checked {
            vms: found.vms,
            explanation,
        })
    }
}
