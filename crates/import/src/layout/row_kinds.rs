//! Classifies the rows of a server table as hosts, VMs or neither.
//!
//! The evidence is a type column (“Type”, “Role”), a yes/no column (“Virtual”), or a virtual hardware
//! model. Under any other header, most cells must be words for hosts and VMs.

use std::collections::BTreeSet;

use headroom_model::base::code;

use crate::decode::sheet::Row;
use crate::headers::column_header::{ColumnHeader, compact};
use crate::headers::header_row::{Recognized, RowKind};
use crate::headers::vocabulary::is_one_of;
use crate::layout::labels::{Statistic, parse_label};
use crate::layout::split::Table;
use crate::problems::Problems;
use crate::report::list_names;
use crate::values::platforms::is_product;
use crate::values::states::parse_bool;

/// The classification of a row.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum RowLabel {
    /// A host of VMs.
    Hypervisor,
    /// A physical machine. It counts as a host unless some row is labeled as a hypervisor.
    Physical,
    Vm,
    /// A heading above the cluster's hosts.
    Cluster,
    /// Neither a host nor a VM, such as a switch or a template.
    Other,
}

const LABEL_KEYWORDS: [(RowLabel, &str); 5] = [
    (
        RowLabel::Hypervisor,
        "host hypervisor hypervisorhost virtualizationhost virtualhost virtuellerhost vmhost esx esxi \
         esxihost esxserver virtualisierung virtualization virtualisation hyperv hypervhost hypervisorserver node knoten hyperviseur hote hipervisor anfitrion",
    ),
    (
        RowLabel::Physical,
        "physical physicalserver physicalhost server hardware baremetal blech physisch physique fisico fysiek fizyczny",
    ),
    (
        RowLabel::Vm,
        "vm virtual virtualmachine virtualserver guest virtuell virtuellemaschine virtuel virtuale \
         virtueel wirtualny wirtualna",
    ),
    (RowLabel::Cluster, "cluster failovercluster"),
    (
        RowLabel::Other,
        "template vorlage plantilla storage nas san switch router firewall network ups printer \
         datacenter resourcepool rack",
    ),
];

/// Headers other than “Type” whose columns may contain [`LABEL_KEYWORDS`].
const ROLE_HEADERS: &str = "\
    role roles rolle hostrole noderole purpose zweck function funktion usage verwendung category \
    kategorie class klasse";

/// Headers of yes/no columns that specify whether a machine is virtual.
const IS_VIRTUAL_HEADERS: &str = "virtual isvirtual virtuell virtualized virtualised isvm";

/// Prefixes of the hardware models that VMs report.
const VM_MODEL_PREFIXES: [&str; 7] =
    ["vmware", "virtualmachine", "kvm", "hvmdomu", "standardpc", "virtualbox", "ahv"];

/// Derives a row's label from one cell.
type LabelParser = fn(&str) -> Option<RowLabel>;

/// A column that classifies the rows, with the parser for its cells.
struct LabelColumn {
    index: usize,
    parse: LabelParser,
}

impl LabelColumn {
    /// Finds the first column that distinguishes the rows. “Type” and “Role” take precedence over
    /// “Virtual”, and that over “Model”.
    fn find(table: &Table<'_>) -> Option<LabelColumn> {
        type HeaderFilter = fn(&ColumnHeader) -> bool;
        const STRATEGIES: [(HeaderFilter, LabelParser); 3] = [
            (
                |header| {
                    header.matches("type, host type, server type") || header.is_one_of(ROLE_HEADERS)
                },
                label_from_keyword,
            ),
            (|header| header.is_one_of(IS_VIRTUAL_HEADERS), label_from_yes_no),
            (|header| header.matches("model, host model"), label_from_model),
        ];
        let by_header = STRATEGIES.into_iter().find_map(|(matches_header, parse)| {
            let indices = table.header.indexes_where(matches_header).into_iter();
            let mut candidates = indices.map(|index| LabelColumn { index, parse });
            candidates.find(|column| column.distinguishes_rows(table))
        });
        by_header.or_else(|| LabelColumn::find_by_cells(table))
    }

    fn find_by_cells(table: &Table<'_>) -> Option<LabelColumn> {
        /// A longer table is an export.
        const MAX_ROWS: usize = 1_000;
        let may_be_mixed = table.rows.len() <= MAX_ROWS && table.header.has_memory();
        let indices = table.header.indexes_where(|header| {
            may_be_mixed && (header.is_unknown() || header.matches("type"))
        });
        indices.into_iter().map(|index| LabelColumn { index, parse: label_from_phrase }).find(
            |column| {
                let labels = Vec::from_iter(table.rows.iter().filter_map(|row| column.label(row)));
                2 * labels.len() > table.rows.len()
                    && labels.contains(&RowLabel::Vm)
                    && (labels.contains(&RowLabel::Hypervisor)
                        || labels.contains(&RowLabel::Physical))
            },
        )
    }

    fn label(&self, row: &Row<'_>) -> Option<RowLabel> {
        (self.parse)(row.cell(self.index).trim())
    }

    /// Whether some rows are hosts, and others are something else.
    fn distinguishes_rows(&self, table: &Table<'_>) -> bool {
        let has = |label| table.rows.iter().any(|row| self.label(row) == Some(label));
        let has_hosts = has(RowLabel::Hypervisor) || has(RowLabel::Physical);
        match table.recognized() {
            // In a VM table, the type column may only distinguish VMs from containers.
            Recognized::As(RowKind::Vms) => has(RowLabel::Vm) && has_hosts,
            // A host table may list a “Backup server” among the hypervisors.
            Recognized::As(RowKind::Hosts) => has(RowLabel::Vm) || has(RowLabel::Hypervisor),
            _ => has(RowLabel::Vm),
        }
    }
}

fn label_from_keyword(cell: &str) -> Option<RowLabel> {
    let keyword = compact(cell);
    let entry = LABEL_KEYWORDS.iter().find(|(_, keywords)| is_one_of(&keyword, keywords));
    let is_host_of_product = keyword.strip_suffix("host").is_some_and(is_product);
    entry.map(|(label, _)| *label).or(is_host_of_product.then_some(RowLabel::Hypervisor))
}

/// Also accepts the header words for a host or a VM, and a phrase such as “Linux VM”.
fn label_from_phrase(cell: &str) -> Option<RowLabel> {
    label_from_keyword(cell).or_else(|| match ColumnHeader::new(cell) {
        words if words.matches("vm") || cell.ends_with(" VM") => Some(RowLabel::Vm),
        words => words.matches("host").then_some(RowLabel::Physical),
    })
}

/// Whether a cell is a word for a host of VMs.
pub(crate) fn means_hypervisor(cell: &str) -> bool {
    label_from_keyword(cell) == Some(RowLabel::Hypervisor)
}

fn label_from_yes_no(cell: &str) -> Option<RowLabel> {
    let is_virtual = parse_bool(cell).ok()?;
    Some(if is_virtual { RowLabel::Vm } else { RowLabel::Hypervisor })
}

fn label_from_model(cell: &str) -> Option<RowLabel> {
    let model = compact(cell);
    let is_vm = VM_MODEL_PREFIXES.iter().any(|prefix| model.starts_with(prefix));
    if is_vm {
        Some(RowLabel::Vm)
    } else if model.is_empty() {
        None
    } else {
        Some(RowLabel::Physical)
    }
}

/// Splits a table with a type column into hosts, by cluster, and VMs. Other rows are left out with a
/// warning. A table without such a column is returned unchanged.
pub(crate) fn split_by_row_kind<'a>(table: Table<'a>, problems: &mut Problems) -> Vec<Table<'a>> {
    let column = if table.has_vendor_format() { None } else { LabelColumn::find(&table) };
    let Some(column) = column else {
        warn_about_unknown_types(&table, problems);
        return vec![table];
    };
    let has_label = |label| table.rows.iter().any(|row| column.label(row) == Some(label));
    let (has_hypervisors, has_vms) = (has_label(RowLabel::Hypervisor), has_label(RowLabel::Vm));
    let has_hosts = has_hypervisors || has_label(RowLabel::Physical);
    // The host rows under each cluster heading. The first group has no heading.
    let mut hosts: Vec<(String, Vec<Row<'a>>)> = vec![(String::new(), Vec::new())];
    let (mut vms, mut skipped) = (Vec::new(), Vec::new());
    for row in &table.rows {
        let is_blank = row.cell(column.index).trim().is_empty();
        match column.label(row) {
            Some(RowLabel::Cluster) => hosts.push((column.row_name(row).to_owned(), Vec::new())),
            Some(RowLabel::Vm) => vms.push(*row),
            Some(RowLabel::Other) => skipped.push(column.row_name(row)),
            Some(RowLabel::Physical) if has_hypervisors => skipped.push(column.row_name(row)),
            Some(RowLabel::Hypervisor | RowLabel::Physical) => {
                if let Some((_, rows)) = hosts.last_mut() {
                    rows.push(*row);
                }
            }
            None if has_vms && has_hosts && is_blank && is_total_of_hosts(column.row_name(row)) => {
                skipped.push(column.row_name(row))
            }
            // An unknown type, such as an appliance, is assumed to run on a host.
            None if has_vms => vms.push(*row),
            None if is_blank => {
                if let Some((_, rows)) = hosts.last_mut() {
                    rows.push(*row);
                }
            }
            None => skipped.push(column.row_name(row)),
        }
    }
    problems.warn_names(
        code::LEFT_OUT_ROWS,
        &skipped,
        ("row is", "rows are"),
        "marked as neither a host nor a VM and left out",
        "To include a row, set its type to “Host” or “VM”.",
    );
    let make_part = |kind, rows: Vec<Row<'a>>| {
        let lacks_name = table.header.recognize() == Recognized::No && column.index > 0;
        let mut header = if lacks_name {
            table.header.with_chosen_kind(kind)
        } else {
            table.header.with_row_kind(kind)
        };
        // Under “Cores / vCPUs”, the slash separates the two kinds of rows.
        if let Some(index) =
            header.find_phrase("core per vcpu, cpu core").filter(|_| has_vms && has_hosts)
        {
            header.set_meaning(index, "core");
        }
        let mut part = table.with_rows(kind, header, rows);
        let label_header = table.header.raw().nth(column.index).map(str::to_owned);
        part.read_elsewhere.extend(label_header);
        part.is_kind_stated = true;
        part
    };
    let hosts = hosts.into_iter().map(|(cluster, rows)| {
        let mut part = make_part(RowKind::Hosts, rows);
        if !cluster.is_empty() {
            part.cluster = cluster;
        }
        part
    });
    let hosts: Vec<Table<'a>> = hosts.collect();
    let parts = hosts.into_iter().chain([make_part(RowKind::Vms, vms)]);
    parts.filter(|part| !part.rows.is_empty()).collect()
}

/// Whether a name is a phrase such as “Total physical”.
fn is_total_of_hosts(name: &str) -> bool {
    let means_hosts =
        |word| matches!(label_from_keyword(word), Some(RowLabel::Hypervisor | RowLabel::Physical));
    parse_label(name).is_some_and(|label| label.statistic == Statistic::Sum)
        && name.trim_end_matches('s').split(' ').any(means_hosts)
}

/// Warns if a type column marks only some rows of a host table as hosts.
fn warn_about_unknown_types(table: &Table<'_>, problems: &mut Problems) {
    let are_hosts =
        table.recognized() == Recognized::As(RowKind::Hosts) && !table.has_vendor_format();
    let Some(index) = table.header.find_phrase("type").filter(|_| are_hosts) else { return };
    let types = BTreeSet::from_iter(
        table.rows.iter().map(|row| row.cell(index).trim()).filter(|cell| !cell.is_empty()),
    );
    let (known, unknown): (Vec<_>, Vec<_>) =
        types.into_iter().partition(|cell| label_from_phrase(cell).is_some());
    if !known.is_empty() && !unknown.is_empty() {
        let cause =
            format!("The rows with these types are read as hosts: {}.", list_names(&unknown));
        problems.warn_input(
            code::LOST_MEANING,
            cause,
            "If some are VMs, use the types “Host” and “VM”.",
        );
    }
}

impl LabelColumn {
    /// The first non-empty cell outside the label column.
    fn row_name<'a>(&self, row: &Row<'a>) -> &'a str {
        let cells = row.cells().enumerate().filter(|(index, _)| *index != self.index);
        let mut cells = cells.map(|(_, cell)| cell.trim());
        cells.find(|cell| !cell.is_empty()).unwrap_or_default()
    }
}
