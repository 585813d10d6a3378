//! The quorum API of earlier releases. It wraps `survival::quorum`, which also models a failure of
//! the witness.

#![deprecated = "use `headroom::survival::quorum`"]

pub use crate::survival::quorum::Chance;

use headroom_model::model::{QuorumRule, Witness};
use headroom_model::settings::EffectivePolicy;
use headroom_solver::cluster::Cluster;
use headroom_solver::survival::quorum::{self, LostVotes};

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
        self.to_inner().votes(LostVotes::from_hosts(0))
    }

    /// Whether quorum survives `failures` simultaneous host failures that follow `earlier_failures`
    /// sequential ones.
    pub fn survives(self, earlier_failures: u32, failures: u32) -> bool {
        self.to_inner()
            .survives(LostVotes::from_hosts(earlier_failures), LostVotes::from_hosts(failures))
    }

    /// Like [`Voting::survives`], but distinguishes the case in which quorum has an even chance.
    pub fn chance(self, earlier_failures: u32, failures: u32) -> Chance {
        self.to_inner().chance(LostVotes::from_hosts(earlier_failures), failures)
    }

    /// Whether quorum survives if the witness fails together with `failures` hosts.
    pub fn survives_without_witness(self, failures: u32) -> bool {
        self.to_inner().survives_without_witness(LostVotes::from_hosts(0), failures)
    }

    fn to_inner(self) -> quorum::Voting {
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
    inner: quorum::Quorum,
}

impl Quorum {
    /// The quorum of a cluster under a policy's rule and witness.
    pub fn of(cluster: &Cluster, policy: &EffectivePolicy) -> Quorum {
        let mut cluster = cluster.clone();
        cluster.voters.rule = policy.quorum.value;
        cluster.voters.witness = policy.witness.value;
        Quorum::wrap(quorum::Quorum::from_cluster(&cluster))
    }

    /// How many failure units can fail simultaneously.
    pub fn at_once(&self) -> u32 {
        self.inner.tolerated_simultaneous().unwrap_or(0)
    }

    /// How many failure units can fail in sequence.
    pub fn one_after_another(&self) -> u32 {
        self.inner.tolerated_sequential().unwrap_or(0)
    }

    /// How many failure units can fail in the order that the plan specifies.
    pub fn survived(&self) -> u32 {
        self.inner.tolerated_failures().unwrap_or(0)
    }

    /// The same quorum with another witness.
    pub fn with_witness(&self, witness: Witness) -> Quorum {
        Quorum::wrap(self.inner.with_witness(witness))
    }

    /// Whether the rule counts votes.
    pub fn counts_votes(&self) -> bool {
        self.inner.counts_votes()
    }

    fn wrap(inner: quorum::Quorum) -> Quorum {
        let quorum::Voting { hosts, rule, witness, .. } = inner.voting;
        Quorum { voting: Voting { hosts, rule, witness }, inner }
    }
}
