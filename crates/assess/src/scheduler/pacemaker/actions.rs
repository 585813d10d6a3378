//! Applies order constraints and fencing to an assignment, to find resources that cannot start and
//! running ones that restart.
//!
//! Stops and restarts are propagated to a fixed point.
//!
//! Invariant: a resource only changes to stopped or to restarting, never back and never to another
//! node, so the iteration ends.

use headroom_model::model::pacemaker::INFINITY;
use headroom_solver::cluster::HostIndex;

use super::cib::Control;
use super::imported::OrderConstraint;
use super::transition::Transition;

impl Transition<'_> {
    /// Propagates stops and restarts along the mandatory constraints until nothing changes.
    pub(super) fn apply_orders(&mut self, failed: &[HostIndex]) -> Option<()> {
        let cib = self.cib;
        let Some(imported) = cib.imported else {
            return Some(());
        };
        let is_unfenced = |host: &HostIndex| {
            let peers = &imported.fenced_by[*host];
            !peers.is_empty() && !peers.iter().any(|peer| self.host_state.is_open(*peer))
        };
        // No resource that requires fencing starts while a node is unclean.
        let is_blocked = failed.iter().any(is_unfenced);
        for resource in 0..cib.resources.len() {
            let (home, host) = (cib.home(resource), self.outcome.hosts[resource]);
            let migrates = home.is_some_and(|home| !failed.contains(&home))
                && cib.entry(resource).is_none_or(|entry| entry.can_migrate);
            let starts = host.is_some() && host != home && !migrates;
            self.outcome.starts.push(starts);
            if starts && is_blocked {
                self.outcome.stop(resource);
            }
        }
        let mut is_changed = true;
        while std::mem::take(&mut is_changed) {
            self.budget.spend(imported.orders.len() + imported.colocations.len())?;
            for order in imported.orders.iter().filter(|order| !order.is_optional) {
                is_changed |= self.apply_order(order);
            }
            for colocation in
                imported.colocations.iter().filter(|colocation| colocation.score == INFINITY)
            {
                let dependent = cib.first_member(colocation.dependent);
                if self
                    .outcome
                    .nodes(cib, colocation.primary, colocation.is_with_promoted)
                    .is_empty()
                    && cib.resources[dependent].control == Control::Managed
                {
                    is_changed |= self.outcome.stop(dependent);
                }
            }
        }
        Some(())
    }

    /// Applies one order constraint, and returns whether it changes the outcome.
    fn apply_order(&mut self, order: &OrderConstraint) -> bool {
        let (cib, outcome) = (self.cib, &mut self.outcome);
        let host = outcome.hosts[order.then];
        let stays = host.is_some() && host == cib.home(order.then) && !outcome.starts[order.then];
        if (order.is_asymmetrical && stays) || cib.resources[order.then].control != Control::Managed
        {
            return false;
        }
        let nodes = outcome.nodes(cib, order.first, order.is_after_promotion);
        if nodes.is_empty() {
            return outcome.stop(order.then);
        }
        let first_starts = if cib.is_clone(order.first) {
            let previous_nodes = cib.instances[order.first].in_role(order.is_after_promotion);
            host.is_some_and(|host| nodes.contains(&host) && !previous_nodes.contains(&host))
        } else {
            outcome.starts[order.first]
        };
        first_starts && !std::mem::replace(&mut outcome.starts[order.then], true)
    }
}
