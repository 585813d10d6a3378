//! Assembles the web app from the static files of `www/` and the compiled modules.
//!
//! The app and its workers are one module, split into parts. A second module imports inventories,
//! and `www/inventory.js` loads it with the first inventory. The build prerenders the first view
//! into the document, so it appears before any module loads.

use std::path::Path;

use crate::bindings::{self, Aim, Module, Part};
use crate::failure::{Failure, Outcome};
use crate::inline;
use crate::process;
use crate::site::{self, Files};
use crate::slim;

/// Programs of the page, and the ES modules that they become: the scripts in `www/` import them by these names.
pub const MODULES: [Module; 2] = [
    Module {
        package: "headroom-www",
        part: Part::ProgramInParts("page"),
        name: "headroom",
        aim: Aim::Size,
    },
    Module {
        package: "headroom-www",
        part: Part::Program("inventory"),
        name: "headroom_inventory",
        aim: Aim::Speed,
    },
];

/// Builds the release page: every file as it is to be served.
pub fn build() -> Outcome<Files> {
    let mut sources = sources()?;
    if let Some(document) = sources.get_mut("index.html") {
        *document = with_first_view(document)?.into_bytes();
    }
    for module in MODULES {
        let (name, bindings) = (module.name, module.build()?);
        sources.insert(format!("{name}.js"), bindings.javascript);
        sources.insert(format!("{name}_bg.wasm"), bindings.wasm);
        sources.extend(bindings.later);
    }
    assemble(sources)
}

/// The static files of `www/`, with the files of `www/styles/` appended to `styles.css`.
pub fn sources() -> Outcome<Files> {
    let folder = crate::root().join("www");
    let mut files = static_files(&folder)?;
    let styles = static_files(&folder.join("styles"))?;
    let sheet = files.entry("styles.css".to_owned()).or_default();
    sheet.extend(styles.into_values().flatten());
    Ok(files)
}

/// Turns the static files and the modules into the site as it is served.
pub fn assemble(mut sources: Files) -> Outcome<Files> {
    for (name, content) in &mut sources {
        *content = slim::slim(name, std::mem::take(content));
    }
    inline::hold(&mut sources, "index.html")?;
    site::assemble(sources)
}

/// What stands in the document where the first view goes.
const PLACE: &str = "<!-- the first view -->";

/// Drawn by a program of its own, so that it follows the sources while they are worked on.
fn with_first_view(document: &[u8]) -> Outcome<String> {
    // With the features of the whole workspace, as tests have them: with others the core would be compiled once more.
    process::run(process::cargo().args(["build", "--workspace", "--example", "first-view"]))?;
    let mut program = process::program(bindings::target_folder().join("debug/examples/first-view"));
    let view = process::output(&mut program)
        .ok_or_else(|| Failure::new(format!("`{}` failed.", process::shown(&program))))?;
    Ok(String::from_utf8_lossy(document).replace(PLACE, &view))
}

/// Every file directly in `folder` that a site may consist of.
pub fn static_files(folder: &Path) -> Outcome<Files> {
    let mut files = Files::new();
    for entry in std::fs::read_dir(folder).map_err(Failure::at(folder))? {
        let path = entry.map_err(Failure::at(folder))?.path();
        let Some(name) = path.file_name().and_then(|name| name.to_str()) else {
            continue;
        };
        if path.is_file() && site::media_type(name).is_some() {
            files.insert(
                name.to_owned(),
                std::fs::read(&path).map_err(Failure::at(&path))?,
            );
        }
    }
    Ok(files)
}
