//! The capacity of nodes, and the choice among nodes of equal score.
//!
//! Capacities are compared by a majority of their attributes, which is not transitive. Without a node that beats all
//! others, Pacemaker's choice depends on the order of a hash table.

use std::cmp::Ordering;

use super::settings::Strategy;
use super::transition::Transition;
use crate::base::sorting::sort_by_key;
use crate::cluster::HostIndex;
use crate::model::pacemaker::INFINITY;

impl Transition<'_> {
    /// Whether the strategy lets a node take this demand.
    pub(super) fn fits(&self, demand: &[i64], host: HostIndex) -> bool {
        let mut each = demand.iter().zip(&self.free[host]);
        self.settings.strategy == Strategy::Default
            || each.all(|(needed, free)| *needed <= (*free).max(0))
    }

    pub(super) fn consume(&mut self, resource: usize, host: HostIndex, primitives: u32) {
        let demand = self.demand(resource);
        for (free, needed) in self.free[host].iter_mut().zip(demand) {
            *free -= needed;
        }
        self.counts[host] += u64::from(primitives);
    }

    pub(super) fn ban_full_nodes(&self, scores: &mut [i32], demand: &[i64]) {
        for host in self.rooms.open_hosts() {
            if scores[host] >= 0 && !self.fits(demand, host) {
                scores[host] = -INFINITY;
            }
        }
    }

    /// The nodes that are up and have no negative score.
    pub(super) fn available(&self, scores: &[i32]) -> impl Iterator<Item = HostIndex> {
        self.rooms.open_hosts().filter(|host| scores[*host] >= 0)
    }

    /// The highest score of an available node, if there is one.
    pub(super) fn highest(&self, scores: &[i32]) -> Option<i32> {
        self.available(scores).map(|host| scores[host]).max()
    }

    /// The available node with the highest score, if there is one.
    pub(super) fn best_node(
        &mut self,
        scores: &[i32],
        home: Option<HostIndex>,
    ) -> Option<HostIndex> {
        let highest = self.highest(scores)?;
        if highest > 0
            && home.is_some_and(|home| self.rooms.is_open(home) && scores[home] == highest)
        {
            return home;
        }
        let tied: Vec<HostIndex> = self
            .available(scores)
            .filter(|host| scores[*host] == highest)
            .collect();
        let winners = possible_winners(&tied, |one, other| self.compare(one, other, home));
        self.choices.pick(&winners)
    }

    /// The node with the most free capacity, if there is any node.
    pub(super) fn roomiest(&mut self, nodes: &[HostIndex]) -> Option<HostIndex> {
        let winners = possible_winners(nodes, |one, other| self.compare_capacity(one, other));
        self.choices.pick(&winners)
    }

    /// All nodes, from the best to those that are down.
    pub(super) fn sorted_nodes(&self) -> Vec<HostIndex> {
        let mut nodes: Vec<HostIndex> = self.layout.cluster.host_indices().collect();
        sort_by_key(&mut nodes, |host| {
            self.layout.simulator.nodes[*host].name_rank
        });
        self.merge_sort(&nodes)
    }

    /// Sorts as GLib does, because the result depends on the algorithm if the order is not transitive.
    fn merge_sort(&self, nodes: &[HostIndex]) -> Vec<HostIndex> {
        if nodes.len() < 2 {
            return nodes.to_vec();
        }
        let (left, right) = nodes.split_at(nodes.len() / 2);
        let mut right = self.merge_sort(right).into_iter().peekable();
        let mut sorted = Vec::with_capacity(nodes.len());
        for one in self.merge_sort(left) {
            let is_better = |other: &HostIndex| {
                let by_state = self.rooms.is_open(one).cmp(&self.rooms.is_open(*other));
                by_state.then(self.compare(*other, one, None)).is_lt()
            };
            sorted.extend(std::iter::from_fn(|| right.next_if(is_better)));
            sorted.push(one);
        }
        sorted.extend(right);
        sorted
    }

    /// Which node has more free capacity in more attributes. `Less`: the first.
    fn compare_capacity(&self, one: HostIndex, other: HostIndex) -> Ordering {
        let (one, other) = (&self.free[one], &self.free[other]);
        let each = self.cib.compared.iter();
        let votes: i32 = each.map(|at| other[*at].cmp(&one[*at]) as i32).sum();
        votes.cmp(&0)
    }

    /// Compares two nodes of equal score. `Less`: the first is better.
    fn compare(&self, one: HostIndex, other: HostIndex, home: Option<HostIndex>) -> Ordering {
        let nodes = &self.layout.simulator.nodes;
        let by_name = nodes[one].name_rank.cmp(&nodes[other].name_rank);
        let by_capacity = match self.settings.strategy {
            Strategy::Minimal => return by_name,
            Strategy::Balanced => self.compare_capacity(one, other),
            Strategy::Default | Strategy::Utilization => Ordering::Equal,
        };
        by_capacity
            .then(self.counts[one].cmp(&self.counts[other]))
            .then((Some(other) == home).cmp(&(Some(one) == home)))
            .then(by_name)
    }
}

/// The smallest set of nodes that each beat all nodes outside of it. Any order of comparisons picks one of them.
fn possible_winners(
    nodes: &[HostIndex],
    compare: impl Fn(HostIndex, HostIndex) -> Ordering,
) -> Vec<HostIndex> {
    let mut winners = Vec::from_iter(
        nodes
            .iter()
            .copied()
            .min_by(|one, other| compare(*one, *other)),
    );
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
