//! What does a VM claim of its host, and which hosts may run it? Equal answers are one kind.

use super::build::{Builder, is_shed};
use super::host_set::Refuge;
use super::sizing::{restart_demand, vm_demand};
use super::{Claim, ExclusionGroup, HostIndex, HostSet, Kind, KindIndex};
use crate::base::sorting::sort_by;
use crate::model::{FailureUnit, VmGroup};

impl Builder<'_> {
    pub(super) fn kind_of(&mut self, vm: &VmGroup) -> Kind {
        let running = Claim {
            demand: vm_demand(self.plan, self.policy, vm),
            allowed: self.allowed_set(vm),
            exclusions: vm
                .anti_affinity
                .iter()
                .map(|name| self.exclusion(name, vm.anti_affinity_by))
                .collect(),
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

    pub(super) fn exclusion(&mut self, name: &str, by: FailureUnit) -> u32 {
        let name = name.to_owned();
        self.exclusions.insert_full(ExclusionGroup { name, by }).0 as u32
    }

    pub(super) fn allowed_set(&mut self, vm: &VmGroup) -> Option<usize> {
        let (all, owners) = (self.cluster.hosts.len(), &vm.possible_owners);
        let places = vm.affinity.as_ref().and_then(|name| self.anchors.get(name));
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
        let Some(places) = places.cloned() else {
            return Some(self.intern(HostSet::of(all, hosts)));
        };
        // From the last place that is left to the one where they run.
        let mut then = None;
        for place in places.into_iter().rev() {
            let is_there = |host: &HostIndex| self.cluster.place_by(vm.affinity_by, *host) == place;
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
        // Of two sets at most one is that of a shared place.
        let with_other = refuge(one).map(|refuge| (refuge, other));
        let refuge = with_other.or_else(|| refuge(other).map(|refuge| (refuge, one)));
        common.refuge = refuge.map(|(refuge, other)| {
            let then = self.common(refuge.then, other);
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
