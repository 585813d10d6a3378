//! The entry points, which run all stages to get one plan, or one for each cluster.

use headroom_document::plans;
use headroom_model::base::problem::Problem;
use headroom_model::model::Plan;

use crate::assemble::current_plan::assemble_into;
use crate::assemble::per_cluster::{ClusterOpened, ImportedClusters};
use crate::cluster::Cluster;
use crate::decode::text::decode_text;
use crate::input::{Content, DecodedInput, File, Sources, decode_files, decode_str};
use crate::inventory::Inventory;
use crate::join::{join, only_cluster};
use crate::options::Options;
use crate::progress::Progress;
use crate::report::Opened;

/// Opens the content of a file with the default options. Fails if it has several clusters; use
/// [`open_each`] for those.
///
/// An inventory of the same cluster updates `current`, as does a table of only hosts or only VMs.
pub fn detect_and_open(bytes: &[u8], current: Option<&Plan>) -> Result<Opened, Problem> {
    let file = File { name: String::new(), content: Content::Bytes(bytes.to_vec()) };
    open_decoded(decode_files(vec![file])?, &Options::default(), current)
}

/// Opens a text, such as a pasted one.
///
/// ```
/// use headroom_import::detect_and_open_text;
///
/// let hosts = "Host,Memory (GiB),Cores\nnode1,128,32\nnode2,128,32\n";
/// let opened = detect_and_open_text(hosts, None).map_err(|problem| problem.cause)?;
/// assert_eq!(opened.plan.host_count(), 2);
/// # Ok::<(), String>(())
/// ```
pub fn detect_and_open_text(text: &str, current: Option<&Plan>) -> Result<Opened, Problem> {
    open_decoded(decode_str("", text, &mut |_| {})?, &Options::default(), current)
}

/// Opens the only cluster of an input.
pub fn open_decoded(
    decoded: DecodedInput,
    options: &Options,
    current: Option<&Plan>,
) -> Result<Opened, Problem> {
    match decoded {
        DecodedInput::Plan(mut opened) => {
            options.answer_labels(&mut opened.plan);
            Ok(*opened)
        }
        DecodedInput::Sources(sources) => open(&sources, options, current),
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
pub fn open_with_progress(
    sources: &Sources,
    options: &Options,
    current: Option<&Plan>,
    progress: &mut Progress<'_>,
) -> Result<Opened, Problem> {
    if sources.has_plans() {
        return only_cluster(open_each(sources, options)?, options);
    }
    let inventory = Inventory::from_sources(sources, &options.remembering(current), progress);
    assemble_into(&inventory, options, current)
}

/// Opens each cluster in the content of a file, with the default options. A plan file counts as one
/// cluster.
pub fn detect_and_open_each(bytes: &[u8]) -> Result<ImportedClusters, Problem> {
    open_each_in_files(vec![File { name: String::new(), content: Content::Bytes(bytes.to_vec()) }])
}

/// Opens each cluster in these files, with the default options.
pub fn open_each_in_files(files: Vec<File>) -> Result<ImportedClusters, Problem> {
    open_each_decoded(decode_files(files)?, &Options::default())
}

/// Opens each cluster of an input.
pub fn open_each_decoded(
    decoded: DecodedInput,
    options: &Options,
) -> Result<ImportedClusters, Problem> {
    match decoded {
        DecodedInput::Sources(sources) => open_each(&sources, options),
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
/// text of the file.
pub fn plans_in(files: &[File]) -> Option<(plans::Kind, String)> {
    match files {
        [file] => match &file.content {
            Content::Bytes(bytes) => {
                let text = decode_text(bytes).ok()?.text;
                Some((plans::decode(&text)?.0, text))
            }
            Content::Archive(members) => plans_in(members),
            _ => None,
        },
        _ => None,
    }
}

/// Imports each cluster separately. If the input also has plans, each is updated from the cluster that it matches.
///
/// A doubtful update gives the warning E3441 instead, unless [`Options::confirms_update`] is set.
pub fn open_each(sources: &Sources, options: &Options) -> Result<ImportedClusters, Problem> {
    Ok(join(sources, options)?.imported)
}
