//! Splits a sheet into tables and orphan rows.
//!
//! A recognized header starts a table. A blank row followed by a row without numbers ends it, because
//! that row is another header or a note. Rows above a header, repeated headers and notes are orphan
//! rows, which are left out and reported.

use std::ops::Range;

use crate::base::problem::{Place, Problem, Severity};
use crate::base::words::counted;
use crate::cells::list::Body;
use crate::cells::values::has_no_amount;
use crate::decode::csv;
use crate::decode::sheet::Row;
use crate::decode::source::{Layout, Source};
use crate::headers::columns::listed;
use crate::headers::header::{Header, Recognised, RowKind};
use crate::headers::titles::{Title, is_unit};
use crate::layout::captions;
use crate::layout::orphan_rows::{OrphanRow, warn_about_orphan_rows};
use crate::layout::side_by_side;
use crate::problems::Problems;
use crate::units::shown;
use crate::vendors;
use crate::vendors::{Format, is_known};
use headroom_document::code;

/// A list with its header and the rows below it.
pub(crate) struct Table<'a> {
    pub(crate) source: &'a Source,
    pub(crate) header: Header,
    pub(crate) rows: Vec<Row<'a>>,
    /// The number of the header's row.
    pub(crate) line: usize,
    /// Whether another list of the sheet is above it.
    pub(crate) is_further: bool,
    /// What the rows are, where a column says it.
    pub(crate) rows_are: Option<RowKind>,
    /// The cluster that a line above names; empty: none.
    pub(crate) cluster: String,
    /// The line above it; empty: none.
    pub(crate) caption: String,
    /// Lines between its rows, such as the name of a department, and where they are.
    pub(crate) within: Vec<(usize, String)>,
    /// The host that the line above says the VMs run on; empty: none.
    pub(crate) host: String,
    /// Whether what it lists is not there yet, or no longer.
    pub(crate) is_planned: bool,
    /// Headers of columns that another table of the same rows reads, or that distinguish the tables.
    pub(crate) read_elsewhere: Vec<String>,
}

/// Returns the tables of a sheet and reports its orphan rows.
pub(crate) fn tables<'a>(source: &'a Source, problems: &mut Problems) -> Vec<Table<'a>> {
    let mut orphan_rows: Vec<OrphanRow> = Vec::new();
    let columns = match source.layout {
        Layout::Records => vec![side_by_side::ALL],
        _ => side_by_side::columns(&source.sheet),
    };
    let mut lists = Vec::new();
    for columns in columns {
        let tables = tables_in(source, &columns, &mut orphan_rows);
        let (found, remarks): (Vec<_>, Vec<_>) =
            tables.into_iter().partition(|table| !table.is_remark());
        refuse_other_separator(source, &remarks, problems);
        orphan_rows.extend(remarks.iter().flat_map(Table::orphan_rows));
        lists.extend(found);
    }
    warn_about_orphan_rows(source, orphan_rows, problems);
    let further = lists.iter_mut().skip(1);
    further.for_each(|table| table.is_further = true);
    lists
}

/// Splits a range of a sheet's columns vertically into tables and notes.
fn tables_in<'a>(
    source: &'a Source,
    columns: &Range<usize>,
    orphan_rows: &mut Vec<OrphanRow>,
) -> Vec<Table<'a>> {
    let mut tables: Vec<Table> = Vec::new();
    let (mut after_blank, mut before) = (true, 0);
    let (mut cluster, mut caption) = (String::new(), String::new());
    let (mut kind, mut host) = (captions::kind_of(&source.sheet.name), String::new());
    let mut is_planned = captions::is_planned(&source.sheet.name);
    for row in source.sheet.rows().map(|row| row.part(columns)) {
        if row.is_blank() || row.is_line() {
            after_blank = true;
            continue;
        }
        // Of a workbook only rows with something in them are kept.
        let is_gap = source.layout == Layout::Workbook && row.line() > before + 1;
        let is_apart = after_blank || is_gap;
        (after_blank, before) = (false, row.line());
        match (Role::of(&row, is_apart, tables.last()), tables.last_mut()) {
            (Role::Entry, Some(last)) if !is_apart && last.has_titles_in(&row) => {
                last.header = last.header.with_row_below(&row);
            }
            (Role::Entry, Some(last)) if last.may_be_within() && !has_no_amount(&row) => {
                // A line between the rows of one list, such as the name of a department.
                match tables
                    .iter_mut()
                    .rev()
                    .find(|table| table.has_rows_like(&row))
                {
                    Some(list) => list.rows.push(row),
                    None => tables
                        .last_mut()
                        .into_iter()
                        .for_each(|last| last.rows.push(row)),
                }
            }
            (Role::Entry, Some(last)) => last.rows.push(row),
            (Role::TitlesAgain, Some(_)) => orphan_rows.push(OrphanRow {
                line: row.line(),
                says: "the titles again".to_owned(),
            }),
            (Role::Titles(header), _) => {
                cluster = captions::cluster(&header).unwrap_or(cluster);
                let below = kind.take();
                kind = captions::kind(&header);
                let runs_on = std::mem::replace(&mut host, captions::host(&header));
                let line = captions::only(&header);
                is_planned = line.map_or(is_planned, captions::is_planned);
                let above = std::mem::replace(&mut caption, line.unwrap_or_default().to_owned());
                tables.push(Table {
                    source,
                    header,
                    rows: Vec::new(),
                    line: row.line(),
                    is_further: false,
                    rows_are: below,
                    cluster: cluster.clone(),
                    caption: above,
                    within: Vec::new(),
                    host: runs_on,
                    is_planned,
                    read_elsewhere: Vec::new(),
                });
            }
            (_, None) => {}
        }
    }
    for table in &mut tables {
        orphan_rows.extend(table.without_asides());
    }
    tables
}

/// What a row is to the list above it.
enum Role {
    Entry,
    Titles(Header),
    /// A long list repeats its titles on each page.
    TitlesAgain,
}

impl Role {
    fn of(row: &Row<'_>, is_apart: bool, above: Option<&Table<'_>>) -> Role {
        let Some(above) = above else {
            return Role::Titles(Header::new(row));
        };
        if above.source.layout == Layout::Records || !has_no_amount(row) {
            return Role::Entry;
        }
        let may_begin = is_apart || above.is_caption();
        // Rows about devices have no numbers, and parsing each as a header is slow.
        let is_value = |cell: &str| {
            matches!(cell, "True" | "False" | "true" | "false") || cell.ends_with(".vmdk")
        };
        if !may_begin && row.cells().any(is_value) {
            return Role::Entry;
        }
        let header = Header::new(row);
        match () {
            () if header.fingerprint() == above.header.fingerprint() => Role::TitlesAgain,
            () if is_unmistakable(&header) => Role::Titles(header),
            () if may_begin && is_known(&header) => Role::Titles(header),
            () if may_begin && above.rows_have_amounts() => Role::Titles(header),
            () => Role::Entry,
        }
    }
}

/// Whether a row is a header wherever it stands: one word, such as a VM's name, is not enough.
fn is_unmistakable(header: &Header) -> bool {
    let is_list = matches!(header.recognised(), Recognised::As(_)) && header.has_memory();
    is_list || !vendors::recognised(header).is_empty()
}

impl<'a> Table<'a> {
    /// Takes out lines between the rows, such as the name of a department: a single cell, and below it a row
    /// with amounts.
    fn without_asides(&mut self) -> Vec<OrphanRow> {
        if self.header.title_count() < 3 || !self.header.has_memory() || !self.rows_have_amounts() {
            return Vec::new();
        }
        let text = |row: &Row<'a>| {
            let mut cells = row.cells().map(str::trim).filter(|cell| !cell.is_empty());
            cells.next().filter(|_| cells.next().is_none())
        };
        let next = self.rows.iter().skip(1).map(|row| !has_no_amount(row));
        let next: Vec<bool> = next.chain([false]).collect();
        let (mut orphan_rows, mut rows) = (Vec::new(), Vec::new());
        for (row, is_followed) in std::mem::take(&mut self.rows).into_iter().zip(next) {
            match text(&row).filter(|_| is_followed && has_no_amount(&row)) {
                Some(says) => {
                    self.within.push((row.line(), says.to_owned()));
                    orphan_rows.push(OrphanRow {
                        line: row.line(),
                        says: shown(says),
                    });
                }
                None => rows.push(row),
            }
        }
        self.rows = rows;
        orphan_rows
    }

    /// Whether the row below the titles goes on with them: it has no name and no number.
    fn has_titles_in(&self, row: &Row<'_>) -> bool {
        let first = self.header.raw().position(|title| !title.is_empty());
        let filled = row.cells().filter(|cell| !cell.trim().is_empty()).count();
        self.rows.is_empty()
            && self.source.layout != Layout::Records
            && self.header.title_count() > 2
            && (filled > 1 || row.cells().any(is_unit))
            && has_no_amount(row)
            && first.is_some_and(|first| row.cell(first).trim().is_empty())
            // A workbook keeps only the columns of a format that are read, so its first may be empty.
            && (row.cells().any(is_unit) || vendors::recognised(&self.header).is_empty())
    }

    /// Whether this may be a line between the rows of one list.
    fn may_be_within(&self) -> bool {
        self.is_caption() && !captions::is_aside(&self.header)
    }

    /// Whether a row has as many cells as the rows of this list.
    fn has_rows_like(&self, row: &Row<'_>) -> bool {
        let filled = |row: &Row<'_>| row.cells().filter(|cell| !cell.trim().is_empty()).count();
        let number = filled(row);
        number > 1
            && self
                .rows
                .last()
                .is_some_and(|last| filled(last).abs_diff(number) <= 1)
    }

    /// A line above a list, such as its name.
    fn is_caption(&self) -> bool {
        self.rows.is_empty() && self.header.title_count() < 2 && !is_known(&self.header)
    }

    /// What the rows are: what a column says of them, or the titles.
    pub(crate) fn recognised(&self) -> Recognised {
        match (self.rows_are, self.header.recognised()) {
            (Some(kind), Recognised::As(_) | Recognised::Ambiguous) => Recognised::As(kind),
            (_, recognised) => recognised,
        }
    }

    /// Whether the table is no list at all.
    fn is_remark(&self) -> bool {
        let has_columns = self.header.title_count() > 1 && !self.rows.is_empty();
        !has_columns && !is_known(&self.header)
    }

    /// The error for an unrecognized table that may contain the VMs.
    pub(crate) fn may_be_vms(&self) -> Option<Problem> {
        let has_amounts = self.rows.iter().any(|row| !has_no_amount(row));
        let left_out = self.left_out();
        has_amounts.then(|| Problem {
            severity: Severity::Error,
            cause: format!("No VMs were found. {}", left_out.cause),
            ..left_out
        })
    }

    /// Whether its rows have vCPUs and memory, each for itself: appliances, desktops, whatever they are called.
    pub(crate) fn may_hold_more_vms(&self) -> bool {
        self.header.has_memory() && self.header.lists_single_vms()
    }

    /// Rules and facts may be words only.
    fn rows_have_amounts(&self) -> bool {
        let formats = vendors::recognised(&self.header);
        formats.iter().all(|format| {
            matches!(
                format.rows,
                RowKind::Hosts | RowKind::Vms | RowKind::Clusters | RowKind::Sizes
            )
        })
    }

    fn orphan_rows(&self) -> impl Iterator<Item = OrphanRow> {
        let first = self.header.raw().find(|title| !title.is_empty());
        let head = OrphanRow {
            line: self.line,
            says: shown(first.unwrap_or_default()),
        };
        let rows = self.rows.iter().map(|row| {
            let mut cells = row.cells().map(str::trim);
            let first = cells.find(|cell| !cell.is_empty());
            OrphanRow {
                line: row.line(),
                says: shown(first.unwrap_or_default()),
            }
        });
        std::iter::once(head).chain(rows)
    }

    /// `a,1,5,2` below three titles: a decimal comma, perhaps, and all that follows is shifted.
    pub(crate) fn warn_about_longer_rows(&self, problems: &mut Problems) {
        let titles = self.header.raw().count();
        let is_longer =
            |row: &&Row<'_>| row.cells().skip(titles).any(|cell| !cell.trim().is_empty());
        let mut longer = self.rows.iter().filter(is_longer);
        let Some(first) = longer.next() else {
            return;
        };
        let rows = counted(1 + longer.count() as u64, "row has", "rows have");
        problems.warn(
            code::LONGER_ROWS,
            Place::Row(first.line()),
            format!(
                "{rows} more cells than the header, first in row {}. Values may be in the \
                 wrong columns.",
                first.line()
            ),
            "Quote cells that contain the separator, such as 1,5, and import again.",
        );
    }

    /// The same list with other rows, of which it is known what they are.
    pub(crate) fn part(&self, kind: RowKind, header: Header, rows: Vec<Row<'a>>) -> Table<'a> {
        Table {
            source: self.source,
            header,
            rows,
            line: self.line,
            is_further: self.is_further,
            rows_are: Some(kind),
            cluster: self.cluster.clone(),
            caption: self.caption.clone(),
            within: self.within.clone(),
            host: self.host.clone(),
            is_planned: self.is_planned,
            read_elsewhere: self.read_elsewhere.clone(),
        }
    }

    /// Whether another table reads this column, or it is empty.
    pub(crate) fn is_read_elsewhere(&self, title: &str) -> bool {
        let is_it = |read: &String| read == title;
        let places = self.header.places_where(|one| one.raw == title);
        let is_empty = |place: &usize| {
            self.rows
                .iter()
                .all(|row| row.cell(*place).trim().is_empty())
        };
        self.read_elsewhere.iter().any(is_it) || places.iter().all(is_empty)
    }

    pub(crate) fn body(&self, rows: Vec<Row<'a>>) -> Body<'a> {
        Body {
            sheet: &self.source.sheet.name,
            rows,
            separator: self.source.separator,
            decimal: self.source.decimal,
        }
    }

    /// The places of columns with such titles that are not read.
    pub(crate) fn unread_places(&self, is: impl Fn(&Title) -> bool) -> Vec<usize> {
        let mut places = self.header.places_where(is);
        if places.is_empty() {
            return places;
        }
        let formats = vendors::recognised(&self.header);
        let mut read: Vec<usize> = Vec::new();
        for format in &formats {
            let (found, _) = self.header.keyed(format.rows, format.reads);
            read.extend(found.into_iter().map(|(_, place)| place));
        }
        if let (true, Recognised::As(kind)) = (formats.is_empty(), self.recognised()) {
            let (found, _) = self.header.columns(kind);
            read.extend(found.into_iter().map(|(_, place)| place));
        }
        places.retain(|place| !read.contains(place));
        places
    }

    /// File and sheet, at the start of a sentence.
    pub(crate) fn name(&self) -> String {
        match self.source.place().as_str() {
            "" => String::new(),
            place => format!("{place}: "),
        }
    }

    /// The warning that this table was left out beside others, with its titles.
    pub(crate) fn left_out(&self) -> Problem {
        const SHOWN: usize = 6;
        let titles = self.header.raw().filter(|title| !title.is_empty());
        let titles: Vec<String> = titles.take(SHOWN).map(shown).collect();
        let sheet = self.name();
        Problem::warning(
            code::UNREAD_LIST,
            Place::Row(self.line),
            format!(
                "{sheet}The table at row {} (headers {}) lists neither hosts nor VMs with their \
                 memory, and is left out ({}).",
                self.line,
                titles.join(", "),
                counted(self.rows.len() as u64, "row", "rows")
            ),
            "If the plan needs this table, map its columns in the preview or rename them.",
        )
    }
}

/// A row of titles and one of figures in one cell each, which are a list once they are separated by
/// another character than the list above: hosts or VMs that cannot be read.
fn refuse_other_separator(source: &Source, remarks: &[Table<'_>], problems: &mut Problems) {
    let heads = remarks.iter().map(|table| {
        let title = table.header.raw().next().unwrap_or_default();
        (table.line, title)
    });
    let heads: Vec<(usize, &str)> = heads.collect();
    let others = [',', ';', '\t'].into_iter();
    let others: Vec<char> = others.filter(|&one| one != source.separator).collect();
    let pairs = heads.iter().zip(heads.iter().skip(1));
    let mut followed = pairs.filter(|((line, _), (next, _))| line + 1 == *next);
    let found = followed.find(|((_, titles), (_, cells))| {
        let mut others = others.iter();
        others.any(|&separator| is_list_by(separator, titles, cells))
    });
    if let Some(((line, _), _)) = found {
        problems.refuse(Problem::error(
            code::NO_ROWS,
            Place::Row(*line),
            format!(
                "The table that begins in row {line} cannot be read, because it uses a \
                 different separator than the table above."
            ),
            "Save both tables with the same separator, or as two files.",
        ));
    }
}

/// Whether a row is a list's titles, and the next one has figures, with this separator.
fn is_list_by(separator: char, titles: &str, cells: &str) -> bool {
    let row = |text: &str| csv::read_reporting(text, separator, &mut |_| {}).ok();
    let (Some((titles, _)), Some((cells, _))) = (row(titles), row(cells)) else {
        return false;
    };
    let header = titles.rows().next().map(|row| Header::new(&row));
    header.is_some_and(|header| is_unmistakable(&header))
        && cells.rows().any(|row| !has_no_amount(&row))
}

pub(crate) fn rows_of<'a>(table: &Table<'a>, format: &Format) -> Vec<Row<'a>> {
    let rows = table.rows.iter().copied();
    let place = format
        .only()
        .map(|(key, kinds)| (table.header.place(key), kinds));
    let Some((Some(place), kinds)) = place else {
        return rows.collect();
    };
    rows.filter(|row| listed(kinds).any(|kind| kind == row.cell(place).trim()))
        .collect()
}
