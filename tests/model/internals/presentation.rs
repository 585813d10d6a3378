//! Tests of `presentation`.

use headroom_model::presentation::format_position;

#[test]
fn formats_positions_with_at_most_one_decimal() {
    assert_eq!(format_position(1000.0), "1000");
    assert_eq!(format_position(12.34), "12.3");
    assert_eq!(format_position(-0.04), "0");
    assert_eq!(format_position(-7.25), "-7.3");
}
