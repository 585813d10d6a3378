//! The state of quorum and storage after a failure.
//!
//! A failure is not survived if a VM does not fit, quorum is lost, or storage becomes unavailable.
//! [`crate::survival::level()`] and [`crate::survival::test`] decide capacity for one placement.
//! [`super::QuorumAndStorage`] decides the other two, which do not depend on placement. Every claim
//! of survival must check all three, and [`ClusterHealth::and`] is the only place that combines
//! them.

use crate::survival::Verdict;

/// State of quorum or storage after a failure, ordered from best to worst.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Health {
    /// Available in every case considered.
    Kept,
    /// Available only if the witness or external storage is outside the failed locations, which the
    /// plan does not specify.
    IfElsewhere,
    /// Unavailable in at least one case.
    Lost,
}

/// The state of both quorum and storage after a failure.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct ClusterHealth {
    /// The state of quorum.
    pub votes: Health,
    /// The state of storage.
    pub data: Health,
}

/// The reason why a cluster stops.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Cause {
    /// Quorum is lost.
    Votes,
    /// Storage is unavailable.
    Data,
}

impl Health {
    /// The worse of two states.
    pub fn worse(self, other: Health) -> Health {
        self.max(other)
    }
}

impl ClusterHealth {
    /// Both quorum and storage are available.
    pub const HEALTHY: ClusterHealth = ClusterHealth { votes: Health::Kept, data: Health::Kept };

    /// The overall state, which is the worse of quorum and storage.
    pub fn overall(self) -> Health {
        self.votes.worse(self.data)
    }

    /// The worse of two states, taken separately for quorum and storage.
    pub fn worse(self, other: ClusterHealth) -> ClusterHealth {
        ClusterHealth { votes: self.votes.worse(other.votes), data: self.data.worse(other.data) }
    }

    /// Combines this state with a capacity verdict.
    pub fn and(self, capacity: Verdict) -> Verdict {
        match (self.overall(), capacity) {
            (Health::Lost, _) | (_, Verdict::Fails) => Verdict::Fails,
            (Health::IfElsewhere, _) | (_, Verdict::Undecided) => Verdict::Undecided,
            (Health::Kept, Verdict::Survives) => Verdict::Survives,
        }
    }

    /// The part that is or may be lost. Quorum comes first, because the cluster stops without it.
    pub fn cause(self) -> Option<Cause> {
        match self.overall() {
            Health::Kept => None,
            overall if self.votes == overall => Some(Cause::Votes),
            _ => Some(Cause::Data),
        }
    }
}
