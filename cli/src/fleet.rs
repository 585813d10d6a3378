//! The `fleet` subcommand, which lists the clusters of an inventory by risk.

use std::path::PathBuf;

use headroom::base::code;
use headroom::format::export::{fleet_csv, fleet_markdown};
use headroom::format::report::fleet::{row, row_for_cluster};
use headroom::report::fleet::{Fleet, FleetCluster};

use crate::answer::{Answer, ERROR_STATUS, Message, Output, Refusal, messages};
use crate::assess::clusters::{self, Selection};
use crate::assess::update_report::UpdateReport;
use crate::multi_cluster::{fleet_table, in_parallel};
use crate::overrides::Overrides;

const AFTER_HELP: &str = "\
Examples:
  headroom fleet rvtools.xlsx
  headroom fleet --before may.xlsx --format csv june.xlsx > fleet.csv";

/// The arguments of `fleet`.
#[derive(clap::Args)]
#[command(after_help = AFTER_HELP)]
pub struct Arguments {
    /// Inventories; “-” reads standard input
    #[arg(required = true, value_name = "FILE")]
    files: Vec<PathBuf>,
    /// An earlier inventory to report changes against; repeat it for each file
    #[arg(long, value_name = "FILE")]
    before: Vec<PathBuf>,
    /// The output format; json is that of “assess”, and has no changes
    #[arg(long, value_enum, default_value_t = Format::Text)]
    format: Format,
    /// The same as `--format json`, as on the other commands.
    #[arg(long, hide = true, conflicts_with = "format")]
    json: bool,
    #[command(flatten)]
    overrides: Overrides,
}

/// The values of `--format`.
#[derive(Debug, Clone, Copy, PartialEq, Eq, clap::ValueEnum)]
enum Format {
    Text,
    Json,
    Csv,
    Markdown,
}

/// Lists the clusters.
pub fn run(arguments: &Arguments) -> Result<Answer, Refusal> {
    let is_json = arguments.json || arguments.format == Format::Json;
    if is_json && !arguments.before.is_empty() {
        return Err(
            Message::error("JSON has no changes. Remove --before, or use --format csv.").into()
        );
    }
    let mut input = clusters::find(&arguments.files, None, &arguments.overrides)?;
    let before = (!arguments.before.is_empty())
        .then(|| clusters::find(&arguments.before, None, &arguments.overrides))
        .transpose()?;
    let update_report = UpdateReport::new(&input, &arguments.overrides);
    input.mark_doubts();
    if is_json {
        let mut answer = crate::assess::json_reports(input.selection);
        update_report.add_to(&mut answer);
        return Ok(answer);
    }
    let messages = warnings(&input.selection);
    let (fleet, before) = (assess(input.selection), before.map(|before| assess(before.selection)));
    let output = output(&fleet, before.as_ref(), arguments.format);
    let mut answer = Answer { messages, status: status(&fleet), ..Answer::new(output) };
    update_report.add_to(&mut answer);
    Ok(answer)
}

/// The warnings about the whole input, and about the updates that were not applied.
fn warnings(selection: &Selection) -> Vec<Message> {
    match selection {
        Selection::One(opened) => messages(&opened.problems),
        Selection::Several(imported) => {
            let plans = imported.clusters.iter().flat_map(|entry| &entry.opened);
            let doubts = plans.flat_map(|opened| &opened.problems);
            let doubts = doubts.filter(|problem| problem.code.0 == code::DOUBTFUL_UPDATE);
            imported.problems.iter().chain(doubts).map(Message::problem).collect()
        }
    }
}

/// The exit status, which is an error unless every cluster has a result.
pub fn status(fleet: &Fleet) -> u8 {
    let all_assessed = fleet.clusters.iter().all(FleetCluster::is_answered);
    if all_assessed { 0 } else { ERROR_STATUS }
}

fn output(fleet: &Fleet, before: Option<&Fleet>, format: Format) -> Output {
    let changes = before.map_or_else(Vec::new, |before| fleet.changes(before));
    match format {
        Format::Text | Format::Json => {
            let mut outline = fleet_table(fleet);
            if !changes.is_empty() {
                outline.heading("Changes");
                outline.paragraphs(1, changes);
            }
            Output::Text(outline)
        }
        Format::Csv => Output::File(fleet_csv(fleet, before)),
        Format::Markdown => Output::File(fleet_markdown(fleet, &changes)),
    }
}

/// Assesses every cluster.
pub fn assess(selection: Selection) -> Fleet {
    let clusters = match selection {
        Selection::One(opened) => {
            let plan = &opened.plan;
            let name = match plan.name.as_str() {
                "" => "The plan",
                name => name,
            };
            return Fleet::new(vec![row(name, plan)]);
        }
        Selection::Several(imported) => imported.clusters,
    };
    Fleet::new(in_parallel(clusters, |cluster| row_for_cluster(&cluster)))
}
