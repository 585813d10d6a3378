//! Lints that enforce the repository's conventions by scanning its files.
//!
//! The *core* is the library, and the *facade* is its root crate, which re-exports the others. The
//! lints match substrings, and some scan this file too. Their patterns are split with `concat!` so
//! that they do not match themselves.

#![cfg(not(target_family = "wasm"))] // Reads the repository.

use std::fs;
use std::path::{Path, PathBuf};

/// The sources of the library: the facade and the crates behind it.
pub const CORE: [&str; 10] = [
    "src",
    "crates/model/src",
    "crates/document/src",
    "crates/import/src",
    "crates/solver/src",
    "crates/migration/src",
    "crates/assess/src",
    "crates/analysis/src",
    "crates/text/src",
    "crates/output/src",
];
/// The sources of the programs, and of the workbook reader, which only they use.
pub const PROGRAMS: [&str; 5] =
    ["cli/src", "www/src", "crates/workbook/src", "xtask/src", "benches/src"];

fn root() -> &'static Path {
    Path::new(env!("CARGO_MANIFEST_DIR"))
}

/// Reads every file at or below `paths` whose name has one of the suffixes. Returns sorted pairs of
/// repository-relative path and content.
pub fn files(paths: &[&str], suffixes: &[&str]) -> Vec<(String, String)> {
    let mut pending: Vec<PathBuf> = paths.iter().map(|path| root().join(path)).collect();
    let mut contents = Vec::new();
    while let Some(path) = pending.pop() {
        let name = path.file_name().unwrap_or_default().to_string_lossy();
        if path.is_dir() {
            if !["target", "dist", "node_modules", ".git"].contains(&&*name) {
                let entries = fs::read_dir(&path).unwrap();
                pending.extend(entries.map(|entry| entry.unwrap().path()));
            }
        } else if suffixes.iter().any(|suffix| name.ends_with(suffix))
            && let Ok(text) = fs::read_to_string(&path)
        {
            let relative = path.strip_prefix(root()).unwrap();
            contents.push((relative.to_string_lossy().replace('\\', "/"), text));
        }
    }
    contents.sort();
    contents
}

/// All source, configuration and documentation files, except golden files that must not change.
fn text_files() -> Vec<(String, String)> {
    const SUFFIXES: [&str; 12] = [
        ".rs", ".md", ".toml", ".json", ".css", ".html", ".mjs", ".js", ".ts", ".sh", ".txt", "run",
    ];
    let mut files = files(&["."], &SUFFIXES);
    files.retain(|(path, _)| !path.starts_with("tests/links/"));
    files
}

/// Fails if there are violations of `rule`, and lists one per line.
pub fn expect_none(rule: &str, violations: &[String]) {
    assert!(violations.is_empty(), "{rule}:\n  {}", violations.join("\n  "));
}

/// The lines that match `predicate`, formatted as `path:line: text`.
fn lines_where(files: &[(String, String)], predicate: impl Fn(&str) -> bool) -> Vec<String> {
    let mut violations = Vec::new();
    for (path, text) in files {
        for (index, line) in text.lines().enumerate().filter(|(_, line)| predicate(line)) {
            violations.push(format!("{path}:{}: {}", index + 1, line.trim()));
        }
    }
    violations
}

#[test]
fn every_crate_is_checked() {
    for entry in fs::read_dir(root().join("crates")).unwrap() {
        let sources = format!("crates/{}/src", entry.unwrap().file_name().display());
        assert!(
            [&CORE[..], &PROGRAMS].concat().contains(&sources.as_str()),
            "add {sources} to CORE"
        );
    }
}

#[test]
fn crates_without_a_test_target_have_no_unit_tests() {
    for (manifest, text) in files(&["crates"], &["Cargo.toml"]) {
        if text.lines().any(|line| line == "test = false") {
            let sources = files(&[&manifest.replace("Cargo.toml", "src")], &[".rs"]);
            let violations = lines_where(&sources, |line| line.contains("#[test]"));
            expect_none("`cargo test` would not run this test", &violations);
        }
    }
}

#[test]
fn every_file_starts_with_a_module_doc() {
    let violations: Vec<String> = files(&[&CORE[..], &PROGRAMS].concat(), &[".rs"])
        .into_iter()
        .filter(|(_, text)| !text.starts_with("//! "))
        .map(|(path, _)| path)
        .collect();
    expect_none("A file begins with `//!` and what it is for", &violations);
}

#[test]
fn core_uses_no_browser_apis() {
    let mut core = files(&CORE, &[".rs"]);
    core.retain(|(path, _)| !path.starts_with("src/js"));
    let web_crates = ["web_sys", "js_sys", "gloo", "yew::", "use yew", "wasm_bindgen"];
    let violations = lines_where(&core, |line| {
        web_crates.iter().any(|name| line.contains(name)) && !line.trim_start().starts_with("//")
    });
    expect_none("Web types belong to www and src/js*", &violations);
}

#[test]
fn only_one_function_writes_to_browser_storage() {
    let mut web_files = files(&["www"], &[".rs", ".js"]);
    let before = web_files.len();
    web_files.retain(|(path, _)| path != "www/src/browser/storage.rs");
    assert_eq!(web_files.len() + 1, before, "the function has moved");
    let calls = ["set_item(", "remove_item(", "setItem(", "removeItem(", "localStorage["];
    let violations = lines_where(&web_files, |line| calls.iter().any(|call| line.contains(call)));
    expect_none("Only `storage::write` may write to storage", &violations);
}

#[test]
fn core_is_deterministic_and_does_no_io() {
    let core = files(&CORE, &[".rs"]);
    let forbidden = [
        "std::fs",
        "std::env",
        "std::net",
        "std::process",
        "std::thread",
        "Instant::now",
        "SystemTime",
        "println!",
        "eprintln!",
        // Their iteration order differs between runs.
        "HashMap",
        "HashSet",
    ];
    let violations = lines_where(&core, |line| {
        forbidden.iter().any(|name| line.contains(name)) && !line.trim_start().starts_with("//")
    });
    expect_none("The core is a pure function of the plan", &violations);
}

/// Other types may derive `serde` for messages between the web app and its workers, which are never
/// stored. A serde attribute indicates a persistent format.
#[test]
fn only_format_modules_define_persistent_formats() {
    let mut core = files(&CORE, &[".rs"]);
    let formats = ["crates/output/", "crates/document/", "crates/import/"];
    core.retain(|(path, _)| !formats.iter().any(|folder| path.starts_with(folder)));
    let violations = lines_where(&core, |line| {
        (line.contains("serde_json") || line.contains("#[serde("))
            && !line.trim_start().starts_with("//")
    });
    expect_none("Only the output, document and import crates shape documents", &violations);
}

#[test]
fn the_facade_names_each_item_that_it_exports() {
    let violations = lines_where(&files(&["src"], &[".rs"]), |line| {
        line.contains("pub use headroom_") && line.contains('*')
    });
    expect_none("List the items that `headroom` exports", &violations);
}

#[test]
fn nothing_is_left_unfinished() {
    let markers = [
        concat!("todo", "!("),
        concat!("unimplemented", "!("),
        concat!("dbg", "!("),
        concat!("#[", "ignore"),
        concat!("FIX", "ME"),
        concat!("XX", "X:"),
    ];
    let sources =
        files(&["src", "crates", "cli", "www/src", "xtask", "tests", "benches"], &[".rs"]);
    let violations =
        lines_where(&sources, |line| markers.iter().any(|marker| line.contains(marker)));
    expect_none("Unfinished", &violations);
}

#[test]
fn no_trailing_whitespace() {
    let sources = text_files();
    let mut violations = lines_where(&sources, |line| line.ends_with([' ', '\t', '\r']));
    for (path, text) in &sources {
        if !text.is_empty() && !text.ends_with('\n') {
            violations.push(format!("{path}: no line end at the end"));
        }
        if text.ends_with("\n\n") {
            violations.push(format!("{path}: empty lines at the end"));
        }
    }
    expect_none("Trailing whitespace", &violations);
}

#[test]
fn no_machine_specific_paths() {
    let local_paths = [
        concat!("/ho", "me/"),
        concat!("/ro", "ot/"),
        concat!("/tm", "p/"),
        concat!("/Us", "ers/"),
        concat!("C:\\", "Users"),
    ];
    let violations =
        lines_where(&text_files(), |line| local_paths.iter().any(|folder| line.contains(folder)));
    expect_none("Machine-specific paths", &violations);
}

#[test]
fn every_dependency_has_a_comment() {
    let mut violations = Vec::new();
    for (path, text) in files(&["."], &["Cargo.toml"]) {
        let mut in_dependencies = false;
        let mut explained = false;
        let mut in_multiline_array = false;
        for (index, line) in text.lines().enumerate() {
            if line.starts_with('[') {
                // A comment above the table explains its first lines.
                in_dependencies = line.contains("dependencies");
            } else if in_multiline_array {
                in_multiline_array = !line.starts_with(']');
            } else if line.starts_with('#') {
                explained = true;
            } else if line.is_empty() {
                explained = false;
            } else if in_dependencies {
                // One comment may explain a block of lines that follow each other.
                // Inherited dependencies are explained in the root manifest.
                let is_exempt = line.contains("path = \"..") || line.contains("workspace = true");
                if !explained && !is_exempt && !line.contains(" #") {
                    violations.push(format!("{path}:{}: {line}", index + 1));
                }
                in_multiline_array = line.ends_with('[');
            }
        }
    }
    expect_none("Each dependency needs a comment on its purpose and cost", &violations);
}
