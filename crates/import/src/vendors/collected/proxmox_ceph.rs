//! Reads the protection and the present state of the Ceph storage of a Proxmox VE cluster.
//!
//! An OSD that is *down* serves no data. Ceph rebuilds its copies only once it is also *out*, and only
//! the placement groups show whether that has finished.
//!
//! Sources: `OSD.pm`, `MON.pm` and `Pool.pm` in pve-manager's `PVE/API2/Ceph`, and Ceph's "CRUSH Maps".

use headroom_model::base::problem::Problem;
use headroom_model::model::{CheckKind, NoteResult, Protection, StorageKind};
use headroom_model::units::excerpt;
use serde_json::Value;

use super::CollectedCluster;
use super::cluster::Finding;
use super::envelope::Envelope;
use super::fields::Fields;

const UNMODELED_POOL: Finding = Finding::blocking(
    CheckKind::Storage,
    "These Ceph pools are erasure-coded, or stop writing when one copy is missing: {}. Check their redundancy.",
);
const COPIES_SHARE_HOSTS: Finding = Finding::failed(
    CheckKind::Storage,
    "The CRUSH rule of these Ceph pools lets one host store several copies, so its failure can stop them: {}. Use a rule that separates hosts.",
);
const UNKNOWN_RULE: Finding = Finding::blocking(
    CheckKind::Storage,
    "It is not known whether the CRUSH rule of these Ceph pools keeps their copies on separate hosts: {}. Check it.",
);
const STATE_NOT_COLLECTED: &str = "An older script wrote this inventory, so it does not show whether Ceph's \
    drives and monitors are up. Collect the cluster with the current proxmox-ve.sh.";

/// Uses the least redundant pool, because the inventory does not map storage names to pools.
pub(super) fn read(cluster: &mut CollectedCluster, envelope: &Envelope<'_>) -> Result<(), Problem> {
    cluster.plan.storage.kind = Some(StorageKind::Ceph);
    let mut pools = envelope.records("ceph-pools")?;
    // Ceph's internal pools, such as `.mgr`, store no guest disks.
    pools.retain(|pool| !pool.text("pool_name").starts_with('.'));
    for pool in &pools {
        if pool.text("type") == "erasure" || pool.number("min_size") >= pool.number("size") {
            cluster.flag(UNMODELED_POOL, pool.text("pool_name"));
        } else if let Some(finding) = rule_finding(
            pool.text("crush_rule_name"),
            envelope.optional("ceph-rules").unwrap_or(""),
        ) {
            cluster.flag(finding, pool.text("pool_name"));
        }
    }
    let copies = pools.iter().filter_map(|pool| pool.number("size")).min();
    cluster.plan.storage.protection = match copies {
        Some(2) => Some(Protection::TwoCopies),
        Some(3..) => Some(Protection::ThreeCopies),
        _ => None,
    };
    let groups = envelope.optional("ceph-groups");
    match groups {
        Some(_) => cluster.stated_fields.push("hosts[].drivesDown hosts[].cephMonitorDown"),
        None => cluster.note(CheckKind::Storage, NoteResult::NotExported, STATE_NOT_COLLECTED),
    }
    let is_degraded = groups.filter(|states| !states.trim().is_empty()).map(lacks_copies);
    let hosts = envelope.optional_records("ceph-osds")?;
    set_osds(cluster, &hosts, is_degraded, copies.unwrap_or(0));
    let has_any = |key| hosts.iter().any(|host| host.number(key) > Some(0));
    let is_explained = cluster.plan.hosts.iter().any(|host| host.drives_down);
    if !is_explained && (has_any("down") || is_degraded.unwrap_or(has_any("out"))) {
        let names = pools.iter().map(|pool| excerpt(pool.text("pool_name")));
        cluster.plan.storage.degraded_volumes.extend(names);
    }
    set_monitors(cluster, &envelope.records("ceph-monitors")?);
    Ok(())
}

/// Whether a placement group has one of the states in which it lacks a copy, or may lack one.
fn lacks_copies(states: &str) -> bool {
    const STATES: [&str; 6] = ["degraded", "undersized", "down", "incomplete", "stale", "unknown"];
    states.split(['+', '\n']).any(|state| STATES.contains(&state.trim()))
}

/// The finding about a rule, unless it puts each copy on another host. `rules` has lines such as
/// `replicated_rule chooseleaf firstn 0 type host`.
fn rule_finding(name: &str, rules: &str) -> Option<Finding> {
    let steps = rules.lines().filter_map(|line| line.strip_prefix(name)?.strip_prefix(' '));
    let steps = Vec::from_iter(steps.map(|step| Vec::from_iter(step.split_whitespace())));
    if steps.is_empty() {
        // Ceph's own rule separates hosts.
        return (!matches!(name, "" | "replicated_rule")).then_some(UNKNOWN_RULE);
    }
    let several_osds =
        |step: &Vec<&str>| matches!(step[..], [_, _, count, "type", "osd"] if count != "1");
    if steps.iter().any(several_osds) {
        return Some(COPIES_SHARE_HOSTS);
    }
    // Separate choices, as of one SSD and two HDDs, can meet on one host.
    let by_class = |step: &&Vec<&str>| matches!(step[..], ["take", _, "class", _]);
    let roots = Vec::from_iter(steps.iter().filter(by_class).map(|step| step[1]));
    (1..roots.len()).any(|index| roots[..index].contains(&roots[index])).then_some(UNKNOWN_RULE)
}

/// Enters each node's OSDs. They stay unknown if Ceph has hosts outside the cluster.
fn set_osds(
    cluster: &mut CollectedCluster,
    records: &[Value],
    is_degraded: Option<bool>,
    copies: u64,
) {
    let names: Vec<&str> = records.iter().map(|record| record.text("host")).collect();
    if names.is_empty() || cluster.host_names(&names).len() < names.len() {
        return;
    }
    let remaining = records.iter().filter(|record| record.number("osds") > record.number("out"));
    let cannot_rebuild = (remaining.count() as u64) < copies;
    for host in &mut cluster.plan.hosts {
        let record =
            records.iter().find(|record| record.text("host").eq_ignore_ascii_case(&host.name));
        let [osds, down, out] = ["osds", "down", "out"]
            .map(|key| record.and_then(|record| record.count(key)).unwrap_or(0));
        let is_pending = is_degraded == Some(true) || cannot_rebuild && out == osds;
        host.drives_down = down > 0 || out > 0 && is_pending;
        host.drives = Some(if host.drives_down { osds } else { osds.saturating_sub(out) });
    }
}

/// Marks the hosts of the monitors, which Proxmox VE names after their nodes by default.
fn set_monitors(cluster: &mut CollectedCluster, monitors: &[Value]) {
    // Only the monitors in the quorum have this field, and an older script drops it.
    let shows_quorum = monitors.iter().any(|monitor| monitor.is_true("quorum"));
    let is_down = |monitor: &Value| shows_quorum && !monitor.is_true("quorum");
    let host_of = |monitor: &Value| {
        ["host", "name"].into_iter().find_map(|key| cluster.host_index(monitor.text(key)))
    };
    if let Some(hosts) = monitors.iter().map(host_of).collect::<Option<Vec<usize>>>() {
        for (index, host) in cluster.plan.hosts.iter_mut().enumerate() {
            let own = hosts.iter().position(|other| *other == index);
            host.ceph_monitor = Some(own.is_some());
            host.ceph_monitor_down = own.is_some_and(|position| is_down(&monitors[position]));
        }
        return;
    }
    let running = monitors.iter().filter(|monitor| !is_down(monitor)).count();
    if 2 * running.saturating_sub(1) <= monitors.len() {
        let text = format!(
            "Ceph has {running} of {} monitors running, so it stops if one of them fails.",
            monitors.len()
        );
        cluster.note(CheckKind::Storage, NoteResult::Failed, &text);
    }
}
