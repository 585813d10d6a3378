//! Grid chart: rows of labeled cells, one column for each number.

use super::drawing::{Row, Shape, Tone};
use super::{AXIS_LENGTH, Tick};

/// Height of a cell, in pixels.
const HEIGHT: f64 = 20.0;
/// The gap between two cells, on the scale from 0 to [`AXIS_LENGTH`].
const GAP: f64 = 4.0;

/// The content of one grid cell.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Cell {
    /// The meaning of the cell, which selects its color.
    pub tone: Tone,
    /// The short label inside the cell.
    pub word: &'static str,
    /// The tooltip.
    pub title: String,
}

/// The row of column headers.
pub fn headers(headers: &[String]) -> Row {
    let tick = |(column, label): (usize, &String)| Tick {
        at: column_layout(column, headers.len()).1,
        label: label.clone(),
    };
    Row::axis(&headers.iter().enumerate().map(tick).collect::<Vec<_>>())
}

/// A row of cells, with `name` before it and `value_label` after it.
pub fn cells(name: &str, value_label: &str, cells: &[Cell]) -> Row {
    let mut row = Row::new(name, value_label, HEIGHT);
    for (column, cell) in cells.iter().enumerate() {
        let (x, _, width) = column_layout(column, cells.len());
        row.bar(cell.tone, x, width, cell.title.clone());
    }
    // An empty divider separates bars from labels, because narrow layouts hide any label that
    // directly follows a bar.
    row.draw(Tone::Divider, Shape::Lines(Vec::new()));
    for (column, cell) in cells.iter().enumerate() {
        let tone = match cell.tone {
            Tone::Empty | Tone::Free | Tone::Kept => Tone::Label,
            _ => Tone::Inside,
        };
        let (_, center, _) = column_layout(column, cells.len());
        row.text(tone, (center, HEIGHT / 2.0 + 4.0), 0.0, cell.word);
    }
    row
}

/// The (left edge, center, width) of the cells in a column.
fn column_layout(column: usize, columns: usize) -> (f64, f64, f64) {
    let column_width = AXIS_LENGTH / columns.max(1) as f64;
    let left = column_width * column as f64;
    (left, left + (column_width - GAP) / 2.0, column_width - GAP)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn labels_are_centered_below_their_headers() {
        let cell = |tone| Cell { tone, word: "yes", title: String::new() };
        let row = cells("rule", "right", &[cell(Tone::Good), cell(Tone::Empty)]);
        let header_row = headers(&["0".to_owned(), "1".to_owned()]);
        let label_positions = |row: &Row| -> Vec<f64> {
            let positions = row.marks.iter().filter_map(|mark| match mark.shape {
                Shape::Text { x, .. } => Some(x),
                _ => None,
            });
            positions.collect()
        };
        assert_eq!(label_positions(&row), [248.0, 748.0]);
        assert_eq!(label_positions(&row), label_positions(&header_row));
        assert_eq!(row.marks.last().map(|mark| mark.tone), Some(Tone::Label));
    }
}
