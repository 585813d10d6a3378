//! Separator detection in delimited text.

use headroom_import::csv;

#[test]
fn separator_ties_prefer_tab_then_semicolon_then_comma() {
    for (header, expected) in [
        ("Host;Memory, GiB", ';'),
        ("Memory, GiB;Host", ';'),
        ("Host\tMemory, GiB", '\t'),
        ("Host; name\tMemory", '\t'),
        ("Host,Memory", ','),
    ] {
        assert_eq!(csv::read(header).unwrap().1, expected, "{header}");
    }
}
