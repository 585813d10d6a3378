//! Scripts that move VMs or install restart preferences with the platform's own tools.
//!
//! A move script checks the cluster first, makes one move at a time, verifies it, and stops at the
//! first unexpected result. `docs/reference/export.md` describes the scripts.
//!
//! Invariant: a name from the plan is never executed as code. A step whose names cannot be passed
//! safely becomes a manual step, at which the script stops.

mod dialect;
mod method;
pub(super) mod preferences;
mod quote;
mod review;
mod runbook;
mod task;

use dialect::Dialect;
pub(super) use method::Method;
pub(super) use runbook::Runbook;
pub(super) use task::{Departure, ScriptedMove, Task, VmName};

use headroom_model::model::PlatformId;

/// How a VM moves.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Mode {
    /// By live migration: the VM keeps running.
    Live,
    /// By save and restore, or by a paused migration. A script whose tool has neither refuses it.
    Quick,
    /// The VM is stopped, so only its owner changes.
    Stopped,
    /// A container, which is shut down and started on the target.
    Restarted,
    /// A VM that is shut down and started on the target, because the CPUs are incompatible.
    StartedAnew,
}

/// A VM that moves.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct VmMove {
    /// The VM's name.
    pub vm: String,
    /// The host on which the VM runs before the move.
    pub from: String,
    /// The host on which the VM runs after the move.
    pub to: String,
    /// The migration mode.
    pub way: Mode,
    /// The estimated time, or empty if unknown.
    pub time: String,
}

/// The content of a script.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct Script {
    /// The sentences of the header comment.
    pub remarks: Vec<String>,
    /// The moves, in order.
    pub steps: Vec<VmMove>,
    /// Moves for which no feasible order was found. They become manual steps at the end.
    pub stuck: Vec<VmMove>,
}

/// The file name extension of a platform's scripts: `ps1` or `sh`.
pub fn file_extension(platform: PlatformId) -> &'static str {
    Dialect(platform.facts().move_tool).file_extension()
}

/// The script for a platform. It looks up VMs by name, whereas [`exported`](super::exported) also
/// uses the ids and the cluster manager of a plan.
pub fn commands(platform: PlatformId, script: &Script) -> String {
    let moves = script.steps.iter().map(|step| {
        Task::Move(ScriptedMove {
            step: step.clone(),
            id: None,
            method: Method::new(step.way, platform.facts().move_tool),
            max_duration: None,
            is_automatic: false,
            option: None,
        })
    });
    let runbook = Runbook {
        assumption: None,
        rebooted: Vec::new(),
        maintenance_command: None,
        notes: script.remarks.clone(),
        tasks: moves.chain(script.stuck.iter().map(Task::stuck)).collect(),
    };
    runbook.script(platform.facts().move_tool)
}
