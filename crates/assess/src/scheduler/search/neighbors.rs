//! The single moves and swaps that a search tries from one placement.
//!
//! A small cluster gets all of them. A larger one gets a sample of VM sizes and of hosts.

use headroom_model::base::Interner;
use headroom_model::base::sorting::sort_by_key;
use headroom_solver::cluster::{Dimension, HostIndex, Placement, UnitIndex};

use super::space::{Move, Space};

/// At most `count` evenly spaced items, including the first and the last.
fn sample<T: Copy>(items: &[T], count: usize) -> Vec<T> {
    if items.len() <= count {
        return items.to_vec();
    }
    (0..count).map(|index| items[index * (items.len() - 1) / (count - 1)]).collect()
}

/// The units and hosts to try from one placement.
pub(super) struct Neighborhood<'a> {
    space: &'a Space<'a>,
    placement: &'a Placement,
    /// The number of sources, of units on each, and of destinations for each unit.
    width: usize,
    /// The units to move, each with its present host.
    units: Vec<Move>,
    /// All hosts, those with the most free memory first.
    hosts: Vec<HostIndex>,
}

impl<'a> Neighborhood<'a> {
    /// Units leave the `suspects` and the emptiest hosts. Freeing the latter makes space for a large VM to restart.
    pub(super) fn new(
        space: &'a Space,
        placement: &'a Placement,
        suspects: &[HostIndex],
    ) -> Neighborhood<'a> {
        let width = match space.cluster.vms.len() {
            ..100 => 6,
            100..1_000 => 4,
            _ => 2,
        };
        let (free, by_host) = (space.free(placement, false), space.units_by_host(placement));
        let mut hosts = space.hosts.clone();
        sort_by_key(&mut hosts, |host| -free.on_host(*host)[Dimension::Memory]);
        let sources: Interner<&HostIndex> = suspects
            .iter()
            .take(width / 2)
            .chain(&hosts)
            .filter(|host| !by_host[**host].is_empty())
            .collect();
        let mut units = Vec::new();
        for &host in sources.into_iter().take(width) {
            let mut distinct = by_host[host].clone();
            distinct.dedup_by_key(|unit| {
                let entry = space.cluster.unit(*unit);
                (
                    entry.kind,
                    entry.home,
                    entry.vms.first().map(|vm| space.cluster.vms[*vm].priority),
                )
            });
            units.extend(sample(&distinct, width).into_iter().map(|unit: UnitIndex| (unit, host)));
        }
        Neighborhood { space, placement, width, units, hosts }
    }

    /// The moves to hosts that have capacity. A unit that needs a host anyway may also go to the
    /// emptiest ones that have none yet, because other VMs may then leave.
    pub(super) fn moves(&self) -> Vec<Vec<Move>> {
        let mut free = self.space.free(self.placement, false);
        let mut moves = Vec::new();
        for &(unit, from) in &self.units {
            let claim = self.space.claim(unit);
            free.take_back(claim, from, 1);
            let is_waiting =
                self.space.origin.host_of(unit).is_none() && !free.accepts(claim, from);
            let mut targets = self.hosts.clone();
            targets.retain(|to| {
                *to != from && (free.accepts(claim, *to) || is_waiting && free.is_legal(claim, *to))
            });
            moves.extend(sample(&targets, self.width).into_iter().map(|to| vec![(unit, to)]));
            free.put(claim, from, 1);
        }
        moves
    }

    /// The exchanges of two different units, where the larger one fits its new host.
    pub(super) fn swaps(&self) -> Vec<Vec<Move>> {
        let (space, mut swaps) = (self.space, Vec::new());
        let free = space.free(self.placement, false);
        let may_replace = |unit: UnitIndex, (other, host): Move| {
            let growth = space.memory(unit) - space.memory(other);
            space.compatible.is_allowed(space.claim(unit), host)
                && growth <= free.on_host(host)[Dimension::Memory].max(0)
        };
        for (position, &(unit, from)) in self.units.iter().enumerate() {
            for &(other, to) in &self.units[..position] {
                if from != to
                    && space.claim(unit) != space.claim(other)
                    && may_replace(unit, (other, to))
                    && may_replace(other, (unit, from))
                {
                    swaps.push(vec![(unit, to), (other, from)]);
                }
            }
        }
        swaps
    }
}
