//! Applies Headroom's advice to the lab, as an administrator would.

use std::path::Path;

use serde_json::Value;

use super::Drill;
use super::headroom::{Report, items, text};
use super::scenarios::Fix;
use crate::failure::{Failure, TaskResult};

impl Drill<'_> {
    /// Applies a fix. Returns the status that Headroom promises after it.
    pub fn apply(&self, fix: Fix, report: &Report, inventory: &Path) -> TaskResult<String> {
        let mut actions = (1..).zip(report.actions());
        let action = match fix {
            Fix::First => actions.next(),
            Fix::FirstWith(phrase) => {
                actions.find(|(_, action)| steps(action).any(|step| step.contains(phrase)))
            }
            Fix::RefusedMoves => {
                self.expect_refused_moves(inventory)?;
                return Ok(report.status().to_owned());
            }
        };
        let (number, action) = action.ok_or_else(|| {
            Failure::new("Headroom does not recommend the fix that this scenario applies.")
        })?;
        for step in steps(action) {
            self.log(&format!("Applying: {step}"));
            if let Some(kind) = export_kind(step) {
                let script = self.headroom.export(kind, Some(number), inventory)?;
                self.save(&format!("{kind}.sh"), &script)?;
                self.lab.shell("The dry run", &script, &["--dry-run"])?;
                self.lab.shell("The exported script", &script, &[])?;
            } else {
                let command = strategy_command(step)?;
                self.log(&format!("$ {command}"));
                self.lab.shell("The recommended command", &command, &[])?;
            }
            self.lab.call(&["settle"])?;
        }
        Ok(text(&action["status"]).to_owned())
    }

    fn expect_refused_moves(&self, inventory: &Path) -> TaskResult {
        let script = self.headroom.export("moves", None, inventory)?;
        self.save("moves.sh", &script)?;
        match self.lab.shell("The move script", &script, &[]) {
            Ok(_) => {
                Err(Failure::new("The move script should have stopped before its first migration."))
            }
            Err(refusal) if refusal.to_string().contains("timeout") => {
                self.log(&format!("As expected: {refusal}"));
                Ok(())
            }
            Err(other) => Err(other),
        }
    }
}

fn steps(action: &Value) -> impl Iterator<Item = &str> {
    items(&action["steps"]).iter().map(text)
}

/// The export that carries out a step.
fn export_kind(step: &str) -> Option<&'static str> {
    if step.contains("restart-preferences") {
        Some("restart-preferences")
    } else {
        step.starts_with("Move ").then_some("fewest-moves")
    }
}

/// The command for a step that names a placement strategy.
fn strategy_command(step: &str) -> TaskResult<String> {
    ["balanced", "utilization", "minimal"]
        .into_iter()
        .find(|name| step.contains(&format!("placement-strategy to {name}")))
        .map(|name| format!("pcs property set placement-strategy={name}"))
        .ok_or_else(|| Failure::new(format!("The lab cannot apply this step: {step}")))
}
