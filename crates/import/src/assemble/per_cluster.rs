//! Builds a separate plan for each cluster of an inventory.

use crate::assemble::plan::{assemble, assemble_with};
use crate::base::problem::Problem;
use crate::cluster::Cluster;
use crate::detect_and_open_text;
use crate::input::{Content, DecodedInput, File, Sources, decode_files};
use crate::inventory::Inventory;
use crate::model::{Plan, PlatformId};
use crate::options::Options;
use crate::progress::Progress;
use crate::report::Opened;
use crate::values::names::UniqueNames;
use headroom_document::plans;

/// The result of importing each cluster of an inventory as a separate plan.
#[derive(Debug, Clone, PartialEq)]
pub struct ImportedClusters {
    /// Problems that concern every cluster. Those of a single cluster are in its own result.
    pub problems: Vec<Problem>,
    /// The clusters in the order of their names.
    pub clusters: Vec<ClusterOpened>,
}

/// The result of importing one cluster.
#[derive(Debug, Clone, PartialEq)]
pub struct ClusterOpened {
    /// The cluster as the inventory names it.
    pub cluster: Cluster,
    /// The cluster's plan with its warnings, or the error that prevented the import.
    pub opened: Result<Opened, Problem>,
}

/// Opens each cluster in the content of a file, with the default options. A plan file counts as one
/// cluster.
pub fn detect_and_open_each(bytes: &[u8]) -> Result<ImportedClusters, Problem> {
    open_each_in_files(vec![File {
        name: String::new(),
        content: Content::Bytes(bytes.to_vec()),
    }])
}

/// Opens each cluster in these files, with the default options.
pub fn open_each_in_files(files: Vec<File>) -> Result<ImportedClusters, Problem> {
    if let Some((_, texts)) = plans_in(&files) {
        return Ok(open_each_plan(&texts));
    }
    match decode_files(files)? {
        DecodedInput::Sources(sources) => open_each(&sources, &Options::default()),
        DecodedInput::Plan(opened) => Ok(ImportedClusters {
            problems: Vec::new(),
            clusters: vec![ClusterOpened {
                cluster: Cluster::from_plan(&opened.plan),
                opened: Ok(*opened),
            }],
        }),
    }
}

/// If `files` is a single file with a collection of plans, returns the kind of collection and the
/// text of each plan.
pub fn plans_in(files: &[File]) -> Option<(plans::Kind, Vec<String>)> {
    match files {
        [file] => match &file.content {
            Content::Bytes(bytes) => plans::decode(std::str::from_utf8(bytes).ok()?),
            _ => None,
        },
        _ => None,
    }
}

/// Opens each plan text as a cluster. Duplicate names get a numeric suffix.
pub fn open_each_plan(texts: &[String]) -> ImportedClusters {
    let mut names = UniqueNames::default();
    let clusters = texts.iter().map(|text| {
        let opened = detect_and_open_text(text, None);
        let mut cluster = match &opened {
            Ok(opened) => Cluster::from_plan(&opened.plan),
            Err(_) => Cluster::from_plan(&Plan::empty("", PlatformId::HyperV2022)),
        };
        let name = match cluster.label.as_str() {
            "" => "Untitled plan".to_owned(),
            name => name.to_owned(),
        };
        cluster.label = names.register(name);
        ClusterOpened { cluster, opened }
    });
    ImportedClusters {
        problems: Vec::new(),
        clusters: clusters.collect(),
    }
}

/// Imports each cluster separately, with the other options unchanged.
pub fn open_each(sources: &Sources, options: &Options) -> Result<ImportedClusters, Problem> {
    let inventory = Inventory::from_sources(sources, options, &mut Progress::new(&mut |_| {}));
    assemble_each(inventory, options)
}

/// Opens each cluster of an inventory.
pub(crate) fn assemble_each(
    inventory: Inventory,
    options: &Options,
) -> Result<ImportedClusters, Problem> {
    if let Some(refusal) = inventory.problems.refusal() {
        return Err(refusal.clone());
    }
    let clusters = inventory.clusters.all.clone();
    if clusters.is_empty() {
        // No cluster was found, so report the error of a plain import.
        let opened = assemble(&inventory, options, None)?;
        return Ok(ImportedClusters {
            problems: opened.problems,
            clusters: Vec::new(),
        });
    }
    let common_problems = inventory.problems.for_clusters(&[]);
    let open_cluster = |cluster: Cluster| ClusterOpened {
        opened: assemble_with(&inventory, &options.for_cluster(&cluster), None, false),
        cluster,
    };
    Ok(ImportedClusters {
        clusters: clusters.into_iter().map(open_cluster).collect(),
        problems: common_problems.into_list(),
    })
}
