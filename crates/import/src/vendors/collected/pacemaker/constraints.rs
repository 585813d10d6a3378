//! Expands colocation and order constraints to pairs of resources.
//!
//! Sources: “Resource Constraints” in Pacemaker Explained, and `pcmk_sched_{colocation,ordering}.c`.

use super::super::Collected;
use super::super::cluster::UNREAD_RULE;
use super::graph::Graph;
use super::values::{is_false, is_promoted_role, is_true, score};
use super::xml::Element;
use crate::model::pacemaker::{Colocation, Configuration, INFINITY, Order};
use crate::model::{PlacementRule, RuleKind};

/// The most pairs of resources that are read.
const MAX_PAIRS: usize = 50_000;

/// A resource set, or one side of a plain constraint.
struct Set<'a> {
    members: Vec<usize>,
    is_sequential: bool,
    /// The role in a colocation, or the action in an order.
    qualifier: &'a str,
    score: Option<i32>,
}

impl Set<'_> {
    /// The members that a constraint with a neighboring set applies to, at the start of this set.
    fn head(&self) -> &[usize] {
        if self.is_sequential {
            &self.members[..1]
        } else {
            &self.members
        }
    }

    fn tail(&self) -> &[usize] {
        if self.is_sequential {
            &self.members[self.members.len() - 1..]
        } else {
            &self.members
        }
    }
}

/// Methods that return `None` have met something that is not modeled.
struct Reader<'a> {
    cluster: &'a mut Collected,
    graph: &'a Graph<'a>,
    configuration: &'a mut Configuration,
}

/// Stores the constraints, and adds a rule for each colocation of VMs.
pub(super) fn read(
    cluster: &mut Collected,
    graph: &Graph<'_>,
    cib: &Element,
    configuration: &mut Configuration,
) {
    let mut reader = Reader {
        cluster,
        graph,
        configuration,
    };
    for constraint in cib
        .at("configuration/constraints")
        .into_iter()
        .flat_map(|list| &list.children)
    {
        let result = match constraint.name.as_str() {
            "rsc_location" => continue,
            "rsc_colocation" => reader.colocation(constraint),
            "rsc_order" => reader.order(constraint),
            _ => None,
        };
        if result.is_none() {
            reader.cluster.flag(UNREAD_RULE, constraint.get("id"));
        }
    }
}

/// Adds a rule for the VMs of these resources, and returns its name. `None`: fewer than two of them have VMs.
pub(super) fn add_rule(
    cluster: &mut Collected,
    graph: &Graph<'_>,
    name: &str,
    score: i32,
    resources: &[usize],
) -> Option<String> {
    resources
        .iter()
        .filter(|one| graph.vms_in(**one).next().is_some())
        .nth(1)?;
    let rule = PlacementRule {
        name: name.to_owned(),
        kind: if score > 0 {
            RuleKind::Affinity
        } else {
            RuleKind::AntiAffinity
        },
        hard: Some(score.abs() == INFINITY),
        ..PlacementRule::default()
    };
    // The VMs of a group share a host, so one of them keeps the group apart.
    let count = if score > 0 { usize::MAX } else { 1 };
    let position = cluster.plan.rules.len();
    cluster.add_rule(
        rule,
        resources
            .iter()
            .flat_map(|one| graph.vms_in(*one).take(count)),
    );
    cluster
        .plan
        .rules
        .get(position)
        .map(|rule| rule.name.clone())
}

impl Reader<'_> {
    /// The resource sets of a constraint, or else its two `sides`, each as an id and a qualifier.
    fn sets<'e>(
        &self,
        constraint: &'e Element,
        qualifier: &str,
        sides: [(&str, &'e str); 2],
    ) -> Option<Vec<Set<'e>>> {
        self.check_limit()?;
        let mut sets = Vec::new();
        for set in constraint.all("resource_set") {
            if is_false(set.get("require-all")) || set.get("ordering") == "listed" {
                return None;
            }
            let mut members = Vec::new();
            for reference in set.all("resource_ref") {
                let found = self.graph.find(reference.get("id"));
                (!found.is_empty() && members.len() < MAX_PAIRS).then(|| members.extend(found))?;
            }
            sets.push(Set {
                members,
                is_sequential: !is_false(set.get("sequential")),
                qualifier: set.get(qualifier),
                score: score(set.get("score")),
            });
        }
        if sets.is_empty() {
            sets.extend(sides.map(|(key, qualifier)| Set {
                members: self.graph.find(constraint.get(key)).to_vec(),
                is_sequential: false,
                qualifier,
                score: None,
            }));
        }
        sets.iter()
            .all(|set| !set.members.is_empty())
            .then_some(sets)
    }

    fn check_limit(&self) -> Option<()> {
        (self.configuration.colocations.len() + self.configuration.orders.len() < MAX_PAIRS)
            .then_some(())
    }

    fn colocation(&mut self, constraint: &Element) -> Option<()> {
        matches!(constraint.get("node-attribute"), "" | "#uname").then_some(())?;
        let sides = [
            ("rsc", constraint.get("rsc-role")),
            ("with-rsc", constraint.get("with-rsc-role")),
        ];
        let sets = self.sets(constraint, "role", sides)?;
        let value = score(constraint.get("score")).unwrap_or(0);
        for set in sets
            .iter()
            .filter(|set| set.is_sequential && set.members.len() > 1)
        {
            self.colocate(
                constraint,
                set.score.unwrap_or(value),
                &set.members,
                [set.qualifier; 2],
            )?;
        }
        for (dependents, primaries) in sets.iter().zip(&sets[1..]) {
            for dependent in dependents.head() {
                for primary in primaries.tail() {
                    self.colocate(
                        constraint,
                        value,
                        &[*primary, *dependent],
                        [primaries.qualifier, dependents.qualifier],
                    )?;
                }
            }
        }
        Some(())
    }

    /// Colocates each resource with the one before it, or keeps it apart from all before it.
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
        let is_any = |role: &str| matches!(role, "" | "Started");
        let is_promoted = is_promoted_role(primary_role);
        (is_any(dependent_role) && (is_promoted || is_any(primary_role))).then_some(())?;
        let graph = self.graph;
        let rule = add_rule(self.cluster, graph, constraint.get("id"), score, members);
        for (at, dependent) in members.iter().enumerate().skip(1) {
            for primary in &members[if score > 0 { at - 1 } else { 0 }..at] {
                self.check_limit()?;
                // Such a dependent can push a clone's instance off its node.
                (score > 0 || !graph.is_clone(*primary)).then_some(())?;
                let mut colocation = Colocation::default();
                colocation
                    .dependent
                    .clone_from(&graph.resources[*dependent].name);
                colocation
                    .primary
                    .clone_from(&graph.resources[*primary].name);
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

    fn order(&mut self, constraint: &Element) -> Option<()> {
        let first_action = constraint.get("first-action");
        let then_action = Some(constraint.get("then-action")).filter(|action| !action.is_empty());
        let sides = [
            ("first", first_action),
            ("then", then_action.unwrap_or(first_action)),
        ];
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
        let mut order = Order::default();
        order.asymmetrical = is_false(constraint.get("symmetrical"));
        order.optional = match constraint.get("kind") {
            "" => score(constraint.get("score")) == Some(0),
            kind => kind != "Mandatory",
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
        [order.first, order.then] = pair.map(|one| self.graph.resources[one].name.clone());
        self.configuration.orders.push(order);
        Some(())
    }
}
