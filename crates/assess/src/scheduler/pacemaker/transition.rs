//! One run of Pacemaker's scheduler: sort the resources, then assign each to its best node.
//!
//! The assignment is greedy, and visits a resource's group and primaries first.
//!
//! Invariant: each resource is assigned at most once, without backtracking. A run that exceeds the
//! step budget or `MAX_DEPTH` gives no outcome, not a partial one.
//!
//! A run computes location scores, attaches colocations, assigns the resources, and finally applies
//! order constraints.
//!
//! A *primitive* is a single resource, and `home` is its current node. A colocation places a
//! *dependent* relative to a *primary*. Resources with equal node scores share a *profile*, and one
//! that needs its own scores is its profile's `sole_resource`. A negative score excludes a node.

use std::ops::{Index, IndexMut};

use headroom_model::base::sorting::sort_by_key;
use headroom_model::model::pacemaker::{INFINITY, ResourceKind, add_scores};
use headroom_solver::cluster::{Claim, FreeCapacity, HostIndex};

use super::choices::Choices;
use super::cib::{Cib, Control, Profile, Resource};
use super::constraint::{Colocation, MergeOptions};
use super::cursors::Cursors;
use super::outcome::TransitionOutcome;
use super::settings::Settings;
use super::tournament::Tournament;
use super::turns::Turns;
use crate::scheduler::budget::Budget;
use crate::scheduler::layout::Layout;

/// The location score that is assumed for a VM's first preferred host.
pub(super) const PREFERENCE: i32 = 50;
/// The location score of an exported restart preference.
const RESTART_PREFERENCE: i32 = 1;
/// The longest chain of colocations that is followed.
pub(super) const MAX_DEPTH: usize = 128;

/// The scores and colocations of a resource that has a profile of its own.
#[derive(Clone, Default)]
pub(super) struct ResourceScores {
    pub(super) scores: Vec<i32>,
    pub(super) primaries: Vec<Colocation>,
    pub(super) dependents: Vec<Colocation>,
    /// Whether a merge of its scores is in progress. This breaks cycles of colocations.
    pub(super) is_merging: bool,
}

/// The [`ResourceScores`] of the resources that have their own profile, indexed by resource.
pub(super) struct ScoreTable<'a> {
    resources: &'a [Resource],
    by_profile: Vec<ResourceScores>,
}

impl Index<usize> for ScoreTable<'_> {
    type Output = ResourceScores;

    fn index(&self, resource: usize) -> &ResourceScores {
        &self.by_profile[self.resources[resource].profile]
    }
}

impl IndexMut<usize> for ScoreTable<'_> {
    fn index_mut(&mut self, resource: usize) -> &mut ResourceScores {
        &mut self.by_profile[self.resources[resource].profile]
    }
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum AssignmentState {
    Waiting,
    Assigning,
    Assigned,
}

/// The state of one scheduler run.
///
/// Methods that return `None` have exceeded the budget, unless documented otherwise. Those that
/// choose a node return `Some(None)` if no node can take the resource.
pub(super) struct Transition<'a> {
    pub(super) layout: &'a Layout<'a>,
    pub(super) cib: &'a Cib<'a>,
    pub(super) turns: &'a Turns,
    pub(super) settings: Settings,
    pub(super) choices: &'a mut Choices,
    pub(super) budget: &'a mut Budget,
    /// Determines which hosts are up and allowed. Capacity is tracked in `free` instead.
    pub(super) host_state: FreeCapacity<'a>,
    pub(super) online: Vec<HostIndex>,
    /// The free capacity by attribute, one node after another. The default strategy does not keep it current.
    pub(super) free: Vec<i64>,
    /// The number of primitives on each node.
    pub(super) counts: Vec<u64>,
    /// The nodes in the order of the balanced strategy with one attribute. It is updated when it is needed.
    pub(super) ranking: Tournament,
    /// The same for the minimal and the utilization strategy.
    pub(super) cursors: Cursors,
    pub(super) scored: ScoreTable<'a>,
    pub(super) progress: Vec<AssignmentState>,
    pub(super) outcome: TransitionOutcome,
}

impl<'a> Transition<'a> {
    /// Assigns all resources while the `failed` hosts are down.
    pub(super) fn run(
        layout: &'a Layout<'a>,
        cib: &'a Cib<'a>,
        turns: &'a Turns,
        failed: &[HostIndex],
        settings: Settings,
        choices: &'a mut Choices,
        budget: &'a mut Budget,
    ) -> Option<TransitionOutcome> {
        budget.spend(cib.resources.len())?;
        let host_state = layout.hard.after_failure_of(failed);
        let mut online = Vec::with_capacity(cib.node_count());
        online.extend(host_state.open_hosts());
        let mut transition = Transition {
            layout,
            cib,
            turns,
            settings,
            choices,
            budget,
            host_state,
            online,
            free: cib.capacities.clone(),
            counts: vec![0; cib.node_count()],
            ranking: Tournament::default(),
            cursors: Cursors::default(),
            scored: ScoreTable { resources: &cib.resources, by_profile: Vec::new() },
            progress: vec![AssignmentState::Waiting; cib.resources.len()],
            outcome: TransitionOutcome::new(cib),
        };
        let mut scored = Vec::new();
        for (index, profile) in cib.profiles.iter().enumerate() {
            if let Some(resource) = profile.sole_resource
                && transition.simple_member(index).is_none()
            {
                transition.scored.by_profile.resize_with(index + 1, ResourceScores::default);
                transition.scored[resource].scores = transition.location_scores(profile);
                scored.push(resource);
            }
        }
        transition.add_colocations(&scored)?;
        transition.assign_all()?;
        transition.apply_orders(layout.fenced(failed))?;
        Some(transition.outcome)
    }

    /// The demand of a resource by attribute. It is the restart demand unless its current node is
    /// up.
    pub(super) fn demand(&self, resource: usize) -> &'a [i64] {
        let home = self.cib.profile(resource).home;
        self.cib.demand(resource, !home.is_some_and(|home| self.host_state.is_open(home)))
    }

    /// Whether the profile's possible owners permit this host.
    #[inline]
    pub(super) fn is_allowed(&self, profile: &Profile, host: HostIndex) -> bool {
        if profile.allowed.is_none() || self.cib.unrestricted.contains(&host) {
            return true;
        }
        let owners = Claim { allowed: profile.allowed, ..Claim::default() };
        let set = self.host_state.allowed(&owners);
        set.is_none_or(|set| self.layout.cluster.allowed_sets[set].contains(host))
    }

    /// The scores from stickiness and location constraints. A failed node keeps its score.
    ///
    /// The order is imported scores, preferred owners, bans, and stickiness. A preferred owner gets
    /// a score only if it has none yet.
    pub(super) fn location_scores(&self, profile: &Profile) -> Vec<i32> {
        let entry = profile.sole_resource.and_then(|resource| self.cib.entry(resource));
        let is_vm =
            profile.sole_resource.is_none_or(|resource| self.cib.resources[resource].vm.is_some());
        let mut scores = vec![0; self.counts.len()];
        for (host, score) in entry.iter().flat_map(|entry| &entry.scores) {
            // A VM's imported ban or preference ends when its owners in the plan no longer show it.
            let is_removed = is_vm
                && self.is_allowed(profile, *host)
                && (*score == -INFINITY || (*score > 0 && !profile.preferred.contains(host)));
            scores[*host] = if is_removed { 0 } else { *score };
        }
        // The current host at the start of the list gets no score. It only records that the VM stays.
        let other_preferred = profile.preferred.strip_prefix(profile.home.as_slice());
        // An exported restart preference consists of the current host and one other.
        let is_exported = self.cib.imported.is_some()
            && other_preferred.is_some_and(|other_preferred| other_preferred.len() == 1);
        let highest = if is_exported { RESTART_PREFERENCE } else { PREFERENCE };
        let was_home = |host| {
            entry.is_some_and(|entry| !entry.scores.is_empty() && entry.hosts.contains(host))
        };
        for (host, rank) in other_preferred.unwrap_or(profile.preferred).iter().zip(0..) {
            if scores[*host] == 0 && !was_home(host) {
                scores[*host] =
                    (highest - rank * i32::from(self.settings.ranks_preferences)).max(1);
            }
        }
        for host in
            self.layout.cluster.host_indices().filter(|host| !self.is_allowed(profile, *host))
        {
            // An indirect ban comes from a resource that this one needs, so it is no location
            // score.
            if scores[host] >= 0 && !entry.is_some_and(|entry| entry.indirect_bans.contains(&host))
            {
                scores[host] = -INFINITY;
            }
        }
        let is_unmanaged = profile
            .sole_resource
            .is_some_and(|resource| self.cib.resources[resource].control == Control::Unmanaged);
        if let Some(home) = profile.home
            && profile.sole_resource.is_none_or(|resource| self.cib.is_primitive(resource))
        {
            let stickiness = if is_unmanaged { INFINITY } else { profile.stickiness.max(0) };
            scores[home] = add_scores(scores[home], stickiness);
        }
        scores
    }

    /// Assigns a resource after its group and its primaries, unless its assignment has already
    /// begun.
    pub(super) fn assign(&mut self, resource: usize, depth: usize) -> Option<()> {
        (depth < MAX_DEPTH).then_some(())?;
        if let Some(group) = self.cib.group(resource) {
            self.assign(group, depth + 1)?;
        }
        if self.progress[resource] != AssignmentState::Waiting {
            return Some(());
        }
        if let Some(member) = self.simple_member(self.cib.resources[resource].profile) {
            return self.assign_simple(member);
        }
        self.progress[resource] = AssignmentState::Assigning;
        match self.cib.kind(resource) {
            ResourceKind::Group => self.assign_group(resource, depth)?,
            ResourceKind::Clone => self.assign_clone(resource, depth)?,
            _ => {
                let host = match self.cib.profile(resource).sole_resource {
                    Some(_) => self.choose_with_colocations(resource, depth)?,
                    None => self.choose_without_colocations(resource)?,
                };
                self.place(resource, host);
            }
        }
        self.progress[resource] = AssignmentState::Assigned;
        Some(())
    }

    /// Records the node of a primitive.
    pub(super) fn place(&mut self, resource: usize, host: Option<HostIndex>) {
        self.outcome.hosts[resource] = host;
        if self.cib.imported.is_some() || host != self.cib.profile(resource).home {
            self.outcome.sequence.push(resource);
        }
        if let Some(host) = host {
            self.consume(self.demand(resource), host, 1);
        }
    }

    /// Assigns the members of a group. The first inherits the group's primaries, and the last its
    /// dependents.
    fn assign_group(&mut self, group: usize, depth: usize) -> Option<()> {
        let cib = self.cib;
        let (first, last) = (cib.first_member(group), cib.last_member(group));
        let primaries = std::mem::take(&mut self.scored[group].primaries);
        let dependents = std::mem::take(&mut self.scored[group].dependents);
        self.scored[first].primaries.extend(primaries);
        self.scored[last].dependents.extend(dependents);
        self.sort_colocations(first);
        self.sort_colocations(last);
        cib.members(group).iter().try_for_each(|member| self.assign(*member, depth + 1))
    }

    /// Colocations apply by priority, then clones before groups before primitives, then by id.
    pub(super) fn sort_colocations(&mut self, resource: usize) {
        let cib = self.cib;
        let key = |other: usize| {
            let stored = cib.entry(other).map(|entry| &entry.stored);
            (
                std::cmp::Reverse(cib.profile(other).priority),
                cib.is_primitive(other),
                !cib.is_clone(other),
                // `false` sorts first, so promotable clones precede other clones.
                stored.is_none_or(|stored| stored.promoted_max == 0),
                stored.map_or(other, |stored| stored.rank as usize),
            )
        };
        let entry = &mut self.scored[resource];
        if entry.primaries.len() > 1 {
            sort_by_key(&mut entry.primaries, |colocation| key(colocation.primary));
        }
        if entry.dependents.len() > 1 {
            sort_by_key(&mut entry.dependents, |colocation| key(colocation.dependent));
        }
    }

    /// The node of a primitive without scores of its own. Any stickiness outweighs its preferences.
    fn choose_without_colocations(&mut self, resource: usize) -> Option<Option<HostIndex>> {
        let (profile, demand) = (self.cib.profile(resource), self.demand(resource));
        let can_stay = |home| {
            self.host_state.is_open(home)
                && self.is_allowed(profile, home)
                && self.fits(demand, home)
        };
        if profile.stickiness > 0 && profile.home.is_some_and(can_stay) {
            return Some(profile.home);
        }
        let restart_host = profile.restart_host();
        if restart_host.is_some_and(|host| self.host_state.is_open(host) && self.fits(demand, host))
        {
            return Some(restart_host);
        }
        if restart_host.is_some() || !profile.has_owners() {
            self.budget.spend(self.counts.len())?;
            return Some(self.best_fitting_node(demand, profile.home, &[]));
        }
        self.budget.spend(2 * self.counts.len())?;
        let mut scores = self.location_scores(profile);
        self.ban_full_nodes(&mut scores, demand);
        Some(self.best_node(&scores, profile.home))
    }

    /// Assigns a primitive's primaries, applies its colocations in both directions, and picks a node.
    fn choose_with_colocations(
        &mut self,
        resource: usize,
        depth: usize,
    ) -> Option<Option<HostIndex>> {
        self.apply_primaries(resource, depth)?;
        self.apply_dependents(resource, MergeOptions::DEPENDENTS, |_| true)?;
        let home = self.cib.home(resource);
        match self.cib.resources[resource].control {
            Control::Managed => {}
            Control::Unmanaged => return Some(home.filter(|home| self.host_state.is_open(*home))),
            Control::Disabled => self.scored[resource].scores.fill(-INFINITY),
        }
        self.budget.spend(self.counts.len())?;
        let colocated_demand = self.colocated_demand(resource)?;
        let mut scores = std::mem::take(&mut self.scored[resource].scores);
        let fits_with_colocated =
            self.available(&scores).any(|host| self.fits(&colocated_demand, host));
        let mut max_capacity_node = None;
        if fits_with_colocated {
            self.ban_full_nodes(&mut scores, &colocated_demand);
        } else {
            // No node fits all colocated resources, so only this one has to fit. Prefer the node
            // with the most free capacity, if it also has the highest score.
            let available: Vec<HostIndex> = self.available(&scores).collect();
            self.ban_full_nodes(&mut scores, self.demand(resource));
            if let Some(highest) = self.highest_score(&scores) {
                max_capacity_node =
                    self.max_capacity_node(&available).filter(|host| scores[*host] == highest);
            }
        }
        let host = max_capacity_node.or_else(|| self.best_node(&scores, home));
        self.scored[resource].scores = scores;
        Some(host)
    }
}
