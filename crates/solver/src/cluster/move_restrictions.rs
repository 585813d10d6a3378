//! Restricts the hosts to which units can migrate, by CPU compatibility or by location.
//!
//! A running or saved VM needs a compatible CPU on the target. A restart does not. Within one vendor,
//! a VM without compatibility mode moves to a newer generation, but not to an older one. A plan does not
//! say which is newer, so such a move needs a check. If the plan does not specify the mode, only drains avoid
//! other generations. A host with older software is avoided in the same way.
//!
//! Invariant: only the running claim of a unit is restricted, so failure analysis is unaffected.

use std::borrow::Cow;
use std::collections::BTreeMap;

use headroom_model::base::Interner;
use headroom_model::base::sorting::sort_by_key;
use headroom_model::model::Plan;
use headroom_model::settings::processors::{class, vendor};

use super::{
    Cluster, Dimension, Host, HostIndex, HostSet, KindIndex, Placement, UnitIndex, VmIndex,
    find_or_push,
};

/// The numbers of each host group's CPU compatibility class and vendor. `None` matches every other.
pub(super) fn cpu_classes(plan: &Plan) -> Vec<[Option<u32>; 2]> {
    let mut names: Interner<String> = Interner::default();
    let groups = plan.hosts.iter().map(|host| {
        let vendor = host.processor.as_deref().and_then(vendor).map(str::to_owned);
        [class(plan, host), vendor].map(|name| Some(names.insert_full(name?).0 as u32))
    });
    groups.collect()
}

/// Whether a running VM can continue on another host's CPU, from the best case to the worst.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum CpuFit {
    /// It can.
    Compatible,
    /// It can if the VM uses compatibility mode, which the plan does not specify.
    NeedsMode,
    /// Only the generation differs, so it can if the target is the newer one.
    NeedsCheck,
    /// The vendors differ.
    Incompatible,
}

/// Maps a host to the first host of its fault domain or site.
pub(crate) type LocationOf = fn(&Host) -> HostIndex;

impl Cluster {
    /// The scopes (fault domain, site) in which at least two hosts share a location. In any other
    /// scope, restricting a unit to its location would pin it to its host.
    pub(crate) fn shared_scopes(&self) -> impl Iterator<Item = LocationOf> + '_ {
        const ALL: [LocationOf; 2] = [|host| host.fault_domain, |host| host.site];
        ALL.into_iter().filter(|location_of| {
            let mut hosts = self.host_indices();
            hosts.any(|host| location_of(self.host(host)) != host)
        })
    }

    /// Whether a unit can move between two hosts without a restart: none of its VMs runs, or the
    /// CPUs have the same vendor.
    pub fn keeps_running(&self, unit: UnitIndex, from: HostIndex, to: HostIndex) -> bool {
        self.unit_cpu_fit(unit, from, to) != CpuFit::Incompatible
    }

    /// Whether a VM can keep its state when it moves between two hosts.
    pub fn cpu_fit(&self, vm: VmIndex, from: HostIndex, to: HostIndex) -> CpuFit {
        let vm = &self.vms[vm];
        let vendors = self.host(from).cpu_vendor.zip(self.host(to).cpu_vendor);
        let generations = self.open_generation(from).zip(self.open_generation(to));
        if !vm.moves_running {
            CpuFit::Compatible
        } else if self.have_compatible_cpus(from, to) {
            let is_hidden = vm.has_cpu_compatibility || generations.is_none_or(|(a, b)| a == b);
            if is_hidden { CpuFit::Compatible } else { CpuFit::NeedsMode }
        } else if vendors.is_some_and(|(from, to)| from != to) {
            CpuFit::Incompatible
        } else if vm.has_cpu_compatibility {
            CpuFit::Compatible
        } else {
            CpuFit::NeedsCheck
        }
    }

    fn unit_cpu_fit(&self, unit: UnitIndex, from: HostIndex, to: HostIndex) -> CpuFit {
        let fits = self.unit(unit).vms.iter().map(|vm| self.cpu_fit(*vm, from, to));
        let fit = fits.max().unwrap_or(CpuFit::Compatible);
        let needs_update = self.has_older_software(to, from) && self.needs_compatible_cpu(unit);
        if needs_update { fit.max(CpuFit::NeedsCheck) } else { fit }
    }

    /// Whether other hosts exist and all have CPUs that are incompatible with this one's.
    pub fn has_no_compatible_peer(&self, host: HostIndex) -> bool {
        let others = self.hosts_in_service().filter(|other| *other != host);
        let mut others = others.peekable();
        others.peek().is_some() && others.all(|other| !self.have_compatible_cpus(host, other))
    }

    fn have_compatible_cpus(&self, a: HostIndex, b: HostIndex) -> bool {
        let classes = self.host(a).processor.zip(self.host(b).processor);
        classes.is_none_or(|(a, b)| a == b)
    }

    fn needs_compatible_cpu(&self, unit: UnitIndex) -> bool {
        let mut vms = self.unit(unit).vms.iter();
        vms.any(|vm| self.vms[*vm].moves_running)
    }

    /// Returns the cluster with each live-migrating unit restricted to hosts whose CPU is
    /// compatible with its host in `placement`.
    pub fn restricted_to_compatible_cpus(&self, placement: &Placement) -> Cow<'_, Cluster> {
        if self.has_one_host_class() {
            return Cow::Borrowed(self);
        }
        Cow::Owned(self.restricted_by_cpu(placement, |_| CpuFit::NeedsMode))
    }

    /// The same for drains. A unit that the compatible hosts cannot take may use the other CPU
    /// generations, because a check is better than a shutdown. The `leaving` hosts take no unit.
    pub fn restricted_for_drains(
        &self,
        placement: &Placement,
        leaving: &[HostIndex],
    ) -> Cow<'_, Cluster> {
        if self.has_one_host_class() && !self.has_open_cpu_mode() {
            return Cow::Borrowed(self);
        }
        let memory = |unit: UnitIndex| self.kind_of(unit).running.demand[Dimension::Memory];
        let mut free: Vec<i64> =
            self.hosts.iter().map(|host| host.capacity[Dimension::Memory]).collect();
        let mut units_by_host = vec![Vec::new(); self.hosts.len()];
        for unit in self.unit_indices() {
            if let Some(host) = placement.host_of(unit) {
                free[host] -= memory(unit);
                units_by_host[host].push(unit);
            }
        }
        let (mut unfitting, mut remaining) = (Vec::new(), free.clone());
        let mut homes: Vec<HostIndex> = self.host_indices().collect();
        sort_by_key(&mut homes, |home| !leaving.contains(home));
        for home in homes {
            if !leaving.contains(&home) {
                remaining.clone_from(&free);
            }
            let units = &mut units_by_host[home];
            sort_by_key(units, |unit| -memory(*unit));
            for unit in units.iter().copied() {
                let fit = |host: HostIndex| self.unit_cpu_fit(unit, home, host);
                let is_certain =
                    |host| matches!(fit(host), CpuFit::Compatible | CpuFit::Incompatible);
                if self.hosts_in_service().all(is_certain) {
                    continue;
                }
                let takes = |host: &HostIndex| {
                    *host != home
                        && !leaving.contains(host)
                        && fit(*host) == CpuFit::Compatible
                        && self.is_allowed(&self.kind_of(unit).running, *host)
                        && remaining[*host] >= memory(unit)
                };
                match self.hosts_in_service().filter(takes).max_by_key(|host| remaining[*host]) {
                    Some(host) => remaining[host] -= memory(unit),
                    None => unfitting.push(unit),
                }
            }
        }
        Cow::Owned(self.restricted_by_cpu(placement, |unit| {
            if unfitting.contains(&unit) { CpuFit::NeedsCheck } else { CpuFit::Compatible }
        }))
    }

    fn has_one_host_class(&self) -> bool {
        let mut classes = self.hosts.iter().filter_map(|host| host.processor);
        let first = classes.next();
        classes.all(|other| Some(other) == first) && self.has_one_software_version()
    }

    /// Restricts each unit to the hosts whose CPUs fit at least as well as `worst_fit` allows.
    fn restricted_by_cpu(
        &self,
        placement: &Placement,
        worst_fit: impl Fn(UnitIndex) -> CpuFit,
    ) -> Cluster {
        let mut cluster = self.clone();
        let mut cache = BTreeMap::new();
        for unit in self.unit_indices().filter(|unit| self.needs_compatible_cpu(*unit)) {
            let Some(home) = placement.host_of(unit) else {
                continue;
            };
            let processor = (self.host(home).processor, self.open_generation(home));
            if processor == (None, None) && self.has_one_software_version() {
                continue;
            }
            let mut running = self.unit(unit).vms.iter().map(|vm| &self.vms[*vm]);
            let crosses_generations =
                running.all(|vm| vm.has_cpu_compatibility || !vm.moves_running);
            let worst = worst_fit(unit);
            let kind = self.unit(unit).kind;
            let restrict =
                || cluster.restrict_kind(kind, |host| self.unit_cpu_fit(unit, home, host) <= worst);
            let key = (kind, processor, self.software_age(home), crosses_generations, worst);
            let restricted = *cache.entry(key).or_insert_with(restrict);
            cluster.units[unit].kind = restricted;
        }
        cluster
    }

    /// Returns a copy in which `units` are restricted to their current fault domain and site.
    pub(crate) fn restricted_to_current_locations(&self, units: &[UnitIndex]) -> Cluster {
        let scopes: Vec<LocationOf> = self.shared_scopes().collect();
        let mut cluster = self.clone();
        for unit in units {
            let Some(home) = self.unit(*unit).home else {
                continue;
            };
            let kind = self.unit(*unit).kind;
            let is_same_location = |host: HostIndex| {
                let mut scopes = scopes.iter();
                scopes
                    .all(|location_of| location_of(self.host(host)) == location_of(self.host(home)))
            };
            cluster.units[*unit].kind = cluster.restrict_kind(kind, is_same_location);
        }
        cluster
    }

    /// Returns a copy in which the VMs of each currently satisfied soft affinity rule are
    /// restricted to the location that they share.
    pub fn restricted_by_soft_affinity(&self) -> Cluster {
        let current = Placement::given(self);
        let mut cluster = self.clone();
        for rule in self.soft_affinity.iter().filter(|rule| rule.is_satisfied(self, &current)) {
            for unit in rule.vms.iter().filter_map(|vm| self.vms[*vm].unit) {
                let Some(home) = self.unit(unit).home else {
                    continue;
                };
                let is_same_location =
                    |host| self.location_of(rule.by, host) == self.location_of(rule.by, home);
                let kind = cluster.unit(unit).kind;
                cluster.units[unit].kind = cluster.restrict_kind(kind, is_same_location);
            }
        }
        cluster
    }

    /// Keeps new and running VMs off dedicated failover hosts. Those that already run on one may stay.
    ///
    /// Source: the vSphere API reference, `ClusterFailoverHostAdmissionControlPolicy`.
    pub(super) fn reserve_failover_hosts(&mut self, plan: &Plan) {
        let mut reserved: Vec<HostIndex> = self.host_indices().collect();
        reserved.retain(|host| plan.hosts[self.host(*host).group].failover_only);
        if reserved.is_empty() {
            return;
        }
        let mut cache = BTreeMap::new();
        for index in self.unit_indices() {
            let unit = self.unit(index);
            if unit.off.is_none() {
                let (kind, home) = (unit.kind, unit.home.filter(|home| reserved.contains(home)));
                self.units[index].kind = *cache
                    .entry((kind, home))
                    .or_insert_with(|| self.exclude_hosts(kind, &reserved, home));
            }
        }
        for index in 0..self.apart.len() {
            self.apart[index].kind = self.exclude_hosts(self.apart[index].kind, &reserved, None);
        }
        self.probe = self.exclude_hosts(self.probe, &reserved, None);
    }

    /// Returns a kind like `original` that is placed on none of these hosts except `home`, but may restart on them.
    fn exclude_hosts(
        &mut self,
        original: KindIndex,
        excluded: &[HostIndex],
        home: Option<HostIndex>,
    ) -> KindIndex {
        let mut kind = self.kind(original).clone();
        let allowed = kind.running.allowed.map(|set| &self.allowed_sets[set]);
        let hosts = self.host_indices().filter(|host| {
            allowed.is_none_or(|set| set.contains(*host))
                && (Some(*host) == home || !excluded.contains(host))
        });
        let set = HostSet::from_hosts(self.hosts.len(), hosts);
        kind.running.allowed = Some(find_or_push(&mut self.allowed_sets, set));
        kind.most.allowed = kind.running.allowed;
        self.add_restricted_kind(original, kind)
    }

    /// Returns a kind like `original` that runs only on eligible hosts. Returns `original` itself
    /// if none of them is allowed for it.
    fn restrict_kind(
        &mut self,
        original: KindIndex,
        is_eligible: impl Fn(HostIndex) -> bool,
    ) -> KindIndex {
        let mut kind = self.kind(original).clone();
        let may_run =
            |host: &HostIndex| is_eligible(*host) && self.is_allowed(&kind.running, *host);
        let set = HostSet::from_hosts(self.hosts.len(), self.hosts_in_service().filter(may_run));
        if set.is_empty() {
            return original;
        }
        kind.running.allowed = Some(find_or_push(&mut self.allowed_sets, set));
        self.add_restricted_kind(original, kind)
    }
}
