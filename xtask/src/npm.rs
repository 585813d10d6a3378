//! Builds the npm package from the JavaScript module.
//!
//! `target/npm/headroom` contains the module, its WebAssembly, a Node.js entry point that loads it,
//! types, JSON Schemas, licenses and a README. Nothing is published here.

use std::path::{Path, PathBuf};

use crate::bindings::{self, Bindings, BuildGoal};
use crate::failure::{Failure, TaskResult};
use crate::{js, types};

/// The workspace version.
const VERSION: &str = env!("CARGO_PKG_VERSION");

/// The entry point for Node.js, which reads the WebAssembly file from disk instead of fetching it.
const NODE_ENTRY_POINT: &str = "\
// The module in Node.js: ready when it is imported. `init` is there so that the same program runs in browsers, too.
import { readFileSync } from 'node:fs';
import { initSync } from './headroom.js';

initSync({ module: readFileSync(new URL('./headroom_bg.wasm', import.meta.url)) });

export * from './headroom.js';
export default async function init() {}
";

/// Files to copy unchanged, as `(repository path, package path)`.
const COPIES: [(&str, &str); 7] = [
    ("src/js/README.md", "README.md"),
    ("docs/schema/report-v1.schema.json", "report-v1.schema.json"),
    ("docs/schema/clusters-v1.schema.json", "clusters-v1.schema.json"),
    ("docs/schema/overview-v1.schema.json", "overview-v1.schema.json"),
    ("docs/schema/module-v1.schema.json", "module-v1.schema.json"),
    ("LICENSE-APACHE", "LICENSE-APACHE"),
    ("LICENSE-MIT", "LICENSE-MIT"),
];

/// The folder of the package.
pub fn folder() -> PathBuf {
    bindings::target_folder().join("npm/headroom")
}

/// Builds the package and writes it.
pub fn run() -> TaskResult {
    write(&js::build(js::MODULE)?, js::MODULE.goal)
}

/// Writes the package of a built module.
pub fn write(module: &Bindings, goal: BuildGoal) -> TaskResult {
    let folder = folder();
    if folder.exists() {
        std::fs::remove_dir_all(&folder).map_err(Failure::for_path(&folder))?;
    }
    module.write(&folder, "headroom")?;
    let write_file = |name: &str, content: &[u8]| {
        let path = folder.join(name);
        std::fs::write(&path, content).map_err(Failure::for_path(&path))
    };
    write_file("node.js", NODE_ENTRY_POINT.as_bytes())?;
    write_file("package.json", manifest(VERSION, goal).as_bytes())?;
    for (from, to) in COPIES {
        write_file(to, &read(&crate::root().join(from))?)?;
    }
    for name in plan_schemas() {
        write_file(&name, &read(&crate::root().join("docs/schema").join(&name))?)?;
    }
    println!("The npm package, version {VERSION}, is in {}.", folder.display());
    Ok(())
}

fn plan_schemas() -> impl Iterator<Item = String> {
    types::plan_versions().map(|version| format!("plan-v{version}.schema.json"))
}

fn read(path: &Path) -> TaskResult<Vec<u8>> {
    std::fs::read(path).map_err(Failure::for_path(path))
}

/// The `package.json` of a version. A debug build is private, so that npm refuses to publish it.
fn manifest(version: &str, goal: BuildGoal) -> String {
    let is_private = goal == BuildGoal::Debug;
    let plans = plan_schemas().map(|name| format!(r#""./{name}": "./{name}","#));
    let plans = Vec::from_iter(plans).join("\n    ");
    format!(
        r#"{{
  "name": "headroom",
  "version": "{version}",
  "private": {is_private},
  "description": "High-availability capacity planning for virtualization clusters: failover capacity, migration downtime, N+1 placement",
  "keywords": ["high availability", "capacity planning", "failover", "n+1", "hyper-v", "vsphere", "proxmox", "webassembly"],
  "license": "(MIT OR Apache-2.0)",
  "type": "module",
  "main": "./node.js",
  "browser": "./headroom.js",
  "types": "./headroom.d.ts",
  "exports": {{
    ".": {{
      "types": "./headroom.d.ts",
      "browser": "./headroom.js",
      "node": "./node.js",
      "default": "./headroom.js"
    }},
    "./headroom_bg.wasm": "./headroom_bg.wasm",
    {plans}
    "./report-v1.schema.json": "./report-v1.schema.json",
    "./clusters-v1.schema.json": "./clusters-v1.schema.json",
    "./overview-v1.schema.json": "./overview-v1.schema.json",
    "./module-v1.schema.json": "./module-v1.schema.json",
    "./package.json": "./package.json"
  }},
  "sideEffects": ["./node.js"],
  "engines": {{ "node": ">=18" }},
  "files": ["*.js", "*.d.ts", "*.wasm", "*.json", "LICENSE-*"]
}}
"#
    )
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn manifest_references_only_packaged_files() {
        let manifest = manifest("1.2.3", BuildGoal::Library);
        let parsed: serde_json::Value = serde_json::from_str(&manifest).unwrap();
        assert_eq!(parsed["version"], "1.2.3");
        assert_eq!(parsed["private"], false);
        assert!(parsed["exports"]["./plan-v3.schema.json"].is_string());
        let written =
            ["headroom.js", "headroom.d.ts", "headroom_bg.wasm", "node.js", "package.json"];
        let copied = COPIES.map(|(_, to)| to);
        for file in manifest.split('"').filter_map(|word| word.strip_prefix("./")) {
            assert!(
                written.contains(&file)
                    || copied.contains(&file)
                    || plan_schemas().any(|name| name == file),
                "{file}"
            );
        }
        for (from, _) in COPIES {
            assert!(crate::root().join(from).is_file(), "{from}");
        }
    }
}
