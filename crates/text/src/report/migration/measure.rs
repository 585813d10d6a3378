//! Commands that measure an uncertain migration input on each platform.

use headroom_model::model::platform::MoveTool;
use headroom_model::settings::priors::UncertainInput;

const HYPER_V_EVENTS: &str = "Get-WinEvent Microsoft-Windows-Hyper-V-VMMS-Admin | \
                              Where-Object Message -Match 'migration' | \
                              Select-Object TimeCreated, Message | ConvertTo-Csv";
const HYPER_V_PASSES: &str = "Get-Counter '\\Hyper-V VM Live Migration(*)\\Transfer Pass: Dirty Page Count' \
                              -Continuous, while a VM moves";
const VCENTER_EVENTS: &str = "Get-VIEvent -MaxSamples 10000 | Select-Object CreatedTime, FullFormattedMessage | \
                              ConvertTo-Csv";

const VMOTION_RESULTS: &str = "grep -A 40 SrcVMotionResult /var/log/hostd.log, on the source host";
const VMOTION_RESENT: &str = "grep -A 40 SrcVMotionResult /var/log/hostd.log, where vmPrecopyBandwidth × \
    memPrecopyTime, minus the memory in use, is the memory that changed";
const LIBVIRT_JOB: &str = "virsh domjobinfo VM --completed";
const PROXMOX_LOG: &str = "pvenode task list --typefilter qmigrate, then pvenode task log UPID";

/// The command that measures this input with a platform's tools, if one is known.
pub fn command(tool: MoveTool, input: UncertainInput) -> Option<&'static str> {
    use UncertainInput::{
        Compression, DirtyRate, MemoryInUse, Orchestration, Share, WorkingSet, ZeroPages,
    };
    Some(match (tool, input) {
        (MoveTool::PowerShell, MemoryInUse) => {
            "Get-VM VM | Select-Object MemoryAssigned, MemoryDemand"
        }
        // Hyper-V has no cmdlets or counters for this before Windows Server 2012.
        (MoveTool::FirstPowerShell, MemoryInUse) => {
            "Get-Counter '\\Memory\\Committed Bytes' -ComputerName VM"
        }
        (MoveTool::FirstPowerShell | MoveTool::PowerShell, Orchestration | Compression) => {
            HYPER_V_EVENTS
        }
        (MoveTool::FirstPowerShell | MoveTool::PowerShell, Share) => {
            "Get-Counter '\\Network Interface(*)\\Bytes Sent/sec' -Continuous"
        }
        (MoveTool::Xe | MoveTool::Nutanix | MoveTool::Ganeti, Share) => {
            "sar -n DEV 1, on the source host"
        }
        (MoveTool::PowerShell, DirtyRate | WorkingSet) => HYPER_V_PASSES,
        (MoveTool::PowerCli, MemoryInUse) => "Get-Stat -Entity VM -Stat mem.consumed.average",
        (MoveTool::PowerCli, Share) => VMOTION_RESULTS,
        (MoveTool::PowerCli, DirtyRate | WorkingSet) => VMOTION_RESENT,
        (MoveTool::PowerCli, Orchestration) => VCENTER_EVENTS,
        (MoveTool::Libvirt, MemoryInUse) => "virsh dommemstat VM",
        (MoveTool::Libvirt, DirtyRate | WorkingSet) => {
            "virsh domdirtyrate-calc VM --seconds 5, then virsh domstats VM --dirtyrate"
        }
        (MoveTool::Libvirt, Share | Orchestration | ZeroPages) => LIBVIRT_JOB,
        (MoveTool::Proxmox, MemoryInUse | Share | Orchestration | ZeroPages) => PROXMOX_LOG,
        (MoveTool::Proxmox, DirtyRate | WorkingSet) => {
            "qm monitor VMID, then calc_dirty_rate 5 and info dirty_rate"
        }
        _ => return None,
    })
}

#[cfg(test)]
mod tests {
    use super::{MoveTool, UncertainInput, command};

    #[test]
    fn common_platforms_can_measure_the_main_inputs() {
        use UncertainInput::{DirtyRate, MemoryInUse, Orchestration, Share, WorkingSet};
        for tool in [MoveTool::PowerShell, MoveTool::PowerCli, MoveTool::Libvirt, MoveTool::Proxmox]
        {
            for input in [WorkingSet, DirtyRate, MemoryInUse, Share, Orchestration] {
                assert!(command(tool, input).is_some(), "{tool:?}, {input:?}");
            }
        }
        assert_eq!(command(MoveTool::ClusterExe, UncertainInput::DirtyRate), None);
        // Get-VM requires Windows Server 2012.
        for input in [WorkingSet, DirtyRate, MemoryInUse, Share, Orchestration] {
            let legacy_command = command(MoveTool::FirstPowerShell, input).unwrap_or_default();
            assert!(!legacy_command.contains("Get-VM"), "{legacy_command}");
        }
    }
}
