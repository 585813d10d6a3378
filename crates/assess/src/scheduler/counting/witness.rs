//! Constructs a start order for an overload. Its VMs start whenever their host is the scheduler's
//! choice, and the others fill the turns in between.
//!
//! Invariant: the order is only a candidate, which counts once a simulation fails with it.

use headroom_model::base::sorting::sort_by_key;
use headroom_solver::cluster::{HostIndex, VmIndex};

use super::{CountedRecovery, Overload, StartIndex, Tier};

impl CountedRecovery<'_> {
    /// The restarting VMs in an order that aims at this overload.
    pub(in crate::scheduler) fn order_for(&self, overload: &Overload) -> Vec<VmIndex> {
        let keys = |tier: &Tier| {
            let nodes = (0..).map(HostIndex).zip(&self.layout.simulator.nodes);
            Vec::from_iter(nodes.map(|(host, node)| {
                let counts =
                    if host == overload.host { &tier.min_counts } else { &tier.max_counts };
                (counts[host] << 32) + (i64::from(node.name_rank) << 16) + i64::from(host.0)
            }))
        };
        let mut dealer = Dealer {
            recovery: self,
            target: overload.host,
            keys: self.tiers.iter().map(keys).collect(),
            taken: Vec::new(),
            order: Vec::new(),
            postponed: Vec::new(),
        };
        for tier in 0..self.tiers.len() {
            let mut wanted = overload.arrivals.clone();
            wanted.retain(|(class, _)| self.classes[*class].candidates.tier == tier);
            wanted.reverse();
            let others = self.other_starts(tier, &wanted);
            dealer.deal(wanted, others);
        }
        [dealer.order, dealer.postponed].concat()
    }

    /// The remaining starts of a tier. The last is the smallest of those with the fewest candidates.
    fn other_starts(&self, tier: usize, wanted: &[StartIndex]) -> Vec<StartIndex> {
        let mut others = Vec::new();
        for (index, class) in self.classes.iter().enumerate() {
            if class.candidates.tier == tier {
                let first = wanted.iter().filter(|(class, _)| *class == index).count();
                others.extend((first..class.starts.len()).map(|member| (index, member)));
            }
        }
        sort_by_key(&mut others, |(class, _)| {
            -(self.hosts(&self.classes[*class].candidates).len() as i64)
        });
        others
    }
}

/// An order under construction.
struct Dealer<'a> {
    recovery: &'a CountedRecovery<'a>,
    target: HostIndex,
    /// For each tier and host, the count in the high 32 bits, then the name's rank, and then the host.
    keys: Vec<Vec<i64>>,
    /// The hosts that the members of each anti-affinity group have taken.
    taken: Vec<(u32, HostIndex)>,
    order: Vec<VmIndex>,
    /// The followers that go to the target. They start last, so that its count stays low.
    postponed: Vec<VmIndex>,
}

impl Dealer<'_> {
    /// Starts all VMs of both lists, each from its end.
    fn deal(&mut self, mut wanted: Vec<StartIndex>, mut others: Vec<StartIndex>) {
        while let Some(&next) = wanted.last() {
            let rival = self.choice(next).filter(|host| *host != self.target);
            match rival.and_then(|rival| self.filler(&others, rival)) {
                Some(position) => self.start(others.remove(position)),
                None => {
                    wanted.pop();
                    self.start(next);
                }
            }
        }
        for start in others.into_iter().rev() {
            self.start(start);
        }
    }

    /// The position of a start that raises the count of `rival`, or else of any host but the target.
    fn filler(&self, others: &[StartIndex], rival: HostIndex) -> Option<usize> {
        // The starts of one class are neighbors, and have the same choice.
        let (mut end, mut indirect) = (others.len(), None);
        for alike in others.chunk_by(|a, b| a.0 == b.0).rev() {
            let choice = self.choice(alike[0]);
            if choice == Some(rival) {
                return Some(end - 1);
            }
            if choice != Some(self.target) {
                indirect.get_or_insert(end - 1);
            }
            end -= alike.len();
        }
        indirect
    }

    /// The host that a start would get now.
    fn choice(&self, (class, _): StartIndex) -> Option<HostIndex> {
        let candidates = &self.recovery.classes[class].candidates;
        let (hosts, keys) = (self.recovery.hosts(candidates).iter(), &self.keys[candidates.tier]);
        let lowest = match candidates.rule {
            Some(rule) => {
                let open = hosts.filter(|host| !self.taken.contains(&(rule, **host)));
                open.map(|host| keys[*host]).min()?
            }
            None => hosts.map(|host| keys[*host]).min()?,
        };
        Some(HostIndex((lowest as u16).into()))
    }

    fn start(&mut self, index: StartIndex) {
        let class = &self.recovery.classes[index.0];
        let (start, host) = (&class.starts[index.1], self.choice(index));
        self.order.push(start.vm);
        self.taken.extend(class.candidates.rule.zip(host));
        let count = if host == Some(self.target) {
            self.postponed.extend(&start.followers);
            1
        } else {
            self.order.extend(&start.followers);
            start.vm_count()
        };
        if let Some(host) = host {
            self.keys.iter_mut().for_each(|keys| keys[host] += count << 32);
        }
    }
}
