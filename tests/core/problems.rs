//! Checks the problem catalog against the source, and generates `docs/reference/problems.md` from it.
//!
//! The check is a text scan. A call such as `error(code::NO_HOST, ...)` becomes the tokens `error`,
//! `code` and `NO_HOST`, of which the first gives the severity. A new function that creates
//! problems must therefore be known to `constructor_severity`.

#![cfg(not(target_family = "wasm"))] // Reads the repository.

use std::collections::{BTreeMap, BTreeSet};

use headroom_import::{Content, DecodedInput, File, Options, decode_files};
use headroom_model::base::catalog::{CATALOG, find};
use headroom_model::base::problem::{Code, Problem, Severity};
use headroom_output::import::open;

use crate::tidy::{expect_none, files};

const PAGE: &str = include_str!("../../docs/reference/problems.md");
const INTRODUCTION: &str = "\
# Errors and warnings

<!-- Generated from crates/model/src/base/catalog.rs by the tests, with HEADROOM_BLESS=1. -->

An **error** prevents a result. With a **warning**, Headroom continues under the assumption that the message states.
Each message names its fix, and `headroom explain CODE` prints the general one.

A warning that applies to many VMs or hosts appears once, names the first three and counts the rest. A plan lists at
most eight errors per code, and an import about 200 problems in total. Some import warnings also
[fail `--require`](import.md#incomplete-inventories).
";

/// The severities of each problem code.
type Severities = BTreeMap<u16, BTreeSet<Severity>>;

fn render_page() -> String {
    let mut page = INTRODUCTION.to_owned();
    for entries in CATALOG.chunk_by(|entry, next| entry.topic == next.topic) {
        page += &format!("\n## {}\n\n", entries[0].topic);
        page += "| Code | Severity | Cause |\n|---|---|---|\n";
        for entry in entries {
            let details_link = entry.see.map(|page| format!(" [Details]({page})"));
            page += &format!(
                "| {} | {} | {}{} |\n",
                entry.code,
                entry.severity(),
                entry.cause,
                details_link.unwrap_or_default()
            );
        }
    }
    page
}

/// The product's source files, without their unit tests.
fn sources() -> Vec<(String, String)> {
    let mut sources = files(&["crates", "src", "cli"], &[".rs"]);
    sources.retain(|(path, _)| path.split('/').any(|part| part == "src"));
    for (_, text) in &mut sources {
        text.truncate(text.find("#[cfg(test)]\nmod tests").unwrap_or(text.len()));
    }
    sources
}

/// The severity of the problem that a function with this name creates.
fn constructor_severity(function: &str) -> Option<Severity> {
    match function {
        "error" | "refusal" => Some(Severity::Error),
        "warning" | "warn" => Some(Severity::Warning),
        _ if function.starts_with("warn_") => Some(Severity::Warning),
        _ => None,
    }
}

/// The identifiers and numbers of a function, without comments.
fn tokens(function: &str) -> Vec<&str> {
    let lines = function.lines();
    let code = lines.filter(|line| !line.trim_start().starts_with("//"));
    code.flat_map(|line| line.split(|c: char| !c.is_alphanumeric() && c != '_'))
        .filter(|token| !token.is_empty())
        .collect()
}

/// The severities with which the source creates each code.
///
/// A code that is never passed directly to a constructor, because it goes through a closure or a
/// variable, gets the severities of the constructors in the function that names it.
fn severities_in_source() -> Severities {
    let names = CATALOG.iter().map(|entry| (entry.name, entry.code.0));
    let constants: BTreeMap<&str, u16> = names.collect();
    let (mut direct, mut indirect) = (Severities::new(), Severities::new());
    // Settings only name the code of a bound. Validation creates the problem.
    let mut sources = sources();
    sources.retain(|(path, _)| !path.starts_with("crates/model/src/settings/"));
    // Older plan files store some settings as the notes of these warnings.
    let notes = include_str!("../../crates/document/src/document/notes.rs");
    for (name, code) in &constants {
        if notes.contains(&format!("take(plan, code::{name})")) {
            direct.entry(*code).or_default().insert(Severity::Warning);
        }
    }
    for (_, text) in &sources {
        for function in text.split("fn ") {
            let tokens = tokens(function);
            let nearby: Vec<Severity> =
                tokens.iter().copied().filter_map(constructor_severity).collect();
            for window in tokens.windows(3) {
                let [caller, "code", name] = *window else {
                    continue;
                };
                let Some(&code) = constants.get(name) else {
                    continue;
                };
                // `code: code::NAME` defines one of the importer's `Issue`s, and `Some(code::NAME)` an
                // import note. Both are warnings.
                let is_note = caller == "Some" && NOTE_CODES.contains(&name);
                let issue_severity = (caller == "code" || is_note).then_some(Severity::Warning);
                // `Form::CODE` is the code of a request's errors.
                let is_of_form = function.contains(&format!("const CODE: u16 = code::{name};"));
                let implied = issue_severity.or(is_of_form.then_some(Severity::Error));
                match constructor_severity(caller).or(implied) {
                    Some(severity) => direct.entry(code).or_default().extend([severity]),
                    None => indirect.entry(code).or_default().extend(&nearby),
                }
            }
        }
    }
    // For a code in both maps, the direct severities replace the inferred ones.
    indirect.extend(direct);
    indirect
}

/// The codes that only import notes have.
const NOTE_CODES: [&str; 11] = [
    "UNREAD_HOST",
    "MERGED_DATACENTERS",
    "LOCAL_SNAPSHOT",
    "OLDER_SOFTWARE",
    "UNKNOWN_REACH",
    "ASSUMED_HARMLESS",
    "HOST_USAGE",
    "ASSUMED_COUNTS",
    "NEW_STORAGE",
    "HOST_HAS_TEMPLATES",
    "DOWN_WITH_HOST",
];

/// Problems whose severity the importer changes after creating them, which the source scan misses.
fn reclassified_problems() -> Vec<Problem> {
    const HOSTS: &str = "Host,Memory (GiB),Cores\nh1,64,8\nh2,64,8\n";
    const VMS: &str = "VM,Memory (GiB),vCPUs\na,4,1\n";
    const WITHOUT_FLAVORS: &str =
        r#"[{"ID":"1","Name":"a","Status":"ACTIVE","Flavor":"m1","Networks":"n"}]"#;
    let inventories: [&[&str]; 6] = [
        // An additional JSON file that is not an inventory, as an object and as an array.
        &[HOSTS, VMS, r#"{"format":"other"}"#],
        &[HOSTS, VMS, "[1,2]"],
        // A missing column, and a value that is not a number.
        &["Host,Memory (GiB)\nh1,64\n", VMS],
        &["Host,Memory (GiB),Cores\nh1,lots,8\n", VMS],
        // Unknown headers.
        &[HOSTS, "Alpha,Beta\nx,4\ny,5\n"],
        // OpenStack servers without the flavors that define their sizes.
        &[HOSTS, WITHOUT_FLAVORS],
    ];
    inventories.into_iter().flat_map(import_problems).collect()
}

fn import_problems(texts: &[&str]) -> Vec<Problem> {
    let files = texts.iter().map(|text| File {
        name: String::new(),
        content: Content::Bytes(text.as_bytes().to_vec()),
    });
    let DecodedInput::Sources(sources) = decode_files(files.collect()).unwrap() else {
        panic!("expected an inventory");
    };
    match open(&sources, &Options::default(), None) {
        Ok(opened) => opened.problems,
        Err(problem) => vec![problem],
    }
}

#[test]
fn the_catalog_has_exactly_the_codes_and_severities_of_the_source() {
    let entries = CATALOG.iter();
    let catalog: Severities =
        entries.map(|entry| (entry.code.0, entry.severities.iter().copied().collect())).collect();
    assert_eq!(catalog.len(), CATALOG.len(), "a number is used twice");
    let mut source = severities_in_source();
    for problem in reclassified_problems() {
        let severities = source.entry(problem.code.0).or_default();
        severities.insert(problem.severity);
    }
    let codes: BTreeSet<&u16> = catalog.keys().chain(source.keys()).collect();
    let differences: Vec<String> = codes
        .into_iter()
        .map(|code| (code, catalog.get(code), source.get(code)))
        .filter(|(_, catalog, source)| catalog != source)
        .map(|(code, catalog, source)| format!("E{code}: catalog {catalog:?}, source {source:?}"))
        .collect();
    expect_none("The catalog differs from the source", &differences);
}

/// A bare number would let the source create a code that the catalog lacks.
#[test]
fn problems_are_created_with_named_codes() {
    let is_code = |token: &str| token.len() == 4 && token.parse::<u16>().is_ok();
    let mut violations = Vec::new();
    for (path, text) in sources() {
        for pair in tokens(&text).windows(2) {
            if constructor_severity(pair[0]).is_some() && is_code(pair[1]) {
                violations.push(format!("{path}: {}", pair[1]));
            }
        }
        // The last argument of a setting's bound is a code.
        for line in text.lines().map(str::trim) {
            let is_bound = line.starts_with(".min(") || line.starts_with(".max(");
            if is_bound && tokens(line).last().is_some_and(|token| is_code(token)) {
                violations.push(format!("{path}: {line}"));
            }
        }
    }
    expect_none("Use a constant of `base::code`", &violations);
}

#[test]
fn each_entry_has_complete_sentences_that_fit_a_table_cell() {
    for text in CATALOG.iter().flat_map(|entry| [entry.cause, entry.fix]) {
        let is_sentence = text.starts_with(char::is_uppercase) && text.ends_with('.');
        assert!(is_sentence && !text.contains(['|', '`', '\n']), "{text}");
    }
}

#[test]
fn a_code_is_found_with_or_without_its_prefix() {
    for text in ["E1017", "e1017", "1017", " E1017\n"] {
        assert_eq!(find(text).map(|entry| entry.code), Some(Code(1017)));
    }
    // E1004 is well formed, but not in the catalog.
    for text in ["", "E", "E1004", "EE1017", "E99999", "W1017"] {
        assert_eq!(find(text), None, "{text}");
    }
}

#[test]
fn the_page_matches_the_catalog() {
    if std::env::var("HEADROOM_BLESS").is_ok_and(|value| value == "1") {
        let root = env!("CARGO_MANIFEST_DIR");
        std::fs::write(format!("{root}/docs/reference/problems.md"), render_page()).unwrap();
        return;
    }
    assert!(
        render_page() == PAGE,
        "docs/reference/problems.md differs from the catalog; HEADROOM_BLESS=1 regenerates it"
    );
}
