//! Verifies a maintenance schedule at every moment, from its steps and without scheduler code.
//!
//! Whenever a host goes down or a VM moves, the checker records which hosts are down and where each
//! VM runs. It then fails every set of other hosts of the claimed size. Quorum, counted vote by
//! vote, must survive, and the restarts must not be provably infeasible. The capacity search has a
//! step budget, so an undecided case passes.
//!
//! Invariant: every reported violation is real, but an empty result is not a proof. Capacity is not
//! checked after sequential failures or with rearrangement, and at most `MAX_SETS` failure sets are
//! checked per moment.
//!
//! A *failure unit* is a set of hosts that fail together. A `UnitIndex` refers to a different kind
//! of unit, a set of VMs that must share a host. Likewise, a VM's `claim` (its demand and allowed
//! hosts) is unrelated to a [`WaveClaim`].

use std::collections::{BTreeMap, BTreeSet};
use std::fmt;
use std::time::Duration;

use headroom_assess::migration::schedule::{MoveKind, Schedule};
use headroom_model::base::sorting::{sort_by, sort_by_key};
use headroom_model::model::{QuorumRule, Witness};
use headroom_solver::cluster::{
    AfterFailure, Ballot, Cluster, Dimension, FailureOrder, HostIndex, Location, Placement,
    UnitIndex, VmIndex,
};

/// The maximum number of failure sets to check at each moment.
const MAX_SETS: usize = 3_000;
/// The step budget of one capacity search.
const MAX_STEPS: u32 = 20_000;

/// The guarantees that a rolling update gives for one wave (a set of hosts that are down together).
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct WaveClaim {
    /// The index of the wave.
    pub wave: u32,
    /// Whether the cluster keeps quorum while the wave's hosts are down.
    pub keeps_quorum: bool,
    /// The number of additional failures tolerated throughout the wave, or `None` if there is no
    /// guarantee.
    pub tolerated_failures: Option<u32>,
}

/// A counterexample to a [`WaveClaim`].
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum FalseClaim {
    /// The cluster has no quorum while these hosts are down.
    NoQuorum(Vec<HostIndex>),
    /// Quorum is lost if the first hosts are down for maintenance and the second ones fail.
    QuorumLost(Vec<HostIndex>, Vec<HostIndex>),
    /// Some VM provably cannot restart if the first hosts are down for maintenance and the second
    /// ones fail.
    NoCapacity(Vec<HostIndex>, Vec<HostIndex>),
}

impl fmt::Display for FalseClaim {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let indices =
            |hosts: &[HostIndex]| -> Vec<u32> { hosts.iter().map(|host| host.0).collect() };
        match self {
            FalseClaim::NoQuorum(down) => write!(f, "no majority without {:?}", indices(down)),
            FalseClaim::QuorumLost(down, failed) => write!(
                f,
                "without {:?} quorum does not survive {:?}",
                indices(down),
                indices(failed)
            ),
            FalseClaim::NoCapacity(down, failed) => write!(
                f,
                "without {:?} there is no capacity for the VMs of {:?}",
                indices(down),
                indices(failed)
            ),
        }
    }
}

/// Replays `schedule` from the `initial` placement, and returns every counterexample that it finds
/// to `claims`.
pub fn false_claims(
    cluster: &Cluster,
    initial: &Placement,
    schedule: &Schedule,
    claims: &[WaveClaim],
) -> Vec<FalseClaim> {
    let mut violations = Vec::new();
    // Each state is checked once, against the first claim in whose wave it occurs.
    let mut seen: BTreeSet<(Vec<HostIndex>, Vec<Option<HostIndex>>)> = BTreeSet::new();
    for claim in claims {
        for moment in moments(cluster, initial, schedule, claim.wave) {
            if seen.insert((moment.down.clone(), moment.vm_hosts.clone())) {
                check_moment(cluster, &moment, claim, &mut violations);
            }
        }
    }
    violations
}

/// The state of the cluster at one instant.
pub struct Moment {
    /// The hosts that are down for maintenance.
    pub down: Vec<HostIndex>,
    /// The host of each VM, or `None` if it is not running.
    pub vm_hosts: Vec<Option<HostIndex>>,
}

/// The state after each change during a wave.
pub fn moments(
    cluster: &Cluster,
    initial: &Placement,
    schedule: &Schedule,
    wave: u32,
) -> Vec<Moment> {
    // A lane is one host's timeline. The host is down from `empty` until `patched`.
    let lanes = || schedule.lanes.iter().filter(|lane| lane.wave == wave);
    let wave_steps = schedule.steps.iter().filter(|step| step.wave == wave);
    let mut instants: BTreeSet<Duration> = wave_steps.map(|step| step.end).collect();
    instants.extend(lanes().flat_map(|lane| [lane.empty, lane.patched]));
    let mut initial_hosts: Vec<Option<HostIndex>> = vec![None; cluster.vms.len()];
    for unit in cluster.unit_indices() {
        for vm in &cluster.units[unit].vms {
            initial_hosts[*vm] = initial.host_of(unit);
        }
    }
    let state_at = |instant: Duration| {
        let mut vm_hosts = initial_hosts.clone();
        let mut steps: Vec<_> = schedule.steps.iter().collect();
        sort_by_key(&mut steps, |step| (step.end, step.back));
        for step in steps {
            let host = &mut vm_hosts[step.vm];
            // A VM that is shut down is off during its step, and then runs on the same host. A
            // migrating VM counts on its source until the step ends.
            match step.way {
                MoveKind::ShutDown(_) if step.start <= instant && instant < step.end => {
                    *host = None
                }
                MoveKind::ShutDown(_) => {}
                _ if step.end <= instant => *host = Some(step.to),
                _ => {}
            }
        }
        let is_down = |lane: &&headroom_assess::migration::schedule::Lane| {
            lane.empty <= instant && instant < lane.patched
        };
        let mut down: Vec<HostIndex> =
            schedule.lanes.iter().filter(is_down).map(|lane| lane.host).collect();
        sort_by(&mut down, Ord::cmp);
        Moment { down, vm_hosts }
    };
    let is_in_wave = |host: &HostIndex| lanes().any(|lane| lane.host == *host);
    let moments = instants.into_iter().map(state_at);
    // The instant at which the next wave begins is covered by that wave's claim.
    moments.filter(|moment| moment.down.is_empty() || moment.down.iter().any(is_in_wave)).collect()
}

fn check_moment(
    cluster: &Cluster,
    moment: &Moment,
    claim: &WaveClaim,
    violations: &mut Vec<FalseClaim>,
) {
    let down = &moment.down;
    if claim.keeps_quorum && !keeps_quorum(cluster, down, &[]) {
        violations.push(FalseClaim::NoQuorum(down.clone()));
        return;
    }
    let Some(failures) = claim.tolerated_failures.filter(|failures| *failures > 0) else {
        return;
    };
    let units: Vec<Vec<HostIndex>> = cluster
        .failure_units
        .iter()
        .map(|unit| hosts_still_up(&unit.hosts, down))
        .filter(|hosts| !hosts.is_empty())
        .collect();
    // A claim cannot apply to the failure of all remaining units.
    if failures as usize >= units.len() {
        return;
    }
    for failed in combinations(units.len(), failures as usize) {
        let hosts: Vec<Vec<HostIndex>> = failed.iter().map(|index| units[*index].clone()).collect();
        let failed_hosts: Vec<HostIndex> = hosts.iter().flatten().copied().collect();
        if !keeps_quorum(cluster, down, &hosts) {
            violations.push(FalseClaim::QuorumLost(down.clone(), failed_hosts));
        } else if restart_is_infeasible(cluster, moment, &failed_hosts) {
            violations.push(FalseClaim::NoCapacity(down.clone(), failed_hosts));
        }
    }
}

fn hosts_still_up(hosts: &[HostIndex], down: &[HostIndex]) -> Vec<HostIndex> {
    let hosts = hosts.iter().copied();
    hosts.filter(|host| !down.contains(host)).collect()
}

/// The subsets of `0..count` with `size` elements, up to [`MAX_SETS`] of them.
fn combinations(count: usize, size: usize) -> Vec<Vec<usize>> {
    let mut sets: Vec<Vec<usize>> = vec![Vec::new()];
    for _ in 0..size {
        let mut longer = Vec::new();
        for set in &sets {
            let from = set.last().map_or(0, |last| last + 1);
            longer.extend((from..count).map(|next| {
                let mut set = set.clone();
                set.push(next);
                set
            }));
        }
        longer.truncate(MAX_SETS);
        sets = longer;
    }
    sets
}

/// Whether quorum survives if the `failed` units fail while the `down` hosts are in maintenance.
/// Checks every possible witness location, and every order if failures are sequential.
pub fn keeps_quorum(cluster: &Cluster, down: &[HostIndex], failed: &[Vec<HostIndex>]) -> bool {
    let voters = &cluster.voters;
    // Only fault domains and sites have names.
    let named_units = voters.units.iter().enumerate();
    let named_units = named_units.filter(|(_, unit)| unit.name.is_some());
    // The failure units that may contain the witness. `None` is outside all of them.
    let witness_locations: Vec<Option<usize>> = match voters.place {
        Location::Elsewhere | Location::Down => vec![None],
        Location::In(index) | Location::On(index, _) => vec![Some(index)],
        Location::NotTold => {
            let candidates = named_units.map(|(index, _)| Some(index));
            candidates.chain([None]).collect()
        }
    };
    let is_sequential = cluster.failure_order == FailureOrder::OneAfterAnother;
    witness_locations.into_iter().all(|location| {
        let mut votes = VoteCounter::new(cluster, location);
        votes.remove_hosts(down);
        if is_sequential {
            permutations(failed.len()).into_iter().all(|order| {
                let mut votes = votes.clone();
                order.into_iter().all(|index| votes.apply_failure(&failed[index..=index]))
            })
        } else {
            votes.apply_failure(failed)
        }
    })
}

/// All permutations of `0..count`.
fn permutations(count: usize) -> Vec<Vec<usize>> {
    let mut orders: Vec<Vec<usize>> = vec![Vec::new()];
    for next in 0..count {
        let insert = |order: Vec<usize>| {
            (0..=order.len()).map(move |index| {
                let mut order = order.clone();
                order.insert(index, next);
                order
            })
        };
        orders = orders.into_iter().flat_map(insert).collect();
    }
    orders
}

/// Tracks which voters are up as hosts fail.
#[derive(Clone)]
struct VoteCounter<'a> {
    cluster: &'a Cluster,
    /// Hosts that are up and vote.
    up: BTreeSet<HostIndex>,
    /// The number of voting members, including those that are down.
    members: u32,
    /// The failure unit that contains the witness, if any.
    witness_unit: Option<usize>,
    witness_is_up: bool,
}

impl<'a> VoteCounter<'a> {
    fn new(cluster: &'a Cluster, witness_unit: Option<usize>) -> VoteCounter<'a> {
        let ballots = &cluster.voters.ballots;
        let up = cluster.host_indices();
        let up = up.filter(|host| ballots[*host] == Ballot::Cast);
        let members = ballots.iter().filter(|ballot| **ballot != Ballot::None);
        VoteCounter {
            cluster,
            up: up.collect(),
            members: members.count() as u32,
            witness_unit,
            witness_is_up: cluster.voters.place != Location::Down,
        }
    }

    /// Removes the votes of these hosts, and of a witness that runs on one of them.
    fn remove_hosts(&mut self, hosts: &[HostIndex]) {
        for host in hosts {
            self.up.remove(host);
            if let Location::On(_, witness_host) = self.cluster.voters.place {
                self.witness_is_up &= witness_host != *host;
            }
        }
    }

    /// Fails these units simultaneously, and returns whether quorum survives.
    fn apply_failure(&mut self, failed: &[Vec<HostIndex>]) -> bool {
        let (up_before, witness_before) = (self.up.len() as u32, self.witness_is_up);
        for hosts in failed {
            self.remove_hosts(hosts);
            for (index, unit) in self.cluster.voters.units.iter().enumerate() {
                let is_hit = unit.hosts.iter().any(|host| hosts.contains(host));
                let is_named = unit.name.is_some();
                if is_hit && is_named {
                    // Hosts in maintenance fail with their domain.
                    self.remove_hosts(&unit.hosts.clone());
                    self.witness_is_up &= self.witness_unit != Some(index);
                }
            }
        }
        let up_after = self.up.len() as u32;
        let witness = self.cluster.voters.witness;
        let has_witness = witness != Witness::None;
        let remaining_votes = |weight: u32| {
            if self.witness_is_up && has_witness { up_after + weight } else { up_after }
        };
        let is_odd = self.members % 2 == 1;
        let witness_votes = match witness {
            Witness::None => 0,
            // With an odd number of members, a quorum device has one vote fewer than all members
            // together.
            Witness::QuorumDevice if is_odd => self.members - 1,
            _ => 1,
        };
        let has_static_majority = 2 * remaining_votes(witness_votes) > self.members + witness_votes;
        // Microsoft's pool quorum table: more than half of the servers, or exactly half with a witness.
        let has_pool_quorum = 2 * up_after > self.members
            || 2 * up_after == self.members && remaining_votes(1) > up_after;
        // Dynamic quorum adjusts the votes to an odd total before the failure.
        let has_dynamic_majority = match (up_before % 2 == 0, witness_before && has_witness) {
            (false, _) => 2 * up_after > up_before,
            (true, true) => 2 * remaining_votes(1) > up_before + 1,
            // One host has lost its vote. In the worst case it is a survivor.
            (true, false) => 2 * up_after.saturating_sub(1) > up_before.saturating_sub(1),
        };
        up_after > 0
            && match self.cluster.voters.rule {
                QuorumRule::NotNeeded => true,
                QuorumRule::DiskOnly => self.witness_is_up,
                QuorumRule::Majority => has_static_majority,
                QuorumRule::Dynamic => has_dynamic_majority,
                QuorumRule::DynamicWithPool => has_dynamic_majority && has_pool_quorum,
            }
    }
}

/// Whether some VM of the failed hosts provably cannot restart.
fn restart_is_infeasible(cluster: &Cluster, moment: &Moment, failed: &[HostIndex]) -> bool {
    let may_rearrange = cluster.after_failure == AfterFailure::Rearrange;
    if may_rearrange || cluster.failure_order == FailureOrder::OneAfterAnother {
        return false;
    }
    let is_unavailable = |host: HostIndex| {
        let in_service = cluster.hosts[host].in_service;
        !in_service || moment.down.contains(&host) || failed.contains(&host)
    };
    let mut free: BTreeMap<HostIndex, [i128; Dimension::COUNT]> = BTreeMap::new();
    for host in cluster.host_indices().filter(|host| !is_unavailable(*host)) {
        let capacity = cluster.hosts[host].capacity.0.map(i128::from);
        free.insert(host, capacity);
    }
    let mut pending: Vec<UnitIndex> = Vec::new();
    for unit in cluster.unit_indices() {
        for vm in &cluster.units[unit].vms {
            let spec = &cluster.vms[*vm];
            match moment.vm_hosts[*vm] {
                Some(host) if failed.contains(&host) => {
                    let must_restart = spec.restarts && !spec.sheddable;
                    pending.extend(must_restart.then_some(unit));
                }
                // Sheddable VMs can be shut down, so they use no capacity.
                Some(host) if !spec.sheddable => {
                    if let Some(capacity) = free.get_mut(&host) {
                        add_signed(capacity, &spec.claim.demand.0, -1);
                    }
                }
                _ => {}
            }
        }
    }
    // A unit was added once for each of its VMs. The search places the largest units first.
    pending.dedup();
    let memory_demand =
        |unit: &UnitIndex| restart_demand(cluster, *unit)[Dimension::Memory as usize];
    sort_by_key(&mut pending, |unit| (std::cmp::Reverse(memory_demand(unit)), *unit));
    let mut steps_left = MAX_STEPS;
    can_place(cluster, &pending, &mut free, &mut steps_left) == Some(false)
}

/// The total demand of the unit's VMs that restart after a failure.
fn restart_demand(cluster: &Cluster, unit: UnitIndex) -> [i128; Dimension::COUNT] {
    let mut sum = [0; Dimension::COUNT];
    for vm in &cluster.units[unit].vms {
        let spec = &cluster.vms[*vm];
        if spec.restarts {
            add_signed(&mut sum, &spec.claim.demand.0, 1);
        }
    }
    sum
}

/// Adds `sign * amount` to `total` in each dimension.
fn add_signed(total: &mut [i128; Dimension::COUNT], amount: &[i64; Dimension::COUNT], sign: i128) {
    for (sum, amount) in total.iter_mut().zip(amount) {
        *sum += sign * i128::from(*amount);
    }
}

/// Whether `host` is allowed for all VMs that restart. Ignoring anti-affinity can hide a violation,
/// but cannot report a false one.
fn may_run(cluster: &Cluster, vms: &[VmIndex], host: HostIndex) -> bool {
    vms.iter().all(|vm| {
        let spec = &cluster.vms[*vm];
        let owners = spec.claim.allowed.map(|set| &cluster.allowed_sets[set]);
        !spec.restarts || owners.is_none_or(|set| set.contains(host))
    })
}

/// Searches by backtracking for a placement of the `pending` units. Returns `None` if the step
/// budget runs out.
fn can_place(
    cluster: &Cluster,
    pending: &[UnitIndex],
    free: &mut BTreeMap<HostIndex, [i128; Dimension::COUNT]>,
    steps_left: &mut u32,
) -> Option<bool> {
    let Some((first, rest)) = pending.split_first() else {
        return Some(true);
    };
    let demand = restart_demand(cluster, *first);
    let hosts: Vec<HostIndex> = free.keys().copied().collect();
    for host in hosts {
        *steps_left = steps_left.checked_sub(1)?;
        let capacity = free[&host];
        let fits = capacity
            .iter()
            .zip(&demand)
            .all(|(capacity, demand)| *demand <= 0 || demand <= capacity);
        if !fits || !may_run(cluster, &cluster.units[*first].vms, host) {
            continue;
        }
        let remaining = std::array::from_fn(|d| capacity[d] - demand[d]);
        free.insert(host, remaining);
        let result = can_place(cluster, rest, free, steps_left);
        free.insert(host, capacity);
        if result != Some(false) {
            return result;
        }
    }
    Some(false)
}
