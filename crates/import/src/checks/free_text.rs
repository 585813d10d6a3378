//! Checks lines outside the tables for statements that affect the result.
//!
//! Examples are “hv3 is out of order until further notice” above the hosts, and “Page 1 of 3” below
//! them. A line that names a host or VM causes a warning.

use headroom_model::base::Interner;
use headroom_model::base::code;
use headroom_model::units::excerpt;

use crate::formats;
use crate::headers::column_header::folded;
use crate::headers::header_row::RowKind;
use crate::input::Sources;
use crate::inventory::{Inventory, short_name};
use crate::layout::captions;
use crate::layout::source::{Layout, Source};
use crate::layout::split::Table;
use crate::problems::Problems;

/// Larger sheets are not searched, because they are unlikely to have handwritten notes.
const MAX_ROWS: usize = 20_000;

/// In a page of prose, a longer line is no footer such as “Page 1 of 3”.
const MAX_FOOTER_WORDS: usize = 7;

impl Inventory {
    /// Warns about lines outside the tables that name a host or VM, or that indicate a truncated
    /// export.
    pub(crate) fn check_free_text(
        &self,
        tables: &[Table<'_>],
        sources: &Sources,
        problems: &mut Problems,
    ) {
        let hosts = self.hosts.iter().map(|host| short_name(&host.host.name));
        let vms = self.vms.iter().map(|vm| short_name(&vm.vm.name));
        // Require a digit, because a name such as “mail” is also an ordinary word.
        let is_name = |name: &String| name.contains(|c: char| c.is_ascii_digit());
        let names: Interner<String> = hosts.chain(vms).filter(is_name).collect();
        for source in &sources.sheets {
            for line in free_text_lines(source, tables) {
                let words = line.split(|c: char| !(c.is_alphanumeric() || "-_.".contains(c)));
                let words = words.map(|word| short_name(word.trim_end_matches('.')));
                let mut mentioned = words.filter(|word| names.contains(word));
                let is_paragraph = source.layout == Layout::Page
                    && line.split_whitespace().count() > MAX_FOOTER_WORDS;
                if !is_paragraph && indicates_truncation(&line) {
                    problems.warn_input(
                        code::INCOMPLETE,
                        format!(
                            "This line suggests that the export is incomplete: “{}”.",
                            excerpt(&line)
                        ),
                        "Import all pages together, or export the complete table.",
                    );
                } else if let Some(name) = mentioned.next().filter(|_| !is_caption(&line)) {
                    problems.warn_input(
                        code::DOUBTFUL_HOST,
                        format!(
                            "A line outside the tables mentions {} and was ignored: “{}”.",
                            excerpt(&name),
                            excerpt(&line)
                        ),
                        "If the line describes a host state or a placement rule, enter that in \
                         a column.",
                    );
                }
            }
        }
    }
}

/// Whether a line is a caption such as “VMs on hv1”, which is read with its table.
fn is_caption(line: &str) -> bool {
    line.chars().count() < 40 && captions::parse_row_kind(line) == Some(RowKind::Vms)
}

/// The rows of a sheet that belong to no table and have at most two non-empty cells.
pub(super) fn free_text_lines(source: &Source, tables: &[Table<'_>]) -> Vec<String> {
    let source_tables = tables.iter().filter(|table| std::ptr::eq(table.source, source));
    let table_lines: Interner<usize> = source_tables
        .flat_map(|table| table.rows.iter().map(|row| row.line()).chain([table.line]))
        .collect();
    if table_lines.len() > MAX_ROWS {
        return Vec::new();
    }
    // An unread sheet has no tables, so only its header counts.
    let max_rows = if source.sheet.is_unread { 1 } else { MAX_ROWS };
    let other_rows =
        source.sheet.rows().take(max_rows).filter(|row| !table_lines.contains(&row.line()));
    let lines = other_rows.filter_map(|row| {
        let cells: Vec<&str> = row.cells().map(str::trim).filter(|cell| !cell.is_empty()).collect();
        let header = crate::headers::header_row::HeaderRow::new(&row);
        (cells.len() <= 2 && !formats::is_known(&header)).then(|| cells.join(" "))
    });
    lines.filter(|line| !line.is_empty()).collect()
}

/// Whether a line such as “Page 1 of 3” or “truncated” indicates missing rows.
fn indicates_truncation(line: &str) -> bool {
    const PAGE_WORDS: &str = "page seite pagina strona";
    const TRUNCATION_WORDS: &str = "truncated abgeschnitten gekurzt tronque truncado troncato";
    let line = folded(line);
    let words: Vec<&str> =
        line.split(|c: char| !c.is_alphanumeric()).filter(|word| !word.is_empty()).collect();
    let is_page = words.windows(2).any(|pair| PAGE_WORDS.split(' ').any(|page| page == pair[0]));
    let numbers: Vec<u32> = words.iter().filter_map(|word| word.parse().ok()).collect();
    let has_multiple_pages = matches!(numbers.as_slice(), [_, total] if *total > 1);
    is_page && has_multiple_pages
        || words.iter().any(|word| TRUNCATION_WORDS.split(' ').any(|keyword| keyword == *word))
}
