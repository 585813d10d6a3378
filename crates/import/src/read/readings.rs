//! Applies the user's readings to the sheets, and then to their tables.

use crate::decode::sheet::{Row, Sheet};
use crate::formats;
use crate::headers::columns::HOST_NAMES;
use crate::headers::header_row::{HeaderRow, Recognized, RowKind};
use crate::headers::meaning::Meaning;
use crate::input::{Sources, normalize_layout};
use crate::inventory::Inventory;
use crate::layout::source::{Layout, Source};
use crate::layout::split::Table;
use crate::layout::transposed;
use crate::options::Options;
use crate::readings::{Subject, column_name};
use crate::transforms::physical;
use crate::values::has_no_amount;

/// The row kind that a reading gives to the table with this name.
pub(crate) fn chosen_kind(name: &str, options: &Options) -> Option<RowKind> {
    match options.reading(name)? {
        Meaning::Vms => Some(RowKind::Vms),
        Meaning::Hosts => Some(RowKind::Hosts),
        _ => None,
    }
}

impl Inventory {
    /// The sources with marks in the chosen headers, and with the chosen sheets no longer unread.
    /// Returns `None` if no reading changes them.
    pub(crate) fn mark_sources(&mut self, sources: &Sources, options: &Options) -> Option<Sources> {
        let mut marked: Option<Sources> = None;
        for (index, source) in sources.sheets.iter().enumerate().filter(|_| options.has_readings())
        {
            if let Some(sheet) = self.mark_sheet(source, options) {
                marked.get_or_insert_with(|| sources.clone()).sheets[index].sheet = sheet;
            }
        }
        marked
    }

    fn mark_sheet(&mut self, source: &Source, options: &Options) -> Option<Sheet> {
        let (old, width) = (&source.sheet, source.width_below(0));
        let is_chosen = old.row_count() > 1 && chosen_kind(&old.name, options).is_some();
        let may_turn = source.layout != Layout::Records && (is_chosen || !old.is_unread);
        let turned = may_turn.then(|| self.turn_chosen(source, options)).flatten();
        let old = turned.as_ref().unwrap_or(old);
        let has_marks = || old.rows().any(|row| !marks(&row, width, options).is_empty());
        if turned.is_none() && !(if old.is_unread { is_chosen } else { has_marks() }) {
            return None;
        }
        let mut sheet = Sheet::new(&old.name);
        for row in old.rows() {
            let mut cells = Vec::from_iter(row.cells().map(str::to_owned));
            for (index, meaning) in marks(&row, width, options) {
                cells.resize(cells.len().max(index + 1), String::new());
                let name = column_name(&cells[index], index);
                let subject = match meaning {
                    Meaning::Count => Subject::Count,
                    Meaning::Memory => Subject::Memory,
                    Meaning::Use => Subject::Rival,
                    Meaning::Reserve | Meaning::Usable => Subject::Reserve,
                    Meaning::PerHost | Meaning::PerSocket => Subject::Cores,
                    _ => Subject::Total,
                };
                self.questions.settle(&name, subject, meaning);
                cells[index] = meaning.mark(&name);
            }
            cells.iter().for_each(|cell| sheet.push(cell));
            sheet.end_row(row.line());
        }
        Some(if source.layout == Layout::Records {
            sheet
        } else {
            normalize_layout(sheet, source.layout)
        })
    }

    /// Transposes the tables that have a machine in each column, and a reading.
    fn turn_chosen(&mut self, source: &Source, options: &Options) -> Option<Sheet> {
        transposed::transpose_chosen(&source.sheet, source.layout, |header| {
            [source.sheet.name.clone(), column_name(header, 0)].iter().find_map(|name| {
                let kind = chosen_kind(name, options)?;
                self.questions.settle(name, Subject::Table, options.reading(name)?);
                Some(kind)
            })
        })
    }

    /// Gives the unrecognized tables their chosen kind, and removes those that are ignored.
    pub(crate) fn choose_tables(&mut self, tables: &mut Vec<Table<'_>>, options: &Options) {
        if !options.has_readings() {
            return;
        }
        let sources = Vec::from_iter(tables.iter().map(|table| table.source));
        tables.retain_mut(|table| {
            let is_alone =
                sources.iter().filter(|other| std::ptr::eq(**other, table.source)).count() == 1;
            table.has_vendor_format() || self.choose_table(table, is_alone, options)
        });
    }

    /// Applies the reading of a table's sheet or first header. Returns whether the table stays.
    /// A table that is alone in its sheet takes the chosen kind whatever its headers suggest.
    fn choose_table(&mut self, table: &mut Table<'_>, is_alone: bool, options: &Options) -> bool {
        let has_sizes = table.header.has_memory() || !table.size_columns().is_empty();
        let is_open = table.is_unrecognized() && has_sizes;
        let mut names = vec![table.source.sheet.name.clone()];
        names.extend(is_open.then(|| column_name(table.first_header(), 0)));
        for name in names {
            match (options.reading(&name), chosen_kind(&name, options)) {
                (Some(Meaning::Ignore), _) if is_open => {
                    self.questions.settle(&name, Subject::Table, Meaning::Ignore);
                    self.record_ignored_rows(table.source.location(), table.rows.len());
                    return false;
                }
                (Some(meaning), Some(kind)) => {
                    self.questions.settle(&name, Subject::Table, meaning);
                    if is_open || is_alone && table.recognized() != Recognized::As(kind) {
                        table.header = table.header.with_chosen_kind(kind);
                        (table.row_kind, table.is_kind_stated) = (Some(kind), true);
                    }
                    break;
                }
                _ => {}
            }
        }
        true
    }

    /// Reads a table as VMs although its headers suggest hosts, if its name column has that reading.
    /// The only table needs none if the hosts come from elsewhere.
    pub(crate) fn choose_vms(
        &mut self,
        tables: &mut [Table<'_>],
        sources: &Sources,
        options: &Options,
    ) {
        if !options.has_readings() && !options.has_other_hosts {
            return;
        }
        let only = only_table(tables, sources);
        for position in 0..tables.len() {
            let (table, is_only) = (&tables[position], only == Some(position));
            let are_hosts = table.recognized() == Recognized::As(RowKind::Hosts);
            let is_open = are_hosts && !table.header.clearly_lists_hosts()
                || is_only && table.is_unrecognized();
            if !is_open || table.is_kind_stated || table.has_vendor_format() {
                continue;
            }
            let name = name_for_kind(table);
            // Beside other tables, the name must not mean the one that has the hosts.
            let others = || tables.iter().filter(|other| !std::ptr::eq(*other, table));
            let has_host_table = || {
                others().any(Table::certainly_lists_hosts)
                    && others().all(|other| name_for_kind(other) != name)
            };
            let implied = (is_only && options.has_other_hosts).then_some(Meaning::Vms);
            match options.reading(&name).or(implied) {
                Some(Meaning::Hosts) if is_only && are_hosts => {
                    self.questions.settle(&name, Subject::Kind, Meaning::Hosts);
                }
                Some(Meaning::Vms) if is_only || has_host_table() => {
                    self.questions.settle(&name, Subject::Kind, Meaning::Vms);
                    let table = &mut tables[position];
                    table.header = if are_hosts && table.header.find_phrase("name").is_none() {
                        table.header.with_row_kind(RowKind::Vms)
                    } else {
                        table.header.with_chosen_kind(RowKind::Vms)
                    };
                    (table.row_kind, table.is_kind_stated) = (Some(RowKind::Vms), true);
                }
                _ => {}
            }
        }
    }

    /// Offers to read the only table as VMs, if nothing but a guess makes it one of hosts.
    pub(crate) fn offer_vms(&mut self, tables: &[Table<'_>], sources: &Sources) {
        if let Some(table) = only_table(tables, sources).and_then(|position| tables.get(position))
            && table.choice.kind == Some(RowKind::Hosts)
            && !table.is_kind_stated
            && table.header.may_list_either()
        {
            self.questions.offer(&name_for_kind(table), Subject::Kind);
        }
    }
}

/// The header of a table's names, or else its first one.
fn name_for_kind(table: &Table<'_>) -> String {
    let index = table.header.find_phrase(HOST_NAMES).or_else(|| table.header.find_phrase("name"));
    index.map_or_else(|| table.reading_name(false), |index| table.place(index).name)
}

/// The position of the only table with memory, if the input has no export and no physical servers.
fn only_table(tables: &[Table<'_>], sources: &Sources) -> Option<usize> {
    let mut sized = tables.iter().enumerate().filter(|(_, table)| table.header.has_memory());
    let (position, _) = sized.next()?;
    let is_typed = sources.collected.is_empty()
        && sources.ganeti.is_none()
        && !tables.iter().any(Table::has_vendor_format);
    (sized.next().is_none() && is_typed && physical::usage_headers(tables).is_empty())
        .then_some(position)
}

/// The index and the meaning of each chosen column, if the row is the header of a generic table.
fn marks(row: &Row<'_>, width: usize, options: &Options) -> Vec<(usize, Meaning)> {
    let mut marks = Vec::new();
    if !has_no_amount(row) || row.cells().filter(|cell| !cell.trim().is_empty()).count() < 2 {
        return marks;
    }
    for index in 0..row.cells().count().max(width) {
        let meaning = options.reading(&column_name(row.cell(index), index));
        marks.extend(meaning.filter(|meaning| meaning.is_mark()).map(|meaning| (index, meaning)));
    }
    if !marks.is_empty() && !formats::matching_formats(&HeaderRow::new(row)).is_empty() {
        marks.clear();
    }
    marks
}
