//! Finds the unread columns of a generic table that may show that some rows are no hosts in service.
//!
//! `mapping` pairs the meaning of each mapped column with its index.

use std::collections::BTreeSet;

use headroom_model::base::Interner;
use headroom_model::base::code;
use headroom_model::model::HostState;
use headroom_model::units::excerpt;

use crate::decode::sheet::Row;
use crate::headers::column_header::{ColumnHeader, compact};
use crate::headers::columns::Column;
use crate::headers::vocabulary::{MAINTENANCE, is_one_of};
use crate::inventory::AmbiguousColumn;
use crate::layout::split::Table;
use crate::readings::{ColumnPlace, Inquiry, Subject};
use crate::report::list_names;
use crate::values::states;

const HYPERVISORS: &str = "esxi vsphere proxmox xcpng xenserver hyperv ahv nutanix";

/// Finds the rejected state columns in which the hosts differ.
pub(crate) fn find_unread_states(table: &Table<'_>, rejected: &[(Column, usize)]) -> Vec<Inquiry> {
    let differing = rejected.iter().filter(|(column, index)| {
        let cells = table.rows.iter().map(|row| compact(row.cell(*index)));
        matches!(column, Column::ReportedState | Column::OtherState)
            && Interner::from_iter(cells).len() > 1
    });
    differing
        .map(|(_, index)| about_states(table, *index, "If it does, use Up or Down in this column."))
        .collect()
}

/// The question about a column of states that are not recognized.
fn about_states(table: &Table<'_>, index: usize, correction: &'static str) -> Inquiry {
    let place = table.place(index);
    let cause = format!(
        "The column “{}” is ignored, because its values are not recognized. It may mark some \
         hosts as out of service. {}",
        excerpt(&place.name),
        place.see_cell(table.first_value(index))
    );
    about_hosts(place, cause, correction)
}

/// Finds the rejected yes/no columns whose values are exactly two unrecognized words.
pub(crate) fn find_unrecognized_flags(
    table: &Table<'_>,
    mapping: &[(Column, usize)],
    rejected: &[(Column, usize)],
) -> Vec<AmbiguousColumn> {
    /// Longer words are names, such as that of a host's administrator.
    const MAX_WORD_CHARS: usize = 6;
    let cells = |index: usize| table.rows.iter().map(move |row| row.cell(index).trim());
    let is_word = |cell: &str| {
        cell.chars().all(char::is_alphabetic) && cell.chars().count() <= MAX_WORD_CHARS
    };
    let flag_columns = rejected.iter().filter(|(column, index)| {
        let words: Interner<&str> = cells(*index).collect();
        let is_flag = matches!(column, Column::Maintenance | Column::Enabled | Column::Live);
        is_flag && words.len() == 2 && words.into_iter().all(is_word)
    });
    let describe = |&(_, index): &(Column, usize)| {
        let first = table.first_value(index);
        AmbiguousColumn {
            inquiry: about_states(table, index, "If it does, use yes or no in this column."),
            hosts: partition_hosts(table, mapping, &|row| row.cell(index).trim() == first),
        }
    };
    flag_columns.map(describe).collect()
}

/// The question whether a column shows that some rows are no hosts in service.
fn about_hosts(place: ColumnPlace, cause: String, correction: &'static str) -> Inquiry {
    Inquiry {
        name: place.name,
        subject: Subject::Hosts,
        code: code::DOUBTFUL_HOST,
        cause,
        correction,
    }
}

/// The names of the hosts whose rows satisfy `predicate`, and the names of the others.
fn partition_hosts(
    table: &Table<'_>,
    mapping: &[(Column, usize)],
    predicate: &dyn Fn(&Row<'_>) -> bool,
) -> [Vec<String>; 2] {
    let name_column = mapping.iter().find(|(column, _)| *column == Column::Name);
    [true, false].map(|wanted| {
        let rows = table.rows.iter().filter(|row| predicate(row) == wanted);
        let names = rows.filter_map(|row| Some(row.cell(name_column?.1).trim().to_owned()));
        names.collect()
    })
}

/// Finds the unrecognized columns that are yes for some hosts and no for others, because they may
/// mark hosts as out of service.
pub(crate) fn find_ambiguous_flags(
    table: &Table<'_>,
    mapping: &[(Column, usize)],
    chosen: &[usize],
) -> Vec<AmbiguousColumn> {
    /// Features that can be on or off without taking a host out of service.
    const UNRELATED_PARTS: &str = "\
        gpu ssd nvme ssh ntp tpm drs vmotion evc backup monitor licen encrypt ipmi idrac ilo \
        thread boot vsan fc iscsi cstate powerstate turbo firewall antivir";
    // “Up” and “Down” also count as yes and no.
    let parse_flag = |cell: &str| {
        let is_in_service = |state| state == HostState::InService;
        states::parse_bool(cell).or_else(|_| states::host_state(cell).map(is_in_service))
    };
    let headers = table.header.columns().enumerate();
    let is_unread = |index| !mapping.iter().any(|(_, mapped)| *mapped == index);
    let ambiguous = headers.filter(|(index, header)| {
        let cells = || table.rows.iter().map(|row| row.cell(*index).trim());
        let flags = || cells().filter(|cell| !cell.is_empty()).map(parse_flag);
        let is_unrelated = header.has_part(UNRELATED_PARTS);
        is_unread(*index)
            && !chosen.contains(index)
            && !is_unrelated
            && !cells().any(|cell| cell == "-" || cell.parse::<f64>().is_ok())
            && flags().all(|flag| flag.is_ok())
            && flags().any(|flag| flag == Ok(true))
            // Among check marks, an empty cell means no.
            && (flags().any(|flag| flag == Ok(false)) || cells().any(str::is_empty))
    });
    let describe = |(index, header): (usize, &ColumnHeader)| {
        let place = table.place(index);
        let cause = format!(
            "The column “{}” is ignored, although it is yes for some hosts and no for others. {}",
            excerpt(&place.name),
            place.see_cell(table.first_value(index))
        );
        let correction =
            "If it shows which hosts can run VMs, rename it to “In service” or “Maintenance”.";
        // A header such as “Under maintenance” needs a warning regardless of where VMs run.
        let always_warn = header.has_part(MAINTENANCE) && !header.is_about_contract();
        AmbiguousColumn {
            inquiry: about_hosts(place, cause, correction),
            // The warning is dropped if both groups run VMs, which empty groups never do.
            hosts: if always_warn {
                Default::default()
            } else {
                partition_hosts(table, mapping, &|row| {
                    parse_flag(row.cell(index).trim()) == Ok(true)
                })
            },
        }
    };
    ambiguous.map(describe).collect()
}

/// Operating systems that can be that of a KVM host, or of any other server.
const OTHER_SYSTEMS: &str = "ubuntu debian centos rhel redhat rocky almalinux suse sles truenas \
    freenas synology qnap openmediavault veeam freebsd macos solaris";

fn contains_any(cell: &str, names: &str) -> bool {
    let cell = compact(cell);
    names.split_whitespace().any(|name| cell.contains(name))
}

/// Whether a column has both hypervisors and other operating systems.
fn mixes_systems(table: &Table<'_>, index: usize) -> bool {
    let has_any = |names| table.rows.iter().any(|row| contains_any(row.cell(index), names));
    has_any(HYPERVISORS) && has_any(OTHER_SYSTEMS)
}

/// Asks about the columns that mix hypervisors with operating systems that may not run VMs.
pub(crate) fn non_hypervisors(table: &Table<'_>) -> Vec<Inquiry> {
    let describe = |index: usize| {
        let cells = table.rows.iter().map(|row| row.cell(index).trim());
        let systems = cells.filter(|cell| contains_any(cell, OTHER_SYSTEMS));
        let finding = "These hosts have an operating system that may not be a hypervisor";
        about_systems(table, index, finding, systems.collect())
    };
    let columns = 0..table.header.raw().count();
    columns.filter(|index| mixes_systems(table, *index)).map(describe).collect()
}

/// The question about these cells of a column. `finding` says what their rows are.
fn about_systems(
    table: &Table<'_>,
    index: usize,
    finding: &str,
    systems: BTreeSet<&str>,
) -> Inquiry {
    let place = table.place(index);
    let cause = format!(
        "{finding}, but are counted: {}. {}",
        list_names(&Vec::from_iter(systems)),
        place.see_column()
    );
    about_hosts(place, cause, "If they do not run VMs, remove them from the table.")
}

/// Finds the columns that describe some rows as a NAS, a router or another system that is no hypervisor.
pub(crate) fn find_appliances(
    table: &Table<'_>,
    mapping: &[(Column, usize)],
) -> Vec<AmbiguousColumn> {
    const HEADER_PARTS: &str = "system software platform plattform hypervis model hardware device \
        vendor manufacturer hersteller role rolle purpose function funktion";
    const PRODUCTS: &str = "truenas freenas xigmanas synology qnap openmediavault diskstation \
        opnsense pfsense openwrt routeros mikrotik vyos fortios raspberry raspbian macos homeassistant";
    const KINDS: &str = "nas san router firewall switch";
    let is_appliance = |cell: &str| {
        let is_backup_server = contains_any(cell, "proxmoxbackup proxmoxmail");
        is_backup_server
            || is_one_of(&compact(cell), KINDS)
            || contains_any(cell, PRODUCTS) && !contains_any(cell, HYPERVISORS)
    };
    let describes_machine = |header: &ColumnHeader| {
        header.is_one_of("os type typ")
            || header.has_part(HEADER_PARTS) && !header.has_part("storage file")
    };
    let describe = |index: usize| {
        let cells = table.rows.iter().map(|row| row.cell(index).trim());
        let systems = BTreeSet::from_iter(cells.filter(|cell| is_appliance(cell)));
        let [hosts, _] = partition_hosts(table, mapping, &|row| is_appliance(row.cell(index)));
        (!systems.is_empty() && !mixes_systems(table, index)).then(|| AmbiguousColumn {
            inquiry: about_systems(table, index, "These machines may not be hypervisors", systems),
            hosts: [hosts.clone(), hosts],
        })
    };
    table.header.indexes_where(describes_machine).into_iter().filter_map(describe).collect()
}
