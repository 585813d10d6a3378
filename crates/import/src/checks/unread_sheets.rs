//! Reports the sheets and tables that were not imported, with the reason.

use headroom_model::base::code;
use headroom_model::base::problem::{Place, Problem, Severity};
use headroom_model::base::words::counted;
use headroom_model::model::CheckKind;
use headroom_model::model::NoteResult;

use super::leftover_tables::SKIP_REASON;
use crate::decode::sheet::Row;
use crate::facts::Origin;
use crate::formats;
use crate::headers::column_header::compact;
use crate::headers::columns::Column;
use crate::headers::header_row::{HeaderRow, RowKind};
use crate::headers::vocabulary::is_one_of;
use crate::input::Sources;
use crate::inventory::{Inventory, TableRecord};
use crate::layout::skipped_ha_state::note_skipped_ha_state;
use crate::layout::source::Source;
use crate::problems::Problems;
use crate::readings::{Inquiry, Subject};
use crate::report::list_names;

/// Headers of RVTools sheets about components such as disks, adapters, switches and licenses. Their
/// rows refer to hosts or VMs but do not define them.
const COMPONENT_HEADERS: &str = "\
    wwn, wakeon, macchanges, subnetmask, hostmembers, path1state, diskkey, niclabel, startsconnected, devicenode, \
    quiesced, toolsversion, apitype, resourcepoolname, costunit, internalsortcolumn, messagetype, rvtoolsmajorversion";

/// The RVTools sheets that repeat the custom attributes of VMs, and that define no VM and no rule.
const DETAIL_SHEETS: &str = "vcpu vdisk vpartition vnetwork vfloppy vcd vusb vsnapshot vtools";

const NO_RELEVANT_COLUMNS: &str = "no host or VM columns with memory";

impl Source {
    pub(crate) fn is_rvtools_detail(&self) -> bool {
        is_one_of(&self.sheet.name.to_ascii_lowercase(), DETAIL_SHEETS)
    }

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
    /// Records the skipped sheets. Each sheet that lacks just one column gets its own warning, and
    /// the rest share one, apart from the `leftovers`, which have a question.
    pub(crate) fn record_unread_sheets(&mut self, sources: &Sources, leftovers: &[&Source]) {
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
            if leftovers.iter().any(|leftover| std::ptr::eq(*leftover, source)) {
                let (location, rows) = (source.location(), source.sheet.row_count() - 1);
                self.tables.push(TableRecord {
                    location,
                    rows,
                    skip_reason: SKIP_REASON,
                    ..TableRecord::default()
                });
                continue;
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
                        let refusal = Problem { severity: Severity::Error, ..warning.clone() };
                        self.no_vms_error.get_or_insert(refusal);
                    }
                    self.problems.push(warning);
                }
            }
        }
        if !unrelated_sheets.is_empty() {
            self.problems.inform(
                code::UNREAD_LIST,
                format!(
                    "{} left out, because no hosts or VMs with memory were found there: {}.",
                    counted(unrelated_sheets.len() as u64, "sheet is", "sheets are"),
                    list_names(&unrelated_sheets)
                ),
                "No action is needed unless these sheets contain hosts or VMs.",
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

impl Inventory {
    /// Reports each of several files in which no table was recognized. The exports of tools have many such files.
    pub(crate) fn check_unread_files(&self, sources: &Sources, problems: &mut Problems) {
        if self.mappings.iter().any(|table| !table.format.is_empty()) {
            return;
        }
        let is_unrecognized = |table: &TableRecord| {
            table.mapping.as_ref().is_some_and(|mapping| {
                mapping.kind.is_none()
                    && table.skip_reason.is_empty()
                    && !mapping.is_skipped_by_choice
            })
        };
        for file in
            sources.sheets.chunk_by(|a, b| a.file == b.file).filter(|file| !file[0].file.is_empty())
        {
            let locations: Vec<String> = file.iter().map(|source| source.location()).collect();
            let mut tables =
                self.tables.iter().filter(|table| locations.contains(&table.location)).peekable();
            if tables.peek().is_some() && tables.all(is_unrecognized) {
                let cause = format!(
                    "Nothing in {} was read.",
                    headroom_model::units::excerpt(&file[0].file)
                );
                let problem = Problem::warning(
                    code::UNREAD_LIST,
                    Place::Text,
                    cause,
                    "Leave the file out if it lists no hosts, VMs or rules.",
                );
                problems.push_for(
                    Origin::default(),
                    problem,
                    Some((CheckKind::Inventory, NoteResult::Unread)),
                );
            }
        }
    }
}

impl Sources {
    /// Asks about each file of an archive that was not read.
    pub(crate) fn skipped_file_inquiries(&self) -> Vec<Inquiry> {
        let inquiry = |(name, reason): &(String, Problem)| Inquiry {
            name: name.clone(),
            subject: Subject::File,
            code: code::INCOMPLETE,
            cause: format!(
                "The file “{}” in the archive was not read. {}",
                headroom_model::units::excerpt(name),
                reason.cause
            ),
            correction: "If it lists hosts or VMs, save it as CSV or .xlsx.",
        };
        self.skipped_files.iter().map(inquiry).collect()
    }
}
