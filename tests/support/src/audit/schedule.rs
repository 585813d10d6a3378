//! Verifies that a migration schedule is feasible, independently of the scheduler.
//!
//! A sweep over the steps in time order tracks each host's load, its concurrent migrations, the
//! members of each anti-affinity group, and each VM's final host. A migrating VM counts on both its
//! source and its target. A *unit* is a set of VMs that must be placed together.
//!
//! Throughput is checked with the interval demand criterion. Transfers with release times and
//! deadlines fit a link exactly if, for every interval, those that lie within it take no longer
//! than the interval. So the bytes are summed for every pair of a start and an end.
//!
//! Invariant: each reported flaw violates a necessary condition. Source and target throughput are
//! checked separately, so passing does not prove that both can be met together.
//!
//! In a [`Step`], `way` is the kind of move, `back` marks a return to the original host, and `held`
//! is the period in which the step occupies a migration slot. A *wave* is a set of hosts that are
//! down together. A *quick* migration saves the VM's memory to storage and restores it on the
//! target.

use std::collections::BTreeMap;
use std::fmt;
use std::time::Duration;

use headroom_assess::migration::schedule::{MoveKind, Schedule, Step};
use headroom_model::base::sorting::{sort_by, sort_by_key};
use headroom_model::units::ByteRate;
use headroom_solver::cluster::{Cluster, Dimension, HostIndex, Placement, UnitIndex, VmIndex};

/// The limits that a schedule must respect.
#[derive(Debug, Clone, Copy)]
pub struct Rules {
    /// Maximum number of concurrent migrations per host.
    pub at_once: u32,
    /// Whether that limit applies separately to incoming and outgoing migrations.
    pub each_way: bool,
    /// A host's network throughput in each direction.
    pub links: ByteRate,
    /// A host's storage write throughput.
    pub write: ByteRate,
    /// A host's storage read throughput.
    pub read: ByteRate,
    /// Whether every VM must end on its original host.
    pub all_return: bool,
}

/// A violation found in a schedule.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Flaw {
    /// A VM migrates from a host that it is not on.
    NotThere(VmIndex, HostIndex),
    /// A VM moves to a host that must not run it.
    Forbidden(VmIndex, HostIndex),
    /// A step's times are inconsistent. For example, it ends before it starts, or is shorter than
    /// its downtime.
    Times(VmIndex),
    /// A host's load exceeds its capacity in this dimension.
    Overfull(HostIndex, Dimension),
    /// A host exceeds the limit on concurrent migrations.
    TooMany(HostIndex),
    /// A host's transfers exceed its network or storage throughput.
    TooFast(HostIndex),
    /// A migration to this host puts members of the named anti-affinity group on the same host,
    /// fault domain or site, beyond any violation at the start.
    Together(HostIndex, String),
    /// A VM does not end on its original host.
    NotBack(VmIndex),
}

impl fmt::Display for Flaw {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Flaw::NotThere(vm, host) => write!(f, "VM {} is not on host {}", vm.0, host.0),
            Flaw::Forbidden(vm, host) => write!(f, "VM {} must not run on {}", vm.0, host.0),
            Flaw::Times(vm) => write!(f, "the times of VM {} contradict one another", vm.0),
            Flaw::Overfull(host, dimension) => {
                write!(f, "host {} is short of {}", host.0, dimension.noun())
            }
            Flaw::TooMany(host) => write!(f, "too many migrations at once on host {}", host.0),
            Flaw::TooFast(host) => write!(f, "host {} cannot carry so many bytes", host.0),
            Flaw::Together(host, group) => write!(f, "members of {group} meet on {}", host.0),
            Flaw::NotBack(vm) => write!(f, "VM {} is not back", vm.0),
        }
    }
}

/// Returns all flaws of a schedule that starts from the `initial` placement.
pub fn schedule(
    cluster: &Cluster,
    initial: &Placement,
    schedule: &Schedule,
    rules: &Rules,
) -> Vec<Flaw> {
    let mut flaws = Vec::new();
    let moves: Vec<&Step> = schedule.steps.iter().filter(|step| is_migration(step)).collect();
    check_paths(cluster, initial, &moves, rules, &mut flaws);
    check_times(schedule, &mut flaws);
    check_capacity_and_anti_affinity(cluster, initial, &moves, &mut flaws);
    for host in cluster.host_indices() {
        check_concurrency(&moves, host, rules, &mut flaws);
        check_throughput(&moves, host, rules, &mut flaws);
    }
    flaws
}

fn is_migration(step: &Step) -> bool {
    !matches!(step.way, MoveKind::ShutDown(_))
}

/// Checks that each VM migrates from its current host to a permitted one, and returns to its
/// original host if required.
fn check_paths(
    cluster: &Cluster,
    initial: &Placement,
    moves: &[&Step],
    rules: &Rules,
    flaws: &mut Vec<Flaw>,
) {
    // Each VM's current host, and the time at which it arrived there.
    let mut locations: BTreeMap<VmIndex, (HostIndex, Duration)> = BTreeMap::new();
    for (index, unit) in cluster.units.iter().enumerate() {
        if let Some(host) = initial.host_of(UnitIndex(index as u32)) {
            locations.extend(unit.vms.iter().map(|vm| (*vm, (host, Duration::ZERO))));
        }
    }
    let homes = locations.clone();
    for step in moves {
        let is_at_source = locations.get(&step.vm).is_some_and(|(host, since)| {
            *host == step.from && *since <= step.start && step.from != step.to
        });
        if !is_at_source {
            flaws.push(Flaw::NotThere(step.vm, step.from));
        }
        let claim = &cluster.vms[step.vm].claim;
        let owners = claim.allowed.map(|set| &cluster.allowed_sets[set]);
        let is_allowed = owners.is_none_or(|set| set.iter().any(|host| host == step.to));
        // A VM may return to its original host even if that is not a possible owner.
        let is_home = homes.get(&step.vm).is_some_and(|(home, _)| *home == step.to);
        // The vendors must match only if the VM keeps its running state and both are known.
        let vendors = [step.from, step.to].map(|host| cluster.hosts[host].cpu_vendor);
        let is_cpu_compatible = !cluster.vms[step.vm].moves_running
            || vendors.contains(&None)
            || vendors[0] == vendors[1];
        if !cluster.hosts[step.to].in_service || !(is_allowed || is_home) || !is_cpu_compatible {
            flaws.push(Flaw::Forbidden(step.vm, step.to));
        }
        locations.insert(step.vm, (step.to, step.end));
    }
    let displaced = locations.iter().filter(|(vm, (final_host, _))| homes[vm].0 != *final_host);
    if rules.all_return {
        flaws.extend(displaced.map(|(vm, _)| Flaw::NotBack(*vm)));
    }
}

/// Checks that each step lies within the schedule, and contains its downtime and its use of a
/// migration slot.
fn check_times(schedule: &Schedule, flaws: &mut Vec<Flaw>) {
    for step in &schedule.steps {
        let duration = step.end.checked_sub(step.start);
        let [from, until] = step.held;
        let is_consistent = duration.is_some_and(|duration| step.downtime <= duration)
            && step.end <= schedule.total
            && step.start <= from
            && from <= until
            && until <= step.end;
        if !is_consistent {
            flaws.push(Flaw::Times(step.vm));
        }
    }
}

/// A unit arriving at a host or leaving it.
struct LoadEvent {
    time: Duration,
    /// Departures sort before arrivals at the same time.
    is_arrival: bool,
    host: HostIndex,
    /// The host at the other end of the migration.
    peer: HostIndex,
    unit: UnitIndex,
}

/// A unit's move between two hosts, spanning the migrations of all its VMs.
struct UnitMove {
    unit: UnitIndex,
    start: Duration,
    end: Duration,
    from: HostIndex,
    to: HostIndex,
}

/// Merges the steps into one move per `(wave, is return move, unit)`.
fn unit_moves(moves: &[&Step]) -> BTreeMap<(u32, bool, UnitIndex), UnitMove> {
    let mut by_unit: BTreeMap<(u32, bool, UnitIndex), UnitMove> = BTreeMap::new();
    for step in moves {
        let unit_move = by_unit.entry((step.wave, step.back, step.unit)).or_insert(UnitMove {
            unit: step.unit,
            start: step.start,
            end: step.end,
            from: step.from,
            to: step.to,
        });
        (unit_move.start, unit_move.end) =
            (unit_move.start.min(step.start), unit_move.end.max(step.end));
    }
    by_unit
}

/// Replays arrivals and departures, and checks the host after each arrival.
///
/// A unit arrives when its first VM starts migrating, and leaves when its last VM finishes. A
/// host's initial load is always accepted, even if it exceeds the capacity.
fn check_capacity_and_anti_affinity(
    cluster: &Cluster,
    initial: &Placement,
    moves: &[&Step],
    flaws: &mut Vec<Flaw>,
) {
    let by_unit = unit_moves(moves);
    let mut events = Vec::new();
    for unit_move in by_unit.values() {
        let unit = unit_move.unit;
        for (time, is_arrival, host, peer) in [
            (unit_move.start, true, unit_move.to, unit_move.from),
            (unit_move.end, false, unit_move.from, unit_move.to),
        ] {
            events.push(LoadEvent { time, is_arrival, host, peer, unit });
        }
    }
    sort_by_key(&mut events, |event| (event.time, event.is_arrival, event.unit));
    let host_count = cluster.hosts.len();
    let mut used = vec![[0i128; Dimension::COUNT]; host_count];
    // Member counts by `(location, anti-affinity group)`. A location is a host, or the first host
    // of a fault domain or site.
    let mut members: BTreeMap<(HostIndex, u32), i64> = BTreeMap::new();
    for unit in cluster.unit_indices() {
        if let Some(host) = initial.host_of(unit) {
            update_load(cluster, unit, (host, None), 1, &mut used, &mut members);
        }
    }
    let (initial_used, initial_members) = (used.clone(), members.clone());
    for event in events {
        let sign = if event.is_arrival { 1 } else { -1 };
        let (host, index) = (event.host, event.host.position());
        let endpoints = (host, Some(event.peer));
        update_load(cluster, event.unit, endpoints, sign, &mut used, &mut members);
        if !event.is_arrival {
            continue;
        }
        for dimension in Dimension::ALL {
            let d = dimension as usize;
            let limit = i128::from(cluster.hosts[index].capacity.0[d]).max(initial_used[index][d]);
            if used[index][d] > limit {
                flaws.push(Flaw::Overfull(host, dimension));
            }
        }
        for vm in &cluster.units[event.unit].vms {
            for group in cluster.hard_exclusions(&cluster.vms[*vm].claim) {
                let key = (cluster.group_location(*group, host), *group);
                // A violation in the initial placement is accepted, but must not grow.
                let max_members = initial_members.get(&key).copied().unwrap_or(0).max(1);
                if members.get(&key).is_some_and(|members| *members > max_members) {
                    let name = cluster.exclusion_groups[*group as usize].name.clone();
                    flaws.push(Flaw::Together(host, name));
                }
            }
        }
    }
}

/// Adds a unit to a host's totals (`sign` 1) or removes it (`sign` -1). A move within one location
/// leaves that location's member count unchanged.
fn update_load(
    cluster: &Cluster,
    unit: UnitIndex,
    (host, peer): (HostIndex, Option<HostIndex>),
    sign: i64,
    used: &mut [[i128; Dimension::COUNT]],
    members: &mut BTreeMap<(HostIndex, u32), i64>,
) {
    for vm in &cluster.units[unit].vms {
        let claim = &cluster.vms[*vm].claim;
        for (sum, demand) in used[host].iter_mut().zip(claim.demand.0) {
            *sum += i128::from(demand) * i128::from(sign);
        }
        for group in &claim.exclusions {
            let location = cluster.group_location(*group, host);
            if peer.is_none_or(|peer| cluster.group_location(*group, peer) != location) {
                *members.entry((location, *group)).or_default() += sign;
            }
        }
    }
}

/// Checks a host's concurrent migrations. A unit takes one slot, because its VMs migrate
/// sequentially.
fn check_concurrency(moves: &[&Step], host: HostIndex, rules: &Rules, flaws: &mut Vec<Flaw>) {
    // `(time, change in active migrations, is outgoing)`.
    let mut events: Vec<(Duration, i64, bool)> = Vec::new();
    for step in moves.iter().filter(|step| step.held[0] < step.held[1]) {
        for (endpoint, is_outgoing) in [(step.from, true), (step.to, false)] {
            if endpoint == host {
                let [from, until] = step.held;
                events.extend([(from, 1, is_outgoing), (until, -1, is_outgoing)]);
            }
        }
    }
    // At equal times, -1 sorts first, so a slot is released before it is taken again.
    sort_by(&mut events, Ord::cmp);
    // The numbers of incoming and outgoing migrations.
    let mut active = [0i64; 2];
    for (_, delta, is_outgoing) in events {
        active[usize::from(is_outgoing)] += delta;
        let concurrent =
            if rules.each_way { active[0].max(active[1]) } else { active[0] + active[1] };
        if concurrent > i64::from(rules.at_once) {
            flaws.push(Flaw::TooMany(host));
            return;
        }
    }
}

/// Checks a host's four channels: network out and in, and the storage writes and reads of quick
/// migrations.
fn check_throughput(moves: &[&Step], host: HostIndex, rules: &Rules, flaws: &mut Vec<Flaw>) {
    for (is_quick, is_outgoing, rate) in [
        (false, true, rules.links),
        (false, false, rules.links),
        (true, true, rules.write),
        (true, false, rules.read),
    ] {
        let uses_channel = |step: &&Step| {
            let endpoint = if is_outgoing { step.from } else { step.to };
            endpoint == host && matches!(step.way, MoveKind::Quick(_)) == is_quick
        };
        let steps: Vec<&Step> = moves.iter().copied().filter(uses_channel).collect();
        if !fits_rate(&steps, rate) {
            flaws.push(Flaw::TooFast(host));
        }
    }
}

/// Whether, for every interval, the steps within it can transfer their bytes at `rate`.
fn fits_rate(steps: &[&Step], rate: ByteRate) -> bool {
    let mut by_end = steps.to_vec();
    sort_by_key(&mut by_end, |step| step.end);
    let mut starts: Vec<Duration> = steps.iter().map(|step| step.start).collect();
    sort_by(&mut starts, Ord::cmp);
    starts.dedup();
    for start in starts {
        let mut bytes = 0u128;
        for step in by_end.iter().filter(|step| step.start >= start) {
            bytes += u128::from(step.bytes);
            let micros = step.end.saturating_sub(start).as_micros();
            // Allow a microsecond of rounding per step. Both sides are in bytes × 1,000,000.
            let scaled_limit =
                (micros + by_end.len() as u128) * u128::from(rate.bytes_per_second());
            if bytes * 1_000_000 > scaled_limit {
                return false;
            }
        }
    }
    true
}
