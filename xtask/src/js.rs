//! Builds the core as an ES module with TypeScript types, for browsers and Node.js.
//!
//! `target/js/headroom.js` exports an `init` function; in Node.js it is given the bytes of `headroom_bg.wasm`.

use crate::bindings::{self, Aim, Bindings, Module, Part};
use crate::failure::{Failure, Outcome};
use crate::types;

/// The core with its bindings.
pub const MODULE: Module = Module {
    package: "headroom",
    part: Part::Library(&["js"]),
    name: "headroom",
    aim: Aim::Library,
};

/// The same module for tests. It compiles faster, and traps where a 32-bit `usize` overflows.
pub const DEBUG_MODULE: Module = Module {
    aim: Aim::Debug,
    ..MODULE
};

const PACKAGE: &str = "{\n  \"name\": \"headroom\",\n  \"private\": true,\n  \"type\": \"module\",\n  \
                       \"main\": \"headroom.js\",\n  \"types\": \"headroom.d.ts\"\n}\n";

/// Builds the module and writes it.
pub fn run() -> Outcome {
    write(&build(MODULE)?)
}

/// Writes a built module to `target/js`.
pub fn write(module: &Bindings) -> Outcome {
    let folder = bindings::target_folder().join("js");
    module.write(&folder, "headroom")?;
    let path = folder.join("package.json");
    std::fs::write(&path, PACKAGE).map_err(Failure::at(&path))?;
    println!("The JavaScript module is in {}.", folder.display());
    Ok(())
}

/// Compiles the module and gives it its types.
pub fn build(module: Module) -> Outcome<Bindings> {
    let mut module = module.build()?;
    module.typescript.extend(types::declarations()?.bytes());
    Ok(module)
}
