//! The `size` subcommand, which calculates how many hosts a new cluster needs.

mod onto;
mod options;
mod separate;
mod warnings;

use std::path::PathBuf;

use headroom_analysis::sizing::{Parameter, Sizing, size_with_progress};
use headroom_import::{Kind, Opened};
use headroom_model::base::code;
use headroom_model::model::Plan;
use headroom_output::text::Outline;
use headroom_text::report::sizing::separate::ClusterRow;
use headroom_text::report::sizing::{
    breakdown_table, explanation, headline, needs_table, parameters_table, table, title,
};

use crate::answer::{Answer, Message, Output, Refusal, messages, refusal};
use crate::assess::clusters::{self, Selection};
use crate::assess::requirement::RequirementOptions;
use crate::confirmation::Confirmation;
use crate::format::TextOrJson;
use crate::link::{LinkOption, Sharing};
use crate::memory::MemoryOption;
use crate::output_files::{Content, Request, SavedPlans};
use crate::overrides::{Assignment, Overrides};
use crate::readings::Readings;
use crate::save;
use crate::terminal::progress;
use options::Options;
use warnings::concerns;

const AFTER_HELP: &str = "\
Examples:
  headroom size rvtools.xlsx --host 1TiB,64 --platform proxmox-ve --platform azure-local
  headroom size plan.json --host 512GiB,32 --growth 10 --years 3 --save new.json
  headroom size rvtools.xlsx --cluster Prod --onto same --platform proxmox --platform hyper-v
  headroom size rvtools.xlsx --cluster Prod --onto quote.csv --require 1
  headroom size plan.json --host 512GiB,32 --two-rooms
  headroom size plan.json --onto 4,768GiB,48 --onto 6,384GiB,32
  headroom size --totals \"60,480GiB,120,54TB\" --platform proxmox-ve --host 512GiB,32 --drives \"6,3.84TB\"";

/// The arguments of `size`.
#[derive(clap::Args)]
#[command(after_help = AFTER_HELP, allow_negative_numbers = true)]
pub struct Arguments {
    /// Plans, links or inventories with the VMs; “-” reads standard input
    #[arg(required_unless_present = "totals", value_name = "FILE")]
    files: Vec<PathBuf>,
    /// Use only this cluster of an inventory; repeat it for several [default: all]
    #[arg(long, value_name = "NAME", requires = "files")]
    cluster: Vec<String>,
    /// Check given hosts instead of counting new ones: “same”, a cluster of the input, a file, or a size such as 4,768GiB,48; repeat it to compare several
    #[arg(long, value_name = "same|CLUSTER|FILE|COUNT,MEMORY,CORES")]
    onto: Vec<PathBuf>,
    /// With --onto, exit with status 1 unless every option is Safe or Tight for K failures
    #[arg(long, value_name = "K", requires = "onto", value_parser = crate::quantity::hosts)]
    require: Option<u32>,
    #[command(flatten)]
    requirement: RequirementOptions,
    #[command(flatten)]
    format: TextOrJson,
    /// Save the result as a plan file; needs a single platform and host model
    #[arg(long, value_name = "FILE")]
    save: Option<PathBuf>,
    #[arg(long, help = save::FORCE_HELP)]
    force: bool,
    #[command(flatten)]
    link: LinkOption,
    /// Set a field of the input plans, such as policy.vmOverheadMib=512MiB; repeat it for several
    #[arg(long, value_name = "KEY=VALUE", value_parser = crate::overrides::assignment)]
    set: Vec<Assignment>,
    #[command(flatten)]
    memory: MemoryOption,
    #[command(flatten)]
    confirmation: Confirmation,
    #[command(flatten)]
    readings: Readings,
    #[command(flatten)]
    options: Options,
}

/// Sizes the cluster.
pub fn run(arguments: &Arguments) -> Result<Answer, Refusal> {
    arguments.format.check_link(arguments.link.requested().is_some())?;
    if !arguments.onto.is_empty() {
        return onto::run(arguments);
    }
    if arguments.save.is_some() && arguments.options.combinations() > 1 {
        let text = "--save writes one result. Specify a single --host and a single --platform.";
        return Err(Message::error(text).into());
    }
    let request = arguments.options.request()?;
    for path in arguments.set.iter().map(|assignment| &assignment.path) {
        if arguments.files.is_empty() && path.contains("[]") {
            let text = format!(
                "--set cannot change {path} without a file. Use the options in “headroom size --help”."
            );
            return Err(Message::error(text).into());
        }
    }
    let inputs = open_inputs(arguments)?;
    let sources = Vec::from_iter(inputs.iter().map(|opened| opened.plan.clone()));
    let effort = headroom_analysis::sizing::default_effort(&sources);
    progress::stage("Sizing the cluster");
    let mut on_progress = |done, total| progress::advance("Sizing each option", done, total);
    let sizing = size_with_progress(&sources, &request, effort, &mut on_progress);
    let warnings = import_warnings(arguments, &inputs, sizing.as_ref().ok());
    let mut sizing = sizing.map_err(|problem| [warnings.clone(), refusal(problem)].concat())?;
    for assignment in
        arguments.set.iter().filter(|assignment| assignment.path.starts_with("hosts[]"))
    {
        let path = &assignment.path;
        sizing.warnings.push(format!("--set {path} describes the present hosts. The new ones have options of their own, such as --host-reserve."));
    }
    let output = if arguments.format.is_json() {
        Output::Json(headroom_output::sizing::to_json(&sizing))
    } else {
        Output::Text(build_outline(&sizing, arguments.link.requested()))
    };
    let mut answer = Answer { messages: warnings, ..Answer::new(output) };
    let designs = sizing.options.iter().flat_map(|option| &option.design);
    let plans = designs.flat_map(|design| &design.clusters);
    answer.messages.extend(arguments.link.requested().and_then(|sharing| sharing.note(plans)));
    if let Some(path) = &arguments.save {
        answer.save = Request::new(&arguments.files, arguments.force);
        match designed_plans(&sizing) {
            Ok(plans) => answer.save.add(path, Content::Plans(plans)),
            Err(error) => answer.refuse_file(error),
        }
    }
    Ok(answer)
}

/// The problems of the imports that concern the new cluster, or all if there is none.
fn import_warnings(
    arguments: &Arguments,
    inputs: &[Opened],
    sizing: Option<&Sizing>,
) -> Vec<Message> {
    let designs =
        sizing.iter().flat_map(|sizing| &sizing.options).flat_map(|option| &option.design);
    let result = designs.flat_map(|design| &design.clusters).next();
    let mut warnings = Vec::new();
    for opened in inputs {
        let mut problems = opened.problems.clone();
        problems.retain(|problem| match problem.code.0 {
            code::ASSUMED_PLATFORM => arguments.options.platform().is_none(),
            _ => result.is_none_or(|result| concerns(problem, &opened.plan, result, false)),
        });
        for message in messages(&problems) {
            if !warnings.contains(&message) {
                warnings.push(message);
            }
        }
    }
    warnings
}

/// Opens the selected clusters. Without files, returns an empty plan to which `--set` applies.
fn open_inputs(arguments: &Arguments) -> Result<Vec<Opened>, Refusal> {
    // Here, --platform names the new cluster's platform.
    let overrides = Overrides {
        platform: None,
        tolerate: None,
        two_rooms: false,
        cpu_peak: None,
        set: arguments.set.clone(),
        memory_basis: arguments.memory.basis(),
        confirmation: arguments.confirmation.clone(),
        readings: arguments.readings.clone(),
    };
    if let Some((key, platform)) =
        arguments.options.platform().filter(|_| arguments.files.is_empty())
    {
        let mut empty =
            Opened { plan: Plan::empty("", platform), problems: Vec::new(), kind: Kind::Document };
        if empty.plan.is_kubevirt() {
            empty.plan.set_platform_key(key);
        }
        overrides.apply(vec![&mut empty])?;
        return Ok(vec![empty]);
    }
    let expects_vms = !arguments.options.has("totals");
    let query = clusters::Query { names: &arguments.cluster, expects_vms, ..Default::default() };
    let input = query.find(&arguments.files, &overrides)?;
    if let Some(error) = input.history.unconfirmed_update().filter(|_| arguments.save.is_some()) {
        return Err(error.into());
    }
    match input.selection {
        Selection::One(opened) => Ok(vec![*opened]),
        Selection::Several(imported) => {
            let clusters = imported.clusters.into_iter().map(|cluster| {
                let mut opened = cluster.opened.map_err(refusal)?;
                opened.problems.splice(0..0, imported.problems.iter().cloned());
                Ok(opened)
            });
            clusters.collect()
        }
    }
}

/// The plans of the new clusters.
fn designed_plans(sizing: &Sizing) -> Result<SavedPlans, Message> {
    let designs = sizing.options.iter().filter_map(|option| option.design.as_ref().ok());
    let clusters: Vec<&Plan> = designs.flat_map(|design| &design.clusters).collect();
    if clusters.is_empty() {
        return Err(Message::error("Nothing was saved, because no cluster of these hosts fits."));
    }
    Ok(save::plans::new_clusters(&clusters))
}

/// Builds the text output. Parameters that all designs share are listed once, under "Assumptions".
fn build_outline(sizing: &Sizing, links: Option<&Sharing>) -> Outline {
    let mut outline = Outline::new(true);
    for warning in &sizing.warnings {
        outline.labeled("Warning:".to_owned().into(), warning);
        outline.blank();
    }
    outline.paragraphs(0, [headline(sizing)]);
    if sizing.separate_clusters > 1 {
        add_separate_clusters(&mut outline, sizing, links);
        return outline;
    }
    outline.table(0, &table(sizing));
    let designs = || sizing.options.iter().flat_map(|option| &option.design);
    let is_common =
        |parameter: &&Parameter| designs().all(|design| design.parameters.contains(parameter));
    for option in &sizing.options {
        outline.heading(&title(option));
        outline.paragraphs(1, explanation(option));
        let Ok(design) = &option.design else { continue };
        outline.table(1, &needs_table(design));
        outline.table(1, &breakdown_table(design));
        outline.table(
            1,
            &parameters_table(design.parameters.iter().filter(|parameter| !is_common(parameter))),
        );
        if let Some(sharing) = links {
            for plan in &design.clusters {
                outline.verbatim(&format!("  {}", sharing.fragment_or_reason(plan)));
            }
        }
    }
    outline.heading("Assumptions");
    outline.paragraphs(1, &sizing.assumptions);
    outline.table(
        1,
        &parameters_table(
            designs().take(1).flat_map(|design| &design.parameters).filter(is_common),
        ),
    );
    outline.paragraphs(1, ["To change a setting, see “headroom size --help”."]);
    outline
}

fn add_separate_clusters(outline: &mut Outline, sizing: &Sizing, links: Option<&Sharing>) {
    for options in sizing.by_option() {
        let rows = Vec::from_iter(options.iter().filter_map(ClusterRow::from_option));
        separate::add(outline, &title(&options[0]), &rows);
        let plans =
            options.iter().flat_map(|option| &option.design).flat_map(|design| &design.clusters);
        for (plan, sharing) in plans.zip(links.into_iter().cycle()) {
            outline.verbatim(&format!("  {}", sharing.fragment_or_reason(plan)));
        }
    }
    outline.heading("Assumptions");
    outline.paragraphs(1, &sizing.assumptions);
    outline.paragraphs(1, [separate::FOOTER]);
}
