//! Derives the owners and affinity of VMs from their own scores and from the resources that they
//! need.
//!
//! Mandatory colocations form a dependency graph. Bans propagate through it by depth-first search,
//! and its connected components become affinity rules.
//!
//! Invariant: a resource counts as banned from every host from which one of its dependencies is
//! banned.
//!
//! *Owners* are the hosts on which a VM may or prefers to run. A *colocation* places a dependent
//! resource with its primary. A negative score is a *ban*. Resources are identified by their index
//! in `graph.resources`, and `graph.vms` maps that to an index in the plan's VMs.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

use headroom_model::base::Lookup;
use headroom_model::model::CheckKind;
use headroom_model::model::pacemaker::{Colocation, Configuration, INFINITY, Resource, add_scores};

use super::super::CollectedCluster;
use super::super::cluster::Finding;
use super::constraints::add_rule;
use super::graph::ResourceGraph;

const CONFINED: Finding = Finding::informational(
    CheckKind::Capacity,
    "These VMs need a resource that can run on one node only: {}. Look for its failed probes, fail counts and bans with “crm_mon -1 --include=all”.",
);

/// A resource that runs only where another one does.
struct Dependency {
    dependent: usize,
    primary: usize,
    /// Whether the dependent needs a promoted instance of the primary.
    needs_promotion: bool,
    /// Whether the plan already has a placement rule for this colocation.
    has_rule: bool,
}

/// Sets each VM's possible and preferred owners and whether it restarts to move, and adds the
/// implied affinity rules.
pub(super) fn apply(
    cluster: &mut CollectedCluster,
    graph: &mut ResourceGraph<'_>,
    configuration: &mut Configuration,
) {
    let dependencies = dependencies(graph, configuration);
    // All hosts, and the resources that are banned from each.
    let hosts = cluster.other_hosts(&[]);
    let banned: Vec<BTreeSet<usize>> =
        hosts.iter().map(|host| banned_on(graph, &dependencies, host)).collect();
    for (position, vm) in &graph.vms {
        let resource = &mut graph.resources[*position];
        let mut allowed = Vec::new();
        for (host, banned) in hosts.iter().zip(&banned) {
            if !banned.contains(position) {
                allowed.push(host.clone());
            } else if total_score(resource, host) >= 0 {
                // The VM's own score allows this host, so the ban comes from a dependency.
                resource.indirect_bans.push(host.clone());
            }
        }
        if allowed.len() == 1 && !resource.indirect_bans.is_empty() {
            cluster.flag_vm(CONFINED, *vm);
        }
        cluster.restrict(*vm, &allowed);
        if resource.scores.values().any(|score| *score > 0) {
            allowed.retain(|host| total_score(resource, host) > 0);
            // The highest score comes first, and the current host wins ties.
            allowed.sort_by_key(|host| {
                (Reverse(total_score(resource, host)), !resource.hosts.contains(host))
            });
            cluster.plan.vms[*vm].preferred_owners = allowed;
        }
    }
    for resource in restarted_by_moves(cluster, graph, configuration, &dependencies) {
        if let Some(vm) = graph.vms.get(&resource) {
            cluster.plan.vms[*vm].restarts_to_move = true;
        }
    }
    for colocated in
        colocated_sets(graph, dependencies.iter().filter(|dependency| !dependency.has_rule))
    {
        let first = &graph.resources[colocated[0]];
        let rule = add_rule(
            cluster,
            graph,
            first.group.as_ref().unwrap_or(&first.name),
            INFINITY,
            &colocated,
        );
        for member in
            colocated.iter().filter(|resource| rule.is_some() && graph.vms.contains_key(resource))
        {
            // A colocation of the VM with itself marks the rule as derived from the CIB.
            let mut marker = Colocation::default();
            marker.dependent.clone_from(&graph.resources[*member].name);
            (marker.primary, marker.score, marker.rule) =
                (marker.dependent.clone(), INFINITY, rule.clone());
            configuration.colocations.push(marker);
        }
    }
}

/// Records the hosts from which a VM itself is banned, unless a dependency rules out others.
pub(super) fn record_avoided_hosts(cluster: &mut CollectedCluster, graph: &ResourceGraph<'_>) {
    for (position, vm) in &graph.vms {
        let owners = &cluster.plan.vms[*vm].possible_owners;
        if !owners.is_empty() && graph.resources[*position].indirect_bans.is_empty() {
            cluster.plan.vms[*vm].limited_by.avoided_hosts = cluster.other_hosts(owners);
        }
    }
}

/// The score on a host, with stickiness.
fn total_score(resource: &Resource, host: &String) -> i32 {
    let stickiness = if resource.hosts.contains(host) { resource.stickiness.max(0) } else { 0 };
    add_scores(resource.scores.get(host).copied().unwrap_or(0), stickiness)
}

/// The mandatory colocations, including those inside groups.
fn dependencies(graph: &ResourceGraph<'_>, configuration: &Configuration) -> Vec<Dependency> {
    let pairs = graph.members.values().flat_map(|members| members.windows(2));
    let in_groups = pairs.map(|pair| Dependency {
        dependent: pair[1],
        primary: pair[0],
        needs_promotion: false,
        has_rule: false,
    });
    let members_of =
        |name: &str| graph.find(name).first().map(|resource| graph.members_or_self(*resource));
    let mandatory =
        configuration.colocations.iter().filter(|colocation| colocation.score == INFINITY);
    // Each group member depends on the previous one. Linking the dependent's first member to the
    // primary's last therefore covers both groups in full.
    let explicit = mandatory.filter_map(|colocation| {
        Some(Dependency {
            dependent: *members_of(&colocation.dependent)?.first()?,
            primary: *members_of(&colocation.primary)?.last()?,
            needs_promotion: colocation.promoted,
            has_rule: colocation.rule.is_some(),
        })
    });
    in_groups.chain(explicit).collect()
}

/// The resources that cannot run on a host, and all that depend on them.
fn banned_on(
    graph: &ResourceGraph<'_>,
    dependencies: &[Dependency],
    host: &String,
) -> BTreeSet<usize> {
    let resources = 0..graph.resources.len();
    let mut directly_banned: Vec<usize> =
        resources.filter(|resource| total_score(&graph.resources[*resource], host) < 0).collect();
    let mut dependents: BTreeMap<usize, Vec<usize>> = BTreeMap::new();
    for dependency in dependencies {
        let promotion = graph.resources[dependency.primary].promotion_scores.get(host);
        if dependency.needs_promotion && promotion.is_none_or(|score| *score < 0) {
            directly_banned.push(dependency.dependent);
        }
        dependents.entry(dependency.primary).or_default().push(dependency.dependent);
    }
    take_reachable(&mut dependents, directly_banned)
}

/// The resources that cannot migrate live, and those that both move with one and start after it.
fn restarted_by_moves(
    cluster: &CollectedCluster,
    graph: &ResourceGraph<'_>,
    configuration: &Configuration,
    dependencies: &[Dependency],
) -> BTreeSet<usize> {
    let members_of =
        |name: &str| graph.find(name).first().map(|resource| graph.members_or_self(*resource));
    let mandatory = configuration.orders.iter().filter(|order| !order.optional);
    let explicit = mandatory.filter_map(|order| {
        Some((*members_of(&order.first)?.last()?, *members_of(&order.then)?.first()?))
    });
    let in_groups = graph
        .members
        .values()
        .flat_map(|members| members.windows(2).map(|pair| (pair[0], pair[1])));
    let mut set_of_resource = Lookup::default();
    for (set_index, set) in colocated_sets(graph, dependencies.iter()).into_iter().enumerate() {
        set_of_resource.extend(set.into_iter().map(|member| (member, set_index)));
    }
    let mut followers: BTreeMap<usize, Vec<usize>> = BTreeMap::new();
    for (first, then) in explicit.chain(in_groups) {
        if set_of_resource.contains_key(&first)
            && set_of_resource.get(&first) == set_of_resource.get(&then)
        {
            followers.entry(first).or_default().push(then);
        }
    }
    // A resource that is not a VM counts as unable to migrate live.
    let restarts = |resource: &usize| {
        graph.vms.get(resource).is_none_or(|vm| cluster.plan.vms[*vm].restarts_to_move)
    };
    let sources = followers.keys().copied().filter(restarts).collect();
    take_reachable(&mut followers, sources)
}

/// The connected components of resources that these dependencies force onto one node.
fn colocated_sets<'a>(
    graph: &ResourceGraph<'_>,
    dependencies: impl Iterator<Item = &'a Dependency>,
) -> Vec<Vec<usize>> {
    let mut neighbors: BTreeMap<usize, Vec<usize>> = BTreeMap::new();
    for dependency in dependencies {
        // A clone runs on several nodes, so it keeps its dependents together only if they need its
        // single promoted instance.
        let is_promoted_once =
            dependency.needs_promotion && graph.resources[dependency.primary].promoted_max == 1;
        if is_promoted_once || !graph.is_clone(dependency.primary) {
            neighbors.entry(dependency.primary).or_default().push(dependency.dependent);
            neighbors.entry(dependency.dependent).or_default().push(dependency.primary);
        }
    }
    let mut sets = Vec::new();
    while let Some(&first) = neighbors.keys().next() {
        sets.push(Vec::from_iter(take_reachable(&mut neighbors, vec![first])));
    }
    sets
}

/// Returns all vertices reachable from `pending`, and removes the traversed edges.
fn take_reachable(
    edges: &mut BTreeMap<usize, Vec<usize>>,
    mut pending: Vec<usize>,
) -> BTreeSet<usize> {
    let mut reached = BTreeSet::new();
    while let Some(next) = pending.pop() {
        reached.insert(next);
        pending.extend(edges.remove(&next).unwrap_or_default());
    }
    reached
}
