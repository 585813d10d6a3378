//! A bit set of hosts.

use super::HostIndex;

/// A set of hosts.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct HostSet {
    words: Vec<u64>,
    /// The replacement for this set, if it belongs to a fault domain or site affinity rule.
    pub(super) fallback: Option<Box<Fallback>>,
}

/// The hosts on which an affinity group restarts after its whole fault domain or site has failed.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(super) struct Fallback {
    /// All hosts of the group's location. The fallback applies when none of them survives.
    pub(super) location: HostSet,
    /// The replacement, as an index into [`super::Cluster::allowed_sets`].
    pub(super) allowed_set: usize,
}

impl HostSet {
    /// The empty set, for a cluster of `host_count` hosts.
    pub fn none(host_count: usize) -> HostSet {
        HostSet { words: vec![0; host_count.div_ceil(64)], fallback: None }
    }

    /// The set of `members`, for a cluster of `host_count` hosts.
    pub fn from_hosts(host_count: usize, members: impl IntoIterator<Item = HostIndex>) -> HostSet {
        let mut set = HostSet::none(host_count);
        for host in members {
            set.insert(host);
        }
        set
    }

    /// Adds a host. An index beyond the allocated bits is ignored.
    pub fn insert(&mut self, host: HostIndex) {
        if let Some(word) = self.words.get_mut(host.position() / 64) {
            *word |= 1 << (host.0 % 64);
        }
    }

    /// Whether the host is in the set.
    #[inline(always)]
    pub fn contains(&self, host: HostIndex) -> bool {
        self.words.get(host.position() / 64).is_some_and(|word| word >> (host.0 % 64) & 1 == 1)
    }

    /// The first host of the set at this position or after it.
    #[inline(always)]
    pub fn first_from(&self, position: usize) -> Option<HostIndex> {
        let mut word_index = position / 64;
        let mut word = self.words.get(word_index)? & u64::MAX << (position % 64);
        while word == 0 {
            word_index += 1;
            word = *self.words.get(word_index)?;
        }
        Some(HostIndex(word_index as u32 * 64 + word.trailing_zeros()))
    }

    /// Whether every host of this set is in the other.
    pub fn is_within(&self, other: &HostSet) -> bool {
        self.words.iter().zip(&other.words).all(|(ours, theirs)| ours & !theirs == 0)
    }

    /// How many hosts are in the set.
    pub fn len(&self) -> usize {
        self.words.iter().map(|word| word.count_ones() as usize).sum()
    }

    /// Whether no host is in the set.
    pub fn is_empty(&self) -> bool {
        self.words.iter().all(|word| *word == 0)
    }

    /// The hosts of the set, ascending.
    pub fn iter(&self) -> impl Iterator<Item = HostIndex> + '_ {
        std::iter::successors(self.first_from(0), |host| self.first_from(host.position() + 1))
    }
}
