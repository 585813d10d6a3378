//! Asks about the tables, sheets and lines that have sizes, but are not read.
//!
//! Invariant: such a table confirms the inventory only if its sums match the machines that were read,
//! its title shows that it is unrelated, or a reading ignores it.
//!
//! A file with a tool's export is exempt, because tools repeat their data in many forms.

use headroom_model::base::Interner;
use headroom_model::base::code;
use headroom_model::base::words::counted;
use headroom_model::model::Power;
use headroom_model::units::{Mark, Memory, TwoReadings, excerpt, read_decimal};

use super::free_text::free_text_lines;
use crate::cells::mapped_table::MappedTable;
use crate::decode::sheet::Row;
use crate::headers::column_header::ColumnHeader;
use crate::headers::columns::Column;
use crate::headers::header_row::RowKind;
use crate::headers::hints::gives_vm_size;
use crate::input::{Sources, normalize_layout};
use crate::inventory::Inventory;
use crate::layout::labels::parse_label;
use crate::layout::source::{Layout, Source};
use crate::layout::split::{Table, find_tables};
use crate::layout::transposed;
use crate::options::Options;
use crate::problems::Problems;
use crate::readings::{Inquiry, Subject, see_row};
use crate::values::marks::round_reading;
use crate::values::{self, is_amount};

/// The name for the reading of the lines outside the tables.
const TEXT: &str = "Text";

/// Why a table with a question is not read.
pub(super) const SKIP_REASON: &str = "may list hosts or VMs";

impl Inventory {
    /// Asks about everything with sizes that is left over. Returns the unread sheets among it.
    pub(crate) fn check_leftover_tables<'a>(
        &mut self,
        sources: &'a Sources,
        tables: &[Table<'_>],
        mapped_tables: &[MappedTable<'_>],
        options: &Options,
    ) -> Vec<&'a Source> {
        let exports = tables.iter().filter(|table| table.has_vendor_format());
        let exports: Interner<&str> = exports.map(|table| table.source.file.as_str()).collect();
        let mut sheets = Vec::new();
        for source in sources.sheets.iter().filter(|source| !exports.contains(&*source.file)) {
            if source.sheet.is_unread {
                let has_question = self.check_unread_sheet(source, mapped_tables, options);
                sheets.extend(has_question.then_some(source));
                continue;
            }
            let own =
                Vec::from_iter(tables.iter().filter(|table| std::ptr::eq(table.source, source)));
            for table in &own {
                let is_read =
                    mapped_tables.iter().any(|mapped| std::ptr::eq(mapped.header, &table.header));
                if table.is_unrecognized() && !is_read {
                    self.check_skipped_table(table, own.len() == 1, options);
                }
            }
            self.check_lines(source, tables, options);
        }
        sheets
    }

    /// Replaces the warning about a table that was skipped, if it has sizes.
    fn check_skipped_table(&mut self, table: &Table<'_>, is_alone: bool, options: &Options) {
        // The objects of a JSON file describe many things that have memory.
        let may_be_machines = table.source.layout != Layout::Records || table.may_list_more_vms();
        if !may_be_machines {
            return;
        }
        let sideways = self.sideways_machines(table);
        if table.size_columns().is_empty() && sideways.is_none() {
            let subject =
                format!("{}The table at row {}", table.source.message_prefix(), table.line);
            let name = table.reading_name(false);
            self.check_cells(&name, &subject, table.rows.iter().copied(), options);
            return;
        }
        let skipped = table.skipped_warning();
        self.problems.withdraw_cause(&skipped.cause);
        if sideways.is_none() && !self.may_list_machines(table) {
            // Without other hosts, the planned ones may be those to assess.
            if table.is_planned
                && !table.header.columns().any(ColumnHeader::suggests_vcpus)
                && self.hosts.is_empty()
            {
                self.questions.offer(&table.reading_name(is_alone), Subject::Table);
            }
            return self.problems.push(skipped);
        }
        let (location, sheet) = (table.source.location(), &table.source.sheet.name);
        let records = self.tables.iter_mut().filter(|record| record.location == location);
        for record in records.filter(|record| record.description.is_empty()) {
            record.skip_reason = SKIP_REASON;
        }
        let subject = if is_alone && !sheet.is_empty() {
            sheet_phrase(table.source)
        } else {
            format!("{}The table at row {}", table.message_prefix(), table.line)
        };
        let (name, example) =
            (table.reading_name(is_alone), sideways.or(table.rows.first().copied()));
        self.ask(&table_inquiry(name, &subject, table.rows.len(), example), options);
    }

    /// The row with the memory, if the table may have a machine in each column.
    fn sideways_machines<'a>(&self, table: &Table<'a>) -> Option<Row<'a>> {
        let row = transposed::memory_row(&table.rows)?;
        let sizes = (0..row.cells().count()).map(|index| number(&row, index));
        let sizes = Vec::from_iter(sizes.filter(|size| *size > 0.0));
        let is_summary = self.sums().iter().any(|sums| {
            let mut candidates = sizes.iter().copied().chain([sizes.iter().sum()]);
            candidates.any(|size| UNITS.iter().any(|unit| is_close(size * unit, sums.gib)))
        });
        let names = self.machine_names();
        let mut machines =
            table.header.raw().enumerate().filter(|(at, _)| is_amount(row.cell(*at)));
        let adds_details = machines.all(|(_, name)| names.contains(&name.trim().to_lowercase()));
        (!table.is_planned && !table.is_unrelated() && !is_summary && !adds_details).then_some(row)
    }

    /// Returns whether the sheet needs a reading.
    fn check_unread_sheet(
        &mut self,
        source: &Source,
        mapped_tables: &[MappedTable<'_>],
        options: &Options,
    ) -> bool {
        let mut readable = source.clone();
        readable.sheet.is_unread = false;
        readable.sheet = normalize_layout(readable.sheet, source.layout);
        let mut tables = find_tables(&readable, &mut Problems::default());
        // A table of VMs without memory has its own finding.
        tables.retain(|table| {
            (table.is_unrecognized() || table.header.has_memory()) && self.may_list_machines(table)
                || table.is_unrecognized() && self.sideways_machines(table).is_some()
        });
        let rows: usize = tables.iter().map(|table| table.rows.len()).sum();
        let (name, phrase) = (&source.sheet.name, sheet_phrase(source));
        if rows > 0 {
            let example = tables.iter().find_map(|table| table.rows.first().copied());
            self.ask(&table_inquiry(name.clone(), &phrase, rows, example), options);
            return true;
        }
        let continues = |row: Row<'_>| mapped_tables.iter().any(|mapped| continues(mapped, &row));
        let continuation = source.sheet.rows().next().filter(|row| continues(*row));
        if let Some(row) = &continuation {
            let cause = format!(
                "{phrase} has rows like those of the VMs, but no header, and is left out. {}",
                see_row(row)
            );
            let correction = "If they are VMs, add the header to that sheet.";
            self.ask(&rows_inquiry(name, cause, correction), options);
        }
        continuation.is_some() || self.check_cells(name, &phrase, source.sheet.rows(), options)
    }

    /// Asks about rows whose cells give the size of a VM under no known header. Returns whether it did.
    fn check_cells<'a>(
        &mut self,
        name: &str,
        subject: &str,
        rows: impl Iterator<Item = Row<'a>>,
        options: &Options,
    ) -> bool {
        let mut lines = rows.map(|row| Vec::from_iter(row.cells()).join(" "));
        let Some(line) = lines.find(|line| gives_vm_size(line)) else { return false };
        let cause = format!("{subject} may list more VMs, as in “{}”.", excerpt(line.trim()));
        let correction = "If it does, give it the columns “VM”, “vCPUs” and “Memory”.";
        self.ask(&rows_inquiry(name, cause, correction), options);
        true
    }

    /// Asks about a line of prose that gives the size of a VM, or starts a table without borders.
    fn check_lines(&mut self, source: &Source, tables: &[Table<'_>], options: &Options) {
        if source.layout != Layout::Page {
            return;
        }
        if let Some(line) = free_text_lines(source, tables).iter().find(|line| has_sizes(line)) {
            let cause = format!(
                "{}The text outside the tables may list more hosts or VMs, as in “{}”.",
                source.message_prefix(),
                excerpt(line)
            );
            let correction = "If it does, put them in a table with borders.";
            self.ask(&rows_inquiry(TEXT, cause, correction), options);
        }
    }

    fn may_list_machines(&self, table: &Table<'_>) -> bool {
        let columns = table.size_columns();
        !columns.is_empty()
            && !table.is_planned
            && !table.is_unrelated()
            && !self.is_summary(table, &columns)
            && (table.may_list_more_vms() || !self.has_all_names(table))
    }

    /// The lowercase names of the hosts and VMs that were read.
    fn machine_names(&self) -> Interner<String> {
        let hosts = self.hosts.iter().map(|row| row.host.name.to_lowercase());
        hosts.chain(self.vms.iter().map(|row| row.vm.name.to_lowercase())).collect()
    }

    /// Whether each row names a host or a VM that was read, so that the table only adds details.
    fn has_all_names(&self, table: &Table<'_>) -> bool {
        let names = self.machine_names();
        let first = table.header.raw().position(|header| !header.is_empty()).unwrap_or(0);
        table.header.find_phrase("count, vm count, host count").is_none()
            && table.rows.iter().all(|row| names.contains(&row.cell(first).trim().to_lowercase()))
    }

    /// Whether a table adds up to all hosts, all VMs or the running VMs.
    fn is_summary(&self, table: &Table<'_>, columns: &[usize]) -> bool {
        self.sums().iter().any(|sums| sums.match_table(table, columns))
    }

    /// The sums of all hosts, of all VMs and of the running VMs.
    fn sums(&self) -> [Sums; 3] {
        let hosts = self.hosts.iter().map(|row| (row.host.count, row.host.memory, 0));
        let vms = |is_running_only: bool| {
            let vms = self.vms.iter().map(|row| &row.vm);
            let vms = vms.filter(move |vm| !is_running_only || vm.power == Power::Running);
            Sums::new(vms.map(|vm| (vm.count, vm.memory.assigned(), vm.vcpus)))
        };
        [Sums::new(hosts), vms(false), vms(true)]
    }
}

/// GiB in each unit that a summary may use.
const UNITS: [f64; 3] = [1.0, 1.0 / 1024.0, 1024.0];

fn is_close(sum: f64, expected: f64) -> bool {
    const TOLERANCE: f64 = 0.005;
    (sum - expected).abs() < expected * TOLERANCE
}

/// The number in a cell without its unit, or 0.
fn number(row: &Row<'_>, index: usize) -> f64 {
    let text = values::normalize_number(
        row.cell(index).trim().trim_end_matches(|c: char| !c.is_ascii_digit()),
    );
    let reading = TwoReadings::of(&text).and_then(round_reading).unwrap_or(Mark::Decimal);
    read_decimal(&reading.apply(&text)).map_or(0.0, |number| number.to_f64())
}

/// The sums over some machines.
#[derive(Default)]
struct Sums {
    machines: f64,
    gib: f64,
    /// Zero for hosts.
    vcpus: f64,
}

impl Sums {
    /// Adds up groups, each with its count, memory and vCPUs.
    fn new(groups: impl Iterator<Item = (u32, Memory, u32)>) -> Sums {
        let mut sums = Sums::default();
        for (count, memory, vcpus) in groups {
            sums.machines += f64::from(count);
            sums.gib += f64::from(count) * memory.mib() / 1024.0;
            sums.vcpus += f64::from(count) * f64::from(vcpus);
        }
        sums
    }

    /// Whether the table has this memory, and these vCPUs and this count if it may state them. `sizes`
    /// are its columns with memory or vCPUs.
    fn match_table(&self, table: &Table<'_>, sizes: &[usize]) -> bool {
        let (rows, header) = (data_rows(table), &table.header);
        let number = |row: &Row<'_>, index: usize| number(row, index);
        let count = header.find_phrase("count, vm count, host count");
        let sum = |index: usize| rows.iter().map(|row| number(row, index)).sum::<f64>();
        // A size is either that of each machine, or the total of its row.
        let adds_up = |index: usize, unit: f64, expected: f64| {
            let weight = |row: &Row<'_>| count.map_or(1.0, |count| number(row, count));
            let weighted = rows.iter().map(|row| number(row, index) * weight(row)).sum::<f64>();
            [sum(index), weighted].iter().any(|sum| is_close(sum * unit, expected))
        };
        let vcpu_columns = header.indexes_where(ColumnHeader::suggests_vcpus);
        let (vcpus, memory): (Vec<usize>, Vec<usize>) =
            sizes.iter().partition(|index| vcpu_columns.contains(index));
        let mut counts =
            header.indexes_where(|header| !header.has_meaning() && header.allows_count());
        counts.retain(|index| !sizes.contains(index) && sum(*index) > 0.0);
        let counts = count.map_or(counts, |count| vec![count]);
        memory.iter().any(|index| UNITS.iter().any(|unit| adds_up(*index, *unit, self.gib)))
            && (counts.is_empty() || counts.iter().any(|index| sum(*index) == self.machines))
            && (vcpus.is_empty() || vcpus.iter().any(|index| adds_up(*index, 1.0, self.vcpus)))
    }
}

/// The rows other than totals, unless the table has only those.
fn data_rows<'a>(table: &Table<'a>) -> Vec<Row<'a>> {
    let is_total = |row: &Row<'_>| {
        let first = row.cells().map(str::trim).find(|cell| !cell.is_empty()).unwrap_or_default();
        parse_label(first).is_some_and(|label| label.is_unambiguous)
    };
    let rows = Vec::from_iter(table.rows.iter().copied().filter(|row| !is_total(row)));
    if rows.is_empty() { table.rows.clone() } else { rows }
}

/// Whether a row has a name and amounts in the same columns as a generic table of VMs.
fn continues(mapped: &MappedTable<'_>, row: &Row<'_>) -> bool {
    let cell = |column| mapped.index_of(column).map(|index| row.cell(index).trim());
    mapped.kind == RowKind::Vms
        && mapped.format.is_empty()
        && row.cells().count() <= mapped.header.raw().count()
        && cell(Column::Name).is_some_and(|name| !name.is_empty() && !is_amount(name))
        && [Column::Memory, Column::Vcpus]
            .into_iter()
            .all(|column| cell(column).is_some_and(is_amount))
}

/// Whether a line gives the size of a VM, or is a header with sizes.
fn has_sizes(line: &str) -> bool {
    let cells = line.split(['\t', ',', ';']).flat_map(|cell| cell.split("  "));
    let headers =
        Vec::from_iter(cells.filter(|cell| !cell.trim().is_empty()).map(ColumnHeader::new));
    let has = |phrases| headers.iter().any(|header| header.matches(phrases));
    let is_header = has("memory, host memory, vm memory") && has("name, vm, host, vcpu, core, cpu");
    gives_vm_size(line) || is_header && !line.ends_with('.')
}

fn sheet_phrase(source: &Source) -> String {
    match source.file.as_str() {
        "" => format!("The sheet “{}”", excerpt(&source.sheet.name)),
        file => format!("The sheet “{}” of {}", excerpt(&source.sheet.name), excerpt(file)),
    }
}

fn table_inquiry(name: String, subject: &str, rows: usize, example: Option<Row<'_>>) -> Inquiry {
    let rows = counted(rows as u64, "row", "rows");
    let mut cause = format!(
        "{subject} may list more VMs or hosts, but is left out ({rows} with memory or CPU values)."
    );
    cause.extend(example.map(|row| format!(" {}", see_row(&row))));
    Inquiry { name, subject: Subject::Table, code: code::INCOMPLETE, cause, correction: "" }
}

fn rows_inquiry(name: &str, cause: String, correction: &'static str) -> Inquiry {
    let name = name.to_owned();
    Inquiry { name, subject: Subject::Rows, code: code::INCOMPLETE, cause, correction }
}
