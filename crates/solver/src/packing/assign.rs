//! Turns per-host counts of each kind into an assignment of individual units.
//!
//! Units of a kind are interchangeable, so as many as possible stay on their current host or go to
//! a preferred one.

use crate::base::Lookup;
use crate::cluster::{Cluster, HostIndex, KindIndex, Placement, UnitIndex};
use crate::packing::Assignment;
use std::collections::VecDeque;

/// Gives each unit a host, such that the counts are kept and as many units as possible stay
/// where they run now, or go where they are preferred.
pub fn assign(cluster: &Cluster, puts: &[Assignment]) -> Placement {
    let units: Vec<UnitIndex> = cluster.unit_indices().collect();
    let as_it_is = |unit: UnitIndex| cluster.unit(unit).kind;
    assign_units(cluster, puts, units, as_it_is, |unit| {
        cluster.unit(unit).home
    })
}

/// Gives hosts to these units, which count as units of these kinds and run at home until now.
#[doc(hidden)]
pub fn assign_units(
    cluster: &Cluster,
    puts: &[Assignment],
    mut rest: Vec<UnitIndex>,
    kind: impl Fn(UnitIndex) -> KindIndex,
    home: impl Fn(UnitIndex) -> Option<HostIndex>,
) -> Placement {
    let mut places = Places::of(puts);
    let mut placement = Placement(vec![None; cluster.units.len()]);
    let mut take = |unit: UnitIndex, wanted: Option<HostIndex>| {
        placement.0[unit] = places.take(kind(unit), wanted);
        placement.0[unit].is_some()
    };
    rest.retain(|unit| match home(*unit) {
        Some(home) => !take(*unit, Some(home)),
        None => true,
    });
    rest.retain(|unit| {
        let preferred = &cluster.unit(*unit).preferred;
        !preferred.iter().any(|host| take(*unit, Some(*host)))
    });
    for unit in rest {
        take(unit, None);
    }
    placement
}

/// The places of an arrangement that no unit has yet. There may be a put for every unit, so none is looked for.
struct Places {
    left: Vec<Assignment>,
    /// For a kind on one host or on any, the position of its first assignment that may have a place left.
    first: Lookup<(KindIndex, Option<HostIndex>), usize>,
    /// For each assignment, the position of the next one of its kind on any host, and on the same host.
    next: Vec<[Option<usize>; 2]>,
}

impl Places {
    fn of(all: &[Assignment]) -> Places {
        let (mut first, mut next) = (Lookup::default(), vec![[None; 2]; all.len()]);
        first.reserve(all.len());
        for (position, put) in all.iter().enumerate().rev() {
            next[position] =
                [None, Some(put.host)].map(|host| first.insert((put.kind, host), position));
        }
        Places {
            left: all.to_vec(),
            first,
            next,
        }
    }

    /// Takes the first place for a unit of this kind, on the wanted host if there is one.
    fn take(&mut self, kind: KindIndex, wanted: Option<HostIndex>) -> Option<HostIndex> {
        let at = self.first.get_mut(&(kind, wanted))?;
        while self.left[*at].count == 0 {
            *at = self.next[*at][usize::from(wanted.is_some())]?;
        }
        self.left[*at].count -= 1;
        Some(self.left[*at].host)
    }
}

/// Units sorted by kind, in the order given.
#[doc(hidden)]
pub fn by_kind(
    cluster: &Cluster,
    units: impl Iterator<Item = UnitIndex>,
) -> Vec<VecDeque<UnitIndex>> {
    let mut waiting = vec![VecDeque::new(); cluster.kinds.len()];
    for unit in units {
        waiting[cluster.unit(unit).kind].push_back(unit);
    }
    waiting
}

/// Takes as many units of a put's kind as the put counts.
#[doc(hidden)]
pub fn take(
    waiting: &mut [VecDeque<UnitIndex>],
    put: Assignment,
) -> impl Iterator<Item = UnitIndex> + '_ {
    let units = &mut waiting[put.kind];
    let count = (put.count as usize).min(units.len());
    units.drain(..count)
}
