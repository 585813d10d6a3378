//! Tests of `presentation::navigation`.

use headroom_model::presentation::AXIS_LENGTH;
use headroom_model::presentation::drawing::{Drawing, Row, Shape, Tone};
use headroom_model::presentation::navigation::Direction;

/// An axis and two rows. The first row has a background without a tooltip, bars at 0–100 and
/// 500–600, and a dot on the second bar. The other row has one bar at 550–900.
fn drawing() -> Drawing {
    let mut first = Row::new("h1", "", 16.0);
    first.bar(Tone::Free, 0.0, AXIS_LENGTH, String::new());
    first.bar(Tone::Work, 500.0, 100.0, "late".to_owned());
    first.bar(Tone::Work, 0.0, 100.0, "early".to_owned());
    first.draw_with_tooltip(Tone::Point, Shape::Dot(520.0, 8.0), "dot".to_owned());
    let mut second = Row::new("", "", 16.0);
    second.bar(Tone::Work, 550.0, 350.0, "alone".to_owned());
    Drawing { rows: vec![Row::axis(&[]), first, second], ..Drawing::default() }
}

#[test]
fn keyboard_steps_left_to_right_and_to_nearest_mark_between_rows() {
    let drawing = drawing();
    let mut position = None;
    let steps = [
        (Direction::Next, "h1: early"),
        (Direction::Next, "h1: dot"),
        (Direction::Next, "h1: late"),
        (Direction::Next, "alone"),
        (Direction::Next, "alone"),
        (Direction::Up, "h1: late"),
        (Direction::Up, "h1: late"),
        (Direction::Previous, "h1: dot"),
        (Direction::Down, "alone"),
        (Direction::First, "h1: early"),
        (Direction::Previous, "h1: early"),
        (Direction::Last, "alone"),
    ];
    for (number, (step, expected)) in steps.into_iter().enumerate() {
        position = drawing.step(position, step);
        let tooltip = position.and_then(|position| drawing.tooltip(position));
        assert_eq!(tooltip.as_deref(), Some(expected), "step {number}");
    }
    assert_eq!(drawing.step(None, Direction::Last), Some((2, 0)));
    // An invalid position leads to the first mark, "early".
    assert_eq!(drawing.step(Some((7, 7)), Direction::Up), Some((1, 2)));
    assert_eq!(Drawing::default().step(None, Direction::Next), None);
}

#[test]
fn pointer_selects_nearest_mark_and_prefers_dots_to_bars() {
    let drawing = drawing();
    let tooltip_at =
        |x: f64| drawing.nearest(1, (x, 8.0)).and_then(|position| drawing.tooltip(position));
    for (x, expected) in [
        (50.0, "h1: early"),
        (250.0, "h1: early"),
        (400.0, "h1: late"),
        (515.0, "h1: dot"),
        (590.0, "h1: late"),
    ] {
        assert_eq!(tooltip_at(x).as_deref(), Some(expected), "{x}");
    }
    assert_eq!(drawing.nearest(0, (0.0, 0.0)), None);
    assert_eq!(drawing.nearest(9, (0.0, 0.0)), None);
}
