//! The commands with which each platform starts and ends the maintenance of a host.

use super::instructions::Instruction;
use crate::advice::moves::MoveMethod;
use crate::model::Plan;
use crate::model::platform::MoveTool;
use crate::report::change::ChangeLine;
use crate::report::words::unit_name;
use crate::what_if::WhatIf;

/// The commands that start and end maintenance. `None` for a cluster manager that has no script.
fn commands(plan: &Plan, host: &str, saves_vms: bool) -> Option<[String; 2]> {
    let templates = match plan.platform_facts().move_tool {
        _ if plan.foreign_manager().is_some() => return None,
        MoveTool::ClusterExe => ["cluster node HOST /pause", "cluster node HOST /resume"],
        MoveTool::FirstPowerShell => ["Suspend-ClusterNode HOST", "Resume-ClusterNode HOST"],
        // Failback would save those VMs a second time.
        MoveTool::PowerShell if saves_vms => [
            "Suspend-ClusterNode HOST -Drain -Wait",
            "Resume-ClusterNode HOST -Failback NoFailback",
        ],
        MoveTool::PowerShell => {
            ["Suspend-ClusterNode HOST -Drain -Wait", "Resume-ClusterNode HOST -Failback Immediate"]
        }
        MoveTool::PowerCli => {
            ["Set-VMHost HOST -State Maintenance", "Set-VMHost HOST -State Connected"]
        }
        MoveTool::Xe => {
            ["xe host-disable host=HOST && xe host-evacuate host=HOST", "xe host-enable host=HOST"]
        }
        MoveTool::Proxmox => [
            "ha-manager crm-command node-maintenance enable HOST",
            "ha-manager crm-command node-maintenance disable HOST",
        ],
        MoveTool::Libvirt => ["pcs node standby HOST", "pcs node unstandby HOST"],
        MoveTool::Nutanix => [
            "acli host.enter_maintenance_mode HOST wait=true",
            "acli host.exit_maintenance_mode HOST",
        ],
        MoveTool::Ganeti => {
            ["gnt-node modify --drained=yes HOST", "gnt-node modify --drained=no HOST"]
        }
    };
    // The reader may paste the command, so a name that a shell would interpret stays a placeholder.
    let is_plain = !host.starts_with('-')
        && host.chars().all(|c| c.is_ascii_alphanumeric() || "-_.".contains(c));
    Some(templates.map(|template| template.replace("HOST", if is_plain { host } else { "HOST" })))
}

/// The step that puts each drained or retired host into maintenance, with the moves that it causes.
pub fn instructions(result: &WhatIf) -> Vec<Instruction> {
    let hosts = result.request().emptied.iter().filter(|_| result.is_possible());
    hosts.map(|host| instruction(result, host)).collect()
}

fn instruction(result: &WhatIf, host: &str) -> Instruction {
    let lines = automatic_moves(result);
    let mut automatic = result.steps.iter().flat_map(|steps| steps.single_and_automatic().1);
    let saves_vms = automatic.any(|step| step.time.way == MoveMethod::Quick);
    let is_retired = result.plan.host_index(host).is_none();
    let mut note = match commands(&result.plan, host, saves_vms) {
        Some([start, _]) if is_retired => {
            format!("Run “{start}”. Then remove it from the cluster.")
        }
        Some([start, end]) => format!("Run “{start}”. To return it to service, run “{end}”."),
        None => "Use the cluster manager's maintenance mode.".to_owned(),
    };
    if !lines.is_empty() && result.plan.platform_facts().move_tool == MoveTool::PowerCli {
        note += " Without fully automated DRS, make the moves yourself.";
    }
    Instruction {
        lines,
        ..Instruction::new(format!("Put {} into maintenance", result.plan.host_label(host)), &note)
    }
}

fn automatic_moves(result: &WhatIf) -> Vec<ChangeLine> {
    let Some(steps) = &result.steps else {
        return Vec::new();
    };
    let cluster = &steps.answers.cluster;
    let lines = steps.single_and_automatic().1.iter().map(|step| {
        let method =
            if step.time.way == MoveMethod::Live { "migrates live" } else { "moves with downtime" };
        ChangeLine::new(
            unit_name(cluster, step.unit),
            format!("{method}, probably to {}", cluster.host_label(step.to)),
        )
    });
    lines.collect()
}
