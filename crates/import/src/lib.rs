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
//! | `checks` | Missing and ambiguous data is reported. |
//! | `assemble` | Records and options become a plan. |
//!
//! `pipeline` runs the stages up to the checks, and `preview` describes the result.
//!
//! A *generic table* matches no tool's export format, and is usually written by hand. The hosts and
//! the VMs are the two *halves* of a plan, which can be imported separately.
//!
//! This crate is internal to Headroom. Programs should depend on `headroom`, which re-exports it.

mod assemble;
mod cells;
mod checks;
mod cluster;
mod clusters;
mod compat;
mod decode;
mod facts;
mod formats;
mod headers;
mod host_evidence;
mod input;
mod inventory;
mod layout;
mod options;
mod pipeline;
mod preview;
mod problems;
mod progress;
mod read;
mod report;
mod transforms;
mod values;
mod vendors;

use headroom_document::code;
use headroom_model::{base, model, settings, units};

use crate::base::problem::Problem;
use crate::model::Plan;
pub use assemble::current_plan::without_example_data;
pub use assemble::per_cluster::{
    ClusterOpened, ImportedClusters, detect_and_open_each, open_each, open_each_in_files,
    open_each_plan, plans_in,
};
pub use cluster::{Cluster, ClusterKind};
pub use decode::csv;
pub use decode::sheet::{Row, Sheet};
pub use decode::text::{DecodedText, decode_text};
pub use formats::markdown::formats_markdown as formats_described;
use headers::header_row::RowKind;
pub use input::{Content, DecodedInput, File, Sources, decode_files, decode_files_with_progress};
use inventory::Inventory;
pub use options::{ClusterSelection, HostsFrom, Options};
pub use preview::cache::InventoryCache;
#[doc(hidden)]
pub use preview::draft::preview_with_progress;
pub use preview::draft::{Draft, Preview, preview};
pub use preview::form::{Choice, Controls, Input};
pub use preview::slots::ReportedSlots;
pub use progress::Progress;
use report::refusal;
pub use report::{Kind, Opened};
pub use vendors::ganeti;

/// Opens the content of a file with the default options. Fails if it has several clusters; use
/// [`open_each`] for those.
///
/// A table of only hosts or only VMs replaces that half of `current`.
pub fn detect_and_open(bytes: &[u8], current: Option<&Plan>) -> Result<Opened, Problem> {
    let file = File {
        name: String::new(),
        content: Content::Bytes(bytes.to_vec()),
    };
    open_decoded(decode_files(vec![file])?, current)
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
    open_decoded(input::decode_str("", text, &mut |_| {})?, current)
}

fn open_decoded(decoded: DecodedInput, current: Option<&Plan>) -> Result<Opened, Problem> {
    match decoded {
        DecodedInput::Plan(opened) => Ok(*opened),
        DecodedInput::Sources(sources) => open(&sources, &Options::default(), current),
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
    let inventory = Inventory::from_sources(sources, options, progress);
    assemble::plan::assemble(&inventory, options, current)
}

/// The indexes of the columns that the importer reads under this header row. An empty vector means
/// all columns.
///
/// Returns `None` if the header is not recognized, so that its sheet need not be unpacked.
pub fn columns_read(row: &Row<'_>) -> Option<Vec<usize>> {
    let header_row = headers::header_row::HeaderRow::new(row);
    let formats = formats::matching_formats(&header_row);
    if formats.is_empty() {
        // A generic table is useless without a size column.
        let is_usable_table = formats::is_known(&header_row) && header_row.has_size();
        return is_usable_table.then(Vec::new);
    }
    let are_hosts = formats.iter().any(|format| format.rows == RowKind::Hosts);
    let mut indexes = header_row.indexes_where(|header| {
        cells::totals::is_total_column(header)
            || cells::cpu_load::is_load_column(header)
            || checks::unread_columns::is_flagged_column(header)
            || layout::platform::is_platform_column(header, are_hosts)
    });
    for format in formats {
        let (mapping, _) = header_row.map_by_keys(format.rows, format.reads);
        indexes.extend(mapping.into_iter().map(|(_, index)| index));
        indexes.extend(
            format
                .row_filter()
                .and_then(|(key, _)| header_row.find_key(key)),
        );
    }
    Some(indexes)
}

/// Whether a row contains no number, and so may be a header row or a note.
pub fn may_be_header_row(row: &Row<'_>) -> bool {
    values::has_no_amount(row)
}

fn unknown_table_error(location: &str) -> Problem {
    match location {
        "" => unknown_format_error("a table without host or VM columns that include memory"),
        location => unknown_format_error(&format!(
            "a table without host or VM columns that include memory ({location})"
        )),
    }
}

/// Describes a binary file by its magic number. Returns `None` if there is no known one.
fn describe_binary(bytes: &[u8]) -> Option<&'static str> {
    const MAGIC_NUMBERS: [(&[u8], &str); 7] = [
        (b"PK\x03\x04", "an Excel workbook or another zip archive"),
        (b"\xd0\xcf\x11\xe0", "an old Excel workbook"),
        (b"%PDF", "a PDF document"),
        (b"\x89PNG", "a picture"),
        (b"\xff\xd8\xff", "a picture"),
        (b"\x1f\x8b", "a gzip archive"),
        (b"\0asm", "a WebAssembly module"),
    ];
    let matched = MAGIC_NUMBERS
        .iter()
        .find(|(magic, _)| bytes.starts_with(magic));
    matched.map(|&(_, description)| description)
}

/// Describes what an unsupported text looks like, for the error message.
fn describe_text(text: &str) -> &'static str {
    let first_line = text.lines().next().unwrap_or_default();
    match text.as_bytes().first() {
        Some(b'[') => "a JSON list",
        Some(b'<') => "HTML or XML",
        _ if first_line.contains([',', ';', '\t']) => {
            "a table without host or VM columns that include memory"
        }
        _ => "a plain text",
    }
}

fn unknown_format_error(description: &str) -> Problem {
    refusal(
        code::UNKNOWN_KIND,
        format!("This looks like {description}."),
        "Open a Headroom plan file or link, a Ganeti text file, or a CSV file with a header \
         such as “VM, vCPUs, Memory (GiB), Host”. From a spreadsheet, copy the cells or save \
         them as CSV.",
    )
}

fn too_large_error(limit: usize) -> Problem {
    refusal(
        code::TOO_LARGE,
        format!(
            "The input exceeds the limit of {limit} bytes ({} MiB).",
            limit >> 20
        ),
        "Import one cluster at a time.",
    )
}

/// Whether a problem reports that hosts, VMs or rules are missing or ambiguous, or that HA is off.
///
/// The plan of the affected cluster records the same in its import notes and its policy.
pub fn leaves_rows_out(problem: &Problem) -> bool {
    problem.code.0 == code::HA_IS_OFF || problems::unconfirmed_check(problem.code.0).is_some()
}
