//! The closed form of the colocation scores in a simple set, which otherwise take exponential time.
//!
//! A simple set is a hard anti-affinity rule between hosts. Its members run on different nodes, and have no other
//! rule and no owners. Each member is a dependent of all earlier ones, so they are assigned in order.
//!
//! Merging member `j` adds `T(j) = S(j) - T(j + 1) - T(j + 2) - …`, where `S` is its stickiness on its node. The sum
//! of `T` from `j` on is therefore `S(j)`. So a member avoids the present node of the next member and the new nodes
//! of the earlier ones, and no others. In the other direction, its sort key loses the stickiness of the previous one.
//!
//! Pacemaker rolls a merge back if it leaves no node. That cannot happen with twice as many nodes
//! as members, because one node is then neither the present nor the new node of any member.
//!
//! Invariant: the closed form gives the same assignment as the full merge of scores.

use headroom_solver::cluster::HostIndex;

use super::shortcuts::Member;
use super::transition::{AssignmentState, Transition};

impl<'a> Transition<'a> {
    /// The membership of a profile's resource in a set to which the closed form applies, if any.
    #[inline]
    pub(super) fn simple_member(&self, profile: usize) -> Option<Member<'a>> {
        let (set_index, index) = (*self.cib.shortcuts.memberships.get(profile)?)?;
        let (set, is_reversed) = (&self.cib.sets[set_index], self.settings.is_reversed(set_index));
        set.has_closed_form(self.online.len()).then(|| Member {
            set,
            is_reversed,
            position: if is_reversed { set.members.len() - 1 - index } else { index },
        })
    }

    /// Assigns a member and those before it.
    pub(super) fn assign_simple(&mut self, member: Member) -> Option<()> {
        for position in 0..=member.position {
            let resource = member.partner(position);
            if self.progress[resource] == AssignmentState::Waiting {
                let host = self.choose_simple(Member { position, ..member })?;
                self.place(resource, host);
                self.progress[resource] = AssignmentState::Assigned;
            }
        }
        Some(())
    }

    /// Chooses the node of a member whose primaries are assigned. Returns `Some(None)` if no node
    /// can take it.
    fn choose_simple(&mut self, member: Member) -> Option<Option<HostIndex>> {
        let (resource, homes) = (member.partner(member.position), &self.cib.shortcuts.homes);
        let (home, demand) = (homes[resource], self.demand(resource));
        self.budget.spend(member.set.members.len())?;
        let primary_nodes =
            || (0..member.position).filter_map(|index| self.outcome.hosts[member.partner(index)]);
        let can_stay = |home| {
            self.host_state.is_open(home)
                && self.fits(demand, home)
                && primary_nodes().all(|host| host != home)
        };
        if home.is_some_and(can_stay) {
            return Some(home);
        }
        let mut avoided: Vec<HostIndex> = primary_nodes().collect();
        if member.position + 1 < member.set.members.len() {
            avoided.extend(homes[member.partner(member.position + 1)]);
        }
        self.budget.spend(self.counts.len())?;
        Some(self.best_fitting_node(demand, home, &avoided))
    }
}
