//! Reads which hosts have each VM's networks, and how fast the hosts' links are.

use std::collections::{BTreeMap, BTreeSet};

use super::access::{ClusterHosts, HostAccess, is_connected};
use crate::cells::mapped_table::{Entry, MappedTable};
use crate::facts::Issue;
use crate::formats::rvtools::{ADAPTERS, NICS, PORT_GROUPS, SWITCHES};
use crate::headers::columns::Column;
use crate::inventory::{Inventory, short_name};
use crate::model::AccessKind;
use crate::units::BitRate;
use crate::values;
use crate::vendors::rows;
use headroom_document::code;
use headroom_model::update::Guess;

const ON_ONE_HOST: Issue = Issue {
    code: code::RULE_NOT_TAKEN,
    note: None,
    text: (
        "VM uses a network that no other host of the cluster has, so it may be unable to restart",
        "VMs use networks that no other host of the cluster has, so they may be unable to restart",
    ),
    action: "Add the port group or switch to all hosts of the cluster.",
};

const ON_SOME_HOSTS: Issue = Issue {
    code: code::LOST_MEANING,
    note: None,
    text: (
        "VM uses a network that only some hosts have, and can restart only on those",
        "VMs use networks that only some hosts have, and can restart only on those",
    ),
    action: "Add the port group or switch to all hosts of the cluster.",
};

fn vcenter<'a>(entry: &Entry<'a>) -> &'a str {
    entry.text(Column::Source).unwrap_or_default()
}

fn host(entry: &Entry<'_>) -> String {
    short_name(entry.text(Column::CurrentHost).unwrap_or_default())
}

/// Restricts each VM to the hosts that have its standard port groups and distributed switches.
pub(super) fn apply_port_groups(inventory: &mut Inventory, tables: &[MappedTable<'_>]) {
    // A standard port group is the same network on any switch. The switch names distinguish it from
    // a distributed port group of the same name.
    let mut port_groups: BTreeMap<_, (HostAccess, BTreeSet<_>)> = BTreeMap::new();
    for entry in rows(tables, PORT_GROUPS) {
        let (access, switches) =
            port_groups.entry((vcenter(&entry), entry.field("portgroup"))).or_default();
        access.hosts.insert(host(&entry));
        switches.insert(entry.field("switch"));
    }
    let mut distributed_switches: BTreeMap<_, HostAccess> = BTreeMap::new();
    for entry in rows(tables, SWITCHES) {
        let hosts = values::split_names(entry.text(Column::Members).unwrap_or_default());
        let access =
            distributed_switches.entry((vcenter(&entry), entry.text(Column::Name))).or_default();
        access.hosts.extend(hosts.iter().map(|host| short_name(host)));
    }
    let cluster_hosts = ClusterHosts::new(inventory);
    inventory.edit_vms(rows(tables, ADAPTERS).filter(is_connected), |entry, record| {
        let (network, switch) = (entry.field("network"), entry.field("switch"));
        let access = match port_groups.get(&(vcenter(entry), network)) {
            Some((access, switches)) if switch.is_none() || switches.contains(&switch) => {
                Some(access)
            }
            _ => distributed_switches.get(&(vcenter(entry), switch)),
        };
        if let Some(access) = access.filter(|access| access.applies_to(record)) {
            cluster_hosts.restrict_vm(
                record,
                AccessKind::Network,
                network.unwrap_or_default(),
                access,
                [&ON_ONE_HOST, &ON_SOME_HOSTS],
            );
        }
    });
}

/// Guesses the migration link from each host's fastest connected NIC. The export does not show which one vMotion uses.
pub(super) fn guess_link_speed(inventory: &mut Inventory, tables: &[MappedTable<'_>]) {
    // The speed in Mbit/s, by host name and then by vCenter.
    let mut fastest_nics: BTreeMap<String, BTreeMap<&str, u32>> = BTreeMap::new();
    for entry in rows(tables, NICS) {
        let megabits = entry.field("speed").and_then(|cell| entry.parse_integer(cell));
        let max_megabits =
            fastest_nics.entry(host(&entry)).or_default().entry(vcenter(&entry)).or_default();
        *max_megabits = megabits.unwrap_or(0).max(*max_megabits);
    }
    let limits = inventory.hosts.iter().filter_map(|row| {
        let by_vcenter = fastest_nics.get(&short_name(&row.host.name))?;
        let &megabits = by_vcenter.get(row.cluster.source.as_str()).or(by_vcenter.get(""))?;
        (megabits > 0).then(|| (row.origin(), BitRate::from_megabits(megabits.into())))
    });
    for (origin, limit) in limits.collect::<Vec<_>>() {
        inventory.add_guesses(origin, move |_| vec![Guess::LinkSpeed(limit)]);
    }
}
