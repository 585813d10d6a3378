//! Generates `docs/reference/import-formats.md` from the format tables and checks that the page is current.

#![cfg(not(target_family = "wasm"))] // Reads the repository.

use std::path::Path;

use headroom_import::formats_markdown;

const INTRODUCTION: &str = "\
# Import formats

<!-- Generated from the format tables: HEADROOM_BLESS=1 cargo test -p headroom-import described -->

Headroom recognizes these tool exports by their column headers, in CSV, JSON or a workbook. Headers are shown as they
are compared: in lowercase, without spaces, punctuation or units. A nested JSON field uses its path, so
`summary.config.name` is `summaryconfigname`. The memory unit applies unless the header or cell has one.

See also [Importing an inventory](import.md) and the [tool-specific rules](import.md#tool-specific-rules).
";

#[test]
fn every_format_is_described() {
    let path = Path::new(test_support::ROOT).join("docs/reference/import-formats.md");
    let expected = format!("{INTRODUCTION}\n{}\n", formats_markdown().trim_end());
    if std::env::var_os("HEADROOM_BLESS").is_some() {
        std::fs::write(&path, &expected).unwrap();
    }
    assert!(
        std::fs::read_to_string(&path).unwrap() == expected,
        "docs/reference/import-formats.md is out of date; regenerate it with HEADROOM_BLESS=1"
    );
}
