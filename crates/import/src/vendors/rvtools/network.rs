//! Reads which hosts have each VM's networks, and how fast the hosts' links are.

use std::collections::{BTreeMap, BTreeSet};

use super::access::{Members, Reach, is_connected};
use super::{ADAPTERS, NICS, PORT_GROUPS, SWITCHES};
use crate::cells::list::{Entry, List};
use crate::cells::values;
use crate::facts::Issue;
use crate::headers::columns::Column;
use crate::inventory::{Inventory, short_name};
use crate::settings::NetworkInForce;
use crate::units::BitRate;
use crate::vendors::rows;
use headroom_document::code;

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
pub(super) fn apply_port_groups(inventory: &mut Inventory, lists: &[List<'_>]) {
    // A standard port group is the same network on any switch. Its switches tell it from a distributed namesake.
    let mut standard: BTreeMap<_, (Reach, BTreeSet<_>)> = BTreeMap::new();
    for entry in rows(lists, PORT_GROUPS) {
        let (reach, switches) = standard
            .entry((vcenter(&entry), entry.field("portgroup")))
            .or_default();
        reach.hosts.insert(host(&entry));
        switches.insert(entry.field("switch"));
    }
    let mut distributed: BTreeMap<_, Reach> = BTreeMap::new();
    for entry in rows(lists, SWITCHES) {
        let hosts = values::names(entry.text(Column::Members).unwrap_or_default());
        let reach = distributed
            .entry((vcenter(&entry), entry.text(Column::Name)))
            .or_default();
        reach
            .hosts
            .extend(hosts.iter().map(|host| short_name(host)));
    }
    let members = Members::new(inventory);
    inventory.edit_vms(
        rows(lists, ADAPTERS).filter(is_connected),
        |entry, record| {
            let (network, switch) = (entry.field("network"), entry.field("switch"));
            let reach = match standard.get(&(vcenter(entry), network)) {
                Some((reach, switches)) if switch.is_none() || switches.contains(&switch) => {
                    Some(reach)
                }
                _ => distributed.get(&(vcenter(entry), switch)),
            };
            if let Some(reach) = reach.filter(|reach| reach.serves(record)) {
                members.require(
                    record,
                    network.unwrap_or_default(),
                    reach,
                    [&ON_ONE_HOST, &ON_SOME_HOSTS],
                );
            }
        },
    );
}

/// Limits the migration link to each host's fastest connected NIC. The export does not show which one vMotion uses.
pub(super) fn limit_link_speed(inventory: &mut Inventory, lists: &[List<'_>]) {
    let mut fastest: BTreeMap<String, BTreeMap<&str, u32>> = BTreeMap::new();
    for entry in rows(lists, NICS) {
        let megabits = entry
            .field("speed")
            .and_then(|cell| entry.whole_number_in(cell));
        let known = fastest
            .entry(host(&entry))
            .or_default()
            .entry(vcenter(&entry))
            .or_default();
        *known = megabits.unwrap_or(0).max(*known);
    }
    let limits = inventory.hosts.iter().filter_map(|row| {
        let by_vcenter = fastest.get(&short_name(&row.host.name))?;
        let &megabits = by_vcenter
            .get(row.cluster.source.as_str())
            .or(by_vcenter.get(""))?;
        (megabits > 0).then(|| (row.origin(), BitRate::from_megabits(megabits.into())))
    });
    for (origin, limit) in limits.collect::<Vec<_>>() {
        inventory.set(origin, move |plan| {
            if limit <= NetworkInForce::of(plan).link_speed.value {
                plan.network.link_speed = Some(limit);
            }
        });
    }
}
