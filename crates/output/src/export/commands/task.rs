//! The steps of a script, and the line that each has in it.

use std::time::Duration;

use headroom_model::model::Plan;
use headroom_solver::cluster::{Cluster, VmIndex};

use super::dialect::Dialect;
use super::{Method, VmMove};
use crate::export::vm_id::script_id;

/// For how long an emptied host leaves.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(in crate::export) enum Departure {
    Temporary,
    /// Powered-off VMs and templates must leave too.
    Permanent,
    /// So must all vSAN data.
    PermanentWithVsan,
}

impl Departure {
    /// The option of the step in the templates.
    pub(super) fn keyword(self) -> Option<&'static str> {
        match self {
            Departure::Temporary => None,
            Departure::Permanent => Some("retire"),
            Departure::PermanentWithVsan => Some("retire-vsan"),
        }
    }
}

/// What a script needs to look up a VM.
pub(in crate::export) struct VmName {
    pub(super) id: Option<String>,
    pub(super) name: String,
}

impl VmName {
    pub(in crate::export) fn new(plan: &Plan, cluster: &Cluster, index: VmIndex) -> VmName {
        let vm = &cluster.vms[index];
        VmName { id: script_id(plan, vm).map(str::to_owned), name: cluster.vm_name(index) }
    }

    pub(super) fn script_line(&self, dialect: Dialect, verb: &str, text: &[&str]) -> String {
        dialect.step(
            verb,
            &[("Id", self.id.as_deref().as_slice()), ("Name", &[&self.name]), ("Text", text)],
        )
    }
}

/// One step of a move script.
pub(in crate::export) enum Task {
    Move(ScriptedMove),
    /// An instruction that the administrator must follow before the script continues.
    Manual(String),
    /// A VM that is down, and the instruction for the case that the cluster manager does not start it.
    Start(VmName, String),
    /// Puts this host into maintenance.
    Drain(String, Departure),
}

/// A move, with the details that the platform's tool needs.
pub(in crate::export) struct ScriptedMove {
    pub step: VmMove,
    /// The platform's id of the VM.
    pub id: Option<String>,
    pub method: Method,
    /// The duration that the cluster's migration timeout must allow, or `Duration::MAX` if no
    /// timeout is enough. `None` if the script need not check the timeout.
    pub max_duration: Option<Duration>,
    /// Whether the platform's maintenance command is expected to make the move.
    pub is_automatic: bool,
    /// The keyword that permits the script to keep the VM from moving back.
    pub option: Option<&'static str>,
}

impl Task {
    /// The manual step for a Hyper-V VM that the cluster's commands cannot move.
    pub(in crate::export) fn without_role(vm_move: &ScriptedMove) -> Task {
        Task::Manual(format!(
            "{} with Hyper-V Manager, or shut it down. It has no cluster role.",
            vm_move.instruction()
        ))
    }

    /// Replaces a move that is predicted to fail with a manual step.
    pub(in crate::export) fn manual_if_refused(self) -> Task {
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

    /// The manual step for a VM that is listed with a number, because another one has its `name`.
    pub(in crate::export) fn with_shared_name(step: &VmMove, name: &str) -> Task {
        let VmMove { vm, from, to, .. } = step;
        Task::Manual(format!(
            "Move the VM {name} that runs on {from} to {to}. Several VMs have this name, so the script \
             cannot select it. Headroom lists it as {vm}."
        ))
    }

    /// The manual step for a move that a placement rule does not permit.
    pub(in crate::export) fn forbidden(step: &VmMove) -> Task {
        let VmMove { vm, from, to, .. } = step;
        Task::Manual(format!(
            "A placement rule keeps {vm} from running on {to}. Choose another host, or change the rule \
             and then move it there from {from}."
        ))
    }

    /// The manual step for a move for which no feasible order was found.
    pub(in crate::export) fn stuck(step: &VmMove) -> Task {
        Task::Manual(format!(
            "Free capacity on {}, then move {} there from {}. Headroom found no order in which it fits.",
            step.to, step.vm, step.from
        ))
    }
}

impl ScriptedMove {
    /// Identifies the VM by `(platform id, name)`.
    pub(super) fn vm_key(&self) -> (Option<&str>, &str) {
        (self.id.as_deref(), &self.step.vm)
    }

    pub(super) fn instruction(&self) -> String {
        let VmMove { vm, from, to, .. } = &self.step;
        match &self.id {
            Some(id) => format!("Move {vm} ({id}) from {from} to {to}"),
            None => format!("Move {vm} from {from} to {to}"),
        }
    }

    /// The method and the estimated time.
    pub(super) fn summary(&self) -> String {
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
    pub(super) fn script_line(&self, dialect: Dialect, route: &[&str], leg: usize) -> String {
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
            _ => time.as_secs().to_string(),
        });
        let (seconds, refusal) = (seconds.as_deref(), self.method.refusal());
        let option = self.is_automatic.then_some("automatic").or(self.option);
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

pub(super) fn manual_step(dialect: Dialect, text: &str) -> String {
    dialect.step("manual", &[("Manual", &[text])])
}
