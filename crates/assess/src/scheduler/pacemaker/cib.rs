//! The Pacemaker CIB (cluster information base), or configuration and status, for a plan and a
//! placement.
//!
//! The imported resources come first. Each other HA VM is one primitive with stickiness, in a
//! start order. Possible owners are bans, preferred owners are location scores below the
//! stickiness, and rules are colocations. Without an import, a VM's demand is its utilization, and
//! a node's capacity is what other VMs leave of the host.
//!
//! A *primitive* is a single resource, such as a VM or a fence device. A *group* runs its members
//! on one node, and a *clone* runs on several nodes. *Stickiness* is the score for staying on the
//! current node (`home`). An *attribute* is a dimension of utilization, and a *transition* is one
//! run of the scheduler.
//!
//! A resource is identified by its index in `Cib::resources`. With an import, the same index
//! selects its profile and, if it was imported, its entry.

use std::cmp::Reverse;
use std::rc::Rc;

use headroom_model::base::Interner;
use headroom_model::base::sorting::{set_of, sort_by_key};
use headroom_model::model::pacemaker::{INFINITY, ResourceKind};
use headroom_solver::cluster::{Dimension, HostIndex, Size, VmIndex};

use super::choices::Choices;
use super::imported::{Entry, ImportedConfig};
use super::rules::{ColocationSet, colocation_sets, renumbered};
use super::shortcuts::Shortcuts;
use crate::scheduler::layout::Layout;
use crate::scheduler::order::StartOrder;

/// The stickiness that is assumed without an import.
const STICKINESS: i32 = 100;
const NO_RESOURCE: usize = usize::MAX;

/// The resources, nodes and constraints before a transition.
#[derive(Clone, Default)]
pub struct Cib<'a> {
    pub(super) imported: Option<&'a ImportedConfig>,
    pub(super) resources: Vec<Resource>,
    /// The resource of each VM, or `NO_RESOURCE`. Empty in an imported configuration.
    by_vm: Vec<usize>,
    /// In an imported cluster, each resource has a profile of its own.
    pub(super) profiles: Vec<Profile<'a>>,
    /// The resources outside of groups, by descending priority.
    pub(super) top_level: Vec<usize>,
    /// The same resources for each profile, in the order of the configuration.
    pub(super) by_profile: Rc<Vec<Vec<usize>>>,
    pub(super) shortcuts: Shortcuts,
    pub(super) nodes_by_name: Vec<HostIndex>,
    /// The instances of each imported resource. Only clones have any.
    pub(super) instances: Vec<Instances>,
    /// The capacity by attribute, one host after another.
    pub(super) capacities: Vec<i64>,
    /// The attributes by which nodes are compared.
    pub(super) compared_attributes: Vec<usize>,
    /// The colocations that are derived from the plan's rules.
    pub(super) sets: Vec<ColocationSet>,
    /// Whether the plan has rules whose constraints cannot be derived from it.
    pub(in crate::scheduler) is_approximate: bool,
    /// Hosts that may run a VM although they are not among its possible owners.
    pub(super) unrestricted: &'a [HostIndex],
    /// For each [slot](Resource::slot), the amounts while running and then those for a restart.
    demands: Rc<Vec<i64>>,
    pub(super) attribute_count: usize,
    /// Primitives other than VMs whose node has left the cluster since the import.
    relocated: Vec<usize>,
}

/// A primitive, group or clone.
#[derive(Clone, Copy)]
pub(super) struct Resource {
    pub(super) vm: Option<VmIndex>,
    /// Its position in [`Cib::profiles`].
    pub(super) profile: usize,
    /// Orders the resources as the configuration does.
    rank: u32,
    /// The position of its demands, which stays when the resources are reordered.
    slot: u32,
    pub(super) control: Control,
}

/// Whether Pacemaker runs a resource, keeps it stopped, or leaves it alone.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Control {
    Managed,
    Disabled,
    Unmanaged,
}

/// The properties shared by resources that have the same node scores.
#[derive(Clone, Default, PartialEq, Eq, Hash)]
pub(super) struct Profile<'a> {
    pub(super) priority: i32,
    pub(super) stickiness: i32,
    /// The current node.
    pub(super) home: Option<HostIndex>,
    /// The possible owners, as an index into the cluster's allowed sets. `None` allows every node.
    pub(super) allowed: Option<usize>,
    pub(super) preferred: &'a [HostIndex],
    /// The profile's only resource, if that resource needs scores of its own.
    pub(super) sole_resource: Option<usize>,
}

/// The nodes of a clone, in ascending order.
#[derive(Clone, Default, PartialEq, Eq)]
pub(super) struct Instances {
    pub(super) running: Vec<HostIndex>,
    pub(super) promoted: Vec<HostIndex>,
}

impl Instances {
    pub(super) fn in_role(&self, is_promoted: bool) -> &[HostIndex] {
        if is_promoted { &self.promoted } else { &self.running }
    }
}

impl<'a> Cib<'a> {
    /// The configuration for the start order with this index.
    pub fn new(layout: &Layout<'a>, order: usize) -> Cib<'a> {
        Cib::in_order(layout, &layout.simulator.orders[order])
    }

    /// The configuration for an order of all VMs that have a host and were not imported.
    fn in_order(layout: &Layout<'a>, order: &StartOrder) -> Cib<'a> {
        let mut cib = Cib::build(layout, order);
        match cib.imported {
            Some(imported) => cib.drop_unneeded_scores(imported),
            None => cib.add_shortcuts(),
        }
        cib
    }

    /// A configuration that gives the same predictions, by scoring every resource as Pacemaker does.
    pub fn without_shortcuts(layout: &Layout<'a>, order: usize) -> Cib<'a> {
        Cib::build(layout, &layout.simulator.orders[order])
    }

    fn build(layout: &Layout<'a>, order: &StartOrder) -> Cib<'a> {
        let mut cib = match layout.simulator.pacemaker.as_deref() {
            Some(imported) => Cib::from_import(layout, order, imported),
            None => Cib::from_plan(layout, order),
        };
        cib.is_approximate |= layout.simulator.has_site_affinity;
        cib.nodes_by_name = layout.cluster.host_indices().collect();
        sort_by_key(&mut cib.nodes_by_name, |host| layout.simulator.nodes[*host].name_rank);
        cib.list_top_level();
        cib
    }

    /// Sets `top_level` and `by_profile`.
    fn list_top_level(&mut self) {
        let mut counts = vec![0; self.profiles.len()];
        for resource in &self.resources {
            counts[resource.profile] += 1;
        }
        let mut by_profile = Vec::from_iter(counts.into_iter().map(Vec::with_capacity));
        let mut top_level: Vec<usize> = (0..self.resources.len()).collect();
        if self.imported.is_some() {
            top_level.retain(|resource| self.group(*resource).is_none());
        }
        for resource in &top_level {
            by_profile[self.resources[*resource].profile].push(*resource);
        }
        (self.top_level, self.by_profile) = (self.by_priority(top_level), Rc::new(by_profile));
    }

    /// Sorts resources by descending priority, and keeps their order otherwise.
    pub(super) fn by_priority(&self, resources: Vec<usize>) -> Vec<usize> {
        if self.profiles.iter().all(|profile| profile.priority == self.profiles[0].priority) {
            return resources;
        }
        // There are few priorities, so a pass for each is faster than a sort.
        let mut sorted = Vec::with_capacity(resources.len());
        for priority in set_of(self.profiles.iter().map(|profile| profile.priority)).iter().rev() {
            let has_it = |resource: &&usize| self.profile(**resource).priority == *priority;
            sorted.extend(resources.iter().filter(has_it));
        }
        sorted
    }

    /// The position of each resource in an order of VMs. `None` unless the order has all resources of
    /// a configuration that is derived from a plan.
    pub(super) fn ranks_in_order(&self, vms: &[VmIndex]) -> Option<Vec<u32>> {
        (!self.by_vm.is_empty()).then_some(())?;
        let (mut ranks, mut count) = (vec![0; self.resources.len()], 0);
        for vm in vms {
            if let Some(rank) = ranks.get_mut(self.by_vm[*vm]) {
                *rank = count;
                count += 1;
            }
        }
        (count as usize == ranks.len()).then_some(ranks)
    }

    /// Numbers that order the resources as the configuration does, but with these VMs last. `None`
    /// unless the configuration is derived from a plan.
    pub(super) fn ranks_with_last(&self, last: &[VmIndex]) -> Option<Vec<u32>> {
        (!self.by_vm.is_empty()).then_some(())?;
        let mut ranks = Vec::from_iter(self.resources.iter().map(|resource| resource.rank));
        for (vm, rank) in last.iter().zip(self.by_vm.len() as u32..) {
            *ranks.get_mut(self.by_vm[*vm])? = rank;
        }
        Some(ranks)
    }

    /// This configuration in another order of all VMs that have a host and were not imported. One that is
    /// derived from a plan only renumbers its resources.
    pub fn reordered(&self, layout: &Layout<'a>, vms: &[VmIndex]) -> Cib<'a> {
        let Some(new_indices) = self.ranks_in_order(vms) else {
            return Cib::in_order(layout, &StartOrder::new(layout.cluster, vms.to_vec()));
        };
        let old_indices = in_rank_order(&new_indices);
        let (mut profiles, sets) = (self.profiles.clone(), renumbered(&self.sets, &new_indices));
        for resource in profiles.iter_mut().filter_map(|profile| profile.sole_resource.as_mut()) {
            *resource = new_indices[*resource] as usize;
        }
        let mut by_vm = vec![NO_RESOURCE; self.by_vm.len()];
        let mut resources = Vec::with_capacity(old_indices.len());
        for (vm, rank) in vms.iter().zip(0..) {
            if let Some(resource) = self.resources.get(self.by_vm[*vm]) {
                by_vm[*vm] = resources.len();
                resources.push(Resource { rank, ..*resource });
            }
        }
        let mut memberships = vec![None; profiles.len()];
        for (set_index, set) in sets.iter().enumerate().filter(|(_, set)| set.is_simple) {
            for (index, member) in set.members.iter().enumerate() {
                memberships[resources[*member].profile] = Some((set_index, index));
            }
        }
        let permuted =
            |hosts: &[Option<HostIndex>]| old_indices.iter().map(|old| hosts[*old]).collect();
        let mut cib = Cib {
            shortcuts: Shortcuts {
                homes: permuted(&self.shortcuts.homes),
                unconstrained: permuted(&self.shortcuts.unconstrained),
                totals: self.shortcuts.totals.clone(),
                memberships,
            },
            resources,
            by_vm,
            profiles,
            sets,
            demands: Rc::clone(&self.demands),
            nodes_by_name: self.nodes_by_name.clone(),
            capacities: self.capacities.clone(),
            compared_attributes: self.compared_attributes.clone(),
            is_approximate: self.is_approximate,
            attribute_count: self.attribute_count,
            ..Cib::default()
        };
        cib.list_top_level();
        cib
    }

    /// The number of sets that each resource belongs to.
    fn set_counts(&self) -> Vec<u32> {
        let mut counts = vec![0; self.resources.len()];
        for member in self.sets.iter().flat_map(|set| &set.members) {
            counts[*member] += 1;
        }
        counts
    }

    /// A managed primitive without constraints needs no scores of its own.
    fn drop_unneeded_scores(&mut self, imported: &ImportedConfig) {
        let mut constraints = self.set_counts();
        for colocation in &imported.colocations {
            constraints[colocation.dependent] += 1;
            constraints[colocation.primary] += 1;
        }
        for (resource, count) in constraints.into_iter().enumerate() {
            if count == 0
                && self.is_primitive(resource)
                && self.resources[resource].control == Control::Managed
                && !self.profiles[resource].has_owners()
                && self
                    .entry(resource)
                    .is_none_or(|entry| entry.group.is_none() && entry.scores.is_empty())
            {
                self.profiles[resource].sole_resource = None;
            }
        }
    }

    /// Precomputes the [`Shortcuts`], and marks the simple sets.
    /// A set is simple if it separates hosts, and its members are on distinct nodes, have no owners
    /// and belong to no other set.
    fn add_shortcuts(&mut self) {
        let profiles = || self.resources.iter().map(|resource| &self.profiles[resource.profile]);
        let unconstrained = |profile: &Profile| {
            profile.home.filter(|_| profile.sole_resource.is_none() && profile.allowed.is_none())
        };
        let mut shortcuts = Shortcuts {
            homes: profiles().map(|profile| profile.home).collect(),
            unconstrained: profiles().map(unconstrained).collect(),
            totals: vec![Size::ZERO; self.profiles.len()],
            memberships: vec![None; self.profiles.len()],
        };
        for (index, resource) in self.resources.iter().enumerate() {
            for (total, amount) in
                shortcuts.totals[resource.profile].0.iter_mut().zip(self.demand(index, false))
            {
                *total += amount;
            }
        }
        let set_counts = self.set_counts();
        for (set_index, set) in self.sets.iter_mut().enumerate() {
            let mut members = set.members.iter().enumerate();
            set.is_simple = set.separates_hosts()
                && members.all(|(index, member)| {
                    let profile = &self.profiles[self.resources[*member].profile];
                    let has_distinct_node = set.members[..index]
                        .iter()
                        .all(|other| shortcuts.homes[*other] != profile.home);
                    set_counts[*member] == 1 && !profile.has_owners() && has_distinct_node
                });
            for (index, member) in set.members.iter().enumerate().filter(|_| set.is_simple) {
                shortcuts.memberships[self.resources[*member].profile] = Some((set_index, index));
            }
        }
        self.shortcuts = shortcuts;
    }

    /// Changes the preferred hosts of a VM in place. Returns `None` if the configuration must be
    /// rebuilt instead.
    pub(in crate::scheduler) fn set_preferred(
        &mut self,
        vm: VmIndex,
        preferred: &'a [HostIndex],
    ) -> Option<()> {
        let resource = *self.by_vm.get(vm.position()).filter(|found| **found != NO_RESOURCE)?;
        let shared_profile = self.resources[resource].profile;
        self.profiles[shared_profile].sole_resource.is_none().then_some(())?;
        // Give the VM a copy of the profile, so that the other VMs keep their preferences.
        if self.by_profile[shared_profile].len() > 1 {
            let demand = Size(self.demand(resource, false).try_into().ok()?);
            let by_profile = Rc::make_mut(&mut self.by_profile);
            by_profile[shared_profile].retain(|other| *other != resource);
            by_profile.push(vec![resource]);
            self.shortcuts.totals[shared_profile] -= demand;
            self.shortcuts.totals.push(demand);
            self.shortcuts.memberships.push(None);
            self.resources[resource].profile = self.profiles.len();
            self.profiles.push(self.profiles[shared_profile].clone());
        }
        self.profiles[self.resources[resource].profile].preferred = preferred;
        Some(())
    }

    /// Adds a new VM without rules in place. Returns `None` if the configuration must be rebuilt
    /// instead.
    pub fn add_vm(&mut self, layout: &Layout<'a>, order: usize, vm: VmIndex) -> Option<()> {
        let profile = Profile::from_plan(layout, vm);
        let has_rules = profile.has_owners() || !layout.cluster.vms[vm].claim.exclusions.is_empty();
        (self.imported.is_none() && layout.is_managed(vm) && !has_rules).then_some(())?;
        let order = &layout.simulator.orders[order];
        let rank = order.ranks[vm];
        let position = self.top_level.partition_point(|other| {
            (Reverse(self.profile(*other).priority), self.resources[*other].rank)
                < (Reverse(profile.priority), rank)
        });
        // Members of a set with consecutive indices must stay neighbors in the order.
        let is_member = |resource: &usize| self.profile(*resource).sole_resource.is_some();
        let (before, after) = self.top_level.split_at(position);
        if before.last().is_some_and(is_member) && after.first().is_some_and(is_member) {
            return None;
        }
        let shared_profile = self.profiles.iter().position(|other| *other == profile)?;
        let resource = self.resources.len();
        self.push_vm(layout, order, vm, shared_profile);
        self.top_level.insert(position, resource);
        let peers = &mut Rc::make_mut(&mut self.by_profile)[shared_profile];
        insert_by_rank(&self.resources, peers, resource);
        self.shortcuts.homes.push(profile.home);
        self.shortcuts.unconstrained.push(profile.home);
        self.shortcuts.totals[shared_profile] += layout.running_demand(vm);
        Some(())
    }

    /// Follows a VM without rules to its new host in place. Returns `None` if the configuration must
    /// be rebuilt instead, as it must if a profile would appear or disappear.
    pub fn move_vm(&mut self, layout: &Layout<'a>, vm: VmIndex) -> Option<()> {
        let resource = *self.by_vm.get(vm.position()).filter(|found| **found != NO_RESOURCE)?;
        let (from, profile) = (self.resources[resource].profile, Profile::from_plan(layout, vm));
        let keeps_demand = layout.original.is_none();
        (keeps_demand && !profile.has_owners() && self.by_profile[from].len() > 1).then_some(())?;
        let to = self.profiles.iter().position(|other| *other == profile)?;
        let by_profile = Rc::make_mut(&mut self.by_profile);
        by_profile[from].retain(|other| *other != resource);
        insert_by_rank(&self.resources, &mut by_profile[to], resource);
        self.resources[resource].profile = to;
        self.shortcuts.homes[resource] = profile.home;
        self.shortcuts.unconstrained[resource] = profile.home;
        self.shortcuts.totals[from] -= layout.running_demand(vm);
        self.shortcuts.totals[to] += layout.running_demand(vm);
        Some(())
    }

    /// Appends the resource of a VM to a configuration that is derived from a plan.
    fn push_vm(&mut self, layout: &Layout, order: &StartOrder, vm: VmIndex, profile: usize) {
        let (rank, slot, control) =
            (order.ranks[vm], self.resources.len() as u32, Control::Managed);
        self.by_vm[vm] = self.resources.len();
        self.resources.push(Resource { vm: Some(vm), profile, rank, slot, control });
        let demands = [layout.running_demand(vm).0, layout.restart_demand(vm).0];
        Rc::make_mut(&mut self.demands).extend_from_slice(demands.as_flattened());
    }

    /// Derives a configuration with one primitive for each HA VM.
    fn from_plan(layout: &Layout<'a>, order: &StartOrder) -> Cib<'a> {
        let cluster = layout.cluster;
        let mut cib = Cib { attribute_count: Dimension::ALL.len(), ..Cib::default() };
        let mut capacity: Vec<Size> = cluster.hosts.iter().map(|host| host.capacity).collect();
        let mut managed: Vec<VmIndex> = Vec::new();
        let mut positions = vec![None; cluster.vms.len()];
        for &vm in &order.vms {
            match layout.host_of(vm) {
                Some(_) if layout.is_managed(vm) => {
                    positions[vm] = Some(managed.len());
                    managed.push(vm);
                }
                Some(home) => capacity[home] -= layout.running_demand(vm),
                None => {}
            }
        }
        (cib.sets, cib.is_approximate) = colocation_sets(cluster, &positions, |_| true);
        let mut is_colocated = vec![false; managed.len()];
        for member in cib.sets.iter().flat_map(|set| &set.members) {
            is_colocated[*member] = true;
        }
        let mut profiles: Interner<Profile> = Interner::default();
        // Most VMs have the profile of the previous one on their host, which saves hashing it.
        // Each entry is a priority and the index of its profile.
        let mut previous: Vec<Option<(i32, usize)>> = vec![None; capacity.len()];
        cib.resources.reserve(managed.len());
        cib.by_vm = vec![NO_RESOURCE; cluster.vms.len()];
        cib.demands = Rc::new(Vec::with_capacity(2 * Dimension::COUNT * managed.len()));
        for (position, vm) in managed.into_iter().enumerate() {
            let profile = Profile {
                sole_resource: is_colocated[position].then_some(position),
                ..Profile::from_plan(layout, vm)
            };
            let priority = profile.priority;
            let cacheable_home =
                profile.home.filter(|_| profile.sole_resource.is_none() && !profile.has_owners());
            let profile = match cacheable_home.map(|home| &mut previous[home]) {
                Some(Some((cached_priority, profile_index))) if *cached_priority == priority => {
                    *profile_index
                }
                Some(slot) => slot.insert((priority, profiles.insert_full(profile).0)).1,
                None => profiles.insert_full(profile).0,
            };
            cib.push_vm(layout, order, vm, profile);
        }
        cib.profiles = profiles.into_iter().collect();
        cib.capacities = capacity.into_iter().flat_map(|size| size.0).collect();
        let is_compared = |index: &usize| match Dimension::ALL[*index] {
            Dimension::Memory => true,
            dimension @ (Dimension::Vcpus | Dimension::GpuParts) => {
                cluster.dimensions.contains(&dimension)
            }
            _ => false,
        };
        cib.compared_attributes = (0..cib.attribute_count).filter(is_compared).collect();
        cib
    }

    /// Combines an imported configuration with the placement, and with the VMs and rules added
    /// since the import.
    fn from_import(
        layout: &Layout<'a>,
        order: &StartOrder,
        imported: &'a ImportedConfig,
    ) -> Cib<'a> {
        let cluster = layout.cluster;
        let mut cib = Cib {
            imported: Some(imported),
            capacities: imported.capacity.concat(),
            attribute_count: imported.attribute_count(),
            compared_attributes: (0..imported.attribute_count()).collect(),
            ..Cib::default()
        };
        let mut vms: Vec<Option<VmIndex>> = vec![None; imported.entries.len()];
        let mut added = Vec::new();
        let placed = (0..).map(VmIndex).zip(&cluster.vms);
        for (index, vm) in placed.filter(|(index, _)| layout.host_of(*index).is_some()) {
            match imported.vms.get(&(vm.group, vm.member)) {
                Some(entry) => vms[*entry] = Some(index),
                None if layout.is_managed(index) => added.push(index),
                None => {}
            }
        }
        for (entry, vm) in imported.entries.iter().zip(vms) {
            cib.add_entry(layout, entry, vm);
        }
        sort_by_key(&mut added, |vm| order.ranks[*vm]);
        for vm in added {
            let guest = layout.simulator.guest(&cluster.vms[vm]);
            let demand: Vec<i64> =
                imported.demand_of_added_vm(guest.configured, guest.vcpus).collect();
            let profile = Profile {
                priority: imported.priority_number(cluster.vms[vm].priority),
                stickiness: imported.stickiness,
                ..Profile::from_vm(layout, vm)
            };
            cib.add(Some(vm), profile, Control::Managed, &demand);
        }
        if !imported.groups_with_new_rules.is_empty() {
            let mut positions = vec![None; cluster.vms.len()];
            for (position, resource) in cib.resources.iter().enumerate() {
                if let Some(vm) = resource.vm {
                    positions[vm] = Some(position);
                }
            }
            let has_plan_rule =
                |vm: VmIndex| imported.groups_with_new_rules.contains(&cluster.vms[vm].group);
            (cib.sets, cib.is_approximate) = colocation_sets(cluster, &positions, has_plan_rule);
        }
        cib.is_approximate |= imported.is_approximate;
        cib.follow_moved_vms(imported);
        let has_left = |host: HostIndex| {
            let was_emptied = layout.vm_counts[host] == 0
                && layout.original.is_some_and(|original| original.0.contains(&Some(host)));
            was_emptied || !layout.hard.is_open(host)
        };
        cib.relocated = (0..imported.entries.len())
            .filter(|resource| {
                cib.kind(*resource) == ResourceKind::Primitive
                    && cib.home(*resource).is_some_and(has_left)
            })
            .collect();
        cib
    }

    /// Adds an imported resource. `vm` is `None` if it is not a VM, or if the VM has no host.
    fn add_entry(&mut self, layout: &Layout<'a>, entry: &Entry, vm: Option<VmIndex>) {
        let stored = &entry.stored;
        let control = match vm {
            _ if stored.unmanaged => Control::Unmanaged,
            Some(vm) if !layout.is_managed(vm) => Control::Unmanaged,
            None if stored.disabled || stored.kind == ResourceKind::Vm => Control::Disabled,
            _ => Control::Managed,
        };
        let mut profile = vm.map(|vm| Profile::from_vm(layout, vm)).unwrap_or_default();
        (profile.priority, profile.stickiness) = (entry.priority, stored.stickiness);
        if stored.kind != ResourceKind::Vm {
            profile.home = entry.hosts.first().copied();
        }
        let mut instances = Instances::default();
        if stored.kind == ResourceKind::Clone {
            let sorted = |hosts: &[HostIndex]| {
                layout.cluster.host_indices().filter(|host| hosts.contains(host)).collect()
            };
            (instances.running, instances.promoted) =
                (sorted(&entry.hosts), sorted(&entry.promoted_hosts));
        }
        self.instances.push(instances);
        self.add(vm, profile, control, &entry.demand);
    }

    /// Adds a resource with its own profile, and with the same demand to run and to restart.
    fn add(&mut self, vm: Option<VmIndex>, profile: Profile<'a>, control: Control, demand: &[i64]) {
        let position = self.resources.len();
        self.profiles.push(Profile { sole_resource: Some(position), ..profile });
        let rank = position as u32;
        self.resources.push(Resource { vm, profile: position, rank, slot: rank, control });
        Rc::make_mut(&mut self.demands).extend(demand.iter().chain(demand));
    }

    /// Moves the primitives that must share a node with a VM that the placement has moved.
    fn follow_moved_vms(&mut self, imported: &ImportedConfig) {
        let has_moved = |cib: &Cib, resource: usize| {
            cib.home(resource) != imported.entries[resource].hosts.first().copied()
        };
        // Repeat until nothing moves, because a follower can have followers of its own.
        let mut is_changed = true;
        while std::mem::take(&mut is_changed) {
            for colocation in
                imported.colocations.iter().filter(|colocation| colocation.score == INFINITY)
            {
                let [dependent, primary] = [colocation.dependent, colocation.primary]
                    .map(|resource| self.first_member(resource));
                for (leader, follower) in [(dependent, primary), (primary, dependent)] {
                    if self.kind(follower) == ResourceKind::Primitive
                        && imported.entries[leader].hosts == imported.entries[follower].hosts
                        && self.home(leader).is_some()
                        && has_moved(self, leader)
                        && !has_moved(self, follower)
                    {
                        self.profiles[follower].home = self.home(leader);
                        is_changed = true;
                    }
                }
            }
        }
    }

    /// This state with one choice for each fact that edits since the import have left open. `None`
    /// if there are no such facts.
    pub(super) fn with_chosen_hosts(
        &self,
        layout: &Layout,
        choices: &mut Choices,
    ) -> Option<Cib<'a>> {
        // A new host is allowed if the possible owners came from bans, but not in an opt-in
        // cluster.
        let new_hosts = &self.imported?.new_hosts;
        let has_owners =
            !new_hosts.is_empty() && self.profiles.iter().any(|profile| profile.allowed.is_some());
        (has_owners || !self.relocated.is_empty()).then_some(())?;
        let mut chosen = self.clone();
        if has_owners {
            chosen.unrestricted = choices.pick(&[&new_hosts[..], &[]])?;
        }
        for resource in std::mem::take(&mut chosen.relocated) {
            let scores = &self.entry(resource)?.scores;
            let mut hosts: Vec<HostIndex> = layout.hard.open_hosts().collect();
            hosts.retain(|host| !scores.contains(&(*host, -INFINITY)));
            chosen.profiles[resource].home = choices.pick(&hosts);
        }
        Some(chosen)
    }

    /// The state of an imported cluster after a transition. `None` if it is unchanged or not
    /// imported.
    pub(super) fn after_transition(
        &self,
        hosts: &[Option<HostIndex>],
        instances: &[Instances],
    ) -> Option<Cib<'a>> {
        self.imported?;
        let primitives = (0..self.resources.len()).filter(|resource| self.is_primitive(*resource));
        let moved: Vec<usize> =
            primitives.filter(|resource| self.home(*resource) != hosts[*resource]).collect();
        if moved.is_empty() && self.instances == instances {
            return None;
        }
        let mut next = self.clone();
        next.instances = instances.to_vec();
        for resource in moved {
            next.profiles[resource].home = hosts[resource];
        }
        // A clone that has left its home gets its first running node. Other resources have no
        // instances, and keep their home.
        for (profile, instances) in next.profiles.iter_mut().zip(instances) {
            if !profile.home.is_some_and(|home| instances.running.contains(&home)) {
                profile.home = instances.running.first().copied().or(profile.home);
            }
        }
        Some(next)
    }

    /// Fills `list` with the resources of these profiles, in the order of the configuration.
    pub(super) fn list_resources(&self, profiles: &[usize], list: &mut Vec<usize>) {
        list.clear();
        let longest = profiles.iter().max_by_key(|profile| self.by_profile[**profile].len());
        list.extend(longest.map_or(&[][..], |profile| &self.by_profile[*profile]));
        for profile in profiles.iter().filter(|profile| Some(*profile) != longest) {
            for resource in &self.by_profile[*profile] {
                insert_by_rank(&self.resources, list, *resource);
            }
        }
    }

    pub(super) fn entry(&self, resource: usize) -> Option<&'a Entry> {
        self.imported?.entries.get(resource)
    }

    pub(super) fn kind(&self, resource: usize) -> ResourceKind {
        self.entry(resource).map_or(ResourceKind::Vm, |entry| entry.stored.kind)
    }

    pub(super) fn is_primitive(&self, resource: usize) -> bool {
        matches!(self.kind(resource), ResourceKind::Vm | ResourceKind::Primitive)
    }

    pub(super) fn is_clone(&self, resource: usize) -> bool {
        self.kind(resource) == ResourceKind::Clone
    }

    pub(super) fn group(&self, resource: usize) -> Option<usize> {
        self.entry(resource)?.group
    }

    pub(super) fn members(&self, resource: usize) -> &'a [usize] {
        self.entry(resource).map_or(&[], |entry| &entry.members)
    }

    /// The first member of a group, or any other resource itself.
    pub(super) fn first_member(&self, resource: usize) -> usize {
        self.members(resource).first().copied().unwrap_or(resource)
    }

    pub(super) fn last_member(&self, resource: usize) -> usize {
        self.members(resource).last().copied().unwrap_or(resource)
    }

    pub(super) fn profile(&self, resource: usize) -> &Profile<'a> {
        &self.profiles[self.resources[resource].profile]
    }

    /// The node that a resource runs on before the transition.
    pub(super) fn home(&self, resource: usize) -> Option<HostIndex> {
        self.profile(self.first_member(resource)).home
    }

    /// The demand of a resource by attribute, either to restart or while it runs.
    pub(super) fn demand(&self, resource: usize, is_restart: bool) -> &[i64] {
        let slot = self.resources[resource].slot as usize;
        let start = (2 * slot + usize::from(is_restart)) * self.attribute_count;
        &self.demands[start..start + self.attribute_count]
    }

    /// The capacity of a host by attribute.
    pub(super) fn capacity(&self, host: HostIndex) -> &[i64] {
        &self.capacities[host.position() * self.attribute_count..][..self.attribute_count]
    }

    pub(super) fn node_count(&self) -> usize {
        self.nodes_by_name.len()
    }

    /// The number of colocation constraints whose direction the plan does not specify.
    pub(in crate::scheduler) fn rule_count(&self) -> usize {
        self.sets.len()
    }

    /// Whether the default strategy recovers from this failure alike in every direction of the rules.
    ///
    /// That holds for a simple set of two that are neighbors in the order, if one of them stays. The
    /// other avoids its node in both directions, so that node's count decides nothing.
    pub fn ignores_directions(&self, layout: &Layout, failed: &[HostIndex]) -> bool {
        let is_up = |host: &HostIndex| layout.hard.is_open(*host) && !failed.contains(host);
        let nodes = layout.hard.open_hosts().filter(is_up).count();
        let stays = |resource: usize| self.shortcuts.homes[resource].as_ref().is_some_and(is_up);
        self.sets.iter().all(|set| {
            let [first, second] = set.members[..] else {
                return false;
            };
            set.has_closed_form(nodes)
                && second == first + 1
                && self.profile(first).priority == self.profile(second).priority
                && (stays(first) || stays(second))
        })
    }

    /// Whether all VMs have one priority, and no constraints but simple sets for this many nodes.
    pub(in crate::scheduler) fn has_only_simple_sets(&self, nodes: usize) -> bool {
        self.sets.iter().all(|set| set.has_closed_form(nodes))
            && self.profiles.iter().all(|profile| {
                profile.priority == self.profiles[0].priority && !profile.has_owners()
            })
    }

    /// Whether every resource runs on a node that is in service and permitted for it.
    pub(super) fn may_all_stay(&self, layout: &Layout) -> bool {
        self.profiles.iter().all(|profile| {
            let is_allowed = |home| {
                profile.allowed.is_none_or(|set| layout.cluster.allowed_sets[set].contains(home))
            };
            profile.home.is_some_and(|home| layout.hard.is_open(home) && is_allowed(home))
        })
    }

    /// Whether a restarting VM may be assigned before a running one, and so take its place.
    pub(in crate::scheduler) fn may_displace(&self) -> bool {
        let first_priority = self.profiles.first().map(|profile| profile.priority);
        self.profiles.iter().any(|profile| {
            Some(profile.priority) != first_priority
                || self.imported.is_some()
                || profile.sole_resource.is_some()
                || profile.has_owners()
        })
    }
}

/// The resources by their ranks.
pub(super) fn in_rank_order(ranks: &[u32]) -> Vec<usize> {
    let mut resources = vec![0; ranks.len()];
    for (resource, rank) in ranks.iter().enumerate() {
        resources[*rank as usize] = resource;
    }
    resources
}

/// Inserts a resource into a list that is in the order of the configuration.
fn insert_by_rank(resources: &[Resource], list: &mut Vec<usize>, resource: usize) {
    let position = list.partition_point(|other| resources[*other].rank < resources[resource].rank);
    list.insert(position, resource);
}

impl<'a> Profile<'a> {
    /// Whether it has possible or preferred owners.
    pub(super) fn has_owners(&self) -> bool {
        self.allowed.is_some() || !self.preferred.is_empty()
    }

    /// The second preferred host, if the first is the present one and there are no other owners.
    pub(super) fn restart_host(&self) -> Option<HostIndex> {
        let [first, second] = *self.preferred else {
            return None;
        };
        (self.allowed.is_none() && self.home == Some(first) && first != second).then_some(second)
    }

    /// The profile of a VM in a configuration that is derived from a plan.
    fn from_plan(layout: &Layout<'a>, vm: VmIndex) -> Profile<'a> {
        Profile {
            // The plan's highest priority has the lowest number, which is the reverse of Pacemaker.
            priority: -(layout.cluster.vms[vm].priority as i32),
            stickiness: STICKINESS,
            ..Profile::from_vm(layout, vm)
        }
    }

    fn from_vm(layout: &Layout<'a>, index: VmIndex) -> Profile<'a> {
        let vm = &layout.cluster.vms[index];
        Profile {
            home: layout.host_of(index),
            allowed: vm.claim.allowed,
            preferred: layout.preferred(index),
            ..Profile::default()
        }
    }
}
