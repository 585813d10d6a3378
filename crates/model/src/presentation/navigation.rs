//! Keyboard and pointer navigation between the marks of a chart.
//!
//! Marks with a description are read row by row, from left to right.
//!
//! A *mark* is a shape in a row, such as a bar or a dot. Its *description* is its `title`, and
//! navigation skips marks whose title is empty. Points are `(x, y)` within a row, with x from 0 to
//! `AXIS_LENGTH`.

use super::AXIS_LENGTH;
use super::drawing::{Drawing, Mark, Row, Shape};
use crate::base::sorting::sort_by;

/// The position of a mark, as `(row index, mark index)`.
pub type MarkPosition = (usize, usize);

/// A keyboard step from one mark to another.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Direction {
    /// To the first mark of the chart.
    First,
    /// To the next mark, continuing in the next row at the end of a row.
    Next,
    /// To the mark before this one.
    Previous,
    /// To the nearest mark in the next row.
    Down,
    /// To the nearest mark in the previous row.
    Up,
    /// To the last mark of the chart.
    Last,
}

/// The hit radius of a dot in pixels.
const HIT_RADIUS: f64 = 8.0;

impl Row {
    /// The description of a mark, prefixed with the row's name. `None` if the mark has no
    /// description.
    pub fn tooltip(&self, mark: &Mark) -> Option<String> {
        match (self.name.as_str(), mark.title.as_str()) {
            (_, "") => None,
            ("", title) => Some(title.to_owned()),
            (name, title) => Some(format!("{name}: {title}")),
        }
    }
}

impl Drawing {
    /// The description of the mark at a position.
    pub fn tooltip(&self, (row, mark): MarkPosition) -> Option<String> {
        let row = self.rows.get(row)?;
        row.tooltip(row.marks.get(mark)?)
    }

    /// Returns the target of a step, or `None` if no mark has a description. Without a current
    /// mark, the target is the first one, except for [`Direction::Last`].
    pub fn step(&self, start: Option<MarkPosition>, step: Direction) -> Option<MarkPosition> {
        let positions = self.described_marks();
        let (first, last) = (*positions.first()?, *positions.last()?);
        let index =
            start.and_then(|start| positions.iter().position(|position| *position == start));
        let Some(index) = index else {
            return Some(if step == Direction::Last { last } else { first });
        };
        let (current_row, current_mark) = positions[index];
        let other_row = match step {
            Direction::First => return Some(first),
            Direction::Last => return Some(last),
            Direction::Next => return Some(positions.get(index + 1).copied().unwrap_or(last)),
            Direction::Previous => return Some(positions[index.saturating_sub(1)]),
            Direction::Down => positions[index..].iter().find(|(row, _)| *row > current_row),
            Direction::Up => positions[..index].iter().rev().find(|(row, _)| *row < current_row),
        };
        let point = center(&self.rows[current_row].marks[current_mark].shape);
        match other_row {
            Some((row, _)) => self.nearest(*row, point),
            None => Some((current_row, current_mark)),
        }
    }

    /// The described mark of a row that is nearest to a point. The topmost wins a tie.
    pub fn nearest(&self, row: usize, point: (f64, f64)) -> Option<MarkPosition> {
        // Later marks are drawn on top, and `min_by` keeps the first minimum.
        let marks = self.rows.get(row)?.marks.iter().enumerate().rev();
        let described = marks.filter(|(_, mark)| !mark.title.is_empty());
        let distances = described.map(|(index, mark)| (index, distance(&mark.shape, point)));
        let nearest = distances.min_by(|(_, a), (_, b)| a.total_cmp(b));
        nearest.map(|(mark, _)| (row, mark))
    }

    /// All marks with a description, in reading order.
    fn described_marks(&self) -> Vec<MarkPosition> {
        let positions = self.rows.iter().enumerate().flat_map(|(row, chart_row)| {
            let marks = chart_row.marks.iter().enumerate();
            let described = marks.filter(|(_, mark)| !mark.title.is_empty());
            described.map(move |(index, mark)| (center(&mark.shape), (row, index)))
        });
        let mut positions: Vec<((f64, f64), MarkPosition)> = positions.collect();
        // By row, then by the x coordinate of the center.
        sort_by(&mut positions, |(point, position), (other_point, other)| {
            let rows = position.0.cmp(&other.0);
            rows.then(point.0.total_cmp(&other_point.0))
        });
        positions.into_iter().map(|(_, position)| position).collect()
    }
}

fn center(shape: &Shape) -> (f64, f64) {
    match shape {
        Shape::Area { x, width, y, height } => (x + width / 2.0, y + height / 2.0),
        Shape::Dot(x, y) | Shape::Text { x, y, .. } => (*x, *y),
        Shape::Lines(_) => (AXIS_LENGTH / 2.0, 0.0),
    }
}

/// The squared distance from a point to a shape. One unit of width counts as a pixel.
fn distance(shape: &Shape, (x, y): (f64, f64)) -> f64 {
    // The distance from a coordinate to an interval, which is zero inside it.
    let gap = |start: f64, length: f64, coordinate: f64| {
        (start - coordinate).max(coordinate - start - length).max(0.0)
    };
    match shape {
        Shape::Area { x: left, width, y: top, height } => {
            gap(*left, *width, x).powi(2) + gap(*top, *height, y).powi(2)
        }
        // The result is negative within the hit radius, so a dot wins over the area behind it.
        other => {
            let (center_x, center_y) = center(other);
            (center_x - x).powi(2) + (center_y - y).powi(2) - HIT_RADIUS * HIT_RADIUS
        }
    }
}
