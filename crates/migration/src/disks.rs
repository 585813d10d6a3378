//! Models the copy of local disks that precedes the copy of memory.
//!
//! The disks contain S bytes, the guest writes w bytes per second to random blocks, and the copy
//! sends B bytes per second. A write matters only if its block is already up to date on the target,
//! so the up-to-date data x grows by dx/dt = B − w·x/S. That applies whether changed blocks are
//! sent again in later passes or mirrored immediately. With P bytes pending at the start,
//!
//! time = S/w · ln(1 + w·P / (S·(B − w)))
//!
//! P is S without a replica. With a replica of age a, P = S·(1 − exp(−w·a/S)). The copy never
//! finishes if w ≥ B. While memory is copied, every write is mirrored over the same link.
//!
//! Invariant: a copy that cannot catch up has no duration, and leaves no goodput for memory, so the
//! migration does not converge either.

use std::time::Duration;

use headroom_model::model::VmGroup;
use headroom_model::settings::local_disks::{disk_data, disk_write_rate};
use headroom_model::units::{ByteRate, DiskSpace, seconds};

use crate::precopy::Migration;

/// The properties of a VM's disks that affect its migration.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct VmDisks {
    /// Whether they exist only on the VM's host.
    pub are_local: bool,
    /// Whether the VM names hosts with a replica.
    pub have_replica: bool,
    /// The data on them. `None` if it is irrelevant or, with a replica, unknown.
    pub data: Option<DiskSpace>,
    /// The guest's write rate.
    pub write_rate: ByteRate,
}

impl VmDisks {
    pub(super) fn new(group: &VmGroup) -> VmDisks {
        let (are_local, have_replica) = (group.has_only_local_disks(), !group.copies_on.is_empty());
        let data = disk_data(group);
        VmDisks {
            are_local,
            have_replica,
            data: (are_local || (have_replica && !data.is_default())).then_some(data.value),
            write_rate: disk_write_rate(group).value,
        }
    }
}

/// The copy of one VM's disks to another host.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct DiskCopy {
    /// The data on the disks, S. `None` if it is so large that no block is written twice.
    pub data: Option<DiskSpace>,
    /// The guest's write rate, w.
    pub write_rate: ByteRate,
    /// The age of the target's replica, if it has one.
    pub replica_age: Option<Duration>,
    /// The goodput of the network, without compression.
    pub network: ByteRate,
    /// The throughput of the slower storage.
    pub storage: ByteRate,
}

impl DiskCopy {
    /// The rate of the copy, B.
    pub fn rate(&self) -> ByteRate {
        self.network.min(self.storage)
    }

    /// The data that the target lacks when the copy starts, P.
    pub fn pending(&self) -> DiskSpace {
        let size = self.size();
        let bytes = self.replica_age.map_or(size, |age| {
            -size * libm::expm1(-bytes_per_second(self.write_rate) * age.as_secs_f64() / size)
        });
        DiskSpace::from_bytes(bytes as u64)
    }

    /// The duration while the guest writes. `None` if the copy cannot catch up.
    pub fn while_running(&self) -> Option<Duration> {
        let (size, write_rate) = (self.size(), bytes_per_second(self.write_rate));
        let net_rate = bytes_per_second(self.rate()) - write_rate;
        if write_rate == 0.0 {
            return self.while_stopped();
        }
        let pending = self.pending().bytes() as f64 / size;
        (net_rate > 0.0)
            .then(|| seconds(size / write_rate * libm::log1p(write_rate * pending / net_rate)))
    }

    /// The duration while the guest is stopped. `None` if the rate is zero.
    pub fn while_stopped(&self) -> Option<Duration> {
        let rate = bytes_per_second(self.rate());
        (rate > 0.0).then(|| seconds(self.pending().bytes() as f64 / rate))
    }

    /// Adds this copy to a memory migration. It extends the setup, and mirrored writes take their
    /// share of the goodput. A copy that cannot catch up leaves no goodput.
    pub fn prepend_to(&self, mut migration: Migration) -> Migration {
        let Some(time) = self.while_running() else {
            return migration.with_goodput(ByteRate::default());
        };
        let memory_share = 1.0 - bytes_per_second(self.write_rate) / bytes_per_second(self.network);
        migration.goodput = ByteRate::from_bytes_per_second(
            (bytes_per_second(migration.goodput) * memory_share) as u64,
        );
        migration.fixed.setup = migration.fixed.setup.saturating_add(time);
        migration
    }

    fn size(&self) -> f64 {
        self.data.map_or(u64::MAX, DiskSpace::bytes).max(1) as f64
    }
}

fn bytes_per_second(rate: ByteRate) -> f64 {
    rate.bytes_per_second() as f64
}
