//! Runs the Headroom CLI and reads its JSON report.

use std::path::{Path, PathBuf};
use std::process::Command;

use serde_json::Value;

use super::capture_output;
use crate::failure::{Failure, TaskResult};
use crate::process;

/// The path of the CLI executable.
pub struct Headroom(PathBuf);

impl Headroom {
    /// The program that `HEADROOM` names, or else a development build.
    pub fn locate() -> TaskResult<Headroom> {
        let path = match std::env::var_os("HEADROOM") {
            Some(path) => path.into(),
            None => build()?,
        };
        capture_output(
            Command::new(&path).arg("--version"),
            &format!("The CLI {}", path.display()),
        )?;
        Ok(Headroom(path))
    }

    /// Assesses an inventory, and saves the report next to it.
    pub fn assess(&self, inventory: &Path) -> TaskResult<Report> {
        let mut command = Command::new(&self.0);
        command.args(["assess", "--format=json", "--advice", "--restarts", "--outage"]);
        let json = capture_output(command.arg(inventory), "`headroom assess`")?;
        let path = inventory.with_extension("json");
        std::fs::write(&path, &json).map_err(Failure::for_path(&path))?;
        let mut report: Value = serde_json::from_str(&json).map_err(|error| {
            Failure::new(format!("{} is not a report: {error}.", path.display()))
        })?;
        Ok(Report(report["answers"].take()))
    }

    /// The JSON result of a what-if in which a host leaves.
    pub fn what_if(&self, option: &str, host: &str, inventory: &Path) -> TaskResult<Value> {
        let json = capture_output(
            Command::new(&self.0).args(["what-if", "--format=json", option, host]).arg(inventory),
            "`headroom what-if`",
        )?;
        serde_json::from_str(&json)
            .map_err(|error| Failure::new(format!("The what-if is not JSON: {error}.")))
    }

    /// Exports a script. `fix` is the 1-based number of the recommended action.
    pub fn export(&self, kind: &str, fix: Option<usize>, inventory: &Path) -> TaskResult<String> {
        capture_output(
            Command::new(&self.0)
                .args(["export", kind])
                .args(fix.map(|number| format!("--fix={number}")))
                .arg(inventory),
            &format!("`headroom export {kind}`"),
        )
    }
}

/// Builds the CLI through one of its tests. `cargo build` would select different features than
/// `cargo test --workspace`, and recompile everything.
fn build() -> TaskResult<PathBuf> {
    let arguments = ["test", "--workspace", "--no-run", "--test", "assess"];
    let mut cargo = process::cargo();
    cargo.args(arguments).arg("--message-format=json-render-diagnostics").stderr(std::io::stderr());
    let messages = capture_output(&mut cargo, "Building the CLI")?;
    messages
        .lines()
        .filter_map(|line| serde_json::from_str::<Value>(line).ok())
        .filter(|message| message["target"]["name"] == "headroom")
        .find_map(|message| message["executable"].as_str().map(PathBuf::from))
        .ok_or_else(|| Failure::new("Cargo did not build the CLI. Set HEADROOM to its path."))
}

/// The `answers` of a report, as described in `docs/reference/report.md`.
pub struct Report(pub Value);

impl Report {
    pub fn status(&self) -> &str {
        text(&self.0["summary"]["status"])
    }

    pub fn headline(&self) -> &str {
        text(&self.0["summary"]["headline"])
    }

    pub fn actions(&self) -> &[Value] {
        items(&self.0["advice"]["actions"])
    }

    /// The predicted host of a VM after a failure, or `None` if it is down.
    pub fn predicted_host<'a>(
        &'a self,
        failed: &str,
        vm: &str,
        current: &'a str,
    ) -> Option<&'a str> {
        let ha = find(&self.0["summary"]["checks"], "check", "ha");
        if current == failed && ha["state"] == "fail" && text(&ha["reason"]).contains(failed) {
            return None;
        }
        match self.prediction(failed, vm) {
            Value::Null => (current != failed).then_some(current),
            entry => entry["host"].as_str(),
        }
    }

    /// Whether the report lists the VM as affected by a failure.
    pub fn is_affected(&self, failed: &str, vm: &str) -> bool {
        !self.prediction(failed, vm).is_null() || self.restart_seconds(failed, vm).is_some()
    }

    /// The predicted time from a failure until the VM's restart begins.
    pub fn restart_seconds(&self, failed: &str, vm: &str) -> Option<f64> {
        let outage = find(&self.0["outages"]["losses"], "host", failed);
        find(&outage["restarts"], "vm", vm)["beginsSeconds"].as_f64()
    }

    fn prediction(&self, failed: &str, vm: &str) -> &Value {
        let plan = find(&self.0["failoverCapacity"]["restartPlans"], "failedHost", failed);
        find(&plan["predicted"], "vm", vm)
    }
}

pub fn text(value: &Value) -> &str {
    value.as_str().unwrap_or_default()
}

pub fn items(value: &Value) -> &[Value] {
    value.as_array().map_or(&[], Vec::as_slice)
}

/// The item with this value in a field, or `Null`.
fn find<'a>(list: &'a Value, field: &str, value: &str) -> &'a Value {
    items(list).iter().find(|item| item[field] == value).unwrap_or(&Value::Null)
}
