//! Typed access to the cells of a table's rows, by column meaning and unit.

use crate::base::problem::{Place, Problem};
use crate::cells::amounts::{self, is_clock, is_unit, read_megahertz, read_memory};
use crate::cells::states;
use crate::cells::values::{self, Decimal};
use crate::decode::sheet::Row;
use crate::facts::Origin;
use crate::headers::columns::{Column, listed};
use crate::headers::header::{Header, RowKind};
use crate::problems::Problems;
use crate::units::{self, DiskSpace, Megahertz, Memory, shown};
use headroom_document::code;

/// Which columns are read, and the rows below them.
pub(crate) struct List<'a> {
    pub(crate) kind: RowKind,
    /// The number that its records have in their field `list`.
    pub(crate) number: usize,
    /// The name of its format; empty for a user's own table.
    pub(crate) format: &'static str,
    pub(crate) header: &'a Header,
    /// What the sheet is called; empty: the only one.
    sheet: &'a str,
    /// The cluster of rows that name none, where several files are one each; empty: not known.
    pub(crate) cluster: String,
    columns: Vec<ColumnOfList>,
    rows: Vec<Row<'a>>,
    /// Where the units of amounts are in a column of their own.
    place_of_units: Option<usize>,
    decimal: Decimal,
    separator: char,
}

struct ColumnOfList {
    column: Column,
    place: usize,
    /// Appended to cells without a unit of their own.
    unit: String,
    /// Whether some cells are ticked and all others are empty, which means no.
    is_ticked: bool,
}

/// The rows of a list, and how their cells are separated.
pub(crate) struct Body<'a> {
    pub(crate) sheet: &'a str,
    pub(crate) rows: Vec<Row<'a>>,
    pub(crate) separator: char,
    pub(crate) decimal: Decimal,
}

impl<'a> List<'a> {
    /// Wraps a table whose columns are identified. `memory` is the unit for headers without one. If it
    /// is empty, the unit is inferred from the values, with a warning.
    pub(crate) fn new(
        header: &'a Header,
        (kind, format): (RowKind, &'static str),
        found: Vec<(Column, usize)>,
        memory: &str,
        body: Body<'a>,
        problems: &mut Problems,
    ) -> List<'a> {
        let Body {
            sheet,
            rows,
            separator,
            decimal,
        } = body;
        let mut list = List {
            kind,
            number: 0,
            format,
            header,
            sheet,
            cluster: String::new(),
            columns: Vec::new(),
            place_of_units: None,
            decimal,
            rows,
            separator,
        };
        let are_hosts = found.iter().any(|(column, _)| column.is_of_hosts());
        // Whether there is a column of units decides what is assumed about the others.
        let (units, others): (Vec<_>, Vec<_>) = found
            .into_iter()
            .partition(|(column, _)| *column == Column::Unit);
        for (column, place) in units.into_iter().chain(others) {
            let has_unit = !header.unit(place).is_empty();
            let Some(column) = list.held(column, place, (are_hosts, has_unit)) else {
                continue;
            };
            if column == Column::Unit {
                list.place_of_units = Some(place);
            }
            let unit = list.unit(header, (column, place), (memory, are_hosts), problems);
            list.columns.push(ColumnOfList {
                column,
                place,
                unit,
                is_ticked: list.is_ticked(column, place),
            });
        }
        list.warn_about_numbers(problems);
        list
    }

    /// The list's sheet in words, at the start of a sentence; empty: it has no name.
    pub(crate) fn place(&self) -> String {
        match self.sheet {
            "" => String::new(),
            sheet => format!("{}: ", shown(sheet)),
        }
    }

    /// The cluster of the list's file, or every cluster.
    pub(crate) fn origin(&self) -> Origin {
        Origin {
            file: self.cluster.clone(),
            ..Origin::default()
        }
    }

    pub(crate) fn has(&self, column: Column) -> bool {
        self.columns.iter().any(|known| known.column == column)
    }

    /// Whether the rows are members of a cluster, with their states: racks and sites have none.
    pub(crate) fn is_about_nodes(&self) -> bool {
        self.has(Column::NodeState)
    }

    /// The places of the columns that say which thing a row is about, beside its name: where it
    /// runs, how it is, what it belongs to.
    pub(crate) fn identities(&self) -> Vec<usize> {
        let known = self.columns.iter();
        let others = [Column::Name, Column::Processor];
        let identities =
            known.filter(|known| !others.contains(&known.column) && !known.column.is_figure());
        identities.map(|known| known.place).collect()
    }

    /// The rows that have a cell with something in it.
    pub(crate) fn entries(&self) -> impl Iterator<Item = Entry<'_>> {
        let rows = self.rows.iter().filter(|row| !row.is_blank());
        rows.map(|row| Entry {
            list: self,
            row: *row,
        })
    }

    /// What the units of its cells make of a column: a share (`50%`) is no amount, and a clock
    /// (`67.2 GHz`) no number of CPUs.
    fn held(
        &self,
        column: Column,
        place: usize,
        (are_hosts, has_unit): (bool, bool),
    ) -> Option<Column> {
        /// No VM has more disks, and no disk of today is smaller in GB.
        const MAX_DISKS: u32 = 16;
        let is_few = |cell: &str| values::count(cell).is_ok_and(|number| number <= MAX_DISKS);
        let cells = self.rows.iter().map(|row| row.cell(place).trim());
        let mut cells = cells.filter(|cell| !cell.is_empty()).peekable();
        let is_cpus = matches!(column, Column::Cores | Column::Cpus | Column::Threads);
        match () {
            () if cells.peek().is_none() => Some(column),
            () if column == Column::Count && self.is_running_number(place, are_hosts) => None,
            () if column == Column::Unit && !cells.clone().all(is_unit) => None,
            () if column.is_disk() && !has_unit && cells.clone().all(is_few) => None,
            // “Cores/Threads”: 16/32.
            () if column == Column::ThreadsPerCore
                && cells.clone().any(|cell| cell.contains('/')) =>
            {
                None
            }
            () if column.is_figure() && cells.clone().all(|cell| cell.ends_with('%')) => None,
            () if is_cpus && cells.clone().all(is_clock) => Some(Column::TotalClock),
            () if is_cpus && cells.all(values::is_model) => None,
            () => Some(column),
        }
    }

    /// The unit of a column: from its header, else the usual one, else assumed from its amounts.
    fn unit(
        &self,
        header: &Header,
        (column, place): (Column, usize),
        (usual, are_hosts): (&str, bool),
        problems: &mut Problems,
    ) -> String {
        let written = match header.unit(place) {
            "bytes" | "byte" => "b",
            // Titles are read without regard to case; columns of speeds are in bytes.
            "kb/s" => "kB/s",
            "mb/s" => "MB/s",
            "gb/s" => "GB/s",
            unit => unit,
        };
        let has_own = written.is_empty() && self.place_of_units.is_some();
        if column.is_memory() && !has_own {
            let without_unit = self.amounts_without_unit(place, header.unit(place));
            amounts::unit_of(column, (written, usual), are_hosts, &without_unit, problems)
        } else {
            written.to_owned()
        }
    }

    /// Whether a column numbers the rows, 1, 2, 3, …, whatever its title says.
    /// Two hosts are numbered sooner than they are one and two of a kind; of VMs the larger number counts.
    fn is_running_number(&self, place: usize, are_hosts: bool) -> bool {
        let cells = self
            .rows
            .iter()
            .map(|row| values::count(row.cell(place).trim()).ok());
        let cells: Vec<Option<u32>> = cells.collect();
        let mut pairs = cells.iter().zip(cells.iter().skip(1));
        let least = if are_hosts { 2 } else { 3 };
        cells.len() >= least
            && pairs.all(|(one, next)| one.is_some() && one.map(|one| one + 1) == *next)
    }

    fn amounts_without_unit(&self, place: usize, unit: &str) -> Vec<f64> {
        let cells = self.rows.iter().map(|row| row.cell(place));
        cells
            .filter(|cell| !values::has_unit(cell))
            .map(|cell| values::plain_number(cell, unit, self.decimal, self.separator).0)
            .filter_map(|number| units::read_decimal(&number))
            .map(units::Decimal::to_f64)
            .filter(|&number| number > 0.0)
            .collect()
    }

    /// Whether a column of answers has ticks and empty cells only.
    fn is_ticked(&self, column: Column, place: usize) -> bool {
        let cells = || self.rows.iter().map(|row| row.cell(place).trim());
        column.is_answer()
            && cells().any(str::is_empty)
            && cells().any(|cell| !cell.is_empty())
            && cells().all(|cell| cell.is_empty() || states::is_tick(cell))
    }

    /// Numbers such as `1,024` in a list whose other numbers do not settle what they mean.
    fn warn_about_numbers(&self, problems: &mut Problems) {
        let numeric = self.columns.iter().filter(|known| known.column.is_number());
        let numeric: Vec<(usize, &str)> = numeric
            .map(|known| (known.place, known.unit.as_str()))
            .collect();
        let ambiguous = self.rows.iter().find_map(|row| {
            let cells = numeric.iter().map(|&(place, unit)| (row.cell(place), unit));
            let mut read = cells.map(|(cell, unit)| {
                let read = values::plain_number(cell, unit, self.decimal, self.separator);
                (cell, read.0, read.1)
            });
            read.find(|(.., is_ambiguous)| *is_ambiguous)
                .map(|(cell, number, _)| (row.line(), cell, number))
        });
        if let Some((line, cell, number)) = ambiguous {
            problems.warn(
                code::AMBIGUOUS_NUMBER,
                Place::Row(line),
                format!("“{}” is ambiguous and was read as {number}.", shown(cell)),
                "Write numbers without thousands separators.",
            );
        }
    }
}

/// One row of a list.
pub(crate) struct Entry<'a> {
    list: &'a List<'a>,
    row: Row<'a>,
}

impl<'a> Entry<'a> {
    pub(crate) fn line(&self) -> usize {
        self.row.line()
    }

    /// The row in words, at the start of a sentence.
    pub(crate) fn place(&self) -> String {
        match self.list.sheet {
            "" => format!("Row {}", self.line()),
            sheet => format!("{}, row {}", shown(sheet), self.line()),
        }
    }

    /// The first column of this meaning with something in it.
    pub(crate) fn text(&self, column: Column) -> Option<&'a str> {
        self.cells(column).next().map(|(cell, _)| cell)
    }

    pub(crate) fn list(&self) -> &'a List<'a> {
        self.list
    }

    /// The first non-empty cell under one of these comma-separated keys.
    pub(crate) fn field(&self, keys: &str) -> Option<&'a str> {
        let places = listed(keys).filter_map(|key| self.list.header.place(key));
        let mut cells = places.map(|place| self.row.cell(place).trim());
        cells.find(|cell| !cell.is_empty())
    }

    /// The non-empty cells whose title starts with a path, each with the rest of its title.
    pub(crate) fn fields_below(&self, path: &str) -> impl Iterator<Item = (&'a str, &'a str)> {
        let cells = self.list.header.raw().zip(self.row.cells());
        let cells = cells.filter(|(_, cell)| !cell.is_empty());
        cells.filter_map(move |(title, cell)| Some((title.strip_prefix(path)?, cell)))
    }

    /// The cell at a position of the header.
    pub(crate) fn cell(&self, place: usize) -> &'a str {
        self.row.cell(place).trim()
    }

    /// The first cell with something in it.
    pub(crate) fn first(&self) -> Option<&'a str> {
        self.row
            .cells()
            .map(str::trim)
            .find(|cell| !cell.is_empty())
    }

    /// All columns of this meaning with something in them.
    pub(crate) fn texts(&self, column: Column) -> impl Iterator<Item = &'a str> {
        self.cells(column).map(|(cell, _)| cell)
    }

    /// A text of its own; empty: none.
    pub(crate) fn owned(&self, column: Column) -> String {
        self.text(column).unwrap_or_default().to_owned()
    }

    /// A cell read by a function that says what is wrong with it.
    pub(crate) fn read<T>(
        &self,
        column: Column,
        read: fn(&str) -> Result<T, String>,
    ) -> Result<Option<T>, Problem> {
        let read = self.text(column).map(read).transpose();
        read.map_err(|cause| self.unreadable(&cause))
    }

    /// A cell that a row can do without: one that cannot be read is as good as empty, and said.
    pub(crate) fn optional<T>(
        &self,
        column: Column,
        read: fn(&str) -> Result<T, String>,
        problems: &mut Problems,
    ) -> Option<T> {
        let read = self.text(column).map(read).transpose();
        self.or_nothing(read, problems)
    }

    /// An amount that a row can do without.
    pub(crate) fn optional_amount<T>(
        &self,
        column: Column,
        read: fn(&str) -> Result<T, String>,
        problems: &mut Problems,
    ) -> Option<T> {
        self.or_nothing(self.try_amount(column, read), problems)
    }

    /// What was read of such a cell.
    pub(crate) fn or_nothing<T>(
        &self,
        read: Result<Option<T>, String>,
        problems: &mut Problems,
    ) -> Option<T> {
        read.unwrap_or_else(|cause| {
            problems.warn(
                code::UNREADABLE_CELL,
                Place::Row(self.line()),
                format!("{}: {cause} The cell is treated as empty.", self.place()),
                "Fix the cell and import again.",
            );
            None
        })
    }

    /// The number of machines in the row. An unreadable count refuses the whole table, because any
    /// number of machines could be missing.
    pub(crate) fn number(&self, problems: &mut Problems) -> u32 {
        let read = self.text(Column::Count).map(values::count).transpose();
        read.unwrap_or_else(|cause| {
            problems.refuse(Problem::error(
                code::UNREADABLE_CELL,
                Place::Row(self.line()),
                format!("{}: the count cannot be read. {cause}", self.place()),
                "Fix the cell and import again.",
            ));
            None
        })
        .unwrap_or(1)
    }

    /// An amount of memory.
    pub(crate) fn memory(&self, column: Column) -> Result<Option<Memory>, Problem> {
        self.amount(column, read_memory)
    }

    /// An amount of memory above zero.
    pub(crate) fn some_memory(&self, column: Column) -> Result<Option<Memory>, Problem> {
        let amount = self.memory(column)?;
        Ok(amount.filter(|&amount| amount > Memory::ZERO))
    }

    /// Disk space above zero. What cannot be read changes nothing but the answer about data.
    pub(crate) fn disk(&self, column: Column, problems: &mut Problems) -> Option<DiskSpace> {
        let (cell, unit) = self.cells(column).next()?;
        // Prism says “120 GiB / 300 GiB”: what is used, and all.
        let part = match column {
            Column::DiskUsed => cell.split(" / ").next(),
            _ => cell.rsplit(" / ").next(),
        };
        let space = self
            .amount_of((part.unwrap_or_default(), unit), read_memory)
            .map(Some)
            .unwrap_or_else(|cause| {
                problems.warn(
                    code::LOST_MEANING,
                    Place::Row(self.line()),
                    format!("{}: {cause} The disk size is unknown.", self.place()),
                    "Enter the disk size in the plan to check storage capacity.",
                );
                None
            });
        let bytes = space?.kib().saturating_mul(1024);
        (bytes > 0).then_some(DiskSpace::from_bytes(bytes))
    }

    /// A clock frequency or CPU amount.
    pub(crate) fn megahertz(&self, column: Column) -> Result<Option<Megahertz>, Problem> {
        self.amount(column, read_megahertz)
    }

    /// A number with a unit: the cell's own, or else the column's.
    pub(crate) fn amount<T>(
        &self,
        column: Column,
        read: fn(&str) -> Result<T, String>,
    ) -> Result<Option<T>, Problem> {
        let read = self.try_amount(column, read);
        read.map_err(|cause| self.unreadable(&cause))
    }

    fn try_amount<T>(
        &self,
        column: Column,
        read: fn(&str) -> Result<T, String>,
    ) -> Result<Option<T>, String> {
        let cell = self.cells(column).next();
        cell.map(|cell| self.amount_of(cell, read)).transpose()
    }

    /// The amount in a cell that may lack the unit of its column.
    fn amount_of<T>(
        &self,
        (cell, unit): (&str, &str),
        read: fn(&str) -> Result<T, String>,
    ) -> Result<T, String> {
        let cell: &str = &values::plain_amount(cell);
        let (decimal, separator) = (self.list.decimal, self.list.separator);
        let (mut text, _) = values::plain_number(cell, unit, decimal, separator);
        if !values::has_unit(cell) {
            text += unit;
        }
        read(&text)
    }

    /// The number in a cell, whatever its unit.
    pub(crate) fn decimal(&self, column: Column) -> Option<f64> {
        self.decimal_in(self.text(column)?)
    }

    /// The whole number in a text, which may have thousands separators or an exponent.
    pub(crate) fn whole_number_in(&self, cell: &str) -> Option<u32> {
        values::count(cell).ok().or_else(|| {
            self.decimal_in(cell)
                .filter(|number| number.fract() == 0.0)
                .map(|number| number as u32)
        })
    }

    /// The number in a text, with the table's decimal separator.
    pub(crate) fn decimal_in(&self, cell: &str) -> Option<f64> {
        let (text, _) = values::plain_number(cell, "", self.list.decimal, self.list.separator);
        units::read_decimal(&text).map(units::Decimal::to_f64)
    }

    /// Whether there is something at one of these places.
    pub(crate) fn has_any(&self, places: &[usize]) -> bool {
        let mut cells = places.iter().map(|&place| self.row.cell(place));
        cells.any(|cell| !cell.trim().is_empty())
    }

    /// Whether the list has a column of this meaning.
    pub(crate) fn has_column(&self, column: Column) -> bool {
        self.list.has(column)
    }

    /// The row is left out: this is why.
    pub(crate) fn unreadable(&self, cause: &str) -> Problem {
        Problem::warning(
            code::UNREADABLE_CELL,
            Place::Row(self.line()),
            format!("{}: {cause} The row is left out.", self.place()),
            "Fix the cell and import again.",
        )
    }

    /// A cell that is needed is empty.
    pub(crate) fn missing(&self, what: &str) -> Problem {
        Problem::warning(
            code::EMPTY_CELL,
            Place::Row(self.line()),
            format!(
                "{}: the {what} is empty or 0, so the row is left out.",
                self.place()
            ),
            "Fill in the cell and import again.",
        )
    }

    fn cells(&self, column: Column) -> impl Iterator<Item = (&'a str, &'a str)> {
        let (list, row) = (self.list, self.row);
        let known = list
            .columns
            .iter()
            .filter(move |known| known.column == column);
        let unit = list
            .place_of_units
            .map_or("", |place| row.cell(place).trim());
        known
            .map(move |known| {
                let cell = match row.cell(known.place).trim() {
                    "" if known.is_ticked => "no",
                    cell => cell,
                };
                let is_own = known.unit.is_empty() && column.is_memory();
                (cell, if is_own { unit } else { known.unit.as_str() })
            })
            .filter(|(cell, _)| !["", "n/a", "N/A"].contains(cell))
    }
}
