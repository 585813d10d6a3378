//! Quorum arithmetic. Now `survival::quorum`, which also models the loss of the witness.

#![deprecated = "use `headroom::survival::quorum`"]

pub use crate::survival::quorum::Chance;

use crate::cluster::Cluster;
use crate::model::{QuorumRule, Witness};
use crate::settings::PolicyInForce;
use crate::survival::quorum::{self, Loss};

forward! { fn survivors_needed(votes: u32) -> u32 = survival::quorum::survivors_needed; }

/// The voters of a cluster and their quorum rule.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Voting {
    pub hosts: u32,
    pub rule: QuorumRule,
    pub witness: Witness,
}

impl Voting {
    /// The number of votes; `None` if the rule counts none.
    pub fn votes(self) -> Option<u32> {
        self.current().votes(Loss::of_hosts(0))
    }

    /// Whether quorum survives `now` simultaneous host failures after `before` sequential ones.
    pub fn survives(self, before: u32, now: u32) -> bool {
        self.current()
            .survives(Loss::of_hosts(before), Loss::of_hosts(now))
    }

    /// Like [`Voting::survives`], but also reports an even chance.
    pub fn chance(self, before: u32, now: u32) -> Chance {
        self.current().chance(Loss::of_hosts(before), now)
    }

    /// Whether quorum survives if the witness fails together with `now` hosts.
    pub fn survives_without_witness(self, now: u32) -> bool {
        self.current()
            .survives_without_witness(Loss::of_hosts(0), now)
    }

    fn current(self) -> quorum::Voting {
        quorum::Voting {
            hosts: self.hosts,
            rule: self.rule,
            witness: self.witness,
            witness_always_votes: false,
        }
    }
}

/// The number of failures that a cluster's quorum survives; 0 if it has no quorum to begin with.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Quorum {
    pub voting: Voting,
    current: quorum::Quorum,
}

impl Quorum {
    /// The quorum of a cluster under a policy's rule and witness.
    pub fn of(cluster: &Cluster, policy: &PolicyInForce) -> Quorum {
        let mut cluster = cluster.clone();
        cluster.voters.rule = policy.quorum.value;
        cluster.voters.witness = policy.witness.value;
        Quorum::wrap(quorum::Quorum::of(&cluster))
    }

    /// How many failure units can fail simultaneously.
    pub fn at_once(&self) -> u32 {
        self.current.at_once().unwrap_or(0)
    }

    /// How many failure units can fail in sequence.
    pub fn one_after_another(&self) -> u32 {
        self.current.one_after_another().unwrap_or(0)
    }

    /// How many failure units can fail in the order that the plan specifies.
    pub fn survived(&self) -> u32 {
        self.current.survived().unwrap_or(0)
    }

    /// The same quorum with another witness.
    pub fn with_witness(&self, witness: Witness) -> Quorum {
        Quorum::wrap(self.current.with_witness(witness))
    }

    /// Whether the rule counts votes.
    pub fn counts_votes(&self) -> bool {
        self.current.counts_votes()
    }

    fn wrap(current: quorum::Quorum) -> Quorum {
        let quorum::Voting {
            hosts,
            rule,
            witness,
            ..
        } = current.voting;
        Quorum {
            voting: Voting {
                hosts,
                rule,
                witness,
            },
            current,
        }
    }
}
