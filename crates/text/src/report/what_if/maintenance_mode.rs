//! The commands with which each platform starts and ends the maintenance of hosts.

use super::instructions::{Instruction, after_moves, before_moves, move_instructions};
use crate::advice::moves::MoveMethod;
use crate::base::words::list;
use crate::migration::mobility::{Mobility, MoveKind};
use crate::model::platform::MoveTool;
use crate::model::{Plan, StorageKind};
use crate::report::change::ChangeLine;
use crate::report::passages::method;
use crate::report::words::{unit_name, vm_name};
use crate::what_if::{Steps, WhatIf};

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
    if plan.foreign_manager().is_some() {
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

/// The command line that returns the drained hosts to service. Empty if all hosts are retired.
fn end_command(result: &WhatIf) -> String {
    let mut automatic = result.steps.iter().flat_map(|steps| steps.single_and_automatic().1);
    let saves_vms = automatic.any(|step| step.time.way == MoveMethod::Quick);
    let [_, template] = templates(result.plan.platform_facts().move_tool, saves_vms);
    let request = result.request();
    let drained = request.emptied.iter().filter(|host| !request.emptied_for_good.contains(host));
    Vec::from_iter(drained.map(|host| for_host(template, host))).join("; ")
}

/// The last step of a retirement, with what becomes of the data on the hosts.
pub fn removal(result: &WhatIf) -> Option<String> {
    let retired = &result.request().emptied_for_good;
    if retired.is_empty() {
        return None;
    }
    let hosts = list(retired.iter().map(|host| result.original().host_label(host)), usize::MAX);
    let mut text = format!("Then remove {hosts} from the cluster.");
    let mut kinds: Vec<StorageKind> = result.plan.storage_kinds().collect();
    kinds.dedup();
    for kind in kinds {
        text += match kind {
            StorageKind::Ceph => " First mark its OSDs out, and wait until Ceph is healthy.",
            StorageKind::StorageSpacesDirect => {
                " Use “Remove-ClusterNode -CleanUpDisks”, which moves the data off its drives."
            }
            StorageKind::Nutanix => " Remove it in Prism, which moves the data off its drives.",
            StorageKind::Replicated => " First give the replicas that it stores another host.",
            _ => "",
        };
    }
    Some(text)
}

/// The steps to take when hosts leave the cluster.
pub fn departure_instructions(result: &WhatIf) -> Vec<Instruction> {
    let mut instructions =
        [before_moves(result), move_instructions(result), after_moves(result)].concat();
    instructions.extend(instruction(result));
    instructions
}

/// The step that puts the drained and retired hosts into maintenance, with the moves that it causes.
pub fn instruction(result: &WhatIf) -> Option<Instruction> {
    let hosts = &result.request().emptied;
    if hosts.is_empty() || !result.is_possible() {
        return None;
    }
    let (lines, tool) = (automatic_moves(result), result.plan.platform_facts().move_tool);
    let mut sentences = Vec::new();
    match (start_command(result), end_command(result)) {
        (None, _) => sentences.push("Use the cluster manager's maintenance mode.".to_owned()),
        (Some(start), end) if end.is_empty() => sentences.push(format!("Run “{start}”.")),
        (Some(start), end) => {
            sentences.push(format!("Run “{start}”. For the return to service, run “{end}”."));
        }
    }
    match tool {
        MoveTool::PowerCli if !lines.is_empty() => {
            sentences.push("Without fully automated DRS, make the moves yourself.".to_owned());
        }
        MoveTool::Ganeti => sentences.push(
            "Ganeti refuses this for the master, so run “gnt-cluster master-failover” on another \
             node first."
                .to_owned(),
        ),
        _ => {}
    }
    sentences.extend(result.steps.as_ref().and_then(low_priority_note));
    sentences.extend(removal(result));
    let labels = list(hosts.iter().map(|host| result.original().host_label(host)), usize::MAX);
    let together = if hosts.len() > 1 { " together" } else { "" };
    let title = format!("Put {labels} into maintenance{together}");
    Some(Instruction { lines, ..Instruction::new(title, &sentences.join(" ")) })
}

/// Explains the single moves of the VMs that the maintenance command would save.
fn low_priority_note(steps: &Steps) -> Option<String> {
    let (plan, cluster, mut names) = (&steps.plan, &steps.answers.cluster, Vec::new());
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

fn automatic_moves(result: &WhatIf) -> Vec<ChangeLine> {
    let Some(steps) = &result.steps else {
        return Vec::new();
    };
    let cluster = &steps.answers.cluster;
    let lines = steps.single_and_automatic().1.iter().map(|step| {
        let method = method(&steps.passages, step);
        ChangeLine::new(
            unit_name(cluster, step.unit),
            format!("{method}, probably to {}", cluster.host_label(step.to)),
        )
    });
    lines.collect()
}
