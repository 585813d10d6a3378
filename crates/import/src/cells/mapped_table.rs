//! Typed access to the cells of a table's rows, by column meaning and unit.
//!
//! Several columns can have the same meaning. The first non-empty cell in mapping order is read,
//! and “n/a” counts as empty. The unit of a memory cell is, in order of precedence, that of the
//! cell, the header, the row's unit column or the format. Otherwise it is inferred from the values.
//!
//! The accessor of [`Entry`] determines the effect of an invalid cell:
//!
//! - `read`, `amount`, `memory` and `megahertz` return a problem, so that the row is skipped.
//! - `optional`, `optional_amount` and `disk` warn and treat the cell as empty.
//! - `machine_count` refuses the whole table.

use std::cell::{Cell, OnceCell, RefCell};
use std::collections::BTreeMap;

use headroom_model::base::Interner;
use headroom_model::base::code;
use headroom_model::base::problem::Problem;
use headroom_model::units::{self, DiskSpace, Mark, Megahertz, Memory, TwoReadings, excerpt};

use crate::decode::sheet::Row;
use crate::facts::Origin;
use crate::headers::column_header::ColumnHeader;
use crate::headers::columns::{Column, split_commas};
use crate::headers::header_row::{HeaderRow, RowKind};
use crate::headers::meaning::Meaning;
use crate::inventory::TableColumns;
use crate::layout::size_tables::GENERATED_NAME;
use crate::layout::source::Layout;
use crate::layout::split::TableBody;
use crate::problems::{Problems, RowProblem};
use crate::values::amounts::{self, is_clock, is_unit, read_megahertz, read_memory};
use crate::values::cores::OpenCores;
use crate::values::marks::{self, ColumnNumbers, Separators, SizeParser};
use crate::values::{self, states};

const FIX_CELL: &str = "Fix the cell and import again.";
const FILL_CELL: &str = "Fill in the cell and import again.";

/// A table whose columns are mapped to their meanings and units.
pub(crate) struct MappedTable<'a> {
    pub(crate) kind: RowKind,
    /// The table's number in the inventory, starting at 1. Its records refer to it by this number.
    pub(crate) number: usize,
    /// The name of the export format; empty for a generic table.
    pub(crate) format: &'static str,
    pub(crate) header: &'a HeaderRow,
    /// The name of the sheet; empty if it is the only one.
    sheet: &'a str,
    /// The cluster of rows that name none, if each file is a separate cluster; empty if unknown.
    pub(crate) cluster: String,
    columns: Vec<MappedColumn>,
    rows: Vec<Row<'a>>,
    /// The index of a separate column that contains the unit of each row's amounts.
    unit_column: Option<usize>,
    /// The decimal separator that the table's sizes show.
    decimal: Option<char>,
    /// The columns whose numbers nothing settles, each with its index.
    open_numbers: Vec<(usize, ColumnNumbers<'a>)>,
    /// The names in the cluster column that do not mean yes, no or none.
    cluster_names: OnceCell<Vec<String>>,
    pub(crate) layout: Layout,
    /// Whether its usage columns have fractions, as a spreadsheet stores percentages.
    has_fractions: bool,
    /// The optional columns whose invalid cells the user ignores.
    pub(crate) lenient_columns: Vec<usize>,
    /// For each optional column, the lines of its invalid cells that were read so far.
    pub(crate) invalid_cells: RefCell<BTreeMap<usize, Interner<usize>>>,
}

/// The meaning, position and unit of one column.
struct MappedColumn {
    column: Column,
    index: usize,
    /// Appended to cells without a unit of their own.
    unit: String,
    /// Parses a cell, if the column has memory or disk space.
    parse_size: SizeParser,
    /// The decimal separator, for the numbers with two plausible readings.
    decimal: Option<char>,
    /// Whether the column has only check marks and empty cells. An empty cell then means no.
    is_checkbox: bool,
    /// Whether one of its cells has been read.
    is_used: Cell<bool>,
}

impl<'a> MappedTable<'a> {
    /// Wraps a table. `mapping` pairs each column meaning with its index.
    ///
    /// `default_unit` applies to memory columns whose header has no unit. If it is empty, the unit
    /// is inferred from the values, with a warning.
    pub(crate) fn new(
        header: &'a HeaderRow,
        kind: RowKind,
        format: &'static str,
        mapping: Vec<(Column, usize)>,
        default_unit: &str,
        body: TableBody<'a>,
        problems: &mut Problems,
    ) -> MappedTable<'a> {
        let TableBody { sheet, rows, layout } = body;
        let mut table = MappedTable {
            kind,
            // Assigned when the table is added to the inventory.
            number: 0,
            format,
            header,
            sheet,
            cluster: String::new(),
            columns: Vec::new(),
            unit_column: None,
            decimal: None,
            open_numbers: Vec::new(),
            cluster_names: OnceCell::new(),
            rows,
            layout,
            has_fractions: false,
            lenient_columns: Vec::new(),
            invalid_cells: RefCell::default(),
        };
        let are_hosts = mapping.iter().any(|(column, _)| column.is_host_only());
        // Map the unit column first, because it affects the units of the other columns.
        let (unit_columns, other_columns): (Vec<_>, Vec<_>) =
            mapping.into_iter().partition(|(column, _)| *column == Column::Unit);
        for (column, index) in unit_columns.into_iter().chain(other_columns) {
            let Some(column) = table.refine_column(column, index, are_hosts) else {
                if matches!(column, Column::Count | Column::Unit) {
                    table.warn_about_unread_count(index, problems);
                }
                continue;
            };
            if column == Column::Unit {
                table.unit_column = Some(index);
            }
            let unit = table.column_unit(column, index, default_unit, are_hosts, problems);
            table.columns.push(MappedColumn {
                column,
                index,
                unit,
                parse_size: table.size_parser(column, index),
                decimal: None,
                is_checkbox: table.is_checkbox(column, index),
                is_used: Cell::new(false),
            });
        }
        table.settle_numbers();
        if kind != RowKind::Vms {
            table.detect_fractions(problems);
        }
        table
    }

    /// Usage under a header with `%` is a fraction if no value exceeds 1, and some are between 0 and 1.
    fn detect_fractions(&mut self, problems: &mut Problems) {
        let is_usage = |header: &ColumnHeader| {
            header.raw.contains('%') && header.has_part("usage utilization peak consumed used")
        };
        let mut has_fraction = false;
        for index in self.header.indexes_where(is_usage) {
            let cells = self.rows.iter().map(|row| row.cell(index).trim().replace(',', "."));
            let mut numbers = Vec::new();
            for cell in cells {
                if cell.contains('%') {
                    return;
                }
                numbers.extend(cell.parse::<f64>().ok().filter(|number| number.is_finite()));
            }
            // The last row may have the total.
            if let [others @ .., last] = &numbers[..]
                && (others.iter().sum::<f64>() - last).abs() <= 0.02 * last
            {
                numbers.pop();
            }
            if numbers.iter().any(|number| *number > 1.0) {
                return;
            }
            has_fraction |= numbers.iter().any(|number| *number > 0.0 && *number < 1.0);
        }
        self.has_fractions = has_fraction;
        if has_fraction {
            let cause = format!(
                "{}No usage of a host exceeds 1, so 0.8 is read as 80%.",
                self.message_prefix()
            );
            problems.warn_input(
                code::LOST_MEANING,
                cause,
                "If it means 0.8%, add the percent sign.",
            );
        }
    }

    /// The number that stands for 100% in a usage column.
    pub(crate) fn full_usage(&self) -> f64 {
        if self.has_fractions { 1.0 } else { 100.0 }
    }

    /// The name of the sheet, for messages; empty if it has none.
    pub(crate) fn location(&self) -> String {
        excerpt(self.sheet)
    }

    /// The sheet name as a prefix for messages; empty if the sheet has no name.
    pub(crate) fn message_prefix(&self) -> String {
        match self.sheet {
            "" => String::new(),
            sheet => format!("{}: ", excerpt(sheet)),
        }
    }

    /// The origin for facts about the whole table: the cluster of its file, or else every cluster.
    pub(crate) fn origin(&self) -> Origin {
        Origin { file: self.cluster.clone(), ..Origin::default() }
    }

    pub(crate) fn has(&self, column: Column) -> bool {
        self.columns.iter().any(|mapped| mapped.column == column)
    }

    /// The index of the preferred column with this meaning.
    pub(crate) fn index_of(&self, column: Column) -> Option<usize> {
        self.columns.iter().find(|mapped| mapped.column == column).map(|mapped| mapped.index)
    }

    /// The indexes of all columns with this meaning, in order of preference.
    pub(crate) fn indexes_of(&self, column: Column) -> impl Iterator<Item = usize> {
        self.columns.iter().filter(move |mapped| mapped.column == column).map(|mapped| mapped.index)
    }

    /// The meanings of the column with this index.
    pub(crate) fn meanings(&self, index: usize) -> impl Iterator<Item = Column> {
        self.columns.iter().filter(move |mapped| mapped.index == index).map(|mapped| mapped.column)
    }

    /// Whether the user has given this column its meaning.
    pub(crate) fn is_chosen(&self, index: usize) -> bool {
        self.header.columns().nth(index).is_some_and(|header| header.chosen.is_some())
    }

    /// Whether such cores count as those of the whole host. Until the user has answered, that is the cautious reading.
    pub(crate) fn has_cores_per_host(&self, column: Column, open: &OpenCores) -> bool {
        let header = self.index_of(column).and_then(|index| self.header.columns().nth(index));
        header
            .and_then(|header| header.chosen)
            .map_or(!open.is_bracketed, |chosen| chosen == Meaning::PerHost)
    }

    /// Whether the user has chosen a count column. All count columns then add up.
    pub(crate) fn has_chosen_count(&self) -> bool {
        self.columns
            .iter()
            .any(|mapped| mapped.column == Column::Count && self.is_chosen(mapped.index))
    }

    /// Whether the host's column precedes the name, as in a list that is grouped by host.
    pub(crate) fn leads_with_host(&self) -> bool {
        let name = self.index_of(Column::Name);
        self.index_of(Column::CurrentHost).is_some_and(|host| Some(host) < name)
    }

    /// Whether the rows have no host or VM names, and so are groups with a count.
    pub(crate) fn lists_groups(&self) -> bool {
        self.has(Column::Count)
            && self.header.has_key("hosts, vms")
            && self.header.raw().next() == Some(GENERATED_NAME)
    }

    /// Whether the rows are cluster nodes with a state. Rows for racks and sites have none.
    pub(crate) fn has_node_states(&self) -> bool {
        self.has(Column::NodeState)
    }

    /// The indexes of the non-numeric columns that describe a machine, such as its host, state and
    /// cluster. Excludes the name and the CPU model.
    pub(crate) fn attribute_columns(&self) -> Vec<usize> {
        let columns = self.columns.iter();
        let excluded = [Column::Name, Column::Processor];
        let attributes = columns
            .filter(|mapped| !excluded.contains(&mapped.column) && !mapped.column.is_numeric());
        attributes.map(|mapped| mapped.index).collect()
    }

    /// The indexes of the columns that have a meaning.
    pub(crate) fn read_columns(&self) -> impl Iterator<Item = usize> {
        self.columns.iter().map(|mapped| mapped.index)
    }

    /// The non-blank rows.
    pub(crate) fn entries(&self) -> impl Iterator<Item = Entry<'_>> {
        let rows = self.rows.iter().filter(|row| !row.is_blank());
        rows.map(|row| Entry { table: self, row: *row })
    }

    /// Corrects the meaning of a column by its cells. Returns `None` if the column must be ignored.
    ///
    /// For example, a percentage (`50%`) is not an amount, and a frequency (`67.2 GHz`) is not a
    /// CPU count.
    fn refine_column(&self, column: Column, index: usize, are_hosts: bool) -> Option<Column> {
        /// Values up to this are assumed to be disk counts rather than sizes in GB.
        const MAX_DISKS: u32 = 16;
        let is_disk_count =
            |cell: &str| values::parse_count_cell(cell).is_ok_and(|number| number <= MAX_DISKS);
        /// The most threads that a core has, which is on IBM's POWER.
        const MAX_THREADS: u32 = 8;
        let is_ratio = |cell: &str| {
            cell.parse().is_ok_and(|threads: u32| threads <= MAX_THREADS) || is_empty(cell)
        };
        let cells = self.rows.iter().map(|row| row.cell(index).trim());
        let mut cells = cells.filter(|cell| !cell.is_empty()).peekable();
        let is_cpus = matches!(column, Column::Cores | Column::Cpus | Column::Threads);
        if cells.peek().is_none() {
            return Some(column);
        }
        // For hosts, “Units” may be their height in the rack.
        if column == Column::Unit && self.kind == RowKind::Vms && self.may_be_quantity(index) {
            return Some(Column::Count);
        }
        let has_other_meaning = match column {
            Column::Count => !self.is_chosen(index) && self.is_row_numbering(index, are_hosts),
            // “Unit” may be a business unit or a position in a rack.
            Column::Unit => !cells.clone().all(is_unit),
            // A “Cores/Threads” column with values such as 16/32 is not a ratio.
            Column::ThreadsPerCore => !cells.clone().all(is_ratio),
            // “Threads per core” has the same words as “Cores/Threads”.
            Column::Cores if self.header.indexes_matching("core per thread").contains(&index) => {
                cells.clone().all(is_ratio)
            }
            _ if column.is_disk() => {
                self.header.unit(index).is_empty() && cells.clone().all(is_disk_count)
            }
            _ => false,
        };
        let is_percentage = column.is_numeric()
            && column != Column::Reserve
            && cells.clone().all(|cell| cell.ends_with('%'));
        if has_other_meaning || is_percentage {
            None
        } else if is_cpus && cells.clone().all(is_clock) {
            Some(Column::TotalClock)
        } else if is_cpus && cells.all(values::is_cpu_model) {
            None
        } else {
            Some(column)
        }
    }

    /// The unit of a column: from its header, else `default_unit`, else inferred from its values.
    /// It is empty if the unit column applies.
    fn column_unit(
        &self,
        column: Column,
        index: usize,
        default_unit: &str,
        are_hosts: bool,
        problems: &mut Problems,
    ) -> String {
        let header_unit = match self.header.unit(index) {
            "bytes" | "byte" => "b",
            // Headers are lowercased, so restore the capital B. Rates are in bytes, not bits.
            "kb/s" => "kB/s",
            "mb/s" => "MB/s",
            "gb/s" => "GB/s",
            unit => unit,
        };
        let uses_unit_column = header_unit.is_empty() && self.unit_column.is_some();
        // The vSphere API fixes this unit, however small the VMs are.
        let is_fixed = self.header.has_key("summaryconfigmemorysize")
            && column == Column::Memory
            && !header_unit.is_empty();
        let is_share = self.header.raw().nth(index).is_some_and(|header| header.contains('%'));
        if column.is_memory() && !uses_unit_column && !is_fixed && !is_share {
            let without_unit = self.amounts_without_unit(
                column,
                index,
                if header_unit.is_empty() { default_unit } else { header_unit },
            );
            amounts::infer_unit(
                column,
                header_unit,
                default_unit,
                are_hosts,
                &without_unit,
                problems,
            )
        } else {
            header_unit.to_owned()
        }
    }

    /// Whether a column has whole numbers under a header such as “Qty”. “Number” and “Unit” may
    /// identify a row instead.
    fn may_be_quantity(&self, index: usize) -> bool {
        const IDENTIFIERS: &str = "number nb nº unit einheit unite unidad unita eenheid jednostka";
        let cells = self.rows.iter().map(|row| row.cell(index).trim());
        self.header.columns().nth(index).is_some_and(|header| !header.is_one_of(IDENTIFIERS))
            && cells
                .filter(|cell| !cell.is_empty())
                .all(|cell| values::parse_count_cell(cell).is_ok())
    }

    fn warn_about_unread_count(&self, index: usize, problems: &mut Problems) {
        if let Some(header) = self.header.raw().nth(index).filter(|_| self.may_be_quantity(index)) {
            problems.warn_input(code::IGNORED_COLUMNS,
format!("The column “{}” is ignored, so each row is one machine.", excerpt(header)),
"If it has quantities, name it “Count”, and order the rows so that it does not read 1, 2, 3.");
        }
    }

    /// Whether a column numbers the rows consecutively.
    ///
    /// For two named hosts, 1 and 2 are more likely row numbers than counts. For a few VM rows they are
    /// read as counts, which gives the larger demand. Under a header for quantities, numbering starts at 1.
    fn is_row_numbering(&self, index: usize, are_hosts: bool) -> bool {
        let cells =
            self.rows.iter().map(|row| values::parse_count_cell(row.cell(index).trim()).ok());
        let cells: Vec<Option<u32>> = cells.collect();
        let mut pairs = cells.iter().zip(cells.iter().skip(1));
        let is_quantity = self.may_be_quantity(index);
        let min_rows = match (are_hosts, is_quantity) {
            (true, _) if self.header.find_phrase("host count") != Some(index) => 2,
            (false, true) => 5,
            _ => 3,
        };
        cells.len() >= min_rows
            && (!is_quantity || cells[0] <= Some(1))
            && pairs.all(|(current, next)| {
                next.is_some() && current.and_then(|current| current.checked_add(1)) == *next
            })
    }

    /// The positive values of the cells that have no unit of their own.
    fn amounts_without_unit(&self, column: Column, index: usize, unit: &str) -> Vec<f64> {
        let cells = || {
            self.rows
                .iter()
                .map(|row| row.cell(index).trim())
                .filter(|cell| !values::has_unit(cell))
        };
        let parse = (!unit.is_empty()).then(|| self.size_parser(column, index));
        let numbers = ColumnNumbers::new(
            cells().map(|cell| (cell, "")),
            unit,
            parse,
            self.has_typed_numbers(),
        );
        let decimal = numbers.likely_decimal();
        cells()
            .filter_map(|cell| read_number(cell, decimal, Mark::Decimal))
            .filter(|&number| number > 0.0)
            .collect()
    }

    fn size_parser(&self, column: Column, index: usize) -> SizeParser {
        let is_total = self.header.columns().nth(index).is_some_and(|header| header.is_total);
        let are_hosts = matches!(self.kind, RowKind::Hosts | RowKind::HostFacts);
        amounts::size_parser(column, are_hosts, is_total && !are_hosts)
    }

    fn has_typed_numbers(&self) -> bool {
        matches!(self.layout, Layout::Workbook | Layout::Records)
    }

    /// Whether a yes/no column has both check marks and empty cells, and nothing else.
    fn is_checkbox(&self, column: Column, index: usize) -> bool {
        let cells = || self.rows.iter().map(|row| row.cell(index).trim());
        column.is_boolean()
            && cells().any(str::is_empty)
            && cells().any(|cell| !cell.is_empty())
            && cells().all(|cell| cell.is_empty() || states::is_check_mark(cell))
    }

    /// Finds the decimal separator of each column with sizes.
    fn settle_numbers(&mut self) {
        let numbers = |mapped: &MappedColumn| {
            let rows = self
                .rows
                .iter()
                .filter(|_| mapped.column.is_memory() || mapped.column == Column::DirtyRate);
            let row_unit =
                |row: &Row<'a>| self.unit_column.map_or("", |index| row.cell(index).trim());
            let cells = rows.map(|row| (row.cell(mapped.index).trim(), row_unit(row)));
            let parse = mapped.column.is_memory().then_some(mapped.parse_size);
            ColumnNumbers::new(cells, &mapped.unit, parse, self.has_typed_numbers())
        };
        let columns = Vec::from_iter(self.columns.iter().map(numbers));
        let shown =
            columns.iter().map(|column| column.shown).fold(Separators::default(), Separators::and);
        self.decimal = shown.only();
        for (mapped, numbers) in self.columns.iter_mut().zip(columns) {
            mapped.decimal = numbers.decimal(shown);
            if mapped.decimal.is_none() && numbers.open.is_some() {
                self.open_numbers.push((mapped.index, numbers));
            }
        }
    }

    /// The columns whose numbers have two readings, each with its index and an example.
    pub(crate) fn open_numbers(&self) -> Vec<(usize, &'a str)> {
        self.open_numbers
            .iter()
            .filter_map(|(index, numbers)| Some((*index, numbers.open?.0)))
            .collect()
    }

    /// Gives the open numbers of a column a reading.
    pub(crate) fn read_numbers_as(&mut self, index: usize, reading: Mark) {
        let numbers = self.open_numbers.iter().find(|(open, _)| *open == index);
        for mapped in self.columns.iter_mut().filter(|mapped| mapped.index == index) {
            mapped.decimal = numbers.and_then(|(_, numbers)| numbers.decimal_for(reading));
        }
    }

    /// Whether a word for “none” in the cluster column is a code like the other names there, as `NO` is beside `SE`.
    pub(crate) fn is_cluster_code(&self, cell: &str) -> bool {
        let is_code =
            |cell: &str| cell.len() == 2 && cell.bytes().all(|byte| byte.is_ascii_alphabetic());
        let names = || {
            let cells = self
                .index_of(Column::Cluster)
                .into_iter()
                .flat_map(|index| self.rows.iter().map(move |row| row.cell(index).trim()));
            let mut names = Interner::from_iter(cells);
            names.retain(|name| !states::means_none(name) && states::parse_bool(name).is_err());
            names.into_iter().map(str::to_owned).collect()
        };
        let is_capital = cell.bytes().all(|byte| byte.is_ascii_uppercase());
        is_code(cell)
            && self.cluster_names.get_or_init(names).iter().any(|name| is_capital || is_code(name))
    }
}

/// The number in a cell without a unit. If it has two readings, `decimal` decides, or else `fallback`.
fn read_number(cell: &str, decimal: Option<char>, fallback: Mark) -> Option<f64> {
    let text = values::normalize_number(cell);
    let reading = TwoReadings::of(&text)
        .zip(decimal)
        .map(|(number, decimal)| marks::reading(number, decimal));
    units::read_decimal(&reading.unwrap_or(fallback).apply(&text)).map(units::Decimal::to_f64)
}

/// One row of a [`MappedTable`], whose cells are accessed by column meaning.
pub(crate) struct Entry<'a> {
    table: &'a MappedTable<'a>,
    row: Row<'a>,
}

impl<'a> Entry<'a> {
    pub(crate) fn line(&self) -> usize {
        self.row.line()
    }

    /// A problem with this row.
    pub(crate) fn problem(&self, code: u16, finding: String, action: &'static str) -> RowProblem {
        let (sheet, line) = (self.table.sheet.to_owned(), self.line());
        RowProblem { code, sheet, line, finding, action: action.into(), column: None }
    }

    /// The name of the row's host, VM or cluster.
    pub(crate) fn name(&self) -> Result<String, RowProblem> {
        match self.text(Column::Name) {
            Some(name) => Ok(name.to_owned()),
            None => Err(self.problem(code::BAD_NAME, "the name is empty.".to_owned(), FILL_CELL)),
        }
    }

    /// The first non-empty cell with this meaning.
    pub(crate) fn text(&self, column: Column) -> Option<&'a str> {
        self.texts(column).next()
    }

    pub(crate) fn table(&self) -> &'a MappedTable<'a> {
        self.table
    }

    /// The first non-empty cell under one of these comma-separated keys.
    pub(crate) fn field(&self, keys: &str) -> Option<&'a str> {
        let indexes = split_commas(keys).filter_map(|key| self.table.header.find_key(key));
        let mut cells = indexes.map(|index| self.row.cell(index).trim());
        cells.find(|cell| !cell.is_empty())
    }

    /// The non-empty cells whose header starts with `prefix`, as (rest of the header, cell).
    pub(crate) fn fields_with_prefix(
        &self,
        prefix: &str,
    ) -> impl Iterator<Item = (&'a str, &'a str)> {
        let cells = self.table.header.raw().zip(self.row.cells());
        let cells = cells.filter(|(_, cell)| !cell.is_empty());
        cells.filter_map(move |(header, cell)| Some((header.strip_prefix(prefix)?, cell)))
    }

    /// The trimmed cell at a column index.
    pub(crate) fn cell(&self, index: usize) -> &'a str {
        self.row.cell(index).trim()
    }

    /// The first non-empty cell of the row.
    pub(crate) fn first_non_empty(&self) -> Option<&'a str> {
        self.row.cells().map(str::trim).find(|cell| !cell.is_empty())
    }

    /// The number of cells that are not empty.
    pub(crate) fn filled_cells(&self) -> usize {
        self.row.cells().filter(|cell| !cell.trim().is_empty()).count()
    }

    /// All non-empty cells with this meaning.
    pub(crate) fn texts(&self, column: Column) -> impl Iterator<Item = &'a str> {
        self.columns(column).map(|(cell, ..)| cell)
    }

    /// Like [`Self::text`], but returns an owned string, which is empty if there is no such cell.
    pub(crate) fn text_or_empty(&self, column: Column) -> String {
        self.text(column).unwrap_or_default().to_owned()
    }

    /// Parses a cell. Returns `Ok(None)` if it is empty, and a problem that skips the row if it is
    /// invalid.
    pub(crate) fn read<T>(
        &self,
        column: Column,
        parse: fn(&str) -> Result<T, String>,
    ) -> Result<Option<T>, RowProblem> {
        let parsed = self.text(column).map(parse).transpose();
        parsed.map_err(|cause| self.unreadable(&cause))
    }

    /// Parses an optional cell. An invalid one is treated as empty, with a warning.
    pub(crate) fn optional<T>(
        &self,
        column: Column,
        parse: fn(&str) -> Result<T, String>,
        problems: &mut Problems,
    ) -> Option<T> {
        self.optional_value(column, self.text(column).map(parse).transpose(), problems)
    }

    /// Like [`Self::optional`], for a number with a unit.
    pub(crate) fn optional_amount<T>(
        &self,
        column: Column,
        parse: fn(&str) -> Result<T, String>,
        problems: &mut Problems,
    ) -> Option<T> {
        self.optional_value(column, self.try_amount(column, parse), problems)
    }

    /// Like [`Self::value_or_warn`], but records the column of an invalid cell.
    fn optional_value<T>(
        &self,
        column: Column,
        parsed: Result<Option<T>, String>,
        problems: &mut Problems,
    ) -> Option<T> {
        parsed.unwrap_or_else(|cause| {
            let columns = self.table.columns.iter().filter(|mapped| mapped.column == column);
            let index =
                columns.map(|mapped| mapped.index).find(|at| !is_empty(self.cell(*at).trim()));
            if let Some(index) = index {
                self.table.invalid_cells.borrow_mut().entry(index).or_default().insert(self.line());
            }
            if index.is_none_or(|index| !self.table.lenient_columns.contains(&index)) {
                problems.push_row(RowProblem { column: index, ..self.invalid_cell(&cause) }, None);
            }
            None
        })
    }

    fn invalid_cell(&self, cause: &str) -> RowProblem {
        let finding = format!("{cause} The cell is treated as empty.");
        self.problem(code::UNREADABLE_CELL, finding, FIX_CELL)
    }

    /// Unwraps a parsed cell, or warns and returns `None` if it was invalid.
    pub(crate) fn value_or_warn<T>(
        &self,
        parsed: Result<Option<T>, String>,
        problems: &mut Problems,
    ) -> Option<T> {
        parsed.unwrap_or_else(|cause| {
            problems.push_row(self.invalid_cell(&cause), None);
            None
        })
    }

    /// The number of machines in the row. An unreadable count refuses the whole table, because any
    /// number of machines could be missing.
    pub(crate) fn machine_count(&self, problems: &mut Problems) -> u32 {
        if self.text(Column::Count).is_none() && (self.table.lists_groups() || self.lacks_count()) {
            let finding = "the count is missing, so the row counts as one machine.".to_owned();
            problems.push_row(self.problem(code::EMPTY_CELL, finding, FILL_CELL), None);
        }
        let adds_up = self.table.has_chosen_count();
        let mut cells = self.texts(Column::Count).take(if adds_up { usize::MAX } else { 1 });
        let parsed = cells.try_fold(None, |sum: Option<u32>, cell| {
            if adds_up && states::means_none(cell) {
                return Ok(sum);
            }
            let count = values::parse_count_cell(values::without_pieces(cell))?;
            Ok::<_, String>(Some(count.saturating_add(sum.unwrap_or(0))))
        });
        parsed
            .unwrap_or_else(|cause| {
                let finding = format!("the count cannot be read. {cause}");
                let Problem { place, cause, .. } =
                    self.problem(code::UNREADABLE_CELL, finding, FIX_CELL).into();
                problems.refuse(Problem::error(code::UNREADABLE_CELL, place, cause, FIX_CELL));
                None
            })
            .unwrap_or(1)
    }

    /// Whether the cell of the count has a placeholder, such as “n/a”.
    fn lacks_count(&self) -> bool {
        self.table.index_of(Column::Count).is_some_and(|index| !self.cell(index).trim().is_empty())
    }

    /// An amount of memory.
    pub(crate) fn memory(&self, column: Column) -> Result<Option<Memory>, RowProblem> {
        self.amount(column, self.size_parser(column))
    }

    /// Like [`Self::optional`], for an amount of memory.
    pub(crate) fn optional_memory(
        &self,
        column: Column,
        problems: &mut Problems,
    ) -> Option<Memory> {
        self.optional_amount(column, self.size_parser(column), problems)
    }

    fn size_parser(&self, column: Column) -> SizeParser {
        self.columns(column).next().map_or(read_memory, |(_, _, mapped)| mapped.parse_size)
    }

    /// An amount of memory above zero.
    pub(crate) fn nonzero_memory(&self, column: Column) -> Result<Option<Memory>, RowProblem> {
        let amount = self.memory(column)?;
        Ok(amount.filter(|&amount| amount > Memory::ZERO))
    }

    /// A disk size above zero. An invalid cell only causes a warning, because it affects just the
    /// storage check.
    pub(crate) fn disk(&self, column: Column, problems: &mut Problems) -> Option<DiskSpace> {
        let (cell, unit, mapped) = self.columns(column).next()?;
        // Nutanix Prism writes the used and the total space as “120 GiB / 300 GiB”.
        let part = match column {
            Column::DiskUsed => cell.split(" / ").next(),
            _ => cell.rsplit(" / ").next(),
        };
        let space = parse_amount(part.unwrap_or_default(), unit, mapped.decimal, mapped.parse_size)
            .map(Some)
            .unwrap_or_else(|cause| {
                let finding = format!("{cause} The disk size is unknown.");
                let action = "Enter the disk size in the plan to check storage capacity.";
                problems.push_row(self.problem(code::LOST_MEANING, finding, action), None);
                None
            });
        let bytes = space?.kib().saturating_mul(1024);
        (bytes > 0).then_some(DiskSpace::from_bytes(bytes))
    }

    /// A clock frequency or CPU amount.
    pub(crate) fn megahertz(&self, column: Column) -> Result<Option<Megahertz>, RowProblem> {
        self.amount(column, read_megahertz)
    }

    /// A number with a unit: the cell's own, or else the column's.
    pub(crate) fn amount<T>(
        &self,
        column: Column,
        parse: fn(&str) -> Result<T, String>,
    ) -> Result<Option<T>, RowProblem> {
        let parsed = self.try_amount(column, parse);
        parsed.map_err(|cause| self.unreadable(&cause))
    }

    fn try_amount<T>(
        &self,
        column: Column,
        parse: fn(&str) -> Result<T, String>,
    ) -> Result<Option<T>, String> {
        let cell = self.columns(column).next();
        cell.map(|(cell, unit, mapped)| parse_amount(cell, unit, mapped.decimal, parse)).transpose()
    }

    /// Parses an amount, using the column's `unit` if the cell has none.
    pub(crate) fn parse_amount<T>(
        &self,
        cell: &str,
        unit: &str,
        parse: fn(&str) -> Result<T, String>,
    ) -> Result<T, String> {
        parse_amount(cell, unit, self.table.decimal, parse)
    }

    /// The size in the column with this index, which need not be mapped. A bare number then has the unit of its
    /// header, or else that of the memory.
    pub(crate) fn size_at(&self, index: usize) -> Option<Memory> {
        let columns = || self.table.columns.iter();
        let own = columns().find(|mapped| mapped.index == index);
        let like = own.or_else(|| columns().find(|mapped| mapped.column == Column::Memory))?;
        let header_unit = self.table.header.unit(index);
        let unit = if own.is_some() || header_unit.is_empty() { &like.unit } else { header_unit };
        parse_amount(self.cell(index), unit, like.decimal, read_memory).ok()
    }

    /// The number in a cell, whatever its unit.
    pub(crate) fn decimal(&self, column: Column) -> Option<f64> {
        self.parse_decimal(self.text(column)?)
    }

    /// The whole number in a text, which may have thousands separators or an exponent.
    pub(crate) fn parse_integer(&self, cell: &str) -> Option<u32> {
        values::parse_count_cell(cell).ok().or_else(|| {
            self.parse_decimal(cell)
                .filter(|number| number.fract() == 0.0)
                .map(|number| number as u32)
        })
    }

    /// The number in a text, with the table's decimal separator. If that is unknown, it is a point.
    pub(crate) fn parse_decimal(&self, cell: &str) -> Option<f64> {
        read_number(cell, self.table.decimal.or(Some('.')), Mark::Decimal)
    }

    /// The number in a text, for a unit in which a mark before three digits can only mean one thing.
    pub(crate) fn parse_decimal_as(&self, cell: &str, reading: Mark) -> Option<f64> {
        read_number(cell, None, reading)
    }

    /// Whether any cell at these column indexes is non-empty.
    pub(crate) fn has_any(&self, indexes: &[usize]) -> bool {
        let mut cells = indexes.iter().map(|&index| self.row.cell(index));
        cells.any(|cell| !cell.trim().is_empty())
    }

    /// Whether the table has a column with this meaning.
    pub(crate) fn has_column(&self, column: Column) -> bool {
        self.table.has(column)
    }

    /// The warning for a row that is skipped because of an invalid cell.
    pub(crate) fn unreadable(&self, cause: &str) -> RowProblem {
        self.problem(code::UNREADABLE_CELL, format!("{cause} The row is left out."), FIX_CELL)
    }

    /// The warning for a row that is skipped because a required cell is empty.
    pub(crate) fn missing(&self, field: &str) -> RowProblem {
        let finding = format!("the {field} is empty or 0, so the row is left out.");
        self.problem(code::EMPTY_CELL, finding, FILL_CELL)
    }

    /// The non-empty cells with this meaning, each with its default unit and its column.
    fn columns(
        &self,
        column: Column,
    ) -> impl Iterator<Item = (&'a str, &'a str, &'a MappedColumn)> {
        let (table, row) = (self.table, self.row);
        let columns = table.columns.iter().filter(move |mapped| mapped.column == column);
        let row_unit = table.unit_column.map_or("", |index| row.cell(index).trim());
        columns.filter_map(move |mapped| {
            let cell = match row.cell(mapped.index).trim() {
                "" if mapped.is_checkbox => "no",
                cell if is_empty(cell) => return None,
                cell => cell,
            };
            mapped.is_used.set(true);
            let uses_unit_column = mapped.unit.is_empty() && column.is_memory();
            Some((cell, if uses_unit_column { row_unit } else { mapped.unit.as_str() }, mapped))
        })
    }
}

/// Parses an amount, with `unit` if the cell has none. A number with two plausible readings follows `decimal`.
/// Without that, it has decimals until the user has answered.
fn parse_amount<T>(
    cell: &str,
    unit: &str,
    decimal: Option<char>,
    parse: fn(&str) -> Result<T, String>,
) -> Result<T, String> {
    let cell: &str = &values::normalize_amount(cell);
    let mut text = values::normalize_number(cell);
    if !values::has_unit(cell) {
        text += unit;
    }
    parse(&text).or_else(|error| {
        let number = TwoReadings::of(&text).ok_or_else(|| error.clone())?;
        let reading = decimal.map_or(Mark::Decimal, |decimal| marks::reading(number, decimal));
        parse(&reading.apply(&text)).map_err(|_| error)
    })
}

fn is_empty(cell: &str) -> bool {
    ["", "n/a", "N/A"].contains(&cell)
}

impl MappedTable<'_> {
    /// The headers of the columns that have a meaning and values, but of which no cell was read.
    pub(crate) fn unused_headers(&self) -> Vec<&str> {
        let mut headers = Vec::new();
        for (index, header) in self.header.raw().enumerate() {
            let mut meanings =
                self.columns.iter().filter(|mapped| mapped.index == index).peekable();
            let is_unused = meanings.peek().is_some()
                && meanings.all(|mapped| !mapped.is_used.get() && mapped.column != Column::Unit);
            // These are read by their index.
            let is_unused = is_unused
                && !self.is_chosen(index)
                && self.meanings(index).all(|column| column != Column::Gpus);
            if is_unused && self.rows.iter().any(|row| !is_empty(row.cell(index).trim())) {
                headers.push(header);
            }
        }
        headers
    }

    pub(crate) fn describe(&self) -> TableColumns {
        TableColumns {
            kind: self.kind,
            format: self.format,
            columns: self.columns.iter().map(|mapped| mapped.column).collect(),
        }
    }
}
