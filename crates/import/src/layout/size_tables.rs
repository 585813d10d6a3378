//! Rewrites tables of counts and sizes, whose rows have no host or VM names.
//!
//! [`SizeColumns`] reads their rows. Each table then starts with a name, a count under “Hosts” or “VMs”,
//! the memory and the CPUs. `HeaderRow::with_first_column_as_name` recognizes that form.

use headroom_model::base::size_table::{Role, SizeColumns, memory_unit};
use headroom_model::model::member_index;

use crate::decode::sheet::{Row, Sheet};
use crate::formats;
use crate::headers::column_header::{ColumnHeader, is_unit};
use crate::headers::header_row::{HeaderRow, Recognized, RowKind};
use crate::layout::captions::parse_row_kind;
use crate::layout::labels::parse_label;
use crate::values::{has_no_amount, is_amount, parse_count_cell};

/// A longer sheet is an inventory.
const MAX_ROWS: usize = 1_000;

/// The header of the names that are generated.
pub(crate) const GENERATED_NAME: &str = "Group";

/// The header of the counts in a rewritten table of hosts.
const HOST_COUNT: &str = "Hosts";

/// The header of rows that have only a caption above them.
const DEFAULT_HEADER: [&str; 3] = ["Count", "Memory", "CPUs"];

/// Whether a header has a count and memory, but no column for host or VM names.
pub(crate) fn is_header(header: &HeaderRow) -> bool {
    let has = |wanted| header.columns().any(|column| role(column) == Some(wanted));
    has(Role::Count)
        && has(Role::Memory)
        && header.recognize() == Recognized::No
        && formats::matching_formats(header).is_empty()
}

/// The column with the counts, if this is the header of a rewritten table of hosts.
pub(crate) fn host_count_column(header: &HeaderRow) -> Option<usize> {
    (header.raw().nth(1) == Some(HOST_COUNT) && !header.names_machines(0)).then_some(1)
}

/// Whether a row has only a count, memory and CPUs.
pub(crate) fn is_bare_row(row: &Row<'_>) -> bool {
    row.cells().take_while(|cell| is_amount(cell)).count() == DEFAULT_HEADER.len()
        && filled_cells(row).len() == DEFAULT_HEADER.len()
}

fn role(header: &ColumnHeader) -> Option<Role> {
    if header.matches("count, host count, vm count") {
        Some(Role::Count)
    } else if header.matches(
        "memory, vm memory, host memory, memory per vm, host memory per, memory per server",
    ) {
        Some(Role::Memory)
    } else if header.matches("vcpu, core, cpu") {
        Some(Role::Cpus)
    } else {
        Role::from_header(&header.raw)
    }
}

fn filled_cells<'a>(row: &Row<'a>) -> Vec<&'a str> {
    row.cells().filter(|cell| !cell.trim().is_empty()).collect()
}

/// Whether a column such as “Type” marks some rows as hosts, and others as VMs.
fn mixes_hosts_and_vms(rows: &[&Row<'_>]) -> bool {
    let has = |phrases| {
        rows.iter().flat_map(|row| row.cells()).any(|cell| ColumnHeader::new(cell).matches(phrases))
    };
    has("host, host count") && has("vm, vm count")
}

/// Whether a row has the name of another, or of one of its numbered members.
fn names_overlap(columns: SizeColumns, rows: &[&Row<'_>]) -> bool {
    let rows = Vec::from_iter(rows.iter().map(|row| columns.read(&Vec::from_iter(row.cells()))));
    rows.iter().any(|[group, count, ..]| {
        let count = parse_count_cell(count).unwrap_or(1);
        let is_taken = |name: &str| name == *group || member_index(group, count, name).is_some();
        !group.is_empty() && rows.iter().filter(|[name, ..]| is_taken(name)).count() > 1
    })
}

/// A table that is being rewritten.
struct SizeTable {
    columns: SizeColumns,
    kind: RowKind,
    /// Whether counting up the names, such as “R640” and “R650”, would give duplicates.
    needs_suffix: bool,
}

impl SizeTable {
    /// The table under a header row, if it has counts and sizes, and its kind of rows is clear.
    fn new(row: &Row<'_>, below: &[Row<'_>], caption: Option<RowKind>) -> Option<SizeTable> {
        let rows = Vec::from_iter(below.iter().take_while(|row| !has_no_amount(row)));
        if rows.is_empty() {
            return None;
        }
        let header = Some(HeaderRow::new(row)).filter(is_header)?;
        let headers = Vec::from_iter(header.columns());
        // Of “RAM per host” and “Total RAM”, the first is the size.
        let is_outranked = |own: &ColumnHeader| {
            headers
                .iter()
                .any(|other| role(other) == role(own) && other.precedence() < own.precedence())
        };
        let roles = header
            .columns()
            .map(|own| role(own).filter(|role| *role == Role::Count || !is_outranked(own)));
        let roles = Vec::from_iter(roles);
        // A row with an unreadable cell does not show all columns. It is reported later.
        let candidates = rows
            .iter()
            .rev()
            .filter_map(|row| SizeColumns::from_roles(&roles, &Vec::from_iter(row.cells())));
        let mut columns =
            candidates.max_by_key(|columns| (columns.count.is_some(), columns.cpus.is_some()))?;
        // A column such as “Cluster” keeps its meaning.
        let is_model =
            |header: &ColumnHeader| header.matches("model, type, type vm, host type, host model");
        columns.name = columns.name.filter(|index| {
            headers.get(*index).is_some_and(|header| !header.has_meaning() || is_model(header))
        });
        let names_models = columns.name.is_some_and(|index| is_model(headers[index]));
        if mixes_hosts_and_vms(&rows) {
            return None;
        }
        let has_cores = header.find_phrase("core, core host, core host per, socket").is_some();
        let count = headers[columns.count?];
        let kind = if count.matches("host count") {
            RowKind::Hosts
        } else if header.columns().any(|header| header.has_part("vcpu") || header.matches("vcpu")) {
            RowKind::Vms
        } else if count.matches("vm count") {
            // Next to a name and cores, this may be the number of VMs on a host.
            let may_be_hosts = has_cores && columns.name.is_some() && caption != Some(RowKind::Vms);
            (!may_be_hosts).then_some(RowKind::Vms)?
        } else {
            // A quote lists the model and its CPUs.
            let is_quote = header.find_phrase("model, host model").and(header.find_phrase("cpu"));
            let suggests_hosts =
                has_cores && (names_models || columns.name.is_none()) || is_quote.is_some();
            caption.or(suggests_hosts.then_some(RowKind::Hosts))?
        };
        Some(SizeTable { columns, kind, needs_suffix: names_overlap(columns, &rows) })
    }

    fn write_header(&self, cells: &[&str], line: usize, sheet: &mut Sheet) {
        let [name, own_count, memory, cpus] = self.columns.read(cells);
        let memory_header = ColumnHeader::new(memory);
        let is_known = memory_header.matches("memory") || memory_header.is_total;
        let cpus_header = ColumnHeader::new(cpus);
        let keeps_cpus = cpus.is_empty() || cpus_header.is_total || cpus_header.chosen.is_some();
        let memory = match memory_unit(memory) {
            Some(unit) if !is_known => format!("Memory ({unit})"),
            _ => memory.to_owned(),
        };
        let (count, cpus) = match self.kind {
            RowKind::Hosts => (HOST_COUNT, cpus),
            _ => ("VMs", if keeps_cpus { cpus } else { "vCPUs" }),
        };
        let mark = ColumnHeader::new(own_count).chosen;
        let count = mark.map_or(count.to_owned(), |meaning| meaning.mark(count));
        self.write(
            [if name.is_empty() { GENERATED_NAME } else { name }, &count, &memory, cpus],
            cells,
            line,
            sheet,
        );
    }

    /// `numbered` is the number of machines of this kind that have a generated name so far.
    fn write_row(&self, row: &Row<'_>, numbered: &mut u64, sheet: &mut Sheet) {
        let cells = Vec::from_iter(row.cells());
        let [name, count, memory, cpus] = self.columns.read(&cells);

        let mut name = name.to_owned();
        let is_total = |cell: &&str| parse_label(cell).is_some_and(|label| label.is_unambiguous);
        let total = filled_cells(row).first().copied().filter(is_total);
        if let Some(label) = total.filter(|_| self.columns.name.is_none()) {
            // A generated name would hide that the row may have the totals.
            label.trim().clone_into(&mut name);
        } else if self.columns.name.is_none() || self.needs_suffix && !name.is_empty() {
            let stem = match self.kind {
                _ if !name.is_empty() => format!("{name}-"),
                RowKind::Hosts => "host".to_owned(),
                _ => "vm".to_owned(),
            };
            name = format!("{stem}{:02}", *numbered + 1);
            *numbered += u64::from(parse_count_cell(count).unwrap_or(1).max(1));
        }
        self.write([&name, count, memory, cpus], &cells, row.line(), sheet);
    }

    /// Adds a row with these four cells, followed by the other columns of the original.
    fn write(&self, first: [&str; 4], original: &[&str], line: usize, sheet: &mut Sheet) {
        first.into_iter().for_each(|cell| sheet.push(cell));
        for (index, cell) in original.iter().enumerate() {
            if !self.columns.contains(index) {
                sheet.push(cell);
            }
        }
        sheet.end_row(line);
    }
}

fn follows_header(rows: &[Row<'_>]) -> bool {
    let [.., above, row] = rows else { return false };
    above.line() + 1 == row.line()
        && row.cells().any(is_unit)
        && has_no_amount(above)
        && HeaderRow::new(above).has_memory()
}

/// Returns the sheet with a name and a kind for the rows of each table of counts and sizes.
pub(crate) fn normalize(sheet: Sheet) -> Sheet {
    if sheet.is_unread || sheet.row_count() > MAX_ROWS {
        return sheet;
    }
    let rows = Vec::from_iter(sheet.rows());
    let mut result = Sheet::new(&sheet.name);
    let (mut table, mut caption) = (None, parse_row_kind(&sheet.name));
    let (mut has_header, mut hosts, mut vms) = (false, 0, 0);
    for (index, row) in rows.iter().enumerate() {
        let (cells, is_data) = (Vec::from_iter(row.cells()), !has_no_amount(row));
        match filled_cells(row)[..] {
            [] => {}
            [text] if !is_data => {
                caption = parse_row_kind(text).or(caption);
                // Without a gap, the caption would be a row of the table above.
                let starts_table = |next: &Row<'_>| {
                    is_header(&HeaderRow::new(next)) || !has_header && is_bare_row(next)
                };
                if index > 0
                    && parse_row_kind(text).is_some()
                    && rows.get(index + 1).is_some_and(starts_table)
                {
                    result.end_row(row.line());
                }
            }
            // A row of units, such as “GiB, count”, belongs to the header above it.
            _ if !is_data && follows_header(&rows[..=index]) => {}
            _ if !is_data => {
                let below = &rows[index + 1..];
                let blank_rows = below.iter().take_while(|row| row.is_blank()).count();
                (table, has_header) =
                    (SizeTable::new(row, &below[blank_rows..], caption.take()), true);
                if let Some(table) = &table {
                    table.write_header(&cells, row.line(), &mut result);
                    continue;
                }
            }
            _ => {
                if !has_header
                    && is_bare_row(row)
                    && let Some((kind, columns)) =
                        caption.take().zip(SizeColumns::from_values(&cells))
                {
                    let table = table.insert(SizeTable { columns, kind, needs_suffix: false });
                    table.write_header(&DEFAULT_HEADER, row.line(), &mut result);
                }
                if let Some(table) = &table {
                    let numbered = if table.kind == RowKind::Hosts { &mut hosts } else { &mut vms };
                    table.write_row(row, numbered, &mut result);
                    continue;
                }
            }
        }
        cells.into_iter().for_each(|cell| result.push(cell));
        result.end_row(row.line());
    }
    result
}
