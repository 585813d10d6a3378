//! Readers for inventory exports and spreadsheets.
//!
//! The type of a file is detected from its content, never from its name: a link, a plan file,
//! Ganeti's text format, or tables of hosts and VMs. Anything else is refused with a description
//! of what it looks like.
//!
//! Each module uses only those above it in this table.
//!
//! | Module | Job |
//! |---|---|
//! | `progress`, `report`, `fingerprint` | Progress, results, errors and hashes. |
//! | `cluster`, `facts`, `devices`, `problems`, `host_evidence` | Clusters, and findings about them. |
//! | `decode` | Bytes become text, and delimited text becomes sheets of cells. |
//! | `headers` | Column headers are mapped to fields. |
//! | `values` | The text of a cell becomes a number, a state or a name. |
//! | `formats` | A header row is matched against the export formats of each tool. |
//! | `layout` | Sheets, JSON and labeled lines become tables. |
//! | `readings`, `review`, `options`, `inventory` | The user's choices, and the records. |
//! | `cells` | One row becomes a host, VM or cluster record. |
//! | `clusters`, `transforms` | Records are assigned to clusters, merged and joined. |
//! | `vendors` | Code for a specific tool completes records, or reads input that is not tabular. |
//! | `input` | The type of each file is detected, and its decoder is called. |
//! | `read` | Each table is read into the inventory. |
//! | `checks` | Missing and ambiguous data is reported. |
//! | `pipeline` | The steps from `layout` to `checks` run in order. |
//! | `assemble` | Records and options become a plan. |
//! | `join` | The inventory updates the plans that came with it. |
//! | `open`, `preview`, `column_filter` | The entry points. |
//!
//! To follow an import, start in `open`. It calls `input`, then `pipeline`, then `assemble`. The CLI calls
//! `decode_files` and then `join` instead, because its inputs may include plans to update.
//!
//! A *generic table* matches no tool's export format, and is usually written by hand. The hosts and
//! the VMs are the two *halves* of a plan, which can be imported separately.
//!
//! Whatever turns another tool's data into a plan belongs here. Nothing here assesses a plan, and
//! `headroom-workbook` unpacks workbooks.
//!
//! This crate is internal to Headroom. Programs should depend on `headroom`, which re-exports it.

mod assemble;
mod cells;
mod checks;
mod cluster;
mod clusters;
mod column_filter;
mod decode;
mod devices;
mod facts;
mod fingerprint;
mod formats;
mod headers;
mod host_evidence;
mod input;
mod inventory;
mod join;
mod layout;
mod open;
mod options;
mod pipeline;
mod preview;
mod problems;
mod progress;
mod read;
mod readings;
mod report;
mod review;
mod transforms;
mod values;
mod vendors;

pub use assemble::current_plan::without_example_data;
pub use assemble::per_cluster::{ClusterOpened, ImportedClusters};
pub use cells::formulas::UNSAVED_FORMULA;
pub use cluster::{Cluster, ClusterKind};
pub use column_filter::{columns_read, has_size_headers, is_row_of_vcpus, may_be_header_row};
pub use decode::csv;
pub use decode::sheet::{Row, Sheet};
pub use decode::text::{DecodedText, decode_text};
pub use formats::markdown::formats_markdown;
pub use headers::meaning::Meaning;
pub use input::{Content, DecodedInput, File, Sources, decode_files, decode_files_with_progress};
pub use join::{ClusterOrigin, Doubt, Joined, MergedCluster, join};
pub use open::open_with_progress;
pub use open::{
    detect_and_open, detect_and_open_each, detect_and_open_text, open, open_decoded, open_each,
    open_each_decoded, open_each_in_files, plans_in,
};
pub use options::{ClusterSelection, HostsFrom, Options};
pub use preview::cache::InventoryCache;
pub use preview::draft::preview_with_progress;
pub use preview::draft::{Draft, Preview, preview};
pub use preview::form::{Choice, Controls, Input};
pub use preview::slots::ReportedSlots;
pub use problems::{is_informational, leaves_rows_out};
pub use progress::Progress;
pub use readings::{Question, READING_FIELD, Reading};
pub use report::{Kind, Opened};
pub use review::UpdateReview;
pub use vendors::ganeti;
