//! Tracks each host's free capacity, and the units that it can still accept.
//!
//! A host is *open* if units may be placed on it. A *location group* is an anti-affinity group that
//! separates its members by fault domain or site, not only by host.
//!
//! Invariant: placing a unit checks nothing, so a packing is valid only if its caller first tests
//! that the host accepts the unit.

use headroom_model::model::FailureUnit;

use super::{Claim, Cluster, HostIndex, Size};

/// The free capacity of every host, and the anti-affinity groups that are present on it.
///
/// Free capacity can be negative, because the user's own placement may overload a host.
#[derive(Debug, Clone)]
pub struct FreeCapacity<'a> {
    cluster: &'a Cluster,
    free: Vec<Size>,
    closed: Vec<bool>,
    /// One bit set per host, of the anti-affinity groups present on it. Empty if no group is
    /// enforced.
    group_bits: Vec<u64>,
    words_per_host: usize,
    /// Groups with an index below this are enforced. The hard groups come first.
    enforced_groups: u32,
    /// The placed members of location groups, as sorted `(group, host)` pairs.
    location_members: Vec<(u32, HostIndex)>,
    /// Whether any affinity group moves to another fault domain or site when its own fails.
    has_fallbacks: bool,
    /// The hosts that have failed. Tracked only if `has_fallbacks` is set.
    failed_hosts: Vec<HostIndex>,
    /// The allowed sets that those failures have replaced, as `(original, replacement)`.
    active_fallbacks: Vec<(usize, usize)>,
}

impl<'a> FreeCapacity<'a> {
    /// Starts with every host in service open and empty. With `obey_exclusions`, all anti-affinity
    /// groups are enforced. Without it none is, except the hard groups of a cluster that also has
    /// soft ones.
    ///
    /// `FreeCapacity::empty(cluster, cluster.exclusion_is_hard)` therefore enforces exactly the
    /// hard groups.
    pub fn empty(cluster: &'a Cluster, obey_exclusions: bool) -> FreeCapacity<'a> {
        let enforced_groups = if obey_exclusions {
            cluster.exclusion_groups.len() as u32
        } else {
            cluster.hard_groups_if_mixed
        };
        let words_per_host = enforced_groups.div_ceil(64) as usize;
        FreeCapacity {
            cluster,
            free: cluster.hosts.iter().map(|host| host.capacity).collect(),
            closed: cluster.hosts.iter().map(|host| !host.in_service).collect(),
            group_bits: vec![0; words_per_host * cluster.hosts.len()],
            words_per_host,
            enforced_groups,
            location_members: Vec::new(),
            has_fallbacks: cluster.has_fallbacks(),
            failed_hosts: Vec::new(),
            active_fallbacks: Vec::new(),
        }
    }

    /// The cluster whose hosts are tracked.
    pub fn cluster(&self) -> &'a Cluster {
        self.cluster
    }

    /// Whether any anti-affinity group is enforced.
    pub(crate) fn obeys_exclusions(&self) -> bool {
        self.words_per_host > 0
    }

    /// The enforced anti-affinity groups of a claim.
    #[inline(always)]
    pub(crate) fn exclusions<'c>(&self, claim: &'c Claim) -> &'c [u32] {
        let groups = claim.exclusions.as_slice();
        match groups.last() {
            Some(last) if *last >= self.enforced_groups => {
                &groups[..groups.partition_point(|group| *group < self.enforced_groups)]
            }
            _ => groups,
        }
    }

    /// The free capacity of a host.
    #[inline(always)]
    pub fn on_host(&self, host: HostIndex) -> &Size {
        &self.free[host]
    }

    /// Whether any member of a location group is placed. If so, the units that one host accepts
    /// depend on the contents of other hosts.
    #[inline(always)]
    pub(crate) fn has_location_members(&self) -> bool {
        !self.location_members.is_empty()
    }

    /// Closes a host, so that it accepts no more units.
    pub fn close(&mut self, host: HostIndex) {
        self.closed[host] = true;
    }

    /// Returns a copy with the given hosts closed.
    pub fn without(&self, closed: &[HostIndex]) -> FreeCapacity<'a> {
        let mut free = self.clone();
        for host in closed {
            free.close(*host);
        }
        free
    }

    /// The same load on a copy of the cluster in which these hosts are empty and out of service.
    pub(crate) fn drained<'b>(&self, cluster: &'b Cluster, hosts: &[HostIndex]) -> FreeCapacity<'b>
    where
        'a: 'b,
    {
        let mut drained = FreeCapacity { cluster, ..self.without(hosts) };
        for host in hosts {
            drained.free[*host] = Size::ZERO;
            drained.group_bits[host.position() * self.words_per_host..][..self.words_per_host]
                .fill(0);
        }
        drained.location_members.retain(|(_, host)| !hosts.contains(host));
        drained
    }

    /// Closes failed hosts. Their units no longer exclude others from their fault domain or site.
    pub(crate) fn fail_hosts(&mut self, failed: &[HostIndex]) {
        for host in failed {
            self.close(*host);
        }
        self.location_members.retain(|(_, host)| !failed.contains(host));
        if self.has_fallbacks {
            self.failed_hosts.extend(failed);
            let sets = 0..self.cluster.allowed_sets.len();
            let replacements =
                sets.map(|set| (set, self.cluster.allowed_after(set, &self.failed_hosts)));
            self.active_fallbacks =
                replacements.filter(|(set, replacement)| set != replacement).collect();
        }
    }

    /// The claim's allowed hosts after the failures so far, as an index into
    /// [`Cluster::allowed_sets`]. `None` allows any host.
    #[inline(always)]
    pub fn allowed(&self, claim: &Claim) -> Option<usize> {
        let set = claim.allowed?;
        if self.active_fallbacks.is_empty() {
            return Some(set);
        }
        let mut fallbacks = self.active_fallbacks.iter();
        let replacement = fallbacks.find(|(original, _)| *original == set);
        Some(replacement.map_or(set, |(_, replacement)| *replacement))
    }

    /// Returns a copy in which the given hosts have failed.
    pub fn after_failure_of(&self, failed: &[HostIndex]) -> FreeCapacity<'a> {
        let mut free = self.clone();
        free.fail_hosts(failed);
        free
    }

    /// Returns a copy that ignores all anti-affinity groups.
    pub(crate) fn without_exclusions(&self) -> FreeCapacity<'a> {
        FreeCapacity {
            group_bits: Vec::new(),
            words_per_host: 0,
            enforced_groups: 0,
            location_members: Vec::new(),
            ..self.clone()
        }
    }

    /// Whether units may be placed on the host.
    #[inline(always)]
    pub fn is_open(&self, host: HostIndex) -> bool {
        !self.closed[host]
    }

    /// The hosts on which units may be placed.
    pub fn open_hosts(&self) -> impl Iterator<Item = HostIndex> + Clone + '_ {
        self.cluster.host_indices().filter(|host| self.is_open(*host))
    }

    /// Whether the rules allow a unit with this claim on `host`, regardless of capacity.
    #[inline(always)]
    pub fn is_legal(&self, claim: &Claim, host: HostIndex) -> bool {
        self.is_open(host)
            && self.allowed(claim).is_none_or(|set| self.cluster.allowed_sets[set].contains(host))
            && !self.has_conflict(claim, host)
    }

    /// Whether both capacity and rules allow a unit with this claim on `host`.
    #[inline(always)]
    pub fn accepts(&self, claim: &Claim, host: HostIndex) -> bool {
        // Check capacity first, because that is cheaper and fails more often.
        claim.demand.fits(self.on_host(host)) && self.is_legal(claim, host)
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

    /// The number of units with this claim that `host` can accept, up to `max_count`.
    #[inline]
    pub(crate) fn fit_count(&self, claim: &Claim, host: HostIndex, max_count: u32) -> u32 {
        if !self.accepts(claim, host) {
            return 0;
        }
        let max_count = if self.words_per_host > 0 && !self.exclusions(claim).is_empty() {
            max_count.min(1)
        } else {
            max_count
        };
        claim.demand.times_in(self.on_host(host), max_count)
    }

    /// Places `count` units with this claim on a host, without checking capacity or rules.
    #[inline]
    pub fn put(&mut self, claim: &Claim, host: HostIndex, count: u32) {
        self.free[host] -= claim.demand.times(count);
        if self.words_per_host > 0 {
            for group in self.exclusions(claim) {
                let (word, bit) = self.exclusion_bit(host, *group);
                self.group_bits[word] |= bit;
                if self.is_location_group(*group) {
                    let index =
                        self.location_members.partition_point(|member| *member < (*group, host));
                    self.location_members.insert(index, (*group, host));
                }
            }
        }
    }

    /// Undoes [`FreeCapacity::put`]. No other member of the claim's groups may be on the host.
    pub fn take_back(&mut self, claim: &Claim, host: HostIndex, count: u32) {
        self.free[host] += claim.demand.times(count);
        if self.words_per_host > 0 {
            for group in self.exclusions(claim) {
                let (word, bit) = self.exclusion_bit(host, *group);
                self.group_bits[word] &= !bit;
                if self.is_location_group(*group) {
                    self.location_members.retain(|member| *member != (*group, host));
                }
            }
        }
    }

    /// Whether a unit with this claim would violate an enforced anti-affinity group on `host`.
    #[inline(always)]
    pub fn has_conflict(&self, claim: &Claim, host: HostIndex) -> bool {
        self.words_per_host > 0
            && self.exclusions(claim).iter().any(|group| {
                let (word, bit) = self.exclusion_bit(host, *group);
                self.group_bits[word] & bit != 0
                    || self.has_location_members() && self.is_location_occupied(*group, host)
            })
    }

    /// Whether a member of `group` already runs in the fault domain or site of `host`.
    fn is_location_occupied(&self, group: u32, host: HostIndex) -> bool {
        let location = self.cluster.group_location(group, host);
        let first = self.location_members.partition_point(|member| member.0 < group);
        let members = self.location_members[first..].iter();
        members
            .take_while(|member| member.0 == group)
            .any(|(_, member_host)| self.cluster.group_location(group, *member_host) == location)
    }

    fn is_location_group(&self, group: u32) -> bool {
        self.cluster.exclusion_groups[group as usize].by != FailureUnit::Host
    }

    /// The word index and the bit mask of `group` on `host` in `group_bits`.
    fn exclusion_bit(&self, host: HostIndex, group: u32) -> (usize, u64) {
        let row = host.position() * self.words_per_host;
        (row + group as usize / 64, 1 << (group % 64))
    }
}
