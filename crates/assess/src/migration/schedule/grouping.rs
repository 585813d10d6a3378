//! Groups hosts into waves, by bisection on the wave size and first fit.
//!
//! The first goal is to shut down no VM that another grouping would keep running, and the second is
//! to have few waves. The caller simulates tied groupings and picks the least downtime. No wave
//! loses quorum or storage, unless a wave of one host does. Hosts that together would stop a
//! service or an anti-affinity group are in different waves.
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
//! Search budgets are counted in proofs: at most [`MAX_PROOFS`] or [`MAX_MOVES`], and one per wave
//! examined during bisection.

use std::collections::BTreeMap;

use super::Wave;
use super::elsewhere::Searched;
use super::services::Services;
use super::wave::{Planner, Target};
use crate::base::sorting::{sort_by, sort_by_key};
use crate::cluster::{Cluster, HostIndex, HostSet};

/// Most hosts of which every way to divide them is compared.
const MAX_DIVIDED: usize = 8;
/// Numbers of waves over which hosts are spread evenly, to find out whether they are enough.
const MAX_SPREAD: usize = 8;
/// Waves that are tried for the sake of fewer waves.
const MAX_PROOFS: usize = 256;
/// Waves that are tried to empty small ones into others.
const MAX_MOVES: usize = 32;
/// Waves that may be left open until no more is looked through.
const MAX_OPEN: usize = 32;
/// Nights with equally many waves that are played.
const MAX_NIGHTS: usize = 4;

/// Divides hosts into waves: prepared once.
pub(super) struct Grouping<'a> {
    planner: &'a Planner<'a>,
    /// The planner for single hosts that fail, where others than these are to be tolerated.
    by_host: Option<&'a Planner<'a>>,
    services: &'a Services,
    hosts: Vec<HostIndex>,
    /// For each host the sets of hosts that it belongs to and that must not all be out.
    together: Vec<Vec<HostSet>>,
    /// What is proved while each host is out by itself.
    alone: BTreeMap<HostIndex, Option<Target>>,
    /// Waves that were looked at, with their proofs.
    known: BTreeMap<Vec<HostIndex>, Option<Wave>>,
    /// How many waves are neither proved nor refuted.
    open: usize,
    /// Whether every way to divide the hosts was compared, and none takes fewer waves.
    pub(super) are_fewest: bool,
}

impl<'a> Grouping<'a> {
    pub(super) fn of(
        planner: &'a Planner<'a>,
        by_host: Option<&'a Planner<'a>>,
        services: &'a Services,
    ) -> Grouping<'a> {
        Grouping {
            planner,
            by_host,
            services,
            hosts: planner.cluster.hosts_in_service().collect(),
            together: never_together(planner),
            alone: BTreeMap::new(),
            known: BTreeMap::new(),
            open: 0,
            are_fewest: false,
        }
    }

    /// Nights with the fewest waves of at most `hosts` hosts, of which none shuts down more than it
    /// must.
    pub(super) fn of_at_most(&self, hosts: u32) -> Vec<Wave> {
        let most = (hosts as usize).clamp(1, self.hosts.len().max(1));
        if most == 1 {
            return self
                .hosts
                .iter()
                .map(|host| self.planner.wave(&[*host]))
                .collect();
        }
        let mut best: Option<(usize, Vec<Vec<HostIndex>>)> = None;
        for size in sizes_from(most) {
            let groups = self.divided(size);
            let down: usize = groups
                .iter()
                .map(|hosts| self.planner.left_over(hosts))
                .sum();
            // Nodes of a service can also be down for lack of capacity. Waves of one host always pass.
            let is_allowed = |hosts: &Vec<HostIndex>| {
                hosts.len() == 1 || self.services.allow_wave(&self.planner.wave(hosts))
            };
            let is_better = best.as_ref().is_none_or(|(least, _)| down < *least);
            if is_better && (down == 0 || self.services.is_empty() || groups.iter().all(is_allowed))
            {
                best = Some((down, groups));
            }
            if down == 0 {
                break;
            }
        }
        let groups = best.map_or_else(Vec::new, |(_, groups)| groups);
        let waves = groups.iter().map(|hosts| self.planner.wave(hosts));
        waves.collect()
    }

    /// Records that the target is already proved for each host alone.
    pub(super) fn assume_single_hosts_pass(&mut self) {
        let target = Some(Target::all(self.planner.cluster.failures));
        self.alone = self.hosts.iter().map(|host| (*host, target)).collect();
    }

    /// Nights with the fewest waves that are all proved to be as safe as one host at a time.
    pub(super) fn safe(&mut self) -> Vec<Vec<Wave>> {
        for host in &self.hosts {
            self.alone
                .entry(*host)
                .or_insert_with(|| self.planner.alone(*host));
        }
        let Some(found) = self.largest_proved() else {
            return vec![self.of_at_most(1)];
        };
        let nights = self.fewest_from(found).into_iter();
        nights
            .map(|waves| waves.into_iter().map(|wave| self.told(wave)).collect())
            .collect()
    }

    /// A wave with what speaks against more failures where fewer than wanted are proved.
    fn told(&self, wave: Wave) -> Wave {
        if wave.tolerates == Some(self.planner.cluster.failures) {
            return wave;
        }
        let told = self.planner.wave(&wave.hosts);
        if told.tolerates < wave.tolerates {
            // What is proved took a longer search.
            Wave {
                doubt: Some(self.planner.doubts(&wave.hosts, wave.first_unproved())),
                ..wave
            }
        } else {
            told
        }
    }

    /// Nights with the fewest waves, this one among them if no other has fewer.
    fn fewest_from(&mut self, found: Vec<Wave>) -> Vec<Vec<Wave>> {
        if self.hosts.len() > MAX_DIVIDED {
            return vec![self.with_fewer(found)];
        }
        let fewest = self.fewest(found.len());
        // All hosts are never out at once, so two waves are the fewest whatever is open.
        let is_decided =
            |nights: &Vec<Vec<Wave>>| self.open == 0 || nights.iter().all(|waves| waves.len() <= 2);
        self.are_fewest = fewest.as_ref().is_some_and(is_decided);
        match fewest {
            Some(nights) if nights.iter().any(|waves| waves.len() < found.len()) => nights,
            Some(nights) => [found].into_iter().chain(nights).collect(),
            None => vec![found],
        }
    }

    /// Waves of at most `size` hosts: in their order, unless it takes fewer waves to spread them
    /// evenly.
    fn divided(&self, size: usize) -> Vec<Vec<HostIndex>> {
        let in_order = self.in_order(size);
        let fewest = self.hosts.len().div_ceil(size);
        let mut fewer = (fewest..in_order.len()).take(MAX_SPREAD);
        fewer
            .find_map(|number| self.spread(number, size))
            .unwrap_or(in_order)
    }

    /// Hosts in the order of the plan, each in the smallest of `number` waves that may take it.
    fn spread(&self, number: usize, size: usize) -> Option<Vec<Vec<HostIndex>>> {
        let mut groups: Vec<Vec<HostIndex>> = vec![Vec::new(); number];
        for host in &self.hosts {
            let mut open: Vec<usize> = (0..number).filter(|at| groups[*at].len() < size).collect();
            sort_by_key(&mut open, |at| (groups[*at].len(), *at));
            let takes = |at: &usize| {
                let with: Vec<HostIndex> = groups[*at].iter().chain([host]).copied().collect();
                self.may_be_out(&with, &[*host])
            };
            let at = open.into_iter().find(takes)?;
            groups[at].push(*host);
        }
        Some(groups)
    }

    /// Hosts in the order of the plan, each in the first wave below `size` hosts that may take it.
    fn in_order(&self, size: usize) -> Vec<Vec<HostIndex>> {
        let mut groups: Vec<Vec<HostIndex>> = Vec::new();
        for host in &self.hosts {
            let open = groups.iter_mut().find(|group| {
                let with = || group.iter().chain([host]).copied().collect::<Vec<_>>();
                group.len() < size && self.may_be_out(&with(), &[*host])
            });
            match open {
                Some(group) => group.push(*host),
                None => groups.push(vec![*host]),
            }
        }
        groups
    }

    /// Whether these hosts may be out together: the cluster and its services go on, and no unit is
    /// stranded that would not be with one host after another. Of the hosts those are looked at
    /// that are `new`.
    fn may_be_out(&self, hosts: &[HostIndex], new: &[HostIndex]) -> bool {
        let out = HostSet::of(self.planner.cluster.hosts.len(), hosts.iter().copied());
        let mut sets = new.iter().flat_map(|host| &self.together[*host]);
        let strands = sets.any(|set| set.is_within(&out));
        let goes_on = || self.services.allow(hosts) && self.planner.stands_without(hosts);
        !strands && (hosts.len() == 1 || goes_on())
    }

    /// Waves of as many hosts as are proved to be safe.
    fn largest_proved(&mut self) -> Option<Vec<Wave>> {
        let mut best = None;
        let (mut proved, mut refuted) = (0, self.hosts.len());
        if refuted == 1 {
            return self.all_proved(&self.divided(1));
        }
        while proved + 1 < refuted {
            let between = proved + (refuted - proved) / 2;
            match self.all_proved(&self.divided(between)) {
                Some(waves) => (best, proved) = (Some(waves), between),
                None => refuted = between,
            }
        }
        best
    }

    /// The waves of these hosts; nothing as soon as one is not proved.
    fn all_proved(&mut self, groups: &[Vec<HostIndex>]) -> Option<Vec<Wave>> {
        groups.iter().map(|hosts| self.prove(hosts)).collect()
    }

    /// What is proved while these hosts are out; each set of hosts is looked at once.
    fn prove(&mut self, hosts: &[HostIndex]) -> Option<Wave> {
        if !self.may_be_out(hosts, hosts) {
            return None;
        }
        if let Some(known) = self.known.get(hosts) {
            return known.clone();
        }
        let mut wave = match (self.target(hosts), hosts) {
            (Some(target), _) => {
                let proved = self.planner.proved(hosts, target);
                proved.or_else(|| self.search(hosts, target))
            }
            // Nothing is proved while this host is out, so no other one is out with it.
            (None, [_]) => Some(self.planner.wave(hosts)),
            (None, _) => None,
        };
        if hosts.len() > 1 && wave.as_ref().is_some_and(|wave| wave.breaks_soft_rules) {
            // One host after another may keep the rules that keep VMs apart.
            let breaks = |wave: Option<Wave>| wave.is_none_or(|wave| wave.breaks_soft_rules);
            let is_needed = hosts.iter().any(|host| breaks(self.prove(&[*host])));
            wave = wave.filter(|_| is_needed);
            self.open += usize::from(wave.is_none());
        }
        wave = wave.filter(|wave| hosts.len() == 1 || self.goes_on(wave));
        if hosts.len() > 1
            && wave
                .as_ref()
                .is_some_and(|wave| !self.is_safe_from_hosts(wave))
        {
            // It may be if its VMs go elsewhere.
            self.open += 1;
            wave = None;
        }
        self.known.insert(hosts.to_vec(), wave.clone());
        wave
    }

    /// The wave that no simple rule proves; looked for where every way to divide the hosts is compared.
    fn search(&mut self, hosts: &[HostIndex], target: Target) -> Option<Wave> {
        if self.hosts.len() > MAX_DIVIDED || self.open > MAX_OPEN {
            return None;
        }
        match self.planner.search(hosts, target) {
            Searched::Wave(wave) => Some(wave),
            Searched::Nothing => None,
            Searched::Open => {
                self.open += 1;
                None
            }
        }
    }

    /// Whether one more host may fail while a wave is out, if it may while each of its hosts is out alone.
    fn is_safe_from_hosts(&mut self, wave: &Wave) -> bool {
        let Some(by_host) = self.by_host else {
            return true;
        };
        let survives_one = |wave: &Wave| by_host.holds(wave, 1);
        let mut hosts = wave.hosts.iter();
        survives_one(wave)
            || hosts.any(|host| {
                let alone = self.prove(&[*host]);
                alone.is_none_or(|alone| !survives_one(&alone))
            })
    }

    /// Whether the cluster goes on when one more host dies while a wave is out, if it does while one of its hosts
    /// is out alone. Where further failures are proved to be survived, that is no question.
    fn goes_on(&self, wave: &Wave) -> bool {
        let is_asked = self.planner.cluster.failures > 0 && wave.tolerates == Some(0);
        let stops = |out: &[HostIndex], dies: HostIndex| {
            out.len() + 1 >= self.hosts.len() || self.planner.stops_when(out, dies)
        };
        let mut others = self.hosts.iter().filter(|host| !wave.hosts.contains(host));
        !is_asked
            || others.all(|dies| {
                let mut alone = wave.hosts.iter();
                !stops(&wave.hosts, *dies) || alone.any(|host| stops(&[*host], *dies))
            })
    }

    /// What has to be proved while these hosts are out: what is while the least safe of them is out
    /// alone.
    fn target(&self, hosts: &[HostIndex]) -> Option<Target> {
        let mut targets = hosts
            .iter()
            .map(|host| self.alone.get(host).copied().flatten());
        let first = targets.next()??;
        targets.try_fold(first, |least, target| Some(least.least(target?)))
    }

    /// Empties small waves into others, as long as that is proved.
    fn with_fewer(&mut self, mut waves: Vec<Wave>) -> Vec<Wave> {
        let most = self.known.len() + MAX_MOVES;
        while waves.len() > 1 && self.known.len() < most {
            let smallest = (0..waves.len()).min_by_key(|at| (waves[*at].hosts.len(), *at));
            let Some(smallest) = smallest else { break };
            let mut others = waves.clone();
            let leaving = others.remove(smallest).hosts;
            let finds_a_wave = leaving.iter().all(|host| {
                others.iter_mut().any(|wave| {
                    let mut with = wave.hosts.clone();
                    with.push(*host);
                    sort_by(&mut with, Ord::cmp);
                    let joined = if self.known.len() < most {
                        self.prove(&with)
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
            if !finds_a_wave {
                break;
            }
            waves = others;
        }
        waves
    }

    /// The first few nights with the fewest waves, by comparing every way to divide the hosts;
    /// nothing if that takes too many proofs. At most `enough` waves are needed.
    fn fewest(&mut self, enough: usize) -> Option<Vec<Vec<Wave>>> {
        let most = self.known.len() + MAX_PROOFS;
        for number in 1..=enough {
            let mut nights = Vec::new();
            let hosts = self.hosts.clone();
            self.divide(&hosts, &mut Vec::new(), number, most, &mut nights)?;
            if !nights.is_empty() {
                return Some(nights);
            }
        }
        None
    }

    /// Puts one host after another into each wave that may take it. `None`: too many proofs.
    fn divide(
        &mut self,
        rest: &[HostIndex],
        waves: &mut Vec<Wave>,
        number: usize,
        most: usize,
        nights: &mut Vec<Vec<Wave>>,
    ) -> Option<()> {
        let Some((host, rest)) = rest.split_first() else {
            nights.push(waves.clone());
            return Some(());
        };
        for at in 0..=waves.len() {
            if nights.len() >= MAX_NIGHTS || at >= number {
                break;
            }
            if self.known.len() >= most {
                return None;
            }
            let mut with = waves
                .get(at)
                .map_or_else(Vec::new, |wave| wave.hosts.clone());
            with.push(*host);
            let Some(wave) = self.prove(&with) else {
                continue;
            };
            let before = if at < waves.len() {
                Some(std::mem::replace(&mut waves[at], wave))
            } else {
                waves.push(wave);
                None
            };
            let went_on = self.divide(rest, waves, number, most, nights);
            match before {
                Some(before) => waves[at] = before,
                None => {
                    waves.pop();
                }
            }
            went_on?;
        }
        Some(())
    }
}

/// Sizes of waves, from the largest down to 1: large ones are halved.
fn sizes_from(most: usize) -> Vec<usize> {
    const ONE_BY_ONE: usize = 16;
    let mut sizes = Vec::new();
    let mut size = most;
    while size > ONE_BY_ONE {
        sizes.push(size);
        size /= 2;
    }
    sizes.extend((1..=size).rev());
    sizes
}

/// For each host the sets that it belongs to and that must not all be out: all hosts that may
/// run a unit, the one where it runs among them, and some other.
fn never_together(planner: &Planner) -> Vec<Vec<HostSet>> {
    let cluster: &Cluster = &planner.cluster;
    let mut pairs: Vec<(usize, HostIndex)> = cluster
        .unit_indices()
        .filter_map(|unit| {
            let set = cluster.kind_of(unit).running.allowed?;
            Some((set, planner.placement.host_of(unit)?))
        })
        .collect();
    sort_by(&mut pairs, Ord::cmp);
    pairs.dedup();
    let number = cluster.hosts.len();
    let mut sets: Vec<HostSet> = Vec::new();
    for (set, home) in pairs {
        let owners = cluster.allowed_sets[set].iter();
        let owners = owners.filter(|host| cluster.host(*host).in_service);
        let with_home = HostSet::of(number, owners.chain([home]));
        if with_home.len() > 1 {
            sets.push(with_home);
        }
    }
    sort_by(&mut sets, Ord::cmp);
    sets.dedup();
    let mut by_host = vec![Vec::new(); number];
    for set in sets {
        for host in set.iter() {
            by_host[host].push(set.clone());
        }
    }
    by_host
}
