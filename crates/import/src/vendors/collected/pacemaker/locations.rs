//! Calculates each resource's node scores from location constraints, node health and failures.
//!
//! Sources: “Resource Constraints” and “Rules” in Pacemaker Explained.
//!
//! A *score* is a resource's preference for a node. Scores add up, and `-INFINITY` is a ban.
//! *Promotion scores* decide where an instance of a clone can take the promoted role. Both are
//! keyed by `node.host`, the name in the plan, whereas constraints use `node.name`.

use std::collections::BTreeMap;

use headroom_model::base::{Interner, Lookup};
use headroom_model::model::pacemaker::{INFINITY, ResourceKind, add_scores};

use super::super::CollectedCluster;
use super::super::cluster::UNREAD_RULE;
use super::Node;
use super::graph::ResourceGraph;
use super::resources::Primitive;
use super::status::Status;
use super::values::{is_promoted_role, score};
use super::xml::Element;

/// The maximum number of (constraint, resource) pairs that are read.
const MAX_APPLICATIONS: usize = 200_000;

/// A score that a constraint gives to a host.
struct Location<'a> {
    host: &'a str,
    score: i32,
    is_for_promotion: bool,
}

fn add_score(scores: &mut BTreeMap<String, i32>, host: &str, score: i32) {
    let sum = scores.entry(host.to_owned()).or_default();
    *sum = add_scores(*sum, score);
}

/// Adds the scores of all location constraints to the resources. In an opt-in cluster, a resource
/// runs only on nodes that a constraint names.
pub(super) fn apply_constraints(
    cluster: &mut CollectedCluster,
    graph: &mut ResourceGraph<'_>,
    cib: &Element,
    nodes: &[Node<'_>],
    is_opt_in: bool,
) {
    // A resource with exclusive discovery runs only on the nodes of such constraints.
    let mut exclusive: Lookup<usize, Interner<&str>> = Lookup::default();
    let mut applications = 0;
    for constraint in cib.select("configuration/constraints/rsc_location") {
        let in_sets = constraint.select("resource_set/resource_ref").into_iter();
        let ids = in_sets.map(|reference| reference.get("id")).chain([constraint.get("rsc")]);
        let resources = ids
            .flat_map(|id| graph.find(id))
            .flat_map(|resource| graph.members_or_self(*resource).into_iter().enumerate());
        // (position within its group, resource index)
        let targets: Vec<(usize, usize)> =
            resources.take(MAX_APPLICATIONS - applications).collect();
        applications += targets.len();
        let Some(locations) =
            evaluate_constraint(constraint, nodes).filter(|_| applications < MAX_APPLICATIONS)
        else {
            cluster.flag(UNREAD_RULE, constraint.get("id"));
            continue;
        };
        for (position, resource_index) in targets {
            let resource = &mut graph.resources[resource_index];
            for location in &locations {
                if location.is_for_promotion {
                    add_score(&mut resource.promotion_scores, location.host, location.score);
                    continue;
                }
                // A group's score goes to its first member, which the others follow.
                add_score(
                    &mut resource.scores,
                    location.host,
                    if position == 0 { location.score } else { 0 },
                );
                if constraint.get("resource-discovery") == "exclusive" {
                    exclusive.entry(resource_index).or_default().insert(location.host);
                }
            }
        }
    }
    let resources = graph.resources.iter_mut().enumerate();
    for (resource_index, resource) in
        resources.filter(|(_, resource)| resource.kind != ResourceKind::Group)
    {
        for node in nodes {
            let is_excluded = exclusive
                .get(&resource_index)
                .is_some_and(|hosts| !hosts.contains(node.host.as_str()));
            if is_excluded || (is_opt_in && !resource.scores.contains_key(&node.host)) {
                add_score(&mut resource.scores, &node.host, -INFINITY);
            }
        }
        // Zeros are dropped only now, because they allow a node in an opt-in cluster.
        resource.scores.retain(|_, score| *score != 0);
    }
}

/// Whether each location constraint concerns only the node that it names, and so no new one.
pub(super) fn name_their_nodes(cib: &Element) -> bool {
    cib.select("configuration/constraints/rsc_location").iter().all(|constraint| {
        !constraint.get("node").is_empty() && constraint.get("resource-discovery") != "exclusive"
    })
}

/// Bans the nodes that are unhealthy or on which a resource has failed, and adds the promotion scores.
pub(super) fn apply_status(
    graph: &mut ResourceGraph<'_>,
    primitives: &[Primitive<'_>],
    nodes: &[Node<'_>],
    status: &Status<'_>,
    unhealthy: &[String],
) {
    for primitive in primitives {
        let Some(&position) = graph.find(primitive.id).first() else {
            continue;
        };
        let resource = &mut graph.resources[position];
        for node in nodes {
            let is_unhealthy = unhealthy.contains(&node.host)
                && !primitive.meta.is_enabled("allow-unhealthy-nodes");
            if is_unhealthy
                || status.has_hard_error(primitive.id, node.name)
                || has_reached_threshold(primitive, node)
            {
                add_score(&mut resource.scores, &node.host, -INFINITY);
            }
            if resource.promoted_max > 0 {
                let promotion_score =
                    attribute_scores(node, &format!("master-{}", primitive.id)).next();
                add_score(
                    &mut resource.promotion_scores,
                    &node.host,
                    // Without the attribute, a negative score counts against promotion here.
                    promotion_score.unwrap_or(-1),
                );
            }
        }
    }
}

/// Whether a resource has failed too often on a node. A threshold of 0 disables the limit.
fn has_reached_threshold(primitive: &Primitive<'_>, node: &Node<'_>) -> bool {
    let threshold = primitive.meta.score("migration-threshold").unwrap_or(INFINITY);
    threshold > 0 && fail_count(primitive, node) >= threshold
}

pub(super) fn fail_count(primitive: &Primitive<'_>, node: &Node<'_>) -> i32 {
    attribute_scores(node, &format!("fail-count-{}", primitive.id)).fold(0, add_scores)
}

/// The values of a node attribute, including those for single operations and clone instances.
///
/// Their keys have a suffix, as in `fail-count-db#monitor_10000` and `master-db:0`.
fn attribute_scores<'a>(node: &'a Node<'a>, name: &'a str) -> impl Iterator<Item = i32> {
    let candidates = node.attributes.pairs.range::<&str, _>(name..);
    let suffixes = candidates.map_while(move |(key, value)| Some((key.strip_prefix(name)?, value)));
    let matching =
        suffixes.filter(|(suffix, _)| suffix.is_empty() || suffix.starts_with(['#', ':']));
    matching.filter_map(|(_, value)| score(value))
}

/// The scores that a constraint gives to the nodes. Returns `None` if it uses a pattern, a date or
/// another unsupported feature.
fn evaluate_constraint<'a>(
    constraint: &Element,
    nodes: &'a [Node<'_>],
) -> Option<Vec<Location<'a>>> {
    if !constraint.get("rsc-pattern").is_empty()
        || constraint.children_named("lifetime").next().is_some()
    {
        return None;
    }
    let has_promoted_role = |element: &Element| is_promoted_role(element.get("role"));
    let mut locations = Vec::new();
    for node in nodes {
        let mut push = |score: i32, source: &Element| {
            locations.push(Location {
                host: &node.host,
                score,
                is_for_promotion: has_promoted_role(source)
                    || constraint.children_named("resource_set").any(has_promoted_role),
            });
        };
        if constraint.get("node").eq_ignore_ascii_case(node.name) {
            push(score(constraint.get("score"))?, constraint);
        }
        for rule in constraint.children_named("rule") {
            match (is_satisfied(rule, node)?, rule.get("score-attribute")) {
                (false, _) => {}
                (true, "") => push(score(rule.get("score"))?, rule),
                (true, name) => push(node.attributes.score(name).unwrap_or(-INFINITY), rule),
            }
        }
    }
    Some(locations)
}

/// Evaluates a rule or one of its conditions with a node's current attributes. Returns `None` if it
/// is unsupported.
fn is_satisfied(condition: &Element, node: &Node<'_>) -> Option<bool> {
    if condition.name == "rule" && condition.get("id-ref").is_empty() {
        let results = condition.children.iter().map(|child| is_satisfied(child, node));
        let results: Vec<bool> = results.collect::<Option<_>>()?;
        return Some(if condition.get("boolean-op") == "or" {
            results.contains(&true)
        } else {
            !results.contains(&false)
        });
    }
    if condition.name != "expression" || !matches!(condition.get("value-source"), "" | "literal") {
        return None;
    }
    // Names with `#` are built in, except for the health attributes, which nodes store.
    let actual = match condition.get("attribute") {
        "#uname" => Some(node.name),
        "#id" => Some(node.id),
        "#kind" => Some("cluster"),
        name if name.starts_with('#') && !name.starts_with("#health") => return None,
        name => node.attributes.pairs.get(name).copied(),
    };
    let (operation, expected) = (condition.get("operation"), condition.get("value"));
    let actual = match (operation, actual) {
        (_, None) => return Some(matches!(operation, "not_defined" | "ne")),
        ("defined" | "not_defined", _) => return Some(operation == "defined"),
        (_, Some(actual)) => actual,
    };
    let order = match (condition.get("type"), operation) {
        ("string", _) | ("", "eq" | "ne") => {
            actual.to_ascii_lowercase().cmp(&expected.to_ascii_lowercase())
        }
        ("" | "integer" | "number", _) => actual.parse::<i64>().ok()?.cmp(&expected.parse().ok()?),
        _ => return None,
    };
    match operation {
        "eq" => Some(order.is_eq()),
        "ne" => Some(order.is_ne()),
        "lt" => Some(order.is_lt()),
        "lte" => Some(order.is_le()),
        "gt" => Some(order.is_gt()),
        "gte" => Some(order.is_ge()),
        _ => None,
    }
}
