//! The load of a node, as the HA manager counts it.
//!
//! The best node has the fewest guests, or the best TOPSIS score for its shares of CPU and memory.
//!
//! Invariant: loads only grow during a recovery, and a recovered guest counts with its configured
//! size.

use headroom_model::base::sorting::sort_by_key;

use crate::scheduler::simulator::Node;
use crate::scheduler::topsis::{Alternative, Pair, Ranking};

/// The usage of one node. Memory is in KiB.
#[derive(Debug, Clone, Copy, Default)]
pub(super) struct Usage {
    pub(super) guests: u32,
    pub(super) cpus: u64,
    pub(super) memory: i64,
}

impl Usage {
    pub(super) fn include(&mut self, guest: Usage) {
        self.guests += guest.guests;
        self.cpus += guest.cpus;
        self.memory += guest.memory;
    }

    pub(super) fn exclude(&mut self, guest: Usage) {
        self.guests -= guest.guests;
        self.cpus -= guest.cpus;
        self.memory -= guest.memory;
    }

    /// The CPU share and the memory share.
    pub(super) fn shares(&self, node: &Node) -> [f64; 2] {
        [self.cpus as f64 / f64::from(node.cpus), self.memory as f64 / node.installed as f64]
    }
}

/// The loads of the online nodes during a recovery.
pub(super) enum Loads {
    /// The number of guests and the name's rank of each node. No node has fewer than `fewest` guests, and
    /// `waiting` has the positions of those that had that many, the last name first. `by_name` has all positions.
    Guests { nodes: Vec<(u32, u32)>, fewest: u32, waiting: Vec<usize>, by_name: Vec<usize> },
    /// The CPU and memory shares, for ranking by TOPSIS.
    Shares(Ranking),
}

impl Loads {
    pub(super) fn by_guests<'a>(nodes: impl Iterator<Item = (&'a Node, Usage)>) -> Loads {
        let nodes = Vec::from_iter(nodes.map(|(node, usage)| (usage.guests, node.name_rank)));
        let mut by_name = Vec::from_iter(0..nodes.len());
        if !nodes.is_sorted_by_key(|(_, rank)| *rank) {
            sort_by_key(&mut by_name, |position| nodes[*position].1);
        }
        Loads::Guests { nodes, fewest: 0, waiting: Vec::new(), by_name }
    }

    pub(super) fn by_shares<'a>(nodes: impl Iterator<Item = (&'a Node, Usage)>) -> Loads {
        let alternatives = nodes.map(|(node, usage)| {
            let size = [node.cpus.into(), node.installed as f64];
            Alternative::new(size, [usage.cpus as f64, usage.memory as f64], node.name_rank)
        });
        Loads::Shares(Ranking::new(alternatives.collect()))
    }

    /// Adds a guest of this size to the best of the nodes at these positions, or of all nodes, and returns
    /// its position.
    pub(super) fn assign(&mut self, size: Pair, candidates: Option<&[usize]>) -> Option<usize> {
        match self {
            Loads::Guests { nodes, fewest, waiting, by_name } => {
                let chosen = if let Some(candidates) = candidates {
                    *candidates.iter().min_by_key(|position| nodes[**position])?
                } else {
                    loop {
                        match waiting.pop() {
                            Some(position) if nodes[position].0 == *fewest => break position,
                            Some(_) => {}
                            None => {
                                *fewest = nodes.iter().map(|(guests, _)| *guests).min()?;
                                let tied = by_name.iter().rev();
                                waiting.extend(tied.filter(|node| nodes[**node].0 == *fewest));
                            }
                        }
                    }
                };
                nodes[chosen].0 += 1;
                Some(chosen)
            }
            Loads::Shares(nodes) => nodes.assign(size, candidates),
        }
    }
}
