//! Expands colocation and order constraints to pairs of resources.
//!
//! Sources: “Resource Constraints” in Pacemaker Explained, and `pcmk_sched_{colocation,ordering}.c`.

use headroom_model::model::pacemaker::{Colocation, Configuration, INFINITY, Order};
use headroom_model::model::{PlacementRule, RuleKind};

use super::super::CollectedCluster;
use super::super::cluster::UNREAD_RULE;
use super::graph::ResourceGraph;
use super::values::{is_false, is_promoted_role, is_true, score};
use super::xml::Element;

/// The maximum number of resource pairs that are read.
const MAX_PAIRS: usize = 50_000;

/// A resource set, or one side of a plain constraint.
struct ResourceSet<'a> {
    members: Vec<usize>,
    is_sequential: bool,
    /// The role in a colocation, or the action in an order.
    qualifier: &'a str,
    score: Option<i32>,
}

impl ResourceSet<'_> {
    /// The members that link the start of this set to a neighboring set. This is the first member
    /// of a sequential set, or all members otherwise.
    fn head(&self) -> &[usize] {
        if self.is_sequential { &self.members[..1] } else { &self.members }
    }

    /// Like `head`, for the end of this set.
    fn tail(&self) -> &[usize] {
        if self.is_sequential { &self.members[self.members.len() - 1..] } else { &self.members }
    }
}

/// Reads constraints into a configuration. Its methods return `None` if a constraint uses an
/// unsupported feature or exceeds [`MAX_PAIRS`].
struct ConstraintReader<'a> {
    cluster: &'a mut CollectedCluster,
    graph: &'a ResourceGraph<'a>,
    configuration: &'a mut Configuration,
}

/// Stores the constraints, and adds a rule for each colocation of VMs.
pub(super) fn read(
    cluster: &mut CollectedCluster,
    graph: &ResourceGraph<'_>,
    cib: &Element,
    configuration: &mut Configuration,
) {
    let mut reader = ConstraintReader { cluster, graph, configuration };
    for constraint in
        cib.select("configuration/constraints").into_iter().flat_map(|list| &list.children)
    {
        let result = match constraint.name.as_str() {
            "rsc_location" => continue,
            "rsc_colocation" => reader.read_colocation(constraint),
            "rsc_order" => reader.read_order(constraint),
            _ => None,
        };
        if result.is_none() {
            reader.cluster.flag(UNREAD_RULE, constraint.get("id"));
        }
    }
}

/// Adds a rule for the VMs of these resources, and returns its name. Returns `None` if fewer than
/// two of the resources have VMs.
pub(super) fn add_rule(
    cluster: &mut CollectedCluster,
    graph: &ResourceGraph<'_>,
    name: &str,
    score: i32,
    resources: &[usize],
) -> Option<String> {
    resources.iter().filter(|resource| graph.vms_in(**resource).next().is_some()).nth(1)?;
    let rule = PlacementRule {
        name: name.to_owned(),
        kind: if score > 0 { RuleKind::Affinity } else { RuleKind::AntiAffinity },
        hard: Some(score.abs() == INFINITY),
        ..PlacementRule::default()
    };
    // The VMs of a group share a host, so one of them represents the group in an anti-affinity
    // rule.
    let count = if score > 0 { usize::MAX } else { 1 };
    let position = cluster.plan.rules.len();
    cluster
        .add_rule(rule, resources.iter().flat_map(|resource| graph.vms_in(*resource).take(count)));
    cluster.plan.rules.get(position).map(|rule| rule.name.clone())
}

impl ConstraintReader<'_> {
    /// The resource sets of a constraint, or else its two `sides`, each as an id and a qualifier.
    fn sets<'e>(
        &self,
        constraint: &'e Element,
        qualifier: &str,
        sides: [(&str, &'e str); 2],
    ) -> Option<Vec<ResourceSet<'e>>> {
        self.check_limit()?;
        let mut sets = Vec::new();
        for set in constraint.children_named("resource_set") {
            if is_false(set.get("require-all")) || set.get("ordering") == "listed" {
                return None;
            }
            let mut members = Vec::new();
            for reference in set.children_named("resource_ref") {
                let resources = self.graph.find(reference.get("id"));
                (!resources.is_empty() && members.len() < MAX_PAIRS)
                    .then(|| members.extend(resources))?;
            }
            sets.push(ResourceSet {
                members,
                is_sequential: !is_false(set.get("sequential")),
                qualifier: set.get(qualifier),
                score: score(set.get("score")),
            });
        }
        if sets.is_empty() {
            sets.extend(sides.map(|(key, qualifier)| ResourceSet {
                members: self.graph.find(constraint.get(key)).to_vec(),
                is_sequential: false,
                qualifier,
                score: None,
            }));
        }
        sets.iter().all(|set| !set.members.is_empty()).then_some(sets)
    }

    fn check_limit(&self) -> Option<()> {
        (self.configuration.colocations.len() + self.configuration.orders.len() < MAX_PAIRS)
            .then_some(())
    }

    fn read_colocation(&mut self, constraint: &Element) -> Option<()> {
        matches!(constraint.get("node-attribute"), "" | "#uname").then_some(())?;
        let sides =
            [("rsc", constraint.get("rsc-role")), ("with-rsc", constraint.get("with-rsc-role"))];
        let sets = self.sets(constraint, "role", sides)?;
        let constraint_score = score(constraint.get("score")).unwrap_or(0);
        for set in sets.iter().filter(|set| set.is_sequential && set.members.len() > 1) {
            self.colocate(
                constraint,
                set.score.unwrap_or(constraint_score),
                &set.members,
                [set.qualifier; 2],
            )?;
        }
        for (dependents, primaries) in sets.iter().zip(&sets[1..]) {
            for dependent in dependents.head() {
                for primary in primaries.tail() {
                    self.colocate(
                        constraint,
                        constraint_score,
                        &[*primary, *dependent],
                        [primaries.qualifier, dependents.qualifier],
                    )?;
                }
            }
        }
        Some(())
    }

    /// With a positive score, colocates each resource with its predecessor. With a negative score,
    /// separates it from all earlier resources.
    fn colocate(
        &mut self,
        constraint: &Element,
        score: i32,
        members: &[usize],
        [primary_role, dependent_role]: [&str; 2],
    ) -> Option<()> {
        if score == 0 {
            return Some(());
        }
        let is_default_role = |role: &str| matches!(role, "" | "Started");
        let is_promoted = is_promoted_role(primary_role);
        (is_default_role(dependent_role) && (is_promoted || is_default_role(primary_role)))
            .then_some(())?;
        let graph = self.graph;
        let rule = add_rule(self.cluster, graph, constraint.get("id"), score, members);
        for (index, dependent) in members.iter().enumerate().skip(1) {
            for primary in &members[if score > 0 { index - 1 } else { 0 }..index] {
                self.check_limit()?;
                // A negative colocation with a clone is not modeled, because it can push an
                // instance off its node.
                (score > 0 || !graph.is_clone(*primary)).then_some(())?;
                let mut colocation = Colocation::default();
                colocation.dependent.clone_from(&graph.resources[*dependent].name);
                colocation.primary.clone_from(&graph.resources[*primary].name);
                (colocation.score, colocation.promoted) = (score, is_promoted);
                colocation.noncritical = match constraint.get("influence") {
                    "" => graph.resources[*dependent].noncritical,
                    text => !is_true(text),
                };
                colocation.rule.clone_from(&rule);
                self.configuration.colocations.push(colocation);
            }
        }
        Some(())
    }

    fn read_order(&mut self, constraint: &Element) -> Option<()> {
        let first_action = constraint.get("first-action");
        let then_action = Some(constraint.get("then-action")).filter(|action| !action.is_empty());
        let sides = [("first", first_action), ("then", then_action.unwrap_or(first_action))];
        let sets = self.sets(constraint, "action", sides)?;
        for set in sets.iter().filter(|set| set.is_sequential) {
            for pair in set.members.windows(2) {
                self.add_order(constraint, [pair[0], pair[1]], [set.qualifier; 2])?;
            }
        }
        for (earlier, later) in sets.iter().zip(&sets[1..]) {
            for first in earlier.tail() {
                for then in later.head() {
                    self.add_order(
                        constraint,
                        [*first, *then],
                        [earlier.qualifier, later.qualifier],
                    )?;
                }
            }
        }
        Some(())
    }

    fn add_order(
        &mut self,
        constraint: &Element,
        mut pair: [usize; 2],
        actions: [&str; 2],
    ) -> Option<()> {
        self.check_limit()?;
        let mut order = Order {
            asymmetrical: is_false(constraint.get("symmetrical")),
            optional: match constraint.get("kind") {
                "" => score(constraint.get("score")) == Some(0),
                kind => kind != "Mandatory",
            },
            ..Order::default()
        };
        match actions {
            ["" | "start" | "promote", "" | "start" | "promote"] => {
                order.promoted = actions[0] == "promote"
            }
            // A symmetrical order of stops implies the reverse order of starts.
            ["stop", "stop" | "demote"] if !order.asymmetrical => {
                pair.reverse();
                order.promoted = actions[1] == "demote";
            }
            _ => return order.optional.then_some(()),
        }
        [order.first, order.then] =
            pair.map(|resource| self.graph.resources[resource].name.clone());
        self.configuration.orders.push(order);
        Some(())
    }
}
