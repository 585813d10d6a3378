//! The fixes that the verdict of a failing cluster offers.
//!
//! Invariant: they are the first fixes of the advice, in its order.

use headroom_assess::assess::checks::SummaryStatus;
use headroom_assess::assess::checks::cpu::lacks_cores;

use super::Overview;
use crate::advice::fixes::{Action, Fix};

const MAX_CHOICES: usize = 3;

impl<'a> Overview<'a> {
    /// Whether the verdict offers [choices](Self::choices). This does not search for them.
    pub fn has_choices(self) -> bool {
        let (status, cluster) = (self.status(), &self.assessment.cluster);
        if status > SummaryStatus::Unconfirmed
            || cluster.vms.is_empty()
            || self.may_lack_inventory()
        {
            return false;
        }
        let is_unsafe = status == SummaryStatus::NotSafe;
        let Some(second) = self.second_plan() else {
            return is_unsafe || lacks_cores(self.plan(), cluster);
        };
        let fix = second.fix();
        let has_work = !fix.fixes().all(Fix::edits_only_plan);
        (is_unsafe || has_work)
            && second.overview().headroom().is_some_and(|headroom| headroom.vms == 0)
    }

    /// The free fix, a memory upgrade and more hosts, or else whatever cures the cluster. Their search
    /// can take longer than all other answers.
    pub fn choices(self) -> Vec<&'a Action> {
        if !self.has_choices() {
            return Vec::new();
        }
        let analysis = self.analysis;
        let mut choices = Vec::from_iter(analysis.recovery().action.as_ref());
        let hardware = analysis.hardware().into_iter();
        choices.extend(hardware.flat_map(|found| found.choices(self.plan(), analysis.effort)));
        if choices.is_empty()
            && let Some(advice) = analysis.next_actions(&mut |_| {})
        {
            let actions = advice.actions.iter().map(|action| &**action);
            choices.extend(actions.filter(|action| !action.is_optional(&advice.now)));
        }
        choices.truncate(MAX_CHOICES);
        choices
    }
}
