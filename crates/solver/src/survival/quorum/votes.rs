//! Counts the votes of the hosts and the witness, and the votes needed for quorum.
//!
//! With *static* quorum, the total never changes, so failed voters count against the majority. With
//! *dynamic* quorum, the cluster reassigns votes among the survivors after each failure.
//!
//! Invariant: a tally is the worst case for its number of failed hosts. If dynamic quorum leaves a
//! host without a vote, that host is assumed to survive.

use headroom_model::model::{QuorumRule, Witness};

/// The voters of a cluster, and the rule by which they decide.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Voting {
    /// The number of voting hosts, including offline ones.
    pub hosts: u32,
    /// The quorum rule.
    pub rule: QuorumRule,
    /// The witness, which votes in addition to the hosts.
    pub witness: Witness,
    /// Whether the witness keeps its vote under dynamic quorum when the number of hosts is odd.
    pub witness_always_votes: bool,
}

/// The smallest majority of `votes`.
pub fn survivors_needed(votes: u32) -> u32 {
    votes / 2 + 1
}

/// The votes that are lost together.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct LostVotes {
    /// The votes of the failed hosts, normally one each.
    pub hosts: u32,
    /// Whether the witness is lost, too.
    pub witness: bool,
}

impl LostVotes {
    /// The votes of `hosts` hosts, without the witness.
    pub fn from_hosts(hosts: u32) -> LostVotes {
        LostVotes { hosts, witness: false }
    }
}

/// The total and the remaining votes after a failure.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Tally {
    /// The total votes.
    pub all: u32,
    /// The remaining votes.
    pub left: u32,
    /// Whether these are the votes of the hosts' storage pool rather than of the cluster.
    pub is_of_pool: bool,
    /// Whether one vote is enough, because of Corosync's `two_node` option.
    pub is_two_node: bool,
}

impl Tally {
    pub(super) fn new(total: u32, lost: u32) -> Tally {
        Tally {
            all: total,
            left: total.saturating_sub(lost),
            is_of_pool: false,
            is_two_node: false,
        }
    }

    /// The number of votes that must remain.
    pub fn needed(self) -> u32 {
        if self.is_two_node { 1 } else { survivors_needed(self.all) }
    }

    pub(super) fn is_majority(self) -> bool {
        self.left >= self.needed()
    }
}

impl Voting {
    /// The tally when `newly_lost` votes are lost after earlier sequential failures. It is the
    /// cluster's tally, unless only the storage pool loses quorum.
    pub fn tally(self, already_lost: LostVotes, newly_lost: LostVotes) -> Tally {
        let total_lost = LostVotes {
            hosts: already_lost.hosts + newly_lost.hosts,
            witness: already_lost.witness || newly_lost.witness,
        };
        let reassigned = self.remaining_voters(already_lost).dynamic_tally(newly_lost);
        match self.rule {
            QuorumRule::NotNeeded => Tally::new(0, 0),
            QuorumRule::DiskOnly => Tally::new(1, u32::from(total_lost.witness)),
            QuorumRule::Majority => self.static_tally(total_lost),
            QuorumRule::DynamicWithPool if reassigned.is_majority() => {
                Tally { is_of_pool: true, ..self.for_pool().static_tally(total_lost) }
            }
            QuorumRule::Dynamic | QuorumRule::DynamicWithPool => reassigned,
        }
    }

    /// The quorum of a Storage Spaces Direct pool on these hosts, with equal numbers of drives.
    ///
    /// The witness has no vote in the pool. If exactly half of the drives remain, the host that owns the pool
    /// breaks the tie. In the worst case the owner has failed, and Microsoft's table promises that the remaining
    /// half takes over only in a cluster with a witness. An odd number of hosts cannot tie.
    ///
    /// Source: Microsoft, "Understanding cluster and pool quorum".
    pub fn for_pool(self) -> Voting {
        let can_tie = self.hosts.is_multiple_of(2);
        Voting {
            rule: QuorumRule::Majority,
            witness: if can_tie { self.witness } else { Witness::None },
            ..self
        }
    }

    /// The total votes after earlier failures. `None` if the cluster does not use votes.
    pub fn votes(self, already_lost: LostVotes) -> Option<u32> {
        match self.rule {
            QuorumRule::NotNeeded => None,
            QuorumRule::DiskOnly => Some(1),
            QuorumRule::Majority => Some(self.hosts + self.static_witness_votes()),
            QuorumRule::Dynamic | QuorumRule::DynamicWithPool => {
                Some(self.remaining_voters(already_lost).dynamic_votes())
            }
        }
    }

    /// Whether quorum survives when any `newly_lost` voters fail after earlier sequential failures.
    pub fn survives(self, already_lost: LostVotes, newly_lost: LostVotes) -> bool {
        let hosts = already_lost.hosts + newly_lost.hosts;
        let total_lost = LostVotes { hosts, witness: already_lost.witness || newly_lost.witness };
        hosts < self.hosts
            && match self.rule {
                QuorumRule::NotNeeded => true,
                QuorumRule::DiskOnly => !total_lost.witness,
                QuorumRule::Majority => self.static_tally(total_lost).is_majority(),
                QuorumRule::Dynamic => {
                    self.remaining_voters(already_lost).dynamic_tally(newly_lost).is_majority()
                }
                QuorumRule::DynamicWithPool => {
                    self.remaining_voters(already_lost).dynamic_tally(newly_lost).is_majority()
                        && self.for_pool().static_tally(total_lost).is_majority()
                }
            }
    }

    /// The witness's votes after earlier failures.
    pub(crate) fn witness_votes_now(self, already_lost: LostVotes) -> u32 {
        match self.rule {
            QuorumRule::NotNeeded => 0,
            QuorumRule::DiskOnly => 1,
            QuorumRule::Majority => self.static_witness_votes(),
            _ => self.remaining_voters(already_lost).dynamic_witness_votes(),
        }
    }

    /// The surviving voters, among which dynamic quorum reassigns the votes.
    fn remaining_voters(self, already_lost: LostVotes) -> Voting {
        Voting {
            hosts: self.hosts.saturating_sub(already_lost.hosts),
            witness: if already_lost.witness { Witness::None } else { self.witness },
            ..self
        }
    }

    /// The witness's votes under static quorum.
    fn static_witness_votes(self) -> u32 {
        match self.witness {
            Witness::None => 0,
            // With an odd number n of hosts, the device has n − 1 votes, so it forms a quorum with
            // any one host.
            Witness::QuorumDevice if !self.hosts.is_multiple_of(2) => self.hosts - 1,
            _ => 1,
        }
    }

    /// The witness's votes under dynamic quorum. It normally votes only if the number of hosts is
    /// even.
    fn dynamic_witness_votes(self) -> u32 {
        let is_needed = self.hosts.is_multiple_of(2) || self.witness_always_votes;
        u32::from(is_needed && self.witness != Witness::None)
    }

    /// The total votes under dynamic quorum, which is odd unless the witness always votes. With an
    /// even number of hosts, either one host loses its vote or the witness adds one.
    fn dynamic_votes(self) -> u32 {
        match (self.hosts.is_multiple_of(2), self.witness) {
            (true, Witness::None) => self.hosts.saturating_sub(1),
            _ => self.hosts + self.dynamic_witness_votes(),
        }
    }

    /// The tally under dynamic quorum, in the worst case that every failed host has a vote.
    fn dynamic_tally(self, failed: LostVotes) -> Tally {
        let witness = u32::from(failed.witness) * self.dynamic_witness_votes();
        Tally::new(self.dynamic_votes(), failed.hosts + witness)
    }

    /// The tally under static quorum.
    fn static_tally(self, failed: LostVotes) -> Tally {
        let witness = u32::from(failed.witness) * self.static_witness_votes();
        Tally::new(self.hosts + self.static_witness_votes(), failed.hosts + witness)
    }
}
