//! Anti-affinity groups, and the locations that their members must not share.
//!
//! A location is a host, a fault domain or a site, and is identified by its first host. A host
//! without a fault domain or site is a location of its own.

use std::collections::BTreeMap;

use headroom_model::base::sorting::sort_by;
use headroom_model::model::{FailureUnit, Plan};

use super::failure_units::fault_domains;
use super::{Claim, Cluster, HostIndex, Vm, VmIndex};

/// An anti-affinity group.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub struct ExclusionGroup {
    /// Its name.
    pub name: String,
    /// Whether members must be on different hosts, in different fault domains or in different
    /// sites.
    pub by: FailureUnit,
}

/// Two or more VMs of an anti-affinity group that share a location.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Clash {
    /// The position in [`Cluster::exclusion_groups`].
    pub group: u32,
    /// The first host of the shared location.
    pub place: HostIndex,
    /// The VMs, ascending.
    pub vms: Vec<VmIndex>,
}

impl Cluster {
    /// Whether an anti-affinity group applies even if a VM must stay down for it.
    #[inline]
    pub fn is_hard(&self, group: u32) -> bool {
        self.exclusion_is_hard || group < self.hard_groups_if_mixed
    }

    /// The hard anti-affinity groups of a claim.
    pub fn hard_groups<'a>(&self, claim: &'a Claim) -> impl Iterator<Item = u32> + use<'a> {
        self.hard_exclusions(claim).iter().copied()
    }

    /// [`Cluster::hard_groups`] as a slice.
    pub fn hard_exclusions<'a>(&self, claim: &'a Claim) -> &'a [u32] {
        let hard_count = claim.exclusions.partition_point(|group| self.is_hard(*group));
        &claim.exclusions[..hard_count]
    }

    /// Whether any hard anti-affinity group separates its members by fault domain or site.
    pub fn has_hard_location_exclusion(&self) -> bool {
        let groups = self.exclusion_groups.iter().zip(0..);
        let mut hard = groups.take_while(|(_, group)| self.is_hard(*group));
        hard.any(|(group, _)| group.by != FailureUnit::Host)
    }

    /// Returns all hard and soft anti-affinity violations when each counted VM runs on
    /// `host_of(vm)`.
    pub fn clashes(&self, host_of: impl Fn(&Vm) -> Option<HostIndex>) -> Vec<Clash> {
        // Entries are (group, location, VM).
        let mut members: Vec<(u32, HostIndex, VmIndex)> = Vec::new();
        for (vm, index) in self.vms.iter().zip(0..) {
            if let Some(host) = vm.unit.and(host_of(vm)) {
                let member =
                    |group: &u32| (*group, self.group_location(*group, host), VmIndex(index));
                members.extend(vm.claim.exclusions.iter().map(member));
            }
        }
        sort_by(&mut members, Ord::cmp);
        let by_location = members.chunk_by(|a, b| (a.0, a.1) == (b.0, b.1));
        by_location
            .filter(|colocated| colocated.len() > 1)
            .map(|colocated| Clash {
                group: colocated[0].0,
                place: colocated[0].1,
                vms: colocated.iter().map(|member| member.2).collect(),
            })
            .collect()
    }

    /// The location that a member of `group` occupies when it runs on `host`.
    #[inline]
    pub fn group_location(&self, group: u32, host: HostIndex) -> HostIndex {
        self.location_of(self.exclusion_groups[group as usize].by, host)
    }

    /// The first host of the fault domain or site that contains `host`, or `host` itself if there
    /// is none.
    #[inline]
    pub fn location_of(&self, scope: FailureUnit, host: HostIndex) -> HostIndex {
        match scope {
            FailureUnit::Host => host,
            FailureUnit::FaultDomain => self.hosts[host].fault_domain,
            FailureUnit::Site => self.hosts[host].site,
        }
    }

    /// Whether any anti-affinity group separates its members by fault domain or site.
    pub fn has_location_exclusion(&self) -> bool {
        let mut groups = self.exclusion_groups.iter();
        groups.any(|group| group.by != FailureUnit::Host)
    }

    /// Whether two empty hosts are equivalent for all anti-affinity groups, because they share
    /// their locations.
    pub fn share_locations(&self, a: HostIndex, b: HostIndex) -> bool {
        let groups = self.exclusion_groups.iter().zip(0..);
        let mut location_groups = groups.filter(|(group, _)| group.by != FailureUnit::Host);
        location_groups
            .all(|(_, group)| self.group_location(group, a) == self.group_location(group, b))
    }
}

/// For each host, the first host of its fault domain or site, or the host itself if it has none.
pub(super) fn host_locations(plan: &Plan, scope: FailureUnit) -> Vec<HostIndex> {
    let mut first_hosts: BTreeMap<u32, HostIndex> = BTreeMap::new();
    let domains = fault_domains(plan, scope).into_iter();
    let hosts = domains.zip((0..).map(HostIndex));
    hosts
        .map(|(domain, host)| {
            domain.map_or(host, |domain| *first_hosts.entry(domain).or_insert(host))
        })
        .collect()
}
