//! Asks about the columns of a generic table that look like counts or sizes, but are not read.
//!
//! Invariant: a table with such a column confirms the inventory only if a reading ignores the column.
//!
//! Only the rows that became hosts or VMs are evidence, so a row of totals is not.

use headroom_model::base::Interner;
use headroom_model::base::code;
use headroom_model::base::name_count::count_in_remark;
use headroom_model::units::excerpt;

use crate::cells::group_totals::GroupTotals;
use crate::cells::mapped_table::{Entry, MappedTable};
use crate::headers::column_header::ColumnHeader;
use crate::headers::columns::Column;
use crate::headers::header_row::RowKind;
use crate::headers::hints::IDENTIFIER;
use crate::inventory::Inventory;
use crate::layout::split::Table;
use crate::options::Options;
use crate::problems::Problems;
use crate::read::column_inquiry::inquiry;
use crate::read::unclear_columns;
use crate::readings::{Inquiry, Subject, column_name};
use crate::report::list_names;
use crate::values::{self, states};

/// A table with the rows that became records.
struct ReadRows<'a> {
    mapped: &'a MappedTable<'a>,
    entries: Vec<Entry<'a>>,
}

impl Inventory {
    /// Asks about each column that is left over, and returns their headers. `first` has the positions of
    /// the table's first host and first VM.
    pub(super) fn check_leftover_columns<'a>(
        &mut self,
        table: &Table<'_>,
        mapped: &MappedTable<'a>,
        (first_host, first_vm): (usize, usize),
        are_single_vms: bool,
        options: &Options,
    ) -> Vec<&'a str> {
        let hosts = self.hosts.iter().skip(first_host).map(|record| record.line);
        let vms = self.vms.iter().skip(first_vm).map(|record| record.line);
        let lines: Interner<usize> = hosts.chain(vms).collect();
        let entries = mapped.entries().filter(|entry| lines.contains(&entry.line())).collect();
        let rows = ReadRows { mapped, entries };
        self.report_empty_counts(table, &rows);
        let (may_have_counts, mut headers) = (!are_single_vms && rows.may_be_groups(), Vec::new());
        let noun = if mapped.kind == RowKind::Vms { "VM" } else { "host" };
        let (named, unnamed) = (Vec::from_iter(mapped.header.columns()), ColumnHeader::new(""));
        for index in 0..table.source.width_below(named.len()) {
            let header = named.get(index).copied().unwrap_or(&unnamed);
            let (subject, cause, example) = if may_have_counts && rows.may_be_count(index, header) {
                let effect = if mapped.has(Column::Count) {
                    "is not counted".to_owned()
                } else {
                    format!("each row is read as one {noun}")
                };
                let cause = format!("may have the number of {noun}s, but {effect}");
                let is_group = |cell: &&str| values::without_pieces(cell.trim()) != "1";
                (Subject::Count, cause, rows.cells(index).find(is_group))
            } else if rows.may_be_memory(index, header) {
                let cause =
                    format!("may have the memory of the {noun}s, but another column is read");
                (Subject::Memory, cause, rows.cells(index).next())
            } else if let Some((subject, cause, cell)) =
                unclear_columns::find(table, mapped, &rows.entries, index)
            {
                (subject, cause, Some(cell))
            } else if let Some(cell) = may_have_counts.then(|| rows.stated_count(index)).flatten() {
                let cause = format!(
                    "may have the number of VMs, as in “{}”, but that row is read as one VM",
                    excerpt(cell)
                );
                (Subject::Remark, cause, None)
            } else {
                continue;
            };
            if table.read_elsewhere.contains(&header.raw) {
                continue;
            }
            let name = column_name(&header.raw, index);
            self.ask(&inquiry(table, name, subject, &cause, example), options);
            headers.extend(named.get(index).map(|&header| header.raw.as_str()));
        }
        headers
    }

    /// Asks about each optional column in which at least half of the values are invalid, as “P1” is
    /// under “Priority”. Their warnings follow `mark`.
    pub(super) fn ask_about_values(
        &mut self,
        table: &Table<'_>,
        mapped: &MappedTable<'_>,
        mark: usize,
        options: &Options,
    ) {
        for (index, lines) in mapped.invalid_cells.take() {
            let cells = mapped.entries().filter(|entry| !states::means_none(entry.cell(index)));
            if 2 * lines.len() < cells.count() && !mapped.lenient_columns.contains(&index) {
                continue;
            }
            let place = table.place(index);
            let inquiry = Inquiry {
                cause: place.see_column(),
                name: place.name,
                subject: Subject::Values,
                code: code::UNREADABLE_CELL,
                correction: "If the plan needs these values, correct the cells.",
            };
            if let Some(warning) = self.open_question(&inquiry, options) {
                self.problems.attribute_to_question(mark, index, &warning);
            }
        }
    }

    /// Names the rows whose count is empty. People leave it out for a single machine, so they pass.
    fn report_empty_counts(&mut self, table: &Table<'_>, rows: &ReadRows<'_>) {
        let Some(index) = rows.mapped.index_of(Column::Count) else { return };
        let is_empty = |entry: &&Entry<'_>| {
            entry.cell(index).trim().is_empty() && entry.text(Column::Count).is_none()
        };
        let empty = rows.entries.iter().filter(is_empty);
        let names = Vec::from_iter(empty.filter_map(|entry| entry.text(Column::Name)));
        if !names.is_empty() && !rows.mapped.lists_groups() {
            let cause = format!(
                "{}These rows have no count, and are read as one machine each: {}.",
                table.message_prefix(),
                list_names(&names)
            );
            self.problems.warn_input(code::LOST_MEANING, cause, "Enter the count if it is not 1.");
        }
    }

    /// Divides the totals of the table's records by their counts, and reports that.
    pub(super) fn divide_totals(
        &mut self,
        table: &Table<'_>,
        mapped: &MappedTable<'_>,
        (first_host, first_vm): (usize, usize),
        options: &Options,
    ) {
        let mut totals = GroupTotals::new(mapped);
        self.hosts.iter_mut().skip(first_host).for_each(|row| totals.divide_host(&mut row.host));
        self.vms.iter_mut().skip(first_vm).for_each(|row| totals.divide_vm(&mut row.vm));
        let mut divided = Vec::new();
        for (index, header) in mapped.header.columns().enumerate() {
            if header.chosen.is_some() || !totals.divided.contains(&index) {
                continue;
            }
            if totals.uneven.contains(&index) {
                let name = column_name(&header.raw, index);
                let cause =
                    "does not divide evenly by the count, so the machines of a row may differ";
                let example = mapped
                    .entries()
                    .map(|entry| entry.cell(index))
                    .find(|cell| values::is_amount(cell));
                self.ask(&inquiry(table, name, Subject::Total, cause, example), options);
            } else {
                divided.push(header.raw.as_str());
            }
        }
        if !divided.is_empty() {
            let cause = format!(
                "{}These columns are read as totals, and divided by the count: {}.",
                table.message_prefix(),
                list_names(&divided)
            );
            let action = "If a column has the size of one machine, remove “total” from its header.";
            self.problems.warn_input(code::LOST_MEANING, cause, action);
        }
    }
}

impl ReadRows<'_> {
    /// The cells of a column that have a value.
    fn cells(&self, index: usize) -> impl Iterator<Item = &str> {
        let cells = self.entries.iter().map(move |entry| entry.cell(index));
        cells.filter(|cell| !states::means_none(cell))
    }

    /// The whole numbers of a column. It is empty if most cells have something else.
    fn numbers(&self, index: usize) -> Vec<u32> {
        let parse = |cell| {
            let cell = values::without_pieces(cell);
            // A leading zero marks a code.
            let is_number = !cell.contains(|c: char| c.is_alphabetic() && c != 'E' || c == '/')
                && (cell == "0" || !cell.starts_with('0'));
            self.entries.first()?.parse_integer(cell).filter(|_| is_number)
        };
        let numbers = Vec::from_iter(self.cells(index).filter_map(parse));
        if 2 * numbers.len() >= self.cells(index).count() { numbers } else { Vec::new() }
    }

    /// Whether a row may stand for several machines. One with an ID or a host's state does not.
    fn may_be_groups(&self) -> bool {
        let has_values = |column| {
            self.mapped.index_of(column).is_some_and(|index| self.cells(index).next().is_some())
        };
        let has_ids = |(index, header): (usize, &ColumnHeader)| {
            let ids: Interner<&str> = self.cells(index).collect();
            IDENTIFIER.is_in(&header.raw)
                && ids.len() == self.entries.len()
                && !is_numbering(&self.numbers(index), header)
        };
        ![Column::VmId, Column::ReportedState, Column::Maintenance].into_iter().any(has_values)
            && !self.mapped.header.columns().enumerate().any(has_ids)
            && (self.mapped.kind == RowKind::Vms || self.names_models())
    }

    /// Whether the rows of a host table are named like models, and not like single hosts.
    fn names_models(&self) -> bool {
        let Some(index) = self.mapped.index_of(Column::Name) else { return false };
        let number = |name: &str| {
            let digits = name.chars().filter(char::is_ascii_digit);
            String::from_iter(digits).parse::<u64>().ok()
        };
        let numbers = Vec::from_iter(self.cells(index).map(number));
        let is_series = numbers.windows(2).any(
            |pair| matches!(pair, [Some(first), Some(second)] if first.abs_diff(*second) == 1),
        );
        let has_model_numbers = numbers.iter().all(|number| *number >= Some(100));
        !is_series
            && (has_model_numbers
                || self.has_small_numbers(index)
                || !self.mapped.header.names_machines(index))
    }

    /// Whether a column has numbers that are too small for IDs, which start at 100 on Proxmox VE.
    fn has_small_numbers(&self, index: usize) -> bool {
        const MIN_ID: u32 = 100;
        self.numbers(index).iter().any(|number| *number < MIN_ID)
    }

    fn may_be_count(&self, index: usize, header: &ColumnHeader) -> bool {
        const YEARS: std::ops::RangeInclusive<u32> = 1990..=2100;
        /// Assumption: no row of a typed list stands for more machines.
        const MAX_COUNT: u32 = 20_000;
        /// Several rows that all have this many machines are unlikely.
        const LARGE: u32 = 1_000;
        let mapped = self.mapped;
        let is_second_count =
            mapped.index_of(Column::Count) != Some(index) && !mapped.has_chosen_count();
        let is_unread = mapped.meanings(index).all(|column| match column {
            Column::Name => !mapped.header.names_machines(index) || self.has_small_numbers(index),
            Column::Container | Column::Contact => true,
            Column::Power => header.matches("running"),
            Column::Count => is_second_count && !self.repeats_count(index),
            _ => false,
        });
        let is_plausible = if mapped.has(Column::Count) && !mapped.has_chosen_count() {
            header.suggests_count() && !header.is_total
        } else {
            header.allows_count()
        };
        // A host table may report the VMs on each host.
        if !is_unread || !is_plausible || mapped.kind != RowKind::Vms && header.has_part("vm guest")
        {
            return false;
        }
        let numbers = self.numbers(index);
        numbers.iter().max().is_some_and(|max| (2..=MAX_COUNT).contains(max))
            && !numbers.iter().all(|number| YEARS.contains(number))
            && (numbers.len() < 3 || numbers.iter().any(|number| *number < LARGE))
            && !is_numbering(&numbers, header)
    }

    /// The first cell of a column that states a number of VMs in words, in a row without a count.
    fn stated_count(&self, index: usize) -> Option<&str> {
        if self.mapped.kind != RowKind::Vms {
            return None;
        }
        // A host's “8 x 32 GB” are modules, but a VM has none.
        let is_memory = self.mapped.index_of(Column::Memory) == Some(index);
        let is_remark = self.mapped.meanings(index).all(|column| column == Column::Note);
        let states_count = |cell: &&str| match cell.split_once(['x', 'X', '×', '*']) {
            Some((count, _)) if is_memory => {
                count.trim().parse::<u32>().is_ok_and(|count| count > 1)
            }
            _ => is_remark && count_in_remark(cell).is_some(),
        };
        let entries = self.entries.iter().filter(|entry| entry.text(Column::Count).is_none());
        entries.map(|entry| entry.cell(index).trim()).find(states_count)
    }

    /// Whether a column has the same cells as the count that is read.
    fn repeats_count(&self, index: usize) -> bool {
        let count = self.mapped.index_of(Column::Count);
        count.is_some_and(|count| self.cells(count).eq(self.cells(index)))
    }

    fn may_be_memory(&self, index: usize, header: &ColumnHeader) -> bool {
        let is_vms = self.mapped.kind == RowKind::Vms;
        let used = self.mapped.index_of(Column::Memory);
        let is_chosen = |used| {
            self.mapped.header.columns().nth(used).is_some_and(|used| used.precedence() == 0)
        };
        if self.mapped.meanings(index).count() > 0 {
            return false;
        }
        // A GPU has less memory than its VM.
        if is_vms && header.may_be_video_memory() && header.matches("memory") && !header.is_total {
            let is_larger =
                |used| self.entries.iter().any(|entry| entry.size_at(index) > entry.size_at(used));
            return used.is_some_and(|used| !is_chosen(used) && is_larger(used));
        }
        if header.is_total && header.matches("memory") {
            return used.is_some_and(|used| !is_chosen(used) && !self.is_product(index, used));
        }
        is_vms
            && !header.has_meaning()
            && header.suggests_memory()
            && self.cells(index).any(|cell| cell != "0" && values::is_amount(cell))
            && !used.is_some_and(|used| self.restates_memory(index, used))
    }

    /// Whether a column and the memory that is read agree, as a row's total and its share for one machine.
    fn restates_memory(&self, index: usize, used: usize) -> bool {
        let reads_total = self.mapped.header.columns().nth(used).is_some_and(|used| used.is_total);
        let (total, each) = if reads_total { (used, index) } else { (index, used) };
        self.mapped.has(Column::Count)
            && self
                .entries
                .iter()
                .all(|entry| [total, each].into_iter().all(|index| number(entry, index).is_some()))
            && self.is_product(total, each)
    }

    /// Whether each total is the count times the memory of one machine, in any unit.
    fn is_product(&self, total: usize, each: usize) -> bool {
        const UNIT_FACTORS: [f64; 3] = [1.0, 1024.0, 1.0 / 1024.0];
        const TOLERANCE: f64 = 0.05;
        self.entries.iter().all(|entry| {
            let count = entry.machine_count(&mut Problems::default());
            number(entry, total).zip(number(entry, each)).is_none_or(|(total, each)| {
                let product = each * f64::from(count);
                UNIT_FACTORS
                    .iter()
                    .any(|factor| (total * factor - product).abs() <= product * TOLERANCE)
            })
        })
    }
}

/// The number in a cell, without its unit.
fn number(entry: &Entry<'_>, index: usize) -> Option<f64> {
    entry.parse_decimal(entry.cell(index).trim_end_matches(|c: char| !c.is_ascii_digit()))
}

/// Whether numbers run 1, 2, 3. Under a header such as “No.”, a longer list may start later, or have
/// a few gaps.
fn is_numbering(numbers: &[u32], header: &ColumnHeader) -> bool {
    const MIN_LONG: usize = 5;
    let steps = Vec::from_iter(numbers.windows(2).map(|pair| pair[1].saturating_sub(pair[0])));
    let gaps = steps.iter().filter(|step| **step != 1).count();
    let is_long = numbers.len() >= MIN_LONG && header.suggests_row_numbers() && !steps.contains(&0);
    !steps.is_empty() && (gaps == 0 && numbers[0] <= 1 || is_long && 4 * gaps <= steps.len())
}
