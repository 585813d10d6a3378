//! Size limits for input.
//!
//! The limits keep damaged or malicious input from exhausting the browser's memory. They are far above the largest
//! supported cluster (64 hosts, 8,000 VMs), and allow for exports of several clusters.

/// Maximum size of an inventory or workbook, in bytes.
pub const IMPORT_BYTES: usize = 32 << 20;

/// Maximum total size of the cells that are kept from all files, in bytes.
pub const SHEETS_BYTES: usize = 64 << 20;

/// Maximum decompressed size of the parts that are read from a workbook, in bytes.
pub const WORKBOOK_BYTES: u64 = 512 << 20;

/// Maximum size of a workbook's shared strings, in bytes. All of them are kept in memory.
pub const SHARED_TEXT_BYTES: u64 = 32 << 20;

/// Maximum size of a workbook cell, in bytes. Spreadsheets allow 32,767 characters.
pub const CELL_BYTES: usize = 4 * 32_767;

/// Maximum size of a plan file or a decompressed link, in bytes.
pub(crate) const DOCUMENT_BYTES: usize = 16 << 20;

/// Maximum length of a link, in bytes. Browsers reject longer URLs.
pub(crate) const LINK_BYTES: usize = 4 << 20;

/// Maximum number of rows in a table, or of nodes and instances in an inventory. This allows for a
/// whole company, whose clusters are planned separately.
pub const ROWS: usize = 250_000;

/// Maximum number of columns in a table, and of tables in a JSON text. RVTools has 93 columns, and
/// flattened vSphere objects have several hundred.
pub const COLUMNS: usize = 4_096;

/// Maximum number of sheets in a workbook.
pub const SHEETS: usize = 200;

/// Maximum number of hosts in an inventory, which is several times the largest cluster.
pub const HOSTS: usize = 256;

/// The longest host or VM name, in characters. Longer names in a table are shortened.
pub const NAME_CHARACTERS: usize = 200;

/// The longest string in a plan file, in bytes. Results repeat names, so a name of 15 MiB would produce a report of
/// hundreds of MiB.
pub const DOCUMENT_TEXT_BYTES: usize = 64 << 10;

/// Maximum number of problems that are reported individually. The rest are summarized in one line.
pub const PROBLEMS: usize = 200;

/// Maximum number of clusters in one input.
pub const CLUSTERS: usize = 10_000;

/// The longest link that is created, in characters. Chromium refuses addresses of 2 MiB.
pub const NEW_LINK_CHARACTERS: usize = 2_000_000;

/// The length above which Slack, WhatsApp and some mail programs truncate a link.
pub const MESSAGE_LINK_CHARACTERS: usize = 4_000;
