//! Resolves the names in an imported configuration, and applies the plan's edits to it.

use std::collections::{BTreeMap, BTreeSet};

use super::constraint::Colocation;
use crate::cluster::{Cluster, HostIndex};
use crate::model::pacemaker::{
    self as stored, CPU_ATTRIBUTE, Configuration, INFINITY, MEMORY_ATTRIBUTES, ResourceKind,
};
use crate::model::{FailureUnit, PlacementRule, Plan, Priority, RuleKind, VmGroup};

/// An imported configuration by index. It does not depend on a placement.
#[derive(Debug, Clone, PartialEq)]
pub(in crate::scheduler) struct Imported {
    pub(super) entries: Vec<Entry>,
    /// The entry of each VM, by its group and its position in that group.
    pub(super) vms: BTreeMap<(usize, u32), usize>,
    /// The capacity of each host by attribute.
    pub(super) capacity: Vec<Vec<i64>>,
    /// For each host, the only hosts that can fence it. Empty: any other host.
    pub(super) fenced_by: Vec<Vec<HostIndex>>,
    /// The hosts that were added to the plan.
    pub(super) new_hosts: Vec<HostIndex>,
    pub(super) colocations: Vec<Colocation>,
    pub(super) orders: Vec<Order>,
    /// The VM groups with a rule that no imported constraint stands for.
    pub(super) with_own_rules: BTreeSet<usize>,
    /// Whether a host or VM seems to have been renamed, which detaches it from its constraints.
    pub(super) is_approximate: bool,
    pub(super) stickiness: i32,
    attributes: Vec<String>,
    /// Whether some VM uses each attribute.
    is_used: Vec<bool>,
    levels: BTreeMap<i32, Priority>,
}

/// One imported resource.
#[derive(Debug, Clone, PartialEq)]
pub(super) struct Entry {
    pub(super) stored: stored::Resource,
    pub(super) priority: i32,
    pub(super) group: Option<usize>,
    pub(super) members: Vec<usize>,
    pub(super) demand: Vec<i64>,
    pub(super) can_migrate: bool,
    pub(super) hosts: Vec<HostIndex>,
    pub(super) promoted_hosts: Vec<HostIndex>,
    pub(super) indirect_bans: Vec<HostIndex>,
    pub(super) scores: Vec<(HostIndex, i32)>,
    pub(super) promotion_scores: Vec<(HostIndex, i32)>,
}

/// An order constraint between two entries.
#[derive(Debug, Clone, Copy, Default, PartialEq)]
pub(super) struct Order {
    pub(super) first: usize,
    pub(super) then: usize,
    pub(super) is_after_promotion: bool,
    pub(super) is_optional: bool,
    pub(super) is_asymmetrical: bool,
}

/// The position of each host by its name.
type Hosts = BTreeMap<String, HostIndex>;

fn find_hosts(hosts: &Hosts, names: &[String]) -> Vec<HostIndex> {
    names
        .iter()
        .filter_map(|name| hosts.get(name).copied())
        .collect()
}

fn find_scores(hosts: &Hosts, scores: &BTreeMap<String, i32>) -> Vec<(HostIndex, i32)> {
    let find = |(name, score): (&String, &i32)| Some((*hosts.get(name)?, bounded(*score)));
    scores.iter().filter_map(find).collect()
}

/// Whether a VM has a rule or group of this name that matches a colocation's score.
fn states(
    plan: &Plan,
    vm: &VmGroup,
    name: &String,
    rule: Option<&PlacementRule>,
    score: i32,
) -> bool {
    let (kind, by, hard) = match rule.filter(|_| vm.rules.contains(name)) {
        Some(rule) => (rule.kind, rule.by, rule.hard),
        None if vm.affinity.as_ref() == Some(name) => {
            (RuleKind::Affinity, vm.affinity_by, Some(true))
        }
        None if vm.anti_affinity.as_ref() == Some(name) => (
            RuleKind::AntiAffinity,
            vm.anti_affinity_by,
            plan.policy.anti_affinity_is_hard,
        ),
        None => return false,
    };
    by == FailureUnit::Host
        && (kind == RuleKind::Affinity) == (score > 0)
        && hard.is_none_or(|hard| hard == (score.abs() == INFINITY))
}

fn bounded(score: i32) -> i32 {
    score.clamp(-INFINITY, INFINITY)
}

impl Imported {
    /// `None`: the plan has no imported configuration.
    pub(in crate::scheduler) fn new(
        plan: &Plan,
        cluster: &Cluster,
        hosts: &Hosts,
    ) -> Option<Imported> {
        let configuration = plan.pacemaker_configuration()?;
        let attributes: Vec<String> = configuration.attributes().into_iter().cloned().collect();
        let is_used = |name| {
            configuration
                .vms()
                .any(|vm| vm.utilization.contains_key(name))
        };
        let mut imported = Imported {
            entries: Vec::new(),
            vms: BTreeMap::new(),
            capacity: vec![Vec::new(); cluster.hosts.len()],
            fenced_by: vec![Vec::new(); cluster.hosts.len()],
            new_hosts: Vec::new(),
            colocations: Vec::new(),
            orders: Vec::new(),
            with_own_rules: BTreeSet::new(),
            is_approximate: false,
            stickiness: configuration.stickiness,
            is_used: attributes.iter().map(is_used).collect(),
            attributes,
            levels: configuration.priority_levels(),
        };
        imported.add_nodes(plan, cluster, configuration, hosts);
        let positions = imported.add_entries(plan, cluster, configuration, hosts);
        imported.add_groups();
        imported.add_constraints(plan, configuration, &positions);
        Some(imported)
    }

    /// The amounts of a node or resource. They follow `size`, its memory in KiB and its CPUs in the plan.
    fn amounts(
        &self,
        configuration: &Configuration,
        utilization: &BTreeMap<String, u32>,
        size: Option<(u64, u32)>,
    ) -> Vec<i64> {
        let stored = |name: &str| i64::from(utilization.get(name).copied().unwrap_or(0));
        let memory = stored(&configuration.memory_attribute);
        let amount = |name: &String| match (stored(name), size) {
            (1.., Some((_, cpus))) if name == CPU_ATTRIBUTE => cpus.into(),
            (amount @ 1.., Some((kib, _)))
                if memory > 0 && MEMORY_ATTRIBUTES.contains(&name.as_str()) =>
            {
                (amount + kib.div_ceil(1024) as i64 - memory).max(0)
            }
            (amount, _) => amount,
        };
        self.attributes.iter().map(amount).collect()
    }

    /// The demand of a VM that was added to the plan.
    pub(super) fn demand_of_new(&self, memory_kib: i64, vcpus: u32) -> impl Iterator<Item = i64> {
        let attributes = self.attributes.iter().zip(&self.is_used);
        attributes.map(move |(name, is_used)| match name.as_str() {
            CPU_ATTRIBUTE if *is_used => vcpus.into(),
            name if *is_used && MEMORY_ATTRIBUTES.contains(&name) => memory_kib / 1024,
            _ => 0,
        })
    }

    pub(super) fn attribute_count(&self) -> usize {
        self.attributes.len()
    }

    /// The numeric priority that stands for one of the plan.
    pub(super) fn priority_number(&self, priority: Priority) -> i32 {
        let number = |wanted| {
            let mut levels = self.levels.iter();
            levels
                .find(|(_, level)| **level == wanted)
                .map(|(number, _)| *number)
        };
        let offset = Priority::Medium as i32 - priority as i32;
        number(priority).unwrap_or(number(Priority::Medium).unwrap_or(0).saturating_add(offset))
    }

    /// A host that was added to the plan is configured like the first node.
    fn add_nodes(
        &mut self,
        plan: &Plan,
        cluster: &Cluster,
        configuration: &Configuration,
        hosts: &Hosts,
    ) {
        let nodes = &configuration.nodes;
        let has_lost_node = nodes.iter().any(|node| !hosts.contains_key(&node.name));
        let empty = stored::Node::default();
        for host in cluster.host_indices() {
            let name = cluster.host_name(host);
            let own = nodes.iter().find(|node| node.name == name);
            self.is_approximate |= own.is_none() && has_lost_node;
            let group = &plan.hosts[cluster.host(host).group];
            self.new_hosts.extend(own.is_none().then_some(host));
            let like = own.or(nodes.first()).unwrap_or(&empty);
            let size = Some((group.memory.kib(), group.cores));
            self.capacity[host] = self.amounts(configuration, &like.utilization, size);
            self.fenced_by[host] = find_hosts(hosts, &own.unwrap_or(&empty).fenced_by);
        }
    }

    /// Adds the resources, except VMs that were removed from the plan, and returns their positions.
    fn add_entries<'a>(
        &mut self,
        plan: &Plan,
        cluster: &Cluster,
        configuration: &'a Configuration,
        hosts: &Hosts,
    ) -> BTreeMap<&'a str, usize> {
        let mut vms: BTreeMap<String, (usize, u32)> = BTreeMap::new();
        for (at, group) in plan.vms.iter().enumerate() {
            for member in 0..group.count {
                let name = crate::model::member_name(&group.name, group.count, member);
                vms.insert(name, (at, member));
                if let Some(id) = group.id(member) {
                    vms.entry(id.to_owned()).or_insert((at, member));
                }
            }
        }
        let mut positions: BTreeMap<&str, usize> = BTreeMap::new();
        let mut has_lost_vm = false;
        for resource in &configuration.resources {
            let position = self.entries.len();
            let mut vm: Option<&VmGroup> = None;
            if resource.kind == ResourceKind::Vm {
                match vms
                    .get(&resource.name)
                    .filter(|key| !self.vms.contains_key(key))
                {
                    Some(key) => {
                        self.vms.insert(*key, position);
                        vm = Some(&plan.vms[key.0]);
                    }
                    None if resource.hosts.is_empty() => {}
                    None => {
                        has_lost_vm = true;
                        continue;
                    }
                }
            }
            let is_primitive = matches!(resource.kind, ResourceKind::Vm | ResourceKind::Primitive);
            let group = resource
                .group
                .as_deref()
                .and_then(|name| positions.get(name).copied());
            let group = group
                .filter(|at| is_primitive && self.entries[*at].stored.kind == ResourceKind::Group);
            let edited = vm.filter(|vm| self.levels.get(&resource.priority) != Some(&vm.priority));
            let size = vm.map(|vm| (vm.memory.assigned().kib(), vm.vcpus));
            self.entries.push(Entry {
                priority: edited.map_or(resource.priority, |vm| self.priority_number(vm.priority)),
                group,
                members: Vec::new(),
                demand: self.amounts(configuration, &resource.utilization, size),
                can_migrate: vm.is_some_and(|vm| !vm.restarts_to_move),
                hosts: find_hosts(hosts, &resource.hosts),
                promoted_hosts: find_hosts(hosts, &resource.promoted_hosts),
                indirect_bans: find_hosts(hosts, &resource.indirect_bans),
                scores: find_scores(hosts, &resource.scores),
                promotion_scores: find_scores(hosts, &resource.promotion_scores),
                stored: resource.clone(),
            });
            positions.insert(&resource.name, position);
        }
        let mut all = cluster.vms.iter();
        self.is_approximate |=
            has_lost_vm && all.any(|vm| !self.vms.contains_key(&(vm.group, vm.member)));
        positions
    }

    /// Each member of a group is colocated with the one before it, and starts after it.
    fn add_groups(&mut self) {
        for member in 0..self.entries.len() {
            let Some(group) = self.entries[member].group else {
                continue;
            };
            if let Some(&previous) = self.entries[group].members.last() {
                self.colocations.push(Colocation {
                    has_influence: !self.entries[member].stored.noncritical,
                    ..Colocation::new(member, previous, INFINITY)
                });
                self.orders.push(Order {
                    first: previous,
                    then: member,
                    ..Order::default()
                });
            }
            self.entries[group].members.push(member);
        }
    }

    fn add_constraints(
        &mut self,
        plan: &Plan,
        configuration: &Configuration,
        positions: &BTreeMap<&str, usize>,
    ) {
        let find = |name: &String| positions.get(name.as_str()).copied();
        let groups: BTreeMap<usize, usize> =
            self.vms.iter().map(|(vm, entry)| (*entry, vm.0)).collect();
        let vms_in = |entry: usize| {
            let all = self.entries[entry].members.iter().copied().chain([entry]);
            all.filter_map(|entry| groups.get(&entry).copied())
        };
        // The pairs of a VM group and one of its rules that an imported group or constraint stands for.
        let mut covered: BTreeSet<(usize, &String)> = BTreeSet::new();
        let rules: BTreeMap<_, _> = plan.rules.iter().map(|rule| (&rule.name, rule)).collect();
        for colocation in &configuration.colocations {
            let Some((dependent, primary)) =
                find(&colocation.dependent).zip(find(&colocation.primary))
            else {
                continue;
            };
            let score = bounded(colocation.score);
            if let Some(name) = &colocation.rule {
                let vms: Vec<usize> = vms_in(dependent).chain(vms_in(primary)).collect();
                let has_rule =
                    |vm: usize| states(plan, &plan.vms[vm], name, rules.get(name).copied(), score);
                let has_left =
                    |entry| vms_in(entry).next().is_some() && !vms_in(entry).any(has_rule);
                if has_left(dependent) || has_left(primary) {
                    continue;
                }
                covered.extend(vms.into_iter().map(|vm| (vm, name)));
            }
            // The colocation of a VM with itself only names a rule that other resources imply.
            if dependent != primary && score != 0 {
                self.colocations.push(Colocation {
                    has_influence: !colocation.noncritical,
                    is_with_promoted: colocation.promoted,
                    ..Colocation::new(dependent, primary, score)
                });
            }
        }
        let vms = plan.vms.iter().enumerate();
        let memberships = vms.flat_map(|(at, vm)| {
            let names = vm.rules.iter().chain(&vm.affinity).chain(&vm.anti_affinity);
            names.map(move |name| (at, name))
        });
        let own: BTreeSet<&String> = memberships
            .clone()
            .filter(|pair| !covered.contains(pair))
            .map(|pair| pair.1)
            .collect();
        self.with_own_rules = memberships
            .filter(|pair| own.contains(pair.1))
            .map(|pair| pair.0)
            .collect();
        for order in &configuration.orders {
            if let Some((first, then)) = find(&order.first).zip(find(&order.then)) {
                self.orders.push(Order {
                    first: self.entries[first].members.last().copied().unwrap_or(first),
                    then: self.entries[then].members.first().copied().unwrap_or(then),
                    is_after_promotion: order.promoted,
                    is_optional: order.optional,
                    is_asymmetrical: order.asymmetrical,
                });
            }
        }
    }
}
