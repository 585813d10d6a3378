//! Detects API responses that are one page of a longer list.
//!
//! A response states the total number of entries, or links to the next page. Hosts or VMs are missing
//! unless the other pages are imported too.

use headroom_model::base::Interner;
use headroom_model::base::code;
use headroom_model::base::words::counted;
use headroom_model::units::excerpt;

use crate::decode::sheet::Sheet;
use crate::headers::column_header::compact;
use crate::headers::header_row::HeaderRow;
use crate::headers::vocabulary::is_one_of;
use crate::layout::json::JsonTables;
use crate::problems::Problems;

/// A file that contains only part of a list.
#[derive(Debug, Clone)]
pub(crate) struct Page {
    file: String,
    /// The reported total minus the entries in the file.
    missing: u64,
    /// Whether it links to a further page.
    has_next: bool,
}

/// Normalized keys for the total number of entries.
const TOTAL_KEYS: &str = "\
    total count totalcount totalentities grandtotalentities totalmatches totalavailableresults \
    totalresults totalitems totalsize totalrows";

/// Normalized keys that are set if another page follows.
const NEXT_PAGE_KEYS: &str = "\
    continue next nextlink odatanextlink nextpage nextpagetoken nexttoken nextcursor hasmore \
    hasnext hasnextpage";

/// Keys that accompany the total count in a paged response.
const PAGING_KEYS: &str = "\
    limit offset page pagesize perpage size start startindex length pages pagenumber skip top \
    maxresults";

/// Keys of the objects that wrap a list or contain its metadata.
const ENVELOPE_KEYS: &str =
    "metadata meta data result results response page paging pagination links cursor body listmeta";

impl Page {
    /// Reads the paging metadata of a file. Returns `None` if the file is complete.
    pub(crate) fn detect(file: &str, tables: &JsonTables) -> Option<Page> {
        let lists = tables.arrays.iter().filter(|sheet| has_entries(sheet));
        let rows: u64 = lists.map(entry_count).sum();
        let hints = tables.objects.iter().map(|object| paging_hint(object, rows));
        let hints = hints.chain(
            tables
                .arrays
                .iter()
                .map(|sheet| PagingHint { missing: 0, has_next: has_next_link(sheet) }),
        );
        let PagingHint { missing, has_next } = hints.fold(PagingHint::default(), merge_hints);
        ((missing > 0 || has_next) && rows > 0).then(|| Page {
            file: file.to_owned(),
            missing,
            has_next,
        })
    }
}

/// Evidence that a response is incomplete, with the fields of [`Page`]. The default is no evidence.
#[derive(Default)]
struct PagingHint {
    missing: u64,
    has_next: bool,
}

fn merge_hints(a: PagingHint, b: PagingHint) -> PagingHint {
    PagingHint { missing: a.missing.max(b.missing), has_next: a.has_next || b.has_next }
}

/// Whether a sheet contains entries, rather than metadata of the response.
pub(crate) fn has_entries(sheet: &Sheet) -> bool {
    let name = compact(&sheet.name);
    !(name.ends_with("links") || is_one_of(&name, "flags messages extrainfo warnings"))
}

fn entry_count(sheet: &Sheet) -> u64 {
    sheet.row_count().saturating_sub(1) as u64
}

/// Reads a metadata object, such as `{"total": 250, "limit": 100}`, of a response with `rows` entries.
fn paging_hint(object: &Sheet, rows: u64) -> PagingHint {
    let mut lines = object.rows();
    let (Some(headers), Some(cells)) = (lines.next(), lines.next()) else {
        return PagingHint::default();
    };
    /// A larger number is assumed not to be an entry count.
    const MAX_TOTAL: u64 = 10_000_000;
    // “total” alone may be the total of anything.
    let is_paged = headers.cells().any(|header| {
        is_one_of(&compact(header.rsplit('.').next().unwrap_or(header)), PAGING_KEYS)
    });
    let hints = headers.cells().zip(cells.cells()).map(|(header, cell)| {
        let path = format!("{}.{header}", object.name);
        let (parent_path, name) = path.rsplit_once('.').unwrap_or_default();
        let is_envelope = |part: &str| {
            let part = compact(part);
            part.is_empty() || is_one_of(&part, ENVELOPE_KEYS) || part.ends_with("response")
        };
        if !parent_path.split('.').all(is_envelope) {
            return PagingHint::default();
        }
        let number = cell.parse::<u64>().ok();
        match (compact(name).as_str(), number) {
            ("remainingitemcount", Some(remaining)) => {
                PagingHint { missing: remaining, has_next: false }
            }
            ("total" | "count", Some(_))
                if !is_paged && !parent_path.to_lowercase().ends_with("response") =>
            {
                PagingHint::default()
            }
            (name, Some(total)) if is_one_of(name, TOTAL_KEYS) && total < MAX_TOTAL => {
                PagingHint { missing: total.saturating_sub(rows), has_next: false }
            }
            // “next” counts only if it looks like a link, such as `/vms?page=2`.
            ("next", _) => PagingHint { missing: 0, has_next: cell.contains(['/', '?', '=']) },
            (name, _) => {
                let is_set = !["", "false", "0", "null"].contains(&cell.trim());
                PagingHint { missing: 0, has_next: is_set && is_one_of(name, NEXT_PAGE_KEYS) }
            }
        }
    });
    hints.fold(PagingHint::default(), merge_hints)
}

/// Whether this is an OpenStack `links` array with a link to the next page.
fn has_next_link(sheet: &Sheet) -> bool {
    let is_links = compact(&sheet.name).ends_with("links");
    let mut cells = sheet.rows().skip(1).flat_map(|row| row.cells());
    is_links && cells.any(|cell| cell == "next")
}

/// The name and the row kind of a list, which all its pages share.
fn list_identity(sheet: &Sheet) -> Option<(&str, String)> {
    let header = HeaderRow::new(&sheet.rows().next()?);
    let row_kind = match crate::formats::matching_formats(&header).first() {
        Some(format) => format!("{:?}", format.rows),
        None => format!("{:?}", header.recognize()),
    };
    Some((&sheet.name, row_kind))
}

/// Warns about each page whose other pages were not imported. `sheets` are (file name, sheet).
pub(crate) fn report_missing(pages: &[Page], sheets: &[(&str, &Sheet)], problems: &mut Problems) {
    let lists = sheets.iter().filter(|(_, sheet)| !pages.is_empty() && has_entries(sheet));
    let lists: Vec<_> = lists.map(|&(file, sheet)| (file, sheet, list_identity(sheet))).collect();
    for page in pages {
        let page_lists = || lists.iter().filter(|(file, ..)| *file == page.file);
        // A page that is opened twice counts once.
        let first_row =
            |sheet: &Sheet| sheet.rows().nth(1).map(|row| row.cells().collect::<String>());
        let mut seen: Interner<_> = page_lists().map(|(_, sheet, _)| first_row(sheet)).collect();
        let other_pages = lists.iter().filter(|(_, sheet, kind)| {
            page_lists().any(|(.., page_kind)| page_kind == kind) && seen.insert(first_row(sheet))
        });
        let other_pages: Vec<_> = other_pages.collect();
        let is_last = |file: &str| !pages.iter().any(|other| other.file == file && other.has_next);
        let missing = match page.missing {
            // Without a total, at least one entry is missing unless the last page was imported.
            0 => u64::from(!other_pages.iter().any(|(file, ..)| is_last(file))),
            count => count
                .saturating_sub(other_pages.iter().map(|(_, sheet, _)| entry_count(sheet)).sum()),
        };
        if missing == 0 {
            continue;
        }
        let subject = match page.file.as_str() {
            "" => "The response".to_owned(),
            file => excerpt(file),
        };
        problems.warn_input(
            code::INCOMPLETE,
            format!(
                "{subject} is one page of a longer list: at least {} missing.",
                counted(missing, "entry is", "entries are")
            ),
            "Request all entries at once, or import the other pages together with this one.",
        );
    }
}
