//! The worker request for the headroom that also passes the restart check.

use headroom::report::predicted;
use serde::{Deserialize, Serialize};

use super::{Ask, WorkerCache};

/// How many more VMs fit in the tested placement while the restart check and the CPU check pass.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct CheckedHeadroom;

/// The result of [`CheckedHeadroom`].
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Checked {
    pub vms: u32,
    /// Why the number is below the headroom by capacity, if it is.
    pub limit: Option<String>,
}

impl Ask for CheckedHeadroom {
    type Answer = Option<Checked>;

    fn answer(self, desk: &mut WorkerCache, _: &mut dyn FnMut(Self::Answer)) -> Self::Answer {
        let analysis = desk.analysis().settled(false);
        let found = analysis.restart_headroom()?;
        Some(Checked {
            vms: found.vms,
            limit: predicted::headroom(analysis.answers()?, found),
        })
    }
}
