//! Compiles the browser modules in the background while other steps run.
//!
//! Optimizing one takes minutes on a single core. The step that needs a module runs the same
//! command again, which finds the work done, waits for it, or shows the error. Output and status
//! are therefore ignored here.

use std::process::{Child, Stdio};

use crate::bindings::Module;
use crate::failure::TaskResult;

/// Running Cargo processes, which are killed on drop.
pub struct BackgroundBuilds(Vec<Child>);

impl BackgroundBuilds {
    /// Starts compiling the modules.
    pub fn start(modules: impl IntoIterator<Item = Module>) -> TaskResult<BackgroundBuilds> {
        let mut builds = BackgroundBuilds(Vec::new());
        for module in modules {
            let mut cargo = module.compile_command()?;
            let command = cargo.stdout(Stdio::null()).stderr(Stdio::null());
            builds.0.extend(command.spawn().ok());
        }
        Ok(builds)
    }
}

impl Drop for BackgroundBuilds {
    fn drop(&mut self) {
        for cargo in &mut self.0 {
            // Ignore errors, because the process may have exited already.
            let _ = cargo.kill();
            let _ = cargo.wait();
        }
    }
}
