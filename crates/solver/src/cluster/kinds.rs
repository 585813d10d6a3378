//! Groups units with the same demand and the same allowed hosts into kinds.

use super::build::{Builder, is_shed};
use super::host_set::Refuge;
use super::sizing::{restart_demand, vm_demand};
use super::{Claim, HostIndex, HostSet, Kind, KindIndex};
use crate::base::sorting::sort_by;
use crate::model::{RuleKind, VmGroup};

impl Builder<'_> {
    /// The kind of a VM, under the rules of its position in the plan. The probe VM has none.
    pub(super) fn kind_of(&mut self, vm: &VmGroup, group: Option<usize>) -> Kind {
        let running = Claim {
            demand: vm_demand(self.plan, self.policy, vm),
            allowed: self.allowed_set(vm, group.and_then(|group| self.place_affinity[group])),
            exclusions: group.map_or_else(Vec::new, |group| self.exclusions_of(group)),
        };
        let restarting = Claim {
            demand: restart_demand(self.plan, self.policy, vm),
            ..running.clone()
        };
        let sheddable = is_shed(self.policy, vm);
        let restarts = vm.restarts() && !sheddable;
        let claim_if =
            |yes: bool, claim: &Claim| if yes { claim.clone() } else { Claim::default() };
        Kind {
            restart: claim_if(restarts, &restarting),
            kept: claim_if(!sheddable, &running),
            least: claim_if(restarts, &running),
            most: if restarts {
                restarting
            } else {
                running.clone()
            },
            running,
            restarts,
        }
    }

    /// The kind of a VM that is on this host now, with what binds it to hosts.
    pub(super) fn restricted(&mut self, kind: &Kind, vm: &VmGroup, now: Option<HostIndex>) -> Kind {
        match now {
            Some(host) if vm.host_bound => self.bound(kind, host),
            _ if !vm.copies_on.is_empty() => self.with_copies(kind, vm, now),
            _ => kind.clone(),
        }
    }

    /// The kind of a VM that cannot leave its host.
    fn bound(&mut self, kind: &Kind, host: HostIndex) -> Kind {
        let here = Some(self.intern(HostSet::of(self.cluster.hosts.len(), [host])));
        let mut kind = kind.clone();
        kind.running.allowed = here;
        kind.most.allowed = here;
        if kind.kept != Claim::default() {
            kind.kept.allowed = here;
        }
        kind
    }

    /// The kind of a VM that runs only where a copy of its disks is.
    fn with_copies(&mut self, kind: &Kind, vm: &VmGroup, now: Option<HostIndex>) -> Kind {
        let copies = vm.copies_on.iter().filter_map(|name| self.position(name));
        let hosts: Vec<HostIndex> = copies.chain(now).collect();
        let set = Some(self.intern(HostSet::of(self.cluster.hosts.len(), hosts)));
        let there = Claim {
            allowed: set,
            ..Claim::default()
        };
        let mut restrict = |claim: &Claim| {
            if *claim == Claim::default() {
                claim.clone()
            } else {
                self.both(claim, &there)
            }
        };
        Kind {
            running: restrict(&kind.running),
            restart: restrict(&kind.restart),
            kept: restrict(&kind.kept),
            least: restrict(&kind.least),
            most: restrict(&kind.most),
            restarts: kind.restarts,
        }
    }

    /// The anti-affinity groups of a VM group, ascending.
    fn exclusions_of(&mut self, group: usize) -> Vec<u32> {
        let rules = self.rules.indices_of(group).iter();
        let mut groups: Vec<u32> = rules
            .filter(|rule| self.rules.all[**rule].kind == RuleKind::AntiAffinity)
            .map(|rule| self.exclusions.insert_full(*rule).0 as u32)
            .collect();
        sort_by(&mut groups, Ord::cmp);
        groups
    }

    fn allowed_set(&mut self, vm: &VmGroup, place_rule: Option<usize>) -> Option<usize> {
        let (all, owners) = (self.cluster.hosts.len(), vm.usable_hosts());
        let places = place_rule.and_then(|rule| {
            let places = self.anchors.get(&rule)?;
            Some((self.rules.all[rule].by, places.clone()))
        });
        let starts_everywhere = vm.vcpus <= self.taken_everywhere;
        if owners.is_empty() && places.is_none() && starts_everywhere {
            return None;
        }
        let mut hosts: Vec<HostIndex> = if owners.is_empty() {
            self.cluster.host_indices().collect()
        } else {
            let owners = owners.iter().filter_map(|name| self.position(name));
            owners.collect()
        };
        hosts.retain(|host| vm.vcpus <= self.cluster.host(*host).most_vcpus);
        let Some((by, places)) = places else {
            return Some(self.intern(HostSet::of(all, hosts)));
        };
        // From the last place that is left to the one where they run.
        let mut then = None;
        for place in places.into_iter().rev() {
            let is_there = |host: &HostIndex| self.cluster.place_by(by, *host) == place;
            let there = self.cluster.host_indices().filter(is_there);
            let place = HostSet::of(all, there);
            let mut set = HostSet::of(all, hosts.iter().copied().filter(is_there));
            set.refuge = then.map(|then| Box::new(Refuge { place, then }));
            then = Some(self.intern(set));
        }
        then
    }

    /// The hosts of both sets, and of both refuges.
    fn common(&mut self, one: usize, other: usize) -> usize {
        let (all, sets) = (self.cluster.hosts.len(), &self.allowed);
        let hosts = sets[one].iter().filter(|host| sets[other].contains(*host));
        let mut common = HostSet::of(all, hosts);
        let refuge = |set: usize| sets[set].refuge.clone();
        // VMs that share a host have the same sequence of places, so two refuges advance together.
        let next = |set: usize| refuge(set).map_or(set, |refuge| refuge.then);
        let (one_next, other_next) = (next(one), next(other));
        let refuge = refuge(one).or_else(|| refuge(other));
        common.refuge = refuge.map(|refuge| {
            let then = self.common(one_next, other_next);
            Box::new(Refuge { then, ..*refuge })
        });
        self.intern(common)
    }

    pub(super) fn intern(&mut self, set: HostSet) -> usize {
        self.allowed.insert_full(set).0
    }

    pub(super) fn kind_index(&mut self, kind: &Kind) -> KindIndex {
        let known = self.kinds.get_index_of(kind);
        let index = known.unwrap_or_else(|| self.kinds.insert_full(kind.clone()).0);
        KindIndex(index as u32)
    }

    pub(super) fn both_kinds(&mut self, one: &Kind, other: &Kind) -> Kind {
        Kind {
            running: self.both(&one.running, &other.running),
            restart: self.both(&one.restart, &other.restart),
            kept: self.both(&one.kept, &other.kept),
            least: self.both(&one.least, &other.least),
            most: self.both(&one.most, &other.most),
            restarts: one.restarts || other.restarts,
        }
    }

    /// What two claims on the same host come to.
    fn both(&mut self, one: &Claim, other: &Claim) -> Claim {
        let mut demand = one.demand;
        demand += other.demand;
        let mut exclusions = one.exclusions.clone();
        exclusions.extend(&other.exclusions);
        sort_by(&mut exclusions, Ord::cmp);
        exclusions.dedup();
        let allowed = match (one.allowed, other.allowed) {
            (Some(one), Some(other)) if one != other => Some(self.common(one, other)),
            (one, other) => one.or(other),
        };
        Claim {
            demand,
            allowed,
            exclusions,
        }
    }
}
