//! Finds the cells in which a host without VMs differs from the hosts that run VMs.
//!
//! No vocabulary has every word for “out of service”, so any such cell may be one. Spare hosts are
//! common, so the question counts only if the result depends on the host, which the assessment tests.

use std::collections::{BTreeMap, BTreeSet};

use headroom_model::base::code;

use crate::headers::column_header::{ColumnHeader, compact};
use crate::headers::meaning::Meaning;
use crate::inventory::{HostRecord, TellingColumn};
use crate::readings::{self, ColumnPlace, Inquiry, Subject};

/// The column with this header, unless it only describes or identifies the hardware.
pub(super) fn telling(header: &ColumnHeader, index: usize) -> Option<TellingColumn> {
    const HARDWARE: &str = "model vendor manufacturer hersteller hardware cpu proces prozessor \
        serial serien servicetag assettag inventar bios firmware address adress ipmi idrac bmc fqdn \
        warranty garantie";
    let is_hardware = header.has_part(HARDWARE)
        || header.is_one_of("ip mac sn ilo rack slot make brand nic nics");
    let is_state = header.has_part("status state zustand etat estado stato");
    (is_state || !is_hardware).then_some(TellingColumn { index, is_state })
}

/// The wordings that the hosts with VMs have in each column.
pub(super) struct UsualCells {
    hosts: usize,
    /// The wordings, and how many hosts have one, by the index of the column.
    columns: BTreeMap<usize, (BTreeSet<String>, usize)>,
}

impl UsualCells {
    pub(super) fn new<'a>(hosts: impl Iterator<Item = &'a HostRecord>) -> UsualCells {
        let mut usual = UsualCells { hosts: 0, columns: BTreeMap::new() };
        for host in hosts {
            usual.hosts += 1;
            for (index, cell) in &host.notes.remarks {
                let (wordings, count) = usual.columns.entry(*index).or_default();
                wordings.insert(wording(cell));
                *count += 1;
            }
        }
        usual
    }

    /// The remarks of a host that no host with VMs has, in a column of states or one in which those agree.
    pub(super) fn differences<'a>(&self, host: &'a HostRecord) -> Vec<&'a (usize, String)> {
        let differs = |(index, cell): &&(usize, String)| {
            let column = host.notes.telling.iter().find(|column| column.index == *index);
            column.is_some_and(|column| match self.columns.get(index) {
                None => self.hosts > 0,
                Some((wordings, count)) => {
                    let agree = wordings.len() == 1 && *count == self.hosts;
                    (agree || column.is_state) && !wordings.contains(&wording(cell))
                }
            })
        };
        host.notes.remarks.iter().filter(differs).collect()
    }
}

/// The letters of a cell. Cells that differ only in numbers, as versions and dates do, say the same.
fn wording(cell: &str) -> String {
    compact(cell).chars().filter(|c| c.is_alphabetic()).collect()
}

/// The question about these hosts. No warning carries it, so its text has the answer.
pub(super) fn inquiry(place: &ColumnPlace, hosts: &str) -> Inquiry {
    Inquiry {
        name: place.name.clone(),
        subject: Subject::Hosts,
        code: code::DIFFERING_HOST,
        cause: format!(
            "The result depends on hosts that have no VMs and may not be in service: {hosts}. If \
             they are, ignore the column in the import, with {} in the CLI. {}",
            readings::option(&place.name, Meaning::Ignore),
            place.see_column()
        ),
        correction: "If such a host is not in service, remove its row.",
    }
}
