//! Tests of `units::number`.

use headroom_model::units::{Decimal, read_decimal};

#[track_caller]
fn check(text: &str, expected: f64) {
    assert_eq!(read_decimal(text).map(Decimal::to_f64), Some(expected));
}

#[test]
fn parses_decimal_and_thousands_separators() {
    for (text, expected) in [
        ("1024", 1024.0),
        ("1,024", 1024.0),
        ("1.024", 1.024),
        ("0,125", 0.125),
        ("1,5", 1.5),
        ("1234,567", 1234.567),
        ("1.024,5", 1024.5),
        ("1,024.5", 1024.5),
        ("1,024,000", 1_024_000.0),
        ("1.024.000", 1_024_000.0),
        ("1 024", 1024.0),
        ("1'024", 1024.0),
        ("1_024", 1024.0),
        ("12 345,5", 12_345.5),
        ("1.", 1.0),
    ] {
        check(text, expected);
    }
}

#[test]
fn rejects_multiple_numbers_and_misplaced_separators() {
    for text in [
        "1024 1024",
        "1\u{a0}024 000",
        "1 24",
        "1  024",
        "0 024",
        "1.5 024",
        "1 0240",
        "10.24,5",
        "1,02,400",
        "1.2.3",
        "1,024.5.6",
        "1'0",
    ] {
        assert_eq!(read_decimal(text), None, "{text}");
    }
}
