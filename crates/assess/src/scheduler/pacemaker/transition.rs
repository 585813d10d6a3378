//! One run of Pacemaker's scheduler: sort the resources, then assign each to its best node.

use super::choices::Choices;
use super::cib::{Cib, Control, Profile};
use super::constraint::{Colocation, Merge};
use super::outcome::Outcome;
use super::settings::{Settings, Strategy};
use crate::base::sorting::{sort_by, sort_by_key};
use crate::cluster::{Claim, HostIndex, Rooms};
use crate::model::pacemaker::{INFINITY, ResourceKind, add_scores};
use crate::scheduler::budget::Budget;
use crate::scheduler::layout::Layout;

/// The location score that is assumed for a VM's first preferred host.
const PREFERENCE: i32 = 50;
/// The location score of an exported restart preference.
const RESTART_PREFERENCE: i32 = 1;
/// The longest chain of colocations that is followed.
pub(super) const MAX_DEPTH: usize = 128;

/// The scores and colocations of a resource that has a profile of its own.
#[derive(Clone, Default)]
pub(super) struct Scored {
    pub(super) scores: Vec<i32>,
    pub(super) primaries: Vec<Colocation>,
    pub(super) dependents: Vec<Colocation>,
    pub(super) is_merging: bool,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Progress {
    Waiting,
    Assigning,
    Assigned,
}

/// Methods that return `None` have exceeded the budget, unless they state otherwise.
pub(super) struct Transition<'a> {
    pub(super) layout: &'a Layout<'a>,
    pub(super) cib: &'a Cib<'a>,
    pub(super) settings: Settings,
    pub(super) choices: &'a mut Choices,
    pub(super) budget: &'a mut Budget,
    pub(super) rooms: Rooms<'a>,
    /// The free capacity of each node by attribute.
    pub(super) free: Vec<Vec<i64>>,
    /// The number of primitives on each node.
    pub(super) counts: Vec<u64>,
    /// By resource, up to the last one that has a profile of its own.
    pub(super) scored: Vec<Scored>,
    pub(super) progress: Vec<Progress>,
    pub(super) outcome: Outcome,
}

impl<'a> Transition<'a> {
    pub(super) fn run(
        layout: &'a Layout<'a>,
        cib: &'a Cib<'a>,
        failed: &[HostIndex],
        settings: Settings,
        choices: &'a mut Choices,
        budget: &'a mut Budget,
    ) -> Option<Outcome> {
        budget.spend(cib.resources.len())?;
        let mut transition = Transition {
            layout,
            cib,
            settings,
            choices,
            budget,
            rooms: layout.hard.after_loss_of(failed),
            free: cib.capacity.clone(),
            counts: vec![0; cib.capacity.len()],
            scored: Vec::new(),
            progress: vec![Progress::Waiting; cib.resources.len()],
            outcome: Outcome::new(cib),
        };
        for resource in cib.profiles.iter().filter_map(|profile| profile.only) {
            transition.scored.resize(resource + 1, Scored::default());
            transition.scored[resource].scores = transition.location_scores(cib.profile(resource));
        }
        transition.add_colocations()?;
        for resource in transition.order()? {
            transition.assign(resource, 0)?;
        }
        transition.apply_orders(failed)?;
        Some(transition.outcome)
    }

    pub(super) fn demand(&self, resource: usize) -> &'a [i64] {
        let home = self.cib.profile(resource).home;
        self.cib
            .demand(resource, !home.is_some_and(|home| self.rooms.is_open(home)))
    }

    fn is_allowed(&self, profile: &Profile, host: HostIndex) -> bool {
        if profile.allowed.is_none() || self.cib.unrestricted.contains(&host) {
            return true;
        }
        let owners = Claim {
            allowed: profile.allowed,
            ..Claim::default()
        };
        let set = self.rooms.allowed(&owners);
        set.is_none_or(|set| self.layout.cluster.allowed_sets[set].contains(host))
    }

    /// The scores from stickiness and location constraints. A failed node keeps its score.
    fn location_scores(&self, profile: &Profile) -> Vec<i32> {
        let entry = profile.only.and_then(|only| self.cib.entry(only));
        let is_vm = profile
            .only
            .is_none_or(|only| self.cib.resources[only].vm.is_some());
        let mut scores = vec![0; self.free.len()];
        for (host, score) in entry.iter().flat_map(|entry| &entry.scores) {
            // A VM's imported ban or preference ends when its owners in the plan no longer show it.
            let is_removed = is_vm
                && self.is_allowed(profile, *host)
                && (*score == -INFINITY || (*score > 0 && !profile.preferred.contains(host)));
            scores[*host] = if is_removed { 0 } else { *score };
        }
        // A list that begins with the present host only records that the VM stays there.
        let others = profile.preferred.strip_prefix(profile.home.as_slice());
        let is_exported =
            self.cib.imported.is_some() && others.is_some_and(|others| others.len() == 1);
        let highest = if is_exported {
            RESTART_PREFERENCE
        } else {
            PREFERENCE
        };
        let was_home = |host| {
            entry.is_some_and(|entry| !entry.scores.is_empty() && entry.hosts.contains(host))
        };
        for (host, rank) in others.unwrap_or(profile.preferred).iter().zip(0..) {
            if scores[*host] == 0 && !was_home(host) {
                scores[*host] =
                    (highest - rank * i32::from(self.settings.ranks_preferences)).max(1);
            }
        }
        for host in self
            .layout
            .cluster
            .host_indices()
            .filter(|host| !self.is_allowed(profile, *host))
        {
            if scores[host] >= 0 && !entry.is_some_and(|entry| entry.indirect_bans.contains(&host))
            {
                scores[host] = -INFINITY;
            }
        }
        let is_unmanaged = profile
            .only
            .is_some_and(|only| self.cib.resources[only].control == Control::Unmanaged);
        if let Some(home) = profile.home
            && profile.only.is_none_or(|only| self.cib.is_primitive(only))
        {
            let stickiness = if is_unmanaged {
                INFINITY
            } else {
                profile.stickiness.max(0)
            };
            scores[home] = add_scores(scores[home], stickiness);
        }
        scores
    }

    /// The order of assignment: by priority, by the score on the present node, then by the scores on
    /// all nodes from the best node on. `default` sorts by priority only.
    fn order(&mut self) -> Option<Vec<usize>> {
        let cib = self.cib;
        if self.settings.strategy == Strategy::Default {
            return Some(cib.top_level.clone());
        }
        let nodes = self.sorted_nodes();
        self.budget.spend(cib.profiles.len() * nodes.len())?;
        let mut keys: Vec<Vec<i32>> = Vec::with_capacity(cib.profiles.len());
        for profile in &cib.profiles {
            let mut scores = Vec::new();
            match profile.only {
                Some(resource) => self.merge(resource, &mut scores, Merge::PRIMARIES, 0)?,
                None => scores = self.location_scores(profile),
            }
            let home = profile.only.map_or(profile.home, |only| cib.home(only));
            let first = [
                profile.priority,
                home.map_or(-INFINITY, |home| scores[home]),
            ];
            keys.push(
                first
                    .into_iter()
                    .chain(nodes.iter().map(|host| scores[*host]))
                    .collect(),
            );
        }
        let mut sorted: Vec<usize> = (0..keys.len()).collect();
        sort_by(&mut sorted, |one, other| keys[*other].cmp(&keys[*one]));
        let mut ranks = vec![0; keys.len()];
        for (at, pair) in sorted.windows(2).enumerate() {
            let is_tie = keys[pair[0]] == keys[pair[1]];
            ranks[pair[1]] = if is_tie { ranks[pair[0]] } else { at + 1 };
        }
        let mut buckets: Vec<Vec<usize>> = vec![Vec::new(); keys.len()];
        for resource in &cib.top_level {
            buckets[ranks[cib.resources[*resource].profile]].push(*resource);
        }
        Some(buckets.concat())
    }

    pub(super) fn assign(&mut self, resource: usize, depth: usize) -> Option<()> {
        (depth < MAX_DEPTH).then_some(())?;
        if let Some(group) = self.cib.group(resource) {
            self.assign(group, depth + 1)?;
        }
        if self.progress[resource] != Progress::Waiting {
            return Some(());
        }
        self.progress[resource] = Progress::Assigning;
        match self.cib.kind(resource) {
            ResourceKind::Group => self.assign_group(resource, depth)?,
            ResourceKind::Clone => self.assign_clone(resource, depth)?,
            _ => {
                let host = match self.cib.profile(resource).only {
                    Some(_) => self.choose_with_colocations(resource, depth)?,
                    None => self.choose_alone(resource)?,
                };
                self.outcome.hosts[resource] = host;
                self.outcome.sequence.push(resource);
                if let Some(host) = host {
                    self.consume(resource, host, 1);
                }
            }
        }
        self.progress[resource] = Progress::Assigned;
        Some(())
    }

    /// The first member takes over the group's primaries, and the last member its dependents.
    fn assign_group(&mut self, group: usize, depth: usize) -> Option<()> {
        let cib = self.cib;
        let (first, last) = (cib.first_member(group), cib.last_member(group));
        let primaries = std::mem::take(&mut self.scored[group].primaries);
        let dependents = std::mem::take(&mut self.scored[group].dependents);
        self.scored[first].primaries.extend(primaries);
        self.scored[last].dependents.extend(dependents);
        self.sort_colocations(first);
        self.sort_colocations(last);
        cib.members(group)
            .iter()
            .try_for_each(|member| self.assign(*member, depth + 1))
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
                stored.is_none_or(|stored| stored.promoted_max == 0),
                stored.map_or(other, |stored| stored.rank as usize),
            )
        };
        let own = &mut self.scored[resource];
        sort_by_key(&mut own.primaries, |one| key(one.primary));
        sort_by_key(&mut own.dependents, |one| key(one.dependent));
    }

    /// The node of a sticky VM without colocations.
    fn choose_alone(&mut self, resource: usize) -> Option<Option<HostIndex>> {
        let (profile, demand) = (self.cib.profile(resource), self.demand(resource));
        let can_stay = |home| {
            self.rooms.is_open(home) && self.is_allowed(profile, home) && self.fits(demand, home)
        };
        if profile.home.is_some_and(can_stay) {
            return Some(profile.home);
        }
        self.budget.spend(2 * self.free.len())?;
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
        self.apply_dependents(resource, Merge::DEPENDENTS, |_| true)?;
        let home = self.cib.home(resource);
        match self.cib.resources[resource].control {
            Control::Managed => {}
            Control::Unmanaged => return Some(home.filter(|home| self.rooms.is_open(*home))),
            Control::Disabled => self.scored[resource].scores.fill(-INFINITY),
        }
        self.budget.spend(self.free.len())?;
        let together = self.colocated_demand(resource)?;
        let mut scores = std::mem::take(&mut self.scored[resource].scores);
        let fits_whole = self
            .available(&scores)
            .any(|host| self.fits(&together, host));
        let mut roomiest = None;
        if fits_whole {
            self.ban_full_nodes(&mut scores, &together);
        } else {
            let available: Vec<HostIndex> = self.available(&scores).collect();
            self.ban_full_nodes(&mut scores, self.demand(resource));
            if let Some(highest) = self.highest(&scores) {
                roomiest = self
                    .roomiest(&available)
                    .filter(|host| scores[*host] == highest);
            }
        }
        let host = roomiest.or_else(|| self.best_node(&scores, home));
        self.scored[resource].scores = scores;
        Some(host)
    }
}
