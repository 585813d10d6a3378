//! Finds the nodes that `node-health-strategy` bans.
//!
//! Source: “Tracking Node Health” in Pacemaker Explained.

use headroom_model::model::CheckKind;
use headroom_model::model::pacemaker::INFINITY;

use super::super::CollectedCluster;
use super::super::cluster::Finding;
use super::Node;
use super::values::{Attributes, score};

/// Returns the hosts with a health score of `-INFINITY`, and reports those with other scores.
pub(super) fn banned_hosts(
    cluster: &mut CollectedCluster,
    options: &Attributes<'_>,
    nodes: &[Node<'_>],
) -> Vec<String> {
    let option = |name: &str| options.score(name).unwrap_or(0);
    let strategy = options.text("node-health-strategy").to_ascii_lowercase();
    let (base, red, yellow, green) = match strategy.as_str() {
        // With “custom”, health has an effect only through location rules.
        "" | "none" | "custom" => return Vec::new(),
        "migrate-on-red" => (0, -INFINITY, 0, 0),
        "only-green" => (0, -INFINITY, -INFINITY, 0),
        _ => (
            option("node-health-base"),
            options.score("node-health-red").unwrap_or(-INFINITY),
            option("node-health-yellow"),
            option("node-health-green"),
        ),
    };
    let mut banned = Vec::new();
    for node in nodes {
        let scores: Vec<i32> = node
            .attributes
            .pairs
            .iter()
            .filter(|(name, _)| name.starts_with("#health"))
            .map(|(_, value)| match value.to_ascii_lowercase().as_str() {
                "red" => red,
                "yellow" => yellow,
                "green" => green,
                _ => score(value).unwrap_or(0),
            })
            .collect();
        if scores.contains(&-INFINITY) {
            banned.push(node.name);
        } else if base < 0 || scores.iter().any(|&score| score != 0) {
            const SCORED: &str =
                "The health scores of these nodes affect placement and are not modeled: {}.";
            cluster.flag(Finding::blocking(CheckKind::Rules, SCORED), node.name);
        }
    }
    cluster.host_names(banned)
}
