//! Groups hosts into waves, by bisection on the wave size and first fit.
//!
//! A *grouping* is a partition of the hosts into waves. The first goal is to shut down no VM that
//! another grouping would keep running, and the second is to have few waves. The caller simulates
//! tied groupings and picks the best.
//!
//! Invariant: no wave loses quorum or storage, unless a wave of one host does. Hosts that together
//! would stop a service or an anti-affinity group are in different waves.
//!
//! The wave size comes from the plan. The parallel option has the largest size proved as safe as one host
//! at a time: capacity and quorum must tolerate as many failures as with the wave's least safe host
//! down alone. Bisection finds that size. Hosts are taken in plan order, and each joins the first
//! wave whose VMs still fit. Hosts of small waves then move to other waves where that is proved
//! safe. In small clusters all partitions are compared. The number of waves is then minimal,
//! provided that a smaller wave is never harder and no wave is undecided.
//!
//! Even if no failure is tolerated with one host down, one more failure during a wave must not stop
//! the whole cluster, unless it would with one host of the wave down alone.
//!
//! Single hosts also fail in plans that tolerate the failure of sites or fault domains. A wave must
//! therefore tolerate one more host failure if each of its hosts does when it is down alone.
//!
//! Search budgets are counted in proofs: at most [`MAX_PROOFS`] or [`MAX_MERGE_PROOFS`], and one
//! per wave examined during bisection.
//!
//! A *wave* is a set of hosts that are patched together. A *unit* is a VM, or VMs that must share a
//! host. `Wave::tolerates` is the number of further failures proved survivable during a wave, and
//! its `None` is less than `Some(0)`. The *obstacle* (`Wave::doubt`) is the reason that it is not
//! higher.

use std::collections::BTreeMap;

use headroom_model::base::sorting::{sort_by, sort_by_key};
use headroom_solver::cluster::{Cluster, HostIndex, HostSet};

use super::Wave;
use super::destinations::WaveSearchResult;
use super::services::ServiceConstraints;
use super::wave::{Tolerance, WavePlanner};

/// The maximum number of hosts for which all partitions are compared.
const MAX_EXHAUSTIVE_HOSTS: usize = 8;
/// The maximum number of wave counts for which an even spread is tried.
const MAX_SPREAD_ATTEMPTS: usize = 8;
/// The maximum number of waves that the exhaustive search examines.
const MAX_PROOFS: usize = 256;
/// The maximum number of waves examined while merging small waves into others.
const MAX_MERGE_PROOFS: usize = 32;
/// The number of undecided waves beyond which exhaustive placement searches are skipped.
const MAX_UNDECIDED: usize = 32;
/// The maximum number of minimal groupings that are collected for simulation.
const MAX_CANDIDATES: usize = 4;

/// Partitions hosts into waves, and caches the proof for each wave.
pub(super) struct Grouping<'a> {
    planner: &'a WavePlanner<'a>,
    /// The planner for single host failures, if the plan's failure unit is a fault domain or site.
    host_planner: Option<&'a WavePlanner<'a>>,
    services: &'a ServiceConstraints,
    hosts: Vec<HostIndex>,
    /// For each host, the sets that contain it and must not be down entirely.
    forbidden_sets: Vec<Vec<HostSet>>,
    /// The tolerance proved while each host alone is down. `None` if nothing is proved.
    single_host_targets: BTreeMap<HostIndex, Option<Tolerance>>,
    /// The result for each examined set of hosts. `None` if it was rejected.
    wave_cache: BTreeMap<Vec<HostIndex>, Option<Wave>>,
    /// How many waves are neither proved nor refuted.
    undecided_count: usize,
    /// Whether all partitions were compared, and none has fewer waves.
    pub(super) are_fewest: bool,
}

impl<'a> Grouping<'a> {
    pub(super) fn new(
        planner: &'a WavePlanner<'a>,
        host_planner: Option<&'a WavePlanner<'a>>,
        services: &'a ServiceConstraints,
    ) -> Grouping<'a> {
        Grouping {
            planner,
            host_planner,
            services,
            hosts: planner.cluster.hosts_in_service().collect(),
            forbidden_sets: forbidden_host_sets(planner),
            single_host_targets: BTreeMap::new(),
            wave_cache: BTreeMap::new(),
            undecided_count: 0,
            are_fewest: false,
        }
    }

    /// A grouping with at most `max_hosts` hosts per wave. It uses the largest size that minimizes
    /// shutdowns.
    pub(super) fn waves_of_at_most(&self, max_hosts: u32) -> Vec<Wave> {
        let max_size = (max_hosts as usize).clamp(1, self.hosts.len().max(1));
        if max_size == 1 {
            return self.hosts.iter().map(|host| self.planner.wave(&[*host])).collect();
        }
        // The lowest number of shutdowns so far, and the partition that has it.
        let mut best: Option<(usize, Vec<Vec<HostIndex>>)> = None;
        for size in candidate_sizes(max_size) {
            let groups = self.partition(size);
            let shutdowns: usize =
                groups.iter().map(|hosts| self.planner.avoidable_shutdowns(hosts)).sum();
            // Nodes of a service can also be down for lack of capacity. Waves of one host always pass.
            let is_allowed = |hosts: &Vec<HostIndex>| {
                hosts.len() == 1 || self.services.allow_wave(&self.planner.wave(hosts))
            };
            let is_better =
                best.as_ref().is_none_or(|(min_shutdowns, _)| shutdowns < *min_shutdowns);
            if is_better
                && (shutdowns == 0 || self.services.is_empty() || groups.iter().all(is_allowed))
            {
                best = Some((shutdowns, groups));
            }
            if shutdowns == 0 {
                break;
            }
        }
        let groups = best.map_or_else(Vec::new, |(_, groups)| groups);
        let waves = groups.iter().map(|hosts| self.planner.wave(hosts));
        waves.collect()
    }

    /// The groupings with the fewest waves that are proved as safe as patching one host at a time.
    pub(super) fn safe_groupings(&mut self) -> Vec<Vec<Wave>> {
        for host in &self.hosts {
            let tolerance = self.planner.single_host_tolerance(*host);
            self.single_host_targets.insert(*host, tolerance);
        }
        let Some(initial) = self.bisect_wave_size() else {
            return vec![self.waves_of_at_most(1)];
        };
        let groupings = self.minimize_waves(initial).into_iter();
        groupings
            .map(|waves| waves.into_iter().map(|wave| self.with_obstacle(wave)).collect())
            .collect()
    }

    /// Adds the obstacle to a wave that tolerates fewer failures than the plan's target.
    fn with_obstacle(&self, wave: Wave) -> Wave {
        if wave.tolerates == Some(self.planner.cluster.failures) {
            return wave;
        }
        let replanned = self.planner.wave(&wave.hosts);
        if replanned.tolerates < wave.tolerates {
            // Keep the better placement, which came from the exhaustive search.
            Wave {
                doubt: Some(self.planner.non_capacity_obstacle(&wave.hosts, wave.first_unproved())),
                ..wave
            }
        } else {
            replanned
        }
    }

    /// The groupings with the fewest waves found. They include `initial` unless another has fewer.
    fn minimize_waves(&mut self, initial: Vec<Wave>) -> Vec<Vec<Wave>> {
        if self.hosts.len() > MAX_EXHAUSTIVE_HOSTS {
            return vec![self.merge_small_waves(initial)];
        }
        let minimal = self.minimal_groupings(initial.len());
        // The hosts are never all down together, so two waves are minimal even if some waves are
        // undecided.
        let is_decided = |groupings: &Vec<Vec<Wave>>| {
            self.undecided_count == 0 || groupings.iter().all(|waves| waves.len() <= 2)
        };
        self.are_fewest = minimal.as_ref().is_some_and(is_decided);
        match minimal {
            Some(groupings) if groupings.iter().any(|waves| waves.len() < initial.len()) => {
                groupings
            }
            Some(groupings) => [initial].into_iter().chain(groupings).collect(),
            None => vec![initial],
        }
    }

    /// Partitions the hosts into groups of at most `size` by first fit, unless an even spread needs
    /// fewer groups.
    fn partition(&self, size: usize) -> Vec<Vec<HostIndex>> {
        let first_fit = self.first_fit(size);
        let min_waves = self.hosts.len().div_ceil(size);
        let mut wave_counts = (min_waves..first_fit.len()).take(MAX_SPREAD_ATTEMPTS);
        wave_counts.find_map(|wave_count| self.spread_evenly(wave_count, size)).unwrap_or(first_fit)
    }

    /// Adds each host, in plan order, to the smallest of `wave_count` groups that accepts it.
    /// Returns `None` if a host fits none.
    fn spread_evenly(&self, wave_count: usize, size: usize) -> Option<Vec<Vec<HostIndex>>> {
        let mut groups: Vec<Vec<HostIndex>> = vec![Vec::new(); wave_count];
        for host in &self.hosts {
            let mut candidates: Vec<usize> =
                (0..wave_count).filter(|index| groups[*index].len() < size).collect();
            sort_by_key(&mut candidates, |index| (groups[*index].len(), *index));
            let accepts = |index: &usize| {
                let extended: Vec<HostIndex> =
                    groups[*index].iter().chain([host]).copied().collect();
                self.may_share_wave(&extended, &[*host])
            };
            let index = candidates.into_iter().find(accepts)?;
            groups[index].push(*host);
        }
        Some(groups)
    }

    /// Adds each host, in plan order, to the first group with fewer than `size` hosts that accepts
    /// it.
    fn first_fit(&self, size: usize) -> Vec<Vec<HostIndex>> {
        let mut groups: Vec<Vec<HostIndex>> = Vec::new();
        for host in &self.hosts {
            let accepting_group = groups.iter_mut().find(|group| {
                let extended = || group.iter().chain([host]).copied().collect::<Vec<_>>();
                group.len() < size && self.may_share_wave(&extended(), &[*host])
            });
            match accepting_group {
                Some(group) => group.push(*host),
                None => groups.push(vec![*host]),
            }
        }
        groups
    }

    /// Whether the cluster and its services keep running without these hosts, and no movable unit
    /// loses all its allowed hosts. Only the forbidden sets of the `added` hosts are checked.
    fn may_share_wave(&self, hosts: &[HostIndex], added: &[HostIndex]) -> bool {
        let down_hosts =
            HostSet::from_hosts(self.planner.cluster.hosts.len(), hosts.iter().copied());
        let mut sets = added.iter().flat_map(|host| &self.forbidden_sets[*host]);
        let strands_unit = sets.any(|set| set.is_within(&down_hosts));
        let keeps_running =
            || self.services.allow(hosts) && self.planner.keeps_running_without(hosts);
        !strands_unit && (hosts.len() == 1 || keeps_running())
    }

    /// The grouping with the largest wave size that bisection proves safe, if any.
    fn bisect_wave_size(&mut self) -> Option<Vec<Wave>> {
        let mut best = None;
        // All hosts cannot be down together, unless the cluster has only one.
        let (mut proved_size, mut rejected_size) = (0, self.hosts.len());
        if rejected_size == 1 {
            return self.prove_all(&self.partition(1));
        }
        while proved_size + 1 < rejected_size {
            let size = proved_size + (rejected_size - proved_size) / 2;
            match self.prove_all(&self.partition(size)) {
                Some(waves) => (best, proved_size) = (Some(waves), size),
                None => rejected_size = size,
            }
        }
        best
    }

    /// Proves a wave for each group. Returns `None` as soon as one is rejected.
    fn prove_all(&mut self, groups: &[Vec<HostIndex>]) -> Option<Vec<Wave>> {
        groups.iter().map(|hosts| self.prove(hosts)).collect()
    }

    /// The wave of these hosts, if it is proved as safe as patching them one at a time. Results are
    /// cached.
    /// `hosts` is the cache key, so it should be in ascending order.
    fn prove(&mut self, hosts: &[HostIndex]) -> Option<Wave> {
        if !self.may_share_wave(hosts, hosts) {
            return None;
        }
        if let Some(cached) = self.wave_cache.get(hosts) {
            return cached.clone();
        }
        let mut wave = match (self.target(hosts), hosts) {
            (Some(target), _) => {
                let proved = self.planner.proved_wave(hosts, target);
                proved.or_else(|| self.search(hosts, target))
            }
            // Nothing is proved while this host is down, so it gets a wave of its own.
            (None, [_]) => Some(self.planner.wave(hosts)),
            (None, _) => None,
        };
        if hosts.len() > 1 && wave.as_ref().is_some_and(|wave| wave.breaks_soft_rules) {
            // Reject the wave if patching its hosts one at a time would keep the soft anti-affinity
            // rules.
            let breaks_rules = |wave: Option<Wave>| wave.is_none_or(|wave| wave.breaks_soft_rules);
            let is_unavoidable = hosts.iter().any(|host| breaks_rules(self.prove(&[*host])));
            wave = wave.filter(|_| is_unavoidable);
            self.undecided_count += usize::from(wave.is_none());
        }
        wave = wave.filter(|wave| hosts.len() == 1 || self.adds_no_cluster_outage(wave));
        if hosts.len() > 1 && wave.as_ref().is_some_and(|wave| !self.keeps_host_tolerance(wave)) {
            // The wave is undecided, because other destinations for its VMs might pass.
            self.undecided_count += 1;
            wave = None;
        }
        self.wave_cache.insert(hosts.to_vec(), wave.clone());
        wave
    }

    /// Searches exhaustively for a wave that the heuristics could not prove. Only small clusters
    /// are searched.
    fn search(&mut self, hosts: &[HostIndex], target: Tolerance) -> Option<Wave> {
        if self.hosts.len() > MAX_EXHAUSTIVE_HOSTS || self.undecided_count > MAX_UNDECIDED {
            return None;
        }
        match self.planner.search(hosts, target) {
            WaveSearchResult::Found(wave) => Some(*wave),
            WaveSearchResult::Infeasible => None,
            WaveSearchResult::Undecided => {
                self.undecided_count += 1;
                None
            }
        }
    }

    /// Whether the wave tolerates one more host failure, or one of its hosts would not either when
    /// down alone.
    fn keeps_host_tolerance(&mut self, wave: &Wave) -> bool {
        let Some(host_planner) = self.host_planner else {
            return true;
        };
        let survives_one = |wave: &Wave| host_planner.tolerates(wave, 1);
        let mut hosts = wave.hosts.iter();
        survives_one(wave)
            || hosts.any(|host| {
                let single_wave = self.prove(&[*host]);
                single_wave.is_none_or(|single_wave| !survives_one(&single_wave))
            })
    }

    /// Whether each host failure that stops the cluster during this wave would also stop it with
    /// one of the wave's hosts down alone. The test applies only to waves that tolerate no failure.
    fn adds_no_cluster_outage(&self, wave: &Wave) -> bool {
        let applies = self.planner.cluster.failures > 0 && wave.tolerates == Some(0);
        let stops = |down_hosts: &[HostIndex], failed_host: HostIndex| {
            // The cluster also stops if the failed host was the last one running.
            down_hosts.len() + 1 >= self.hosts.len()
                || self.planner.stops_after_failure(down_hosts, failed_host)
        };
        let mut others = self.hosts.iter().filter(|host| !wave.hosts.contains(host));
        !applies
            || others.all(|failed_host| {
                let mut wave_hosts = wave.hosts.iter();
                !stops(&wave.hosts, *failed_host)
                    || wave_hosts.any(|host| stops(&[*host], *failed_host))
            })
    }

    /// The tolerance required of a wave, which is the minimum over its hosts when each is down
    /// alone.
    fn target(&self, hosts: &[HostIndex]) -> Option<Tolerance> {
        let mut targets =
            hosts.iter().map(|host| self.single_host_targets.get(host).copied().flatten());
        let first = targets.next()??;
        targets.try_fold(first, |weakest, target| Some(weakest.min(target?)))
    }

    /// Repeatedly distributes the smallest wave among the others, as long as the result is proved
    /// safe.
    fn merge_small_waves(&mut self, mut waves: Vec<Wave>) -> Vec<Wave> {
        // Each new proof adds one cache entry, so the size of the cache measures the budget.
        let cache_limit = self.wave_cache.len() + MAX_MERGE_PROOFS;
        while waves.len() > 1 && self.wave_cache.len() < cache_limit {
            let smallest = (0..waves.len()).min_by_key(|index| (waves[*index].hosts.len(), *index));
            let Some(smallest) = smallest else { break };
            let mut others = waves.clone();
            let hosts_to_move = others.remove(smallest).hosts;
            let all_moved = hosts_to_move.iter().all(|host| {
                others.iter_mut().any(|wave| {
                    let mut extended = wave.hosts.clone();
                    extended.push(*host);
                    sort_by(&mut extended, Ord::cmp);
                    let joined = if self.wave_cache.len() < cache_limit {
                        self.prove(&extended)
                    } else {
                        None
                    };
                    match joined {
                        Some(joined) => *wave = joined,
                        None => return false,
                    }
                    true
                })
            });
            if !all_moved {
                break;
            }
            waves = others;
        }
        waves
    }

    /// Finds the first few groupings with the fewest waves, by iterative deepening up to
    /// `max_waves`. Returns `None` if there are none or the proof budget runs out.
    fn minimal_groupings(&mut self, max_waves: usize) -> Option<Vec<Vec<Wave>>> {
        let cache_limit = self.wave_cache.len() + MAX_PROOFS;
        for wave_count in 1..=max_waves {
            let mut groupings = Vec::new();
            let hosts = self.hosts.clone();
            self.enumerate_partitions(
                &hosts,
                &mut Vec::new(),
                wave_count,
                cache_limit,
                &mut groupings,
            )?;
            if !groupings.is_empty() {
                return Some(groupings);
            }
        }
        None
    }

    /// Tries each unassigned host in each of up to `wave_count` waves, by backtracking, and
    /// collects the complete groupings. Returns `None` once the cache has `cache_limit` entries.
    fn enumerate_partitions(
        &mut self,
        unassigned: &[HostIndex],
        waves: &mut Vec<Wave>,
        wave_count: usize,
        cache_limit: usize,
        groupings: &mut Vec<Vec<Wave>>,
    ) -> Option<()> {
        let Some((host, unassigned)) = unassigned.split_first() else {
            groupings.push(waves.clone());
            return Some(());
        };
        // The index past the end starts a new wave.
        for index in 0..=waves.len() {
            if groupings.len() >= MAX_CANDIDATES || index >= wave_count {
                break;
            }
            if self.wave_cache.len() >= cache_limit {
                return None;
            }
            let mut extended = waves.get(index).map_or_else(Vec::new, |wave| wave.hosts.clone());
            extended.push(*host);
            let Some(wave) = self.prove(&extended) else {
                continue;
            };
            let previous_wave = if index < waves.len() {
                Some(std::mem::replace(&mut waves[index], wave))
            } else {
                waves.push(wave);
                None
            };
            let within_budget =
                self.enumerate_partitions(unassigned, waves, wave_count, cache_limit, groupings);
            match previous_wave {
                Some(previous_wave) => waves[index] = previous_wave,
                None => {
                    waves.pop();
                }
            }
            within_budget?;
        }
        Some(())
    }
}

/// The wave sizes to try, from `max_size` down to 1. Sizes above 16 are halved instead of
/// decremented.
fn candidate_sizes(max_size: usize) -> Vec<usize> {
    const MAX_CONSECUTIVE_SIZE: usize = 16;
    let mut sizes = Vec::new();
    let mut size = max_size;
    while size > MAX_CONSECUTIVE_SIZE {
        sizes.push(size);
        size /= 2;
    }
    sizes.extend((1..=size).rev());
    sizes
}

/// For each host, the sets that contain it and must not be down entirely. Each set has at least two
/// hosts, and consists of a unit's current host and its allowed hosts in service.
fn forbidden_host_sets(planner: &WavePlanner) -> Vec<Vec<HostSet>> {
    let cluster: &Cluster = &planner.cluster;
    // Each pair is the index of a unit's allowed set, and its current host.
    let mut pairs: Vec<(usize, HostIndex)> = cluster
        .unit_indices()
        .filter_map(|unit| {
            let set = cluster.kind_of(unit).running.allowed?;
            Some((set, planner.placement.host_of(unit)?))
        })
        .collect();
    sort_by(&mut pairs, Ord::cmp);
    pairs.dedup();
    let host_count = cluster.hosts.len();
    let mut sets: Vec<HostSet> = Vec::new();
    for (set, home) in pairs {
        let owners = cluster.allowed_sets[set].iter();
        let owners = owners.filter(|host| cluster.host(*host).in_service);
        let with_home = HostSet::from_hosts(host_count, owners.chain([home]));
        if with_home.len() > 1 {
            sets.push(with_home);
        }
    }
    sort_by(&mut sets, Ord::cmp);
    sets.dedup();
    let mut by_host = vec![Vec::new(); host_count];
    for set in sets {
        for host in set.iter() {
            by_host[host].push(set.clone());
        }
    }
    by_host
}
