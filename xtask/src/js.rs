//! Builds the core as an ES module with TypeScript types, for browsers and Node.js.
//!
//! `target/js/headroom.js` exports an `init` function; in Node.js it is given the bytes of `headroom_bg.wasm`.

use crate::bindings::{self, Bindings, BuildGoal, CargoTarget, Module};
use crate::failure::{Failure, TaskResult};
use crate::types;

/// The core with its bindings.
pub const MODULE: Module = Module {
    package: "headroom",
    target: CargoTarget::Library(&["js"]),
    name: "headroom",
    goal: BuildGoal::Library,
};

/// The same module for tests. It compiles faster, and traps where a 32-bit `usize` overflows.
pub const DEBUG_MODULE: Module = Module {
    goal: BuildGoal::Debug,
    target: CargoTarget::Library(&["js", "web-app-features"]),
    ..MODULE
};

const PACKAGE: &str = "{\n  \"name\": \"headroom\",\n  \"private\": true,\n  \"type\": \"module\",\n  \
                       \"main\": \"headroom.js\",\n  \"types\": \"headroom.d.ts\"\n}\n";

/// Builds the module and writes it.
pub fn run() -> TaskResult {
    write(&build(MODULE)?)
}

/// Writes a built module to `target/js`.
pub fn write(module: &Bindings) -> TaskResult {
    let folder = bindings::target_folder().join("js");
    module.write(&folder, "headroom")?;
    let path = folder.join("package.json");
    std::fs::write(&path, PACKAGE).map_err(Failure::for_path(&path))?;
    println!("The JavaScript module is in {}.", folder.display());
    Ok(())
}

/// Compiles the module, and appends the types generated from the schemas.
pub fn build(module: Module) -> TaskResult<Bindings> {
    let mut module = module.build()?;
    module.typescript.extend(types::declarations()?.bytes());
    Ok(module)
}
