//! A recovery by a scheduler that sends each VM to the host with the fewest VMs, in an unknown order.
//!
//! A host gets its `k`-th VM only after the other candidates have caught up with its count, which
//! uses up some of the restarting VMs. So each VM has a latest position in which the host can get
//! it. The most memory that the host can get is then the optimum of unit-time scheduling with
//! deadlines, which a greedy choice from the last position finds.
//!
//! Invariant: no order sends more memory to a host than that. Without rules and priorities, some
//! order sends exactly that much, and `witness` constructs it.

mod deficits;
mod witness;

use headroom_model::base::sorting::sort_by_key;
use headroom_solver::cluster::{Dimension, HostIndex, VmIndex};

use super::bound::exceeds_without_largest;
use super::layout::Layout;
use deficits::Deficits;

/// A VM whose host the scheduler chooses.
pub(super) struct Start {
    pub(super) vm: VmIndex,
    /// The VMs that affinity then sends to the same host.
    pub(super) followers: Vec<VmIndex>,
    /// The memory of all of them, in KiB.
    pub(super) memory: i64,
}

impl Start {
    fn vm_count(&self) -> i64 {
        1 + self.followers.len() as i64
    }
}

/// The hosts among which the scheduler chooses. The default value has all that survive.
#[derive(Default, PartialEq)]
pub(super) struct Candidates {
    /// `None` for all surviving hosts.
    pub(super) hosts: Option<Vec<HostIndex>>,
    /// Those of them on which the VM cannot start.
    pub(super) unusable: Vec<HostIndex>,
    /// The most that earlier starts can rule out.
    pub(super) max_closed: usize,
    /// A hard anti-affinity group that has other restarting members.
    pub(super) rule: Option<u32>,
    /// The position of the VM's priority in [`CountedRecovery::tiers`].
    pub(super) tier: usize,
}

/// The count of each host, without the starts, while the VMs of one priority are assigned.
pub(super) struct Tier {
    pub(super) min_counts: Vec<i64>,
    pub(super) max_counts: Vec<i64>,
}

/// Starts with the same candidates.
struct Class {
    candidates: Candidates,
    starts: Vec<Start>,
    vm_count: i64,
}

/// A start as the positions of its class, and of itself in that class.
type StartIndex = (usize, usize);

/// Starts that may all go to one host, and do not all fit or run there.
pub(super) struct Overload {
    pub(super) host: HostIndex,
    /// In the order of their arrival.
    arrivals: Vec<StartIndex>,
    excess: i64,
}

/// The starts that matter for one host.
struct Competition {
    host: HostIndex,
    /// The positions of the classes that may choose it.
    classes: Vec<usize>,
    /// The VMs that are not pinned to another host, up to and including each tier.
    vms_by_tier: Vec<i64>,
}

impl Competition {
    fn new() -> Competition {
        Competition { host: HostIndex(0), classes: Vec::new(), vms_by_tier: Vec::new() }
    }
}

/// The starts after one failure.
pub(super) struct CountedRecovery<'a> {
    layout: &'a Layout<'a>,
    pub(super) online: Vec<HostIndex>,
    /// The free memory of each host, in KiB.
    pub(super) free: Vec<i64>,
    /// From the highest priority to the lowest.
    pub(super) tiers: Vec<Tier>,
    classes: Vec<Class>,
    /// The VMs whose only candidate is each host.
    pinned: Vec<i64>,
    /// For each tier, those of the highest counts with the pinned VMs.
    deficits: Vec<Deficits>,
    /// Whether the starts describe the whole recovery. Otherwise it must also be simulated.
    pub(super) is_complete: bool,
    /// Whether rules may make some order fail even without an overload by the starts.
    pub(super) is_doubtful: bool,
}

impl<'a> CountedRecovery<'a> {
    pub(super) fn new(layout: &'a Layout<'a>, failed: &[HostIndex]) -> CountedRecovery<'a> {
        let hosts = layout.cluster.host_indices();
        CountedRecovery {
            layout,
            online: layout.hard.open_hosts().filter(|host| !failed.contains(host)).collect(),
            free: hosts.map(|host| layout.hard.on_host(host)[Dimension::Memory]).collect(),
            tiers: Vec::new(),
            classes: Vec::new(),
            pinned: vec![0; layout.cluster.hosts.len()],
            deficits: Vec::new(),
            is_complete: true,
            is_doubtful: false,
        }
    }

    pub(super) fn add(&mut self, start: Start, candidates: Candidates) {
        self.add_all(vec![start], candidates);
    }

    /// Adds starts that have the same candidates.
    pub(super) fn add_all(&mut self, mut starts: Vec<Start>, candidates: Candidates) {
        let vm_count = starts.iter().map(Start::vm_count).sum();
        match *self.hosts(&candidates) {
            _ if starts.is_empty() => return,
            [] => {
                self.is_complete = false;
                return;
            }
            [only] => self.pinned[only] += vm_count,
            _ => {}
        }
        match self.classes.iter_mut().find(|class| class.candidates == candidates) {
            Some(class) => {
                class.starts.append(&mut starts);
                class.vm_count += vm_count;
            }
            None => self.classes.push(Class { candidates, starts, vm_count }),
        }
    }

    /// About the steps that [`CountedRecovery::worst_overloads`] takes.
    pub(super) fn steps(&self) -> usize {
        let starts: usize = self.classes.iter().map(|class| class.starts.len()).sum();
        (starts + 1) * self.layout.cluster.hosts.len()
    }

    /// Up to `limit` overloads that the bound does not rule out, the worst first.
    pub(super) fn worst_overloads(&mut self, limit: usize) -> Vec<Overload> {
        let (mut overloads, mut competition) = (Vec::<Overload>::new(), Competition::new());
        let Some((sums, first)) = self.prepare(&mut competition) else { return overloads };
        for host in &self.online[first..] {
            let min_excess = overloads.get(limit - 1).map_or(1, |last| last.excess);
            if let Some(found) = self.overload(*host, &sums, min_excess, &mut competition) {
                overloads.push(found);
                let name_rank = |host: HostIndex| self.layout.simulator.nodes[host].name_rank;
                sort_by_key(&mut overloads, |found| (-found.excess, name_rank(found.host)));
                overloads.truncate(limit);
            }
        }
        overloads
    }

    /// Whether there is any such overload.
    pub(super) fn has_overload(&mut self) -> bool {
        let competition = &mut Competition::new();
        self.prepare(competition).is_some_and(|(sums, first)| {
            let mut hosts = self.online[first..].iter();
            hosts.any(|host| self.overload(*host, &sums, 1, competition).is_some())
        })
    }

    /// Builds the tables. If some host may be overloaded, sorts the starts, and returns
    /// [`CountedRecovery::sums_of_largest`] and the position of the first such host in `online`.
    fn prepare(&mut self, competition: &mut Competition) -> Option<(Vec<i64>, usize)> {
        let simulator = self.layout.simulator;
        let vms = self.classes.iter().map(|class| class.vm_count).sum();
        self.deficits = Vec::from_iter(self.tiers.iter().map(|tier| {
            let hosts =
                Vec::from_iter(self.online.iter().map(|host| self.rank_and_count(tier, *host)));
            Deficits::new(&hosts, simulator.nodes.len(), vms)
        }));
        let sums = self.sums_of_largest();
        let is_open =
            |host: &HostIndex| self.harmless_count(*host, &sums, 1, competition).is_some();
        let first = self.online.iter().position(is_open)?;
        let key = |start: &Start| (-start.memory, simulator.orders[0].ranks[start.vm]);
        for class in &mut self.classes {
            class.starts.sort_unstable_by_key(key);
        }
        sort_by_key(&mut self.classes, |class| key(&class.starts[0]));
        Some((sums, first))
    }

    /// The memory of the largest start, of the largest two, and so on.
    fn sums_of_largest(&self) -> Vec<i64> {
        let starts = self.classes.iter().flat_map(|class| &class.starts);
        let mut sums: Vec<i64> = starts.map(|start| start.memory).collect();
        sums.sort_unstable();
        sums.reverse();
        for index in 1..sums.len() {
            sums[index] += sums[index - 1];
        }
        sums
    }

    /// The most starts that surely fit on a host, whose competition this sets. `None` if the host
    /// cannot get enough of them for an excess of `min_excess`, which is the usual case.
    fn harmless_count(
        &self,
        host: HostIndex,
        sums: &[i64],
        min_excess: i64,
        competition: &mut Competition,
    ) -> Option<usize> {
        let free = self.free[host].max(0);
        let is_unusable =
            self.classes.iter().any(|class| class.candidates.unusable.contains(&host));
        let count_below = |excess: i64| {
            if is_unusable { 0 } else { sums.partition_point(|sum| *sum - free < excess) }
        };
        let needed = count_below(min_excess) + 1;
        (needed <= sums.len()).then_some(())?;
        self.set_competition(host, competition);
        let may_be_last = |index: &usize| {
            self.may_arrive(&self.classes[*index].candidates, competition, needed, needed)
        };
        competition.classes.iter().any(may_be_last).then(|| count_below(1))
    }

    /// The overload of one host. It may be `None` if its excess is less than `min_excess`.
    fn overload(
        &self,
        host: HostIndex,
        sums: &[i64],
        min_excess: i64,
        competition: &mut Competition,
    ) -> Option<Overload> {
        let harmless = self.harmless_count(host, sums, min_excess, competition)?;
        let free = self.free[host].max(0);
        // Bisect for the most starts that the host can get.
        let (mut possible, mut impossible, mut count) = (harmless, sums.len() + 1, harmless + 1);
        while possible + 1 < impossible {
            match self.largest_arrivals(competition, count) {
                Some(_) => possible = count,
                None => impossible = count,
            }
            count = possible.midpoint(impossible);
        }
        (harmless + 1..=possible).rev().find_map(|count| {
            let arrivals = self.largest_arrivals(competition, count)?;
            let excess = arrivals.iter().map(|start| self.weight(*start, host)).sum::<i64>() - free;
            (excess > 0).then_some(Overload { host, arrivals, excess })
        })
    }

    fn set_competition(&self, host: HostIndex, competition: &mut Competition) {
        let Competition { classes, vms_by_tier, .. } = competition;
        classes.clear();
        vms_by_tier.clear();
        vms_by_tier.resize(self.tiers.len(), 0);
        for (index, class) in self.classes.iter().enumerate() {
            let hosts = self.hosts(&class.candidates);
            if class.candidates.hosts.is_none() || hosts.contains(&host) {
                classes.push(index);
            }
            if !matches!(*hosts, [only] if only != host) {
                vms_by_tier[class.candidates.tier..]
                    .iter_mut()
                    .for_each(|vms| *vms += class.vm_count);
            }
        }
        competition.host = host;
    }

    /// The heaviest `count` starts that a host may get, in their order. `None` if it gets fewer.
    fn largest_arrivals(&self, competition: &Competition, count: usize) -> Option<Vec<StartIndex>> {
        let host = competition.host;
        // The next start of each class that can take the position, and so every earlier one.
        let mut next: Vec<Option<usize>> = vec![None; competition.classes.len()];
        let mut arrivals = Vec::with_capacity(count);
        for position in (1..=count).rev() {
            let mut best: Option<(i64, usize, &mut usize)> = None;
            for (&index, next) in competition.classes.iter().zip(&mut next) {
                let class = &self.classes[index];
                if next.is_none()
                    && self.may_arrive(&class.candidates, competition, position, count)
                {
                    *next = Some(0);
                }
                let limit = if class.candidates.rule.is_some() { 1 } else { class.starts.len() };
                if let Some(member) = next.as_mut().filter(|member| **member < limit) {
                    let weight = self.weight((index, *member), host);
                    if best.as_ref().is_none_or(|(heaviest, ..)| weight > *heaviest) {
                        best = Some((weight, index, member));
                    }
                }
            }
            let (_, class, member) = best?;
            arrivals.push((class, *member));
            *member += 1;
        }
        arrivals.reverse();
        Some(arrivals)
    }

    /// Whether enough VMs remain for the other candidates to catch up, if a host gets `count` starts
    /// and one with these candidates has this position among them, from 1.
    fn may_arrive(
        &self,
        candidates: &Candidates,
        Competition { host, vms_by_tier, .. }: &Competition,
        position: usize,
        count: usize,
    ) -> bool {
        let (hosts, tier) = (self.hosts(candidates), &self.tiers[candidates.tier]);
        let (host, nodes) = (*host, &self.layout.simulator.nodes);
        let reached = tier.min_counts[host] + position as i64 - 1;
        let deficits = hosts.iter().filter(|other| **other != host).map(|other| {
            let wins_ties = nodes[*other].name_rank < nodes[host].name_rank;
            (reached + i64::from(wins_ties) - tier.max_counts[*other] - self.pinned[*other]).max(0)
        });
        let (all, in_time) = (vms_by_tier[vms_by_tier.len() - 1], vms_by_tier[candidates.tier]);
        let available = (all - count as i64).min(in_time - position as i64);
        if candidates.hosts.is_some() || candidates.max_closed > 0 {
            return !exceeds_without_largest(deficits, candidates.max_closed, available);
        }
        self.deficits[candidates.tier].before(self.rank_and_count(tier, host), reached) <= available
    }

    fn rank_and_count(&self, tier: &Tier, host: HostIndex) -> (u32, i64) {
        (self.layout.simulator.nodes[host].name_rank, tier.max_counts[host] + self.pinned[host])
    }

    /// The memory of a start. On a host where it cannot run, it is more than fits.
    fn weight(&self, (class, member): StartIndex, host: HostIndex) -> i64 {
        let class = &self.classes[class];
        let penalty =
            if class.candidates.unusable.contains(&host) { self.free[host].max(0) + 1 } else { 0 };
        class.starts[member].memory + penalty
    }

    fn hosts<'c>(&'c self, candidates: &'c Candidates) -> &'c [HostIndex] {
        candidates.hosts.as_deref().unwrap_or(&self.online)
    }
}
