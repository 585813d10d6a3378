//! Splits a WebAssembly module so that code reachable only from marked functions loads on demand.
//!
//! The linker's relocations determine the parts, and no code is duplicated. Code that several lazy
//! parts share gets its own file. `www/parts.js` loads the parts.

use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};

use crate::failure::{Failure, TaskResult};
use crate::process;
use crate::site::Files;

/// The script that the main part imports to load the others.
const LOADER: &str = "./parts.js";

/// Splits a module that was linked with relocations. Returns the path of the main part in `folder`,
/// and the lazy parts as files whose names start with `name`, together with their loader. `target` is
/// Cargo's target directory.
pub fn split_module(
    module: &Path,
    folder: &Path,
    name: &str,
    target: &Path,
) -> TaskResult<(PathBuf, Files)> {
    let to_failure = |error: &dyn std::fmt::Display| {
        Failure::new(format!("{} cannot be split: {error:#}.", module.display()))
    };
    let (main_part, index) = (folder.join("first.wasm"), folder.join("parts.json"));
    let build = ["build", "--package", "split-module", "--features", "split"];
    process::run(process::cargo().args(build))?;
    let mut splitter = process::program(target.join("debug/split-module"));
    process::run(splitter.args([module, folder, &main_part, Path::new(LOADER), &index]))?;
    let index = std::fs::read(&index).map_err(Failure::for_path(&index))?;
    let (paths, stems_by_part): (Vec<PathBuf>, BTreeMap<String, Vec<String>>) =
        serde_json::from_slice(&index).map_err(|error| to_failure(&error))?;

    let file_name = |stem: &str| format!("{name}_{}.wasm", stem.trim_start_matches("split_"));
    let mut lazy_parts = Files::new();
    for path in paths {
        let bytes = compact(&path).map_err(|error| to_failure(&error))?;
        lazy_parts
            .insert(file_name(&path.file_stem().unwrap_or_default().to_string_lossy()), bytes);
    }

    let mut entries = Vec::new();
    for (part, stems) in stems_by_part {
        let files =
            BTreeSet::from_iter(stems.iter().map(|stem| format!("'./{}'", file_name(stem))));
        entries.push(format!("{part}: [{}]", Vec::from_iter(files).join(", ")));
    }
    let path = crate::root().join("www").join(LOADER);
    let loader = std::fs::read_to_string(&path).map_err(Failure::for_path(&path))?;
    let loader = loader.replace("'@parts@'", &format!("{{ {} }}", entries.join(", ")));
    lazy_parts.insert(LOADER.trim_start_matches("./").to_owned(), loader.into_bytes());
    Ok((main_part, lazy_parts))
}

/// Re-encodes a part without its name section, and without the padding that the linker adds to
/// relocatable integers.
fn compact(path: &Path) -> walrus::Result<Vec<u8>> {
    let mut config = walrus::ModuleConfig::new();
    config.generate_name_section(false);
    config.generate_producers_section(false);
    Ok(config.parse_file(path)?.emit_wasm())
}
