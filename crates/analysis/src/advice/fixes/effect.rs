//! Predicts the cluster manager's immediate reaction to an action, with all hosts up.

use super::action::Action;
use super::fix::Fix;
use super::step::Step;
use crate::migration::timeout;
use crate::scheduler::Prediction;

impl Action {
    /// The VMs that the cluster manager moves, restarts or stops by itself once the action is
    /// applied. `None` if the plan does not allow a prediction.
    pub fn immediate_effect(&self) -> Option<Prediction> {
        let answers = &self.then.answers;
        answers
            .simulator
            .immediate_effect(&answers.cluster, &answers.placement)
    }

    /// Whether the action lifts a VM's host restriction that comes from a dependency on another
    /// Pacemaker resource. Such a restriction is not a rule that can be removed.
    pub(super) fn ignores_dependency(&self) -> bool {
        let Some(configuration) = self.plan.pacemaker_configuration() else {
            return false;
        };
        let mut limited = configuration
            .vms()
            .filter(|vm| !vm.indirect_bans.is_empty());
        self.steps.iter().any(|step| matches!(step, Step::Lift(_)))
            && limited.any(|resource| {
                self.plan
                    .vms
                    .iter()
                    .any(|vm| vm.name == resource.name && vm.possible_owners.is_empty())
            })
    }

    /// Whether the cluster manager may interrupt a VM, overcommit a host, or undo the action's placement.
    pub(super) fn is_harmful(&self) -> bool {
        let mut unstable = self
            .plan
            .pacemaker_configuration()
            .into_iter()
            .flat_map(|configuration| configuration.unstable_clones());
        let reassigns = self.steps.iter().any(|step| {
            matches!(
                step,
                Step::Move(_) | Step::Buy(_) | Step::Return(_) | Step::Lift(_)
            )
        }) || self.fixes.iter().any(Fix::comes_last);
        if reassigns && unstable.next().is_some() {
            return true;
        }
        let Some(effect) = self.immediate_effect() else {
            return false;
        };
        let answers = &self.then.answers;
        let needs_placement = self.steps.iter().any(|step| matches!(step, Step::Move(_)))
            || self
                .fixes
                .iter()
                .any(|fix| matches!(fix, Fix::InstallPreferences(_)));
        let overruns = timeout::overruns(&self.plan, &answers.migration);
        let mut moved = effect
            .displaced
            .iter()
            .map(|(vm, _)| answers.cluster.vms[*vm].group);
        !effect.succeeds()
            || !effect.is_exact
            || !effect.rebooted.is_empty()
            || moved.any(|group| {
                needs_placement || overruns.iter().any(|overrun| overrun.group == group)
            })
    }
}
