//! Opens the VMs and the hosts of `size --onto`.

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

use headroom_analysis::sizing::{HostModel, typed_hosts};
use headroom_import::{Kind, Opened};

use crate::answer::{Message, Refusal, refusal};
use crate::assess::clusters::{Query, Selection, index_by_name};
use crate::assess::typed::parse_hosts;
use crate::overrides::Overrides;
use crate::readings::Readings;
use crate::size::Arguments;
use crate::wildcards;

/// The value of `--onto` that selects the hosts of the input.
pub const SAME: &str = "same";

/// The opened plans, with the values of `--set`.
pub struct Inputs {
    /// The selected clusters.
    pub sources: Vec<Opened>,
    /// For each `--onto`, the cluster with the hosts, unless those are the sources' own.
    pub targets: Vec<Option<Opened>>,
}

impl Inputs {
    /// Reads the files, and resolves each value of `--onto`.
    pub fn open(arguments: &Arguments) -> Result<Inputs, Refusal> {
        let confirmation = arguments.confirmation.clone();
        let overrides = Overrides {
            confirmation,
            readings: arguments.readings.clone(),
            ..Overrides::default()
        };
        let (mut sources, mut all) = (Vec::new(), None);
        if !arguments.files.is_empty() {
            let expects_vms = !arguments.options.has("totals")
                && arguments.onto.iter().any(|onto| onto != Path::new(SAME));
            let (required, accepted) =
                (arguments.require, &arguments.requirement.accepted_checks());
            let query = Query { expects_vms, required, accepted, ..Query::default() };
            let input = query
                .find(&arguments.files, &overrides)?
                .with_strictness(arguments.requirement.strict);
            let doubt = input.history.unconfirmed_update();
            if let Some(error) = doubt.filter(|_| arguments.save.is_some()) {
                return Err(error.into());
            }
            sources = selected(&input.selection, &arguments.cluster)?;
            all = Some(input.selection);
        }
        let open_target = |onto: &PathBuf| {
            let open = || target(onto, all.as_ref(), &arguments.readings);
            (onto != Path::new(SAME)).then(open).transpose()
        };
        let mut targets: Vec<_> =
            arguments.onto.iter().map(open_target).collect::<Result<_, _>>()?;
        let has_sources = !sources.is_empty();
        for target in targets.iter_mut().flatten().filter(|_| has_sources) {
            let mut problems =
                Vec::from_iter(sources.iter_mut().map(|opened| &mut opened.problems));
            arguments.readings.merge_warnings(&mut problems, &mut target.problems);
        }
        let overrides = Overrides {
            set: arguments.set.clone(),
            memory_basis: arguments.memory.basis(),
            ..overrides
        };
        overrides.apply(sources.iter_mut().chain(targets.iter_mut().flatten()).collect())?;
        Ok(Inputs { sources, targets })
    }
}

/// The clusters with these names, or all without a name.
fn selected(all: &Selection, names: &[String]) -> Result<Vec<Opened>, Refusal> {
    let positions: BTreeSet<usize> = match names {
        [] => (0..all.entries().len()).collect(),
        _ => names.iter().map(|name| position(all, name)).collect::<Result<_, _>>()?,
    };
    positions.into_iter().map(|position| cluster(all, position)).collect()
}

fn position(all: &Selection, name: &str) -> Result<usize, Message> {
    let only = match all {
        Selection::Several(imported) => return index_by_name(imported, name),
        Selection::One(opened) => &opened.plan.name,
    };
    // The name may start with a datacenter.
    if format!("/{}", name.trim()).to_lowercase().ends_with(&format!("/{only}").to_lowercase()) {
        return Ok(0);
    }
    Err(Message::error(format!(
        "The input has no cluster named “{name}”. Its only cluster is “{only}”."
    )))
}

fn cluster(all: &Selection, position: usize) -> Result<Opened, Refusal> {
    match all {
        Selection::One(opened) => Ok(Opened::clone(opened)),
        Selection::Several(imported) => {
            let mut opened = imported.clusters[position].opened.clone().map_err(refusal)?;
            opened.problems.splice(0..0, imported.problems.iter().cloned());
            Ok(opened)
        }
    }
}

/// The cluster of the input with this name, the only cluster in this file, or hosts of this size.
fn target(onto: &Path, all: Option<&Selection>, readings: &Readings) -> Result<Opened, Refusal> {
    let open_file = |path: &Path| open_file(path, readings);
    let name = onto.to_string_lossy();
    let is_file = name == "-" || onto.exists() && !onto.is_dir();
    let is_size = name.contains(',') && name.starts_with(|first: char| first.is_ascii_digit());
    if is_size && !is_file && all.is_none_or(|all| position(all, &name).is_err()) {
        let size = parse_hosts(&name)
            .map_err(|fix| Message::error(format!("--onto {name} is invalid. {fix}")))?;
        let mut plan = typed_hosts(size.count, HostModel::new(size.memory, size.cpus));
        plan.hosts[0].gpu_parts = Some(size.gpus).filter(|gpus| *gpus > 0);
        return Ok(Opened { plan, problems: Vec::new(), kind: Kind::Document });
    }
    let Some(all) = all else { return open_file(onto) };
    match position(all, &name) {
        Ok(_) if is_file && onto.components().count() == 1 => Err(Message::error(format!(
            "“{name}” is both a cluster and a file. Write ./{name} for the file, or rename it."
        ))
        .into()),
        _ if is_file => open_file(onto),
        Ok(position) => cluster(all, position),
        Err(_) if wildcards::is_pattern(onto) => open_file(onto),
        Err(error) => Err(Message::error(format!(
            "--onto takes “{SAME}”, a cluster, a file or a size such as 4,768GiB,48, and there is no such file. {}",
            error.text
        ))
        .into()),
    }
}

fn open_file(path: &Path, readings: &Readings) -> Result<Opened, Refusal> {
    let overrides = Overrides { readings: readings.clone(), ..Overrides::default() };
    let selection = Query::default().find(&[path.to_owned()], &overrides)?.selection;
    if let Selection::One(opened) = selection {
        return Ok(*opened);
    }
    let names = Vec::from_iter(selection.entries().into_iter().map(|(name, _)| name));
    Err(Message::error(format!(
        "“{}” has several clusters: {}. Save one with “headroom assess --cluster NAME --save \
         FILE”, and use that file.",
        path.display(),
        names.join(", ")
    ))
    .into())
}
