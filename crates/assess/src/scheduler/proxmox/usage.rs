//! The load of a node, as the HA manager counts it.
//!
//! The best node has the fewest guests, or the best TOPSIS score for its shares of CPU and memory.
//!
//! Invariant: loads only grow during a recovery, and a recovered guest counts with its configured
//! size.

use crate::scheduler::simulator::{Guest, Node};
use crate::scheduler::topsis::{Alternative, Ranking};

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

/// The amount that one guest adds to a key of [`Loads::Guests`].
const GUEST_INCREMENT: u64 = 1 << 32;

/// The loads of the online nodes during a recovery.
pub(super) enum Loads {
    /// Keys that order the nodes by their number of guests, and then by name.
    Guests(Vec<u64>),
    /// The CPU and memory shares, for ranking by TOPSIS.
    Shares(Ranking),
}

impl Loads {
    pub(super) fn by_guests<'a>(nodes: impl Iterator<Item = (&'a Node, Usage)>) -> Loads {
        let keys = nodes.map(|(node, usage)| {
            u64::from(usage.guests) * GUEST_INCREMENT + u64::from(node.name_rank)
        });
        Loads::Guests(keys.collect())
    }

    pub(super) fn by_shares<'a>(nodes: impl Iterator<Item = (&'a Node, Usage)>) -> Loads {
        let alternatives = nodes.map(|(node, usage)| {
            let size = [node.cpus.into(), node.installed as f64];
            Alternative::new(size, [usage.cpus as f64, usage.memory as f64], node.name_rank)
        });
        Loads::Shares(Ranking::new(alternatives.collect()))
    }

    /// Adds a guest to the best of the nodes at these positions, and returns its position.
    pub(super) fn assign(
        &mut self,
        guest: &Guest,
        candidates: impl Iterator<Item = usize> + Clone,
    ) -> Option<usize> {
        match self {
            Loads::Guests(keys) => candidates
                .min_by_key(|index| keys[*index])
                .inspect(|index| keys[*index] += GUEST_INCREMENT),
            Loads::Shares(nodes) => {
                let size = [guest.vcpus.into(), guest.configured as f64];
                nodes.assign(size, candidates)
            }
        }
    }
}
