//! The entry points, which run all stages to get one plan, or one for each cluster.

use crate::assemble::per_cluster::{ClusterOpened, ImportedClusters, assemble_each};
use crate::assemble::plan::assemble;
use crate::base::problem::Problem;
use crate::cluster::Cluster;
use crate::input::{Content, DecodedInput, File, Sources, decode_files, decode_str};
use crate::inventory::Inventory;
use crate::model::{Plan, PlatformId};
use crate::options::Options;
use crate::progress::Progress;
use crate::report::Opened;
use crate::values::names::UniqueNames;
use headroom_document::plans;

/// Opens the content of a file with the default options. Fails if it has several clusters; use
/// [`open_each`] for those.
///
/// A table of only hosts or only VMs replaces that half of `current`.
pub fn detect_and_open(bytes: &[u8], current: Option<&Plan>) -> Result<Opened, Problem> {
    let file = File {
        name: String::new(),
        content: Content::Bytes(bytes.to_vec()),
    };
    open_decoded(decode_files(vec![file])?, current)
}

/// Opens a text, such as a pasted one.
///
/// ```
/// use headroom::format::import::detect_and_open_text;
///
/// let hosts = "Host,Memory (GiB),Cores\nnode1,128,32\nnode2,128,32\n";
/// let opened = detect_and_open_text(hosts, None).map_err(|problem| problem.cause)?;
/// assert_eq!(opened.plan.host_count(), 2);
/// # Ok::<(), String>(())
/// ```
pub fn detect_and_open_text(text: &str, current: Option<&Plan>) -> Result<Opened, Problem> {
    open_decoded(decode_str("", text, &mut |_| {})?, current)
}

fn open_decoded(decoded: DecodedInput, current: Option<&Plan>) -> Result<Opened, Problem> {
    match decoded {
        DecodedInput::Plan(opened) => Ok(*opened),
        DecodedInput::Sources(sources) => open(&sources, &Options::default(), current),
    }
}

/// Builds a plan from the tables and the import options.
pub fn open(
    sources: &Sources,
    options: &Options,
    current: Option<&Plan>,
) -> Result<Opened, Problem> {
    open_with_progress(sources, options, current, &mut Progress::new(&mut |_| {}))
}

/// Like [`open`], but reports progress.
#[doc(hidden)]
pub fn open_with_progress(
    sources: &Sources,
    options: &Options,
    current: Option<&Plan>,
    progress: &mut Progress<'_>,
) -> Result<Opened, Problem> {
    let inventory = Inventory::from_sources(sources, options, progress);
    assemble(&inventory, options, current)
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
