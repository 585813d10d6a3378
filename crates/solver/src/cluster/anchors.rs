//! Chooses the *anchor* of each affinity group that must share a fault domain or site, which is the
//! location where the group runs.
//!
//! The anchor is the location in service where most members currently run. If that is unknown, it
//! is the one with the most memory, preferring those where all members may run. The rule thus
//! becomes a set of allowed hosts, like possible owners. If all hosts of the anchor fail, the VMs
//! restart together in the next domain or site, the *fallback*.
//!
//! Invariant: the sequence of locations is fixed when the cluster is built. A group advances in it
//! only when its location has no surviving host, never for lack of capacity.

use std::cmp::Reverse;
use std::collections::BTreeMap;

use headroom_model::base::sorting::{inserted, sort_by_key};
use headroom_model::model::{FailureUnit, VmGroup};

use super::build::Builder;
use super::sizing::is_counted;
use super::{Cluster, Dimension, HostIndex};

/// Maximum number of locations considered for a group. If all of them fail, its VMs stay down.
const MAX_LOCATIONS: usize = 8;

/// VMs that must share a fault domain or site.
#[derive(Default)]
struct LocationGroup<'a> {
    scope: FailureUnit,
    vms: Vec<&'a VmGroup>,
    /// The number of members that currently run in each location.
    vms_per_location: BTreeMap<HostIndex, u64>,
}

impl Builder<'_> {
    /// Returns the anchor and then the fallbacks of each rule, for [`Builder::anchors`].
    pub(super) fn find_anchors(&self) -> BTreeMap<usize, Vec<HostIndex>> {
        let mut groups: BTreeMap<usize, LocationGroup<'_>> = BTreeMap::new();
        for (vm, rule) in self.plan.vms.iter().zip(&self.location_affinity) {
            let Some(rule) = rule.filter(|_| is_counted(self.policy, vm)) else {
                continue;
            };
            let scope = self.rules.all[rule].by;
            let group = groups.entry(rule).or_default();
            group.scope = scope;
            group.vms.push(vm);
            for member in 0..vm.count {
                let [home, ..] = self.split_by_state(self.current_host(vm, member));
                if let Some(home) = home {
                    *group
                        .vms_per_location
                        .entry(self.cluster.location_of(scope, home))
                        .or_default() += 1;
                }
            }
        }
        let anchors = groups.into_iter().map(|(rule, group)| {
            let mut locations = self.locations_by_memory(group.scope);
            let may_run = |location: &HostIndex| {
                let mut vms = group.vms.iter();
                vms.all(|vm| self.has_owner_in(vm, group.scope, *location))
            };
            headroom_model::base::sorting::sort_by_key(&mut locations, |location| {
                !may_run(location)
            });
            let majority = group
                .vms_per_location
                .iter()
                .max_by_key(|(location, vms)| (**vms, Reverse(**location)));
            if let Some((&majority, _)) = majority {
                locations.retain(|location| *location != majority);
                locations.insert(0, majority);
            }
            locations.truncate(MAX_LOCATIONS);
            (rule, locations)
        });
        inserted(anchors)
    }

    /// Whether any possible owner of `vm` is in `location`.
    fn has_owner_in(&self, vm: &VmGroup, scope: FailureUnit, location: HostIndex) -> bool {
        let owners = vm.usable_hosts();
        let is_in_location = |host| self.cluster.location_of(scope, host) == location;
        owners.is_empty()
            || owners.iter().any(|name| self.host_index(name).is_some_and(is_in_location))
    }

    /// The locations that have hosts in service, by descending memory capacity.
    fn locations_by_memory(&self, scope: FailureUnit) -> Vec<HostIndex> {
        let mut locations: BTreeMap<HostIndex, i64> = BTreeMap::new();
        for host in self.cluster.hosts_in_service() {
            let memory = self.cluster.host(host).capacity[Dimension::Memory];
            *locations.entry(self.cluster.location_of(scope, host)).or_default() += memory;
        }
        let mut locations: Vec<(HostIndex, i64)> = locations.into_iter().collect();
        sort_by_key(&mut locations, |(location, memory)| (Reverse(*memory), *location));
        locations.into_iter().map(|(location, _)| location).collect()
    }
}

impl Cluster {
    /// Returns the allowed set that replaces `set` after the `failed` hosts have failed. It differs
    /// from `set` only for an affinity group whose fault domain or site has no surviving host.
    pub fn allowed_after(&self, mut set: usize, failed: &[HostIndex]) -> usize {
        let is_surviving = |host: HostIndex| self.host(host).in_service && !failed.contains(&host);
        while let Some(fallback) = &self.allowed_sets[set].fallback
            && !fallback.location.iter().any(is_surviving)
        {
            set = fallback.allowed_set;
        }
        set
    }

    /// Whether any affinity group moves to another fault domain or site when its own fails.
    pub fn has_fallbacks(&self) -> bool {
        self.allowed_sets.iter().any(|set| set.fallback.is_some())
    }
}
