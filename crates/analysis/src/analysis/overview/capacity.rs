//! The evidence by capacity alone. It can prove a "no", and is never an answer by itself.

use headroom_assess::assess::{BestPlacement, CapacityLevels, CapacityOnly};

use super::Overview;

impl<'a> Overview<'a> {
    /// The results by capacity, quorum and storage, with the levels beyond the target.
    pub fn capacity_levels(self) -> CapacityOnly<'a> {
        self.assessment.capacity_only().with_levels(self.analysis.levels(self.assessment))
    }

    /// The level of the target alone, which is quicker. Each call searches again.
    pub fn capacity_at_target(self) -> CapacityLevels {
        CapacityLevels::at_target(self.plan(), self.assessment, self.analysis.effort)
    }

    /// Whether any placement has enough capacity, with the proof.
    pub fn best_placement(self) -> &'a BestPlacement {
        self.analysis.best_placement(self.assessment)
    }

    /// [`Overview::capacity_levels`] together with [`Overview::best_placement`].
    pub fn capacity_evidence(self) -> CapacityOnly<'a> {
        let best_placement = self.best_placement();
        self.capacity_levels().with_best_placement(best_placement)
    }
}
