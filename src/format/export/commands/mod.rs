//! How does a placement become commands for the platform's own tools?
//!
//! One command for each VM that moves, in an order in which each step fits; a failure ends the
//! script, because the steps after it rely on it. Names are arguments and nothing else
//! ([`quote`]): a step whose names cannot be passed safely becomes a remark.

#[path = "../../../compat/format/commands.rs"]
mod compat;
mod dialect;
mod quote;

use dialect::Dialect;
use quote::remark;

use crate::model::PlatformId;

#[doc(hidden)]
pub use self::compat::*;

/// How a VM moves.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Mode {
    /// By live migration: the VM keeps running.
    Live,
    /// Saved and restored: it does not answer meanwhile.
    Quick,
    /// It is stopped: only its owner changes.
    Stopped,
    /// A container: it is shut down, and started on the other host.
    Restarted,
    /// A VM for whose processor the other host has none: it is shut down, and started there.
    StartedAnew,
}

/// A VM that moves.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct VmMove {
    /// The VM.
    pub vm: String,
    /// The host on which the VM runs before the move.
    pub from: String,
    /// The host on which the VM runs after the move.
    pub to: String,
    /// How it moves.
    pub way: Mode,
    /// How long that is likely to take; empty: not known.
    pub time: String,
}

/// What a script says and does.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct Script {
    /// What it is about, a sentence each.
    pub remarks: Vec<String>,
    /// In this order.
    pub steps: Vec<VmMove>,
    /// Moves that no order was found for: as remarks.
    pub stuck: Vec<VmMove>,
}

/// What the name of a script for a platform ends with: `ps1` or `sh`.
pub fn ending(platform: PlatformId) -> &'static str {
    Dialect(platform.facts().move_tool).ending()
}

/// The script for a platform.
pub fn commands(platform: PlatformId, script: &Script) -> String {
    let dialect = Dialect(platform.facts().move_tool);
    let remark = |text: &str| remark(text, dialect.is_powershell());
    let mut text = dialect.first_line().to_owned();
    for sentence in &script.remarks {
        text += &remark(sentence);
    }
    for sentence in dialect.remarks() {
        text += &remark(sentence);
    }
    if !script.steps.is_empty() {
        text += dialect.beginning();
    }
    let all = script.steps.len();
    for (number, step) in (1..).zip(&script.steps) {
        text.push('\n');
        text += &remark(&title(dialect, number, all, step));
        text += &match dialect.command(step) {
            Some(command) => command + "\n",
            None => remark(&format!(
                "Left to you, {}: {}",
                match step.way {
                    Mode::Live | Mode::Quick => "its names are no safe arguments",
                    Mode::Stopped | Mode::Restarted | Mode::StartedAnew => {
                        "this tool has no command for it, or its names are no safe arguments"
                    }
                },
                in_words(step)
            )),
        };
    }
    if !script.stuck.is_empty() {
        text.push('\n');
        text += &remark("No order was found in which these fit:");
    }
    for step in &script.stuck {
        text += &remark(&in_words(step));
    }
    text
}

fn title(dialect: Dialect, number: usize, all: usize, step: &VmMove) -> String {
    let way = match step.way {
        Mode::Live => "live",
        Mode::Quick if dialect.saves() => "saved and restored",
        Mode::Quick => {
            return format!("{number} of {all}: live, though it is not expected to end by itself");
        }
        Mode::Stopped => "stopped",
        Mode::Restarted => "shut down, and started there",
        Mode::StartedAnew => "shut down, and started there on another processor",
    };
    match step.time.as_str() {
        "" => format!("{number} of {all}: {way}"),
        time => format!("{number} of {all}: {way}, likely {time}"),
    }
}

fn in_words(step: &VmMove) -> String {
    format!("{} from {} to {}", step.vm, step.from, step.to)
}
