//! Readers for inventory exports and spreadsheets.
//!
//! The type of a file is detected from its content, never from its name: a link, a plan file,
//! Ganeti's text format, or tables of hosts and VMs. Anything else is refused with a description
//! of what it looks like.
//!
//! | step | module |
//! |---|---|
//! | bytes become sheets of texts, or a whole plan | `source`, [`csv`], `json`, `nested`, `summary`, `labelled`, `records_table`, `console` |
//! | a header tells which tool wrote a sheet | `vocabulary`, `titles`, `formats`, `table`, `added`, `guessed`, `platform` |
//! | rows of one list may be hosts and VMs | `mixed`, `kinds` |
//! | rows for each moment become one for each server | `samples` |
//! | which lists a sheet holds, and what is no part of one | `turned`, `split`, `labels`, `totals`, `several` |
//! | rows become records of hosts, VMs, clusters | `list`, `cells`, `states`, `records`, `inventory` |
//! | what further tables say, what is listed twice | `facts`, `rules`, `kubernetes`, `vm_names`, `witness`, `repeated` |
//! | which lists are lacking, and which columns may hold rules | `missing`, `unread_rules` |
//! | which clusters there are, and what is in each | `clusters`, `files`, `groups` |
//! | which hosts are only named, how large they are, and their processors | `named`, `sizes`, `present`, `processors` |
//! | which plan they go into | `target` |
//! | records and a person's choices become a plan | `selection`, `assemble`, `grouping`, `options` |
//! | the same for each cluster | `each` |
//! | what would come of it, before anything changes | `preview`, `slots` |
//!
//! This crate is internal to Headroom. Programs should depend on `headroom`, which re-exports it.

mod added;
mod amounts;
mod answers;
mod assemble;
mod captions;
mod cells;
mod choices;
mod cluster;
mod clusters;
mod columns;
mod console;
pub mod csv;
mod each;
mod facts;
mod files;
mod form;
mod formats;
pub mod ganeti;
mod grouping;
mod groups;
mod guessed;
mod ha;
mod host_names;
mod inventory;
mod json;
mod kinds;
mod kubernetes;
mod labelled;
mod labels;
mod lines;
mod list;
mod lists;
mod meanings;
mod missing;
mod mixed;
mod named;
mod names;
mod nested;
mod not_with;
mod noted;
mod numbered;
mod options;
mod pages;
mod physical;
mod platform;
mod present;
mod preview;
mod processors;
mod progress;
mod reach;
mod reading;
mod records;
mod records_table;
mod repeated;
mod report;
mod rules;
mod said;
mod samples;
mod sections;
mod selection;
mod several;
mod sheet;
mod side_by_side;
mod sizes;
mod slots;
mod source;
mod split;
mod state_words;
mod states;
mod strays;
mod summary;
mod table;
mod target;
mod text;
mod titles;
mod totals;
mod turned;
mod unread;
mod unread_rules;
mod vm_names;
mod vocabulary;
mod witness;
mod zones;

use headroom_document::code;
use headroom_model::{base, model, settings, units};

use crate::base::problem::Problem;
use crate::model::Plan;
pub use cluster::{Cluster, ClusterKind};
pub use each::{ClusterOpened, Each, detect_and_open_each, each_in, each_of, open_each, plans_in};
pub use form::{Choice, Controls, Input};
pub use formats::described as formats_described;
use inventory::Inventory;
pub use lists::Lists;
pub use options::{HostsFrom, Options, Wanted};
pub use present::own_part;
#[doc(hidden)]
pub use preview::preview_with_progress;
pub use preview::{Draft, Preview, preview};
pub use progress::Progress;
use report::refusal;
pub use report::{Kind, Opened};
pub use sheet::{Row, Sheet};
pub use slots::ReportedSlots;
pub use source::{Content, File, Gathered, Sources, gather, gather_telling};
use table::RowKind;
pub use text::{DecodedText, decode_text};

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
    opened(source::gather_text("", text, &mut |_| {})?, current)
}

fn opened(gathered: Gathered, current: Option<&Plan>) -> Result<Opened, Problem> {
    match gathered {
        Gathered::Plan(opened) => Ok(*opened),
        Gathered::Sources(sources) => open(&sources, &Options::default(), current),
    }
}

/// The plan of tables, with what a person has chosen.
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
    assemble::assemble(&inventory, options, current)
}

/// Which columns are read below a header; empty: all. `None`: it is no header that is known, so
/// its sheet need not be unpacked.
pub fn places_read(row: &Row<'_>) -> Option<Vec<usize>> {
    let header = table::Header::new(row);
    let formats = formats::recognised(&header);
    if formats.is_empty() {
        // Without sizes a list is of no use, whatever its rows are.
        let is_list = formats::is_known(&header) && header.has_size();
        return is_list.then(Vec::new);
    }
    let are_hosts = formats.iter().any(|format| format.rows == RowKind::Hosts);
    let mut places = header.places_where(|title| {
        let is_beside = lines::counts_vms(title) || lines::tells_usage(title);
        is_beside || meanings::has(title) || platform::names_one(title, are_hosts)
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
    cells::has_no_amount(row)
}

fn unknown_table(place: &str) -> Problem {
    match place {
        "" => unknown_kind("a table whose header names neither hosts nor VMs with their memory"),
        place => unknown_kind(&format!(
            "a table whose header names neither hosts nor VMs with their memory ({place})"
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
            "a table whose header names neither hosts nor VMs with their memory"
        }
        _ => "a plain text",
    }
}

fn unknown_kind(what: &str) -> Problem {
    refusal(
        code::UNKNOWN_KIND,
        format!("This looks like {what}."),
        "Open a Headroom file or link, a Ganeti text, or CSV with a header such as: VM, vCPUs, \
         Memory (GiB), Host. From a spreadsheet, copy the cells or save them as CSV.",
    )
}

fn too_large(limit: usize) -> Problem {
    refusal(
        code::TOO_LARGE,
        format!(
            "There are more than {limit} bytes ({} MiB), the most that is read.",
            limit >> 20
        ),
        "Open one cluster at a time.",
    )
}

/// Whether a problem says that hosts or VMs are missing, or that something was assumed in the place
/// of what cannot be read, so that what is proved of the plan is not proved of the whole cluster.
pub fn leaves_rows_out(problem: &Problem) -> bool {
    const IN_DOUBT: [u16; 8] = [
        code::LOCAL_STORAGE,
        code::UNREADABLE_CELL,
        code::EMPTY_CELL,
        code::DOUBTFUL_HOST,
        code::INCOMPLETE,
        code::RULE_NOT_TAKEN,
        code::UNCLEAR_CLUSTERS,
        code::HA_IS_OFF,
    ];
    IN_DOUBT.contains(&problem.code.0)
}
