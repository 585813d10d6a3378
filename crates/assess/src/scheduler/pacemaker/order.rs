//! Sorts the resources and assigns them in that order.
//!
//! Resources are compared by priority, then by the score on their current node, then by their
//! scores on all nodes, best node first. The `default` strategy sorts by priority only.
//!
//! Resources with the same scores share a *profile*, whose sort key is built once.
//!
//! Invariant: resources with equal keys keep their order in the configuration. They are assigned in
//! one step only if all of them stay on the same node and fit there together.

use std::cmp::Reverse;

use headroom_model::base::sorting::sort_by;
use headroom_model::model::pacemaker::INFINITY;
use headroom_solver::cluster::{HostIndex, Size};

use super::constraint::MergeOptions;
use super::settings::Strategy;
use super::transition::{AssignmentState, PREFERENCE, Transition};
use super::turns::Turns;

/// The sort keys of all profiles. A key lists only the scores other than 0, and compares as the full list does.
struct SortKeys {
    /// For each node, a number that is higher for a better node.
    weights: Vec<i64>,
    /// All keys, concatenated. Each has the priority and the score on the current node, then one
    /// value per nonzero score, and a final 0.
    values: Vec<i64>,
    /// The offset of each key in `values`, followed by the total length.
    starts: Vec<usize>,
    /// The first two values of each key, negated, and then its profile in the lowest [`PROFILE_BITS`].
    /// This one number decides most comparisons.
    prefixes: Vec<i128>,
}

const PROFILE_BITS: u32 = 20;
/// The bits of a key's second value, which are a node's weight and a score.
const SCORE_BITS: u32 = 50;

impl SortKeys {
    fn new(sorted_nodes: &[HostIndex], profiles: usize) -> SortKeys {
        let mut weights = vec![0; sorted_nodes.len()];
        for (host, weight) in sorted_nodes.iter().rev().zip(1_i64..) {
            weights[*host] = weight << 32;
        }
        let mut starts = Vec::with_capacity(profiles + 1);
        starts.push(0);
        let (values, prefixes) = (Vec::with_capacity(4 * profiles), Vec::with_capacity(profiles));
        SortKeys { weights, values, starts, prefixes }
    }

    /// Adds the next profile. `scores` begins with the best node.
    #[inline(always)]
    fn push(
        &mut self,
        priority: i32,
        home_score: i32,
        scores: impl Iterator<Item = (HostIndex, i32)>,
    ) {
        let start = self.values.len();
        self.values.push((i64::from(priority) << 24) + i64::from(home_score));
        for (host, score) in scores.filter(|(_, score)| *score != 0) {
            self.values.push(i64::from(score.signum()) * self.weights[host] + i64::from(score));
        }
        self.values.push(0);
        self.starts.push(self.values.len());
        let (first, second) = (self.values[start], self.values[start + 1]);
        let prefix = (i128::from(first) << SCORE_BITS) + i128::from(second);
        self.prefixes.push((-prefix << PROFILE_BITS) + self.prefixes.len() as i128);
    }

    /// The values of a key that its prefix does not contain.
    #[inline]
    fn suffix(&self, profile: usize) -> &[i64] {
        &self.values[self.starts[profile] + 2..self.starts[profile + 1]]
    }
}

impl Transition<'_> {
    /// Assigns every resource in Pacemaker's order.
    pub(super) fn assign_all(&mut self) -> Option<()> {
        if self.settings.strategy == Strategy::Default {
            return self.assign_by_count();
        }
        let mut keys = self.sort_keys()?;
        let mut prefixes = std::mem::take(&mut keys.prefixes);
        prefixes.sort_unstable();
        let (mut profiles, mut suffixes, mut resources) = (Vec::new(), Vec::new(), Vec::new());
        for alike in prefixes.chunk_by(|a, b| a >> PROFILE_BITS == b >> PROFILE_BITS) {
            profiles.clear();
            profiles.extend(alike.iter().map(|prefix| *prefix as usize % (1 << PROFILE_BITS)));
            if self.keep_in_place(&profiles).is_some() {
                continue;
            }
            suffixes.clear();
            suffixes
                .extend(profiles.iter().map(|profile| (Reverse(keys.suffix(*profile)), *profile)));
            sort_by(&mut suffixes, |a, b| a.0.cmp(&b.0));
            for tied in suffixes.chunk_by(|a, b| a.0.cmp(&b.0).is_eq()) {
                profiles.clear();
                profiles.extend(tied.iter().map(|(_, profile)| profile));
                if tied.len() == alike.len() || self.keep_in_place(&profiles).is_none() {
                    self.assign_tied(&profiles, &mut resources)?;
                }
            }
        }
        Some(())
    }

    /// Assigns the resources of profiles with equal keys. `resources` is a scratch buffer.
    fn assign_tied(&mut self, profiles: &[usize], resources: &mut Vec<usize>) -> Option<()> {
        let cib = self.cib;
        cib.list_resources(profiles, resources);
        if let Turns::Ranked(ranks) = self.turns
            && !resources.is_sorted_by_key(|resource| ranks[*resource])
        {
            // Each entry has the rank in its high 32 bits, and the resource in the low bits.
            let entry = |resource: &usize| (i64::from(ranks[*resource]) << 32) | *resource as i64;
            let mut entries = Vec::from_iter(resources.iter().map(entry));
            entries.sort_unstable();
            resources.clear();
            resources.extend(entries.into_iter().map(|entry| entry as u32 as usize));
        }
        let home = |resource: &usize| cib.shortcuts.unconstrained.get(*resource);
        for neighbors in resources.chunk_by(|a, b| home(a) == home(b)) {
            match home(&neighbors[0]) {
                Some(Some(home)) if self.host_state.is_open(*home) => {
                    self.keep_or_displace(neighbors, *home)?;
                }
                _ => self.assign_each(neighbors)?,
            }
        }
        Some(())
    }

    /// Assigns resources one after another, by a strategy that checks capacity.
    fn assign_each(&mut self, resources: &[usize]) -> Option<()> {
        for &resource in resources {
            if self.restarts_anywhere(resource) {
                let host = self.best_fitting_node(self.cib.demand(resource, true), None, &[]);
                self.restart(resource, host)?;
            } else {
                self.assign(resource, 0)?;
            }
        }
        Some(())
    }

    /// The same for unconstrained resources that run on `home`. Each stays there if it fits.
    fn keep_or_displace(&mut self, resources: &[usize], home: HostIndex) -> Option<()> {
        let as_size = |amounts: &[i64]| amounts.first_chunk().copied().map(Size);
        let mut rest = resources;
        loop {
            let limit = Size(as_size(self.free(home))?.0.map(|free| free.max(0)));
            let (mut kept, mut count) = (Size::ZERO, 0);
            for resource in rest {
                let mut total = as_size(self.cib.demand(*resource, false))?;
                total += kept;
                if !total.fits(&limit) {
                    break;
                }
                (kept, count) = (total, count + 1);
            }
            self.consume(&kept.0, home, count as u32);
            let Some((displaced, others)) = rest[count..].split_first() else { return Some(()) };
            self.assign(*displaced, 0)?;
            rest = others;
        }
    }

    /// Whether a resource has lost its node, and has no constraints or preferences.
    #[inline]
    fn restarts_anywhere(&self, resource: usize) -> bool {
        let home = self.cib.shortcuts.unconstrained.get(resource).copied().flatten();
        home.is_some_and(|home| !self.host_state.is_open(home))
            && !self.cib.profile(resource).has_owners()
    }

    /// Records the node that was chosen among all nodes for such a resource.
    #[inline]
    fn restart(&mut self, resource: usize, host: Option<HostIndex>) -> Option<()> {
        self.outcome.hosts[resource] = host;
        self.outcome.sequence.push(resource);
        match host {
            Some(host) if self.settings.strategy == Strategy::Default => self.counts[host] += 1,
            Some(host) => self.consume(self.cib.demand(resource, true), host, 1),
            None => {}
        }
        self.budget.spend(self.counts.len())
    }

    /// Assigns every resource by the default strategy. One without constraints stays on its node,
    /// or else gets the first node by name among those with the fewest resources.
    fn assign_by_count(&mut self) -> Option<()> {
        let cib = self.cib;
        let mut nodes = cib.nodes_by_name.clone();
        nodes.retain(|host| self.host_state.is_open(*host));
        let resources =
            if let Turns::Listed(listed) = self.turns { listed } else { &cib.top_level };
        // Counts only grow, so no node has fewer than `fewest`, and those before `next` have more.
        let (mut fewest, mut next) = (0, 0);
        for &resource in resources {
            match cib.shortcuts.unconstrained.get(resource) {
                Some(Some(home)) if self.host_state.is_open(*home) => self.counts[*home] += 1,
                _ if self.restarts_anywhere(resource) => {
                    let has_fewest = |host: &HostIndex| self.counts[*host] == fewest;
                    if let Some(offset) = nodes[next..].iter().position(has_fewest) {
                        next += offset;
                    } else {
                        let counts = nodes.iter().map(|host| self.counts[*host]);
                        fewest = counts.clone().min().unwrap_or(0);
                        next = counts.clone().position(|count| count == fewest).unwrap_or(0);
                    }
                    self.restart(resource, nodes.get(next).copied())?;
                }
                _ => self.assign(resource, 0)?,
            }
        }
        Some(())
    }

    /// Assigns all resources of these profiles to their common node in one step. Returns `None`,
    /// without changes, if some might not stay there.
    #[inline(always)]
    fn keep_in_place(&mut self, profiles: &[usize]) -> Option<()> {
        let cib = self.cib;
        let home =
            cib.profiles[*profiles.first()?].home.filter(|home| self.host_state.is_open(*home))?;
        let (mut total, mut count) = (Size::ZERO, 0);
        for index in profiles {
            let (profile, demand) = (&cib.profiles[*index], cib.shortcuts.totals.get(*index)?);
            let may_stay = match profile.sole_resource {
                Some(resource) if self.progress[resource] == AssignmentState::Assigned => continue,
                Some(_) => self.simple_member(*index)?.position == 0,
                None => self.is_allowed(profile, home),
            };
            (may_stay && profile.home == Some(home)).then_some(())?;
            total += *demand;
            count += cib.by_profile[*index].len() as u32;
        }
        self.fits(&total.0, home).then_some(())?;
        self.consume(&total.0, home, count);
        for resource in profiles.iter().filter_map(|index| cib.profiles[*index].sole_resource) {
            self.progress[resource] = AssignmentState::Assigned;
        }
        Some(())
    }

    /// Builds the sort key of each profile. Only profiles with general constraints are scored on
    /// every node. The others have a closed form.
    fn sort_keys(&mut self) -> Option<SortKeys> {
        let (cib, nodes) = (self.cib, self.sorted_nodes());
        let mut keys = SortKeys::new(&nodes, cib.profiles.len());
        self.budget.spend(cib.profiles.len() * nodes.len().min(8))?;
        for (index, profile) in cib.profiles.iter().enumerate() {
            if let (Some(home), None, false) =
                (profile.home, profile.sole_resource, profile.has_owners())
            {
                let stickiness = profile.stickiness.clamp(0, INFINITY);
                keys.push(profile.priority, stickiness, std::iter::once((home, stickiness)));
                continue;
            }
            let (member, restart_host) = (self.simple_member(index), profile.restart_host());
            if member.is_none()
                && (profile.sole_resource.is_some()
                    || (profile.has_owners() && restart_host.is_none()))
            {
                self.budget.spend(nodes.len().saturating_sub(8))?;
                let mut scores = Vec::new();
                match profile.sole_resource {
                    Some(resource) => {
                        self.merge(resource, &mut scores, MergeOptions::PRIMARIES, 0)?
                    }
                    None => scores = self.location_scores(profile),
                }
                let home =
                    profile.sole_resource.map_or(profile.home, |resource| cib.home(resource));
                let home_score = home.map_or(-INFINITY, |home| scores[home]);
                keys.push(
                    profile.priority,
                    home_score,
                    nodes.iter().map(|host| (*host, scores[*host])),
                );
                continue;
            }
            // A primary's primary is merged with a positive factor, which bans the nodes that are down.
            let has_bans = member.is_some_and(|member| member.position > 1);
            let banned = if has_bans { &nodes[self.online.len()..] } else { &[] };
            let stickiness = profile.stickiness.clamp(0, INFINITY);
            let home = profile.home.filter(|home| !banned.contains(home));
            let avoided = member
                .and_then(|member| {
                    cib.shortcuts.homes[member.partner(member.position.checked_sub(1)?)]
                })
                .filter(|host| self.host_state.is_open(*host));
            let mut scores = [
                home.map(|host| (host, stickiness)),
                avoided
                    .map(|host| (host, -stickiness))
                    .or(restart_host.map(|host| (host, PREFERENCE))),
            ];
            if home.map(|host| keys.weights[host])
                < avoided.or(restart_host).map(|host| keys.weights[host])
            {
                scores.reverse();
            }
            let bans = banned.iter().map(|host| (*host, -INFINITY));
            let home_score = home.map_or(-INFINITY, |_| stickiness);
            keys.push(profile.priority, home_score, scores.into_iter().flatten().chain(bans));
        }
        Some(keys)
    }
}
