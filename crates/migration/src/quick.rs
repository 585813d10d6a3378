//! Models quick migration, which saves, moves and restores the state of a VM.
//!
//! downtime = pause + S / write + move + S / read + resume
//!
//! S is the state file: assigned memory on Hyper-V, touched memory elsewhere. Pause, move and
//! resume are known only together (measured with QEMU 7.2: 31 to 61 ms).
//!
//! Invariant: the VM is down for the whole migration, so the time does not depend on the dirty
//! rate.
//!
//! Sources: save-and-restore measurements of QEMU 7.2, which the formula matches to within 0.7% to
//! 1.2%; Microsoft's values for Gigabit storage, from 8 s for 512 MB to 2 min for 8 GB
//! (blogs.vmware.com/vmtn, April 2008).

use std::fmt;
use std::time::Duration;

use headroom_model::settings::EffectiveStorage;
use headroom_model::units::{ByteRate, Memory, seconds};

/// A quick migration.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Quick {
    /// The size of the state file.
    pub state: Memory,
    /// The time to write the state.
    pub write: Duration,
    /// The time to read the state.
    pub read: Duration,
    /// The time to pause, change owner, copy any local disks and resume.
    pub fixed: Duration,
}

/// Why a VM can never be saved and restored on another host.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Obstacle {
    /// The write throughput is zero.
    Write,
    /// The read throughput is zero.
    Read,
    /// The VM can run on no other host.
    Bound,
}

impl Quick {
    /// The quick migration of a VM with this state file.
    pub fn new(
        state: Memory,
        storage: &EffectiveStorage,
        fixed: Duration,
    ) -> Result<Quick, Obstacle> {
        Ok(Quick {
            state,
            write: transfer_time(state, storage.write.value).ok_or(Obstacle::Write)?,
            read: transfer_time(state, storage.read.value).ok_or(Obstacle::Read)?,
            fixed,
        })
    }

    /// The downtime, which is the whole migration.
    pub fn downtime(&self) -> Duration {
        self.transfer().saturating_add(self.fixed)
    }

    /// The time to write and read the state.
    pub fn transfer(&self) -> Duration {
        self.write.saturating_add(self.read)
    }
}

impl fmt::Display for Obstacle {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Obstacle::Write => "The storage's write throughput is 0. Enter its actual throughput.",
            Obstacle::Read => "The storage's read throughput is 0. Enter its actual throughput.",
            Obstacle::Bound => "The VM cannot run on any other host.",
        })
    }
}

fn transfer_time(state: Memory, rate: ByteRate) -> Option<Duration> {
    match rate.bytes_per_second() {
        0 => None,
        rate => Some(seconds(state.bytes() / rate as f64)),
    }
}
