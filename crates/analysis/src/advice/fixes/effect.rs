//! Predicts the cluster manager's immediate reaction to an action, with all hosts up.

use headroom_assess::scheduler::Prediction;

use super::action::Action;
use super::fix::Fix;

impl Action {
    /// The VMs that the cluster manager moves, restarts or stops by itself once the action is
    /// applied. `None` if the plan does not allow a prediction.
    pub fn immediate_effect(&self) -> Option<Prediction> {
        let assessment = &self.then.assessment;
        assessment.simulator.immediate_effect(&assessment.cluster, &assessment.placement)
    }

    /// Whether the action lifts a VM's host restriction that comes from a dependency on another
    /// Pacemaker resource. Such a restriction is not a rule that can be removed.
    pub(super) fn ignores_dependency(&self) -> bool {
        let Some(configuration) = self.then.plan.pacemaker_configuration() else {
            return false;
        };
        let mut limited = configuration.vms().filter(|vm| !vm.indirect_bans.is_empty());
        self.fixes().any(|fix| matches!(fix, Fix::Lift(_)))
            && limited.any(|resource| {
                self.then
                    .plan
                    .vms
                    .iter()
                    .any(|vm| vm.name == resource.name && vm.possible_owners.is_empty())
            })
    }
}
