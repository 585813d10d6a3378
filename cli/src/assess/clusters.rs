//! Finds the clusters in the input, and selects them by name.

use std::collections::BTreeSet;
use std::path::PathBuf;

use headroom::format::import::{
    Cluster, Each, File, Gathered, Opened, Options, each_of, gather, open_each, plans_in,
};

use crate::answer::{Message, Refusal, messages, refusal};
use crate::input;
use crate::overrides::Overrides;

/// The selected clusters of the input.
pub enum Found {
    /// A plan, or a single cluster.
    One(Box<Opened>),
    /// Several clusters.
    Several(Each),
}

/// The only cluster in these files, or the one with this name.
pub fn one(
    files: &[PathBuf],
    wanted: Option<&str>,
    overrides: &Overrides,
) -> Result<Opened, Refusal> {
    match find(files, wanted, overrides)? {
        Found::One(opened) => Ok(*opened),
        Found::Several(each) => {
            let names = labels(each.clusters.iter().map(|one| &one.cluster));
            let text =
                format!("The input has several clusters. Choose one with --cluster: {names}.");
            Err(Message::error(text).into())
        }
    }
}

/// Reads files, and returns all their clusters or the one with this name.
pub fn find(
    files: &[PathBuf],
    wanted: Option<&str>,
    overrides: &Overrides,
) -> Result<Found, Refusal> {
    let wanted: Vec<String> = wanted.into_iter().map(str::to_owned).collect();
    find_in(input::read(files)?, &wanted, overrides)
}

/// The clusters with these names in files that were read; all of them if there is no name.
pub fn find_in(
    files: Vec<File>,
    wanted: &[String],
    overrides: &Overrides,
) -> Result<Found, Refusal> {
    let mut options = Options::default();
    options.platform = overrides.platform.map(|(_, base)| base);
    let mut found = open(files, wanted, &options)?;
    overrides.apply(match &mut found {
        Found::One(opened) => vec![opened],
        Found::Several(each) => each
            .clusters
            .iter_mut()
            .flat_map(|one| &mut one.opened)
            .collect(),
    })?;
    Ok(found)
}

fn open(files: Vec<File>, wanted: &[String], options: &Options) -> Result<Found, Refusal> {
    if let Some((_, texts)) = plans_in(&files) {
        return choose(each_of(&texts), wanted);
    }
    let sources = match gather(files).map_err(refusal)? {
        Gathered::Sources(sources) => sources,
        Gathered::Plan(_) if !wanted.is_empty() => {
            let text = "The file is a plan, which has only one cluster. Remove --cluster.";
            return Err(Message::error(text).into());
        }
        Gathered::Plan(opened) => return Ok(Found::One(opened)),
    };
    let each = open_each(&sources, options).map_err(refusal)?;
    choose(each, wanted)
}

/// The clusters with these names, or all.
fn choose(mut each: Each, wanted: &[String]) -> Result<Found, Refusal> {
    if !wanted.is_empty() {
        let chosen = wanted.iter().map(|wanted| chosen(&each, wanted));
        let chosen: BTreeSet<usize> = chosen.collect::<Result<_, _>>()?;
        let mut indices = 0..;
        each.clusters
            .retain(|_| indices.next().is_some_and(|index| chosen.contains(&index)));
    }
    match each.clusters.len() {
        0 => return Err(messages(&each.problems)),
        1 => {}
        _ => return Ok(Found::Several(each)),
    }
    let mut opened = each.clusters.swap_remove(0).opened.map_err(refusal)?;
    opened.problems.splice(0..0, each.problems);
    Ok(Found::One(Box::new(opened)))
}

/// The index of the cluster that a name matches. An exact match wins.
fn chosen(each: &Each, wanted: &str) -> Result<usize, Message> {
    let clusters = || each.clusters.iter().map(|one| &one.cluster).enumerate();
    let mut meant: Vec<(usize, &Cluster)> = clusters()
        .filter(|(_, cluster)| cluster.is_called(wanted))
        .collect();
    if meant.len() > 1 {
        let exactly = |cluster: &Cluster| cluster.label == wanted;
        if let Some(&only) = meant.iter().find(|(_, cluster)| exactly(cluster)) {
            meant = vec![only];
        }
    }
    match meant.as_slice() {
        [(place, _)] => Ok(*place),
        [] => Err(Message::error(format!(
            "The input has no cluster named “{wanted}”. Choose one of these: {}.",
            labels(clusters().map(|(_, one)| one))
        ))),
        several => Err(Message::error(format!(
            "“{wanted}” matches several clusters. Choose one with its datacenter: {}.",
            labels(several.iter().map(|(_, one)| *one))
        ))),
    }
}

fn labels<'a>(clusters: impl Iterator<Item = &'a Cluster>) -> String {
    clusters.map(Cluster::words).collect::<Vec<_>>().join(", ")
}
