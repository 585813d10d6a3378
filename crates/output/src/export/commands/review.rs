//! Lists the steps of a script in its header, each with the platform's command in plain form.

use headroom_model::base::words::list;
use headroom_model::model::platform::MoveTool;

use super::dialect::Dialect;
use super::task::{ScriptedMove, Task};
use super::{Method, quote};

/// The most VMs that the line of the maintenance command names.
const MAX_NAMES: usize = 6;

/// The comment lines. Their numbers are those of the script's steps.
pub(super) fn steps(tasks: &[Task], maintenance_command: Option<&str>, dialect: Dialect) -> String {
    let mut lines = vec!["Steps, with the commands that do the same without checks:".to_owned()];
    let (mut automatic, mut hosts) = (Vec::new(), Vec::new());
    for (number, task) in (1..).zip(tasks) {
        match task {
            Task::Move(vm_move) if vm_move.is_automatic => automatic.push(vm_move.step.vm.clone()),
            Task::Drain(host, _) => hosts.push(host.clone()),
            Task::Move(vm_move) => {
                lines.push(format!(
                    "  {number}. {}: {}.",
                    vm_move.instruction(),
                    vm_move.summary()
                ));
                lines.extend(command(vm_move, dialect).map(|command| format!("       {command}")));
            }
            Task::Manual(text) => lines.push(format!("  {number}. Manual: {text}")),
            Task::Start(_, text) => lines.push(format!("  {number}. {text}")),
        }
    }
    if !hosts.is_empty() {
        let last = tasks.len();
        let first = last + 1 - automatic.len() - hosts.len();
        let numbers = if first < last { format!("{first}-{last}") } else { last.to_string() };
        let mut line = format!("  {numbers}. Put {} into maintenance.", list(hosts, usize::MAX));
        if !automatic.is_empty() {
            line += &format!(" That moves {}.", list(automatic, MAX_NAMES));
        }
        lines.push(line);
        lines.extend(maintenance_command.map(|command| format!("       {command}")));
    }
    format!("#\n{}#\n", String::from_iter(lines.iter().map(|line| dialect.comment(line))))
}

/// The command of a move. `None` if the platform has none for its method.
fn command(vm_move: &ScriptedMove, dialect: Dialect) -> Option<String> {
    let argument = |name: &str| quote::bare_name(name).unwrap_or_else(|| dialect.literal(name));
    let (vm, to) = (argument(&vm_move.step.vm), argument(&vm_move.step.to));
    let id = vm_move.id.as_deref().and_then(|id| quote::bare_name(id.rsplit(':').next()?));
    let method = &vm_move.method;
    let is_live = method.keyword().starts_with("live");
    let is_restart = matches!(method, Method::Restart | Method::RestartForCpu);
    Some(match (dialect.0, method) {
        (_, Method::Refused(_)) => return None,
        (MoveTool::ClusterExe, _) => format!("cluster group {vm} /moveto:{to}"),
        (MoveTool::PowerShell, _) if *method != Method::Stopped => {
            let kind = match method {
                Method::Saved => "Quick",
                _ if is_restart => "Shutdown",
                _ => "Live",
            };
            format!("Move-ClusterVirtualMachineRole {vm} -Node {to} -MigrationType {kind}")
        }
        (MoveTool::FirstPowerShell, _) if is_live => {
            format!("Move-ClusterVirtualMachineRole {vm} -Node {to}")
        }
        (MoveTool::PowerShell | MoveTool::FirstPowerShell, _) if !is_restart => {
            format!("Move-ClusterGroup {vm} -Node {to}")
        }
        (MoveTool::PowerCli, _) if !is_restart => format!("Move-VM {vm} -Destination {to}"),
        (MoveTool::Xe, _) if is_live => format!("xe vm-migrate vm={vm} host={to} live=true"),
        (MoveTool::Xe, Method::Saved) => {
            format!("xe vm-suspend vm={vm} && xe vm-resume vm={vm} on={to}")
        }
        (MoveTool::Xe, _) if is_restart => {
            format!("xe vm-shutdown vm={vm} && xe vm-start vm={vm} on={to}")
        }
        (MoveTool::Proxmox, _) => {
            let is_container = vm_move.id.as_deref().is_some_and(|id| id.starts_with("ct:"));
            let (tool, options) = match method {
                Method::Live => ("qm", " --online"),
                Method::LiveWithDisks => ("qm", " --online --with-local-disks"),
                Method::Restart if is_container => ("pct", " --restart"),
                Method::Stopped => (if is_container { "pct" } else { "qm" }, ""),
                _ => return None,
            };
            format!("{tool} migrate {} {to}{options}", id.as_deref().unwrap_or("VMID"))
        }
        (MoveTool::Libvirt, _) if is_live || is_restart => {
            format!("pcs resource move {} {to}", id.unwrap_or(vm))
        }
        (MoveTool::Nutanix, _) if is_live || *method == Method::Paused => {
            format!("acli vm.migrate {vm} host={to} live={is_live}")
        }
        (MoveTool::Ganeti, _) => {
            let verb = match method {
                Method::Paused => "migrate --non-live",
                _ if is_live => "migrate",
                _ => "failover",
            };
            format!("gnt-instance {verb} --target-node={to} {vm}")
        }
        _ => return None,
    })
}
