//! Writes an [`Outline`] with aligned columns, one line for each paragraph or row.

use std::fmt::{self, Display, Formatter};

use headroom_text::report::blocks::Cell;

use super::outline::{Item, Outline};

impl Display for Outline {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        let items = self.items();
        for item in items.strip_suffix(&[Item::Blank]).unwrap_or(items) {
            match item {
                Item::Blank => writeln!(f)?,
                Item::Heading(line) | Item::Verbatim(line) => writeln!(f, "{line}")?,
                Item::Paragraph { depth, label, text } => {
                    let label = label.as_ref().map(|label| format!("{} ", label.text));
                    let indent = "  ".repeat(*depth);
                    writeln!(f, "{indent}{}{text}", label.unwrap_or_default())?;
                }
                Item::Table { depth, heads, rows } => write_table(f, *depth, heads, rows)?,
            }
        }
        Ok(())
    }
}

fn write_table(
    f: &mut Formatter<'_>,
    depth: usize,
    headers: &[String],
    rows: &[Vec<Cell>],
) -> fmt::Result {
    /// A longer cell shifts the rest of its own row instead of widening all rows.
    const MAX_WIDTH: usize = 60;
    let body = rows.iter().map(|row| row.iter().map(Cell::full_text).collect());
    let header_row = (!headers.is_empty()).then(|| headers.to_vec());
    let rows: Vec<Vec<String>> = header_row.into_iter().chain(body).collect();
    let width = |column: usize| {
        let cells = rows.iter().filter_map(|row| row.get(column));
        let widths = cells.map(|cell| cell.chars().count().min(MAX_WIDTH));
        widths.max().unwrap_or_default()
    };
    let columns = rows.iter().map(Vec::len).max().unwrap_or_default();
    let widths: Vec<usize> = (0..columns).map(width).collect();
    for row in &rows {
        let mut line = "  ".repeat(depth);
        for (cell, width) in row.iter().zip(&widths) {
            line += &format!("{cell:<width$}  ");
        }
        writeln!(f, "{}", line.trim_end())?;
    }
    Ok(())
}
