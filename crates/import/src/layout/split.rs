//! Splits a sheet into tables and orphan rows.
//!
//! A recognized header starts a table. A blank row followed by a row without numbers ends it, because
//! that row is another header or a note. Rows above a header, repeated headers and notes are orphan
//! rows, which are left out and reported.
//!
//! Tables that are side by side are first separated into column ranges. Each range is then cut into
//! blocks from top to bottom. Last, the blocks that are only text become orphan rows.
//!
//! A *caption* is a single cell above a table, and a *subheading* is one between its rows. An
//! *amount* is a number with an optional unit. A sheet with `Layout::Records` is never split.

use std::ops::Range;

use headroom_model::base::code;
use headroom_model::base::problem::{Place, Problem, Severity};
use headroom_model::base::words::counted;
use headroom_model::units::excerpt;

use crate::decode::csv;
use crate::decode::sheet::Row;
use crate::formats::{self, Format, is_known};
use crate::headers::column_header::{ColumnHeader, is_unit};
use crate::headers::columns::split_commas;
use crate::headers::header_row::{HeaderRow, Recognized, RowKind};
use crate::headers::hints;
use crate::layout::orphan_rows::{OrphanRow, warn_about_orphan_rows};
use crate::layout::source::{Layout, Source};
use crate::layout::{captions, side_by_side, size_tables};
use crate::problems::Problems;
use crate::values::{has_no_amount, is_amount};

/// A header and the rows below it. During splitting, a caption or note is also a `Table`, with its
/// text as the header.
pub(crate) struct Table<'a> {
    pub(crate) source: &'a Source,
    pub(crate) header: HeaderRow,
    pub(crate) rows: Vec<Row<'a>>,
    /// The number of the header's row.
    pub(crate) line: usize,
    /// Whether another table precedes this one in the sheet.
    pub(crate) follows_table: bool,
    /// The row kind, if a caption, a type column or the other tables determine it.
    pub(crate) row_kind: Option<RowKind>,
    /// The cluster named in a caption above the table, or empty.
    pub(crate) cluster: String,
    /// The line above the table, or empty.
    pub(crate) caption: String,
    /// The line number and text of each subheading between the rows, such as a department name.
    pub(crate) subheadings: Vec<(usize, String)>,
    /// The host on which the VMs run according to the caption, or empty.
    pub(crate) host: String,
    /// Whether the caption or sheet name marks the rows as planned or retired.
    pub(crate) is_planned: bool,
    /// Headers of columns that another table of the same rows reads, or that distinguish the tables.
    pub(crate) read_elsewhere: Vec<String>,
    /// Whether a reading or a type column has set `row_kind`.
    pub(crate) is_kind_stated: bool,
    pub(crate) choice: TableChoice,
}

/// The place of a generic table in the preview's form.
#[derive(Default)]
pub(crate) struct TableChoice {
    /// The table's part of the field names.
    pub(crate) id: String,
    /// The chosen or else the detected kind. `None` skips the table.
    pub(crate) kind: Option<RowKind>,
    /// Whether a kind was detected.
    pub(crate) is_detected: bool,
    /// The ID in a stored form with all columns, if that describes this table.
    pub(crate) whole_form: Option<String>,
}

/// Returns the tables of a sheet and reports its orphan rows.
pub(crate) fn find_tables<'a>(source: &'a Source, problems: &mut Problems) -> Vec<Table<'a>> {
    let mut orphan_rows: Vec<OrphanRow> = Vec::new();
    let column_ranges = match source.layout {
        Layout::Records => vec![side_by_side::ALL_COLUMNS],
        _ => side_by_side::column_ranges(&source.sheet),
    };
    let mut all_tables = Vec::new();
    for columns in column_ranges {
        let blocks = tables_in(source, &columns, &mut orphan_rows);
        let (tables, notes): (Vec<_>, Vec<_>) =
            blocks.into_iter().partition(|table| !table.is_note());
        refuse_other_separator(source, &notes, problems);
        orphan_rows.extend(notes.iter().flat_map(Table::orphan_rows));
        all_tables.extend(tables);
    }
    warn_about_orphan_rows(source, orphan_rows, problems);
    let later_tables = all_tables.iter_mut().skip(1);
    later_tables.for_each(|table| table.follows_table = true);
    all_tables
}

/// Splits a range of a sheet's columns vertically into tables and notes.
fn tables_in<'a>(
    source: &'a Source,
    columns: &Range<usize>,
    orphan_rows: &mut Vec<OrphanRow>,
) -> Vec<Table<'a>> {
    let mut tables: Vec<Table> = Vec::new();
    let (mut after_blank, mut previous_line) = (true, 0);
    let mut context = CaptionContext::new(&source.sheet.name);
    for row in source.sheet.rows().map(|row| row.slice(columns)) {
        if row.is_blank() || row.is_horizontal_rule() {
            after_blank = true;
            continue;
        }
        // Workbooks omit empty rows, so these appear as gaps in the line numbers.
        let skips_lines = source.layout == Layout::Workbook && row.line() > previous_line + 1;
        let is_after_gap = after_blank || skips_lines;
        (after_blank, previous_line) = (false, row.line());
        match (RowRole::classify(&row, is_after_gap, tables.last()), tables.last_mut()) {
            (RowRole::Data, Some(last)) if !is_after_gap && last.header_continues_in(&row) => {
                last.header = last.header.with_row_below(&row);
            }
            (RowRole::Data, Some(last)) if last.may_be_subheading() && !has_no_amount(&row) => {
                // The previous line may be a subheading, such as a department name. If so, this row
                // continues an earlier table.
                let continued = tables.iter_mut().rfind(|table| table.has_rows_like(&row));
                if let Some(table) = continued {
                    table.rows.push(row);
                } else if let Some(last) = tables.last_mut() {
                    last.rows.push(row);
                }
            }
            (RowRole::Data, Some(last)) => last.rows.push(row),
            (RowRole::RepeatedHeader, Some(_)) => orphan_rows
                .push(OrphanRow { line: row.line(), excerpt: "the titles again".to_owned() }),
            (RowRole::Header(header), _) => {
                tables.push(context.start_table(source, header, row.line()))
            }
            // Does not occur, because the first row is always classified as a header.
            (_, None) => {}
        }
    }
    for table in &mut tables {
        orphan_rows.extend(table.extract_subheadings());
    }
    tables
}

/// Values from the sheet name or the latest caption, for the fields of the next [`Table`].
#[derive(Default)]
struct CaptionContext {
    row_kind: Option<RowKind>,
    cluster: String,
    caption: String,
    host: String,
    is_planned: bool,
}

impl CaptionContext {
    fn new(sheet_name: &str) -> CaptionContext {
        CaptionContext {
            row_kind: captions::parse_row_kind(sheet_name),
            is_planned: captions::is_planned_or_retired(sheet_name),
            ..CaptionContext::default()
        }
    }

    /// Starts a table in this context. Its header may itself be the caption of the next table.
    fn start_table<'a>(&mut self, source: &'a Source, header: HeaderRow, line: usize) -> Table<'a> {
        // A paragraph leaves the heading above it in effect.
        if source.layout == Layout::Page && captions::is_sentence(&header) {
            return CaptionContext::default().table(source, header, line);
        }
        self.table(source, header, line)
    }

    fn table<'a>(&mut self, source: &'a Source, header: HeaderRow, line: usize) -> Table<'a> {
        if let Some(cluster) = captions::cluster(&header) {
            self.cluster = cluster;
        }
        let caption = captions::single_cell(&header);
        self.is_planned = caption.map_or(self.is_planned, captions::is_planned_or_retired);
        Table {
            // Each `replace` gives this table the value from the previous block, and stores the
            // value from this header for the next. `cluster` and `is_planned` instead persist until
            // a caption changes them.
            row_kind: std::mem::replace(&mut self.row_kind, captions::row_kind(&header)),
            cluster: self.cluster.clone(),
            caption: std::mem::replace(&mut self.caption, caption.unwrap_or_default().to_owned()),
            host: std::mem::replace(&mut self.host, captions::host(&header)),
            is_planned: self.is_planned,
            source,
            header,
            line,
            rows: Vec::new(),
            follows_table: false,
            subheadings: Vec::new(),
            read_elsewhere: Vec::new(),
            is_kind_stated: false,
            choice: TableChoice::default(),
        }
    }
}

/// How a row relates to the table above it.
enum RowRole {
    Data,
    /// The start of a new table, caption or note.
    Header(HeaderRow),
    /// A long table may repeat its header on each page.
    RepeatedHeader,
}

impl RowRole {
    fn classify(row: &Row<'_>, is_after_gap: bool, table_above: Option<&Table<'_>>) -> RowRole {
        let Some(table_above) = table_above else {
            return RowRole::Header(HeaderRow::new(row));
        };
        if table_above.source.layout == Layout::Records || !has_no_amount(row) {
            return RowRole::Data;
        }
        // From here on, the row has only text.
        let may_start_table = is_after_gap || table_above.is_caption();
        // Rows about devices have no numbers, and parsing each as a header is slow.
        let is_value = |cell: &str| {
            matches!(cell, "True" | "False" | "true" | "false") || cell.ends_with(".vmdk")
        };
        if !may_start_table && row.cells().any(is_value) {
            return RowRole::Data;
        }
        let header = HeaderRow::new(row);
        if header.fingerprint() == table_above.header.fingerprint() {
            return RowRole::RepeatedHeader;
        }
        // In an export without numbers, names such as “Core” and “Memory” make a row look like a header.
        if !may_start_table
            && (!table_above.rows_have_amounts() || table_above.has_only_text_so_far())
            && row.cells().count() == table_above.header.raw().count()
            && formats::matching_formats(&header).is_empty()
        {
            return RowRole::Data;
        }
        // After a gap or a caption, weaker evidence is enough. Even unknown text, such as “Updated in
        // May”, cannot be data of a table whose rows have numbers.
        let may_be_units = table_above.rows.is_empty() && table_above.header.has_memory();
        let starts_table = is_certain_header(&header)
            || !may_be_units && size_tables::is_header(&header)
            || may_start_table && (is_known(&header) || table_above.rows_have_amounts());
        if starts_table { RowRole::Header(header) } else { RowRole::Data }
    }
}

/// Whether a row is a header regardless of its position. A single keyword is not enough, because it
/// could be a VM's name.
fn is_certain_header(header: &HeaderRow) -> bool {
    let is_generic_table = matches!(header.recognize(), Recognized::As(_)) && header.has_memory();
    is_generic_table || !formats::matching_formats(header).is_empty()
}

impl<'a> Table<'a> {
    /// Removes subheadings, such as department names, and returns them as orphan rows. A subheading
    /// is a single text cell that is followed by a row with amounts.
    fn extract_subheadings(&mut self) -> Vec<OrphanRow> {
        // With only two columns, a single cell may be a machine whose size is missing.
        if self.header.non_empty_count() < 3
            || !self.header.has_memory()
            || !self.rows_have_amounts()
        {
            return Vec::new();
        }
        let only_cell = |row: &Row<'a>| {
            let mut cells = row.cells().map(str::trim).filter(|cell| !cell.is_empty());
            match (cells.next(), cells.next()) {
                (Some(only), None) => Some(only),
                _ => None,
            }
        };
        let next_has_amounts = self.rows.iter().skip(1).map(|row| !has_no_amount(row));
        let next_has_amounts: Vec<bool> = next_has_amounts.chain([false]).collect();
        let (mut orphan_rows, mut rows) = (Vec::new(), Vec::new());
        for (row, precedes_data) in std::mem::take(&mut self.rows).into_iter().zip(next_has_amounts)
        {
            match only_cell(&row) {
                Some(subheading) if precedes_data && has_no_amount(&row) => {
                    self.subheadings.push((row.line(), subheading.to_owned()));
                    orphan_rows.push(OrphanRow { line: row.line(), excerpt: excerpt(subheading) });
                }
                _ => rows.push(row),
            }
        }
        self.rows = rows;
        orphan_rows
    }

    /// Whether `row` is the second line of a two-line header. Such a line has no name and no
    /// numbers, like `,Sockets,Cores,GB` below `Host,CPU,,Memory`.
    fn header_continues_in(&self, row: &Row<'_>) -> bool {
        let first = self.header.raw().position(|header| !header.is_empty());
        let filled = row.cells().filter(|cell| !cell.trim().is_empty()).count();
        self.rows.is_empty()
            && self.source.layout != Layout::Records
            && self.header.non_empty_count() > 2
            && (filled > 1 || row.cells().any(is_unit))
            && has_no_amount(row)
            && first.is_some_and(|first| row.cell(first).trim().is_empty())
            // A workbook keeps only the columns of a format that are read, so its first may be empty.
            && (row.cells().any(is_unit) || formats::matching_formats(&self.header).is_empty())
    }

    /// Whether this may be a subheading between the rows of another table.
    fn may_be_subheading(&self) -> bool {
        self.is_caption() && !captions::starts_notes(&self.header)
    }

    /// Whether `row` has as many non-empty cells as this table's last row, give or take one.
    fn has_rows_like(&self, row: &Row<'_>) -> bool {
        let filled = |row: &Row<'_>| row.cells().filter(|cell| !cell.trim().is_empty()).count();
        let cell_count = filled(row);
        cell_count > 1
            && self.rows.last().is_some_and(|last| filled(last).abs_diff(cell_count) <= 1)
    }

    /// Whether this is only a single line of text, such as the name of the next table.
    fn is_caption(&self) -> bool {
        self.rows.is_empty() && self.header.non_empty_count() < 2 && !is_known(&self.header)
    }

    /// The row kind that the header indicates. `row_kind` overrides it unless the header is
    /// unrecognized.
    pub(crate) fn recognized(&self) -> Recognized {
        match (self.row_kind, self.header.recognize()) {
            (Some(kind), Recognized::As(_) | Recognized::Ambiguous) => Recognized::As(kind),
            (_, recognized) => recognized,
        }
    }

    /// Whether this is a caption or free text rather than a real table.
    fn is_note(&self) -> bool {
        let has_columns = self.header.non_empty_count() > 1 && !self.rows.is_empty();
        !has_columns && !is_known(&self.header)
    }

    /// The error for an unrecognized table that may contain the VMs.
    pub(crate) fn unrecognized_vms_error(&self) -> Option<Problem> {
        let has_amounts = self.rows.iter().any(|row| !has_no_amount(row));
        let warning = self.skipped_warning();
        has_amounts.then(|| Problem {
            severity: Severity::Error,
            cause: format!("No VMs were found. {}", warning.cause),
            ..warning
        })
    }

    /// Whether each row has the vCPUs and memory of a single VM, even if it is called an appliance
    /// or a desktop.
    pub(crate) fn may_list_more_vms(&self) -> bool {
        self.header.has_memory() && self.header.lists_single_vms()
    }

    /// The columns with amounts under a header for memory or vCPUs.
    pub(crate) fn size_columns(&self) -> Vec<usize> {
        let mut columns = self.header.size_columns();
        columns.retain(|index| self.rows.iter().any(|row| is_amount(row.cell(*index))));
        columns
    }

    /// Whether the table has no known format, and its headers do not show what its rows are.
    pub(crate) fn is_unrecognized(&self) -> bool {
        !matches!(self.recognized(), Recognized::As(_)) && !self.has_vendor_format()
    }

    /// The first header that is not empty.
    pub(crate) fn first_header(&self) -> &str {
        self.header.raw().find(|header| !header.is_empty()).unwrap_or_default()
    }

    /// The first cell of a column that is not empty.
    pub(crate) fn first_value(&self, index: usize) -> &'a str {
        let mut cells = self.rows.iter().map(|row| row.cell(index).trim());
        cells.find(|cell| !cell.is_empty()).unwrap_or_default()
    }

    /// Whether no other of these tables is in its sheet.
    pub(crate) fn is_alone_in(&self, tables: &[Table<'_>]) -> bool {
        tables.iter().filter(|other| std::ptr::eq(other.source, self.source)).count() == 1
    }

    /// Whether the table's caption, sheet or first header shows that it lists other equipment, or
    /// the prices of sizes.
    pub(crate) fn is_unrelated(&self) -> bool {
        let titles = [self.source.sheet.name.as_str(), &self.caption];
        let has_vcpus = self.header.columns().any(ColumnHeader::suggests_vcpus);
        let has_count = self.header.find_phrase("count, vm count, host count").is_some();
        let mut names = titles.into_iter().chain([self.first_header()]);
        !has_vcpus && names.any(|name| hints::EQUIPMENT.is_in(name))
            || !has_count && titles.iter().any(|title| hints::PRICE.is_in(title))
    }

    /// Whether data rows are expected to contain numbers. Tables of rules and of supplementary
    /// facts may contain only text.
    fn rows_have_amounts(&self) -> bool {
        let formats = formats::matching_formats(&self.header);
        formats.iter().all(|format| {
            matches!(
                format.rows,
                RowKind::Hosts | RowKind::Vms | RowKind::Clusters | RowKind::Sizes
            )
        })
    }

    /// Whether it is an export whose last row has no numbers, as in a list of VMs with named sizes.
    fn has_only_text_so_far(&self) -> bool {
        self.rows.last().map_or(!self.header.has_memory(), |row| has_no_amount(row))
            && self.has_vendor_format()
    }

    /// Every line of a note, including its header, identified by its first non-empty cell.
    fn orphan_rows(&self) -> impl Iterator<Item = OrphanRow> {
        let first = self.header.raw().find(|header| !header.is_empty());
        let head = OrphanRow { line: self.line, excerpt: excerpt(first.unwrap_or_default()) };
        let rows = self.rows.iter().map(|row| {
            let mut cells = row.cells().map(str::trim);
            let first = cells.find(|cell| !cell.is_empty());
            OrphanRow { line: row.line(), excerpt: excerpt(first.unwrap_or_default()) }
        });
        std::iter::once(head).chain(rows)
    }

    /// Warns about rows with more cells than the header. `a,1,5,2` below three headers may contain
    /// a decimal comma, which shifts all later cells.
    pub(crate) fn warn_about_longer_rows(&self, problems: &mut Problems) {
        let column_count = self.header.raw().count();
        let is_longer =
            |row: &&Row<'_>| row.cells().skip(column_count).any(|cell| !cell.trim().is_empty());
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

    /// Returns a table with the same context, but the given row kind, header and rows.
    pub(crate) fn with_rows(
        &self,
        kind: RowKind,
        header: HeaderRow,
        rows: Vec<Row<'a>>,
    ) -> Table<'a> {
        Table {
            source: self.source,
            header,
            rows,
            line: self.line,
            follows_table: self.follows_table,
            row_kind: Some(kind),
            cluster: self.cluster.clone(),
            caption: self.caption.clone(),
            subheadings: self.subheadings.clone(),
            host: self.host.clone(),
            is_planned: self.is_planned,
            read_elsewhere: self.read_elsewhere.clone(),
            is_kind_stated: self.is_kind_stated,
            choice: TableChoice::default(),
        }
    }

    /// Whether another table reads this column, or it is empty.
    pub(crate) fn is_read_elsewhere(&self, header: &str) -> bool {
        let is_same_header = |read_header: &String| read_header == header;
        let indices = self.header.indexes_where(|candidate| candidate.raw == header);
        let is_empty =
            |index: &usize| self.rows.iter().all(|row| row.cell(*index).trim().is_empty());
        self.read_elsewhere.iter().any(is_same_header) || indices.iter().all(is_empty)
    }

    pub(crate) fn body(&self, rows: Vec<Row<'a>>) -> TableBody<'a> {
        TableBody { sheet: &self.source.sheet.name, rows, layout: self.source.layout }
    }

    /// The indices of the columns that match `matches_header` and are not imported.
    pub(crate) fn unread_columns(
        &self,
        matches_header: impl Fn(&ColumnHeader) -> bool,
    ) -> Vec<usize> {
        let mut indices = self.header.indexes_where(matches_header);
        if indices.is_empty() {
            return indices;
        }
        let formats = formats::matching_formats(&self.header);
        let mut read_columns: Vec<usize> = Vec::new();
        for format in &formats {
            let (columns, _) = self.header.map_by_keys(format.rows, format.reads);
            read_columns.extend(columns.into_iter().map(|(_, index)| index));
        }
        if formats.is_empty()
            && let Recognized::As(kind) = self.recognized()
        {
            let (columns, _) = self.header.map_by_words(kind);
            read_columns.extend(columns.into_iter().map(|(_, index)| index));
        }
        indices.retain(|index| !read_columns.contains(index));
        indices
    }

    /// The warning that this table was skipped, which quotes its first headers.
    pub(crate) fn skipped_warning(&self) -> Problem {
        const MAX_SHOWN: usize = 6;
        let headers = self.header.raw().filter(|header| !header.is_empty());
        let headers: Vec<String> = headers.take(MAX_SHOWN).map(excerpt).collect();
        let sheet = self.message_prefix();
        Problem::warning(
            code::UNREAD_LIST,
            Place::Row(self.line),
            format!(
                "{sheet}The table at row {} (headers {}) lists neither hosts nor VMs with their \
                 memory, and is left out ({}).",
                self.line,
                headers.join(", "),
                counted(self.rows.len() as u64, "row", "rows")
            ),
            "If the plan needs this table, rename its columns, or map them in the web app.",
        )
    }

    pub(crate) fn has_vendor_format(&self) -> bool {
        !formats::matching_formats(&self.header).is_empty()
    }

    /// The file and sheet as a message prefix, or empty if they have no name.
    pub(crate) fn message_prefix(&self) -> String {
        self.source.message_prefix()
    }
}

/// Fails the import if two consecutive notes are really a header and a data row with a different
/// separator. Their hosts or VMs would otherwise be missing.
fn refuse_other_separator(source: &Source, notes: &[Table<'_>], problems: &mut Problems) {
    // A line with another separator was not split, so its first cell is the whole line.
    let first_cells = notes.iter().map(|table| {
        let header = table.header.raw().next().unwrap_or_default();
        (table.line, header)
    });
    let first_cells: Vec<(usize, &str)> = first_cells.collect();
    let separators = [',', ';', '\t'].into_iter();
    let separators: Vec<char> =
        separators.filter(|&separator| separator != source.separator).collect();
    let pairs = first_cells.iter().zip(first_cells.iter().skip(1));
    let mut adjacent = pairs.filter(|((line, _), (next, _))| line + 1 == *next);
    let table_start = adjacent.find(|((_, headers), (_, cells))| {
        let mut separators = separators.iter();
        separators.any(|&separator| is_table_with_separator(separator, headers, cells))
    });
    if let Some(((line, _), _)) = table_start {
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

/// Whether `separator` splits two lines into a header and a row with numbers.
fn is_table_with_separator(separator: char, headers: &str, cells: &str) -> bool {
    let parse = |text: &str| csv::read_with(text, separator, &mut |_| {}).ok();
    let (Some((headers, _)), Some((cells, _))) = (parse(headers), parse(cells)) else {
        return false;
    };
    let header = headers.rows().next().map(|row| HeaderRow::new(&row));
    header.is_some_and(|header| is_certain_header(&header))
        && cells.rows().any(|row| !has_no_amount(&row))
}

/// The rows that pass the format's row filter, or all rows if no filter applies.
pub(crate) fn rows_for_format<'a>(table: &Table<'a>, format: &Format) -> Vec<Row<'a>> {
    let rows = table.rows.iter().copied();
    let row_filter = format.row_filter().map(|(key, kinds)| (table.header.find_key(key), kinds));
    let Some((Some(index), kinds)) = row_filter else {
        return rows.collect();
    };
    rows.filter(|row| split_commas(kinds).any(|kind| kind == row.cell(index).trim())).collect()
}

/// The data rows of a table.
pub(crate) struct TableBody<'a> {
    pub(crate) sheet: &'a str,
    pub(crate) rows: Vec<Row<'a>>,
    pub(crate) layout: Layout,
}
