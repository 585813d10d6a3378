//! Reports the sheets and tables that were not imported, with the reason.

use std::collections::BTreeSet;

use crate::base::problem::{Place, Problem, Severity};
use crate::decode::sheet::Row;
use crate::formats;
use crate::headers::column_header::compact;
use crate::headers::columns::Column;
use crate::headers::header_row::{HeaderRow, RowKind};
use crate::headers::vocabulary::is_one_of;
use crate::input::{Source, Sources};
use crate::inventory::{Inventory, TableRecord};
use crate::layout::skipped_ha_state::note_skipped_ha_state;
use crate::problems::Problems;
use crate::report::{into_warning, refusal};
use headroom_document::code;

/// Headers of RVTools sheets about components such as disks, adapters, switches and licenses. Their
/// rows refer to hosts or VMs but do not define them.
const COMPONENT_HEADERS: &str = "\
    wwn, wakeon, macchanges, subnetmask, hostmembers, path1state, diskkey, niclabel, startsconnected, devicenode, \
    quiesced, toolsversion, apitype, resourcepoolname, costunit, internalsortcolumn, messagetype, rvtoolsmajorversion";

const NO_RELEVANT_COLUMNS: &str = "no host or VM columns with memory";

impl Source {
    /// Whether the sheet is skipped, because only its headers were decoded or it lists only
    /// components.
    pub(crate) fn is_unread(&self) -> bool {
        let mut rows = self.sheet.rows();
        let lists_components = rows.next().is_some_and(|row| lists_components(&row));
        // Concatenated files have more header rows, which may start a relevant table.
        let is_rvtools_header = |cell: &str| cell.eq_ignore_ascii_case("VI SDK Server");
        self.sheet.is_unread
            || lists_components && !rows.any(|row| row.cells().any(is_rvtools_header))
    }
}

fn lists_components(headers: &Row<'_>) -> bool {
    let is_rvtools_header = |header| is_one_of(&compact(header), "visdkserver rvtoolsversion");
    headers.cells().any(is_rvtools_header) && {
        let header = HeaderRow::new(headers);
        header.has_key(COMPONENT_HEADERS) && formats::matching_formats(&header).is_empty()
    }
}

impl Inventory {
    /// Reports a table without readable rows. `first_problem` is the error in its first row, if it
    /// has rows.
    pub(crate) fn refuse_rows(&mut self, kind: RowKind, first_problem: Option<Problem>) {
        if let (RowKind::Vms, Some(first_problem)) = (kind, first_problem) {
            self.problems.refuse(no_readable_vms_error(first_problem));
        }
        self.reject_table(no_rows_error(kind), into_warning(no_rows_error(kind)));
    }

    /// Records how many rows of a table describe something other than hosts and VMs, such as
    /// storage.
    pub(crate) fn record_ignored_rows(&mut self, place: String, rows: usize) {
        if rows > 0 {
            self.tables.push(TableRecord {
                location: place,
                skip_reason: "no hosts or VMs",
                rows,
                ..TableRecord::default()
            });
        }
    }

    /// Records the skipped sheets. Each sheet that lacks just one column gets its own warning, and
    /// the rest share one.
    pub(crate) fn record_unread_sheets(&mut self, sources: &Sources) {
        let mut unrelated_sheets = Vec::new();
        let unread = sources.sheets.iter();
        for source in unread.filter(|source| source.is_unread()) {
            if let Some(headers) = source.sheet.rows().next() {
                note_skipped_ha_state(
                    &HeaderRow::new(&headers),
                    &source.location(),
                    &mut self.problems,
                );
            }
            let near_match = find_near_match(source);
            self.tables.push(TableRecord {
                location: source.location(),
                skip_reason: match near_match {
                    Some(_) => "a column is missing",
                    None => NO_RELEVANT_COLUMNS,
                },
                ..TableRecord::default()
            });
            match near_match {
                None => unrelated_sheets.push(match source.sheet.name.as_str() {
                    "" => source.file.as_str(),
                    name => name,
                }),
                Some(near_match) => {
                    let warning = missing_column_warning(source, near_match);
                    if warning.code.0 == code::INCOMPLETE {
                        let refusal = Problem {
                            severity: Severity::Error,
                            ..warning.clone()
                        };
                        self.no_vms_error.get_or_insert(refusal);
                    }
                    self.problems.push(warning);
                }
            }
        }
        self.problems.warn_names(
            code::UNREAD_LIST,
            &unrelated_sheets,
            ("sheet is", "sheets are"),
            "left out, because no hosts or VMs with memory were found there",
            "No action is needed unless these sheets contain hosts or VMs.",
        );
    }
}

impl Inventory {
    /// Removes the planned or retired hosts at the ascending indices `planned`, unless their table
    /// has no others. `table_start` is the index of that table's first host.
    pub(crate) fn remove_planned_hosts(&mut self, table_start: usize, planned: &[usize]) {
        if planned.is_empty() || planned.len() == self.hosts.len() - table_start {
            return;
        }
        let names = planned.iter().filter_map(|&index| self.hosts.get(index));
        let names: Vec<&str> = names.map(|host| host.host.name.as_str()).collect();
        self.problems.warn_names(
            code::LEFT_OUT_ROWS,
            &names,
            ("host is", "hosts are"),
            "marked as planned or retired and left out",
            "Remove the note if the host is in service.",
        );
        for &index in planned.iter().rev() {
            self.hosts.remove(index);
        }
    }

    /// Warns about VMs that appear only in a table without memory. Tables of disks or snapshots
    /// cause no warning, because another table lists their VMs.
    pub(crate) fn check_vms_without_memory(&self, problems: &mut Problems) {
        let imported = self.vms.iter().map(|record| record.vm.name.to_lowercase());
        let imported: BTreeSet<String> = imported.collect();
        let names: BTreeSet<&str> = self.vms_without_memory.iter().map(String::as_str).collect();
        let is_missing = |name: &&str| !imported.contains(&name.to_lowercase());
        let missing: Vec<&str> = names.into_iter().filter(is_missing).collect();
        if !imported.is_empty() {
            problems.warn_names(
                code::INCOMPLETE,
                &missing,
                ("VM is", "VMs are"),
                "listed only in a table without memory and left out",
                "Add a memory column to that table.",
            );
        }
    }
}

fn missing_column_warning(source: &Source, (kind, format_name, column): NearMatch) -> Problem {
    Problem::warning(
        match kind {
            RowKind::Vms => code::INCOMPLETE,
            _ => code::UNREAD_LIST,
        },
        Place::Text,
        format!(
            "{} was not imported. It looks like {format_name}, but has no column “{column}”.",
            source.location()
        ),
        "Export it again with this column, or rename the matching column.",
    )
}

/// A format that a sheet almost matches, as (row kind, format name, missing column).
type NearMatch = (RowKind, &'static str, &'static str);

fn find_near_match(source: &Source) -> Option<NearMatch> {
    let headers = source.sheet.rows().next()?;
    let header = HeaderRow::new(&headers);
    let has_column = |column| {
        let (columns, _) = header.map_by_words(RowKind::Vms);
        columns.iter().any(|(candidate, _)| *candidate == column)
    };
    let are_vms = header.recognize() == crate::headers::header_row::Recognized::As(RowKind::Vms);
    match formats::near_match(&header) {
        _ if lists_components(&headers) => None,
        Some((format, missing)) => Some((format.rows, format.name, missing)),
        None if are_vms && has_column(Column::Vcpus) => {
            Some((RowKind::Vms, "a list of VMs", "Memory (GiB)"))
        }
        None => None,
    }
}

fn no_rows_error(kind: RowKind) -> Problem {
    let noun = match kind {
        RowKind::Hosts => "hosts",
        _ => "VMs",
    };
    refusal(
        code::NO_ROWS,
        format!("The table of {noun} has no readable rows."),
        "Give each row a name and a memory size, such as 16 GiB.",
    )
}

/// The error for a VM table without readable rows. Importing only the hosts would make the cluster
/// look safe.
fn no_readable_vms_error(first_problem: Problem) -> Problem {
    let error = no_rows_error(RowKind::Vms);
    Problem {
        cause: format!("{} {}", error.cause, first_problem.cause),
        place: first_problem.place,
        ..error
    }
}
