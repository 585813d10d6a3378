//! Moves VMs to other hosts.

use std::collections::BTreeSet;

use crate::model::VmGroup;

/// Sets the current hosts of a VM group. A VM that moves to a replica host leaves a replica on its
/// old host. The group's replica list stays unchanged if one list cannot express the result for all
/// members.
pub fn move_to(group: &mut VmGroup, hosts: &[String]) {
    let before = (!group.copies_on.is_empty()).then(|| group.clone());
    group.current_hosts = hosts.to_vec();
    if let Some(replicas) = before.and_then(|before| replicas_after_move(&before, group)) {
        group.copies_on = replicas;
    }
}

/// The replica list with which each VM of `moved` has its disks on the same hosts as `before`.
/// `None` if there is no such list.
fn replicas_after_move(before: &VmGroup, moved: &VmGroup) -> Option<Vec<String>> {
    let old_disk_hosts = |member| disk_hosts(&before.copies_on, before.current_host(member));
    let mut replicas = BTreeSet::new();
    for member in 0..moved.count {
        let hosts = old_disk_hosts(member).into_iter();
        replicas.extend(hosts.filter(|host| Some(*host) != moved.current_host(member)));
    }
    let replicas: Vec<String> = replicas.into_iter().map(str::to_owned).collect();
    let keeps_disk_hosts = (0..moved.count)
        .all(|member| disk_hosts(&replicas, moved.current_host(member)) == old_disk_hosts(member));
    // An empty list would mean that every host reaches the disks.
    (keeps_disk_hosts && !replicas.is_empty()).then_some(replicas)
}

/// The hosts that have the disks of a replicated VM.
fn disk_hosts<'a>(replicas: &'a [String], current_host: Option<&'a str>) -> BTreeSet<&'a str> {
    replicas.iter().map(String::as_str).chain(current_host).collect()
}

/// Moves one member of a group, as [`move_to`] does.
pub fn move_member(group: &mut VmGroup, member: u32, host: &str) {
    let host_of = |other: u32| {
        if other == member { host } else { group.current_host(other).unwrap_or_default() }
    };
    let hosts: Vec<String> = (0..group.count).map(host_of).map(str::to_owned).collect();
    move_to(group, &hosts);
}
