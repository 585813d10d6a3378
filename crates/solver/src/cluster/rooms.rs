//! Tracks each host's free capacity, and the units that it can still accept.

use super::{Claim, Cluster, HostIndex, Size};
use crate::model::FailureUnit;

/// The free room of every host, and which anti-affinity groups are present there.
///
/// Rooms may be negative: the user's own placement may promise more than a host has.
#[derive(Debug, Clone)]
pub struct Rooms<'a> {
    cluster: &'a Cluster,
    free: Vec<Size>,
    closed: Vec<bool>,
    /// One row of bits a host: the exclusion groups that are present. Empty when rules are off.
    present: Vec<u64>,
    words: usize,
    /// How many of the exclusion groups apply. The hard ones come first.
    obeyed: u32,
    /// Members of the groups that must not share more than a host, ascending: which group, and on
    /// which host.
    scattered: Vec<(u32, HostIndex)>,
    /// Whether VMs that share a place go to another one when it has failed.
    has_refuges: bool,
    /// Hosts that have failed, where that changes who may run where.
    lost: Vec<HostIndex>,
    /// Allowed sets that others stand in for since then.
    instead: Vec<(usize, usize)>,
}

impl<'a> Rooms<'a> {
    /// Every host in service, empty. With `obey_exclusions` all anti-affinity groups apply. Without it none
    /// does, except the hard ones of a cluster that also has soft ones.
    ///
    /// So `Rooms::empty(cluster, cluster.exclusion_is_hard)` applies exactly the hard groups.
    pub fn empty(cluster: &'a Cluster, obey_exclusions: bool) -> Rooms<'a> {
        let obeyed = if obey_exclusions {
            cluster.exclusion_groups.len() as u32
        } else {
            cluster.hard_among_soft
        };
        let words = obeyed.div_ceil(64) as usize;
        Rooms {
            cluster,
            free: cluster.hosts.iter().map(|host| host.capacity).collect(),
            closed: cluster.hosts.iter().map(|host| !host.in_service).collect(),
            present: vec![0; words * cluster.hosts.len()],
            words,
            obeyed,
            scattered: Vec::new(),
            has_refuges: cluster.has_refuges(),
            lost: Vec::new(),
            instead: Vec::new(),
        }
    }

    /// The cluster that the rooms are in.
    pub fn cluster(&self) -> &'a Cluster {
        self.cluster
    }

    /// Whether anti-affinity is a rule here.
    pub fn obeys_exclusions(&self) -> bool {
        self.words > 0
    }

    /// The anti-affinity groups of a claim that apply here.
    #[inline(always)]
    pub(crate) fn exclusions<'c>(&self, claim: &'c Claim) -> &'c [u32] {
        let all = claim.exclusions.as_slice();
        match all.last() {
            Some(last) if *last >= self.obeyed => {
                &all[..all.partition_point(|group| *group < self.obeyed)]
            }
            _ => all,
        }
    }

    /// The free capacity of a host.
    #[inline(always)]
    pub fn free(&self, host: HostIndex) -> &Size {
        &self.free[host]
    }

    /// Whether members of a group are there that must not share more than a host: then what one host
    /// takes changes with what is put on others.
    #[inline(always)]
    pub fn has_scattered(&self) -> bool {
        !self.scattered.is_empty()
    }

    /// Closes a host: nothing more goes there.
    pub fn close(&mut self, host: HostIndex) {
        self.closed[host] = true;
    }

    /// These rooms with some hosts closed.
    pub fn without(&self, closed: &[HostIndex]) -> Rooms<'a> {
        let mut rooms = self.clone();
        for host in closed {
            rooms.close(*host);
        }
        rooms
    }

    /// The same load on a copy of the cluster in which these hosts are empty and out of service.
    pub(crate) fn drained<'b>(&self, cluster: &'b Cluster, hosts: &[HostIndex]) -> Rooms<'b>
    where
        'a: 'b,
    {
        let mut after = Rooms {
            cluster,
            ..self.without(hosts)
        };
        for host in hosts {
            after.free[*host] = Size::ZERO;
            after.present[host.position() * self.words..][..self.words].fill(0);
        }
        after.scattered.retain(|(_, host)| !hosts.contains(host));
        after
    }

    /// Closes failed hosts. Their units no longer exclude others from their fault domain or site.
    pub fn lose(&mut self, failed: &[HostIndex]) {
        for host in failed {
            self.close(*host);
        }
        self.scattered.retain(|(_, host)| !failed.contains(host));
        if self.has_refuges {
            self.lost.extend(failed);
            let sets = 0..self.cluster.allowed_sets.len();
            let after = sets.map(|set| (set, self.cluster.allowed_after(set, &self.lost)));
            self.instead = after.filter(|(set, after)| set != after).collect();
        }
    }

    /// The hosts that a claim permits now, a position in [`Cluster::allowed_sets`]; `None`: any host.
    #[inline(always)]
    pub fn allowed(&self, claim: &Claim) -> Option<usize> {
        let set = claim.allowed?;
        if self.instead.is_empty() {
            return Some(set);
        }
        let mut instead = self.instead.iter();
        let after = instead.find(|(before, _)| *before == set);
        Some(after.map_or(set, |(_, after)| *after))
    }

    /// These rooms after the loss of some hosts.
    pub fn after_loss_of(&self, failed: &[HostIndex]) -> Rooms<'a> {
        let mut rooms = self.clone();
        rooms.lose(failed);
        rooms
    }

    /// These rooms where anti-affinity is no rule.
    pub fn without_exclusions(&self) -> Rooms<'a> {
        Rooms {
            present: Vec::new(),
            words: 0,
            obeyed: 0,
            scattered: Vec::new(),
            ..self.clone()
        }
    }

    /// Whether the host takes part.
    #[inline(always)]
    pub fn is_open(&self, host: HostIndex) -> bool {
        !self.closed[host]
    }

    /// The hosts that take part.
    pub fn open_hosts(&self) -> impl Iterator<Item = HostIndex> + '_ {
        self.cluster
            .host_indices()
            .filter(|host| self.is_open(*host))
    }

    /// Whether the rules let a unit with this claim go to a host, whatever its size.
    #[inline(always)]
    pub fn is_legal(&self, claim: &Claim, host: HostIndex) -> bool {
        self.is_open(host)
            && self
                .allowed(claim)
                .is_none_or(|set| self.cluster.allowed_sets[set].contains(host))
            && !self.meets_excluded(claim, host)
    }

    /// Whether a unit with this claim may go to a host now.
    #[inline(always)]
    pub fn accepts(&self, claim: &Claim, host: HostIndex) -> bool {
        // Room is compared faster than rules, and lacks more often.
        claim.demand.fits(self.free(host)) && self.is_legal(claim, host)
    }

    /// Whether any host accepts a unit with this claim.
    #[inline]
    pub(crate) fn has_host_for(&self, claim: &Claim) -> bool {
        let accepts = |host| self.accepts(claim, host);
        match self.allowed(claim) {
            Some(set) => self.cluster.allowed_sets[set].iter().any(accepts),
            None => self.cluster.host_indices().any(accepts),
        }
    }

    /// How many units with this claim may go to a host now, at most `most`.
    #[inline]
    pub fn takes(&self, claim: &Claim, host: HostIndex, most: u32) -> u32 {
        if !self.accepts(claim, host) {
            return 0;
        }
        let most = if self.words > 0 && !self.exclusions(claim).is_empty() {
            most.min(1)
        } else {
            most
        };
        claim.demand.times_in(self.free(host), most)
    }

    /// Puts `count` units with this claim on a host.
    #[inline]
    pub fn put(&mut self, claim: &Claim, host: HostIndex, count: u32) {
        self.free[host] -= claim.demand.times(count);
        if self.words > 0 {
            for group in self.exclusions(claim) {
                let (word, bit) = self.exclusion_bit(host, *group);
                self.present[word] |= bit;
                if self.is_scattered(*group) {
                    let at = self.scattered.partition_point(|one| *one < (*group, host));
                    self.scattered.insert(at, (*group, host));
                }
            }
        }
    }

    /// Takes back what [`Rooms::put`] put, when no other member of its groups is there.
    pub fn take_back(&mut self, claim: &Claim, host: HostIndex, count: u32) {
        self.free[host] += claim.demand.times(count);
        if self.words > 0 {
            for group in self.exclusions(claim) {
                let (word, bit) = self.exclusion_bit(host, *group);
                self.present[word] &= !bit;
                if self.is_scattered(*group) {
                    self.scattered.retain(|one| *one != (*group, host));
                }
            }
        }
    }

    /// Whether a unit that must not meet one with this claim is there.
    #[inline(always)]
    pub fn meets_excluded(&self, claim: &Claim, host: HostIndex) -> bool {
        self.words > 0
            && self.exclusions(claim).iter().any(|group| {
                let (word, bit) = self.exclusion_bit(host, *group);
                self.present[word] & bit != 0 || self.has_scattered() && self.is_taken(*group, host)
            })
    }

    /// Whether a member of a group is in the place that another one would have to itself on this host.
    fn is_taken(&self, group: u32, host: HostIndex) -> bool {
        let place = self.cluster.place_of(group, host);
        let first = self.scattered.partition_point(|one| one.0 < group);
        let members = self.scattered[first..].iter();
        members
            .take_while(|one| one.0 == group)
            .any(|(_, at)| self.cluster.place_of(group, *at) == place)
    }

    fn is_scattered(&self, group: u32) -> bool {
        self.cluster.exclusion_groups[group as usize].by != FailureUnit::Host
    }

    fn exclusion_bit(&self, host: HostIndex, group: u32) -> (usize, u64) {
        let row = host.position() * self.words;
        (row + group as usize / 64, 1 << (group % 64))
    }
}
