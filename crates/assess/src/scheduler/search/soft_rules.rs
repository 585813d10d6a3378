//! Repairs the soft rules that a placement breaks, one rule at a time.

use headroom_model::base::sorting::sort_by_key;
use headroom_solver::cluster::{Dimension, Placement, UnitIndex};

use super::space::{Space, after};
use super::{MOVE_STEPS, Passing, Search};

impl Search<'_> {
    /// Makes further moves, each of which repairs a soft rule and passes. `None` if there is no such move.
    pub fn repair_soft_rules(self, start: &Placement) -> Option<Placement> {
        let (cluster, space) = (self.cluster, Space::new(self.cluster, &|_| true));
        let clashes = cluster.clashes(|vm| start.host_of(vm.unit?));
        let is_clashing = |unit: &&UnitIndex| {
            clashes
                .iter()
                .flat_map(|clash| &clash.vms)
                .any(|vm| cluster.vms[*vm].unit == Some(**unit))
        };
        // The smallest member of an anti-affinity rule moves first. Those of an affinity rule move together.
        let mut groups =
            Vec::from_iter(space.units.iter().rev().filter(is_clashing).map(|unit| vec![*unit]));
        for rule in cluster.soft_affinity.iter().filter(|rule| !rule.is_satisfied(cluster, start)) {
            groups.push(rule.vms.iter().filter_map(|vm| cluster.vms[*vm].unit).collect());
        }
        groups.first()?;
        let repaired = self.run(&space, MOVE_STEPS, |run| {
            let mut best: Option<Passing> = None;
            for units in &groups {
                let from = best.as_ref().map_or(start, |best| &best.placement);
                let (broken, free) =
                    (space.drawbacks(from).broken_soft_rules, space.free(from, true));
                let mut candidates = Vec::new();
                for host in cluster.hosts_in_service() {
                    let moving = units.iter().filter(|unit| from.host_of(**unit) != Some(host));
                    let moves = Vec::from_iter(moving.map(|unit| (*unit, host)));
                    if moves.iter().all(|(unit, _)| {
                        space.units.contains(unit) && free.accepts(space.claim(*unit), host)
                    }) {
                        candidates
                            .push(((moves.len(), -free.on_host(host)[Dimension::Memory]), moves));
                    }
                }
                sort_by_key(&mut candidates, |(key, _)| *key);
                let found = candidates.iter().find_map(|(_, moves)| {
                    let placement = run.has_steps().then(|| after(from, moves))?;
                    let is_better = space.drawbacks(&placement).broken_soft_rules < broken;
                    is_better.then(|| run.verify(&placement))?
                });
                best = found.or(best);
            }
            best
        });
        Some(repaired?.placement)
    }
}
