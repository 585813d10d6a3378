//! How colocations change node scores. A dependent follows its assigned primaries, and a primary takes the scores
//! of its dependents into account.
//!
//! Scores are merged depth first along the constraints, and a resource that is already being merged
//! is skipped, which breaks cycles.
//!
//! Invariant: an optional colocation with a primary never takes away a resource's last available
//! node. A mandatory one can.
//!
//! A colocation places a *dependent* resource relative to a *primary* one. A positive score
//! attracts, a negative one repels, and ±`INFINITY` is mandatory. A node is *available* if it is up
//! and its score is not negative. Methods return `None` if they exceed the step budget or
//! `MAX_DEPTH`. `self.counts.len()` is the number of nodes.

use headroom_model::model::pacemaker::{INFINITY, add_scores};

use super::constraint::{Colocation, MergeOptions};
use super::settings::Strategy;
use super::transition::{AssignmentState, MAX_DEPTH, Transition};

impl Transition<'_> {
    /// Attaches the imported and derived colocations to the `scored` resources, in Pacemaker's
    /// order.
    pub(super) fn add_colocations(&mut self, scored: &[usize]) -> Option<()> {
        let (cib, settings, node_count) = (self.cib, self.settings, self.online.len());
        let imported =
            cib.imported.iter().flat_map(|imported| imported.colocations.iter().copied());
        let sets = cib.sets.iter().enumerate();
        let derived = sets
            .filter(|(_, set)| !set.has_closed_form(node_count))
            .flat_map(|(set_index, set)| set.colocations(settings.is_reversed(set_index)));
        for colocation in imported.chain(derived) {
            self.budget.spend(2)?;
            self.scored[colocation.dependent].primaries.push(colocation);
            self.scored[colocation.primary].dependents.push(colocation);
        }
        for resource in scored.iter().copied() {
            // Of two constraints with the same resource, the later one applies first.
            self.scored[resource].primaries.reverse();
            self.scored[resource].dependents.reverse();
            self.sort_colocations(resource);
        }
        Some(())
    }

    /// Assigns the primaries of a resource, and adds the scores that their nodes give it.
    pub(super) fn apply_primaries(&mut self, resource: usize, depth: usize) -> Option<()> {
        let (cib, cluster) = (self.cib, self.layout.cluster);
        for colocation in self.scored[resource].primaries.clone() {
            let Colocation { primary, score, scope, .. } = colocation;
            self.assign(primary, depth + 1)?;
            self.budget.spend(self.counts.len())?;
            // In a cycle, the primary is still being assigned and has no node yet.
            if self.progress[primary] != AssignmentState::Assigned {
                continue;
            }
            // A mandatory colocation with a group needs its last member, and so the whole group.
            let hosts = match score {
                _ if cib.is_clone(primary) => {
                    self.outcome.instances[primary].in_role(colocation.is_with_promoted)
                }
                INFINITY => self.outcome.hosts[cib.last_member(primary)].as_slice(),
                _ => self.outcome.hosts[cib.first_member(primary)].as_slice(),
            };
            let mut has_primary = vec![false; self.counts.len()];
            for host in hosts {
                has_primary[cluster.location_of(scope, *host)] = true;
            }
            let mut scores = self.scored[resource].scores.clone();
            for host in cluster.host_indices() {
                let added = match (has_primary[cluster.location_of(scope, host)], score) {
                    // A mandatory colocation bans the other nodes instead of raising this one.
                    (true, INFINITY) => 0,
                    (true, _) => score,
                    (false, INFINITY) => -INFINITY,
                    // A preference for a primary that runs nowhere lowers every score.
                    (false, 1..) if hosts.is_empty() => -score,
                    (false, _) => 0,
                };
                scores[host] = add_scores(scores[host], added);
            }
            if score.abs() == INFINITY || self.available(&scores).next().is_some() {
                self.scored[resource].scores = scores;
            }
        }
        Some(())
    }

    /// Adds the scores of the selected dependents to those of a resource.
    pub(super) fn apply_dependents(
        &mut self,
        resource: usize,
        options: MergeOptions,
        is_selected: fn(&Colocation) -> bool,
    ) -> Option<()> {
        for colocation in self.scored[resource].dependents.clone() {
            if self.has_influence(colocation) && is_selected(&colocation) {
                let mut scores = self.scored[resource].scores.clone();
                self.merge(colocation.dependent, &mut scores, options.through(colocation), 0)?;
                self.scored[resource].scores = scores;
            }
        }
        Some(())
    }

    /// Whether the dependent affects the primary's node. It always does if the primary is stopped.
    fn has_influence(&self, colocation: Colocation) -> bool {
        colocation.has_influence || self.cib.home(colocation.primary).is_none()
    }

    /// Adds the scores of a resource to `scores`, and recursively those of its colocated resources.
    /// If `scores` is empty, it is initialized from the resource.
    pub(super) fn merge(
        &mut self,
        resource: usize,
        scores: &mut Vec<i32>,
        options: MergeOptions,
        depth: usize,
    ) -> Option<()> {
        if self.scored[resource].is_merging {
            return Some(());
        }
        (depth < MAX_DEPTH).then_some(())?;
        self.budget.spend(scores.len())?;
        self.scored[resource].is_merging = true;
        let (first, last) = (self.cib.first_member(resource), self.cib.last_member(resource));
        let mut merged = scores.clone();
        // A group is merged through one of its members.
        if first != resource {
            let member = if scores.is_empty() { last } else { first };
            self.merge(member, &mut merged, options, depth + 1)?;
        } else if scores.is_empty() {
            merged.clone_from(&self.scored[resource].scores);
        } else {
            self.add_weighted(resource, &mut merged, options);
        }
        let has_node = self.available(&merged).next().is_some();
        if has_node && options.follows_primaries {
            for colocation in self.scored[resource].primaries.clone() {
                self.merge(
                    colocation.primary,
                    &mut merged,
                    options.through(colocation),
                    depth + 1,
                )?;
            }
        } else if has_node {
            for colocation in self.scored[last].dependents.clone() {
                if self.has_influence(colocation) {
                    self.merge(
                        colocation.dependent,
                        &mut merged,
                        options.through(colocation),
                        depth + 1,
                    )?;
                }
            }
        }
        if has_node || !options.keeps_a_node {
            *scores = merged;
        }
        self.scored[resource].is_merging = false;
        Some(())
    }

    /// Adds the weighted scores of one resource. For a colocation by fault domain or site, each
    /// node gets the best score in its location.
    fn add_weighted(&self, resource: usize, scores: &mut [i32], options: MergeOptions) {
        let cluster = self.layout.cluster;
        let resource_scores = &self.scored[resource].scores;
        let mut best = vec![-INFINITY; scores.len()];
        for host in self.host_state.open_hosts() {
            let location = cluster.location_of(options.scope, host);
            best[location] = best[location].max(resource_scores[host]);
        }
        for host in cluster.host_indices() {
            let score = best[cluster.location_of(options.scope, host)];
            // Skip a negative score with a negative weight, whose product would attract.
            if options.factor > 0 || score >= 0 {
                scores[host] = match add_scores(scores[host], options.weigh(score)) {
                    ..0 if options.keeps_all_nodes && scores[host] >= 0 => scores[host].min(1),
                    sum => sum,
                };
            }
        }
    }

    /// The demand of a resource and of the unassigned ones that must share its node.
    pub(super) fn colocated_demand(&mut self, resource: usize) -> Option<Vec<i64>> {
        let cib = self.cib;
        let mut total = self.demand(resource).to_vec();
        if self.settings.strategy == Strategy::Default {
            return Some(total);
        }
        // Search breadth first along mandatory colocations and group members.
        let (mut colocated, mut next) = (vec![resource], 0);
        while let Some(&current) = colocated.get(next) {
            next += 1;
            self.budget.spend(colocated.len())?;
            // Sharing a clone does not tie resources to each other.
            if cib.is_clone(current) {
                continue;
            }
            let entry = &self.scored[current];
            let primaries =
                entry.primaries.iter().map(|colocation| (colocation.score, colocation.primary));
            let dependents =
                entry.dependents.iter().map(|colocation| (colocation.score, colocation.dependent));
            let members = cib.members(current).iter().map(|member| (INFINITY, *member));
            for (score, other) in primaries.chain(dependents).chain(members) {
                if score == INFINITY && !colocated.contains(&other) {
                    colocated.push(other);
                }
            }
        }
        for other in colocated[1..]
            .iter()
            .filter(|other| self.progress[**other] != AssignmentState::Assigned)
        {
            for (sum, amount) in total.iter_mut().zip(self.demand(*other)) {
                *sum += amount;
            }
        }
        Some(total)
    }
}
