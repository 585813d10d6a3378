//! Reads which hosts have each VM's networks, and how fast the hosts' links are.

use headroom_model::base::code;
use headroom_model::base::{Interner, Lookup};
use headroom_model::model::AccessKind;
use headroom_model::units::BitRate;
use headroom_model::update::Guess;

use super::access::{ClusterHosts, HostAccess, is_connected};
use crate::cells::mapped_table::{Entry, MappedTable};
use crate::facts::Issue;
use crate::formats::rvtools::{
    ADAPTERS, DISTRIBUTED_PORTS, KERNEL_PORTS, NICS, PORT_GROUPS, SWITCHES,
};
use crate::headers::columns::Column;
use crate::inventory::{Inventory, short_name};
use crate::values;
use crate::vendors::rows;

pub(super) const ON_ONE_HOST: Issue = Issue {
    code: code::RULE_NOT_TAKEN,
    note: None,
    text: (
        "VM uses a network that no other host of the cluster has, so it may be unable to restart",
        "VMs use networks that no other host of the cluster has, so they may be unable to restart",
    ),
    action: "Add the port group or switch to all hosts of the cluster.",
};

pub(super) const ON_SOME_HOSTS: Issue = Issue {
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
    let mut port_groups: Lookup<_, (HostAccess, Interner<_>)> = Lookup::default();
    for entry in rows(tables, PORT_GROUPS) {
        let (access, switches) =
            port_groups.entry((vcenter(&entry), entry.field("portgroup"))).or_default();
        access.hosts.insert(host(&entry));
        switches.insert(entry.field("switch"));
    }
    let mut distributed_switches: Lookup<_, HostAccess> = Lookup::default();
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

/// The vCenter, host and switch of each VMkernel port whose name mentions vMotion.
fn vmotion_switches<'a>(tables: &'a [MappedTable<'a>]) -> Interner<(&'a str, String, &'a str)> {
    // The switches by vCenter, host and port group. A distributed port group has no host.
    let mut switches = Lookup::default();
    for (format, column) in [(PORT_GROUPS, "portgroup"), (DISTRIBUTED_PORTS, "port")] {
        for entry in rows(tables, format) {
            if let Some((name, switch)) = entry.field(column).zip(entry.field("switch"))
                && name.to_ascii_lowercase().contains("motion")
            {
                switches.insert((vcenter(&entry), host(&entry), name), switch);
            }
        }
    }
    let mut found = Interner::default();
    for entry in rows(tables, KERNEL_PORTS) {
        let name = entry.field("portgroup").unwrap_or_default();
        let on_host = |host| switches.get(&(vcenter(&entry), host, name));
        if let Some(switch) = on_host(host(&entry)).or(on_host(String::new())) {
            found.insert((vcenter(&entry), host(&entry), *switch));
        }
    }
    found
}

/// Guesses the migration link from each host's fastest connected NIC, preferring the switch of its
/// vMotion port. Only the name of a port suggests that vMotion uses it.
pub(super) fn guess_link_speed(inventory: &mut Inventory, tables: &[MappedTable<'_>]) {
    let vmotion = vmotion_switches(tables);
    // Whether the NIC is on such a switch and its speed in Mbit/s, by host name and then by vCenter.
    let mut best_nics: Lookup<String, Lookup<&str, (bool, u32)>> = Lookup::default();
    for entry in rows(tables, NICS) {
        let Some(megabits @ 1..) = entry.field("speed").and_then(|cell| entry.parse_integer(cell))
        else {
            continue;
        };
        let switch = (vcenter(&entry), host(&entry), entry.field("switch").unwrap_or_default());
        let best = best_nics.entry(host(&entry)).or_default().entry(vcenter(&entry)).or_default();
        *best = (vmotion.contains(&switch), megabits).max(*best);
    }
    let limits = inventory.hosts.iter().filter_map(|row| {
        let by_vcenter = best_nics.get(&short_name(&row.host.name))?;
        let &(_, megabits) = by_vcenter.get(row.cluster.source.as_str()).or(by_vcenter.get(""))?;
        Some((row.origin(), BitRate::from_megabits(megabits.into())))
    });
    for (origin, limit) in limits.collect::<Vec<_>>() {
        inventory.add_guesses(origin, move |_| vec![Guess::LinkSpeed(limit)]);
    }
}
