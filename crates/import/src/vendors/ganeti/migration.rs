//! Applies Ganeti's node tags that restrict where instances may migrate.
//!
//! With the cluster tag `htools:migration:hv`, each node tag `hv:…` is a migration tag. An instance
//! may move only to a node that has all migration tags of its current node. With
//! `htools:allowmigration:x::y`, a node tagged `y` accepts instances as if it were also tagged `x`.
//! The same restrictions apply to failovers.
//!
//! Source: Ganeti `man/hbal.rst`, `src/Ganeti/HTools/Tags.hs`, and `checkMigration` in `Node.hs`.

use headroom_model::base::Interner;

use super::records::ClusterDump;

/// Whether instances may move between two nodes, indexed by `[source][target]`.
pub(super) fn migration_matrix(dump: &ClusterDump<'_>) -> Vec<Vec<bool>> {
    let tag_values = |prefix: &'static str| {
        let tags = dump.tags.iter();
        tags.filter_map(move |tag| tag.strip_prefix(prefix))
    };
    let prefixes: Vec<&str> = tag_values("htools:migration:").collect();
    let pairs = tag_values("htools:allowmigration:").filter_map(|pair| pair.split_once("::"));
    let allowed: Vec<(&str, &str)> = pairs.filter(|(_, to)| !to.contains("::")).collect();
    let restrictions = dump.nodes.iter().map(|node| {
        let is_restriction = |tag: &&str| prefixes.iter().any(|prefix| has_prefix(tag, prefix));
        let tags = node.tags.iter().copied();
        tags.filter(is_restriction).collect::<Interner<&str>>()
    });
    let required: Vec<Interner<&str>> = restrictions.collect();
    let accepted = required.iter().map(|node_tags| {
        let implied = allowed.iter().filter(|(_, to)| node_tags.contains(to));
        let implied = implied.map(|(from, _)| *from);
        node_tags.iter().copied().chain(implied).collect()
    });
    let accepted: Vec<Interner<&str>> = accepted.collect();
    let sources = required.iter();
    sources
        .map(|node_tags| accepted.iter().map(|accepted| node_tags.is_subset(accepted)).collect())
        .collect()
}

/// Whether a tag has the form `prefix:value`.
pub(super) fn has_prefix(tag: &str, prefix: &str) -> bool {
    tag.strip_prefix(prefix).is_some_and(|rest| rest.starts_with(':'))
}
