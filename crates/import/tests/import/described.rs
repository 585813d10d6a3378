//! `docs/import.md` says of every format what the code reads; `HEADROOM_BLESS=1` writes it anew.

#![cfg(not(target_family = "wasm"))] // It reads a document; once is enough.

use std::path::Path;

use headroom::format::import::formats_described;

const MARKS: [&str; 2] = ["<!-- formats -->\n", "<!-- /formats -->"];

#[test]
fn every_format_is_described() {
    let path = Path::new(test_support::ROOT).join("docs/import.md");
    let document = std::fs::read_to_string(&path).unwrap();
    let (before, rest) = document.split_once(MARKS[0]).unwrap();
    let (found, after) = rest.split_once(MARKS[1]).unwrap();
    let expect = formats_described();
    if std::env::var_os("HEADROOM_BLESS").is_some() {
        let text = format!("{before}{}{expect}{}{after}", MARKS[0], MARKS[1]);
        std::fs::write(&path, text).unwrap();
    } else {
        assert_eq!(found, expect, "write it anew with HEADROOM_BLESS=1");
    }
}
