//! Reports the sheets and tables that were not imported, with the reason.

use std::collections::BTreeSet;

use crate::base::problem::{Place, Problem, Severity};
use crate::decode::sheet::Row;
use crate::decode::source::{Source, Sources};
use crate::headers::columns::Column;
use crate::headers::header::{Header, RowKind};
use crate::headers::titles::compact;
use crate::headers::vocabulary::is_one_of;
use crate::inventory::{Inventory, TableRecord};
use crate::layout::skipped_ha_state::note_skipped_ha_state;
use crate::problems::Problems;
use crate::report::{left_out, refusal};
use crate::vendors;
use headroom_document::code;

/// Titles of RVTools' sheets about disks, adapters, switches, licences and the like: each row names a host or a VM, and
/// is none.
const OF_PARTS: &str = "\
    wwn, wakeon, macchanges, subnetmask, hostmembers, path1state, diskkey, niclabel, startsconnected, devicenode, \
    quiesced, toolsversion, apitype, resourcepoolname, costunit, internalsortcolumn, messagetype, rvtoolsmajorversion";

const NO_PART: &str = "no host or VM columns with memory";

impl Source {
    /// Whether nothing is read of it: only its titles were unpacked, or all of it is about parts of hosts and VMs.
    pub(crate) fn is_unread(&self) -> bool {
        let mut rows = self.sheet.rows();
        let is_about_parts = rows.next().is_some_and(|row| is_about_parts(&row));
        // People join files to one.
        let is_title = |cell: &str| cell.eq_ignore_ascii_case("VI SDK Server");
        self.sheet.is_unread || is_about_parts && !rows.any(|row| row.cells().any(is_title))
    }
}

fn is_about_parts(titles: &Row<'_>) -> bool {
    let is_of_rvtools = |title| is_one_of(&compact(title), "visdkserver rvtoolsversion");
    titles.cells().any(is_of_rvtools) && {
        let header = Header::new(titles);
        header.has_key(OF_PARTS) && vendors::recognised(&header).is_empty()
    }
}

impl Inventory {
    /// A list of which no row was read; `first` is what is wrong with the first, if it has any.
    pub(crate) fn refuse_rows(&mut self, rows: RowKind, first: Option<Problem>) {
        if let (RowKind::Vms, Some(first)) = (rows, first) {
            self.problems.refuse(none_read(first));
        }
        self.refuse(no_rows(rows), left_out(no_rows(rows)));
    }

    /// Notes rows of a list that are about other things than its hosts and VMs, such as storage.
    pub(crate) fn note_others(&mut self, place: String, rows: usize) {
        if rows > 0 {
            self.tables.push(TableRecord {
                place,
                why_not: "no hosts or VMs",
                rows,
                ..TableRecord::default()
            });
        }
    }

    /// Names the sheets of which only the titles were read: one by one where they lack little.
    pub(crate) fn record_unread_sheets(&mut self, sources: &Sources) {
        let mut others = Vec::new();
        let unread = sources.sheets.iter();
        for source in unread.filter(|source| source.is_unread()) {
            if let Some(titles) = source.sheet.rows().next() {
                note_skipped_ha_state(&Header::new(&titles), &source.place(), &mut self.problems);
            }
            let lacking = lacking(source);
            self.tables.push(TableRecord {
                place: source.place(),
                why_not: match lacking {
                    Some(_) => "a column is missing",
                    None => NO_PART,
                },
                ..TableRecord::default()
            });
            match lacking {
                None => others.push(match source.sheet.name.as_str() {
                    "" => source.file.as_str(),
                    name => name,
                }),
                Some(lacking) => {
                    let said = says_lacking(source, lacking);
                    if said.code.0 == code::INCOMPLETE {
                        let refusal = Problem {
                            severity: Severity::Error,
                            ..said.clone()
                        };
                        self.undescribed.get_or_insert(refusal);
                    }
                    self.problems.push(said);
                }
            }
        }
        self.problems.warn_names(
            code::UNREAD_LIST,
            &others,
            ("sheet is", "sheets are"),
            "left out, because no hosts or VMs with memory were found there",
            "No action is needed unless these sheets contain hosts or VMs.",
        );
    }
}

impl Inventory {
    /// Hosts that are planned or gone, beside others that are there; `first` is the first of their list.
    pub(crate) fn leave_out_absent(&mut self, first: usize, absent: &[usize]) {
        if absent.is_empty() || absent.len() == self.hosts.len() - first {
            return;
        }
        let names = absent.iter().filter_map(|&at| self.hosts.get(at));
        let names: Vec<&str> = names.map(|host| host.host.name.as_str()).collect();
        self.problems.warn_names(
            code::LEFT_OUT_ROWS,
            &names,
            ("host is", "hosts are"),
            "marked as planned or retired and left out",
            "Remove the note if the host is in service.",
        );
        for &at in absent.iter().rev() {
            self.hosts.remove(at);
        }
    }

    /// VMs that are only in a list without memory are missing; lists of disks or snapshots name VMs that
    /// another list has.
    pub(crate) fn check_vms_without_memory(&self, problems: &mut Problems) {
        let known = self.vms.iter().map(|record| record.vm.name.to_lowercase());
        let known: BTreeSet<String> = known.collect();
        let names: BTreeSet<&str> = self.without_memory.iter().map(String::as_str).collect();
        let is_missing = |name: &&str| !known.contains(&name.to_lowercase());
        let missing: Vec<&str> = names.into_iter().filter(is_missing).collect();
        if !known.is_empty() {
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

fn says_lacking(source: &Source, (of, what, column): Lacking) -> Problem {
    Problem::warning(
        match of {
            RowKind::Vms => code::INCOMPLETE,
            _ => code::UNREAD_LIST,
        },
        Place::Text,
        format!(
            "{} was not imported. It looks like {what}, but has no column “{column}”.",
            source.place()
        ),
        "Export it again with this column, or rename the matching column.",
    )
}

/// What a sheet nearly lists and is, and the column that it lacks.
type Lacking = (RowKind, &'static str, &'static str);

fn lacking(source: &Source) -> Option<Lacking> {
    let titles = source.sheet.rows().next()?;
    let header = Header::new(&titles);
    let has = |column| {
        let (found, _) = header.columns(RowKind::Vms);
        found.iter().any(|(known, _)| *known == column)
    };
    let are_vms = header.recognised() == crate::headers::header::Recognised::As(RowKind::Vms);
    match vendors::nearly(&header) {
        _ if is_about_parts(&titles) => None,
        Some((format, missing)) => Some((format.rows, format.name, missing)),
        None if are_vms && has(Column::Vcpus) => {
            Some((RowKind::Vms, "a list of VMs", "Memory (GiB)"))
        }
        None => None,
    }
}

fn no_rows(rows: RowKind) -> Problem {
    let of = match rows {
        RowKind::Hosts => "hosts",
        _ => "VMs",
    };
    refusal(
        code::NO_ROWS,
        format!("The table of {of} has no readable rows."),
        "Give each row a name and a memory size, such as 16 GiB.",
    )
}

/// A list of VMs without one that can be read: its hosts alone would survive anything.
fn none_read(first: Problem) -> Problem {
    let none = no_rows(RowKind::Vms);
    Problem {
        cause: format!("{} {}", none.cause, first.cause),
        place: first.place,
        ..none
    }
}
