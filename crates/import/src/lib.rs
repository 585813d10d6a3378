//! Readers for inventory exports and spreadsheets.
//!
//! The type of a file is detected from its content, never from its name: a link, a plan file,
//! Ganeti's text format, or tables of hosts and VMs. Anything else is refused with a description
//! of what it looks like.
//!
//! | Stage | Job |
//! |---|---|
//! | `decode` | Bytes become sheets of text cells, or a whole plan. |
//! | `layout` | Sheets become tables. |
//! | `headers` | Column headers are mapped to fields. |
//! | `cells` | Rows become host, VM and cluster records. |
//! | `vendors` | The export formats of each tool, and what is specific to it. |
//! | `transforms`, `clusters` | Tables are joined, and records are assigned to clusters. |
//! | `checks` | What is missing or ambiguous is reported. |
//! | `assemble` | Records and options become a plan. |
//!
//! `pipeline` runs the stages up to the checks, and `preview` describes the result.
//!
//! This crate is internal to Headroom. Programs should depend on `headroom`, which re-exports it.

mod assemble;
mod cells;
mod checks;
mod clusters;
mod decode;
mod facts;
mod headers;
mod host_evidence;
mod inventory;
mod layout;
mod options;
mod pipeline;
mod preview;
mod problems;
mod progress;
mod report;
mod transforms;
mod vendors;

use headroom_document::code;
use headroom_model::{base, model, settings, units};

use crate::base::problem::Problem;
use crate::model::Plan;
pub use assemble::current_plan::own_part;
pub use assemble::each::{
    ClusterOpened, Each, detect_and_open_each, each_in, each_of, open_each, plans_in,
};
pub use clusters::cluster::{Cluster, ClusterKind};
pub use decode::csv;
pub use decode::sheet::{Row, Sheet};
pub use decode::source::{Content, File, Gathered, Sources, gather, gather_telling};
pub use decode::text::{DecodedText, decode_text};
use headers::header::RowKind;
use inventory::Inventory;
pub use options::{HostsFrom, Options, Wanted};
#[doc(hidden)]
pub use preview::draft::preview_with_progress;
pub use preview::draft::{Draft, Preview, preview};
pub use preview::form::{Choice, Controls, Input};
pub use preview::lists::Lists;
pub use preview::slots::ReportedSlots;
pub use progress::Progress;
use report::refusal;
pub use report::{Kind, Opened};
pub use vendors::described as formats_described;
pub use vendors::ganeti;

/// Opens the content of a file with the usual choices. Of several clusters nothing is opened:
/// [`open_each`] opens each of them.
///
/// A list of only hosts or only VMs replaces that half of `current`.
pub fn detect_and_open(bytes: &[u8], current: Option<&Plan>) -> Result<Opened, Problem> {
    let file = File {
        name: String::new(),
        content: Content::Bytes(bytes.to_vec()),
    };
    opened(gather(vec![file])?, current)
}

/// Opens a text, such as a pasted one.
///
/// ```
/// use headroom::format::import::detect_and_open_text;
///
/// let hosts = "Host,Memory (GiB),Cores\nnode1,128,32\nnode2,128,32\n";
/// let opened = detect_and_open_text(hosts, None).map_err(|problem| problem.cause)?;
/// assert_eq!(opened.plan.host_count(), 2);
/// # Ok::<(), String>(())
/// ```
pub fn detect_and_open_text(text: &str, current: Option<&Plan>) -> Result<Opened, Problem> {
    opened(decode::source::gather_text("", text, &mut |_| {})?, current)
}

fn opened(gathered: Gathered, current: Option<&Plan>) -> Result<Opened, Problem> {
    match gathered {
        Gathered::Plan(opened) => Ok(*opened),
        Gathered::Sources(sources) => open(&sources, &Options::default(), current),
    }
}

/// Builds a plan from the tables and the import options.
pub fn open(
    sources: &Sources,
    options: &Options,
    current: Option<&Plan>,
) -> Result<Opened, Problem> {
    open_with_progress(sources, options, current, &mut Progress::new(&mut |_| {}))
}

/// Like [`open`], but reports progress.
#[doc(hidden)]
pub fn open_with_progress(
    sources: &Sources,
    options: &Options,
    current: Option<&Plan>,
    progress: &mut Progress<'_>,
) -> Result<Opened, Problem> {
    let inventory = Inventory::of(sources, options, progress);
    assemble::plan::assemble(&inventory, options, current)
}

/// Which columns are read below a header; empty: all. `None`: it is no header that is known, so
/// its sheet need not be unpacked.
pub fn places_read(row: &Row<'_>) -> Option<Vec<usize>> {
    let header = headers::header::Header::new(row);
    let formats = vendors::recognised(&header);
    if formats.is_empty() {
        // Without sizes a list is of no use, whatever its rows are.
        let is_list = vendors::is_known(&header) && header.has_size();
        return is_list.then(Vec::new);
    }
    let are_hosts = formats.iter().any(|format| format.rows == RowKind::Hosts);
    let mut places = header.places_where(|title| {
        cells::totals::is_total(title)
            || cells::cpu_load::is_column(title)
            || headers::unread_columns::has(title)
            || headers::platform::names_one(title, are_hosts)
    });
    for format in formats {
        let (found, _) = header.keyed(format.rows, format.reads);
        places.extend(found.into_iter().map(|(_, place)| place));
        places.extend(format.only().and_then(|(key, _)| header.place(key)));
    }
    Some(places)
}

/// Whether a row of a sheet may be titles or a remark, since it holds no number.
pub fn may_be_titles(row: &Row<'_>) -> bool {
    cells::values::has_no_amount(row)
}

fn unknown_table(place: &str) -> Problem {
    match place {
        "" => unknown_kind("a table without host or VM columns that include memory"),
        place => unknown_kind(&format!(
            "a table without host or VM columns that include memory ({place})"
        )),
    }
}

/// Files that are not text, by their first bytes.
fn known_binary(bytes: &[u8]) -> Option<&'static str> {
    const KINDS: [(&[u8], &str); 7] = [
        (b"PK\x03\x04", "an Excel workbook or another zip archive"),
        (b"\xd0\xcf\x11\xe0", "an old Excel workbook"),
        (b"%PDF", "a PDF document"),
        (b"\x89PNG", "a picture"),
        (b"\xff\xd8\xff", "a picture"),
        (b"\x1f\x8b", "a gzip archive"),
        (b"\0asm", "a WebAssembly module"),
    ];
    let known = KINDS.iter().find(|(start, _)| bytes.starts_with(start));
    known.map(|&(_, what)| what)
}

/// What a text looks like that cannot be opened.
fn kind_of_text(text: &str) -> &'static str {
    let first = text.lines().next().unwrap_or_default();
    match text.as_bytes().first() {
        Some(b'[') => "a JSON list",
        Some(b'<') => "HTML or XML",
        _ if first.contains([',', ';', '\t']) => {
            "a table without host or VM columns that include memory"
        }
        _ => "a plain text",
    }
}

fn unknown_kind(what: &str) -> Problem {
    refusal(
        code::UNKNOWN_KIND,
        format!("This looks like {what}."),
        "Open a Headroom plan file or link, a Ganeti text file, or a CSV file with a header \
         such as “VM, vCPUs, Memory (GiB), Host”. From a spreadsheet, copy the cells or save \
         them as CSV.",
    )
}

fn too_large(limit: usize) -> Problem {
    refusal(
        code::TOO_LARGE,
        format!(
            "The input exceeds the limit of {limit} bytes ({} MiB).",
            limit >> 20
        ),
        "Import one cluster at a time.",
    )
}

/// Whether a problem says that hosts, VMs or rules are missing or ambiguous, or that HA is off.
///
/// The plan of the affected cluster records the same in its import notes and its policy.
pub fn leaves_rows_out(problem: &Problem) -> bool {
    problem.code.0 == code::HA_IS_OFF || problems::unconfirmed_check(problem.code.0).is_some()
}
