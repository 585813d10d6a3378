//! Which VMs must not meet, and where would they?
//!
//! Members of an anti-affinity group must not share a place: a host, a fault domain or a site. A place
//! is called after its first host; a host that is in no fault domain, or in no site, is one of its own.

use std::collections::BTreeMap;

use super::failure_units::fault_domains;
use super::{Cluster, HostIndex};
use crate::model::{FailureUnit, Plan};

/// VMs that must not meet.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub struct ExclusionGroup {
    /// Its name.
    pub name: String,
    /// What no two of them may share.
    pub by: FailureUnit,
}

impl Cluster {
    /// The place that a member of an anti-affinity group has to itself on this host, as its first
    /// host.
    #[inline]
    pub fn place_of(&self, group: u32, host: HostIndex) -> HostIndex {
        self.place_by(self.exclusion_groups[group as usize].by, host)
    }

    /// The first host of the fault domain, or of the site, that a host is in: itself, if it is in none.
    #[inline]
    pub fn place_by(&self, by: FailureUnit, host: HostIndex) -> HostIndex {
        match by {
            FailureUnit::Host => host,
            FailureUnit::FaultDomain => self.hosts[host].fault_domain,
            FailureUnit::Site => self.hosts[host].site,
        }
    }

    /// Whether some VMs must not share a place that is larger than a host.
    pub fn parts_places(&self) -> bool {
        let mut groups = self.exclusion_groups.iter();
        groups.any(|group| group.by != FailureUnit::Host)
    }

    /// Whether two hosts are alike for all anti-affinity groups, as long as they carry nothing: they are
    /// in the same places.
    #[doc(hidden)]
    pub fn are_in_same_places(&self, one: HostIndex, other: HostIndex) -> bool {
        let groups = self.exclusion_groups.iter().zip(0..);
        let mut larger = groups.filter(|(group, _)| group.by != FailureUnit::Host);
        larger.all(|(_, group)| self.place_of(group, one) == self.place_of(group, other))
    }
}

/// The first host of the fault domain, or of the site, of each host: itself where it is in none.
pub(super) fn places(plan: &Plan, by: FailureUnit) -> Vec<HostIndex> {
    let mut first: BTreeMap<u32, HostIndex> = BTreeMap::new();
    let domains = fault_domains(plan, by).into_iter();
    let hosts = domains.zip((0..).map(HostIndex));
    hosts
        .map(|(domain, host)| domain.map_or(host, |domain| *first.entry(domain).or_insert(host)))
        .collect()
}
