//! The grid, labels and coordinates of a plot with two axes.

use super::drawing::{Row, Shape, Tone};
use super::{AXIS_LENGTH, Tick};

/// Height of the area of a plot, in pixels.
pub(crate) const HEIGHT: f64 = 240.0;
/// Space for the title above the area.
const TITLE_HEIGHT: f64 = 24.0;

/// Converts a vertical position, from 0 at the bottom to [`AXIS_LENGTH`] at the top, to pixels from the top of the row.
pub(crate) fn y_pixels(position: f64) -> f64 {
    TITLE_HEIGHT + HEIGHT - position / AXIS_LENGTH * HEIGHT
}

/// Creates an empty plot with a title, grid lines and y-axis labels.
pub fn area(title: &str, x_ticks: &[Tick], y_ticks: &[Tick]) -> Row {
    let mut row = Row::new("", "", TITLE_HEIGHT + HEIGHT);
    let vertical_line =
        |tick: &Tick| vec![(tick.at, y_pixels(0.0)), (tick.at, y_pixels(AXIS_LENGTH))];
    let horizontal_line =
        |tick: &Tick| vec![(0.0, y_pixels(tick.at)), (AXIS_LENGTH, y_pixels(tick.at))];
    let grid = x_ticks.iter().map(vertical_line).chain(y_ticks.iter().map(horizontal_line));
    row.draw(Tone::Grid, Shape::Lines(grid.collect()));
    row.text(Tone::Label, (0.0, 12.0), 1.0, title);
    for tick in y_ticks {
        row.text(Tone::Label, (0.0, y_pixels(tick.at) + 4.0), -8.0, &tick.label);
    }
    row
}
