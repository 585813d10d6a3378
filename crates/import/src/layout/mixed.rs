//! Decides whether each table lists hosts or VMs, and splits tables that mix both.
//!
//! For tables with a type column, see [`row_kinds`](crate::layout::row_kinds).
//!
//! The passes run in this order:
//!
//! 1. Correct the headers whose cells show another meaning, because later passes rely on headers.
//! 2. Skip tables of planned machines and of devices, so that they do not count as evidence.
//! 3. Classify each table with the evidence from all remaining ones.
//! 4. Split the tables that contain both hosts and VMs.

use headroom_model::base::code;
use headroom_model::base::problem::{Place, Problem};
use headroom_model::base::size_table::starts_with_digit;
use headroom_model::base::words::counted;
use headroom_model::base::{Interner, Lookup};

use crate::decode::sheet::Row;
use crate::formats;
use crate::headers::column_header::{ColumnHeader, compact};
use crate::headers::columns::{Column, HOST_NAMES, VM_NAMES};
use crate::headers::header_row::{Recognized, RowKind};
use crate::layout::captions::is_retired;
use crate::layout::host_columns::ListedHosts;
use crate::layout::platform;
use crate::layout::row_kinds::split_by_row_kind;
use crate::layout::split::Table;
use crate::problems::Problems;
use crate::values::is_amount;
use crate::values::platforms::is_product;
use crate::values::states::parse_bool;

/// Determines the row kind of each table from its caption, its columns and the other tables. Skips
/// tables of devices and of planned machines, and splits mixed tables.
pub(crate) fn classify_tables<'a>(
    mut tables: Vec<Table<'a>>,
    problems: &mut Problems,
) -> Vec<Table<'a>> {
    let host_names: Interner<String> = tables.iter().flat_map(Table::own_host_names).collect();
    let products = Vec::from_iter(tables.iter().map(|table| {
        table
            .product_column(&host_names)
            .or_else(|| table.hypervisor_beside_names(&tables))
            .or_else(|| table.full_names_of_hosts())
    }));
    for (table, product) in tables.iter_mut().zip(products) {
        if let Some(index) = product {
            table.header = table.header.ignoring_column(index);
        }
        if table.has_vendor_format() {
            continue;
        }
        if let Some((index, meaning)) = table.count_column_with_names() {
            table.header.set_meaning(index, meaning);
        }
        if let Some(index) = table.not_with_column() {
            table.header.set_meaning(index, "notwith");
        }
        if table.repeats_hosts_of_unnamed_vms() {
            table.header.attribute_memory_to_vms();
        }
    }
    skip_planned_tables(&mut tables, problems);
    skip_device_tables(&mut tables, problems);
    let evidence = RowKindEvidence {
        has_certain_host_table: tables.iter().any(Table::certainly_lists_hosts),
        has_host_table: tables.iter().any(has_row_kind(RowKind::Hosts)),
        has_vm_table: tables.iter().any(has_row_kind(RowKind::Vms)),
        referenced_hosts: tables.iter().flat_map(Table::hosts_of_vms).collect(),
    };
    let mut tables: Vec<_> = tables
        .into_iter()
        .map(|table| table.classify(&evidence))
        .flat_map(|table| split_by_row_kind(table, problems))
        .flat_map(split_off_hosts)
        .map(with_clock_column)
        .collect();
    let hosts = ListedHosts::new(&tables);
    for table in &mut tables {
        if let Some(index) = hosts.guest_name_column(table) {
            table.header.set_meaning(index, "name");
            table.row_kind = Some(RowKind::Vms);
        }
    }
    tables
}

/// Reads a host column that is named only “GHz” or “MHz” as the clock, if its values are clocks of
/// one core. Other values may be a load or a total.
fn with_clock_column(mut table: Table<'_>) -> Table<'_> {
    if table.has_vendor_format() || table.recognized() == Recognized::As(RowKind::Vms) {
        return table;
    }
    for (unit, range) in [("ghz", 1.0..=6.0), ("mhz", 1_000.0..=6_000.0)] {
        let Some(index) = table.header.raw().position(|header| compact(header) == unit) else {
            continue;
        };
        let cells = table.rows.iter().map(|row| row.cell(index));
        let cells = cells.filter(|cell| starts_with_digit(cell.trim()));
        let mut numbers = Vec::from_iter(cells.filter_map(|cell| clock_number(cell, unit)));
        // A last row of totals makes up half of the sum.
        let sum: f64 = numbers.iter().sum();
        numbers.pop_if(|last| (*last - sum / 2.0).abs() < 0.01);
        let has_clock = table.header.find_phrase("clock, cpu clock, clock core").is_some();
        if !has_clock && !numbers.is_empty() && numbers.iter().all(|number| range.contains(number))
        {
            table.header.set_clock(index, unit);
        }
    }
    table
}

/// The number in a cell, with either decimal separator. In MHz, “2,400” and “2.400” are thousands.
fn clock_number(cell: &str, unit: &str) -> Option<f64> {
    let mut digits = cell.replace(',', ".");
    digits.retain(|c| c.is_ascii_digit() || c == '.');
    if unit == "mhz" && digits.find('.') == Some(1) {
        digits.remove(1);
    }
    digits.parse().ok()
}

/// Facts about all tables, which help to classify an ambiguous one.
struct RowKindEvidence {
    /// See [`Table::certainly_lists_hosts`].
    has_certain_host_table: bool,
    /// Includes a table that has only an ambiguous header, such as “Server”.
    has_host_table: bool,
    has_vm_table: bool,
    /// The lowercase names of the hosts on which VMs run.
    referenced_hosts: Interner<String>,
}

fn has_row_kind(kind: RowKind) -> impl Fn(&Table<'_>) -> bool {
    move |table| table.recognized() == Recognized::As(kind)
}

/// Skips tables of planned or retired hosts or VMs if there is also a table of current ones. A VM
/// table that has power states is always kept, and so is one of planned VMs that have their hosts.
fn skip_planned_tables(tables: &mut Vec<Table<'_>>, problems: &mut Problems) {
    for kind in [RowKind::Hosts, RowKind::Vms] {
        let is_of_kind = has_row_kind(kind);
        if tables.iter().any(|table| is_of_kind(table) && !table.is_planned) {
            let planned = tables.extract_if(.., |table| {
                let is_retired = [&table.caption, &table.source.sheet.name]
                    .into_iter()
                    .any(|name| is_retired(name));
                let has_runtime_state = table.header.has_power_state()
                    || !is_retired && !table.hosts_of_vms().is_empty();
                table.is_planned
                    && is_of_kind(table)
                    && !(kind == RowKind::Vms && has_runtime_state)
            });
            planned.for_each(|table| problems.push(table.planned_table_warning(kind)));
            let kept = tables.iter().filter(|table| table.is_planned && is_of_kind(table));
            kept.for_each(|table| problems.push(table.counted_table_warning()));
        }
    }
}

/// Skips tables of devices if there is a real host table. A table of switches resembles a host
/// table, because it has columns for memory and for the connected host. One that does not name such
/// equipment may list VMs, so it stays as an unrecognized table.
fn skip_device_tables(tables: &mut Vec<Table<'_>>, problems: &mut Problems) {
    let is_host_table = has_row_kind(RowKind::Hosts);
    let lists_devices =
        |table: &Table<'_>| !table.has_vendor_format() && table.header.lists_host_components();
    if tables.iter().any(|table| is_host_table(table) && !lists_devices(table)) {
        tables.retain_mut(|table| {
            if !(is_host_table(table) && lists_devices(table)) {
                return true;
            }
            match table.header.find_phrase(HOST_NAMES).filter(|_| !table.is_unrelated()) {
                Some(index) => table.header = table.header.ignoring_column(index),
                None => problems.push(table.skipped_warning()),
            }
            table.is_unrecognized()
        });
    }
}

impl Table<'_> {
    /// The warning for a skipped table of planned or retired hosts or VMs.
    fn planned_table_warning(&self, kind: RowKind) -> Problem {
        let noun = match kind {
            RowKind::Hosts => "hosts",
            _ => "VMs",
        };
        Problem::warning(
            code::UNREAD_LIST,
            Place::Row(self.line),
            format!(
                "{}The table at row {} lists planned or retired {noun} and is left out ({}).",
                self.message_prefix(),
                self.line,
                counted(self.rows.len() as u64, "row", "rows")
            ),
            "To include it, import it separately or rename it.",
        )
    }

    fn counted_table_warning(&self) -> Problem {
        Problem::warning(
            code::UNREAD_LIST,
            Place::Row(self.line),
            format!(
                "{}The table at row {} may list planned or retired VMs. They count, because they \
                 have hosts or power states ({}).",
                self.message_prefix(),
                self.line,
                counted(self.rows.len() as u64, "row", "rows")
            ),
            "To leave them out, delete the table.",
        )
    }

    /// Finds a column of names under a header for a count, and returns its meaning. Examples are “Hosts”
    /// and “Nombre de VM”, which means “VM count” in French but “VM name” in Spanish.
    fn count_column_with_names(&self) -> Option<(usize, &'static str)> {
        let lacks_names = self.header.recognize() == Recognized::No && self.header.has_memory();
        let is_name_or_count = |header: &ColumnHeader| {
            (lacks_names || header.key.starts_with("nombrede")) && header.matches("vm count")
        };
        let contains_names = |index: &usize| {
            let cells = self.rows.iter().map(|row| row.cell(*index).trim());
            let mut cells = cells.filter(|cell| !cell.is_empty()).peekable();
            cells.peek().is_some()
                && !cells.any(|cell| is_amount(cell) || lacks_names && starts_with_digit(cell))
        };
        let vms = self.header.indexes_where(is_name_or_count).into_iter().find(contains_names);
        let hosts = self
            .header
            .find_phrase("host count")
            .filter(|index| lacks_names && contains_names(index));
        [vms.zip(Some("vm")), hosts.zip(Some("host"))].into_iter().flatten().min()
    }

    /// Whether a table with vCPUs and no VM names lists a host more than once.
    fn repeats_hosts_of_unnamed_vms(&self) -> bool {
        let Some(index) = self.header.host_of_unnamed_vms() else {
            return false;
        };
        let cells = self.rows.iter().map(|row| row.cell(index).trim());
        let mut seen = Interner::default();
        cells.filter(|cell| !cell.is_empty()).any(|cell| !seen.insert(cell))
    }

    /// The lowercase names of the hosts on which this table's VMs run.
    pub(crate) fn hosts_of_vms(&self) -> Interner<String> {
        self.values(RowKind::Vms, Column::CurrentHost)
    }

    /// The lowercase cells with this meaning, if the rows are of this kind.
    pub(super) fn values(&self, kind: RowKind, meaning: Column) -> Interner<String> {
        let formats = formats::matching_formats(&self.header);
        let columns = match formats.iter().find(|format| format.rows == kind) {
            Some(format) => self.header.map_by_keys(format.rows, format.reads).0,
            None if formats.is_empty() && has_row_kind(kind)(self) => {
                self.header.map_by_words(kind).0
            }
            None => Vec::new(),
        };
        let indices = columns.into_iter().filter(|(column, _)| *column == meaning);
        let indices: Vec<usize> = indices.map(|(_, index)| index).collect();
        let cells = self.rows.iter().flat_map(|row| indices.iter().map(|&index| row.cell(index)));
        // Remove duplicates first, so that each name is converted only once.
        let cells = cells.collect::<Interner<_>>().into_iter();
        let names = cells.map(|cell| cell.trim().to_lowercase());
        names.filter(|name| !name.is_empty()).collect()
    }

    /// The lowercase name of each row.
    fn row_names(&self) -> impl Iterator<Item = String> + '_ {
        let index = self.header.find_phrase("name");
        let cells = self.rows.iter().filter_map(move |row| Some(row.cell(index?).trim()));
        cells.map(str::to_lowercase)
    }

    /// Whether there is stronger evidence that the rows are hosts than the ambiguous header
    /// “server”.
    pub(crate) fn certainly_lists_hosts(&self) -> bool {
        let formats = formats::matching_formats(&self.header);
        if formats.is_empty() {
            has_row_kind(RowKind::Hosts)(self) && !self.header.may_be_vms()
        } else {
            formats.iter().any(|format| format.rows == RowKind::Hosts)
        }
    }

    /// Resolves an ambiguous row kind with evidence from the other tables.
    ///
    /// Afterward, a `row_kind` of `None` means that the header alone decides.
    fn classify(mut self, evidence: &RowKindEvidence) -> Self {
        if self.has_vendor_format() {
            self.row_kind = None;
            return self;
        }
        // The rows are hosts if VMs in another table run on them.
        if self.recognized() == Recognized::Ambiguous
            && self.row_names().any(|name| evidence.referenced_hosts.contains(&name))
        {
            self.header = self.header.with_row_kind(RowKind::Hosts);
            self.row_kind = Some(RowKind::Hosts);
            return self;
        }
        // Use the first column as the name only if no other table has this row kind. Otherwise this
        // may be a summary by department, which has the same headers as a VM table.
        let is_only_table = |kind| match kind {
            RowKind::Vms => !evidence.has_vm_table,
            _ => !evidence.has_host_table,
        };
        if self.recognized() == Recognized::No
            && let Some((header, kind)) = self.header.with_first_column_as_name()
            && is_only_table(kind)
        {
            (self.header, self.row_kind) = (header, Some(kind));
            return self;
        }
        let is_ambiguous =
            self.header.recognize() == Recognized::Ambiguous || self.header.may_be_vms();
        if !is_ambiguous {
            // A clear header takes precedence over the caption.
            self.row_kind = None;
        } else if self.row_kind.is_none() && evidence.has_certain_host_table {
            // If another table lists the hosts, “servers” are VMs.
            self.row_kind = Some(RowKind::Vms);
        }
        if let Some(kind) = self.row_kind {
            self.header = self.header.with_row_kind(kind);
        }
        self
    }
}

impl Table<'_> {
    /// The lowercase names in a host table that has no other column for them.
    fn own_host_names(&self) -> Interner<String> {
        let (Some(index), Some(first)) = (self.header.find_phrase("host"), self.rows.first())
        else {
            return Interner::default();
        };
        let is_only_name = self.header.recognize() == Recognized::As(RowKind::Hosts)
            && first.cells().take(index).all(|cell| cell.trim().is_empty() || is_amount(cell))
            && self.header.ignoring_column(index).recognize() == Recognized::No;
        let rows = self.rows.iter().filter(|_| is_only_name);
        let names = Interner::from_iter(rows.map(|row| row.cell(index).trim().to_lowercase()));
        if names.len() == self.rows.len() { names } else { Interner::default() }
    }

    /// Finds a name column that repeats the host of each row with its domain, and so names no VM.
    fn full_names_of_hosts(&self) -> Option<usize> {
        let (host, name) = (self.header.find_phrase(HOST_NAMES)?, self.header.find_phrase("name")?);
        let repeats = |row: &Row<'_>| {
            row.cell(name).split_once('.').is_some_and(|(short, _)| short == row.cell(host))
        };
        (!self.has_vendor_format() && !self.rows.is_empty() && self.rows.iter().all(repeats))
            .then_some(name)
    }

    /// Finds a column “Hypervisor” beside another one that names each host. It has their software,
    /// unless its cells are numbered like hosts or another of the `tables` lists one.
    fn hypervisor_beside_names(&self, tables: &[Table<'_>]) -> Option<usize> {
        let is_hypervisor = |header: &ColumnHeader| {
            header.matches(HOST_NAMES) && header.has_part(platform::HYPERVISOR)
        };
        let index = *self.header.indexes_where(is_hypervisor).first()?;
        let others = self.header.ignoring_column(index);
        let names = others.find_phrase(HOST_NAMES)?;
        let values = |at| Interner::from_iter(self.rows.iter().map(move |row| row.cell(at).trim()));
        let is_listed = |cell: &str| {
            let others = tables.iter().filter(|other| !std::ptr::eq(*other, self));
            let mut rows = others.flat_map(|other| &other.rows);
            rows.any(|row| row.cells().take(2).any(|other| other.trim().eq_ignore_ascii_case(cell)))
        };
        let may_be_host = |cell: &&str| {
            let is_numbered = !cell.contains(' ') && cell.contains(|c: char| c.is_ascii_digit());
            cell.contains(char::is_alphabetic) && (is_numbered || is_listed(cell))
        };
        let lists_hosts = !self.has_vendor_format()
            && others.recognize() == Recognized::As(RowKind::Hosts)
            && values(names).len() == self.rows.len();
        (lists_hosts && !values(index).iter().all(may_be_host)).then_some(index)
    }

    /// Finds a host column that contains product names (“VMware ESXi 8.0.2”) or yes/no values
    /// instead of host names. One of `host_names`, such as “pve”, is not a product.
    fn product_column(&self, host_names: &Interner<String>) -> Option<usize> {
        let cells = |index: usize| self.rows.iter().map(move |row| row.cell(index).trim());
        let contains_products = |index: &usize| {
            let mut cells = cells(*index).filter(|cell| !cell.is_empty()).peekable();
            cells.peek().is_some()
                && cells.all(|cell| is_product(cell) || cell.len() > 1 && parse_bool(cell).is_ok())
        };
        // A hypervisor column with “VMware ESXi 8” in every row is a product column, unless another
        // header explicitly denotes VM names. “Server” does not count as such a header.
        let names_vms = |header| ColumnHeader::new(header).matches(VM_NAMES);
        let repeats_one_product = |index: &usize| {
            let header = self.header.columns().nth(*index);
            let is_hypervisor_column =
                header.is_some_and(|header| header.has_part(platform::HYPERVISOR));
            let first = cells(*index).next().unwrap_or_default();
            let without_digits = first.replace(|c: char| c.is_ascii_digit(), "");
            let may_list_hosts = self.rows.len() > 1 && !self.header.raw().any(names_vms);
            is_hypervisor_column
                && may_list_hosts
                && is_product(&without_digits)
                && cells(*index).all(|cell| cell == first)
        };
        let indices = self.header.indexes_where(|header| header.matches("host, host type"));
        let names_hosts = |index: usize| {
            cells(index).any(|cell| !cell.is_empty() && host_names.contains(&cell.to_lowercase()))
        };
        let mut indices = indices.into_iter().filter(|index| !names_hosts(*index));
        indices.find(|index| contains_products(index) || repeats_one_product(index))
    }
}

/// Splits a table whose rows contain a VM and its host's size into a VM table and a table of distinct
/// hosts.
fn split_off_hosts(table: Table<'_>) -> Vec<Table<'_>> {
    let is_generic_vm_table = !table.has_vendor_format() && has_row_kind(RowKind::Vms)(&table);
    if !is_generic_vm_table {
        return vec![table];
    }
    // `host_header` is empty for each column that does not describe the host.
    let Some((host_header, name_column)) = table.header.embedded_host_headers() else {
        return vec![table];
    };
    // vSphere's “Host CPU”, in MHz, is the VM's CPU usage and not the host's size.
    let is_cpu_usage = |cell: &str| cell.trim().to_lowercase().ends_with("hz");
    if table.rows.iter().any(|row| {
        row.slice(&(0..host_header.raw().count()))
            .cells()
            .zip(host_header.raw())
            .any(|(cell, header)| !header.is_empty() && is_cpu_usage(cell))
    }) {
        return vec![table];
    }
    let mut first_row_by_host: Lookup<String, Row<'_>> = Lookup::default();
    let mut host_rows = Vec::new();
    for row in &table.rows {
        let name = row.cell(name_column).trim().to_lowercase();
        let headers = host_header.raw().enumerate();
        let mut host_columns = headers.filter(|(_, header)| !header.is_empty());
        match first_row_by_host.get(&name) {
            _ if name.is_empty() => {}
            None => {
                first_row_by_host.insert(name, *row);
                host_rows.push(*row);
            }
            // Values that differ between the VMs of one host are usage, not host size.
            Some(first_row)
                if host_columns
                    .any(|(index, _)| first_row.cell(index).trim() != row.cell(index).trim()) =>
            {
                return vec![table];
            }
            Some(_) => {}
        }
    }
    let mut vms = table.with_rows(RowKind::Vms, table.header.clone(), table.rows.clone());
    vms.row_kind = table.row_kind;
    let host_headers = host_header.raw().filter(|header| !header.is_empty());
    vms.read_elsewhere.extend(host_headers.map(str::to_owned));
    vec![table.with_rows(RowKind::Hosts, host_header, host_rows), vms]
}
