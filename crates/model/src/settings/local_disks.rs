//! Defaults for disks that a migration has to copy: their size, write rate and replication interval.

use super::Setting;
use crate::model::platform::Fact;
use crate::model::{Plan, PlatformId, VmGroup, WorkloadProfile};
use crate::units::{ByteRate, DiskSpace};

const UNKNOWN_SIZE: Fact<DiskSpace> =
    Fact::unverified(DiskSpace::from_gigabytes(100), "assumption for a VM without a disk size");

/// The data on a VM's disks. Unused space is not copied.
pub fn disk_data(vm: &VmGroup) -> Setting<DiskSpace> {
    let by_pool = vm.disks.iter().map(|disk| disk.used.unwrap_or(disk.size));
    let entered = by_pool.reduce(DiskSpace::plus).or(vm.disk_used).or(vm.disk);
    Setting::new(entered, UNKNOWN_SIZE)
}

/// The average rate at which a VM writes to its disks.
pub fn disk_write_rate(vm: &VmGroup) -> Setting<ByteRate> {
    let kilobytes = match vm.workload.profile {
        WorkloadProfile::Idle => 50,
        WorkloadProfile::General | WorkloadProfile::Cache => 1_000,
        WorkloadProfile::DatabaseRead => 2_000,
        WorkloadProfile::FileServer => 5_000,
        WorkloadProfile::DatabaseWrite => 20_000,
    };
    let assumed = Fact::unverified(
        ByteRate::from_bytes_per_second(kilobytes * 1_000),
        "assumption for this workload",
    );
    Setting::new(vm.disk_write_rate, assumed)
}

/// The seconds between two updates of a replica. Zero means synchronous replication.
pub fn replication_seconds(plan: &Plan) -> Setting<u32> {
    let default = match plan.platform {
        PlatformId::Proxmox => {
            Fact::unverified(900, "Proxmox VE's default replication schedule, every 15 minutes")
        }
        _ => Fact::unverified(0, "assumption: synchronous replication, as with DRBD"),
    };
    Setting::new(plan.storage.replication_seconds, default)
}
