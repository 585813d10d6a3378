//! What becomes of a cluster when hosts fail, besides the room for its VMs?
//!
//! Three things end a cluster when hosts fail: a VM finds no room, the votes that are left are no
//! majority, or the data are no longer served. Room is what [`crate::survival::level`] and
//! [`crate::survival::test`] decide, for one placement; the other two are the same for every
//! placement, and [`super::Ground`] answers both. Whoever says that something is survived asks all
//! three, and [`Standing::and`] is the only place where they meet.

use crate::survival::Verdict;

/// What becomes of something that all VMs need, when hosts fail: the worse, the later.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Footing {
    /// It stays, whatever fails of what may fail.
    Kept,
    /// It stays only if what stands beside the hosts (a witness, a storage) is in a third place,
    /// which the plan does not say.
    IfElsewhere,
    /// It does not stay in every case.
    Lost,
}

/// What a cluster stands on after failures.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Standing {
    /// The majority of the votes.
    pub votes: Footing,
    /// The data of the VMs.
    pub data: Footing,
}

/// What takes the ground away.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Cause {
    /// The votes that are left are no majority.
    Votes,
    /// The data are no longer served.
    Data,
}

impl Footing {
    /// What is certain of two cases of which either may be.
    pub fn worse(self, other: Footing) -> Footing {
        self.max(other)
    }
}

impl Standing {
    /// A cluster that nothing is taken from.
    pub const FIRM: Standing = Standing {
        votes: Footing::Kept,
        data: Footing::Kept,
    };

    /// What becomes of the whole: the worse of the two.
    pub fn footing(self) -> Footing {
        self.votes.worse(self.data)
    }

    /// What is certain of two cases of which either may be.
    pub fn worse(self, other: Standing) -> Standing {
        Standing {
            votes: self.votes.worse(other.votes),
            data: self.data.worse(other.data),
        }
    }

    /// What is survived where there is room as this verdict says.
    pub fn and(self, room: Verdict) -> Verdict {
        match (self.footing(), room) {
            (Footing::Lost, _) | (_, Verdict::Fails) => Verdict::Fails,
            (Footing::IfElsewhere, _) | (_, Verdict::Undecided) => Verdict::Undecided,
            (Footing::Kept, Verdict::Survives) => Verdict::Survives,
        }
    }

    /// What is lost, or may be: the votes first, since without them nothing else matters.
    pub fn cause(self) -> Option<Cause> {
        match self.footing() {
            Footing::Kept => None,
            footing if self.votes == footing => Some(Cause::Votes),
            _ => Some(Cause::Data),
        }
    }
}
