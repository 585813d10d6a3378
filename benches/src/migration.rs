//! Times 10,000 live migration predictions with each of the two models.

use headroom_bench::operations::{sweep_migration_ranges, sweep_migrations};
use headroom_model::model::PlatformId;

use crate::measure::{milliseconds, timed};
use crate::table::Table;

const PLATFORMS: [PlatformId; 5] = [
    PlatformId::Proxmox,
    PlatformId::KvmPacemaker,
    PlatformId::HyperV2022,
    PlatformId::Vsphere8,
    PlatformId::XenServer8,
];

/// Prints a row for each platform.
pub fn run() {
    let table = Table::new(
        "10,000 live migrations: sizes of VMs, speeds of links, dirty rates",
        &[("platform", 24), ("converge", 10), ("ms", 10), ("with ranges, ms", 16)],
    );
    for platform in PLATFORMS {
        let (converge, time) = timed(|| sweep_migrations(platform));
        table.row(&[
            platform.facts().key.to_owned(),
            converge.to_string(),
            milliseconds(time),
            milliseconds(timed(|| sweep_migration_ranges(platform)).1),
        ]);
    }
}
