//! Step chart of how many VMs of two sizes fit together.

use headroom_analysis::advice::Frontier;
use headroom_analysis::advice::frontier::Point;

use super::drawing::{Row, Shape, Tone, legend, scale_to_axis};
use super::{Drawing, count_ticks, plot};

/// Builds the chart without a title. Returns `None` if it would be empty.
pub fn frontier(frontier: &Frontier, tooltip: impl Fn(&Point) -> String) -> Option<Drawing> {
    let points = &frontier.points;
    let (first, last) = (points.first()?, points.last()?);
    if last.first == 0 || first.at_most == 0 {
        return None;
    }
    let to_position = |point: &Point, second_count: u32| {
        let height = scale_to_axis(second_count.into(), first.at_most.into());
        (scale_to_axis(point.first.into(), last.first.into()), plot::y_pixels(height))
    };
    let x_ticks = count_ticks(last.first);
    let mut area = plot::area("", &x_ticks, &count_ticks(first.at_most));
    let upper_bound = points.iter().map(|point| to_position(point, point.at_most));
    let proved_points: Vec<_> =
        points.iter().map(|point| to_position(point, point.at_least)).collect();
    // Between two points, the second one's value is known to fit and the first one's is the upper bound.
    let upper_bound = step_line(upper_bound, |previous, current| (current.0, previous.1));
    let lower_bound =
        step_line(proved_points.iter().copied(), |previous, current| (previous.0, current.1));
    area.draw(Tone::Line, Shape::Lines(vec![upper_bound]));
    area.draw(Tone::Own, Shape::Lines(vec![lower_bound]));
    for (point, (x, y)) in points.iter().zip(proved_points) {
        area.draw_with_tooltip(Tone::Point, Shape::Dot(x, y), tooltip(point));
    }
    Some(Drawing {
        rows: vec![area, Row::axis(&x_ticks)],
        legend: legend([(Tone::Own, "proved to fit"), (Tone::Line, "upper limit")]),
        ..Drawing::default()
    })
}

/// The (x, y) coordinates in a drawing.
type Position = (f64, f64);

/// Connects the positions with a staircase. `corner` returns the bend between two consecutive
/// positions.
fn step_line(
    positions: impl Iterator<Item = Position>,
    corner: fn(Position, Position) -> Position,
) -> Vec<Position> {
    let mut line: Vec<Position> = Vec::new();
    for position in positions {
        let corner = line.last().map(|previous| corner(*previous, position));
        line.extend(corner);
        line.push(position);
    }
    line
}
