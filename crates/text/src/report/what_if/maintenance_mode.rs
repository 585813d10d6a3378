//! The commands with which each platform starts and ends the maintenance of hosts.

use std::collections::BTreeMap;

use headroom_analysis::advice::moves::MoveMethod;
use headroom_analysis::what_if::{Steps, WhatIf};
use headroom_migration::mobility::{Mobility, MoveKind};
use headroom_model::base::words::list;
use headroom_model::model::platform::MoveTool;
use headroom_model::model::{Plan, StorageKind};

use super::instructions::{Instruction, after_moves, before_moves, move_instructions};
use crate::report::change::ChangeLine;
use crate::report::passages::method;
use crate::report::words::{unit_name, vm_name};

/// The templates of the commands that start and end the maintenance of one host.
fn templates(tool: MoveTool, saves_vms: bool) -> [&'static str; 2] {
    match tool {
        MoveTool::ClusterExe => ["cluster node HOST /pause", "cluster node HOST /resume"],
        MoveTool::FirstPowerShell => ["Suspend-ClusterNode HOST", "Resume-ClusterNode HOST"],
        // Failback would save those VMs a second time.
        MoveTool::PowerShell if saves_vms => {
            ["Suspend-ClusterNode HOST -Drain", "Resume-ClusterNode HOST -Failback NoFailback"]
        }
        MoveTool::PowerShell => {
            ["Suspend-ClusterNode HOST -Drain", "Resume-ClusterNode HOST -Failback Immediate"]
        }
        MoveTool::PowerCli => {
            ["Set-VMHost HOST -State Maintenance", "Set-VMHost HOST -State Connected"]
        }
        MoveTool::Xe => ["xe host-disable host=HOST", "xe host-enable host=HOST"],
        MoveTool::Proxmox => [
            "ha-manager crm-command node-maintenance enable HOST",
            "ha-manager crm-command node-maintenance disable HOST",
        ],
        MoveTool::Libvirt => ["pcs node standby HOST", "pcs node unstandby HOST"],
        MoveTool::Nutanix => [
            "acli host.enter_maintenance_mode HOST wait=true",
            "acli host.exit_maintenance_mode HOST",
        ],
        MoveTool::Ganeti => [
            "gnt-node modify --auto-promote --drained=yes HOST",
            "gnt-node modify --drained=no HOST",
        ],
    }
}

/// Fills in a template. The reader may paste the command, so a name that a shell would interpret
/// stays a placeholder.
fn for_host(template: &str, host: &str) -> String {
    let is_plain = !host.starts_with('-')
        && host.chars().all(|c| c.is_ascii_alphanumeric() || "-_.".contains(c));
    template.replace("HOST", if is_plain { host } else { "HOST" })
}

/// Whether a retired host must hand over all its vSAN data. The default only keeps it accessible.
pub fn evacuates_vsan(plan: &Plan) -> bool {
    plan.storage_kinds()
        .any(|kind| matches!(kind, StorageKind::VsanOriginal | StorageKind::VsanExpress))
}

/// The command line that starts the maintenance of all emptied hosts together, so that none takes
/// the VMs of another. `None` for a cluster manager that has no script.
pub fn start_command(result: &WhatIf) -> Option<String> {
    let (plan, request) = (&result.plan, result.request());
    if plan.platform.is_managed_kvm() {
        return None;
    }
    let (tool, is_alone) = (plan.platform_facts().move_tool, request.emptied.len() == 1);
    let mut commands = Vec::new();
    for host in &request.emptied {
        let mut command = for_host(templates(tool, false)[0], host);
        if request.emptied_for_good.contains(host) && evacuates_vsan(plan) {
            command += " -VsanDataMigrationMode Full";
        }
        command += match tool {
            MoveTool::PowerShell if is_alone => " -Wait",
            MoveTool::PowerCli if !is_alone => " -RunAsync",
            _ => "",
        };
        commands.push(command);
    }
    if tool == MoveTool::Xe {
        let hosts = request.emptied.iter();
        commands.extend(hosts.map(|host| for_host("xe host-evacuate host=HOST", host)));
        return Some(commands.join(" && "));
    }
    Some(commands.join("; "))
}

fn host_labels<'a>(result: &WhatIf, hosts: impl IntoIterator<Item = &'a String>) -> String {
    list(hosts.into_iter().map(|host| result.original().host_label(host)), usize::MAX)
}

/// The step that returns the drained hosts to service. `None` if all hosts are retired.
fn return_to_service(result: &WhatIf) -> Option<Instruction> {
    let mut automatic = result.steps.iter().flat_map(|steps| steps.single_and_automatic().1);
    let saves_vms = automatic.any(|step| step.time.way == MoveMethod::Quick);
    let [_, template] = templates(result.plan.platform_facts().move_tool, saves_vms);
    let request = result.request();
    let drained = request.emptied.iter().filter(|host| !request.emptied_for_good.contains(host));
    let commands = Vec::from_iter(drained.clone().map(|host| for_host(template, host)));
    let title = format!("Afterward, return {} to service", host_labels(result, drained));
    (!commands.is_empty()).then(|| Instruction {
        command: (!result.plan.platform.is_managed_kvm()).then(|| commands.join("; ")),
        ..Instruction::new(title, "")
    })
}

/// The last step of a retirement, with what becomes of the data on the hosts.
pub fn removal(result: &WhatIf) -> Option<Instruction> {
    let retired = &result.request().emptied_for_good;
    let host = match &retired[..] {
        [] => return None,
        [only] => only.as_str(),
        _ => "HOST",
    };
    let mut kinds: Vec<StorageKind> = result.plan.storage_kinds().collect();
    kinds.dedup();
    let notes = Vec::from_iter(kinds.iter().copied().filter_map(removal_note));
    let title = format!("Then remove {} from the cluster", host_labels(result, retired));
    let has_command = kinds.contains(&StorageKind::StorageSpacesDirect);
    Some(Instruction {
        command: has_command.then(|| for_host("Remove-ClusterNode HOST -CleanUpDisks", host)),
        ..Instruction::new(title, &notes.join(" "))
    })
}

fn removal_note(kind: StorageKind) -> Option<&'static str> {
    Some(match kind {
        StorageKind::Ceph => "First mark its OSDs out, and wait until Ceph is healthy.",
        StorageKind::StorageSpacesDirect => "The command moves the data off one host's drives.",
        StorageKind::Nutanix => "Remove it in Prism, which moves the data off its drives.",
        StorageKind::Replicated => "First give the replicas that it stores another host.",
        _ => return None,
    })
}

/// The steps to take when hosts leave the cluster.
pub fn departure_instructions(result: &WhatIf) -> Vec<Instruction> {
    [before_moves(result), move_instructions(result), after_moves(result), instructions(result)]
        .concat()
}

/// The steps that put the emptied hosts into maintenance, and then return or remove them.
pub fn instructions(result: &WhatIf) -> Vec<Instruction> {
    if result.request().emptied.is_empty() || !result.is_possible() {
        return Vec::new();
    }
    let steps =
        [master_failover(result), Some(start(result)), return_to_service(result), removal(result)];
    steps.into_iter().flatten().collect()
}

fn master_failover(result: &WhatIf) -> Option<Instruction> {
    (result.plan.platform_facts().move_tool == MoveTool::Ganeti).then(|| {
        let title = "If you empty the master, make another node the master".to_owned();
        Instruction::new(title, "Ganeti refuses to drain its master. Log in to the other node.")
            .with_command("gnt-cluster master-failover".to_owned())
    })
}

/// The step that starts the maintenance, with the moves that it causes.
fn start(result: &WhatIf) -> Instruction {
    let (lines, command) = (automatic_moves(result), start_command(result));
    let mut sentences = Vec::new();
    if command.is_none() {
        sentences.push("Use the cluster manager's maintenance mode.".to_owned());
    }
    if result.plan.platform_facts().move_tool == MoveTool::PowerCli && !lines.is_empty() {
        sentences.push("Without fully automated DRS, make the moves yourself.".to_owned());
    }
    sentences.extend(result.steps.as_ref().and_then(low_priority_note));
    let hosts = &result.request().emptied;
    let together = if hosts.len() > 1 { " together" } else { "" };
    let title = format!("Put {} into maintenance{together}", host_labels(result, hosts));
    Instruction { lines, command, ..Instruction::new(title, &sentences.join(" ")) }
}

/// Explains the single moves of the VMs that the maintenance command would save.
fn low_priority_note(steps: &Steps) -> Option<String> {
    let (plan, cluster, mut names) = (&steps.plan, &steps.assessment.cluster, Vec::new());
    for (vm, passage) in steps.moves.steps.iter().flat_map(|step| steps.passages.vms(step)) {
        let member = &cluster.vms[*vm];
        let is_saved =
            Mobility::in_drain(&plan.vms[member.group], plan.platform).is_saved_by_drain();
        if is_saved && passage.kind == MoveKind::Live && member.leaves.is_some() {
            names.push(vm_name(cluster, *vm));
        }
    }
    (steps.is_by_platform && !names.is_empty()).then(|| {
        format!("The drain suspends VMs of low priority, so move {} first.", list(names, 3))
    })
}

/// A line for each method and destination, with its VMs.
fn automatic_moves(result: &WhatIf) -> Vec<ChangeLine> {
    let Some(steps) = &result.steps else {
        return Vec::new();
    };
    let cluster = &steps.assessment.cluster;
    let mut routes: BTreeMap<String, Vec<String>> = BTreeMap::new();
    for step in steps.single_and_automatic().1 {
        let (method, host) = (method(&steps.passages, step), cluster.host_label(step.to));
        let vms = routes.entry(format!("{method}, probably to {host}")).or_default();
        vms.push(unit_name(cluster, step.unit));
    }
    let named = |vms: &[String]| {
        super::sizes::by_size(result.original(), vms).unwrap_or_else(|| vms.join(", "))
    };
    routes.into_iter().map(|(route, vms)| ChangeLine::new(route, named(&vms))).collect()
}
