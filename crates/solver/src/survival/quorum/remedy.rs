//! Finds quorum changes that would let a cluster survive more failures.
//!
//! It tries the remedies in a fixed order, and finds a host count by linear search.
//!
//! Invariant: a new or relocated witness is proposed only if a recount shows that it tolerates more
//! failures. The other remedies carry no such guarantee.

use headroom_model::model::{ControlPlane, QuorumRule, Witness};

use super::{LostVotes, Quorum, RankedUnits};

/// A change that would let quorum survive more failures, ordered from least to most effort.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Remedy {
    /// Specify the witness's location, which should be a third site. The plan omits it, and the
    /// result depends on it.
    TellPlace,
    /// Move the witness to a third location. Contains the failures tolerated afterward.
    ThirdPlace(Option<u32>),
    /// Bring offline hosts back or remove them from the cluster, because their missing votes count
    /// against quorum.
    BringBack,
    /// Add a witness of this type. Also contains the failures tolerated afterward.
    Witness(Witness, Option<u32>),
    /// Add hosts.
    Hosts,
}

impl Quorum {
    /// The simplest change that would let quorum survive more failures.
    pub fn remedy(&self) -> Remedy {
        let tolerated = self.tolerated_failures();
        let if_relocated = self.with_witness(self.voting.witness).tolerated_failures();
        let recommended = self.recommended_witness();
        let with_recommended = self.with_witness(recommended).tolerated_failures();
        if self.depends_on_witness_location() {
            Remedy::TellPlace
        } else if if_relocated > tolerated {
            Remedy::ThirdPlace(if_relocated)
        } else if tolerated.is_none() {
            Remedy::BringBack
        } else if self.voting.witness == Witness::None && with_recommended > tolerated {
            Remedy::Witness(recommended, with_recommended)
        } else if self.missing_votes() > 0 && self.voting.rule == QuorumRule::Majority {
            Remedy::BringBack
        } else {
            Remedy::Hosts
        }
    }

    /// The total number of hosts that quorum needs to survive `failures` single-host failures.
    /// `None` if the witness may fail together with hosts, or no number within the search limit is
    /// enough.
    pub fn hosts_for(&self, failures: u32) -> Option<u32> {
        let lacks_nodes = |plane: ControlPlane| plane.enlarged_for(failures).is_some();
        if self.witness_may_fail() || self.control_plane.is_some_and(lacks_nodes) {
            return None;
        }
        // Extra hosts have one vote each, and the hosts with the most votes fail.
        let units = RankedUnits::new(&self.voters, &[]);
        let max_lost_votes = |extra_hosts: u32| {
            if self.voters.weights.is_empty() {
                return failures;
            }
            let counts = 0..=extra_hosts.min(failures);
            let lost_votes = counts.map(|failed_extra| {
                failed_extra + units.largest_votes((failures - failed_extra) as usize)
            });
            lost_votes.max().unwrap_or_default()
        };
        let votes = self.unequal_host_votes().map_or(self.voting.hosts, |votes| votes as u32);
        let sufficient_votes = 2 * max_lost_votes(failures).min(1_000) + 2;
        let mut extra_counts = 0..=sufficient_votes.saturating_sub(votes);
        let is_enough = |extra_hosts: &u32| {
            let larger = self.with_extra_voters(*extra_hosts);
            larger.is_quorate(
                self.votes_lost_while_down(&[]),
                LostVotes::from_hosts(max_lost_votes(*extra_hosts)),
            )
        };
        extra_counts.find(is_enough).map(|extra_hosts| self.voting.hosts + extra_hosts)
    }
}
