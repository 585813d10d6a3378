//! The worker request that calibrates migration settings from logs.

use headroom_model::units::Memory;
use headroom_output::logs;
use headroom_text::report::migration::learned::{Learned, learned};
use serde::{Deserialize, Serialize};

use super::{WorkerCache, WorkerRequest};

/// Learns from a migration log.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Calibrate {
    pub log: String,
    /// The memory of logged VMs that the plan lacks.
    pub sizes: Vec<(String, Memory)>,
}

impl WorkerRequest for Calibrate {
    type Response = Learned;

    fn handle(self, cache: &mut WorkerCache, _: &mut dyn FnMut(Self::Response)) -> Self::Response {
        let mut log = logs::read(&self.log);
        for (vm, memory) in &self.sizes {
            log.set_memory(vm, *memory);
        }
        learned(&cache.plan(), &log)
    }
}
