//! Turns per-host counts of each kind into an assignment of individual units.
//!
//! Units of a kind are interchangeable, so three greedy passes decide which goes where. Units first
//! stay on their current host, then go to a preferred one, and finally take any remaining slot.
//!
//! Invariant: no host gets more units of a kind than the assignments specify.

use std::collections::VecDeque;

use headroom_model::base::Lookup;

use crate::cluster::{Cluster, HostIndex, KindIndex, Placement, UnitIndex};
use crate::packing::Assignment;

/// Gives each unit a host according to `assignments`, favoring its current host and then its
/// preferred hosts.
pub fn assign(cluster: &Cluster, assignments: &[Assignment]) -> Placement {
    let units: Vec<UnitIndex> = cluster.unit_indices().collect();
    let kind_of = |unit: UnitIndex| cluster.unit(unit).kind;
    assign_units(cluster, assignments, units, kind_of, |unit| cluster.unit(unit).home)
}

/// Like [`assign`], but only for the `unassigned` units, with the given kinds and current hosts.
pub fn assign_units(
    cluster: &Cluster,
    assignments: &[Assignment],
    mut unassigned: Vec<UnitIndex>,
    kind_of: impl Fn(UnitIndex) -> KindIndex,
    home_of: impl Fn(UnitIndex) -> Option<HostIndex>,
) -> Placement {
    let mut slots = Slots::new(assignments);
    let mut placement = Placement(vec![None; cluster.units.len()]);
    let mut try_assign = |unit: UnitIndex, required_host: Option<HostIndex>| {
        placement.0[unit] = slots.take(kind_of(unit), required_host);
        placement.0[unit].is_some()
    };
    unassigned.retain(|unit| match home_of(*unit) {
        Some(home) => !try_assign(*unit, Some(home)),
        None => true,
    });
    unassigned.retain(|unit| {
        let preferred = &cluster.unit(*unit).preferred;
        !preferred.iter().any(|host| try_assign(*unit, Some(*host)))
    });
    for unit in unassigned {
        try_assign(unit, None);
    }
    placement
}

/// The unfilled slots of a packing, where a slot is for one unit of a kind on a host. There can be
/// an assignment per unit, so linked lists replace a linear search.
struct Slots {
    remaining: Vec<Assignment>,
    /// For a kind on one host (`Some`) or on any (`None`), the index of its first assignment that
    /// may have a free slot.
    first: Lookup<(KindIndex, Option<HostIndex>), usize>,
    /// For each assignment, the position of the next one of its kind on any host, and on the same host.
    next: Vec<[Option<usize>; 2]>,
}

impl Slots {
    fn new(assignments: &[Assignment]) -> Slots {
        let (mut first, mut next) = (Lookup::default(), vec![[None; 2]; assignments.len()]);
        first.reserve(assignments.len());
        for (position, assignment) in assignments.iter().enumerate().rev() {
            next[position] = [None, Some(assignment.host)]
                .map(|host| first.insert((assignment.kind, host), position));
        }
        Slots { remaining: assignments.to_vec(), first, next }
    }

    /// Takes the first free slot for `kind`, on `required_host` if given, and returns its host.
    fn take(&mut self, kind: KindIndex, required_host: Option<HostIndex>) -> Option<HostIndex> {
        let cursor = self.first.get_mut(&(kind, required_host))?;
        while self.remaining[*cursor].count == 0 {
            *cursor = self.next[*cursor][usize::from(required_host.is_some())]?;
        }
        self.remaining[*cursor].count -= 1;
        Some(self.remaining[*cursor].host)
    }
}

/// Groups units into one queue per kind, preserving their order.
pub fn queues_by_kind(
    cluster: &Cluster,
    units: impl Iterator<Item = UnitIndex>,
) -> Vec<VecDeque<UnitIndex>> {
    let mut queues = vec![VecDeque::new(); cluster.kinds.len()];
    for unit in units {
        queues[cluster.unit(unit).kind].push_back(unit);
    }
    queues
}

/// Removes up to `assignment.count` units from the queue of the assignment's kind.
pub fn take_units(
    queues: &mut [VecDeque<UnitIndex>],
    assignment: Assignment,
) -> impl Iterator<Item = UnitIndex> + '_ {
    let units = &mut queues[assignment.kind];
    let count = (assignment.count as usize).min(units.len());
    units.drain(..count)
}
