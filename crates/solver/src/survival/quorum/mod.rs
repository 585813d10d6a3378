//! Checks whether a cluster keeps quorum when hosts fail, given the hosts that are already down.
//!
//! A cluster that loses quorum stops, however much capacity is left. [`votes`] counts votes for a
//! number of hosts, and this file applies that to a cluster's worst-case failures. Failure levels,
//! maintenance windows, outages, availability and advice all use [`Quorum`]. A *unit* here is a
//! failure unit: a host, or a fault domain that fails as a whole.
//!
//! Hosts that are already `down` are assumed to have left one at a time, whether they were drained,
//! offline or failed. Static votes are lost with them, and dynamic votes have been reassigned. New
//! failures are simultaneous unless the plan makes them sequential, and are the worst set of their
//! size.
//!
//! The model assumes that the cluster has time to reassign votes between sequential failures. It
//! also assumes that the witness survives host failures, unless it runs on a failed host.
//!
//! If fault domains fail, the witness is in one of them or elsewhere.
//!
//! Invariant: if the plan does not specify the witness's location, survival is reported as certain
//! only if it applies to every location; see [`Health`].
//!
//! Sources: Microsoft, understand cluster and pool quorum (votes, dynamic quorum and witness,
//! pools); Windows Server 2008 documentation (older modes); xen-api, `xapi_ha_vm_failover.ml`
//! (the cap with corosync is the majority of the hosts that are not disabled); Proxmox VE
//! administration guide, corosync external vote support (votes of a QDevice).

mod corosync;
mod remedy;
mod units;
pub mod votes;

pub use remedy::Remedy;
pub use votes::{LostVotes, Tally, Voting, survivors_needed};

use std::cmp::Reverse;

use headroom_model::base::sorting::sort_by_key;
use headroom_model::model::{ControlPlane, QuorumRule, Witness};

use crate::cluster::{Ballot, Cluster, FailureOrder, FailureUnit, HostIndex, Location, Voters};
use crate::survival::Health;
use units::RankedUnits;

/// The quorum model of a cluster.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Quorum {
    /// The rule and the voters.
    pub voting: Voting,
    /// Voters that are offline before any failure. Static votes still count toward the total.
    pub missing: LostVotes,
    /// The control plane of KubeVirt, whose nodes are the only voters.
    pub control_plane: Option<ControlPlane>,
    voters: Voters,
    /// Whether the plan's failures are sequential rather than simultaneous.
    is_sequential: bool,
}

impl Quorum {
    /// Builds the quorum model from the cluster's voters.
    pub fn from_cluster(cluster: &Cluster) -> Quorum {
        let voters = &cluster.voters;
        let count_ballots = |wanted: Ballot| {
            let ballots = voters.ballots.iter();
            ballots.filter(|ballot| **ballot == wanted).count() as u32
        };
        let (up, missing) = (count_ballots(Ballot::Cast), count_ballots(Ballot::Missing));
        Quorum {
            voting: Voting {
                hosts: up + missing,
                rule: voters.rule,
                witness: voters.witness,
                witness_always_votes: voters.witness_always_votes,
            },
            missing: LostVotes { hosts: missing, witness: voters.place.is_unavailable(&[]) },
            control_plane: cluster.control_plane,
            voters: voters.clone(),
            is_sequential: cluster.failure_order == FailureOrder::OneAfterAnother,
        }
    }

    /// This quorum without its witness, if the witness is only a platform default. `None` if the
    /// plan specifies the witness, or there is none.
    pub fn without_assumed_witness(&self) -> Option<Quorum> {
        let is_assumed = self.voters.witness_is_assumed && self.voters.has_witness();
        is_assumed.then(|| self.without_witness())
    }

    /// This quorum without any witness.
    pub fn without_witness(&self) -> Quorum {
        let mut quorum = self.clone();
        quorum.voting.witness = Witness::None;
        quorum.voters.witness = Witness::None;
        quorum
    }

    /// Whether quorum survives when these hosts fail simultaneously while others are down.
    pub fn after_failure_of(&self, down: &[HostIndex], failed: &[HostIndex]) -> Health {
        if !self.counts_votes() {
            return Health::Kept;
        }
        let units = RankedUnits::new(&self.voters, down);
        let lost = units.impact_of(failed);
        let already_lost = self.votes_lost_while_down(down);
        let survives = |with_witness: bool| {
            let hosts = lost.host_votes;
            let newly_lost = LostVotes { hosts, witness: with_witness };
            self.is_quorate(already_lost, newly_lost)
        };
        match (survives(lost.loses_witness), survives(lost.may_lose_witness)) {
            (false, _) => Health::Lost,
            (true, true) => Health::Kept,
            (true, false) => Health::IfElsewhere,
        }
    }

    /// Whether quorum survives the failure of one host without its fault domain. In a single-host
    /// cluster nothing remains, so quorum is irrelevant.
    pub fn survives_host_failure(&self, host: HostIndex) -> bool {
        let lost = LostVotes {
            hosts: self.votes_cast(host),
            witness: self.voters.place.is_unavailable(&[host]),
        };
        !self.counts_votes()
            || self.voting.hosts < 2
            || self.is_quorate(self.votes_lost_while_down(&[]), lost)
    }

    /// Whether quorum survives every set of `failures` failures while these hosts are down. The
    /// failure of all remaining units is never survived.
    pub fn survives(&self, down: &[HostIndex], failures: u32) -> Health {
        let (certain, if_external) = self.tolerance_bounds(down);
        let is_enough =
            |tolerated: Option<u32>| tolerated.is_some_and(|tolerated| tolerated >= failures);
        match (is_enough(certain), is_enough(if_external)) {
            (true, _) => Health::Kept,
            (false, true) => Health::IfElsewhere,
            (false, false) => Health::Lost,
        }
    }

    /// Like [`Quorum::survives`], but caps `failures` so that one unit remains. Quorum is
    /// irrelevant once nothing remains.
    pub fn survives_capped(&self, down: &[HostIndex], failures: u32) -> Health {
        self.survives(down, self.cap_failures(down, failures))
    }

    /// Caps `failures` so that at least one unit remains while these hosts are down.
    pub fn cap_failures(&self, down: &[HostIndex], failures: u32) -> u32 {
        let remaining_units = RankedUnits::new(&self.voters, down).count() as u32;
        failures.min(remaining_units.saturating_sub(1))
    }

    /// The votes in a case where `failures` failures break quorum while these hosts are down.
    /// `None` if there is no such case.
    pub fn failing_tally(&self, down: &[HostIndex], failures: u32) -> Option<Tally> {
        let already_lost = self.votes_lost_while_down(down);
        let units = RankedUnits::new(&self.voters, down);
        let find_fatal_case = |count: u32, location: Location| {
            let cases = match count {
                0 => vec![(already_lost, LostVotes::from_hosts(0))],
                _ if self.is_sequential => {
                    units.sequential_cases(already_lost, count as usize, location)
                }
                _ => units.simultaneous_cases(already_lost, count as usize, location),
            };
            let mut cases = cases.into_iter();
            cases.find(|(already_lost, newly_lost)| !self.is_quorate(*already_lost, *newly_lost))
        };
        // In a sequence, quorum may already be lost before the last failure.
        let min_count = if self.is_sequential { 0 } else { failures };
        // Prefer a case that does not depend on an unspecified witness location.
        let location = match self.voters.place {
            Location::NotTold => Location::Elsewhere,
            location => location,
        };
        let mut locations = [location, self.voters.place].into_iter();
        let (already_lost, newly_lost) = locations
            .find_map(|location| {
                (min_count..=failures).find_map(|count| find_fatal_case(count, location))
            })
            .filter(|_| self.counts_votes())?;
        Some(self.tally_after(already_lost, newly_lost))
    }

    /// The votes after the worst set of `failures` failures, if quorum is kept by a plain majority.
    pub fn tally(&self, failures: u32) -> Option<Tally> {
        let (already_lost, units) =
            (self.votes_lost_while_down(&[]), RankedUnits::new(&self.voters, &[]));
        let cases = match failures as usize {
            0 => vec![(already_lost, LostVotes::from_hosts(0))],
            count if self.is_sequential => {
                units.sequential_cases(already_lost, count, self.voters.place)
            }
            count => units.simultaneous_cases(already_lost, count, self.voters.place),
        };
        let tallies = cases
            .into_iter()
            .map(|(already_lost, newly_lost)| self.tally_after(already_lost, newly_lost));
        let worst = tallies.min_by_key(|tally| i64::from(tally.left) - i64::from(tally.needed()));
        worst.filter(|tally| tally.left >= tally.needed())
    }

    /// The failures tolerated in the plan's failure order while these hosts are down. `None` if
    /// there is no quorum without them.
    pub fn tolerated_while_down(&self, down: &[HostIndex]) -> Option<u32> {
        self.tolerance_bounds(down).0
    }

    /// Whether the cluster has quorum while these hosts are down.
    pub(crate) fn has_majority_without(&self, down: &[HostIndex]) -> bool {
        !self.counts_votes()
            || self.is_quorate(self.votes_lost_while_down(down), LostVotes::from_hosts(0))
    }

    /// The failures tolerated in the plan's failure order. `None` if there is no quorum before any
    /// failure.
    pub fn tolerated_failures(&self) -> Option<u32> {
        self.tolerated_while_down(&[])
    }

    /// The failures tolerated with the witness in a third location, if the plan does not specify
    /// its location.
    pub fn tolerated_with_external_witness(&self) -> Option<u32> {
        self.tolerance_bounds(&[]).1
    }

    /// The number of simultaneous failures of any units that quorum survives.
    pub fn tolerated_simultaneous(&self) -> Option<u32> {
        self.max_tolerated(&[], self.voters.place, false)
    }

    /// The number of sequential failures of any units, in any order, that quorum survives.
    pub fn tolerated_sequential(&self) -> Option<u32> {
        self.max_tolerated(&[], self.voters.place, true)
    }

    /// The state of quorum after `failures` failures, as the plan defines them.
    pub fn after(&self, failures: u32) -> Health {
        if self.counts_votes() { self.survives(&[], failures) } else { Health::Kept }
    }

    /// The total votes before any failure. `None` if the cluster does not use votes.
    pub fn votes_now(&self) -> Option<u32> {
        if self.has_corosync_options() {
            return Some(
                self.tally_after(self.votes_lost_while_down(&[]), LostVotes::from_hosts(0)).all,
            );
        }
        self.voting.votes(self.missing)
    }

    /// How many of [`Quorum::votes_now`] are a quorum.
    pub fn needed_now(&self) -> Option<u32> {
        let votes = self.votes_now()?;
        Some(if self.is_two_node() { 1 } else { survivors_needed(votes) })
    }

    /// Whether the cluster keeps quorum when any one host fails together with the witness.
    pub fn survives_one_without_witness(&self) -> bool {
        let hosts = (0..self.voters.weights.len() as u32).map(HostIndex);
        let lost = LostVotes {
            hosts: hosts.map(|host| self.votes_cast(host)).max().unwrap_or(1),
            witness: true,
        };
        self.is_quorate(self.votes_lost_while_down(&[]), lost)
    }

    /// The votes that are lost with the largest fault domain and a witness in it.
    pub fn votes_of_largest_with_witness(&self) -> u32 {
        let largest = match self.voting.rule {
            QuorumRule::DiskOnly => 0,
            _ => RankedUnits::new(&self.voters, &[]).largest_votes(1),
        };
        largest + self.witness_votes()
    }

    /// This quorum with the given witness, located outside all failure units.
    pub fn with_witness(&self, witness: Witness) -> Quorum {
        let mut quorum = self.clone();
        quorum.voting.witness = witness;
        quorum.missing.witness = false;
        quorum.voters.witness = witness;
        quorum.voters.place = Location::Elsewhere;
        quorum
    }

    /// The witness type that the platform's vendor recommends for this cluster.
    pub fn recommended_witness(&self) -> Witness {
        self.voters.advised
    }

    /// Whether a witness may fail together with hosts. It may if it runs on a host, or if it may be
    /// in one of several sites or failing fault domains.
    pub fn witness_may_fail(&self) -> bool {
        let mut units = self.voters.units.iter();
        self.voters.sites > 1
            || self.voters.place.unit().is_some()
            || units.any(|unit| unit.name.is_some())
    }

    /// The number of sites or failure units that contain hosts. A witness belongs outside them.
    pub fn location_count(&self) -> usize {
        let units = self.voters.units.iter();
        let fault_domains = units.filter(|unit| unit.name.is_some()).count();
        fault_domains.max(self.voters.sites)
    }

    /// Whether the cluster needs quorum to keep running.
    pub fn counts_votes(&self) -> bool {
        self.voting.rule != QuorumRule::NotNeeded
    }

    /// Whether a result depends on a witness location that the plan does not specify.
    pub fn depends_on_witness_location(&self) -> bool {
        let (certain, if_external) = self.tolerance_bounds(&[]);
        certain != if_external
    }

    /// Whether the witness is a disk, which shares the location of its storage.
    pub fn witness_is_a_disk(&self) -> bool {
        self.voters.witness_is_a_disk()
    }

    /// The votes that are unavailable while these hosts are down, including those of offline hosts.
    fn votes_lost_while_down(&self, down: &[HostIndex]) -> LostVotes {
        let down_votes: u32 = down.iter().map(|host| self.votes_cast(*host)).sum();
        LostVotes {
            hosts: self.missing_votes() + down_votes,
            witness: self.voters.place.is_unavailable(down),
        }
    }

    /// The failures tolerated while these hosts are down, as `(certain, if_external)`. The second
    /// value assumes that a witness with an unspecified location is outside all failure units.
    fn tolerance_bounds(&self, down: &[HostIndex]) -> (Option<u32>, Option<u32>) {
        let location = self.voters.place;
        let certain = self.max_tolerated(down, location, self.is_sequential);
        let if_external = match location {
            Location::NotTold => self.max_tolerated(down, Location::Elsewhere, self.is_sequential),
            _ => certain,
        };
        (certain, if_external)
    }

    /// The largest number of failures that quorum always survives with the witness at `location`.
    /// `None` if there is no quorum while these hosts are down.
    fn max_tolerated(
        &self,
        down: &[HostIndex],
        location: Location,
        is_sequential: bool,
    ) -> Option<u32> {
        if !self.has_majority_without(down) {
            return None;
        }
        let already_lost = self.votes_lost_while_down(down);
        let units = RankedUnits::new(&self.voters, down);
        let survives = |count: &u32| {
            let cases = if is_sequential {
                units.sequential_cases(already_lost, *count as usize, location)
            } else {
                units.simultaneous_cases(already_lost, *count as usize, location)
            };
            let mut cases = cases.into_iter();
            cases.all(|(already_lost, newly_lost)| self.is_quorate(already_lost, newly_lost))
        };
        let counts = 1..=units.count() as u32;
        Some(counts.take_while(survives).count() as u32)
    }
}

/// The number of hosts in each unit, in descending order.
#[inline(never)]
pub fn unit_sizes(units: &[FailureUnit]) -> Vec<u32> {
    let mut sizes = Vec::with_capacity(units.len());
    for unit in units {
        sizes.push(unit.hosts.len() as u32);
    }
    sort_by_key(&mut sizes, |hosts| Reverse(*hosts));
    sizes
}
