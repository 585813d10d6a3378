//! Detects columns that partition the hosts and their VMs in the same way.
//!
//! If one host and its VMs have “Zone: LAN”, and another host and its VMs have “Zone: DMZ”, the zones
//! may be separate clusters or placement rules. The inventory does not show which, so a warning is
//! raised.

use std::collections::{BTreeMap, BTreeSet};

use headroom_model::base::code;

use crate::formats;
use crate::headers::column_header::ColumnHeader;
use crate::headers::columns;
use crate::headers::header_row::{Recognized, RowKind};
use crate::headers::vocabulary::is_one_of;
use crate::inventory::{Inventory, short_name};
use crate::layout::split::Table;
use crate::problems::Problems;
use crate::report::list_names;

impl Inventory {
    /// Warns about zone columns in generic host and VM tables.
    pub(crate) fn check_zones(&self, tables: &[Table<'_>], problems: &mut Problems) {
        let generic_tables = |kind| {
            let matching =
                tables.iter().filter(move |table| table.recognized() == Recognized::As(kind));
            matching.filter(|table| formats::matching_formats(&table.header).is_empty())
        };
        let pairs = generic_tables(RowKind::Hosts)
            .flat_map(|hosts| generic_tables(RowKind::Vms).map(move |vms| (hosts, vms)));
        let headers: BTreeSet<&str> =
            pairs.flat_map(|(hosts, vms)| zone_headers(hosts, vms)).collect();
        let headers: Vec<&str> = headers.into_iter().collect();
        if !headers.is_empty() {
            problems.warn_input(
                code::UNCLEAR_CLUSTERS,
                format!(
                    "A column divides the hosts and their VMs into zones that VMs may be \
                     unable to leave: {}. All hosts are counted as one cluster.",
                    list_names(&headers)
                ),
                "If each zone is a cluster, rename the column to “Cluster”. Otherwise, enter \
                 the possible owners of the VMs.",
            );
        }
    }
}

/// The headers that both tables share, under which the hosts differ and each VM has the value of
/// its host.
fn zone_headers<'t>(hosts: &'t Table<'_>, vms: &'t Table<'_>) -> Vec<&'t str> {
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
        Some((index, vms.header.find_key(&header.key)?, header.raw.as_str()))
    });
    let is_zone = |&(host_zone_column, vm_zone_column, _): &(usize, usize, &str)| {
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
    shared_columns.filter(is_zone).map(|(.., header)| header).collect()
}
