//! Reads rows that are pasted into a table of sizes.
//!
//! Invariant: every pasted cell fills a field or reaches the importer, or else the user gets a message.

use headroom_model::base::form_text::MemoryOwner;
use headroom_model::base::size_table::{Role, SizeColumns, memory_unit, starts_with_digit};

use super::row::{GPUS, REMOVED, Row};
use crate::state::parse_cells;

/// The columns of a [`Row`] before its GPUs.
const ROLES: [Role; 3] = [Role::Count, Role::Memory, Role::Cpus];

/// The table that receives a paste.
#[derive(Clone, Copy)]
pub struct Shape {
    pub owner: MemoryOwner,
    /// Whether it shows its column of GPUs. Otherwise a fourth value without a header could mean anything.
    pub shows_gpus: bool,
    pub max_rows: usize,
}

/// The meaning of a pasted range.
#[derive(Debug, PartialEq)]
pub enum Pasted {
    /// Counts and sizes.
    Sizes(Sizes),
    /// A table that has more than the form can store.
    Inventory,
    /// Cells that are ambiguous or do not fit, with the message.
    Refused(&'static str),
}

/// Pasted lines, and the fields that they fill.
#[derive(Debug, PartialEq)]
pub struct Sizes {
    first_row: usize,
    /// The form's column for each cell of a line.
    columns: Vec<usize>,
    lines: Vec<Vec<String>>,
    /// The label that each line started with, if they had any.
    pub labels: Vec<String>,
}

impl Sizes {
    /// Fills the visible rows from the cursor on, and adds those that are missing. The others stay.
    pub fn fill(&self, rows: &mut Vec<Row>, new_row: [&str; 4]) {
        let removed = Vec::from_iter((0..rows.len()).filter(|row| rows[*row] == REMOVED));
        let visible = (self.first_row..).filter(|row| !removed.contains(row));
        for (row, line) in visible.zip(&self.lines) {
            while row >= rows.len() {
                rows.push(new_row.map(str::to_owned));
            }
            for (index, column) in self.columns.iter().enumerate() {
                let text =
                    line.get(index).map_or("", |text| text.trim_end_matches(['x', '×', ' ']));
                text.clone_into(&mut rows[row][*column]);
            }
        }
    }
}

/// Reads `text` for the cursor's row and column. Returns `None` for a single value.
pub fn read(text: &str, (first_row, column): (usize, usize), shape: Shape) -> Option<Pasted> {
    let mut lines = lines(text)?;
    let header = (!has_number(lines.first()?)).then(|| lines.remove(0));
    if lines.is_empty() || !lines.iter().all(|line| has_number(line)) {
        return Some(Pasted::Inventory);
    }

    let sizes = Sizes { first_row, columns: Vec::new(), lines, labels: Vec::new() };
    let fits = first_row + sizes.lines.len() <= shape.max_rows;
    Some(match header {
        Some(header) if fits => with_header(sizes, &header, shape.owner)
            // Without counts, each line may be one machine, unless it is pasted into its own column.
            .filter(|sizes| sizes.columns.contains(&0) || sizes.columns[0] == column)
            .map_or(Pasted::Inventory, Pasted::Sizes),
        Some(_) => Pasted::Inventory,
        None if fits => without_header(sizes, column, shape.shows_gpus)
            .map_or_else(Pasted::Refused, Pasted::Sizes),
        None => Pasted::Refused(
            "The pasted rows do not fit in the form. Copy them with their column headers to \
             import them.",
        ),
    })
}

/// Reads a table with headers whose first column has names. A line without a count is one VM.
pub fn read_named(text: &str, first_row: usize) -> Option<Sizes> {
    let mut lines = lines(text)?;
    let mut labels = Vec::from_iter(lines.iter_mut().map(|line| line.remove(0)));
    let header = lines.drain(..1.min(lines.len())).next().filter(|header| !header.is_empty())?;
    Role::from_header(&labels.remove(0)).is_none().then_some(())?;
    let sizes = Sizes { first_row, columns: Vec::new(), lines, labels };
    let mut sizes = with_header(sizes, &header, MemoryOwner::Vm)?;
    if !sizes.columns.contains(&0) {
        sizes.columns.insert(0, 0);
        sizes.lines.iter_mut().for_each(|line| line.insert(0, "1".to_owned()));
    }
    Some(sizes)
}

/// The lines that are not empty, without their empty last cells. Returns `None` for a single value.
fn lines(text: &str) -> Option<Vec<Vec<String>>> {
    let mut lines = parse_cells(&with_tabs(text))?;
    for line in &mut lines {
        while line.pop_if(|cell| cell.is_empty()).is_some() {}
    }
    lines.retain(|line| !line.is_empty());
    Some(lines)
}

/// Assigns the columns by their headers. Returns `None` unless all are counts or sizes of `owner`.
fn with_header(mut sizes: Sizes, header: &[String], owner: MemoryOwner) -> Option<Sizes> {
    let other_owner = if owner == MemoryOwner::Vm { ["host", "node"] } else { ["vm", "vcpu"] };
    for cell in header {
        let (role, words) = (Role::from_header(cell), cell.to_ascii_lowercase());
        let column = match words.trim() {
            "gpu" | "gpus" | "gpu partitions" => GPUS,
            _ => ROLES.iter().position(|other| Some(*other) == role)?,
        };
        if sizes.columns.contains(&column) || other_owner.iter().any(|word| words.contains(word)) {
            return None;
        }
        sizes.columns.push(column);
    }
    for line in &mut sizes.lines {
        if line.len() > header.len() || !line.iter().all(|cell| starts_with_digit(cell)) {
            return None;
        }
        for (cell, header) in line.iter_mut().zip(header) {
            // The form's own unit is GiB.
            let unit = memory_unit(header).filter(|unit| !unit.starts_with(['G', 'g']));
            if let Some(unit) = unit.filter(|_| !cell.ends_with(char::is_alphabetic)) {
                *cell = format!("{cell} {unit}");
            }
        }
    }
    Some(sizes)
}

/// Assigns the columns from the cursor on. Lines with a label are whole rows.
fn without_header(
    mut sizes: Sizes,
    cursor: usize,
    shows_gpus: bool,
) -> Result<Sizes, &'static str> {
    let width = sizes.lines.iter().map(Vec::len).max().unwrap_or(0);
    let columns = ROLES.len() + usize::from(shows_gpus);
    if sizes.lines.iter().any(|line| starts_with_label(line)) {
        if sizes.lines.iter().any(|line| !(1 + ROLES.len()..=1 + columns).contains(&line.len())) {
            return Err(
                "The meaning of the pasted columns is unclear. Copy them with their headers.",
            );
        }
        sizes.labels = sizes.lines.iter_mut().map(|line| line.remove(0)).collect();
        sizes.columns.extend(0..width - 1);
    } else if width > columns {
        return Err(
            "The pasted rows have more columns than the form. Copy them with their headers.",
        );
    } else if cursor + width > columns {
        return Err("The pasted columns do not fit from this field on. Paste them further left.");
    } else {
        sizes.columns.extend(cursor..cursor + width);
    }
    Ok(sizes)
}

fn has_number(line: &[String]) -> bool {
    line.iter().any(|cell| starts_with_digit(cell))
}

fn starts_with_label(line: &[String]) -> bool {
    let cells = Vec::from_iter(line.iter().map(String::as_str));
    SizeColumns::from_values(&cells).is_some_and(|columns| columns.name.is_some())
}

/// Separates the cells by tabs. A single comma in a line of numbers may be a decimal comma.
fn with_tabs(text: &str) -> String {
    if text.contains('\t') {
        return text.to_owned();
    }
    let has_commas =
        text.lines().any(|line| line.matches(',').count() > usize::from(starts_with_digit(line)));
    match (text.contains(';'), has_commas) {
        (true, _) => text.replace(';', "\t"),
        (_, true) => text.replace(',', "\t"),
        _ if text.trim().contains('\n') => text.replace(" × ", "\t").replace(" x ", "\t"),
        _ => text.to_owned(),
    }
}

#[cfg(test)]
mod tests {
    use super::super::row::MAX_ROWS;
    use super::*;

    const VMS: Shape = Shape { owner: MemoryOwner::Vm, shows_gpus: false, max_rows: MAX_ROWS };

    fn read_vms(cursor: (usize, usize), text: &str) -> Option<Pasted> {
        read(text, cursor, VMS)
    }

    fn filled(sizes: &Sizes) -> Vec<String> {
        let mut rows = Vec::new();
        sizes.fill(&mut rows, ["", "8", "2", ""]);
        rows.iter().map(|row| row.join(" ")).collect()
    }

    #[test]
    fn gpus_are_read_under_their_header_or_into_their_column() {
        for (shows_gpus, text) in [
            (true, "3\t24\t6\t2"),
            (true, "cad\t3\t24\t6\t2"),
            (false, "GPUs;Count;Memory;vCPUs\n2;3;24;6"),
        ] {
            let pasted = read(text, (0, 0), Shape { shows_gpus, ..VMS });
            let Some(Pasted::Sizes(sizes)) = pasted else { panic!("{text}") };
            assert_eq!(filled(&sizes), ["3 24 6 2"], "{text}");
        }
    }

    #[test]
    fn a_paste_skips_removed_rows() {
        let Some(Pasted::Sizes(sizes)) = read_vms((0, 0), "30\t8\t2\n6\t32\t4") else { panic!() };
        let rows = [["20", "4", "2", ""], REMOVED, ["2", "64", "8", ""]];
        let mut rows = rows.map(|row| row.map(str::to_owned)).to_vec();
        sizes.fill(&mut rows, ["", "8", "2", ""]);
        assert_eq!(rows, [["30", "8", "2", ""], REMOVED, ["6", "32", "4", ""]]);
    }

    #[test]
    fn a_named_line_without_a_count_is_one_vm() {
        let sizes = read_named("Name\tMemory (GB)\tvCPUs\nerp\t48\t8", 0).unwrap();
        assert_eq!(
            (filled(&sizes), sizes.labels),
            (vec!["1 48 8 ".to_owned()], vec!["erp".to_owned()])
        );
        assert_eq!(read_named("Name\tMemory\tHost\nerp\t48\tn1", 0), None);
    }

    #[test]
    fn counts_and_sizes_fill_from_the_cursor_and_keep_the_other_rows() {
        for (cursor, text, expected) in [
            ((0, 0), "9\t8\t1\t\n\n5\t32\t6\t\n", "9 8 1, 5 32 6, 3 64 8"),
            ((0, 2), "Count\tGiB\tvCPUs\r\n9\t8\t1\r\n", "9 8 1, 2 16 4, 3 64 8"),
            ((1, 0), "vCPU,RAM (MB),Qty\n2,512,10", "1 4 2, 10 512 MB 2, 3 64 8"),
            ((0, 0), "Count,Memory\n7,12", "7 12 2, 2 16 4, 3 64 8"),
            ((0, 1), "Memory\n6\n12", "1 6 2, 2 12 4, 3 64 8"),
            ((2, 0), "9,8,1\n7x,6,5", "1 4 2, 2 16 4, 9 8 1, 7 6 5"),
            ((0, 1), "1,5\n6", "1 1,5 2, 2 6 4, 3 64 8"),
            ((0, 0), "20 × 8 GiB\n4 x 32", "20 8 GiB 2, 4 32 4, 3 64 8"),
            ((1, 2), "mail;7;12;2\n2019;5;48;6", "1 4 2, 7 12 2, 5 48 6"),
        ] {
            let Some(Pasted::Sizes(sizes)) = read_vms(cursor, text) else { panic!("{text}") };
            let typed = [["1", "4", "2", ""], ["2", "16", "4", ""], ["3", "64", "8", ""]];
            let mut rows = typed.map(|row| row.map(str::to_owned)).to_vec();
            sizes.fill(&mut rows, ["", "8", "2", ""]);
            assert_eq!(
                Vec::from_iter(rows.iter().map(|row| row[..3].join(" "))).join(", "),
                expected
            );
            assert_eq!(!sizes.labels.is_empty(), text.starts_with("mail"), "{text}");
        }
        for text in ["12", "1,5", "2 x 16", "12\n"] {
            assert_eq!(read_vms((0, 0), text), None, "{text}");
        }
    }

    #[test]
    fn a_table_with_more_than_counts_and_sizes_is_imported() {
        let long = format!("Count;Memory\n{}", "1;8\n".repeat(MAX_ROWS + 1));
        for text in [
            "Name;RAM;vCPUs;Node\nerp;48;8;n1",
            "VM,Memory\nerp,48",
            "Role,Qty,RAM,vCPUs\nWeb,10,4,2",
            "Count,Memory,vCPUs,Disk (GB)\n2,8,2,100",
            "Count,Memory,Memory (MB)\n2,8,8192",
            "Count,Memory\n2,8,4",
            "Memory,vCPUs\n8,2\n16,4",
            "Hosts,Memory,Cores\n3,512,32",
            "Count,Memory,Cores\n3,512,32\n\nCount,Memory,vCPUs\n9,8,2",
            &long,
        ] {
            assert_eq!(read_vms((0, 0), text), Some(Pasted::Inventory), "{text}");
        }
        let vms =
            read("Count,Memory,vCPUs\n9,8,2", (0, 0), Shape { owner: MemoryOwner::Host, ..VMS });
        assert_eq!(vms, Some(Pasted::Inventory));
    }

    #[test]
    fn ambiguous_or_surplus_cells_are_refused() {
        for (cursor, text) in [
            ((0, 0), "erp\t12\t4"),
            ((0, 0), "erp\t2\t12\t4\tn1"),
            ((0, 0), "erp\t2\t12\t4\n3\t8\t2"),
            ((0, 0), "2\t12\t4\t100"),
            ((0, 1), "2\t12\t4"),
            ((MAX_ROWS - 1, 0), "1\n2"),
        ] {
            assert!(matches!(read_vms(cursor, text), Some(Pasted::Refused(_))), "{text}");
        }
    }
}
