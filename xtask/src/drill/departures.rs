//! Runs the scripts of `headroom what-if` for a drain and for a recovery.

use std::path::Path;

use serde_json::Value;

use super::Drill;
use super::headroom::{items, text};
use super::lab::Placement;
use super::scenarios::FAILED_NODE;
use crate::failure::{Failure, TaskResult};

impl Drill<'_> {
    /// Drains a node whose VMs prefer it, and returns it to service.
    pub fn drain_and_return(&self) -> TaskResult {
        let result = self.what_if("--drain", &self.collect("drain")?)?;
        self.run_script(&result, &[], &self.planned_placement(&result))?;
        let check = format!(
            "crm_attribute --node {FAILED_NODE} --name standby --query --quiet | grep -x on"
        );
        self.lab.shell("The check for standby", &check, &[])?;
        self.run_script(&result, &["--undo"], &self.scenario.placement())
    }

    /// Starts the VMs that the failure has left down.
    pub fn recover(&self, inventory: &Path) -> TaskResult {
        let result = self.what_if("--fail", inventory)?;
        self.run_script(&result, &[], &self.planned_placement(&result))
    }

    fn what_if(&self, option: &str, inventory: &Path) -> TaskResult<Value> {
        let result = self.headroom.what_if(option, FAILED_NODE, inventory)?;
        self.log(&format!("what-if {option}: {}", text(&result["headline"])));
        self.save("what-if.sh", text(&result["script"]))?;
        Ok(result)
    }

    fn planned_placement(&self, result: &Value) -> Placement {
        let mut placement = self.scenario.placement();
        for step in items(&result["steps"]) {
            for vm in items(&step["vms"]) {
                placement.insert(text(vm).to_owned(), text(&step["to"]).to_owned());
            }
        }
        placement
    }

    /// Fails if the script interrupts a running VM, or does not lead to this placement.
    fn run_script(&self, result: &Value, options: &[&str], expected: &Placement) -> TaskResult {
        let script = text(&result["script"]);
        self.lab.shell("The dry run", script, &[options, &["--dry-run"]].concat())?;
        let (output, observation) =
            self.observe(|| self.lab.shell("The script", script, options))?;
        self.log(output.trim_end());
        let interrupted = observation.interrupted();
        if !interrupted.is_empty() {
            return Err(Failure::new(format!(
                "The script stopped or rebooted {}.",
                interrupted.join(", ")
            )));
        }
        if observation.after != *expected {
            return Err(Failure::new(format!(
                "The VMs run on {:?}, and not on {expected:?}.",
                observation.after
            )));
        }
        Ok(())
    }
}
