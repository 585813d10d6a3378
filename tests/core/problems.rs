//! Checks the codes and severities in `docs/problems.md` against the source.

#![cfg(not(target_family = "wasm"))] // Reads the repository.

use std::collections::{BTreeMap, BTreeSet};

use headroom::base::problem::{Problem, Severity};
use headroom::format::import::{Content, File, Gathered, Options, gather, open};

use crate::tidy::{expect_none, files};

const PAGE: &str = include_str!("../../docs/problems.md");
const CONSTANTS: &str = include_str!("../../crates/document/src/code.rs");
const HEADER: &str = "| Code | Severity | Cause | Fix |\n|---|---|---|---|\n";

type Severities = BTreeMap<u16, BTreeSet<Severity>>;

/// The rows of the page. Each must belong to a table with a header.
fn documented() -> Severities {
    let mut found = Severities::new();
    for table in PAGE.split("\n\n").filter(|block| block.starts_with('|')) {
        let rows = table.strip_prefix(HEADER).expect("a table has its header");
        for row in rows.lines() {
            let cells: Vec<&str> = row.trim_matches('|').split('|').map(str::trim).collect();
            let [code, severity, cause, fix] = cells[..] else {
                panic!("expected four cells: {row}");
            };
            assert!(!cause.is_empty() && !fix.is_empty(), "{row}");
            let severities = match severity {
                "error" => BTreeSet::from([Severity::Error]),
                "warning" => BTreeSet::from([Severity::Warning]),
                "either" => BTreeSet::from([Severity::Warning, Severity::Error]),
                _ => panic!("unknown severity: {row}"),
            };
            let previous = found.insert(code[1..].parse().unwrap(), severities);
            assert!(previous.is_none(), "{code} is listed twice");
        }
    }
    found
}

/// The named codes, which are those of files, links and forms.
fn constants() -> BTreeMap<&'static str, u16> {
    let definitions = CONSTANTS.lines().filter_map(|line| {
        let definition = line.strip_prefix("pub const ")?.strip_suffix(';')?;
        definition.split_once(": u16 = ")
    });
    definitions
        .map(|(name, number)| (name, number.parse().unwrap()))
        .collect()
}

/// The severity of the problem that a function with this name creates.
fn created_by(function: &str) -> Option<Severity> {
    match function {
        "error" | "refusal" => Some(Severity::Error),
        "warning" | "warn" | "say" | "say_of" => Some(Severity::Warning),
        _ => None,
    }
}

/// The identifiers and numbers of a function, without comments.
fn words(function: &str) -> Vec<&str> {
    let lines = function.lines();
    let code = lines.filter(|line| !line.trim_start().starts_with("//"));
    code.flat_map(|line| line.split(|c: char| !c.is_alphanumeric() && c != '_'))
        .filter(|word| !word.is_empty())
        .collect()
}

/// The severities with which the source creates each code.
///
/// A code that is never passed directly to a constructor, because it goes through a closure or a
/// variable, gets the severities of the constructors in the function that names it.
fn in_source() -> Severities {
    let constants = constants();
    let (mut direct, mut indirect) = (Severities::new(), Severities::new());
    let mut sources = files(&["crates", "src", "cli", "workbook"], &[".rs"]);
    sources.retain(|(path, _)| path.split('/').any(|part| part == "src"));
    for (_, text) in &sources {
        let product = text.split("#[cfg(test)]\nmod tests").next().unwrap();
        for function in product.split("fn ") {
            let words = words(function);
            let nearby: Vec<Severity> = words.iter().copied().filter_map(created_by).collect();
            let compact: String = function.split_whitespace().collect();
            let is_first_argument = |word: &str| {
                compact.contains("Problem::") && compact.contains(&format!("({word},"))
            };
            for window in words.windows(3) {
                let (caller, code) = match *window {
                    [caller, "code", name] if constants.contains_key(name) => {
                        (caller, Some(constants[name]))
                    }
                    [_, caller, word] => {
                        let code = literal_code(word).filter(|_| is_first_argument(word));
                        (caller, code)
                    }
                    _ => continue,
                };
                let Some(code) = code else { continue };
                match created_by(caller) {
                    Some(severity) => direct.entry(code).or_default().extend([severity]),
                    None => indirect.entry(code).or_default().extend(&nearby),
                }
            }
        }
    }
    indirect.extend(direct);
    for code in constants.into_values() {
        indirect.entry(code).or_default();
    }
    indirect
}

/// The codes of plan problems are written as numbers.
fn literal_code(word: &str) -> Option<u16> {
    let code = word.parse().ok()?;
    matches!(code, 1001..=1999 | 2001..=2999).then_some(code)
}

/// Problems whose severity the importer changes after creating them, which the source scan misses.
fn reclassified() -> Vec<Problem> {
    const HOSTS: &str = "Host,Memory (GiB),Cores\nh1,64,8\nh2,64,8\n";
    const VMS: &str = "VM,Memory (GiB),vCPUs\na,4,1\n";
    const WITHOUT_FLAVORS: &str =
        r#"[{"ID":"1","Name":"a","Status":"ACTIVE","Flavor":"m1","Networks":"n"}]"#;
    let inventories: [&[&str]; 6] = [
        &[HOSTS, VMS, r#"{"format":"other"}"#],
        &[HOSTS, VMS, "[1,2]"],
        &["Host,Memory (GiB)\nh1,64\n", VMS],
        &["Host,Memory (GiB),Cores\nh1,lots,8\n", VMS],
        &[HOSTS, "Alpha,Beta\nx,4\ny,5\n"],
        &[HOSTS, WITHOUT_FLAVORS],
    ];
    inventories.into_iter().flat_map(import_problems).collect()
}

fn import_problems(texts: &[&str]) -> Vec<Problem> {
    let files = texts.iter().map(|text| File {
        name: String::new(),
        content: Content::Bytes(text.as_bytes().to_vec()),
    });
    let Gathered::Sources(sources) = gather(files.collect()).unwrap() else {
        panic!("expected an inventory");
    };
    match open(&sources, &Options::default(), None) {
        Ok(opened) => opened.problems,
        Err(problem) => vec![problem],
    }
}

#[test]
fn the_page_lists_every_code_with_its_severities() {
    let (page, mut source) = (documented(), in_source());
    for problem in reclassified() {
        let severities = source.entry(problem.code.0).or_default();
        severities.insert(problem.severity);
    }
    let codes: BTreeSet<&u16> = page.keys().chain(source.keys()).collect();
    let differences: Vec<String> = codes
        .into_iter()
        .map(|code| (code, page.get(code), source.get(code)))
        .filter(|(_, page, source)| page != source)
        .map(|(code, page, source)| format!("E{code}: page {page:?}, source {source:?}"))
        .collect();
    expect_none("docs/problems.md differs from the source", &differences);
}
