//! The free fix or condition of a cluster that is Not safe or Unconfirmed, and the answers after it.
//!
//! Invariant: those answers are an ordinary [`Analysis`] of the changed plan. They never change the status.

use headroom_assess::assess::checks::SummaryStatus;
use headroom_model::model::{ImportNote, NoteResult};

use super::Analysis;
use crate::advice::fixes::{self, Action, Condition, Hardware, Recovery, Stage};

/// The second plan of a cluster that recovers only under a condition.
pub(super) struct ConditionalPlan {
    condition: Condition,
    action: Action,
    analysis: Analysis<'static>,
}

impl ConditionalPlan {
    /// What the answers depend on.
    pub(super) fn condition(&self) -> &Condition {
        &self.condition
    }

    /// The condition together with its free steps. It is the first fix of the advice.
    pub(super) fn action(&self) -> &Action {
        &self.action
    }

    /// The answers under the condition.
    pub(super) fn analysis(&self) -> &Analysis<'static> {
        &self.analysis
    }
}

impl Analysis<'_> {
    pub(super) fn recovery(&self) -> &Recovery {
        let search = |assessment| {
            Recovery::search(self.plan(), assessment, &self.results.shared, self.effort)
        };
        self.results.recovery.get_or_init(|| self.assessment().map(search).unwrap_or_default())
    }

    pub(super) fn hardware(&self) -> Option<&Hardware> {
        let search =
            || Hardware::search(self.plan(), self.assessment()?, self.recovery(), self.effort);
        self.results.hardware.get_or_init(search).as_ref()
    }

    /// The free action that reaches Safe or Tight without a condition.
    pub(super) fn free_fix(&self) -> Option<&Action> {
        self.recovery().action.as_ref().filter(|action| action.condition().is_none())
    }

    /// The analysis of the plan after [`Analysis::free_fix`].
    pub(super) fn second_plan(&self) -> Option<&Analysis<'static>> {
        self.results.second_plan.get_or_init(|| self.analyze_after(self.free_fix()?)).as_ref()
    }

    /// The condition under which a cluster without a free fix reaches Safe or Tight.
    pub(super) fn conditional_plan(&self) -> Option<&ConditionalPlan> {
        let analyze = || {
            let action = self.recovery().action.as_ref()?;
            let (condition, analysis) = (action.condition()?, self.analyze_after(action)?);
            Some(ConditionalPlan { condition, action: action.clone(), analysis })
        };
        self.results.conditional_plan.get_or_init(analyze).as_ref()
    }

    /// The free fix, or a condition that gives nothing up, with the analysis after it.
    fn after_fix(&self) -> Option<(&Action, &Analysis<'static>)> {
        let action = self.recovery().action.as_ref().filter(|action| action.is_free())?;
        let conditional = self.conditional_plan().map(ConditionalPlan::analysis);
        Some((action, conditional.or(self.second_plan())?))
    }

    /// Whether VMs or hosts may be missing, which rules out a second plan.
    pub(super) fn may_lack_inventory(&self) -> bool {
        let assessment = self.assessment();
        assessment
            .is_some_and(|assessment| fixes::may_lack_inventory(self.plan(), &assessment.summary()))
    }

    fn analyze_after(&self, action: &Action) -> Option<Analysis<'static>> {
        let mut after = Analysis::owning(action.then.plan.clone(), self.effort)
            .reusing(self.results.earlier.clone());
        after.results.checked.push(action.then.assessment.checked_placement());
        let recovers = after.assessment()?.summary().status.recovers();
        (recovers && !self.may_lack_inventory()).then_some(after)
    }

    /// The second plan's headroom, if only the findings about a few VMs withhold the plan's own.
    pub(super) fn headroom_when_settled(&self) -> Option<u32> {
        let is_about_vms =
            |note: &ImportNote| note.result != NoteResult::Read && !note.vms.is_empty();
        let is_pending = self.plan.import_notes.iter().any(is_about_vms)
            && self.assessment()?.summary().status == SummaryStatus::Unconfirmed
            && self
                .after_fix()
                .is_some_and(|(fix, _)| fix.fixes().all(|fix| fix.stage() == Stage::Preparation));
        Some(self.after_fix().filter(|_| is_pending)?.1.overview()?.headroom()?.vms)
    }
}
