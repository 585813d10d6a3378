//! Reads rows that are pasted into a table of sizes.

use headroom::base::form_text::MemoryOwner;
use headroom_model::base::name_count::count_in_name;
use headroom_model::base::size_table::{Role, SizeColumns, memory_unit, starts_with_digit};

use crate::state::parse_cells;

/// The count, the memory and the CPUs.
type Row = [String; 3];

/// The table after pasting `text` at a row and a column. `None` if the text is a single value, or
/// gives more than `max_rows` rows.
///
/// Lines of numbers fill the cells, and replace the rows below. A header decides the order of
/// the columns. Lines with a name and no count are counted by size.
pub fn paste(
    rows: &[Row],
    (first_row, first_column): (usize, usize),
    new_row: [&str; 3],
    owner: MemoryOwner,
    text: &str,
    max_rows: usize,
) -> Option<Vec<Row>> {
    let lines = parse_cells(&with_tabs(text))?;
    let (lines, headers): (Vec<_>, Vec<_>) =
        lines.into_iter().partition(|line| line.iter().any(|cell| starts_with_digit(cell)));
    let header = headers.iter().find(|line| line.len() > 1).map_or(&[][..], Vec::as_slice);
    let (lines, first_column) = match find_columns(header, lines.first()?) {
        Some(columns) => (read_sizes(columns, header, &lines, owner), 0),
        None => (lines, first_column),
    };

    let mut pasted = rows.to_vec();
    if first_column == 0 && lines.len() > 1 {
        pasted.truncate(first_row);
    }
    for (row, line) in (first_row..).zip(lines) {
        while row >= pasted.len() {
            pasted.push(new_row.map(str::to_owned));
        }
        for (cell, text) in pasted[row][first_column..].iter_mut().zip(line) {
            *cell = text;
        }
    }
    (pasted.len() <= max_rows).then_some(pasted)
}

fn cells(line: &[String]) -> Vec<&str> {
    line.iter().map(String::as_str).collect()
}

/// The columns of lines that describe whole rows. `None` if they only fill the cells at the cursor.
fn find_columns(header: &[String], first_line: &[String]) -> Option<SizeColumns> {
    let roles = Vec::from_iter(header.iter().map(|cell| Role::from_header(cell)));
    let first_line = cells(first_line);
    match SizeColumns::from_roles(&roles, &first_line) {
        Some(columns) if columns.count.or(columns.name).is_some() => Some(columns),
        _ => SizeColumns::from_values(&first_line).filter(|columns| columns.name.is_some()),
    }
}

/// Separates the cells by tabs. A comma separates only if a line has several, because one may be a
/// decimal comma.
fn with_tabs(text: &str) -> String {
    if text.contains('\t') {
        return text.to_owned();
    }
    let has_commas = text.lines().any(|line| line.matches(',').count() > 1);
    match (text.contains(';'), has_commas) {
        (true, _) => text.replace(';', "\t"),
        (_, true) => text.replace(',', "\t"),
        _ if text.trim().contains('\n') => text.replace(" × ", "\t").replace(" x ", "\t"),
        _ => text.to_owned(),
    }
}

/// One line with a count for each distinct size.
fn read_sizes(
    columns: SizeColumns,
    header: &[String],
    lines: &[Vec<String>],
    owner: MemoryOwner,
) -> Vec<Vec<String>> {
    // The form's own unit is GiB.
    let unit = header.get(columns.memory).and_then(|cell| memory_unit(cell));
    let unit = unit.filter(|unit| !unit.starts_with(['G', 'g']));
    let mut sizes: Vec<Vec<String>> = Vec::new();
    for line in lines {
        let [name, count, memory, cpus] = columns.read(&cells(line));
        let count = match count {
            "" if !name.is_empty() => count_in_name(name, owner).unwrap_or(1).to_string(),
            count => count.to_owned(),
        };
        let memory = match unit {
            Some(unit) if !memory.ends_with(char::is_alphabetic) => format!("{memory} {unit}"),
            _ => memory.to_owned(),
        };
        let mut size = vec![count, memory];
        size.extend(columns.cpus.map(|_| cpus.to_owned()));
        if let Some(same) = sizes.iter_mut().find(|other| other[1..] == size[1..])
            && let (Ok(earlier), Ok(added)) = (same[0].parse::<u32>(), size[0].parse())
        {
            same[0] = earlier.saturating_add(added).to_string();
        } else {
            sizes.push(size);
        }
    }
    sizes
}

#[cfg(test)]
mod tests {
    fn pasted(start: (usize, usize), text: &str) -> Option<String> {
        let rows =
            [["1", "4", "2"], ["2", "16", "4"], ["3", "64", "8"]].map(|row| row.map(str::to_owned));
        let rows = super::paste(&rows, start, ["", "8", "2"], super::MemoryOwner::Vm, text, 4)?;
        Some(Vec::from_iter(rows.iter().map(|row| row.join(" "))).join(", "))
    }

    #[test]
    fn rows_of_numbers_or_of_named_vms_fill_the_table() {
        for (start, text, expected) in [
            ((0, 0), "Count\tGiB\tvCPUs\r\n9\t8\t1\r\n5\t32\t6\r\n", "9 8 1, 5 32 6"),
            (
                (0, 0),
                "Role,vCPU,RAM (MB),Qty\nWeb,2,512,10\nSQL,8,4096,2",
                "10 512 MB 2, 2 4096 MB 8",
            ),
            ((0, 0), "8 x RDS;64;8\ndc;8;2", "8 64 8, 1 8 2"),
            ((1, 0), "9,8,1", "1 4 2, 9 8 1, 3 64 8"),
            ((0, 1), "1,5\n6", "1 1,5 2, 2 6 4, 3 64 8"),
            ((0, 0), "20 × 8 GiB\n4 x 32", "20 8 GiB 2, 4 32 2"),
            ((0, 2), "web1;8;2\ndb;64;8\nweb2;8;2", "2 8 2, 1 64 8"),
        ] {
            assert_eq!(pasted(start, text).as_deref(), Some(expected), "{text}");
        }
        for text in ["12", "1,5", "2 x 16", "1\n2\n3\n4\n5"] {
            assert_eq!(pasted((0, 0), text), None, "{text}");
        }
    }
}
