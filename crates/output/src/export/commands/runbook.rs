//! Writes an ordered list of moves and manual steps as a script.

use std::collections::BTreeMap;

use headroom_model::model::platform::MoveTool;
use headroom_model::model::{Plan, PlatformId};

use super::dialect::Dialect;
use super::review;
use super::task::{Departure, Task, VmName, manual_step};

/// The content of a move script.
#[derive(Default)]
pub(in crate::export) struct Runbook {
    /// The sentences of the header.
    pub notes: Vec<String>,
    /// An assumption that a shell script cannot check, and prints before its first move.
    pub assumption: Option<String>,
    pub tasks: Vec<Task>,
    /// The VMs that Pacemaker may reboot, because a manual step has announced it.
    pub rebooted: Vec<VmName>,
    /// The platform's command for the drains, which the header shows.
    pub maintenance_command: Option<String>,
}

impl Runbook {
    /// Makes the move of this VM last, with a ban from its source node.
    pub(in crate::export) fn hold(&mut self, vm: &str) {
        for task in &mut self.tasks {
            if let Task::Move(vm_move) = task
                && vm_move.step.vm == vm
            {
                vm_move.option = Some("hold");
            }
        }
    }

    /// The script for the plan's platform, or a list of steps if its cluster manager has no script.
    pub(in crate::export) fn text_for(&self, plan: &Plan) -> String {
        if plan.platform.is_managed_kvm() {
            self.checklist(plan.platform)
        } else {
            self.script(plan.platform_facts().move_tool)
        }
    }

    /// The script for a platform's tool.
    pub(in crate::export) fn script(&self, tool: MoveTool) -> String {
        let dialect = Dialect(tool);
        let mut text = dialect.header(self.notes.iter().map(String::as_str));
        if self.tasks.is_empty() {
            return text;
        }
        let is_refused =
            |task: &Task| matches!(task, Task::Move(vm_move) if vm_move.method.refusal().is_some());
        if self.tasks.iter().any(is_refused) {
            text += &dialect.comment(
                "Warning: a move is predicted to fail, so the script stops before its first step.",
            );
        }
        text += &review::steps(&self.tasks, self.maintenance_command.as_deref(), dialect);
        text += &dialect.comment(dialect.run_instructions());
        text += &dialect.comment(if dialect.is_powershell() {
            "Try it with -DryRun first. If it stops, fix the cause and run it again."
        } else {
            "Try it with --dry-run first. If it stops, fix the cause and run it again."
        });
        let has_drain = self.tasks.iter().any(|task| matches!(task, Task::Drain(..)));
        let mut parameters = "[int] $Confirmed = 0, [int] $Timeout = 3600".to_owned();
        let mut templates = dialect.move_templates();
        if has_drain {
            let option = if dialect.is_powershell() { "-Undo" } else { "--undo" };
            let returns = |task: &Task| matches!(task, Task::Drain(_, Departure::Temporary));
            let occasion = if self.tasks.iter().any(returns) {
                "After the maintenance"
            } else {
                "If you cancel the retirement"
            };
            text += &dialect.comment(&format!(
                "{occasion}, run it with {option} to return the host to service."
            ));
            parameters += ", [switch] $Undo";
            templates.extend(dialect.drain_templates());
        }
        // The hosts that each VM visits, and the number of its moves written so far.
        let mut routes: BTreeMap<_, (Vec<&str>, usize)> = BTreeMap::new();
        for task in &self.tasks {
            if let Task::Move(vm_move) = task {
                let start = || (vec![vm_move.step.from.as_str()], 0);
                let (route, _) = routes.entry(vm_move.vm_key()).or_insert_with(start);
                route.push(&vm_move.step.to);
            }
        }
        let (mut steps, total) = (String::new(), self.tasks.len());
        if let Some(assumption) = &self.assumption {
            steps += &dialect.step("note", &[("Note", &[assumption])]);
        }
        for vm in &self.rebooted {
            steps += &vm.script_line(dialect, "may_reboot", &[]);
        }
        for (number, task) in (1..).zip(&self.tasks) {
            let (summary, line) = match task {
                Task::Start(vm, instruction)
                    if matches!(tool, MoveTool::Libvirt | MoveTool::Proxmox)
                        && dialect.can_address(vm.id.as_deref(), &vm.name, &[]) =>
                {
                    ("start".to_owned(), vm.script_line(dialect, "await_start", &[instruction]))
                }
                Task::Drain(host, departure) if dialect.can_address(None, host, &[host]) => {
                    let option = departure.keyword();
                    let fields: [(&str, &[&str]); 2] =
                        [("Drain", &[host]), ("Option", option.as_slice())];
                    ("maintenance".to_owned(), dialect.step("drain", &fields))
                }
                Task::Drain(host, _) => {
                    ("manual step".to_owned(), manual_step(dialect, &drain_instruction(host)))
                }
                Task::Manual(instruction) | Task::Start(_, instruction) => {
                    ("manual step".to_owned(), manual_step(dialect, instruction))
                }
                Task::Move(vm_move) => {
                    let (route, leg) = routes.entry(vm_move.vm_key()).or_default();
                    let line = vm_move.script_line(dialect, route, *leg);
                    *leg += 1;
                    (vm_move.summary(), line)
                }
            };
            steps += "  ";
            steps += &dialect.comment(&format!("{number} of {total}: {summary}"));
            steps += &line;
        }
        text + dialect.body(&parameters, &steps, &templates).as_str()
    }

    /// The steps as a plain list, for a cluster manager that no script supports.
    ///
    /// The list consists of shell comments, so that running it by mistake executes no name.
    pub(in crate::export) fn checklist(&self, platform: PlatformId) -> String {
        let dialect = Dialect(MoveTool::Libvirt);
        let mut text = dialect.header(self.notes.iter().map(String::as_str));
        if self.tasks.is_empty() {
            return text;
        }
        let tool = match platform {
            PlatformId::KubeVirt => "KubeVirt, by creating a VirtualMachineInstanceMigration",
            PlatformId::Ovirt => "oVirt, in the Administration Portal or the REST API",
            PlatformId::OpenStack => "OpenStack, using \"openstack server migrate\"",
            PlatformId::CloudStack => "CloudStack, using migrateVirtualMachine",
            _ => "the cluster manager",
        };
        text += &dialect.comment(&format!("Make these moves with {tool}."));
        text +=
            "# Keep their order, and check that each has finished before you start the next.\n\n";
        for (number, task) in (1..).zip(&self.tasks) {
            text += &dialect.comment(&match task {
                Task::Manual(instruction) | Task::Start(_, instruction) => {
                    format!("{number}. {instruction}")
                }
                Task::Drain(host, _) => format!("{number}. {}", drain_instruction(host)),
                Task::Move(vm_move) => {
                    let instruction = vm_move.instruction();
                    match vm_move.method.refusal() {
                        Some(reason) => {
                            format!("{number}. Do not start this step. {instruction}. {reason}")
                        }
                        None => format!("{number}. {instruction}: {}.", vm_move.summary()),
                    }
                }
            });
        }
        text + "\necho 'This file only lists the moves. Nothing was changed.' >&2\nexit 1\n"
    }
}

fn drain_instruction(host: &str) -> String {
    format!("Check that {host} is empty, and put it into maintenance.")
}
