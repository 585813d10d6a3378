//! The evidence that counts fewer checks than the answers do. An output must label it as such.

use headroom_assess::assess::{BestCase, CapacityOnly, RestartHeadroom};
use headroom_solver::packing::budget;

use super::Overview;
use crate::advice::moves::{Advice, fewest_moves};
use crate::advice::recommendation::Baseline;
use crate::advice::recommendation::record::moves_to;

impl<'a> Overview<'a> {
    /// The results by capacity, quorum and storage, with the levels beyond the target.
    pub fn capacity_levels(self) -> CapacityOnly<'a> {
        self.assessment.capacity_only().with_levels(self.analysis.levels(self.assessment))
    }

    /// The best placement and the headroom by capacity alone, if any VM may move.
    pub fn best_case(self) -> &'a BestCase {
        self.analysis.best_case(self.assessment)
    }

    /// [`Overview::capacity_levels`] together with [`Overview::best_case`].
    pub fn capacity_evidence(self) -> CapacityOnly<'a> {
        let best_case = self.best_case();
        self.capacity_levels().with_best_case(best_case)
    }

    /// How many VMs of the best case can be added with the restart check and the CPU check still passing.
    pub fn best_case_with_restart_check(self) -> RestartHeadroom {
        let best_case = self.best_case();
        let compute = || best_case.restart_headroom(self.plan(), self.assessment);
        *self.analysis.results.restart_headroom.get_or_init(compute)
    }

    /// The fewest moves after which all VMs fit if the target failures happen. Moves that make another
    /// check worse count as not found. For the moves that pass every check, use [`Overview::moves`].
    pub fn moves_by_capacity(self) -> &'a Advice {
        let (plan, assessment, effort) = (self.plan(), self.assessment, self.analysis.effort);
        let (cluster, planned) = (&assessment.cluster, &self.best_case().planned);
        let compute = || {
            let advice = budget::within(budget::remaining() / 2, || {
                fewest_moves(cluster, planned, &assessment.migration, effort)
            });
            let Advice::Moves(proposed) = &advice else {
                return advice;
            };
            let changes = moves_to(plan, cluster, &proposed.leads_to(cluster));
            let checked = Baseline::new(plan, assessment, effort).check(changes);
            if checked.is_ok_and(|checked| checked.rejection().is_some()) {
                return Advice::NotFound { at_least: proposed.at_least, proof: proposed.proof };
            }
            advice
        };
        self.analysis.cached("moves", &self.analysis.results.moves, compute)
    }
}
