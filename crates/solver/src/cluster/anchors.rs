//! Chooses the fault domain or site for VMs that must share one.
//!
//! It is the one in service where most of them run. If that is unknown, it is the one with the most
//! memory, preferring those where all of them may run. The rule thus becomes a set of allowed
//! hosts, like possible owners. If all those hosts fail, the VMs restart together in the next
//! domain or site.

use std::cmp::Reverse;
use std::collections::BTreeMap;

use super::build::Builder;
use super::sizing::counts;
use super::{Cluster, Dimension, HostIndex};
use crate::base::sorting::sort_by_key;
use crate::model::{FailureUnit, VmGroup};

/// Places of a group that are looked at: when no host of them is left, its VMs stay down.
const MAX_PLACES: usize = 8;

/// VMs that must share a place.
#[derive(Default)]
struct Together<'a> {
    by: FailureUnit,
    vms: Vec<&'a VmGroup>,
    /// How many of them run in each place.
    run_in: BTreeMap<HostIndex, u64>,
}

impl Builder<'_> {
    /// See [`Builder::anchors`].
    pub(super) fn find_anchors(&self) -> BTreeMap<usize, Vec<HostIndex>> {
        let mut groups: BTreeMap<usize, Together<'_>> = BTreeMap::new();
        for (vm, rule) in self.plan.vms.iter().zip(&self.place_affinity) {
            let Some(rule) = rule.filter(|_| counts(self.policy, vm)) else {
                continue;
            };
            let by = self.rules.all[rule].by;
            let group = groups.entry(rule).or_default();
            group.by = by;
            group.vms.push(vm);
            for member in 0..vm.count {
                let [home, ..] = self.by_state(self.named_host(vm, member));
                if let Some(home) = home {
                    *group
                        .run_in
                        .entry(self.cluster.place_by(by, home))
                        .or_default() += 1;
                }
            }
        }
        let anchors = groups.into_iter().map(|(rule, group)| {
            let mut places = self.places_by_memory(group.by);
            let may_run = |place: &HostIndex| {
                let mut vms = group.vms.iter();
                vms.all(|vm| self.owns_in(vm, group.by, *place))
            };
            places.sort_by_key(|place| !may_run(place));
            let most = group
                .run_in
                .iter()
                .max_by_key(|(place, vms)| (**vms, Reverse(**place)));
            if let Some((&most, _)) = most {
                places.retain(|place| *place != most);
                places.insert(0, most);
            }
            places.truncate(MAX_PLACES);
            (rule, places)
        });
        anchors.collect()
    }

    /// Whether a VM may run on a host of a place, as far as its possible owners say.
    fn owns_in(&self, vm: &VmGroup, by: FailureUnit, place: HostIndex) -> bool {
        let owners = vm.usable_hosts();
        let is_there = |host| self.cluster.place_by(by, host) == place;
        owners.is_empty()
            || owners
                .iter()
                .any(|name| self.position(name).is_some_and(is_there))
    }

    /// The places with hosts in service, those with most memory first.
    fn places_by_memory(&self, by: FailureUnit) -> Vec<HostIndex> {
        let mut places: BTreeMap<HostIndex, i64> = BTreeMap::new();
        for host in self.cluster.hosts_in_service() {
            let memory = self.cluster.host(host).capacity[Dimension::Memory];
            *places.entry(self.cluster.place_by(by, host)).or_default() += memory;
        }
        let mut places: Vec<(HostIndex, i64)> = places.into_iter().collect();
        sort_by_key(&mut places, |(place, memory)| (Reverse(*memory), *place));
        places.into_iter().map(|(place, _)| place).collect()
    }
}

impl Cluster {
    /// The hosts that take the place of an allowed set when these have failed: where the VMs of a group restart
    /// together of whose common place no host is left.
    pub fn allowed_after(&self, mut set: usize, failed: &[HostIndex]) -> usize {
        let is_left = |host: HostIndex| self.host(host).in_service && !failed.contains(&host);
        while let Some(refuge) = &self.allowed_sets[set].refuge
            && !refuge.place.iter().any(is_left)
        {
            set = refuge.then;
        }
        set
    }

    /// Whether VMs that share a place go to another one when it has failed.
    pub(crate) fn has_refuges(&self) -> bool {
        self.allowed_sets.iter().any(|set| set.refuge.is_some())
    }
}
