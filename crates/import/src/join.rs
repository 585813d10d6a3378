//! Joins the plans and the inventory of an input into one list of clusters.
//!
//! A cluster of the inventory updates the plan that it matches. All others are added.

use headroom_document::code;
use headroom_document::plans::{StoredCluster, check_count};
use headroom_model::base::words::list;
use headroom_model::update::{ChangeKind, Match, Stated, Subject, best_matches, update};

use crate::assemble::per_cluster::{ClusterOpened, ImportedClusters, assemble_each};
use crate::assemble::selection::multiple_clusters_error;
use crate::base::problem::{Place, Problem};
use crate::cluster::Cluster;
use crate::input::Sources;
use crate::inventory::Inventory;
use crate::model::{Plan, PlatformId};
use crate::options::{ClusterSelection, Options};
use crate::progress::Progress;
use crate::report::{Kind, Opened};
use crate::units::excerpt;
use crate::values::names::UniqueNames;

pub(crate) fn join(sources: &Sources, options: &Options) -> Result<ImportedClusters, Problem> {
    let mut joined = from_stored(sources.stored.clusters.clone());
    if !sources.has_inventory() && sources.has_plans() {
        joined.problems.clone_from(&sources.problems);
        return Ok(joined);
    }
    let inventory = Inventory::from_sources(sources, options, &mut Progress::new(&mut |_| {}));
    let (imported, extents) = assemble_each(inventory, options)?;
    if !sources.has_plans() {
        return Ok(imported);
    }
    joined.problems = imported.problems;
    let (matches, plan_count) =
        (likely_matches(&joined.clusters, &imported.clusters, &extents), joined.clusters.len());
    for ((entry, stated), found) in imported.clusters.into_iter().zip(&extents).zip(&matches) {
        match (found, entry.opened) {
            (Some((position, found)), Ok(opened)) => {
                update_entry(&mut joined.clusters[*position], opened, stated, *found)
            }
            (_, opened) => joined.clusters.push(ClusterOpened { opened, ..entry }),
        }
    }
    for position in (0..plan_count)
        .filter(|position| matches.iter().flatten().all(|(matched, _)| matched != position))
    {
        let cause = format!(
            "The inventory does not describe {}, so that plan is unchanged.",
            joined.clusters[position].cluster.display_label()
        );
        joined.problems.push(Problem::warning(
            code::UPDATED,
            Place::Text,
            cause,
            "Check that these are the right files.",
        ));
    }
    check_count(joined.clusters.len())?;
    number_labels(&mut joined.clusters);
    Ok(joined)
}

/// For each imported cluster, the position of the plan that it updates.
fn likely_matches(
    stored: &[ClusterOpened],
    imported: &[ClusterOpened],
    extents: &[Stated],
) -> Vec<Option<(usize, Match)>> {
    let unreadable = Plan::empty("", PlatformId::HyperV2022);
    let plans: Vec<&Plan> = stored
        .iter()
        .chain(imported)
        .map(|entry| entry.opened.as_ref().map_or(&unreadable, |opened| &opened.plan))
        .collect();
    let (plans, inputs) = plans.split_at(stored.len());
    if let ([plan], [input], [stated]) = (plans, inputs, extents) {
        let found = Match::new(plan, input, stated);
        let is_match = found.is_likely() || found.is_complementary() && stored[0].opened.is_ok();
        return vec![is_match.then_some((0, found))];
    }
    let inputs: Vec<_> = inputs.iter().copied().zip(extents).collect();
    best_matches(plans, &inputs)
        .into_iter()
        .map(|best| best.filter(|(_, found)| found.is_likely()))
        .collect()
}

fn update_entry(entry: &mut ClusterOpened, mut opened: Opened, stated: &Stated, found: Match) {
    let Ok(stored) = &entry.opened else { return };
    let result = update(&stored.plan, &opened.plan, stated);
    result.revise_warnings(&mut opened.problems);
    let mut cause = format!(
        "Updated {}. {} {}.",
        excerpt(&entry.cluster.label),
        found.sentence(),
        result.summary()
    );
    let removed = result
        .changes
        .iter()
        .filter(|change| change.kind == ChangeKind::Removed && change.subject != Subject::Cluster);
    let removed: Vec<_> =
        removed.flat_map(|change| &change.names).map(|name| excerpt(name)).collect();
    if !removed.is_empty() {
        cause += &format!(" Removed {}.", list(removed, 6));
    }

    let action = if found.is_certain() || found.is_complementary() {
        "Settings that the input does not state are kept."
    } else {
        "If it is another cluster, open it without the plan."
    };
    opened.problems.insert(0, Problem::warning(code::UPDATED, Place::Text, cause, action));
    opened.plan = result.plan;
    *entry = ClusterOpened { cluster: Cluster::from_plan(&opened.plan), opened: Ok(opened) };
}

pub(crate) fn from_stored(stored: Vec<StoredCluster>) -> ImportedClusters {
    let open = |stored: StoredCluster| ClusterOpened {
        cluster: Cluster::from_plan(
            stored.plan.as_ref().unwrap_or(&Plan::empty(&stored.name, PlatformId::HyperV2022)),
        ),
        opened: stored.plan.map(|plan| Opened { plan, problems: Vec::new(), kind: Kind::Document }),
    };
    let mut clusters: Vec<ClusterOpened> = stored.into_iter().map(open).collect();
    number_labels(&mut clusters);
    ImportedClusters { problems: Vec::new(), clusters }
}

/// Makes the labels unique, and the keys of the clusters whose labels change.
fn number_labels(clusters: &mut [ClusterOpened]) {
    let mut names = UniqueNames::default();
    for (position, ClusterOpened { cluster, .. }) in clusters.iter_mut().enumerate() {
        let name = if cluster.label.is_empty() {
            "Untitled plan".to_owned()
        } else {
            cluster.label.clone()
        };
        cluster.label = names.register(name.clone());
        if cluster.label != name {
            cluster.key += &format!("-{position}");
        }
    }
}

/// The only cluster, or the one that the options select.
pub(crate) fn only_cluster(
    mut imported: ImportedClusters,
    options: &Options,
) -> Result<Opened, Problem> {
    let is_selected = |entry: &ClusterOpened| {
        imported.clusters.len() == 1
            || options.cluster == ClusterSelection::One(entry.cluster.key.clone())
    };
    let Some(position) = imported.clusters.iter().position(is_selected) else {
        let clusters: Vec<Cluster> =
            imported.clusters.into_iter().map(|entry| entry.cluster).collect();
        return Err(multiple_clusters_error(&clusters));
    };
    let mut opened = imported.clusters.swap_remove(position).opened?;
    opened.problems.splice(0..0, imported.problems);
    Ok(opened)
}
