//! Finds the clusters in the input, and selects them by name.

use std::collections::BTreeSet;
use std::path::PathBuf;

use headroom::format::import::{
    Cluster, DecodedInput, File, ImportedClusters, Opened, Options, decode_files, open_each,
};

use crate::answer::{Message, Refusal, messages, refusal};
use crate::input;
use crate::overrides::Overrides;

/// The selected clusters of the input.
pub enum Selection {
    /// A plan, or a single cluster.
    One(Box<Opened>),
    /// Several clusters.
    Several(ImportedClusters),
}

/// The only cluster in these files, or the one with this name.
pub fn find_one(
    files: &[PathBuf],
    name: Option<&str>,
    overrides: &Overrides,
) -> Result<Opened, Refusal> {
    match find(files, name, overrides)? {
        Selection::One(opened) => Ok(*opened),
        Selection::Several(imported) => {
            let names = labels(imported.clusters.iter().map(|entry| &entry.cluster));
            let text =
                format!("The input has several clusters. Choose one with --cluster: {names}.");
            Err(Message::error(text).into())
        }
    }
}

/// Reads files, and returns all their clusters or the one with this name.
pub fn find(
    files: &[PathBuf],
    name: Option<&str>,
    overrides: &Overrides,
) -> Result<Selection, Refusal> {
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
) -> Result<Selection, Refusal> {
    options.platform = overrides.platform.map(|(_, base)| base);
    let mut selection = open(files, names, &options)?;
    overrides.apply(match &mut selection {
        Selection::One(opened) => vec![opened],
        Selection::Several(imported) => {
            imported.clusters.iter_mut().flat_map(|entry| &mut entry.opened).collect()
        }
    })?;
    Ok(selection)
}

fn open(files: Vec<File>, names: &[String], options: &Options) -> Result<Selection, Refusal> {
    let sources = match decode_files(files).map_err(refusal)? {
        DecodedInput::Sources(sources) => sources,
        DecodedInput::Plan(_) if !names.is_empty() => {
            let text = "The file is a plan, which has only one cluster. Remove --cluster.";
            return Err(Message::error(text).into());
        }
        DecodedInput::Plan(opened) => return Ok(Selection::One(opened)),
    };
    let imported = open_each(&sources, options).map_err(refusal)?;
    select(imported, names)
}

/// Keeps the clusters with these names, or all if `names` is empty.
fn select(mut imported: ImportedClusters, names: &[String]) -> Result<Selection, Refusal> {
    if !names.is_empty() {
        let selected = names.iter().map(|name| index_by_name(&imported, name));
        let selected: BTreeSet<usize> = selected.collect::<Result<_, _>>()?;
        let mut indices = 0..;
        imported.clusters.retain(|_| indices.next().is_some_and(|index| selected.contains(&index)));
    }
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
