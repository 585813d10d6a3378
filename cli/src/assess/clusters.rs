//! Finds the clusters in the input, and selects them by name.

use std::collections::BTreeSet;
use std::path::PathBuf;

use headroom::base::code;
use headroom::format::import::{
    Cluster, Content, DecodedInput, File, ImportedClusters, Opened, Options, decode_files,
};
use headroom_document::plans::{FleetFile, StoredCluster};
use headroom_import::{ClusterOrigin, join};

use super::history::{History, mark_doubt};
use crate::answer::{Message, Refusal, messages, refusal};
use crate::input;
use crate::overrides::Overrides;

/// The selected clusters of the input, and what they were made from.
pub struct Input {
    /// The clusters.
    pub selection: Selection,
    /// Their origins, in the same order.
    pub history: History,
}

impl Input {
    /// Marks the plans that may be out of date. See [`mark_doubt`].
    pub fn mark_doubts(&mut self, needs_description: bool) {
        for (opened, origin) in self.selection.entries_mut().into_iter().zip(&self.history.origins)
        {
            if let Some(opened) = opened {
                mark_doubt(&mut opened.plan, origin, needs_description);
            }
        }
    }
}

/// The selected clusters of the input.
pub enum Selection {
    /// A plan, or a single cluster.
    One(Box<Opened>),
    /// Several clusters.
    Several(ImportedClusters),
}

impl Selection {
    /// The name of each cluster, and its plan if it has one.
    pub fn entries(&self) -> Vec<(String, Option<&Opened>)> {
        match self {
            Selection::One(opened) if opened.plan.has_own_name() => {
                vec![(opened.plan.name.clone(), Some(opened))]
            }
            Selection::One(opened) => vec![("the plan".to_owned(), Some(opened))],
            Selection::Several(imported) => {
                let entries = imported.clusters.iter();
                entries
                    .map(|entry| (entry.cluster.display_label(), entry.opened.as_ref().ok()))
                    .collect()
            }
        }
    }

    fn entries_mut(&mut self) -> Vec<Option<&mut Opened>> {
        match self {
            Selection::One(opened) => vec![Some(opened)],
            Selection::Several(imported) => {
                imported.clusters.iter_mut().map(|entry| entry.opened.as_mut().ok()).collect()
            }
        }
    }

    /// The only cluster.
    pub fn into_one(self) -> Result<Opened, Refusal> {
        match self {
            Selection::One(opened) => Ok(*opened),
            Selection::Several(imported) => {
                let names = labels(imported.clusters.iter().map(|entry| &entry.cluster));
                let text =
                    format!("The input has several clusters. Choose one with --cluster: {names}.");
                Err(Message::error(text).into())
            }
        }
    }
}

/// The only cluster in these files, or the one with this name.
pub fn find_one(
    files: &[PathBuf],
    name: Option<&str>,
    overrides: &Overrides,
) -> Result<Opened, Refusal> {
    find(files, name, overrides)?.selection.into_one()
}

/// Reads files, and returns all their clusters or the one with this name.
pub fn find(
    files: &[PathBuf],
    name: Option<&str>,
    overrides: &Overrides,
) -> Result<Input, Refusal> {
    let names: Vec<String> = name.into_iter().map(str::to_owned).collect();
    find_in(input::read(files)?, &names, Options::default(), overrides)
}

/// Imports the clusters with these names from loaded files, and applies the overrides. An empty
/// `names` selects all clusters.
pub fn find_in(
    files: Vec<File>,
    names: &[String],
    mut options: Options,
    overrides: &Overrides,
) -> Result<Input, Refusal> {
    options.platform = overrides.platform.map(|(_, base)| base);
    options.confirms_update = overrides.confirm_update;
    let mut input = open(files, names, &options)?;
    let mut plans: Vec<_> = input.selection.entries_mut().into_iter().flatten().collect();
    for problem in plans.iter_mut().flat_map(|opened| &mut opened.problems) {
        if problem.code.0 == code::DOUBTFUL_UPDATE {
            problem.action = "Check the input. If it is right, add --confirm-update.".into();
        }
    }
    overrides.apply(plans)?;
    Ok(input)
}

fn open(files: Vec<File>, names: &[String], options: &Options) -> Result<Input, Refusal> {
    let fleet_source = files.iter().find_map(fleet_source);
    let mut history = History { fleet_source, is_whole: true, ..History::default() };
    let sources = match decode_files(files).map_err(refusal)? {
        DecodedInput::Sources(sources) => sources,
        DecodedInput::Plan(_) if !names.is_empty() => {
            let text = "The file is a plan, which has only one cluster. Remove --cluster.";
            return Err(Message::error(text).into());
        }
        DecodedInput::Plan(opened) => {
            history.stored.clusters.push(StoredCluster::new(Ok(opened.plan.clone())));
            history.origins.push(ClusterOrigin { stored: Some(0), ..ClusterOrigin::default() });
            return Ok(Input { selection: Selection::One(opened), history });
        }
    };
    let joined = join(&sources, options).map_err(refusal)?;
    let mut imported = joined.imported;
    (history.origins, history.merged, history.report) =
        (joined.origins, joined.merged, joined.report);
    history.stored = sources.stored().clone();
    if !names.is_empty() {
        select(&mut imported, &mut history, names)?;
    }
    Ok(Input { selection: into_selection(imported)?, history })
}

/// If this is a fleet file, the name of the files that it was imported from.
fn fleet_source(file: &File) -> Option<String> {
    let Content::Bytes(bytes) = &file.content else { return None };
    let text = str::from_utf8(bytes).ok()?.trim_start_matches('\u{feff}');
    FleetFile::parse(text).map(|fleet| fleet.source)
}

/// Keeps the clusters with these names.
fn select(
    imported: &mut ImportedClusters,
    history: &mut History,
    names: &[String],
) -> Result<(), Message> {
    let selected = names.iter().map(|name| index_by_name(imported, name));
    let selected: BTreeSet<usize> = selected.collect::<Result<_, _>>()?;
    history.is_whole = selected.len() == imported.clusters.len();
    retain_positions(&mut imported.clusters, &selected);
    retain_positions(&mut history.origins, &selected);
    history.merged.retain(|merged| selected.contains(&merged.into));
    for merged in &mut history.merged {
        merged.into = selected.range(..merged.into).count();
    }
    Ok(())
}

fn retain_positions<T>(items: &mut Vec<T>, positions: &BTreeSet<usize>) {
    let mut indices = 0..;
    items.retain(|_| indices.next().is_some_and(|index| positions.contains(&index)));
}

fn into_selection(mut imported: ImportedClusters) -> Result<Selection, Refusal> {
    match imported.clusters.len() {
        0 => {
            return Err([
                messages(&imported.problems),
                Message::error("The input has no clusters.").into(),
            ]
            .concat());
        }
        1 => {}
        _ => return Ok(Selection::Several(imported)),
    }
    let mut opened = imported.clusters.swap_remove(0).opened.map_err(refusal)?;
    opened.problems.splice(0..0, imported.problems);
    Ok(Selection::One(Box::new(opened)))
}

/// The index of the cluster that a name matches. An exact match wins.
fn index_by_name(imported: &ImportedClusters, name: &str) -> Result<usize, Message> {
    let clusters = || imported.clusters.iter().map(|entry| &entry.cluster).enumerate();
    let mut matches: Vec<(usize, &Cluster)> =
        clusters().filter(|(_, cluster)| cluster.matches_name(name)).collect();
    if matches.len() > 1 {
        let is_exact = |cluster: &Cluster| cluster.label == name;
        if let Some(&exact) = matches.iter().find(|(_, cluster)| is_exact(cluster)) {
            matches = vec![exact];
        }
    }
    match matches.as_slice() {
        [(index, _)] => Ok(*index),
        [] => Err(Message::error(format!(
            "The input has no cluster named “{name}”. Choose one of these: {}.",
            labels(clusters().map(|(_, cluster)| cluster))
        ))),
        ambiguous => Err(Message::error(format!(
            "“{name}” matches several clusters. Choose one with its datacenter: {}.",
            labels(ambiguous.iter().map(|(_, cluster)| *cluster))
        ))),
    }
}

fn labels<'a>(clusters: impl Iterator<Item = &'a Cluster>) -> String {
    clusters.map(Cluster::display_label).collect::<Vec<_>>().join(", ")
}
