//! The one state that a search scores its placements in. It follows each placement by moving only
//! the units that differ from the last one.

use headroom_solver::cluster::{Cluster, Dimension, HostIndex, Placement, UnitIndex};
use headroom_solver::packing::Assignment;
use headroom_solver::survival::PlacementState;

use crate::scheduler::engine::Engine;
use crate::scheduler::layout::Layout;
use crate::scheduler::simulator::Simulator;

/// The steps of rebuilding the state, for each VM.
const REBUILD_STEPS_PER_VM: u64 = 8;

/// The scheduler's and the solver's view of a placement in which every unit has a host.
pub(super) struct State<'a> {
    pub(super) engine: Engine<'a>,
    /// `None` if a recovery that succeeds also proves the capacity.
    pub(super) capacity: Option<PlacementState<'a>>,
}

impl<'a> State<'a> {
    pub(super) fn new(
        simulator: &'a Simulator,
        cluster: &'a Cluster,
        placement: &Placement,
    ) -> State<'a> {
        // A scheduler that ignores capacity still fails if it overcommits memory.
        let checks_all = simulator.checks_capacity() || cluster.dimensions == [Dimension::Memory];
        let implies_capacity = checks_all && !simulator.admits_below_demand();
        State {
            engine: Engine::new(Layout::owning(simulator, cluster, placement.clone())),
            capacity: (!implies_capacity).then(|| capacity_state(cluster, placement)),
        }
    }

    /// Changes to another placement, and returns the steps that this took.
    pub(super) fn change_to(&mut self, placement: &Placement) -> u64 {
        let (simulator, cluster) = (self.engine.layout.simulator, self.engine.layout.cluster);
        let rebuild_steps = REBUILD_STEPS_PER_VM * cluster.vms.len() as u64;
        let current = &self.engine.layout.placement;
        let moves: Vec<(UnitIndex, Option<HostIndex>, Option<HostIndex>)> = cluster
            .unit_indices()
            .zip(current.0.iter().zip(&placement.0))
            .filter(|(_, (from, to))| from != to)
            .map(|(unit, (from, to))| (unit, *from, *to))
            .collect();
        if 4 * moves.len() > cluster.units.len() {
            *self = State::new(simulator, cluster, placement);
            return rebuild_steps;
        }
        self.engine.set_hosts(moves.iter().map(|(unit, _, to)| (*unit, *to)));
        if let Some(capacity) = &mut self.capacity {
            for (unit, from, to) in moves {
                // A move clears the unit's anti-affinity groups on its old host, even if other members run there.
                let (Some(from), Some(to), []) =
                    (from, to, &cluster.kind_of(unit).running.exclusions[..])
                else {
                    *capacity = capacity_state(cluster, placement);
                    return rebuild_steps;
                };
                capacity.move_unit(cluster.unit(unit).kind, from, to);
            }
        }
        if simulator.is_pacemaker { rebuild_steps } else { cluster.units.len() as u64 / 8 }
    }
}

fn capacity_state<'a>(cluster: &'a Cluster, placement: &Placement) -> PlacementState<'a> {
    let mut counts = std::collections::BTreeMap::new();
    for unit in cluster.unit_indices() {
        if let Some(host) = placement.host_of(unit) {
            *counts.entry((host, cluster.unit(unit).kind)).or_default() += 1;
        }
    }
    let assignments =
        counts.into_iter().map(|((host, kind), count)| Assignment { kind, host, count });
    PlacementState::from_assignments(cluster, assignments)
}
