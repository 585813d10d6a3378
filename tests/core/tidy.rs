//! Rules about the code, as tests: they hold for every file, today and tomorrow.

#![cfg(not(target_family = "wasm"))] // They read the sources; once is enough.

use std::fs;
use std::path::{Path, PathBuf};

/// The sources of the library: the facade and the crates behind it.
pub const CORE: [&str; 8] = [
    "src",
    "crates/model/src",
    "crates/document/src",
    "crates/import/src",
    "crates/solver/src",
    "crates/assess/src",
    "crates/analysis/src",
    "crates/text/src",
];
/// The sources of the programs.
pub const PROGRAMS: [&str; 5] = [
    "cli/src",
    "www/src",
    "workbook/src",
    "xtask/src",
    "benches/src",
];

fn root() -> &'static Path {
    Path::new(env!("CARGO_MANIFEST_DIR"))
}

/// Every file under these folders (or these files) with one of the endings, with its text.
/// Paths are relative to the repository.
pub fn files(places: &[&str], endings: &[&str]) -> Vec<(String, String)> {
    let mut waiting: Vec<PathBuf> = places.iter().map(|place| root().join(place)).collect();
    let mut found = Vec::new();
    while let Some(path) = waiting.pop() {
        let name = path.file_name().unwrap_or_default().to_string_lossy();
        if path.is_dir() {
            if !["target", "dist", "node_modules", ".git"].contains(&&*name) {
                let entries = fs::read_dir(&path).unwrap();
                waiting.extend(entries.map(|entry| entry.unwrap().path()));
            }
        } else if endings.iter().any(|ending| name.ends_with(ending))
            && let Ok(text) = fs::read_to_string(&path)
        {
            let relative = path.strip_prefix(root()).unwrap();
            found.push((relative.to_string_lossy().into_owned(), text));
        }
    }
    found.sort();
    found
}

/// Everything that people write, but for golden files that must stay as they are.
fn written() -> Vec<(String, String)> {
    const ENDINGS: [&str; 12] = [
        ".rs", ".md", ".toml", ".json", ".css", ".html", ".mjs", ".js", ".ts", ".sh", ".txt", "run",
    ];
    let mut files = files(&["."], &ENDINGS);
    files.retain(|(path, _)| !path.starts_with("tests/links/"));
    files
}

/// Fails with every offence, one a line.
pub fn expect_none(rule: &str, offences: &[String]) {
    assert!(offences.is_empty(), "{rule}:\n  {}", offences.join("\n  "));
}

/// The lines of each file for which `is_wrong`, as `path:line: text`.
fn lines_where(files: &[(String, String)], is_wrong: impl Fn(&str) -> bool) -> Vec<String> {
    let mut offences = Vec::new();
    for (path, text) in files {
        for (at, line) in text.lines().enumerate().filter(|(_, line)| is_wrong(line)) {
            offences.push(format!("{path}:{}: {}", at + 1, line.trim()));
        }
    }
    offences
}

#[test]
fn every_crate_is_checked() {
    for entry in fs::read_dir(root().join("crates")).unwrap() {
        let sources = format!("crates/{}/src", entry.unwrap().file_name().display());
        assert!(CORE.contains(&sources.as_str()), "add {sources} to CORE");
    }
}

#[test]
fn every_file_opens_with_its_role() {
    let offences: Vec<String> = files(&[&CORE[..], &PROGRAMS].concat(), &[".rs"])
        .into_iter()
        .filter(|(_, text)| !text.starts_with("//! "))
        .map(|(path, _)| path)
        .collect();
    expect_none("A file begins with `//!` and what it is for", &offences);
}

#[test]
fn the_core_knows_nothing_of_the_browser() {
    let mut core = files(&CORE, &[".rs"]);
    core.retain(|(path, _)| !path.starts_with("src/js"));
    let foreign = [
        "web_sys",
        "js_sys",
        "gloo",
        "yew::",
        "use yew",
        "wasm_bindgen",
    ];
    let offences = lines_where(&core, |line| {
        foreign.iter().any(|name| line.contains(name)) && !line.trim_start().starts_with("//")
    });
    expect_none("Web types belong to www and src/js*", &offences);
}

#[test]
fn one_function_writes_to_the_storage_of_the_browser() {
    let mut page = files(&["www"], &[".rs", ".js"]);
    let before = page.len();
    page.retain(|(path, _)| path != "www/src/browser/storage.rs");
    assert_eq!(page.len() + 1, before, "the function has moved");
    let ways = [
        "set_item(",
        "remove_item(",
        "setItem(",
        "removeItem(",
        "localStorage[",
    ];
    let offences = lines_where(&page, |line| ways.iter().any(|way| line.contains(way)));
    expect_none("Texts are stored by `storage::write` alone", &offences);
}

#[test]
fn the_core_does_no_input_and_reads_no_clock() {
    let core = files(&CORE, &[".rs"]);
    let outside = [
        "std::fs",
        "std::env",
        "std::net",
        "std::process",
        "std::thread",
        "Instant::now",
        "SystemTime",
        "println!",
        "eprintln!",
        "HashMap",
        "HashSet",
    ];
    let offences = lines_where(&core, |line| {
        outside.iter().any(|name| line.contains(name)) && !line.trim_start().starts_with("//")
    });
    expect_none("The core is a pure function of the plan", &offences);
}

/// Other types may derive `serde` for messages between the page and its workers, which are never
/// stored. Attributes would shape a text that people keep.
#[test]
fn what_people_keep_has_its_shape_in_format() {
    let mut core = files(&CORE, &[".rs"]);
    let formats = [
        "src/format",
        "src/compat/format",
        "crates/document/",
        "crates/import/",
    ];
    core.retain(|(path, _)| !formats.iter().any(|folder| path.starts_with(folder)));
    let offences = lines_where(&core, |line| {
        (line.contains("serde_json") || line.contains("#[serde("))
            && !line.trim_start().starts_with("//")
    });
    expect_none(
        "Only the format modules and the document and import crates shape documents",
        &offences,
    );
}

#[test]
fn renderers_run_no_searches() {
    let mut renderers = files(
        &[
            "crates/text/src/report",
            "src/format",
            "src/js",
            "cli/src",
            "www/src",
        ],
        &[".rs"],
    );
    for (_, text) in &mut renderers {
        text.truncate(text.find("#[cfg(test)]\nmod tests {").unwrap_or(text.len()));
    }
    let searches = [
        "fewest_moves(",
        "patch_night(plan",
        "drain_each(",
        "drain_host(",
        "timelines(plan",
        "availability::year(",
        "next_while_found(",
        "hosts_to_buy(plan",
        "placement::plan(",
    ];
    let mut offences = lines_where(&renderers, |line| {
        searches.iter().any(|call| line.contains(call))
    });
    // The released `Moves::of` takes no plan, so it cannot build an `Analysis`.
    offences.retain(|line| !line.starts_with("src/format/report/moves.rs"));
    expect_none("Get this result from `Analysis`", &offences);
}

#[test]
fn nothing_is_left_unfinished() {
    // Written in two parts, so that this file does not find itself.
    let unfinished = [
        concat!("todo", "!("),
        concat!("unimplemented", "!("),
        concat!("dbg", "!("),
        concat!("#[", "ignore"),
        concat!("FIX", "ME"),
        concat!("XX", "X:"),
    ];
    let all = files(
        &[
            "src",
            "crates",
            "workbook",
            "cli",
            "www/src",
            "xtask/src",
            "tests",
            "benches",
        ],
        &[".rs"],
    );
    let offences = lines_where(&all, |line| {
        unfinished.iter().any(|word| line.contains(word))
    });
    expect_none("Unfinished", &offences);
}

#[test]
fn lines_end_where_their_text_ends() {
    let all = written();
    let mut offences = lines_where(&all, |line| line.ends_with([' ', '\t', '\r']));
    for (path, text) in &all {
        if !text.is_empty() && !text.ends_with('\n') {
            offences.push(format!("{path}: no line end at the end"));
        }
        if text.ends_with("\n\n") {
            offences.push(format!("{path}: empty lines at the end"));
        }
    }
    expect_none("White space at the end", &offences);
}

#[test]
fn no_file_names_a_folder_of_somebodys_machine() {
    let private = [
        concat!("/ho", "me/"),
        concat!("/ro", "ot/"),
        concat!("/tm", "p/"),
        concat!("/Us", "ers/"),
        concat!("C:\\", "Users"),
    ];
    let offences = lines_where(&written(), |line| {
        private.iter().any(|folder| line.contains(folder))
    });
    expect_none("A path of one machine", &offences);
}

#[test]
fn every_dependency_says_what_it_is_for() {
    let mut offences = Vec::new();
    for (path, text) in files(&["."], &["Cargo.toml"]) {
        let mut in_dependencies = false;
        let mut explained = false;
        let mut inside_value = false;
        for (at, line) in text.lines().enumerate() {
            if line.starts_with('[') {
                // A comment above the table explains its first lines.
                in_dependencies = line.contains("dependencies");
            } else if inside_value {
                inside_value = !line.starts_with(']');
            } else if line.starts_with('#') {
                explained = true;
            } else if line.is_empty() {
                explained = false;
            } else if in_dependencies {
                // One comment may explain a block of lines that follow each other.
                // Inherited dependencies are explained in the root manifest.
                let own = line.contains("path = \"..") || line.contains("workspace = true");
                if !explained && !own && !line.contains(" #") {
                    offences.push(format!("{path}:{}: {line}", at + 1));
                }
                inside_value = line.ends_with('[');
            }
        }
    }
    expect_none(
        "A dependency has a comment: what for, at what cost",
        &offences,
    );
}
