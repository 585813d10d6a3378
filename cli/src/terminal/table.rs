//! Fits a table to a screen by narrowing its widest columns, or else lists its rows as records.

use comfy_table::{Attribute, Color, ColumnConstraint, Table, Width, presets};
use headroom_model::base::Status;
use headroom_text::report::blocks::Cell;
use textwrap::core::display_width;

use super::screen::{Screen, bind_units, release_units};

/// The spaces between two columns.
const GAP: usize = 2;
/// The maximum width of a cell that is never wrapped.
const MAX_UNWRAPPED_WIDTH: usize = 14;
/// A header with more words than this is wrapped to about two lines.
const MAX_HEADER_WORDS: usize = 5;
/// The maximum width of a word that is never broken.
const MAX_WORD_WIDTH: usize = 32;

/// Renders a table, indented by `depth` levels. `headers` may be empty. A table that is too wide
/// becomes a grid with wrapped cells or a list of records, whichever has fewer lines. Without
/// headers, with numbered rows, or with rows that continue the one above, the grid is preferred.
pub fn render(depth: usize, headers: &[String], rows: &[Vec<Cell>], screen: Screen) -> String {
    let column_count = rows.iter().map(Vec::len).fold(headers.len(), usize::max);
    let available = screen.width.saturating_sub(2 * depth + GAP * column_count.saturating_sub(1));
    let measure = |index| {
        ColumnWidths::measure(headers.get(index), rows.iter().filter_map(|row| row.get(index)))
    };
    let columns: Vec<ColumnWidths> = (0..column_count).map(measure).collect();
    let natural: Vec<usize> = columns.iter().map(|column| column.natural).collect();
    if natural.iter().sum::<usize>() <= available {
        return render_grid(depth, headers, rows, &natural, screen);
    }
    let records = render_records(depth, headers, rows, screen);
    let grid = shrink_to_fit(&columns, available)
        .map(|widths| render_grid(depth, headers, rows, &widths, screen));
    let is_numbered =
        rows.first().and_then(|row| row.first()).is_some_and(|cell| cell.text == "1.");
    let prefers_grid =
        headers.is_empty() || is_numbered || rows.iter().any(|row| is_continuation(row));
    grid.filter(|grid| prefers_grid || grid.lines().count() <= records.lines().count())
        .unwrap_or(records)
}

/// Whether a row belongs to the one above it.
fn is_continuation(row: &[Cell]) -> bool {
    row.first().is_some_and(|cell| cell.text.is_empty())
}

/// The widths that a column can have.
struct ColumnWidths {
    /// The width with no wrapping.
    natural: usize,
    /// The width if only the header is wrapped.
    body: usize,
    /// The smallest width that breaks no word, short cell or range.
    minimum: usize,
}

impl ColumnWidths {
    fn measure<'a>(header: Option<&String>, cells: impl Iterator<Item = &'a Cell>) -> ColumnWidths {
        let header = header.map_or("", String::as_str);
        let (mut body, mut minimum) = (longest_word(header).max(1), longest_word(header).max(1));
        for cell in cells {
            let width = display_width(&cell.text);
            let value_width = if width <= MAX_UNWRAPPED_WIDTH {
                width
            } else {
                longest_word(&cell.text).max(MAX_UNWRAPPED_WIDTH)
            };
            let range_width = match cell.between.as_str() {
                "" => 0,
                range => (display_width(range) + "()".len()).min(MAX_WORD_WIDTH),
            };
            body = body.max(display_width(&cell.full_text()));
            minimum = minimum.max(value_width).max(range_width);
        }
        // A long header above short figures would otherwise get a line for each word.
        if header.split(' ').count() > MAX_HEADER_WORDS {
            body = body.max(display_width(header) / 2 + 1);
        }
        ColumnWidths { natural: body.max(display_width(header)), body, minimum }
    }
}

fn longest_word(text: &str) -> usize {
    let longest = text.split(' ').map(display_width).max();
    longest.unwrap_or_default().min(MAX_WORD_WIDTH)
}

/// Repeatedly narrows the widest column until the total fits in `available`. Returns `None` if even
/// the minimum widths do not fit.
fn shrink_to_fit(columns: &[ColumnWidths], available: usize) -> Option<Vec<usize>> {
    let initial_width = |column: &ColumnWidths| column.body.min(available).max(column.minimum);
    let mut widths: Vec<usize> = columns.iter().map(initial_width).collect();
    while widths.iter().sum::<usize>() > available {
        let flexible = widths.iter_mut().zip(columns);
        let flexible = flexible.filter(|(width, column)| **width > column.minimum);
        *flexible.max_by_key(|(width, _)| **width)?.0 -= 1;
    }
    Some(widths)
}

/// Renders a borderless grid with fixed column widths.
fn render_grid(
    depth: usize,
    headers: &[String],
    rows: &[Vec<Cell>],
    widths: &[usize],
    screen: Screen,
) -> String {
    let mut table = Table::new();
    table.load_preset(presets::NOTHING).force_no_tty();
    table.style_text_only();
    if screen.has_colors {
        table.enforce_styling();
    }
    if !headers.is_empty() {
        let bold = |header| comfy_table::Cell::new(header).add_attribute(Attribute::Bold);
        table.set_header(headers.iter().map(bold).collect::<Vec<_>>());
    }
    for row in rows {
        let cells = row.iter().zip(widths).map(|(cell, width)| style_cell(cell, *width));
        table.add_row(cells.collect::<Vec<_>>());
    }
    for (column, width) in table.column_iter_mut().zip(widths) {
        let width = u16::try_from(width + GAP).unwrap_or(u16::MAX);
        column.set_padding((0, GAP as u16));
        column.set_constraint(ColumnConstraint::Absolute(Width::Fixed(width)));
    }
    let indent = "  ".repeat(depth);
    let lines = table.lines().map(|line| format!("{indent}{line}").trim_end().to_owned() + "\n");
    release_units(&lines.collect::<String>())
}

/// A cell in the color of its tone. A range that does not fit after its value goes below it.
fn style_cell(cell: &Cell, width: usize) -> comfy_table::Cell {
    let full_text = cell.full_text();
    let styled = if cell.between.is_empty() || display_width(&full_text) <= width {
        comfy_table::Cell::new(bind_units(&full_text))
    } else {
        comfy_table::Cell::new(format!("{}\n({})", cell.text, cell.between))
    };
    match cell.tone {
        None => styled,
        Some(Status::Ok) => styled.fg(Color::DarkGreen),
        Some(Status::Tight | Status::Unknown) => styled.fg(Color::DarkYellow),
        Some(Status::Broken) => styled.fg(Color::DarkRed),
    }
}

/// Renders each row as its first cell, followed by an indented `header: value` line for each other
/// nonempty cell.
fn render_records(depth: usize, headers: &[String], rows: &[Vec<Cell>], screen: Screen) -> String {
    let mut text = String::new();
    for row in rows {
        let cells = row.iter().enumerate();
        for (index, cell) in cells.filter(|(_, cell)| !cell.text.is_empty()) {
            let mut line = cell.full_text();
            if index == 0 || cell.tone.is_some() {
                line = screen.emphasized(&line, cell.tone);
            }
            if let Some(header) =
                headers.get(index).filter(|header| !header.is_empty() && !is_continuation(row))
            {
                line = format!("{header}: {line}");
            }
            let depth = depth + usize::from(index > 0);
            text += &screen.wrapped(&line, depth, depth + 1);
        }
    }
    text
}

#[cfg(test)]
mod tests {
    use super::*;

    fn render_sample(width: usize, has_colors: bool) -> String {
        let headers = ["Host", "Result", "Reason"].map(str::to_owned);
        let rows = [
            vec![
                "Fail".into(),
                Cell::with_status("Pass", Status::Ok),
                "word ".repeat(20).trim().into(),
            ],
            vec!["東京".into(), "N/A".into(), "x".repeat(200).into()],
        ];
        render(1, &headers, &rows, Screen { width, has_colors })
    }

    #[test]
    fn tables_fit_every_width_and_lose_nothing() {
        for width in 40..=120 {
            let text = render_sample(width, false);
            assert!(text.lines().all(|line| display_width(line) <= width), "{text}");
            assert_eq!((text.matches("word").count(), text.matches('x').count()), (20, 200));
        }
    }

    #[test]
    fn columns_are_aligned_by_display_width() {
        let text = render_sample(120, false);
        assert!(text.contains("\n  Fail  Pass ") && text.contains("\n  東京  N/A "), "{text}");
    }

    #[test]
    fn only_cells_with_a_tone_are_colored() {
        let text = render_sample(120, true);
        assert!(text.contains("\n  Fail  \x1b["), "{text:?}");
        assert!(!render_sample(120, false).contains('\x1b'));
    }
}
