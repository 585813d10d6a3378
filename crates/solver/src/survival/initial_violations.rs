//! Finds the violations that a placement has before any failure.

use super::PlacementState;
use super::level::{FailingSet, Level, Verdict};
use crate::cluster::{Dimension, HostIndex, UnitIndex};
use crate::packing::bounds::{Reason, Shortage, nearest_shortage};

/// Finds unplaced units or an overloaded host, and reports them as a failing set with no failed
/// hosts.
pub(super) fn initial_violation(state: &PlacementState) -> Option<FailingSet> {
    let cluster = state.cluster;
    if !state.homeless.is_empty() {
        return Some(describe_unplaced(state));
    }
    let (host, dimension, missing) = cluster
        .hosts_in_service()
        .flat_map(|host| Dimension::ALL.map(|dimension| (host, dimension)))
        .map(|(host, dimension)| {
            let kept_free = match dimension {
                Dimension::Memory => cluster.host(host).kept_free_at_start,
                _ => 0,
            };
            let missing = -state.before.obeyed.on_host(host)[dimension] - kept_free;
            (host, dimension, missing)
        })
        .find(|(_, _, missing)| *missing > 0)?;
    let excess_unit = cluster
        .unit_indices()
        .filter(|unit| host_of(state, *unit) == Some(host))
        .min_by_key(|unit| {
            let demand = cluster.kind_of(*unit).running.demand[dimension];
            // Report the smallest unit whose removal ends the overload, or else the largest.
            (demand < missing, (demand - missing).abs())
        })?;
    Some(FailingSet {
        hosts: Vec::new(),
        left_over: vec![excess_unit],
        left_over_memory: memory_of(state, &[excess_unit]),
        shortage: Some(Shortage { dimension, missing, host }),
        reason: Some(Reason::Sum {
            dimension,
            needed: cluster.host(host).capacity[dimension] + missing,
            room: cluster.host(host).capacity[dimension],
            hosts: None,
        }),
    })
}

/// Reports the unplaced units, starting with the one that the proof refers to.
fn describe_unplaced(state: &PlacementState) -> FailingSet {
    let cluster = state.cluster;
    let mut left_over = state.homeless.clone();
    let mut proved_shortage = None;
    if let Some(Reason::FitsNowhere { kind, shortage }) = &state.homeless_reason {
        let is_kind = |unit: &UnitIndex| cluster.unit(*unit).kind == *kind;
        if let Some(index) = left_over.iter().position(is_kind) {
            left_over[..=index].rotate_right(1);
            proved_shortage = Some(*shortage);
        }
    }
    let nearest = left_over.first().and_then(|unit| {
        let claim = &cluster.kind_of(*unit).running;
        nearest_shortage(&state.before.obeyed, claim)
    });
    let mut reason = state.homeless_reason.clone();
    // The proof can name a VM that has a host in the tested placement. The reason must then
    // describe the VM that has none.
    if let (Some(Reason::FitsNowhere { kind, shortage }), Some(first)) =
        (&mut reason, left_over.first())
        && proved_shortage.is_none()
        && cluster.unit_indices().any(|unit| cluster.unit(unit).kind == *kind)
        && !state.before.obeyed.has_host_for(&cluster.kind_of(*first).running)
    {
        *kind = cluster.unit(*first).kind;
        *shortage = nearest;
    }
    FailingSet {
        hosts: Vec::new(),
        left_over_memory: memory_of(state, &left_over),
        shortage: match proved_shortage {
            Some(shortage) if !Shortage::agree(nearest, shortage) => shortage,
            _ => nearest,
        },
        left_over,
        reason,
    }
}

fn host_of(state: &PlacementState, unit: UnitIndex) -> Option<HostIndex> {
    state.placement?.host_of(unit)
}

fn memory_of(state: &PlacementState, units: &[UnitIndex]) -> i64 {
    units
        .iter()
        .map(|unit| state.cluster.kind_of(*unit).running.demand[Dimension::Memory])
        .fold(0, i64::saturating_add)
}

/// The level of a placement that is invalid before any failure. Every set fails if the violation is
/// proved, and the level is undecided otherwise.
pub(super) fn level_with_violation(
    state: &PlacementState,
    failures: u32,
    violation: FailingSet,
) -> Level {
    let untested = Level::untested(state, failures);
    let sets = untested.sets;
    Level {
        tested: sets,
        failed: if violation.reason.is_some() { sets } else { 0 },
        verdict: if violation.reason.is_some() { Verdict::Fails } else { Verdict::Undecided },
        worst: Some(violation),
        ..untested
    }
}
