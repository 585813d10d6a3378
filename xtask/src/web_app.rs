//! Assembles the web app from the static files of `www/` and the compiled modules.
//!
//! The app and its workers are one module, split into parts. A second module imports inventories,
//! and `www/inventory.js` loads it with the first inventory. The prerendered first view is
//! part of the document, so it appears before any module loads.

use std::path::Path;

use crate::bindings::{BuildGoal, CargoTarget, Module};
use crate::failure::{Failure, TaskResult};
use crate::inline;
use crate::minify;
use crate::shrink::shrink;
use crate::single_file;
use crate::site::{self, Files};

/// The web app's WebAssembly modules. The scripts in `www/` import them by `name`.
pub const MODULES: [Module; 2] = [
    Module {
        package: "headroom-www",
        target: CargoTarget::SplitBinary("page"),
        name: "headroom",
        goal: BuildGoal::Size,
    },
    Module {
        package: "headroom-www",
        target: CargoTarget::Binary("inventory"),
        name: "headroom_inventory",
        goal: BuildGoal::Speed,
    },
];

/// Builds the web app for release, and returns the files to serve.
pub fn build() -> TaskResult<Files> {
    let mut sources = sources()?;
    if let Some(document) = sources.get_mut("index.html") {
        *document = with_first_view(document)?.into_bytes();
    }
    for module in MODULES {
        let (name, mut bindings) = (module.name, module.build()?);
        shrink(&mut bindings)?;
        sources.insert(format!("{name}.js"), bindings.javascript);
        sources.insert(format!("{name}_bg.wasm"), bindings.wasm);
        sources.extend(bindings.lazy_parts);
    }
    let mut files = prepare(sources)?;
    let single_file = single_file::build(&files)?;
    if let Some(document) = files.get_mut("index.html") {
        // The menu then offers the download.
        let text = String::from_utf8_lossy(document);
        *document = text.replacen("<html ", "<html data-has-single-file ", 1).into_bytes();
    }
    // It is added last, so that the offline cache leaves it out.
    let mut site = site::assemble(files)?;
    site.insert(single_file::NAME.to_owned(), single_file);
    Ok(site)
}

/// The static files of `www/`, with the files of `www/styles/` appended to `styles.css`, those
/// of `www/before/` to `before.js`, and those of `www/main/` to `main.js`.
pub fn sources() -> TaskResult<Files> {
    let folder = crate::root().join("www");
    let mut files = static_files(&folder)?;
    for (subfolder, name) in
        [("styles", "styles.css"), ("before", "before.js"), ("main", "main.js")]
    {
        let parts = static_files(&folder.join(subfolder))?;
        files.entry(name.to_owned()).or_default().extend(parts.into_values().flatten());
    }
    Ok(files)
}

/// Minifies the static files and the modules, and inlines those that block rendering.
pub fn prepare(mut sources: Files) -> TaskResult<Files> {
    for (name, content) in &mut sources {
        *content = minify::minify(name, std::mem::take(content));
    }
    inline::inline_files(&mut sources, "index.html")?;
    let bytes = first_answer_bytes(&sources).to_string();
    if let Some(document) = sources.get_mut("index.html") {
        *document = String::from_utf8_lossy(document).replace("@download@", &bytes).into_bytes();
    }
    Ok(sources)
}

/// The size of the first part and of the files that `parts.js` lists for `usual`, for the progress bar.
fn first_answer_bytes(files: &Files) -> usize {
    let loader = String::from_utf8_lossy(files.get("parts.js").map_or(&[], Vec::as_slice));
    let usual = loader.split_once("usual: [").and_then(|(_, rest)| rest.split(']').next());
    let names = usual.unwrap_or_default().split(['/', '\'']).chain(["headroom_bg.wasm"]);
    names.filter_map(|name| files.get(name)).map(Vec::len).sum()
}

/// The marker in `index.html` that the prerendered view replaces.
const FIRST_VIEW_PLACEHOLDER: &str = "<!-- the first view -->";

/// Inserts the prerendered first view, which a test of `www` keeps current.
fn with_first_view(document: &[u8]) -> TaskResult<String> {
    let path = crate::root().join("www/generated/first-view.html");
    let view = std::fs::read_to_string(&path).map_err(Failure::for_path(&path))?;
    Ok(String::from_utf8_lossy(document).replace(FIRST_VIEW_PLACEHOLDER, view.trim_end()))
}

/// Reads the files directly in `folder` that have a known media type.
pub fn static_files(folder: &Path) -> TaskResult<Files> {
    let mut files = Files::new();
    for entry in std::fs::read_dir(folder).map_err(Failure::for_path(folder))? {
        let path = entry.map_err(Failure::for_path(folder))?.path();
        let Some(name) = path.file_name().and_then(|name| name.to_str()) else {
            continue;
        };
        if path.is_file() && site::media_type(name).is_some() {
            files.insert(name.to_owned(), std::fs::read(&path).map_err(Failure::for_path(&path))?);
        }
    }
    Ok(files)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_app_element_contains_exactly_the_first_view() {
        let document = with_first_view(&sources().unwrap()["index.html"]).unwrap();
        assert!(document.contains("id=\"answers-of-example\""), "{document}");
        assert!(document.contains("</data></div>"), "{document}");
    }
}
