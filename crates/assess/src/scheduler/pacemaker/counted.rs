//! Describes a recovery by the default strategy for `counting`, in a configuration that is derived
//! from a plan.
//!
//! A node's count includes only the resources that are assigned so far. It is lowest if the node's
//! own VMs come last among those of their priority, and highest if they come first.
//!
//! Invariant: a start's candidates include every node that any order can give it, as long as running
//! VMs make way only for a member of their own anti-affinity rule.

use headroom_solver::cluster::{FreeCapacity, HostIndex, VmIndex};

use super::cib::{Cib, Profile};
use super::settings::Settings;
use crate::scheduler::counting::{Candidates, CountedRecovery, Start, Tier};
use crate::scheduler::layout::Layout;

impl Cib<'_> {
    /// With `is_sequence`, the counts begin again after each failure, so they rule out nothing.
    pub(in crate::scheduler) fn counted<'a>(
        &self,
        layout: &'a Layout<'a>,
        failed: &[HostIndex],
        settings: Settings,
        is_sequence: bool,
    ) -> CountedRecovery<'a> {
        let (mut counted, state) =
            (CountedRecovery::new(layout, failed), layout.hard.after_failure_of(failed));
        let priorities = self.tier_priorities();
        counted.tiers = self.tiers(&priorities);
        counted.is_complete = !self.is_approximate
            && self.may_all_stay(layout)
            && self.sets.iter().all(|set| set.has_closed_form(counted.online.len()));
        let min_closed = if is_sequence { self.node_count() } else { 0 };
        for (index, profile) in self.profiles.iter().enumerate() {
            if profile.home.is_some_and(|home| state.is_open(home)) {
                continue;
            }
            let tier = tier_of(&priorities, profile);
            let candidates =
                || Candidates { tier, max_closed: min_closed, ..Candidates::default() };
            let start = |vm| Start { vm, followers: Vec::new(), memory: memory(layout, vm) };
            let vms =
                self.by_profile[index].iter().filter_map(|resource| self.resources[*resource].vm);
            if profile.sole_resource.is_none() && !profile.has_owners() {
                counted.add_all(vms.map(start).collect(), candidates());
                continue;
            }
            for vm in vms {
                if profile.sole_resource.is_some() {
                    self.add_colocated(&mut counted, layout, &state, (vm, index), candidates());
                } else {
                    let hosts = Some(owners(layout, &state, vm, settings));
                    counted.add(start(vm), Candidates { hosts, ..candidates() });
                }
            }
        }
        counted
    }

    /// The lowest priority of each tier. A rule across priorities lets a resource be assigned ahead
    /// of its turn, so all form one tier then.
    pub(super) fn tier_priorities(&self) -> Vec<i64> {
        let differ =
            |pair: &[usize]| self.profile(pair[0]).priority != self.profile(pair[1]).priority;
        if self.sets.iter().any(|set| set.members.windows(2).any(differ)) {
            return vec![i64::MIN];
        }
        let mut priorities: Vec<i64> =
            self.profiles.iter().map(|profile| profile.priority.into()).collect();
        headroom_model::base::sorting::sort_by(&mut priorities, Ord::cmp);
        priorities.dedup();
        priorities.reverse();
        priorities
    }

    fn tiers(&self, priorities: &[i64]) -> Vec<Tier> {
        let (mut tiers, mut counts) = (Vec::new(), vec![0; self.node_count()]);
        for tier in 0..priorities.len() {
            let min_counts = counts.clone();
            for (profile, resources) in self.profiles.iter().zip(self.by_profile.iter()) {
                if let Some(home) = profile.home.filter(|_| tier_of(priorities, profile) == tier) {
                    counts[home] += resources.len() as i64;
                }
            }
            tiers.push(Tier { min_counts, max_counts: counts.clone() });
        }
        tiers
    }

    /// Adds a VM that has a colocation, given with its profile. The first VM of a unit stands for all.
    fn add_colocated(
        &self,
        counted: &mut CountedRecovery,
        layout: &Layout,
        state: &FreeCapacity,
        (vm, profile): (VmIndex, usize),
        mut candidates: Candidates,
    ) {
        let cluster = layout.cluster;
        let Some(unit) =
            cluster.vms[vm].unit.filter(|unit| layout.members(*unit).next() == Some(vm))
        else {
            return;
        };
        let claim = &cluster.kind_of(unit).running;
        let hosts: Vec<HostIndex> =
            state.open_hosts().filter(|host| state.is_legal(claim, *host)).collect();
        let own_memory = unit_memory(layout, vm);
        let mut start =
            Start { vm, followers: layout.members(unit).skip(1).collect(), memory: own_memory };
        let simple_set = self.shortcuts.memberships[profile].map(|(set, _)| &self.sets[set]);
        let partners: Vec<VmIndex> = match simple_set {
            Some(set) => {
                set.members.iter().filter_map(|member| self.resources[*member].vm).collect()
            }
            None => self.vms_in_rules(layout, &claim.exclusions),
        };
        let largest =
            partners.iter().map(|partner| unit_memory(layout, *partner)).fold(own_memory, i64::max);
        let may_displace = simple_set.is_none() || partners.len() > 2;
        for &partner in partners.iter().filter(|partner| **partner != vm) {
            match layout.host_of(partner).filter(|home| state.is_open(*home)) {
                // A larger member can take this one's node, and send it elsewhere.
                Some(home) if may_displace => {
                    start.memory = largest;
                    let growth = largest - unit_memory(layout, partner);
                    counted.free[home] -= growth;
                    counted.is_doubtful |= growth > 0 && counted.free[home] < 0;
                }
                Some(_) => {}
                None => {
                    candidates.max_closed += 1;
                    candidates.rule = simple_set.and(claim.exclusions.first().copied());
                }
            }
        }
        if simple_set.is_none() {
            candidates.max_closed = cluster.hosts.len();
        }
        counted.add(start, Candidates { hosts: Some(hosts), ..candidates });
    }

    /// The VMs that belong to any of these anti-affinity groups.
    fn vms_in_rules(&self, layout: &Layout, rules: &[u32]) -> Vec<VmIndex> {
        let colocated =
            self.profiles.iter().filter_map(|profile| self.resources[profile.sole_resource?].vm);
        let is_member = |vm: &VmIndex| {
            layout.cluster.vms[*vm].claim.exclusions.iter().any(|rule| rules.contains(rule))
        };
        colocated.filter(is_member).collect()
    }
}

fn tier_of(priorities: &[i64], profile: &Profile) -> usize {
    priorities.partition_point(|lowest| *lowest > i64::from(profile.priority))
}

fn memory(layout: &Layout, vm: VmIndex) -> i64 {
    layout.restart_memory()[vm.position()]
}

/// The memory of a VM and of those that must share its host.
fn unit_memory(layout: &Layout, vm: VmIndex) -> i64 {
    let members = layout.cluster.vms[vm].unit.into_iter().flat_map(|unit| layout.members(unit));
    members.map(|member| memory(layout, member)).sum()
}

/// The surviving nodes with the highest location score for a VM without colocations.
fn owners(
    layout: &Layout,
    state: &FreeCapacity,
    vm: VmIndex,
    settings: Settings,
) -> Vec<HostIndex> {
    let is_legal = |host: &HostIndex| state.is_legal(&layout.cluster.vms[vm].claim, *host);
    let mut preferred: Vec<HostIndex> =
        layout.preferred(vm).iter().copied().filter(is_legal).collect();
    if settings.ranks_preferences {
        preferred.truncate(1);
    }
    if preferred.is_empty() { state.open_hosts().filter(is_legal).collect() } else { preferred }
}
