//! Groups units with the same demand and the same allowed hosts into kinds.
//!
//! Kinds and allowed sets are interned. VMs that must share a host are merged by adding their
//! demands, intersecting their allowed hosts and uniting their anti-affinity groups.
//!
//! Invariant: two units have the same kind only if all their claims are equal, so they are
//! interchangeable in any packing.

use headroom_model::base::sorting::sort_by;
use headroom_model::model::{RuleKind, VmGroup};

use super::build::{Builder, is_sheddable};
use super::host_set::Fallback;
use super::sizing::{restart_demand, vm_demand};
use super::{Claim, HostIndex, HostSet, Kind, KindIndex};

impl Builder<'_> {
    /// The kind of a VM, with the rules of VM group `group`. For the probe VM, `group` is `None`.
    pub(super) fn kind_of(&mut self, vm: &VmGroup, group: Option<usize>) -> Kind {
        let running = Claim {
            demand: vm_demand(self.plan, self.policy, vm),
            allowed: self.allowed_set(vm, group.and_then(|group| self.location_affinity[group])),
            exclusions: group.map_or_else(Vec::new, |group| self.exclusions_of(group)),
        };
        let restarting =
            Claim { demand: restart_demand(self.plan, self.policy, vm), ..running.clone() };
        let sheddable = is_sheddable(self.policy, vm);
        let restarts = vm.restarts() && !sheddable;
        let claim_if = |condition: bool, claim: &Claim| {
            if condition { claim.clone() } else { Claim::default() }
        };
        Kind {
            restart: claim_if(restarts, &restarting),
            kept: claim_if(!sheddable, &running),
            least: claim_if(restarts, &running),
            most: if restarts { restarting } else { running.clone() },
            running,
            restarts,
        }
    }

    /// Restricts `kind` to the VM's current host if it is host-bound, to the hosts with its
    /// disks if they are replicated, and to its current site if it stays there.
    pub(super) fn restrict_to_hosts(
        &mut self,
        kind: &Kind,
        vm: &VmGroup,
        current_host: Option<HostIndex>,
    ) -> Kind {
        let mut kind = match current_host {
            Some(host) if vm.host_bound => return self.pin_to_host(kind, host),
            _ if !vm.copies_on.is_empty() => {
                let copies = vm.copies_on.iter().filter_map(|name| self.host_index(name));
                self.restrict_to(kind, copies.chain(current_host).collect())
            }
            _ => kind.clone(),
        };
        if let Some(current) = current_host.filter(|_| self.plan.keeps_in_current_site(vm)) {
            let site = |host: HostIndex| &self.plan.hosts[self.cluster.host(host).group].site;
            let hosts = self.cluster.host_indices().filter(|host| site(*host) == site(current));
            kind = self.restrict_to(&kind, hosts.collect());
        }
        kind
    }

    /// The kind of a VM that cannot leave its host.
    fn pin_to_host(&mut self, kind: &Kind, host: HostIndex) -> Kind {
        let only_host = Some(self.intern(HostSet::from_hosts(self.cluster.hosts.len(), [host])));
        let mut kind = kind.clone();
        kind.running.allowed = only_host;
        kind.most.allowed = only_host;
        if kind.kept != Claim::default() {
            kind.kept.allowed = only_host;
        }
        kind
    }

    /// The kind of a VM that can run only on these hosts.
    fn restrict_to(&mut self, kind: &Kind, hosts: Vec<HostIndex>) -> Kind {
        let set = Some(self.intern(HostSet::from_hosts(self.cluster.hosts.len(), hosts)));
        let constraint = Claim { allowed: set, ..Claim::default() };
        let mut restrict = |claim: &Claim| {
            if *claim == Claim::default() {
                claim.clone()
            } else {
                self.merge_claims(claim, &constraint)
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
            .map(|rule| self.exclusion_rules.insert_full(*rule).0 as u32)
            .collect();
        sort_by(&mut groups, Ord::cmp);
        groups
    }

    /// Interns the hosts that a VM may use, given its possible owners, its labels, its vCPU count and its
    /// fault domain or site affinity. Returns `None` if none of these restricts it.
    fn allowed_set(&mut self, vm: &VmGroup, location_rule: Option<usize>) -> Option<usize> {
        let (host_count, owners) = (self.cluster.hosts.len(), vm.usable_hosts());
        let locations = location_rule.and_then(|rule| {
            let locations = self.anchors.get(&rule)?;
            Some((self.rules.all[rule].by, locations.clone()))
        });
        let starts_everywhere = vm.vcpus <= self.max_vcpus_everywhere;
        let labels = Vec::from_iter(self.plan.needed_labels(vm));
        if owners.is_empty() && locations.is_none() && starts_everywhere && labels.is_empty() {
            return None;
        }
        let mut hosts: Vec<HostIndex> = if owners.is_empty() {
            self.cluster.host_indices().collect()
        } else {
            let owners = owners.iter().filter_map(|name| self.host_index(name));
            owners.collect()
        };
        hosts.retain(|host| {
            let host = self.cluster.host(*host);
            let group = &self.plan.hosts[host.group];
            vm.vcpus <= host.most_vcpus && labels.iter().all(|label| group.offers(*label))
        });
        let Some((scope, locations)) = locations else {
            return Some(self.intern(HostSet::from_hosts(host_count, hosts)));
        };
        // Build the fallback chain backward, from the last fallback to the group's own location.
        let mut next_set = None;
        for location in locations.into_iter().rev() {
            let is_in_location =
                |host: &HostIndex| self.cluster.location_of(scope, *host) == location;
            let location_hosts = self.cluster.host_indices().filter(is_in_location);
            let location = HostSet::from_hosts(host_count, location_hosts);
            let mut set =
                HostSet::from_hosts(host_count, hosts.iter().copied().filter(is_in_location));
            set.fallback =
                next_set.map(|next_set| Box::new(Fallback { location, allowed_set: next_set }));
            next_set = Some(self.intern(set));
        }
        next_set
    }

    /// Interns the intersection of two allowed sets. Their fallbacks are intersected recursively.
    fn intersect(&mut self, a: usize, b: usize) -> usize {
        let (host_count, sets) = (self.cluster.hosts.len(), &self.allowed_sets);
        let hosts = sets[a].iter().filter(|host| sets[b].contains(*host));
        let mut intersection = HostSet::from_hosts(host_count, hosts);
        let fallback_of = |set: usize| sets[set].fallback.clone();
        // VMs that share a host have the same sequence of locations, so both chains advance
        // together.
        let next = |set: usize| fallback_of(set).map_or(set, |fallback| fallback.allowed_set);
        let (a_next, b_next) = (next(a), next(b));
        let fallback = fallback_of(a).or_else(|| fallback_of(b));
        intersection.fallback = fallback.map(|fallback| {
            let allowed_set = self.intersect(a_next, b_next);
            Box::new(Fallback { allowed_set, ..*fallback })
        });
        self.intern(intersection)
    }

    pub(super) fn intern(&mut self, set: HostSet) -> usize {
        self.allowed_sets.insert_full(set).0
    }

    /// Interns `kind` and returns its index.
    pub(super) fn kind_index(&mut self, kind: &Kind) -> KindIndex {
        let existing = self.kinds.get_index_of(kind);
        let index = existing.unwrap_or_else(|| self.kinds.insert_full(kind.clone()).0);
        KindIndex(index as u32)
    }

    /// The kind of a unit that contains the VMs of both kinds.
    pub(super) fn merge_kinds(&mut self, a: &Kind, b: &Kind) -> Kind {
        Kind {
            running: self.merge_claims(&a.running, &b.running),
            restart: self.merge_claims(&a.restart, &b.restart),
            kept: self.merge_claims(&a.kept, &b.kept),
            least: self.merge_claims(&a.least, &b.least),
            most: self.merge_claims(&a.most, &b.most),
            restarts: a.restarts || b.restarts,
        }
    }

    /// Combines two claims on one host. Demands add up, and the constraints of both apply.
    fn merge_claims(&mut self, a: &Claim, b: &Claim) -> Claim {
        let mut demand = a.demand;
        demand += b.demand;
        let mut exclusions = a.exclusions.clone();
        exclusions.extend(&b.exclusions);
        sort_by(&mut exclusions, Ord::cmp);
        exclusions.dedup();
        let allowed = match (a.allowed, b.allowed) {
            (Some(a), Some(b)) if a != b => Some(self.intersect(a, b)),
            (a, b) => a.or(b),
        };
        Claim { demand, allowed, exclusions }
    }
}
