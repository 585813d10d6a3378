//! Builds a [`Cluster`] from a plan whose values are in range.

use std::collections::BTreeMap;

use super::exclusion::places;
use super::failure_units::failure_units;
use super::group_names::GroupNames;
use super::probe::probe_vm;
use super::soft_affinity::soft_affinity;
use super::staying::processors;
use super::voters::{Voters, voters};
use super::{
    Apart, Cluster, Dimension, ExclusionGroup, Host, HostIndex, HostSet, Kind, KindIndex,
    Placement, PlanRules, Size, Unit, UnitIndex, Vm, VmIndex,
};
use crate::base::Interner;
use crate::cluster::sizing::{UNLIMITED, counts, host_capacity, most_vcpus, restart_demand};
use crate::model::{
    FailureUnit, HostState, Plan, Power, Priority, ProbeVm, RuleKind, Shed, VmGroup, member_name,
};
use crate::settings::PolicyInForce;

/// Every host's name, numbered by its position. The first of two equal names wins;
/// validation has already refused such plans.
fn host_names(plan: &Plan) -> Interner<String> {
    let mut names = Interner::default();
    for group in &plan.hosts {
        for member in 0..group.count {
            names.insert_full(member_name(&group.name, group.count, member));
        }
    }
    names
}

impl Cluster {
    /// Expands a plan that validation has found to be in range.
    pub(crate) fn build(plan: &Plan, policy: &PolicyInForce, rules: &PlanRules) -> Cluster {
        let hosts = expand_hosts(plan, policy);
        let taken_everywhere = hosts.iter().map(|host| host.most_vcpus).min();
        let probe = probe_vm(plan, policy);
        let vms = plan.vm_count() as usize;
        let mut builder = Builder {
            host_affinity: rules.merged_affinity(FailureUnit::Host),
            place_affinity: rules.merged_place_affinity(),
            rules,
            plan,
            policy,
            names: host_names(plan),
            cluster: Cluster {
                hosts,
                vms: Vec::with_capacity(vms),
                units: Vec::with_capacity(vms),
                kinds: Vec::new(),
                allowed_sets: Vec::new(),
                exclusion_groups: Vec::new(),
                exclusion_is_hard: policy.anti_affinity_is_hard.value,
                hard_among_soft: 0,
                soft_affinity: Vec::new(),
                dimensions: Vec::new(),
                failures: policy.tolerate.value,
                failure_units: failure_units(plan, policy),
                voters: voters(plan, policy),
                storage: super::storage::storage(plan, policy),
                failure_unit: policy.failure_unit.value,
                failure_order: policy.failure_order.value,
                after_failure: policy.after_failure.value,
                probe: KindIndex(0),
                apart: Vec::new(),
                nothing: KindIndex(0),
                moved_as: Vec::new(),
                limits: super::limits::Limits::new(plan, policy, probe),
                hidden_domain: plan.hidden_domain().to_owned(),
                host_groups: GroupNames::new(
                    plan.hosts.iter().map(|one| (one.name.as_str(), one.count)),
                ),
                vm_groups: GroupNames::new(
                    plan.vms.iter().map(|one| (one.name.as_str(), one.count)),
                ),
            },
            kinds: Interner::default(),
            allowed: Interner::default(),
            exclusions: Interner::default(),
            anchors: BTreeMap::new(),
            taken_everywhere: taken_everywhere.unwrap_or(u32::MAX),
        };
        builder.anchors = builder.find_anchors();
        builder.number_hard_exclusions();
        builder.add_vms();
        builder.add_probe(probe);
        builder.add_nothing();
        builder.add_moved();
        let mut cluster = builder.cluster;
        cluster.kinds = builder.kinds.into_iter().collect();
        cluster.allowed_sets = builder.allowed.into_iter().collect();
        let groups = builder
            .exclusions
            .iter()
            .map(|rule| &builder.rules.all[*rule]);
        let groups = groups.map(|rule| ExclusionGroup {
            name: rule.name.to_owned(),
            by: rule.by,
        });
        cluster.exclusion_groups = groups.collect();
        cluster.soft_affinity = soft_affinity(rules, &cluster.vms);
        cluster.dimensions = limited_dimensions(&cluster);
        cluster
    }

    /// The cluster of a plan without errors, if these were what fails as one. Every host and every VM has
    /// the number that it has in the cluster of the plan.
    pub fn failing_by(plan: &Plan, unit: FailureUnit) -> Cluster {
        Cluster::build(plan, &failing_together(plan, unit), &PlanRules::of(plan))
    }

    /// Follows a plan in which only host states, the target and the hosts of VMs have changed.
    ///
    /// `placement` must give each unit its host in the plan, which is in service. Kinds and units stay as they are, so
    /// no VM may have moved whose allowed hosts depend on where it runs.
    #[doc(hidden)]
    pub fn relocate(&mut self, plan: &Plan, placement: &Placement) {
        let policy = &PolicyInForce::of(plan);
        self.hosts = expand_hosts(plan, policy);
        self.failures = policy.tolerate.value;
        self.failure_units = failure_units(plan, policy);
        self.voters = voters(plan, policy);
        self.storage = super::storage::storage(plan, policy);
        self.dimensions = limited_dimensions(self);
        for (unit, host) in self.units.iter_mut().zip(&placement.0) {
            (unit.home, unit.leaves, unit.off) = (*host, None, None);
        }
        for vm in &mut self.vms {
            [vm.home, vm.leaves, vm.off] = match vm.unit {
                Some(unit) => [placement.host_of(unit), None, None],
                None => by_state(plan, &self.hosts, vm.now()),
            };
        }
    }

    /// The voters of a valid plan's cluster, for the given failure unit.
    pub fn voters_failing_by(plan: &Plan, unit: FailureUnit) -> Voters {
        voters(plan, &failing_together(plan, unit))
    }
}

fn by_state(plan: &Plan, hosts: &[Host], host: Option<HostIndex>) -> [Option<HostIndex>; 3] {
    match host.map(|host| plan.hosts[hosts[host.position()].group].state) {
        Some(HostState::InService) | None => [host, None, None],
        Some(HostState::Maintenance) => [None, host, None],
        Some(HostState::Offline) => [None, None, host],
    }
}

fn failing_together(plan: &Plan, unit: FailureUnit) -> PolicyInForce {
    let mut policy = PolicyInForce::of(plan);
    policy.failure_unit.value = unit;
    policy
}

fn expand_hosts(plan: &Plan, policy: &PolicyInForce) -> Vec<Host> {
    let mut hosts = Vec::new();
    let fault_domains = places(plan, FailureUnit::FaultDomain);
    let sites = places(plan, FailureUnit::Site);
    let mut places = fault_domains.into_iter().zip(sites);
    let groups = plan.hosts.iter().zip(processors(plan));
    for (position, (group, processor)) in groups.enumerate() {
        let in_service = group.state == HostState::InService;
        let capacity = if in_service {
            host_capacity(plan, policy, group)
        } else {
            Size::ZERO
        };
        let kept_free_at_start = plan.platform_facts().least_free.value.kib() as i64;
        let members = (0..group.count).zip(&mut places);
        hosts.extend(members.map(|(member, (fault_domain, site))| Host {
            group: position,
            member,
            capacity,
            kept_free_at_start,
            most_vcpus: most_vcpus(plan, group),
            in_service,
            fault_domain,
            site,
            processor,
        }));
    }
    hosts
}

/// Those dimensions in which some host has a limit and some VM a need.
fn limited_dimensions(cluster: &Cluster) -> Vec<Dimension> {
    Dimension::ALL
        .into_iter()
        .filter(|dimension| {
            let limited = |host: &Host| host.in_service && host.capacity[*dimension] < UNLIMITED;
            cluster.hosts.iter().any(limited)
                && cluster
                    .kinds
                    .iter()
                    .any(|kind| kind.running.demand[*dimension] > 0)
        })
        .collect()
}

pub(super) struct Builder<'a> {
    pub(super) plan: &'a Plan,
    pub(super) policy: &'a PolicyInForce,
    names: Interner<String>,
    pub(super) cluster: Cluster,
    pub(super) kinds: Interner<Kind>,
    pub(super) allowed: Interner<HostSet>,
    pub(super) rules: &'a PlanRules<'a>,
    /// For each VM group, the merged hard rule that keeps it on one host with others.
    host_affinity: Vec<Option<usize>>,
    /// For each VM group, the merged hard rule that keeps it in one fault domain or site with others.
    pub(super) place_affinity: Vec<Option<usize>>,
    /// The rule of each anti-affinity group.
    pub(super) exclusions: Interner<usize>,
    /// The places of each affinity group that shares more than a host, as their first hosts: that in which it
    /// stays, then those to which it goes when no host of the ones before is left.
    pub(super) anchors: BTreeMap<usize, Vec<HostIndex>>,
    /// How many vCPUs a VM may have that starts on every host.
    pub(super) taken_everywhere: u32,
}

/// The affinity groups by their merged rule, each with the host that all its members run on, in service or not;
/// `None`: they run on different ones.
struct AffinityGroups {
    rules: Interner<usize>,
    hosts: Vec<Option<Option<HostIndex>>>,
}

impl AffinityGroups {
    /// The number and the common host of a group that can be placed as a whole.
    fn whole(&self, rule: usize) -> Option<(usize, Option<HostIndex>)> {
        let number = self.rules.get_index_of(&rule)?;
        self.hosts[number].map(|host| (number, host))
    }
}

impl Builder<'_> {
    /// Records which anti-affinity groups are hard. If some are soft, the hard ones get the first numbers.
    fn number_hard_exclusions(&mut self) {
        let all = &self.rules.all;
        let used = (0..all.len()).filter(|rule| {
            all[*rule].kind == RuleKind::AntiAffinity && !all[*rule].groups.is_empty()
        });
        let (hard, soft): (Vec<usize>, Vec<usize>) = used.partition(|rule| all[*rule].is_hard);
        if !soft.is_empty() {
            self.cluster.exclusion_is_hard = false;
            self.cluster.hard_among_soft = hard.len() as u32;
            self.exclusions.extend(hard);
        } else if !hard.is_empty() {
            self.cluster.exclusion_is_hard = true;
        }
    }

    fn add_vms(&mut self) {
        let together = self.affinity_groups();
        // The unit that an affinity group has become, by the group's number.
        let mut joined: Vec<Option<UnitIndex>> = vec![None; together.rules.len()];
        // Where an affinity group stands among those that run apart.
        let mut apart: Vec<Option<usize>> = vec![None; together.rules.len()];
        for (group, vm) in self.plan.vms.iter().enumerate() {
            let counted = counts(self.policy, vm);
            let unbound = self.kind_of(vm, Some(group));
            let unbound_index = (counted && !vm.host_bound).then(|| self.kind_index(&unbound));
            let is_free = !vm.host_bound && vm.copies_on.is_empty();
            let to_restart = restart_demand(self.plan, self.policy, vm);
            for member in 0..vm.count {
                let now = self.named_host(vm, member);
                let [home, leaves, off] = self.by_state(now);
                let restricted = (counted && !is_free).then(|| self.restricted(&unbound, vm, now));
                let kind = restricted.as_ref().unwrap_or(&unbound);
                let kind_index = match &restricted {
                    _ if !counted || self.stays_down(kind, home) => None,
                    Some(kind) => Some(self.kind_index(kind)),
                    None => unbound_index,
                };
                let index = VmIndex(self.cluster.vms.len() as u32);
                let rule = self.host_affinity[group];
                let affinity = rule.and_then(|rule| together.whole(rule));
                let is_apart = kind_index.is_some() && affinity.is_none();
                let unit = match (kind_index, affinity) {
                    (None, _) => None,
                    (Some(kind_index), None) => {
                        Some(self.new_unit(kind_index, index, now, self.preferred(vm)))
                    }
                    (Some(kind_index), Some((number, host))) => Some(match joined[number] {
                        Some(unit) => self.join(unit, kind, index, off),
                        None => {
                            let preferred = self.preferred(vm);
                            let unit = self.new_unit(kind_index, index, host.or(off), preferred);
                            joined[number] = Some(unit);
                            unit
                        }
                    }),
                };
                let split_rule = rule.filter(|_| is_apart);
                let number = split_rule.and_then(|rule| together.rules.get_index_of(&rule));
                if let (Some(number), Some(unit)) = (number, unit) {
                    self.note_apart(&mut apart[number], unit);
                }
                self.cluster.vms.push(Vm {
                    group,
                    member,
                    claim: kind.running.clone(),
                    to_restart,
                    home,
                    leaves,
                    off,
                    restarts: kind.restarts,
                    sheddable: is_shed(self.policy, vm),
                    restarts_if_room: vm.restarts() && !kind.restarts,
                    is_stopped: vm.power == Power::Stopped,
                    moves_running: vm.power == Power::Running && !vm.restarts_to_move,
                    has_copies: !vm.copies_on.is_empty(),
                    priority: vm.priority,
                    unit,
                });
            }
        }
    }

    /// The kind of VM that headroom is counted in.
    fn add_probe(&mut self, probe: ProbeVm) {
        let vm = VmGroup::new("", probe.memory, probe.vcpus);
        let kind = self.kind_of(&vm, None);
        self.cluster.probe = self.kind_index(&kind);
    }

    /// The kind of units that another one stands for.
    fn add_nothing(&mut self) {
        if !self.cluster.apart.is_empty() {
            self.cluster.nothing = self.kind_index(&Kind::default());
        }
    }

    /// The kinds of units that are moved as they run, where these need more to restart.
    fn add_moved(&mut self) {
        for index in 0..self.kinds.len() {
            let kind = &self.kinds[index];
            let least = (kind.least != kind.restart).then(|| kind.least.clone());
            let moved_as = least.map(|least| {
                self.kind_index(&Kind {
                    running: least.clone(),
                    restart: least.clone(),
                    kept: least.clone(),
                    most: least.clone(),
                    least,
                    restarts: true,
                })
            });
            let itself = KindIndex(index as u32);
            self.cluster.moved_as.push(moved_as.unwrap_or(itself));
        }
        for added in self.cluster.moved_as.len()..self.kinds.len() {
            self.cluster.moved_as.push(KindIndex(added as u32));
        }
    }

    /// Notes a unit of an affinity group whose members run apart.
    fn note_apart(&mut self, position: &mut Option<usize>, unit: UnitIndex) {
        let kind = self.cluster.unit(unit).kind;
        match *position {
            None => {
                *position = Some(self.cluster.apart.len());
                let units = vec![unit];
                self.cluster.apart.push(Apart { kind, units });
            }
            Some(at) => {
                let before = self.kinds[self.cluster.apart[at].kind.position()].clone();
                let more = self.kinds[kind.position()].clone();
                let whole = self.both_kinds(&before, &more);
                let group = &mut self.cluster.apart[at];
                group.kind = KindIndex(self.kinds.insert_full(whole).0 as u32);
                group.units.push(unit);
            }
        }
    }

    /// The affinity groups that can be placed as a whole, with their common host: those whose
    /// members do not run on different hosts now. Who is still on a host in maintenance runs there, but
    /// where all have to leave such hosts they go together.
    fn affinity_groups(&mut self) -> AffinityGroups {
        let mut groups = AffinityGroups {
            rules: Interner::default(),
            hosts: Vec::new(),
        };
        for (group, vm) in self.plan.vms.iter().enumerate() {
            let Some(rule) = self.host_affinity[group] else {
                continue;
            };
            if !counts(self.policy, vm) {
                continue;
            }
            let unbound = self.kind_of(vm, Some(group));
            for member in 0..vm.count {
                let now = self.named_host(vm, member);
                let [home, leaves, _] = self.by_state(now);
                let kind = self.restricted(&unbound, vm, now);
                if self.stays_down(&kind, home) {
                    continue;
                }
                let host = home.or(leaves);
                let (number, is_new) = groups.rules.insert_full(rule);
                if is_new {
                    groups.hosts.push(Some(host));
                }
                let common = &mut groups.hosts[number];
                let stays = |host: HostIndex| self.cluster.host(host).in_service;
                // Who has no known host has to be where the others are.
                *common = match (*common, host) {
                    (Some(None), host) => Some(host),
                    (Some(Some(one)), Some(host)) if one != host && (stays(one) || stays(host)) => {
                        None
                    }
                    (common, _) => common,
                };
            }
        }
        groups
    }

    pub(super) fn position(&self, name: &str) -> Option<HostIndex> {
        let position = self.names.get_index_of(name)?;
        Some(HostIndex(position as u32))
    }

    /// The host that the plan says a member to be on, if it has such a host.
    pub(super) fn named_host(&self, vm: &VmGroup, member: u32) -> Option<HostIndex> {
        self.position(vm.current_host(member)?)
    }

    /// A host as one in service, as one in maintenance, and as one that is off.
    pub(super) fn by_state(&self, host: Option<HostIndex>) -> [Option<HostIndex>; 3] {
        by_state(self.plan, &self.cluster.hosts, host)
    }

    /// Whether a VM without a home can run nowhere now: every host that its rules leave it is out of
    /// service.
    fn stays_down(&self, kind: &Kind, home: Option<HostIndex>) -> bool {
        let is_out = |host: HostIndex| !self.cluster.host(host).in_service;
        home.is_none()
            && kind.running.allowed.is_some_and(|set| {
                let hosts = &self.allowed[set];
                !hosts.is_empty() && hosts.iter().all(is_out)
            })
    }

    fn preferred(&self, vm: &VmGroup) -> Vec<HostIndex> {
        vm.preferred_owners
            .iter()
            .filter_map(|name| self.position(name))
            .collect()
    }

    fn new_unit(
        &mut self,
        kind: KindIndex,
        vm: VmIndex,
        now: Option<HostIndex>,
        preferred: Vec<HostIndex>,
    ) -> UnitIndex {
        let index = UnitIndex(self.cluster.units.len() as u32);
        let [home, leaves, off] = self.by_state(now);
        self.cluster.units.push(Unit {
            kind,
            vms: vec![vm],
            home,
            leaves,
            off,
            preferred,
        });
        index
    }

    /// Adds a VM to the unit of its affinity group: the unit's kind grows by the VM's.
    fn join(
        &mut self,
        unit: UnitIndex,
        vm_kind: &Kind,
        vm: VmIndex,
        off: Option<HostIndex>,
    ) -> UnitIndex {
        let kind = self.cluster.unit(unit).kind;
        let before = self.kinds[kind.position()].clone();
        let kind = self.both_kinds(&before, vm_kind);
        let kind = self.kind_index(&kind);
        let unit_entry = &mut self.cluster.units[unit];
        unit_entry.kind = kind;
        unit_entry.vms.push(vm);
        if unit_entry.now().is_none() {
            unit_entry.off = off;
        }
        unit
    }
}

/// Whether the policy lets a VM stay down after a failure. One that is not started automatically is
/// none of these: it stays down with its own host, and goes on running when another one fails. So is
/// one that is not highly available, which no cluster shuts down.
pub(super) fn is_shed(policy: &PolicyInForce, vm: &VmGroup) -> bool {
    match policy.shed.value {
        _ if !vm.highly_available => false,
        Shed::Nothing => false,
        Shed::Low => vm.priority == Priority::Low,
        Shed::LowAndMedium => matches!(vm.priority, Priority::Medium | Priority::Low),
    }
}
