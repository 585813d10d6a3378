//! Writes an ordered list of moves and manual steps as a script.

use std::collections::BTreeMap;
use std::time::Duration;

use super::dialect::Dialect;
use super::{Method, VmMove};
use crate::cluster::{Cluster, VmIndex};
use crate::model::platform::MoveTool;
use crate::model::{ClusterManager, Plan};

/// The content of a move script.
#[derive(Default)]
pub(in crate::format::export) struct Runbook {
    /// The sentences of the header.
    pub notes: Vec<String>,
    /// An assumption that a shell script cannot check, and prints before its first move.
    pub assumption: Option<String>,
    pub tasks: Vec<Task>,
    /// The VMs that Pacemaker may reboot, because a manual step has announced it.
    pub rebooted: Vec<VmName>,
    /// Whether an emptied host leaves the cluster instead of returning to service.
    pub retires_hosts: bool,
}

/// What a script needs to look up a VM.
pub(in crate::format::export) struct VmName {
    id: Option<String>,
    name: String,
}

impl VmName {
    pub(in crate::format::export) fn new(plan: &Plan, cluster: &Cluster, index: VmIndex) -> VmName {
        let vm = &cluster.vms[index];
        VmName {
            id: plan.vms[vm.group].id(vm.member).map(str::to_owned),
            name: cluster.vm_name(index),
        }
    }

    fn script_line(&self, dialect: Dialect, verb: &str, text: &[&str]) -> String {
        dialect.step(
            verb,
            &[("Id", self.id.as_deref().as_slice()), ("Name", &[&self.name]), ("Text", text)],
        )
    }
}

/// One step of a move script.
pub(in crate::format::export) enum Task {
    Move(ScriptedMove),
    /// An instruction that the administrator must follow before the script continues.
    Manual(String),
    /// A VM that is down, and the instruction for the case that the cluster manager does not start it.
    Start(VmName, String),
    /// Puts this host into maintenance.
    Drain(String),
}

/// A move, with the details that the platform's tool needs.
pub(in crate::format::export) struct ScriptedMove {
    pub step: VmMove,
    /// The platform's id of the VM.
    pub id: Option<String>,
    pub method: Method,
    /// The duration that the cluster's migration timeout must allow, or `Duration::MAX` if no
    /// timeout is enough. `None` if the script need not check the timeout.
    pub max_duration: Option<Duration>,
    /// Whether the platform's maintenance command is expected to make the move.
    pub is_automatic: bool,
    /// The keyword that permits the script to turn off the VM's failback.
    pub failback: Option<&'static str>,
}

impl Task {
    /// The manual step for a Hyper-V VM that the cluster's commands cannot move.
    pub(in crate::format::export) fn without_role(vm_move: &ScriptedMove) -> Task {
        Task::Manual(format!(
            "{} with Hyper-V Manager, or shut it down. It has no cluster role.",
            vm_move.instruction()
        ))
    }

    /// Replaces a move that is predicted to fail with a manual step.
    pub(in crate::format::export) fn manual_if_refused(self) -> Task {
        if let Task::Move(vm_move) = &self
            && let Some(reason) = vm_move.method.refusal()
        {
            let VmMove { vm, to, .. } = &vm_move.step;
            return Task::Manual(format!(
                "The script cannot move {vm}. {reason} Or shut the VM down, and start it on {to}."
            ));
        }
        self
    }

    /// The manual step for a move for which no feasible order was found.
    pub(in crate::format::export) fn stuck(step: &VmMove) -> Task {
        Task::Manual(format!(
            "Free capacity on {}, then move {} there from {}. Headroom found no order in which it fits.",
            step.to, step.vm, step.from
        ))
    }
}

impl ScriptedMove {
    /// Identifies the VM by `(platform id, name)`.
    fn vm_key(&self) -> (Option<&str>, &str) {
        (self.id.as_deref(), &self.step.vm)
    }

    fn instruction(&self) -> String {
        let VmMove { vm, from, to, .. } = &self.step;
        match &self.id {
            Some(id) => format!("Move {vm} ({id}) from {from} to {to}"),
            None => format!("Move {vm} from {from} to {to}"),
        }
    }

    /// The method and the estimated time.
    fn summary(&self) -> String {
        let (label, time) = (self.method.label(), &self.step.time);
        if self.is_automatic {
            return format!("{label}, left to the maintenance command");
        }
        if time.is_empty() || self.method.refusal().is_some() {
            label.to_owned()
        } else {
            format!("{label}, about {time}")
        }
    }

    /// Renders this move as a script line. `route` lists all hosts that the VM visits, and this
    /// move starts at `route[leg]`.
    fn script_line(&self, dialect: Dialect, route: &[&str], leg: usize) -> String {
        let (id, name) = self.vm_key();
        // A script infers its progress from the VM's current host, which is ambiguous if the VM
        // visits a host twice.
        let revisits_host = (1..route.len()).any(|index| route[..index].contains(&route[index]));
        let hosts = [route, &[self.step.from.as_str()]].concat();
        if revisits_host || !dialect.can_address(id, name, &hosts) {
            let reason = if revisits_host {
                "The script cannot track a VM that returns to a host."
            } else {
                "The script cannot pass these names safely."
            };
            let refusal = self.method.refusal().unwrap_or_default();
            let text = format!("{}. {reason} {refusal}", self.instruction());
            return manual_step(dialect, text.trim_end());
        }
        let seconds = self.max_duration.map(|time| match time {
            Duration::MAX => "unbounded".to_owned(),
            _ => time.as_secs().saturating_add(1).to_string(),
        });
        let (seconds, refusal) = (seconds.as_deref(), self.method.refusal());
        let option = self.is_automatic.then_some("automatic").or(self.failback);
        let fields: [(&str, &[&str]); 10] = [
            ("Mode", &[self.method.keyword()]),
            ("Id", id.as_slice()),
            ("Name", &[name]),
            ("From", &[&self.step.from]),
            ("To", &[&self.step.to]),
            ("Earlier", route.get(..leg).unwrap_or_default()),
            ("Later", route.get(leg + 2..).unwrap_or_default()),
            ("Seconds", seconds.as_slice()),
            ("Refusal", refusal.as_slice()),
            ("Option", option.as_slice()),
        ];
        dialect.step("move", &fields)
    }
}

fn manual_step(dialect: Dialect, text: &str) -> String {
    dialect.step("manual", &[("Manual", &[text])])
}

impl Runbook {
    /// The script for the plan's platform, or a list of steps if its cluster manager has no script.
    pub(in crate::format::export) fn text_for(&self, plan: &Plan) -> String {
        match plan.foreign_manager() {
            Some(manager) => self.checklist(manager),
            None => self.script(plan.platform_facts().move_tool),
        }
    }

    /// The script for a platform's tool.
    pub(in crate::format::export) fn script(&self, tool: MoveTool) -> String {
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
        text += &dialect.comment(dialect.run_instructions());
        text += &dialect.comment(if dialect.is_powershell() {
            "Try it with -DryRun first. If it stops, fix the cause and run it again."
        } else {
            "Try it with --dry-run first. If it stops, fix the cause and run it again."
        });
        let has_drain = self.tasks.iter().any(|task| matches!(task, Task::Drain(_)));
        let mut parameters = "[int] $Confirmed = 0, [int] $Timeout = 3600".to_owned();
        let mut templates = dialect.move_templates();
        if has_drain {
            let option = if dialect.is_powershell() { "-Undo" } else { "--undo" };
            let occasion = if self.retires_hosts {
                "If you cancel the retirement"
            } else {
                "After the maintenance"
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
                Task::Drain(host) if dialect.can_address(None, host, &[host]) => {
                    ("maintenance".to_owned(), dialect.step("drain", &[("Drain", &[host])]))
                }
                Task::Drain(host) => {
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
    pub(in crate::format::export) fn checklist(&self, manager: ClusterManager) -> String {
        let dialect = Dialect(MoveTool::Libvirt);
        let mut text = dialect.header(self.notes.iter().map(String::as_str));
        if self.tasks.is_empty() {
            return text;
        }
        let tool = match manager {
            ClusterManager::KubeVirt => "KubeVirt, by creating a VirtualMachineInstanceMigration",
            ClusterManager::Ovirt => "oVirt, in the Administration Portal or the REST API",
            ClusterManager::OpenStack => "OpenStack, using \"openstack server migrate\"",
            ClusterManager::CloudStack => "CloudStack, using migrateVirtualMachine",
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
                Task::Drain(host) => format!("{number}. {}", drain_instruction(host)),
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
