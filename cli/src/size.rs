//! The `size` subcommand, which counts the hosts of a new cluster.

use std::path::{Path, PathBuf};

use headroom::format::import::{Gathered, gather};
use headroom::format::text::Outline;
use headroom::format::{code, document, link, plans};
use headroom::report::sizing::{explanation, headline, table, title};
use headroom::sizing::{HostModel, Request, Sizing, size_with_progress};
use headroom::units::{Percent, parse_percent};
use headroom::{Effort, Opened, Plan, PlatformId};

use crate::answer::{Answer, Message, Output, Refusal, messages, refusal};
use crate::assess::clusters::{self, Found};
use crate::overrides::{Assignment, Overrides, SET_HELP, platform};
use crate::terminal::progress;
use crate::{input, quantity, save};

const AFTER_HELP: &str = "\
Examples:
  headroom size rvtools.xlsx --host 1TiB,64 --platform proxmox-ve --platform azure-local
  headroom size plan.json --host 512GiB,32 --growth 10 --years 3 --save new.json";

/// The arguments of `size`.
#[derive(clap::Args)]
#[command(after_help = AFTER_HELP)]
pub struct Arguments {
    /// Plans, links or inventories whose VMs are merged; “-” reads standard input
    #[arg(required = true, value_name = "FILE")]
    files: Vec<PathBuf>,
    /// A host model, such as 512GiB,32; repeat it to compare several
    #[arg(long, required = true, value_name = "MEMORY,CORES", value_parser = host, allow_hyphen_values = true)]
    host: Vec<HostModel>,
    /// A platform key; repeat it to compare several [default: the present platform]
    #[arg(long, value_name = "KEY", value_parser = platform)]
    platform: Vec<PlatformId>,
    /// The host failures to survive [default: the plan's target, or 1]
    #[arg(long, value_name = "K", value_parser = failures, allow_hyphen_values = true)]
    tolerate: Option<u32>,
    /// The yearly growth in the number of VMs
    #[arg(long, value_name = "PERCENT", requires = "years", value_parser = percent, allow_hyphen_values = true)]
    growth: Option<Percent>,
    /// The years of growth
    #[arg(long, value_name = "N", requires = "growth", value_parser = quantity::count, allow_hyphen_values = true)]
    years: Option<u32>,
    /// The most memory that a host may use after the failures
    #[arg(long, value_name = "PERCENT", value_parser = percent, allow_hyphen_values = true)]
    max_utilization: Option<Percent>,
    /// Use only this cluster of an inventory; repeat it to merge several [default: all]
    #[arg(long, value_name = "NAME")]
    cluster: Vec<String>,
    /// Print the result as JSON, with a plan for each cluster
    #[arg(long)]
    json: bool,
    /// Save the result as a plan file; needs a single platform and host model
    #[arg(long, value_name = "FILE")]
    save: Option<PathBuf>,
    /// Print a link for each cluster
    #[arg(long, conflicts_with = "json")]
    link: bool,
    #[arg(long, value_name = "KEY=VALUE", value_parser = Assignment::parse, help = SET_HELP)]
    set: Vec<Assignment>,
}

fn host(text: &str) -> Result<HostModel, String> {
    let parts = text.rsplit_once(',');
    let (memory, cores) = parts.ok_or("Enter the memory and the cores, such as 512GiB,32.")?;
    let cores = cores.trim().trim_end_matches("cores").trim_end_matches('c');
    Ok(HostModel {
        memory: quantity::memory(memory)?,
        cores: quantity::count(cores)?,
    })
}

fn failures(text: &str) -> Result<u32, &'static str> {
    text.trim()
        .parse()
        .map_err(|_| "Enter a number of hosts, such as 1.")
}

fn percent(text: &str) -> Result<Percent, &'static str> {
    let share = parse_percent(text)
        .ok()
        .filter(|share| *share > Percent::default());
    share.ok_or("Enter a percentage greater than zero, such as 20.")
}

/// Sizes the cluster.
pub fn run(arguments: &Arguments) -> Result<Answer, Refusal> {
    if arguments.save.is_some() && arguments.host.len() * arguments.platform.len().max(1) > 1 {
        let text = "--save writes one result. Specify a single --host and a single --platform.";
        return Err(Message::error(text).into());
    }
    let mut request = Request::default();
    (request.hosts, request.platforms) = (arguments.host.clone(), arguments.platform.clone());
    (request.tolerate, request.max_utilization) = (arguments.tolerate, arguments.max_utilization);
    request.growth = arguments.growth.unwrap_or_default();
    request.years = arguments.years.unwrap_or_default();
    let (mut warnings, mut sources) = (Vec::new(), Vec::new());
    for mut opened in open(arguments)? {
        if !arguments.platform.is_empty() {
            opened
                .problems
                .retain(|problem| problem.code.0 != code::ASSUMED_PLATFORM);
        }
        for message in messages(&opened.problems) {
            if !warnings.contains(&message) {
                warnings.push(message);
            }
        }
        sources.push(opened.plan);
    }
    let effort = sources.first().map_or(Effort::THOROUGH, Effort::thorough);
    progress::stage("Sizing the cluster");
    let mut report = |done, all| progress::advance("Sizing each option", done, all);
    let sizing = size_with_progress(&sources, &request, effort, &mut report);
    let sizing = sizing.map_err(|problem| [warnings.clone(), refusal(problem)].concat())?;
    if let Some(path) = &arguments.save {
        save(&sizing, path)?;
    }
    let output = if arguments.json {
        Output::Json(headroom::format::sizing::to_json(&sizing))
    } else {
        Output::Text(outline(&sizing, arguments.link))
    };
    Ok(Answer {
        output,
        messages: warnings,
        status: 0,
    })
}

/// The selected clusters. Several plan files are opened one by one, and anything else as one inventory.
fn open(arguments: &Arguments) -> Result<Vec<Opened>, Refusal> {
    let files = input::read(&arguments.files)?;
    // Here, --platform names the new cluster's platform.
    let overrides = Overrides {
        platform: None,
        set: arguments.set.clone(),
    };
    if files.len() > 1 && arguments.cluster.is_empty() {
        let plans = files.iter().map(|file| match gather(vec![file.clone()]) {
            Ok(Gathered::Plan(opened)) => Some(*opened),
            _ => None,
        });
        if let Some(mut plans) = plans.collect::<Option<Vec<_>>>() {
            overrides.apply(plans.iter_mut().collect())?;
            return Ok(plans);
        }
    }
    match clusters::find_in(files, &arguments.cluster, &overrides)? {
        Found::One(opened) => Ok(vec![*opened]),
        Found::Several(each) => {
            let clusters = each.clusters.into_iter().map(|one| {
                let mut opened = one.opened.map_err(refusal)?;
                opened.problems.splice(0..0, each.problems.iter().cloned());
                Ok(opened)
            });
            clusters.collect()
        }
    }
}

fn save(sizing: &Sizing, path: &Path) -> Result<(), Message> {
    let designs = sizing
        .options
        .iter()
        .filter_map(|option| option.design.as_ref().ok());
    let clusters: Vec<&Plan> = designs.flat_map(|design| &design.clusters).collect();
    let text = match clusters.as_slice() {
        [only] => document::encode(only),
        several => plans::encode(
            plans::Kind::Fleet,
            several
                .iter()
                .map(|plan| document::encode_compact(plan))
                .collect(),
        ),
    };
    save::write(path, &text)
}

fn outline(sizing: &Sizing, with_links: bool) -> Outline {
    let mut page = Outline::new(true);
    page.paragraphs(0, [headline(sizing)]);
    page.table(0, &table(sizing));
    for option in &sizing.options {
        page.heading(&title(option));
        page.paragraphs(1, explanation(option));
        let clusters = option.design.iter().flat_map(|design| &design.clusters);
        for plan in clusters.filter(|_| with_links) {
            page.verbatim(&format!("  #{}", link::encode(plan)));
        }
    }
    page.heading("Assumptions");
    page.paragraphs(1, &sizing.assumptions);
    page
}
