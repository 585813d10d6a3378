//! Decodes the states that tools export as numbers.

use headroom_model::model::{HostState, Power};

use crate::cells::mapped_table::Entry;
use crate::headers::columns::Column;
use crate::problems::RowProblem;
use crate::values::states::{self, PowerStatus, SpecialState, host_state};

/// Reads a VM's power state from whichever tool's column the row has. The default is running.
pub(crate) fn read_power(entry: &Entry<'_>) -> Result<PowerStatus, RowProblem> {
    type Parser = fn(&str) -> Result<PowerStatus, String>;
    const COLUMNS: [(Column, Parser); 4] = [
        (Column::PowerCli, powercli_vm_state),
        (Column::NebulaVm, opennebula_vm_state),
        (Column::PowerScvmm, scvmm_vm_state),
        (Column::Power, states::parse_power),
    ];
    for (column, parse) in COLUMNS {
        if let Some(status) = entry.read(column, parse)? {
            return Ok(status);
        }
    }
    Ok((Power::Running, None))
}

/// Whether a PowerCLI row has a numeric priority. Such codes differ from Hyper-V's and are ignored.
pub(crate) fn has_powercli_priority_code(entry: &Entry<'_>) -> bool {
    let is_number = |cell: &str| cell.chars().all(|c| c.is_ascii_digit());
    entry.has_column(Column::PowerCli) && entry.text(Column::Priority).is_some_and(is_number)
}

/// Decodes PowerCLI's VM state: 0 off, 1 on, 2 suspended.
fn powercli_vm_state(cell: &str) -> Result<PowerStatus, String> {
    match cell {
        "0" | "2" => Ok((Power::Stopped, None)),
        "1" => Ok((Power::Running, None)),
        name => states::parse_power(name),
    }
}

/// Decodes SCVMM's VM state: 0 running, 1 off, 3 saved, 6 paused, 102 in the library. The other listed
/// codes count as running or stopped. Any further number is an unknown state, and counts as running.
fn scvmm_vm_state(cell: &str) -> Result<PowerStatus, String> {
    match cell {
        "0" | "2" | "4" | "5" | "11" | "81" | "200" => Ok((Power::Running, None)),
        "6" => Ok((Power::Running, Some(SpecialState::Paused))),
        "1" | "3" | "10" | "102" => Ok((Power::Stopped, None)),
        number if number.chars().all(|c| c.is_ascii_digit()) => {
            Ok((Power::Running, Some(SpecialState::Unknown)))
        }
        name => states::parse_power(name),
    }
}

/// Decodes SCVMM's host state: 2 responding, 3 not responding, 4 access denied, 8 maintenance.
pub(crate) fn communication_state(cell: &str) -> Result<HostState, String> {
    match cell {
        "3" | "4" => Ok(HostState::Offline),
        "8" => Ok(HostState::Maintenance),
        number if number.chars().all(|c| c.is_ascii_digit()) => Ok(HostState::InService),
        name => host_state(name),
    }
}

/// Decodes a failover cluster's node state: 0 up, 1 down, 2 paused, 3 joining.
/// [`host_state`] reads 2 and 3 as maintenance.
pub(crate) fn node_state(cell: &str) -> Result<HostState, String> {
    match cell {
        "1" | "-1" => Ok(HostState::Offline),
        name => host_state(name),
    }
}

/// Decodes PowerCLI's host state: 0 connected, 1 disconnected, 2 not responding, 3 maintenance.
pub(crate) fn connection_state(cell: &str) -> Result<HostState, String> {
    match cell {
        "1" | "2" => Ok(HostState::Offline),
        name => host_state(name),
    }
}

/// Decodes OpenNebula's host state: 4 and 7 disabled, 3 and 5 error, 8 offline. The other codes
/// mean that the host is monitored.
pub(crate) fn opennebula_host_state(cell: &str) -> Result<HostState, String> {
    match cell {
        "4" | "7" => Ok(HostState::Maintenance),
        "3" | "5" | "8" => Ok(HostState::Offline),
        "0" | "1" | "2" | "6" => Ok(HostState::InService),
        name => host_state(name),
    }
}

/// Decodes OpenNebula's VM state, where 3 is active. Pending VMs (0 to 2) count as running, because
/// they will start.
fn opennebula_vm_state(cell: &str) -> Result<PowerStatus, String> {
    match cell {
        "0" | "1" | "2" | "3" => Ok((Power::Running, None)),
        "4" | "5" | "6" | "7" | "8" | "9" => Ok((Power::Stopped, None)),
        name => states::parse_power(name),
    }
}
