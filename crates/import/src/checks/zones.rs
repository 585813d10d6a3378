//! Detects columns that partition the hosts and their VMs in the same way.
//!
//! If one host and its VMs have “Zone: LAN”, and another host and its VMs have “Zone: DMZ”, the zones
//! may be separate clusters or placement rules. The inventory does not show which, so the user is
//! asked.

use std::collections::{BTreeMap, BTreeSet};

use headroom_model::base::code;
use headroom_model::units::excerpt;

use crate::formats;
use crate::headers::column_header::ColumnHeader;
use crate::headers::columns;
use crate::headers::header_row::{Recognized, RowKind};
use crate::headers::vocabulary::is_one_of;
use crate::inventory::short_name;
use crate::layout::split::Table;
use crate::readings::{Inquiry, Subject};

/// Asks about zone columns in generic host and VM tables.
pub(crate) fn zones(tables: &[Table<'_>]) -> Vec<Inquiry> {
    let generic_tables = |kind| {
        let matching =
            tables.iter().filter(move |table| table.recognized() == Recognized::As(kind));
        matching.filter(|table| formats::matching_formats(&table.header).is_empty())
    };
    let mut inquiries = Vec::new();
    for hosts in generic_tables(RowKind::Hosts) {
        let columns = generic_tables(RowKind::Vms).flat_map(|vms| zone_columns(hosts, vms));
        inquiries.extend(BTreeSet::from_iter(columns).into_iter().map(|index| {
            let place = hosts.place(index);
            let cause = format!(
                "A column divides the hosts and their VMs into zones that VMs may be unable to \
                 leave: {}. All hosts are counted as one cluster. {}",
                excerpt(&place.name),
                place.see_cell(hosts.first_value(index))
            );
            Inquiry {
                name: place.name,
                subject: Subject::Clusters,
                code: code::UNCLEAR_CLUSTERS,
                cause,
                correction: "If VMs stay in their zone, rename the column to “Cluster”, or enter \
                             their possible owners.",
            }
        }));
    }
    inquiries
}

/// The columns of the hosts that both tables share, in which the hosts differ and each VM has the value of
/// its host.
fn zone_columns(hosts: &Table<'_>, vms: &Table<'_>) -> Vec<usize> {
    /// Columns that do not imply zones. For example, a host's location does not restrict where its
    /// VMs may run.
    const EXCLUDED: &str =
        "cluster site standort rack chassis datacenter rechenzentrum host state status os location";
    let name_column = hosts.header.find_phrase(columns::HOST_NAMES);
    let host_column = vms.header.find_phrase("host, current host, on, host on, host name");
    let (Some(name_column), Some(host_column)) = (name_column, host_column) else {
        return Vec::new();
    };
    let may_be_zone = |header: &ColumnHeader| {
        header.unit.is_empty()
            && !is_one_of(&header.key, EXCLUDED)
            && !header.matches("count, memory, core, cpu, thread, socket")
            && !vms.read_elsewhere.contains(&header.raw)
    };
    let indexes = hosts.header.indexes_where(may_be_zone).into_iter();
    let shared_columns = indexes.filter_map(|index| {
        let header = hosts.header.columns().nth(index)?;
        Some((index, vms.header.find_key(&header.key)?))
    });
    let is_zone = |&(host_zone_column, vm_zone_column): &(usize, usize)| {
        let rows = hosts.rows.iter();
        let zone_by_host =
            rows.map(|row| (short_name(row.cell(name_column)), row.cell(host_zone_column).trim()));
        let zone_by_host: BTreeMap<String, &str> = zone_by_host.collect();
        let zones: BTreeSet<&str> =
            zone_by_host.values().copied().filter(|zone| !zone.is_empty()).collect();
        let rows = vms.rows.iter();
        let mut zone_pairs = rows.filter_map(|row| {
            Some((
                zone_by_host.get(&short_name(row.cell(host_column)))?,
                row.cell(vm_zone_column).trim(),
            ))
        });
        host_zone_column != name_column
            && zones.len() > 1
            && zone_pairs.clone().count() > 1
            && zone_pairs.all(|(host_zone, vm_zone)| *host_zone == vm_zone)
    };
    shared_columns.filter(is_zone).map(|(index, _)| index).collect()
}
