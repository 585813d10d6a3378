//! Counts votes with Corosync's `two_node` option and per-node votes. Without these options, it
//! delegates to [`super::Voting`].
//!
//! Here the `hosts` field of [`LostVotes`] counts the votes of the failed hosts. Quorum is more
//! than half of the expected votes, or one vote with `two_node`. Corosync has no default for the
//! votes of a quorum device if the hosts' votes differ from one, so the device is assumed to have a
//! single vote in that case.
//!
//! Invariant: with these options, the expected votes stay the same after a failure, so the order of
//! failures does not matter.
//!
//! Sources: votequorum(5), and `calculate_quorum` in Corosync's `exec/votequorum.c`.

use headroom_model::model::Witness;

use super::{LostVotes, Quorum, Tally};
use crate::cluster::{Ballot, HostIndex};

impl Quorum {
    /// Whether `two_node`, per-node votes or the votes of machines other than hosts apply.
    pub(super) fn has_corosync_options(&self) -> bool {
        self.voters.is_two_node() || !self.voters.weights.is_empty() || self.votes_elsewhere() > 0
    }

    /// The votes of the control-plane nodes that are not hosts, and so are never lost.
    pub fn votes_elsewhere(&self) -> u32 {
        self.control_plane.map_or(0, |control_plane| control_plane.elsewhere)
    }

    /// The tally when `newly_lost` votes are lost after the `already_lost` ones.
    pub(super) fn tally_after(&self, already_lost: LostVotes, newly_lost: LostVotes) -> Tally {
        if !self.has_corosync_options() {
            return self.voting.tally(already_lost, newly_lost);
        }
        let witness = self.witness_votes();
        let lost_witness = u32::from(already_lost.witness || newly_lost.witness) * witness;
        Tally {
            is_two_node: self.voters.is_two_node(),
            ..Tally::new(
                self.voters.host_votes() as u32 + witness + self.votes_elsewhere(),
                already_lost.hosts + newly_lost.hosts + lost_witness,
            )
        }
    }

    /// Whether the cluster keeps quorum when `newly_lost` votes are lost after the `already_lost`
    /// ones.
    pub(super) fn is_quorate(&self, already_lost: LostVotes, newly_lost: LostVotes) -> bool {
        if self.has_corosync_options() {
            self.tally_after(already_lost, newly_lost).is_majority()
        } else {
            self.voting.survives(already_lost, newly_lost)
        }
    }

    /// The votes of the witness before anything fails.
    pub(super) fn witness_votes(&self) -> u32 {
        if self.has_corosync_options() {
            u32::from(self.voting.witness != Witness::None)
        } else {
            self.voting.witness_votes_now(self.missing)
        }
    }

    /// The votes that are lost with a host; 0 if it is already offline.
    pub(super) fn votes_cast(&self, host: HostIndex) -> u32 {
        match self.voters.ballots.get(host.position()) {
            Some(Ballot::Cast) => self.voters.votes_of(host),
            _ => 0,
        }
    }

    /// The votes of the hosts that are offline.
    pub(super) fn missing_votes(&self) -> u32 {
        if self.voters.weights.is_empty() {
            return self.missing.hosts;
        }
        let hosts = self.voters.ballots.iter().zip(&self.voters.weights);
        let offline = hosts.filter(|(ballot, _)| **ballot == Ballot::Missing);
        offline.map(|(_, votes)| votes).sum()
    }

    /// The total votes of all hosts. `None` if each host has exactly one.
    pub fn unequal_host_votes(&self) -> Option<u64> {
        (!self.voters.weights.is_empty()).then(|| self.voters.host_votes())
    }

    /// Whether one vote is a quorum, because of Corosync's `two_node` option.
    pub fn is_two_node(&self) -> bool {
        self.voters.is_two_node()
    }

    /// Whether setting `two_node` would let this cluster survive a failure that it does not survive now.
    pub fn two_node_helps(&self) -> bool {
        let mut with_two_node = self.clone();
        with_two_node.voters.two_node = true;
        self.voters.allows_two_node
            && with_two_node.tolerated_failures() > self.tolerated_failures()
    }

    /// This quorum with extra hosts of one vote each. Only the vote counts change, not the failure
    /// units.
    pub(super) fn with_extra_voters(&self, extra_hosts: u32) -> Quorum {
        let mut quorum = self.clone();
        let hosts = self.voters.ballots.len() + extra_hosts as usize;
        quorum.voting.hosts += extra_hosts;
        quorum.voters.ballots.resize(hosts, Ballot::Cast);
        quorum.voters.two_node &= extra_hosts == 0;
        if !quorum.voters.weights.is_empty() {
            quorum.voters.weights.resize(hosts, 1);
        }
        quorum
    }
}
