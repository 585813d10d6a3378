//! The capacity of nodes, and the choice among nodes of equal score.
//!
//! Capacities are compared by a majority of their attributes, which is not transitive. Without a node that beats all
//! others, Pacemaker's choice depends on the order of a hash table.
//!
//! Invariant: the choice is then undetermined among the Smith set, which contains the winner of
//! every order of comparisons.
//!
//! An *attribute* is a dimension of capacity, such as memory. A *primitive* is a single resource,
//! and `home` is its current node. A host is *open* if it is up. `compare` defines the order of
//! nodes, and the keys in `best_balanced_node` and `best_fitting_node` are faster forms that must agree
//! with it.

use std::cmp::Ordering;

use headroom_model::model::pacemaker::INFINITY;
use headroom_solver::cluster::HostIndex;

use super::settings::Strategy;
use super::transition::Transition;

impl Transition<'_> {
    /// The free capacity of a node by attribute. The slice continues with the following nodes.
    #[inline]
    pub(super) fn free(&self, host: HostIndex) -> &[i64] {
        &self.free[host.position() * self.cib.attribute_count..]
    }

    /// Whether the strategy lets a node take this demand.
    #[inline]
    pub(super) fn fits(&self, demand: &[i64], host: HostIndex) -> bool {
        let mut amounts = demand.iter().zip(self.free(host));
        self.settings.strategy == Strategy::Default
            || amounts.all(|(needed, free)| *needed <= (*free).max(0))
    }

    /// Charges a demand and a number of primitives to a node.
    #[inline]
    pub(super) fn consume(&mut self, demand: &[i64], host: HostIndex, primitives: u32) {
        let start = host.position() * self.cib.attribute_count;
        for (free, needed) in self.free[start..].iter_mut().zip(demand) {
            *free -= needed;
        }
        self.counts[host] += u64::from(primitives);
        self.ranking.invalidate(host.position());
    }

    /// The best of all nodes for the balanced strategy with one attribute.
    #[inline]
    fn best_balanced_node(&mut self, attribute: usize) -> Option<HostIndex> {
        let (nodes, stride) = (&self.layout.simulator.nodes, self.cib.attribute_count);
        // The lowest key wins. Bits 0–15 are the name's rank, 16–63 the number of primitives, and the
        // rest the negated free capacity.
        let key = |host: usize| {
            let is_open = self.host_state.is_open(HostIndex(host as u32));
            let free = if is_open { self.free[host * stride + attribute] } else { -i64::MAX };
            let low = (self.counts[host] << 16) + u64::from(nodes[host].name_rank);
            (i128::from(-free) << 64) + i128::from(low)
        };
        // The cast extracts the name's rank from the key.
        let rank = self.ranking.lowest(nodes.len(), key)? as u16;
        let host = *self.cib.nodes_by_name.get(usize::from(rank))?;
        self.host_state.is_open(host).then_some(host)
    }

    /// The best node for the minimal or the utilization strategy, among those that have about this much
    /// of the first attribute free. `None` if no node has that much.
    #[inline]
    fn first_node_with_room(&mut self, size: i64) -> Option<HostIndex> {
        let (nodes, stride) = (&self.cib.nodes_by_name, self.cib.attribute_count);
        let weight = u64::from(self.settings.strategy == Strategy::Utilization);
        let cost = |host: HostIndex, size: i64| {
            (size <= self.free[host.position() * stride] && self.host_state.is_open(host))
                .then(|| weight * self.counts[host])
        };
        Some(nodes[self.cursors.first(size, nodes, cost)?])
    }

    pub(super) fn ban_full_nodes(&self, scores: &mut [i32], demand: &[i64]) {
        if self.settings.strategy == Strategy::Default {
            return;
        }
        for host in self.host_state.open_hosts() {
            if scores[host] >= 0 && !self.fits(demand, host) {
                scores[host] = -INFINITY;
            }
        }
    }

    /// The nodes that are up and have no negative score.
    pub(super) fn available(&self, scores: &[i32]) -> impl Iterator<Item = HostIndex> {
        self.host_state.open_hosts().filter(|host| scores[*host] >= 0)
    }

    /// The highest score of an available node, if there is one.
    pub(super) fn highest_score(&self, scores: &[i32]) -> Option<i32> {
        self.available(scores).map(|host| scores[host]).max()
    }

    /// The available node with the highest score, if there is one.
    pub(super) fn best_node(
        &mut self,
        scores: &[i32],
        home: Option<HostIndex>,
    ) -> Option<HostIndex> {
        let highest = self.highest_score(scores)?;
        // The current node wins a tie outright only with a positive score.
        if highest > 0
            && home.is_some_and(|home| self.host_state.is_open(home) && scores[home] == highest)
        {
            return home;
        }
        let tied: Vec<HostIndex> =
            self.available(scores).filter(|host| scores[*host] == highest).collect();
        let winners = possible_winners(&tied, |a, b| self.compare(a, b, home));
        self.choices.pick(&winners)
    }

    /// [`Transition::best_node`] if all nodes that fit and are not `avoided` have a score of 0.
    #[inline]
    pub(super) fn best_fitting_node(
        &mut self,
        demand: &[i64],
        home: Option<HostIndex>,
        avoided: &[HostIndex],
    ) -> Option<HostIndex> {
        // Try the cached rankings first. They ignore `home`, so they apply only if that is down or full.
        let must_leave =
            !home.is_some_and(|home| self.host_state.is_open(home) && self.fits(demand, home));
        if matches!(self.settings.strategy, Strategy::Minimal | Strategy::Utilization)
            && must_leave
            && let Some(size) = demand.first().filter(|size| **size > 0)
        {
            let host = self.first_node_with_room(*size)?;
            if self.fits(demand, host) && !avoided.contains(&host) {
                return Some(host);
            }
        }
        if let (Strategy::Balanced, [attribute]) =
            (self.settings.strategy, &self.cib.compared_attributes[..])
            && must_leave
            && let Some(host) = self.best_balanced_node(*attribute)
        {
            if self.fits(demand, host) && !avoided.contains(&host) {
                return Some(host);
            }
            // No node has more of this attribute.
            (demand[*attribute] <= self.free(host)[*attribute].max(0)).then_some(())?;
        }
        self.best_of_all_nodes(demand, home, avoided)
    }

    fn best_of_all_nodes(
        &mut self,
        demand: &[i64],
        home: Option<HostIndex>,
        avoided: &[HostIndex],
    ) -> Option<HostIndex> {
        let is_usable = |host: &HostIndex| self.fits(demand, *host) && !avoided.contains(host);
        let (counts, free, stride) = (&self.counts[..], &self.free[..], self.cib.attribute_count);
        // The fewest primitives win, and the lowest bit breaks ties in favor of `home`.
        let by_count =
            |host: HostIndex| 2 * counts[host.position()] + u64::from(Some(host) != home);
        match (self.settings.strategy, &self.cib.compared_attributes[..]) {
            (Strategy::Minimal, _) => {
                let mut nodes = self.cib.nodes_by_name.iter().copied();
                nodes.find(|host| self.host_state.is_open(*host) && is_usable(host))
            }
            (Strategy::Balanced, [attribute]) => self.min_node_by_key(
                |host| (-free[host.position() * stride + attribute], by_count(host)),
                is_usable,
            ),
            (Strategy::Balanced, _) => {
                let mut tied = self.online.clone();
                tied.retain(is_usable);
                let winners = possible_winners(&tied, |a, b| self.compare(a, b, home));
                self.choices.pick(&winners)
            }
            (Strategy::Default | Strategy::Utilization, _) => {
                self.min_node_by_key(by_count, is_usable)
            }
        }
    }

    /// The usable node with the lowest key. Ties go to the first name.
    #[inline]
    fn min_node_by_key<K: Ord>(
        &self,
        key: impl Fn(HostIndex) -> K,
        is_usable: impl Fn(&HostIndex) -> bool,
    ) -> Option<HostIndex> {
        let is_usable = |host: &HostIndex| self.host_state.is_open(*host) && is_usable(host);
        let mut nodes = self.cib.nodes_by_name.iter().copied();
        let mut best = nodes.find(is_usable)?;
        let mut best_key = key(best);
        for host in nodes {
            let host_key = key(host);
            if host_key < best_key && is_usable(&host) {
                (best, best_key) = (host, host_key);
            }
        }
        Some(best)
    }

    /// The node with the most free capacity, if there is any node.
    pub(super) fn max_capacity_node(&mut self, nodes: &[HostIndex]) -> Option<HostIndex> {
        let winners = possible_winners(nodes, |a, b| self.compare_capacity(a, b));
        self.choices.pick(&winners)
    }

    /// All nodes before any assignment, from the best to those that are down.
    pub(super) fn sorted_nodes(&self) -> Vec<HostIndex> {
        let mut nodes = self.cib.nodes_by_name.clone();
        let next_nodes = self.free.get(self.cib.attribute_count..).unwrap_or_default();
        if self.settings.strategy != Strategy::Balanced || self.free.starts_with(next_nodes) {
            // Only the names differ.
            let down = Vec::from_iter(nodes.extract_if(.., |host| !self.host_state.is_open(*host)));
            nodes.extend(down);
            return nodes;
        }
        if let [attribute] = self.cib.compared_attributes[..] {
            // This order is transitive. Each key has the state, the negated capacity and the name's rank.
            let key = |(host, rank): (&HostIndex, i128)| {
                let is_down = i128::from(!self.host_state.is_open(*host));
                (is_down << 100) - (i128::from(self.free(*host)[attribute]) << 32) + rank
            };
            let mut keys = Vec::from_iter(nodes.iter().zip(0..).map(key));
            keys.sort_unstable();
            return keys.into_iter().map(|key| nodes[key as u32 as usize]).collect();
        }
        self.merge_sort(&mut nodes, &mut Vec::with_capacity(self.counts.len()));
        nodes
    }

    /// Sorts as GLib does, because the result depends on the algorithm if the order is not
    /// transitive. `left` is a scratch buffer.
    fn merge_sort(&self, nodes: &mut [HostIndex], left: &mut Vec<HostIndex>) {
        if nodes.len() < 2 {
            return;
        }
        let (mut next, mut right) = (0, nodes.len() / 2);
        self.merge_sort(&mut nodes[..right], left);
        self.merge_sort(&mut nodes[right..], left);
        nodes[..right].clone_into(left);
        for left_node in left.iter().copied() {
            let is_better = |right_node: &HostIndex| {
                let by_state =
                    self.host_state.is_open(left_node).cmp(&self.host_state.is_open(*right_node));
                by_state.then(self.compare(*right_node, left_node, None)).is_lt()
            };
            while nodes.get(right).is_some_and(is_better) {
                nodes[next] = nodes[right];
                (next, right) = (next + 1, right + 1);
            }
            nodes[next] = left_node;
            next += 1;
        }
    }

    /// Returns `Less` if `a` has more free capacity than `b` in more attributes than the reverse.
    fn compare_capacity(&self, a: HostIndex, b: HostIndex) -> Ordering {
        let (a, b) = (self.free(a), self.free(b));
        let attributes = self.cib.compared_attributes.iter();
        let votes: i32 = attributes.map(|attribute| b[*attribute].cmp(&a[*attribute]) as i32).sum();
        votes.cmp(&0)
    }

    /// Compares two nodes of equal score. `Less` means that `a` is better.
    fn compare(&self, a: HostIndex, b: HostIndex, home: Option<HostIndex>) -> Ordering {
        let nodes = &self.layout.simulator.nodes;
        let by_name = nodes[a].name_rank.cmp(&nodes[b].name_rank);
        let by_capacity = match self.settings.strategy {
            Strategy::Minimal => return by_name,
            Strategy::Balanced => self.compare_capacity(a, b),
            Strategy::Default | Strategy::Utilization => Ordering::Equal,
        };
        by_capacity
            .then(self.counts[a].cmp(&self.counts[b]))
            .then((Some(b) == home).cmp(&(Some(a) == home)))
            .then(by_name)
    }
}

/// The Smith set, which is the smallest set of nodes that each beat all nodes outside it. Any order
/// of comparisons picks one of them.
fn possible_winners(
    nodes: &[HostIndex],
    compare: impl Fn(HostIndex, HostIndex) -> Ordering,
) -> Vec<HostIndex> {
    // Start with the winner of one order, and add each node that beats or ties a member.
    let mut winners = Vec::from_iter(nodes.iter().copied().min_by(|a, b| compare(*a, *b)));
    let mut next = 0;
    while let Some(&winner) = winners.get(next) {
        for node in nodes {
            if compare(*node, winner).is_le() && !winners.contains(node) {
                winners.push(*node);
            }
        }
        next += 1;
    }
    winners
}
