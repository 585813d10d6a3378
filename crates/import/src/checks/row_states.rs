//! Reports imported hosts and VMs in special states, such as offline, paused or unprotected.

use headroom_model::base::code;
use headroom_model::base::words::counted;
use headroom_model::model::{HostGroup, HostState};

use crate::inventory::VmRecord;
use crate::problems::Problems;
use crate::report::list_names;
use crate::values::states::SpecialState;

/// Warns about offline hosts.
pub(crate) fn report_offline_hosts(hosts: &[HostGroup], problems: &mut Problems) {
    let offline = hosts.iter().filter(|host| host.state == HostState::Offline);
    let names: Vec<&str> = offline.map(|host| host.name.as_str()).collect();
    problems.warn_names(
        code::OFFLINE_HOSTS,
        &names,
        ("host is", "hosts are"),
        "offline",
        "An offline host runs no VMs, and its quorum vote is missing. Remove it if it is \
         decommissioned.",
    );
}

/// Warns that the secondaries of fault-tolerant VMs were skipped.
pub(crate) fn report_ft_secondaries(count: u64, problems: &mut Problems) {
    if count > 0 {
        problems.warn_input(
            code::INCOMPLETE,
            format!(
                "{} left out, although a secondary needs as much memory as its primary.",
                counted(
                    count,
                    "row is the secondary of a fault-tolerant VM and is",
                    "rows are secondaries of fault-tolerant VMs and are"
                )
            ),
            "To count a secondary, add a VM of the same size with an anti-affinity rule to its \
             primary.",
        );
    }
}

/// Reports platform agents, and VMs that count as running although they are paused or in an unknown
/// state.
pub(crate) fn report_special_states(vms: &[&VmRecord], problems: &mut Problems) {
    let kinds = [
        (
            SpecialState::Paused,
            "VM is paused, keeps its memory and counts as running",
            "VMs are paused, keep their memory and count as running",
        ),
        (
            SpecialState::Unknown,
            "VM has an unknown state or an unresponsive host, and counts as running",
            "VMs have an unknown state or an unresponsive host, and count as running",
        ),
        (
            SpecialState::Unrecognized,
            "VM has an unrecognized state and counts as running",
            "VMs have an unrecognized state and count as running",
        ),
        (
            SpecialState::Agent,
            "VM is a platform agent, which counts as a part of its host",
            "VMs are platform agents, which count as a part of their hosts",
        ),
    ];
    for (kind, singular, plural) in kinds {
        let matching = vms.iter().filter(|record| record.special_state == Some(kind));
        let names: Vec<&str> = matching.map(|record| record.vm.name.as_str()).collect();
        if names.is_empty() {
            continue;
        }
        let cause =
            format!("{}: {}.", counted(names.len() as u64, singular, plural), list_names(&names));
        if kind == SpecialState::Agent {
            let action = "No action is needed, because the platform manages its agents.";
            problems.inform(code::LOST_MEANING, cause, action);
        } else {
            let action = "Mark a VM as stopped if it does not need to restart.";
            problems.warn_input(code::LOST_MEANING, cause, action);
        }
    }
}

/// Warns about VMs without HA, in a cluster where others have it.
pub(crate) fn report_vms_without_ha(names: &[&str], problems: &mut Problems) {
    problems.warn_names(
        code::ASSUMED_HA,
        names,
        ("VM is", "VMs are"),
        "not highly available and will not restart after a failure",
        "Mark a VM as highly available if it must restart.",
    );
}

/// Warns about VMs that vSphere HA does not protect. If it protects none, the HA check fails.
pub(crate) fn report_unprotected_vms(
    vms: &[&VmRecord],
    is_ha_enabled: Option<bool>,
    problems: &mut Problems,
) {
    let any_protected = vms.iter().any(|record| record.is_protected == Some(true));
    let vms = vms.iter();
    let unprotected = vms.filter(|record| record.is_protected == Some(false));
    let names: Vec<&str> = unprotected.map(|record| record.vm.name.as_str()).collect();
    let count = names.len() as u64;
    let (code, cause, action) = match (count, any_protected) {
        (0, _) => return,
        (_, true) => (
            code::ASSUMED_HA,
            format!(
                "{} not currently protected by HA (DAS protection) and will not restart: {}.",
                counted(count, "VM is", "VMs are"),
                list_names(&names)
            ),
            "Mark a VM as highly available if it must restart.",
        ),
        (_, false) if is_ha_enabled == Some(true) => return report_idle_ha(problems),
        // The cluster table has the cause, which is reported separately.
        (_, false) if is_ha_enabled == Some(false) => return,
        (_, false) => (
            code::HA_IS_OFF,
            "HA currently protects no VM (DAS protection). Capacity is calculated as if it \
             protected all of them."
                .to_owned(),
            "Enable HA, or mark the VMs as not highly available.",
        ),
    };
    problems.warn_input(code, cause, action);
}

/// Reports that HA is enabled but protects nothing, unless another warning has the cause.
fn report_idle_ha(problems: &mut Problems) {
    if !problems.has(code::RESTART_DISABLED) && !problems.has(code::HOST_MONITORING_OFF) {
        problems.warn_ha_fault(
            code::HA_IS_OFF,
            "HA is enabled, but currently protects no VM (DAS protection).",
            "Check the HA state of the hosts in vCenter, and export again.",
        );
    }
}
