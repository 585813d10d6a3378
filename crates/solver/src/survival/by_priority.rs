//! Builds a realistic restart plan: by priority, each VM on the host with the most free memory.
//!
//! The solver returns a proof that all VMs fit, or the attempt with the least left unplaced, but
//! real clusters restart by priority. This plan is reported instead if it restarts every VM, or if
//! some VMs stay down either way.

use std::cmp::Reverse;
use std::collections::BTreeMap;

use crate::base::sorting::sort_by_key;
use crate::cluster::{Cluster, Dimension, HostIndex, Placement, Priority, Rooms, UnitIndex};
use crate::packing::bounds::{Reason, nearest_shortage};
use crate::survival::restart::put_lacking_first;
use crate::survival::{FailingSet, PlacementState};

/// What restarts where, and what does not.
pub(super) struct Restarted<'a> {
    pub(super) restarts: Vec<(UnitIndex, HostIndex)>,
    /// What matters most comes first.
    pub(super) left_over: Vec<UnitIndex>,
    /// What is left on the hosts then.
    rooms: Rooms<'a>,
    /// Whether some of them matter more than others.
    pub(super) are_told_apart: bool,
}

/// The restarts after the loss of these hosts, none of the others being moved.
pub(super) fn by_priority<'a>(
    situation: &PlacementState<'a>,
    placement: &Placement,
    failed: &[HostIndex],
) -> Restarted<'a> {
    let cluster = situation.cluster;
    let priority = |unit: &UnitIndex| -> Option<Priority> {
        let vms = cluster.unit(*unit).vms.iter();
        vms.map(|vm| cluster.vms[*vm].priority).min()
    };
    let is_lost = |unit: &UnitIndex| {
        let host = placement.host_of(*unit);
        host.is_some_and(|host| failed.contains(&host)) && cluster.kind_of(*unit).restarts
    };
    let mut units: Vec<UnitIndex> = cluster.unit_indices().filter(is_lost).collect();
    let memory = |unit: UnitIndex| cluster.kind_of(unit).restart.demand[Dimension::Memory];
    sort_by_key(&mut units, |unit| {
        (priority(unit), Reverse(memory(*unit)), *unit)
    });
    let are_told_apart = units.first().map(priority) != units.last().map(priority);
    let mut rooms = situation.after.obeyed.after_loss_of(failed);
    // Nobody is shut down for a VM that has room elsewhere.
    let mut undisturbed = situation.before.obeyed.after_loss_of(failed);
    let (mut restarts, mut left_over) = (Vec::new(), Vec::new());
    let mut partners = Partners::new(cluster, placement, failed);
    for unit in units {
        let claim = &cluster.kind_of(unit).restart;
        let free = |host: &HostIndex| {
            let is_disturbed = !undisturbed.accepts(claim, *host);
            (
                is_disturbed,
                partners.broken_by(unit, *host),
                Reverse(undisturbed.free(*host)[Dimension::Memory]),
            )
        };
        let hosts = rooms
            .open_hosts()
            .filter(|host| rooms.accepts(claim, *host));
        match hosts.min_by_key(free) {
            Some(host) => {
                rooms.put(claim, host, 1);
                undisturbed.put(claim, host, 1);
                partners.add(unit, host);
                restarts.push((unit, host));
            }
            None => left_over.push(unit),
        }
    }
    sort_by_key(&mut restarts, |one| *one);
    Restarted {
        restarts,
        left_over,
        rooms,
        are_told_apart,
    }
}

/// Tracks where the members of soft affinity rules run, so that a restart can follow them.
struct Partners<'a> {
    cluster: &'a Cluster,
    /// The positions in [`Cluster::soft_affinity`] of each unit's rules.
    rules: BTreeMap<UnitIndex, Vec<usize>>,
    /// For each rule, the host of a member that runs.
    hosts: Vec<Option<HostIndex>>,
}

impl<'a> Partners<'a> {
    fn new(cluster: &'a Cluster, placement: &Placement, failed: &[HostIndex]) -> Partners<'a> {
        let mut rules: BTreeMap<UnitIndex, Vec<usize>> = BTreeMap::new();
        let mut hosts = Vec::new();
        for (index, rule) in cluster.soft_affinity.iter().enumerate() {
            for unit in rule.vms.iter().filter_map(|vm| cluster.vms[*vm].unit) {
                rules.entry(unit).or_default().push(index);
            }
            hosts.push(
                rule.hosts(cluster, placement)
                    .find(|host| !failed.contains(host)),
            );
        }
        Partners {
            cluster,
            rules,
            hosts,
        }
    }

    /// How many rules a restart of the unit on this host would break.
    fn broken_by(&self, unit: UnitIndex, host: HostIndex) -> usize {
        let is_broken = |rule: &&usize| {
            let place = |host| {
                self.cluster
                    .place_by(self.cluster.soft_affinity[**rule].by, host)
            };
            self.hosts[**rule].is_some_and(|other| place(other) != place(host))
        };
        let rules = self.rules.get(&unit);
        rules.map_or(0, |rules| rules.iter().filter(is_broken).count())
    }

    fn add(&mut self, unit: UnitIndex, host: HostIndex) {
        for rule in self.rules.get(&unit).into_iter().flatten() {
            self.hosts[*rule].get_or_insert(host);
        }
    }
}

/// What stays down where some VMs restart before others; `None`: all matter alike, or it is not how they restart.
pub(super) fn describe(
    situation: &PlacementState,
    hosts: &[HostIndex],
    reason: Option<&Reason>,
) -> Option<FailingSet> {
    let placement = situation.placement.filter(|_| situation.fixed.is_none())?;
    if matches!(reason, Some(Reason::FitsNowhere { .. })) {
        return None;
    }
    let mut found = by_priority(situation, placement, hosts);
    if !found.are_told_apart || found.left_over.is_empty() {
        return None;
    }
    let memory =
        |unit: &UnitIndex| situation.cluster.kind_of(*unit).restart.demand[Dimension::Memory];
    let lacks = |unit: &UnitIndex| {
        let claim = &situation.cluster.kind_of(*unit).restart;
        nearest_shortage(&found.rooms, claim)
    };
    let shortage = put_lacking_first(&mut found.left_over, reason, lacks);
    Some(FailingSet {
        left_over_memory: found
            .left_over
            .iter()
            .map(memory)
            .fold(0, i64::saturating_add),
        left_over: found.left_over,
        hosts: hosts.to_vec(),
        shortage,
        reason: reason.cloned(),
    })
}
