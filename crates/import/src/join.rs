//! Joins the plans and the inventory of an input into one list of clusters.
//!
//! A cluster of the inventory updates the plan that it matches. All others are added.
//!
//! Invariant: a doubtful update is applied only if the options confirm it.

use headroom_document::plans::{StoredCluster, check_count, renumber_report};
use headroom_model::base::code;
use headroom_model::base::problem::{Place, Problem};
use headroom_model::edit::planned;
use headroom_model::model::{Plan, PlatformId};
use headroom_model::units::excerpt;
use headroom_model::update::{ClusterUpdate, Pairing, Stated, Update, find_matches, update_fleet};

use crate::assemble::per_cluster::{ClusterOpened, ImportedClusters, assemble_each};
use crate::assemble::selection::multiple_clusters_error;
use crate::assemble::stated::NO_DATA_CODES;
use crate::cluster::Cluster;
use crate::input::Sources;
use crate::inventory::Inventory;
use crate::options::{ClusterSelection, Options};
use crate::progress::Progress;
use crate::readings::{Question, Questions, Subject};
use crate::report::{Kind, Opened};
use crate::values::names::UniqueNames;

/// The clusters of an input, and where they come from.
pub struct Joined {
    /// The clusters. Those of the stored plans come first.
    pub imported: ImportedClusters,
    /// The origin of each cluster.
    pub origins: Vec<ClusterOrigin>,
    /// The stored plans whose hosts have all joined other clusters.
    pub merged: Vec<MergedCluster>,
    /// The inputs of the stored client report, for the resulting clusters.
    pub report: Vec<(String, String)>,
    /// The columns and tables of the inventory that need a reading, or have one.
    pub questions: Vec<Question>,
}

/// The parts of an input that one cluster comes from.
#[derive(Debug, Clone, Default)]
pub struct ClusterOrigin {
    /// The position of its stored plan.
    pub stored: Option<usize>,
    /// What the inventory states about it, if that was applied.
    pub stated: Option<Stated>,
    /// The changes to its stored plan, or the hosts and VMs that a new cluster has taken over.
    pub update: Option<Update>,
    /// Why the inventory has not updated its stored plan.
    pub doubt: Option<Doubt>,
    /// If the inventory does not describe it, the warning about that among the common problems.
    pub warning: Option<Problem>,
}

/// The reasons why a plan may be out of date although it came with an inventory.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Doubt {
    /// The inventory resembles the plan, but the update is not confirmed.
    Unconfirmed,
    /// No readable cluster of the inventory resembles the plan.
    NotDescribed,
}

/// A stored plan whose cluster has ceased to exist.
pub struct MergedCluster {
    /// The position of the stored plan.
    pub stored: usize,
    /// The position of the resulting cluster that has its first host.
    pub into: usize,
    /// Where its hosts and VMs went.
    pub update: Update,
}

/// Opens each cluster of an input, and updates its plans from its inventory.
pub fn join(sources: &Sources, options: &Options) -> Result<Joined, Problem> {
    let mut stored = from_stored(sources.stored.clusters.clone());
    let from_plan = |position| ClusterOrigin { stored: Some(position), ..ClusterOrigin::default() };
    let mut origins: Vec<_> = (0..stored.clusters.len()).map(from_plan).collect();
    let report = sources.stored.report.clone();
    if !sources.has_inventory() && sources.has_plans() {
        stored.problems.clone_from(&sources.problems);
        // A failed query leaves an empty list or an error object in place of the inventory.
        if sources.problems.iter().any(|problem| NO_DATA_CODES.contains(&problem.code.0)) {
            origins.iter_mut().for_each(|origin| origin.doubt = Some(Doubt::NotDescribed));
        }
        let mut questions = Questions::default();
        for opened in stored.clusters.iter_mut().flat_map(|entry| &mut entry.opened) {
            for name in options.answer_labels(&mut opened.plan) {
                questions.offer(name, Subject::Label);
            }
        }
        return Ok(Joined {
            imported: stored,
            origins,
            merged: Vec::new(),
            report,
            questions: questions.0,
        });
    }
    let plans = stored.clusters.iter().flat_map(|entry| &entry.opened).map(|opened| &opened.plan);
    let options = &options.remembering(plans);
    let inventory = Inventory::from_sources(sources, options, &mut Progress::new(&mut |_| {}));
    let questions = inventory.questions.0.clone();
    let (imported, extents) = assemble_each(inventory, options)?;
    let (pairings, mut updates) =
        update_plans(&stored.clusters, &imported.clusters, &extents, options);
    for update in &mut updates {
        if update.plan.is_some_and(|plan| is_confirmed(&stored.clusters[plan].cluster, options)) {
            planned::confirm(&mut update.result.plan);
        }
    }
    stored.problems = imported.problems;
    let mut joined = Joined { imported: stored, origins, merged: Vec::new(), report, questions };
    let mut positions = Vec::new();
    for (input, (entry, stated)) in imported.clusters.into_iter().zip(extents).enumerate() {
        let update = updates.iter().find(|update| update.input == Some(input));
        positions.push(joined.add(entry, stated, pairings[input].clone(), update));
    }
    joined.mark_unreadable();
    joined.finish_undescribed(updates, &positions);
    if sources.has_plans() {
        check_count(joined.imported.clusters.len())?;
        number_labels(&mut joined.imported.clusters);
    }
    Ok(joined)
}

/// Pairs the imported clusters with the stored plans, and updates those. A declined pairing comes
/// with the reason.
fn update_plans(
    stored: &[ClusterOpened],
    imported: &[ClusterOpened],
    extents: &[Stated],
    options: &Options,
) -> (Vec<(Pairing, Option<String>)>, Vec<ClusterUpdate>) {
    if stored.is_empty() {
        return (vec![(Pairing::New, None); imported.len()], Vec::new());
    }
    let unreadable = Plan::empty("", PlatformId::HyperV2022);
    let mut plans = Vec::new();
    for entry in stored.iter().chain(imported) {
        plans.push(entry.opened.as_ref().map_or(&unreadable, |opened| &opened.plan));
    }
    let (plans, inputs) = plans.split_at(stored.len());
    let inputs: Vec<_> = inputs.iter().copied().zip(extents).collect();
    let has_default = matches!(stored, [only] if only.opened.is_ok());
    let mut pairings = Vec::new();
    for found in find_matches(plans, &inputs, has_default) {
        pairings.push(match found {
            Some((plan, found)) if !found.is_other_cluster() => Pairing::Updates(plan),
            _ => Pairing::New,
        });
    }
    let mut doubts = vec![None; pairings.len()];
    loop {
        let updates = update_fleet(plans, &inputs, &pairings);
        // Declining an update also undoes its transfers, which can make others doubtful.
        let mut has_declined = false;
        for update in &updates {
            if let (Some(plan), Some(input)) = (update.plan, update.input)
                && let Some(reason) = reason_to_doubt(update, &stored[plan], options)
            {
                (pairings[input], doubts[input]) = (Pairing::Declined(plan), Some(reason));
                has_declined = true;
            }
        }
        if !has_declined {
            return (pairings.into_iter().zip(doubts).collect(), updates);
        }
    }
}

/// Whether the user has confirmed the update of this cluster.
fn is_confirmed(cluster: &Cluster, options: &Options) -> bool {
    let mut review = options.review.iter();
    options.confirms_update || review.any(|review| review.0.confirms(cluster))
}

/// Explains why the update of a stored plan needs a confirmation that it does not have.
fn reason_to_doubt(
    update: &ClusterUpdate,
    stored: &ClusterOpened,
    options: &Options,
) -> Option<String> {
    if is_confirmed(&stored.cluster, options) {
        return None;
    }
    if let Some(age) = update.result.doubtful_age() {
        return Some(age.to_owned());
    }
    if let Some(evidence) = update.evidence.filter(|evidence| evidence.is_doubtful()) {
        return Some(evidence.sentence());
    }
    let before = &stored.opened.as_ref().ok()?.plan;
    match &options.review {
        Some(review) => update.result.doubtful_omission(before, &|plan| review.0.passes(plan)),
        None => update.result.suspect_removal().or_else(|| update.result.running_removal()),
    }
}

impl Joined {
    /// Adds a cluster of the inventory, or applies it to its plan. Returns the position of the result.
    fn add(
        &mut self,
        mut entry: ClusterOpened,
        stated: Stated,
        (pairing, doubt): (Pairing, Option<String>),
        update: Option<&ClusterUpdate>,
    ) -> usize {
        if let (Ok(opened), Some(update)) = (&mut entry.opened, update) {
            update.result.revise_warnings(&mut opened.problems);
            opened.problems.insert(0, updated_warning(update));
            opened.plan = update.result.plan.clone();
        }
        let update = update.map(|update| update.result.clone());
        let origin = ClusterOrigin { stated: Some(stated), update, ..ClusterOrigin::default() };
        let clusters = &mut self.imported.clusters;
        match (pairing, entry.opened) {
            (Pairing::Updates(position), Ok(opened)) => {
                let cluster = Cluster::from_plan(&opened.plan);
                clusters[position] = ClusterOpened { cluster, opened: Ok(opened) };
                self.origins[position] = ClusterOrigin { stored: Some(position), ..origin };
                position
            }
            (Pairing::Declined(position), _) => {
                if let (Ok(opened), Some(reason)) = (&mut clusters[position].opened, doubt) {
                    opened.problems.push(doubtful_warning(&opened.plan, &reason));
                }
                self.origins[position].doubt = Some(Doubt::Unconfirmed);
                position
            }
            (_, opened) => {
                clusters.push(ClusterOpened { opened, ..entry });
                self.origins.push(origin);
                clusters.len() - 1
            }
        }
    }

    /// Leaves a stored plan unchanged if the inventory has a cluster of its name that cannot be read.
    /// That cluster keeps its error, under a label that tells the two apart.
    fn mark_unreadable(&mut self) {
        let stored_count = self.origins.iter().filter(|origin| origin.stored.is_some()).count();
        let (stored, added) = self.imported.clusters.split_at_mut(stored_count);
        for (entry, origin) in stored.iter_mut().zip(&mut self.origins) {
            let is_same = |other: &&mut ClusterOpened| {
                other.opened.is_err()
                    && other.cluster.label.to_lowercase() == entry.cluster.label.to_lowercase()
            };
            if origin.stated.is_none()
                && origin.doubt.is_none()
                && let Some(unreadable) = added.iter_mut().find(is_same)
                && let Ok(opened) = &mut entry.opened
            {
                unreadable.cluster.label += " (inventory)";
                opened.problems.push(unreadable_warning(&opened.plan));
                origin.doubt = Some(Doubt::NotDescribed);
            }
        }
    }

    /// Handles the stored plans that the inventory does not describe. They lose the hosts and VMs
    /// that it lists elsewhere. `positions` has the result of each cluster of the inventory.
    fn finish_undescribed(&mut self, updates: Vec<ClusterUpdate>, positions: &[usize]) {
        let mut updates: Vec<_> =
            updates.into_iter().filter(|update| update.input.is_none()).collect();
        let stored_count = self.origins.iter().filter(|origin| origin.stored.is_some()).count();
        for (position, entry) in self.imported.clusters.iter_mut().enumerate() {
            let origin = &mut self.origins[position];
            if origin.stated.is_some() || origin.doubt.is_some() {
                continue;
            }
            let label = entry.cluster.display_label();
            let mut cause =
                format!("The inventory does not describe {label}, so that plan is unchanged.");
            // An empty host outside any cluster may be retired at any time.
            let is_spare = |Opened { plan, .. }: &Opened| {
                stored_count > 1 && plan.host_count() == 1 && plan.vm_count() == 0
            };
            let is_spare = entry.opened.as_ref().is_ok_and(is_spare);
            origin.doubt = (!is_spare).then_some(Doubt::NotDescribed);
            let update = updates.extract_if(.., |update| update.plan == Some(position)).next();
            if let (Some(ClusterUpdate { result, merged_into, .. }), Ok(opened)) =
                (update, &mut entry.opened)
            {
                cause = match merged_into {
                    Some(_) => format!("{label} has ceased to exist. {}", result.sentences()),
                    None => {
                        format!("The inventory does not describe {label}. {}", result.sentences())
                    }
                };
                opened.plan = result.plan.clone();
                entry.cluster = Cluster::from_plan(&opened.plan);
                match merged_into {
                    Some(input) => self.merged.push(MergedCluster {
                        stored: position,
                        into: positions[input],
                        update: result,
                    }),
                    None => origin.update = Some(result),
                }
            }
            let action = "Check that these are the right files.";
            origin.warning = Some(Problem::warning(code::UPDATED, Place::Text, cause, action));
            self.imported.problems.extend(origin.warning.clone());
        }
        let removed: Vec<usize> = self.merged.iter().map(|merged| merged.stored).collect();
        for position in removed.iter().rev() {
            self.imported.clusters.remove(*position);
            self.origins.remove(*position);
        }
        let shifted = |old: usize| old - removed.iter().filter(|position| **position < old).count();
        for merged in &mut self.merged {
            merged.into = shifted(merged.into);
        }
        if !removed.is_empty() {
            renumber_report(&mut self.report, &|old| {
                let merged = self.merged.iter().find(|merged| merged.stored == old);
                merged.map_or_else(|| shifted(old), |merged| merged.into)
            });
        }
    }
}

fn updated_warning(update: &ClusterUpdate) -> Problem {
    let evidence = update.evidence.map(|evidence| format!(" {}", evidence.sentence()));
    let cause = format!(
        "Updated {}.{} {}",
        display_name(&update.result.plan),
        evidence.unwrap_or_default(),
        update.result.sentences()
    );
    let action = "Settings that the input does not state are kept.";
    Problem::warning(code::UPDATED, Place::Text, cause, action)
}

fn doubtful_warning(plan: &Plan, reason: &str) -> Problem {
    let cause = format!(
        "The update of {} was not applied, because the input may be outdated, incomplete or of another cluster. {reason}",
        display_name(plan)
    );
    let action = "Check the input. If it is right, confirm the update.";
    Problem::warning(code::DOUBTFUL_UPDATE, Place::Text, cause, action)
}

fn unreadable_warning(plan: &Plan) -> Problem {
    let cause = format!(
        "The inventory of {} cannot be read, so that plan is unchanged.",
        display_name(plan)
    );
    Problem::warning(code::UPDATED, Place::Text, cause, "Correct the inventory's error.")
}

fn display_name(plan: &Plan) -> String {
    if plan.name.trim().is_empty() { "the plan".to_owned() } else { excerpt(&plan.name) }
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
