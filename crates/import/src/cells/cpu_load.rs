//! Reads the measured CPU load of hosts and VMs.

use headroom_model::model::{HostGroup, Power, VmGroup};
use headroom_model::units::{Mark, Megahertz, Memory};

use crate::cells::mapped_table::Entry;
use crate::headers::column_header::ColumnHeader;
use crate::host_evidence::CpuLoad;

/// The load of a fully used host, in millionths of its capacity.
const FULL_LOAD: u32 = 1_000_000;

/// Whether a column of a host table contains the CPU load.
pub(crate) fn is_load_column(header: &ColumnHeader) -> bool {
    const KEYS: [&str; 5] =
        ["cpuusage", "vhostoverallcpuusage", "cpuutilization", "consumedcpu", "peakcpu"];
    KEYS.contains(&header.key.trim_matches('%'))
}

impl CpuLoad {
    /// Reads a column that [`is_load_column`] accepts. Returns `None` for a number without a unit.
    pub(crate) fn read(entry: &Entry<'_>, index: usize, host: &HostGroup) -> Option<CpuLoad> {
        let (header, cell) = (entry.table().header.columns().nth(index)?, entry.cell(index));
        let reading = if header.unit == "mhz" { Mark::Thousands } else { Mark::Decimal };
        let number = entry.parse_decimal_as(cell.trim_end_matches(['%', ' ']), reading)?;
        let capacity = host.clock.times(host.cores.into()).mhz() as f64;
        let share = match header.unit.as_str() {
            "mhz" => number / capacity,
            "ghz" => number * 1000.0 / capacity,
            _ if header.raw.contains('%')
                || cell.ends_with('%')
                || header.key.starts_with("vhost") =>
            {
                number / entry.table().full_usage()
            }
            _ => return None,
        };
        share.is_finite().then(|| CpuLoad {
            share: libm::round(share * f64::from(FULL_LOAD)) as u32,
            is_peak: header.key.contains("peak"),
        })
    }
}

/// Sets the load of a running VM, unless it already has a higher one. The zero reported for a
/// stopped VM is not a measurement.
pub(crate) fn set_vm_load(vm: &mut VmGroup, mhz: Option<f64>) {
    if let Some(mhz) = mhz
        && mhz.is_finite()
        && mhz >= 0.0
        && vm.power == Power::Running
    {
        vm.cpu_load = vm.cpu_load.max(Some(Megahertz::new(libm::round(mhz) as u64)));
    }
}

/// Sets the load from the share of its vCPUs that a VM uses, at the default clock of a host.
pub(crate) fn set_vm_share(vm: &mut VmGroup, share: Option<f64>) {
    let capacity = HostGroup::new("", Memory::ZERO, 0).clock.times(vm.vcpus.into());
    set_vm_load(vm, share.map(|share| share.clamp(-1.0, 1.0) * capacity.mhz() as f64));
}

/// The total load of the hosts, and whether all values are peaks. Returns `None` if the total is
/// zero.
pub(crate) fn total_load<'a>(
    hosts: impl Iterator<Item = (&'a HostGroup, CpuLoad)>,
) -> Option<(Megahertz, bool)> {
    let (mut sum, mut are_peaks) = (0_u64, true);
    for (host, load) in hosts {
        let capacity = host.clock.times(u64::from(host.cores) * u64::from(host.count));
        sum = sum.saturating_add(capacity.mhz().saturating_mul(load.share.into()));
        are_peaks &= load.is_peak;
    }
    let mhz = sum.saturating_add(u64::from(FULL_LOAD / 2)) / u64::from(FULL_LOAD);
    (mhz > 0).then_some((Megahertz::new(mhz), are_peaks))
}
