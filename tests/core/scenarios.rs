//! Checks clusters with known results, one folder each.
//!
//! In `tests/scenarios/<name>/`, `README.md` describes the scenario and derives its numbers, `plan.json` is the plan,
//! and `expected.txt` has one result per line. `HEADROOM_BLESS=1` rewrites the results. Accept a change only if the
//! README still derives every number.

use std::fs;
use std::path::{Path, PathBuf};

use headroom_document::document;
use headroom_model::settings::Effort;

use test_support::full::assess_fully;
use test_support::scenarios::{line_diff, report};

#[test]
fn every_scenario_has_the_expected_results() {
    let bless = std::env::var("HEADROOM_BLESS").is_ok_and(|value| value == "1");
    let mut failures = String::new();
    let folders = folders();
    assert!(folders.len() >= 20, "only {} scenarios found", folders.len());
    for folder in &folders {
        let name = folder.file_name().unwrap().to_string_lossy();
        let text = fs::read_to_string(folder.join("plan.json")).unwrap();
        let actual = match document::decode(&text) {
            Ok(plan) => report(&plan, &assess_fully(&plan, Effort::THOROUGH)),
            Err(problem) => format!("refused: {}\n", problem.code),
        };
        let path = folder.join("expected.txt");
        if bless {
            fs::write(&path, &actual).unwrap();
        }
        let expected = fs::read_to_string(&path).unwrap_or_default();
        if expected != actual {
            failures += &format!("\n{name}:\n{}", line_diff(&expected, &actual));
        }
    }
    assert!(
        failures.is_empty(),
        "“-” was expected, “+” was found; HEADROOM_BLESS=1 regenerates the reports.\n{failures}"
    );
}

#[test]
fn every_scenario_has_a_complete_readme() {
    for folder in folders() {
        let readme = fs::read_to_string(folder.join("README.md")).unwrap_or_default();
        for prefix in ["# ", "Source: ", "Expected: "] {
            assert!(
                readme.lines().any(|line| line.starts_with(prefix)),
                "{}: the README has no line that begins with “{prefix}”",
                folder.display()
            );
        }
    }
}

/// The folders, sorted by name.
fn folders() -> Vec<PathBuf> {
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/scenarios");
    let mut folders: Vec<PathBuf> = fs::read_dir(root)
        .unwrap()
        .map(|entry| entry.unwrap().path())
        .filter(|path| path.is_dir())
        .collect();
    folders.sort();
    folders
}
