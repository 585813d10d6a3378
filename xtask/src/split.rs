//! Splits a WebAssembly module so that code reachable only from marked functions loads on demand.
//!
//! The linker's relocations determine the parts, and no code is duplicated. Code that several lazy
//! parts share gets its own file. `www/parts.js` loads the parts.

use std::path::{Path, PathBuf};

use wasm_split_cli_support::{Options, transform};

use crate::failure::{Failure, TaskResult};
use crate::site::Files;

/// The script that the main part imports to load the others.
const LOADER: &str = "./parts.js";

/// Splits a module that was linked with relocations. Returns the path of the main part in `folder`,
/// and the lazy parts as files whose names start with `name`.
pub fn split_module(module: &Path, folder: &Path, name: &str) -> TaskResult<(PathBuf, Files)> {
    let to_failure = |error: &dyn std::fmt::Display| {
        Failure::new(format!("{} cannot be split: {error:#}.", module.display()))
    };
    let input = std::fs::read(module).map_err(Failure::for_path(module))?;
    let main_part = folder.join("first.wasm");
    let mut options = Options::new(&input);
    options.output_dir = folder;
    options.main_out_path = &main_part;
    options.link_name = LOADER;
    let output = transform(options).map_err(|error| to_failure(&error))?;
    let mut lazy_parts = Files::new();
    for path in output.split_modules {
        let stem = path.file_stem().unwrap_or_default().to_string_lossy();
        let part = stem.strip_prefix("split_").unwrap_or("shared");
        let bytes = compact(&path).map_err(|error| to_failure(&error))?;
        if lazy_parts
            .insert(format!("{name}_{part}.wasm"), bytes)
            .is_some()
        {
            return Err(to_failure(
                &"it has more shared parts than www/parts.js loads",
            ));
        }
    }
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
