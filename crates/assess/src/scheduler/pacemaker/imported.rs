//! Resolves the names in an imported configuration, and applies the plan's edits to it.
//!
//! `ImportedConfig::new` adds nodes, entries, groups and constraints, in that order. Groups need
//! the entries, and constraints need the members of the groups. Unknown names are skipped.
//!
//! An *entry* is a Pacemaker resource, identified by its index in `entries`. A Pacemaker *group* of
//! resources is unrelated to a *VM group*, which is an element of `Plan::vms`. An *attribute* is a
//! dimension of utilization, such as memory in MiB.

use std::collections::{BTreeMap, BTreeSet};

use headroom_model::base::sorting::inserted;
use headroom_model::model::pacemaker as stored;
use headroom_model::model::pacemaker::{
    CPU_ATTRIBUTE, Configuration, INFINITY, MEMORY_ATTRIBUTES, ResourceKind,
};
use headroom_model::model::{FailureUnit, PlacementRule, Plan, Priority, RuleKind, VmGroup};
use headroom_solver::cluster::Vm;
use headroom_solver::cluster::{Cluster, HostIndex};

use super::constraint::Colocation;

/// An imported configuration with its names resolved to indices. It does not depend on a placement.
#[derive(Debug, Clone, PartialEq)]
pub(in crate::scheduler) struct ImportedConfig {
    pub(super) entries: Vec<Entry>,
    /// The entry of each VM, by its group and its position in that group.
    pub(super) vms: BTreeMap<(usize, u32), usize>,
    /// The capacity of each host by attribute.
    pub(super) capacity: Vec<Vec<i64>>,
    /// For each host, the only hosts that can fence it. Empty if any other host can.
    pub(super) fenced_by: Vec<Vec<HostIndex>>,
    /// The hosts that were added to the plan.
    pub(super) new_hosts: Vec<HostIndex>,
    pub(super) colocations: Vec<Colocation>,
    pub(super) orders: Vec<OrderConstraint>,
    /// The VM groups with a rule that no imported constraint represents.
    pub(super) groups_with_new_rules: BTreeSet<usize>,
    /// Whether a host or VM seems to have been renamed, which detaches it from its constraints.
    pub(super) is_approximate: bool,
    pub(super) stickiness: i32,
    /// The names of the utilization attributes.
    attributes: Vec<String>,
    /// Whether some VM uses each attribute.
    is_used: Vec<bool>,
    /// The plan's priority for each numeric Pacemaker priority.
    priority_levels: BTreeMap<i32, Priority>,
}

/// One imported resource.
#[derive(Debug, Clone, PartialEq)]
pub(super) struct Entry {
    pub(super) stored: stored::Resource,
    pub(super) priority: i32,
    /// The entry of the Pacemaker group that contains it.
    pub(super) group: Option<usize>,
    /// The entries of its members, if it is a group.
    pub(super) members: Vec<usize>,
    /// Its utilization by attribute.
    pub(super) demand: Vec<i64>,
    pub(super) can_migrate: bool,
    /// The hosts that ran it at the time of the import.
    pub(super) hosts: Vec<HostIndex>,
    pub(super) promoted_hosts: Vec<HostIndex>,
    /// The hosts that are excluded only because a resource that it needs cannot run there.
    pub(super) indirect_bans: Vec<HostIndex>,
    pub(super) scores: Vec<(HostIndex, i32)>,
    pub(super) promotion_scores: Vec<(HostIndex, i32)>,
}

/// An order constraint between two entries.
#[derive(Debug, Clone, Copy, Default, PartialEq)]
pub(super) struct OrderConstraint {
    pub(super) first: usize,
    pub(super) then: usize,
    pub(super) is_after_promotion: bool,
    pub(super) is_optional: bool,
    pub(super) is_asymmetrical: bool,
}

/// The position of each host by its name.
type HostsByName = BTreeMap<String, HostIndex>;

fn find_hosts(hosts: &HostsByName, names: &[String]) -> Vec<HostIndex> {
    names.iter().filter_map(|name| hosts.get(name).copied()).collect()
}

fn find_scores(hosts: &HostsByName, scores: &BTreeMap<String, i32>) -> Vec<(HostIndex, i32)> {
    let find = |(name, score): (&String, &i32)| Some((*hosts.get(name)?, clamp_score(*score)));
    scores.iter().filter_map(find).collect()
}

/// Whether a VM has a rule or group of this name that matches a colocation's score.
fn has_matching_rule(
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
        None if vm.anti_affinity.as_ref() == Some(name) => {
            (RuleKind::AntiAffinity, vm.anti_affinity_by, plan.policy.anti_affinity_is_hard)
        }
        None => return false,
    };
    by == FailureUnit::Host
        && (kind == RuleKind::Affinity) == (score > 0)
        && hard.is_none_or(|hard| hard == (score.abs() == INFINITY))
}

fn clamp_score(score: i32) -> i32 {
    score.clamp(-INFINITY, INFINITY)
}

impl ImportedConfig {
    /// Whether a VM is one of the imported resources.
    pub(in crate::scheduler) fn contains(&self, vm: &Vm) -> bool {
        self.vms.contains_key(&(vm.group, vm.member))
    }

    /// Returns `None` if the plan has no imported configuration.
    pub(in crate::scheduler) fn new(
        plan: &Plan,
        cluster: &Cluster,
        hosts: &HostsByName,
    ) -> Option<ImportedConfig> {
        let configuration = plan.pacemaker_configuration()?;
        let attributes: Vec<String> = configuration.attributes().into_iter().cloned().collect();
        let is_used = |name| configuration.vms().any(|vm| vm.utilization.contains_key(name));
        let mut imported = ImportedConfig {
            entries: Vec::new(),
            vms: BTreeMap::new(),
            capacity: vec![Vec::new(); cluster.hosts.len()],
            fenced_by: vec![Vec::new(); cluster.hosts.len()],
            new_hosts: Vec::new(),
            colocations: Vec::new(),
            orders: Vec::new(),
            groups_with_new_rules: BTreeSet::new(),
            is_approximate: false,
            stickiness: configuration.stickiness,
            is_used: attributes.iter().map(is_used).collect(),
            attributes,
            priority_levels: configuration.priority_levels(),
        };
        imported.add_nodes(plan, cluster, configuration, hosts);
        let positions = imported.add_entries(plan, cluster, configuration, hosts);
        imported.add_groups();
        imported.add_constraints(plan, configuration, &positions);
        Some(imported)
    }

    /// The utilization of a node or resource by attribute. Memory and CPU values are adjusted to
    /// `size`, which is its memory in KiB and its CPU count in the plan.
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
                // Shift each memory attribute by the change in MiB since the import.
                (amount + kib.div_ceil(1024) as i64 - memory).max(0)
            }
            (amount, _) => amount,
        };
        self.attributes.iter().map(amount).collect()
    }

    /// The demand of a VM that was added to the plan.
    pub(super) fn demand_of_added_vm(
        &self,
        memory_kib: i64,
        vcpus: u32,
    ) -> impl Iterator<Item = i64> {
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

    /// Converts a priority of the plan to a numeric Pacemaker priority.
    pub(super) fn priority_number(&self, priority: Priority) -> i32 {
        let number = |wanted_level| {
            let mut priority_levels = self.priority_levels.iter();
            priority_levels.find(|(_, level)| **level == wanted_level).map(|(number, _)| *number)
        };
        // A level that the import does not use is numbered by its distance from medium.
        let offset = Priority::Medium as i32 - priority as i32;
        number(priority).unwrap_or(number(Priority::Medium).unwrap_or(0).saturating_add(offset))
    }

    /// Sets the capacity and fencing of each host. A host that was added to the plan is configured
    /// like the first node.
    fn add_nodes(
        &mut self,
        plan: &Plan,
        cluster: &Cluster,
        configuration: &Configuration,
        hosts: &HostsByName,
    ) {
        let nodes = &configuration.nodes;
        let has_missing_node = nodes.iter().any(|node| !hosts.contains_key(&node.name));
        let empty = stored::Node::default();
        for host in cluster.host_indices() {
            let name = cluster.host_name(host);
            let imported_node = nodes.iter().find(|node| node.name == name);
            self.is_approximate |= imported_node.is_none() && has_missing_node;
            let group = &plan.hosts[cluster.host(host).group];
            self.new_hosts.extend(imported_node.is_none().then_some(host));
            let template = imported_node.or(nodes.first()).unwrap_or(&empty);
            let size = Some((group.memory.kib(), group.cores));
            self.capacity[host] = self.amounts(configuration, &template.utilization, size);
            self.fenced_by[host] = find_hosts(hosts, &imported_node.unwrap_or(&empty).fenced_by);
        }
    }

    /// Adds the resources, except VMs that were removed from the plan, and returns their positions.
    fn add_entries<'a>(
        &mut self,
        plan: &Plan,
        cluster: &Cluster,
        configuration: &'a Configuration,
        hosts: &HostsByName,
    ) -> BTreeMap<&'a str, usize> {
        let vms = vms_by_name(plan);
        let mut positions: BTreeMap<&str, usize> = BTreeMap::new();
        let mut has_missing_vm = false;
        for resource in &configuration.resources {
            let position = self.entries.len();
            let mut vm: Option<&VmGroup> = None;
            if resource.kind == ResourceKind::Vm {
                match vms.get(&resource.name).filter(|key| !self.vms.contains_key(key)) {
                    Some(key) => {
                        self.vms.insert(*key, position);
                        vm = Some(&plan.vms[key.0]);
                    }
                    // A VM that was not running keeps its entry, even if the plan lacks it.
                    None if resource.hosts.is_empty() => {}
                    None => {
                        has_missing_vm = true;
                        continue;
                    }
                }
            }
            let is_primitive = matches!(resource.kind, ResourceKind::Vm | ResourceKind::Primitive);
            let group = resource.group.as_deref().and_then(|name| positions.get(name).copied());
            let group = group.filter(|index| {
                is_primitive && self.entries[*index].stored.kind == ResourceKind::Group
            });
            // Keep the imported number unless the plan has changed the priority.
            let reprioritized =
                vm.filter(|vm| self.priority_levels.get(&resource.priority) != Some(&vm.priority));
            let size = vm.map(|vm| (vm.memory.assigned().kib(), vm.vcpus));
            self.entries.push(Entry {
                priority: reprioritized
                    .map_or(resource.priority, |vm| self.priority_number(vm.priority)),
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
        // A missing VM together with a new one suggests a rename.
        let mut cluster_vms = cluster.vms.iter();
        self.is_approximate |=
            has_missing_vm && cluster_vms.any(|vm| !self.vms.contains_key(&(vm.group, vm.member)));
        positions
    }

    /// Adds the implicit constraints of groups. Each member is colocated with the previous one, and
    /// starts after it.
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
                self.orders.push(OrderConstraint {
                    first: previous,
                    then: member,
                    ..OrderConstraint::default()
                });
            }
            self.entries[group].members.push(member);
        }
    }

    /// Adds the imported colocations and orders, except colocations whose rule was removed or
    /// changed in the plan. Also finds the rules that are new.
    fn add_constraints(
        &mut self,
        plan: &Plan,
        configuration: &Configuration,
        positions: &BTreeMap<&str, usize>,
    ) {
        let find = |name: &String| positions.get(name.as_str()).copied();
        let vm_group_by_entry: BTreeMap<usize, usize> =
            inserted(self.vms.iter().map(|(vm, entry)| (*entry, vm.0)));
        let vm_groups_in = |entry: usize| {
            let entries = self.entries[entry].members.iter().copied().chain([entry]);
            entries.filter_map(|entry| vm_group_by_entry.get(&entry).copied())
        };
        // The pairs of a VM group and one of its rules that an imported group or constraint
        // represents.
        let mut covered: BTreeSet<(usize, &String)> = BTreeSet::new();
        let rules: BTreeMap<_, _> = inserted(plan.rules.iter().map(|rule| (&rule.name, rule)));
        for colocation in &configuration.colocations {
            let Some((dependent, primary)) =
                find(&colocation.dependent).zip(find(&colocation.primary))
            else {
                continue;
            };
            let score = clamp_score(colocation.score);
            if let Some(name) = &colocation.rule {
                let vms: Vec<usize> =
                    vm_groups_in(dependent).chain(vm_groups_in(primary)).collect();
                let has_rule = |vm: usize| {
                    has_matching_rule(plan, &plan.vms[vm], name, rules.get(name).copied(), score)
                };
                let has_left_rule = |entry| {
                    vm_groups_in(entry).next().is_some() && !vm_groups_in(entry).any(has_rule)
                };
                if has_left_rule(dependent) || has_left_rule(primary) {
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
        self.find_new_rules(plan, &covered);
        self.add_orders(configuration, positions);
    }

    /// Records the VM groups of each rule that has a member outside `covered`.
    fn find_new_rules(&mut self, plan: &Plan, covered: &BTreeSet<(usize, &String)>) {
        let memberships = plan.vms.iter().enumerate().flat_map(|(group, vm)| {
            let rules = vm.rules.iter().chain(&vm.affinity).chain(&vm.anti_affinity);
            rules.map(move |rule| (group, rule))
        });
        let new_rules: BTreeSet<&String> = inserted(
            memberships
                .clone()
                .filter(|membership| !covered.contains(membership))
                .map(|(_, rule)| rule),
        );
        self.groups_with_new_rules = inserted(
            memberships.filter(|(_, rule)| new_rules.contains(rule)).map(|(group, _)| group),
        );
    }

    /// Adds the imported orders. One between groups links the last member of the first group to the
    /// first member of the second.
    fn add_orders(&mut self, configuration: &Configuration, positions: &BTreeMap<&str, usize>) {
        let find = |name: &String| positions.get(name.as_str()).copied();
        for order in &configuration.orders {
            if let Some((first, then)) = find(&order.first).zip(find(&order.then)) {
                self.orders.push(OrderConstraint {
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

/// The `(group, member)` indices of each VM, by name and by id. Names take precedence.
fn vms_by_name(plan: &Plan) -> BTreeMap<String, (usize, u32)> {
    let mut vms: BTreeMap<String, (usize, u32)> = BTreeMap::new();
    for (index, group) in plan.vms.iter().enumerate() {
        for member in 0..group.count {
            let name = headroom_model::model::member_name(&group.name, group.count, member);
            vms.insert(name, (index, member));
            if let Some(id) = group.id(member) {
                vms.entry(id.to_owned()).or_insert((index, member));
            }
        }
    }
    vms
}
