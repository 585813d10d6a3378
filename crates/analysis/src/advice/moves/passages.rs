//! The method of each VM in a list of moves. Text and scripts read it, and decide nothing again.

use headroom_assess::assess::Assessment;
use headroom_assess::migration::passage::{Passage, passage};
use headroom_assess::migration::schedule::Step;
use headroom_model::model::Plan;
use headroom_solver::cluster::{HostIndex, VmIndex};

use super::{Move, Moves};

/// How each VM of some moves gets to its target.
#[derive(Debug, Clone)]
pub struct Passages {
    /// For each unit, its moves.
    by_unit: Vec<Vec<UnitPassages>>,
}

#[derive(Debug, Clone)]
struct UnitPassages {
    from: HostIndex,
    to: HostIndex,
    vms: Vec<(VmIndex, Passage)>,
}

impl Passages {
    /// A VM that has a step among the `scheduled` ones keeps the method of that step.
    pub(crate) fn new(
        plan: &Plan,
        assessment: &Assessment,
        moves: &Moves,
        scheduled: &[Step],
    ) -> Passages {
        let cluster = &assessment.cluster;
        let mut by_unit = vec![Vec::new(); cluster.units.len()];
        for &Move { unit, from, to, .. } in moves.steps.iter().chain(&moves.stuck) {
            let mut vms = Vec::new();
            for &vm in &cluster.unit(unit).vms {
                let mut passage = passage(plan, cluster, &assessment.migration, (vm, from, to));
                if let Some(step) = scheduled.iter().find(|step| step.vm == vm && step.to == to) {
                    passage.kind = step.way;
                }
                vms.push((vm, passage));
            }
            by_unit[unit.position()].push(UnitPassages { from, to, vms });
        }
        Passages { by_unit }
    }

    /// The VMs of one of the moves, each with its method.
    pub fn vms(&self, step: &Move) -> &[(VmIndex, Passage)] {
        let mut moves = self.by_unit.get(step.unit.position()).into_iter().flatten();
        let found = moves.find(|known| (known.from, known.to) == (step.from, step.to));
        found.map_or(&[], |known| &known.vms)
    }
}
