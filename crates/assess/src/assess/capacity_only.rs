//! The figures that count capacity, quorum and storage, and no other check.

use headroom_model::model::CheckKind;
use headroom_model::settings::Effort;
use headroom_solver::cluster::Placement;
use headroom_solver::placement::Answer;
use headroom_solver::survival::{self, Level, PlacementState, Verdict};

use super::checks::{CheckState, Summary, SummaryStatus};
use super::variants::Variant;
use super::{Assessment, BestPlacement, CapacityLevels};

/// Reads an assessment by capacity, quorum and storage alone.
///
/// A cluster can tolerate a failure by these figures and still be Not safe, for example because HA
/// is off. An output that shows one of them must label it.
#[derive(Debug, Clone, Copy)]
pub struct CapacityOnly<'a> {
    /// The assessment, which has the cluster and the tested placement.
    pub assessment: &'a Assessment,
    /// The capacity results of the tested placement, by ascending number of failures.
    pub levels: &'a [Level],
    /// The results under other ways to count demand.
    pub variants: &'a [Variant],
    /// The results if any VM may move.
    pub best_placement: &'a BestPlacement,
}

impl Assessment {
    /// The capacity results that the status needed. The levels end at the target.
    pub fn capacity_only(&self) -> CapacityOnly<'_> {
        CapacityOnly {
            assessment: self,
            levels: &self.levels,
            variants: &[],
            best_placement: &self.best_placement,
        }
    }

    /// The largest number of failures that capacity, quorum and storage survive in these levels.
    pub(super) fn tolerated_in(&self, levels: &[Level]) -> Option<u32> {
        CapacityOnly { levels, ..self.capacity_only() }.tolerated()
    }
}

impl<'a> CapacityOnly<'a> {
    /// Reads the levels and the variants from a longer search.
    #[must_use]
    pub fn with_levels(self, found: &'a CapacityLevels) -> CapacityOnly<'a> {
        CapacityOnly { levels: &found.levels, variants: &found.variants, ..self }
    }

    /// Reads the best placement from a longer search.
    #[must_use]
    pub fn with_best_placement(self, best_placement: &'a BestPlacement) -> CapacityOnly<'a> {
        CapacityOnly { best_placement, ..self }
    }

    /// The largest number of failures that capacity, quorum and storage all survive, if there is
    /// one.
    pub fn tolerated(self) -> Option<u32> {
        let is_survived = |level: &&Level| self.verdict(level) == Verdict::Survives;
        self.levels.iter().take_while(is_survived).last().map(|level| level.failures)
    }

    /// The failures that another placement of the same VMs tolerates.
    pub fn tolerated_by(self, placement: &Placement, effort: Effort) -> Option<u32> {
        let state = PlacementState::new(&self.assessment.cluster, placement);
        // Only levels that survive matter, and neither samples nor counts can show that.
        let effort = Effort { samples: false, counts: false, failures: 0, ..effort };
        self.assessment.tolerated_in(&survival::levels(&state, effort))
    }

    /// [`CapacityOnly::tolerated`], but below the target if a check of `summary` fails, and zero
    /// without HA.
    pub fn tolerated_given(self, summary: &Summary) -> Option<u32> {
        let (assessment, tolerated) = (self.assessment, self.tolerated()?);
        let lacks_ha = assessment.findings.ha.blocker.is_some()
            || summary.state(CheckKind::Ha) == CheckState::Fail;
        Some(match summary.status {
            _ if lacks_ha => 0,
            SummaryStatus::NotSafe => tolerated.min(assessment.target().saturating_sub(1)),
            _ => tolerated,
        })
    }

    /// Whether capacity, quorum and storage all survive the failures of a level.
    pub fn verdict(self, level: &Level) -> Verdict {
        self.assessment.ground.after(level.failures).and(self.capacity_verdict(level))
    }

    /// Whether this number of failures is survived. Without a level for it, failure is inferred if
    /// a smaller number already fails.
    pub fn verdict_on(self, failures: u32) -> Verdict {
        match self.levels.iter().rfind(|level| level.failures <= failures) {
            Some(level) if level.failures == failures => self.verdict(level),
            Some(level) if self.verdict(level) == Verdict::Fails => Verdict::Fails,
            _ => Verdict::Undecided,
        }
    }

    /// The capacity verdict of a level. If no placement survives it, the tested one fails too, even
    /// if none of its failure sets was decided.
    pub fn capacity_verdict(self, level: &Level) -> Verdict {
        let is_refuted = self.refuted().is_some_and(|min_failures| level.failures >= min_failures);
        match level.verdict {
            Verdict::Undecided if is_refuted => Verdict::Fails,
            verdict => verdict,
        }
    }

    /// The smallest number of failures that no placement, including the tested one, can survive.
    ///
    /// Returns `None` if there is no such proof. It also does if the current placement breaks a
    /// rule, because it may then survive where no compliant placement does.
    pub fn refuted(self) -> Option<u32> {
        let min_failures = match &self.best_placement.planned {
            Answer::Impossible(refutation) if refutation.is_without_failure() => 0,
            Answer::Impossible(_) => self.assessment.target(),
            Answer::Placed(_) | Answer::Undecided => return None,
        };
        (!self.assessment.cluster.violates_start_conditions()).then_some(min_failures)
    }

    /// The summary of all checks. Its headline states the target as a minimum, unless these levels
    /// rule out one failure more.
    pub fn uncounted_summary(self) -> Summary {
        let (assessment, target) = (self.assessment, self.assessment.target());
        let may_tolerate_more = (target as usize + 1) < assessment.cluster.failure_units.len()
            && self.verdict_on(target + 1) != Verdict::Fails;
        assessment.summary_with_count(target, may_tolerate_more)
    }
}
