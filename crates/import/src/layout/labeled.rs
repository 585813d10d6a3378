//! Parses console output with one labeled field per line, such as `Max memory:     4194304 KiB`.
//!
//! This covers `virsh nodeinfo` and `virsh dominfo`, concatenated with or without blank lines, and
//! records with arbitrary fields, as from `xe vm-list params=all` and `Format-List`. Labels are those
//! of the `C` locale.
//!
//! In `virsh` output, a *node* is a host and a *domain* is a VM.

use headroom_document::limits;
use headroom_model::base::problem::Problem;

use crate::decode::csv;
use crate::decode::record_table::RecordTable;
use crate::decode::sheet::Sheet;
use crate::formats::{is_known, matching_formats};
use crate::headers::header_row::HeaderRow;

/// The fields of `virsh nodeinfo`. It prints no name, but a `Name:` line may precede it.
const NODE_FIELDS: [&str; 9] = [
    "Name",
    "CPU model",
    "CPU(s)",
    "CPU frequency",
    "CPU socket(s)",
    "Core(s) per socket",
    "Thread(s) per core",
    "NUMA cell(s)",
    "Memory size",
];

/// The fields of `virsh dominfo` that are read, and the host above it.
const DOMAIN_FIELDS: [&str; 7] =
    ["Name", "UUID", "State", "CPU(s)", "Max memory", "Used memory", HOST];

/// A synthetic column. A domain runs on the host of the preceding `virsh nodeinfo`.
const HOST: &str = "Host";

/// The node or domain that is being parsed.
#[derive(Default)]
struct VirshRecord<'a> {
    fields: Vec<(&'a str, &'a str)>,
    line: usize,
    /// The default host name. It is empty for pasted text, whose hosts are named `host1`, `host2`
    /// and so on.
    file_stem: &'a str,
    /// The most recent host; empty before the first one.
    host: String,
}

/// Parses labeled lines into sheets. Returns `None` if the text is not in this form. `file` is the
/// file name.
pub(crate) fn parse(file: &str, text: &str) -> Result<Option<Vec<Sheet>>, Problem> {
    /// The memory of the first record is near the top, below any shell prompts.
    const MAX_SCANNED_LINES: usize = 60;
    let is_virsh_line = |line: &str| {
        ["Memory size:", "Max memory:"].iter().any(|label| line.trim_start().starts_with(label))
    };
    if !text.lines().take(MAX_SCANNED_LINES).any(is_virsh_line) {
        let sheets = parse_generic_records(text);
        return Ok((!sheets.is_empty()).then_some(sheets));
    }
    let mut nodes = sheet_with_headers("virsh nodeinfo", &NODE_FIELDS);
    let mut domains = sheet_with_headers("virsh dominfo", &DOMAIN_FIELDS);
    let mut record = VirshRecord {
        file_stem: file.rsplit_once('.').map_or(file, |(stem, _)| stem),
        ..VirshRecord::default()
    };
    for (number, line) in (1..).zip(text.lines()) {
        let field = line.split_once(':');
        let Some((label, value)) = field.map(|(label, value)| (label.trim(), value.trim())) else {
            continue;
        };
        if label == HOST || !NODE_FIELDS.contains(&label) && !DOMAIN_FIELDS.contains(&label) {
            continue;
        }
        if record.fields.iter().any(|(existing, _)| *existing == label) {
            record.flush(&mut nodes, &mut domains);
        }
        if record.fields.is_empty() {
            record.line = number;
        }
        record.fields.push((label, value));
        // These are the last fields that are read of a node and of a domain.
        if matches!(label, "Memory size" | "Used memory") {
            record.flush(&mut nodes, &mut domains);
        }
        if nodes.row_count() + domains.row_count() > limits::ROWS {
            return Err(csv::too_many_rows());
        }
    }
    record.flush(&mut nodes, &mut domains);
    let sheets = [nodes, domains].into_iter();
    // Every sheet has a header row, so only a second row is a record.
    Ok(Some(sheets.filter(|sheet| sheet.row_count() > 1).collect()))
}

fn sheet_with_headers(name: &str, headers: &[&str]) -> Sheet {
    let mut sheet = Sheet::new(name);
    headers.iter().for_each(|header| sheet.push(header));
    sheet.end_row(0);
    sheet
}

impl VirshRecord<'_> {
    /// Appends the record to `nodes` if it has a “Memory size”, or to `domains` if it has a “Max
    /// memory”, and clears it.
    fn flush(&mut self, nodes: &mut Sheet, domains: &mut Sheet) {
        let value = |label: &str| {
            let mut fields = self.fields.iter();
            fields.find(|(existing, _)| *existing == label).map(|&(_, text)| text)
        };
        let (sheet, headers): (_, &[&str]) = match (value("Memory size"), value("Max memory")) {
            (Some(_), _) => (nodes, &NODE_FIELDS),
            (_, Some(_)) => (domains, &DOMAIN_FIELDS),
            _ => {
                self.fields.clear();
                return;
            }
        };
        if headers == NODE_FIELDS {
            // The row count includes the header, so it is this node's number, starting at 1.
            let default_name = match (self.file_stem, sheet.row_count()) {
                ("", number) => format!("host{number}"),
                (file, 1) => file.to_owned(),
                (file, number) => format!("{file}-{number}"),
            };
            self.host = value("Name").map_or(default_name, str::to_owned);
        }
        for header in headers {
            sheet.push(match *header {
                "Name" if headers == NODE_FIELDS => &self.host,
                HOST => &self.host,
                header => value(header).unwrap_or_default(),
            });
        }
        sheet.end_row(self.line);
        self.fields.clear();
    }
}

/// Parses records with arbitrary fields, and returns the tables that are recognized as inventory. A
/// blank line or a repeated label starts a new record.
fn parse_generic_records(text: &str) -> Vec<Sheet> {
    let mut grouped = RecordTables::default();
    let mut record: Vec<(String, String)> = Vec::new();
    let (mut field_lines, mut other_lines) = (0, 0);
    for line in text.lines() {
        let field = line
            .split_once(':')
            .and_then(|(label, value)| Some((self::parse_label(label)?, value)));
        let is_repeated = |label: &str| record.iter().any(|(existing, _)| existing == label);
        let is_end = match &field {
            Some((label, _)) => is_repeated(label),
            None => line.trim().is_empty(),
        };
        if is_end {
            grouped.add(std::mem::take(&mut record));
        }
        match field {
            Some((label, value)) => {
                field_lines += 1;
                add_field(&mut record, label, value.trim());
            }
            None => other_lines += usize::from(!line.trim().is_empty()),
        }
        // Stop early for a table or prose that only has an occasional colon.
        if other_lines > 2 * field_lines + 2 {
            return Vec::new();
        }
    }
    grouped.add(record);
    if other_lines > field_lines || grouped.exceeds_limit {
        return Vec::new();
    }
    let sheets = grouped.tables.into_iter().map(|(_, table)| table.finish(""));
    let is_inventory_table = |sheet: &Sheet| {
        let header = sheet.rows().next().map(|row| HeaderRow::new(&row));
        header.is_some_and(|header| {
            is_known(&header) && (header.has_memory() || !matching_formats(&header).is_empty())
        })
    };
    sheets.filter(is_inventory_table).collect()
}

/// Groups records that share most labels into tables, such as one for hosts and one for VMs.
#[derive(Default)]
struct RecordTables {
    /// Each table, with the labels of its first record.
    tables: Vec<(Vec<String>, RecordTable)>,
    rows: usize,
    /// Whether a size limit was exceeded, in which case all tables are discarded.
    exceeds_limit: bool,
}

impl RecordTables {
    fn add(&mut self, record: Vec<(String, String)>) {
        const MAX_TABLES: usize = 16;
        if record.is_empty() || self.exceeds_limit {
            return;
        }
        let labels: Vec<String> = record.iter().map(|(label, _)| label.clone()).collect();
        let is_similar = |table_labels: &[String]| {
            let shared = labels.iter().filter(|label| table_labels.contains(label)).count();
            // Records with different first labels, such as “Host: h1” and “VM: a”, never share a
            // table.
            let same_first_label = table_labels.first() == labels.first();
            let smaller_count = labels.len().min(table_labels.len());
            // `shared` must exceed the threshold, so the full count rules out a match.
            let threshold = if same_first_label { smaller_count / 2 } else { smaller_count };
            shared > threshold
        };
        let index = self.tables.iter().position(|(table_labels, _)| is_similar(table_labels));
        let index = index.unwrap_or(self.tables.len());
        if index == self.tables.len() {
            self.tables.push((labels, RecordTable::default()));
        }
        let added = self.tables.get_mut(index).map(|(_, table)| table.add(record.into_iter()));
        self.rows += 1;
        let is_full = self.rows > limits::ROWS || self.tables.len() > MAX_TABLES;
        self.exceeds_limit = is_full || matches!(added, Some(Err(_)));
    }
}

/// Parses a label, removing the access mode that `xe` appends, as in `name-label ( RW)`. Returns
/// `None` if the text cannot be a label.
fn parse_label(text: &str) -> Option<String> {
    const MAX_LEN: usize = 60;
    let text = text.trim();
    let label = match text.split_once('(') {
        Some((label, access)) if access.trim_end().ends_with("RW)") || access.ends_with("RO)") => {
            label.trim_end()
        }
        _ => text,
    };
    let is_label = !label.is_empty() && label.len() <= MAX_LEN && !label.contains([',', ';', '\t']);
    is_label.then(|| label.to_owned())
}

/// Adds a field. A map such as `cpu_info: cpu_count: 32; socket_count: 2` adds one field per entry.
fn add_field(record: &mut Vec<(String, String)>, label: String, value: &str) {
    let parts = value.split(';').map(|part| part.split_once(':'));
    let parts: Option<Vec<(&str, &str)>> = parts.collect();
    match parts {
        Some(parts) if parts.len() > 1 => {
            let parts = parts.into_iter();
            record.extend(parts.map(|(name, value)| {
                (format!("{label}.{}", name.trim()), value.trim().to_owned())
            }));
        }
        // `xe` prints placeholders for missing references and for fields that lists do not compute.
        _ if value.starts_with("<not in database>") || value == "<expensive field>" => {
            record.push((label, String::new()))
        }
        _ => record.push((label, without_bytes(value).to_owned())),
    }
}

/// Removes the byte count that `ncli` appends, as in `251.3 GiB (269,832,101,888 bytes)`.
fn without_bytes(value: &str) -> &str {
    match value.split_once(" (") {
        Some((amount, rest)) if rest.ends_with(" bytes)") => amount,
        _ => value,
    }
}
