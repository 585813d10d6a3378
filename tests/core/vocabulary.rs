//! Keeps nonstandard phrases out of the string literals of the product and out of the manual.

#![cfg(not(target_family = "wasm"))] // Reads the repository.

mod tokens;

use self::tokens::{Kind, tokens};
use crate::tidy::{CORE, expect_none, files};

/// Each phrase, and what to write instead.
const PHRASES: [(&str, &str); 27] = [
    ("no room", "no capacity"),
    ("has room", "has capacity"),
    ("have room", "have capacity"),
    ("make room", "free capacity"),
    ("room and votes", "capacity and quorum"),
    ("not told", "not specified"),
    ("does not say", "does not specify"),
    ("plan says", "plan specifies"),
    ("stand still", "stop, or be paused"),
    ("stands still", "stops, or is paused"),
    ("host dies", "host fails"),
    ("after the loss of", "if … fails"),
    ("cannot be lost", "is a single point of failure"),
    ("patch night", "maintenance window"),
    ("kept apart", "anti-affinity"),
    ("keep apart", "anti-affinity"),
    ("homeless", "unplaced"),
    ("in force", "effective"),
    ("mend", "fix"),
    ("anew", "again"),
    ("whoever", "you"),
    ("somebody", "you"),
    ("nobody", "the actor's name"),
    ("telephone", "phone"),
    ("placement of today", "current placement"),
    ("kept for the host", "host reserve"),
    ("what holds the disks", "storage type"),
];

/// The sections whose tables list the phrases to avoid, each with its page.
const GLOSSARIES: [(&str, &str); 2] =
    [("docs/reference/model.md", "## Glossary"), ("CONTRIBUTING.md", "## Style guide")];

/// Released values of the restart table's CSV, which programs may compare.
const CSV_VALUES: [&str; 4] = [
    "is stopped, and has room to be started there",
    "moves to make room",
    "is shut down to make room, as the policy permits",
    "finds no room",
];

/// The first nonstandard phrase in a text, as a hint.
fn hint(text: &str) -> Option<String> {
    let text = text.to_lowercase();
    let words = text.split(|c: char| !c.is_alphanumeric() && !"-_".contains(c));
    let words: Vec<&str> = words.filter(|word| !word.is_empty()).collect();
    // The placement answer is about one host, and uses the everyday word.
    let text = format!(" {} ", words.join(" ")).replace(" any host that has room ", " ");
    let mut phrases = PHRASES.iter();
    let (phrase, replacement) =
        phrases.find(|(phrase, _)| text.contains(&format!(" {phrase} ")))?;
    Some(format!("“{phrase}” (use “{replacement}”)"))
}

/// The string literals of Rust code, each with its line.
fn literals(code: &str) -> Vec<(usize, &str)> {
    let strings = tokens(code).into_iter().filter(|token| token.kind == Kind::String);
    strings.map(|token| (token.line, token.text)).collect()
}

#[test]
fn the_product_uses_standard_terms() {
    let directories = [&CORE[..], &["cli/src", "www/src", "crates/workbook/src"]].concat();
    let mut violations = Vec::new();
    for (path, text) in files(&directories, &[".rs"]) {
        if path.contains("/tests/") || path.ends_with("/tests.rs") {
            continue;
        }
        let code = text.split("#[cfg(test)]\nmod tests {").next().unwrap();
        for (line, literal) in literals(code) {
            // A single lowercase word is a key.
            let is_key = literal.chars().all(|c| c.is_ascii_lowercase());
            if !is_key && !CSV_VALUES.contains(&literal) {
                let hint = hint(&literal.replace("\\n", " "));
                violations.extend(hint.map(|hint| format!("{path}:{line}: {hint}")));
            }
        }
    }
    expect_none("Text for users has the terms of docs/reference/model.md", &violations);
}

#[test]
fn the_manual_uses_standard_terms() {
    let mut violations = Vec::new();
    for (path, text) in files(&["docs", "README.md", "CONTRIBUTING.md", "src/js"], &[".md"]) {
        let mut is_glossary = false;
        for (index, line) in text.lines().enumerate() {
            if line.starts_with('#') {
                is_glossary = GLOSSARIES.contains(&(path.as_str(), line));
            }
            if is_glossary && line.starts_with('|') {
                continue;
            }
            // Code spans have machine-readable names and values.
            let prose: Vec<&str> = line.split('`').step_by(2).collect();
            let hint = hint(&prose.join(" code "));
            violations.extend(hint.map(|hint| format!("{path}:{}: {hint}", index + 1)));
        }
    }
    expect_none("The manual has the terms of docs/reference/model.md", &violations);
}

#[test]
fn phrases_are_found_as_whole_words_in_literals_only() {
    let code = "// \"comment\"\nf('\"', \"a \\\" b\", r#\"c \" d\"#);\ng(\"e\")";
    assert_eq!(literals(code), [(2, "a \\\" b"), (2, "c \" d"), (3, "e")]);
    assert!(hint("There is No \\\n    room.").is_some());
    assert_eq!(hint("Recommend not-told homelessReason"), None);
}
