//! Imports a cluster in Ganeti's text format.
//!
//! The plan gives the same results as Ganeti's checker `hcheck`. Where the two models differ, the
//! rules below were checked against hcheck 3.0.2:
//!
//! 1. A node's free memory is the smaller of its reported value and the memory left by its running
//!    instances. Unaccounted memory counts as host reserve, and excess reported free memory is
//!    ignored.
//! 2. Only running instances use memory. Stopped ones need no failover capacity either.
//! 3. A DRBD instance restarts only on its secondary node. Any other instance restarts within its
//!    node group, even with local disks, which Ganeti recreates empty.
//! 4. The vCPU-to-core ratio never prevents a restart.
//! 5. Instances that are not balanced automatically need capacity like all others.
//! 6. Exclusion tags are soft rules, which are ignored when no other node has capacity.
//! 7. Migration tags also restrict failovers. An instance's possible owners are the nodes to which
//!    it may migrate from its current node.

mod host;
mod migration;
mod records;
mod to_plan;
mod vm;

use headroom_model::base::problem::Problem;

use crate::report::Opened;

/// Imports a cluster as a plan, with a warning for each assumption.
pub fn open(text: &str) -> Result<Opened, Problem> {
    open_groups(text, &|_| true).map(|cluster| cluster.opened)
}

/// A cluster, or some of its node groups.
pub(super) struct GanetiCluster {
    pub(super) opened: Opened,
    /// The node group of each host of the plan.
    pub(super) group_of_host: Vec<String>,
}

/// Imports the selected node groups, with the instances whose primary node is in one of them. The
/// whole input is validated regardless of the selection.
pub(super) fn open_groups(
    text: &str,
    is_selected: &dyn Fn(&str) -> bool,
) -> Result<GanetiCluster, Problem> {
    let dump = records::parse(text)?;
    to_plan::validate(&dump)?;
    let dump = dump.retain_groups(is_selected);
    let groups = dump.nodes.iter().map(|node| dump.group_of(node).to_owned());
    Ok(GanetiCluster { group_of_host: groups.collect(), opened: to_plan::convert(&dump)? })
}

/// Whether a text begins with the section of node groups.
pub fn detect(text: &str) -> bool {
    let first = text.lines().next().unwrap_or_default();
    let fields: Vec<&str> = first.split('|').map(str::trim).collect();
    matches!(fields.as_slice(), [_, _, "preferred" | "last_resort" | "unallocable", ..])
}
