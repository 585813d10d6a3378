//! What is compiled while other steps run? The modules for the browser.
//!
//! Optimising one takes minutes on a single processor. The step that needs it runs the same command again, which
//! finds the work done, waits for it, or fails in plain view: so nothing is shown or judged here.

use std::process::{Child, Stdio};

use crate::bindings::Module;
use crate::failure::Outcome;

/// Compilations under way. They end when this is dropped.
pub struct Ahead(Vec<Child>);

impl Ahead {
    /// Starts to compile the modules.
    pub fn start(modules: impl IntoIterator<Item = Module>) -> Outcome<Ahead> {
        let mut ahead = Ahead(Vec::new());
        for module in modules {
            let mut cargo = module.compilation()?;
            let silent = cargo.stdout(Stdio::null()).stderr(Stdio::null());
            ahead.0.extend(silent.spawn().ok());
        }
        Ok(ahead)
    }
}

impl Drop for Ahead {
    fn drop(&mut self) {
        for cargo in &mut self.0 {
            // One that has ended already is as it should be.
            let _ = cargo.kill();
            let _ = cargo.wait();
        }
    }
}
