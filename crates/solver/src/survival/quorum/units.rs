//! Lists the worst cases for quorum when k failure units (hosts or fault domains) fail.
//!
//! The cases are chosen greedily. A failure costs a number of votes, and possibly the witness.
//! Losing more is never better, so the worst k units are the k with the most votes, or the
//! witness's unit and the k − 1 largest others. If the witness's location is unknown, it is assumed
//! to be in the worst fault domain.
//!
//! Between sequential failures, votes are reassigned, so the last failure decides. The worst order
//! ends with the largest unit, preceded by the next largest ones. The witness is lost with none of
//! them, with the last one, or with an earlier one.
//!
//! Invariant: a quorum that survives the listed cases for each count up to k survives any k
//! failures.

use std::cmp::Reverse;

use headroom_model::base::sorting::sort_by_key;

use crate::cluster::{HostIndex, Location, Voters, VotingUnit};
use crate::survival::quorum::votes::LostVotes;

/// The units that can still fail while some hosts are down, ranked by their votes.
pub(super) struct RankedUnits<'a> {
    voters: &'a Voters,
    /// The number of hosts that are up in each of [`Voters::units`].
    host_counts: Vec<u32>,
    /// The votes of those hosts.
    votes: Vec<u32>,
    /// Indices of the units that have a host up, by descending votes. Fault domains win ties.
    order: Vec<usize>,
}

/// The votes that are lost when a specific set of hosts fails.
pub(super) struct FailureImpact {
    /// The votes of the failed hosts.
    pub(super) host_votes: u32,
    /// Whether the witness is certainly lost.
    pub(super) loses_witness: bool,
    /// Whether the witness is lost, or could be because its location is not specified.
    pub(super) may_lose_witness: bool,
}

impl<'a> RankedUnits<'a> {
    pub(super) fn new(voters: &'a Voters, down: &[HostIndex]) -> RankedUnits<'a> {
        let remaining = |unit: &VotingUnit| {
            let up = unit.hosts.iter().filter(|host| !down.contains(host));
            up.fold((0, 0), |(hosts, votes), host| (hosts + 1, votes + voters.votes_of(*host)))
        };
        let (host_counts, votes): (Vec<u32>, Vec<u32>) = voters.units.iter().map(remaining).unzip();
        let mut order: Vec<usize> =
            (0..votes.len()).filter(|index| host_counts[*index] > 0).collect();
        sort_by_key(&mut order, |index| {
            (Reverse(votes[*index]), voters.units[*index].name.is_none(), *index)
        });
        RankedUnits { voters, host_counts, votes, order }
    }

    /// The number of units that can fail.
    pub(super) fn count(&self) -> usize {
        self.order.len()
    }

    /// The total votes of the `count` largest units.
    pub(super) fn largest_votes(&self, count: usize) -> u32 {
        self.sum_votes(self.order.iter().take(count))
    }

    fn sum_votes<'b>(&self, units: impl Iterator<Item = &'b usize>) -> u32 {
        units.map(|index| self.votes[*index]).sum()
    }

    /// The votes that are lost when these hosts fail. A witness in a fault domain is lost if all of
    /// that domain's remaining hosts fail.
    pub(super) fn impact_of(&self, failed: &[HostIndex]) -> FailureImpact {
        let mut impact = FailureImpact {
            host_votes: 0,
            // A witness that runs on a host fails with it, even if the rest of the unit survives.
            loses_witness: self.voters.place.is_unavailable(failed),
            may_lose_witness: false,
        };
        for (index, unit) in self.voters.units.iter().enumerate() {
            let has_failed = |host: &&HostIndex| failed.contains(host);
            let failed_in_unit = unit.hosts.iter().filter(has_failed);
            let votes = failed_in_unit.clone().map(|host| self.voters.votes_of(*host));
            impact.host_votes += votes.sum::<u32>();
            let failed_count = failed_in_unit.count() as u32;
            if failed_count > 0 && failed_count >= self.host_counts[index] {
                impact.loses_witness |= self.voters.place == Location::In(index);
                impact.may_lose_witness |=
                    unit.name.is_some() && self.voters.place == Location::NotTold;
            }
        }
        impact.may_lose_witness |= impact.loses_witness;
        impact
    }

    /// The candidates for the worst case when `count` units fail simultaneously, with the witness
    /// at `location`. Each is a pair of `(already lost, newly lost)` votes.
    pub(super) fn simultaneous_cases(
        &self,
        already_lost: LostVotes,
        count: usize,
        location: Location,
    ) -> Vec<(LostVotes, LostVotes)> {
        let case = |hosts: u32, witness: bool| (already_lost, LostVotes { hosts, witness });
        // An unspecified location is a fault domain, at worst the largest one.
        let is_fault_domain = |index: &usize| self.voters.units[*index].name.is_some();
        let largest = self.order.iter().copied().find(is_fault_domain);
        let witness_unit = match location {
            Location::NotTold => largest.filter(|index| self.order.first() != Some(index)),
            location => location.unit(),
        };
        match witness_unit {
            // The witness either never fails, or fails with the largest unit.
            None => vec![case(self.largest_votes(count), location == Location::NotTold)],
            Some(witness_unit) => {
                let others = self.order_without(witness_unit);
                let largest_other_votes = |count: usize| self.sum_votes(others.iter().take(count));
                let witness_survives =
                    (others.len() >= count).then(|| case(largest_other_votes(count), false));
                let witness_fails = case(
                    self.votes[witness_unit] + largest_other_votes(count.saturating_sub(1)),
                    true,
                );
                witness_survives.into_iter().chain([witness_fails]).collect()
            }
        }
    }

    fn order_without(&self, excluded: usize) -> Vec<usize> {
        let others = self.order.iter().copied();
        others.filter(|index| *index != excluded).collect()
    }

    /// The candidates for the worst case when `count` units fail sequentially. Each is a pair of
    /// the votes lost before the last failure and with it. The caller must also check every smaller
    /// count.
    pub(super) fn sequential_cases(
        &self,
        already_lost: LostVotes,
        count: usize,
        location: Location,
    ) -> Vec<(LostVotes, LostVotes)> {
        let lost_earlier = |hosts: u32, witness: bool| LostVotes {
            hosts: already_lost.hosts + hosts,
            witness: already_lost.witness || witness,
        };
        // Splits the lost votes into earlier and last. The largest unit fails last.
        let split_votes = |order: &[usize], count: usize| {
            let earlier_votes = self.sum_votes(order.iter().take(count).skip(1));
            (earlier_votes, order.first().map_or(0, |largest| self.votes[*largest]))
        };
        let witness_survives = |order: &[usize]| {
            let (earlier_votes, last) = split_votes(order, count);
            let is_possible = order.len() >= count;
            is_possible.then(|| (lost_earlier(earlier_votes, false), LostVotes::from_hosts(last)))
        };
        // The witness's unit fails either last or earlier.
        let witness_fails = |witness_unit: usize| {
            let others = self.order_without(witness_unit);
            let others_before = count.saturating_sub(1);
            let earlier_votes = self.sum_votes(others.iter().take(others_before));
            let last = LostVotes { hosts: self.votes[witness_unit], witness: true };
            let (other_earlier_votes, largest) = split_votes(&others, others_before);
            let earlier = lost_earlier(self.votes[witness_unit] + other_earlier_votes, true);
            let witness_fails_earlier =
                (count > 1).then(|| (earlier, LostVotes::from_hosts(largest)));
            [(lost_earlier(earlier_votes, false), last)].into_iter().chain(witness_fails_earlier)
        };
        match location.unit() {
            None if location != Location::NotTold => {
                witness_survives(&self.order).into_iter().collect()
            }
            Some(witness_unit) => {
                let witness_survives =
                    witness_survives(&self.order_without(witness_unit)).into_iter();
                witness_survives.chain(witness_fails(witness_unit)).collect()
            }
            None => {
                // The witness may be in any fault domain. Those with equal votes are equivalent.
                let is_fault_domain = |index: &usize| self.voters.units[*index].name.is_some();
                let mut fault_domains: Vec<usize> =
                    self.order.iter().copied().filter(is_fault_domain).collect();
                fault_domains.dedup_by_key(|index| self.votes[*index]);
                let witness_fails = fault_domains.into_iter().flat_map(witness_fails);
                witness_survives(&self.order).into_iter().chain(witness_fails).collect()
            }
        }
    }
}
