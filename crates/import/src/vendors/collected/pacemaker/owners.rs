//! Derives the owners and affinity of VMs from their own scores and from the resources that they need.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

use super::super::Collected;
use super::super::cluster::Finding;
use super::constraints::add_rule;
use super::graph::Graph;
use crate::model::pacemaker::{Colocation, Configuration, INFINITY, Resource, add_scores};
use crate::model::{CheckKind, NoteResult};

const CONFINED: Finding = (
    CheckKind::Capacity,
    NoteResult::Read,
    "These VMs need a resource that can run on one node only: {}. Look for its failed probes, fail counts and bans with “crm_mon -1 --include=all”.",
);

/// A resource that runs only where another one does.
struct Dependency {
    dependent: usize,
    primary: usize,
    needs_promotion: bool,
    has_rule: bool,
}

pub(super) fn apply(
    cluster: &mut Collected,
    graph: &mut Graph<'_>,
    configuration: &mut Configuration,
) {
    let dependencies = dependencies(graph, configuration);
    let hosts = cluster.other_hosts(&[]);
    let banned: Vec<BTreeSet<usize>> = hosts
        .iter()
        .map(|host| banned_on(graph, &dependencies, host))
        .collect();
    for (position, vm) in &graph.vms {
        let resource = &mut graph.resources[*position];
        let mut allowed = Vec::new();
        for (host, banned) in hosts.iter().zip(&banned) {
            if !banned.contains(position) {
                allowed.push(host.clone());
            } else if total_score(resource, host) >= 0 {
                resource.indirect_bans.push(host.clone());
            }
        }
        if allowed.len() == 1 && !resource.indirect_bans.is_empty() {
            cluster.flag_vm(CONFINED, *vm);
        }
        cluster.restrict(*vm, &allowed);
        if resource.scores.values().any(|score| *score > 0) {
            allowed.retain(|host| total_score(resource, host) > 0);
            allowed.sort_by_key(|host| {
                (
                    Reverse(total_score(resource, host)),
                    !resource.hosts.contains(host),
                )
            });
            cluster.plan.vms[*vm].preferred_owners = allowed;
        }
    }
    for resource in restarted_by_moves(cluster, graph, configuration, &dependencies) {
        if let Some(vm) = graph.vms.get(&resource) {
            cluster.plan.vms[*vm].restarts_to_move = true;
        }
    }
    for together in sharing_a_node(graph, dependencies.iter().filter(|one| !one.has_rule)) {
        let first = &graph.resources[together[0]];
        let rule = add_rule(
            cluster,
            graph,
            first.group.as_ref().unwrap_or(&first.name),
            INFINITY,
            &together,
        );
        for member in together
            .iter()
            .filter(|one| rule.is_some() && graph.vms.contains_key(one))
        {
            let mut marker = Colocation::default();
            marker.dependent.clone_from(&graph.resources[*member].name);
            (marker.primary, marker.score, marker.rule) =
                (marker.dependent.clone(), INFINITY, rule.clone());
            configuration.colocations.push(marker);
        }
    }
}

/// The score on a host, with stickiness.
fn total_score(resource: &Resource, host: &String) -> i32 {
    let stickiness = if resource.hosts.contains(host) {
        resource.stickiness.max(0)
    } else {
        0
    };
    add_scores(resource.scores.get(host).copied().unwrap_or(0), stickiness)
}

/// The mandatory colocations, including those inside groups.
fn dependencies(graph: &Graph<'_>, configuration: &Configuration) -> Vec<Dependency> {
    let pairs = graph
        .members
        .values()
        .flat_map(|members| members.windows(2));
    let in_groups = pairs.map(|pair| Dependency {
        dependent: pair[1],
        primary: pair[0],
        needs_promotion: false,
        has_rule: false,
    });
    let parts = |name: &str| graph.find(name).first().map(|one| graph.parts(*one));
    let mandatory = configuration
        .colocations
        .iter()
        .filter(|one| one.score == INFINITY);
    let explicit = mandatory.filter_map(|colocation| {
        Some(Dependency {
            dependent: *parts(&colocation.dependent)?.first()?,
            primary: *parts(&colocation.primary)?.last()?,
            needs_promotion: colocation.promoted,
            has_rule: colocation.rule.is_some(),
        })
    });
    in_groups.chain(explicit).collect()
}

/// The resources that cannot run on a host, and all that depend on them.
fn banned_on(graph: &Graph<'_>, dependencies: &[Dependency], host: &String) -> BTreeSet<usize> {
    let all = 0..graph.resources.len();
    let mut direct: Vec<usize> = all
        .filter(|one| total_score(&graph.resources[*one], host) < 0)
        .collect();
    let mut dependents: BTreeMap<usize, Vec<usize>> = BTreeMap::new();
    for one in dependencies {
        let promotion = graph.resources[one.primary].promotion_scores.get(host);
        if one.needs_promotion && promotion.is_none_or(|score| *score < 0) {
            direct.push(one.dependent);
        }
        dependents
            .entry(one.primary)
            .or_default()
            .push(one.dependent);
    }
    take_reachable(&mut dependents, direct)
}

/// The resources that cannot migrate live, and those that both move with one and start after it.
fn restarted_by_moves(
    cluster: &Collected,
    graph: &Graph<'_>,
    configuration: &Configuration,
    dependencies: &[Dependency],
) -> BTreeSet<usize> {
    let parts = |name: &str| graph.find(name).first().map(|one| graph.parts(*one));
    let mandatory = configuration.orders.iter().filter(|order| !order.optional);
    let explicit = mandatory
        .filter_map(|order| Some((*parts(&order.first)?.last()?, *parts(&order.then)?.first()?)));
    let in_groups = graph
        .members
        .values()
        .flat_map(|members| members.windows(2).map(|pair| (pair[0], pair[1])));
    let mut sets = BTreeMap::new();
    for (number, set) in sharing_a_node(graph, dependencies.iter())
        .into_iter()
        .enumerate()
    {
        sets.extend(set.into_iter().map(|member| (member, number)));
    }
    let mut followers: BTreeMap<usize, Vec<usize>> = BTreeMap::new();
    for (first, then) in explicit.chain(in_groups) {
        if sets.contains_key(&first) && sets.get(&first) == sets.get(&then) {
            followers.entry(first).or_default().push(then);
        }
    }
    let restarts = |one: &usize| {
        graph
            .vms
            .get(one)
            .is_none_or(|vm| cluster.plan.vms[*vm].restarts_to_move)
    };
    let sources = followers.keys().copied().filter(restarts).collect();
    take_reachable(&mut followers, sources)
}

/// The sets of resources that share a node because of these dependencies.
fn sharing_a_node<'a>(
    graph: &Graph<'_>,
    dependencies: impl Iterator<Item = &'a Dependency>,
) -> Vec<Vec<usize>> {
    let mut neighbors: BTreeMap<usize, Vec<usize>> = BTreeMap::new();
    for one in dependencies {
        let is_promoted_once =
            one.needs_promotion && graph.resources[one.primary].promoted_max == 1;
        if is_promoted_once || !graph.is_clone(one.primary) {
            neighbors
                .entry(one.primary)
                .or_default()
                .push(one.dependent);
            neighbors
                .entry(one.dependent)
                .or_default()
                .push(one.primary);
        }
    }
    let mut sets = Vec::new();
    while let Some(&first) = neighbors.keys().next() {
        sets.push(Vec::from_iter(take_reachable(&mut neighbors, vec![first])));
    }
    sets
}

/// Everything that the edges lead to from `pending`. The edges that were followed are removed.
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
